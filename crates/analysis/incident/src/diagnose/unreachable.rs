//! Detects unreachable members from the connection errors in their peers' logs. Each case is reported as a process
//! exit, as a paused process, or as an unexplained loss of connection.

use crate::episodes::{Episode, LOG_REPEAT_US, peer_error};
use crate::evidence::IndexedLogs;
use crate::finding::{Finding, FindingKind};
use crate::leaders::Leadership;
use crate::log_event::{LogEvent, PeerError, Symptom};
use crate::stamp::{SECOND, Timestamp};

/// The longest time that etcd may take to log a connection error after its cause, such as a crash. The error is logged
/// only after the last connection attempt.
const MAX_ERROR_LOG_DELAY_US: i64 = 12 * SECOND;

/// Returns findings for the connection failures that no finding in `found` explains.
pub(crate) fn find_unreachable(evidence: &IndexedLogs<'_>, found: &[Finding]) -> Vec<Finding> {
    let mut findings: Vec<Finding> = Vec::new();
    for episode in evidence.merged_episodes(|symptom| symptom == Symptom::PeerUnreachable) {
        let Some(member) = episode.subject_member else {
            continue;
        };
        // A reconnection within a second is harmless, unless the outage may have begun before the logs do. A new member
        // is unreachable between being added and being started.
        let is_harmless = episode.recovery_line.is_some_and(|end| {
            if evidence.was_heard_before(member, episode.from) {
                return end.at - episode.from < SECOND;
            }
            matches!(&evidence.processes[member][..], [first, ..] if first.is_first_boot())
        });
        if is_harmless || is_explained(evidence, member, &episode, found) {
            continue;
        }
        let new = infer_pause(evidence, member, &episode)
            .unwrap_or_else(|| to_finding(evidence, member, &episode));
        // If the same observers lost several members at the same time, report one finding.
        let end = |new: &Finding| new.until.unwrap_or(Timestamp::MAX / 2);
        let same = findings.iter_mut().find(|known| {
            matches!(known.kind, FindingKind::Unreachable { .. })
                && (known.kind == new.kind && !known.members.contains(&member))
                && (new.from - known.from).max((end(known) - end(&new)).abs()) < LOG_REPEAT_US
        });
        match same {
            Some(same) => {
                same.until = same.until.max(new.until);
                same.until_earliest = same.until_earliest.min(new.until_earliest);
                same.merge(new);
            }
            None => findings.push(new),
        }
    }
    findings
}

/// Returns whether the findings in `found` explain why peers couldn't reach `member` during `episode`. That requires a
/// known problem at that time, either on `member` or on every peer that logged the failure.
fn is_explained(
    evidence: &IndexedLogs<'_>,
    member: usize,
    episode: &Episode<'_>,
    found: &[Finding],
) -> bool {
    let happened = |to: usize, cause: &Finding| {
        // The most by which the cause may appear to start after the connection failure.
        let later = match cause.kind {
            // A graceful shutdown closes connections before it ends, but explains no failure before its signal.
            FindingKind::Stopped { .. } => {
                let process = evidence.process_at(to, cause.from);
                let signal = process.and_then(|process| {
                    process.find(|event| matches!(event, LogEvent::ShutdownSignal(_)))
                });
                let unlogged = MAX_ERROR_LOG_DELAY_US * i64::from(to == member);
                SECOND + signal.map_or(unlogged, |signal| cause.from - signal.at)
            }
            FindingKind::ClusterIdMismatch if to == member => MAX_ERROR_LOG_DELAY_US,
            FindingKind::Failed { .. } => SECOND,
            FindingKind::TlsRejected { .. } if episode.first_error() == PeerError::Certificate => 0,
            // A refused connection is the peer's doing, whatever happened to the observer's contact with the leader.
            FindingKind::LostContact if episode.first_error() == PeerError::Refused => {
                return false;
            }
            _ if cause.kind == FindingKind::LostContact || cause.kind.is_member_outage() => {
                SECOND * i64::from(to == member)
            }
            _ => return false,
        };
        cause.affects_during(
            to,
            episode.from - MAX_ERROR_LOG_DELAY_US,
            episode.from + later,
        )
    };
    let has_cause = |to: &usize| found.iter().any(|cause| happened(*to, cause));
    has_cause(&member) || episode.observers.iter().all(has_cause)
}

fn to_finding(evidence: &IndexedLogs<'_>, member: usize, episode: &Episode<'_>) -> Finding {
    let (from, error) = (episode.from, episode.first_error());
    // The process has exited if its connections broke, and it then stayed silent for a while. A proxy or firewall can
    // break a connection too, so a single observer needs a second sign.
    let was_refused = episode
        .lines
        .iter()
        .any(|line| peer_error(line) == PeerError::Refused);
    let is_deposed = |leadership: &Leadership<'_>| {
        leadership.leader == member
            && leadership
                .last_contact
                .is_some_and(|at| (at - from).abs() < LOG_REPEAT_US)
    };
    let is_confirmed =
        was_refused || episode.observers.len() > 1 || evidence.leaderships.iter().any(is_deposed);
    let is_connection_broken = error < PeerError::Refused && is_confirmed;
    let next_contact = evidence.first_heard_after(member, from + SECOND / 2);
    let end = episode.recovery_line.map(|end| end.at);
    let is_silent =
        next_contact.is_none_or(|next_contact| end.is_some_and(|end| next_contact >= end));
    let is_gone =
        is_connection_broken && is_silent && end.unwrap_or(episode.observed_until) - from >= SECOND;
    if is_gone && evidence.process_at(member, from).is_none() {
        return Finding::from_episode(FindingKind::Exited(error), vec![member], episode);
    }
    let observers = episode.observers.clone();
    Finding::from_episode(
        FindingKind::Unreachable {
            by: observers,
            error,
        },
        vec![member],
        episode,
    )
}

/// Infers that `member`'s process was paused: it neither responded nor logged anything, and later continued. A running
/// process would have logged connection errors of its own.
fn infer_pause(
    evidence: &IndexedLogs<'_>,
    member: usize,
    episode: &Episode<'_>,
) -> Option<Finding> {
    let process = evidence.process_at(member, episode.from)?;
    let records = process.records;
    let (before, after) = records.split_at(records.partition_point(|line| line.at <= episode.from));
    let (before, resume_line) = (before.last()?, after.first()?);
    let is_silent =
        resume_line.at - episode.from > 3 * SECOND && resume_line.at >= episode.last_seen - SECOND;
    let end = episode
        .recovery_line
        .map_or(resume_line.at, |end| end.at.min(resume_line.at));
    let earliest = episode
        .recovery_line
        .is_none()
        .then_some(episode.last_seen.min(end));
    let mut finding = Finding::from_episode(FindingKind::Paused, vec![member], episode)
        .with_end(Some(end), earliest);
    // A connection times out after five seconds.
    finding.from = (episode.from - LOG_REPEAT_US).max(before.at);
    let timed_out = episode.first_error() == PeerError::Timeout;
    let has_resumed = process.runs_until(resume_line.at) && evidence.has_info_lines(member);
    (is_silent && timed_out && has_resumed).then(|| finding.with_lines([resume_line]))
}
