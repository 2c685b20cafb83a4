//! Quorums Overlap: members that use different configurations can't make conflicting decisions.
//!
//! A configuration takes effect when a member applies it, so members can use different ones at the same time. Of all
//! configurations that any member has applied, the *newest* is the one that comes last in the log. A lagging member
//! that applies an old configuration doesn't change which one is the newest.
//!
//! This module checks the two conditions that make configuration changes safe:
//!
//! 1. When a configuration is applied for the first time, its quorums overlap those of the newest one so far.
//! 2. When a member wins an election or is the first to commit an entry, the quorums of its configuration overlap those
//!    of the newest one.

use super::quorum::quorums_overlap;
use super::report::{Report, StepTime};
use quorum_cluster::{Observation, Property};
use quorum_raft::{ConfState, Index, NodeId};

/// Checks that the configurations in use have overlapping quorums (the Quorums Overlap property). Remembers every
/// configuration that a member has applied.
#[derive(Clone, Debug, Default)]
pub(super) struct QuorumOverlapChecker {
    observed_configs: Vec<ObservedConfig>,
    newest_config: NewestConfig,
}

/// A reference to the newest configuration, in log order, that any member has applied.
#[derive(Clone, Debug, Default)]
struct NewestConfig {
    /// The configuration's position in `QuorumOverlapChecker::observed_configs`.
    index_in_observed_configs: usize,
    /// The highest applied index that any member had when it switched to this configuration. A switch at a lower index
    /// comes from a member that is catching up, so it doesn't replace this configuration as the newest.
    applied_index: Index,
}

#[derive(Clone, Debug)]
struct ObservedConfig {
    conf: ConfState,
    member: NodeId,
    observed_at: StepTime,
}

impl QuorumOverlapChecker {
    /// Records that `member` uses `conf` after applying the log up to `applied`.
    ///
    /// If no member has used `conf` before, first checks that its quorums overlap those of the newest configuration
    /// applied so far.
    pub(crate) fn on_config_applied(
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
        if applied >= self.newest_config.applied_index {
            self.newest_config = NewestConfig {
                index_in_observed_configs: position,
                applied_index: applied,
            };
        }
    }

    /// Returns the newest configuration, in log order, that any member has applied.
    pub(crate) fn newest_config(&self) -> Option<&ConfState> {
        self.observed_configs
            .get(self.newest_config.index_in_observed_configs)
            .map(|known| &known.conf)
    }

    /// Checks that the quorums of `conf` overlap those of the newest configuration that any member has applied. Called
    /// when `member` wins an election or commits an entry while using `conf`.
    pub(crate) fn on_quorum_decision(&self, report: &mut Report, member: NodeId, conf: &ConfState) {
        self.check_overlap(report, member, conf);
    }

    fn check_overlap(&self, report: &mut Report, member: NodeId, conf: &ConfState) {
        let Some(newest) = self
            .observed_configs
            .get(self.newest_config.index_in_observed_configs)
        else {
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
            checker.on_config_applied(report.begin_test_step(step), NodeId(1), conf, Index(step));
        }
        checker.on_quorum_decision(report.begin_test_step(99), NodeId(2), deciding_conf);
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
        assert_eq!(
            violations(&steps, &steps[1]),
            [],
            "one configuration behind"
        );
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
            // A lagging member applies the older configuration, then another member applies a new one.
            (conf(&[1, 2, 3, 4]), 7),
            (conf(&[1, 2]), 12),
        ];
        let mut checker = QuorumOverlapChecker::default();
        let mut report = Report::default();
        let newest = steps.iter().map(|(conf, applied)| {
            checker.on_config_applied(
                report.begin_test_step(*applied),
                NodeId(1),
                conf,
                Index(*applied),
            );
            checker
                .newest_config()
                .expect("a configuration was applied")
                .voters
                .len()
        });
        assert_eq!(newest.collect::<Vec<_>>(), [3, 4, 3, 3, 2]);
    }
}
