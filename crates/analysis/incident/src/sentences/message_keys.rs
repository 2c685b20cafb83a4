//! Selects the message catalogue keys of the sentences that describe a finding.

use crate::fatal_errors::diagnose_error;
use crate::finding::{Finding, FindingKind};
use crate::log_event::PeerError;
use crate::stamp::{SECOND, Timestamp};
use quorum_words::{Key, key, tr};

/// The reason for a failed TLS handshake.
pub(super) enum TlsFailure {
    BadPeerCertificate,
    /// The remote end rejected this member's certificate.
    RejectedByPeer,
    NoTls,
}

pub(super) fn classify_tls_error(error: &str) -> TlsFailure {
    match PeerError::classify(error) {
        _ if error.contains("remote error") => TlsFailure::RejectedByPeer,
        PeerError::Certificate => TlsFailure::BadPeerCertificate,
        _ => TlsFailure::NoTls,
    }
}

/// Returns the translation key for stating when `finding` began. `logs_start` is the time of the first log line.
pub(super) fn start_time_key(finding: &Finding, logs_start: Timestamp) -> Key {
    let is_vague = finding.has_vague_start();
    let may_be_older = is_vague || finding.from <= logs_start;
    match finding.kind {
        FindingKind::Partitioned { .. } if may_be_older => key!("incident.when-by"),
        _ if is_vague => key!("incident.when-between"),
        FindingKind::LeaderLost if finding.is_unexplained_leader_loss() => key!("incident.when-by"),
        _ => key!("incident.when"),
    }
}

/// Returns the translation key for stating when `finding` occurred and how long it lasted.
pub(super) fn duration_key(finding: &Finding) -> Key {
    match (finding.until, finding.until_earliest) {
        (None, _) => key!("incident.during-lasts"),
        (Some(until), earliest) if earliest.unwrap_or(until) - finding.from < SECOND / 10 => {
            key!("incident.when")
        }
        (_, Some(_)) => key!("incident.during-least"),
        (_, None) => key!("incident.during"),
    }
}

/// Returns the translation key of the headline that describes `finding`. `members` is the cluster size.
/// `is_own_account` is whether only the old leader logged the start of a leader change.
pub(super) fn headline_key(finding: &Finding, members: usize, is_own_account: bool) -> Key {
    let (is_unsure, count) = (finding.has_vague_start(), finding.members.len());
    match &finding.kind {
        FindingKind::Corrupt if count == 0 => key!("incident.corrupt-unknown"),
        FindingKind::Corrupt => key!("incident.corrupt"),
        FindingKind::QuorumLost => key!("incident.no-majority"),
        FindingKind::NoSpace => key!("incident.no-space"),
        FindingKind::Killed if count > 1 && !is_unsure => key!("incident.killed-together"),
        FindingKind::Killed if is_unsure => key!("incident.killed-between"),
        FindingKind::Killed => key!("incident.killed"),
        FindingKind::Failed { message, .. } => diagnose_error(message)
            .and_then(|(key, ..)| key)
            .unwrap_or(key!("incident.failed")),
        FindingKind::Exited(PeerError::Other) => key!("incident.gone-before"),
        FindingKind::Exited(PeerError::Closed) => key!("incident.gone-left"),
        FindingKind::Exited(PeerError::ConnectionReset | PeerError::Refused) => {
            key!("incident.gone-ended")
        }
        FindingKind::Exited(_) => key!("incident.gone-silent"),
        FindingKind::Paused if is_unsure => key!("incident.paused-between"),
        FindingKind::Paused => key!("incident.paused"),
        FindingKind::Partitioned { others, .. } if count + others.len() < members => {
            key!("incident.cut-between")
        }
        FindingKind::Partitioned { .. } => key!("incident.cut-off"),
        FindingKind::LostContact => key!("incident.lost-contact"),
        FindingKind::SlowDisk { measured: true, .. } => key!("incident.slow-disk"),
        FindingKind::SlowDisk { .. } => key!("incident.slow-disk-likely"),
        FindingKind::CpuStarved { longest_us: 0 } => key!("incident.starved"),
        FindingKind::CpuStarved { .. } => key!("incident.starved-for"),
        FindingKind::LeaderLost => match finding.leader_change {
            None => key!("incident.no-leader"),
            Some(_) if count > 1 => key!("incident.pushed-out"),
            Some(_) if finding.until.is_some() => key!("incident.stepped-down"),
            Some(_) if !finding.is_unexplained_leader_loss() && is_own_account => {
                key!("incident.lost-leadership")
            }
            Some(_) if !finding.is_unexplained_leader_loss() => key!("incident.leader-lost"),
            Some(change) if change.new_leader == Some(change.old_leader) => {
                key!("incident.elected-again")
            }
            Some(_) => key!("incident.lead-went"),
        },
        FindingKind::ClusterIdMismatch if count > 1 => key!("incident.foreign-both"),
        FindingKind::ClusterIdMismatch => key!("incident.foreign"),
        FindingKind::TlsRejected { error, .. } => match classify_tls_error(error) {
            TlsFailure::BadPeerCertificate => key!("incident.certificate"),
            TlsFailure::RejectedByPeer => key!("incident.certificate-remote"),
            TlsFailure::NoTls => key!("incident.no-tls"),
        },
        FindingKind::Unreachable { .. } => key!("incident.unreachable"),
        FindingKind::Stopped { signal } if signal.is_empty() => key!("incident.stopped"),
        FindingKind::Stopped { .. } => key!("incident.stopped-by"),
        FindingKind::LeadershipTransfer { .. } => key!("incident.moved"),
        FindingKind::Removed => key!("incident.removed"),
        FindingKind::Added => key!("incident.added"),
        FindingKind::Defragmented { .. } => key!("incident.defragmented"),
        FindingKind::SlowRequests { longest_us: 0, .. } => key!("incident.stalled"),
        FindingKind::SlowRequests { count: 1, .. } => key!("incident.slow-request"),
        FindingKind::SlowRequests { .. } => key!("incident.slow-requests"),
        FindingKind::ClockSkew { .. } if count > 1 => key!("incident.clocks-differ"),
        FindingKind::ClockSkew { by: 1.. } => key!("incident.measured-ahead"),
        FindingKind::ClockSkew { .. } => key!("incident.measured-behind"),
        FindingKind::ClusterStarted if finding.is_forced_new_cluster() => key!("incident.forced"),
        FindingKind::ClusterStarted => key!("incident.began"),
    }
}

/// Returns the translation key of an extra sentence about `finding`: whether and when a partition healed, or how often
/// a process failed. Returns `None` for other findings.
pub(super) fn heal_or_repeat_key(finding: &Finding) -> Option<Key> {
    let ends = finding.until.zip(finding.earliest_end());
    let uncertainty = ends.map(|(until, earliest)| until - earliest);
    Some(match (&finding.kind, uncertainty) {
        (FindingKind::Failed { count: 2.., .. }, _) => key!("incident.failed-often"),
        (FindingKind::Partitioned { .. }, None) => key!("incident.cut-lasts"),
        (
            FindingKind::Partitioned {
                reconnected: false, ..
            },
            _,
        ) => key!("incident.cut-unheard"),
        (FindingKind::Partitioned { .. }, Some(..SECOND)) => key!("incident.cut-back"),
        (FindingKind::Partitioned { .. }, _) => key!("incident.cut-back-between"),
        _ => return None,
    })
}

/// Returns the translation key of an extra sentence about `finding`: which members were missing when quorum was lost
/// or were removed by force, or that a member needed a snapshot. Returns `None` if none of these applies.
pub(super) fn quorum_or_catch_up_key(finding: &Finding, voters: usize) -> Option<Key> {
    let missing = finding.members.len();
    Some(
        match (&finding.kind, finding.snapshot_catch_up.map(|up| up.from)) {
            (FindingKind::QuorumLost, _) if missing == 0 => return None,
            (FindingKind::QuorumLost, _) if voters == 2 => key!("incident.missing-of-two"),
            (FindingKind::QuorumLost, _) if 2 * missing < voters => key!("incident.missing-some"),
            (FindingKind::QuorumLost, _) => key!("incident.missing"),
            (FindingKind::ClusterStarted, _) if finding.is_forced_new_cluster() && missing > 1 => {
                key!("incident.forced-removed")
            }
            (FindingKind::SlowRequests { .. }, Some(_)) => key!("incident.awaits-snapshot"),
            (_, Some(None)) => key!("incident.caught-up"),
            (_, Some(Some(_))) => key!("incident.caught-up-from"),
            (_, None) => return None,
        },
    )
}

/// Returns the localized reason why a peer was unreachable.
pub(super) fn peer_error_text(error: PeerError) -> &'static str {
    tr(match error {
        PeerError::Closed | PeerError::ConnectionReset => key!("incident.trouble-ended"),
        PeerError::Refused => key!("incident.trouble-refused"),
        PeerError::Timeout => key!("incident.trouble-silent"),
        PeerError::NoSuchHost => key!("incident.trouble-name"),
        PeerError::Certificate => key!("incident.trouble-certificate"),
        PeerError::Stopping | PeerError::Other => key!("incident.trouble-other"),
    })
}
