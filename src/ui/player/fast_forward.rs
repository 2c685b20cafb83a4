//! Goes to a later moment as fast as the machine can. The run seems to play meanwhile, so the page reacts, and *Pause* stops
//! it.

use super::Player;
use crate::cluster::OperationId;
use crate::sim::SimTime;
use crate::timeline::Position;

/// Where the run goes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FastForwardTarget {
    Time(SimTime),
    /// The end of an operation, or this moment if that is earlier.
    OperationEnd(OperationId, SimTime),
}

/// A run on its way.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct FastForward {
    target: FastForwardTarget,
    /// Where it is. If it is somewhere else, somebody has moved the playhead or done something, and meant that instead.
    position: Position,
    /// Whether the run plays on when it is there.
    was_playing: bool,
}

impl Player {
    /// Goes to a later moment. If that is near, the run is there at once.
    pub fn fast_forward_to(&mut self, target: FastForwardTarget) {
        /// The same as for a run that is opened.
        const MAX_BLOCKING_STEPS: u64 = 3_000;
        self.fast_forward = Some(FastForward {
            target,
            position: self.session.position(),
            was_playing: self.playback.is_playing,
        });
        self.playback.is_playing = true;
        let start = self.session.steps();
        while self.session.steps() < start + MAX_BLOCKING_STEPS
            && self.continue_fast_forward(&|| true)
        {}
    }

    /// Goes on until there is `should_yield`. Returns whether the run is still on its way.
    pub(super) fn continue_fast_forward(&mut self, should_yield: &dyn Fn() -> bool) -> bool {
        /// An operation may end at any moment, so the run stops soon after each.
        const POLL_INTERVAL_US: u64 = 10_000;
        let Some(state) = self.fast_forward.take() else {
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
        let is_current = self.session.position() == state.position;
        while is_current && !is_done(self) {
            let until = match state.target {
                FastForwardTarget::Time(time) => time,
                FastForwardTarget::OperationEnd(_, latest) => {
                    self.session.now().after(POLL_INTERVAL_US).min(latest)
                }
            };
            let is_late = !self.advance_to(until, should_yield);
            let position = self.session.position();
            self.fast_forward = Some(FastForward { position, ..state });
            if is_late || should_yield() {
                return true;
            }
        }
        self.fast_forward = None;
        self.playback.is_playing = state.was_playing;
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::{Action, WorldOptions};
    use crate::raft::NodeId;
    use crate::timeline::Session;

    /// A paused run of 25 members.
    fn paused_player() -> Player {
        let options = WorldOptions::with_members(25);
        let mut player = Player::new(Session::new(options, 7).unwrap());
        player.playback.is_playing = false;
        player
    }

    #[test]
    fn near_target_is_reached_at_once_and_far_one_in_slices() {
        let mut player = paused_player();
        player.fast_forward_to(FastForwardTarget::Time(SimTime(10_000)));
        assert_eq!(player.session.now(), SimTime(10_000));
        assert!(!player.playback.is_playing && player.fast_forward.is_none());
        let far = SimTime(20_000_000);
        player.fast_forward_to(FastForwardTarget::Time(far));
        assert!(player.playback.is_playing && player.session.now() < far);
        let mut slices = 0;
        while player.advance_time_slice(1, &|| true) > 0 {
            slices += 1;
        }
        assert!(slices > 10, "{slices}");
        assert_eq!(player.session.now(), far);
        assert!(!player.playback.is_playing, "it is paused as before");
    }

    #[test]
    fn pause_or_action_cancels_fast_forward() {
        let far = FastForwardTarget::Time(SimTime(20_000_000));
        let mut player = paused_player();
        player.fast_forward_to(far);
        player.playback.toggle();
        player.refresh(0);
        player.playback.toggle();
        assert!(player.fast_forward.is_none());
        player.fast_forward_to(far);
        let member = NodeId(2);
        player.session.act(Action::Crash { member }).unwrap();
        let position = player.session.position();
        assert_eq!(player.advance_time_slice(1, &|| true), 0);
        assert_eq!(player.session.position(), position);
    }
}
