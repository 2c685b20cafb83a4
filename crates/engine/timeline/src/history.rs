//! The history of one branch of a session. Any past state of the branch can be reconstructed from it.

use super::branch_actions::{ActionRecord, BranchActions, StoredAction};
use super::hash::TraceHasher;
use super::position::Position;
use super::recording::RecordedAction;
use super::run_state::RunState;
use super::segment::{CACHED_SEGMENTS, Segment, merge_old_segments};
use super::setup::Setup;
use super::step_filter::{StepFilter, StepFilterSet};
use super::summary::RunSummary;
use quorum_base::SharedVec;
use quorum_cluster::{Action, ActionError, TraceEvent, WorldOptions, WorldOptionsError};
use quorum_sim::SimTime;
use std::ops::Range;
use std::sync::{Arc, OnceLock};

/// The history of one branch of a session: its actions, and periodic copies of its state (*checkpoints*). Any past
/// state can be reconstructed by replaying from a checkpoint.
///
/// Invariant: replaying the simulation from a checkpoint, with `actions` at their recorded positions, leads to the next
/// checkpoint. From the last checkpoint, it leads to `head_state`.
#[derive(Clone, Debug)]
pub(super) struct BranchHistory {
    /// The executed actions, in step order. Set-up isn't listed: it is part of the first checkpoint.
    actions: SharedVec<ActionRecord>,
    /// The ranges of steps between checkpoints, oldest first. New steps are added to the last segment.
    segments: Vec<Segment>,
    /// The trace events of the last [`Segment`], which is still growing.
    tail_events: Vec<TraceEvent>,
    summary: RunSummary,
    /// The run state at the end of the branch.
    head_state: RunState,
}

/// The destination of a seek or replay, given as a step number or as a simulated time.
#[derive(Clone, Copy, Debug)]
pub(super) enum SeekTarget {
    /// The point just after the step with this number, before any more time passes.
    Step(u64),
    /// The given simulated time, after all events scheduled for it.
    Time(SimTime),
}

impl SeekTarget {
    /// Returns whether this target is at or after `position`.
    pub(crate) fn is_at_or_after(self, position: Position) -> bool {
        match self {
            SeekTarget::Step(step) => position.step <= step,
            SeekTarget::Time(time) => position.time <= time,
        }
    }
}

impl BranchHistory {
    pub(crate) fn new(
        options: WorldOptions,
        seed: u64,
    ) -> Result<BranchHistory, WorldOptionsError> {
        let (mut tail, mut summary) = (Vec::new(), RunSummary::default());
        let head = RunState::new(options, seed, &mut event_recorder(&mut tail, &mut summary))?;
        summary.finish_step(&head);
        Ok(BranchHistory {
            actions: SharedVec::default(),
            segments: vec![Segment::new(&head)],
            tail_events: tail,
            summary,
            head_state: head,
        })
    }

    /// Executes a set-up action. The branch must have no steps yet.
    pub(crate) fn set_up(&mut self, action: Action) {
        self.head_state.set_up(action.clone());
        Arc::make_mut(&mut self.segments[0].checkpoint).set_up(action);
    }

    /// Returns the run state at the end of the branch.
    pub(crate) fn head_state(&self) -> &RunState {
        &self.head_state
    }

    pub(crate) fn end(&self) -> Position {
        self.head_state.position()
    }

    pub(crate) fn summary(&self) -> &RunSummary {
        &self.summary
    }

    /// Returns the actions starting at `index`, in execution order.
    pub(crate) fn actions_from(&self, index: usize) -> impl Iterator<Item = RecordedAction> + '_ {
        let actions = self.actions.range(index, self.actions.len());
        actions.map(|record| record.to_recorded(&self.head_state.operations))
    }

    pub(crate) fn to_actions(&self) -> BranchActions {
        BranchActions {
            records: self.actions.clone(),
            operations: self.head_state.operations.clone(),
            end: self.end(),
        }
    }

    /// Rebuilds the history of another branch of the same run, from the last checkpoint that both have in common.
    pub(crate) fn replay_other_branch(&self, other: &BranchActions) -> BranchHistory {
        let common = self.to_actions().last_common_step(other);
        let (state, events) = self.restore_checkpoint(self.segment_at(SeekTarget::Step(common)));
        let mut history = self.truncated_to(state, events);
        for action in other.after(history.end().step) {
            history.extend_to(action.position_before());
            let is_accepted = history.execute_and_record(action.action).is_ok();
            assert!(is_accepted, "replay diverged: recorded action was rejected");
        }
        history.extend_to(other.end);
        history
    }

    /// Executes simulator events up to `position`, which a branch with the same actions has reached.
    fn extend_to(&mut self, position: Position) {
        while self.end().step < position.step && self.step() {}
        self.advance_clock_without_events(position.time);
        assert!(
            self.end() == position,
            "replay diverged: cannot reach a recorded position"
        );
    }

    /// Returns the action at `index`, or `None` if the index is out of bounds.
    pub(crate) fn action(&self, index: usize) -> Option<RecordedAction> {
        let record = self.actions.get(index)?;
        Some(record.to_recorded(&self.head_state.operations))
    }

    pub(crate) fn count_actions(&self) -> usize {
        self.actions.len()
    }

    /// Returns the number of actions up to and including `step`.
    pub(crate) fn count_actions_until(&self, step: u64) -> usize {
        self.actions
            .partition_point(|record| record.position.step <= step)
    }

    /// Executes an action at the end of the branch and records it.
    pub(crate) fn execute_and_record(&mut self, action: Action) -> Result<(), ActionError> {
        let stored_action = match &action {
            Action::Request { .. } => StoredAction::Request(self.head_state.operations.len()),
            other => StoredAction::Other(Arc::new(other.clone())),
        };
        self.head_state.apply_action(
            action,
            &mut event_recorder(&mut self.tail_events, &mut self.summary),
        )?;
        self.summary.finish_step(&self.head_state);
        let at = self.end();
        self.actions.push(ActionRecord {
            position: at,
            action: stored_action,
        });
        self.maybe_start_segment();
        Ok(())
    }

    /// Executes the next simulator event at the end of the branch. Returns `false` if none is scheduled.
    pub(crate) fn step(&mut self) -> bool {
        let stepped = self.head_state.step(&mut event_recorder(
            &mut self.tail_events,
            &mut self.summary,
        ));
        self.summary.finish_step(&self.head_state);
        self.maybe_start_segment();
        stepped
    }

    /// Extends the branch by executing all events up to `time`, but at most `budget` steps. Returns the number of steps
    /// executed.
    pub(crate) fn advance_to(&mut self, time: SimTime, budget: u64) -> u64 {
        let mut steps = 0;
        while self
            .head_state
            .world
            .next_time()
            .is_some_and(|next| next <= time)
        {
            if steps == budget {
                return steps;
            }
            self.step();
            steps += 1;
        }
        self.head_state.world.advance_to_if_idle(time);
        steps
    }

    /// Advances the clock at the end of the branch to `time` without executing events. Returns `false` and changes
    /// nothing if an event is due earlier or `time` is in the past.
    pub(crate) fn advance_clock_without_events(&mut self, time: SimTime) -> bool {
        self.head_state.world.advance_to_if_idle(time)
    }

    /// Ends the last [`Segment`] if it is long enough, and starts a new one with a checkpoint of the current state.
    fn maybe_start_segment(&mut self) {
        let head = &self.head_state;
        let Some(last) = self.segments.last_mut().filter(|last| last.is_full(head)) else {
            return;
        };
        let events = std::mem::take(&mut self.tail_events);
        let steps = group_by_step(&events).map(StepFilterSet::from_step_events);
        last.matched_filters = steps.fold(StepFilterSet::default(), StepFilterSet::union);
        last.cached_events = OnceLock::from(Arc::from(events));
        self.head_state.world.share_memory();
        self.segments.push(Segment::new(&self.head_state));
        merge_old_segments(&mut self.segments);
        self.evict_cached_events(self.segments.len() - 1);
    }

    /// Frees the cached trace events of old [`Segment`]s. A replay can regenerate them.
    ///
    /// `around` is the index of the segment being viewed. That segment, the one before it and the latest segments keep
    /// their events.
    pub(crate) fn evict_cached_events(&mut self, around: usize) {
        let latest = self.segments.len().saturating_sub(1 + CACHED_SEGMENTS);
        for (index, segment) in self.segments.iter_mut().enumerate() {
            if index < latest && index != around && index + 1 != around {
                segment.cached_events = OnceLock::new();
            }
        }
    }

    /// Returns the index of the last [`Segment`] that starts at or before `target`.
    pub(crate) fn segment_at(&self, target: SeekTarget) -> usize {
        let begins = |segment: &Segment| target.is_at_or_after(segment.start_position());
        let started = self.segments.partition_point(begins);
        started.saturating_sub(1)
    }

    /// Returns the stored copy of the run state at the start of the [`Segment`] with the given index.
    pub(crate) fn checkpoint(&self, segment: usize) -> &RunState {
        &self.segments[segment].checkpoint
    }

    /// Returns a copy of the run state at the start of a [`Segment`], from which the segment can be replayed.
    ///
    /// For the first segment, also returns the trace events of member startup. They precede the first checkpoint, so a
    /// replay would miss them. For any other segment, the returned list is empty.
    pub(crate) fn restore_checkpoint(&self, segment: usize) -> (RunState, Vec<TraceEvent>) {
        let start = self.checkpoint(segment);
        let mut events = Vec::new();
        if segment > 0 {
            return (start.clone(), events);
        }
        let (options, seed) = (start.world.options().clone(), start.world.seed());
        let state = RunState::new(options, seed, &mut |event| events.push(event));
        let mut state = state.expect("options were already validated");
        for recorded in Setup::actions_of(&start.world) {
            state.set_up(recorded.action);
        }
        (state, events)
    }

    /// Replays `state` forward to `target`, stopping early at the end of the branch or after `budget` steps. Returns
    /// the remaining budget.
    ///
    /// Calls `on_event` for each trace event, and `on_step` with the state after each step.
    pub(crate) fn replay(
        &self,
        state: &mut RunState,
        target: SeekTarget,
        mut budget: u64,
        on_event: &mut dyn FnMut(TraceEvent),
        on_step: &mut dyn FnMut(&RunState),
    ) -> u64 {
        let mut action = self.count_actions_until(state.position().step);
        let end = self.end();
        loop {
            let step = state.position().step;
            let next = self.actions.get(action);
            let next = next.filter(|next| next.position.step == step + 1);
            let next_action = next.map(|next| next.to_recorded(&self.head_state.operations));
            let next_time = match &next_action {
                Some(next) => Some(next.time),
                None => state.world.next_time(),
            };
            let due = match target {
                SeekTarget::Step(target) => step < target,
                SeekTarget::Time(target) => next_time.is_some_and(|next| next <= target),
            };
            if !due || step >= end.step {
                break;
            }
            if budget == 0 {
                return 0;
            }
            budget -= 1;
            match next_action {
                Some(next) => {
                    assert!(
                        state.world.advance_to_if_idle(next.time),
                        "replay diverged: cannot reach the action's time"
                    );
                    // Not `expect`, which would add the error's `Debug` code to the app's first chunk.
                    if let Err(error) = state.apply_action(next.action, on_event) {
                        panic!("replay diverged: recorded action was rejected: {error}");
                    }
                    action += 1;
                }
                None => assert!(
                    state.step(on_event),
                    "replay diverged: no event is scheduled"
                ),
            }
            on_step(state);
        }
        if let SeekTarget::Time(time) = target {
            state.world.advance_to_if_idle(time.min(end.time));
        }
        budget
    }

    /// Returns a copy of this history that ends at the past state `head`. `tail` must hold the trace events of the
    /// [`Segment`] that contains `head`, from the segment's start up to `head`.
    pub(crate) fn truncated_to(&self, head: RunState, tail: Vec<TraceEvent>) -> BranchHistory {
        let step = head.position().step;
        let mut actions = self.actions.clone();
        actions.truncate(self.count_actions_until(step));
        let mut segments = self.segments.clone();
        segments.truncate(self.segment_at(SeekTarget::Step(step)) + 1);
        if let Some(last) = segments.last_mut() {
            (last.matched_filters, last.cached_events) =
                (StepFilterSet::default(), OnceLock::new());
        }
        BranchHistory {
            actions,
            segments,
            tail_events: tail,
            summary: self.summary.truncated_to(&head),
            head_state: head,
        }
    }
}

// Access to the branch's trace events. Events of older segments are regenerated by replay.

impl BranchHistory {
    /// Returns whether the trace events of a [`Segment`] are in memory, so that reading them needs no replay.
    pub(crate) fn has_cached_events(&self, segment: usize) -> bool {
        segment + 1 == self.segments.len() || self.segments[segment].cached_events.get().is_some()
    }

    /// Returns the trace events of a [`Segment`]. If they are not cached, replays the segment and caches them.
    pub(crate) fn segment_events(&self, segment: usize) -> &[TraceEvent] {
        if segment + 1 == self.segments.len() {
            return &self.tail_events;
        }
        let events = &self.segments[segment].cached_events;
        events.get_or_init(|| self.replay_segment(segment).into())
    }

    /// Regenerates the trace events of a [`Segment`] by replaying it. It must not be the last segment, which is still
    /// growing.
    fn replay_segment(&self, segment: usize) -> Vec<TraceEvent> {
        let end = SeekTarget::Step(self.checkpoint(segment + 1).position().step);
        let (mut state, mut events) = self.restore_checkpoint(segment);
        let on_event = &mut |event| events.push(event);
        self.replay(&mut state, end, u64::MAX, on_event, &mut |_| ());
        events
    }

    /// Returns the index at which a [`Segment`]'s events start in the branch's trace.
    pub(crate) fn first_event_index(&self, segment: usize) -> usize {
        match segment {
            0 => 0,
            _ => self.checkpoint(segment).event_count,
        }
    }

    /// Returns the indices of the [`Segment`]s that contain the trace events with indices `from..to`.
    pub(crate) fn segments_for_events(&self, from: usize, to: usize) -> Range<usize> {
        let count = |begins: &dyn Fn(usize) -> bool| {
            // The first segment's events start at index 0, although its checkpoint already counts the startup events.
            let later =
                self.segments[1..].partition_point(|later| begins(later.checkpoint.event_count));
            later + 1
        };
        if from < to {
            count(&|first| first <= from) - 1..count(&|first| first < to)
        } else {
            0..0
        }
    }

    /// Returns the number of trace events up to and including `step`.
    pub(crate) fn count_events_until_step(&self, step: u64) -> usize {
        let segment = self.segment_at(SeekTarget::Step(step));
        let events = self.segment_events(segment);
        self.first_event_index(segment) + events.partition_point(|event| event.step <= step)
    }

    /// Returns the number of trace events strictly before `time`.
    pub(crate) fn count_events_before(&self, time: SimTime) -> usize {
        // Compare strictly: the previous segment may also have steps at a segment's start time.
        let started =
            { &self.segments }.partition_point(|segment| segment.start_position().time < time);
        let segment = started.saturating_sub(1);
        let events = self.segment_events(segment);
        self.first_event_index(segment) + events.partition_point(|event| event.time < time)
    }

    /// Returns the hash of the first `count` trace events.
    pub(crate) fn trace_hash(&self, count: usize) -> u64 {
        let mut hasher = TraceHasher::default();
        for segment in self.segments_for_events(0, count) {
            let replayed;
            let events = if self.has_cached_events(segment) {
                self.segment_events(segment)
            } else {
                replayed = self.replay_segment(segment);
                &replayed
            };
            let count = count - self.first_event_index(segment);
            events
                .iter()
                .take(count)
                .for_each(|event| hasher.add(event));
        }
        hasher.finish()
    }

    /// Returns the first step after `step` that matches `filter`.
    pub(crate) fn next_matching_step(&self, step: u64, filter: StepFilter) -> Option<u64> {
        let from = self.segment_at(SeekTarget::Step(step));
        (from..self.segments.len()).find_map(|segment| {
            let mut steps = self.matching_steps(segment, filter);
            steps.find(|found| *found > step)
        })
    }

    /// Returns the last step before `step` that matches `filter`.
    pub(crate) fn previous_matching_step(&self, step: u64, filter: StepFilter) -> Option<u64> {
        let until = self.segment_at(SeekTarget::Step(step));
        (0..=until).rev().find_map(|segment| {
            let mut steps = self.matching_steps(segment, filter).rev();
            steps.find(|found| *found < step)
        })
    }

    /// Finds the steps of a [`Segment`] that match `filter`, and returns their step numbers.
    fn matching_steps(
        &self,
        segment: usize,
        filter: StepFilter,
    ) -> impl DoubleEndedIterator<Item = u64> {
        let ended = segment + 1 < self.segments.len();
        let events = if ended && !self.segments[segment].matched_filters.contains(filter) {
            &[]
        } else {
            self.segment_events(segment)
        };
        group_by_step(events)
            .filter(move |events| filter.matches_step(events))
            .map(|events| events[0].step)
    }
}

/// Returns a callback that records each trace event in `summary` and appends it to `tail`.
fn event_recorder(tail: &mut Vec<TraceEvent>, summary: &mut RunSummary) -> impl FnMut(TraceEvent) {
    |event| {
        summary.record_event(&event);
        tail.push(event);
    }
}

/// Splits trace events into one slice per step.
fn group_by_step(events: &[TraceEvent]) -> impl DoubleEndedIterator<Item = &[TraceEvent]> {
    events.chunk_by(|a, b| a.step == b.step)
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::super::segment::{AGE_TO_LENGTH_RATIO, CACHED_SEGMENTS, MERGED_SEGMENT_STEPS};
    use super::*;

    #[test]
    fn old_segments_are_merged_and_recent_ones_cached() {
        // A single-member cluster emits few trace events per step.
        let mut history = BranchHistory::new(WorldOptions::with_members(1), 1).unwrap();
        for _ in 0..200 {
            (0..7_000).for_each(|_| assert!(history.step()));
            let end = history.end().step;
            let begins: Vec<u64> = { history.segments.iter() }
                .map(|segment| segment.start_position().step)
                .collect();
            let old = begins.len().saturating_sub(1 + CACHED_SEGMENTS);
            for (number, pair) in begins.windows(2).enumerate() {
                let max_steps = MERGED_SEGMENT_STEPS.max((end - pair[0]) / AGE_TO_LENGTH_RATIO);
                assert!(pair[1] - pair[0] <= max_steps, "{pair:?} of {end}");
                assert_eq!(history.has_cached_events(number), number >= old);
            }
            for joined in begins[..=old].windows(3) {
                let max_steps = MERGED_SEGMENT_STEPS.max((end - joined[0]) / AGE_TO_LENGTH_RATIO);
                assert!(joined[2] - joined[0] > max_steps, "{joined:?} of {end}");
            }
        }
    }
}
