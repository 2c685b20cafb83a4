//! A cache of extra checkpoints (copies of the run state) near the position being viewed. The regular checkpoints are
//! thousands of steps apart, so without this cache every step back would need a long replay.

use crate::history::SeekTarget;
use crate::run_state::RunState;

/// The distance between two cached checkpoints, in steps.
const CHECKPOINT_SPACING_STEPS: u64 = 64;

/// The maximum number of cached checkpoints.
const MAX_CHECKPOINTS: usize = 16;

/// Cached copies of the run state near the position being viewed on the current branch, in step order.
#[derive(Clone, Debug, Default)]
pub(super) struct NearbyCheckpoints {
    checkpoints: Vec<RunState>,
}

impl NearbyCheckpoints {
    /// Caches a copy of `state` if its step is a multiple of [`CHECKPOINT_SPACING_STEPS`]. If the cache is full, evicts the
    /// checkpoint furthest from the new one.
    pub(crate) fn maybe_add(&mut self, state: &RunState) {
        let step = state.position().step;
        let index = self.count_until(step);
        let before = index
            .checked_sub(1)
            .map(|last| step_number(&self.checkpoints[last]));
        if !step.is_multiple_of(CHECKPOINT_SPACING_STEPS) || before == Some(step) {
            return;
        }
        self.checkpoints.insert(index, state.clone());
        if self.checkpoints.len() > MAX_CHECKPOINTS {
            let (first, last) = (
                step_number(&self.checkpoints[0]),
                step_number(&self.checkpoints[MAX_CHECKPOINTS]),
            );
            let furthest = if step - first >= last - step {
                0
            } else {
                MAX_CHECKPOINTS
            };
            self.checkpoints.remove(furthest);
        }
    }

    /// Returns the latest cached checkpoint at or before `target`.
    pub(crate) fn latest_at_or_before(&self, target: SeekTarget) -> Option<&RunState> {
        let mut checkpoints = self.checkpoints.iter().rev();
        checkpoints.find(|state| target.is_at_or_after(state.position()))
    }

    /// Discards the checkpoints after `step`. Call this when the history after `step` changes.
    pub(crate) fn discard_after(&mut self, step: u64) {
        self.checkpoints.truncate(self.count_until(step));
    }

    fn count_until(&self, step: u64) -> usize {
        self.checkpoints
            .partition_point(|checkpoint| step_number(checkpoint) <= step)
    }
}

fn step_number(state: &RunState) -> u64 {
    state.position().step
}
