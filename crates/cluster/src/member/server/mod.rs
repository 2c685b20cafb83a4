//! The process of a member: everything that a crash destroys.
//!
//! A call is accepted and checked. Then it is answered at once, or after a question to the leader (a linearizable
//! read), or when its entry is applied (a write). If a call needs a leader, the member holds it until there is one.

mod cluster_membership;
mod leases;
mod maintenance;
mod membership;
mod requests;
mod state;
mod watches;

pub use cluster_membership::ClusterMembership;
pub(super) use membership::{MAX_PEER_CHECKS, PEER_CHECK_INTERVAL_US};
pub use state::StateSnapshot;
pub(super) use state::restore_state;

use super::Member;
use super::inbox::Inbox;
use crate::address::Address;
use crate::call::{Call, CallResponse, CallResponseBody, Header};
use crate::client::{ClientError, OperationId};
use crate::command::{Command, CommandKind};
use crate::environment::Effects;
use crate::identity::{CLUSTER_ID, DataDirOwner, MemberInfo};
use crate::options::{TICK_US, WorldOptions};
use crate::trace::{Packet, TraceEventKind};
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
    data_dir_owner: DataDirOwner,
    name: Arc<str>,
    client_urls: Vec<String>,
    pub(super) node: Node,
    store: Store,
    membership: Arc<ClusterMembership>,
    /// The number of the process, counted from 1 over all starts of the member.
    incarnation: u64,
    /// What the machine's clock showed when the process started, in microseconds.
    pub(super) start_clock_us: u64,
    /// What the machine's clock showed last, in microseconds.
    clock_us: u64,
    /// The number of ticks that the node has been given.
    tick_count: u64,
    /// Items that have arrived while the process is paused or slow, and are not processed yet.
    pub(super) inbox: Inbox,
    /// Calls that wait for an answer of this member. Boxed, since the removal of one moves those behind it.
    pending_calls: SmallMap<OperationId, Box<PendingCall>>,
    /// The pending calls that wait for a leader.
    awaiting_leader: Vec<OperationId>,
    /// Reads that may be answered once this index is applied.
    reads_awaiting_apply: Vec<(Index, OperationId)>,
    /// The reads that the node was asked for, by their numbers. Each attempt has its own number.
    read_index_requests: SmallMap<u64, OperationId>,
    last_read_id: u64,
    /// The options of the world, with the settings of this process.
    options: Arc<WorldOptions>,
    lessor: Lessor,
    /// The largest size of the store in bytes since it was last defragmented.
    peak_db_size: u64,
    /// The tick at which the leader next looks for expired leases.
    pub(super) next_expiry_check_tick: Option<u64>,
    watchers: Vec<Watcher>,
    /// The last leader that was known, and since when there has been none.
    last_known_leader: Option<NodeId>,
    leaderless_since: Option<SimTime>,
    /// Whether clients are served.
    pub(super) serving: bool,
    /// Whether the process has announced its name, and when it last tried.
    attributes_published: bool,
    publish_proposed_at: Option<SimTime>,
    version_proposed_at: Option<SimTime>,
    /// The members that are connected to this one, and since when.
    pub(super) connected_peers: Vec<(NodeId, SimTime)>,
    /// Removed members that are told so once the removal is on the disk.
    pending_removal_notices: Vec<Address>,
    /// Whether the process was asked to end.
    stopping: bool,
}

/// A call that waits for an answer of this member.
#[derive(Clone, Debug)]
struct PendingCall {
    from: Address,
    call: Arc<Call>,
    caller: Caller,
    stage: CallStage,
}

/// Where a call stands at the member that took it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum CallStage {
    /// The call waits for a leader.
    AwaitingLeader,
    /// A write was proposed, or a read index was asked for.
    Proposed,
    /// The call was forwarded to the leader as it is.
    Forwarded,
    /// A read may be answered once an index is applied. Also the stage of a login, which begins as a read, once it is
    /// proposed.
    ReadIndexConfirmed,
    /// The leadership is being transferred to this member.
    TransferringLeadership(NodeId),
}

impl Server {
    /// The process of a member that starts with this node, store and roster.
    pub(super) fn new(
        node: Node,
        (store, membership): (Store, Arc<ClusterMembership>),
        member: &Member,
        now: SimTime,
        options: Arc<WorldOptions>,
    ) -> Server {
        let owner = member.data_dir_owner;
        let client_urls = match &member.launch_config {
            Some(launch) => launch.client_urls.clone(),
            None => vec![member.client_url.as_ref().to_owned()],
        };
        // The members of a restored cluster have to announce themselves, and so has one that was started with another
        // name.
        let is_known =
            |info: &MemberInfo| *info.name == *member.name && info.client_urls == client_urls;
        let published = !options.behaviour().new_names_are_announced()
            || membership.get(owner.node).is_some_and(is_known);
        let is_initial_member = owner.cluster == CLUSTER_ID
            && options.member_ids().any(|id| id == owner.node)
            && published;
        let clock_us = member.clock.read(now);
        Server {
            id: owner.node,
            data_dir_owner: owner,
            name: member.name.clone(),
            client_urls,
            node,
            store,
            membership,
            incarnation: member.starts,
            start_clock_us: clock_us,
            clock_us,
            tick_count: 0,
            inbox: Inbox::default(),
            pending_calls: SmallMap::default(),
            awaiting_leader: Vec::new(),
            reads_awaiting_apply: Vec::new(),
            read_index_requests: SmallMap::default(),
            // A node must not see the number of a read twice, not even after a restart.
            last_read_id: member.starts << 32,
            lessor: Lessor::default(),
            peak_db_size: member.db_size,
            next_expiry_check_tick: None,
            watchers: Vec::new(),
            last_known_leader: None,
            leaderless_since: Some(SimTime::ZERO),
            serving: !options.as_etcd && is_initial_member,
            attributes_published: !options.as_etcd && is_initial_member,
            options,
            publish_proposed_at: None,
            version_proposed_at: None,
            connected_peers: Vec::new(),
            pending_removal_notices: Vec::new(),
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
    pub fn membership(&self) -> &ClusterMembership {
        &self.membership
    }

    /// Returns whether it serves clients. As in etcd, that can begin later than the process.
    pub fn is_serving(&self) -> bool {
        self.serving
    }

    /// Shares memory with another store, if both are equal.
    pub(in crate::member) fn share_store_memory(&mut self, other: Option<&Store>) {
        if let Some(other) = other.filter(|other| **other == self.store) {
            self.store = other.clone();
        }
    }

    /// The number of messages and other events that have arrived and are not processed yet.
    pub fn inbox_len(&self) -> usize {
        self.inbox.items.len()
    }

    /// Returns whether the process has a write that it has neither put into its log nor passed on.
    pub(crate) fn has_unsent_write(&self, write: OperationId) -> bool {
        let mut unsent = self.node.unsent().iter();
        self.call_stage(write) == Some(CallStage::AwaitingLeader)
            || self
                .inbox
                .packets()
                .any(|packet| packet.carries_request(write))
            || unsent.any(|envelope| write.is_proposed_in(envelope))
    }

    /// The ticks that the node has been given so far.
    pub fn tick_count(&self) -> u64 {
        self.tick_count
    }

    /// The time of day, in microseconds since 1970.
    fn unix_us(&self) -> u64 {
        (quorum_base::calendar::SIMULATION_START as u64).saturating_add(self.clock_us)
    }

    /// Gives the node the ticks that have passed until the machine's clock shows `reading`.
    pub(super) fn advance_clock(&mut self, clock_us: u64) {
        self.clock_us = self.clock_us.max(clock_us);
        let ticks = clock_us.saturating_sub(self.start_clock_us) / TICK_US - self.tick_count;
        if ticks > 0 {
            self.tick_count += ticks;
            self.node.tick(ticks);
            self.revoke_expired();
        }
    }

    fn election_timeout_us(&self) -> u64 {
        self.options.raft.election_timeout * TICK_US
    }

    // Answers.

    fn build_response(&self, body: CallResponseBody, revision: u64) -> CallResponse {
        let header = Header {
            cluster_id: self.data_dir_owner.cluster,
            member_id: self.data_dir_owner.member,
            revision,
            raft_term: self.reported_term(),
        };
        CallResponse { header, body }
    }

    /// The term that clients are told: that of the last applied entry. They are not told of terms in which nobody was
    /// elected.
    fn reported_term(&self) -> u64 {
        let applied = self.node.term_at(self.node.applied_index());
        let applied = applied.filter(|_| self.options.behaviour().responses_report_applied_term());
        applied.unwrap_or(self.node.term()).0
    }

    /// Answers a call, if it still waits for an answer of this member.
    pub(super) fn respond(
        &mut self,
        operation: OperationId,
        result: Result<CallResponseBody, ClientError>,
        out: &mut Effects,
    ) {
        let Some(pending) = self.pending_calls.remove(&operation) else {
            return;
        };
        if pending.stage == CallStage::Proposed && !self.read_index_requests.is_empty() {
            self.read_index_requests
                .retain(|_, read_operation| *read_operation != operation);
        }
        let result = result.map(|body| {
            let revision = match &body {
                CallResponseBody::Members { .. } => 0,
                CallResponseBody::Store(response) => response.revision.0,
                _ => self.store.revision().0,
            };
            self.build_response(body, revision)
        });
        let packet = Packet::response(operation, result);
        out.send(pending.from, packet);
    }

    fn call_stage(&self, operation: OperationId) -> Option<CallStage> {
        Some(self.pending_calls.get(&operation)?.stage)
    }

    /// The calls that wait like this, oldest first.
    fn find_pending_calls(&self, predicate: impl Fn(&PendingCall) -> bool) -> Vec<OperationId> {
        let waiting = self
            .pending_calls
            .iter()
            .filter(|(_, pending)| predicate(pending));
        waiting.map(|(id, _)| *id).collect()
    }

    fn set_call_stage(&mut self, operation: OperationId, stage: CallStage) {
        if let Some(pending) = self.pending_calls.get_mut(&operation) {
            pending.stage = stage;
        }
    }

    /// Holds a call until there is a leader.
    fn hold_until_leader(&mut self, operation: OperationId, out: &mut Effects) {
        self.set_call_stage(operation, CallStage::AwaitingLeader);
        self.awaiting_leader.push(operation);
        let member = self.id;
        out.emit(|| TraceEventKind::Held { member, operation });
    }

    /// Checks whether there is another leader, or none, and does what that means for the calls that are under way.
    pub(super) fn check_leader_change(&mut self, out: &mut Effects) {
        self.update_lessor_role();
        let leader = self.node.leader();
        if leader != self.last_known_leader {
            self.last_known_leader = leader;
            self.update_leaderless_since(out);
            if leader.is_some() {
                self.complete_leader_transfers(out);
                self.handle_leader_change(out);
            }
        }
        if leader.is_some() && !self.node.is_removed_leader() {
            self.dispatch_held_calls(out);
            if !self.attributes_published || !self.membership.has_cluster_version {
                self.maybe_publish_attributes(out);
            }
        }
    }
}
