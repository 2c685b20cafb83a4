//! [`Guide`] methods that reveal a task's hints one at a time.

use super::{Guide, StepPhase};
use crate::play::HighlightedText;
use std::ops::Range;

impl Guide {
    /// Reveals one more hint for the task's next goal. Returns `false` if there is none.
    pub fn reveal_hint(&mut self) -> bool {
        let next = self.next_hint_index(|_| false);
        let next = next.filter(|_| self.phase == StepPhase::Solving);
        self.hint_indices.extend(next);
        next.is_some()
    }

    /// Returns the index into the task's hints of the next one to reveal, skipping obsolete hints.
    pub(super) fn next_hint_index(&self, is_obsolete: impl Fn(usize) -> bool) -> Option<usize> {
        let from = self.hint_indices.last().map_or(0, |last| last + 1);
        let mut hints = self.current_goal_hint_range();
        hints.find(|index| *index >= from && !is_obsolete(*index))
    }

    /// Returns the hints revealed so far for the task's next goal.
    pub fn revealed_hints(&self) -> Vec<HighlightedText<'_>> {
        let hints = self.task().map_or(&[][..], |task| &task.hints);
        let revealed = self.hint_indices.iter().filter_map(|&index| {
            Some(HighlightedText {
                text: hints.get(index)?,
                highlights: self.played_step().hint_highlights.get(index)?,
            })
        });
        revealed.collect()
    }

    /// Returns the index range of the hints for the task's next goal, or for its last goal once all are reached.
    pub(super) fn current_goal_hint_range(&self) -> Range<usize> {
        let goals = self.task().map_or(&[][..], |task| &task.goals);
        let goal = goals.get(self.goals_reached()).or(goals.last());
        goal.map_or(0..0, |goal| goal.hints.clone())
    }
}
