//! Quorums Overlap: members that use different configurations can't make conflicting decisions.
//!
//! A configuration takes effect when it is applied, so members can use different ones at the same time. This is safe
//! under two conditions, both checked here:
//!
//! 1. The quorums of each new configuration overlap those of the previously newest one.
//! 2. When a member makes a decision (wins an election, or is the first to commit an entry), the quorums of its
//!    configuration overlap those of the newest configuration applied by any member.
//!
//! "Newest" refers to log order, so an old configuration doesn't become the newest when a lagging member applies it.

use super::quorum::quorums_overlap;
use super::report::{Report, StepTime};
use quorum_cluster::{Observation, Property};
use quorum_raft::{ConfState, Index, NodeId};

/// Checks Quorums Overlap by tracking every configuration that a member has applied.
#[derive(Clone, Debug, Default)]
pub(super) struct QuorumOverlapChecker {
    observed_configs: Vec<ObservedConfig>,
    newest_config: NewestConfig,
}

/// A reference to the newest configuration, in log order, that any member has applied.
#[derive(Clone, Debug, Default)]
struct NewestConfig {
    /// The configuration's position in `QuorumOverlapChecker::observed_configs`.
    position: usize,
    /// The highest applied index at which any member was seen to switch to this configuration. If a member switches to
    /// another configuration at a lower index, it is catching up, and that configuration is older.
    applied_index: Index,
}

#[derive(Clone, Debug)]
struct ObservedConfig {
    conf: ConfState,
    member: NodeId,
    observed_at: StepTime,
}

impl QuorumOverlapChecker {
    /// Records that `member` uses `conf` after applying the log up to `applied`. If no member has used `conf` before,
    /// checks that its quorums overlap those of the newest configuration.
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
        if applied >= self.newest_config.applied_index {
            self.newest_config = NewestConfig {
                position,
                applied_index: applied,
            };
        }
    }

    /// Returns the newest configuration, in log order, that any member has applied.
    pub fn newest_config(&self) -> Option<&ConfState> {
        self.observed_configs
            .get(self.newest_config.position)
            .map(|known| &known.conf)
    }

    /// Checks that `conf`, under which `member` won an election or committed an entry, overlaps the newest
    /// configuration.
    pub fn on_quorum_decision(&self, report: &mut Report, member: NodeId, conf: &ConfState) {
        self.check_overlap(report, member, conf);
    }

    fn check_overlap(&self, report: &mut Report, member: NodeId, conf: &ConfState) {
        let Some(newest) = self.observed_configs.get(self.newest_config.position) else {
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
            checker.on_config_applied(report.at_step(*applied), NodeId(1), conf, Index(*applied));
            checker
                .newest_config()
                .expect("a configuration was applied")
                .voters
                .len()
        });
        assert_eq!(newest.collect::<Vec<_>>(), [3, 4, 3, 3, 2]);
    }
}
