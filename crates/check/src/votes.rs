//! A member votes once in a term, even across restarts.

use super::report::{Moment, Report};
use quorum_cluster::{Observation, Property};
use quorum_raft::{NodeId, Term};
use quorum_sim::SmallMap;

/// The candidate that got the vote of each member in each term, as told by the messages that grant
/// it. A vote that a process loses in a crash before anybody has heard of it does not count.
#[derive(Clone, Debug, Default)]
pub(super) struct Votes {
    given: SmallMap<(Term, NodeId), (NodeId, Moment)>,
}

impl Votes {
    /// Checks a vote that a member has told a candidate, or that is on its disk.
    pub fn voted(&mut self, report: &mut Report, member: NodeId, term: Term, candidate: NodeId) {
        let now = report.now();
        let (first, seen) = *self.given.get_or_insert((term, member), (candidate, now));
        report.expect(Property::OneVotePerTerm, first == candidate, || {
            let claim = |candidate| Observation::Voted {
                member,
                candidate,
                term,
            };
            (seen.saw(claim(first)), claim(candidate))
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(votes: &[(u64, u64, u64)]) -> Vec<Property> {
        let mut checker = Votes::default();
        let mut report = Report::default();
        for (step, (member, term, candidate)) in (1..).zip(votes) {
            let (member, candidate) = (NodeId(*member), NodeId(*candidate));
            checker.voted(report.at(step), member, Term(*term), candidate);
        }
        report.violated()
    }

    #[test]
    fn a_second_vote_in_a_term_is_reported() {
        let second = [(3, 2, 1), (3, 5, 1), (3, 2, 2)];
        assert_eq!(check(&second), [Property::OneVotePerTerm]);
    }

    #[test]
    fn a_repeated_vote_and_votes_of_other_terms_and_members_are_fine() {
        assert_eq!(check(&[(3, 2, 1), (3, 2, 1), (3, 3, 2), (4, 2, 2)]), []);
    }
}
