//! Monotonicity: terms and indexes never decrease.
//!
//! - A running member's term never decreases, and starts no lower than its persisted term.
//! - The persisted term and snapshot index never decrease, even across restarts.
//! - The commit index and the applied index never decrease while a member is running. They may be lower after a
//!   restart, because a member doesn't sync its disk just to save them. It doesn't need to: it learns the commit index
//!   from the leader and applies the entries again.
//! - A leader's match index for a member never decreases during its term.

use super::report::{Report, StepTime};
use quorum_cluster::{Counter, Observation, Property};
use quorum_raft::NodeId;

/// The last observed value of a term or index that must never decrease.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct MonotonicCounter {
    value: u64,
    observed_at: StepTime,
}

impl MonotonicCounter {
    /// Sets the value without checking it, for example after a restart.
    pub(crate) fn reset(&mut self, value: u64, observed_at: StepTime) {
        *self = MonotonicCounter { value, observed_at };
    }

    pub(crate) fn value(&self) -> u64 {
        self.value
    }

    /// Stores `value`, and reports a Monotonicity violation if it is lower than the previous value.
    #[inline]
    pub(crate) fn check_and_update(
        &mut self,
        report: &mut Report,
        member: NodeId,
        counter: Counter,
        value: u64,
    ) {
        // Fast path: most steps leave most counters unchanged.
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
            number.check_and_update(
                report.begin_test_step(step),
                NodeId(1),
                Counter::Commit,
                *value,
            );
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
