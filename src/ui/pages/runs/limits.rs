//! Keeps a run within the limits of a recording, so that it can always be saved.

use quorum_timeline::{BranchId, MAX_BRANCHES, Position, Session};

/// Deletes the oldest unnamed branches while there are too many, and returns the name of the last. The current branch and
/// `needed` stay.
pub(crate) fn drop_excess_branches(
    session: &mut Session,
    needed: Option<BranchId>,
) -> Option<String> {
    let mut dropped = None;
    while session.branches().nth(MAX_BRANCHES).is_some() {
        let kept = [Some(session.current_branch()), needed];
        let Some(oldest) = session
            .branches()
            .find(|it| it.is_unnamed() && !kept.contains(&Some(it.id)))
        else {
            break;
        };
        session.delete_branch(oldest.id).ok()?;
        dropped = Some(oldest.name);
    }
    dropped
}

/// The extent of a run at a save.
#[derive(Clone, Copy)]
pub(crate) struct SavePoint {
    branch: BranchId,
    end: Position,
    newest_branch: Option<BranchId>,
}

impl SavePoint {
    pub(crate) fn of(session: &Session) -> SavePoint {
        SavePoint {
            branch: session.current_branch(),
            end: session.end(),
            newest_branch: session.branches().last().map(|it| it.id),
        }
    }

    /// Deletes the branches and the actions that are newer than this point. Returns `None` if its branch is gone.
    pub(crate) fn revert(self, session: &mut Session) -> Option<()> {
        let branches: Vec<_> = session.branches().collect();
        let saved = branches.iter().find(|it| it.id == self.branch)?;
        session.switch_branch(saved.id).ok()?;
        for newer in branches
            .iter()
            .filter(|it| Some(it.id) > self.newest_branch)
        {
            session.delete_branch(newer.id).ok()?;
        }
        session.seek_position(self.end);
        if session.next_action().is_some() {
            session.fork();
            session.delete_branch(saved.id).ok()?;
            session
                .rename_branch(session.current_branch(), &saved.name)
                .ok()?;
        }
        Some(())
    }
}
