//! A benchmark of TiKV's `raft` crate (0.7). It uses the same workload as `quorum_benchmark::CoreLoad`, the benchmark
//! of Quorum's Raft core, so that the two implementations can be compared in one run.

use ::raft::eraftpb::{Entry, Message};
use ::raft::storage::MemStorage;
use ::raft::{Config, RawNode, StateRole};
use std::collections::VecDeque;

/// A cluster of `raft-rs` nodes that exchange messages through a single FIFO queue.
pub(crate) struct TikvLoad {
    nodes: Vec<RawNode<MemStorage>>,
    queue: VecDeque<Message>,
    in_flight: u64,
    proposed: u64,
    committed: u64,
}

/// Index of the leader in `TikvLoad::nodes`.
const LEADER_INDEX: usize = 0;

impl TikvLoad {
    /// Creates a cluster and elects its first member. The benchmark keeps `in_flight` writes in flight.
    ///
    /// # Panics
    /// Panics if `members` is 0, or if `raft-rs` rejects a call that its documentation allows.
    pub(crate) fn new(members: u64, in_flight: u64) -> TikvLoad {
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let ids: Vec<u64> = (1..=members).collect();
        let node = |id: &u64| {
            let store = MemStorage::new_with_conf_state((ids.clone(), vec![]));
            let config = Config {
                id: *id,
                election_tick: 10,
                heartbeat_tick: 1,
                max_size_per_msg: 512 * 1024,
                max_inflight_msgs: 512,
                ..Config::default()
            };
            RawNode::new(&config, store, &logger).expect("the configuration is valid")
        };
        let mut load = TikvLoad {
            nodes: ids.iter().map(node).collect(),
            queue: VecDeque::new(),
            in_flight,
            proposed: 0,
            committed: 0,
        };
        let campaigned = load.nodes[LEADER_INDEX].campaign();
        campaigned.expect("a voter can start an election");
        load.handle_ready(LEADER_INDEX);
        while load.deliver() {}
        assert_eq!(load.nodes[LEADER_INDEX].raft.state, StateRole::Leader);
        load
    }

    /// Delivers `deliveries` messages, and returns the number of writes committed meanwhile.
    pub(crate) fn run(&mut self, deliveries: u64) -> u64 {
        let before = self.committed;
        for _ in 0..deliveries {
            self.refill_proposals();
            let delivered = self.deliver();
            assert!(delivered, "a write in flight implies a queued message");
        }
        self.committed - before
    }

    fn refill_proposals(&mut self) {
        if self.proposed - self.committed >= self.in_flight {
            return;
        }
        while self.proposed - self.committed < self.in_flight {
            let proposed = self.nodes[LEADER_INDEX].propose(vec![], vec![7; 32]);
            proposed.expect("the leader accepts all proposals");
            self.proposed += 1;
        }
        self.handle_ready(LEADER_INDEX);
    }

    fn deliver(&mut self) -> bool {
        let Some(message) = self.queue.pop_front() else {
            return false;
        };
        let index = message.to as usize - 1;
        let stepped = self.nodes[index].step(message);
        stepped.expect("the message is valid");
        self.handle_ready(index);
        true
    }

    /// Processes a node's `Ready` batches, in the order that the `raft-rs` documentation prescribes.
    fn handle_ready(&mut self, index: usize) {
        while self.nodes[index].has_ready() {
            let node = &mut self.nodes[index];
            let mut ready = node.ready();
            self.queue.extend(ready.take_messages());
            let mut committed = count_commands(&ready.take_committed_entries());
            let store = node.store().clone();
            if !ready.entries().is_empty() {
                let appended = store.wl().append(ready.entries());
                appended.expect("entries are contiguous");
            }
            if let Some(hard_state) = ready.hs() {
                store.wl().set_hardstate(hard_state.clone());
            }
            self.queue.extend(ready.take_persisted_messages());
            let mut light = node.advance(ready);
            self.queue.extend(light.take_messages());
            committed += count_commands(&light.take_committed_entries());
            node.advance_apply();
            if index == LEADER_INDEX {
                self.committed += committed;
            }
        }
    }
}

/// Counts the entries that carry data, which excludes a leader's no-op entry.
fn count_commands(entries: &[Entry]) -> u64 {
    let commands = entries.iter().filter(|entry| !entry.data.is_empty());
    commands.count() as u64
}
