//! The data behind an incident's timeline: each member's state over time, and the vote requests and responses.

use super::evidence::IndexedLogs;
use super::finding::{Finding, FindingKind};
use super::log_event::{Ballot, LogEvent, LoggedRole, VoteReply};
use super::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;
use serde::{Deserialize, Serialize};
use std::collections::HashMap;

/// The Raft role or process state of a member, as reconstructed from the logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum MemberState {
    /// The logs don't show the member's state.
    Unknown,
    Follower,
    /// A candidate or pre-candidate.
    Candidate,
    Leader,
    /// The member's process is suspended, but hasn't exited.
    Paused,
    /// The member's process has exited.
    Down,
}

/// A member's state from `from` until the start of the next interval on its timeline.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct StateInterval {
    pub from: Timestamp,
    /// The member's Raft term, or 0 if unknown.
    pub term: u64,
    #[serde(rename = "standing")]
    pub state: MemberState,
    /// Whether the state is inferred rather than logged by the member itself.
    #[serde(rename = "is_concluded")]
    pub is_inferred: bool,
}

impl StateInterval {
    /// Returns an interval with the state `Unknown` that begins at the start of the logs.
    fn unknown(evidence: &IndexedLogs<'_>) -> StateInterval {
        StateInterval {
            from: evidence.from,
            term: 0,
            state: MemberState::Unknown,
            is_inferred: true,
        }
    }
}

/// Clips a member's timeline to the range from `from` to `to`. Returns `(start, end, state)` for each interval.
pub(crate) fn clip_intervals(
    lane: &[StateInterval],
    (from, to): (Timestamp, Timestamp),
) -> Vec<(Timestamp, Timestamp, MemberState)> {
    let ends = lane.iter().skip(1).map(|next| next.from);
    let spans = lane.iter().zip(ends.chain([Timestamp::MAX]));
    let spans = spans.map(|(span, end)| (span.from.max(from), end.min(to), span.state));
    spans.filter(|(from, to, _)| from < to).collect()
}

/// A vote request or vote response in a leader election.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Vote {
    /// The sender's member index.
    pub from: usize,
    /// The receiver's member index.
    pub to: usize,
    pub term: u64,
    /// Whether the message belongs to a pre-vote.
    #[serde(rename = "pre")]
    pub is_pre_vote: bool,
    /// Whether the vote was granted, or `None` for a request.
    #[serde(rename = "answer")]
    pub granted: Option<bool>,
    /// The send time, which is estimated if the sender's log is missing.
    pub sent: Timestamp,
    /// The arrival time, or `None` if the message was lost or its arrival wasn't logged.
    pub arrived: Option<Timestamp>,
}

/// Returns the timeline of each member's states, indexed by member.
pub(crate) fn build_state_timelines(
    evidence: &IndexedLogs<'_>,
    found: &[Finding],
) -> Vec<Vec<StateInterval>> {
    let states = |member| {
        if evidence.has_log(member) {
            logged_states(evidence, member)
        } else {
            inferred_states(evidence, member)
        }
    };
    let mut lanes: Vec<_> = evidence.member_indices().map(states).collect();
    for finding in found {
        let has_log = finding.members.iter().any(|m| evidence.has_log(*m));
        let state = match finding.kind {
            FindingKind::Paused => MemberState::Paused,
            // The member's own log shows when it stopped.
            FindingKind::Removed if finding.until.is_none() && has_log => continue,
            FindingKind::Killed
            | FindingKind::Exited(_)
            | FindingKind::Failed { .. }
            | FindingKind::Stopped { .. }
            | FindingKind::Removed => MemberState::Down,
            _ => continue,
        };
        let now = StateInterval {
            from: finding.from,
            term: 0,
            state,
            is_inferred: !finding.kind.is_logged(),
        };
        for member in &finding.members {
            overwrite_range(&mut lanes[*member], now, finding.until);
        }
    }
    lanes
}

/// Returns a member's states according to its own log.
fn logged_states(evidence: &IndexedLogs<'_>, member: usize) -> Vec<StateInterval> {
    let (mut lane, id) = (Vec::new(), evidence.logs[member].id);
    for process in &evidence.processes[member] {
        let first = process.first().at;
        // The member may have been leader since before its log begins.
        let mut leaderships = evidence.leaderships.iter();
        let leads = leaderships.any(|leadership| {
            !leadership.is_election_logged
                && leadership.leader == member
                && leadership.from <= first
        });
        let state = if leads && !process.has_start {
            MemberState::Leader
        } else {
            MemberState::Follower
        };
        push_state(&mut lane, first, 0, state, false);
        for record in process.records {
            match record.event {
                LogEvent::RoleChanged(role, term) => {
                    let state = match role {
                        LoggedRole::Follower => MemberState::Follower,
                        LoggedRole::PreCandidate | LoggedRole::Candidate => MemberState::Candidate,
                        LoggedRole::Leader => MemberState::Leader,
                    };
                    push_state(&mut lane, record.at, term, state, false);
                }
                LogEvent::LeaderChanged { leader, term, .. } if leader != id && leader != 0 => {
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

/// Returns the states of a member that has no log, as inferred from the other members' logs.
fn inferred_states(evidence: &IndexedLogs<'_>, member: usize) -> Vec<StateInterval> {
    let mut lane = vec![StateInterval::unknown(evidence)];
    for leadership in &evidence.leaderships {
        let state = if leadership.leader == member {
            MemberState::Leader
        } else {
            MemberState::Follower
        };
        push_state(&mut lane, leadership.from, leadership.term, state, true);
    }
    lane
}

fn push_state(
    lane: &mut Vec<StateInterval>,
    from: Timestamp,
    term: u64,
    state: MemberState,
    is_inferred: bool,
) {
    let term = term.max(lane.last().map_or(0, |last| last.term));
    lane.pop_if(|last| last.from == from);
    if lane.last().map(|last| (last.term, last.state)) != Some((term, state)) {
        lane.push(StateInterval {
            from,
            term,
            state,
            is_inferred,
        });
    }
}

/// Inserts the interval `now` into a member's timeline, replacing the states from `now.from` to `until` (or to the end,
/// if `None`). `now.term` is ignored: the member keeps the term that it had at `now.from`.
fn overwrite_range(lane: &mut Vec<StateInterval>, now: StateInterval, until: Option<Timestamp>) {
    let until_then = |then: Timestamp| lane.partition_point(|span| span.from <= then);
    let before = lane[..until_then(now.from)].last();
    let term = before.map_or(0, |before| before.term);
    let first = lane.partition_point(|span| span.from < now.from);
    let after = until.map_or(lane.len(), until_then).max(first);
    let resumed = until.zip(lane[..after].last());
    let resumed = resumed.map(|(from, last)| StateInterval { from, ..*last });
    let replacement = [StateInterval { term, ..now }].into_iter().chain(resumed);
    lane.splice(first..after, replacement);
}

/// Returns all vote requests and responses, sorted by send time.
pub(crate) fn collect_votes(evidence: &IndexedLogs<'_>) -> Vec<Vote> {
    /// The candidate's member index, and the ballot as the candidate logs it.
    type RequestKey = (usize, Ballot);
    let lines = |observer: usize| {
        evidence.logs[observer]
            .records
            .iter()
            .map(move |line| (observer, line))
    };
    let records = evidence.member_indices().flat_map(lines);
    let mut answers: HashMap<RequestKey, Vec<(Timestamp, VoteReply)>> = HashMap::new();
    let mut results: HashMap<RequestKey, Vec<(Timestamp, bool)>> = HashMap::new();
    for (member, record) in records.clone() {
        match record.event {
            LogEvent::VoteRequestHandled(ballot, answer) => {
                let Some(candidate) = evidence.member_index(ballot.peer) else {
                    continue;
                };
                let peer = evidence.logs[member].id;
                let list = answers.entry((candidate, Ballot { peer, ..ballot }));
                list.or_default().push((record.at, answer));
            }
            LogEvent::VoteResponseReceived(ballot, granted) => {
                let list = results.entry((member, ballot)).or_default();
                list.push((record.at, granted));
            }
            _ => {}
        }
    }
    let mut votes = Vec::new();
    for (member, record) in records.clone() {
        let LogEvent::VoteRequestSent(ballot) = record.event else {
            continue;
        };
        let Some(to) = evidence.member_index(ballot.peer) else {
            continue;
        };
        let key = (member, ballot);
        let answer = take_first_since(answers.get_mut(&key), record.at);
        let is_ignored = matches!(answer, Some((_, VoteReply::Ignored)));
        let since = answer.map_or(record.at, |(at, _)| at);
        let responses = results.get_mut(&key).filter(|_| !is_ignored);
        let result = take_first_since(responses, since);
        // If the voter has no log, assume that the request arrived halfway between request and response.
        let halfway = result.map(|(at, _)| record.at.midpoint(at));
        let request = Vote {
            from: member,
            to,
            term: ballot.term,
            is_pre_vote: ballot.is_pre_vote,
            granted: None,
            sent: record.at,
            arrived: answer.map(|(at, _)| at).or(halfway),
        };
        votes.push(request);
        let granted = answer.map(|(_, answer)| answer == VoteReply::Granted);
        let granted = granted.or(result.map(|(_, granted)| granted));
        if let Some(sent) = request.arrived.filter(|_| !is_ignored) {
            votes.push(Vote {
                from: to,
                to: member,
                granted,
                sent,
                arrived: result.map(|(at, _)| at),
                ..request
            });
        }
    }
    votes.shared_sort_by_key(|vote| vote.sent);
    votes
}

/// Removes and returns the first item of `list` whose timestamp is `from` or later. To allow for clock skew between
/// logs, an item up to 10 ms earlier also qualifies, and its timestamp is raised to `from`.
fn take_first_since<T: Copy>(
    list: Option<&mut Vec<(Timestamp, T)>>,
    from: Timestamp,
) -> Option<(Timestamp, T)> {
    let list = list?;
    let index = list.iter().position(|(at, _)| *at >= from - SECOND / 100)?;
    let (at, found) = list.remove(index);
    Some((at.max(from), found))
}
