//! The recorded actions and the outcome of a chaos run.

use super::failure::Failure;
use quorum_cluster::{Action, WorldOptions};
use quorum_sim::SimTime;
use quorum_timeline::Recording;

/// An action and the time at which it is executed. The action runs after all simulation events due at that time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TimedAction {
    pub time: SimTime,
    pub action: Action,
}

/// The actions that a chaos run injected before its recovery phase. A schedule can be replayed and shrunk without
/// generating any new random faults.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FaultSchedule {
    pub options: WorldOptions,
    pub seed: u64,
    /// The schedule's actions, both faults and client actions, in time order.
    pub actions: Vec<TimedAction>,
    /// The time at which fault injection ends and the recovery phase begins.
    pub end: SimTime,
}

/// The result of a chaos run.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// The run's fault schedule: the actions injected before the recovery phase. Pass it to [`replay`](super::replay)
    /// to repeat the run.
    pub schedule: FaultSchedule,
    /// A recording of the whole run, including the recovery phase.
    pub recording: Recording,
    /// The number of simulation steps executed. A step is one event, such as a message delivery or a timer expiry, or
    /// one action, such as a crash.
    pub steps: u64,
    /// The failure that ended the run, or `None` if the run passed.
    pub failure: Option<Failure>,
}
