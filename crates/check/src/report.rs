//! What the checks have found so far, and how often each of them was made.

use quorum_cluster::{Evidence, Observation, Property, RecoveryMethod, Violation};
use quorum_sim::SimTime;

/// The number of violations of each property that are reported in full; the rest is only counted. A
/// property that is violated once is often violated again and again.
const REPORTED: u64 = 20;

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
    pub(super) fn plus(self, other: Count) -> Count {
        Count {
            checked: self.checked + other.checked,
            violated: self.violated + other.violated,
        }
    }
}

/// The step and the time at which something was seen.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct Moment {
    pub step: u64,
    pub time: SimTime,
}

impl Moment {
    /// A claim that was seen then.
    pub fn saw(self, claim: Observation) -> Evidence {
        Evidence {
            step: self.step,
            time: self.time,
            claim,
        }
    }
}

/// Collects the violations of one step, and the counts of the whole run.
#[derive(Clone, Debug, Default)]
pub(super) struct Report {
    now: Moment,
    counts: [Count; Property::ALL.len()],
    found: Vec<Violation>,
    /// Whether an operator has started the cluster anew. Then what the old one had agreed on does
    /// not count any more, except for what clients were told.
    begun_anew: bool,
    /// How that was done, which is the cause of what clients miss.
    loss: Option<RecoveryMethod>,
}

impl Report {
    /// Begins the checks of another step.
    pub fn begin(&mut self, now: Moment) {
        self.now = now;
    }

    /// The step that is being checked.
    pub fn now(&self) -> Moment {
        self.now
    }

    /// Called when a cluster is started anew, by `--force-new-cluster` or from a snapshot. Violations name the loss,
    /// except in runs that were recorded before they did.
    pub fn begin_anew(&mut self, loss: Option<RecoveryMethod>) {
        self.begun_anew = true;
        self.loss = loss;
    }

    /// Notes the result of a check. `contradiction` returns the earlier claim, with when it was
    /// seen, and the claim of this step that contradicts it.
    #[inline]
    pub fn expect(
        &mut self,
        property: Property,
        holds: bool,
        contradiction: impl FnOnce() -> (Evidence, Observation),
    ) {
        self.holds(property);
        if !holds && self.is_broken(property) {
            let (earlier, mut claim) = contradiction();
            if let Some(loss) = self.loss {
                claim = Observation::AfterLoss {
                    loss,
                    claim: claim.into(),
                };
            }
            self.found.push(Violation {
                property,
                earlier,
                later: self.now.saw(claim),
            });
        }
    }

    /// Notes a check in which the property holds.
    #[inline]
    pub fn holds(&mut self, property: Property) {
        self.counts[property as usize].checked += 1;
    }

    /// Notes a violation. Returns whether to report it.
    #[cold]
    fn is_broken(&mut self, property: Property) -> bool {
        if self.begun_anew && !is_seen_by_clients(property) {
            return false;
        }
        let count = &mut self.counts[property as usize];
        count.violated += 1;
        count.violated <= REPORTED
    }

    pub fn count(&self, property: Property) -> Count {
        self.counts[property as usize]
    }

    /// The violations since the last call.
    pub fn take(&mut self) -> Vec<Violation> {
        std::mem::take(&mut self.found)
    }
}

/// Returns whether a property is about answers, and not about the agreement between the members.
fn is_seen_by_clients(property: Property) -> bool {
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
    pub fn at(&mut self, step: u64) -> &mut Report {
        self.begin(Moment {
            step,
            time: SimTime(step * 1000),
        });
        self
    }

    /// For tests: the properties that were found violated since the last call.
    pub fn violated(&mut self) -> Vec<Property> {
        self.take()
            .into_iter()
            .map(|found| found.property)
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::Counter;
    use quorum_raft::NodeId;

    #[test]
    fn a_flood_of_violations_is_counted_and_reported_only_in_part() {
        let mut report = Report::default();
        let claim = |value| Observation::Stands {
            member: NodeId(1),
            counter: Counter::Term,
            value,
        };
        for step in 0..100 {
            report
                .at(step)
                .expect(Property::NothingGoesBack, false, || {
                    (Moment::default().saw(claim(step + 1)), claim(step))
                });
        }
        assert_eq!(report.take().len() as u64, REPORTED);
        let count = report.count(Property::NothingGoesBack);
        assert_eq!((count.checked, count.violated), (100, 100));
        assert_eq!(report.count(Property::LogMatching), Count::default());
    }
}
