//! Positions in a run.

use quorum_cluster::{TraceEvent, World};
use quorum_sim::SimTime;

/// A position in a run: the number of steps so far, and the time. It takes both, as time also
/// passes between steps, and several steps may happen at the same time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Position {
    /// The number of steps so far.
    pub step: u64,
    pub time: SimTime,
}

impl Position {
    pub const START: Position = Position {
        step: 0,
        time: SimTime::ZERO,
    };

    /// The present position of a world.
    pub fn of(world: &World) -> Position {
        Position {
            step: world.steps(),
            time: world.now(),
        }
    }

    /// The position after the step of a fact.
    pub(super) fn after_event(event: &TraceEvent) -> Position {
        Position {
            step: event.step,
            time: event.time,
        }
    }
}
