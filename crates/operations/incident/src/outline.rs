//! The outline of an incident, from which it is drawn: the states of each member over time, and each vote with its
//! answer.

use super::evidence::Evidence;
use super::finding::{Finding, What};
use super::said::{Answer, Ballot, Role, Said};
use super::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;
use serde::{Deserialize, Serialize};
use std::collections::HashMap;

/// The state of a member.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Standing {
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
pub struct Stretch {
    pub from: Timestamp,
    /// 0 if the term is not known.
    pub term: u64,
    pub standing: Standing,
    /// Whether it is concluded, and no line of the member itself says so.
    pub is_concluded: bool,
}

impl Stretch {
    /// At the beginning of the logs, before anything is known.
    fn unknown(evidence: &Evidence<'_>) -> Stretch {
        Stretch {
            from: evidence.from,
            term: 0,
            standing: Standing::Unknown,
            is_concluded: true,
        }
    }
}

/// The states of a member in a window: from, to, and which.
pub fn stretches(
    lane: &[Stretch],
    (from, to): (Timestamp, Timestamp),
) -> Vec<(Timestamp, Timestamp, Standing)> {
    let ends = lane.iter().skip(1).map(|next| next.from);
    let all = lane.iter().zip(ends.chain([Timestamp::MAX]));
    let all = all.map(|(one, end)| (one.from.max(from), end.min(to), one.standing));
    all.filter(|(from, to, _)| from < to).collect()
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
pub fn lanes(evidence: &Evidence<'_>, found: &[Finding]) -> Vec<Vec<Stretch>> {
    let members = evidence.members();
    let mut lanes: Vec<Vec<Stretch>> = members
        .map(|member| match evidence.has_log(member) {
            true => own(evidence, member),
            false => of_others(evidence, member),
        })
        .collect();
    for finding in found {
        let has_log = |member: &usize| evidence.has_log(*member);
        let standing = match finding.what {
            What::Paused => Standing::Paused,
            // Its own lines show when it stopped.
            What::Removed if finding.until.is_none() && finding.members.iter().any(has_log) => {
                continue;
            }
            What::Killed
            | What::Gone(_)
            | What::Failed { .. }
            | What::Stopped { .. }
            | What::Removed => Standing::Down,
            _ => continue,
        };
        let now = Stretch {
            from: finding.from,
            term: 0,
            standing,
            is_concluded: !finding.what.is_logged(),
        };
        for member in &finding.members {
            put(&mut lanes[*member], now, finding.until);
        }
    }
    lanes
}

/// The states of a member, according to its own lines.
fn own(evidence: &Evidence<'_>, member: usize) -> Vec<Stretch> {
    let mut lane: Vec<Stretch> = Vec::new();
    for life in &evidence.lives[member] {
        let first = life.first().at;
        // A member can be leader since before its log begins.
        let leads = evidence.leaderships.iter().any(|leadership| {
            !leadership.elected && leadership.leader == member && leadership.from <= first
        });
        let standing = match leads && !life.has_begun {
            true => Standing::Leader,
            false => Standing::Follower,
        };
        add(&mut lane, first, 0, standing, false);
        for record in life.records {
            match record.said {
                Said::Becomes(role, term) => {
                    let standing = match role {
                        Role::Follower => Standing::Follower,
                        Role::PreCandidate | Role::Candidate => Standing::Candidate,
                        Role::Leader => Standing::Leader,
                    };
                    add(&mut lane, record.at, term, standing, false);
                }
                Said::Follows { leader, term, .. }
                    if leader != evidence.writers[member].id && leader != 0 =>
                {
                    add(&mut lane, record.at, term, Standing::Follower, false);
                }
                _ => {}
            }
        }
    }
    if lane.first().is_none_or(|first| first.from > evidence.from) {
        lane.insert(0, Stretch::unknown(evidence));
    }
    lane
}

/// The states of a member without a log, according to the others.
fn of_others(evidence: &Evidence<'_>, member: usize) -> Vec<Stretch> {
    let mut lane = vec![Stretch::unknown(evidence)];
    for leadership in &evidence.leaderships {
        let standing = match leadership.leader == member {
            true => Standing::Leader,
            false => Standing::Follower,
        };
        add(&mut lane, leadership.from, leadership.term, standing, true);
    }
    lane
}

fn add(
    lane: &mut Vec<Stretch>,
    from: Timestamp,
    term: u64,
    standing: Standing,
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
        lane.push(Stretch {
            from,
            term,
            standing,
            is_concluded,
        });
    }
}

/// Overwrites a part of a lane with another state, in the term that the member has then.
fn put(lane: &mut Vec<Stretch>, now: Stretch, until: Option<Timestamp>) {
    let until_then = |then: Timestamp| lane.partition_point(|stretch| stretch.from <= then);
    let before = lane[..until_then(now.from)].last();
    let term = before.map_or(0, |before| before.term);
    let first = lane.partition_point(|stretch| stretch.from < now.from);
    let after = until.map_or(lane.len(), until_then).max(first);
    let goes_on = until.zip(lane[..after].last());
    let goes_on = goes_on.map(|(from, last)| Stretch { from, ..*last });
    lane.splice(
        first..after,
        [Stretch { term, ..now }].into_iter().chain(goes_on),
    );
}

/// All votes with their answers, in the order in which they were sent.
pub fn votes(evidence: &Evidence<'_>) -> Vec<Vote> {
    /// The ballot as the candidate has it, whose index comes first.
    type Question = (usize, Ballot);
    let lines = |by: usize| {
        evidence.writers[by]
            .records
            .iter()
            .map(move |line| (by, line))
    };
    let records = evidence.members().flat_map(lines);
    let mut answers: HashMap<Question, Vec<(Timestamp, Answer)>> = HashMap::new();
    let mut results: HashMap<Question, Vec<(Timestamp, bool)>> = HashMap::new();
    for (place, record) in records.clone() {
        match record.said {
            Said::Answers(ballot, answer) => {
                let Some(candidate) = evidence.place(ballot.peer) else {
                    continue;
                };
                let peer = evidence.writers[place].id;
                let all = answers.entry((candidate, Ballot { peer, ..ballot }));
                all.or_default().push((record.at, answer));
            }
            Said::Hears(ballot, granted) => {
                let all = results.entry((place, ballot)).or_default();
                all.push((record.at, granted));
            }
            _ => {}
        }
    }
    let mut votes = Vec::new();
    for (place, record) in records.clone() {
        let Said::Asks(ballot) = record.said else {
            continue;
        };
        let Some(to) = evidence.place(ballot.peer) else {
            continue;
        };
        let question = (place, ballot);
        let answer = take(answers.get_mut(&question), record.at);
        let is_ignored = matches!(answer, Some((_, Answer::Ignored)));
        let since = answer.map_or(record.at, |(at, _)| at);
        let result = match is_ignored {
            true => None,
            false => take(results.get_mut(&question), since),
        };
        // A member without a log does not say when the request arrived: assume halfway between request and answer.
        let halfway = result.map(|(at, _)| record.at.midpoint(at));
        let asked = Vote {
            from: place,
            to,
            term: ballot.term,
            pre: ballot.pre,
            answer: None,
            sent: record.at,
            arrived: answer.map(|(at, _)| at).or(halfway),
        };
        votes.push(asked);
        let granted = answer.map(|(_, answer)| answer == Answer::Granted);
        let granted = granted.or(result.map(|(_, granted)| granted));
        if let Some(sent) = asked.arrived.filter(|_| !is_ignored) {
            votes.push(Vote {
                from: to,
                to: place,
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
fn take<T: Copy>(all: Option<&mut Vec<(Timestamp, T)>>, from: Timestamp) -> Option<(Timestamp, T)> {
    let all = all?;
    let place = all.iter().position(|(at, _)| *at >= from - SECOND / 100)?;
    let (at, found) = all.remove(place);
    Some((at.max(from), found))
}
