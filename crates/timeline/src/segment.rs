//! Segments: the parts of a run between two checkpoints.
//!
//! A run is a pure function of its options, its seed and its actions. So its trace need not be stored, as it can be
//! replayed. Only checkpoints are stored: copies of the run at some moments. To go to a moment, the nearest checkpoint
//! before it is cloned, and the steps after it are replayed. To get the facts of a segment, the segment is replayed
//! from the checkpoint at its start.
//!
//! Checkpoints share memory, so each one costs about what changed since the one before. The latest segments are short
//! and their facts are cached, as the page shows them all the time. Older segments are merged: the further they are
//! from the end of the run, the longer they get. So the number of checkpoints grows only with the logarithm of the
//! run's length.

use super::position::Position;
use super::run_state::RunState;
use super::step_filter::StepFilterSet;
use quorum_cluster::TraceEvent;
use std::sync::{Arc, OnceLock};

/// The length of a new segment, in steps.
const NEW_SEGMENT_STEPS: u64 = 2_500;

/// A new segment may be longer by this many steps, to end at a moment at which a checkpoint is cheap: when all members
/// have applied the same entries.
const MAX_EXTRA_STEPS: u64 = 300;

/// The number of latest segments whose facts are cached. They should include what the page shows all the time, as any
/// other segment has to be replayed in full to get its facts.
pub(super) const CACHED_SEGMENTS: usize = 4;

/// The length that older segments may always have, in steps. It limits how many steps must be replayed to reach a
/// moment near the end of the run.
pub(super) const MERGED_SEGMENT_STEPS: u64 = 4 * (NEW_SEGMENT_STEPS + MAX_EXTRA_STEPS);

/// A segment may also be as long as the distance from its start to the end of the run, divided by this. So the first
/// segments get longer after about twenty minutes of a busy cluster.
pub(super) const AGE_TO_LENGTH_RATIO: u64 = 60;

#[derive(Clone, Debug)]
pub(super) struct Segment {
    /// The checkpoint: the run at the start of the segment.
    pub checkpoint: Arc<RunState>,
    /// The landmarks among its steps; empty until the segment has ended.
    pub matched_filters: StepFilterSet,
    /// The facts, if the segment has ended and they are cached.
    pub cached_events: OnceLock<Arc<[TraceEvent]>>,
}

impl Segment {
    pub fn new(checkpoint: &RunState) -> Segment {
        Segment {
            checkpoint: Arc::new(checkpoint.clone()),
            matched_filters: StepFilterSet::default(),
            cached_events: OnceLock::new(),
        }
    }

    /// The position at which the segment starts.
    pub fn start_position(&self) -> Position {
        self.checkpoint.position()
    }

    /// Returns whether the segment is long enough to end at `now`, the end of the run. It may get a bit longer, until a
    /// moment at which a checkpoint is cheap.
    pub fn is_full(&self, head: &RunState) -> bool {
        let steps = head.position().step - self.start_position().step;
        steps >= NEW_SEGMENT_STEPS
            && (head.world.is_converged() || steps >= NEW_SEGMENT_STEPS + MAX_EXTRA_STEPS)
    }
}

/// Merges segments that are shorter than they need to be at their distance from the end of the run. The last segment,
/// which has not ended, and those with cached facts stay as they are.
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
