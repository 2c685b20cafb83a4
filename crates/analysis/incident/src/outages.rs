//! Computes the periods in which the cluster couldn't accept writes. It needs only the findings, not the logs.

use super::Incident;
use super::finding::{Finding, FindingKind};
use super::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;

/// The periods in which the cluster couldn't accept writes, as sorted, disjoint `(start, end)` pairs.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Outages {
    /// The outages that the logs prove.
    pub certain: Vec<(Timestamp, Timestamp)>,
    /// The possible outages, each from its earliest possible start to its latest possible end. Includes `certain`.
    pub possible: Vec<(Timestamp, Timestamp)>,
    /// Whether there may have been more downtime than `possible` covers.
    pub is_unbounded: bool,
    /// Whether the last certain outage is still ongoing when the logs end.
    pub is_ongoing: bool,
}

impl Outages {
    /// Returns the lower bound on total write downtime.
    pub fn min_downtime_us(&self) -> i64 {
        self.certain.iter().map(|(from, to)| to - from).sum()
    }

    /// Returns the upper bound on total write downtime, or `None` if the logs don't give one.
    pub fn max_downtime_us(&self) -> Option<i64> {
        let lengths = self.possible.iter().map(|(from, to)| to - from);
        (!self.is_unbounded).then(|| lengths.sum())
    }
}

impl Incident {
    pub fn outages(&self) -> Outages {
        let mut outages = Outages::default();
        for finding in &self.findings {
            self.add_outage_from(finding, &mut outages);
        }
        // Logs with only warnings show no elections, and a single member may have been paused and missed some.
        let logs = self.members.iter().filter(|member| member.has_log).count();
        let is_logged = |finding: &Finding| {
            let change = finding.leader_change.filter(|change| !change.graceful)?;
            Some(self.members[change.old_leader].has_log && !finding.is_unexplained_leader_loss())
        };
        let are_logged = self.findings.iter().filter_map(is_logged).min();
        outages.is_unbounded |= 2 * logs < self.max_voters.max(3) && are_logged != Some(true);
        outages.is_unbounded |= self
            .leaderships
            .iter()
            .all(|leadership| leadership.term == 0);
        for times in [&mut outages.certain, &mut outages.possible] {
            times.shared_sort();
            times.dedup_by(|next, last| {
                let overlaps = next.0 <= last.1;
                last.1 = if overlaps { last.1.max(next.1) } else { last.1 };
                overlaps
            });
        }
        outages
    }

    /// Returns the index of the member that was most recently elected leader as of `at`.
    pub fn leader_at(&self, at: Timestamp) -> Option<usize> {
        let leadership = self
            .leaderships
            .iter()
            .rfind(|leadership| leadership.from <= at)?;
        Some(leadership.leader)
    }

    fn add_outage_from(&self, finding: &Finding, outages: &mut Outages) {
        use FindingKind::*;
        let (election, (start, end), count) =
            (self.election_timeout.0, self.span, finding.members.len());
        let leader = self.leader_at(finding.from_latest);
        let leads = leader.is_some_and(|leader| finding.members.contains(&leader));
        let (mut until, mut earliest) = (finding.until, finding.until_earliest);
        // The time from which the outage is certain, or `None` if it is only possible.
        let certain = match (&finding.kind, finding.leader_change) {
            (_, Some(change)) if change.graceful => return,
            (_, Some(change)) => {
                (until, earliest) = (change.new_leader.map(|_| change.at), None);
                // A saved incident may use 0 for an unknown gap.
                outages.is_unbounded |= change.leaderless_us == 0;
                (change.leaderless_us > 0).then(|| change.at - change.leaderless_us)
            }
            (QuorumLost | NoSpace, _) => Some(finding.from_latest),
            (Paused, _) if leads => Some(finding.from_latest),
            (Corrupt | LeaderLost | SlowRequests { longest_us: 0, .. }, _) => None,
            (Unreachable { .. }, _) if leads || 2 * count >= self.max_voters.max(3) => None,
            _ => return,
        };
        // Members notice a lost leader or follower after one or two election timeouts. Requests time out even later.
        let detection_delay_us = match &finding.kind {
            LeaderLost if count == 1 => 2 * election,
            SlowRequests { .. } => 5 * SECOND + 2 * election,
            Partitioned { .. } | Paused | Unreachable { .. } => election,
            kind => election * i64::from(kind.is_slow_member()),
        };
        let (from, to) = (finding.from - detection_delay_us, until.unwrap_or(end));
        outages.possible.push((from.max(start).min(to), to));
        // The outage may have begun long before the logs start, or ended long after they end.
        outages.is_unbounded |= from <= start || until.is_none() || earliest.is_some() && to >= end;
        if let Some(from) = certain {
            let certain_until = earliest.unwrap_or(to).max(from);
            outages.certain.push((from, certain_until));
            outages.is_ongoing |= until.is_none();
        }
    }
}
