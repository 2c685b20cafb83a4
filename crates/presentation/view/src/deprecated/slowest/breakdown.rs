//! Latency breakdown: divides a request's duration among causes.

use super::Cause;
use quorum_sim::SimTime;

/// A request's latency, divided among causes. If causes overlap in time, the one recorded first gets the overlap.
#[derive(Debug)]
pub(super) struct LatencyBreakdown {
    /// The time ranges that no cause has claimed yet, in chronological order.
    unattributed_ranges: Vec<(SimTime, SimTime)>,
    us_by_cause: Vec<(Cause, u64)>,
}

impl LatencyBreakdown {
    pub fn new(from: SimTime, to: SimTime) -> LatencyBreakdown {
        LatencyBreakdown {
            unattributed_ranges: vec![(from, to)],
            us_by_cause: Vec::new(),
        }
    }

    /// Attributes to `cause` the part of `from..to` that no other cause has claimed.
    pub fn attribute(&mut self, from: SimTime, to: SimTime, cause: Cause) {
        let mut us = 0;
        let mut remaining = Vec::new();
        for (start, end) in self.unattributed_ranges.drain(..) {
            let (first, last) = (start.max(from).min(end), end.min(to).max(start));
            us += last.since(first);
            let rests = if first < last {
                [(start, first), (last, end)]
            } else {
                [(start, end), (end, end)]
            };
            remaining.extend(rests.into_iter().filter(|(start, end)| start < end));
        }
        self.unattributed_ranges = remaining;
        let mut totals = self.us_by_cause.iter_mut();
        match totals.find(|(other, _)| *other == cause) {
            _ if us == 0 => {}
            Some((_, sum)) => *sum += us,
            None => self.us_by_cause.push((cause, us)),
        }
    }

    /// Returns the time attributed to each cause, in microseconds.
    pub fn into_totals(self) -> Vec<(Cause, u64)> {
        self.us_by_cause
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn overlapping_time_is_attributed_to_the_first_cause() {
        let mut breakdown = LatencyBreakdown::new(SimTime(10), SimTime(100));
        breakdown.attribute(SimTime(20), SimTime(30), Cause::Leader);
        breakdown.attribute(SimTime(0), SimTime(25), Cause::Lost);
        breakdown.attribute(SimTime(25), SimTime(25), Cause::Majority);
        breakdown.attribute(SimTime(200), SimTime(300), Cause::Majority);
        breakdown.attribute(SimTime::ZERO, SimTime(u64::MAX), Cause::Network);
        breakdown.attribute(SimTime::ZERO, SimTime(u64::MAX), Cause::Majority);
        let parts = [(Cause::Leader, 10), (Cause::Lost, 10), (Cause::Network, 70)];
        assert_eq!(breakdown.into_totals(), parts);
    }
}
