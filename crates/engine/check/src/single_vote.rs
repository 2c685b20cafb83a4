//! One Vote per Term: a member votes for at most one candidate in a term, even across restarts.

use super::report::{Report, StepTime};
use quorum_cluster::{Observation, Property};
use quorum_raft::{NodeId, Term};
use quorum_sim::SmallMap;

/// Checks One Vote per Term by remembering the candidate that each member voted for in each term.
///
/// A vote counts once it is sent or persisted. A vote that is lost in a crash before then is ignored.
#[derive(Clone, Debug, Default)]
pub(super) struct SingleVoteChecker {
    granted_votes: SmallMap<(Term, NodeId), (NodeId, StepTime)>,
}

impl SingleVoteChecker {
    /// Records that `member` voted for `candidate` in `term`, and reports a violation if it already voted for another
    /// candidate.
    pub(crate) fn check_vote(
        &mut self,
        report: &mut Report,
        member: NodeId,
        term: Term,
        candidate: NodeId,
    ) {
        let now = report.now();
        let (first, observed_at) = *self
            .granted_votes
            .get_or_insert((term, member), (candidate, now));
        report.check(Property::OneVotePerTerm, first == candidate, || {
            let observation = |candidate| Observation::Voted {
                member,
                candidate,
                term,
            };
            (
                observed_at.to_evidence(observation(first)),
                observation(candidate),
            )
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn violations(votes: &[(u64, u64, u64)]) -> Vec<Property> {
        let mut checker = SingleVoteChecker::default();
        let mut report = Report::default();
        for (step, (member, term, candidate)) in (1..).zip(votes) {
            let (member, candidate) = (NodeId(*member), NodeId(*candidate));
            checker.check_vote(report.begin_test_step(step), member, Term(*term), candidate);
        }
        report.take_violated_properties()
    }

    #[test]
    fn second_vote_in_same_term_is_reported() {
        let second = [(3, 2, 1), (3, 5, 1), (3, 2, 2)];
        assert_eq!(violations(&second), [Property::OneVotePerTerm]);
    }

    #[test]
    fn repeated_and_unrelated_votes_are_accepted() {
        assert_eq!(
            violations(&[(3, 2, 1), (3, 2, 1), (3, 3, 2), (4, 2, 2)]),
            []
        );
    }
}
