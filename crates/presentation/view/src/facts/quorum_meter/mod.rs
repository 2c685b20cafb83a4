//! The quorum meter, a widget that shows a leader's acknowledgements for a write or a read, or a candidate's votes.
//!
//! The counts and the result come from that leader's or candidate's Raft state. The trace only gives the arrival order.

mod read;
mod split_vote;

use super::entries::{PutEntry, committed_index, find_commit, markers_newest_first};
use crate::facts::attempts::attempt_number;
use crate::facts::reachability::{
    has_standard_quorums, is_quorum, reachable_members, reaches_quorum, voter_sets,
};
use crate::model::frame::{BallotView, MemberView, TextSpan};
use crate::model::members::{node_of, running_nodes};
use crate::model::operation_lookup::find_operation;
use crate::model::replication::{MeterState, MeterSubject, QuorumMeter, Tally};
use crate::text::wording::spans::{text_span, tr_spans};
use quorum_base::SharedSort;
use quorum_cluster::{OperationId, Packet, TraceEventKind, World};
use quorum_raft::quorum::majority;
use quorum_raft::rules::Rule;
use quorum_raft::{
    Ballot, ConfState, Entry, Event, Index, Message, Node, NodeId, Payload, Role, VoteVerdict,
};
use quorum_timeline::{MarkerKind, Session};
use quorum_words::{key, tr};
use split_vote::split_vote_meter;
use std::cmp::Reverse;

/// The time for which the count of votes or acknowledgements stays visible after reaching a quorum, in microseconds.
const RESULT_SHOWN_US: u64 = 150_000;
/// The time in microseconds for which a count of votes or acknowledgements stays visible if another write is waiting.
const RESULT_SHOWN_UNDER_LOAD_US: u64 = 5_000;
/// The number of recent trace events that are searched for the arrival order of acknowledgements and votes.
const MAX_SCAN_EVENTS: usize = 3_000;
/// The number of entries on each side of the commit index that are searched for a write.
const MAX_SCAN_ENTRIES: u64 = 100;

impl Tally {
    /// Counts those of `members` that are `voters`.
    pub(crate) fn new(voters: &[NodeId], members: &[NodeId]) -> Tally {
        let counted = members.iter().filter(|id| voters.contains(id));
        Tally {
            counted_voters: counted.copied().collect(),
            voter_count: voters.len(),
            quorum: majority(voters.len()),
        }
    }

    /// Returns the number of further voters that a quorum needs.
    pub(crate) fn missing(&self) -> usize {
        self.quorum.saturating_sub(self.counted_voters.len())
    }
}

impl QuorumMeter {
    /// Returns whether the term has several candidates, and none of them can win.
    pub fn is_split_vote(&self) -> bool {
        !self.candidates.is_empty() && self.state == MeterState::NoQuorum
    }

    /// Returns the meter's heading, such as `<value>: acknowledged by` for a put. `shorten` truncates `<value>` to fit.
    pub fn title(&self, shorten: impl Fn(&str) -> String) -> Vec<TextSpan> {
        let member = [(
            "member",
            TextSpan::Member(self.leader_or_candidate, self.term),
        )];
        match &self.subject {
            MeterSubject::Write { value, .. } => {
                let value = ("value", TextSpan::Code(shorten(value)));
                match self.attempt_number {
                    Some(n) => tr_spans(key!("meter.attempt"), &[value, ("n", text_span(n))]),
                    None => tr_spans(key!("meter.write"), &[value]),
                }
            }
            MeterSubject::OtherEntry(index) => {
                vec![TextSpan::Text(tr!("meter.entry", index = index))]
            }
            MeterSubject::Votes if !self.candidates.is_empty() => {
                vec![TextSpan::Text(tr!("meter.votes-in-term", term = self.term))]
            }
            MeterSubject::Read(_) => tr_spans(key!("meter.read"), &[]),
            MeterSubject::Votes => tr_spans(key!("meter.votes"), &member),
            MeterSubject::PreVotes => tr_spans(key!("meter.pre-votes"), &member),
        }
    }

    /// Returns the quorum meter's caption, such as `2 of 5 · needs 3`. If the meter is drawn without a heading, the
    /// caption of an ongoing election ends in `votes` or `pre-votes` instead, to say what is being counted.
    pub fn caption(&self, has_heading: bool) -> String {
        let counts = |count: fn(&Tally) -> usize| {
            let text = |it: &Tally| tr!("meter.count", n = count(it), total = it.voter_count);
            self.tallies
                .iter()
                .map(text)
                .collect::<Vec<_>>()
                .join(" + ")
        };
        let quorum = |tally: &Tally| tally.quorum.to_string();
        let quorums: Vec<String> = self.tallies.iter().map(quorum).collect();
        let verdict = match (self.state, &self.subject) {
            _ if !self.candidates.is_empty() => {
                return tr!("meter.winner-needs", count = counts(|it| it.quorum));
            }
            // With a quorum rule disabled, a leader commits with fewer acknowledgements.
            (MeterState::Committed, _) => {
                return tr!(
                    "meter.committed-at",
                    count = counts(|it| it.quorum.min(it.counted_voters.len()))
                );
            }
            (MeterState::Confirmed, _) => {
                return tr!(
                    "meter.confirmed-by",
                    count = counts(|it| it.counted_voters.len())
                );
            }
            (MeterState::Elected, _) => tr!("meter.elected").to_owned(),
            // A candidate counts its own vote, and asks for others, only once that vote is durable.
            (_, MeterSubject::Votes)
                if self.tallies.iter().all(|it| it.counted_voters.is_empty()) =>
            {
                return tr!("meter.own-vote").to_owned();
            }
            (MeterState::EarlierTerm, _) => tr!("meter.earlier-term").to_owned(),
            (_, MeterSubject::Votes) if !has_heading => tr!("meter.votes-short").to_owned(),
            (_, MeterSubject::PreVotes) if !has_heading => tr!("meter.pre-votes-short").to_owned(),
            _ => tr!("meter.needs", quorum = quorums.join(" + ")),
        };
        format!("{} · {verdict}", counts(|it| it.counted_voters.len()))
    }
}

/// Returns the quorum meter for a group of connected members: a candidate's votes, or a leader's acknowledgements.
/// Returns `None` if no election or write is in progress or has just finished.
pub(crate) fn meter_for_connected_group(
    session: &Session,
    key: &str,
    group: &[NodeId],
) -> Option<QuorumMeter> {
    let world = session.world();
    if let Some(meter) = split_vote_meter(session, group) {
        return Some(meter);
    }
    let in_group = || running_nodes(world).filter(|node| group.contains(&node.id()));
    let leaders = in_group().filter(|node| node.role() == Role::Leader);
    let leader = leaders.max_by_key(|node| node.term());
    // A pre-vote does not disturb a leader, so it is only shown where there is none.
    let campaigns = |node: &&Node| match node.role() {
        Role::Candidate => leader.is_none_or(|leader| leader.term() < node.term()),
        Role::PreCandidate => leader.is_none(),
        Role::Follower | Role::Leader => false,
    };
    let candidate = in_group().filter(campaigns).max_by_key(|node| {
        // Members without a quorum take turns repeating their pre-votes. Keep the meter on one of them.
        let votes = reaches_quorum(world, node).then(|| {
            (
                has_pre_vote_in_flight(world, node.id()),
                granted_voters(node).len(),
            )
        });
        let next_term = node.term().0 + u64::from(node.role() == Role::PreCandidate);
        let is_candidate = node.role() == Role::Candidate;
        (next_term, is_candidate, votes, Reverse(node.id()))
    });
    match candidate {
        Some(candidate) => Some(campaign_meter(session, candidate)),
        None => match (
            leader_meter(session, key, leader?),
            read::read_meter(session, leader?),
        ) {
            (Some(write), Some(read)) if outranks_read(session, &write, &read) => Some(write),
            (write, read) => read.or(write),
        },
    }
}

/// Returns whether a user's request, or an election in `group`, has started since `meter` finished. Its result could
/// then be taken for theirs.
pub(crate) fn is_superseded(session: &Session, meter: &QuorumMeter, group: &[NodeId]) -> bool {
    let Some(finished) = meter.finished_at else {
        return false;
    };
    let recent = session.trace().iter().rev().take(MAX_SCAN_EVENTS);
    let mut since = recent.take_while(|it| it.time >= finished);
    since.any(|event| match event.fact {
        TraceEventKind::Called { client, .. } => {
            !client.is_kube_component() && session.world().workload_of(client).is_none()
        }
        TraceEventKind::Learned {
            member,
            event:
                Event::RoleChanged {
                    role: Role::PreCandidate | Role::Candidate,
                    ..
                },
        } => event.time > finished && group.contains(&member),
        _ => false,
    })
}

/// Returns whether a leader's count for a write or an election is more notable than its count for a read.
fn outranks_read(session: &Session, meter: &QuorumMeter, read: &QuorumMeter) -> bool {
    let MeterSubject::Read(id) = read.subject else {
        return true;
    };
    let called = find_operation(session.operations(), id).map(|it| it.called);
    match (meter.state, &meter.subject) {
        (
            MeterState::Committed,
            MeterSubject::Write { index, .. } | MeterSubject::OtherEntry(index),
        ) => find_commit(session, *index).map(|(_, at)| at) > called,
        (MeterState::Elected | MeterState::NoQuorum, _) => false,
        _ => true,
    }
}

/// Returns whether a pre-vote request from `candidate`, or a response to it, is in flight. A member whose pre-vote went
/// unanswered stays a pre-candidate, but does nothing until it times out again.
pub(crate) fn has_pre_vote_in_flight(world: &World, candidate: NodeId) -> bool {
    world.messages_in_flight().any(|(_, flight)| {
        let Packet::Raft(sent) = &*flight.payload else {
            return false;
        };
        match sent.message {
            Message::PreVoteRequest { .. } => sent.from == candidate,
            Message::PreVoteResponse { .. } => sent.to == candidate,
            _ => false,
        }
    })
}

/// Returns the counter to show for a leader: its just-finished commit or election, or else its oldest pending write.
fn leader_meter(session: &Session, key: &str, leader: &Node) -> Option<QuorumMeter> {
    // A new leader may not know yet that its predecessor has committed an entry.
    let (commit, committed) = (leader.commit_index(), committed_index(session));
    let is_requested = |entry: &&Entry| is_user_entry(session, entry);
    let requested = |index: u64| leader.entry(Index(index)).filter(is_requested);
    let pending = (commit.0 + 1..=leader.last_index().0.min(commit.0 + MAX_SCAN_ENTRIES))
        .filter_map(requested)
        .find(|entry| entry.term == leader.term() || entry.index > committed);
    let shown_us = match pending {
        Some(_) => RESULT_SHOWN_UNDER_LOAD_US,
        None => RESULT_SHOWN_US,
    };
    // A result from before the leader lost its quorum would appear beside "cannot commit".
    let last_action = session.last_action().map(|it| it.time);
    let is_outdated = |at| {
        last_action >= Some(at)
            && has_standard_quorums(session.world())
            && !reaches_quorum(session.world(), leader)
    };
    let is_recent = |at| session.now().since(at) <= shown_us && !is_outdated(at);
    let recent = commit.0.saturating_sub(MAX_SCAN_ENTRIES)..=commit.0;
    let newest = recent.rev().find_map(requested);
    let just_committed = newest.and_then(|entry| {
        let (reached, at) = find_commit(session, entry.index)?;
        // If the membership has changed since, the commit was counted among other voters.
        let mut since = leader.entries(entry.index..=commit);
        let is_shown = is_recent(at)
            && leader.term_at(reached) == Some(leader.term())
            && (is_quorum(leader.conf(), &acked_members(leader, entry.index))
                || !has_standard_quorums(session.world()))
            && !since.any(|entry| matches!(entry.payload, Payload::ConfChange(_)));
        is_shown.then_some((entry, at))
    });
    let just_elected = markers_newest_first(session)
        .take_while(|marker| is_recent(marker.at.time))
        .find(|marker| marker.what == MarkerKind::Elected(leader.id(), leader.term()));
    let (meter, at) = match (just_committed, just_elected) {
        (Some((entry, at)), _) => (meter_for_write(session, leader, entry, key), at),
        (None, Some(marker)) => (campaign_meter(session, leader), marker.at.time),
        (None, None) => return Some(meter_for_write(session, leader, pending?, key)),
    };
    Some(QuorumMeter {
        shown_until: Some(at.after(shown_us)),
        finished_at: Some(at),
        ..meter
    })
}

/// Replaces the count for an entry from an earlier term with the count that decides its commit: that of the first entry
/// of the leader's own term. Returns `None` if the meter counts something else, or if there is no such entry.
pub(crate) fn deciding_meter(
    session: &Session,
    meter: &QuorumMeter,
    key: &str,
) -> Option<QuorumMeter> {
    let (MeterSubject::Write { index, .. } | MeterSubject::OtherEntry(index)) = meter.subject
    else {
        return None;
    };
    let leader = node_of(session.world(), meter.leader_or_candidate)?;
    let own = leader
        .entries(index..)
        .find(|it| it.term == leader.term())?;
    let decides = own.index > index && leader.options().rules.is_on(Rule::CommitOwnTerm);
    decides.then(|| meter_for_write(session, leader, own, key))
}

/// Returns whether a log entry comes from a client request. Requests from Kubernetes components are excluded, because
/// those components write all the time.
fn is_user_entry(session: &Session, entry: &Entry) -> bool {
    OperationId::from_payload(&entry.payload).is_some_and(|id| {
        let operation = find_operation(session.operations(), id);
        operation.is_none_or(|operation| !operation.client.is_kube_component())
    })
}

/// Returns the members that the leader knows to have persisted the entry at `index`, including the leader itself.
pub(crate) fn acked_members(leader: &Node, index: Index) -> Vec<NodeId> {
    let mut members = leader.conf().members();
    members.retain(|id| { leader.progress(*id) }.is_some_and(|it| it.match_index >= index));
    members
}

/// Returns whether the members that have acknowledged the entry at `index` or are still reachable form a quorum.
pub(crate) fn can_reach_ack_quorum(world: &World, leader: &Node, index: Index) -> bool {
    let acked = acked_members(leader, index);
    let mut possible = [acked, reachable_members(world, leader)].concat();
    // An acknowledgement still arrives if its sender has crashed since.
    for (_, flight) in world.messages_in_flight() {
        if let Packet::Raft(sent) = &*flight.payload
            && matches!(sent.message, Message::AppendAccepted { match_index } if match_index >= index)
            && (sent.to, sent.term) == (leader.id(), Some(leader.term()))
            && world.connected(sent.from, sent.to)
        {
            possible.push(sent.from);
        }
    }
    is_quorum(leader.conf(), &possible)
}

pub(crate) fn meter_for_write(
    session: &Session,
    leader: &Node,
    entry: &Entry,
    key: &str,
) -> QuorumMeter {
    let mut counted = acked_members(leader, entry.index);
    let since_appended = member_raft_events(session, leader.id()).take_while(
        |event| !matches!(event, Event::Appended { first, .. } if *first <= entry.index),
    );
    let newest_first: Vec<NodeId> = since_appended
        .filter_map(|event| match event {
            Event::Matched { node, match_index } if *match_index >= entry.index => Some(*node),
            _ => None,
        })
        .collect();
    counted.shared_sort_by_key(|id| newest_first.iter().rev().position(|other| other == id));
    let state = if leader.commit_index() >= entry.index {
        MeterState::Committed
    } else if entry.term < leader.term() && leader.options().rules.is_on(Rule::CommitOwnTerm) {
        MeterState::EarlierTerm
    } else if can_reach_ack_quorum(session.world(), leader, entry.index) {
        MeterState::Counting
    } else {
        MeterState::NoQuorum
    };
    QuorumMeter {
        leader_or_candidate: leader.id(),
        term: leader.term(),
        subject: match PutEntry::from_entry(entry, key) {
            Some(put) => MeterSubject::Write {
                operation: put.operation,
                index: put.index,
                value: put.value,
            },
            None => MeterSubject::OtherEntry(entry.index),
        },
        tallies: tally_voter_sets(leader.conf(), &counted),
        state,
        candidates: Vec::new(),
        attempt_number: OperationId::from_payload(&entry.payload)
            .and_then(|id| attempt_number(session, find_operation(session.operations(), id)?)),
        shown_until: None,
        finished_at: None,
    }
}

/// Returns the quorum meter for a candidate's votes, or for the votes that have just elected a leader.
pub(crate) fn campaign_meter(session: &Session, node: &Node) -> QuorumMeter {
    let is_pre_vote = node.role() == Role::PreCandidate;
    let is_start =
        |event: &Event| matches!(event, Event::RoleChanged { role, .. } if *role != Role::Leader);
    let campaign = member_raft_events(session, node.id()).take_while(|event| !is_start(event));
    let newest_first: Vec<NodeId> = campaign
        .filter_map(|event| match event {
            Event::VoteCounted {
                voter,
                verdict: VoteVerdict::Granted,
                pre,
            } if *pre == is_pre_vote => Some(*voter),
            _ => None,
        })
        .collect();
    // A leader has discarded its ballots, so its votes come from the trace.
    let (mut counted, state) = match node.role() {
        Role::Leader => (newest_first.clone(), MeterState::Elected),
        _ if reaches_quorum(session.world(), node) => (granted_voters(node), MeterState::Counting),
        _ => (granted_voters(node), MeterState::NoQuorum),
    };
    counted.shared_sort_by_key(|id| Reverse(newest_first.iter().position(|other| other == id)));
    QuorumMeter {
        leader_or_candidate: node.id(),
        term: node.term(),
        subject: if is_pre_vote {
            MeterSubject::PreVotes
        } else {
            MeterSubject::Votes
        },
        tallies: tally_voter_sets(node.conf(), &counted),
        state,
        candidates: Vec::new(),
        attempt_number: None,
        shown_until: None,
        finished_at: None,
    }
}

/// Builds a quorum meter from the votes listed in a candidate's view model. Used for real etcd logs, which have no
/// simulation trace to read votes from.
pub(crate) fn meter_from_ballots(candidate: &MemberView) -> QuorumMeter {
    let ballots = &candidate.ballots;
    let granted = ballots.iter().filter(|it| it.1 == BallotView::Granted);
    QuorumMeter {
        leader_or_candidate: candidate.id,
        term: candidate.term,
        subject: MeterSubject::Votes,
        tallies: vec![Tally {
            counted_voters: granted.map(|(voter, _)| *voter).collect(),
            voter_count: ballots.len(),
            quorum: majority(ballots.len()),
        }],
        state: MeterState::Counting,
        candidates: Vec::new(),
        attempt_number: None,
        shown_until: None,
        finished_at: None,
    }
}

fn granted_voters(candidate: &Node) -> Vec<NodeId> {
    let ballots = candidate.ballots().into_iter();
    let granted = ballots.filter(|(_, ballot)| *ballot == Some(Ballot::Granted));
    granted.map(|(voter, _)| voter).collect()
}

/// Returns the recent Raft events of a member, newest first.
pub(crate) fn member_raft_events(session: &Session, id: NodeId) -> impl Iterator<Item = &Event> {
    let recent = session.trace().iter().rev().take(MAX_SCAN_EVENTS);
    recent.filter_map(move |traced| match &traced.fact {
        TraceEventKind::Learned { member, event } if *member == id => Some(event),
        _ => None,
    })
}

pub(crate) fn tally_voter_sets(conf: &ConfState, counted: &[NodeId]) -> Vec<Tally> {
    voter_sets(conf)
        .map(|voters| Tally::new(voters, counted))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::WorldOptions;

    #[test]
    fn caption_explains_why_a_new_candidate_has_no_votes() {
        let mut options = WorldOptions::with_members(4);
        options.raft.pre_vote = false;
        let mut session = Session::new(options, 3).unwrap();
        let group = [1, 2, 3, 4].map(NodeId);
        let mut next_caption = || {
            session.step();
            let meter = meter_for_connected_group(&session, "", &group)?;
            Some(meter.caption(true))
        };
        let mut captions = (0..100).filter_map(|_| next_caption());
        let first = captions.next().unwrap();
        assert_eq!(first, "saving its own vote");
        assert_eq!(
            captions.find(|it| *it != first).unwrap(),
            "1 of 4 · needs 3"
        );
    }
}
