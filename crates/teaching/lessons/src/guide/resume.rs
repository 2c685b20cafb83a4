//! Going on after a break.

use super::sandbox::SandboxBranch;
use super::{Guide, StepPhase};
use crate::lesson::Lesson;
use crate::play::play_for_step;
use quorum_script::Failure;
use quorum_timeline::Session;

impl Guide {
    /// Goes on after a break: at this step, in a session that was saved and opened again. Goals that were reached stay
    /// reached. If the session belongs to another lesson, or to an earlier version of this one, a new session takes its
    /// place.
    ///
    /// # Errors
    /// The statement at which the lesson cannot be played.
    pub fn resume(
        mut lesson: Lesson,
        step: usize,
        session: &mut Session,
    ) -> Result<Guide, Failure> {
        // What was begun with an earlier release goes on by its rules, if the lesson succeeds by them.
        let edition = session.options().edition;
        let latest = std::mem::replace(&mut lesson.script.start.options.edition, edition);
        let index = step.min(lesson.steps.len() - 1);
        let result = play_for_step(&lesson, index);
        let (fresh, mut played) = if result.is_err() && latest != edition {
            lesson.script.start.options.edition = latest;
            play_for_step(&lesson, index)?
        } else {
            result?
        };
        let run = fresh.recording();
        let saved = (session.current_branch(), session.position());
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
            && saved.0 != guide.played.branch
            && saved.1 >= from
            && session.switch_branch(saved.0).is_ok()
            && session.recording().is_same_until(&run, from)
        {
            let unused = guide.sandbox.take();
            session.seek_position(from);
            guide.sandbox = Some(SandboxBranch {
                prior_actions: run.clone().truncated_to(from).actions.len(),
                ..SandboxBranch::new(session)
            });
            session.seek_position(saved.1);
            if let Some(unused) = unused {
                unused.delete_if_untouched(session);
            }
        }
        // Delete the branch on which the learner was, too, if nobody has acted on it.
        let mut others = session.branches();
        let previous = others.find(|info| info.id == saved.0 && info.parent.is_some());
        drop(others);
        if previous.is_some_and(|previous| {
            previous.actions == run.truncated_to(previous.fork).actions.len()
        }) {
            let _ = session.delete_branch(saved.0);
        }
        Ok(guide)
    }
}
