//! Step-by-step inspection of a run, without changing the position that the session shows.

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
    /// The safety violations so far, oldest first. For each safety property, only the first 20 violations are listed.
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

    /// Returns the safety violations so far, oldest first. For each safety property, only the first 20 violations are
    /// listed.
    pub fn violations(self) -> &'a [Violation] {
        self.violations
    }
}

/// A bookmark in a run, for inspecting the state after every step.
///
/// Create it with [`Session::cursor_at_playhead`] and advance the session. [`Session::visit_steps_since_cursor`] then visits each step
/// between the bookmark and the session's new position.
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
    /// Returns the world, client operations and checker results at the [playhead](Session), bundled as one view.
    pub fn moment(&self) -> Moment<'_> {
        Moment::from_state(self.playhead_state())
    }

    /// Bookmarks the session's current position, so that [`Session::visit_steps_since_cursor`] can later visit every step after
    /// it.
    pub fn cursor_at_playhead(&self) -> TraceCursor {
        TraceCursor {
            state: self.playhead_state().clone(),
        }
    }

    /// Moves `cursor` forward to [`Session::position`], calling `visit` with the state after each step. Does nothing if
    /// the cursor is already at or after that position.
    ///
    /// The cursor must be on the current branch.
    pub fn visit_steps_since_cursor(
        &self,
        cursor: &mut TraceCursor,
        visit: &mut dyn FnMut(Moment<'_>),
    ) {
        let until = SeekTarget::Step(self.steps());
        let on_step = &mut |state: &RunState| visit(Moment::from_state(state));
        self.history()
            .replay(&mut cursor.state, until, u64::MAX, &mut |_| (), on_step);
    }
}
