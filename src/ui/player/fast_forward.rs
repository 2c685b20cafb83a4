//! Fast-forward: advances the simulation as fast as possible, in time slices. It counts as playback, so the UI stays
//! responsive and *Pause* cancels it.

use super::Player;
use quorum_cluster::OperationId;
use quorum_sim::SimTime;
use quorum_timeline::Position;

/// The point at which a fast-forward stops.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum FastForwardTarget {
    Time(SimTime),
    /// The completion of a client operation, or the given time if that comes first.
    OperationEnd(OperationId, SimTime),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct FastForward {
    target: FastForwardTarget,
    /// The position that the fast-forward has reached. If the playhead is elsewhere, the user has moved it or acted on
    /// the cluster, so the fast-forward is cancelled.
    reached_position: Position,
    /// Whether playback continues after the target is reached.
    was_playing: bool,
}

impl Player {
    /// Starts a fast-forward. Runs up to about 3,000 simulation steps immediately, and the rest in later clock ticks.
    pub(crate) fn fast_forward_to(&mut self, target: FastForwardTarget) {
        /// The steps to run synchronously, as many as when a saved run is opened.
        const MAX_BLOCKING_STEPS: u64 = 3_000;
        self.pacing.fast_forward = Some(FastForward {
            target,
            reached_position: self.session.position(),
            was_playing: self.playback.is_playing,
        });
        self.playback.is_playing = true;
        let start = self.session.steps();
        while self.session.steps() < start + MAX_BLOCKING_STEPS
            && self.continue_fast_forward(&|| true)
        {}
    }

    /// Continues the fast-forward until `should_yield` returns `true`. Returns whether it is still in progress.
    pub(super) fn continue_fast_forward(&mut self, should_yield: &dyn Fn() -> bool) -> bool {
        /// The simulated time between two checks of whether the operation has completed.
        const POLL_INTERVAL_US: u64 = 10_000;
        let Some(state) = self.pacing.fast_forward.take() else {
            return false;
        };
        let is_done = |player: &Player| match state.target {
            FastForwardTarget::Time(time) => player.session.now() >= time,
            FastForwardTarget::OperationEnd(operation, latest) => {
                let mut operations = player.session.operations().iter().rev();
                let found = operations.find(|op| op.id == operation);
                player.session.now() >= latest || found.is_none_or(|op| op.returned.is_some())
            }
        };
        let is_current = self.session.position() == state.reached_position;
        while is_current && !is_done(self) {
            let until = match state.target {
                FastForwardTarget::Time(time) => time,
                FastForwardTarget::OperationEnd(_, latest) => {
                    self.session.now().after(POLL_INTERVAL_US).min(latest)
                }
            };
            let is_late = !self.advance_to(until, should_yield);
            let position = self.session.position();
            self.pacing.fast_forward = Some(FastForward {
                reached_position: position,
                ..state
            });
            if is_late || should_yield() {
                return true;
            }
        }
        self.pacing.fast_forward = None;
        self.playback.is_playing = state.was_playing;
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{Action, WorldOptions};
    use quorum_raft::NodeId;
    use quorum_timeline::Session;

    fn paused_player() -> Player {
        Player::new_paused(Session::new(WorldOptions::with_members(25), 7).unwrap())
    }

    #[test]
    fn near_target_is_reached_at_once_and_far_one_in_slices() {
        let mut player = paused_player();
        player.fast_forward_to(FastForwardTarget::Time(SimTime(10_000)));
        assert_eq!(player.session.now(), SimTime(10_000));
        assert!(!player.playback.is_playing && player.pacing.fast_forward.is_none());
        let far = SimTime(20_000_000);
        player.fast_forward_to(FastForwardTarget::Time(far));
        assert!(player.playback.is_playing && player.session.now() < far);
        let mut slices = 0;
        while player.advance_time_slice(1, &|| true) > 0 {
            slices += 1;
        }
        assert!(slices > 10, "{slices}");
        assert_eq!(player.session.now(), far);
        assert!(!player.playback.is_playing, "paused again afterwards");
    }

    #[test]
    fn pause_or_action_cancels_fast_forward() {
        let far = FastForwardTarget::Time(SimTime(20_000_000));
        let mut player = paused_player();
        player.fast_forward_to(far);
        player.playback.toggle();
        player.refresh(0);
        player.playback.toggle();
        assert!(player.pacing.fast_forward.is_none());
        player.fast_forward_to(far);
        let member = NodeId(2);
        player.session.act(Action::Crash { member }).unwrap();
        let position = player.session.position();
        assert_eq!(player.advance_time_slice(1, &|| true), 0);
        assert_eq!(player.session.position(), position);
    }
}
