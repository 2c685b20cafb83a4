//! Quorum's node behind the common interface.

use crate::member::{Batch, Disk, DiskWrite, RaftNode, Settings};
use bytes::Bytes;
use quorum_raft::*;
use rand_pcg::Pcg32;
use std::collections::VecDeque;

pub(crate) struct OurNode {
    node: Node,
    in_flight: VecDeque<WriteDone>,
}

impl OurNode {
    pub(crate) fn new(id: NodeId, settings: &Settings, disk: &Disk, rng: Pcg32) -> OurNode {
        let state = PersistentState {
            hard_state: disk.hard_state,
            entries: disk.log.iter().cloned().collect(),
            ..PersistentState::new(ConfState::from_voters((1..=settings.size).map(NodeId)))
        };
        OurNode {
            node: Node::new(id, settings.options.clone(), state, rng).expect("a valid state"),
            in_flight: VecDeque::new(),
        }
    }
}

impl RaftNode for OurNode {
    fn step(&mut self, envelope: &Envelope) {
        self.node.step(envelope);
    }

    fn tick(&mut self) {
        self.node.tick(1);
    }

    fn campaign(&mut self) {
        self.node.campaign();
    }

    fn propose(&mut self, command: Bytes) {
        let _ = self.node.propose(command);
    }

    fn ready(&mut self) -> Option<Batch> {
        let ready = self.node.has_ready().then(|| self.node.ready())?;
        let is_invalid = |event: &&Event| matches!(event, Event::Nonsense { .. });
        if self.node.options().rules.all_on() {
            assert_eq!(ready.events.iter().find(is_invalid), None);
        }
        if let Some(last) = ready.committed.last() {
            self.node.report_applied(last.index);
        }
        let write = ready.write.map(|write| {
            self.in_flight.push_back(write.done);
            DiskWrite {
                hard_state: write.hard_state,
                entries: write.entries.to_vec(),
                after_sync: write.after_sync,
            }
        });
        Some(Batch {
            messages: ready.messages,
            write,
            committed: ready.committed,
        })
    }

    fn report_persisted(&mut self) {
        let done = self.in_flight.pop_front().expect("a write in flight");
        self.node.report_persisted(done);
    }

    fn hard_state(&self) -> HardState {
        self.node.hard_state()
    }

    fn soft_state(&self) -> SoftState {
        self.node.soft_state()
    }
}
