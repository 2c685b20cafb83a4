//! Runs that can be saved and looked at: the actions on a world, so that they can be replayed, and
//! the trace of what happened.

mod actions;
mod certainty;
mod deprecated;
mod hash;
mod history;
mod position;
mod recording;
mod replay;
mod run_state;
mod saved;
mod segment;
mod session;
mod step_filter;
mod summary;
mod trace;
mod wire;

pub use certainty::{CertainEntry, Certainty};
pub use hash::trace_hash;
pub use position::Position;
pub use recording::{RecordedAction, Recording};
pub use replay::{
    MAX_ACTIONS, MAX_BRANCHES, MAX_STEPS, MAX_TIME, Progress, Replay, ReplayError, Replayer,
};
pub use run_state::Operations;
pub use run_state::update_operations;
pub use saved::{Saved, SavedBranch};
pub use session::{
    BranchError, BranchId, BranchInfo, Comparison, Difference, MemberAttribute, Moment, Session,
    TraceCursor,
};
pub use step_filter::StepFilter;
#[expect(deprecated, reason = "a released name")]
pub use summary::Vacancy;
pub use summary::{
    EntryOutcome, LatencyBucket, LatencyDistribution, Marker, MarkerKind, MemberStatus,
    MemberTimeline, Outage, PartitionInterval, RemovalInterval, Request, RequestClass, RequestEnd,
    RequestKind, RunSummary, StatusInterval,
};
pub use trace::Trace;
pub use wire::link_codec;
pub use wire::{FILE_ENDING, FORMAT_VERSION, MAX_LINK, MAX_TEXT, OpenError, is_recording};

pub use deprecated::*;
