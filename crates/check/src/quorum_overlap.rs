//! The quorums of different configurations overlap.
//!
//! Configurations come into force when they are applied, so members can have different ones at the
//! same time. That is safe as long as two things hold, which are checked here. The quorums of each
//! new configuration overlap with those of the newest before it. And when a member decides
//! something (wins an election, or is the first to commit an entry), the quorums of its
//! configuration overlap with those of the newest one that is in force anywhere. The log says which
//! one is the newest: a member that is behind does not make an old one new.

use super::quorum::quorums_overlap;
use super::report::{Report, StepTime};
use quorum_cluster::{Observation, Property};
use quorum_raft::{ConfState, Index, NodeId};

/// The configurations that have been in force so far.
#[derive(Clone, Debug, Default)]
pub(super) struct QuorumOverlapChecker {
    observed_configs: Vec<ObservedConfig>,
    /// The place of the newest one, and the applied index of the member where it was last seen.
    newest_config: (usize, Index),
}

#[derive(Clone, Debug)]
struct ObservedConfig {
    conf: ConfState,
    member: NodeId,
    observed_at: StepTime,
}

impl QuorumOverlapChecker {
    /// Called when a configuration is in force at a member that has applied the log up to
    /// `applied`.
    pub fn on_config_applied(
        &mut self,
        report: &mut Report,
        member: NodeId,
        conf: &ConfState,
        applied: Index,
    ) {
        if conf.voters.is_empty() {
            return;
        }
        let known = self
            .observed_configs
            .iter()
            .position(|known| known.conf == *conf);
        let position = known.unwrap_or_else(|| {
            self.check_overlap(report, member, conf);
            self.observed_configs.push(ObservedConfig {
                conf: conf.clone(),
                member,
                observed_at: report.now(),
            });
            self.observed_configs.len() - 1
        });
        if applied >= self.newest_config.1 {
            self.newest_config = (position, applied);
        }
    }

    /// The newest configuration that is in force anywhere.
    pub fn newest_config(&self) -> Option<&ConfState> {
        self.observed_configs
            .get(self.newest_config.0)
            .map(|known| &known.conf)
    }

    /// Checks the configuration by which a member decides something.
    pub fn on_quorum_decision(&self, report: &mut Report, member: NodeId, conf: &ConfState) {
        self.check_overlap(report, member, conf);
    }

    fn check_overlap(&self, report: &mut Report, member: NodeId, conf: &ConfState) {
        let Some(newest) = self.observed_configs.get(self.newest_config.0) else {
            return;
        };
        let overlaps = newest.conf == *conf || quorums_overlap(&newest.conf, conf);
        report.check(Property::QuorumsOverlap, overlaps, || {
            let observation = |member, conf: &ConfState| Observation::InForce {
                member,
                conf: conf.clone(),
            };
            let earlier = newest
                .observed_at
                .to_evidence(observation(newest.member, &newest.conf));
            (earlier, observation(member, conf))
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn conf(voters: &[u64]) -> ConfState {
        ConfState::from_voters(voters.iter().copied().map(NodeId))
    }

    fn violations(confs: &[ConfState], deciding_conf: &ConfState) -> Vec<Property> {
        let mut checker = QuorumOverlapChecker::default();
        let mut report = Report::default();
        for (step, conf) in (1..).zip(confs) {
            checker.on_config_applied(report.at_step(step), NodeId(1), conf, Index(step));
        }
        checker.on_quorum_decision(report.at_step(99), NodeId(2), deciding_conf);
        report.take_violated_properties()
    }

    #[test]
    fn adding_two_voters_at_once_is_reported() {
        let (three, five) = (conf(&[1, 2, 3]), conf(&[1, 2, 3, 4, 5]));
        assert_eq!(
            violations(&[three, five.clone()], &five),
            [Property::QuorumsOverlap]
        );
    }

    #[test]
    fn single_voter_changes_are_accepted() {
        let steps = [
            conf(&[1, 2, 3]),
            conf(&[1, 2, 3, 4]),
            conf(&[1, 2, 3, 4, 5]),
        ];
        assert_eq!(violations(&steps, &steps[2]), []);
        assert_eq!(violations(&steps, &steps[1]), [], "one step behind");
    }

    #[test]
    fn decision_two_configs_behind_is_reported() {
        let steps = [
            conf(&[1, 2, 3]),
            conf(&[1, 2, 3, 4]),
            conf(&[1, 2, 3, 4, 5]),
        ];
        assert_eq!(violations(&steps, &steps[0]), [Property::QuorumsOverlap]);
    }

    #[test]
    fn lagging_member_does_not_change_newest_config() {
        let steps = [
            (conf(&[1, 2, 3]), 1),
            (conf(&[1, 2, 3, 4]), 5),
            (conf(&[1, 2, 3]), 9),
            // A member that is behind, and one that has gone on.
            (conf(&[1, 2, 3, 4]), 7),
            (conf(&[1, 2]), 12),
        ];
        let mut checker = QuorumOverlapChecker::default();
        let mut report = Report::default();
        let newest = steps.iter().map(|(conf, applied)| {
            checker.on_config_applied(report.at_step(*applied), NodeId(1), conf, Index(*applied));
            checker
                .newest_config()
                .expect("one is in force")
                .voters
                .len()
        });
        assert_eq!(newest.collect::<Vec<_>>(), [3, 4, 3, 3, 2]);
    }
}
