//! Findings that the logs state directly: alarms, TLS errors, cluster ID mismatches, clock drift, stalled requests,
//! defragmentation, membership changes and `--force-new-cluster`.

use crate::episodes::Episode;
use crate::evidence::IndexedLogs;
use crate::finding::{Finding, FindingKind, SnapshotCatchUp};
use crate::log_event::{LogEvent, Record, Symptom};
use crate::stamp::SECOND;

pub(crate) fn find_logged(evidence: &IndexedLogs<'_>) -> Vec<Finding> {
    use Symptom::{PeerUnreachable, Slow, SlowReads};
    let is_explicit = |symptom| !matches!(symptom, PeerUnreachable | Slow | SlowReads);
    let episodes = evidence.merged_episodes(is_explicit).into_iter();
    let findings = episodes.filter_map(|episode| to_finding(evidence, &episode));
    let mut found: Vec<Finding> = findings.collect();
    found.extend(find_id_or_clock_mismatch(
        evidence,
        Symptom::ClusterIdMismatch,
    ));
    found.extend(find_id_or_clock_mismatch(evidence, Symptom::ClockAhead));
    found
}

/// Returns a finding for each start with `--force-new-cluster`: see [`FindingKind::ClusterStarted`].
pub(crate) fn find_forced_new_clusters(evidence: &IndexedLogs<'_>) -> Vec<Finding> {
    let mut found = Vec::new();
    for (member, processes) in evidence.processes.iter().enumerate() {
        for process in processes {
            let Some(line) = process.force_new_cluster_line() else {
                continue;
            };
            let mut finding = Finding::new(FindingKind::ClusterStarted, vec![member], line.at);
            finding.lines.push(line.into());
            // The process also replays older removals, but those members weren't voters just before.
            let voters = evidence.voters_at(process.first().at - 1);
            let end = process.ready_at().unwrap_or(process.last().at);
            for line in evidence.lines_between(member, line.at, end) {
                let (peer, _) = peer_and_duration(line);
                if line.event == LogEvent::from_symptom(Symptom::MemberRemoved, peer, 0)
                    && voters.is_none_or(|voters| voters.contains(&peer))
                {
                    finding.members.extend(evidence.member_index(peer));
                    finding.lines.push(line.into());
                }
            }
            found.push(finding.with_until(line.at));
        }
    }
    found
}

/// Returns the peer ID and the duration (in microseconds) that a logged warning mentions. Each is 0 if absent.
fn peer_and_duration(line: &Record) -> (u64, i64) {
    match line.event {
        LogEvent::SymptomReported {
            peer, duration_us, ..
        } => (peer, duration_us),
        _ => (0, 0),
    }
}

fn to_finding(evidence: &IndexedLogs<'_>, episode: &Episode<'_>) -> Option<Finding> {
    use LogEvent::{EntryApplied, Ready, SnapshotReceiveStarted, SnapshotReceived};
    let (id, duration) = peer_and_duration(episode.lines[0]);
    let (by, last) = (episode.observers[0], episode.last_seen);
    let ended = episode.recovery_line.map(|end| end.at);
    let peers = episode.lines.iter().map(|line| peer_and_duration(line).0);
    let is_named = |member: &usize| peers.clone().any(|id| id == evidence.logs[*member].id);
    let named = || evidence.member_indices().filter(is_named);
    let new = |kind, members| Finding::from_episode(kind, members, episode);
    Some(match episode.symptom {
        Symptom::NoSpace => {
            let member = evidence.member_index(id).unwrap_or(by);
            let full = new(FindingKind::NoSpace, vec![member]);
            // etcd repeats the quota error for as long as clients write. Since 3.6, it doesn't log alarms.
            let has_stopped = named().count() == 0 && evidence.to - last > 60 * SECOND;
            // k3s and RKE2 disarm alarms when they start.
            let mut processes = evidence.processes.iter().flatten();
            let has_restarted = processes.any(|it| it.has_start && it.first().at > last);
            if ended.is_none() && (has_stopped || has_restarted) {
                full.with_end(Some(evidence.to), Some(last))
            } else {
                full.with_end(ended, None)
            }
        }
        // etcd names no member if it can't tell whose data is corrupt.
        Symptom::Corrupt => new(FindingKind::Corrupt, named().collect()).with_end(ended, None),
        Symptom::TlsRejected { host, error: why } => {
            let text = |id| evidence.metadata.texts.get(id).to_owned();
            let (address, error) = (text(host), text(why));
            let kind = FindingKind::TlsRejected { address, error };
            new(kind, episode.observers.clone()).with_end(Some(last), None)
        }
        Symptom::RequestTimeouts => {
            let (longest_us, count) = (0, episode.lines.len() as u32);
            let mut finding = new(FindingKind::SlowRequests { longest_us, count }, vec![by]);
            let start = evidence.process_at(by, last).map(|it| it.first().at);
            let mut earlier = evidence.lines_between(by, start.unwrap_or(last), last);
            let is_step = |it| {
                matches!(
                    it,
                    SnapshotReceiveStarted { .. } | SnapshotReceived { .. } | Ready
                )
            };
            let transfer = earlier.rfind(|line| is_step(line.event) || line.event == EntryApplied);
            if let Some(SnapshotReceiveStarted { peer }) = transfer.map(|line| line.event) {
                let (from, entries) = (evidence.member_index(peer), 0);
                finding.snapshot_catch_up = Some(SnapshotCatchUp { from, entries });
                finding = finding.with_lines(transfer);
            }
            finding
        }
        // A shorter defragmentation goes unnoticed.
        Symptom::Defragmented if duration > SECOND / 2 => {
            let finding = Finding::new(
                FindingKind::Defragmented { duration },
                vec![by],
                last - duration,
            );
            finding.with_until(last).with_lines([episode.lines[0]])
        }
        Symptom::MemberAdded => {
            new(FindingKind::Added, vec![episode.subject_member?]).with_end(None, None)
        }
        Symptom::MemberRemoved => {
            new(FindingKind::Removed, vec![episode.subject_member?]).with_end(None, None)
        }
        _ => return None,
    })
}

/// Returns findings for cluster ID mismatches or clock drift, as selected by `symptom`. A warning shows only that two
/// members disagree, not which is wrong, so the finding blames the member that conflicts with more peers. In a tie, the
/// finding names both, starting with the member that logged the warning.
fn find_id_or_clock_mismatch(evidence: &IndexedLogs<'_>, symptom: Symptom) -> Vec<Finding> {
    let episodes = || evidence.episodes_of(symptom);
    let reports = |by, of| {
        episodes().any(|episode| (episode.observers[0], episode.subject_member) == (by, Some(of)))
    };
    let conflicts = |member: usize| {
        let differs = |other: &usize| reports(member, *other) || reports(*other, member);
        evidence.member_indices().filter(differs).count()
    };
    let mut found: Vec<Finding> = Vec::new();
    for episode in episodes() {
        let (observer, ahead) = (episode.observers[0], peer_and_duration(episode.lines[0]).1);
        let (members, by) = match episode.subject_member {
            // The caller may be any process, so the line is no reason to blame a member.
            None => continue,
            Some(peer) if conflicts(peer) > conflicts(observer) => (vec![peer], -ahead),
            Some(peer) if conflicts(peer) == conflicts(observer) => (vec![observer, peer], ahead),
            Some(_) => (vec![observer], ahead),
        };
        let is_same = |known: &&mut Finding| members.iter().all(|m| known.members.contains(m));
        let same = found.iter_mut().find(is_same);
        let new = |kind| Finding::from_episode(kind, members, episode);
        match (same, symptom) {
            (Some(known), _) => known.lines.push(episode.lines[0].into()),
            (None, Symptom::ClusterIdMismatch) => found.push(new(FindingKind::ClusterIdMismatch)),
            (None, _) => found.push(new(FindingKind::ClockSkew { by }).with_end(None, None)),
        }
    }
    found
}
