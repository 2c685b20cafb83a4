//! Freezes simulated time in a task until the student has acted.

use super::sandbox::count_actions;
use super::{Guide, StepPhase};
use quorum_script::Condition;
use quorum_sim::SimTime;
use quorum_timeline::{Position, Session};

/// The simulated time at which a task was frozen, and the number of actions recorded by then.
#[derive(Clone, Copy, Debug)]
pub(super) struct TimeFreeze {
    frozen_at: SimTime,
    prior_actions: usize,
}

impl Guide {
    /// Returns whether simulated time is frozen, so that all of the student's actions happen at the same instant. A
    /// puzzle freezes until the next move at its start and at each goal, unless waiting alone reaches the next goal.
    pub fn is_frozen(&self) -> bool {
        self.freeze.is_some()
    }

    /// Freezes time at the playhead if the current task is a puzzle or has a `still until` condition.
    pub(super) fn maybe_freeze(&mut self, session: &Session) {
        let freezes = match self.phase {
            StepPhase::Doing => self.unfreeze_condition().is_some() || self.is_puzzle(),
            StepPhase::Done { .. } => self.is_puzzle(),
            _ => false,
        };
        self.freeze = freezes.then(|| TimeFreeze {
            frozen_at: session.now(),
            prior_actions: count_actions(session.current_branch(), session),
        });
    }

    /// Ends the time freeze if the student has acted as required or has advanced time. Returns whether it ended.
    pub(super) fn maybe_unfreeze(&mut self, session: &Session) -> bool {
        let Some(freeze) = self.freeze else {
            return false;
        };
        let has_acted = match self.unfreeze_condition() {
            Some(until) => until.holds(session.moment(), &self.played_step().names),
            None => count_actions(session.current_branch(), session) > freeze.prior_actions,
        };
        let unfreezes = has_acted || session.now() != freeze.frozen_at;
        if unfreezes {
            self.freeze = None;
        }
        unfreezes
    }

    /// Returns the task's `still until` condition, which ends the time freeze. Returns `None` if any action ends the
    /// freeze, as in a puzzle after its first goal.
    fn unfreeze_condition(&self) -> Option<&Condition> {
        let until = self.task()?.still_until.as_ref();
        until.filter(|_| !self.is_puzzle() || self.goals_reached() == 0)
    }

    /// Rewinds a puzzle to `at`, where a goal was reached, and freezes time so that the cluster matches the goal's
    /// description. Does nothing if the student has acted since then or the playhead is in the past.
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
