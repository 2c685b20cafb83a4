//! The nemesis (Jepsen's term for a fault injector), which generates the random faults and client actions of a chaos
//! run.

use super::case::Case;
use super::clients::ClientActionGenerator;
use super::faults::FaultGenerator;
use quorum_cluster::{Action, World};
use rand::RngExt;
use rand_pcg::Pcg32;

/// The mean number of simulation steps between random client actions, not counting requests from continuous workloads.
const MEAN_STEPS_PER_CLIENT_ACTION: u64 = 32;

/// The mean number of simulation steps between injected faults.
const MEAN_STEPS_PER_FAULT: u64 = 40;

/// A generator that interleaves random faults and client actions during the fault injection phase.
#[derive(Clone, Debug)]
pub(super) struct Nemesis {
    rng: Pcg32,
    fault_generator: FaultGenerator,
    client_action_generator: ClientActionGenerator,
    next_client_action_step: u64,
    next_fault_step: u64,
}

impl Nemesis {
    /// Creates the generator of random faults and client actions for `case`. If `restarts_wiped_members` is set, it
    /// also restarts members with a wiped disk under their old identity, which is unsafe.
    pub(crate) fn new(case: &Case, restarts_wiped_members: bool) -> Nemesis {
        let mut nemesis = Nemesis {
            rng: case.rng_stream("chaos storm"),
            fault_generator: FaultGenerator::new(case, restarts_wiped_members),
            client_action_generator: ClientActionGenerator::new(case),
            next_client_action_step: 0,
            next_fault_step: 0,
        };
        nemesis.next_client_action_step = nemesis.random_step_gap(MEAN_STEPS_PER_CLIENT_ACTION);
        nemesis.next_fault_step = nemesis.random_step_gap(MEAN_STEPS_PER_FAULT);
        nemesis
    }

    /// Returns the next fault or client action, or `None` if none is due yet. `step` is the number of simulation steps
    /// executed so far. [`World::act`] may reject the action.
    pub(crate) fn poll_action(&mut self, step: u64, world: &World) -> Option<Action> {
        if let Some(action) = self.client_action_generator.next_setup_action(world) {
            return Some(action);
        }
        if step >= self.next_fault_step {
            self.next_fault_step = step + self.random_step_gap(MEAN_STEPS_PER_FAULT);
            if let Some(action) = self.fault_generator.next_fault(world) {
                return Some(action);
            }
        }
        if step >= self.next_client_action_step {
            self.next_client_action_step =
                step + self.random_step_gap(MEAN_STEPS_PER_CLIENT_ACTION);
            return Some(self.client_action_generator.next_action(world));
        }
        None
    }

    /// Returns an action that restarts a stopped member, or `None` if no member can be started.
    ///
    /// Call this when the simulation has run out of events, as happens when all members are down. The restart lets the
    /// run continue.
    pub(crate) fn restart_when_idle(&self, world: &World) -> Option<Action> {
        self.fault_generator.restart_down_member(world)
    }

    fn random_step_gap(&mut self, mean: u64) -> u64 {
        self.rng.random_range(1..2 * mean)
    }
}
