//! A recording: everything that is needed to replay a run.

use super::position::Position;
use quorum_cluster::{Action, WorldOptions};
use quorum_sim::SimTime;

/// The options, the seed and the actions of a run, which determine everything else in it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Recording {
    pub options: WorldOptions,
    pub seed: u64,
    /// In the order in which they were done.
    pub actions: Vec<RecordedAction>,
    /// The end of the run, at or after the last action.
    pub end: Position,
}

impl Recording {
    /// Returns whether both runs reach `until` and are the same up to there.
    pub fn is_same_until(&self, other: &Recording, until: Position) -> bool {
        let before = |recording: &Recording| {
            let actions = recording.actions.iter();
            actions
                .take_while(|action| action.step <= until.step)
                .count()
        };
        let (ours, others) = (before(self), before(other));
        (self.seed, &self.options) == (other.seed, &other.options)
            && self.end.min(other.end) >= until
            && self.actions[..ours] == other.actions[..others]
    }

    /// The same run, cut off at `end`, which must not be after its end.
    pub fn truncated_to(mut self, end: Position) -> Recording {
        self.actions.retain(|action| action.step <= end.step);
        self.end = end;
        self
    }
}

/// An action and its position in the run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RecordedAction {
    /// The number of the step that this action is: all earlier steps happen before it. This orders
    /// it among events at the same time.
    pub step: u64,
    pub time: SimTime,
    pub action: Action,
}

impl RecordedAction {
    /// The position right before the action.
    pub(super) fn position_before(&self) -> Position {
        Position {
            step: self.step - 1,
            time: self.time,
        }
    }

    pub(super) fn position(&self) -> Position {
        Position {
            step: self.step,
            time: self.time,
        }
    }
}
