//! A benchmark of the full simulation: network, disks, clients, tracing and, optionally, the checkers.

use bytes::Bytes;
use quorum_check::Checker;
use quorum_cluster::{Action, ClientId, TraceEvent, TraceEventKind, World, WorldOptions};
use quorum_kv::Request;
use quorum_raft::NodeId;

/// The amount of work performed by one call to [`WorldLoad::run`].
#[derive(Clone, Copy, Debug)]
pub struct WorldWork {
    /// The number of simulation steps executed. Each client request is one step, and so is each event, such as a
    /// message delivery.
    pub steps: u64,
    /// The number of writes completed.
    pub writes: u64,
}

/// A benchmark workload that runs the full simulation while clients keep a fixed number of writes in flight.
#[derive(Clone, Debug)]
pub struct WorldLoad {
    world: World,
    checker: Option<Checker>,
    /// The trace events of the most recent step.
    trace: Vec<TraceEvent>,
    leader: NodeId,
    deliveries: u64,
    writes_sent: u64,
}

impl WorldLoad {
    /// Creates a cluster, runs it until it elects a leader, and sends `writes_in_flight` writes. If `checked` is set,
    /// the safety properties are checked after every simulation step.
    ///
    /// # Panics
    /// Panics if `members` is not a valid cluster size.
    pub fn new(members: usize, writes_in_flight: u64, checked: bool) -> WorldLoad {
        let options = WorldOptions::with_members(members);
        let world = World::new(options, 1).expect("the cluster size is valid");
        let mut load = WorldLoad {
            world,
            checker: checked.then(Checker::default),
            trace: Vec::new(),
            leader: NodeId(1),
            deliveries: 0,
            writes_sent: 0,
        };
        while load.world.leader().is_none() {
            load.step();
        }
        load.leader = load.world.leader().map_or(NodeId(1), |leader| leader.id());
        for _ in 0..writes_in_flight {
            load.send_write();
        }
        load
    }

    /// Runs the simulation until `deliveries` more messages have been delivered.
    pub fn run(&mut self, deliveries: u64) -> WorldWork {
        let until = self.deliveries + deliveries;
        let (steps, writes) = (self.world.steps(), self.writes_sent);
        while self.deliveries < until {
            self.step();
        }
        WorldWork {
            steps: self.world.steps() - steps,
            // Each completed write triggers a new write, so writes sent equal writes completed.
            writes: self.writes_sent - writes,
        }
    }

    fn step(&mut self) {
        self.world.step();
        let returned = self.process_trace();
        for _ in 0..returned {
            self.send_write();
        }
    }

    /// Consumes the trace events of the last step, and returns the number of writes that completed in that step.
    fn process_trace(&mut self) -> usize {
        self.world.swap_trace(&mut self.trace);
        if let Some(checker) = &mut self.checker {
            checker.observe(&self.trace, &self.world);
        }
        let mut returned = 0;
        for event in &self.trace {
            match event.fact {
                TraceEventKind::Delivered { .. } => self.deliveries += 1,
                TraceEventKind::Returned { .. } => returned += 1,
                _ => {}
            }
        }
        returned
    }

    fn send_write(&mut self) {
        self.writes_sent += 1;
        let request = Request::put(
            Bytes::from_static(b"name"),
            Bytes::copy_from_slice(&self.writes_sent.to_be_bytes()),
        );
        let result = self.world.act(Action::Request {
            client: ClientId((self.writes_sent % 8) as u8),
            member: self.leader,
            request,
        });
        result.expect("the leader exists");
        self.process_trace();
    }
}

/// Simulates `minutes` minutes of a five-member cluster with 20 writes per second and all checkers enabled. Returns the
/// number of steps executed.
pub fn simulate_minutes(minutes: u64) -> u64 {
    let mut load = WorldLoad::new(5, 0, true);
    let mut next = load.world.now();
    let end = next.after(minutes * 60_000_000);
    while next < end {
        while load.world.next_time().is_some_and(|time| time <= next) {
            load.world.step();
            load.process_trace();
        }
        load.world.advance_to(next);
        load.send_write();
        next = next.after(50_000);
    }
    load.world.steps()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn checked_load_completes_writes_without_violation() {
        let mut load = WorldLoad::new(3, 16, true);
        load.run(3_000);
        assert!(load.writes_sent > 100, "{}", load.writes_sent);
        assert!(!load.checker.unwrap().is_violated());
    }

    #[test]
    fn simulated_minute_runs_expected_steps() {
        assert!(simulate_minutes(1) > 1_200 * 10);
    }
}
