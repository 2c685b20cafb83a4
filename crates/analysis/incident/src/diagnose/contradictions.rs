//! Checks each claimed loss of a leader or of quorum against the other lines, and withdraws it if one of them
//! contradicts it. The symptoms behind a withdrawn claim are still reported.

use crate::evidence::IndexedLogs;
use crate::finding::FindingKind::{LeaderLost, Paused, QuorumLost};
use crate::finding::{Finding, LeaderChange, LineRef};
use crate::leaders::Leadership;
use crate::log_event::{LogEvent, Record};
use crate::stamp::{SECOND, Timestamp};

/// Withdraws the contradicted claims in `found`. Returns a line that contradicts one of them.
pub(crate) fn withdraw_contradicted(
    evidence: &IndexedLogs<'_>,
    found: &mut Vec<Finding>,
) -> Option<LineRef> {
    let mut contradiction = None;
    found.retain_mut(|finding| {
        // A leader notices the loss of its quorum within two election timeouts.
        let delay = 2 * evidence.election_timeout_us + SECOND;
        let mut leaderships = evidence.leaderships.iter();
        let (leadership, from, to) = match finding.leader_change {
            Some(change) if !change.graceful => {
                let leadership = leaderships.rfind(|leadership| leadership.from < change.at);
                (
                    leadership,
                    change.at - change.leaderless_us.max(0) + delay,
                    change.at,
                )
            }
            None if finding.kind == QuorumLost => {
                let (from, to) = (finding.from + delay, finding.until.unwrap_or(evidence.to));
                let leadership = leaderships.rfind(|leadership| leadership.from <= finding.from);
                (leadership.filter(|_| from < to), from, to)
            }
            _ => return true,
        };
        if let Some(line) =
            leadership.and_then(|leadership| kept_term_line(evidence, leadership, from))
        {
            (contradiction, finding.leader_change) = (Some(line.into()), None);
            return !matches!(finding.kind, QuorumLost | LeaderLost | Paused);
        }
        let mut members = evidence.member_indices();
        let commit = members.find_map(|member| commit_line(evidence, member, from, to - SECOND));
        if let (Some(_), Some(change)) = (commit, &mut finding.leader_change) {
            change.leaderless_us = LeaderChange::UNKNOWN_GAP;
        }
        contradiction = commit.map(LineRef::from).or(contradiction);
        commit.is_none() || finding.kind != QuorumLost
    });
    contradiction
}

/// Returns a line which shows that the term of `led` was still current at `at`, or had never been.
fn kept_term_line<'a>(
    evidence: &IndexedLogs<'a>,
    leadership: &Leadership<'a>,
    at: Timestamp,
) -> Option<&'a Record> {
    use LogEvent::{HigherTermSeen, LeaderChanged, RoleChanged, StepsDown};
    // An earlier term that is current afterwards shows that `led` was elected on a copy of the data.
    let next = evidence
        .leaderships
        .iter()
        .find(|it| it.from > leadership.from);
    let lower =
        next.filter(|next| (1..leadership.term).contains(&next.term) && !next.is_election_logged);
    // A member without a leader finds this one. A member that changes its leader may be reading delayed messages.
    let (leader, previous_leader, term) = (evidence.logs[leadership.leader].id, 0, leadership.term);
    let later = |member| evidence.lines_between(member, at, at + 60 * SECOND);
    let mut later = evidence.member_indices().flat_map(later);
    let followed = later.find(|line| {
        line.event
            == LeaderChanged {
                leader,
                previous_leader,
                term,
            }
    });
    // The leader goes on committing, with no change of role. A paused leader logs that change as soon as it resumes.
    let commit = commit_line(evidence, leadership.leader, at, evidence.to).filter(|commit| {
        let mut since = evidence.lines_between(
            leadership.leader,
            leadership.from + SECOND,
            commit.at + SECOND,
        );
        let is_change = |it| {
            matches!(
                it,
                RoleChanged(..) | StepsDown | LeaderChanged { .. } | HigherTermSeen { .. }
            )
        };
        let process = evidence.process_at(leadership.leader, commit.at);
        process.is_some_and(|it| it.first().at <= leadership.from)
            && !since.any(|it| is_change(it.event))
    });
    lower.map(|next| next.evidence_line).or(followed).or(commit)
}

/// Returns a line of `member` in `from..=to` which shows that the cluster committed an entry.
fn commit_line<'a>(
    evidence: &IndexedLogs<'a>,
    member: usize,
    from: Timestamp,
    to: Timestamp,
) -> Option<&'a Record> {
    // A starting process applies old entries again.
    let is_up = |at| {
        evidence
            .process_at(member, at)
            .is_some_and(|it| !it.is_starting_at(at))
    };
    let mut lines = evidence.lines_between(member, from, to);
    lines.find(|line| {
        matches!(line.event, LogEvent::EntryApplied | LogEvent::Ready) && is_up(line.at)
    })
}
