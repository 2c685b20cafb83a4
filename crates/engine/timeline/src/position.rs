//! Positions, which identify a point in a simulation run by its step count and simulated time.

use quorum_cluster::{TraceEvent, World};
use quorum_sim::SimTime;

/// A position in a run, given as a step count and a simulated time.
///
/// A step is one simulator event or one action. Both fields are needed, because time also passes between steps and
/// several steps can share a timestamp.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Position {
    /// The number of steps executed so far.
    pub step: u64,
    /// The simulated time, at or after the time of the last executed step.
    pub time: SimTime,
}

impl Position {
    /// The start of every run: step 0 at time 0.
    pub const START: Position = Position {
        step: 0,
        time: SimTime::ZERO,
    };

    /// Returns the current position of `world`.
    pub fn of(world: &World) -> Position {
        Position {
            step: world.steps(),
            time: world.now(),
        }
    }

    /// Returns the position just after the step that emitted `event`.
    pub(super) fn after_event(event: &TraceEvent) -> Position {
        Position {
            step: event.step,
            time: event.time,
        }
    }
}
