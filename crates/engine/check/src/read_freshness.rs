//! Fresh Answers: once any client has seen a revision, no later request gets a response with an older one.
//!
//! Every response carries the store's revision, and revisions follow log order. The real-time constraint of
//! linearizability therefore reduces to one comparison: a response's revision must be at least the highest revision
//! that any client had seen when the request was sent. Serializable reads may be stale and are exempt.
//!
//! This module compares only revisions. State Machine Safety ensures that a response has the right values for its
//! revision.

use super::report::{Report, StepTime};
use quorum_cluster::{Observation, OperationId, Property};
use quorum_kv::Revision;
use quorum_sim::SmallMap;

/// Detects stale responses by tracking the highest revision that clients have seen.
#[derive(Clone, Debug, Default)]
pub(super) struct FreshnessChecker {
    /// The highest revision in any response so far.
    highest_observed: Option<ObservedRevision>,
    /// For each pending operation, the highest revision that any client had seen when it was invoked.
    pending_min_revisions: SmallMap<OperationId, Option<ObservedRevision>>,
}

/// The revision in the response to an operation, and the step in which the response arrived.
#[derive(Clone, Copy, Debug)]
pub(super) struct ObservedRevision {
    pub operation: OperationId,
    pub revision: Revision,
    pub observed_at: StepTime,
}

impl ObservedRevision {
    /// Checks that this response isn't stale, and reports a violation of `property` if it is.
    ///
    /// `before` is the highest revision seen before the request was sent, and the response's revision must be at least
    /// that. `newest` is the highest revision seen so far, and is updated if this one is higher.
    pub(crate) fn check_not_stale(
        self,
        report: &mut Report,
        property: Property,
        before: Option<ObservedRevision>,
        newest: &mut Option<ObservedRevision>,
    ) {
        let fresh = before.is_none_or(|before| self.revision >= before.revision);
        report.check(property, fresh, || {
            let before = before.expect("a stale response has an earlier one to compare with");
            (
                before.observed_at.to_evidence(before.to_observation()),
                self.to_observation(),
            )
        });
        if newest.is_none_or(|newest| self.revision > newest.revision) {
            *newest = Some(self);
        }
    }

    fn to_observation(self) -> Observation {
        Observation::Saw {
            operation: self.operation,
            revision: self.revision,
        }
    }
}

impl FreshnessChecker {
    /// Records the lowest revision that the response to a newly invoked operation may have.
    pub(crate) fn on_invoke(&mut self, operation: OperationId) {
        self.pending_min_revisions
            .get_or_insert(operation, self.highest_observed);
    }

    /// Stops tracking an operation that failed without a response.
    pub(crate) fn on_failure(&mut self, operation: OperationId) {
        self.pending_min_revisions.remove(&operation);
    }

    /// Checks that a response's revision is at least the highest one seen before its operation was invoked.
    pub(crate) fn on_response(
        &mut self,
        report: &mut Report,
        operation: OperationId,
        revision: Revision,
    ) {
        let Some(min_revision) = self.pending_min_revisions.remove(&operation) else {
            return;
        };
        let observed = ObservedRevision {
            operation,
            revision,
            observed_at: report.now(),
        };
        observed.check_not_stale(
            report,
            Property::FreshAnswers,
            min_revision,
            &mut self.highest_observed,
        );
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks `(operation, revision)` events, where `None` is an invocation and `Some` is a response. Returns the
    /// violated properties.
    fn violations(events: &[(u64, Option<u64>)]) -> Vec<Property> {
        let mut checker = FreshnessChecker::default();
        let mut report = Report::default();
        for (step, (operation, revision)) in (1..).zip(events) {
            let operation = OperationId(*operation);
            match revision {
                None => checker.on_invoke(operation),
                Some(revision) => {
                    checker.on_response(
                        report.begin_test_step(step),
                        operation,
                        Revision(*revision),
                    );
                }
            }
        }
        report.take_violated_properties()
    }

    #[test]
    fn stale_response_is_reported() {
        let stale = [(1, None), (1, Some(5)), (2, None), (2, Some(4))];
        assert_eq!(violations(&stale), [Property::FreshAnswers]);
    }

    #[test]
    fn response_is_compared_with_highest_prior_revision() {
        let first = [(1, None), (1, Some(5)), (2, None), (2, Some(7))];
        let between = [(3, None), (3, Some(6))];
        assert_eq!(
            violations(&[&first[..], &between].concat()),
            [Property::FreshAnswers]
        );
    }

    #[test]
    fn concurrent_operations_may_see_either_revision() {
        let overlapping = [(1, None), (2, None), (1, Some(5)), (2, Some(4))];
        assert_eq!(violations(&overlapping), []);
    }

    #[test]
    fn failed_operation_is_no_longer_pending() {
        let (mut checker, mut report) = (FreshnessChecker::default(), Report::default());
        for operation in [1, 2].map(OperationId) {
            checker.on_invoke(operation);
        }
        checker.on_failure(OperationId(1));
        assert!(
            checker
                .pending_min_revisions
                .iter()
                .map(|(id, _)| *id)
                .eq([OperationId(2)])
        );
        checker.on_response(&mut report, OperationId(1), Revision(5));
        assert!(
            checker.highest_observed.is_none(),
            "a failed operation's revision is ignored"
        );
    }

    #[test]
    fn equal_revision_is_not_stale() {
        assert_eq!(
            violations(&[(1, None), (1, Some(5)), (2, None), (2, Some(5))]),
            []
        );
    }
}
