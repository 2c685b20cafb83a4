//! How long the programs of a shop wait.

use crate::options::{TICK_US, WorldOptions};

/// The times of a shop, in microseconds. They are shorter than those of Kubernetes, and grow with the election timeout:
/// as in a real cluster, an election is over before the controllers give up.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Timings {
    /// A worker writes its lease this often. In Kubernetes: 10 s. No program waits longer for an answer.
    pub worker_renews_us: u64,
    /// The controllers write theirs this often. In Kubernetes: 2 s.
    pub controllers_renew_us: u64,
    /// They give up after this time without success. In Kubernetes: 10 s.
    pub gives_up_us: u64,
    /// The pods of a worker lose their addresses when it has been silent for this time. In Kubernetes: 50 s.
    pub silent_us: u64,
    /// They are replaced this much later. In Kubernetes: 300 s.
    pub replaced_us: u64,
}

impl Timings {
    /// The times in a world with these options.
    pub fn from_options(options: &WorldOptions) -> Timings {
        // A tenth of a second with the timers of the lessons.
        let tenth = options.raft.election_timeout_max.max(300) * TICK_US / 3;
        Timings {
            worker_renews_us: 5 * tenth,
            controllers_renew_us: 2 * tenth,
            gives_up_us: 10 * tenth,
            silent_us: 20 * tenth,
            replaced_us: 30 * tenth,
        }
    }
}
