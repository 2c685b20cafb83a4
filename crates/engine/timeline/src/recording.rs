//! Recordings: the inputs needed to replay a run.

use super::position::Position;
use super::setup::Setup;
use quorum_cluster::{Action, EtcdVersion, World, WorldOptions};
use quorum_sim::SimTime;

/// The inputs of a simulation run: its options, its seed and its actions (such as client requests and injected faults).
/// The simulation is deterministic, so these inputs reproduce the run exactly.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Recording {
    /// The configuration of the simulated cluster.
    pub options: WorldOptions,
    /// The seed of the simulation's random number generator.
    pub seed: u64,
    /// The actions, in execution order. A run with another [`Setup`] than the default begins with
    /// [set-up](Action::is_setup) actions at [`Position::START`].
    pub actions: Vec<RecordedAction>,
    /// The position at which the run ends, at or after the last action.
    pub end: Position,
}

impl Recording {
    /// Returns the etcd version that the recorded cluster imitates.
    pub fn etcd_version(&self) -> EtcdVersion {
        self.setup().etcd_version
    }

    /// Returns the choices that were made before the first step.
    pub fn setup(&self) -> Setup {
        Setup::split(&self.actions).0
    }

    /// Returns the actions that were executed during the run, which excludes [set-up](Action::is_setup).
    pub fn actions_after_setup(&self) -> &[RecordedAction] {
        Setup::split(&self.actions).1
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

impl Setup {
    /// Splits the actions of a run into its set-up and the rest. The set-up has the order of [`Setup::actions_of`].
    pub(super) fn split(mut actions: &[RecordedAction]) -> (Setup, &[RecordedAction]) {
        let mut setup = Setup::default();
        if let [first, rest @ ..] = actions
            && first.position() == Position::START
            && let Action::SetEtcdVersion { version } = first.action
        {
            (setup.etcd_version, actions) = (version, rest);
        }
        if let [first, rest @ ..] = actions
            && first.position() == Position::START
            && matches!(first.action, Action::UsePaperPreset)
        {
            (setup.uses_paper_preset, actions) = (true, rest);
        }
        if let [first, rest @ ..] = actions
            && first.position() == Position::START
            && matches!(first.action, Action::NameMembers { .. })
        {
            actions = rest;
        }
        (setup, actions)
    }

    /// Returns the set-up actions of the run that `world` belongs to. A default needs none.
    pub(super) fn actions_of(world: &World) -> impl Iterator<Item = RecordedAction> + use<> {
        Setup::of(world).actions(world.initial_names())
    }

    /// Returns the actions that record this set-up and the initial members' `names`, if any.
    pub(super) fn actions(self, names: &[String]) -> impl Iterator<Item = RecordedAction> + use<> {
        let version = self.etcd_version;
        let actions = [
            (version != EtcdVersion::default()).then_some(Action::SetEtcdVersion { version }),
            self.uses_paper_preset.then_some(Action::UsePaperPreset),
            (!names.is_empty()).then(|| Action::NameMembers {
                names: names.to_vec(),
            }),
        ];
        actions.into_iter().flatten().map(|action| RecordedAction {
            step: 0,
            time: SimTime::ZERO,
            action,
        })
    }
}

impl RecordedAction {
    /// Returns the position just before the action.
    #[doc(hidden)]
    pub fn position_before(&self) -> Position {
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
