//! Going on after a break.

use super::free::Free;
use super::{Guide, Phase};
use crate::lesson::Lesson;
use crate::play::play_for;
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
        let today = std::mem::replace(&mut lesson.script.start.options.edition, edition);
        let within = step.min(lesson.steps.len() - 1);
        let begun = play_for(&lesson, within);
        let (own, mut played) = if begun.is_err() && today != edition {
            lesson.script.start.options.edition = today;
            play_for(&lesson, within)?
        } else {
            begun?
        };
        let run = own.recording();
        let here = (session.current_branch(), session.position());
        let first = session.branches().next().map(|info| info.id);
        let is_own = first.is_some_and(|first| {
            session.switch_branch(first).is_ok() && session.recording().is_same_until(&run, run.end)
        });
        match is_own {
            true => played.branch = session.current_branch(),
            false => *session = own,
        }
        let mut guide = Guide::at(lesson, played, step, session);
        if !is_own {
            return Ok(guide);
        }
        let from = guide.place().from;
        if guide.phase == Phase::Doing
            && here.0 != guide.played.branch
            && here.1 >= from
            && session.switch_branch(here.0).is_ok()
            && session.recording().is_same_until(&run, from)
        {
            let unused = guide.free.take();
            session.seek_position(from);
            guide.free = Some(Free {
                actions: run.clone().truncated_to(from).actions.len(),
                ..Free::new(session)
            });
            session.seek_position(here.1);
            if let Some(unused) = unused {
                unused.delete_untouched(session);
            }
        }
        // Delete the branch on which the learner was, too, if nobody has acted on it.
        let mut others = session.branches();
        let left = others.find(|info| info.id == here.0 && info.parent.is_some());
        drop(others);
        if left.is_some_and(|left| left.actions == run.truncated_to(left.fork).actions.len()) {
            let _ = session.delete_branch(here.0);
        }
        Ok(guide)
    }
}
