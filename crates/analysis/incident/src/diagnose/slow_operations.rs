//! Classifies slow operations as a slow disk, CPU starvation, a paused process or slow requests.

use crate::episodes::{Episode, operation_start};
use crate::evidence::IndexedLogs;
use crate::finding::{Finding, FindingKind};
use crate::log_event::{LogEvent, Record, SlowOp, Symptom};
use crate::stamp::SECOND;

/// Returns a finding for each period in which a member logged slow operations, unless they are harmless.
pub(crate) fn find_slowdowns(evidence: &IndexedLogs<'_>) -> Vec<Finding> {
    let episodes = [Symptom::Slow, Symptom::SlowReads].map(|symptom| evidence.episodes_of(symptom));
    let found = |episode| to_finding(evidence, episode);
    episodes.into_iter().flatten().filter_map(found).collect()
}

fn to_finding(evidence: &IndexedLogs<'_>, episode: &Episode<'_>) -> Option<Finding> {
    let of = |kind: SlowOp| {
        let lines = episode.lines.iter().copied();
        lines.filter(move |line| matches!(line.event, LogEvent::Slow(slow, _) if slow == kind))
    };
    let duration_of = |line: &Record| line.at - operation_start(line);
    let kinds = [SlowOp::Sync, SlowOp::Heartbeat, SlowOp::Write, SlowOp::Read];
    let worst = kinds.map(|kind| of(kind).max_by_key(|line| duration_of(line)));
    let [sync, late, write, read] = worst.map(|line| line.map_or(0, duration_of));
    let starts = episode.lines.iter().map(|line| operation_start(line));
    let from = starts.min()?;
    // One late heartbeat is logged once per follower.
    let first = of(SlowOp::Heartbeat).next().map_or(0, |line| line.at);
    let is_once = of(SlowOp::Heartbeat).all(|line| line.at - first < SECOND / 20);
    // etcd logs every fsync that takes longer than a second.
    let is_long = late > SECOND + SECOND / 5;
    let (measured, count) = (sync > 0, episode.lines.len() as u32);
    let longest = [sync, late, write, read].into_iter().find(|us| *us > 0);
    let (longest_us, missed_tick) = (longest.unwrap_or(0), of(SlowOp::Tick).count() > 0);
    let (kind, is_significant) = match () {
        () if measured => (
            FindingKind::SlowDisk {
                longest_us,
                measured,
            },
            true,
        ),
        () if is_long && is_once => (FindingKind::Paused, true),
        () if late == 0 && missed_tick => (FindingKind::CpuStarved { longest_us: 0 }, true),
        () if late > 0 => {
            // A slightly late heartbeat is harmless.
            let is_significant = late * 10 >= evidence.election_timeout_us * 3;
            (
                FindingKind::SlowDisk {
                    longest_us,
                    measured,
                },
                is_significant,
            )
        }
        // An occasional slow read is harmless, and slow requests are expected while there is no leader.
        () => {
            let member = episode.observers[0];
            let waits = evidence.was_leaderless(member, from - SECOND, episode.last_seen);
            let is_significant = !waits && (read == 0 || count >= 3 || read >= SECOND);
            (
                FindingKind::SlowRequests { longest_us, count },
                is_significant,
            )
        }
    };
    let finding = Finding::new(kind, episode.observers.clone(), from).with_until(episode.last_seen);
    let lines = [Some(episode.lines[0])].into_iter().chain(worst).flatten();
    is_significant.then(|| finding.with_lines(lines))
}
