//! Where time stands still until the learner has done something.

use super::sandbox::count_actions;
use super::{Guide, StepPhase};
use quorum_script::Condition;
use quorum_sim::SimTime;
use quorum_timeline::{Position, Session};

/// The moment at which time stands still, and how many actions there were before it.
#[derive(Clone, Copy, Debug)]
pub(super) struct TimeFreeze {
    frozen_at: SimTime,
    prior_actions: usize,
}

impl Guide {
    /// Whether time stands still, so that all actions happen at the same moment. In a puzzle it does so at the beginning,
    /// and where a goal is reached, until the learner acts. Where the next goal needs only time, it passes.
    pub fn is_frozen(&self) -> bool {
        self.freeze.is_some()
    }

    /// Has time stand still here, if the task asks for it.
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

    /// Returns whether time begins to pass again: the learner has done enough for that, or has let it pass already.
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

    /// What time waits for besides the next action: what the task says, until a goal of a puzzle is reached.
    fn unfreeze_condition(&self) -> Option<&Condition> {
        let until = self.task()?.still_until.as_ref();
        until.filter(|_| !self.is_puzzle() || self.goals_reached() == 0)
    }

    /// Stops a puzzle where a goal was reached, so that the learner sees what its text says. Time may have passed since:
    /// that is taken back, unless the learner has acted in it.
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
            // It is not the current one any more.
            let _ = session.delete_branch(old);
        }
        self.maybe_freeze(session);
    }
}
