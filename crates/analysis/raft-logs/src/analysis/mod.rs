//! The analysis of given logs, for Raft as in Figure 2 of the paper: fixed membership, no snapshots and no no-op entry.
//!
//! A log is the list of its entries' terms. Each member handles terms in increasing order, so any run can be reordered
//! to finish one term before the next begins. In one term, a member that a majority would vote for appends some
//! entries, and sends each follower some prefix of its log.

mod fate;
mod history;
mod impossibility;
mod logs;
mod search;
mod verdict;

pub use fate::{DemonstrationGoal, EntryFate};
pub use history::{LeaderTerm, LogHistory};
pub use impossibility::Impossibility;
pub(crate) use logs::common_length;
pub use logs::{EntryId, GivenLogs};
pub use search::Feasibility;
pub use verdict::LogVerdict;
