//! Freezes simulated time in a task until the student has acted.

use super::sandbox::branch_action_count;
use super::{Guide, StepPhase};
use quorum_script::Condition;
use quorum_sim::SimTime;
use quorum_timeline::{Position, Session};

/// A pause of simulated time that lasts until the student acts. Holds its start time and the action count at that time.
#[derive(Clone, Copy, Debug)]
pub(super) struct TimeFreeze {
    frozen_at: SimTime,
    action_count_at_freeze: usize,
}

impl Guide {
    /// Returns whether simulated time is frozen, so that all of the student's actions happen at the same instant.
    ///
    /// A puzzle freezes time at its start and after each goal, until the student's next move. It skips the freeze after
    /// a goal if waiting alone reaches the next one.
    pub fn is_frozen(&self) -> bool {
        self.freeze.is_some()
    }

    /// Freezes simulated time at the playhead if the current task is a puzzle or asks for a freeze with `still until`.
    pub(super) fn maybe_freeze(&mut self, session: &Session) {
        let freezes = match self.phase {
            StepPhase::Solving => self.unfreeze_condition().is_some() || self.is_puzzle(),
            StepPhase::Done { .. } => self.is_puzzle(),
            _ => false,
        };
        self.freeze = freezes.then(|| TimeFreeze {
            frozen_at: session.now(),
            action_count_at_freeze: branch_action_count(session.current_branch(), session),
        });
    }

    /// Unfreezes time if the student has advanced it or made the move that the task waits for. Returns `true` if so.
    pub(super) fn maybe_unfreeze(&mut self, session: &Session) -> bool {
        let Some(freeze) = self.freeze else {
            return false;
        };
        let has_acted = match self.unfreeze_condition() {
            Some(until) => until.holds(session.moment(), &self.played_step().name_bindings),
            None => {
                branch_action_count(session.current_branch(), session)
                    > freeze.action_count_at_freeze
            }
        };
        let unfreezes = has_acted || session.now() != freeze.frozen_at;
        if unfreezes {
            self.freeze = None;
        }
        unfreezes
    }

    /// Returns the condition that unfreezes simulated time, from the task's `still until` line. Returns `None` if any
    /// action unfreezes it: the task has no such line, or is a puzzle whose first goal has been reached.
    fn unfreeze_condition(&self) -> Option<&Condition> {
        let until = self.task()?.frozen_until.as_ref();
        until.filter(|_| !self.is_puzzle() || self.goals_reached() == 0)
    }

    /// Rewinds to `at`, where a puzzle goal was reached, and freezes time so that the student sees the cluster in the
    /// goal state. Does nothing if the student has acted since `at` or has rewound the playhead.
    pub(super) fn freeze_at_goal(&mut self, at: Position, session: &mut Session) {
        let last = session.last_action();
        if last.is_some_and(|action| action.step > at.step) || !session.is_live() {
            return;
        }
        if session.position() > at {
            let old = session.current_branch();
            session.seek_position(at);
            session.fork();
            if let Some(sandbox) = &mut self.sandbox {
                sandbox.follow_fork(old, session);
            }
            // The fork is now the current branch, so the old one can be deleted.
            let _ = session.delete_branch(old);
        }
        self.maybe_freeze(session);
    }
}
