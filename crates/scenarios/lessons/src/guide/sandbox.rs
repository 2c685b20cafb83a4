//! The sandbox branch, on which a student can act without changing the lesson's own simulation run.

use crate::goal_tracker::GoalTracker;
use quorum_timeline::{BranchId, Position, Session};

/// A timeline branch on which time can pass and the student can act without advancing the lesson's script.
#[derive(Clone, Debug)]
pub(super) struct SandboxBranch {
    pub(super) branch: BranchId,
    /// The position at which the branch was forked.
    pub(super) start: Position,
    /// The number of actions before `start`.
    pub(super) action_count_at_fork: usize,
    pub(super) goal_tracker: GoalTracker,
}

impl SandboxBranch {
    /// Tracks the session's current branch, which must have just been forked.
    pub(super) fn new(session: &Session) -> SandboxBranch {
        SandboxBranch {
            branch: session.current_branch(),
            start: session.position(),
            action_count_at_fork: branch_action_count(session.current_branch(), session),
            goal_tracker: GoalTracker::new(session),
        }
    }

    /// Returns whether the student has not acted on the sandbox branch.
    pub(super) fn is_untouched(&self, session: &Session) -> bool {
        branch_action_count(self.branch, session) == self.action_count_at_fork
    }

    /// Returns whether the student has acted on the session's current branch, which is the sandbox or a fork of it.
    pub(super) fn has_new_actions(&self, session: &Session) -> bool {
        branch_action_count(session.current_branch(), session) > self.action_count_at_fork
    }

    /// Deletes the sandbox branch if it still exists and the student has not acted on it.
    pub(super) fn delete_if_untouched(self, session: &mut Session) {
        if self.is_untouched(session) {
            let _ = session.delete_branch(self.branch);
        }
    }

    /// Replaces references to the branch `old` with the session's current branch, which must be a fresh fork of `old`.
    /// Call this before deleting `old`.
    pub(super) fn follow_fork(&mut self, old: BranchId, session: &Session) {
        if self.branch == old {
            self.branch = session.current_branch();
        }
        self.goal_tracker.follow_fork(session);
    }

    /// Returns whether `branch` is the sandbox branch or a descendant. Forks from before `self.start` don't count.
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

/// Returns the number of actions on a branch, or 0 if the branch has been deleted.
pub(super) fn branch_action_count(branch: BranchId, session: &Session) -> usize {
    let info = session.branches().find(|info| info.id == branch);
    info.map_or(0, |info| info.actions)
}
