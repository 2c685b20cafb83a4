//! Tells slow disks from slow processors and from slow requests.

use crate::episodes::{Episode, operation_start};
use crate::evidence::Evidence;
use crate::finding::{Finding, FindingKind};
use crate::log_event::{LogEvent, Record, SlowOp, Symptom};
use crate::stamp::SECOND;

/// `with_minor`: whether to report what does no harm.
pub fn find_slowdowns(evidence: &Evidence<'_>, with_minor: bool) -> Vec<Finding> {
    let episodes = [Symptom::Slow, Symptom::SlowReads].map(|symptom| evidence.episodes(symptom));
    let found = |episode| to_finding(evidence, episode, with_minor);
    episodes.into_iter().flatten().filter_map(found).collect()
}

fn to_finding(evidence: &Evidence<'_>, episode: &Episode<'_>, with_minor: bool) -> Option<Finding> {
    let of = |kind: SlowOp| {
        let lines = episode.lines.iter().copied();
        lines.filter(move |line| matches!(line.event, LogEvent::Slow(slow, _) if slow == kind))
    };
    let took = |line: &Record| line.at - operation_start(line);
    let kinds = [SlowOp::Sync, SlowOp::Heartbeat, SlowOp::Write, SlowOp::Read];
    let worst = kinds.map(|kind| of(kind).max_by_key(|line| took(line)));
    let [sync, late, write, read] = worst.map(|line| line.map_or(0, took));
    let from = episode
        .lines
        .iter()
        .map(|line| operation_start(line))
        .min()?;
    // A late heartbeat has a line for each member that had to wait.
    let first = of(SlowOp::Heartbeat).next().map_or(0, |line| line.at);
    let is_once = of(SlowOp::Heartbeat).all(|line| line.at - first < SECOND / 20);
    // Etcd logs every write to the disk that takes longer than a second.
    let is_long = late > SECOND + SECOND / 5;
    let (sure, times) = (sync > 0, episode.lines.len() as u32);
    let longest = [sync, late, write, read]
        .into_iter()
        .find(|us| *us > 0)
        .unwrap_or(0);
    let (kind, matters) = match () {
        () if sure => (FindingKind::SlowDisk { longest, sure }, true),
        () if is_long && is_once => (FindingKind::Paused, true),
        () if is_long || of(SlowOp::Tick).count() > 0 => {
            (FindingKind::Starved { longest: late }, true)
        }
        // A heartbeat that comes a little late does no harm.
        () if late > 0 => (
            FindingKind::SlowDisk { longest, sure },
            late * 10 >= evidence.election_us * 3,
        ),
        // Nor does a slow read now and then. And requests that wait for a leader are slow as well.
        () => {
            let waits =
                evidence.was_leaderless(episode.observers[0], from - SECOND, episode.last_seen);
            let matters = if read > 0 { times >= 20 } else { !waits };
            (FindingKind::SlowRequests { longest, times }, matters)
        }
    };
    let finding = Finding::new(kind, episode.observers.clone(), from).until(episode.last_seen);
    let lines = [Some(episode.lines[0])].into_iter().chain(worst).flatten();
    (matters || with_minor).then(|| finding.with_lines(lines))
}
