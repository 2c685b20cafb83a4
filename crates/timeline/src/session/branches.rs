//! The branches of a session, and what can be done with them.

use super::Session;
use super::nearby_checkpoints::NearbyCheckpoints;
use crate::history::BranchHistory;
use crate::position::Position;
use quorum_base::phrase;
use quorum_cluster::localized_enums;
use quorum_sim::{SimTime, SmallMap};
use thiserror::Error;

/// The longest name of a branch, in characters.
pub(crate) const MAX_NAME_CHARS: usize = 60;

/// Identifies a branch. The id of a deleted branch is not used again.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct BranchId(pub u32);

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BranchInfo {
    pub id: BranchId,
    /// Unique in the session.
    pub name: String,
    /// The branch from which this one was forked; `None` for the first one. If the parent is
    /// deleted, the parent's parent takes its place.
    pub parent: Option<BranchId>,
    /// The position at which it was forked: both branches are the same up to here.
    pub fork: Position,
    pub end: Position,
    /// The number of actions, including those before the fork.
    pub actions: usize,
}

localized_enums! {
    /// Why a branch cannot be switched to, renamed or deleted. Nothing has changed.
    #[derive(Clone, PartialEq, Eq, Debug, Error)]
    pub enum BranchError {
        /// There never was such a branch, or it is deleted.
        NoSuchBranch => phrase!("error.no-such-branch",
            "this branch no longer exists");
        /// The branch cannot be deleted, as the playhead is on it.
        IsCurrent => phrase!("error.is-current",
            "you cannot delete the current branch; switch to another one first");
        /// Another branch has this name.
        NameTaken(name: String) => phrase!("error.name-taken",
            "a branch named “{name}” already exists", name = name);
        /// The name is empty or too long.
        NameLength => phrase!("error.name-length",
            "a branch name must be between 1 and {most} characters long", most = MAX_NAME_CHARS);
    }
}

#[derive(Clone, Debug)]
pub(super) struct Branches {
    by_id: SmallMap<BranchId, Branch>,
    current: BranchId,
    /// The number of branches ever opened. It is also the next id.
    next_id: u32,
}

#[derive(Clone, Debug)]
struct Branch {
    name: String,
    parent: Option<BranchId>,
    fork: Position,
    history: BranchHistory,
}

impl Branches {
    pub fn new(history: BranchHistory) -> Branches {
        let first = Branch {
            name: Session::FIRST_BRANCH.to_owned(),
            parent: None,
            fork: Position::START,
            history,
        };
        let mut all = SmallMap::default();
        all.insert(BranchId(0), first);
        Branches {
            by_id: all,
            current: BranchId(0),
            next_id: 1,
        }
    }

    /// The history of the current branch.
    pub fn current_history(&self) -> &BranchHistory {
        &self.by_id[&self.current].history
    }

    pub fn current_history_mut(&mut self) -> &mut BranchHistory {
        let current = self.by_id.get_mut(&self.current);
        &mut current.expect("the current branch exists").history
    }

    /// Adds a branch that was forked from the current one, and makes it the current one.
    pub fn add_fork(&mut self, history: BranchHistory, fork: Position) {
        let id = BranchId(self.next_id);
        let branch = Branch {
            name: self.unused_name(),
            parent: Some(self.current),
            fork,
            history,
        };
        self.by_id.insert(id, branch);
        self.next_id += 1;
        self.current = id;
    }

    fn unused_name(&self) -> String {
        let numbers = self.next_id + 1..;
        let mut names = numbers.map(|number| format!("branch {number}"));
        names
            .find(|name| !self.is_name_taken(name))
            .expect("there are more numbers than branches")
    }

    fn is_name_taken(&self, name: &str) -> bool {
        self.by_id.values().any(|branch| branch.name == name)
    }

    fn delete(&mut self, id: BranchId) -> Result<(), BranchError> {
        if id == self.current {
            return Err(BranchError::IsCurrent);
        }
        let removed = self.by_id.remove(&id).ok_or(BranchError::NoSuchBranch)?;
        let (mut new_parent, mut fork) = (removed.parent, removed.fork);
        for (child_id, child) in self.by_id.iter_mut() {
            if child.parent != Some(id) {
                continue;
            }
            child.parent = new_parent;
            if new_parent.is_some() {
                child.fork = child.fork.min(fork);
            } else {
                // The first branch is deleted: its first child becomes the first branch.
                new_parent = Some(*child_id);
                fork = std::mem::replace(&mut child.fork, Position::START);
            }
        }
        Ok(())
    }
}

impl Session {
    /// All branches, in the order in which they were opened.
    pub fn branches(&self) -> impl Iterator<Item = BranchInfo> {
        self.branches.by_id.iter().map(|(id, branch)| BranchInfo {
            id: *id,
            name: branch.name.clone(),
            parent: branch.parent,
            fork: branch.fork,
            end: branch.history.end(),
            actions: branch.history.count_actions(),
        })
    }

    /// The end of the branch that ends last.
    pub fn latest_end_time(&self) -> SimTime {
        let ends = self
            .branches
            .by_id
            .values()
            .map(|branch| branch.history.end());
        ends.map(|end| end.time).max().unwrap_or_default()
    }

    pub fn current_branch(&self) -> BranchId {
        self.branches.current
    }

    /// Moves the playhead to another branch: to the same time, or to the end of that branch if it
    /// is earlier.
    ///
    /// # Errors
    /// There is no such branch.
    pub fn switch_branch(&mut self, id: BranchId) -> Result<(), BranchError> {
        if self.branches.by_id.get(&id).is_none() {
            return Err(BranchError::NoSuchBranch);
        }
        let now = self.now();
        self.branches.current = id;
        self.rewound = None;
        self.nearby_checkpoints = NearbyCheckpoints::default();
        self.seek(now);
        Ok(())
    }

    /// Renames a branch. Spaces at both ends of the name are removed.
    ///
    /// # Errors
    /// The name is empty, too long or taken, or there is no such branch.
    pub fn rename_branch(&mut self, id: BranchId, name: &str) -> Result<(), BranchError> {
        let name = name.trim();
        let branch = self.branches.by_id.get(&id);
        let branch = branch.ok_or(BranchError::NoSuchBranch)?;
        if branch.name == name {
            return Ok(());
        }
        if !(1..=MAX_NAME_CHARS).contains(&name.chars().count()) {
            return Err(BranchError::NameLength);
        }
        if self.branches.is_name_taken(name) {
            return Err(BranchError::NameTaken(name.to_owned()));
        }
        if let Some(branch) = self.branches.by_id.get_mut(&id) {
            branch.name = name.to_owned();
            self.edits += 1;
        }
        Ok(())
    }

    /// Deletes a branch. Branches that were forked from it keep their whole history.
    ///
    /// # Errors
    /// The branch is the current one, or there is no such branch.
    pub fn delete_branch(&mut self, id: BranchId) -> Result<(), BranchError> {
        self.edits += 1;
        self.branches.delete(id)
    }

    /// The history of a branch.
    pub(crate) fn branch_history(&self, id: BranchId) -> Result<&BranchHistory, BranchError> {
        let branch = self.branches.by_id.get(&id);
        Ok(&branch.ok_or(BranchError::NoSuchBranch)?.history)
    }
}
