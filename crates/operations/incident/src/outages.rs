//! Whether clients could write, which is what matters first. It follows from the findings, so a saved incident has it too.

use super::Incident;
use super::finding::{Finding, FindingKind};
use super::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;

/// The times in which nobody could write, from when to when, in order.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Outages {
    /// The lines leave no doubt about these.
    pub certain: Vec<(Timestamp, Timestamp)>,
    /// As far as the lines tell of trouble, the outages lay within these times. They contain the certain ones.
    pub possible: Vec<(Timestamp, Timestamp)>,
    /// Whether there may have been more than the lines tell.
    pub is_open: bool,
    /// Whether the last certain one still lasts when the logs end.
    pub lasts: bool,
}

impl Outages {
    /// How long nobody could write at least, in microseconds.
    pub fn min_downtime_us(&self) -> i64 {
        self.certain.iter().map(|(from, to)| to - from).sum()
    }

    /// And how long at most, if the lines tell.
    pub fn max_downtime_us(&self) -> Option<i64> {
        let lengths = self.possible.iter().map(|(from, to)| to - from);
        (!self.is_open).then(|| lengths.sum())
    }
}

impl Incident {
    pub fn outages(&self) -> Outages {
        let mut outages = Outages::default();
        self.findings
            .iter()
            .for_each(|f| self.add_outage(f, &mut outages));
        // Whoever has only warnings sees no elections. And a single member may have stood still, and missed some.
        let logs = self.members.iter().filter(|member| member.has_log).count();
        let is_logged = |finding: &Finding| {
            let change = finding.change.filter(|change| !change.in_order)?;
            Some(self.members[change.before].has_log && !finding.is_bare_leader_loss())
        };
        let are_logged = self.findings.iter().filter_map(is_logged).min();
        outages.is_open |= 2 * logs < self.voters.max(3) && are_logged != Some(true);
        outages.is_open |= self.reigns.iter().all(|reign| reign.term == 0);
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

    /// Who was elected last before this moment.
    pub fn leader_at(&self, at: Timestamp) -> Option<usize> {
        let mut before = self.reigns.iter().rev();
        before
            .find(|reign| reign.from <= at)
            .map(|reign| reign.leader)
    }

    fn add_outage(&self, finding: &Finding, outages: &mut Outages) {
        let (election, (start, end), count) = (self.election.0, self.span, finding.members.len());
        let leader = self.leader_at(finding.from_latest);
        let leads = leader.is_some_and(|leader| finding.members.contains(&leader));
        let (mut until, mut earliest) = (finding.until, finding.until_earliest);
        // From when on it is certain.
        let certain = match (&finding.what, finding.change) {
            (_, Some(change)) if change.in_order => return,
            (_, Some(change)) => {
                (until, earliest) = (change.next.map(|_| change.at), None);
                // A saved incident may have 0 for a time that is not known.
                outages.is_open |= change.without == 0;
                (change.without > 0).then(|| change.at - change.without)
            }
            (FindingKind::NoMajority | FindingKind::NoSpace, _) => Some(finding.from_latest),
            (FindingKind::Paused, _) if leads => Some(finding.from_latest),
            (
                FindingKind::Corrupt
                | FindingKind::LeaderLost
                | FindingKind::SlowRequests { longest: 0, .. },
                _,
            ) => None,
            (FindingKind::Unreachable { .. }, _) if leads || 2 * count >= self.voters.max(3) => {
                None
            }
            _ => return,
        };
        // A follower misses its leader after one election timeout or two, and a leader its followers. Requests take longer.
        let unnoticed = match &finding.what {
            FindingKind::LeaderLost if count == 1 => 2 * election,
            FindingKind::SlowRequests { .. } => 5 * SECOND + 2 * election,
            FindingKind::CutOff { .. } | FindingKind::Paused | FindingKind::Unreachable { .. } => {
                election
            }
            kind => election * i64::from(kind.is_slow()),
        };
        let (from, to) = (finding.from - unnoticed, until.unwrap_or(end));
        outages.possible.push((from.max(start).min(to), to));
        // It may have begun long before the lines do, or ended long after them.
        outages.is_open |= from <= start || until.is_none() || earliest.is_some() && to >= end;
        if let Some(from) = certain {
            outages
                .certain
                .push((from, earliest.unwrap_or(to).max(from)));
            outages.lasts |= until.is_none();
        }
    }
}
