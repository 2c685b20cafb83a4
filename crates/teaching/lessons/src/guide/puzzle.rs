//! What the guide does for a learner who solves a puzzle.

use super::{Guide, StepPhase};
use crate::lesson::Puzzle;
use crate::text::StyledSpan;
use quorum_timeline::Session;

/// How long a learner may have to wait for the next goal, in microseconds.
const GOAL_TIMEOUT_US: u64 = 5_000_000;

/// What somebody gets who asks for help in a puzzle.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum HelpOutcome {
    /// Another hint: [`Guide::revealed_hints`] has it.
    Hint,
    /// The learner has done enough: the next goal is reached as soon as time passes.
    Time,
    /// There is no other hint.
    Nothing,
}

impl Guide {
    /// Whether the task counts the moves.
    pub fn is_puzzle(&self) -> bool {
        self.puzzle().is_some()
    }

    pub(super) fn puzzle(&self) -> Option<&Puzzle> {
        self.extras.get(self.step)?.puzzle.as_ref()
    }

    /// Begins the task anew, with no moves.
    pub fn start_again(&mut self, session: &mut Session) {
        self.open_step(self.step, session);
        // Who begins anew has seen enough of what they did.
        self.student_run = None;
    }

    /// Why the present attempt does not count, although one may think so.
    pub fn near_miss(&self, session: &Session) -> Option<&[StyledSpan]> {
        if self.phase != StepPhase::Doing || self.is_exploring(session) {
            return None;
        }
        let (goal, names) = (self.goals_reached(), &self.played_step().names);
        let mut misses = self.puzzle()?.near_misses.iter();
        let miss =
            misses.find(|miss| miss.goal == goal && miss.condition.holds(session.moment(), names));
        miss.map(|miss| &miss.text[..])
    }

    /// Whether there is another hint for the next goal of a puzzle. Hints about what is done do not count.
    pub fn has_hint(&self, session: &Session) -> bool {
        self.phase == StepPhase::Doing && self.next_needed_hint(session).is_some()
    }

    /// Helps a learner who has asked for it.
    pub fn request_help(&mut self, session: &Session) -> HelpOutcome {
        let next = self.next_needed_hint(session);
        match next.filter(|_| self.phase == StepPhase::Doing) {
            None => HelpOutcome::Nothing,
            Some(_) if self.waiting_reaches_goal(session) => HelpOutcome::Time,
            Some(hint) => {
                self.revealed_hints.push(hint);
                HelpOutcome::Hint
            }
        }
    }

    fn next_needed_hint(&self, session: &Session) -> Option<usize> {
        self.next_hint(|hint| self.is_hint_obsolete(hint, session))
    }

    /// Whether what a hint says is done.
    pub(super) fn is_hint_obsolete(&self, hint: usize, session: &Session) -> bool {
        let skip_if = self
            .puzzle()
            .and_then(|puzzle| puzzle.hint_skip_conditions.get(hint));
        let skip_if = skip_if.and_then(Option::as_ref);
        skip_if
            .is_some_and(|condition| condition.holds(session.moment(), &self.played_step().names))
    }

    /// Whether the next goal is reached if nobody does anything more.
    pub(super) fn waiting_reaches_goal(&self, session: &Session) -> bool {
        let (Some(sandbox), Some(task)) = (&self.sandbox, self.task()) else {
            return false;
        };
        let mut ahead = session.clone();
        // What the learner did later, if they have gone back, does not happen there.
        ahead.fork();
        ahead.advance(GOAL_TIMEOUT_US);
        let mut tracker = sandbox.goals.clone();
        tracker.update(&ahead, &task.goals, &self.played_step().names);
        tracker.reached() > self.goals_reached()
    }
}
