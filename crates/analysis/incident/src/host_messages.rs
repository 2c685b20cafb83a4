//! Maps the messages of systemd, the kernel, k3s and RKE2 to events of the etcd member on the same machine.
//!
//! Only a unit or process that contains etcd counts. RKE2 runs etcd in a separate Pod, which outlives `rke2-server`.

use super::log_event::{DataDir, LogEvent, StartupPhase, Symptom, TextInterner};
use super::raft_messages::{matches_prefix, text_between};

/// The names of the systemd units and processes whose exit ends etcd.
const ETCD_PROGRAMS: &str = "etcd etcd2 etcd3 etcd-member etcd-events snap.etcd.etcd snap.microk8s.daemon-etcd \
    microk8s.daemon-etcd k3s k3s-server";
/// The descriptions of those units, which older versions of systemd log instead of the name.
const ETCD_UNIT_DESCRIPTIONS: &str = "Lightweight Kubernetes,etcd...,etcd - ,Etcd Server";
/// The message with which k3s and RKE2 start etcd on a copy of its data.
const TEMPORARY_START: &str = "Starting temporary etcd";

/// Returns the kind of data directory that `line` names. The name in a truncated line may be incomplete.
pub(crate) fn data_dir(line: &str, is_truncated: bool) -> Option<DataDir> {
    if line.contains("db/etcd-tmp") || line.contains(TEMPORARY_START) {
        return Some(DataDir::Temporary);
    }
    let has_name = line.contains("\"data-dir\":") || line.contains("data dir = ");
    (has_name && !is_truncated).then_some(DataDir::Real)
}

/// Returns the systemd unit that `text` is about, without `.service`.
pub(crate) fn unit_name(text: &str) -> Option<&str> {
    let name = text.split_once(".service")?.0.rsplit(' ').next()?;
    let is_safe = |c: char| c.is_ascii_alphanumeric() || "-_.@".contains(c);
    name.chars().all(is_safe).then_some(name)
}

pub(crate) fn parse_message(text: &str, texts: &mut TextInterner) -> Option<LogEvent> {
    let is = |pattern: &str| matches_prefix(pattern, text);
    let runs_etcd = |name: &str| {
        ETCD_PROGRAMS
            .split(' ')
            .any(|it| name.split('@').next() == Some(it))
    };
    let is_etcd_unit = unit_name(text).is_some_and(runs_etcd);
    let killed = text_between(text, "Killed process ", ")").and_then(|it| it.split('(').nth(1));
    let stopping = text.strip_prefix("Stopping ");
    let mut descriptions = ETCD_UNIT_DESCRIPTIONS.split(',');
    let has_timed_out = is("*start operation timed out") || is("*atchdog timeout");
    Some(
        if is_etcd_unit && (is("*ain process exited") || is("*'oom-kill'")) {
            LogEvent::ProcessExited(texts.intern(text))
        } else if is_etcd_unit && has_timed_out || killed.is_some_and(runs_etcd) {
            LogEvent::FatalError(texts.intern(text))
        } else if stopping
            .is_some_and(|rest| is_etcd_unit || descriptions.any(|it| rest.starts_with(it)))
        {
            LogEvent::ShutdownSignal(texts.intern(""))
        } else if is(TEMPORARY_START) {
            LogEvent::Startup(StartupPhase::ProcessLaunched)
        } else if is("Errors present on etcd cluster*alarm:NOSPACE") {
            LogEvent::from_symptom(Symptom::NoSpace, 0, 0)
        } else {
            return None;
        },
    )
}
