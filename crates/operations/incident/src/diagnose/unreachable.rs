//! Finds members that others could not reach: those about which only the others log anything; those whose process stood
//! still; and lost connections that nothing else explains.

use crate::episodes::{Episode, LOG_REPEAT_US};
use crate::evidence::Evidence;
use crate::finding::{Finding, FindingKind};
use crate::log_event::{PeerError, Symptom};
use crate::stamp::{SECOND, Timestamp};

/// Lines that come up to this much later than a known cause, in microseconds, are still explained by it: they log the
/// last connection attempt.
const LOG_LAG_US: i64 = 12 * SECOND;

/// `found`: the findings so far. What they explain is left out. `with_minor`: whether to report what nobody notices.
pub fn find_unreachable(
    evidence: &Evidence<'_>,
    found: &[Finding],
    with_minor: bool,
) -> Vec<Finding> {
    let mut findings: Vec<Finding> = Vec::new();
    for episode in evidence.merged_episodes(|symptom| symptom == Symptom::PeerUnreachable) {
        let Some(member) = episode.subject else {
            continue;
        };
        // Nobody notices a connection that is back within a second, unless it was away before these lines begin. A new
        // member was added before it was started.
        let is_harmless = episode.end_line.is_some_and(|end| {
            if evidence.had_contact_before(member, episode.from) {
                end.at - episode.from < SECOND && !with_minor
            } else {
                evidence.processes[member]
                    .first()
                    .is_some_and(|process| process.is_first_boot())
            }
        });
        if is_harmless || is_explained(member, &episode, found) {
            continue;
        }
        let new = infer_pause(evidence, member, &episode)
            .unwrap_or_else(|| to_finding(evidence, member, &episode));
        // If the same members could not reach several others at the same time, that is one finding.
        let end = |new: &Finding| new.until.unwrap_or(Timestamp::MAX / 2);
        let same = findings.iter_mut().find(|known| {
            matches!(known.what, FindingKind::Unreachable { .. })
                && (known.what == new.what && !known.members.contains(&member))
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

/// Whether another finding explains it: about this member, or about all that could not reach it.
fn is_explained(member: usize, episode: &Episode<'_>, found: &[Finding]) -> bool {
    let happened = |to: usize, cause: &Finding| {
        // How much later the cause may seem to begin.
        let later = match cause.what {
            // A member that stops in order closes its connections before it logs that it has stopped.
            FindingKind::Stopped { .. } => LOG_LAG_US,
            FindingKind::Foreign if to == member => LOG_LAG_US,
            FindingKind::Failed { .. } => SECOND,
            FindingKind::Certificate { .. } if episode.first_error() == PeerError::Certificate => 0,
            _ if cause.what == FindingKind::LostContact || cause.what.makes_unavailable() => {
                SECOND * i64::from(to == member)
            }
            _ => return false,
        };
        cause.affects(to, episode.from - LOG_LAG_US, episode.from + later)
    };
    let has_cause = |to: &usize| found.iter().any(|cause| happened(*to, cause));
    has_cause(&member) || episode.observers.iter().all(has_cause)
}

fn to_finding(evidence: &Evidence<'_>, member: usize, episode: &Episode<'_>) -> Finding {
    let (from, why, by) = (
        episode.from,
        episode.first_error(),
        episode.observers.clone(),
    );
    // Its process has ended if connections to it broke, or nobody listened any more, and nobody has heard from it for a
    // while. Without any contact before, it may never have been there.
    let broke = why < PeerError::Refused
        || why == PeerError::Refused && evidence.had_contact_before(member, from);
    let (heard, end) = (
        evidence.first_contact_after(member, from + SECOND / 2),
        episode.end_line.map(|end| end.at),
    );
    let is_silent = heard.is_none_or(|heard| end.is_some_and(|end| heard >= end));
    let is_gone = broke && is_silent && end.unwrap_or(episode.observed_until) - from >= SECOND;
    if is_gone && evidence.process_at(member, from).is_none() {
        Finding::from_episode(FindingKind::Gone(why), vec![member], episode)
    } else {
        Finding::from_episode(FindingKind::Unreachable { by, why }, vec![member], episode)
    }
}

/// A process that answered nobody, logged nothing, and went on later has stood still. If it had run, it would have missed
/// the others, too.
fn infer_pause(evidence: &Evidence<'_>, member: usize, episode: &Episode<'_>) -> Option<Finding> {
    let records = evidence.process_at(member, episode.from)?.records;
    let (before, after) = records.split_at(records.partition_point(|line| line.at <= episode.from));
    let (before, woke) = (before.last()?, after.first()?);
    let is_silent = woke.at - episode.from > 3 * SECOND && woke.at >= episode.last_seen - SECOND;
    let until = woke
        .at
        .min(episode.end_line.map_or(episode.last_seen, |end| end.at));
    let mut finding = Finding::from_episode(FindingKind::Paused, vec![member], episode)
        .with_end(Some(until), None);
    // A connection times out after five seconds.
    finding.from = (episode.from - LOG_REPEAT_US).max(before.at);
    let is_paused =
        is_silent && episode.first_error() == PeerError::Silent && evidence.has_info_lines(member);
    is_paused.then(|| finding.with_lines([woke]))
}
