//! [`Guide::resume`]: continues a lesson from a saved session.

use super::sandbox::SandboxBranch;
use super::{Guide, StepPhase};
use crate::lesson::Lesson;
use crate::play::play_and_seek_to_step;
use quorum_script::Failure;
use quorum_timeline::Session;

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
        if !is_same {
            return Ok(guide);
        }
        let from = guide.played_step().from;
        if guide.phase == StepPhase::Doing
            && saved_branch != guide.played_lesson.branch
            && saved_position >= from
            && session.switch_branch(saved_branch).is_ok()
            && session.recording().is_same_until(&run, from)
        {
            let unused = guide.sandbox.take();
            session.seek_position(from);
            guide.sandbox = Some(SandboxBranch {
                action_count_at_fork: run.clone().truncated_to(from).actions_after_setup().len(),
                ..SandboxBranch::new(session)
            });
            session.seek_position(saved_position);
            if let Some(unused) = unused {
                unused.delete_if_untouched(session);
            }
        }
        // Also delete the student's saved branch if it has no actions of its own.
        let previous = session.branches().find(|info| info.id == saved_branch);
        if let Some(previous) = previous.filter(|info| info.parent.is_some())
            && previous.actions == run.truncated_to(previous.fork).actions_after_setup().len()
        {
            let _ = session.delete_branch(saved_branch);
        }
        Ok(guide)
    }
}
