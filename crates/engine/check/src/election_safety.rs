//! Election Safety: at most one leader can be elected in a given term (Raft paper, §5.2).

use super::report::{Report, StepTime};
use quorum_cluster::{Observation, Property};
use quorum_raft::{NodeId, Term};
use quorum_sim::SmallMap;

/// Checks Election Safety by remembering the first leader observed in each term.
#[derive(Clone, Debug, Default)]
pub(super) struct ElectionSafetyChecker {
    leaders: SmallMap<Term, (NodeId, StepTime)>,
}

impl ElectionSafetyChecker {
    /// Records that `member` acts as the leader of `term`, and reports a violation if the term already had a different
    /// leader.
    pub(crate) fn check_leader(&mut self, report: &mut Report, member: NodeId, term: Term) {
        let now = report.now();
        let (first, observed_at) = *self.leaders.get_or_insert(term, (member, now));
        report.check(Property::ElectionSafety, first == member, || {
            let observation = |member| Observation::Leads { member, term };
            (
                observed_at.to_evidence(observation(first)),
                observation(member),
            )
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn violations(leaders: &[(u64, u64)]) -> Vec<Property> {
        let mut elections = ElectionSafetyChecker::default();
        let mut report = Report::default();
        for (step, (member, term)) in (1..).zip(leaders) {
            elections.check_leader(report.begin_test_step(step), NodeId(*member), Term(*term));
        }
        report.take_violated_properties()
    }

    #[test]
    fn two_leaders_in_same_term_are_reported() {
        assert_eq!(violations(&[(1, 2), (2, 2)]), [Property::ElectionSafety]);
        assert_eq!(
            violations(&[(1, 2), (2, 3), (3, 4), (2, 2)]),
            [Property::ElectionSafety]
        );
    }

    #[test]
    fn concurrent_leaders_in_different_terms_are_accepted() {
        assert_eq!(violations(&[(1, 2), (2, 3), (1, 2), (2, 3)]), []);
    }

    #[test]
    fn evidence_names_both_leaders_and_times() {
        let mut elections = ElectionSafetyChecker::default();
        let mut report = Report::default();
        elections.check_leader(report.begin_test_step(7), NodeId(1), Term(2));
        elections.check_leader(report.begin_test_step(9), NodeId(3), Term(2));
        assert_eq!(
            report.take_violations()[0].to_string(),
            "Election Safety is violated: infra1 is the leader of term 2 (step 7, 0.007 s), but infra3 is the leader of \
             term 2 (step 9, 0.009 s)"
        );
    }
}
