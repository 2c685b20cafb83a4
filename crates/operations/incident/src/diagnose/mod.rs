//! Draws the conclusions from what the members are witnesses of. Each file looks for one kind of event; here they are
//! combined, so that each event is reported once.
//!
//! No cause is named that the lines do not support. If there is none, the finding says who lost whom and when, and
//! [`super::sentences`] says where to look next.

mod explicit;
mod latency;
mod leader_changes;
mod partitions;
mod process_exits;
mod quorum_loss;
mod unreachable;

use super::episodes::Episode;
use super::evidence::Evidence;
use super::finding::{Finding, FindingKind, LeaderChange};
use super::log_event::{LogEvent, PeerError, Symptom};
use super::stamp::SECOND;
use quorum_base::SharedSort;

/// Returns all findings, the worst first.
pub fn collect_findings(evidence: &Evidence<'_>) -> Vec<Finding> {
    type InferenceRule = fn(&Evidence<'_>, &[Finding], &Episode<'_>) -> Option<Finding>;
    let apply = |rule: InferenceRule, symptom: Symptom, found: &[Finding]| -> Vec<Finding> {
        let episodes = evidence.merged_episodes(|item| item == symptom).into_iter();
        episodes
            .filter_map(|item| rule(evidence, found, &item))
            .collect()
    };
    let mut found = process_exits::find_exits(evidence);
    found.extend(partitions::find_partitions(evidence, &found));
    found.extend(latency::find_slowdowns(evidence, false));
    found.extend(explicit::find_logged(evidence));
    found.extend(unreachable::find_unreachable(evidence, &found, false));
    leader_changes::attach_causes(evidence, &mut found);
    found.extend(apply(
        partitions::infer_from_ignored_votes,
        Symptom::Ignored,
        &found,
    ));
    found.extend(quorum_loss::find_quorum_losses(evidence, &found));
    found.extend(apply(
        quorum_loss::infer_leaderless,
        Symptom::Leaderless,
        &found,
    ));
    let known = found.clone();
    found.retain(|item| {
        !known
            .iter()
            .any(|other| is_cause_of(other, item, evidence.election_us))
    });
    // Trifles are told if there is nothing else: somebody may ask about just them.
    if found.is_empty() {
        found.extend(latency::find_slowdowns(evidence, true));
        found.extend(unreachable::find_unreachable(evidence, &[], true));
    }
    found.extend(find_starts(evidence, &found));
    found.shared_sort_by_key(Finding::rank);
    found
}

/// Whether a finding only follows from another one.
fn is_cause_of(cause: &Finding, finding: &Finding, election: i64) -> bool {
    let (from, until) = (finding.from, finding.until.unwrap_or(finding.from));
    let is_same = || {
        cause
            .members
            .iter()
            .any(|member| finding.members.contains(member))
    };
    let holds_up = cause.what.makes_unavailable() || cause.what.is_slow();
    match finding.what {
        // The others log when it was removed, and the member itself when it stopped because of that.
        FindingKind::Removed => {
            cause.what == FindingKind::Removed
                && (1..60 * SECOND).contains(&(from - cause.from))
                && is_same()
        }
        FindingKind::LostContact => {
            holds_up && cause.overlaps(from - election, until + SECOND) && is_same()
        }
        // Every request waits for the disk of the leader, and for a new one.
        FindingKind::SlowRequests { .. } => {
            let (from, until) = (from - 5 * SECOND, from + 5 * SECOND);
            let is_alone = cause.what == FindingKind::LeaderLost && cause.change.is_none();
            (holds_up || is_alone) && cause.overlaps(from, until)
                || cause
                    .change
                    .is_some_and(|change| cause.from <= until && change.at >= from)
        }
        _ => false,
    }
}

/// Logs that begin with the start of a process. If a majority starts, the cluster does, and that a leader is elected then is
/// no problem. Otherwise a member was started again, and the log of the process before would tell why.
fn find_starts(evidence: &Evidence<'_>, found: &[Finding]) -> Vec<Finding> {
    let mut boot = Finding::new(FindingKind::Began, Vec::new(), evidence.from);
    let mut starts: Vec<Finding> = Vec::new();
    for (member, processes) in evidence.processes.iter().enumerate() {
        let Some(process) = processes.first().filter(|process| process.has_start) else {
            continue;
        };
        let (at, near) = (process.first().at, 30 * SECOND);
        let restart = Finding::new(FindingKind::Gone(PeerError::Other), vec![member], at);
        let restart = restart.until(at).with_lines([process.first()]);
        let is_added =
            |other: &Finding| other.what == FindingKind::Added && other.members == [member];
        if at - evidence.from < 2 * near && !found.iter().any(is_added) {
            boot.merge(restart.clone());
        }
        let had_data = process.find(|event| matches!(event, LogEvent::Restarts { index: 1.. }));
        let is_known = |end: &Finding| {
            end.what.makes_unavailable() && end.affects(member, at - near, at + near)
        };
        starts.extend(
            had_data
                .filter(|_| !found.iter().any(is_known))
                .and(Some(restart)),
        );
    }
    if (1..2 * boot.members.len()).contains(&evidence.max_voters()) {
        let first = evidence
            .leaderships
            .first()
            .filter(|first| first.was_elected);
        boot.change = first.map(|first| LeaderChange {
            before: first.leader,
            next: Some(first.leader),
            at: first.from,
            without: 0,
            in_order: true,
        });
        starts.retain(|restart| !boot.members.contains(&restart.members[0]));
        starts.push(boot);
    }
    starts
}
