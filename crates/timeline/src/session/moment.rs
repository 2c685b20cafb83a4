//! Looks at a run moment by moment, without moving the playhead.

use super::Session;
use crate::history::SeekTarget;
use crate::position::Position;
use crate::run_state::{Operations, RunState};
use quorum_check::Checker;
use quorum_cluster::{Violation, World};

/// The state of a run at one moment, and what the clients and checkers have seen by then.
#[derive(Clone, Copy, Debug)]
pub struct Moment<'a> {
    pub world: &'a World,
    /// The operations of clients, oldest first.
    pub operations: &'a Operations,
    pub checker: &'a Checker,
    /// The violations that are reported in full, oldest first.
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

    pub fn world(self) -> &'a World {
        self.world
    }

    pub fn position(self) -> Position {
        Position::of(self.world)
    }

    /// The operations of clients, oldest first.
    pub fn operations(self) -> &'a Operations {
        self.operations
    }

    pub fn checker(self) -> &'a Checker {
        self.checker
    }

    /// The violations that are reported in full, oldest first.
    pub fn violations(self) -> &'a [Violation] {
        self.violations
    }
}

/// A position that follows the playhead: [`Session::advance_cursor`] shows every step between the two.
#[derive(Clone, Debug)]
pub struct TraceCursor {
    state: RunState,
}

impl TraceCursor {
    pub fn position(&self) -> Position {
        self.state.position()
    }
}

impl Session {
    /// The moment at the playhead.
    pub fn moment(&self) -> Moment<'_> {
        Moment::from_state(self.playhead_state())
    }

    /// Starts a trail at the playhead.
    pub fn trace_cursor(&self) -> TraceCursor {
        TraceCursor {
            state: self.playhead_state().clone(),
        }
    }

    /// Calls `see` after each step from the trail's position to the playhead, and moves the trail there. The trail has
    /// to be on the current branch. Does nothing if it is not before the playhead.
    pub fn advance_cursor(&self, cursor: &mut TraceCursor, visit: &mut dyn FnMut(Moment<'_>)) {
        let until = SeekTarget::Step(self.steps());
        let on_step = &mut |state: &RunState| visit(Moment::from_state(state));
        self.history()
            .replay(&mut cursor.state, until, u64::MAX, &mut |_| (), on_step);
    }
}
