//! A session in the form in which links, files and the browser's storage hold it.

use super::position::Position;
use super::recording::{RecordedAction, Recording};
use super::session::{BranchId, Session};
use quorum_cluster::WorldOptions;

/// Everything that is needed to restore a session with all its branches and the playhead.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Saved {
    pub options: WorldOptions,
    pub seed: u64,
    /// At least one. A parent comes before its children.
    pub branches: Vec<SavedBranch>,
    /// The index in `branches` of the branch that the playhead is on.
    pub current: usize,
    pub playhead: Position,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SavedBranch {
    pub name: String,
    /// The index of the branch from which this one was forked; `None` for the first one.
    pub parent: Option<usize>,
    /// The position at which it was forked.
    pub fork: Position,
    /// The actions after the fork.
    pub actions: Vec<RecordedAction>,
    pub end: Position,
}

impl From<Recording> for Saved {
    /// Makes a session of one branch, with the playhead at its end.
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
    /// Saves all branches and the playhead, for a file or the browser's storage.
    pub fn save(&self) -> Saved {
        let infos: Vec<_> = self.branches().collect();
        let index_of = |id: BranchId| infos.iter().position(|info| info.id == id);
        let branches = infos.iter().filter_map(|info| {
            let history = self.branch_history(info.id).ok()?;
            let before = history.count_actions_until(info.fork.step);
            Some(SavedBranch {
                name: info.name.clone(),
                parent: info.parent.and_then(index_of),
                fork: info.fork,
                actions: history.actions_from(before).collect(),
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

    /// Saves only the current branch and the playhead, for a link.
    pub fn save_branch(&self) -> Saved {
        Saved {
            playhead: self.position(),
            ..self.recording().into()
        }
    }
}
