//! Availability queries, answered from the simulation's global view: whether the cluster can serve writes and reads,
//! and whether a write is still in flight.

use super::World;
use crate::address::Address;
use crate::client::{ClientId, OperationId};
use crate::member::Member;
use quorum_raft::quorum::majority;
use quorum_raft::{Node, NodeId, Role};
use quorum_sim::PPM;

impl World {
    /// Returns whether the cluster is available for writes: a write sent now would eventually be acknowledged, assuming
    /// that no fault begins or ends and no election timer fires. The write may be slow, and may be possible only for
    /// some clients.
    ///
    /// This requires a leader that can exchange messages with a quorum of voters with working disks. Some client must
    /// be able to reach that leader, either directly or through a member that forwards proposals. No alarm may be
    /// active, since members reject writes during an alarm.
    pub fn is_write_available(&self) -> bool {
        self.members()
            .any(|member| self.can_commit_writes(member) && self.is_in_main_cluster(member))
    }

    /// Returns whether a client's write is carried by an in-flight message or queued at a member, and so can still
    /// reach a leader's log.
    ///
    /// Members don't retry proposals, so `false` means that the write is either already in a log or never will be.
    pub fn is_write_in_flight(&self, write: OperationId) -> bool {
        let mut servers = self.members().filter_map(Member::server);
        self.messages_in_flight()
            .any(|(_, flight)| flight.payload.carries_request(write))
            || servers.any(|server| server.has_unsent_client_write(write))
    }

    /// Returns whether the network and TLS let two members of one cluster exchange messages in both directions. The
    /// members need not be running.
    pub fn peers_can_communicate(&self, a: NodeId, b: NodeId) -> bool {
        let cluster = |id| Some(self.members.get(id)?.data_dir_owner().cluster);
        a == b
            || self.can_communicate(a.into(), b.into())
                && self.tls_allows_traffic(a, b)
                && cluster(a) == cluster(b)
    }

    /// Returns whether `member` could serve a linearizable read: it can reach its leader, and that leader can reach a
    /// quorum.
    pub(super) fn can_serve_linearizable_read(&self, member: &Member) -> bool {
        let known = member.server().and_then(|server| server.node().leader());
        let leader = known.and_then(|id| self.members.get(id));
        let leader =
            leader.filter(|leader| is_running_unpaused(leader) && self.is_in_main_cluster(leader));
        let node = leader.and_then(Member::server).map(|server| server.node());
        node.is_some_and(|node| {
            node.role() == Role::Leader
                && self.can_reach_quorum(node)
                && self.can_communicate(member.id().into(), node.id().into())
        })
    }

    fn can_commit_writes(&self, leader: &Member) -> bool {
        let Some(server) = leader.server().filter(|_| is_running_unpaused(leader)) else {
            return false;
        };
        let node = server.node();
        node.role() == Role::Leader
            && node.transfer_target().is_none()
            && server.store().alarms().is_empty()
            // A leader with a stalled disk keeps leading until it has to persist something. It then blocks on that
            // write, and the other members elect a new leader.
            && !(leader.settings().stalled && node.awaits_disk())
            && self.can_reach_quorum(node)
            && self.can_any_client_reach_leader(leader.id())
    }

    /// Returns whether `leader` can exchange messages with a quorum of voters that are able to persist entries. A joint
    /// configuration needs a majority in both of its halves.
    fn can_reach_quorum(&self, leader: &Node) -> bool {
        let follows = |voter: &&NodeId| {
            self.members.get(**voter).is_some_and(|member| {
                let term = member.server().map(|server| server.node().term());
                is_running_unpaused(member)
                    && !member.settings().stalled
                    && term.is_some_and(|term| term <= leader.term())
                    && self.can_communicate(leader.id().into(), member.id().into())
                    && self.tls_allows_traffic(leader.id(), member.id())
            })
        };
        let conf = leader.conf();
        [&conf.voters, &conf.voters_outgoing]
            .into_iter()
            .filter(|half| !half.is_empty())
            .all(|half| half.iter().filter(follows).count() >= majority(half.len()))
    }

    /// Returns whether any client can reach `leader`, either directly or through a member that forwards proposals.
    fn can_any_client_reach_leader(&self, leader: NodeId) -> bool {
        let has_client_link = |member: NodeId| {
            let clients = (0..ClientId::COUNT).map(ClientId);
            let mut clients = clients.map(Address::Client);
            clients.any(|client| self.can_communicate(client, member.into()))
        };
        has_client_link(leader)
            || self.options.raft.forward_proposals
                && self.members().any(|via| {
                    is_running_unpaused(via)
                        && self.can_communicate(via.id().into(), leader.into())
                        && has_client_link(via.id())
                })
    }

    /// Returns whether messages between `a` and `b` are delivered in both directions. A client link that doesn't exist
    /// yet counts as working, because such links are created on first use.
    fn can_communicate(&self, a: Address, b: Address) -> bool {
        let arrives = |from: Address, to: Address| {
            let Some(link) = self.environment.network.link(from, to) else {
                return matches!(from, Address::Client(_)) || matches!(to, Address::Client(_));
            };
            let settings = link.settings();
            !settings.cut && !settings.held && settings.options.loss_ppm < PPM
        };
        a == b || arrives(a, b) && arrives(b, a)
    }

    /// Returns whether `member` belongs to the cluster with the most running members ([`World::main_cluster`]).
    fn is_in_main_cluster(&self, member: &Member) -> bool {
        let cluster = member.data_dir_owner().cluster;
        self.members()
            .all(|it| it.data_dir_owner().cluster == cluster)
            || self.main_cluster() == Some(cluster)
    }
}

/// Returns whether a member's process is running and not paused.
fn is_running_unpaused(member: &Member) -> bool {
    member.server().is_some() && !member.settings().paused
}
