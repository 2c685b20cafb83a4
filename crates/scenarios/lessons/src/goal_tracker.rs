//! Detects when the goals of a lesson task are reached.

use super::lesson::Goal;
use quorum_script::NameBindings;
use quorum_timeline::{BranchId, Moment, Position, Session, TraceCursor};

/// A tracker that checks a task's goals after every simulation step, not just once per animation frame.
///
/// Goals are reached in order, and each needs to hold only for an instant. This matters because a state such as two
/// simultaneous candidates may last no longer than one message delay.
#[derive(Clone, Debug)]
pub(super) struct GoalTracker {
    /// The trace cursor at the start of the task.
    task_start: TraceCursor,
    /// The branch and the trace cursor up to which goals have been checked.
    checked_until: (BranchId, TraceCursor),
    /// The number of goals reached up to `checked_until`.
    reached_count: usize,
}

impl GoalTracker {
    /// Creates a tracker that starts at the session's playhead.
    pub(super) fn new(session: &Session) -> GoalTracker {
        let start = session.cursor_at_playhead();
        GoalTracker {
            checked_until: (session.current_branch(), start.clone()),
            task_start: start,
            reached_count: 0,
        }
    }

    pub(super) fn reached_count(&self) -> usize {
        self.reached_count
    }

    /// Checks the goals at each simulation step since the last call. Returns the position of the last newly reached
    /// goal, if any. After a branch switch or a rewind, rechecks everything since the start of the task. The session's
    /// current branch must therefore include the start of the task.
    pub(super) fn update(
        &mut self,
        session: &Session,
        goals: &[Goal],
        names: &NameBindings,
    ) -> Option<Position> {
        let (branch, now) = (session.current_branch(), session.position());
        if self.checked_until.0 != branch || now < self.checked_until.1.position() {
            self.checked_until = (branch, self.task_start.clone());
            self.reached_count = 0;
        }
        let mut last = None;
        let reached = &mut self.reached_count;
        let mut visit = |moment: Moment<'_>| {
            let holds = |goal: &&Goal| goal.condition.holds(moment, names);
            let more = goals[*reached..].iter().take_while(holds).count();
            if more > 0 {
                *reached += more;
                last = Some(moment.position());
            }
        };
        session.visit_steps_since_cursor(&mut self.checked_until.1, &mut visit);
        // Also check the current moment, in case no simulation step has run since the last call.
        visit(session.moment());
        last
    }

    /// Follows the session to its current branch, which was just forked from the tracked branch. Keeps reached goals.
    pub(super) fn follow_fork(&mut self, session: &Session) {
        self.checked_until = (session.current_branch(), session.cursor_at_playhead());
    }
}
