//! Divides time among causes.

use super::Cause;
use quorum_sim::SimTime;

/// The time of a request. Each moment of it goes to one cause: the first that claims it.
#[derive(Debug)]
pub(super) struct Spent {
    /// The time that no cause has claimed yet, in order.
    free: Vec<(SimTime, SimTime)>,
    parts: Vec<(Cause, u64)>,
}

impl Spent {
    pub fn new(from: SimTime, to: SimTime) -> Spent {
        Spent {
            free: vec![(from, to)],
            parts: Vec::new(),
        }
    }

    /// Gives a cause the time between two moments, as far as it is free.
    pub fn give(&mut self, from: SimTime, to: SimTime, cause: Cause) {
        let mut us = 0;
        let mut left = Vec::new();
        for (begin, end) in self.free.drain(..) {
            let (first, last) = (begin.max(from).min(end), end.min(to).max(begin));
            us += last.since(first);
            let rests = match first < last {
                true => [(begin, first), (last, end)],
                false => [(begin, end), (end, end)],
            };
            left.extend(rests.into_iter().filter(|(begin, end)| begin < end));
        }
        self.free = left;
        match self.parts.iter_mut().find(|(other, _)| *other == cause) {
            _ if us == 0 => {}
            Some((_, sum)) => *sum += us,
            None => self.parts.push((cause, us)),
        }
    }

    /// How much time each cause got, in microseconds.
    pub fn parts(self) -> Vec<(Cause, u64)> {
        self.parts
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_moment_goes_to_the_first_that_claims_it() {
        let mut spent = Spent::new(SimTime(10), SimTime(100));
        spent.give(SimTime(20), SimTime(30), Cause::Leader);
        spent.give(SimTime(0), SimTime(25), Cause::Lost);
        spent.give(SimTime(25), SimTime(25), Cause::Majority);
        spent.give(SimTime(200), SimTime(300), Cause::Majority);
        spent.give(SimTime::ZERO, SimTime(u64::MAX), Cause::Network);
        spent.give(SimTime::ZERO, SimTime(u64::MAX), Cause::Majority);
        let parts = [(Cause::Leader, 10), (Cause::Lost, 10), (Cause::Network, 70)];
        assert_eq!(spent.parts(), parts);
    }
}
