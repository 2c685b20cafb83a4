//! Moves the playhead: to a time, to a step, to a landmark, or back before an action.

use super::{RewoundPlayhead, Session};
use crate::history::SeekTarget;
use crate::position::Position;
use crate::recording::RecordedAction;
use crate::run_state::RunState;
use crate::step_filter::StepFilter;
use quorum_cluster::World;
use quorum_sim::SimTime;

/// How far [`Session::step_forward`] looks into the future, in steps: about a minute of an idle
/// cluster.
const MAX_LOOKAHEAD_STEPS: u64 = 20_000;

impl Session {
    /// Moves the playhead to a time on the current branch, after all events that happen at it.
    /// Moves it to the end of the branch if that is earlier.
    pub fn seek(&mut self, time: SimTime) {
        self.seek_within(time, u64::MAX);
    }

    /// The same, but replays at most `budget` steps.
    pub(super) fn seek_within(&mut self, time: SimTime, budget: u64) {
        if time >= self.end().time {
            self.go_live();
        } else {
            self.seek_to_target(SeekTarget::Time(time), budget);
        }
    }

    /// Moves the playhead to right after a step of the current branch. Moves it to the end of the
    /// branch if there are fewer steps. Step 0 is the start.
    pub fn seek_step(&mut self, step: u64) {
        // Time may have passed between the last step and the end.
        if step > self.end().step {
            self.go_live();
        } else {
            self.seek_to_target(SeekTarget::Step(step), u64::MAX);
        }
    }

    /// Moves the playhead to a position where it was before on this branch. If the branch does not
    /// have this position, moves it to one nearby.
    pub fn seek_position(&mut self, position: Position) {
        if position >= self.end() {
            return self.go_live();
        }
        self.seek_step(position.step);
        // A position from another branch may be later than the next action of this one.
        let history = self.branches.current_history();
        let next = history.action(history.count_actions_until(position.step));
        let time = next.map_or(position.time, |next| position.time.min(next.time));
        if let Some(past) = &mut self.rewound
            && past.state.world.wait_until(time)
            && past.state.position() == self.branches.current_history().end()
        {
            self.go_live();
        }
    }

    pub fn go_live(&mut self) {
        self.rewound = None;
    }

    /// Moves the playhead to right after the next step with this landmark. If the branch has none,
    /// runs new steps up to one, but does not look further ahead than about a minute of an idle
    /// cluster. Returns `false`, and does not move the playhead, if there is none.
    pub fn step_forward(&mut self, filter: StepFilter) -> bool {
        let from = self.steps();
        if let Some(step) = self.history().next_matching_step(from, filter) {
            self.seek_step(step);
            return true;
        }
        let Some(steps) = self.steps_to_next_match(filter) else {
            return false;
        };
        self.go_live();
        for _ in 0..steps {
            self.branches.current_history_mut().step();
        }
        true
    }

    /// Calls `see` with the world after each step of the next `us` microseconds. After the end of
    /// the branch, these are the steps that happen without further actions. Does not move the
    /// playhead.
    pub fn look_ahead(&self, us: u64, visit: &mut dyn FnMut(&World)) {
        self.look_ahead_within(us, u64::MAX, visit);
    }

    /// Like [`Session::look_ahead`], but looks at most `budget` steps ahead.
    pub fn look_ahead_within(&self, us: u64, budget: u64, visit: &mut dyn FnMut(&World)) {
        let until = self.now().after(us);
        let mut future = self.playhead_state().clone();
        let on_step = &mut |future: &RunState| visit(&future.world);
        let target = SeekTarget::Time(until);
        let mut left = { self.history() }.replay(&mut future, target, budget, &mut |_| (), on_step);
        while left > 0 && future.world.next_time().is_some_and(|next| next <= until) {
            future.step(&mut |_| ());
            on_step(&future);
            left -= 1;
        }
    }

    /// Calls `see` with the world at a position of the current branch, and after each step from
    /// there to another. Does not move the playhead.
    pub fn visit_range(&self, from: Position, to: Position, visit: &mut dyn FnMut(&World)) {
        let (history, start) = (self.history(), SeekTarget::Step(from.step));
        let (mut state, _) = history.restore_checkpoint(history.segment_at(start));
        history.replay(&mut state, start, u64::MAX, &mut |_| (), &mut |_| ());
        visit(&state.world);
        let on_step = &mut |state: &RunState| visit(&state.world);
        let end = SeekTarget::Step(to.step);
        history.replay(&mut state, end, u64::MAX, &mut |_| (), on_step);
    }

    /// The number of steps from the end of the branch to the next one with this landmark, if it is
    /// at most [`MAX_LOOKAHEAD_STEPS`].
    fn steps_to_next_match(&self, filter: StepFilter) -> Option<u64> {
        let mut future = self.history().head_state().clone();
        for steps in 1..=MAX_LOOKAHEAD_STEPS {
            let mut events = Vec::new();
            if !future.step(&mut |event| events.push(event)) {
                return None;
            }
            if !events.is_empty() && filter.matches(&events) {
                return Some(steps);
            }
        }
        None
    }

    /// Moves the playhead back to right after the last step before it with this landmark. Returns
    /// `false`, and does not move the playhead, if there is none. ([`StepFilter::Step`] leads back to
    /// step 0, where the members have just started.)
    pub fn step_back(&mut self, filter: StepFilter) -> bool {
        let Position { step, time } = self.position();
        // If time has passed since the last step, that step itself is the one to go back to.
        let has_waited = self.trace().last().is_some_and(|last| last.time < time);
        let after = step + u64::from(has_waited);
        match self.history().previous_matching_step(after, filter) {
            Some(step) => self.seek_step(step),
            None => return false,
        }
        true
    }

    /// The actions before the playhead, the latest first.
    pub fn past_actions(&self) -> impl Iterator<Item = RecordedAction> + '_ {
        let history = self.history();
        let past = 0..history.count_actions_until(self.steps());
        past.rev().filter_map(|index| history.action(index))
    }

    /// The last action before the playhead, which [`Session::undo`] would undo.
    pub fn last_action(&self) -> Option<RecordedAction> {
        self.past_actions().next()
    }

    /// The next action after the playhead on the current branch, which [`Session::redo`] would
    /// redo.
    pub fn next_action(&self) -> Option<RecordedAction> {
        let history = self.history();
        history.action(history.count_actions_until(self.steps()))
    }

    /// Moves the playhead to right before the last action. Returns `false` if there is none. The
    /// branch keeps what happened afterwards; a new action opens another branch.
    pub fn undo(&mut self) -> bool {
        let Some(action) = self.last_action() else {
            return false;
        };
        self.seek_position(action.position_before());
        true
    }

    /// Moves the playhead to right after the next action of the current branch. Returns `false` if
    /// there is none.
    pub fn redo(&mut self) -> bool {
        let Some(action) = self.next_action() else {
            return false;
        };
        let step = action.step;
        self.seek_step(step);
        true
    }

    /// Moves the playhead to a position of the current branch that is not after its end, or as far
    /// as it gets with `budget` replayed steps.
    fn seek_to_target(&mut self, target: SeekTarget, budget: u64) {
        let history = self.branches.current_history();
        let segment = history.segment_at(target);
        let (start, first) = (
            history.checkpoint(segment).position(),
            history.first_event_index(segment),
        );
        let is_cached = history.has_cached_events(segment);
        let past = self
            .rewound
            .take()
            .filter(|past| past.segment_index == segment);
        let (current, mut events) = match past {
            Some(past) => (Some(past.state), past.segment_events.unwrap_or_default()),
            None => (None, Vec::new()),
        };
        // Start from the playhead if it is before the target. To go to the playhead's own step,
        // start earlier: time may have passed since that step.
        let current = current.as_ref().filter(|current| match target {
            SeekTarget::Step(step) => current.position().step < step,
            SeekTarget::Time(time) => current.position().time <= time,
        });
        let known_events = first + events.len();
        let found = current
            .into_iter()
            .chain(self.nearby_checkpoints.latest_before(target));
        let found = found
            .filter(|found| {
                found.position() > start && (is_cached || found.event_count <= known_events)
            })
            .max_by_key(|state| state.position());
        let mut state = match found {
            Some(found) => {
                events.truncate(found.event_count - first);
                found.clone()
            }
            None => {
                let (start, before) = history.restore_checkpoint(segment);
                events = before;
                start
            }
        };
        let nearby = &mut self.nearby_checkpoints;
        let on_event = &mut |event| {
            if !is_cached {
                events.push(event);
            }
        };
        history.replay(&mut state, target, budget, on_event, &mut |passed| {
            nearby.maybe_add(passed);
        });
        self.rewound = (state.position() != history.end()).then(|| RewoundPlayhead {
            state,
            segment_index: segment,
            segment_events: (!is_cached).then_some(events),
        });
        self.branches
            .current_history_mut()
            .evict_cached_events(segment);
    }
}
