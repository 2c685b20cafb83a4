//! What the checks have found so far, and how often each of them was made.

use quorum_cluster::{Evidence, Observation, Property, RecoveryMethod, Violation};
use quorum_sim::SimTime;

/// The number of violations of each property that are reported in full; the rest is only counted. A
/// property that is violated once is often violated again and again.
const MAX_REPORTS_PER_PROPERTY: u64 = 20;

/// How often a property was checked.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Count {
    /// The number of checks.
    pub checked: u64,
    /// The number of checks in which it did not hold.
    pub violated: u64,
}

impl Count {
    /// The sum of both.
    pub(super) fn sum(self, other: Count) -> Count {
        Count {
            checked: self.checked + other.checked,
            violated: self.violated + other.violated,
        }
    }
}

/// The step and the time at which something was seen.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct StepTime {
    pub step: u64,
    pub time: SimTime,
}

impl StepTime {
    /// A claim that was seen then.
    pub fn to_evidence(self, observation: Observation) -> Evidence {
        Evidence {
            step: self.step,
            time: self.time,
            claim: observation,
        }
    }
}

/// Collects the violations of one step, and the counts of the whole run.
#[derive(Clone, Debug, Default)]
pub(super) struct Report {
    now: StepTime,
    counts: [Count; Property::ALL.len()],
    violations: Vec<Violation>,
    /// Whether an operator has started the cluster anew. Then what the old one had agreed on does
    /// not count any more, except for what clients were told.
    after_disaster_recovery: bool,
    /// How that was done, which is the cause of what clients miss.
    recovery_method: Option<RecoveryMethod>,
}

impl Report {
    /// Begins the checks of another step.
    pub fn begin_step(&mut self, now: StepTime) {
        self.now = now;
    }

    /// The step that is being checked.
    pub fn now(&self) -> StepTime {
        self.now
    }

    /// Called when a cluster is started anew, by `--force-new-cluster` or from a snapshot. Violations name the loss,
    /// except in runs that were recorded before they did.
    pub fn on_disaster_recovery(&mut self, recovery: Option<RecoveryMethod>) {
        self.after_disaster_recovery = true;
        self.recovery_method = recovery;
    }

    /// Notes the result of a check. `contradiction` returns the earlier claim, with when it was
    /// seen, and the claim of this step that contradicts it.
    #[inline]
    pub fn check(
        &mut self,
        property: Property,
        holds: bool,
        contradiction: impl FnOnce() -> (Evidence, Observation),
    ) {
        self.record_check(property);
        if !holds && self.record_violation(property) {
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

    /// Notes a check in which the property holds.
    #[inline]
    pub fn record_check(&mut self, property: Property) {
        self.counts[property as usize].checked += 1;
    }

    /// Notes a violation. Returns whether to report it.
    #[cold]
    fn record_violation(&mut self, property: Property) -> bool {
        if self.after_disaster_recovery && !is_client_visible(property) {
            return false;
        }
        let count = &mut self.counts[property as usize];
        count.violated += 1;
        count.violated <= MAX_REPORTS_PER_PROPERTY
    }

    pub fn count(&self, property: Property) -> Count {
        self.counts[property as usize]
    }

    /// The violations since the last call.
    pub fn take_violations(&mut self) -> Vec<Violation> {
        std::mem::take(&mut self.violations)
    }
}

/// Returns whether a property is about answers, and not about the agreement between the members.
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
    /// For tests: begins this step.
    pub fn at_step(&mut self, step: u64) -> &mut Report {
        self.begin_step(StepTime {
            step,
            time: SimTime(step * 1000),
        });
        self
    }

    /// For tests: the properties that were found violated since the last call.
    pub fn take_violated_properties(&mut self) -> Vec<Property> {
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
                .at_step(step)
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
