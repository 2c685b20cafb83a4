//! The outline of a run: what a timeline draws of it. It is small enough to be kept in full for
//! every branch, so drawing a long run does not need its trace.

mod certain_entries;
mod deprecated;
mod latency;
mod outage;
mod request;

pub use certain_entries::EntryOutcome;
#[expect(deprecated, reason = "a released name")]
pub use deprecated::Vacancy;
pub use latency::{LatencyBucket, LatencyDistribution, RequestClass};
pub use outage::Outage;
pub use request::{Request, RequestEnd, RequestKind};

use super::position::Position;
use super::run_state::{Operations, RunState};
use super::step_filter::is_leader_message;
use certain_entries::CertainEntries;
use latency::LatencyIndex;
use quorum_cluster::{Address, OperationId, TraceEvent, TraceEventKind, World};
use quorum_raft::{Event, Index, NodeId, Role, Term};
use quorum_sim::SimTime;
use std::ops::RangeInclusive;
use std::sync::OnceLock;

/// The state of a member as a timeline draws it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MemberStatus {
    Follower,
    /// It is a candidate, or a pre-candidate that asks whether it could win.
    Candidate,
    Leader,
    /// Its process is paused.
    Paused,
    /// Its process does not run.
    Crashed,
}

/// A time in which a member's term and standing stay the same. It ends where the member's next
/// stretch begins.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StatusInterval {
    /// The position after the step that changed the term or the standing.
    pub from: Position,
    pub term: Term,
    pub standing: MemberStatus,
}

/// The stretches of one member, without gaps.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MemberTimeline {
    pub member: NodeId,
    /// Oldest first; the first one begins when the member was created.
    pub stretches: Vec<StatusInterval>,
}

/// An event that a timeline marks with a tick.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Marker {
    /// The position after the step of the event.
    pub at: Position,
    pub what: MarkerKind,
}

impl Marker {
    fn is_non_commit(&self) -> bool {
        !matches!(self.what, MarkerKind::Committed(_))
    }
}

/// The kinds of events that get a tick.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MarkerKind {
    /// A member became leader in this term.
    Elected(NodeId, Term),
    Crashed(NodeId),
    /// A member started, either again or later than the run itself.
    Restarted(NodeId),
    /// A leader committed entries up to this one.
    Committed(Index),
    /// A checker found a violation.
    Violated,
}

/// A time in which at least one link between members was cut. A new one begins whenever the set of
/// cut links changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PartitionInterval {
    pub from: Position,
    /// `None` if the links are still cut.
    pub to: Option<Position>,
}

/// A time in which a member that was removed from the cluster does not run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RemovalInterval {
    pub member: NodeId,
    pub from: Position,
    /// `None` if the member is still gone.
    pub to: Option<Position>,
}

/// The outline of one branch.
#[derive(Clone, Debug, Default)]
pub struct RunSummary {
    member_timelines: Vec<MemberTimeline>,
    markers: Vec<Marker>,
    /// The marks without the commits, of which there are as many as writes.
    non_commit_markers: Vec<Marker>,
    partitions: Vec<PartitionInterval>,
    removals: Vec<RemovalInterval>,
    outages: Vec<Outage>,
    requests: Vec<Request>,
    latency_index: LatencyIndex,
    certain_entries: CertainEntries,
    /// For programs that ask for them.
    vacancies: OnceLock<Vec<Outage>>,
    cut_links: Vec<(Address, Address)>,
    change_count: u64,
    /// Whether this step may have changed a lane, a cut, an absence or an outage.
    needs_refresh: bool,
    /// Whether this step may have changed only whether somebody can write.
    needs_outage_check: bool,
    /// Whether nobody can write, or a disk stands still: then everything that is stored or applied may change that.
    is_outage_or_stalled: bool,
    /// The entries that a leader has put into its log in this step.
    step_appends: Vec<(NodeId, RangeInclusive<Index>)>,
    /// The number of requests that were sent in this step.
    step_request_count: usize,
    /// The highest index that was committed in this step.
    step_commit_index: Option<Index>,
    /// Whether a member received a message from a leader in this step. Followers learn of commits
    /// from these messages, and such commits are not marked again.
    heard_from_leader: bool,
}

impl RunSummary {
    /// An outline that is known from elsewhere, and not from a run. Each list is in the order of time.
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
            vacancies: outages.clone().into(),
            outages,
            ..RunSummary::default()
        }
    }

    /// One lane per member, in the order of their ids.
    pub fn member_timelines(&self) -> &[MemberTimeline] {
        &self.member_timelines
    }

    /// All marks, oldest first.
    pub fn markers(&self) -> &[Marker] {
        &self.markers
    }

    /// All marks except those of commits, oldest first.
    pub fn non_commit_markers(&self) -> &[Marker] {
        &self.non_commit_markers
    }

    /// All cuts, oldest first.
    pub fn partitions(&self) -> &[PartitionInterval] {
        &self.partitions
    }

    /// All times in which a removed member was gone, oldest first.
    pub fn removals(&self) -> &[RemovalInterval] {
        &self.removals
    }

    /// A number that changes whenever the outline does.
    pub fn change_count(&self) -> u64 {
        self.change_count
    }

    /// Records a fact of the current step.
    pub(super) fn record_event(&mut self, event: &TraceEvent) {
        let at = Position::after_event(event);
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
                    self.needs_refresh = true;
                    if *role == Role::Leader {
                        self.add_marker(at, MarkerKind::Elected(*member, *term));
                    }
                }
                Event::Committed { index } => {
                    self.step_commit_index = self.step_commit_index.max(Some(*index));
                }
                Event::Appended { first, last } => {
                    self.step_appends.push((*member, *first..=*last))
                }
                Event::ConfChanged { .. } => self.needs_refresh = true,
                Event::TransferStarted { .. } | Event::TransferAborted { .. } => {
                    self.needs_outage_check = true;
                }
                _ => {}
            },
            TraceEventKind::Wrote { .. } | TraceEventKind::Synced { .. }
                if self.is_outage_or_stalled =>
            {
                self.needs_outage_check = true;
            }
            // Members raise alarms without being asked.
            TraceEventKind::Applied { operation, .. } => {
                let is_internal = operation.unwrap_or_default() == OperationId::default();
                self.needs_outage_check |= is_internal || self.is_outage_or_stalled;
            }
            TraceEventKind::Called { call, .. } => self.record_call(at, call),
            TraceEventKind::Returned {
                operation, outcome, ..
            } => self.record_return(at, *operation, outcome),
            TraceEventKind::Acted(_)
            | TraceEventKind::Ended { .. }
            | TraceEventKind::FailedToStart { .. } => self.needs_refresh = true,
            kind => self.heard_from_leader |= is_leader_message(kind),
        }
    }

    /// Ends the current step. `now` is the run after it.
    pub(super) fn finish_step(&mut self, state: &RunState) {
        let (at, world) = (state.position(), &state.world);
        let heard_from_leader = std::mem::take(&mut self.heard_from_leader);
        if let Some(index) = self.step_commit_index.take().filter(|_| !heard_from_leader) {
            self.add_marker(at, MarkerKind::Committed(index));
        }
        while let Some((leader, indexes)) = self.step_appends.pop() {
            self.record_appended_entries(at, leader, indexes, world);
        }
        self.link_retries(state);
        if let Some(certain) = state.newly_certain {
            self.certain_entries.record(at, certain, world);
        }
        let needs_refresh = std::mem::take(&mut self.needs_refresh);
        if needs_refresh {
            self.vacancies = OnceLock::new();
            self.update_member_statuses(at, world);
            self.update_removals(at, world);
            self.update_partitions(at, world);
        }
        if std::mem::take(&mut self.needs_outage_check) || needs_refresh {
            self.update_outages(at, world);
        }
    }

    fn add_marker(&mut self, at: Position, kind: MarkerKind) {
        // The members that start with the run get no marks.
        if at.step > 0 {
            let marker = Marker { at, what: kind };
            self.markers.push(marker);
            self.non_commit_markers
                .extend(Some(marker).filter(Marker::is_non_commit));
            self.change_count += 1;
        }
        self.needs_refresh |= Marker { at, what: kind }.is_non_commit();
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
                .is_none_or(|lane| lane.member != id)
            {
                let lane = MemberTimeline {
                    member: id,
                    stretches: Vec::new(),
                };
                self.member_timelines.insert(index, lane);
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

    /// The outline up to and including the last step of `then`.
    pub(super) fn truncated_to(&self, state: &RunState) -> RunSummary {
        let (step, world) = (state.position().step, &state.world);
        let before = |at: &Position| at.step <= step;
        let lanes = self.member_timelines.iter().map(|lane| MemberTimeline {
            member: lane.member,
            stretches: clone_prefix(&lane.stretches, |interval| before(&interval.from)),
        });
        let requests = self.requests_until(step, &state.operations);
        let mut truncated = RunSummary {
            member_timelines: lanes.filter(|lane| !lane.stretches.is_empty()).collect(),
            markers: clone_prefix(&self.markers, |marker| before(&marker.at)),
            non_commit_markers: clone_prefix(&self.non_commit_markers, |marker| before(&marker.at)),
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

    /// The last mark at or before this time.
    pub fn last_marker_before(&self, time: SimTime) -> Option<&Marker> {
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
