//! The process of a member: everything that a crash destroys.
//!
//! A call is accepted and checked. Then it is answered at once, or after a question to the leader (a linearizable
//! read), or when its entry is applied (a write). If a call needs a leader, the member holds it until there is one.

mod leases;
mod maintenance;
mod membership;
mod requests;
mod roster;
mod state;
mod watches;

pub(super) use membership::{ADVANCE_US, ADVANCES};
pub use roster::Roster;
pub use state::StateCopy;
pub(super) use state::restore;

use super::Member;
use super::inbox::Inbox;
use crate::address::Address;
use crate::call::{Answer, AnswerBody, Call, Header};
use crate::client::{ClientError, OperationId};
use crate::command::{Command, Order};
use crate::environment::Effects;
use crate::identity::{CLUSTER_ID, MemberInfo, Owner};
use crate::options::{TICK_US, WorldOptions};
use crate::trace::{Fact, Packet};
use leases::Lessor;
use quorum_kv::{Caller, Store};
use quorum_raft::{Index, Node, NodeId};
use quorum_sim::{SimTime, SmallMap};
use std::sync::Arc;
use watches::Watcher;

/// The process of a running member: everything that a crash destroys.
#[derive(Clone, Debug)]
pub struct Server {
    id: NodeId,
    /// The ids of the member and its cluster that clients see.
    owner: Owner,
    name: Arc<str>,
    client_urls: Vec<String>,
    pub(super) node: Node,
    store: Store,
    roster: Arc<Roster>,
    /// The number of the process, counted from 1 over all starts of the member.
    start: u64,
    /// What the machine's clock showed when the process started, in microseconds.
    pub(super) started: u64,
    /// What the machine's clock showed last, in microseconds.
    reading: u64,
    /// The number of ticks that the node has been given.
    ticked: u64,
    /// Items that have arrived while the process is paused or slow, and are not processed yet.
    pub(super) inbox: Inbox,
    /// Calls that wait for an answer of this member. Boxed, since the removal of one moves those behind it.
    pending: SmallMap<OperationId, Box<Pending>>,
    /// The pending calls that wait for a leader.
    held: Vec<OperationId>,
    /// Reads that may be answered once this index is applied.
    confirmed: Vec<(Index, OperationId)>,
    /// The reads that the node was asked for, by their numbers. Each attempt has its own number.
    reads: SmallMap<u64, OperationId>,
    read_tries: u64,
    /// The options of the world, with the settings of this process.
    options: Arc<WorldOptions>,
    lessor: Lessor,
    /// The largest size of the store in bytes since it was last defragmented.
    largest: u64,
    /// The tick at which the leader next looks for expired leases.
    pub(super) look_at: Option<u64>,
    watchers: Vec<Watcher>,
    /// The last leader that was known, and since when there has been none.
    leader: Option<NodeId>,
    leaderless_since: Option<SimTime>,
    /// Whether clients are served.
    pub(super) serving: bool,
    /// Whether the process has announced its name, and when it last tried.
    published: bool,
    introduced: Option<SimTime>,
    versioned: Option<SimTime>,
    /// The members that are connected to this one, and since when.
    pub(super) peers: Vec<(NodeId, SimTime)>,
    /// Removed members that are told so once the removal is on the disk.
    unwanted: Vec<Address>,
    /// Whether the process was asked to end.
    stopping: bool,
}

/// A call that waits for an answer of this member.
#[derive(Clone, Debug)]
struct Pending {
    from: Address,
    call: Arc<Call>,
    caller: Caller,
    stage: Stage,
}

/// Where a call stands at the member that took it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Stage {
    /// The call waits for a leader.
    Held,
    /// A write was proposed, or a read index was asked for.
    Proposed,
    /// The call was forwarded to the leader as it is.
    PassedOn,
    /// A read may be answered once an index is applied. Also the stage of a login, which begins as a read, once it is
    /// proposed.
    Confirmed,
    /// The leadership is being transferred to this member.
    Moving(NodeId),
}

impl Server {
    /// The process of a member that starts with this node, store and roster.
    pub(super) fn new(
        node: Node,
        (store, roster): (Store, Arc<Roster>),
        member: &Member,
        now: SimTime,
        options: Arc<WorldOptions>,
    ) -> Server {
        let owner = member.owner;
        let client_urls = match &member.launch {
            Some(launch) => launch.client_urls.clone(),
            None => vec![member.client_url.as_ref().to_owned()],
        };
        // The members of a restored cluster have to announce themselves, and so has one that was started with another
        // name.
        let is_known =
            |info: &MemberInfo| *info.name == *member.name && info.client_urls == client_urls;
        let published = !options.behaviour().new_names_are_announced()
            || roster.get(owner.node).is_some_and(is_known);
        let first = owner.cluster == CLUSTER_ID
            && options.member_ids().any(|id| id == owner.node)
            && published;
        let reading = member.clock.read(now);
        Server {
            id: owner.node,
            owner,
            name: member.name.clone(),
            client_urls,
            node,
            store,
            roster,
            start: member.starts,
            started: reading,
            reading,
            ticked: 0,
            inbox: Inbox::default(),
            pending: SmallMap::default(),
            held: Vec::new(),
            confirmed: Vec::new(),
            reads: SmallMap::default(),
            // A node must not see the number of a read twice, not even after a restart.
            read_tries: member.starts << 32,
            lessor: Lessor::default(),
            largest: member.db_size,
            look_at: None,
            watchers: Vec::new(),
            leader: None,
            leaderless_since: Some(SimTime::ZERO),
            serving: !options.as_etcd && first,
            published: !options.as_etcd && first,
            options,
            introduced: None,
            versioned: None,
            peers: Vec::new(),
            unwanted: Vec::new(),
            stopping: false,
        }
    }

    /// The Raft node of the process.
    pub fn node(&self) -> &Node {
        &self.node
    }

    /// The key-value store, as far as this member has applied the log.
    pub fn store(&self) -> &Store {
        &self.store
    }

    /// The members of the cluster, as far as this member has applied the log.
    pub fn roster(&self) -> &Roster {
        &self.roster
    }

    /// Returns whether it serves clients. As in etcd, that can begin later than the process.
    pub fn is_serving(&self) -> bool {
        self.serving
    }

    /// Shares memory with another store, if both are equal.
    pub(in crate::member) fn share_store(&mut self, other: Option<&Store>) {
        if let Some(other) = other.filter(|other| **other == self.store) {
            self.store = other.clone();
        }
    }

    /// The number of messages and other events that have arrived and are not processed yet.
    pub fn waiting(&self) -> usize {
        self.inbox.items.len()
    }

    /// Returns whether the process has a write that it has neither put into its log nor passed on.
    pub(crate) fn holds(&self, write: OperationId) -> bool {
        let mut unsent = self.node.unsent().iter();
        self.stage_of(write) == Some(Stage::Held)
            || self.inbox.packets().any(|packet| packet.asks_for(write))
            || unsent.any(|envelope| write.is_proposed_in(envelope))
    }

    /// The ticks that the node has been given so far.
    pub fn ticked(&self) -> u64 {
        self.ticked
    }

    /// The time of day, in microseconds since 1970.
    fn unix_us(&self) -> u64 {
        (quorum_base::calendar::SIMULATION_START as u64).saturating_add(self.reading)
    }

    /// Gives the node the ticks that have passed until the machine's clock shows `reading`.
    pub(super) fn catch_up(&mut self, reading: u64) {
        self.reading = self.reading.max(reading);
        let ticks = reading.saturating_sub(self.started) / TICK_US - self.ticked;
        if ticks > 0 {
            self.ticked += ticks;
            self.node.tick(ticks);
            self.look();
        }
    }

    fn election_us(&self) -> u64 {
        self.options.raft.election_timeout * TICK_US
    }

    // Answers.

    fn answer_of(&self, body: AnswerBody, revision: u64) -> Answer {
        let header = Header {
            cluster_id: self.owner.cluster,
            member_id: self.owner.member,
            revision,
            raft_term: self.known_term(),
        };
        Answer { header, body }
    }

    /// The term that clients are told: that of the last applied entry. They are not told of terms in which nobody was
    /// elected.
    fn known_term(&self) -> u64 {
        let applied = self.node.term_at(self.node.applied_index());
        let applied = applied.filter(|_| self.options.behaviour().responses_report_applied_term());
        applied.unwrap_or(self.node.term()).0
    }

    /// Answers a call, if it still waits for an answer of this member.
    pub(super) fn reply(
        &mut self,
        operation: OperationId,
        result: Result<AnswerBody, ClientError>,
        out: &mut Effects,
    ) {
        let Some(pending) = self.pending.remove(&operation) else {
            return;
        };
        if pending.stage == Stage::Proposed && !self.reads.is_empty() {
            self.reads.retain(|_, of| *of != operation);
        }
        let result = result.map(|body| {
            let revision = match &body {
                AnswerBody::Members { .. } => 0,
                AnswerBody::Store(response) => response.revision.0,
                _ => self.store.revision().0,
            };
            self.answer_of(body, revision)
        });
        let packet = Packet::response(operation, result);
        out.send(pending.from, packet);
    }

    fn stage_of(&self, operation: OperationId) -> Option<Stage> {
        Some(self.pending.get(&operation)?.stage)
    }

    /// The calls that wait like this, oldest first.
    fn pending_that(&self, waits: impl Fn(&Pending) -> bool) -> Vec<OperationId> {
        let waiting = self.pending.iter().filter(|(_, pending)| waits(pending));
        waiting.map(|(id, _)| *id).collect()
    }

    fn set_stage(&mut self, operation: OperationId, stage: Stage) {
        if let Some(pending) = self.pending.get_mut(&operation) {
            pending.stage = stage;
        }
    }

    /// Holds a call until there is a leader.
    fn hold(&mut self, operation: OperationId, out: &mut Effects) {
        self.set_stage(operation, Stage::Held);
        self.held.push(operation);
        let member = self.id;
        out.note(|| Fact::Held { member, operation });
    }

    /// Checks whether there is another leader, or none, and does what that means for the calls that are under way.
    pub(super) fn look_at_leader(&mut self, out: &mut Effects) {
        self.judge_lessor();
        let leader = self.node.leader();
        if leader != self.leader {
            self.leader = leader;
            self.judge_leaderless(out);
            if leader.is_some() {
                self.moved(out);
                self.leader_changed(out);
            }
        }
        if leader.is_some() && !self.node.is_removed_leader() {
            self.give_held(out);
            if !self.published || !self.roster.has_version {
                self.introduce(out);
            }
        }
    }
}
