//! Collects violations, and counts the checks of each property.

use quorum_cluster::{Evidence, Observation, Property, RecoveryMethod, Violation};
use quorum_sim::SimTime;

/// The maximum number of violations reported per property. Further violations are only counted, because a property that
/// fails once tends to keep failing.
const MAX_REPORTS_PER_PROPERTY: u64 = 20;

/// The number of times a property was checked and violated.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Count {
    /// The number of times the property was checked, whether or not it held.
    pub checked: u64,
    /// The number of checks that failed.
    pub violated: u64,
}

impl Count {
    /// Adds two counts field by field.
    pub(super) fn plus(self, other: Count) -> Count {
        Count {
            checked: self.checked + other.checked,
            violated: self.violated + other.violated,
        }
    }
}

/// A point in a simulation run: a step number and its simulated time.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct StepTime {
    pub step: u64,
    pub time: SimTime,
}

impl StepTime {
    /// Returns `observation` together with this step and time, as [`Evidence`] for a violation.
    pub(crate) fn to_evidence(self, observation: Observation) -> Evidence {
        Evidence {
            step: self.step,
            time: self.time,
            claim: observation,
        }
    }
}

/// The violations found in the current step, and the per-property counts for the whole run.
#[derive(Clone, Debug, Default)]
pub(super) struct Report {
    /// The step being checked.
    now: StepTime,
    counts: [Count; Property::ALL.len()],
    violations: Vec<Violation>,
    /// Whether an operator has performed disaster recovery, which may discard committed entries. From then on, only
    /// client-visible properties are checked.
    after_disaster_recovery: bool,
    /// The kind of disaster recovery that the operator performed, if any. A recovery may discard committed entries, so
    /// later violations name it as their cause.
    recovery_method: Option<RecoveryMethod>,
}

impl Report {
    /// Sets the step and time that subsequent checks are attributed to.
    pub(crate) fn begin_step(&mut self, now: StepTime) {
        self.now = now;
    }

    /// Returns the step being checked, and its time.
    pub(crate) fn now(&self) -> StepTime {
        self.now
    }

    /// Records a disaster recovery (`--force-new-cluster` or a snapshot restore).
    ///
    /// A recovery may discard committed entries, so later violations name `recovery` as their cause.
    ///
    /// If `recovery` is `None`, they name no cause. That lets a run recorded with an older version of the simulator
    /// replay with the same violations (see `Behaviour::attributes_data_loss_to_restore`).
    pub(crate) fn on_disaster_recovery(&mut self, recovery: Option<RecoveryMethod>) {
        self.after_disaster_recovery = true;
        self.recovery_method = recovery;
    }

    /// Returns whether checks of `property` still count.
    #[inline]
    pub(crate) fn is_checking(&self, property: Property) -> bool {
        !self.after_disaster_recovery || is_client_visible(property)
    }

    /// Records one check of `property`, and a violation unless `holds` is true.
    ///
    /// `contradiction` is called only to report a violation. It returns the earlier evidence and the observation from
    /// this step that contradicts it.
    #[inline]
    pub(crate) fn check(
        &mut self,
        property: Property,
        holds: bool,
        contradiction: impl FnOnce() -> (Evidence, Observation),
    ) {
        self.record_check(property);
        if !holds && self.count_violation_and_check_limit(property) {
            let (earlier, mut observation) = contradiction();
            if let Some(recovery) = self.recovery_method {
                observation = Observation::AfterLoss {
                    loss: recovery,
                    claim: observation.into(),
                };
            }
            self.violations.push(Violation {
                property,
                earlier,
                later: self.now.to_evidence(observation),
            });
        }
    }

    /// Counts one check of `property`, without recording a violation.
    #[inline]
    pub(crate) fn record_check(&mut self, property: Property) {
        self.counts[property as usize].checked += u64::from(self.is_checking(property));
    }

    /// Counts a violation, and returns whether to report it too. Only the first [`MAX_REPORTS_PER_PROPERTY`] violations
    /// of each property are reported.
    ///
    /// After a disaster recovery, which may discard committed entries, only violations that clients can see are counted
    /// or reported.
    #[cold]
    fn count_violation_and_check_limit(&mut self, property: Property) -> bool {
        if !self.is_checking(property) {
            return false;
        }
        let count = &mut self.counts[property as usize];
        count.violated += 1;
        count.violated <= MAX_REPORTS_PER_PROPERTY
    }

    pub(crate) fn count(&self, property: Property) -> Count {
        self.counts[property as usize]
    }

    /// Removes and returns the violations recorded since the last call.
    pub(crate) fn take_violations(&mut self) -> Vec<Violation> {
        std::mem::take(&mut self.violations)
    }
}

/// Returns whether `property` constrains responses to clients, rather than agreement among members.
fn is_client_visible(property: Property) -> bool {
    matches!(
        property,
        Property::FreshAnswers
            | Property::Linearizability
            | Property::OneRevision
            | Property::WholeWatches
    )
}

#[cfg(test)]
impl Report {
    /// Begins step number `step` in a test. For simplicity, the step's simulated time is `step` milliseconds.
    pub(crate) fn begin_test_step(&mut self, step: u64) -> &mut Report {
        self.begin_step(StepTime {
            step,
            time: SimTime(step * 1000),
        });
        self
    }

    /// Removes the recorded violations and returns the property of each.
    pub(crate) fn take_violated_properties(&mut self) -> Vec<Property> {
        self.take_violations()
            .into_iter()
            .map(|violation| violation.property)
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::Counter;
    use quorum_raft::NodeId;

    #[test]
    fn violations_beyond_limit_are_only_counted() {
        let mut report = Report::default();
        let observation = |value| Observation::Stands {
            member: NodeId(1),
            counter: Counter::Term,
            value,
        };
        for step in 0..100 {
            report
                .begin_test_step(step)
                .check(Property::NothingGoesBack, false, || {
                    (
                        StepTime::default().to_evidence(observation(step + 1)),
                        observation(step),
                    )
                });
        }
        assert_eq!(
            report.take_violations().len() as u64,
            MAX_REPORTS_PER_PROPERTY
        );
        let count = report.count(Property::NothingGoesBack);
        assert_eq!((count.checked, count.violated), (100, 100));
        assert_eq!(report.count(Property::LogMatching), Count::default());
    }
}
