//! Recordings: the inputs needed to replay a run.

use super::position::Position;
use quorum_cluster::{Action, WorldOptions};
use quorum_sim::SimTime;

/// The inputs of a simulation run: its options, its seed and its actions (such as client requests and injected faults).
/// The simulation is deterministic, so these inputs reproduce the run exactly.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Recording {
    /// The configuration of the simulated cluster.
    pub options: WorldOptions,
    /// The seed of the simulation's random number generator.
    pub seed: u64,
    /// The actions, in execution order.
    pub actions: Vec<RecordedAction>,
    /// The position at which the run ends, at or after the last action.
    pub end: Position,
}

impl Recording {
    /// Returns whether both recordings reach `until` and describe the same run up to that position.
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

    /// Returns the recording truncated at `end`, which must not be later than its current end.
    pub fn truncated_to(mut self, end: Position) -> Recording {
        self.actions.retain(|action| action.step <= end.step);
        self.end = end;
        self
    }
}

/// An action and the position in the run at which it was executed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RecordedAction {
    /// The number of the simulation step that executed the action (see [`Position`]). The time alone is ambiguous,
    /// because simulator events can have the same timestamp as the action.
    pub step: u64,
    /// The simulated time at which the action was executed.
    pub time: SimTime,
    /// The action, such as a client request or an injected fault.
    pub action: Action,
}

impl RecordedAction {
    /// Returns the position just before the action.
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
