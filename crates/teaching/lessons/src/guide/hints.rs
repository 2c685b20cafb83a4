//! The hints of a task.

use super::{Guide, StepPhase};
use crate::play::HighlightedText;
use std::ops::Range;

impl Guide {
    /// Gives another hint for the next goal. `false` if there is none.
    pub fn reveal_hint(&mut self) -> bool {
        let next = self.next_hint(|_| false);
        let next = next.filter(|_| self.phase == StepPhase::Doing);
        self.revealed_hints.extend(next);
        next.is_some()
    }

    /// The next hint, as a place among those of the task.
    pub(super) fn next_hint(&self, is_obsolete: impl Fn(usize) -> bool) -> Option<usize> {
        let from = self.revealed_hints.last().map_or(0, |last| last + 1);
        let mut hints = self.next_goal_hints();
        hints.find(|index| *index >= from && !is_obsolete(*index))
    }

    /// The hints that were given for the next goal.
    pub fn revealed_hints(&self) -> Vec<HighlightedText<'_>> {
        let hints = self.task().map_or(&[][..], |task| &task.hints);
        let revealed = self.revealed_hints.iter().filter_map(|&index| {
            Some(HighlightedText {
                text: hints.get(index)?,
                halos: self.played_step().hints.get(index)?,
            })
        });
        revealed.collect()
    }

    /// The hints of the task that help with the next goal, as places among them.
    pub(super) fn next_goal_hints(&self) -> Range<usize> {
        let goal = self
            .task()
            .and_then(|task| task.goals.get(self.goals_reached()).or(task.goals.last()));
        goal.map_or(0..0, |goal| goal.hints.clone())
    }
}
