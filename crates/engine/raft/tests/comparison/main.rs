//! Differential tests against an independent implementation of Raft, TiKV's `raft` crate.
//!
//! - `messages` gives both the same state and message, and compares the results.
//! - `mixed_cluster` runs both in one cluster, under faults.
//!
//! `docs/raft-paper.md` has the command, and the reason for each known difference.
#![cfg(not(target_arch = "wasm32"))]

mod history;
mod member;
mod messages;
mod mixed_cluster;
mod ours;
mod safety;
mod tikv;

use std::ops::RangeFrom;

/// Returns the number in an environment variable, or `default` if it is not set.
fn number_from_env(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |text| {
        (text.parse()).unwrap_or_else(|_| panic!("{name} must be a number, not {text:?}"))
    })
}

/// Returns the seeds to use. Each value of `QUORUM_SEED` has its own.
fn seeds() -> RangeFrom<u64> {
    number_from_env("QUORUM_SEED", 0) << 32..
}
