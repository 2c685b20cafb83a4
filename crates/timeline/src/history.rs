//! The history of one branch, from its start to its end. Every moment of it can be reached.

use super::actions::{Done, StoredAction};
use super::chronicle::Chronicle;
use super::hash::TraceHasher;
use super::landmark::{Landmark, LandmarkSet};
use super::position::Position;
use super::recording::RecordedAction;
use super::run_state::RunState;
use super::segment::{AT_HAND, Segment, thin};
use quorum_base::SharedVec;
use quorum_cluster::{Action, ActionError, TraceEvent, WorldOptions, WorldOptionsError};
use quorum_sim::SimTime;
use std::ops::Range;
use std::sync::{Arc, OnceLock};

/// The history of one branch, from its start to its end.
///
/// Invariant: replaying `actions` at their positions leads from the start of every segment to the
/// start of the next one, and at last to `head`.
#[derive(Clone, Debug)]
pub(super) struct History {
    /// In the order of their steps.
    actions: SharedVec<Done>,
    /// The last segment has not ended.
    segments: Vec<Segment>,
    /// The facts of the last segment.
    tail: Vec<TraceEvent>,
    chronicle: Chronicle,
    /// The run at the end of the branch.
    head: RunState,
}

/// The moment to which to replay.
#[derive(Clone, Copy, Debug)]
pub(super) enum SeekTarget {
    /// Right after this step, at the time of the step.
    Step(u64),
    /// This time, after all events that happen at it.
    Time(SimTime),
}

impl SeekTarget {
    /// Returns whether a position is at or before this moment.
    pub fn includes(self, position: Position) -> bool {
        match self {
            SeekTarget::Step(step) => position.step <= step,
            SeekTarget::Time(time) => position.time <= time,
        }
    }
}

impl History {
    pub fn new(options: WorldOptions, seed: u64) -> Result<History, WorldOptionsError> {
        let (mut tail, mut chronicle) = (Vec::new(), Chronicle::default());
        let head = RunState::new(options, seed, &mut note(&mut tail, &mut chronicle))?;
        chronicle.close(&head);
        Ok(History {
            actions: SharedVec::default(),
            segments: vec![Segment::new(&head)],
            tail,
            chronicle,
            head,
        })
    }

    /// The run at the end of the branch.
    pub fn head(&self) -> &RunState {
        &self.head
    }

    pub fn end(&self) -> Position {
        self.head.position()
    }

    pub fn chronicle(&self) -> &Chronicle {
        &self.chronicle
    }

    /// The actions from this index on.
    pub fn actions_from(&self, place: usize) -> impl Iterator<Item = RecordedAction> + '_ {
        let actions = self.actions.range(place, self.actions.len());
        actions.map(|done| done.unfold(&self.head.operations))
    }

    /// The action at this index.
    pub fn action(&self, place: usize) -> Option<RecordedAction> {
        let done = self.actions.get(place)?;
        Some(done.unfold(&self.head.operations))
    }

    pub fn count_actions(&self) -> usize {
        self.actions.len()
    }

    /// The number of actions up to and including this step.
    pub fn actions_until(&self, step: u64) -> usize {
        self.actions.partition_point(|done| done.at.step <= step)
    }

    /// Does an action at the end of the branch.
    pub fn append(&mut self, action: Action) -> Result<(), ActionError> {
        let what = match &action {
            Action::Request { .. } => StoredAction::Request(self.head.operations.len()),
            other => StoredAction::Other(Arc::new(other.clone())),
        };
        self.head
            .apply(action, &mut note(&mut self.tail, &mut self.chronicle))?;
        self.chronicle.close(&self.head);
        let at = self.end();
        self.actions.push(Done { at, what });
        self.maybe_cut();
        Ok(())
    }

    /// Runs the next event at the end of the branch. Returns `false` if there is none.
    pub fn step(&mut self) -> bool {
        let happened = self
            .head
            .step(&mut note(&mut self.tail, &mut self.chronicle));
        self.chronicle.close(&self.head);
        self.maybe_cut();
        happened
    }

    /// Runs all events until `time` at the end of the branch, but at most `budget` steps. Returns
    /// the number of steps.
    pub fn advance_to(&mut self, time: SimTime, budget: u64) -> u64 {
        let mut steps = 0;
        while self.head.world.next_time().is_some_and(|next| next <= time) {
            if steps == budget {
                return steps;
            }
            self.step();
            steps += 1;
        }
        self.head.world.wait_until(time);
        steps
    }

    /// Moves the clock at the end of the branch to `time` without running events. Returns `false`,
    /// and changes nothing, if an event is due before, or if that time is over.
    pub fn wait_until(&mut self, time: SimTime) -> bool {
        self.head.world.wait_until(time)
    }

    /// Ends the last segment and starts a new one if the last one is long enough.
    fn maybe_cut(&mut self) {
        let head = &self.head;
        let Some(last) = self.segments.last_mut().filter(|last| last.is_full(head)) else {
            return;
        };
        let facts = std::mem::take(&mut self.tail);
        let steps = steps_of(&facts).map(LandmarkSet::of_step);
        last.landmarks = steps.fold(LandmarkSet::default(), LandmarkSet::and);
        last.facts = OnceLock::from(Arc::from(facts));
        self.head.world.share_memory();
        self.segments.push(Segment::new(&self.head));
        thin(&mut self.segments);
        self.tidy(self.segments.len() - 1);
    }

    /// Frees cached facts, which can be replayed, except those of the latest segments, of segment
    /// `around` and of the one before it.
    pub fn tidy(&mut self, around: usize) {
        let latest = self.segments.len().saturating_sub(1 + AT_HAND);
        for (place, segment) in self.segments.iter_mut().enumerate() {
            if place < latest && place != around && place + 1 != around {
                segment.facts = OnceLock::new();
            }
        }
    }

    /// The last segment that starts at or before `target`.
    pub fn segment_at(&self, target: SeekTarget) -> usize {
        let begins = |segment: &Segment| target.includes(segment.position());
        let begun = self.segments.partition_point(begins);
        begun.saturating_sub(1)
    }

    /// The run at the start of a segment.
    pub fn start(&self, segment: usize) -> &RunState {
        &self.segments[segment].start
    }

    /// Returns a copy of the run at the start of a segment, and the facts of the segment so far.
    /// Only the first segment has any: the start of the members.
    pub fn begin(&self, segment: usize) -> (RunState, Vec<TraceEvent>) {
        let start = self.start(segment);
        let mut facts = Vec::new();
        if segment > 0 {
            return (start.clone(), facts);
        }
        let (options, seed) = (start.world.options().clone(), start.world.seed());
        let state = RunState::new(options, seed, &mut |event| facts.push(event));
        (state.expect("the options were possible before"), facts)
    }

    /// Replays the history from where `state` is to `target`, or to the end of the branch if that
    /// is earlier, but at most `budget` steps. Calls `facts` with each fact, and `passing` with the
    /// run after each step. Returns what is left of the budget.
    pub fn replay(
        &self,
        state: &mut RunState,
        target: SeekTarget,
        mut budget: u64,
        facts: &mut dyn FnMut(TraceEvent),
        passing: &mut dyn FnMut(&RunState),
    ) -> u64 {
        let mut action = self.actions_until(state.position().step);
        let end = self.end();
        loop {
            let step = state.position().step;
            let next = self.actions.get(action);
            let next = next.filter(|next| next.at.step == step + 1);
            let next_action = next.map(|next| next.unfold(&self.head.operations));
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
                        state.world.wait_until(next.time),
                        "the past has no surprises"
                    );
                    state
                        .apply(next.action, facts)
                        .expect("what was possible is possible again");
                    action += 1;
                }
                None => assert!(state.step(facts), "what happened happens again"),
            }
            passing(state);
        }
        if let SeekTarget::Time(time) = target {
            state.world.wait_until(time.min(end.time));
        }
        budget
    }

    /// Returns a history that is the same up to `head` and ends there. `tail` are the facts of
    /// `head`'s segment up to there.
    pub fn until(&self, head: RunState, tail: Vec<TraceEvent>) -> History {
        let step = head.position().step;
        let mut actions = self.actions.clone();
        actions.truncate(self.actions_until(step));
        let mut segments = self.segments.clone();
        segments.truncate(self.segment_at(SeekTarget::Step(step)) + 1);
        if let Some(last) = segments.last_mut() {
            (last.landmarks, last.facts) = (LandmarkSet::default(), OnceLock::new());
        }
        History {
            actions,
            segments,
            tail,
            chronicle: self.chronicle.until(&head),
            head,
        }
    }
}

// Access to the facts of the branch. Those of older segments are replayed.

impl History {
    /// Returns whether the facts of a segment are available without a replay.
    pub fn has_facts(&self, segment: usize) -> bool {
        segment + 1 == self.segments.len() || self.segments[segment].facts.get().is_some()
    }

    /// The facts of a segment. They are replayed if they are not cached.
    pub fn facts(&self, segment: usize) -> &[TraceEvent] {
        if segment + 1 == self.segments.len() {
            return &self.tail;
        }
        let facts = &self.segments[segment].facts;
        facts.get_or_init(|| self.play(segment).into())
    }

    /// Replays a segment that has ended, and returns its facts.
    fn play(&self, segment: usize) -> Vec<TraceEvent> {
        let end = SeekTarget::Step(self.start(segment + 1).position().step);
        let (mut state, mut facts) = self.begin(segment);
        let note = &mut |event| facts.push(event);
        self.replay(&mut state, end, u64::MAX, note, &mut |_| ());
        facts
    }

    /// The number of facts before a segment.
    pub fn first_fact(&self, segment: usize) -> usize {
        match segment {
            0 => 0,
            _ => self.start(segment).facts,
        }
    }

    /// The segments with the facts from index `from` (included) to `to` (excluded).
    pub fn segments_of(&self, from: usize, to: usize) -> Range<usize> {
        let count = |begins: &dyn Fn(usize) -> bool| {
            // The facts of the first segment begin at 0, although its checkpoint already includes
            // some.
            let later = self.segments[1..].partition_point(|later| begins(later.start.facts));
            later + 1
        };
        match from < to {
            true => count(&|first| first <= from) - 1..count(&|first| first < to),
            false => 0..0,
        }
    }

    /// The number of facts up to and including this step.
    pub fn count_until_step(&self, step: u64) -> usize {
        let segment = self.segment_at(SeekTarget::Step(step));
        let facts = self.facts(segment);
        self.first_fact(segment) + facts.partition_point(|event| event.step <= step)
    }

    /// The number of facts before this time.
    pub fn count_before(&self, time: SimTime) -> usize {
        // Several steps may happen at the time at which a segment starts.
        let begun = { &self.segments }.partition_point(|segment| segment.position().time < time);
        let segment = begun.saturating_sub(1);
        let facts = self.facts(segment);
        self.first_fact(segment) + facts.partition_point(|event| event.time < time)
    }

    /// The hash of the first `count` facts.
    pub fn hash(&self, count: usize) -> u64 {
        let mut hasher = TraceHasher::default();
        for segment in self.segments_of(0, count) {
            let played;
            let facts = match self.has_facts(segment) {
                true => self.facts(segment),
                false => {
                    played = self.play(segment);
                    &played
                }
            };
            let count = count - self.first_fact(segment);
            facts.iter().take(count).for_each(|event| hasher.add(event));
        }
        hasher.finish()
    }

    /// The first step after `step` with this landmark.
    pub fn next_landmark(&self, step: u64, landmark: Landmark) -> Option<u64> {
        let from = self.segment_at(SeekTarget::Step(step));
        (from..self.segments.len()).find_map(|segment| {
            let mut steps = self.steps_with(segment, landmark);
            steps.find(|found| *found > step)
        })
    }

    /// The last step before `step` with this landmark.
    pub fn previous_landmark(&self, step: u64, landmark: Landmark) -> Option<u64> {
        let until = self.segment_at(SeekTarget::Step(step));
        (0..=until).rev().find_map(|segment| {
            let mut steps = self.steps_with(segment, landmark).rev();
            steps.find(|found| *found < step)
        })
    }

    /// All steps of a segment with this landmark.
    fn steps_with(
        &self,
        segment: usize,
        landmark: Landmark,
    ) -> impl DoubleEndedIterator<Item = u64> {
        let ended = segment + 1 < self.segments.len();
        let facts = match ended && !self.segments[segment].landmarks.contains(landmark) {
            true => &[],
            false => self.facts(segment),
        };
        steps_of(facts)
            .filter(move |facts| landmark.is(facts))
            .map(|facts| facts[0].step)
    }
}

/// Adds new facts to the last segment and to the outline.
fn note(tail: &mut Vec<TraceEvent>, chronicle: &mut Chronicle) -> impl FnMut(TraceEvent) {
    |event| {
        chronicle.see(&event);
        tail.push(event);
    }
}

/// Groups facts by their steps.
fn steps_of(facts: &[TraceEvent]) -> impl DoubleEndedIterator<Item = &[TraceEvent]> {
    facts.chunk_by(|a, b| a.step == b.step)
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::super::segment::{AT_HAND, FINE, LENGTH};
    use super::*;

    #[test]
    fn old_pieces_are_long_and_the_facts_of_the_latest_are_at_hand() {
        // A cluster of one member has few facts per step.
        let mut history = History::new(WorldOptions::with_members(1), 1).unwrap();
        for _ in 0..200 {
            (0..7_000).for_each(|_| assert!(history.step()));
            let end = history.end().step;
            let begins: Vec<u64> = { history.segments.iter() }
                .map(|segment| segment.position().step)
                .collect();
            let old = begins.len().saturating_sub(1 + AT_HAND);
            for (number, pair) in begins.windows(2).enumerate() {
                let most = LENGTH.max((end - pair[0]) / FINE);
                assert!(pair[1] - pair[0] <= most, "{pair:?} of {end}");
                assert_eq!(history.has_facts(number), number >= old);
            }
            for joined in begins[..=old].windows(3) {
                let most = LENGTH.max((end - joined[0]) / FINE);
                assert!(joined[2] - joined[0] > most, "{joined:?} of {end}");
            }
        }
    }
}
