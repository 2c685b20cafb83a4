//! Selects the troubleshooting advice for a finding.

use super::Describer;
use super::message_keys::{TlsFailure, classify_tls_error};
use crate::fatal_errors::{diagnose_error, explain_warning};
use crate::finding::{Finding, FindingKind};
use crate::log_event::PeerError;
use crate::stamp::SECOND;
use crate::state_timeline::MemberState::{Candidate, Follower, Leader};
use crate::state_timeline::clip_intervals;
use quorum_words::{Key, key};

impl Describer<'_> {
    /// Returns whether the input includes the log of every member in `members`.
    fn have_logs(&self, members: &[usize]) -> bool {
        let mut known = members.iter().filter_map(|m| self.incident.members.get(*m));
        known.all(|member| member.has_log)
    }

    /// Returns the translation key of the advice on what to check or do about `finding`, or `None` if there is none.
    pub(super) fn advice_key(&self, finding: &Finding) -> Option<Key> {
        let all: Vec<usize> = (0..self.incident.members.len()).collect();
        let (count, has_ended) = (finding.members.len(), finding.until.is_some());
        let have_logs = self.have_logs(&finding.members);
        let needs_others = finding.is_unexplained_leader_loss() && !self.have_logs(&all);
        Some(match &finding.kind {
            FindingKind::Killed => key!("incident.next-killed"),
            FindingKind::ClusterStarted if finding.is_forced_new_cluster() => {
                key!("incident.next-forced")
            }
            FindingKind::SlowRequests { .. } if finding.snapshot_catch_up.is_some() => {
                key!("incident.next-snapshot")
            }
            FindingKind::Failed { message, .. } => {
                let (_, next, removes_member) = diagnose_error(message)?;
                (!removes_member || !self.has_recovered(finding)).then_some(next)?
            }
            FindingKind::QuorumLost if count == 0 => key!("incident.next-who"),
            FindingKind::QuorumLost if !has_ended => key!("incident.next-majority"),
            FindingKind::Exited(_) if have_logs => key!("incident.next-log-before"),
            FindingKind::LeaderLost if finding.leader_change.is_none() => {
                key!("incident.next-leader")
            }
            FindingKind::LeaderLost if count > 1 => key!("incident.next-pre-vote"),
            FindingKind::LeaderLost if has_ended => key!("incident.next-stepped-down"),
            FindingKind::LeaderLost if needs_others => key!("incident.next-others"),
            FindingKind::Exited(_) | FindingKind::LeaderLost if !have_logs => {
                key!("incident.next-log")
            }
            FindingKind::LeaderLost => key!("incident.next-unknown"),
            FindingKind::LostContact => key!("incident.next-lost-contact"),
            FindingKind::SlowRequests { longest_us: 0, .. } => {
                match self.incident.leader_at(finding.from) {
                    Some(leader) if finding.members == [leader] => key!("incident.next-stalled"),
                    _ => key!("incident.next-timeouts"),
                }
            }
            FindingKind::SlowRequests { count: 5.., .. } if self.is_only_slow_member(finding) => {
                key!("incident.next-slow")
            }
            FindingKind::Paused => key!("incident.next-paused"),
            FindingKind::Partitioned { .. } => key!("incident.next-cut-off"),
            FindingKind::SlowDisk { measured: true, .. } => key!("incident.next-disk"),
            FindingKind::SlowDisk { .. } | FindingKind::CpuStarved { .. } => {
                key!("incident.next-processor")
            }
            FindingKind::NoSpace => key!("incident.next-space"),
            // The alarm names the members that differ from the leader, but the leader itself may be the corrupt one.
            FindingKind::Corrupt => key!("incident.next-corrupt"),
            FindingKind::ClusterIdMismatch => key!("incident.next-foreign"),
            FindingKind::TlsRejected { error, .. } => match classify_tls_error(error) {
                TlsFailure::BadPeerCertificate => {
                    explain_warning(error).unwrap_or(key!("incident.next-certificate"))
                }
                TlsFailure::RejectedByPeer => key!("incident.next-certificate-remote"),
                TlsFailure::NoTls => key!("incident.next-no-tls"),
            },
            FindingKind::Unreachable {
                by: observers,
                error,
            } => match error {
                PeerError::Certificate => key!("incident.next-certificate"),
                PeerError::Refused => key!("incident.next-refused"),
                _ if observers.len() == 1 && count > 1 => key!("incident.next-peers"),
                _ => key!("incident.next-peer"),
            },
            FindingKind::ClockSkew { .. } => key!("incident.next-clock"),
            _ => return None,
        })
    }

    /// Returns whether every member involved in `finding` ran for over 10 s after the problem ended. A shorter uptime
    /// could be just another failed start.
    fn has_recovered(&self, finding: &Finding) -> bool {
        const MIN_UPTIME_US: i64 = 10 * SECOND;
        let Some(until) = finding.until else {
            return false;
        };
        let afterwards = (until, self.incident.span.1);
        finding.members.iter().all(|member| {
            let lanes = self.incident.state_timelines.get(*member).into_iter();
            let mut states = lanes.flat_map(|lane| clip_intervals(lane, afterwards));
            states.any(|(from, to, state)| {
                matches!(state, Follower | Candidate | Leader) && to - from > MIN_UPTIME_US
            })
        })
    }

    /// Returns whether the logs show that only the members involved in `finding` were slow at that time. Returns
    /// `false` if any member's log is missing, or if the cluster has only one member.
    fn is_only_slow_member(&self, finding: &Finding) -> bool {
        let all: Vec<usize> = (0..self.incident.members.len()).collect();
        let mut others = self.incident.findings.iter().filter(|other| {
            other.kind.is_latency()
                && other.members != finding.members
                && other.overlaps(finding.from, finding.until.unwrap_or(finding.from))
        });
        all.len() > 1 && self.have_logs(&all) && others.next().is_none()
    }
}
