//! TiKV's node behind the common interface.

pub(crate) mod convert;

use crate::member::{Batch, Disk, DiskWrite, RaftNode, Settings};
use bytes::Bytes;
use quorum_raft::{Envelope, HardState, NodeId, Role, SoftState};
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole, eraftpb};
use rand::RngExt;
use rand_pcg::Pcg32;
use std::collections::VecDeque;
use std::ops::Range;

pub(crate) struct TikvNode {
    node: RawNode<MemStorage>,
    /// The numbers of the `Ready` batches whose writes are in flight.
    in_flight: VecDeque<u64>,
    rng: Pcg32,
    timeout_range: Range<usize>,
    election_timeout: usize,
}

impl TikvNode {
    pub(crate) fn new(id: NodeId, settings: &Settings, disk: &Disk, rng: Pcg32) -> TikvNode {
        let options = &settings.options;
        let config = Config {
            id: id.0,
            election_tick: options.election_timeout as usize,
            max_election_tick: options.election_timeout_max as usize,
            heartbeat_tick: options.heartbeat_interval as usize,
            pre_vote: options.pre_vote,
            check_quorum: options.check_quorum,
            max_size_per_msg: options.max_bytes_per_message,
            max_inflight_msgs: options.max_inflight_messages,
            ..Config::default()
        };
        let store = MemStorage::new_with_conf_state((1..=settings.size, []));
        let entries: Vec<_> = disk.log.iter().map(convert::entry_to_tikv).collect();
        store.wl().append(&entries).expect("a contiguous log");
        (store.wl()).set_hardstate(convert::hard_state_to_tikv(disk.hard_state));
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        TikvNode {
            node: RawNode::new(&config, store, &logger).expect("a valid configuration"),
            in_flight: VecDeque::new(),
            rng,
            timeout_range: config.election_tick..config.max_election_tick,
            election_timeout: config.election_tick,
        }
    }
}

impl RaftNode for TikvNode {
    fn step(&mut self, envelope: &Envelope) {
        let Some(message) = convert::message_to_tikv(envelope) else {
            return;
        };
        match self.node.step(message) {
            Ok(()) | Err(raft::Error::ProposalDropped) => {}
            Err(error) => panic!("TiKV refused {envelope:?}: {error}"),
        }
    }

    fn tick(&mut self) {
        // The crate draws its timeouts from the thread's generator. Only a tick reads them, so replace them here.
        if self.node.raft.election_elapsed == 0 {
            self.election_timeout = self.rng.random_range(self.timeout_range.clone());
        }
        (self.node.raft).set_randomized_election_timeout(self.election_timeout);
        self.node.tick();
    }

    fn campaign(&mut self) {
        self.node.campaign().expect("a voter may campaign");
    }

    fn propose(&mut self, command: Bytes) {
        let _ = self.node.propose(Vec::new(), command.to_vec());
    }

    fn ready(&mut self) -> Option<Batch> {
        let mut ready = self.node.has_ready().then(|| self.node.ready())?;
        let sender = NodeId(self.node.raft.id);
        let envelopes = |messages: Vec<eraftpb::Message>| {
            let envelope = |message| convert::message_from_tikv(sender, message);
            messages.iter().map(envelope).collect()
        };
        let entries =
            |entries: &[eraftpb::Entry]| entries.iter().map(convert::entry_from_tikv).collect();
        let batch = Batch {
            messages: envelopes(ready.take_messages()),
            write: Some(DiskWrite {
                hard_state: ready.hs().map(convert::hard_state_from_tikv),
                entries: entries(ready.entries()),
                after_sync: envelopes(ready.take_persisted_messages()),
            }),
            committed: entries(&ready.take_committed_entries()),
        };
        // The store acts as the page cache: the node reads entries from it before they are durable.
        let appended = self.node.store().wl().append(ready.entries());
        appended.expect("contiguous entries");
        self.in_flight.push_back(ready.number());
        self.node.advance_append_async(ready);
        self.node.advance_apply();
        Some(batch)
    }

    fn report_persisted(&mut self) {
        let number = self.in_flight.pop_front().expect("a write in flight");
        self.node.on_persist_ready(number);
    }

    fn hard_state(&self) -> HardState {
        convert::hard_state_from_tikv(&self.node.raft.hard_state())
    }

    fn soft_state(&self) -> SoftState {
        SoftState {
            role: match self.node.raft.state {
                StateRole::Follower => Role::Follower,
                StateRole::PreCandidate => Role::PreCandidate,
                StateRole::Candidate => Role::Candidate,
                StateRole::Leader => Role::Leader,
            },
            leader: convert::optional_id(self.node.raft.leader_id),
        }
    }
}
