//! Where to look for the cause of a finding, and what to do.

use super::Describer;
use super::message_keys::{TlsFailure, classify_tls_error};
use crate::fatal_errors::diagnose_error;
use crate::finding::{Finding, FindingKind};
use crate::log_event::PeerError;
use crate::stamp::SECOND;
use crate::state_timeline::{MemberState, clip_intervals};
use quorum_words::{Key, key};

impl Describer<'_> {
    /// Whether the log of each of these members is here.
    fn have_logs(&self, members: &[usize]) -> bool {
        let mut members = members
            .iter()
            .filter_map(|member| self.incident.members.get(*member));
        members.all(|member| member.has_log)
    }

    /// Where to look for the cause, and what to do.
    pub(super) fn advice_key(&self, finding: &Finding) -> Option<Key> {
        let all: Vec<usize> = (0..self.incident.members.len()).collect();
        Some(match &finding.what {
            FindingKind::Killed => key!("incident.next-killed"),
            FindingKind::Failed { words, .. } => {
                let (_, next, is_drastic) = diagnose_error(words)?;
                (!is_drastic || !self.has_recovered(finding)).then_some(next)?
            }
            FindingKind::NoMajority if finding.members.is_empty() => key!("incident.next-who"),
            FindingKind::NoMajority if finding.until.is_none() => key!("incident.next-majority"),
            FindingKind::Gone(_) if self.have_logs(&finding.members) => {
                key!("incident.next-log-before")
            }
            FindingKind::LeaderLost if finding.change.is_none() => key!("incident.next-leader"),
            FindingKind::LeaderLost if finding.members.len() > 1 => key!("incident.next-pre-vote"),
            FindingKind::LeaderLost if finding.until.is_some() => {
                key!("incident.next-stepped-down")
            }
            FindingKind::LeaderLost if finding.is_bare_leader_loss() && !self.have_logs(&all) => {
                key!("incident.next-others")
            }
            FindingKind::Gone(_) | FindingKind::LeaderLost if !self.have_logs(&finding.members) => {
                key!("incident.next-log")
            }
            FindingKind::LeaderLost | FindingKind::LostContact => key!("incident.next-unknown"),
            FindingKind::SlowRequests { longest: 0, .. } => {
                match self.incident.leader_at(finding.from) {
                    Some(leader) if finding.members == [leader] => key!("incident.next-stalled"),
                    _ => key!("incident.next-unknown"),
                }
            }
            FindingKind::SlowRequests { .. } if self.is_only_slow_member(finding) => {
                key!("incident.next-slow")
            }
            FindingKind::Paused => key!("incident.next-paused"),
            FindingKind::CutOff { .. } => key!("incident.next-cut-off"),
            FindingKind::SlowDisk { .. } => key!("incident.next-disk"),
            FindingKind::Starved { .. } => key!("incident.next-processor"),
            FindingKind::NoSpace => key!("incident.next-space"),
            // The alarm names who differs from the leader, and the leader itself may be wrong.
            FindingKind::Corrupt => key!("incident.next-corrupt"),
            FindingKind::Foreign => key!("incident.next-foreign"),
            FindingKind::Certificate { why, .. } => match classify_tls_error(why) {
                TlsFailure::BadCertificate => key!("incident.next-certificate"),
                TlsFailure::RejectedByPeer => key!("incident.next-certificate-remote"),
                TlsFailure::NoTls => key!("incident.next-no-tls"),
            },
            FindingKind::Unreachable {
                why: PeerError::Certificate,
                ..
            } => key!("incident.next-certificate"),
            // Who reaches nobody does not know whether the others reach each other.
            FindingKind::Unreachable { by, .. }
                if by.len() == 1 && finding.members.len() + 1 == all.len() && all.len() > 2 =>
            {
                key!("incident.next-others")
            }
            FindingKind::Unreachable { .. } => key!("incident.next-unreachable"),
            FindingKind::ClockWrong { .. } => key!("incident.next-clock"),
            _ => return None,
        })
    }

    /// Whether the members ran again afterwards, for longer than a start takes that fails.
    fn has_recovered(&self, finding: &Finding) -> bool {
        const MIN_UPTIME_US: i64 = 10 * SECOND;
        let Some(until) = finding.until else {
            return false;
        };
        let runs = |member: &usize| {
            let lane = self.incident.lanes.get(*member);
            let afterwards = (until, self.incident.span.1);
            let mut states = lane
                .into_iter()
                .flat_map(|lane| clip_intervals(lane, afterwards));
            states.any(|(from, to, standing)| match standing {
                MemberState::Unknown | MemberState::Paused | MemberState::Down => false,
                MemberState::Follower | MemberState::Candidate | MemberState::Leader => {
                    to - from > MIN_UPTIME_US
                }
            })
        };
        finding.members.iter().all(runs)
    }

    /// Whether the logs of all members are here, and no other one was slow then.
    fn is_only_slow_member(&self, finding: &Finding) -> bool {
        let all: Vec<usize> = (0..self.incident.members.len()).collect();
        let is_slow = |kind: &FindingKind| {
            matches!(
                kind,
                FindingKind::SlowRequests { .. }
                    | FindingKind::SlowDisk { .. }
                    | FindingKind::Starved { .. }
            )
        };
        let mut others = self.incident.findings.iter().filter(|other| {
            is_slow(&other.what)
                && other.members != finding.members
                && other.overlaps(finding.from, finding.until.unwrap_or(finding.from))
        });
        all.len() > 1 && self.have_logs(&all) && others.next().is_none()
    }
}
