//! Notices when the goals of a task are reached.

use super::lesson::Goal;
use quorum_script::NameBindings;
use quorum_timeline::{BranchId, Moment, Position, Session, TraceCursor};

/// Sees every step of a learner's run once, also those that pass between two frames.
///
/// A goal is reached when it holds at one moment: two candidates at once may last no longer than a message. It counts
/// from the moment on at which the goal before it was reached.
#[derive(Clone, Debug)]
pub(super) struct GoalTracker {
    /// The run at the beginning of the task.
    task_start: TraceCursor,
    /// How far the run has been looked at, and on which branch.
    checked_until: (BranchId, TraceCursor),
    /// How many goals were reached until there.
    reached: usize,
}

impl GoalTracker {
    /// Watches from the playhead on.
    pub(super) fn new(session: &Session) -> GoalTracker {
        let start = session.cursor_at_playhead();
        GoalTracker {
            checked_until: (session.current_branch(), start.clone()),
            task_start: start,
            reached: 0,
        }
    }

    /// How many goals have been reached.
    pub(super) fn reached(&self) -> usize {
        self.reached
    }

    /// Looks at what has happened since the last call. If a goal was reached, returns where: the last one, if there were
    /// several. After a change of branch, or a step back in time, looks again at everything since the beginning of the
    /// task; the branch has to include that beginning.
    pub(super) fn update(
        &mut self,
        session: &Session,
        goals: &[Goal],
        names: &NameBindings,
    ) -> Option<Position> {
        let (branch, now) = (session.current_branch(), session.position());
        if self.checked_until.0 != branch || now < self.checked_until.1.position() {
            self.checked_until = (branch, self.task_start.clone());
            self.reached = 0;
        }
        let mut last = None;
        let reached = &mut self.reached;
        let mut visit = |moment: Moment<'_>| {
            let holds = |goal: &&Goal| goal.condition.holds(moment, names);
            let more = goals[*reached..].iter().take_while(holds).count();
            if more > 0 {
                *reached += more;
                last = Some(moment.position());
            }
        };
        session.visit_steps_since_cursor(&mut self.checked_until.1, &mut visit);
        // Nothing may have happened, or only time have passed.
        visit(session.moment());
        last
    }

    /// Goes on with the same run on the branch to which it has just been copied.
    pub(super) fn follow_fork(&mut self, session: &Session) {
        self.checked_until = (session.current_branch(), session.cursor_at_playhead());
    }
}
