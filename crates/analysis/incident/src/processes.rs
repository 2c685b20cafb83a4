//! Splits a member's log at restarts, into one log per etcd process.

use super::log_event::{DataDir, LogEvent, Record, StartupPhase};
use super::log_format::Level;
use super::stamp::{SECOND, Timestamp};

/// The log of one etcd process, from its start to its exit.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ProcessLog<'a> {
    /// The process's records, including the service manager's lines about its exit. Never empty.
    pub records: &'a [Record],
    /// Whether the log includes the start of the process.
    pub has_start: bool,
}

impl<'a> ProcessLog<'a> {
    pub(crate) fn first(&self) -> &'a Record {
        &self.records[0]
    }

    pub(crate) fn last(&self) -> &'a Record {
        &self.records[self.records.len() - 1]
    }

    pub(crate) fn find(&self, predicate: impl Fn(LogEvent) -> bool) -> Option<&'a Record> {
        self.records.iter().find(|record| predicate(record.event))
    }

    /// Returns whether the process started with an empty data directory.
    pub(crate) fn is_first_boot(&self) -> bool {
        let empty_log = LogEvent::RaftStarted { index: 0 };
        self.find(|event| event == empty_log).is_some()
    }

    /// Returns the time at which the process became ready to serve clients, if it did.
    pub(crate) fn ready_at(&self) -> Option<Timestamp> {
        self.find(|event| matches!(event, LogEvent::Ready | LogEvent::NamePublished { .. }))
            .map(|ready| ready.at)
    }

    /// Returns whether the process had started, but wasn't ready to serve clients yet, at time `at`.
    pub(crate) fn is_starting_at(&self, at: Timestamp) -> bool {
        self.has_start && self.ready_at().is_none_or(|ready| ready > at)
    }

    /// Returns whether the process is known to have been running at `at` or later. The last lines of an excerpt may be
    /// from the next process, which logs a few lines before its first recognizable startup line.
    pub(crate) fn runs_until(&self, at: Timestamp) -> bool {
        let mut later = self.records.iter().rev().take_while(|line| line.at >= at);
        later.any(|line| line.event.is_recognized() && line.event != LogEvent::Harmless)
    }

    /// Returns the line with which the process forces a new cluster, if any.
    pub(crate) fn force_new_cluster_line(&self) -> Option<&'a Record> {
        self.find(|event| event == LogEvent::ForcesNewCluster)
    }
}

/// Removes the lines of the temporary etcd that k3s and RKE2 run on a copy of the data at every restart, because its
/// election and member removals don't affect the cluster. Its failure does: the real etcd doesn't start then.
pub(crate) fn remove_temporary(records: &mut Vec<Record>) {
    use LogEvent::{FatalError, ProcessExited, Rebooted};
    let mut kept: Vec<Record> = Vec::new();
    for process in split_processes(records) {
        // Only the data directory distinguishes it from a real `--force-new-cluster`.
        let data = process.records.iter().map(|line| line.data_dir).max();
        let is_real = data
            .flatten()
            .map_or(process.force_new_cluster_line().is_none(), |it| {
                it == DataDir::Real
            });
        let is_failure =
            |line: &Record| matches!(line.event, FatalError(_) | ProcessExited(_) | Rebooted(_));
        kept.extend(
            process
                .records
                .iter()
                .filter(|it| is_real || is_failure(it)),
        );
    }
    *records = kept;
}

pub(crate) fn split_processes(records: &[Record]) -> Vec<ProcessLog<'_>> {
    use LogEvent::Harmless;
    let mut starts: Vec<usize> = Vec::new();
    let (mut reached, mut is_up, mut has_exited) = (None::<StartupPhase>, false, false);
    let mut failed_at: Option<Timestamp> = None;
    for (index, record) in records.iter().enumerate() {
        let phase = match record.event {
            LogEvent::Startup(phase) => Some(phase),
            LogEvent::Configured { .. } => Some(StartupPhase::ConfigLoaded),
            // etcd 3.4 logs it twice after its configuration.
            LogEvent::ForcesNewCluster if reached == Some(StartupPhase::ConfigLoaded) => None,
            LogEvent::RaftStarted { .. } | LogEvent::ForcesNewCluster => {
                Some(StartupPhase::MemberLoaded)
            }
            _ => None,
        };
        // A process passes each startup phase once. If it started before the log begins, it has passed them all.
        let continues = |phase: StartupPhase| match reached {
            Some(last) => phase > last && !(is_up && phase < StartupPhase::RaftStarted),
            None => (phase >= StartupPhase::RaftStarted && is_up) || !(is_up || starts.is_empty()),
        };
        let is_end = matches!(
            record.event,
            LogEvent::ProcessExited(_) | LogEvent::Rebooted(_)
        );
        // No process outlives its fatal error for long.
        has_exited |= failed_at.is_some_and(|at| record.at - at > 10 * SECOND)
            && record.level != Level::Unknown;
        if (has_exited && !is_end) || phase.is_some_and(|phase| !continues(phase)) {
            // A process may log warnings before its first startup line.
            let before = records[starts.last().map_or(0, |last| last + 1)..index].iter();
            let is_near = |before: &&Record| {
                let is_other = !before.event.is_recognized() || before.event == Harmless;
                is_other && before.at >= record.at - SECOND / 10
            };
            let is_midway = starts.is_empty()
                && !has_exited
                && is_same_startup(&records[..index], record, phase);
            let near = before.rev().take_while(is_near).count();
            starts.push(if is_midway { 0 } else { index - near });
            (reached, is_up, failed_at) = (None, false, None);
        }
        failed_at = failed_at.or((record.level == Level::Fatal).then_some(record.at));
        (reached, has_exited) = (phase.or(reached), is_end);
        is_up |= matches!(
            record.event,
            LogEvent::Ready | LogEvent::RoleChanged(..) | LogEvent::ElectionStarted { .. }
        );
    }
    let ends = starts.iter().copied().chain([records.len()]);
    let spans = [0].into_iter().chain(starts.iter().copied()).zip(ends);
    let processes = spans.enumerate().map(|(index, (first, after))| ProcessLog {
        records: &records[first..after],
        has_start: index > 0,
    });
    processes
        .filter(|process| !process.records.is_empty())
        .collect()
}

/// Returns whether the first lines of a log, `before`, belong to the same startup as `line`, which reports `phase`.
/// An excerpt may begin in the middle of a startup.
fn is_same_startup(before: &[Record], line: &Record, phase: Option<StartupPhase>) -> bool {
    use LogEvent::{
        Configured, ForcesNewCluster, Harmless, PeerUrls, Routine, Unrecognized, Voters,
    };
    let is_soon = before
        .first()
        .is_none_or(|first| line.at - first.at < 5 * SECOND);
    // A new process would have logged an earlier phase first, so the wait may be long, as for a large database.
    let is_late_phase = match line.event {
        Configured { is_text_format, .. } => is_text_format,
        ForcesNewCluster => false,
        _ => phase > Some(StartupPhase::ConfigLoaded),
    };
    before.iter().all(|earlier| match earlier.event {
        Routine | Harmless | Unrecognized | PeerUrls { .. } => is_soon || is_late_phase,
        Voters(_) => is_soon || phase > Some(StartupPhase::MemberLoaded),
        _ => false,
    })
}
