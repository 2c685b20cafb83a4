//! [`Guide`] methods behind the lesson's buttons: next, back, answer, *Show me* and return to the lesson.

use super::StepPhase::{
    Asking, Continuing, Demonstrating, Done, Finished, Playing, Reading, Solving, Stopped,
};
use super::{ForwardLabel, Guide};
use crate::goal_tracker::GoalTracker;
use quorum_timeline::{BranchId, Position, Session};

impl Guide {
    /// Returns the label for the lesson's forward button in the current phase.
    pub fn forward_label(&self) -> ForwardLabel {
        match self.phase {
            Asking | Playing | Continuing | Solving | Demonstrating => ForwardLabel::Skip,
            Stopped if self.next_plays_script() => ForwardLabel::Continue,
            Reading | Stopped | Done { .. } => ForwardLabel::Next,
            Finished => ForwardLabel::NextLesson,
        }
    }

    /// Returns whether the forward button starts one of the step's script blocks.
    pub fn next_plays_script(&self) -> bool {
        let played = self.played_step();
        match self.phase {
            Reading => played.start < played.stop,
            Stopped => played.stop < played.end,
            _ => false,
        }
    }

    /// Handles the forward button: starts or skips playback, or opens the next step. Does nothing once the lesson is
    /// finished, since the guide does not know which lesson follows.
    pub fn next(&mut self, session: &mut Session) {
        let played = self.played_step();
        let (from, stop, plays) = (played.start, played.stop, self.next_plays_script());
        match self.phase {
            Reading if plays => self.start_playback(Playing, from, session),
            Stopped if plays => self.start_playback(Continuing, stop, session),
            Playing | Continuing | Demonstrating => self.finish_playback(session),
            Stopped if self.rule_off_replay.is_some() => self.open_step(self.step, session),
            Finished => {}
            _ => self.open_step(self.step + 1, session),
        }
    }

    /// Handles the back button. Restarts the current step if its playback has begun or its task is done. Otherwise
    /// opens the previous step.
    pub fn back(&mut self, session: &mut Session) {
        let steps_back = usize::from(!self.is_past_first_phase());
        self.open_step(self.step.saturating_sub(steps_back), session);
    }

    pub fn can_go_back(&self) -> bool {
        self.step > 0 || self.is_past_first_phase()
    }

    fn is_past_first_phase(&self) -> bool {
        !matches!(self.phase, Reading | Asking | Solving)
    }

    /// Opens the lesson step with the given 0-based index. An index past the last step finishes the lesson.
    pub fn open_step(&mut self, step: usize, session: &mut Session) {
        let last = self.lesson.steps.len() - 1;
        self.previous_attempt_position = self.current_attempt_position(session);
        let previous = std::mem::replace(&mut self.step, step.min(last));
        let is_new_cluster =
            self.lesson.cluster_start_index(previous) != self.lesson.cluster_start_index(self.step);
        if self.rule_off_replay.take().is_some() || is_new_cluster {
            self.rebuild_session(session);
        }
        (self.chosen_answer, self.hint_indices, self.solved_run) = (None, Vec::new(), None);
        self.phase = match self.step() {
            _ if step > last => Finished,
            current if current.question.is_some() => Asking,
            current if current.task.is_some() => Solving,
            _ => Reading,
        };
        self.locate_decision(session);
        // A finished lesson has no text that describes a particular moment, so the student's own run stays on screen.
        if self.phase != Finished || self.previous_attempt_position.is_none() {
            self.pause_and_fork(session);
        }
    }

    /// Returns the current branch and position if the student has acted in the current task.
    fn current_attempt_position(&self, session: &Session) -> Option<(BranchId, Position)> {
        let is_in_task = matches!(self.phase, Solving | Done { by_student: true });
        let has_acted = self.sandbox.as_ref()?.has_new_actions(session);
        let is_student = is_in_task && has_acted && !self.is_exploring(session);
        is_student.then(|| (session.current_branch(), session.position()))
    }

    /// Returns whether the UI should offer to return to the student's own simulation run from the previous task.
    pub fn has_previous_attempt(&self) -> bool {
        self.previous_attempt_position.is_some() && !self.is_past_first_phase()
    }

    /// Switches the session to the branch and position at which the student left the previous task.
    pub(crate) fn show_previous_attempt(&self, session: &mut Session) {
        if let Some((branch, at)) = self.previous_attempt_position
            && session.switch_branch(branch).is_ok()
        {
            session.seek_position(at);
        }
    }

    /// Chooses the quiz answer with the given index and starts playback.
    pub fn choose_answer(&mut self, choice: usize, session: &mut Session) {
        let choices = self.question().map_or(0, |question| question.choices.len());
        if self.phase == Asking && choice < choices {
            self.chosen_answer = Some(choice);
            self.switch_to_rule_off_run(choice, session);
            self.start_playback(Playing, self.start_position(), session);
        }
    }

    /// Starts playing the task's reference solution (*Show me*), whose actions are listed in
    /// [`PlayedStep::actions`](crate::PlayedStep::actions).
    pub fn play_solution(&mut self, session: &mut Session) {
        if self.phase == Solving {
            self.start_playback(Demonstrating, self.played_step().start, session);
            self.demo_goal_tracker = Some(GoalTracker::new(session));
        }
    }

    /// Returns the session to the moment that the step's text describes. A task restarts from its beginning.
    pub fn return_to_lesson(&mut self, session: &mut Session) {
        match self.phase {
            Playing | Demonstrating => {
                self.start_playback(self.phase, self.start_position(), session)
            }
            Continuing => self.start_playback(self.phase, self.played_step().stop, session),
            Finished if self.previous_attempt_position.is_some() => {
                self.show_previous_attempt(session)
            }
            _ => self.pause_and_fork(session),
        }
    }
}
