//! Chooses the statement beside each row of the *Logs* view. Like the narrator's claims, notes are typed, and the
//! narrator's oracle checks each kind.

use super::messages::{can_arrive, is_probe};
use crate::facts::auto_speed::has_workload;
use crate::facts::reachability::voter_sets;
use crate::facts::receipts::{Receipt, recent_receipts};
use crate::model::members::{node_of, running_nodes};
use quorum_base::SharedSort;
use quorum_cluster::{Member, Packet, World};
use quorum_raft::rules::Rule;
use quorum_raft::{
    Ballot, Envelope, Event, Index, Message, Node, NodeId, Role, Term, VoteRefusal, VoteVerdict,
};
use quorum_sim::FlightId;
use quorum_timeline::Session;

/// The time for which a new commit index or an installed snapshot is reported, in microseconds.
const RECENT_US: u64 = 14_000;
/// The longest time for which any delivery is reported.
const MAX_RECEIPT_AGE_US: u64 = 400_000;

/// A statement about one member.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Note {
    Crashed,
    ShutDown,
    Paused,
    /// The member and the leader are not connected in both directions.
    Partitioned(NodeId),
    /// The candidate has counted `votes` of the `voters`. The total is unknown in a joint configuration.
    Campaigns {
        is_pre_vote: bool,
        votes: usize,
        voters: Option<usize>,
    },
    /// The member has decided on a candidate whose log ends at `candidate_last`.
    Votes {
        message_id: FlightId,
        candidate: NodeId,
        is_pre_vote: bool,
        verdict: VoteVerdict,
        candidate_last: (Index, Term),
        own_last: (Index, Term),
    },
    /// The member, which knows no leader, has voted in its current term.
    HasVoted(NodeId),
    /// The leader has `acks` for its last entry, which is uncommitted. `own_term` is set if the entry is from an earlier
    /// term, so that no count commits it.
    AwaitsCommit {
        index: Index,
        acks: usize,
        voters: usize,
        own_term: Option<Term>,
    },
    /// The member's commit index, and whether it has just advanced.
    Committed {
        index: Index,
        is_new: bool,
    },
    /// The consistency check has failed: the member has `found` at `index` instead of `expected`.
    Rejects {
        message_id: FlightId,
        leader: NodeId,
        index: Index,
        found: Option<Term>,
        expected: Term,
    },
    /// The consistency check has passed at `previous`, and the member has the leader's entries up to `last`.
    Accepts {
        message_id: FlightId,
        leader: NodeId,
        previous: (Index, Term),
        last: Index,
        deleted: Option<(Index, Index)>,
    },
    /// The entries after `previous` and up to `last`, of which there may be none, are on their way to the member.
    InFlight {
        message_id: FlightId,
        previous: (Index, Term),
        last: Index,
        previous_next_index: Option<Index>,
    },
    /// A snapshot up to `index` is on its way to the member, or has just been installed.
    Snapshot {
        index: Index,
        is_installed: bool,
    },
    /// The member's log matches the leader's up to `index`. `extra` is its last index, if the leader's log ends earlier.
    Matches {
        index: Index,
        extra_last_index: Option<Index>,
    },
}

impl Note {
    /// Returns the two entries that `member` has compared, each with its owner and with the result.
    pub(crate) fn compared_entries(&self, member: NodeId) -> Option<[(NodeId, Index, bool); 2]> {
        let (sender, theirs, own, is_ok) = match *self {
            Note::Rejects { leader, index, .. } => (leader, index, index, false),
            Note::Accepts {
                leader, previous, ..
            } => (leader, previous.0, previous.0, true),
            Note::Votes {
                candidate,
                verdict:
                    verdict @ (VoteVerdict::Granted
                    | VoteVerdict::Refused(VoteRefusal::LogBehind { .. })),
                candidate_last,
                own_last,
                ..
            } => (
                candidate,
                candidate_last.0,
                own_last.0,
                verdict == VoteVerdict::Granted,
            ),
            _ => return None,
        };
        Some([(sender, theirs, is_ok), (member, own, is_ok)])
    }
}

/// The facts from which the notes at one position are chosen.
pub(crate) struct Notes<'a> {
    world: &'a World,
    /// The running leaders, highest term first.
    pub leaders: Vec<&'a Node>,
    /// The recent deliveries, newest first.
    receipts: Vec<Receipt<'a>>,
    /// Whether a workload replicates entries faster than the user could read about them.
    has_active_workload: bool,
}

impl<'a> Notes<'a> {
    pub(crate) fn new(session: &'a Session) -> Notes<'a> {
        let world = session.world();
        let mut leaders: Vec<&Node> = running_nodes(world)
            .filter(|it| it.role() == Role::Leader)
            .collect();
        leaders.shared_sort_by_key(|it| u64::MAX - it.term().0);
        let has_active_workload = has_workload(world);
        Notes {
            world,
            leaders,
            receipts: recent_receipts(
                session,
                if has_active_workload {
                    RECENT_US
                } else {
                    MAX_RECEIPT_AGE_US
                },
            ),
            has_active_workload,
        }
    }

    /// Returns the leader whose progress a row shows: the newest one that reaches the member, or else the newest one.
    pub(crate) fn leader_of(&self, id: NodeId) -> Option<&'a Node> {
        let cluster = |id| self.world.member(id).map(|it| it.data_dir_owner().cluster);
        let mut leaders = self.leaders.iter().copied().filter(|it| {
            it.id() == id || it.progress(id).is_some() && cluster(it.id()) == cluster(id)
        });
        let near = leaders
            .clone()
            .find(|it| it.id() == id || self.world.connected(it.id(), id));
        near.or(leaders.next()).filter(|it| it.id() != id)
    }

    pub(crate) fn member_note(&self, member: &Member) -> Option<Note> {
        let Some(node) = node_of(self.world, member.id()) else {
            return Some(if member.is_shut_down() {
                Note::ShutDown
            } else {
                Note::Crashed
            });
        };
        match node.role() {
            _ if member.settings().paused => Some(Note::Paused),
            Role::Leader => Some(self.leader_note(node)),
            Role::Follower => self
                .vote_note(node)
                .or_else(|| self.replication_note(node))
                .or_else(|| {
                    node.vote()
                        .filter(|it| node.leader().is_none() && self.is_candidate(*it, node.term()))
                        .map(Note::HasVoted)
                }),
            role => Some(Note::Campaigns {
                is_pre_vote: role == Role::PreCandidate,
                votes: node
                    .ballots()
                    .iter()
                    .filter(|it| it.1 == Some(Ballot::Granted))
                    .count(),
                voters: voter_count(node),
            }),
        }
    }

    fn is_candidate(&self, id: NodeId, term: Term) -> bool {
        node_of(self.world, id).is_some_and(|it| (it.role(), it.term()) == (Role::Candidate, term))
    }

    fn received_by(&self, id: NodeId) -> impl Iterator<Item = &Receipt<'a>> {
        self.receipts.iter().filter(move |it| it.envelope.to == id)
    }

    fn is_recent(&self, receipt: &Receipt) -> bool {
        self.world.now().since(receipt.at.time) <= RECENT_US
    }

    fn has_just_committed(&self, node: &Node) -> bool {
        !self.has_active_workload
            && self
                .received_by(node.id())
                .any(|it| self.is_recent(it) && it.commit() == Some(node.commit_index()))
    }

    fn leader_note(&self, node: &Node) -> Note {
        let (index, is_new) = (node.last_index(), self.has_just_committed(node));
        match voter_count(node)
            .filter(|_| index > node.commit_index() && !is_new && !self.has_active_workload)
        {
            Some(voters) => {
                let has_entry = |id: &&NodeId| {
                    node.progress(**id)
                        .is_some_and(|it| it.match_index >= index)
                };
                let must_wait = node.term_at(index) != Some(node.term())
                    && node.options().rules.is_on(Rule::CommitOwnTerm);
                Note::AwaitsCommit {
                    index,
                    acks: node.conf().voters.iter().filter(has_entry).count(),
                    voters,
                    own_term: must_wait.then(|| node.term()),
                }
            }
            None => Note::Committed {
                index: node.commit_index(),
                is_new,
            },
        }
    }

    /// Reports a member's latest decision in an election, until it hears from a leader or the candidate moves on.
    fn vote_note(&self, node: &Node) -> Option<Note> {
        let receipt = self
            .received_by(node.id())
            .find(|it| it.verdict().is_some() || is_from_leader(it.envelope))?;
        let candidate = node_of(self.world, receipt.envelope.from)?;
        let (is_pre_vote, candidate_last) = match receipt.envelope.message {
            Message::VoteRequest {
                last_index,
                last_term,
                ..
            } => (false, (last_index, last_term)),
            Message::PreVoteRequest {
                last_index,
                last_term,
            } => (true, (last_index, last_term)),
            _ => return None,
        };
        // The votes that defeated a candidate stay until the next election.
        let has_just_lost = || {
            candidate.leader().is_none()
                && candidate.last_index() == candidate_last.0
                && running_nodes(self.world).all(|it| it.term() <= candidate.term())
        };
        let is_current = (candidate.role() != Role::Follower || has_just_lost())
            && candidate.term_at(candidate_last.0) == Some(candidate_last.1)
            && (candidate.role() == Role::PreCandidate) == is_pre_vote
            && receipt.envelope.term == Some(Term(candidate.term().0 + u64::from(is_pre_vote)))
            && self.world.connected(candidate.id(), node.id());
        let own_last = (node.last_index(), node.term_at(node.last_index())?);
        let verdict = receipt.verdict().filter(|verdict| match *verdict {
            // A crash since then may have taken back the vote, or shortened the log.
            VoteVerdict::Granted => is_pre_vote || node.vote() == Some(candidate.id()),
            VoteVerdict::Refused(VoteRefusal::LogBehind {
                last_index,
                last_term,
            }) => own_last == (last_index, last_term),
            // An election whose loser has given up and whose winner is down would be mistaken for the next one.
            VoteVerdict::Refused(VoteRefusal::AlreadyVoted { vote }) => {
                candidate.role() != Role::Follower || node_of(self.world, vote).is_some()
            }
            VoteVerdict::Refused(_) => true,
        })?;
        is_current.then_some(Note::Votes {
            message_id: receipt.flight,
            candidate: candidate.id(),
            is_pre_vote,
            verdict,
            candidate_last,
            own_last,
        })
    }

    fn replication_note(&self, node: &Node) -> Option<Note> {
        let (id, leader) = (node.id(), self.leader_of(node.id())?);
        if !(self.world.connected(id, leader.id()) && self.world.connected(leader.id(), id)) {
            return Some(Note::Partitioned(leader.id()));
        }
        let append_note = self
            .append_result_note(node, leader)
            .or_else(|| self.in_flight_note(node, leader));
        let commit = self.has_just_committed(node).then(|| Note::Committed {
            index: node.commit_index(),
            is_new: true,
        });
        append_note.or(commit).or_else(|| {
            let index = leader.progress(id)?.match_index;
            let is_longer = index == leader.last_index() && node.last_index() > index;
            let term = leader.term_at(index).filter(|_| index > Index(0))?;
            (node.term_at(index) == Some(term)).then(|| Note::Matches {
                index,
                extra_last_index: is_longer.then(|| node.last_index()),
            })
        })
    }

    /// Reports a follower's latest decision on AppendEntries or a snapshot, until the leader has learned of it.
    fn append_result_note(&self, node: &Node, leader: &Node) -> Option<Note> {
        let progress = leader.progress(node.id())?;
        let mut receipts = self.received_by(node.id()).filter(|it| {
            is_sent_by(it.envelope, leader)
                && !matches!(it.envelope.message, Message::Heartbeat { .. })
        });
        let latest = receipts.next()?;
        // An empty request that follows must not hide a truncation.
        let receipt = receipts
            .find(|it| self.is_recent(it) && it.truncation().is_some())
            .unwrap_or(latest);
        let Message::AppendRequest {
            prev_index: index,
            prev_term: expected,
            ref entries,
            ..
        } = receipt.envelope.message
        else {
            let is_installed = self.is_recent(receipt) && receipt.events.iter().any(|it| matches!(it, Event::SnapshotRestored { index, .. } if *index == node.snapshot_index()));
            return is_installed.then(|| Note::Snapshot {
                index: node.snapshot_index(),
                is_installed,
            });
        };
        let (message_id, found) = (receipt.flight, node.term_at(index));
        if receipt.is_rejected() {
            let is_current = progress.next_index > index
                && index > node.snapshot_index()
                && found != Some(expected);
            return is_current.then_some(Note::Rejects {
                message_id,
                leader: leader.id(),
                index,
                found,
                expected,
            });
        }
        let (last, deleted) = (
            entries
                .last()
                .map_or((index, expected), |it| (it.index, it.term)),
            receipt.truncation(),
        );
        let is_current = node.term() == leader.term()
            && progress.match_index < last.0
            && found == Some(expected)
            && node.term_at(last.0) == Some(last.1);
        (is_current && (!self.has_active_workload || deleted.is_some())).then_some(Note::Accepts {
            message_id,
            leader: leader.id(),
            previous: (index, expected),
            last: last.0,
            deleted,
        })
    }

    /// Reports the oldest message with entries, a probe or a snapshot that is on its way to a follower.
    fn in_flight_note(&self, node: &Node, leader: &Node) -> Option<Note> {
        let response = self.received_by(leader.id()).find(|it| {
            it.envelope.from == node.id()
                && matches!(
                    it.envelope.message,
                    Message::AppendRejected { .. } | Message::AppendAccepted { .. }
                )
        });
        self.world
            .messages_in_flight()
            .find_map(|(message_id, message)| {
                let Packet::Raft(sent) = &*message.payload else {
                    return None;
                };
                match &sent.message {
                    _ if sent.to != node.id()
                        || !is_sent_by(sent, leader)
                        || !can_arrive(self.world, sent) =>
                    {
                        None
                    }
                    Message::SnapshotRequest { snapshot } => Some(Note::Snapshot {
                        index: snapshot.index,
                        is_installed: false,
                    }),
                    Message::AppendRequest {
                        prev_index,
                        prev_term,
                        entries,
                        ..
                    } if !entries.is_empty() || is_probe(self.world, sent) => {
                        let next = leader.progress(node.id())?.next_index;
                        let previous_next_index = response
                            .iter()
                            .flat_map(|it| &it.events)
                            .find_map(|it| match **it {
                                Event::Mismatched {
                                    prev_index: rejected,
                                    next_index,
                                    ..
                                } if next_index == prev_index.next()
                                    && next_index == next
                                    && next <= rejected =>
                                {
                                    Some(rejected.next())
                                }
                                _ => None,
                            });
                        let last = entries.last().map_or(*prev_index, |it| it.index);
                        (!self.has_active_workload || previous_next_index.is_some()).then_some(
                            Note::InFlight {
                                message_id,
                                previous: (*prev_index, *prev_term),
                                last,
                                previous_next_index,
                            },
                        )
                    }
                    _ => None,
                }
            })
    }
}

fn is_sent_by(sent: &Envelope, leader: &Node) -> bool {
    (sent.from, sent.term) == (leader.id(), Some(leader.term()))
}

fn is_from_leader(sent: &Envelope) -> bool {
    matches!(
        sent.message,
        Message::AppendRequest { .. } | Message::Heartbeat { .. } | Message::SnapshotRequest { .. }
    )
}

/// Returns the number of voters, or `None` in a joint configuration, which has two sets of them.
fn voter_count(node: &Node) -> Option<usize> {
    (voter_sets(node.conf()).count() == 1).then(|| node.conf().voters.len())
}
