//! The branch on which a learner is free to act.

use crate::watch::Watch;
use quorum_timeline::{BranchId, Position, Session};

/// A branch on which time may pass without the lesson's story going on.
#[derive(Clone, Debug)]
pub(super) struct Free {
    pub(super) branch: BranchId,
    /// Where the branch begins, and how many actions there were before that.
    pub(super) from: Position,
    pub(super) actions: usize,
    pub(super) watch: Watch,
}

impl Free {
    /// For the current branch, which has just been created.
    pub(super) fn new(session: &Session) -> Free {
        Free {
            branch: session.current_branch(),
            from: session.position(),
            actions: count_actions(session.current_branch(), session),
            watch: Watch::new(session),
        }
    }

    /// Whether nobody has acted on this branch.
    pub(super) fn is_untouched(&self, session: &Session) -> bool {
        count_actions(self.branch, session) == self.actions
    }

    /// Whether somebody has acted on the current branch of the session, which began on this one.
    pub(super) fn has_acted(&self, session: &Session) -> bool {
        count_actions(session.current_branch(), session) > self.actions
    }

    /// Deletes the branch if nobody has acted on it. It may be gone already.
    pub(super) fn delete_untouched(self, session: &mut Session) {
        if self.is_untouched(session) {
            let _ = session.delete_branch(self.branch);
        }
    }

    /// Goes on after the present branch of the session was forked from `left`, which will be deleted.
    pub(super) fn go_on(&mut self, left: BranchId, session: &Session) {
        if self.branch == left {
            self.branch = session.current_branch();
        }
        self.watch.follow(session);
    }

    /// Whether a branch is this one, or was forked from it after its beginning.
    pub(super) fn leads_to(&self, branch: BranchId, session: &Session) -> bool {
        let mut current = Some(branch);
        while let Some(id) = current {
            if id == self.branch {
                return true;
            }
            let info = session.branches().find(|info| info.id == id);
            current = info.and_then(|info| info.parent.filter(|_| info.fork >= self.from));
        }
        false
    }
}

/// How many actions a branch has; none if it is gone.
pub(super) fn count_actions(branch: BranchId, session: &Session) -> usize {
    let info = session.branches().find(|info| info.id == branch);
    info.map_or(0, |info| info.actions)
}
