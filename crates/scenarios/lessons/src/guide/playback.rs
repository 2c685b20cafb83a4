//! [`Guide`] methods that start and finish playback, and that seek, fork or replace the session.

use super::{Guide, SandboxBranch, StepPhase};
use crate::play::{PlayedStep, replay_cluster_of_step};
use quorum_timeline::{Position, Session};

impl Guide {
    /// Returns the position in the run that the current phase plays to or pauses at.
    pub(super) fn target_position(&self) -> Position {
        let played = self.played_step();
        match self.phase {
            StepPhase::Reading
            | StepPhase::Asking
            | StepPhase::Solving
            | StepPhase::Done { by_student: true } => self.start_position(),
            StepPhase::Playing
            | StepPhase::Stopped
            | StepPhase::Demonstrating
            | StepPhase::Done { .. } => played.stop,
            StepPhase::Continuing | StepPhase::Finished => played.end,
        }
    }

    /// Moves to the next phase once playback has reached its target position or is skipped.
    pub(super) fn finish_playback(&mut self, session: &mut Session) {
        let PlayedStep { stop, end, .. } = *self.played_step();
        self.phase = match self.phase {
            // Stop only if there is feedback to show or more of the script to play.
            StepPhase::Playing if self.chosen_answer.is_some() || stop < end => StepPhase::Stopped,
            StepPhase::Demonstrating => StepPhase::Done { by_student: false },
            _ => return self.open_step(self.step + 1, session),
        };
        self.pause_and_fork(session);
        // Update the goals even if the student skipped the rest of *Show me*.
        if matches!(self.phase, StepPhase::Done { .. }) {
            self.update_demo_goals(session);
        }
    }

    /// Enters `phase` and starts playing the lesson's scripted run at the position `from`.
    pub(super) fn start_playback(
        &mut self,
        phase: StepPhase,
        from: Position,
        session: &mut Session,
    ) {
        (self.phase, self.freeze) = (phase, None);
        self.seek_lesson_run(from, session);
    }

    /// Seeks to the position at which the current phase pauses, and forks a branch there. The student can act on this
    /// sandbox branch without changing the lesson's own run.
    pub(super) fn pause_and_fork(&mut self, session: &mut Session) {
        self.seek_lesson_run(self.target_position(), session);
        session.fork();
        self.has_auto_paused = false;
        self.sandbox = Some(SandboxBranch::new(session));
        self.maybe_freeze(session);
    }

    /// Switches the session to the lesson's own branch and seeks to `to`. Deletes the branch that was forked for the
    /// student's experiments, unless the student has acted on it.
    pub(super) fn seek_lesson_run(&mut self, to: Position, session: &mut Session) {
        if session.switch_branch(self.played_lesson.branch).is_err() {
            // The student has deleted the lesson's branch.
            self.rebuild_session(session);
        }
        session.seek_position(to);
        if let Some(sandbox) = self.sandbox.take() {
            sandbox.delete_if_untouched(session);
        }
    }

    /// Replaces the session with a fresh run of the current step's cluster, replayed from the lesson's script. If the
    /// chosen quiz answer has disabled a Raft rule, the rule stays disabled.
    pub(super) fn rebuild_session(&mut self, session: &mut Session) {
        let run = match &self.rule_off_replay {
            Some((rule, _)) => self.play_without_rule(*rule).map(|run| run.session),
            None => replay_cluster_of_step(&self.lesson, self.step),
        };
        if let Some(run) = run {
            self.replace_session(run, session);
        }
    }

    /// Replaces `session` with `run`, dropping all old branches. Stashes the old session if the student acted in it.
    pub(super) fn replace_session(&mut self, run: Session, session: &mut Session) {
        let old = std::mem::replace(session, run);
        let sandbox = self.sandbox.take();
        let is_untouched = sandbox.is_some_and(|sandbox| sandbox.is_untouched(&old));
        if old.branches().count() > 1 + usize::from(is_untouched) {
            self.replaced_session = Some(Box::new(old));
        }
        self.played_lesson.branch = session.current_branch();
        (self.previous_attempt_position, self.session_generation) =
            (None, self.session_generation + 1);
    }

    /// Returns a counter that increases whenever the guide replaces the session with a different simulation run.
    pub fn session_generation(&self) -> u64 {
        self.session_generation
    }

    /// Takes the last session that the guide replaced after the student had acted in it, so that the UI can save it.
    pub fn take_replaced_session(&mut self) -> Option<Box<Session>> {
        self.replaced_session.take()
    }
}
