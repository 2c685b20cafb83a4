//! The branch on which a learner is free to act.

use crate::goal_tracker::GoalTracker;
use quorum_timeline::{BranchId, Position, Session};

/// A branch on which time may pass without the lesson's story going on.
#[derive(Clone, Debug)]
pub(super) struct SandboxBranch {
    pub(super) branch: BranchId,
    /// Where the branch begins, and how many actions there were before that.
    pub(super) start: Position,
    pub(super) prior_actions: usize,
    pub(super) goals: GoalTracker,
}

impl SandboxBranch {
    /// For the current branch, which has just been created.
    pub(super) fn new(session: &Session) -> SandboxBranch {
        SandboxBranch {
            branch: session.current_branch(),
            start: session.position(),
            prior_actions: count_actions(session.current_branch(), session),
            goals: GoalTracker::new(session),
        }
    }

    /// Whether nobody has acted on this branch.
    pub(super) fn is_untouched(&self, session: &Session) -> bool {
        count_actions(self.branch, session) == self.prior_actions
    }

    /// Whether somebody has acted on the current branch of the session, which began on this one.
    pub(super) fn has_new_actions(&self, session: &Session) -> bool {
        count_actions(session.current_branch(), session) > self.prior_actions
    }

    /// Deletes the branch if nobody has acted on it. It may be gone already.
    pub(super) fn delete_if_untouched(self, session: &mut Session) {
        if self.is_untouched(session) {
            let _ = session.delete_branch(self.branch);
        }
    }

    /// Goes on after the present branch of the session was forked from `old`, which will be deleted.
    pub(super) fn follow_fork(&mut self, old: BranchId, session: &Session) {
        if self.branch == old {
            self.branch = session.current_branch();
        }
        self.goals.follow_fork(session);
    }

    /// Whether a branch is this one, or was forked from it after its beginning.
    pub(super) fn is_ancestor_of(&self, branch: BranchId, session: &Session) -> bool {
        let mut current = Some(branch);
        while let Some(id) = current {
            if id == self.branch {
                return true;
            }
            let info = session.branches().find(|info| info.id == id);
            current = info.and_then(|info| info.parent.filter(|_| info.fork >= self.start));
        }
        false
    }
}

/// How many actions a branch has; none if it is gone.
pub(super) fn count_actions(branch: BranchId, session: &Session) -> usize {
    let info = session.branches().find(|info| info.id == branch);
    info.map_or(0, |info| info.actions)
}
