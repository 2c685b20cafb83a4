//! Tells slow disks from slow processors and from slow requests.

use crate::evidence::Evidence;
use crate::finding::{Finding, What};
use crate::said::{Record, Said, Slow, Topic};
use crate::stamp::SECOND;
use crate::witness::{Testimony, began};

/// `trifles`: whether to report what does no harm.
pub fn find(evidence: &Evidence<'_>, trifles: bool) -> Vec<Finding> {
    let all = [Topic::Slow, Topic::SlowReads].map(|topic| evidence.about(topic));
    let found = |one| finding(evidence, one, trifles);
    all.into_iter().flatten().filter_map(found).collect()
}

fn finding(evidence: &Evidence<'_>, one: &Testimony<'_>, trifles: bool) -> Option<Finding> {
    let of = |kind: Slow| {
        let lines = one.lines.iter().copied();
        lines.filter(move |line| matches!(line.said, Said::Slow(slow, _) if slow == kind))
    };
    let took = |line: &Record| line.at - began(line);
    let kinds = [Slow::Sync, Slow::Heartbeat, Slow::Write, Slow::Read];
    let worst = kinds.map(|kind| of(kind).max_by_key(|line| took(line)));
    let [sync, late, write, read] = worst.map(|line| line.map_or(0, took));
    let from = one.lines.iter().map(|line| began(line)).min()?;
    // A late heartbeat has a line for each member that had to wait.
    let first = of(Slow::Heartbeat).next().map_or(0, |line| line.at);
    let is_once = of(Slow::Heartbeat).all(|line| line.at - first < SECOND / 20);
    // Etcd logs every write to the disk that takes longer than a second.
    let is_long = late > SECOND + SECOND / 5;
    let (sure, times) = (sync > 0, one.lines.len() as u32);
    let longest = [sync, late, write, read]
        .into_iter()
        .find(|us| *us > 0)
        .unwrap_or(0);
    let (what, matters) = match () {
        () if sure => (What::SlowDisk { longest, sure }, true),
        () if is_long && is_once => (What::Paused, true),
        () if is_long || of(Slow::Tick).count() > 0 => (What::Starved { longest: late }, true),
        // A heartbeat that comes a little late does no harm.
        () if late > 0 => (
            What::SlowDisk { longest, sure },
            late * 10 >= evidence.election * 3,
        ),
        // Nor does a slow read now and then. And requests that wait for a leader are slow as well.
        () => {
            let waits = evidence.was_leaderless(one.by[0], from - SECOND, one.last);
            let matters = if read > 0 { times >= 20 } else { !waits };
            (What::SlowRequests { longest, times }, matters)
        }
    };
    let finding = Finding::new(what, one.by.clone(), from).until(one.last);
    let lines = [Some(one.lines[0])].into_iter().chain(worst).flatten();
    (matters || trifles).then(|| finding.because(lines))
}
