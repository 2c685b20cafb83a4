//! Fresh answers: no client sees a state older than one that any client saw before it asked.
//!
//! Every answer carries the revision of the store that it shows, and revisions are in the order
//! of the log. So linearizability in real time needs one number: the highest revision that any
//! client had seen when the question was asked. Serializable reads promise nothing and are left
//! out. (That answers hold the right values for their revision follows from State Machine Safety.)

use super::report::{Moment, Report};
use quorum_cluster::{Observation, OperationId, Property};
use quorum_kv::Revision;
use quorum_sim::SmallMap;

/// The revisions that clients have seen.
#[derive(Clone, Debug, Default)]
pub(super) struct Answers {
    /// The answer with the highest revision so far.
    highest: Option<Shown>,
    /// For each waiting operation, what had been seen when it was called.
    waiting: SmallMap<OperationId, Option<Shown>>,
}

/// A revision that the answer to an operation has shown.
#[derive(Clone, Copy, Debug)]
pub(super) struct Shown {
    pub operation: OperationId,
    pub revision: Revision,
    pub when: Moment,
}

impl Shown {
    /// Checks that this answer is not older than one that was seen before, and keeps the newer one in `newest`.
    pub fn expect_fresh(
        self,
        report: &mut Report,
        property: Property,
        before: Option<Shown>,
        newest: &mut Option<Shown>,
    ) {
        let fresh = before.is_none_or(|before| self.revision >= before.revision);
        report.expect(property, fresh, || {
            let before = before.expect("a stale answer is older than another one");
            (before.when.saw(before.claim()), self.claim())
        });
        if newest.is_none_or(|newest| self.revision > newest.revision) {
            *newest = Some(self);
        }
    }

    fn claim(self) -> Observation {
        Observation::Saw {
            operation: self.operation,
            revision: self.revision,
        }
    }
}

impl Answers {
    /// Called when a client sends a request that must see the newest state.
    pub fn called(&mut self, operation: OperationId) {
        self.waiting.get_or_insert(operation, self.highest);
    }

    /// Called when an operation has ended without an answer.
    pub fn failed(&mut self, operation: OperationId) {
        self.waiting.remove(&operation);
    }

    /// Checks the answer to an operation.
    pub fn answered(&mut self, report: &mut Report, operation: OperationId, revision: Revision) {
        let Some(floor) = self.waiting.remove(&operation) else {
            return;
        };
        let shown = Shown {
            operation,
            revision,
            when: report.now(),
        };
        shown.expect_fresh(report, Property::FreshAnswers, floor, &mut self.highest);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks calls (`None`) and answers with a revision, each with the number of its operation.
    fn check(events: &[(u64, Option<u64>)]) -> Vec<Property> {
        let mut answers = Answers::default();
        let mut report = Report::default();
        for (step, (operation, revision)) in (1..).zip(events) {
            let operation = OperationId(*operation);
            match revision {
                None => answers.called(operation),
                Some(revision) => {
                    answers.answered(report.at(step), operation, Revision(*revision));
                }
            }
        }
        report.violated()
    }

    #[test]
    fn an_answer_older_than_one_seen_before_the_call_is_reported() {
        let stale = [(1, None), (1, Some(5)), (2, None), (2, Some(4))];
        assert_eq!(check(&stale), [Property::FreshAnswers]);
    }

    #[test]
    fn an_answer_is_compared_with_the_newest_one_before_the_call() {
        let first = [(1, None), (1, Some(5)), (2, None), (2, Some(7))];
        let between = [(3, None), (3, Some(6))];
        assert_eq!(
            check(&[&first[..], &between].concat()),
            [Property::FreshAnswers]
        );
    }

    #[test]
    fn overlapping_operations_may_see_either_state() {
        let overlapping = [(1, None), (2, None), (1, Some(5)), (2, Some(4))];
        assert_eq!(check(&overlapping), []);
    }

    #[test]
    fn after_an_error_nobody_waits_for_an_answer() {
        let (mut answers, mut report) = (Answers::default(), Report::default());
        for operation in [1, 2].map(OperationId) {
            answers.called(operation);
        }
        answers.failed(OperationId(1));
        assert!(
            answers
                .waiting
                .iter()
                .map(|(id, _)| *id)
                .eq([OperationId(2)])
        );
        answers.answered(&mut report, OperationId(1), Revision(5));
        assert!(answers.highest.is_none(), "the client never saw it");
    }

    #[test]
    fn the_same_revision_is_fresh_enough() {
        assert_eq!(
            check(&[(1, None), (1, Some(5)), (2, None), (2, Some(5))]),
            []
        );
    }
}
