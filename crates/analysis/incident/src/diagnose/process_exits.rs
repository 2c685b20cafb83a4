//! Detects processes that stopped, failed or were killed. The evidence comes from the process itself, the service
//! manager, the kernel, the next process, and peers whose connections broke.

use crate::episodes::{LOG_END_GRACE_US, LOG_REPEAT_US, peer_error};
use crate::evidence::IndexedLogs;
use crate::fatal_errors::diagnose_error;
use crate::finding::{Finding, FindingKind, SnapshotCatchUp};
use crate::log_event::{LogEvent, PeerError, Record, Symptom};
use crate::log_format::Level;
use crate::processes::ProcessLog;
use crate::stamp::SECOND;

pub(crate) fn find_exits(evidence: &IndexedLogs<'_>) -> Vec<Finding> {
    let mut found: Vec<Finding> = Vec::new();
    for (member, processes) in evidence.processes.iter().enumerate() {
        for (index, process) in processes.iter().enumerate() {
            let (last, next) = (process.last(), processes.get(index + 1));
            let back = next.map(ProcessLog::first);
            let logged = exit_reason_line(evidence, process, next.is_some()).map(|line| {
                let (kind, last) = (classify_exit(evidence, line), exit_line(process));
                let mut finding = Finding::new(kind, vec![member], last.at);
                // The time at which a machine goes down isn't logged.
                if let (LogEvent::Rebooted(_), Some(back)) = (line.event, back) {
                    finding.from_latest = back.at;
                }
                finding.with_lines([line, last])
            });
            let finding = logged.or_else(|| {
                let kill = infer_kill(evidence, member, last, back)?;
                if !may_begin_in_shutdown(evidence, process) {
                    return Some(kill);
                }
                let restart = FindingKind::Exited(PeerError::Other);
                Some(Finding::new(restart, vec![member], back?.at).with_lines(back))
            });
            let Some(mut finding) = finding else {
                continue;
            };
            finding.until = back.map(|back| back.at);
            finding.snapshot_catch_up = next.and_then(|next| snapshot_catch_up(evidence, next));
            // Report a crash loop (repeated failed starts with the same error) as one finding.
            if let Some(last) = found.last_mut().filter(|_| process.ready_at().is_none())
                && let FindingKind::Failed {
                    message: next_message,
                    ..
                } = &finding.kind
                && let FindingKind::Failed { message, count } = &mut last.kind
                && (message == next_message && last.members == [member])
            {
                *count += 1;
                (last.until, last.snapshot_catch_up) = (finding.until, finding.snapshot_catch_up);
                continue;
            }
            found.push(finding);
        }
    }
    found
}

/// Returns the log line that gives the reason for a process's exit, if any.
fn exit_reason_line<'a>(
    evidence: &IndexedLogs<'a>,
    process: &ProcessLog<'a>,
    has_next: bool,
) -> Option<&'a Record> {
    let logged = process.find(|event| matches!(event, LogEvent::FatalError(_)));
    // The signal follows the service manager's line, and says more.
    let mut stops = process.records.iter();
    let logged = logged.or(stops.rfind(|line| matches!(line.event, LogEvent::ShutdownSignal(_))));
    let (last, mut lines) = (process.last(), process.records.iter().rev());
    let is_start = process.ready_at().is_none();
    let end =
        lines.find(|line| matches!(line.event, LogEvent::ProcessExited(_) | LogEvent::Stopped));
    let Some(end) = end else {
        // If a start ends with a warning, that warning is the reason.
        let is_short = process.has_start && is_start && last.at - process.first().at < 5 * SECOND;
        let is_reason = is_short
            && last.event == LogEvent::Unrecognized
            && (has_next || diagnose_error(&evidence.message_text(last)).is_some());
        let is_reboot = matches!(last.event, LogEvent::Rebooted(_));
        return logged.or((is_reason || is_reboot).then_some(last));
    };
    // If the process exited by itself, its last lines give the reason, even if they have no log level. That
    // doesn't hold for k3s, in which etcd is only one of many components: there, only a fatal line does.
    let text = evidence.message_text(end);
    let is_error = text.contains("code=exited") && !text.contains("status=0/");
    if is_error && text.contains("k3s") {
        return logged
            .or_else(|| evidence.fatal_line_near(end, "k3s"))
            .or(Some(end));
    }
    let has_failed = is_error || end.event == LogEvent::Stopped && process.is_starting_at(end.at);
    let mut lines = lines.take_while(|line| has_failed && end.at - line.at <= 2 * SECOND);
    let warning = lines
        .clone()
        .find(|line| line.event == LogEvent::Unrecognized);
    let is_bare = |line: &&Record| (line.level, line.event) == (Level::Unknown, LogEvent::Routine);
    let bare = lines.next().filter(is_bare);
    logged.or(warning).or(bare).or(Some(end))
}

/// Returns whether the log of `process` may begin after its stop signal. In the text format, no later line says that
/// the process is shutting down.
fn may_begin_in_shutdown(evidence: &IndexedLogs<'_>, process: &ProcessLog<'_>) -> bool {
    /// A leader waits up to 7 seconds for its leadership transfer.
    const MAX_SHUTDOWN_US: i64 = 10 * SECOND;
    let (first, last) = (process.first(), process.last());
    !process.has_start
        && last.at - first.at < MAX_SHUTDOWN_US
        && (!process.runs_until(last.at) || peer_error(last) == PeerError::Stopping)
        && !evidence.raw_text(last).contains("\"msg\"")
}

/// Returns the last line of a process that logged its exit. A log may end with the first lines of the next process.
fn exit_line<'a>(process: &ProcessLog<'a>) -> &'a Record {
    let closed = process.find(|event| event == LogEvent::Stopped);
    let is_last =
        |line: &&Record| !process.runs_until(line.at + 1) && process.last().at - line.at > SECOND;
    closed.filter(is_last).unwrap_or(process.last())
}

fn classify_exit(evidence: &IndexedLogs<'_>, reason: &Record) -> FindingKind {
    let (message, signal) = (evidence.message_text(reason), String::new());
    let is_clean = reason.event == LogEvent::Stopped || message.contains("status=0/");
    match reason.event {
        LogEvent::ShutdownSignal(_) => FindingKind::Stopped { signal: message },
        _ if is_clean => FindingKind::Stopped { signal },
        _ => FindingKind::Failed { message, count: 1 },
    }
}

/// Returns a `Killed` finding for a process that logged no exit. `last` is its last line, and `back` is the first line
/// after the restart. The kill time is when the peers' connections broke or, if unknown, between `last` and `back`.
///
/// If `back` is `None`, the log may just have been cut short, so a kill is inferred only if the peers' logs confirm it:
/// they must show when the connections broke, and that the process didn't close them cleanly.
fn infer_kill(
    evidence: &IndexedLogs<'_>,
    member: usize,
    last: &Record,
    back: Option<&Record>,
) -> Option<Finding> {
    let window = last.at - SECOND / 5..=back.map_or(evidence.to, |back| back.at);
    let (mut observers, mut broken, mut lost) = (Vec::new(), Vec::new(), Vec::new());
    let (mut is_time_known, mut is_graceful) = (false, false);
    for episode in evidence.episodes_of(Symptom::PeerUnreachable) {
        let is_break =
            |line: &&&Record| window.contains(&line.at) && peer_error(line) <= PeerError::Refused;
        let since = last.at - episode.from;
        if episode.subject_member == Some(member)
            && let Some(line) = episode.lines.iter().find(is_break)
        {
            observers.push(episode.observers[0]);
            broken.push(*line);
            // Connections are refused for as long as the process is down, so that doesn't date the exit.
            is_time_known |= peer_error(line) < PeerError::Refused;
            is_graceful |= peer_error(line) == PeerError::Closed;
        } else if episode.observers == [member] && (0..=SECOND).contains(&since) {
            lost.extend(episode.subject_member);
        }
    }
    let killed = |at| {
        let lines = broken.iter().copied().chain([last]).chain(back);
        Finding::new(FindingKind::Killed, vec![member], at).with_lines(lines)
    };
    let Some(at) = broken.iter().map(|line| line.at).min() else {
        // No restart is this fast. The lines were probably pasted twice, or are from two members.
        let back = Some(back?.at).filter(|back| back - last.at > SECOND / 10)?;
        let election = evidence.election_timeout_us;
        // A leader's followers show when it died, unless they elect no successor: they may have been partitioned
        // earlier.
        let last_contact = evidence.leaderships.iter().find_map(|leadership| {
            let last_contact = leadership
                .last_contact
                .filter(|at| (last.at..back).contains(at))?;
            (leadership.leader == member
                && leadership.next_elected_at? - last_contact < 4 * election)
                .then_some(last_contact)
        });
        // Had the process kept running without a quorum, it would soon have logged a campaign or a step-down.
        let is_soon = evidence.lacks_quorum_without(&lost, last.at);
        let mut finding = killed(last_contact.unwrap_or(last.at));
        let campaign_deadline = is_soon.then_some(back.min(last.at + 2 * election));
        finding.from_latest = last_contact.or(campaign_deadline).unwrap_or(back);
        return Some(finding);
    };
    if !is_time_known {
        let mut finding = killed(last.at.min(at));
        finding.from_latest = at;
        return back.map(|_| finding);
    }
    // Every running member must have lost its connection, since a single one may have a network problem of its own. And
    // no member may have heard from the process afterwards.
    let survives = |process: &ProcessLog<'_>| process.last().at > at + LOG_END_GRACE_US;
    // A member that was unreachable itself may have been paused.
    let was_away = |other: usize| {
        let mut episodes = evidence.episodes_of(Symptom::PeerUnreachable);
        episodes.any(|episode| {
            episode.subject_member == Some(other) && (episode.from - at).abs() < LOG_REPEAT_US
        }) && !observers.contains(&other)
    };
    let runs =
        |other: &usize| evidence.process_at(*other, at).is_some_and(survives) && !was_away(*other);
    let mut others = evidence.member_indices().filter(runs).peekable();
    let is_lost = others.peek().is_some() && others.all(|other| observers.contains(&other));
    let contact = evidence.first_heard_after(member, at + SECOND / 2);
    (back.is_some() || is_lost && contact.is_none() && !is_graceful).then(|| killed(at))
}

/// Returns the snapshot that the restarted process `next` received to catch up, if any.
fn snapshot_catch_up(evidence: &IndexedLogs<'_>, next: &ProcessLog<'_>) -> Option<SnapshotCatchUp> {
    let mut start_index: Option<u64> = None;
    for line in next.records {
        match line.event {
            LogEvent::RaftStarted { index } => start_index = Some(index),
            LogEvent::SnapshotReceived { peer, index } => {
                let (from, entries) = (
                    evidence.member_index(peer),
                    index.saturating_sub(start_index?),
                );
                return Some(SnapshotCatchUp { from, entries });
            }
            _ => {}
        }
    }
    None
}
