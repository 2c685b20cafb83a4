//! Numbers that must never decrease.
//!
//! What holds exactly:
//! - the term of a running process never falls, and it starts with the term on its disk at least;
//! - the term and the snapshot on a disk never fall, across restarts too (a disk that is wiped
//!   from outside is a new disk);
//! - commit index and applied index never fall while a process runs. After a restart they may be
//!   lower: neither is worth a sync, and both are learned again;
//! - the index up to which a leader knows a log to agree never falls while it leads.

use super::report::{Moment, Report};
use quorum_cluster::{Counter, Observation, Property};
use quorum_raft::NodeId;

/// The last value of a number that must never decrease.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Monotonic {
    value: u64,
    seen: Moment,
}

impl Monotonic {
    /// Begins again with this value.
    pub fn reset(&mut self, value: u64, seen: Moment) {
        *self = Monotonic { value, seen };
    }

    pub fn value(&self) -> u64 {
        self.value
    }

    /// Checks the present value of the number.
    #[inline]
    pub fn is(&mut self, report: &mut Report, member: NodeId, counter: Counter, value: u64) {
        // Most numbers do not change in most steps.
        if value == self.value {
            return report.holds(Property::NothingGoesBack);
        }
        let before = *self;
        report.expect(Property::NothingGoesBack, value >= before.value, || {
            let claim = |value| Observation::Stands {
                member,
                counter,
                value,
            };
            (before.seen.saw(claim(before.value)), claim(value))
        });
        self.reset(value, report.now());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(values: &[u64]) -> Vec<Property> {
        let mut number = Monotonic::default();
        let mut report = Report::default();
        for (step, value) in (1..).zip(values) {
            number.is(report.at(step), NodeId(1), Counter::Commit, *value);
        }
        report.violated()
    }

    #[test]
    fn a_fall_by_one_is_reported_once() {
        assert_eq!(check(&[3, 4, 3, 3, 4]), [Property::NothingGoesBack]);
    }

    #[test]
    fn standing_still_is_fine() {
        assert_eq!(check(&[0, 3, 3, 4]), []);
    }
}
