//! Whether clients could write, which is what matters first. It follows from the findings, so a saved incident has it too.

use super::Incident;
use super::finding::{Finding, What};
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
    pub fn least(&self) -> i64 {
        self.certain.iter().map(|(from, to)| to - from).sum()
    }

    /// And how long at most, if the lines tell.
    pub fn most(&self) -> Option<i64> {
        let all = self.possible.iter().map(|(from, to)| to - from);
        (!self.is_open).then(|| all.sum())
    }
}

impl Incident {
    pub fn outages(&self) -> Outages {
        let mut all = Outages::default();
        self.findings.iter().for_each(|one| self.add(one, &mut all));
        // Whoever has only warnings sees no elections. And a single member may have stood still, and missed some.
        let logs = self.members.iter().filter(|member| member.has_log).count();
        let is_told = |finding: &Finding| {
            let change = finding.change.filter(|change| !change.in_order)?;
            Some(self.members[change.before].has_log && !finding.is_seen_late())
        };
        let are_told = self.findings.iter().filter_map(is_told).min();
        all.is_open |= 2 * logs < self.voters.max(3) && are_told != Some(true);
        all.is_open |= self.reigns.iter().all(|reign| reign.term == 0);
        for times in [&mut all.certain, &mut all.possible] {
            times.shared_sort();
            times.dedup_by(|next, last| {
                let overlaps = next.0 <= last.1;
                last.1 = if overlaps { last.1.max(next.1) } else { last.1 };
                overlaps
            });
        }
        all
    }

    /// Who was elected last before this moment.
    pub fn leader_at(&self, at: Timestamp) -> Option<usize> {
        let mut before = self.reigns.iter().rev();
        before.find(|one| one.from <= at).map(|one| one.leader)
    }

    fn add(&self, finding: &Finding, all: &mut Outages) {
        let (election, (begin, end), count) = (self.election.0, self.span, finding.members.len());
        let leader = self.leader_at(finding.from_latest);
        let leads = leader.is_some_and(|leader| finding.members.contains(&leader));
        let (mut until, mut earliest) = (finding.until, finding.until_earliest);
        // From when on it is certain.
        let certain = match (&finding.what, finding.change) {
            (_, Some(change)) if change.in_order => return,
            (_, Some(change)) => {
                (until, earliest) = (change.next.map(|_| change.at), None);
                // A saved incident may have 0 for a time that is not known.
                all.is_open |= change.without == 0;
                (change.without > 0).then(|| change.at - change.without)
            }
            (What::NoMajority | What::NoSpace, _) => Some(finding.from_latest),
            (What::Paused, _) if leads => Some(finding.from_latest),
            (What::Corrupt | What::LeaderLost | What::SlowRequests { longest: 0, .. }, _) => None,
            (What::Unreachable { .. }, _) if leads || 2 * count >= self.voters.max(3) => None,
            _ => return,
        };
        // A follower misses its leader after one election timeout or two, and a leader its followers. Requests take longer.
        let unnoticed = match &finding.what {
            What::LeaderLost if count == 1 => 2 * election,
            What::SlowRequests { .. } => 5 * SECOND + 2 * election,
            What::CutOff { .. } | What::Paused | What::Unreachable { .. } => election,
            what => election * i64::from(what.is_slow()),
        };
        let (from, to) = (finding.from - unnoticed, until.unwrap_or(end));
        all.possible.push((from.max(begin).min(to), to));
        // It may have begun long before the lines do, or ended long after them.
        all.is_open |= from <= begin || until.is_none() || earliest.is_some() && to >= end;
        if let Some(from) = certain {
            all.certain.push((from, earliest.unwrap_or(to).max(from)));
            all.lasts |= until.is_none();
        }
    }
}
