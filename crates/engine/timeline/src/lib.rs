//! Record, rewind, branch and replay runs of a simulated etcd cluster.
//!
//! The simulation is deterministic: a *run* is a pure function of its options, its seed and its *actions* (inputs such
//! as client requests and injected faults). A run consists of *steps*. Each step executes one simulator event or one
//! action, and may emit trace events.
//!
//! This crate records the actions and takes periodic *checkpoints* (copies of the state). It reconstructs any earlier
//! state by replaying from a checkpoint. It also runs the safety checkers after every step.
//!
//! # Main types
//!
//! In reading order:
//!
//! 1. [`Session`] is the entry point. It owns one or more *branches* (alternative histories of a run) and a *playhead*,
//!    the [`Position`] that is currently being viewed. An action taken after a rewind forks a new branch.
//! 2. [`Trace`] gives access to the trace events of a branch, and [`trace_hash`] hashes them.
//! 3. [`RunSummary`] is a compact overview of a branch: roles, elections, partitions, outages and request latencies.
//! 4. [`Recording`] holds the inputs of one branch, and [`Saved`] those of a whole session. A `Saved` converts to and
//!    from a shareable link (a URL fragment) or a file, and [`Replayer`] turns it back into a `Session`.
//! 5. [`Certainty`] tracks which log entries can no longer be lost.
//!
//! # Example
//!
//! ```
//! use quorum_cluster::{Action, WorldOptions};
//! use quorum_sim::SimTime;
//! use quorum_timeline::{Saved, Session};
//!
//! const SECOND: u64 = 1_000_000; // Durations are in microseconds.
//!
//! let seed = 4;
//! let mut session = Session::new(WorldOptions::with_members(3), seed)?;
//! session.advance(2 * SECOND);
//!
//! // Rewind and crash the leader. This forks a second branch, which elects a new leader.
//! session.seek(SimTime(SECOND));
//! let old_leader = session.world().leader().unwrap().id();
//! session.act(Action::Crash { member: old_leader })?;
//! session.advance(2 * SECOND);
//! assert_eq!(session.branches().count(), 2);
//! assert_ne!(session.world().leader().unwrap().id(), old_leader);
//!
//! // A link reproduces the current branch exactly.
//! let link = session.save_branch().to_link()?;
//! let restored = Saved::from_text(&link)?.replay()?;
//! assert_eq!(restored.trace_hash(), session.trace_hash());
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Limits
//!
//! - Only recent trace events are kept in memory. Reading older events, or seeking to an older position, replays part
//!   of the run.
//! - Only the current branch and the two before it keep their states. Switching to another branch, or comparing it,
//!   replays it from where it leaves the current one.
//! - A saved session contains no state, so restoring it simulates every step again.
//! - A saved session is bounded by [`MAX_BRANCHES`], [`MAX_ACTIONS`], [`MAX_STEPS`] and [`MAX_TIME`], and a link by
//!   [`MAX_LINK`].

#![warn(missing_docs)]

mod branch_actions;
mod certainty;
mod hash;
mod history;
mod position;
mod recording;
mod replay;
mod run_state;
mod saved;
mod segment;
mod session;
mod setup;
mod step_filter;
mod summary;
mod trace;
mod wire;

pub use certainty::{CertainEntry, Certainty};
pub use hash::trace_hash;
pub use position::Position;
pub use recording::{RecordedAction, Recording};
pub use replay::{
    MAX_ACTIONS, MAX_BRANCHES, MAX_STEPS, MAX_TIME, Replay, ReplayError, ReplayProgress, Replayer,
};
pub use run_state::Operations;
pub use run_state::update_operations;
pub use saved::{Saved, SavedBranch};
pub use session::{
    BranchError, BranchId, BranchInfo, Comparison, Difference, MemberAttribute, Moment, Session,
    TraceCursor,
};
pub use setup::Setup;
pub use step_filter::StepFilter;
#[doc(hidden)]
pub use summary::{ElectionEvent, ElectionEventKind};
pub use summary::{
    EntryOutcome, LatencyBucket, Marker, MarkerKind, MemberStatus, MemberTimeline,
    OccupiedLatencyBuckets, Outage, PartitionInterval, RemovalInterval, Request, RequestClass,
    RequestEnd, RequestKind, RunSummary, StatusInterval,
};
pub use trace::Trace;
pub use wire::link_codec;
pub use wire::{FILE_ENDING, FORMAT_VERSION, MAX_LINK, MAX_TEXT, OpenError, is_recording};
