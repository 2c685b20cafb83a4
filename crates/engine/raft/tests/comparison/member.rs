//! A member that runs either implementation, with a disk that loses unsynced writes in a crash.

use crate::ours::OurNode;
use crate::tikv::TikvNode;
use bytes::Bytes;
use quorum_raft::{Entry, Envelope, HardState, NodeId, Options, SoftState};
use rand_pcg::Pcg32;
use std::collections::VecDeque;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Implementation {
    Quorum,
    Tikv,
}

/// The interface that both implementations have in common, in Quorum's types.
pub(crate) trait RaftNode {
    fn step(&mut self, envelope: &Envelope);
    fn tick(&mut self);
    fn campaign(&mut self);
    /// Proposes a command. The node may drop it.
    fn propose(&mut self, command: Bytes);
    /// Takes the next batch of work, if there is one.
    fn ready(&mut self) -> Option<Batch>;
    /// Reports that the oldest write in flight is durable.
    fn report_persisted(&mut self);
    fn hard_state(&self) -> HardState;
    fn soft_state(&self) -> SoftState;
}

/// A batch of work for a node's driver.
pub(crate) struct Batch {
    pub messages: Vec<Envelope>,
    pub write: Option<DiskWrite>,
    pub committed: Vec<Entry>,
}

pub(crate) struct DiskWrite {
    pub hard_state: Option<HardState>,
    pub entries: Vec<Entry>,
    pub after_sync: Vec<Envelope>,
}

/// The persistent state of a member. The log is never compacted.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Disk {
    pub hard_state: HardState,
    pub log: Vec<Entry>,
}

impl Disk {
    fn apply(&mut self, write: &DiskWrite) {
        self.hard_state = write.hard_state.unwrap_or(self.hard_state);
        if let Some(first) = write.entries.first() {
            self.log.truncate(first.index.0 as usize - 1);
            self.log.extend_from_slice(&write.entries);
        }
    }
}

/// The settings of all members of a cluster.
#[derive(Clone, Debug)]
pub(crate) struct Settings {
    /// The number of members. Their IDs start at 1.
    pub size: u64,
    pub options: Options,
}

/// The effects of a member since they were last taken.
#[derive(Default)]
pub(crate) struct MemberOutput {
    pub sent: Vec<Envelope>,
    /// The entries that the member wrote to its log, each after its predecessor there.
    pub written: Vec<(Option<Entry>, Entry)>,
    pub applied: Vec<Entry>,
}

/// A running member.
pub(crate) struct DrivenMember {
    pub node: Box<dyn RaftNode>,
    /// The state that survives a crash.
    pub durable: Disk,
    /// The state with the writes in flight.
    buffered: Disk,
    in_flight: VecDeque<DiskWrite>,
    output: MemberOutput,
}

impl DrivenMember {
    /// Starts a member from its disk. Its election timeouts come from `rng`.
    pub(crate) fn start(
        implementation: Implementation,
        id: NodeId,
        settings: &Settings,
        disk: &Disk,
        rng: Pcg32,
    ) -> DrivenMember {
        DrivenMember {
            node: match implementation {
                Implementation::Quorum => Box::new(OurNode::new(id, settings, disk, rng)),
                Implementation::Tikv => Box::new(TikvNode::new(id, settings, disk, rng)),
            },
            durable: disk.clone(),
            buffered: disk.clone(),
            in_flight: VecDeque::new(),
            output: MemberOutput::default(),
        }
    }

    /// Does the node's pending work, and returns its effects. Writes stay in flight until [`DrivenMember::sync`].
    pub(crate) fn take_output(&mut self) -> MemberOutput {
        self.process_ready();
        std::mem::take(&mut self.output)
    }

    /// Makes the oldest write in flight durable, and returns whether there was one.
    pub(crate) fn sync(&mut self) -> bool {
        self.process_ready();
        let Some(write) = self.in_flight.pop_front() else {
            return false;
        };
        self.durable.apply(&write);
        self.output.sent.extend(write.after_sync);
        self.node.report_persisted();
        true
    }

    fn process_ready(&mut self) {
        while let Some(batch) = self.node.ready() {
            self.output.sent.extend(batch.messages);
            self.output.applied.extend(batch.committed);
            let Some(write) = batch.write else { continue };
            self.buffered.apply(&write);
            for entry in &write.entries {
                let position = (entry.index.0 as usize).checked_sub(2);
                let previous = position.map(|position| self.buffered.log[position].clone());
                self.output.written.push((previous, entry.clone()));
            }
            self.in_flight.push_back(write);
        }
    }
}
