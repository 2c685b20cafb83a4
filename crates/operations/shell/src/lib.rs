//! The parts of the console's shell that have nothing to do with etcd: the [`grammar`] of `sh`, and text [`filter`]s
//! such as `grep`, `sed` and `awk`. `quorum-etcdctl` expands the parsed commands and runs them.
//!
//! This crate has no public API: it is hidden, `quorum` doesn't re-export it, and anything in it may change.

#![doc(hidden)]

pub mod filter;
pub mod grammar;
pub mod options;

/// The home directory, which is also the working directory.
pub const HOME: &str = "/root";

/// The exit status for a syntax or usage error, as in bash.
pub const EXIT_USAGE: u8 = 2;
