//! The actions of a run, and its outcome.

use super::failure::Failure;
use quorum_cluster::{Action, WorldOptions};
use quorum_sim::SimTime;
use quorum_timeline::Recording;

/// An action, and when it happened: after all events of that time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TimedAction {
    pub time: SimTime,
    pub action: Action,
}

/// The storm of a run as a list of actions. Playing it again draws nothing at random.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FaultSchedule {
    pub options: WorldOptions,
    pub seed: u64,
    /// The actions, in order.
    pub deeds: Vec<TimedAction>,
    /// When the recovery begins.
    pub end: SimTime,
}

#[derive(Clone, Debug)]
pub struct Outcome {
    pub story: FaultSchedule,
    /// The whole run, with the actions of the recovery.
    pub recording: Recording,
    pub steps: u64,
    /// The first failure, which ends the run.
    pub failure: Option<Failure>,
}
