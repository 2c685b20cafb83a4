//! A log entry on its way to a commit: its acknowledgements, and the reasons why it has too few.

use crate::explanations::narrator::context::{
    Facts, MAX_RECENT, RESULT_SHOWN_US, safety_properties_hold,
};
use crate::explanations::narrator::placeholders::Placeholders;
use crate::explanations::narrator::statement::Source::Raft;
use crate::explanations::narrator::statement::{CLIENT, COMMIT, Statement, new_statement, why};
use crate::facts::entries::{committed_index, find_commit, markers_newest_first};
use crate::facts::playground_setup::is_setup_write;
use crate::facts::quorum_meter::{
    acked_members, can_reach_ack_quorum, member_raft_events, meter_for_write,
};
use crate::facts::write_state::{EntryId, WriteState, write_state};
use crate::model::members::{node_of, running_nodes};
use crate::model::operation_lookup::find_operation;
use crate::model::replication::{MeterState, MeterSubject, QuorumMeter, Tally};
use quorum_cluster::{Action, Member, Operation};
use quorum_raft::rules::Rule;
use quorum_raft::{Event, Index, Node, NodeId, Payload, Role, Term};
use quorum_sim::SimTime;
use quorum_timeline::{EntryOutcome, MarkerKind};
use quorum_words::key;

#[derive(Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(strum::VariantNames))]
pub(in crate::explanations::narrator) enum CommitClaim {
    /// The leader commits the entry as soon as `acks` reaches the quorum.
    Replicating {
        leader: NodeId,
        entry: EntryId,
        acks: Tally,
        /// Whether the entry is in a message or in another log. A new leader holds it back until a follower responds.
        is_sent: bool,
    },
    /// The leader can't commit the entry, because it is connected only to `reachable`. A durable entry can't be lost.
    CannotCommit {
        leader: NodeId,
        entry: EntryId,
        reachable: Tally,
        acks: Tally,
        is_durable: bool,
    },
    /// The entry commits only together with the first entry of the leader's `term`. `own` is that entry's index and
    /// acknowledgements, if it exists.
    EarlierTerm {
        leader: NodeId,
        term: Term,
        entry: EntryId,
        current_term_entry: Option<(Index, Tally)>,
        /// Whether a majority has acknowledged the entry itself, as in Figure 8 (c) of the Raft paper.
        has_majority: bool,
    },
    /// The entry is not committed, and no leader has it. `holders` have persisted it.
    Uncommitted {
        entry: EntryId,
        holders: Tally,
        is_durable: bool,
    },
    /// The leader of `term` has committed the entry. `is_late` says that its client had already given up.
    Committed {
        leader: NodeId,
        term: Term,
        entry: EntryId,
        acks: Tally,
        is_late: bool,
    },
    /// The leader has committed the no-op entry that starts its term.
    NoopCommitted {
        leader: NodeId,
        entry: EntryId,
        acks: Tally,
    },
    /// The entry can never commit, and the logs of all running members match.
    Discarded(EntryId),
}

impl CommitClaim {
    #[rustfmt::skip]
    pub(crate) fn describe(&self, args: &mut Placeholders) -> Statement {
        match *self {
            Self::Replicating { leader, entry, ref acks, is_sent } => {
                args.leader(leader).entry(entry).tally(acks);
                describe_replication(leader, acks, is_sent).with_quorum_stops(acks).about_entry(entry)
            }
            Self::CannotCommit { leader, entry, ref reachable, ref acks, is_durable } => {
                args.leader(leader).entry(entry).tally(reachable).text("acks", &acks.counted_voters.len());
                let answer = if is_durable {
                    why!("answer.no-majority-durable?", "answer.no-majority-durable", COMMIT, WHEN_CERTAIN)
                } else {
                    why!("answer.no-majority-durable?", "answer.no-majority", COMMIT, SPLIT_NETWORK)
                };
                new_statement(key!("status.cannot-commit"), answer).with_quorum_stops(acks).about_entry(entry).warning()
            }
            Self::EarlierTerm { leader, term, entry, ref current_term_entry, has_majority } => {
                args.leader(leader).text("term", &term).entry(entry);
                let answer = why!("answer.earlier-term?", "answer.earlier-term", Raft(Rule::CommitOwnTerm), STORED_IS_NOT_COMMITTED);
                let statement = match current_term_entry {
                    Some((index, acks)) => {
                        args.text("last", index).tally(acks);
                        new_statement(key!("status.earlier-term-counting"), answer).with_quorum_stops(acks)
                    }
                    None if has_majority => new_statement(key!("status.earlier-term-majority"), answer),
                    None => new_statement(key!("status.earlier-term"), answer),
                };
                statement.about_entry(entry)
            }
            Self::Uncommitted { entry, ref holders, is_durable } => {
                args.entry(entry).tally(holders);
                let statement = if is_durable {
                    new_statement(key!("status.durable"), why!("answer.durable?", "answer.durable", Raft(Rule::UpToDateLog), WHEN_CERTAIN))
                } else {
                    new_statement(key!("status.uncommitted"), why!("answer.uncommitted?", "answer.uncommitted", COMMIT, DIFFERENT_LOGS))
                };
                statement.about_entry(entry)
            }
            Self::Committed { leader, term, entry, ref acks, is_late } => {
                // The quorum is the cause, however many members have acknowledged the entry since.
                args.leader(leader).text("term", &term).entry(entry).tally(acks).text("n", &acks.quorum);
                let mut statement = describe_commit(acks, is_late, entry.term < term);
                if !safety_properties_hold(args.session) {
                    statement.answer = Some(why!("answer.committed-unsafe?", "answer.committed-unsafe", COMMIT, MAJORITY_COMMIT));
                }
                statement.with_quorum_stops(acks).about_entry(entry).good()
            }
            Self::NoopCommitted { leader, entry, ref acks } => {
                args.leader(leader).text("term", &entry.term).tally(acks);
                new_statement(key!("status.no-op-committed"), why!("answer.no-op?", "answer.no-op", Raft(Rule::NoopAtStart), STORED_IS_NOT_COMMITTED))
                    .with_quorum_stops(acks).about_entry(entry).with_gist_message(key!("status.elected"))
            }
            Self::Discarded(entry) => {
                args.entry(entry);
                new_statement(key!("status.discarded"), why!("answer.discarded?", "answer.discarded", Raft(Rule::TruncateOnConflict), SPLIT_NETWORK))
                    .about_entry(entry)
            }
        }
    }
}

#[rustfmt::skip]
fn describe_replication(leader: NodeId, acks: &Tally, is_sent: bool) -> Statement {
    let answer = why!("answer.replicating?", "answer.replicating", COMMIT, MAJORITY_COMMIT);
    if acks.voter_count == 1 {
        new_statement(key!("status.persisting"), why!("answer.persisting?", "answer.persisting", Raft(Rule::DurableAck), ONE_MEMBER))
    } else if !is_sent {
        new_statement(key!("status.appended"), answer)
    } else if acks.counted_voters == [leader] {
        new_statement(key!("status.replicating-own"), answer).with_gist_message(key!("status.replicating"))
    } else {
        new_statement(key!("status.replicating"), answer)
    }
}

#[rustfmt::skip]
fn describe_commit(acks: &Tally, is_late: bool, is_from_earlier_term: bool) -> Statement {
    if is_late {
        new_statement(key!("status.committed-late"), why!("answer.committed-late?", "answer.committed-late", CLIENT, WHEN_CERTAIN))
    } else if is_from_earlier_term {
        let answer = why!("answer.committed-indirectly?", "answer.committed-indirectly", Raft(Rule::CommitOwnTerm), STORED_IS_NOT_COMMITTED);
        new_statement(key!("status.committed-indirectly"), answer)
    } else if acks.voter_count == 1 {
        new_statement(key!("status.committed-alone"), why!("answer.committed-alone?", "answer.committed-alone", COMMIT, ONE_MEMBER))
    } else {
        new_statement(key!("status.committed"), why!("answer.committed?", "answer.committed", COMMIT, MAJORITY_COMMIT))
    }
}

impl<'a> Facts<'a> {
    /// Reports the commit that the last event has decided, even if no meter shows it.
    pub(crate) fn commit_in_last_step(&self) -> Option<CommitClaim> {
        let &MarkerKind::Committed(index) = self.marker_at_playhead().filter(|_| !self.has_load)?
        else {
            return None;
        };
        let leader = running_nodes(self.world)
            .find(|it| it.role() == Role::Leader && it.commit_index() == index)?;
        let commit = find_commit(self.session, index);
        let indexes = (1..=index.0)
            .rev()
            .map(Index)
            .take_while(|it| find_commit(self.session, *it) == commit);
        let entries = indexes.map_while(|it| leader.entry(it));
        // A membership change has already replaced the voters that were counted.
        let mut entries = entries.take_while(|it| !matches!(it.payload, Payload::ConfChange(_)));
        entries
            .find_map(|entry| self.commit(&meter_for_write(self.session, leader, entry, "")))
            .or_else(|| self.no_op_commit(leader.id()))
    }

    /// Reports a leader's no-op entry, if that is the last entry that it has committed.
    pub(crate) fn no_op_commit(&self, leader: NodeId) -> Option<CommitClaim> {
        let node = node_of(self.world, leader).filter(|_| !self.has_background_traffic())?;
        let entry = node.entry(node.commit_index())?;
        let acks = Tally::new(&node.conf().voters, &acked_members(node, entry.index));
        let starts_term = entry.payload == Payload::Noop
            && entry.term == node.term()
            && node.term_at(Index(entry.index.0 - 1)) != Some(entry.term);
        // The sentence repeats the election's count, which a membership change would have altered.
        let mut since_election = member_raft_events(self.session, leader)
            .take_while(|it| !matches!(it, Event::RoleChanged { .. }));
        let has_same_voters = !since_election.any(|it| matches!(it, Event::ConfChanged { .. }));
        (starts_term
            && has_same_voters
            && acks.missing() == 0
            && node.conf().voters_outgoing.is_empty())
        .then(|| CommitClaim::NoopCommitted {
            leader,
            entry: EntryId::new(entry),
            acks,
        })
    }

    /// Reports the commit that a meter shows, unless the user has acted since or the leader is blocked.
    pub(crate) fn just_committed(&self) -> Option<CommitClaim> {
        let meter = self
            .meters
            .iter()
            .find(|it| it.state == MeterState::Committed)?;
        self.commit(meter)
            .filter(|_| self.blocked_leader().is_none())
    }

    /// Keeps reporting a commit for a while after its meter has gone, so that there is time to ask *Why?*.
    pub(crate) fn lingering_commit(&self) -> Option<CommitClaim> {
        let leader = self
            .leader
            .filter(|_| self.commit_shown_until().is_some())?;
        let entry = leader
            .entry(leader.commit_index())
            .filter(|it| it.term == leader.term())?;
        let (write, _) = self
            .recent_writes()
            .find(|(write, _)| Some(write.id) == EntryId::new(entry).write)?;
        let (_, committed) = find_commit(self.session, entry.index)?;
        let gave_up_since = self.gave_up(write).is_some()
            && matches!(write.returned, Some((at, _)) if at > committed);
        self.commit(&meter_for_write(self.session, leader, entry, ""))
            .filter(|_| !gave_up_since)
    }

    pub(crate) fn commit_shown_until(&self) -> Option<SimTime> {
        self.recent_requests()
            .find(|it| !is_setup_write(self.session, it))?;
        let (_, at) = find_commit(self.session, committed_index(self.session))?;
        Some(at.after(RESULT_SHOWN_US))
            .filter(|until| *until >= self.session.now() && !self.has_leader_changed_since(at))
    }

    fn commit(&self, meter: &QuorumMeter) -> Option<CommitClaim> {
        let (leader, entry) = self.metered_entry(meter)?;

        let write = find_operation(self.session.operations(), entry.write?)?;
        let acks = meter.tallies[0].clone();
        let is_new = self.is_from_user(write) && !self.has_acted_since_commit(entry.index);
        (is_new && acks.missing() == 0 && meter.tallies.len() == 1).then(|| {
            CommitClaim::Committed {
                leader: leader.id(),
                term: leader.term(),
                entry,
                acks,
                is_late: write_state(self.session, write) == WriteState::CommittedLate,
            }
        })
    }

    fn metered_entry(&self, meter: &QuorumMeter) -> Option<(&'a Node, EntryId)> {
        let (MeterSubject::OtherEntry(index) | MeterSubject::Write { index, .. }) = meter.subject
        else {
            return None;
        };
        let leader = node_of(self.world, meter.leader_or_candidate).filter(|_| !self.has_load)?;
        Some((leader, EntryId::new(leader.entry(index)?)))
    }

    /// Compares steps instead of times, because the user can act between two acknowledgements of one moment.
    fn has_acted_since_commit(&self, index: Index) -> bool {
        let acted = self.session.last_action().map_or(0, |it| it.step);
        let mut earlier = markers_newest_first(self.session).skip_while(|it| it.at.step >= acted);
        let committed = earlier.find_map(|it| match it.what {
            MarkerKind::Committed(index) => Some(index),
            _ => None,
        });
        committed >= Some(index)
    }

    /// Reports the entry that a meter is counting.
    pub(crate) fn entry_in_progress(&self) -> Option<CommitClaim> {
        self.meters.iter().find_map(|meter| self.replication(meter))
    }

    /// Reports what an uncommitted entry needs, unless its leader can't get the acknowledgements.
    fn replication(&self, meter: &QuorumMeter) -> Option<CommitClaim> {
        let (node, entry) = self.metered_entry(meter)?;
        let (leader, term, acks) = (node.id(), node.term(), meter.tallies[0].clone());
        match meter.state {
            MeterState::Counting if acks.missing() > 0 => Some(CommitClaim::Replicating {
                is_sent: entry.links_in_flight(self.world).next().is_some()
                    || entry.holders(self.world).any(|it| it.id() != leader),
                leader,
                entry,
                acks,
            }),
            MeterState::EarlierTerm => {
                let own = node.entries(entry.index..).find(|it| it.term == term);
                if own.is_some_and(|own| !can_reach_ack_quorum(self.world, node, own.index)) {
                    return None;
                }
                let tally = |index| Tally::new(&node.conf().voters, &acked_members(node, index));
                let current_term_entry = own.map(|own| (own.index, tally(own.index)));
                Some(CommitClaim::EarlierTerm {
                    leader,
                    term,
                    entry,
                    current_term_entry,
                    has_majority: acks.missing() == 0,
                })
            }
            _ => None,
        }
    }

    /// Reports an uncommitted entry that has no meter, such as a new leader's no-op entry.
    pub(crate) fn uncommitted_tail(&self) -> Option<CommitClaim> {
        let leader = self.leader.filter(|_| !self.has_background_traffic())?;
        let first = leader
            .commit_index()
            .max(committed_index(self.session))
            .next();
        let meter = meter_for_write(self.session, leader, leader.entry(first)?, "");
        self.replication(&meter)
            .filter(|_| meter.tallies.len() == 1)
    }

    /// Reports a write that is in a log, but that no leader can commit.
    pub(crate) fn stuck_entry(&self, write: &Operation) -> Option<CommitClaim> {
        if !matches!(
            write_state(self.session, write),
            WriteState::NoQuorum | WriteState::Uncommitted | WriteState::Indeterminate
        ) {
            return None;
        }
        let (entry, outcome) = EntryId::of_write(self.session, write.id)
            .filter(|_| safety_properties_hold(self.session))?;
        let is_durable = matches!(outcome, EntryOutcome::Certain(_));
        let Some(leader) = entry.leader(self.world) else {
            let holders = Tally::new(&self.voters, &entry.replicas(self.world));
            return (!holders.counted_voters.is_empty()).then_some(CommitClaim::Uncommitted {
                entry,
                holders,
                is_durable,
            });
        };
        let reachable = self.reachable_voters_if_no_quorum(leader)?;
        // Over a one-way link, or from a queue, an acknowledgement may still arrive.
        let may_ack = |member: &Member| {
            let is_outside = leader.conf().is_voter(member.id())
                && !reachable.counted_voters.contains(&member.id());
            member
                .server()
                .is_some_and(|server| match server.node().role() {
                    Role::Leader => server.inbox_len() > 0,
                    _ => is_outside && self.world.connected(member.id(), leader.id()),
                })
        };
        let is_stuck = !can_reach_ack_quorum(self.world, leader, entry.index)
            && !entry.holders(self.world).any(may_ack);
        is_stuck.then(|| CommitClaim::CannotCommit {
            leader: leader.id(),
            entry,
            reachable,
            acks: Tally::new(&leader.conf().voters, &acked_members(leader, entry.index)),
            is_durable,
        })
    }

    /// Reports the newest write that was sent since the previous healing, and is discarded now that the network has
    /// healed again.
    pub(crate) fn discarded_by_healing(&self) -> Option<CommitClaim> {
        let leader = self
            .leader
            .filter(|_| safety_properties_hold(self.session))?;
        let mut actions = self.session.past_actions().take(MAX_RECENT);
        actions.next().filter(|last| last.action == Action::Heal)?;
        let since = actions
            .find(|it| it.action == Action::Heal)
            .map(|it| it.time);
        let mut writes = self
            .recent_writes()
            .take_while(|(it, _)| Some(it.called) > since);
        let (write, _) = writes.find(|(_, state)| *state == WriteState::Discarded)?;
        let (entry, _) = EntryId::of_write(self.session, write.id)?;
        let end = |node: &Node| (node.last_index(), node.term_at(node.last_index()));
        running_nodes(self.world)
            .all(|node| end(node) == end(leader))
            .then_some(CommitClaim::Discarded(entry))
    }
}
