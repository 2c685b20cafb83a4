//! The outline of an incident, from which it is drawn: the states of each member over time, and each vote with its
//! answer.

use super::evidence::Evidence;
use super::finding::{Finding, FindingKind};
use super::log_event::{Ballot, LogEvent, LoggedRole, VoteReply};
use super::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;
use serde::{Deserialize, Serialize};
use std::collections::HashMap;

/// The state of a member.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum MemberState {
    /// The logs do not show it.
    Unknown,
    Follower,
    /// It asks for votes, or whether it would get them (pre-vote).
    Candidate,
    Leader,
    /// Its process does nothing for a while, but has not ended.
    Paused,
    /// Its process has ended.
    Down,
}

/// The state of a member, until the next stretch begins.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct StateInterval {
    pub from: Timestamp,
    /// 0 if the term is not known.
    pub term: u64,
    pub standing: MemberState,
    /// Whether it is concluded, and no line of the member itself says so.
    pub is_concluded: bool,
}

impl StateInterval {
    /// At the beginning of the logs, before anything is known.
    fn unknown(evidence: &Evidence<'_>) -> StateInterval {
        StateInterval {
            from: evidence.from,
            term: 0,
            standing: MemberState::Unknown,
            is_concluded: true,
        }
    }
}

/// The states of a member in a window: from, to, and which.
pub fn clip_intervals(
    lane: &[StateInterval],
    (from, to): (Timestamp, Timestamp),
) -> Vec<(Timestamp, Timestamp, MemberState)> {
    let ends = lane.iter().skip(1).map(|next| next.from);
    let spans = lane.iter().zip(ends.chain([Timestamp::MAX]));
    let spans = spans.map(|(span, end)| (span.from.max(from), end.min(to), span.standing));
    spans.filter(|(from, to, _)| from < to).collect()
}

/// A message of an election: a request for a vote, or the answer to one.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Vote {
    /// The index of the sender.
    pub from: usize,
    /// The index of the receiver.
    pub to: usize,
    pub term: u64,
    /// Whether it belongs to a pre-vote, which only asks if a vote would be granted.
    pub pre: bool,
    /// Whether the vote was granted; `None` for a request.
    pub answer: Option<bool>,
    /// When it was sent, as far as it is known.
    pub sent: Timestamp,
    /// When it arrived; `None` if it was lost, or nobody logged it.
    pub arrived: Option<Timestamp>,
}

/// The states of each member over time, in the order of the members.
pub fn build_lanes(evidence: &Evidence<'_>, found: &[Finding]) -> Vec<Vec<StateInterval>> {
    let members = evidence.members();
    let mut lanes: Vec<Vec<StateInterval>> = members
        .map(|member| {
            if evidence.has_log(member) {
                logged_states(evidence, member)
            } else {
                inferred_states(evidence, member)
            }
        })
        .collect();
    for finding in found {
        let has_log = |member: &usize| evidence.has_log(*member);
        let standing = match finding.what {
            FindingKind::Paused => MemberState::Paused,
            // Its own lines show when it stopped.
            FindingKind::Removed
                if finding.until.is_none() && finding.members.iter().any(has_log) =>
            {
                continue;
            }
            FindingKind::Killed
            | FindingKind::Gone(_)
            | FindingKind::Failed { .. }
            | FindingKind::Stopped { .. }
            | FindingKind::Removed => MemberState::Down,
            _ => continue,
        };
        let now = StateInterval {
            from: finding.from,
            term: 0,
            standing,
            is_concluded: !finding.what.is_logged(),
        };
        for member in &finding.members {
            overwrite_range(&mut lanes[*member], now, finding.until);
        }
    }
    lanes
}

/// The states of a member, according to its own lines.
fn logged_states(evidence: &Evidence<'_>, member: usize) -> Vec<StateInterval> {
    let mut lane: Vec<StateInterval> = Vec::new();
    for process in &evidence.processes[member] {
        let first = process.first().at;
        // A member can be leader since before its log begins.
        let leads = evidence.leaderships.iter().any(|leadership| {
            !leadership.was_elected && leadership.leader == member && leadership.from <= first
        });
        let standing = if leads && !process.has_start {
            MemberState::Leader
        } else {
            MemberState::Follower
        };
        push_state(&mut lane, first, 0, standing, false);
        for record in process.records {
            match record.event {
                LogEvent::Becomes(role, term) => {
                    let standing = match role {
                        LoggedRole::Follower => MemberState::Follower,
                        LoggedRole::PreCandidate | LoggedRole::Candidate => MemberState::Candidate,
                        LoggedRole::Leader => MemberState::Leader,
                    };
                    push_state(&mut lane, record.at, term, standing, false);
                }
                LogEvent::Follows { leader, term, .. }
                    if leader != evidence.logs[member].id && leader != 0 =>
                {
                    push_state(&mut lane, record.at, term, MemberState::Follower, false);
                }
                _ => {}
            }
        }
    }
    if lane.first().is_none_or(|first| first.from > evidence.from) {
        lane.insert(0, StateInterval::unknown(evidence));
    }
    lane
}

/// The states of a member without a log, according to the others.
fn inferred_states(evidence: &Evidence<'_>, member: usize) -> Vec<StateInterval> {
    let mut lane = vec![StateInterval::unknown(evidence)];
    for leadership in &evidence.leaderships {
        let standing = if leadership.leader == member {
            MemberState::Leader
        } else {
            MemberState::Follower
        };
        push_state(&mut lane, leadership.from, leadership.term, standing, true);
    }
    lane
}

fn push_state(
    lane: &mut Vec<StateInterval>,
    from: Timestamp,
    term: u64,
    standing: MemberState,
    is_concluded: bool,
) {
    let term = term.max(lane.last().map_or(0, |last| last.term));
    if lane.last().is_some_and(|last| last.from == from) {
        lane.pop();
    }
    if lane
        .last()
        .is_none_or(|last| (last.term, last.standing) != (term, standing))
    {
        lane.push(StateInterval {
            from,
            term,
            standing,
            is_concluded,
        });
    }
}

/// Overwrites a part of a lane with another state, in the term that the member has then.
fn overwrite_range(lane: &mut Vec<StateInterval>, now: StateInterval, until: Option<Timestamp>) {
    let until_then = |then: Timestamp| lane.partition_point(|span| span.from <= then);
    let before = lane[..until_then(now.from)].last();
    let term = before.map_or(0, |before| before.term);
    let first = lane.partition_point(|span| span.from < now.from);
    let after = until.map_or(lane.len(), until_then).max(first);
    let resumed = until.zip(lane[..after].last());
    let resumed = resumed.map(|(from, last)| StateInterval { from, ..*last });
    lane.splice(
        first..after,
        [StateInterval { term, ..now }].into_iter().chain(resumed),
    );
}

/// All votes with their answers, in the order in which they were sent.
pub fn collect_votes(evidence: &Evidence<'_>) -> Vec<Vote> {
    /// The ballot as the candidate has it, whose index comes first.
    type RequestKey = (usize, Ballot);
    let lines = |by: usize| evidence.logs[by].records.iter().map(move |line| (by, line));
    let records = evidence.members().flat_map(lines);
    let mut answers: HashMap<RequestKey, Vec<(Timestamp, VoteReply)>> = HashMap::new();
    let mut results: HashMap<RequestKey, Vec<(Timestamp, bool)>> = HashMap::new();
    for (member, record) in records.clone() {
        match record.event {
            LogEvent::Answers(ballot, answer) => {
                let Some(candidate) = evidence.member_index(ballot.peer) else {
                    continue;
                };
                let peer = evidence.logs[member].id;
                let list = answers.entry((candidate, Ballot { peer, ..ballot }));
                list.or_default().push((record.at, answer));
            }
            LogEvent::Hears(ballot, granted) => {
                let list = results.entry((member, ballot)).or_default();
                list.push((record.at, granted));
            }
            _ => {}
        }
    }
    let mut votes = Vec::new();
    for (member, record) in records.clone() {
        let LogEvent::Asks(ballot) = record.event else {
            continue;
        };
        let Some(to) = evidence.member_index(ballot.peer) else {
            continue;
        };
        let key = (member, ballot);
        let answer = take_first_since(answers.get_mut(&key), record.at);
        let is_ignored = matches!(answer, Some((_, VoteReply::Ignored)));
        let since = answer.map_or(record.at, |(at, _)| at);
        let result = if is_ignored {
            None
        } else {
            take_first_since(results.get_mut(&key), since)
        };
        // A member without a log does not say when the request arrived: assume halfway between request and answer.
        let halfway = result.map(|(at, _)| record.at.midpoint(at));
        let asked = Vote {
            from: member,
            to,
            term: ballot.term,
            pre: ballot.pre,
            answer: None,
            sent: record.at,
            arrived: answer.map(|(at, _)| at).or(halfway),
        };
        votes.push(asked);
        let granted = answer.map(|(_, answer)| answer == VoteReply::Granted);
        let granted = granted.or(result.map(|(_, granted)| granted));
        if let Some(sent) = asked.arrived.filter(|_| !is_ignored) {
            votes.push(Vote {
                from: to,
                to: member,
                answer: granted,
                sent,
                arrived: result.map(|(at, _)| at),
                ..asked
            });
        }
    }
    votes.shared_sort_by_key(|vote| vote.sent);
    votes
}

/// Removes and returns the first of these that is not before a moment. Clocks are only aligned to some milliseconds.
fn take_first_since<T: Copy>(
    list: Option<&mut Vec<(Timestamp, T)>>,
    from: Timestamp,
) -> Option<(Timestamp, T)> {
    let list = list?;
    let index = list.iter().position(|(at, _)| *at >= from - SECOND / 100)?;
    let (at, found) = list.remove(index);
    Some((at.max(from), found))
}
