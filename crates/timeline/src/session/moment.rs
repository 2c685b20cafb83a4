//! Step-by-step inspection of a run without moving the playhead.

use super::Session;
use crate::history::SeekTarget;
use crate::position::Position;
use crate::run_state::{Operations, RunState};
use quorum_check::Checker;
use quorum_cluster::{Violation, World};

/// A borrowed view of a run at one step: the simulated world, the client operations and the checker results.
#[derive(Clone, Copy, Debug)]
pub struct Moment<'a> {
    /// The simulated members, clients and network.
    pub world: &'a World,
    /// The client operations invoked so far, oldest first.
    pub operations: &'a Operations,
    /// The state of the safety checkers.
    pub checker: &'a Checker,
    /// The violations reported so far, oldest first. Beyond a limit per property, violations are only counted.
    pub violations: &'a [Violation],
}

impl<'a> Moment<'a> {
    fn from_state(state: &'a RunState) -> Moment<'a> {
        Moment {
            world: &state.world,
            operations: &state.operations,
            checker: &state.checker,
            violations: &state.violations,
        }
    }

    /// Returns the simulated members, clients and network.
    pub fn world(self) -> &'a World {
        self.world
    }

    /// Returns the step and simulated time that this view shows.
    pub fn position(self) -> Position {
        Position::of(self.world)
    }

    /// Returns the client operations invoked so far, oldest first.
    pub fn operations(self) -> &'a Operations {
        self.operations
    }

    /// Returns the state of the safety checkers.
    pub fn checker(self) -> &'a Checker {
        self.checker
    }

    /// Returns the violations reported so far, oldest first. Beyond a limit per property, violations are only counted.
    pub fn violations(self) -> &'a [Violation] {
        self.violations
    }
}

/// A cursor that trails a session's playhead, so that a caller can inspect every step in between with
/// [`Session::advance_cursor`].
#[derive(Clone, Debug)]
pub struct TraceCursor {
    state: RunState,
}

impl TraceCursor {
    /// Returns the position in the run that the cursor has reached.
    pub fn position(&self) -> Position {
        self.state.position()
    }
}

impl Session {
    /// Returns a view of the run at the playhead.
    pub fn moment(&self) -> Moment<'_> {
        Moment::from_state(self.playhead_state())
    }

    /// Creates a cursor at the playhead, for use with [`Session::advance_cursor`].
    pub fn trace_cursor(&self) -> TraceCursor {
        TraceCursor {
            state: self.playhead_state().clone(),
        }
    }

    /// Moves `cursor` forward to the playhead, calling `visit` after each step. Does nothing if the cursor is not
    /// before the playhead.
    ///
    /// The cursor must be on the current branch.
    pub fn advance_cursor(&self, cursor: &mut TraceCursor, visit: &mut dyn FnMut(Moment<'_>)) {
        let until = SeekTarget::Step(self.steps());
        let on_step = &mut |state: &RunState| visit(Moment::from_state(state));
        self.history()
            .replay(&mut cursor.state, until, u64::MAX, &mut |_| (), on_step);
    }
}
