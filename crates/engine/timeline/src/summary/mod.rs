//! The run summary: the data that the timeline view draws.
//!
//! Each branch (alternative history) of a run has its own summary, which is small enough to keep in full. Drawing a
//! long run therefore doesn't require its trace events.

mod certain_entries;
mod elections;
mod latency;
mod outage;
mod request;

pub use certain_entries::EntryOutcome;
pub use elections::{ElectionEvent, ElectionEventKind};
pub use latency::{LatencyBucket, OccupiedLatencyBuckets, RequestClass};
pub use outage::Outage;
pub use request::{Request, RequestEnd, RequestKind};

use super::position::Position;
use super::run_state::{Operations, RunState};
use super::step_filter::is_delivery_from_leader;
use certain_entries::CertainEntries;
use latency::LatencyIndex;
use quorum_cluster::{Address, OperationId, TraceEvent, TraceEventKind, World};
use quorum_raft::{Event, Index, NodeId, Role, Term};
use quorum_sim::SimTime;
use std::ops::RangeInclusive;

/// A member's Raft role or process state, as shown on the timeline.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MemberStatus {
    /// The member is running and is neither a leader nor a candidate.
    Follower,
    /// The member is a candidate, or a pre-candidate in the pre-vote phase.
    Candidate,
    /// The member considers itself the leader. It may be a stale leader.
    Leader,
    /// The member's process is paused.
    Paused,
    /// The member's process is not running.
    Crashed,
}

/// An interval during which a member's term and status stay the same. It ends where the member's next interval begins.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StatusInterval {
    /// The start of the interval: the position just after the step that changed the term or status.
    pub from: Position,
    /// The member's Raft term during the interval. For a crashed member, this is the persisted term.
    pub term: Term,
    /// The member's status during the interval: follower, candidate, leader, paused or crashed.
    #[doc(alias = "status")]
    pub standing: MemberStatus,
}

/// The history of one member's term and status, as a gapless sequence of intervals.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MemberTimeline {
    /// The member that the intervals describe.
    pub member: NodeId,
    /// The intervals of constant term and status, oldest first. The first begins when the member was created.
    #[doc(alias = "intervals")]
    pub stretches: Vec<StatusInterval>,
}

/// A notable event, such as an election or a crash, that the timeline shows as a tick mark.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Marker {
    /// The position just after the step in which the event occurred.
    pub at: Position,
    /// The kind of event, with its details.
    #[doc(alias = "kind")]
    pub what: MarkerKind,
}

impl Marker {
    fn is_non_commit(&self) -> bool {
        !matches!(self.what, MarkerKind::Committed(_))
    }
}

/// The kind of event that a timeline [`Marker`] represents.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MarkerKind {
    /// The given member became leader in the given term.
    Elected(NodeId, Term),
    /// The given member crashed.
    Crashed(NodeId),
    /// The given member restarted, or was started for the first time partway through the run.
    Restarted(NodeId),
    /// A leader advanced its commit index to the given index.
    Committed(Index),
    /// A checker reported a safety violation.
    Violated,
}

/// An interval during which at least one network link between members was cut. A new interval begins whenever the set
/// of cut links changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PartitionInterval {
    /// The start of the interval: the position at which the set of cut links changed.
    pub from: Position,
    /// The end of the interval: the position at which the set of cut links next changed. `None` if the interval is
    /// ongoing.
    pub to: Option<Position>,
}

/// An interval during which a member was absent: it had been removed from the cluster, and its process had stopped.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RemovalInterval {
    /// The removed member.
    pub member: NodeId,
    /// The start of the absence: the first position at which the member was both removed from the cluster and stopped.
    pub from: Position,
    /// The end of the absence: the position at which the member was started again or rejoined the cluster. `None` if it
    /// is still absent.
    pub to: Option<Position>,
}

/// A compact overview of a run: member roles over time, notable events, partitions, outages and client requests.
///
/// Each branch (alternative history) of a [`Session`](crate::Session) has its own summary.
#[derive(Clone, Debug, Default)]
pub struct RunSummary {
    member_timelines: Vec<MemberTimeline>,
    markers: Vec<Marker>,
    /// A copy of `markers` without [`MarkerKind::Committed`]. Nearly every write adds a commit marker, so filtering
    /// them out on demand would be slow.
    non_commit_markers: Vec<Marker>,
    election_events: Vec<ElectionEvent>,
    partitions: Vec<PartitionInterval>,
    removals: Vec<RemovalInterval>,
    outages: Vec<Outage>,
    requests: Vec<Request>,
    latency_index: LatencyIndex,
    certain_entries: CertainEntries,
    cut_links: Vec<(Address, Address)>,
    change_count: u64,
    /// Whether `finish_step` must update the member statuses, partitions, removals and outages, because the current
    /// step may have changed them.
    needs_interval_update: bool,
    /// Whether the current step may have started or ended an outage. If so, `finish_step` updates the outages even if
    /// `needs_interval_update` is not set.
    needs_outage_check: bool,
    /// Whether an outage is in progress or a member's disk is stalled. While this is set, every disk write and applied
    /// entry sets `needs_outage_check`, because it may start or end an outage. For example, a leader with a stalled
    /// disk blocks on its next write.
    has_outage_or_stalled_disk: bool,
    /// The log entries that leaders appended in the current step, as (leader, index range) pairs.
    appends_in_current_step: Vec<(NodeId, RangeInclusive<Index>)>,
    /// The number of client requests sent in the current step.
    requests_in_current_step: usize,
    /// The highest log index committed in the current step.
    commit_index_in_current_step: Option<Index>,
    /// Whether a member received a message from a leader in the current step. If so, a commit in this step is just a
    /// follower catching up with the leader's commit index, and gets no timeline marker.
    heard_leader_in_current_step: bool,
}

impl RunSummary {
    /// Builds a summary from data that was not simulated, such as the logs of a real cluster. Each list must be in
    /// chronological order.
    pub fn from_parts(
        member_timelines: Vec<MemberTimeline>,
        markers: Vec<Marker>,
        partitions: Vec<PartitionInterval>,
        removals: Vec<RemovalInterval>,
        outages: Vec<Outage>,
    ) -> RunSummary {
        RunSummary {
            member_timelines,
            non_commit_markers: markers
                .iter()
                .filter(|marker| marker.is_non_commit())
                .copied()
                .collect(),
            markers,
            partitions,
            removals,
            outages,
            ..RunSummary::default()
        }
    }

    /// Returns the status history of each member, ordered by member ID.
    pub fn member_timelines(&self) -> &[MemberTimeline] {
        &self.member_timelines
    }

    /// Returns all timeline markers (elections, crashes, restarts, commits and violations), oldest first.
    pub fn markers(&self) -> &[Marker] {
        &self.markers
    }

    /// Returns all timeline markers except commit markers, oldest first.
    pub fn non_commit_markers(&self) -> &[Marker] {
        &self.non_commit_markers
    }

    /// Returns all intervals during which the network was partitioned, oldest first.
    pub fn partitions(&self) -> &[PartitionInterval] {
        &self.partitions
    }

    /// Returns all intervals during which a member was removed from the cluster and not running, oldest first.
    pub fn removals(&self) -> &[RemovalInterval] {
        &self.removals
    }

    /// Returns a counter that increases whenever the summary changes, for use in cache invalidation.
    pub fn change_count(&self) -> u64 {
        self.change_count
    }

    /// Records one trace event of the current step.
    pub(super) fn record_event(&mut self, event: &TraceEvent) {
        let at = Position::after_event(event);
        if let TraceEventKind::Learned { member, event } = &event.fact {
            self.record_raft_event(at, *member, event);
        }
        match &event.fact {
            TraceEventKind::Crashed { member, .. } => {
                self.add_marker(at, MarkerKind::Crashed(*member))
            }
            TraceEventKind::Started { member } => {
                self.add_marker(at, MarkerKind::Restarted(*member))
            }
            TraceEventKind::Violated(_) => self.add_marker(at, MarkerKind::Violated),
            TraceEventKind::Learned { member, event } => match event {
                Event::RoleChanged { role, term, .. } => {
                    self.needs_interval_update = true;
                    if *role == Role::Leader {
                        self.add_marker(at, MarkerKind::Elected(*member, *term));
                    }
                }
                Event::Committed { index } => {
                    self.commit_index_in_current_step =
                        self.commit_index_in_current_step.max(Some(*index));
                }
                Event::Appended { first, last } => {
                    self.appends_in_current_step.push((*member, *first..=*last))
                }
                Event::ConfChanged { .. } => self.needs_interval_update = true,
                Event::TransferStarted { .. } | Event::TransferAborted { .. } => {
                    self.needs_outage_check = true;
                }
                _ => {}
            },
            TraceEventKind::Wrote { .. } | TraceEventKind::Synced { .. }
                if self.has_outage_or_stalled_disk =>
            {
                self.needs_outage_check = true;
            }
            // An entry without a client operation may be an etcd alarm, which members raise on their own.
            TraceEventKind::Applied { operation, .. } => {
                let is_internal = operation.unwrap_or_default() == OperationId::default();
                self.needs_outage_check |= is_internal || self.has_outage_or_stalled_disk;
            }
            TraceEventKind::Called { call, .. } => self.record_call(at, call),
            TraceEventKind::Returned {
                operation, outcome, ..
            } => self.record_return(at, *operation, outcome),
            TraceEventKind::Acted(_)
            | TraceEventKind::Ended { .. }
            | TraceEventKind::FailedToStart { .. } => self.needs_interval_update = true,
            kind => self.heard_leader_in_current_step |= is_delivery_from_leader(kind),
        }
    }

    /// Updates the summary at the end of a step. `state` is the run state after that step.
    pub(super) fn finish_step(&mut self, state: &RunState) {
        let (at, world) = (state.position(), &state.world);
        let heard_from_leader = std::mem::take(&mut self.heard_leader_in_current_step);
        if let Some(index) = self
            .commit_index_in_current_step
            .take()
            .filter(|_| !heard_from_leader)
        {
            self.add_marker(at, MarkerKind::Committed(index));
        }
        while let Some((leader, indexes)) = self.appends_in_current_step.pop() {
            self.record_appended_entries(at, leader, indexes, world);
        }
        self.link_retries(state);
        if let Some(certain) = state.newly_certain {
            self.certain_entries.record(at, certain, world);
        }
        let needs_interval_update = std::mem::take(&mut self.needs_interval_update);
        if needs_interval_update {
            self.update_member_statuses(at, world);
            self.count_voters(at, world);
            self.update_removals(at, world);
            self.update_partitions(at, world);
        }
        if std::mem::take(&mut self.needs_outage_check) || needs_interval_update {
            self.update_outages(at, world);
        }
    }

    fn add_marker(&mut self, at: Position, kind: MarkerKind) {
        // The initial startup of the members (step 0) gets no markers.
        if at.step > 0 {
            let marker = Marker { at, what: kind };
            self.markers.push(marker);
            self.non_commit_markers
                .extend(Some(marker).filter(Marker::is_non_commit));
            self.change_count += 1;
        }
        self.needs_interval_update |= Marker { at, what: kind }.is_non_commit();
    }

    fn update_member_statuses(&mut self, at: Position, world: &World) {
        for (index, member) in world.members().enumerate() {
            let server = member.server();
            let status = match server.map(|server| server.node().role()) {
                None => MemberStatus::Crashed,
                Some(_) if member.settings().paused => MemberStatus::Paused,
                Some(Role::Leader) => MemberStatus::Leader,
                Some(Role::Candidate | Role::PreCandidate) => MemberStatus::Candidate,
                Some(_) => MemberStatus::Follower,
            };
            let term = match server {
                Some(server) => server.node().term(),
                None => member.persistent_state().hard_state.term,
            };
            let id = member.id();
            if self
                .member_timelines
                .get(index)
                .is_none_or(|timeline| timeline.member != id)
            {
                let timeline = MemberTimeline {
                    member: id,
                    stretches: Vec::new(),
                };
                self.member_timelines.insert(index, timeline);
            }
            let intervals = &mut self.member_timelines[index].stretches;
            let same = |last: &StatusInterval| last.term == term && last.standing == status;
            if !intervals.last().is_some_and(same) {
                self.change_count += 1;
                intervals.push(StatusInterval {
                    from: at,
                    term,
                    standing: status,
                });
                if status == MemberStatus::Crashed {
                    self.add_election_event(at, id, term, ElectionEventKind::Stopped);
                }
            }
        }
    }

    fn update_removals(&mut self, at: Position, world: &World) {
        let present: Vec<NodeId> = world.visible_members().map(|member| member.id()).collect();
        for removal in self.removals.iter_mut().filter(|it| it.to.is_none()) {
            if present.contains(&removal.member) {
                removal.to = Some(at);
                self.change_count += 1;
            }
        }
        let gone = world.members().map(|member| member.id());
        for member in gone.filter(|id| !present.contains(id)) {
            let is_known = |it: &RemovalInterval| it.member == member && it.to.is_none();
            if !self.removals.iter().any(is_known) {
                let (from, to) = (at, None);
                self.removals.push(RemovalInterval { member, from, to });
                self.change_count += 1;
            }
        }
    }

    fn update_partitions(&mut self, at: Position, world: &World) {
        let cut = cut_member_links(world);
        if cut == self.cut_links {
            return;
        }
        self.change_count += 1;
        if let Some(last) = self.partitions.last_mut().filter(|last| last.to.is_none()) {
            last.to = Some(at);
        }
        if !cut.is_empty() {
            self.partitions
                .push(PartitionInterval { from: at, to: None });
        }
        self.cut_links = cut;
    }

    /// Returns a copy of the summary as it was at `state`, an earlier state of the same run.
    pub(super) fn truncated_to(&self, state: &RunState) -> RunSummary {
        let (step, world) = (state.position().step, &state.world);
        let before = |at: &Position| at.step <= step;
        let timelines = self.member_timelines.iter().map(|timeline| MemberTimeline {
            member: timeline.member,
            stretches: clone_prefix(&timeline.stretches, |interval| before(&interval.from)),
        });
        let requests = self.requests_as_of_step(step, &state.operations);
        let mut truncated = RunSummary {
            member_timelines: timelines
                .filter(|timeline| !timeline.stretches.is_empty())
                .collect(),
            markers: clone_prefix(&self.markers, |marker| before(&marker.at)),
            non_commit_markers: clone_prefix(&self.non_commit_markers, |marker| before(&marker.at)),
            election_events: clone_prefix(&self.election_events, |event| before(&event.at)),
            partitions: clone_prefix(&self.partitions, |cut| before(&cut.from)),
            removals: clone_prefix(&self.removals, |removal| before(&removal.from)),
            outages: clone_prefix(&self.outages, |outage| before(&outage.from)),
            latency_index: LatencyIndex::from_requests(&requests),
            requests,
            certain_entries: self.certain_entries.truncated_to(state.position()),
            cut_links: cut_member_links(world),
            change_count: self.change_count + 1,
            needs_outage_check: true,
            ..RunSummary::default()
        };
        let partitions = truncated.partitions.iter_mut().map(|it| &mut it.to);
        let removals = truncated.removals.iter_mut().map(|it| &mut it.to);
        let outages = truncated.outages.iter_mut().map(|it| &mut it.to);
        for to in partitions.chain(removals).chain(outages) {
            *to = to.filter(before);
        }
        truncated
    }

    /// Returns the last marker at or before `time`.
    pub fn last_marker_at_or_before(&self, time: SimTime) -> Option<&Marker> {
        let after = self
            .markers
            .partition_point(|marker| marker.at.time <= time);
        self.markers[..after].last()
    }
}

fn clone_prefix<T: Clone>(all: &[T], predicate: impl Fn(&T) -> bool) -> Vec<T> {
    all[..all.partition_point(predicate)].to_vec()
}

fn cut_member_links(world: &World) -> Vec<(Address, Address)> {
    let is_member = |address: Address| matches!(address, Address::Member(_));
    world
        .links()
        .filter(|((from, to), link)| link.settings().cut && is_member(*from) && is_member(*to))
        .map(|(ends, _)| ends)
        .collect()
}
