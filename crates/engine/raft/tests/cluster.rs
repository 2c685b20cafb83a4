//! An in-memory test cluster. The test controls every message delivery, disk sync and tick.

use bytes::Bytes;
use quorum_raft::*;
use rand_pcg::Pcg32;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// A test cluster member: a node with its disk and state machine.
pub(crate) struct Member {
    /// `None` while the member is down.
    pub node: Option<Node>,
    pub options: Options,
    pub disk: PersistentState,
    /// Writes that were submitted to the disk but are not synced yet.
    pub pending_writes: VecDeque<Write>,
    /// Entries that were applied since the start, or since the last snapshot from a leader.
    pub applied: Vec<Entry>,
    pub reads: Vec<ReadState>,
    pub events: Vec<Event>,
    starts: u64,
}

/// An in-memory cluster: its members and the network between them.
pub(crate) struct Cluster {
    pub members: BTreeMap<NodeId, Member>,
    /// Messages in flight, in the order in which they were sent.
    pub network: VecDeque<Envelope>,
    /// Directed links, as (sender, receiver), that drop every message.
    pub cut_links: BTreeSet<(NodeId, NodeId)>,
    /// Whether [`Cluster::stabilize`] also makes all writes durable.
    pub auto_sync: bool,
}

pub(crate) fn id(number: u64) -> NodeId {
    NodeId(number)
}

/// Returns options with etcd's example numbers: an election timeout of 10 ticks and a heartbeat every tick.
pub(crate) fn test_options() -> Options {
    Options {
        election_timeout: 10,
        election_timeout_max: 20,
        heartbeat_interval: 1,
        compaction_tail: 0,
        ..Options::default()
    }
}

/// Returns `test_options` without pre-vote and CheckQuorum, which are not in the Raft paper.
pub(crate) fn paper_options() -> Options {
    Options {
        pre_vote: false,
        check_quorum: false,
        ..test_options()
    }
}

impl Member {
    pub(crate) fn new(id: NodeId, options: Options, disk: PersistentState) -> Member {
        let mut member = Member {
            node: None,
            options,
            disk,
            pending_writes: VecDeque::new(),
            applied: Vec::new(),
            reads: Vec::new(),
            events: Vec::new(),
            starts: 0,
        };
        member.start(id);
        member
    }

    pub(crate) fn start(&mut self, id: NodeId) {
        self.starts += 1;
        let rng = Pcg32::new(id.0 * 1000 + self.starts, id.0);
        let node = Node::new(id, self.options.clone(), self.disk.clone(), rng);
        self.node = Some(node.expect("the options and the disk are valid"));
        self.applied.clear();
    }
}

impl Cluster {
    pub(crate) fn new(voters: u64, options: Options) -> Cluster {
        let mut cluster = Cluster::empty();
        let ids = (1..=voters).map(NodeId);
        for id in ids.clone() {
            let disk = PersistentState::new(ConfState::from_voters(ids.clone()));
            cluster.add(id, options.clone(), disk);
        }
        cluster
    }

    pub(crate) fn empty() -> Cluster {
        Cluster {
            members: BTreeMap::new(),
            network: VecDeque::new(),
            cut_links: BTreeSet::new(),
            auto_sync: true,
        }
    }

    pub(crate) fn add(&mut self, id: NodeId, options: Options, disk: PersistentState) {
        self.members.insert(id, Member::new(id, options, disk));
    }

    pub(crate) fn member(&mut self, number: u64) -> &mut Member {
        self.members.get_mut(&id(number)).expect("a known member")
    }

    /// Returns a member's node. Panics if the member is down.
    pub(crate) fn node(&mut self, number: u64) -> &mut Node {
        let member = self.member(number);
        member.node.as_mut().expect("a running member")
    }

    /// Processes and returns the node's next `Ready`, if any. Its disk write stays pending until [`Cluster::sync_one`].
    pub(crate) fn process_ready(&mut self, id: NodeId) -> Option<Ready> {
        let member = self.members.get_mut(&id)?;
        let node = member.node.as_mut()?;
        let has_ready = node.has_ready();
        let ready = node.ready();
        assert!(has_ready || ready == Ready::default(), "{ready:?}");
        if !has_ready {
            return None;
        }
        self.network.extend(ready.messages.iter().cloned());
        member.pending_writes.extend(ready.write.clone());
        if ready.snapshot.is_some() {
            member.applied.clear();
        }
        member.applied.extend(ready.committed.iter().cloned());
        member.reads.extend(&ready.reads);
        member.events.extend(ready.events.iter().cloned());
        if let Some(last) = ready.committed.last() {
            node.report_applied(last.index);
        }
        Some(ready)
    }

    /// Makes the oldest write of this member durable. Returns whether there was one.
    pub(crate) fn sync_one(&mut self, id: NodeId) -> bool {
        let Some(member) = self.members.get_mut(&id) else {
            return false;
        };
        let Some(write) = member.pending_writes.pop_front() else {
            return false;
        };
        member.disk.apply_write(&write);
        self.network.extend(write.after_sync);
        if let Some(node) = &mut member.node {
            node.report_persisted(write.done);
        }
        true
    }

    /// Delivers the oldest message, or drops it if its link is cut. Returns whether there was a message.
    pub(crate) fn deliver_one(&mut self) -> bool {
        let Some(envelope) = self.network.pop_front() else {
            return false;
        };
        self.deliver(envelope);
        true
    }

    /// Delivers a message, or drops it if its link is cut.
    pub(crate) fn deliver(&mut self, envelope: Envelope) {
        if self.cut_links.contains(&(envelope.from, envelope.to)) {
            return;
        }
        if let Some(member) = self.members.get_mut(&envelope.to)
            && let Some(node) = &mut member.node
        {
            node.step(envelope);
        }
    }

    /// Runs all members and delivers all messages until the cluster is idle.
    pub(crate) fn stabilize(&mut self) {
        let ids: Vec<NodeId> = self.members.keys().copied().collect();
        for _ in 0..10_000 {
            let mut busy = false;
            for id in &ids {
                while self.process_ready(*id).is_some() {
                    busy = true;
                }
                while self.auto_sync && self.sync_one(*id) {
                    busy = true;
                }
            }
            while self.deliver_one() {
                busy = true;
            }
            if !busy {
                return;
            }
        }
        panic!("the cluster did not stabilize");
    }

    /// Advances every member's clock one tick at a time, stabilizing the cluster after each.
    pub(crate) fn tick(&mut self, ticks: u64) {
        for _ in 0..ticks {
            for member in self.members.values_mut() {
                if let Some(node) = &mut member.node {
                    node.tick(1);
                }
            }
            self.stabilize();
        }
    }

    /// Starts an election on the member and asserts that it wins.
    pub(crate) fn elect(&mut self, number: u64) {
        self.node(number).campaign();
        self.stabilize();
        assert_eq!(self.node(number).role(), Role::Leader);
    }

    pub(crate) fn propose(&mut self, number: u64, data: &'static str) {
        let data = Bytes::from_static(data.as_bytes());
        self.node(number).propose(data).expect("a leader");
    }

    /// Crashes the member, which loses its unsynced writes.
    pub(crate) fn crash(&mut self, number: u64) {
        let member = self.member(number);
        member.node = None;
        member.pending_writes.clear();
    }

    pub(crate) fn restart(&mut self, number: u64) {
        self.crash(number);
        self.member(number).start(id(number));
    }

    /// Cuts all links between these members and the others.
    pub(crate) fn isolate(&mut self, numbers: &[u64]) {
        let ids: Vec<NodeId> = self.members.keys().copied().collect();
        for one in &ids {
            for other in &ids {
                if numbers.contains(&one.0) != numbers.contains(&other.0) {
                    self.cut_links.insert((*one, *other));
                }
            }
        }
    }

    pub(crate) fn heal(&mut self) {
        self.cut_links.clear();
    }

    /// Returns the commands that the member has applied.
    pub(crate) fn commands(&mut self, number: u64) -> Vec<String> {
        commands(&self.member(number).applied)
    }

    /// Returns the term of each entry in the member's log.
    pub(crate) fn log_terms(&mut self, number: u64) -> Vec<u64> {
        self.node(number).entries(..).map(|e| e.term.0).collect()
    }

    pub(crate) fn leader(&self) -> Option<NodeId> {
        let leads = |(_, member): &(&NodeId, &Member)| {
            (member.node.as_ref()).is_some_and(|node| node.role() == Role::Leader)
        };
        let term = |(_, member): &(&NodeId, &Member)| member.node.as_ref().map(Node::term);
        let leaders = self.members.iter().filter(leads);
        leaders.max_by_key(term).map(|(id, _)| *id)
    }
}

/// Returns the commands in `entries` as strings, skipping other kinds of entries.
pub(crate) fn commands(entries: &[Entry]) -> Vec<String> {
    let data = entries.iter().filter_map(|entry| match &entry.payload {
        Payload::Command(data) => Some(String::from_utf8_lossy(data).into_owned()),
        _ => None,
    });
    data.collect()
}
