//! Derives findings (detected problems) from the parsed logs. Each submodule detects one kind of problem; this module
//! combines their results so that each problem is reported once.
//!
//! A finding never names a cause that the logs don't support. If the cause is unknown, the finding only says which
//! members lost contact and when, and [`super::sentences`] suggests where to look next.

mod contradictions;
mod explicit;
mod leader_changes;
mod partitions;
mod process_exits;
mod quorum_loss;
mod slow_operations;
mod unreachable;

use super::episodes::Episode;
use super::evidence::IndexedLogs;
use super::finding::{Finding, FindingKind, LeaderChange, LineRef};
use super::log_event::{LogEvent, PeerError, Symptom};
use super::processes::ProcessLog;
use super::stamp::SECOND;
use partitions::{find_partitions, infer_from_ignored_votes};
use quorum_base::SharedSort;
use quorum_loss::{find_quorum_losses, infer_leaderless};

/// Returns all findings, most severe first, and a line that contradicts an outage which other lines suggest.
pub(crate) fn collect_findings(evidence: &IndexedLogs<'_>) -> (Vec<Finding>, Option<LineRef>) {
    type InferenceRule = fn(&IndexedLogs<'_>, &[Finding], &Episode<'_>) -> Option<Finding>;
    let apply = |rule: InferenceRule, symptom: Symptom, found: &[Finding]| -> Vec<Finding> {
        let episodes = evidence.merged_episodes(|other| other == symptom);
        let infer = |episode| rule(evidence, found, &episode);
        episodes.into_iter().filter_map(infer).collect()
    };
    let mut found = process_exits::find_exits(evidence);
    found.extend(find_partitions(evidence, &found));
    found.extend(slow_operations::find_slowdowns(evidence));
    found.extend(explicit::find_logged(evidence));
    found.extend(unreachable::find_unreachable(evidence, &found));
    leader_changes::attach_causes(evidence, &mut found);
    found.extend(apply(
        infer_from_ignored_votes,
        Symptom::VoteRequestIgnored,
        &found,
    ));
    found.extend(find_quorum_losses(evidence, &found));
    let contradiction = contradictions::withdraw_contradicted(evidence, &mut found);
    found.extend(apply(infer_leaderless, Symptom::Leaderless, &found));
    let (known, election) = (found.clone(), evidence.election_timeout_us);
    found.retain(|f| !known.iter().any(|cause| is_cause_of(cause, f, election)));
    found.extend(find_starts(evidence, &found));
    found.extend(explicit::find_forced_new_clusters(evidence));
    found.shared_sort_by_key(Finding::severity_sort_key);
    (found, contradiction)
}

/// Returns whether `finding` is merely a consequence of `cause`. `election` is the election timeout, in microseconds.
fn is_cause_of(cause: &Finding, finding: &Finding, election: i64) -> bool {
    let (from, until) = (finding.from, finding.until.unwrap_or(finding.from));
    let is_same = || cause.members.iter().any(|m| finding.members.contains(m));
    let holds_up = cause.kind.is_member_outage() || cause.kind.is_slow_member();
    match finding.kind {
        FindingKind::LostContact => {
            holds_up && cause.overlaps(from - election, until + SECOND) && is_same()
        }
        // Every request waits for the leader's disk, or for a new leader to be elected.
        FindingKind::SlowRequests { .. } if finding.snapshot_catch_up.is_none() => {
            let (from, until) = (from - 5 * SECOND, from + 5 * SECOND);
            let is_alone = cause.kind == FindingKind::LeaderLost && cause.leader_change.is_none();
            let spans_change = |change: LeaderChange| cause.from <= until && change.at >= from;
            (holds_up || is_alone) && cause.overlaps(from, until)
                || cause.leader_change.is_some_and(spans_change)
        }
        _ => false,
    }
}

/// Returns findings for the members whose logs begin with etcd's startup. A majority starting together is reported as
/// one cluster start, whose first election is normal. Other starts are reported as restarts with an unknown cause.
fn find_starts(evidence: &IndexedLogs<'_>, found: &[Finding]) -> Vec<Finding> {
    let mut boot = Finding::new(FindingKind::ClusterStarted, Vec::new(), evidence.from);
    let mut starts: Vec<Finding> = Vec::new();
    for (member, processes) in evidence.processes.iter().enumerate() {
        let is_plain_start =
            |it: &&ProcessLog<'_>| it.has_start && it.force_new_cluster_line().is_none();
        let Some(process) = processes.first().filter(is_plain_start) else {
            continue;
        };
        let (at, near) = (process.first().at, 30 * SECOND);
        let restart = Finding::new(FindingKind::Exited(PeerError::Other), vec![member], at);
        let restart = restart.with_until(at).with_lines([process.first()]);
        let is_added = |f: &Finding| f.kind == FindingKind::Added && f.members == [member];
        if at - evidence.from < 2 * near && !found.iter().any(is_added) {
            boot.merge(restart.clone());
        }
        let had_data = process.find(|event| matches!(event, LogEvent::RaftStarted { index: 1.. }));
        let is_known = |f: &Finding| {
            f.kind.is_member_outage() && f.affects_during(member, at - near, at + near)
        };
        if had_data.is_some() && !found.iter().any(is_known) {
            starts.push(restart);
        }
    }
    if (1..2 * boot.members.len()).contains(&evidence.max_voters()) {
        let first = evidence
            .leaderships
            .first()
            .filter(|leadership| leadership.is_election_logged);
        boot.leader_change = first.map(|first| LeaderChange {
            old_leader: first.leader,
            new_leader: Some(first.leader),
            at: first.from,
            leaderless_us: 0,
            graceful: true,
        });
        starts.retain(|restart| !boot.members.contains(&restart.members[0]));
        starts.push(boot);
    }
    starts
}
