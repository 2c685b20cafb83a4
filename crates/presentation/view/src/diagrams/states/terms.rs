//! The terms of a run: the candidates, the votes and the leader of each.

use quorum_raft::quorum::majority;
use quorum_raft::{NodeId, Role, RoleReason, Term};
use quorum_timeline::{ElectionEvent, ElectionEventKind, Position};
use std::collections::BTreeMap;

/// The time for which a member acts as the leader of a term.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Leadership {
    pub member: NodeId,
    pub from: Position,
    /// The moment at which it stepped down or stopped.
    pub to: Option<Position>,
    /// Whether it ended with the member still running.
    pub has_stepped_down: bool,
}

impl Leadership {
    pub(crate) fn contains(&self, at: Position) -> bool {
        self.from.step <= at.step && self.to.is_none_or(|to| at.step < to.step)
    }
}

#[derive(Clone, PartialEq, Debug)]
pub(super) struct TermRecord {
    pub term: Term,
    /// The moment at which the first member became a candidate.
    pub start: Position,
    /// The term's leaders. There are several only if a Raft rule is disabled, or if data was lost.
    pub leaders: Vec<Leadership>,
    /// The votes of each candidate, if the vote is split: a quorum has voted, but no candidate can get a quorum.
    pub split_vote_counts: Option<Vec<usize>>,
    /// Whether a member is still a candidate in this term.
    pub has_candidate: bool,
    /// The votes as `(voter, candidate)`, including the candidates' own.
    votes: Vec<(NodeId, NodeId)>,
    voters: usize,
}

/// The state of a member after the events so far.
struct MemberState {
    id: NodeId,
    term: Term,
    /// The role, or `None` while the member is down.
    role: Option<Role>,
    /// The index of the record of the term in which the member campaigns or leads.
    record: Option<usize>,
    /// The index of the first record that the member can be part of. After a restore, term numbers repeat.
    first_record: usize,
}

/// Returns the terms in which a member has campaigned, in the order in which they started.
pub(super) fn term_records(events: &[ElectionEvent]) -> Vec<TermRecord> {
    let (mut records, mut members) = (Vec::<TermRecord>::new(), Vec::<MemberState>::new());
    let mut latest = BTreeMap::new();
    for event in events {
        let index = members.iter().position(|it| it.id == event.member);
        let index = index.unwrap_or_else(|| {
            let first_record = first_record_after_data_loss(&records);
            members.push(MemberState {
                id: event.member,
                term: event.term,
                role: None,
                record: None,
                first_record,
            });
            members.len() - 1
        });
        apply(event, &mut members[index], &mut records, &mut latest);
    }
    for member in members.iter().filter(|it| it.role == Some(Role::Candidate)) {
        member
            .record
            .into_iter()
            .for_each(|it| records[it].has_candidate = true);
    }
    for record in &mut records {
        record.split_vote_counts = record.split_votes(&members);
    }
    records
}

/// Returns the first record that a member with new data can be part of. It may still join an undecided election.
fn first_record_after_data_loss(records: &[TermRecord]) -> usize {
    records.len() - usize::from(records.last().is_some_and(|it| it.leaders.is_empty()))
}

/// Updates `member` and `records` for its event. `latest` has the index of each term's latest record.
fn apply(
    event: &ElectionEvent,
    member: &mut MemberState,
    records: &mut Vec<TermRecord>,
    latest: &mut BTreeMap<Term, usize>,
) {
    let ElectionEvent {
        at, term, voters, ..
    } = *event;
    let role = match event.kind {
        ElectionEventKind::Became(role, reason) => {
            if reason == RoleReason::Started && term < member.term {
                member.first_record = first_record_after_data_loss(records);
            }
            member.term = term;
            Some(role)
        }
        ElectionEventKind::Voted(candidate) => {
            let vote = (member.id, candidate);
            let record = latest.get(&term).map(|it| &mut records[*it]);
            if let Some(record) = record.filter(|it| !it.votes.contains(&vote)) {
                record.votes.push(vote);
            }
            return;
        }
        _ => None,
    };
    let before = member.record.take();
    if let Some(index) = before {
        let led = records[index]
            .leaders
            .iter_mut()
            .filter(|it| it.member == member.id);
        let is_running = matches!(event.kind, ElectionEventKind::Became(_, reason) if reason != RoleReason::Started);
        for leader in led.filter(|it| it.to.is_none()) {
            (leader.to, leader.has_stepped_down) = (Some(at), is_running);
        }
    }
    member.role = role;
    match (role, before) {
        (Some(Role::Candidate), _) => {
            let known = latest
                .get(&term)
                .copied()
                .filter(|it| *it >= member.first_record);
            let index = known.unwrap_or(records.len());
            if known.is_none() {
                latest.insert(term, index);
                records.push(TermRecord {
                    term,
                    start: at,
                    leaders: Vec::new(),
                    split_vote_counts: None,
                    has_candidate: false,
                    votes: Vec::new(),
                    voters,
                });
            }
            if !records[index].votes.contains(&(member.id, member.id)) {
                records[index].votes.push((member.id, member.id));
            }
            member.record = Some(index);
        }
        (Some(Role::Leader), Some(index)) => {
            records[index].leaders.push(Leadership {
                member: member.id,
                from: at,
                to: None,
                has_stepped_down: false,
            });
            member.record = before;
        }
        _ => {}
    }
}

impl TermRecord {
    fn split_votes(&self, members: &[MemberState]) -> Option<Vec<usize>> {
        let quorum = majority(self.voters);
        if !self.leaders.is_empty() || self.votes.len() < quorum {
            return None;
        }
        let candidates = self
            .votes
            .iter()
            .filter(|(voter, candidate)| voter == candidate);
        let counts: Vec<usize> = candidates
            .map(|(id, _)| self.votes.iter().filter(|it| it.1 == *id).count())
            .collect();
        let may_still_vote = |it: &&MemberState| {
            self.has_candidate
                && it.role.is_some()
                && it.term <= self.term
                && self.votes.iter().all(|vote| vote.0 != it.id)
        };
        let open = members.iter().filter(may_still_vote).count();
        counts.iter().all(|it| it + open < quorum).then_some(counts)
    }
}
