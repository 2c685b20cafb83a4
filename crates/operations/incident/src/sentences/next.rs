//! Where to look for the cause of a finding, and what to do.

use super::Teller;
use super::choice::{Refusal, refusal};
use crate::finding::{Finding, What};
use crate::last_words::meaning;
use crate::outline::{Standing, stretches};
use crate::said::Trouble;
use crate::stamp::SECOND;
use quorum_words::{Key, key};

impl Teller<'_> {
    /// Whether the log of each of these members is here.
    fn have_logs(&self, members: &[usize]) -> bool {
        let mut members = members
            .iter()
            .filter_map(|member| self.incident.members.get(*member));
        members.all(|member| member.has_log)
    }

    /// Where to look for the cause, and what to do.
    pub(super) fn next(&self, finding: &Finding) -> Option<Key> {
        let all: Vec<usize> = (0..self.incident.members.len()).collect();
        Some(match &finding.what {
            What::Killed => key!("incident.next-killed"),
            What::Failed { words, .. } => {
                let (_, next, is_drastic) = meaning(words)?;
                (!is_drastic || !self.runs_again(finding)).then_some(next)?
            }
            What::NoMajority if finding.members.is_empty() => key!("incident.next-who"),
            What::NoMajority if finding.until.is_none() => key!("incident.next-majority"),
            What::Gone(_) if self.have_logs(&finding.members) => key!("incident.next-log-before"),
            What::LeaderLost if finding.change.is_none() => key!("incident.next-leader"),
            What::LeaderLost if finding.members.len() > 1 => key!("incident.next-pre-vote"),
            What::LeaderLost if finding.until.is_some() => key!("incident.next-stepped-down"),
            What::LeaderLost if finding.is_seen_late() && !self.have_logs(&all) => {
                key!("incident.next-others")
            }
            What::Gone(_) | What::LeaderLost if !self.have_logs(&finding.members) => {
                key!("incident.next-log")
            }
            What::LeaderLost | What::LostContact => key!("incident.next-unknown"),
            What::SlowRequests { longest: 0, .. } => match self.incident.leader_at(finding.from) {
                Some(leader) if finding.members == [leader] => key!("incident.next-stalled"),
                _ => key!("incident.next-unknown"),
            },
            What::SlowRequests { .. } if self.is_only_slow_one(finding) => {
                key!("incident.next-slow")
            }
            What::Paused => key!("incident.next-paused"),
            What::CutOff { .. } => key!("incident.next-cut-off"),
            What::SlowDisk { .. } => key!("incident.next-disk"),
            What::Starved { .. } => key!("incident.next-processor"),
            What::NoSpace => key!("incident.next-space"),
            // The alarm names who differs from the leader, and the leader itself may be wrong.
            What::Corrupt => key!("incident.next-corrupt"),
            What::Foreign => key!("incident.next-foreign"),
            What::Certificate { why, .. } => match refusal(why) {
                Refusal::Certificate => key!("incident.next-certificate"),
                Refusal::ByOther => key!("incident.next-certificate-remote"),
                Refusal::NoTls => key!("incident.next-no-tls"),
            },
            What::Unreachable {
                why: Trouble::Certificate,
                ..
            } => key!("incident.next-certificate"),
            // Who reaches nobody does not know whether the others reach each other.
            What::Unreachable { by, .. }
                if by.len() == 1 && finding.members.len() + 1 == all.len() && all.len() > 2 =>
            {
                key!("incident.next-others")
            }
            What::Unreachable { .. } => key!("incident.next-unreachable"),
            What::ClockWrong { .. } => key!("incident.next-clock"),
            _ => return None,
        })
    }

    /// Whether the members ran again afterwards, for longer than a start takes that fails.
    fn runs_again(&self, finding: &Finding) -> bool {
        const LONG: i64 = 10 * SECOND;
        let Some(until) = finding.until else {
            return false;
        };
        let runs = |member: &usize| {
            let lane = self.incident.lanes.get(*member);
            let afterwards = (until, self.incident.span.1);
            let mut states = lane
                .into_iter()
                .flat_map(|lane| stretches(lane, afterwards));
            states.any(|(from, to, standing)| match standing {
                Standing::Unknown | Standing::Paused | Standing::Down => false,
                Standing::Follower | Standing::Candidate | Standing::Leader => to - from > LONG,
            })
        };
        finding.members.iter().all(runs)
    }

    /// Whether the logs of all members are here, and no other one was slow then.
    fn is_only_slow_one(&self, finding: &Finding) -> bool {
        let all: Vec<usize> = (0..self.incident.members.len()).collect();
        let is_slow = |what: &What| {
            matches!(
                what,
                What::SlowRequests { .. } | What::SlowDisk { .. } | What::Starved { .. }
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
