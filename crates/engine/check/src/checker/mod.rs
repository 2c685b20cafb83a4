//! The top-level [`Checker`], which feeds trace events and member state to the per-property checkers.
//!
//! This file dispatches the trace events. The submodules check:
//!
//! | module | subject |
//! |---|---|
//! | `protocol` | Raft messages and Raft events |
//! | `disks` | each member's persistent state |
//! | `volatile_state` | each member's in-memory state after a step |
//! | `clients` | client requests and responses |
//! | `recovery` | whether a disaster recovery accounts for a violation |

mod clients;
mod disks;
mod protocol;
mod recovery;
mod volatile_state;

use super::cluster_filter::ClusterFilter;
use super::election_safety::ElectionSafetyChecker;
use super::key_history::KeyHistory;
use super::leader_completeness::CommitChecker;
use super::linearizability::LinearizabilityChecker;
use super::log_matching::{LogMatchingChecker, ObservedLogEnd};
use super::message_integrity::{MessageIntegrityChecker, SentMessage};
use super::monotonicity::MonotonicCounter;
use super::quorum_overlap::QuorumOverlapChecker;
use super::read_atomicity::ReadAtomicityChecker;
use super::read_freshness::FreshnessChecker;
use super::report::{Count, Report, StepTime};
use super::single_vote::SingleVoteChecker;
use super::state_machine_safety::ApplyChecker;
use super::watch_completeness::WatchChecker;
use disks::last_persisted_index;
use quorum_cluster::{
    Action, Address, DataChange, Packet, Property, RecoveryMethod, TraceEvent, TraceEventKind,
    Violation, World,
};
use quorum_raft::{ConfState, Index, NodeId, Term};
use quorum_sim::{FlightId, SmallMap};
use std::sync::Arc;

/// Observes a simulation run and reports violations of the safety properties.
///
/// Create a checker with [`Checker::default`] and call [`Checker::observe`] after every step. See the [crate
/// documentation](crate) for an example.
#[derive(Clone, Debug, Default)]
pub struct Checker {
    report: Report,
    election_safety: ElectionSafetyChecker,
    votes: SingleVoteChecker,
    log_matching: LogMatchingChecker,
    commits: CommitChecker,
    applied_entries: ApplyChecker,
    quorum_overlap: QuorumOverlapChecker,
    message_integrity: MessageIntegrityChecker,
    freshness: FreshnessChecker,
    linearizability: LinearizabilityChecker,
    key_history: KeyHistory,
    read_atomicity: ReadAtomicityChecker,
    watches: WatchChecker,
    /// The members seen so far, in order of first appearance. A member's index in this list is its *slot*.
    members: Vec<ObservedMember>,
    cluster_filter: ClusterFilter,
    /// One checker for each independent cluster that was bootstrapped alongside the original cluster.
    other_cluster_checkers: Vec<Checker>,
    /// The disaster recovery that accounts for the latest violation, if any.
    explaining_recovery: Option<RecoveryMethod>,
    has_unexplained_violation: bool,
}

/// The state that the checker remembers about one member between steps.
#[derive(Clone, Debug, Default)]
struct ObservedMember {
    id: NodeId,
    term: MonotonicCounter,
    commit_index: MonotonicCounter,
    applied_index: MonotonicCounter,
    persisted_term: MonotonicCounter,
    persisted_snapshot_index: MonotonicCounter,
    /// The term and candidate of the member's last observed vote, kept to avoid checking the same vote again.
    last_checked_vote: Option<Vote>,
    /// The most recent term in which the member sent a message that only a leader sends.
    last_leader_message_term: Option<Term>,
    /// The member's leader state, or `None` if it isn't a leader.
    leadership: Option<Leadership>,
    /// The last entry of the member's log, and the step in which that entry was observed.
    log_end: ObservedLogEnd,
    /// The last log index on the member's disk.
    last_persisted_index: Index,
    /// The index up to which the member's committed entries have been compared with those of other members.
    checked_commit_index: Index,
    conf: Arc<ConfState>,
    /// The hash of all entries that the member has applied.
    applied_prefix_hash: u64,
}

/// A member's vote for a candidate in one term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Vote {
    term: Term,
    candidate: NodeId,
}

/// The state that the checker remembers about a leader during its term.
#[derive(Clone, Debug)]
struct Leadership {
    term: Term,
    /// The leader's last observed match index for each member.
    match_indexes: SmallMap<NodeId, MonotonicCounter>,
}

/// The delivery of a Raft message from one member to another.
#[derive(Clone, Copy)]
struct Delivery {
    receiver: NodeId,
    sender: NodeId,
}

/// A summary of the current step, used to decide which members to check at its end.
#[derive(Default)]
struct StepActivity {
    /// A bit mask of the members involved in the step, indexed by position in `Checker::members`.
    touched_members: u64,
    /// A cache of the most recent member lookup: the ID and its position in `Checker::members`.
    last_member_lookup: Option<(NodeId, usize)>,
    /// The Raft message delivery that happened in this step, if any.
    delivered_message: Option<Delivery>,
    disk_synced: bool,
}

impl Checker {
    /// Returns how often `property` has been checked and violated, summed over all clusters in the run.
    pub fn count(&self, property: Property) -> Count {
        let others = self
            .other_cluster_checkers
            .iter()
            .map(|other| other.count(property));
        others.fold(self.report.count(property), Count::plus)
    }

    /// Returns whether `property` is still checked. A disaster recovery may discard committed entries, so afterwards
    /// only the properties that clients observe are.
    pub fn is_checking(&self, property: Property) -> bool {
        self.report.is_checking(property)
    }

    /// Returns whether any property has been violated so far in the run.
    pub fn is_violated(&self) -> bool {
        Property::ALL
            .into_iter()
            .any(|property| self.count(property).violated > 0)
    }

    /// Returns the disaster recovery whose discarded writes account for every violation so far. The clients' history
    /// is then not linearizable, although Raft and the operator made no mistake. Returns `None` without a violation.
    pub fn discarding_recovery(&self) -> Option<RecoveryMethod> {
        self.explaining_recovery
            .filter(|_| !self.has_unexplained_violation)
    }

    /// Returns the number of checks that were abandoned without a result.
    ///
    /// Each of these counts as one:
    ///
    /// - A linearizability search that exceeded its step limit. There is one search for each group of keys that
    ///   transactions or range requests access together.
    /// - A cluster whose key history the checker couldn't rebuild from the log, because it missed an applied entry or
    ///   couldn't reproduce the entry's effect. That cluster's watches and reads of past revisions can no longer be
    ///   checked.
    pub fn undecided_count(&self) -> u64 {
        let others = self
            .other_cluster_checkers
            .iter()
            .map(Checker::undecided_count);
        self.linearizability.undecided_groups
            + u64::from(self.key_history.is_incomplete)
            + others.sum::<u64>()
    }

    /// Returns the number of active watches that are lagging: one of their keys has changed, but the client hasn't
    /// received the event yet.
    pub fn watches_behind(&self) -> usize {
        let others = self
            .other_cluster_checkers
            .iter()
            .map(Checker::watches_behind);
        self.watches.lagging_count(&self.key_history) + others.sum::<usize>()
    }

    /// Checks one simulation step and returns the violations that it revealed.
    ///
    /// Call this after every step, with all of the step's trace `events` and the `world` after the step. The events
    /// emitted while creating the world count as one step. At most 20 violations are returned per property and cluster
    /// over the whole run; [`Checker::count`] includes the rest.
    pub fn observe(&mut self, events: &[TraceEvent], world: &World) -> Vec<Violation> {
        let Some(first) = events.first() else {
            return Vec::new();
        };
        self.report.begin_step(StepTime {
            step: first.step,
            time: first.time,
        });
        let mut step = StepActivity::default();
        for event in events {
            self.handle_event(&event.fact, world, &mut step);
        }
        let mut touched = step.touched_members;
        while touched != 0 {
            let slot = touched.trailing_zeros() as usize;
            touched &= touched - 1;
            self.check_member(slot, world, &step);
        }
        self.watches.report_unprinted_responses(&mut self.report);
        let mut violations = self.report.take_violations();
        for other in &mut self.other_cluster_checkers {
            violations.extend(other.observe(events, world));
        }
        for violation in &violations {
            self.explaining_recovery = recovery::explaining_recovery(violation, world);
            self.has_unexplained_violation |= self.explaining_recovery.is_none();
        }
        violations
    }

    /// Dispatches one trace event to the checks it affects. The most frequent kinds are matched first.
    fn handle_event(&mut self, kind: &TraceEventKind, world: &World, step: &mut StepActivity) {
        match kind {
            TraceEventKind::Sent {
                flight,
                from,
                to,
                packet,
                ..
            } => {
                self.on_message_sent(*flight, *from, *to, packet);
                if let Address::Member(member) = from
                    && let Some(slot) = self.touch_member(*member, world, step)
                    && let Packet::Raft(envelope) = &**packet
                {
                    self.on_raft_message_sent(slot, envelope);
                }
            }
            TraceEventKind::Delivered {
                flight,
                from,
                to,
                packet,
                ..
            } => {
                self.on_delivered_or_lost(*flight, *from, *to, packet);
                match (from, to) {
                    (Address::Member(sender), Address::Member(member)) => {
                        if self.touch_member(*member, world, step).is_some() {
                            step.delivered_message = Some(Delivery {
                                receiver: *member,
                                sender: *sender,
                            });
                        }
                    }
                    (Address::Client(_), Address::Member(member)) => {
                        self.touch_member(*member, world, step);
                    }
                    (_, Address::Client(_)) => self.on_stream_message(packet),
                }
            }
            TraceEventKind::Learned { member, event } => {
                if let Some(slot) = self.touch_member(*member, world, step) {
                    self.on_raft_event(slot, event);
                }
            }
            TraceEventKind::Synced { member, entries } => {
                if let Some(slot) = self.touch_member(*member, world, step) {
                    step.disk_synced = true;
                    self.on_disk_synced(slot, *entries, world);
                }
            }
            TraceEventKind::Applied {
                member,
                index,
                operation,
                revision,
            } => {
                if let Some(slot) = self.touch_member(*member, world, step) {
                    self.on_entry_applied(slot, *index, *operation, *revision, world);
                }
            }
            TraceEventKind::Wrote { member, .. } | TraceEventKind::Held { member, .. } => {
                self.touch_member(*member, world, step);
            }
            TraceEventKind::Called {
                operation,
                member,
                call,
                question: rpc,
                ..
            } if self.cluster_filter.contains_or_missing(*member, world) => {
                self.on_invoke(*operation, *member, call, *rpc, world);
            }
            TraceEventKind::Returned {
                operation, outcome, ..
            } => self.on_return(*operation, outcome),
            TraceEventKind::Duplicated {
                flight,
                from,
                to,
                packet,
                ..
            } => self.on_message_sent(*flight, *from, *to, packet),
            TraceEventKind::Lost {
                flight,
                from,
                to,
                packet,
                ..
            } => self.on_delivered_or_lost(*flight, *from, *to, packet),
            TraceEventKind::Started { member } => {
                if let Some(cluster) = self.cluster_filter.detect_new_cluster(*member, world) {
                    self.other_cluster_checkers.push(Checker {
                        cluster_filter: ClusterFilter::for_cluster(cluster),
                        ..Checker::default()
                    });
                }
                if let Some(slot) = self.touch_member(*member, world, step) {
                    self.on_member_started(slot, world);
                    self.read_atomicity.on_member_started(*member);
                    self.linearizability.use_log_hints = true;
                }
            }
            TraceEventKind::Crashed { member, .. } => {
                if let Some(slot) = self.touch_member(*member, world, step) {
                    self.members[slot].leadership = None;
                }
            }
            TraceEventKind::Ran {
                run: process,
                event,
                ..
            } => self.on_program_event(*process, event),
            TraceEventKind::Acted(action) => {
                if let Some(recovery) = recovery_method(action) {
                    let names_cause = world
                        .options()
                        .behaviour()
                        .attributes_data_loss_to_restore();
                    self.report
                        .on_disaster_recovery(names_cause.then_some(recovery));
                }
            }
            // Held messages don't affect a member yet, and the remaining events only describe changes to the
            // environment.
            _ => {}
        }
    }

    /// Records a sent message, to check later that it arrives unchanged.
    ///
    /// A run can have several clusters, each with its own checker. They share one network, so only the original
    /// cluster's checker tracks messages.
    fn on_message_sent(&mut self, id: FlightId, from: Address, to: Address, packet: &Arc<Packet>) {
        if self.cluster_filter.is_original_cluster() {
            let packet = packet.clone();
            self.message_integrity
                .on_sent(id, SentMessage { from, to, packet });
        }
    }

    /// Checks that a delivered or lost message was sent earlier and is unchanged (the Message Integrity property).
    fn on_delivered_or_lost(
        &mut self,
        id: FlightId,
        from: Address,
        to: Address,
        packet: &Arc<Packet>,
    ) {
        if self.cluster_filter.is_original_cluster() {
            self.message_integrity
                .on_delivered_or_lost(&mut self.report, id, from, to, packet);
        }
    }

    /// Marks member `id` to be checked at the end of this step, and returns its index in `self.members`. Returns `None`
    /// if the member isn't in the cluster that this checker observes.
    #[inline(always)]
    fn touch_member(
        &mut self,
        id: NodeId,
        world: &World,
        step: &mut StepActivity,
    ) -> Option<usize> {
        // Most events in a step concern the same member.
        match step.last_member_lookup {
            Some((last, slot)) if last == id => Some(slot),
            _ => self.touch_member_uncached(id, world, step),
        }
    }

    #[inline(never)]
    fn touch_member_uncached(
        &mut self,
        id: NodeId,
        world: &World,
        step: &mut StepActivity,
    ) -> Option<usize> {
        if !self.cluster_filter.contains_or_missing(id, world) {
            return None;
        }
        // Fast path: member IDs are usually consecutive, starting at 1.
        let guess = id.0.wrapping_sub(1) as usize;
        let slot = match self.members.get(guess) {
            Some(observed) if observed.id == id => guess,
            _ => self.member_slot(id, world),
        };
        step.touched_members |= 1 << slot;
        step.last_member_lookup = Some((id, slot));
        Some(slot)
    }

    /// Returns the index of member `id` in `self.members`, adding the member if it is new.
    fn member_slot(&mut self, id: NodeId, world: &World) -> usize {
        let known = self.members.iter().position(|observed| observed.id == id);
        known.unwrap_or_else(|| {
            let disk = world.member(id).map(|member| member.persistent_state());
            self.members.push(ObservedMember {
                id,
                last_persisted_index: disk.map(last_persisted_index).unwrap_or_default(),
                ..ObservedMember::default()
            });
            self.members.len() - 1
        })
    }
}

/// Returns the disaster recovery method that `action` performs, if any.
fn recovery_method(action: &Action) -> Option<RecoveryMethod> {
    match action {
        Action::Launch { launch, .. } => launch.force_new_cluster.then_some(RecoveryMethod::Forced),
        Action::Data { change } => {
            matches!(**change, DataChange::Restore(_)).then_some(RecoveryMethod::Restored)
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{Counter, Observation, WorldOptions};
    use quorum_kv::Revision;

    #[test]
    fn step_touches_every_member_in_its_events() {
        let world = World::new(WorldOptions::with_members(4), 1).unwrap();
        let (mut checker, mut step) = (Checker::default(), StepActivity::default());
        let ids = [1, 1, 3, 2, 2, 3].map(NodeId);
        let slots = ids.map(|id| checker.touch_member(id, &world, &mut step).unwrap());
        assert_eq!(slots.map(|slot| checker.members[slot].id), ids);
        assert_eq!(step.touched_members, 0b111);
    }

    #[test]
    fn counts_include_other_clusters() {
        const PROPERTY: Property = Property::NothingGoesBack;
        let observation = |value| Observation::Stands {
            member: NodeId(1),
            counter: Counter::Term,
            value,
        };
        let checker_with = |checks: u64, violations: u64, others: Vec<Checker>| {
            let mut checker = Checker {
                other_cluster_checkers: others,
                ..Checker::default()
            };
            for check in 0..checks {
                let holds = check >= violations;
                let found = || {
                    (
                        StepTime::default().to_evidence(observation(1)),
                        observation(0),
                    )
                };
                checker.report.check(PROPERTY, holds, found);
            }
            // A missed entry makes the key history incomplete, which counts as undecided.
            let now = StepTime::default();
            checker
                .key_history
                .apply_entry(now, Index(1), None, Revision(0));
            checker
        };
        let first = checker_with(
            4,
            0,
            vec![checker_with(3, 1, vec![]), checker_with(5, 2, vec![])],
        );
        let count = first.count(PROPERTY);
        assert_eq!((count.checked, count.violated), (12, 3));
        assert!(first.is_violated());
        assert_eq!(first.undecided_count(), 3);
    }
}
