//! The quorums of different configurations overlap.
//!
//! Configurations come into force when they are applied, so members can have different ones at the
//! same time. That is safe as long as two things hold, which are checked here. The quorums of each
//! new configuration overlap with those of the newest before it. And when a member decides
//! something (wins an election, or is the first to commit an entry), the quorums of its
//! configuration overlap with those of the newest one that is in force anywhere. The log says which
//! one is the newest: a member that is behind does not make an old one new.

use super::quorum::overlap;
use super::report::{Moment, Report};
use quorum_cluster::{Observation, Property};
use quorum_raft::{ConfState, Index, NodeId};

/// The configurations that have been in force so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Configurations {
    known: Vec<SeenConfiguration>,
    /// The place of the newest one, and the applied index of the member where it was last seen.
    newest: (usize, Index),
}

#[derive(Clone, Debug)]
struct SeenConfiguration {
    conf: ConfState,
    member: NodeId,
    seen: Moment,
}

impl Configurations {
    /// Called when a configuration is in force at a member that has applied the log up to
    /// `applied`.
    pub fn in_force(
        &mut self,
        report: &mut Report,
        member: NodeId,
        conf: &ConfState,
        applied: Index,
    ) {
        if conf.voters.is_empty() {
            return;
        }
        let known = self.known.iter().position(|known| known.conf == *conf);
        let place = known.unwrap_or_else(|| {
            self.expect_overlap(report, member, conf);
            self.known.push(SeenConfiguration {
                conf: conf.clone(),
                member,
                seen: report.now(),
            });
            self.known.len() - 1
        });
        if applied >= self.newest.1 {
            self.newest = (place, applied);
        }
    }

    /// The newest configuration that is in force anywhere.
    pub fn newest(&self) -> Option<&ConfState> {
        self.known.get(self.newest.0).map(|known| &known.conf)
    }

    /// Checks the configuration by which a member decides something.
    pub fn decides(&self, report: &mut Report, member: NodeId, conf: &ConfState) {
        self.expect_overlap(report, member, conf);
    }

    fn expect_overlap(&self, report: &mut Report, member: NodeId, conf: &ConfState) {
        let Some(newest) = self.known.get(self.newest.0) else {
            return;
        };
        let overlaps = newest.conf == *conf || overlap(&newest.conf, conf);
        report.expect(Property::QuorumsOverlap, overlaps, || {
            let claim = |member, conf: &ConfState| Observation::InForce {
                member,
                conf: conf.clone(),
            };
            let earlier = newest.seen.saw(claim(newest.member, &newest.conf));
            (earlier, claim(member, conf))
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn conf(voters: &[u64]) -> ConfState {
        ConfState::from_voters(voters.iter().copied().map(NodeId))
    }

    fn check(confs: &[ConfState], decides: &ConfState) -> Vec<Property> {
        let mut checker = Configurations::default();
        let mut report = Report::default();
        for (step, conf) in (1..).zip(confs) {
            checker.in_force(report.at(step), NodeId(1), conf, Index(step));
        }
        checker.decides(report.at(99), NodeId(2), decides);
        report.violated()
    }

    #[test]
    fn a_jump_by_two_voters_is_reported() {
        let (three, five) = (conf(&[1, 2, 3]), conf(&[1, 2, 3, 4, 5]));
        assert_eq!(
            check(&[three, five.clone()], &five),
            [Property::QuorumsOverlap]
        );
    }

    #[test]
    fn single_steps_are_fine() {
        let steps = [
            conf(&[1, 2, 3]),
            conf(&[1, 2, 3, 4]),
            conf(&[1, 2, 3, 4, 5]),
        ];
        assert_eq!(check(&steps, &steps[2]), []);
        assert_eq!(check(&steps, &steps[1]), [], "one step behind");
    }

    #[test]
    fn a_decision_two_steps_behind_is_reported() {
        let steps = [
            conf(&[1, 2, 3]),
            conf(&[1, 2, 3, 4]),
            conf(&[1, 2, 3, 4, 5]),
        ];
        assert_eq!(check(&steps, &steps[0]), [Property::QuorumsOverlap]);
    }

    #[test]
    fn who_lags_behind_does_not_make_an_old_configuration_new() {
        let steps = [
            (conf(&[1, 2, 3]), 1),
            (conf(&[1, 2, 3, 4]), 5),
            (conf(&[1, 2, 3]), 9),
            // A member that is behind, and one that has gone on.
            (conf(&[1, 2, 3, 4]), 7),
            (conf(&[1, 2]), 12),
        ];
        let mut checker = Configurations::default();
        let mut report = Report::default();
        let newest = steps.iter().map(|(conf, applied)| {
            checker.in_force(report.at(*applied), NodeId(1), conf, Index(*applied));
            checker.newest().expect("one is in force").voters.len()
        });
        assert_eq!(newest.collect::<Vec<_>>(), [3, 4, 3, 3, 2]);
    }
}
