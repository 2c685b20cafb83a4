//! Segments: the parts of a run between two consecutive checkpoints.
//!
//! A run is a pure function of its options, seed and actions, so its trace can be replayed instead of stored. Only
//! checkpoints (copies of the run state) are stored. Seeking clones the nearest earlier checkpoint and replays the
//! steps after it. Replaying a segment from its checkpoint also regenerates its trace events.
//!
//! The UI constantly displays the latest trace events, so the latest segments are short and keep their events in
//! memory. Older segments are merged: the older a segment is, the longer it may be. This keeps the number of
//! checkpoints logarithmic in the length of the run.
//!
//! Checkpoints share unchanged data, so each takes roughly as much memory as the changes since the previous one.

use super::position::Position;
use super::run_state::RunState;
use super::step_filter::StepFilterSet;
use quorum_cluster::TraceEvent;
use std::sync::{Arc, OnceLock};

/// The minimum length of a new [`Segment`], and thus the minimum number of simulation steps between two checkpoints.
const NEW_SEGMENT_STEPS: u64 = 2_500;

/// The maximum number of steps that a due checkpoint waits for all members to reach the same applied index. Members
/// with the same applied index can share one copy of their data, which makes the checkpoint smaller.
const MAX_CHECKPOINT_DELAY_STEPS: u64 = 300;

/// The number of recent [`Segment`]s whose trace events stay in memory.
///
/// Reading an uncached segment's events replays that whole segment. The UI constantly reads the latest events, so this
/// number should be large enough to cover them.
pub(super) const CACHED_SEGMENTS: usize = 4;

/// The maximum length of a recent [`Segment`] after merging, in steps. A seek into such a segment replays at most this
/// many steps. Older segments may be longer (see [`AGE_TO_LENGTH_RATIO`]).
pub(super) const MERGED_SEGMENT_STEPS: u64 = 4 * (NEW_SEGMENT_STEPS + MAX_CHECKPOINT_DELAY_STEPS);

/// The minimum ratio of an old [`Segment`]'s age to its length after merging. The age is the number of steps from the
/// segment's start to the end of the run. For example, a segment that starts 6,000,000 steps back may be up to 100,000
/// steps long.
///
/// A length of [`MERGED_SEGMENT_STEPS`] is allowed at any age. In a busy cluster, the ratio allows more than that once
/// a segment is about twenty minutes old.
pub(super) const AGE_TO_LENGTH_RATIO: u64 = 60;

/// A range of consecutive simulation steps between two *checkpoints*, which are stored copies of the run's state.
#[derive(Clone, Debug)]
pub(super) struct Segment {
    /// The run state at the start of the segment.
    pub checkpoint: Arc<RunState>,
    /// The step filters (such as commit or election) that match at least one step of the segment. A search for any
    /// other kind of step skips the segment without replaying it. The set is empty until the segment has ended.
    pub matched_filters: StepFilterSet,
    /// The segment's trace events, if the segment has ended and they are cached.
    pub cached_events: OnceLock<Arc<[TraceEvent]>>,
}

impl Segment {
    pub(crate) fn new(checkpoint: &RunState) -> Segment {
        Segment {
            checkpoint: Arc::new(checkpoint.clone()),
            matched_filters: StepFilterSet::default(),
            cached_events: OnceLock::new(),
        }
    }

    pub(crate) fn start_position(&self) -> Position {
        self.checkpoint.position()
    }

    /// Returns whether the segment is long enough to end at `head`, the latest state of the run.
    ///
    /// After reaching its minimum length, a segment continues until all members have the same applied index, because
    /// the next checkpoint then takes less memory. It waits at most [`MAX_CHECKPOINT_DELAY_STEPS`] steps for that.
    pub(crate) fn is_full(&self, head: &RunState) -> bool {
        let steps = head.position().step - self.start_position().step;
        steps >= NEW_SEGMENT_STEPS
            && (head.world.is_converged()
                || steps >= NEW_SEGMENT_STEPS + MAX_CHECKPOINT_DELAY_STEPS)
    }
}

/// Merges adjacent old segments, which frees the checkpoints between them. [`MERGED_SEGMENT_STEPS`] and
/// [`AGE_TO_LENGTH_RATIO`] limit the merged length. The last segment and the [`CACHED_SEGMENTS`] segments before it are
/// left unchanged.
pub(super) fn merge_old_segments(segments: &mut Vec<Segment>) {
    let Some(end) = segments.last().map(|last| last.start_position().step) else {
        return;
    };
    let mut index = 1;
    while index + CACHED_SEGMENTS + 1 < segments.len() {
        let before = segments[index - 1].start_position().step;
        let after = segments[index + 1].start_position().step;
        if after - before > MERGED_SEGMENT_STEPS.max((end - before) / AGE_TO_LENGTH_RATIO) {
            index += 1;
            continue;
        }
        let merged = segments.remove(index);
        let before = &mut segments[index - 1];
        before.matched_filters = before.matched_filters.union(merged.matched_filters);
        before.cached_events = OnceLock::new();
    }
}
