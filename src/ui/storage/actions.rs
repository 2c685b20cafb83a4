//! Compares runs by their actions. Runs have no ids, because two tabs can continue the same run differently.

use quorum_timeline::{RecordedAction, Saved};

/// A run without regard to its playhead, its duration and the names of its branches.
pub(crate) struct RunActions(Saved);

impl RunActions {
    pub(crate) fn new(saved: Saved) -> RunActions {
        RunActions(saved)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0
            .branches
            .iter()
            .flat_map(|it| &it.actions)
            .all(|it| it.action.is_setup())
    }

    /// Returns whether a reload can open the run, which it can't beyond the limits of a recording.
    pub(crate) fn is_within_limits(&self) -> bool {
        self.0.check().is_ok()
    }

    /// Returns whether this run is `other` or continues it, so that nothing is lost if it replaces `other`.
    pub(crate) fn contains(&self, other: &RunActions) -> bool {
        if (self.0.seed, &self.0.options) != (other.0.seed, &other.0.options) {
            return false;
        }
        // Branches have their early actions in common, so the last ones differ soonest.
        let own = self.histories();
        other.histories().iter().all(|history| {
            own.iter().any(|it| {
                it.get(..history.len())
                    .is_some_and(|it| it.iter().rev().eq(history.iter().rev()))
            })
        })
    }

    pub(crate) fn is_same(&self, other: &RunActions) -> bool {
        self.contains(other) && other.contains(self)
    }

    /// Returns the actions of each branch from the start of the run.
    fn histories(&self) -> Vec<Vec<&RecordedAction>> {
        let mut histories: Vec<Vec<&RecordedAction>> = Vec::new();
        for branch in &self.0.branches {
            let inherited = branch
                .parent
                .and_then(|it| histories.get(it))
                .into_iter()
                .flatten()
                .copied();
            let history = inherited
                .take_while(|it| it.step <= branch.fork.step)
                .chain(&branch.actions)
                .collect();
            histories.push(history);
        }
        histories
    }
}
