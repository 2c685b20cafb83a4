//! Which sentence says what happened.

use crate::finding::{Finding, What};
use crate::last_words::meaning;
use crate::said::Trouble;
use crate::stamp::{SECOND, Timestamp};
use quorum_words::{Key, key, tr};

/// Why a connection with TLS did not come about.
pub(super) enum Refusal {
    Certificate,
    /// The other end did not accept the certificate of the member.
    ByOther,
    NoTls,
}

pub(super) fn refusal(why: &str) -> Refusal {
    match Trouble::of(why) {
        _ if why.contains("remote error") => Refusal::ByOther,
        Trouble::Certificate => Refusal::Certificate,
        _ => Refusal::NoTls,
    }
}

/// When it began. `begin`: the time of the first line.
pub(super) fn when(finding: &Finding, begin: Timestamp) -> Key {
    match finding.what {
        What::CutOff { .. } if finding.is_unsure() || finding.from <= begin => {
            key!("incident.when-by")
        }
        _ if finding.is_unsure() => key!("incident.when-between"),
        What::LeaderLost if finding.is_seen_late() => key!("incident.when-by"),
        _ => key!("incident.when"),
    }
}

/// From when to when it lasted.
pub(super) fn during(finding: &Finding) -> Key {
    match (finding.until, finding.until_earliest) {
        (None, _) => key!("incident.during-lasts"),
        (Some(until), earliest) if earliest.unwrap_or(until) - finding.from < SECOND / 10 => {
            key!("incident.when")
        }
        (_, Some(_)) => key!("incident.during-least"),
        (_, None) => key!("incident.during"),
    }
}

/// The sentence that says what happened. `members`: how many the cluster has.
pub(super) fn what(finding: &Finding, members: usize) -> Key {
    let (is_unsure, count) = (finding.is_unsure(), finding.members.len());
    match &finding.what {
        What::Corrupt if count == 0 => key!("incident.corrupt-unknown"),
        What::Corrupt => key!("incident.corrupt"),
        What::NoMajority => key!("incident.no-majority"),
        What::NoSpace => key!("incident.no-space"),
        What::Killed if count > 1 && !is_unsure => key!("incident.killed-together"),
        What::Killed if is_unsure => key!("incident.killed-between"),
        What::Killed => key!("incident.killed"),
        What::Failed { words, .. } => meaning(words)
            .and_then(|(what, ..)| what)
            .unwrap_or(key!("incident.failed")),
        What::Gone(Trouble::Other) => key!("incident.gone-before"),
        What::Gone(Trouble::Left) => key!("incident.gone-left"),
        What::Gone(Trouble::Ended | Trouble::Refused) => key!("incident.gone-ended"),
        What::Gone(_) => key!("incident.gone-silent"),
        What::Paused if is_unsure => key!("incident.paused-between"),
        What::Paused => key!("incident.paused"),
        What::CutOff { others, .. } if count + others.len() < members => {
            key!("incident.cut-between")
        }
        What::CutOff { .. } => key!("incident.cut-off"),
        What::LostContact => key!("incident.lost-contact"),
        What::SlowDisk { sure: true, .. } => key!("incident.slow-disk"),
        What::SlowDisk { .. } => key!("incident.slow-disk-likely"),
        What::Starved { longest: 0 } => key!("incident.starved"),
        What::Starved { .. } => key!("incident.starved-for"),
        What::LeaderLost => match finding.change {
            None => key!("incident.no-leader"),
            Some(_) if count > 1 => key!("incident.pushed-out"),
            Some(_) if finding.until.is_some() => key!("incident.stepped-down"),
            Some(_) if !finding.is_seen_late() => key!("incident.leader-lost"),
            Some(change) if change.next == Some(change.before) => key!("incident.elected-again"),
            Some(_) => key!("incident.lead-went"),
        },
        What::Foreign if count > 1 => key!("incident.foreign-both"),
        What::Foreign => key!("incident.foreign"),
        What::Certificate { why, .. } => match refusal(why) {
            Refusal::Certificate => key!("incident.certificate"),
            Refusal::ByOther => key!("incident.certificate-remote"),
            Refusal::NoTls => key!("incident.no-tls"),
        },
        What::Unreachable { .. } => key!("incident.unreachable"),
        What::Stopped { signal } if signal.is_empty() => key!("incident.stopped"),
        What::Stopped { .. } => key!("incident.stopped-by"),
        What::Moved { .. } => key!("incident.moved"),
        What::Removed => key!("incident.removed"),
        What::Added => key!("incident.added"),
        What::Defragmented { .. } => key!("incident.defragmented"),
        What::SlowRequests { longest: 0, .. } => key!("incident.stalled"),
        What::SlowRequests { times: 1, .. } => key!("incident.slow-request"),
        What::SlowRequests { .. } => key!("incident.slow-requests"),
        What::ClockWrong { .. } if count > 1 => key!("incident.clocks-differ"),
        What::ClockWrong { by: 1.. } => key!("incident.measured-ahead"),
        What::ClockWrong { .. } => key!("incident.measured-behind"),
        What::Began => key!("incident.began"),
    }
}

/// When a cut was over, or how often a process failed.
pub(super) fn mended(finding: &Finding) -> Option<Key> {
    let ends = finding.until.zip(finding.sure_until());
    Some(match (&finding.what, ends) {
        (What::Failed { times: 2.., .. }, _) => key!("incident.failed-often"),
        (What::CutOff { .. }, None) => key!("incident.cut-lasts"),
        (What::CutOff { heard: false, .. }, _) => key!("incident.cut-unheard"),
        (What::CutOff { .. }, Some((until, earliest))) if until - earliest < SECOND => {
            key!("incident.cut-back")
        }
        (What::CutOff { .. }, _) => key!("incident.cut-back-between"),
        _ => return None,
    })
}

/// Who was missing for a majority, or what a member had missed.
pub(super) fn more(finding: &Finding, voters: usize) -> Option<Key> {
    Some(match (&finding.what, finding.caught_up.map(|up| up.from)) {
        (What::NoMajority, _) if finding.members.is_empty() => return None,
        (What::NoMajority, _) if voters == 2 => key!("incident.missing-of-two"),
        (What::NoMajority, _) if 2 * finding.members.len() < voters => {
            key!("incident.missing-some")
        }
        (What::NoMajority, _) => key!("incident.missing"),
        (_, Some(None)) => key!("incident.caught-up"),
        (_, Some(Some(_))) => key!("incident.caught-up-from"),
        (_, None) => return None,
    })
}

/// Why a member could not be reached.
pub(super) fn trouble(why: Trouble) -> &'static str {
    tr(match why {
        Trouble::Left | Trouble::Ended => key!("incident.trouble-ended"),
        Trouble::Refused => key!("incident.trouble-refused"),
        Trouble::Silent => key!("incident.trouble-silent"),
        Trouble::NoSuchHost => key!("incident.trouble-name"),
        Trouble::Certificate => key!("incident.trouble-certificate"),
        Trouble::Stopping | Trouble::Other => key!("incident.trouble-other"),
    })
}
