//! Recordings: the inputs needed to replay a run.

use super::position::Position;
use quorum_cluster::{Action, EtcdVersion, WorldOptions};
use quorum_sim::SimTime;

/// The inputs of a simulation run: its options, its seed and its actions (such as client requests and injected faults).
/// The simulation is deterministic, so these inputs reproduce the run exactly.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Recording {
    /// The configuration of the simulated cluster.
    pub options: WorldOptions,
    /// The seed of the simulation's random number generator.
    pub seed: u64,
    /// The actions, in execution order. A run with another etcd version than the default begins with a
    /// [set-up](Action::is_setup) action at [`Position::START`].
    pub actions: Vec<RecordedAction>,
    /// The position at which the run ends, at or after the last action.
    pub end: Position,
}

impl Recording {
    /// Returns the etcd version that the recorded cluster imitates.
    pub fn etcd_version(&self) -> EtcdVersion {
        split_setup(&self.actions).0
    }

    /// Returns the actions that were executed during the run, which excludes [set-up](Action::is_setup).
    pub fn actions_after_setup(&self) -> &[RecordedAction] {
        split_setup(&self.actions).1
    }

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
    /// because simulator events can have the same timestamp as the action. It is 0 for
    /// [set-up](Action::is_setup), which takes no step.
    pub step: u64,
    /// The simulated time at which the action was executed.
    pub time: SimTime,
    /// The action, such as a client request or an injected fault.
    pub action: Action,
}

/// Splits the actions of a run into the etcd version that its set-up selects, and the remaining actions.
pub(super) fn split_setup(actions: &[RecordedAction]) -> (EtcdVersion, &[RecordedAction]) {
    if let Some((first, rest)) = actions.split_first()
        && first.position() == Position::START
        && let Action::SetEtcdVersion { version } = first.action
    {
        return (version, rest);
    }
    (EtcdVersion::default(), actions)
}

impl RecordedAction {
    /// Returns the set-up action that selects `version`. The default version needs none.
    pub(super) fn setup_for(version: EtcdVersion) -> Option<RecordedAction> {
        (version != EtcdVersion::default()).then_some(RecordedAction {
            step: 0,
            time: SimTime::ZERO,
            action: Action::SetEtcdVersion { version },
        })
    }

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
