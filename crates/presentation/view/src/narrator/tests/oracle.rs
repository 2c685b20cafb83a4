//! Checks a claim: statements about the present against the world, and predictions by trying them on a fork.

use super::fork::Fork;
use super::truth::*;
use crate::facts::write_state::EntryId;
use crate::kubernetes::DemoClaim;
use crate::narrator::claim::{Blocker, Claim, ClientRequest, Health, QuorumLoss};
use crate::playground::DropCause;
use crate::replication::Tally;
use quorum_cluster::kubernetes::Controllers;
use quorum_cluster::{
    Address, ClientId, LossReason, Operation, OperationId, Outcome, Packet, TraceEvent,
    TraceEventKind, World,
};
use quorum_kv::Request;
use quorum_raft::{Ballot, Event, Index, Message, NodeId, Role, RoleReason, Term, VoteRefusal};
use quorum_timeline::Session;
use std::cell::RefCell;
use std::collections::BTreeSet;

/// The age up to which an event may be reported as current.
const RECENT_US: u64 = 12_000;

pub struct Oracle<'a> {
    pub session: &'a Session,
    pub world: &'a World,
    pub truth: &'a Truth,
    /// The predictions that were tried since the last action. A fork covers the steps up to the next one.
    pub tried: &'a RefCell<BTreeSet<String>>,
    /// The kinds of claims and labels that have passed.
    pub seen: &'a RefCell<BTreeSet<String>>,
}

#[track_caller]
pub fn assert_tally(tally: &Tally, voters: &[NodeId], members: &Ids) {
    let expected: Vec<NodeId> = members
        .iter()
        .copied()
        .filter(|id| voters.contains(id))
        .collect();
    let mut counted = tally.counted_voters.clone();
    counted.sort();
    assert_eq!(
        (counted, tally.voter_count, tally.quorum),
        (expected, voters.len(), voters.len() / 2 + 1)
    );
}

impl Oracle<'_> {
    pub fn fork(&self) -> Fork {
        Fork::new(self.world, self.truth)
    }

    pub fn predict(&self, prediction: impl std::fmt::Debug, experiment: impl FnOnce(Fork)) {
        if self.tried.borrow_mut().insert(format!("{prediction:?}")) {
            experiment(self.fork());
        }
    }

    /// Notes that an enum's variant has occurred.
    pub fn note(&self, prefix: &str, variant: impl std::fmt::Debug) {
        let text = format!("{variant:?}");
        let name = text.split(|c: char| !c.is_alphabetic()).next().unwrap();
        self.seen.borrow_mut().insert(format!("{prefix}{name}"));
    }

    /// The `match` has no wildcard, so a new kind of claim doesn't compile without a check.
    #[deny(clippy::wildcard_enum_match_arm)]
    pub fn check_claim(&self, claim: &Claim) {
        let world = self.world;
        let voters = &world.conf_state().voters;
        self.note("", claim);
        match *claim {
            Claim::Event(ref event) => {
                assert!(self.recent().any(|it| it == event));
                assert!(!matches!(
                    event.fact,
                    TraceEventKind::Sent { .. } | TraceEventKind::Delivered { .. }
                ));
            }
            Claim::Failure(ref event) => {
                assert!(self.recent().any(|it| it == event));
                assert!(
                    self.session.checker().is_violated()
                        || world.members().any(|it| it.failure().is_some())
                );
            }
            Claim::Kubernetes(demo) => self.check_demo(demo),

            Claim::VoteDenied {
                voter,
                candidate,
                term,
                pre,
                reason,
                candidate_last: (index, last),
            } => {
                self.assert_decided(voter, |it| {
                    *it == Event::VoteRefused {
                        candidate,
                        term,
                        pre,
                        reason,
                    }
                });
                if let VoteRefusal::LogBehind {
                    last_index,
                    last_term,
                } = reason
                {
                    assert!((last, index) < (last_term, last_index));
                }
                self.note("denied ", reason);
            }
            Claim::AppendRejected {
                member,
                leader,
                index,
                expected,
                found,
                is_empty,
            } => {
                assert!(self.recent().any(|it| matches!(&it.fact, TraceEventKind::Delivered { packet, .. }
                    if matches!(&**packet, Packet::Raft(sent) if sent.to == member
                        && matches!(&sent.message, Message::AppendRequest { prev_index, entries, .. } if (*prev_index, entries.is_empty()) == (index, is_empty))))));
                self.assert_decided(member, |it| {
                    *it == Event::AppendRefused {
                        leader,
                        prev_index: index,
                    }
                });
                assert_eq!(node(world, member).entry(index).map(|it| it.term), found);
                assert_ne!(found, Some(expected));
                if is_leader_of(world, leader, node(world, member).term()) {
                    assert!(
                        node(world, leader)
                            .term_at(index)
                            .is_none_or(|it| it == expected)
                    );
                }
            }
            Claim::BacksUp {
                leader,
                member,
                next,
            } => {
                self.assert_decided(leader, |it| matches!(*it, Event::Mismatched { node, next_index, prev_index } if (node, next_index) == (member, next) && next <= prev_index));
                leader_node(world, leader);
            }
            Claim::Truncated {
                member,
                leader,
                from,
                to,
            } => {
                self.assert_decided(member, |it| *it == Event::Truncated { from, to });
                self.assert_decided(
                    member,
                    |it| matches!(*it, Event::Accepted { leader: id, .. } if id == leader),
                );
            }
            Claim::Restarted { member, term, last } => {
                assert!(
                    self.recent()
                        .any(|it| it.fact == TraceEventKind::Started { member })
                );
                let node = node(world, member);
                assert_eq!(
                    (node.role(), node.term(), node.last_index()),
                    (Role::Follower, term, last)
                );
            }
            Claim::SteppedDown {
                member,
                higher_term,
            } => {
                let cause = higher_term.map_or(RoleReason::LostQuorum, |(from, _)| {
                    RoleReason::HigherTerm { from }
                });
                self.assert_decided(member, |it| matches!(*it, Event::RoleChanged { reason, term, .. } if reason == cause && higher_term.is_none_or(|it| it.1 == term)));
                assert_eq!(node(world, member).role(), Role::Follower);
                assert!(self.truth.leaders.iter().any(|it| it.1 == member));
            }

            Claim::Sending { write, leader } => {
                self.assert_waits_outside_logs(write);
                assert_eq!(
                    nodes(world)
                        .find(|it| it.id() == write.via)
                        .and_then(|it| it.leader()),
                    leader
                );
            }
            Claim::SentToDownMember(write) | Claim::Reconnecting(write) => {
                self.assert_waits_outside_logs(write);
                assert!(nodes(world).all(|it| it.id() != write.via));
            }
            Claim::AwaitsLeader(write) => {
                self.assert_waits_outside_logs(write);
                assert_eq!(node(world, write.via).leader(), None);
            }
            Claim::Lost { write, cause } => {
                self.check_lost(self.operation(write), cause);
                self.note("lost ", cause);
            }
            Claim::CanRetry {
                write,
                cause,
                leader,
            } => {
                self.check_lost(self.operation(write), cause);
                assert_eq!(node(world, write.via).leader(), Some(leader));
                self.fork().assert_write_commits(write.via);
            }
            Claim::GaveUp(write) => assert!(matches!(self.operation(write).returned,
                Some((at, Outcome::Failed(error))) if !error.is_definite_failure() && world.now().since(at) <= RECENT_US)),
            Claim::Read {
                read,
                is_serializable,
                ref response,
            } => {
                let read = self.operation(read);
                assert!(
                    matches!(read.request(), Some(Request::Range(it)) if it.serializable == is_serializable)
                );
                assert_eq!(
                    read.returned.as_ref().map(|it| it.0),
                    response.as_ref().map(|it| it.time)
                );
            }

            Claim::ConfirmsRead {
                read,
                leader,
                ref acks,
            } => {
                assert!(self.operation(read).returned.is_none());
                self.check_confirmations(leader, read.id, acks);
            }
            Claim::ReadAwaitsCommit {
                read,
                leader,
                term,
                has_timed_out,
            } => self.check_read_awaits_commit(self.operation(read), leader, term, has_timed_out),
            Claim::ReadWithoutQuorum {
                read,
                has_timed_out,
            } => self.check_read_without_quorum(self.operation(read), has_timed_out),
            Claim::ReadReturned {
                read, ref result, ..
            } => self.check_read_result(self.operation(read), result),
            Claim::Replicating {
                leader,
                entry,
                ref acks,
                is_sent,
            } => {
                let is_in_flight = world.messages_in_flight().any(|(_, it)| matches!(&*it.payload, Packet::Raft(sent)
                    if matches!(&sent.message, Message::AppendRequest { entries, .. } if entries.iter().any(|it| (it.index, it.term) == (entry.index, entry.term)))));
                assert_eq!(
                    is_sent,
                    is_in_flight || holders(world, entry.index, entry.term).len() > 1
                );
                self.assert_uncommitted_at(leader, entry);
                self.check_needs(leader, entry.index, entry.index, acks);
            }
            Claim::CannotCommit {
                leader,
                entry,
                ref reachable,
                is_durable,
            } => {
                self.assert_uncommitted_at(leader, entry);
                self.check_cut_off(leader, reachable);
                self.check_durable(entry, is_durable);
                self.predict(claim, |mut fork| {
                    let term = node(world, leader).term();
                    let commits = |it: &Fork| {
                        is_leader_of(&it.world, leader, term)
                            && node(&it.world, leader).commit_index() >= entry.index
                    };
                    assert_ne!(fork.run(1, commits), Some(true), "the leader commits it");
                });
            }
            Claim::EarlierTerm {
                leader,
                term,
                entry,
                ref own,
                has_majority,
            } => {
                let acked = acks(node(world, leader), entry.index);
                assert_eq!(
                    has_majority,
                    2 * voters.iter().filter(|it| acked.contains(it)).count() > voters.len()
                );
                self.assert_uncommitted_at(leader, entry);
                assert!(entry.term < term && is_leader_of(world, leader, term));
                if let Some((index, acks)) = own {
                    self.check_needs(leader, entry.index, *index, acks);
                } else {
                    let node = node(world, leader);
                    let (next, quorum) =
                        (node.last_index().next(), node.conf().voters.len() / 2 + 1);
                    self.predict(claim, |fork| {
                        _ = fork.commits_with_acks(leader, entry.index, next, quorum)
                    });
                }
            }
            Claim::Uncommitted {
                entry,
                holders: ref tally,
                is_durable,
            } => {
                let holders = holders(world, entry.index, entry.term);
                let synced = members_where(world, |it| {
                    it.server()
                        .is_none_or(|it| it.node().persisted_index() >= entry.index)
                });
                assert_tally(tally, voters, &(&holders & &synced));
                assert!(!self.truth.committed.contains(&(entry.index, entry.term)));
                assert!(
                    nodes(world).all(|it| it.role() != Role::Leader || !holders.contains(&it.id()))
                );
                self.check_durable(entry, is_durable);
            }
            Claim::Committed {
                leader,
                term,
                entry,
                acks: ref tally,
                is_late,
            } => {
                let node = self.assert_has_entry(leader, entry);
                assert!(node.term() == term && node.commit_index() >= entry.index);
                assert_tally(tally, &node.conf().voters, &acks(node, entry.index));
                assert!(tally.counted_voters.len() >= tally.quorum);
                assert!(
                    !is_late
                        || matches!(
                            self.operation_by_id(entry.write.unwrap()).returned,
                            Some((_, Outcome::Failed(_)))
                        )
                );
            }
            Claim::Discarded(entry) => {
                self.check_discarded(entry.write.unwrap());
                let ends: BTreeSet<_> = nodes(world)
                    .map(|it| (it.last_index(), it.term_at(it.last_index())))
                    .collect();
                assert_eq!(ends.len(), 1);
            }

            Claim::Campaign {
                candidate,
                term,
                pre,
                ref votes,
            } => {
                let node = node(world, candidate);
                assert_eq!(
                    node.role(),
                    if pre {
                        Role::PreCandidate
                    } else {
                        Role::Candidate
                    }
                );
                assert_eq!(node.term().0 + u64::from(pre), term.0);
                self.check_votes(candidate, node.term(), votes);
                assert!(votes.counted_voters.len() < votes.quorum);
            }
            Claim::Rivals {
                term,
                ref candidates,
                is_split,
            } => {
                let has_winner = |truth: &Truth| {
                    candidates
                        .iter()
                        .any(|it| truth.leaders.contains(&(term, it.0)))
                };
                assert!(candidates.len() > 1 && !has_winner(self.truth));
                candidates
                    .iter()
                    .for_each(|(id, votes)| self.check_votes(*id, term, votes));
                if is_split {
                    self.note("split ", claim);
                    self.predict(claim, |mut fork| {
                        assert_ne!(fork.run(1, |it| has_winner(&it.truth)), Some(true))
                    });
                }
            }
            Claim::Elected {
                leader,
                term,
                ref votes,
            } => {
                assert!(
                    is_leader_of(world, leader, term)
                        && 2 * votes.counted_voters.len() > votes.voter_count
                );
                self.check_votes(leader, term, votes);
            }
            Claim::NoQuorum {
                running: ref tally,
                ref cause,
            } => {
                assert_tally(tally, voters, &running(world));
                self.check_quorum_loss(tally, cause);
                self.predict(claim, |fork| {
                    fork.assert_no_write_commits(&running(world), |_| true)
                });
            }
            Claim::LeaderDown(id) => {
                assert!(nodes(world).all(|it| it.role() != Role::Leader && it.id() != id));
                assert_eq!(self.truth.leaders.last().unwrap().1, id);
                self.predict(claim, Fork::assert_member_times_out);
            }
            Claim::NoLeader { next } => {
                assert!(nodes(world).all(|it| it.role() != Role::Leader));
                let deadline = |id| {
                    let member = world.member(id)?;
                    let timer = node(world, id)
                        .election_timer()
                        .filter(|_| !node(world, id).awaits_disk())?;
                    member.time_of_tick(
                        member.server()?.tick_count()
                            + timer.timeout.saturating_sub(timer.elapsed).max(1),
                    )
                };
                assert_eq!(
                    next.and_then(deadline),
                    running(world).into_iter().filter_map(deadline).min()
                );
            }
            Claim::TwoLeaders {
                leader,
                other,
                term,
            } => {
                assert!(
                    leader != other
                        && is_leader_of(world, leader, term)
                        && is_leader_of(world, other, term)
                );
            }
            Claim::LeaderCutOff {
                leader,
                ref reachable,
            } => {
                self.assert_latest_leader(leader);
                self.check_cut_off(leader, reachable);
            }
            Claim::StaleLeader {
                member,
                term,
                ahead: (other, later),
            } => {
                assert!(is_leader_of(world, member, term) && term < later);
                let other = world.member(other).unwrap();
                assert_eq!(
                    other
                        .server()
                        .map_or(other.persistent_state().hard_state.term, |it| it
                            .node()
                            .term()),
                    later
                );
            }
            Claim::Blocked { leader, cause } => self.check_blocked(leader, cause),
            Claim::LeadsMajority { leader, ref side } => {
                self.assert_latest_leader(leader);
                let (inside, outside): (Ids, Ids) = running(world)
                    .into_iter()
                    .partition(|id| world.connected(leader, *id));
                assert_tally(side, voters, &inside);
                assert!(side.counted_voters.len() >= side.quorum);
                self.predict(claim, |fork| {
                    fork.assert_no_write_commits(&outside, |_| true)
                });
            }
            Claim::Behind {
                leader,
                ref members,
            } => {
                self.assert_latest_leader(leader);
                let commit = node(world, leader).commit_index();
                assert!(
                    members
                        .iter()
                        .all(|id| node(world, *id).applied_index() < commit)
                );
            }
            Claim::Leads {
                leader,
                term,
                ref health,
            } => {
                assert!(is_leader_of(world, leader, term));
                self.assert_latest_leader(leader);
                self.check_health(leader, health);
            }
        }
    }

    fn recent(&self) -> impl Iterator<Item = &TraceEvent> {
        self.session
            .trace()
            .iter()
            .rev()
            .take_while(|it| self.world.now().since(it.time) <= RECENT_US)
    }

    #[track_caller]
    fn assert_decided(&self, id: NodeId, test: impl Fn(&Event) -> bool) {
        assert!(self.recent().any(|it| matches!(&it.fact, TraceEventKind::Learned { member, event } if *member == id && test(event))));
    }

    /// Asserts that "the leader" can only mean this member.
    #[track_caller]
    fn assert_latest_leader(&self, id: NodeId) {
        assert_eq!(
            leader_node(self.world, id).term(),
            self.truth.leaders.last().unwrap().0,
            "it has been replaced"
        );
    }

    pub fn operation_by_id(&self, id: OperationId) -> &Operation {
        self.session
            .operations()
            .iter()
            .rev()
            .find(|it| it.id == id)
            .unwrap()
    }

    fn operation(&self, request: ClientRequest) -> &Operation {
        let operation = self.operation_by_id(request.id);
        assert_eq!(
            (operation.client, operation.member),
            (request.client, request.via)
        );
        operation
    }

    #[track_caller]
    fn assert_waits_outside_logs(&self, write: ClientRequest) {
        assert!(self.operation(write).returned.is_none());
        assert!(
            !self.truth.appended.contains(&write.id),
            "the write is in a log"
        );
    }

    pub fn check_lost(&self, write: &Operation, cause: DropCause) {
        assert!(
            !self.truth.appended.contains(&write.id),
            "the write has been in a log"
        );
        self.predict((write.id, cause), |fork| {
            let has_event = |test: &dyn Fn(&TraceEventKind) -> bool| self.session.trace().between(write.called, self.world.now().after(1)).any(|it| test(&it.fact));
            let was_lost = |id, why| has_event(&|it| matches!(it, TraceEventKind::Lost { to, packet, reason, .. }
                if (*to, *reason) == (Address::Member(id), why) && packet.carries_request(write.id)));
            assert!(match cause {
                DropCause::CutLinkToLeader(id) => was_lost(id, LossReason::Cut),
                DropCause::SentToDeadLeader(id) => was_lost(id, LossReason::ReceiverCrashed),
                DropCause::NoLeader => has_event(&|it| matches!(it, TraceEventKind::Held { operation, .. } if *operation == write.id)),
                DropCause::SentToFormerLeader(id) => {
                    let mut events = self.session.trace().iter().rev();
                    let delivery = events.find(|it| matches!(&it.fact, TraceEventKind::Delivered { packet, .. } if packet.carries_request(write.id)));
                    let mut past = self.session.clone();
                    past.seek_step(delivery.unwrap().step);
                    node(past.world(), id).leader().is_none()
                }
                DropCause::Other => true,
            });
            fork.assert_write_is_lost(write.id);
        });
    }

    pub fn check_discarded(&self, write: OperationId) {
        assert!(
            self.truth.appended.contains(&write) && !self.truth.committed_writes.contains(&write)
        );
        self.predict(write, |fork| fork.assert_write_is_lost(write));
    }

    fn check_durable(&self, entry: EntryId, is_durable: bool) {
        if is_durable {
            self.note("durable ", entry);
            self.predict(entry, |fork| {
                fork.assert_entry_survives(entry.index, entry.term)
            });
        }
    }

    fn assert_has_entry(&self, leader: NodeId, entry: EntryId) -> &quorum_raft::Node {
        let node = leader_node(self.world, leader);
        let found = node.entry(entry.index).unwrap();
        assert_eq!(
            (found.term, OperationId::from_payload(&found.payload)),
            (entry.term, entry.write)
        );
        node
    }

    fn assert_uncommitted_at(&self, leader: NodeId, entry: EntryId) {
        assert!(self.assert_has_entry(leader, entry).commit_index() < entry.index);
    }

    /// Checks that entry `index` commits exactly when the count for entry `counted` is complete.
    pub fn check_needs(&self, leader: NodeId, index: Index, counted: Index, tally: &Tally) {
        let node = leader_node(self.world, leader);
        assert_tally(tally, &node.conf().voters, &acks(node, counted));
        self.predict((leader, node.term(), index, counted, tally), |fork| {
            if fork.commits_with_acks(leader, index, counted, tally.quorum) {
                self.note("completed ", tally);
            }
        });
    }

    pub fn check_votes(&self, candidate: NodeId, term: Term, votes: &Tally) {
        let node = node(self.world, candidate);
        assert_eq!(node.term(), term);
        if node.role() != Role::PreCandidate {
            let cast = &self.truth.votes[&(term, candidate)];
            let was_cast = |id: &NodeId| {
                cast.contains(id)
                    || self.session.trace().iter().rev().any(|it| {
                        // A member that works through its queue can vote and move on within one step.
                        it.fact
                            == TraceEventKind::Learned {
                                member: *id,
                                event: Event::VoteGranted {
                                    candidate,
                                    term,
                                    pre: false,
                                },
                            }
                    })
            };
            assert!(votes.counted_voters.iter().all(was_cast));
        }
        if matches!(node.role(), Role::PreCandidate | Role::Candidate) {
            let granted = node
                .ballots()
                .into_iter()
                .filter(|it| it.1 == Some(Ballot::Granted));
            assert_tally(
                votes,
                &node.conf().voters,
                &granted.map(|it| it.0).collect(),
            );
        }
    }

    fn check_cut_off(&self, leader: NodeId, reachable: &Tally) {
        assert_tally(
            reachable,
            &leader_node(self.world, leader).conf().voters,
            &linked(self.world, leader),
        );
        assert!(reachable.counted_voters.len() < reachable.quorum);
    }

    fn check_quorum_loss(&self, running: &Tally, cause: &QuorumLoss) {
        self.note("", cause);
        let count = running.counted_voters.len();
        match cause {
            QuorumLoss::AllDown => assert_eq!(nodes(self.world).count(), 0),
            QuorumLoss::TooFewRunning => assert!(count < running.quorum),
            QuorumLoss::Disconnected => assert!(count >= running.quorum),
            QuorumLoss::Partition(sides) => {
                for side in sides {
                    assert!(
                        side.iter()
                            .filter(|id| running.counted_voters.contains(id))
                            .count()
                            < running.quorum
                    );
                    assert!(
                        sides
                            .concat()
                            .iter()
                            .all(|id| self.world.connected(side[0], *id) == side.contains(id))
                    );
                }
            }
        }
    }

    fn check_blocked(&self, leader: NodeId, cause: Blocker) {
        self.note("", cause);
        self.assert_latest_leader(leader);
        let term = node(self.world, leader).term();
        let sync = self.world.member(leader).unwrap().disk().next_sync();
        let lasts = |world: &World| {
            let member = world.member(leader).unwrap();
            is_leader_of(world, leader, term)
                && nodes(world).all(|it| it.role() != Role::Leader || it.term() <= term)
                && match cause {
                    Blocker::Paused => member.settings().paused,
                    Blocker::Alarm => !member.server().unwrap().store().alarms().is_empty(),
                    Blocker::Transfer => node(world, leader).transfer_target().is_some(),
                    Blocker::SlowDisk => {
                        node(world, leader).awaits_disk() && member.disk().next_sync() == sync
                    }
                    Blocker::OwnDisk => member.settings().stalled,
                    Blocker::StalledDisks => world.members().any(|it| it.settings().stalled),
                }
        };
        assert!(lasts(self.world));
        self.predict((leader, term, cause), |fork| match cause {
            // A put commits during an alarm, and is rejected when it is applied.
            Blocker::Alarm => fork.assert_put_has_no_effect(leader),
            _ => fork.assert_no_write_commits(&Ids::from([leader]), lasts),
        });
    }

    fn check_health(&self, leader: NodeId, health: &Health) {
        self.note("", health);
        let (world, node) = (self.world, node(self.world, leader));
        match health {
            Health::Degraded(tally) => {
                assert_tally(tally, &node.conf().voters, &running(world));
                assert!((tally.quorum..tally.voter_count).contains(&tally.counted_voters.len()));
            }
            Health::Value { key, value, copies } => {
                let have = members_where(world, |member| {
                    member
                        .server()
                        .and_then(|it| it.store().get(key.as_bytes()))
                        .is_some_and(|it| it.value == value.as_bytes())
                });
                assert_tally(copies, &node.conf().voters, &have);
            }
            Health::LogsMatch(last) => {
                for member in node
                    .conf()
                    .members()
                    .into_iter()
                    .map(|id| world.member(id).unwrap())
                {
                    let compacted = member
                        .server()
                        .map_or(member.persistent_state().snapshot.index, |it| {
                            it.node().snapshot_index()
                        });
                    assert!(
                        node.entries(..=*last)
                            .all(|it| it.index <= compacted
                                || entry_at(member, it.index) == Some(it))
                    );
                }
            }
            Health::CommitIndex(index) => assert_eq!(node.commit_index(), *index),
        }
    }

    fn check_demo(&self, claim: DemoClaim) {
        let kube = self.world.kubernetes_status().unwrap();
        let worker = |id| kube.workers.iter().find(|it| it.client == id).unwrap();
        let serving = kube
            .pods()
            .filter(|pod| pod.runs && pod.has_address)
            .count();
        let is_read_only =
            !self.world.is_write_available() || kube.controllers == Controllers::AreRefused;
        assert!(match claim {
            DemoClaim::Starting => kube.controllers == Controllers::Open,
            DemoClaim::NoWorker => kube.workers.iter().all(|it| !it.runs) && serving == 0,
            DemoClaim::CannotSync(id) => is_read_only && worker(id).runs,
            DemoClaim::CannotReplace(id) => is_read_only && !worker(id).runs,
            DemoClaim::ReadOnly { is_serving } => is_read_only && is_serving == (serving > 0),
            DemoClaim::KubectlFails =>
                is_read_only
                    && serving > 0
                    && self
                        .session
                        .operations()
                        .iter()
                        .any(|it| it.client == ClientId::KUBECTL),
            DemoClaim::ControllersWait =>
                self.world.leader().is_some() && kube.controllers == Controllers::HearNothing,
            DemoClaim::WorkerDown {
                worker: id,
                gets_traffic,
            } =>
                !worker(id).runs && worker(id).pods.iter().any(|it| it.has_address) == gets_traffic,
            DemoClaim::Reconciling { running, wanted } =>
                (
                    kube.pods().filter(|it| it.runs).count(),
                    kube.wanted.unwrap_or(0)
                ) == (running, wanted),
            DemoClaim::Serving(count) => serving == count,
            DemoClaim::Created(count) => kube.pods().filter(|it| it.is_new).count() == count,
        });
    }
}
