//! Deprecated aliases that keep released names working. Quorum itself doesn't use them.

mod vacancies;

#[expect(deprecated, reason = "a released name")]
pub use vacancies::Vacancy;

use crate::certainty::{CertainEntry, Certainty};
use crate::position::Position;
use crate::recording::Recording;
use crate::run_state::{Operations, update_operations};
use crate::saved::Saved;
use crate::session::{Moment, Session, TraceCursor};
use crate::summary::{
    EntryOutcome, LatencyBucket, Marker, MemberTimeline, OccupiedLatencyBuckets, Outage,
    PartitionInterval, RemovalInterval, Request, RequestClass, RunSummary, StatusInterval,
};
use crate::trace::{Trace, TraceIter};
use quorum_cluster::{OperationId, TraceEvent, Violation, World};
use quorum_raft::{Index, Term};
use quorum_sim::SimTime;
use std::ops::Range;

quorum_base::deprecated_aliases! {
    "CertainEntry" => pub type Certain = CertainEntry;
    "EntryOutcome" => pub use crate::summary::EntryOutcome as Fate;
    "MemberStatus" => pub use crate::summary::MemberStatus as Standing;
    "StatusInterval" => pub type Stretch = StatusInterval;
    "MemberTimeline" => pub type Lane = MemberTimeline;
    "Marker" => pub type Mark = Marker;
    "MarkerKind" => pub use crate::summary::MarkerKind as Happening;
    "PartitionInterval" => pub type Cut = PartitionInterval;
    "RemovalInterval" => pub type Absence = RemovalInterval;
    "RunSummary" => pub type Chronicle = RunSummary;
    "LatencyBucket" => pub use crate::summary::LatencyBucket as Height;
    "RequestClass" => pub use crate::summary::RequestClass as Sign;
    "OccupiedLatencyBuckets" => pub type Waits = OccupiedLatencyBuckets;
    "StepFilter" => pub use crate::step_filter::StepFilter as Landmark;
    "update_operations" => pub fn note(operations: &mut Operations, event: &TraceEvent) { update_operations(operations, event) }
    "MemberAttribute" => pub use crate::session::MemberAttribute as Aspect;
    "TraceCursor" => pub type Trail = TraceCursor;
    "link_codec" => pub mod letters { pub use crate::wire::link_codec::*; }
}

impl Certainty {
    quorum_base::deprecated_aliases! {
        "Certainty::last_certain" => pub fn last(&self) -> (Term, Index) { self.last_certain() }
    }
}

impl LatencyBucket {
    quorum_base::deprecated_aliases! {
        "LatencyBucket::MAX" => pub const MOST: LatencyBucket = Self::MAX;
        "LatencyBucket::from_micros" => pub fn of(us: u64) -> LatencyBucket { Self::from_micros(us) }
    }
}

impl OccupiedLatencyBuckets {
    quorum_base::deprecated_aliases! {
        "LatencyDistribution::bucket_mask" => pub fn of(&self, class: RequestClass) -> u64 { self.bucket_mask(class) }
    }
}

impl Outage {
    quorum_base::deprecated_aliases! {
        "Outage::is_startup" => pub fn is_start(&self) -> bool { self.is_startup() }
        "Outage::duration_us" => pub fn lasted_us(&self, now: SimTime) -> u64 { self.duration_us(now) }
    }
}

impl Recording {
    quorum_base::deprecated_aliases! {
        "Recording::is_same_until" => pub fn is_like(&self, other: &Recording, until: Position) -> bool { self.is_same_until(other, until) }
        "Recording::truncated_to" => pub fn until(self, end: Position) -> Recording { self.truncated_to(end) }
    }
}

impl Request {
    quorum_base::deprecated_aliases! {
        "Request::latency_us" => pub fn took_us(&self, now: SimTime) -> u64 { self.latency_us(now) }
        "Request::class" => pub fn sign(&self) -> Option<RequestClass> { self.class() }
    }
}

impl RunSummary {
    quorum_base::deprecated_aliases! {
        "RunSummary::from_parts" => pub fn told(member_timelines: Vec<MemberTimeline>, markers: Vec<Marker>, partitions: Vec<PartitionInterval>, removals: Vec<RemovalInterval>, outages: Vec<Outage>) -> RunSummary { Self::from_parts(member_timelines, markers, partitions, removals, outages) }
        "RunSummary::member_timelines" => pub fn lanes(&self) -> &[MemberTimeline] { self.member_timelines() }
        "RunSummary::markers" => pub fn marks(&self) -> &[Marker] { self.markers() }
        "RunSummary::non_commit_markers" => pub fn rare_marks(&self) -> &[Marker] { self.non_commit_markers() }
        "RunSummary::partitions" => pub fn cuts(&self) -> &[PartitionInterval] { self.partitions() }
        "RunSummary::removals" => pub fn absences(&self) -> &[RemovalInterval] { self.removals() }
        "RunSummary::change_count" => pub fn changes(&self) -> u64 { self.change_count() }
        "RunSummary::last_marker_at_or_before" => pub fn last_before(&self, time: SimTime) -> Option<&Marker> { self.last_marker_at_or_before(time) }
        "RunSummary::entry_for_write" => pub fn entry_of(&self, write: OperationId) -> Option<(Index, Term)> { self.entry_for_write(write) }
        "RunSummary::write_for_entry" => pub fn write_of(&self, index: Index, term: Term) -> Option<OperationId> { self.write_for_entry(index, term) }
        "RunSummary::entry_outcome" => pub fn fate(&self, entry: (Index, Term), appended_at: Position, now: Position) -> EntryOutcome { self.entry_outcome(entry, appended_at, now) }
        "RunSummary::write_outcome" => pub fn fate_of(&self, write: OperationId, now: Position) -> Option<EntryOutcome> { self.write_outcome(write, now) }
        "RunSummary::certain_index_at" => pub fn certain_at(&self, at: Position) -> Index { self.certain_index_at(at) }
        "RunSummary::count_requests_before" => pub fn sent_before(&self, time: SimTime) -> usize { self.count_requests_before(time) }
        "RunSummary::occupied_latency_buckets" => pub fn waits(&self, indices: Range<usize>) -> OccupiedLatencyBuckets { self.occupied_latency_buckets(indices) }
        "RunSummary::pending_requests_in_range" => pub fn waiting(&self, indices: Range<usize>) -> impl DoubleEndedIterator<Item = usize> { self.pending_requests_in_range(indices) }
    }
}

impl Saved {
    quorum_base::deprecated_aliases! {
        "Saved::to_base64url" => pub fn to_code(&self) -> String { self.to_base64url() }
    }
}

impl Session {
    quorum_base::deprecated_aliases! {
        "Session::branch_trace" => pub fn whole_trace(&self) -> Trace<'_> { self.branch_trace() }
        "Session::summary" => pub fn chronicle(&self) -> &RunSummary { self.summary() }
        "Session::branch_operations" => pub fn whole_operations(&self) -> &Operations { self.branch_operations() }
        "Session::branch_violations" => pub fn whole_violations(&self) -> &[Violation] { self.branch_violations() }
        "Session::latest_end_time" => pub fn longest_end(&self) -> SimTime { self.latest_end_time() }
        "Session::cursor_at_playhead" => pub fn trail(&self) -> TraceCursor { self.cursor_at_playhead() }
        "Session::visit_steps_since_cursor" => pub fn follow(&self, cursor: &mut TraceCursor, visit: &mut dyn FnMut(Moment<'_>)) { self.visit_steps_since_cursor(cursor, visit) }
        "Session::visit_range" => pub fn look_through(&self, from: Position, to: Position, visit: &mut dyn FnMut(&World)) { self.visit_range(from, to, visit) }
    }
}

impl<'a> Trace<'a> {
    quorum_base::deprecated_aliases! {
        "Trace::iter_from" => pub fn from_position(self, from: usize) -> TraceIter<'a> { self.iter_from(from) }
    }
}

quorum_base::deprecated_aliases! {
    "ReplayProgress" => pub type Progress = crate::ReplayProgress;
}
