//! Tests of `quorum-headless check-history` and the linearizability checker behind it.

mod brute_force;
mod files;
mod random;
