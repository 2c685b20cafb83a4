//! Divides time among causes.

use super::Cause;
use quorum_sim::SimTime;

/// The time of a request. Each moment of it goes to one cause: the first that claims it.
#[derive(Debug)]
pub(super) struct LatencyBreakdown {
    /// The time that no cause has claimed yet, in order.
    unattributed: Vec<(SimTime, SimTime)>,
    us_by_cause: Vec<(Cause, u64)>,
}

impl LatencyBreakdown {
    pub fn new(from: SimTime, to: SimTime) -> LatencyBreakdown {
        LatencyBreakdown {
            unattributed: vec![(from, to)],
            us_by_cause: Vec::new(),
        }
    }

    /// Gives a cause the time between two moments, as far as it is free.
    pub fn attribute(&mut self, from: SimTime, to: SimTime, cause: Cause) {
        let mut us = 0;
        let mut remaining = Vec::new();
        for (start, end) in self.unattributed.drain(..) {
            let (first, last) = (start.max(from).min(end), end.min(to).max(start));
            us += last.since(first);
            let rests = if first < last {
                [(start, first), (last, end)]
            } else {
                [(start, end), (end, end)]
            };
            remaining.extend(rests.into_iter().filter(|(start, end)| start < end));
        }
        self.unattributed = remaining;
        match self
            .us_by_cause
            .iter_mut()
            .find(|(other, _)| *other == cause)
        {
            _ if us == 0 => {}
            Some((_, sum)) => *sum += us,
            None => self.us_by_cause.push((cause, us)),
        }
    }

    /// How much time each cause got, in microseconds.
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
