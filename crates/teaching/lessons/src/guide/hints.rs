//! The hints of a task.

use super::{Guide, Phase};
use crate::play::Read;
use std::ops::Range;

impl Guide {
    /// Gives another hint for the next goal. `false` if there is none.
    pub fn hint(&mut self) -> bool {
        let next = self.next_hint(|_| false);
        let next = next.filter(|_| self.phase == Phase::Doing);
        self.given.extend(next);
        next.is_some()
    }

    /// The next hint, as a place among those of the task.
    pub(super) fn next_hint(&self, is_needless: impl Fn(usize) -> bool) -> Option<usize> {
        let from = self.given.last().map_or(0, |last| last + 1);
        let mut helpful = self.helpful();
        helpful.find(|place| *place >= from && !is_needless(*place))
    }

    /// The hints that were given for the next goal.
    pub fn hints(&self) -> Vec<Read<'_>> {
        let hints = self.task().map_or(&[][..], |task| &task.hints);
        let given = self.given.iter().filter_map(|&place| {
            Some(Read {
                text: hints.get(place)?,
                halos: self.place().hints.get(place)?,
            })
        });
        given.collect()
    }

    /// The hints of the task that help with the next goal, as places among them.
    pub(super) fn helpful(&self) -> Range<usize> {
        let goal = self
            .task()
            .and_then(|task| task.goals.get(self.reached()).or(task.goals.last()));
        goal.map_or(0..0, |goal| goal.hints.clone())
    }
}
