//! Numbers that must never decrease.
//!
//! What holds exactly:
//! - the term of a running process never falls, and it starts with the term on its disk at least;
//! - the term and the snapshot on a disk never fall, across restarts too (a disk that is wiped
//!   from outside is a new disk);
//! - commit index and applied index never fall while a process runs. After a restart they may be
//!   lower: neither is worth a sync, and both are learned again;
//! - the index up to which a leader knows a log to agree never falls while it leads.

use super::report::{Report, StepTime};
use quorum_cluster::{Counter, Observation, Property};
use quorum_raft::NodeId;

/// The last value of a number that must never decrease.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct MonotonicCounter {
    value: u64,
    observed_at: StepTime,
}

impl MonotonicCounter {
    /// Begins again with this value.
    pub fn reset(&mut self, value: u64, observed_at: StepTime) {
        *self = MonotonicCounter { value, observed_at };
    }

    pub fn value(&self) -> u64 {
        self.value
    }

    /// Checks the present value of the number.
    #[inline]
    pub fn check_and_update(
        &mut self,
        report: &mut Report,
        member: NodeId,
        counter: Counter,
        value: u64,
    ) {
        // Most numbers do not change in most steps.
        if value == self.value {
            return report.record_check(Property::NothingGoesBack);
        }
        let previous = *self;
        report.check(Property::NothingGoesBack, value >= previous.value, || {
            let observation = |value| Observation::Stands {
                member,
                counter,
                value,
            };
            (
                previous
                    .observed_at
                    .to_evidence(observation(previous.value)),
                observation(value),
            )
        });
        self.reset(value, report.now());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn violations(values: &[u64]) -> Vec<Property> {
        let mut number = MonotonicCounter::default();
        let mut report = Report::default();
        for (step, value) in (1..).zip(values) {
            number.check_and_update(report.at_step(step), NodeId(1), Counter::Commit, *value);
        }
        report.take_violated_properties()
    }

    #[test]
    fn decrease_is_reported_once() {
        assert_eq!(violations(&[3, 4, 3, 3, 4]), [Property::NothingGoesBack]);
    }

    #[test]
    fn unchanged_value_is_accepted() {
        assert_eq!(violations(&[0, 3, 3, 4]), []);
    }
}
