//! The saved form of a session, which can be encoded in a URL, written to a file or kept in browser storage.

use super::position::Position;
use super::recording::{RecordedAction, Recording};
use super::session::{BranchId, Session};
use super::setup::Setup;
use quorum_cluster::WorldOptions;

/// A saved session: the inputs needed to restore a [`Session`] with its branches and its playhead (the position being
/// viewed).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Saved {
    /// The configuration of the simulated cluster, shared by all branches.
    pub options: WorldOptions,
    /// The seed of the simulation's random number generator, shared by all branches.
    pub seed: u64,
    /// The branches, with each parent before its children. A valid session has at least one.
    pub branches: Vec<SavedBranch>,
    /// The index in `branches` of the branch being viewed.
    pub current: usize,
    /// The position being viewed on the current branch.
    pub playhead: Position,
}

/// One branch (alternative history) of a [`Saved`] session.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SavedBranch {
    /// The display name of the branch, unique within the session.
    pub name: String,
    /// The index in [`Saved::branches`] of the branch from which this one was forked; `None` for the first branch.
    pub parent: Option<usize>,
    /// The position at which the branch was forked from its parent; [`Position::START`] for the first branch.
    pub fork: Position,
    /// The actions executed after the fork, in order. The first branch also holds the run's set-up (see
    /// [`Recording::actions`]).
    pub actions: Vec<RecordedAction>,
    /// The position at which the branch ends, at or after its last action.
    pub end: Position,
}

impl From<Recording> for Saved {
    /// Creates a saved session with the recording as its only branch. The restored session is positioned at the end of
    /// the recording.
    fn from(recording: Recording) -> Saved {
        Saved {
            options: recording.options,
            seed: recording.seed,
            branches: vec![SavedBranch {
                name: Session::FIRST_BRANCH.to_owned(),
                parent: None,
                fork: Position::START,
                actions: recording.actions,
                end: recording.end,
            }],
            current: 0,
            playhead: recording.end,
        }
    }
}

impl Session {
    /// Saves all branches and the position being viewed, for a file or browser storage. To share the run as a URL,
    /// prefer [`Session::save_branch`], whose result is smaller.
    pub fn save(&self) -> Saved {
        let infos: Vec<_> = self.branches().collect();
        let index_of = |id: BranchId| infos.iter().position(|info| info.id == id);
        let branches = infos.iter().filter_map(|info| {
            let actions = self.branch_actions(info.id).ok()?;
            let setup = Setup::actions_of(self.world()).filter(|_| info.parent.is_none());
            Some(SavedBranch {
                name: info.name.clone(),
                parent: info.parent.and_then(index_of),
                fork: info.fork,
                actions: setup.chain(actions.after(info.fork.step)).collect(),
                end: info.end,
            })
        });
        Saved {
            options: self.options().clone(),
            seed: self.seed(),
            branches: branches.collect(),
            current: index_of(self.current_branch()).unwrap_or(0),
            playhead: self.position(),
        }
    }

    /// Saves only the current branch and the position being viewed. Leaving out the other branches keeps the result
    /// small for sharing as a URL (see [`Saved::to_link`]).
    pub fn save_branch(&self) -> Saved {
        Saved {
            playhead: self.position(),
            ..self.recording().into()
        }
    }
}
