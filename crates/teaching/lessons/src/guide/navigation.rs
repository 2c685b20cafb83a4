//! Where each button of a lesson leads.

use super::{ForwardLabel, Guide, StepPhase};
use crate::goal_tracker::GoalTracker;
use crate::lesson::Step;
use crate::play::PlayedStep;
use quorum_timeline::{BranchId, Position, Session};

impl Guide {
    /// The label of the button that goes forward.
    pub fn forward_label(&self) -> ForwardLabel {
        match self.phase {
            StepPhase::Asking
            | StepPhase::Playing
            | StepPhase::GoingOn
            | StepPhase::Doing
            | StepPhase::Showing => ForwardLabel::Skip,
            StepPhase::Stopped if self.played_step().stop < self.played_step().end => {
                ForwardLabel::GoOn
            }
            StepPhase::Reading | StepPhase::Stopped | StepPhase::Done { .. } => ForwardLabel::Next,
            StepPhase::Finished => ForwardLabel::NextLesson,
        }
    }

    /// Carries out the button that goes forward. Does nothing at the end of the lesson, since the guide does not know
    /// the next one.
    pub fn next(&mut self, session: &mut Session) {
        let PlayedStep {
            from, stop, end, ..
        } = *self.played_step();
        match self.phase {
            StepPhase::Reading if from < stop => {
                self.start_playback(StepPhase::Playing, from, session)
            }
            StepPhase::Stopped if stop < end => {
                self.start_playback(StepPhase::GoingOn, stop, session)
            }
            StepPhase::Playing | StepPhase::GoingOn | StepPhase::Showing => {
                self.finish_playback(session)
            }
            StepPhase::Stopped if self.rule_off.is_some() => self.open_step(self.step, session),
            StepPhase::Finished => {}
            _ => self.open_step(self.step + 1, session),
        }
    }

    /// Goes back: to the beginning of the step if its story has begun, else to the step before.
    pub fn back(&mut self, session: &mut Session) {
        let step = self
            .step
            .saturating_sub(usize::from(!self.has_step_started()));
        self.open_step(step, session);
    }

    /// Whether there is something to go back to.
    pub fn can_go_back(&self) -> bool {
        self.step > 0 || self.has_step_started()
    }

    fn has_step_started(&self) -> bool {
        !matches!(
            self.phase,
            StepPhase::Reading | StepPhase::Asking | StepPhase::Doing
        )
    }

    /// Goes to the beginning of a step, by its number from 0; behind the last one, to the end of the lesson.
    pub fn open_step(&mut self, step: usize, session: &mut Session) {
        let last = self.lesson.steps.len() - 1;
        self.student_run = self.current_student_run(session);
        let previous = std::mem::replace(&mut self.step, step.min(last));
        let is_new_cluster =
            self.lesson.cluster_start(previous) != self.lesson.cluster_start(self.step);
        if self.rule_off.take().is_some() || is_new_cluster {
            self.rebuild_session(session);
        }
        (self.answer, self.revealed_hints, self.solved_run) = (None, Vec::new(), None);
        self.phase = match self.step() {
            _ if step > last => StepPhase::Finished,
            Step {
                question: Some(_), ..
            } => StepPhase::Asking,
            Step { task: Some(_), .. } => StepPhase::Doing,
            _ => StepPhase::Reading,
        };
        self.locate_decision(session);
        // At the end no text describes another moment, so the learner keeps looking at what they have done.
        if self.phase != StepPhase::Finished || self.student_run.is_none() {
            self.pause_in_sandbox(session);
        }
    }

    /// The run in which the learner has acted in the task that they leave, and how far they are.
    fn current_student_run(&self, session: &Session) -> Option<(BranchId, Position)> {
        let is_in_task = matches!(
            self.phase,
            StepPhase::Doing | StepPhase::Done { by_learner: true }
        );
        let has_acted = self.sandbox.as_ref()?.has_new_actions(session);
        let is_student = is_in_task && has_acted && !self.is_exploring(session);
        is_student.then(|| (session.current_branch(), session.position()))
    }

    /// Whether the lesson shows its own run again, although the learner did the previous task in another one.
    pub fn has_student_run(&self) -> bool {
        self.student_run.is_some()
            && matches!(
                self.phase,
                StepPhase::Reading | StepPhase::Asking | StepPhase::Doing
            )
    }

    /// Goes to the run in which the learner did the previous task.
    pub fn show_student_run(&self, session: &mut Session) {
        if let Some((branch, at)) = self.student_run
            && session.switch_branch(branch).is_ok()
        {
            session.seek_position(at);
        }
    }

    /// Chooses an answer, by its place. The run begins to play.
    pub fn answer(&mut self, choice: usize, session: &mut Session) {
        let choices = self.question().map_or(0, |question| question.choices.len());
        if self.phase == StepPhase::Asking && choice < choices {
            self.answer = Some(choice);
            self.switch_to_rule_off_run(choice, session);
            self.start_playback(StepPhase::Playing, self.start_position(), session);
        }
    }

    /// Lets the lesson do the task: the session is at its beginning, and [`PlayedStep::actions`] has what will be done.
    pub fn show_me(&mut self, session: &mut Session) {
        if self.phase == StepPhase::Doing {
            self.start_playback(StepPhase::Showing, self.played_step().from, session);
            self.demo_goals = Some(GoalTracker::new(session));
        }
    }

    /// Goes back to the moment that the text describes. A task starts again from its beginning.
    pub fn return_to_lesson(&mut self, session: &mut Session) {
        match self.phase {
            StepPhase::Playing | StepPhase::Showing => {
                self.start_playback(self.phase, self.start_position(), session)
            }
            StepPhase::GoingOn => self.start_playback(self.phase, self.played_step().stop, session),
            StepPhase::Finished if self.student_run.is_some() => self.show_student_run(session),
            _ => self.pause_in_sandbox(session),
        }
    }
}
