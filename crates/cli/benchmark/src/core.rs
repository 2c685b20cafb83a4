//! A benchmark of the Raft core alone, with an in-memory message queue and instantaneous storage.

use bytes::Bytes;
use quorum_raft::{
    ConfState, Envelope, Node, NodeId, Options, Payload, PersistentState, Ready, Role,
};
use quorum_sim::rng_stream;
use std::collections::VecDeque;

/// A benchmark workload in which Raft nodes replicate writes as fast as possible, without a simulated network or disks.
#[derive(Clone, Debug)]
pub struct CoreLoad {
    nodes: Vec<Node>,
    queue: VecDeque<Envelope>,
    /// The number of uncommitted proposals to maintain at the leader.
    target_writes_in_flight: u64,
    proposed: u64,
    committed: u64,
    command: Bytes,
    /// A buffer for the nodes' output, reused to avoid allocations.
    ready: Ready,
}

/// The index of the leader in `CoreLoad::nodes`.
const LEADER_INDEX: usize = 0;

impl CoreLoad {
    /// Creates a cluster of `members` nodes and elects the first node. The workload keeps `writes_in_flight` proposals
    /// pending.
    ///
    /// # Panics
    /// Panics if `members` is 0.
    pub fn new(members: u64, writes_in_flight: u64) -> CoreLoad {
        let conf = ConfState::from_voters((1..=members).map(NodeId));
        let node = |id| {
            let (state, rng) = (
                PersistentState::new(conf.clone()),
                rng_stream(1, "load", [id, 0]),
            );
            Node::new(NodeId(id), Options::default(), state, rng)
                .expect("the initial state is valid")
        };
        let mut load = CoreLoad {
            nodes: (1..=members).map(node).collect(),
            queue: VecDeque::new(),
            target_writes_in_flight: writes_in_flight,
            proposed: 0,
            committed: 0,
            command: Bytes::from_static(&[7; 32]),
            ready: Ready::default(),
        };
        load.nodes[LEADER_INDEX].campaign();
        load.drain_ready(LEADER_INDEX);
        while load.deliver_next() {}
        assert_eq!(
            load.nodes[LEADER_INDEX].role(),
            Role::Leader,
            "the only candidate wins the election"
        );
        load
    }

    /// Delivers `deliveries` messages, and returns the number of writes committed as a result.
    pub fn run(&mut self, deliveries: u64) -> u64 {
        let before = self.committed;
        for _ in 0..deliveries {
            self.refill_proposals();
            let delivered = self.deliver_next();
            assert!(delivered, "a pending write has a message in flight");
        }
        self.committed - before
    }

    fn refill_proposals(&mut self) {
        while self.proposed - self.committed < self.target_writes_in_flight {
            let proposed = self.nodes[LEADER_INDEX].propose(self.command.clone());
            proposed.expect("the leader accepts all proposals");
            self.proposed += 1;
            // Send each write separately, to match the raft-rs benchmark that this one is compared with. Batching would
            // produce fewer, larger messages.
            self.drain_ready(LEADER_INDEX);
        }
    }

    fn deliver_next(&mut self) -> bool {
        let Some(envelope) = self.queue.pop_front() else {
            return false;
        };
        let index = envelope.to.0 as usize - 1;
        self.nodes[index].step(envelope);
        self.drain_ready(index);
        true
    }

    /// Processes all pending output of the node at `index`: queues its messages, and immediately reports its entries as
    /// persisted and applied.
    fn drain_ready(&mut self, index: usize) {
        while self.nodes[index].has_ready() {
            let (node, ready) = (&mut self.nodes[index], &mut self.ready);
            node.ready_into(ready);
            self.queue.extend(ready.messages.drain(..));
            if let Some(write) = ready.write.take() {
                self.queue.extend(write.after_sync);
                node.report_persisted(write.done);
            }
            if let Some(last) = ready.committed.last() {
                node.report_applied(last.index);
            }
            if index == LEADER_INDEX {
                let commands = (ready.committed)
                    .iter()
                    .filter(|entry| matches!(entry.payload, Payload::Command(_)));
                self.committed += commands.count() as u64;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commits_are_proportional_to_deliveries() {
        // Each write takes 16 messages: a round trip to each of the four followers to replicate it, and another to
        // announce the commit.
        for writes_in_flight in [1, 64] {
            let mut load = CoreLoad::new(5, writes_in_flight);
            let committed = load.run(8_000);
            assert!(
                (480..=512).contains(&committed),
                "{committed} with {writes_in_flight}"
            );
        }
    }
}
