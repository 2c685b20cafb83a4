//! Branch management: listing, switching, renaming and deleting the branches of a session.

use super::Session;
use super::nearby_checkpoints::NearbyCheckpoints;
use crate::branch_actions::BranchActions;
use crate::history::BranchHistory;
use crate::position::Position;
use quorum_base::phrase;
use quorum_cluster::localized_enums;
use quorum_sim::{SimTime, SmallMap};
use std::borrow::Cow;
use thiserror::Error;

/// The maximum length of a branch name, in characters.
pub(crate) const MAX_NAME_CHARS: usize = 60;

/// The number of recently used branches that keep their history, including the current one. A lesson alternates between
/// its own branch and the student's, and would otherwise replay one of them at each step.
const CACHED_HISTORIES: usize = 3;

/// The start of a generated branch name, which a number follows.
const GENERATED_NAME_PREFIX: &str = "branch ";

/// The identifier of a branch within a session. The ID of a deleted branch is never reused.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct BranchId(pub u32);

/// A description of one branch (alternative history) of a session, as returned by [`Session::branches`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BranchInfo {
    /// The branch's identifier, which stays the same when the branch is renamed.
    pub id: BranchId,
    /// The display name of the branch, unique within the session.
    pub name: String,
    /// The branch from which this one was forked; `None` for the first branch. If the parent is deleted, the
    /// grandparent replaces it.
    pub parent: Option<BranchId>,
    /// The position at which the branch was forked. The branch and its parent are identical up to this position.
    pub fork: Position,
    /// The position at which the branch currently ends.
    pub end: Position,
    /// The number of actions on the branch, including those before the fork.
    pub actions: usize,
}

impl BranchInfo {
    /// Returns whether the branch has a name such as `branch 2`, which a fork gets until it is renamed.
    #[doc(hidden)]
    pub fn is_unnamed(&self) -> bool {
        let number = self.name.strip_prefix(GENERATED_NAME_PREFIX);
        number.is_some_and(|it| it.bytes().all(|byte| byte.is_ascii_digit()))
    }
}

localized_enums! {
    /// An error from switching to, renaming or deleting a branch. The branches are left unchanged.
    #[derive(Clone, PartialEq, Eq, Debug, Error)]
    pub enum BranchError {
        /// The branch never existed or has been deleted.
        NoSuchBranch => phrase!("error.no-such-branch",
            "this branch no longer exists");
        /// The branch cannot be deleted because it is the current branch.
        IsCurrent => phrase!("error.is-current",
            "you cannot delete the current branch; switch to another one first");
        /// Another branch already has the given name.
        NameTaken(name: String) => phrase!("error.name-taken",
            "a branch named “{name}” already exists", name = name);
        /// The branch name is empty or longer than 60 characters.
        NameLength => phrase!("error.name-length",
            "a branch name must be between 1 and {most} characters long", most = MAX_NAME_CHARS);
    }
}

/// All branches of a session, and the ID of the current one.
#[derive(Clone, Debug)]
pub(super) struct Branches {
    by_id: SmallMap<BranchId, Branch>,
    current: BranchId,
    /// The branches that were current most recently, latest first.
    recent: Vec<BranchId>,
    /// The branches that keep their history although they aren't recent.
    pinned: Vec<BranchId>,
    /// The ID for the next branch, equal to the number of branches ever created.
    next_id: u32,
}

#[derive(Clone, Debug)]
struct Branch {
    name: String,
    parent: Option<BranchId>,
    fork: Position,
    content: BranchContent,
}

#[derive(Clone, Debug)]
enum BranchContent {
    History(Box<BranchHistory>),
    /// Only the actions, which take a small fraction of a history's memory.
    Actions(BranchActions),
}

impl Branch {
    fn end_and_action_count(&self) -> (Position, usize) {
        match &self.content {
            BranchContent::History(history) => (history.end(), history.count_actions()),
            BranchContent::Actions(actions) => (actions.end, actions.records.len()),
        }
    }
}

impl Branches {
    pub(crate) fn new(history: BranchHistory) -> Branches {
        let first = Branch {
            name: Session::FIRST_BRANCH.to_owned(),
            parent: None,
            fork: Position::START,
            content: BranchContent::History(Box::new(history)),
        };
        let mut all = SmallMap::default();
        all.insert(BranchId(0), first);
        Branches {
            by_id: all,
            current: BranchId(0),
            recent: vec![BranchId(0)],
            pinned: Vec::new(),
            next_id: 1,
        }
    }

    pub(crate) fn current_history(&self) -> &BranchHistory {
        match &self.by_id[&self.current].content {
            BranchContent::History(history) => history,
            BranchContent::Actions(_) => unreachable!("the current branch has its history"),
        }
    }

    pub(crate) fn current_history_mut(&mut self) -> &mut BranchHistory {
        match self.by_id.get_mut(&self.current).map(|it| &mut it.content) {
            Some(BranchContent::History(history)) => history,
            _ => unreachable!("the current branch has its history"),
        }
    }

    fn content(&self, id: BranchId) -> Result<&BranchContent, BranchError> {
        let branch = self.by_id.get(&id);
        Ok(&branch.ok_or(BranchError::NoSuchBranch)?.content)
    }

    fn switch_to(&mut self, id: BranchId) -> Result<(), BranchError> {
        if let BranchContent::Actions(actions) = self.content(id)? {
            let history = self.current_history().replay_other_branch(actions);
            if let Some(branch) = self.by_id.get_mut(&id) {
                branch.content = BranchContent::History(Box::new(history));
            }
        }
        self.set_current(id);
        Ok(())
    }

    /// Makes `id` the current branch, and frees the histories that are neither recent nor pinned.
    fn set_current(&mut self, id: BranchId) {
        self.current = id;
        self.recent
            .retain(|it| *it != id && self.by_id.get(it).is_some());
        self.recent.insert(0, id);
        self.recent.truncate(CACHED_HISTORIES);
        for (id, branch) in self.by_id.iter_mut() {
            if let BranchContent::History(history) = &branch.content
                && !self.recent.contains(id)
                && !self.pinned.contains(id)
            {
                branch.content = BranchContent::Actions(history.to_actions());
            }
        }
    }

    /// Adds a branch that forks from the current branch at `fork`, and switches to it.
    pub(crate) fn add_fork(&mut self, history: BranchHistory, fork: Position) {
        let id = BranchId(self.next_id);
        let branch = Branch {
            name: self.unused_name(),
            parent: Some(self.current),
            fork,
            content: BranchContent::History(Box::new(history)),
        };
        self.by_id.insert(id, branch);
        self.next_id += 1;
        self.set_current(id);
    }

    fn unused_name(&self) -> String {
        let numbers = self.next_id + 1..;
        let mut names = numbers.map(|number| format!("{GENERATED_NAME_PREFIX}{number}"));
        names
            .find(|name| !self.is_name_taken(name))
            .expect("some branch number is unused")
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
                // The root branch is being deleted, so its first child becomes the new root.
                new_parent = Some(*child_id);
                fork = std::mem::replace(&mut child.fork, Position::START);
            }
        }
        Ok(())
    }
}

impl Session {
    /// Returns all branches, in order of creation.
    pub fn branches(&self) -> impl Iterator<Item = BranchInfo> {
        self.branches.by_id.iter().map(|(id, branch)| BranchInfo {
            id: *id,
            name: branch.name.clone(),
            parent: branch.parent,
            fork: branch.fork,
            end: branch.end_and_action_count().0,
            actions: branch.end_and_action_count().1,
        })
    }

    /// Returns the latest end time of any branch.
    pub fn latest_end_time(&self) -> SimTime {
        let ends = self
            .branches
            .by_id
            .values()
            .map(|branch| branch.end_and_action_count().0);
        ends.map(|end| end.time).max().unwrap_or_default()
    }

    /// Returns the ID of the branch being viewed, to which methods such as [`Session::seek`] and [`Session::act`]
    /// apply.
    pub fn current_branch(&self) -> BranchId {
        self.branches.current
    }

    /// Makes another branch the current one. The [playhead](Session) keeps its simulated time, or moves to the end of
    /// that branch if it ends earlier.
    ///
    /// # Errors
    /// Returns an error if the branch does not exist.
    pub fn switch_branch(&mut self, id: BranchId) -> Result<(), BranchError> {
        let now = self.now();
        self.branches.switch_to(id)?;
        self.rewound = None;
        self.nearby_checkpoints = NearbyCheckpoints::default();
        self.seek(now);
        Ok(())
    }

    /// Renames a branch. Leading and trailing whitespace is trimmed from `name`.
    ///
    /// # Errors
    /// Returns an error if the name is empty, too long or already taken, or if the branch does not exist.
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

    /// Deletes a branch. Branches that were forked from it keep their full history.
    ///
    /// # Errors
    /// Returns an error if the branch is the current one or does not exist.
    pub fn delete_branch(&mut self, id: BranchId) -> Result<(), BranchError> {
        self.edits += 1;
        self.branches.delete(id)
    }

    /// Returns the history of a branch, which is replayed if the branch has only its actions.
    pub(crate) fn branch_history(
        &self,
        id: BranchId,
    ) -> Result<Cow<'_, BranchHistory>, BranchError> {
        Ok(match self.branches.content(id)? {
            BranchContent::History(history) => Cow::Borrowed(history),
            BranchContent::Actions(actions) => {
                Cow::Owned(self.history().replay_other_branch(actions))
            }
        })
    }

    pub(crate) fn branch_actions(&self, id: BranchId) -> Result<BranchActions, BranchError> {
        Ok(match self.branches.content(id)? {
            BranchContent::History(history) => history.to_actions(),
            BranchContent::Actions(actions) => actions.clone(),
        })
    }

    /// Sets the branches that keep their history, however long ago they were current.
    pub(crate) fn pin_branches(&mut self, ids: Vec<BranchId>) {
        self.branches.pinned = ids;
    }
}
