//! Where time stands still until the learner has done something.

use super::free::count_actions;
use super::{Guide, Phase};
use quorum_script::Condition;
use quorum_sim::SimTime;
use quorum_timeline::{Position, Session};

/// The moment at which time stands still, and how many actions there were before it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Still {
    now: SimTime,
    actions: usize,
}

impl Guide {
    /// Whether time stands still, so that all actions happen at the same moment. In a puzzle it does so at the beginning,
    /// and where a goal is reached, until the learner acts. Where the next goal needs only time, it passes.
    pub fn is_still(&self) -> bool {
        self.still.is_some()
    }

    /// Has time stand still here, if the task asks for it.
    pub(super) fn stand(&mut self, session: &Session) {
        let waits = match self.phase {
            Phase::Doing => self.waits_for().is_some() || self.is_puzzle(),
            Phase::Done { .. } => self.is_puzzle(),
            _ => false,
        };
        self.still = waits.then(|| Still {
            now: session.now(),
            actions: count_actions(session.current_branch(), session),
        });
    }

    /// Returns whether time begins to pass again: the learner has done enough for that, or has let it pass already.
    pub(super) fn goes_on(&mut self, session: &Session) -> bool {
        let Some(still) = self.still else {
            return false;
        };
        let acts = match self.waits_for() {
            Some(until) => until.holds(session.moment(), &self.place().names),
            None => count_actions(session.current_branch(), session) > still.actions,
        };
        let goes_on = acts || session.now() != still.now;
        if goes_on {
            self.still = None;
        }
        goes_on
    }

    /// What time waits for besides the next action: what the task says, until a goal of a puzzle is reached.
    fn waits_for(&self) -> Option<&Condition> {
        let until = self.task()?.still_until.as_ref();
        until.filter(|_| !self.is_puzzle() || self.reached() == 0)
    }

    /// Stops a puzzle where a goal was reached, so that the learner sees what its text says. Time may have passed since:
    /// that is taken back, unless the learner has acted in it.
    pub(super) fn stop_at(&mut self, at: Position, session: &mut Session) {
        let acted = session.last_action();
        if acted.is_some_and(|action| action.step > at.step) || !session.is_live() {
            return;
        }
        if session.position() > at {
            let left = session.current_branch();
            session.seek_position(at);
            session.fork();
            if let Some(free) = &mut self.free {
                free.go_on(left, session);
            }
            // It is not the current one any more.
            let _ = session.delete_branch(left);
        }
        self.stand(session);
    }
}
