//! [`Guide`] methods for puzzles: restarting, explaining almost correct attempts, and choosing hints that still apply.

use super::{Guide, StepPhase};
use crate::lesson::Puzzle;
use crate::text::StyledSpan;
use quorum_timeline::Session;

/// The simulated time to look ahead when checking whether waiting alone reaches the next goal.
const GOAL_LOOKAHEAD_US: u64 = 5_000_000;

/// The result of a student's request for help in a puzzle.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum HintOutcome {
    /// A new hint was added to [`Guide::revealed_hints`].
    Revealed,
    /// No hint is needed: the next goal will be reached once time advances.
    Wait,
    /// No more hints are available.
    NoMoreHints,
}

impl Guide {
    /// Returns whether the current task is a puzzle, that is, a task whose moves are counted.
    pub fn is_puzzle(&self) -> bool {
        self.puzzle().is_some()
    }

    /// Returns the 0-based indices of the steps whose task is a puzzle.
    pub fn puzzle_steps(&self) -> impl Iterator<Item = usize> {
        let steps = self.lesson.steps.iter().enumerate();
        steps.filter_map(|(index, step)| step.puzzle.as_ref().map(|_| index))
    }

    pub(super) fn puzzle(&self) -> Option<&Puzzle> {
        self.step().puzzle.as_ref()
    }

    /// Restarts the current task and resets its move count.
    pub fn restart_task(&mut self, session: &mut Session) {
        self.open_step(self.step, session);
        // Don't offer a way back to the abandoned attempt.
        self.previous_attempt_position = None;
    }

    /// Returns the lesson's explanation of why the current puzzle attempt looks like a solution but isn't, if any.
    pub fn near_miss(&self, session: &Session) -> Option<&[StyledSpan]> {
        if self.phase != StepPhase::Solving || self.is_exploring(session) {
            return None;
        }
        let (goal, names) = (self.goals_reached(), &self.played_step().name_bindings);
        let mut misses = self.puzzle()?.near_misses.iter();
        let miss = misses
            .find(|miss| miss.goal_index == goal && miss.condition.holds(session.moment(), names));
        miss.map(|miss| &miss.text[..])
    }

    /// Returns whether another hint is available for the puzzle's next goal, ignoring hints that are no longer needed.
    pub fn has_hint(&self, session: &Session) -> bool {
        self.phase == StepPhase::Solving && self.next_needed_hint(session).is_some()
    }

    /// Reveals the puzzle's next hint, unless there is none or waiting alone would reach the next goal.
    pub fn request_hint(&mut self, session: &Session) -> HintOutcome {
        let next = self.next_needed_hint(session);
        match next.filter(|_| self.phase == StepPhase::Solving) {
            None => HintOutcome::NoMoreHints,
            Some(_) if self.waiting_reaches_goal(session) => HintOutcome::Wait,
            Some(hint) => {
                self.hint_indices.push(hint);
                HintOutcome::Revealed
            }
        }
    }

    fn next_needed_hint(&self, session: &Session) -> Option<usize> {
        self.next_hint_index(|hint| self.is_hint_obsolete(hint, session))
    }

    /// Returns whether a hint's `unless` condition holds, meaning that the student has already done what it suggests.
    pub(super) fn is_hint_obsolete(&self, hint: usize, session: &Session) -> bool {
        let skip_if = self
            .puzzle()
            .and_then(|puzzle| puzzle.hint_skip_conditions.get(hint)?.as_ref());
        let names = &self.played_step().name_bindings;
        skip_if.is_some_and(|condition| condition.holds(session.moment(), names))
    }

    /// Returns whether the task's next goal would be reached without any further action by the student.
    pub(super) fn waiting_reaches_goal(&self, session: &Session) -> bool {
        let (Some(sandbox), Some(task)) = (&self.sandbox, self.task()) else {
            return false;
        };
        let mut ahead = session.clone();
        // Fork, so that actions recorded after the playhead are not replayed.
        ahead.fork();
        ahead.advance(GOAL_LOOKAHEAD_US);
        let mut tracker = sandbox.goal_tracker.clone();
        tracker.update(&ahead, &task.goals, &self.played_step().name_bindings);
        tracker.reached_count() > self.goals_reached()
    }
}
