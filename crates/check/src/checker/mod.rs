//! The checker: reads facts and members, and calls the files of the properties.
//!
//! This file handles the facts. The modules check what members say and learn (`protocol`), what is
//! durable (`disks`), what a member has in its memory after a step (`memory`), and what clients ask
//! and are told (`clients`).

mod clients;
mod disks;
mod memory;
mod protocol;

use super::answers::Answers;
use super::applied::Applied;
use super::backwards::Monotonic;
use super::clusters::Clusters;
use super::commits::Commits;
use super::configurations::Configurations;
use super::elections::Elections;
use super::histories::Histories;
use super::logs::{LogEnd, Logs};
use super::messages::{Flight, Messages};
use super::one_revision::OneRevision;
use super::past::Past;
use super::report::{Count, Moment, Report};
use super::votes::Votes;
use super::watches::Watches;
use disks::end_of;
use quorum_cluster::{
    Action, Address, DataChange, Packet, Property, RecoveryMethod, TraceEvent, TraceEventKind,
    Violation, World,
};
use quorum_raft::{ConfState, Index, NodeId, Term};
use quorum_sim::{FlightId, SmallMap};
use std::sync::Arc;

/// Watches a run and reports every violation of the properties that must always hold.
#[derive(Clone, Debug, Default)]
pub struct Checker {
    report: Report,
    elections: Elections,
    votes: Votes,
    logs: Logs,
    commits: Commits,
    applied: Applied,
    configurations: Configurations,
    messages: Messages,
    answers: Answers,
    histories: Histories,
    past: Past,
    one_revision: OneRevision,
    watches: Watches,
    members: Vec<SeenMember>,
    clusters: Clusters,
    /// The checkers of the clusters that were founded beside the first one.
    beside: Vec<Checker>,
}

/// What was seen of a member so far.
#[derive(Clone, Debug, Default)]
struct SeenMember {
    id: NodeId,
    term: Monotonic,
    commit: Monotonic,
    applied: Monotonic,
    stored_term: Monotonic,
    stored_snapshot: Monotonic,
    /// The last vote that was checked.
    voted: Option<(Term, NodeId)>,
    /// The last term in which it sent messages as a leader.
    spoke: Option<Term>,
    /// The term that it leads, and the last match index that it had for each member.
    leads: Option<(Term, SmallMap<NodeId, Monotonic>)>,
    /// The end of its log, and when that was seen.
    end: (LogEnd, Moment),
    /// The last index on its disk.
    stored_end: Index,
    /// Up to here, its committed entries were compared with those of the others.
    checked_commit: Index,
    conf: Arc<ConfState>,
    /// The last entry that it applied, and the fingerprint of everything up to there.
    prefix: (Index, u64),
}

/// The members that a step was about.
#[derive(Default)]
struct Step {
    /// One bit for each of the members, by its place in the list.
    touched: u64,
    /// The last of them that was looked up, and its place.
    last: Option<(NodeId, usize)>,
    /// The receiver and the sender of a Raft message that arrived.
    arrived: Option<(NodeId, NodeId)>,
    synced: bool,
}

impl Checker {
    /// How often a property was checked, and how often it was violated.
    pub fn count(&self, property: Property) -> Count {
        let beside = self.beside.iter().map(|other| other.count(property));
        beside.fold(self.report.count(property), Count::plus)
    }

    /// Returns whether any property was ever violated.
    pub fn is_violated(&self) -> bool {
        Property::ALL
            .into_iter()
            .any(|property| self.count(property).violated > 0)
    }

    /// The number of groups of keys for which it takes too long to decide whether their history is
    /// linearizable. (One more is counted if an entry was applied that nobody saw, so that watches
    /// and past states cannot be checked any more.)
    pub fn undecided(&self) -> u64 {
        let beside = self.beside.iter().map(Checker::undecided);
        self.histories.undecided + u64::from(self.past.blind) + beside.sum::<u64>()
    }

    /// The number of watches that were not told yet of a change of their keys.
    pub fn watches_behind(&self) -> usize {
        let beside = self.beside.iter().map(Checker::watches_behind);
        self.watches.behind(&self.past) + beside.sum::<usize>()
    }

    /// Checks a step, and returns the violations that it has revealed. This must be called after
    /// every single step. `facts` are all facts of the step (those of the start, before the first
    /// step, count as one), and `world` is the world after it.
    pub fn observe(&mut self, facts: &[TraceEvent], world: &World) -> Vec<Violation> {
        let Some(first) = facts.first() else {
            return Vec::new();
        };
        self.report.begin(Moment {
            step: first.step,
            time: first.time,
        });
        let mut step = Step::default();
        for event in facts {
            self.see(&event.fact, world, &mut step);
        }
        let mut touched = step.touched;
        while touched != 0 {
            let place = touched.trailing_zeros() as usize;
            touched &= touched - 1;
            self.look_at(place, world, &step);
        }
        self.watches.end_step(&mut self.report);
        let mut found = self.report.take();
        for other in &mut self.beside {
            found.extend(other.observe(facts, world));
        }
        found
    }

    /// Handles one fact. The frequent ones come first.
    fn see(&mut self, fact: &TraceEventKind, world: &World, step: &mut Step) {
        match fact {
            TraceEventKind::Sent {
                flight,
                from,
                to,
                packet,
                ..
            } => {
                self.begins(*flight, (*from, *to), packet);
                if let Address::Member(member) = from
                    && let Some(place) = self.touch(*member, world, step)
                    && let Packet::Raft(envelope) = &**packet
                {
                    self.says(place, envelope);
                }
            }
            TraceEventKind::Delivered {
                flight,
                from,
                to,
                packet,
                ..
            } => {
                self.ends(*flight, (*from, *to), packet);
                match (from, to) {
                    (Address::Member(sender), Address::Member(member)) => {
                        if self.touch(*member, world, step).is_some() {
                            step.arrived = Some((*member, *sender));
                        }
                    }
                    (Address::Client(_), Address::Member(member)) => {
                        self.touch(*member, world, step);
                    }
                    (_, Address::Client(_)) => self.streamed(packet),
                }
            }
            TraceEventKind::Learned { member, event } => {
                if let Some(place) = self.touch(*member, world, step) {
                    self.learned(place, event);
                }
            }
            TraceEventKind::Synced { member, entries } => {
                if let Some(place) = self.touch(*member, world, step) {
                    step.synced = true;
                    self.synced(place, *entries, world);
                }
            }
            TraceEventKind::Applied {
                member,
                index,
                operation,
                revision,
            } => {
                if let Some(place) = self.touch(*member, world, step) {
                    self.applies(place, (*index, *operation), *revision, world);
                }
            }
            TraceEventKind::Wrote { member, .. } | TraceEventKind::Held { member, .. } => {
                self.touch(*member, world, step);
            }
            TraceEventKind::Called {
                operation,
                member,
                call,
                question,
                ..
            } if self.clusters.may_have(*member, world) => {
                self.called(*operation, *member, call, *question, world);
            }
            TraceEventKind::Returned {
                operation, outcome, ..
            } => self.returned(*operation, outcome),
            TraceEventKind::Duplicated {
                flight,
                from,
                to,
                packet,
                ..
            } => self.begins(*flight, (*from, *to), packet),
            TraceEventKind::Lost {
                flight,
                from,
                to,
                packet,
                ..
            } => self.ends(*flight, (*from, *to), packet),
            TraceEventKind::Started { member } => {
                if let Some(cluster) = self.clusters.meet(*member, world) {
                    self.beside.push(Checker {
                        clusters: Clusters::only(cluster),
                        ..Checker::default()
                    });
                }
                if let Some(place) = self.touch(*member, world, step) {
                    self.started(place, world);
                    self.one_revision.started(*member);
                    self.histories.by_log = true;
                }
            }
            TraceEventKind::Crashed { member, .. } => {
                if let Some(place) = self.touch(*member, world, step) {
                    self.members[place].leads = None;
                }
            }
            TraceEventKind::Ran { run, event, .. } => self.ran(*run, event),
            TraceEventKind::Acted(action) => {
                if let Some(loss) = loss_by(action) {
                    let is_named = world
                        .options()
                        .behaviour()
                        .attributes_data_loss_to_restore();
                    self.report.begin_anew(is_named.then_some(loss));
                }
            }
            // Messages that wait concern no member yet; the remaining facts say what is done to the
            // world.
            _ => {}
        }
    }

    /// Called when a message is sent. The network belongs to no cluster, so one checker watches it.
    fn begins(&mut self, id: FlightId, (from, to): (Address, Address), packet: &Arc<Packet>) {
        if self.clusters.is_first() {
            let packet = packet.clone();
            self.messages.sent(id, Flight { from, to, packet });
        }
    }

    /// Called when a message is delivered or lost.
    fn ends(&mut self, id: FlightId, ends: (Address, Address), packet: &Arc<Packet>) {
        if self.clusters.is_first() {
            self.messages.ended(&mut self.report, id, ends, packet);
        }
    }

    /// The place of a member in the list; `None` if it belongs to another cluster. Notes that the step is about this
    /// member.
    #[inline(always)]
    fn touch(&mut self, id: NodeId, world: &World, step: &mut Step) -> Option<usize> {
        // Most facts of a step are about one member.
        match step.last {
            Some((last, place)) if last == id => Some(place),
            _ => self.touch_another(id, world, step),
        }
    }

    #[inline(never)]
    fn touch_another(&mut self, id: NodeId, world: &World, step: &mut Step) -> Option<usize> {
        if !self.clusters.may_have(id, world) {
            return None;
        }
        // Fast path: ids usually count from 1.
        let guess = id.0.wrapping_sub(1) as usize;
        let place = match self.members.get(guess) {
            Some(seen) if seen.id == id => guess,
            _ => self.place_of(id, world),
        };
        step.touched |= 1 << place;
        step.last = Some((id, place));
        Some(place)
    }

    fn place_of(&mut self, id: NodeId, world: &World) -> usize {
        let known = self.members.iter().position(|seen| seen.id == id);
        known.unwrap_or_else(|| {
            let disk = world.member(id).map(|member| member.persistent_state());
            self.members.push(SeenMember {
                id,
                stored_end: disk.map(end_of).unwrap_or_default(),
                ..SeenMember::default()
            });
            self.members.len() - 1
        })
    }
}

/// Whether and how an operator gives up what the members had agreed on.
fn loss_by(action: &Action) -> Option<RecoveryMethod> {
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
    fn a_step_concerns_every_member_that_its_facts_are_about() {
        let world = World::new(WorldOptions::with_members(4), 1).unwrap();
        let (mut checker, mut step) = (Checker::default(), Step::default());
        let facts = [1, 1, 3, 2, 2, 3].map(NodeId);
        let places = facts.map(|id| checker.touch(id, &world, &mut step).unwrap());
        assert_eq!(places.map(|place| checker.members[place].id), facts);
        assert_eq!(step.touched, 0b111);
    }

    #[test]
    fn what_is_found_in_another_cluster_counts_too() {
        const PROPERTY: Property = Property::NothingGoesBack;
        let claim = |value| Observation::Stands {
            member: NodeId(1),
            counter: Counter::Term,
            value,
        };
        let with = |checks: u64, violations: u64, beside: Vec<Checker>| {
            let mut checker = Checker {
                beside,
                ..Checker::default()
            };
            for check in 0..checks {
                let holds = check >= violations;
                let found = || (Moment::default().saw(claim(1)), claim(0));
                checker.report.expect(PROPERTY, holds, found);
            }
            // Nobody has seen this entry, so what follows it cannot be decided.
            let now = Moment::default();
            checker.past.takes_in(now, Index(1), None, Revision(0));
            checker
        };
        let first = with(4, 0, vec![with(3, 1, vec![]), with(5, 2, vec![])]);
        let count = first.count(PROPERTY);
        assert_eq!((count.checked, count.violated), (12, 3));
        assert!(first.is_violated());
        assert_eq!(first.undecided(), 3);
    }
}
