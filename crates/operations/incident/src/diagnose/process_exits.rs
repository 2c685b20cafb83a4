//! Finds processes that ended: stopped, failed or killed. The witnesses are the process itself, the service manager and
//! the kernel, the next process, and the other members, whose connections broke.

use crate::episodes::{SHUTDOWN_GRACE_US, peer_error};
use crate::evidence::Evidence;
use crate::fatal_errors::diagnose_error;
use crate::finding::{Finding, FindingKind, SnapshotCatchUp};
use crate::log_event::{LogEvent, PeerError, Record, Symptom};
use crate::log_format::Level;
use crate::processes::ProcessLog;
use crate::stamp::SECOND;
use quorum_base::SharedSort;

pub fn find_exits(evidence: &Evidence<'_>) -> Vec<Finding> {
    let mut found: Vec<Finding> = Vec::new();
    for (member, processes) in evidence.processes.iter().enumerate() {
        for (index, process) in processes.iter().enumerate() {
            let (last, next) = (process.last(), processes.get(index + 1));
            let back = next.map(ProcessLog::first);
            let logged = exit_reason_line(evidence, process, next.is_some()).map(|line| {
                let mut finding =
                    Finding::new(classify_exit(evidence, line), vec![member], last.at);
                // Nobody writes down when a machine goes down.
                if let (LogEvent::Rebooted(_), Some(back)) = (line.event, back) {
                    finding.from_latest = back.at;
                }
                finding.with_lines([line, last])
            });
            let Some(mut finding) = logged.or_else(|| infer_kill(evidence, member, last, back))
            else {
                continue;
            };
            finding.until = back.map(|back| back.at);
            finding.caught_up = next.and_then(|next| snapshot_catch_up(evidence, next));
            // A process that fails in the same way as the one before it was restarted in vain.
            if let Some(last) = found.last_mut().filter(|_| process.ready_at().is_none())
                && let FindingKind::Failed { words: again, .. } = &finding.what
                && let FindingKind::Failed { words, times } = &mut last.what
                && (words == again && last.members == [member])
            {
                *times += 1;
                (last.until, last.caught_up) = (finding.until, finding.caught_up);
                continue;
            }
            found.push(finding);
        }
    }
    merge_simultaneous_kills(found)
}

/// The line that says why a process ended, if its log has one.
fn exit_reason_line<'a>(
    evidence: &Evidence<'_>,
    process: &ProcessLog<'a>,
    has_next: bool,
) -> Option<&'a Record> {
    let logged = process.find(|event| event == LogEvent::IsRemoved);
    let logged = logged.or(process.find(|event| matches!(event, LogEvent::Fails(_))));
    let logged = logged.or(process.find(|event| matches!(event, LogEvent::ToldToStop(_))));
    let (last, mut lines) = (process.last(), process.records.iter().rev());
    let is_start = process.ready_at().is_none();
    let Some(end) = lines.find(|line| matches!(line.event, LogEvent::Exits(_) | LogEvent::Stopped))
    else {
        // The warning with which a start ends has the reason.
        let is_short = process.has_start && is_start && last.at - process.first().at < 5 * SECOND;
        let is_reason = is_short
            && last.event.is_unrecognized()
            && (has_next || diagnose_error(&evidence.message_text(last)).is_some());
        return logged
            .or((is_reason || matches!(last.event, LogEvent::Rebooted(_))).then_some(last));
    };
    // So do the last lines of a process that ends by itself, though they may not show how bad they are.
    let text = evidence.message_text(end);
    let has_failed = text.contains("code=exited") && !text.contains("status=0/")
        || end.event == LogEvent::Stopped && is_start;
    let mut lines = lines.take_while(|line| has_failed && end.at - line.at <= 2 * SECOND);
    let warning = lines.clone().find(|line| line.event.is_unrecognized());
    let is_bare = |line: &&Record| (line.level, line.event) == (Level::Unknown, LogEvent::Runs);
    logged
        .or(warning)
        .or(lines.next().filter(is_bare))
        .or(Some(end))
}

fn classify_exit(evidence: &Evidence<'_>, reason: &Record) -> FindingKind {
    let (words, signal) = (evidence.message_text(reason), String::new());
    match reason.event {
        LogEvent::IsRemoved => FindingKind::Removed,
        LogEvent::ToldToStop(_) => FindingKind::Stopped { signal: words },
        _ if reason.event == LogEvent::Stopped || words.contains("status=0/") => {
            FindingKind::Stopped { signal }
        }
        _ => FindingKind::Failed { words, times: 1 },
    }
}

/// A process that ended without logging anything. The others log when their connections to it broke. If none does, it
/// ended between its last line and the first line of the next process.
///
/// If there is no next process, the log of this one may only be shorter than the others.
fn infer_kill(
    evidence: &Evidence<'_>,
    member: usize,
    last: &Record,
    back: Option<&Record>,
) -> Option<Finding> {
    let window = last.at - SECOND / 5..=back.map_or(evidence.to, |back| back.at);
    let (mut observers, mut broken, mut lost) = (Vec::new(), Vec::new(), Vec::new());
    for episode in evidence.episodes(Symptom::PeerUnreachable) {
        let mut lines = episode
            .lines
            .iter()
            .filter(|_| episode.subject == Some(member));
        if let Some(line) =
            lines.find(|line| window.contains(&line.at) && peer_error(line) <= PeerError::Refused)
        {
            observers.push(episode.observers[0]);
            broken.push(*line);
        } else if episode.observers == [member] && (0..=SECOND).contains(&(last.at - episode.from))
        {
            lost.extend(episode.subject);
        }
    }
    let killed = |at| {
        Finding::new(FindingKind::Killed, vec![member], at)
            .with_lines(broken.clone())
            .with_lines([last])
            .with_lines(back)
    };
    let Some(at) = broken.iter().map(|line| line.at).min() else {
        let (back, election) = (back?.at, evidence.election_us);
        // Its followers tell when, unless they elect nobody: then they may have been cut off before.
        let heard = evidence.leaderships.iter().find_map(|led| {
            let heard = led.last_contact.filter(|at| (last.at..back).contains(at))?;
            (led.leader == member && led.until? - heard < 4 * election).then_some(heard)
        });
        // If it had lost a majority and run on, it would soon have written that it asks for votes, or leads no more.
        let is_soon = evidence.lacks_majority(&lost, last.at);
        let mut finding = killed(heard.unwrap_or(last.at));
        let soon = is_soon.then_some(back.min(last.at + 2 * election));
        finding.from_latest = heard.or(soon).unwrap_or(back);
        return Some(finding);
    };
    // Every member that runs then must have lost it: a single one may have lost its own connection. And nobody may have
    // heard from it later.
    let survives = |process: &ProcessLog<'_>| process.last().at > at + SHUTDOWN_GRACE_US;
    let runs = |other: &usize| evidence.process_at(*other, at).is_some_and(survives);
    let mut others = evidence.members().filter(runs).peekable();
    let is_lost = others.peek().is_some() && others.all(|other| observers.contains(&other));
    let is_silent = evidence
        .first_contact_after(member, at + SECOND / 2)
        .is_none();
    (back.is_some() || is_lost && is_silent).then(|| killed(at))
}

/// Joins members that were killed at the same time, as in a power failure. Of the last one no other member was left to log
/// the exact time.
fn merge_simultaneous_kills(mut exits: Vec<Finding>) -> Vec<Finding> {
    exits.shared_sort_by_key(|finding| !finding.has_vague_start());
    let mut found: Vec<Finding> = Vec::new();
    for exit in exits {
        // The moment of `other` is less sure, or it is known already that several were killed together.
        let same = found.iter_mut().find(|other| {
            let is_near = (other.from - exit.from).abs() < SECOND
                && other.from_latest - other.from < 4 * SECOND;
            let is_same_moment = if exit.has_vague_start() {
                other.overlaps(exit.from, exit.from_latest)
            } else {
                is_near && (other.members.len() > 1 || other.has_vague_start())
            };
            let backs = other
                .until
                .zip(exit.until)
                .filter(|(a, b)| *a.min(b) > exit.from.max(other.from));
            (&other.what, &exit.what) == (&FindingKind::Killed, &FindingKind::Killed)
                && !other.members.contains(&exit.members[0])
                && backs.is_some_and(|(exit, other)| (exit - other).abs() < 60 * SECOND)
                && is_same_moment
        });
        let Some(same) = same else {
            found.push(exit);
            continue;
        };
        same.from = same.from.max(exit.from);
        same.from_latest = same.from_latest.min(exit.from_latest).max(same.from);
        same.until = same.until.min(exit.until);
        same.merge(exit);
    }
    found
}

/// Whether a restarted member was so far behind that it received a snapshot.
fn snapshot_catch_up(evidence: &Evidence<'_>, next: &ProcessLog<'_>) -> Option<SnapshotCatchUp> {
    let mut had: Option<u64> = None;
    for line in next.records {
        match line.event {
            LogEvent::Restarts { index } => had = Some(index),
            LogEvent::GotStore { peer, index } => {
                let (from, entries) = (evidence.member_index(peer), index.saturating_sub(had?));
                return Some(SnapshotCatchUp { from, entries });
            }
            _ => {}
        }
    }
    None
}
