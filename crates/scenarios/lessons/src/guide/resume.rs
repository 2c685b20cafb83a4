//! [`Guide::resume`]: continues a lesson from a saved session.

use super::sandbox::SandboxBranch;
use super::{Guide, StepPhase};
use crate::lesson::Lesson;
use crate::play::{PlayedStep, play_and_seek_to_step};
use quorum_script::Failure;
use quorum_timeline::{BranchId, Position, Recording, Session};

impl Guide {
    /// Resumes a lesson at the given step in a restored session, keeping the goals already reached. The session is
    /// replaced with a fresh one if it belongs to another lesson or to an older version of this one.
    ///
    /// # Errors
    /// Returns the failure if a statement of the lesson's script fails.
    pub fn resume(
        mut lesson: Lesson,
        step: usize,
        session: &mut Session,
    ) -> Result<Guide, Failure> {
        // Keep the edition (simulator version) of the saved session, provided the lesson still plays under it.
        let edition = session.options().edition;
        let latest = lesson.script.clone();
        lesson.script.set_edition(edition);
        let index = step.min(lesson.steps.len() - 1);
        let result = play_and_seek_to_step(&lesson, index);
        let (fresh, mut played) = if result.is_err() && latest.start.options.edition != edition {
            lesson.script = latest;
            play_and_seek_to_step(&lesson, index)?
        } else {
            result?
        };
        let run = fresh.recording();
        let (saved_branch, saved_position) = (session.current_branch(), session.position());
        let first = session.branches().next().map(|info| info.id);
        let is_same = first.is_some_and(|first| {
            session.switch_branch(first).is_ok() && session.recording().is_same_until(&run, run.end)
        });
        if is_same {
            played.branch = session.current_branch();
        } else {
            *session = fresh;
        }
        let mut guide = Guide::new_at_step(lesson, played, step, session);
        if is_same {
            guide.restore_branch(saved_branch, saved_position, run, session);
        }
        if guide.is_puzzle() {
            guide.maybe_freeze(session);
        }
        if guide.phase != StepPhase::Finished && guide.step().decision.is_some() {
            guide.open_step(guide.step, session);
        }
        Ok(guide)
    }

    /// Returns to the student's saved branch if it belongs to the current step. `run` is the lesson's own run.
    fn restore_branch(
        &mut self,
        saved_branch: BranchId,
        saved_position: Position,
        run: Recording,
        session: &mut Session,
    ) {
        let PlayedStep { start, end, .. } = *self.played_step();
        let Some(fork) = fork_from_first_branch(saved_branch, session) else {
            return;
        };
        let is_in_step = (start..=end).contains(&fork);
        let is_sandbox = match self.phase {
            // A branch that leaves the lesson's run later includes the task's solution.
            StepPhase::Solving => fork == start,
            StepPhase::Finished => is_in_step,
            _ => false,
        };
        if is_sandbox && saved_position >= fork && session.switch_branch(saved_branch).is_ok() {
            let unused = self.sandbox.take();
            session.seek_position(fork);
            self.sandbox = Some(SandboxBranch {
                action_count_at_fork: run.truncated_to(fork).actions_after_setup().len(),
                ..SandboxBranch::new(session)
            });
            session.seek_position(saved_position);
            if let Some(unused) = unused {
                unused.delete_if_untouched(session);
            }
            return;
        }
        let previous = session.branches().find(|info| info.id == saved_branch);
        if previous
            .is_some_and(|it| it.actions == run.truncated_to(it.fork).actions_after_setup().len())
        {
            // The branch has no actions of its own.
            let _ = session.delete_branch(saved_branch);
        } else if is_in_step && session.switch_branch(saved_branch).is_ok() {
            // The student was exploring in this step.
            session.seek_position(saved_position);
        }
    }
}

/// Returns the position at which `branch` leaves the session's first branch, or `None` if it is that branch.
fn fork_from_first_branch(branch: BranchId, session: &Session) -> Option<Position> {
    let info = |id| session.branches().find(|it| it.id == id);
    let ancestors = std::iter::successors(info(branch), |it| info(it.parent?));
    ancestors
        .filter(|it| it.parent.is_some())
        .map(|it| it.fork)
        .min()
}
