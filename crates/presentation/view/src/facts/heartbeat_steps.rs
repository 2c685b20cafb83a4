//! The steps of a scenario in which only time passes. Their subject is the heartbeats, which are otherwise too fast to
//! follow and have no label.

use quorum_cluster::TICK_US;
use quorum_sim::SimTime;
use quorum_timeline::{Position, Session};
use std::ops::RangeInclusive;

/// The number of heartbeat intervals that such a step shows. The rest of a longer step plays as usual.
const SHOWN_INTERVALS: u64 = 6;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct HeartbeatSteps(Vec<RangeInclusive<Position>>);

impl HeartbeatSteps {
    /// Keeps those `steps` of the current branch that take time, and have no action and no response to a request.
    pub(crate) fn new(
        session: &Session,
        steps: impl Iterator<Item = RangeInclusive<Position>>,
    ) -> HeartbeatSteps {
        let actions = session.recording().actions;
        let only_time_passes = |step: &RangeInclusive<Position>| {
            let (from, to) = (*step.start(), *step.end());
            let mut operations = session
                .branch_operations()
                .iter()
                .filter(|it| !it.client.is_kubernetes_client());
            from.time < to.time
                && !actions
                    .iter()
                    .any(|it| from.step < it.step && it.step <= to.step)
                && !operations.any(|it| {
                    it.returned
                        .as_ref()
                        .is_some_and(|(at, _)| from.time < *at && *at <= to.time)
                })
        };
        HeartbeatSteps(steps.filter(only_time_passes).collect())
    }

    /// Returns the time until which heartbeats are slow and labelled, if they are at the playhead.
    pub fn shown_until(&self, session: &Session) -> Option<SimTime> {
        let step = self.0.iter().rfind(|it| it.contains(&session.position()))?;
        let interval_us = session.options().raft.heartbeat_interval * TICK_US;
        let until = step
            .start()
            .time
            .after(SHOWN_INTERVALS * interval_us)
            .min(step.end().time);
        let has_user_acted = session
            .last_action()
            .is_some_and(|it| it.step > step.start().step);
        (session.now() <= until && !has_user_acted).then_some(until)
    }
}
