//! How the guide moves the session.

use super::{Guide, SandboxBranch, StepPhase};
use crate::play::{PlayedStep, play_step_cluster};
use quorum_timeline::{Position, Session};

impl Guide {
    /// Where the run is going while it plays, and where it is while it rests.
    pub(super) fn target_position(&self) -> Position {
        let played = self.played_step();
        match self.phase {
            StepPhase::Reading
            | StepPhase::Asking
            | StepPhase::Doing
            | StepPhase::Done { by_learner: true } => self.start_position(),
            StepPhase::Playing
            | StepPhase::Stopped
            | StepPhase::Showing
            | StepPhase::Done { .. } => played.stop,
            StepPhase::GoingOn | StepPhase::Finished => played.end,
        }
    }

    /// Changes the phase when the run has reached its destination.
    pub(super) fn finish_playback(&mut self, session: &mut Session) {
        let PlayedStep { stop, end, .. } = *self.played_step();
        self.phase = match self.phase {
            // Without a reply, and with nothing to come, there is no reason to stop.
            StepPhase::Playing if self.answer.is_some() || stop < end => StepPhase::Stopped,
            StepPhase::Showing => StepPhase::Done { by_learner: false },
            _ => return self.open_step(self.step + 1, session),
        };
        self.pause_in_sandbox(session);
        // Whoever skips the rest of the story sees what it has reached, too.
        if matches!(self.phase, StepPhase::Done { .. }) {
            self.update_demo_goals(session);
        }
    }

    /// Plays the lesson's run from here on.
    pub(super) fn start_playback(
        &mut self,
        phase: StepPhase,
        from: Position,
        session: &mut Session,
    ) {
        (self.phase, self.freeze) = (phase, None);
        self.seek_lesson_run(from, session);
    }

    /// Stops at the moment that the text describes, on a new branch on which the learner is free to act.
    pub(super) fn pause_in_sandbox(&mut self, session: &mut Session) {
        self.seek_lesson_run(self.target_position(), session);
        session.fork();
        self.has_auto_paused = false;
        self.sandbox = Some(SandboxBranch::new(session));
        self.maybe_freeze(session);
    }

    /// Goes to a place of the lesson's run.
    pub(super) fn seek_lesson_run(&mut self, to: Position, session: &mut Session) {
        if session.switch_branch(self.played.branch).is_err() {
            // The learner has deleted the lesson's branch.
            self.rebuild_session(session);
        }
        session.seek_position(to);
        if let Some(sandbox) = self.sandbox.take() {
            sandbox.delete_if_untouched(session);
        }
    }

    /// Puts the run of this step in the place of the session.
    pub(super) fn rebuild_session(&mut self, session: &mut Session) {
        let run = match &self.rule_off {
            Some((rule, _)) => self.play_without_rule(*rule).map(|run| run.session),
            None => play_step_cluster(&self.lesson, self.step),
        };
        if let Some(run) = run {
            self.replace_session(run, session);
        }
    }

    /// The new session has none of the branches of the old one.
    pub(super) fn replace_session(&mut self, run: Session, session: &mut Session) {
        let old = std::mem::replace(session, run);
        let is_untouched = self
            .sandbox
            .take()
            .is_some_and(|sandbox| sandbox.is_untouched(&old));
        if old.branches().count() > 1 + usize::from(is_untouched) {
            self.replaced_session = Some(Box::new(old));
        }
        self.played.branch = session.current_branch();
        (self.student_run, self.session_generation) = (None, self.session_generation + 1);
    }

    /// Changes whenever the guide puts another run in the place of the session.
    pub fn session_generation(&self) -> u64 {
        self.session_generation
    }

    /// Takes the run that was replaced, if the learner had acted in it. A page keeps it, so that nothing is lost.
    pub fn take_replaced_session(&mut self) -> Option<Box<Session>> {
        self.replaced_session.take()
    }
}
