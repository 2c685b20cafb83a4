//! Whether anybody can write, and whether a write is still on its way.

use super::World;
use crate::address::Address;
use crate::client::{ClientId, OperationId};
use crate::member::Member;
use quorum_raft::quorum::majority;
use quorum_raft::{Node, NodeId, Role};
use quorum_sim::PPM;

impl World {
    /// Returns whether a write that is sent now would be confirmed, although from now on no fault
    /// begins or ends and no election timer runs out. It may take long, and not every client may be
    /// able to send it.
    ///
    /// That takes a leader that exchanges messages with a majority of the voters whose disks work,
    /// and that a client reaches, perhaps through a member that forwards. While an alarm is set,
    /// members refuse writes.
    pub fn takes_writes(&self) -> bool {
        self.members()
            .any(|member| self.leads_on(member) && self.counts(member))
    }

    /// Returns whether a write can still reach the log of a leader: a message carries it there, or a member holds it. A member
    /// proposes a write only once, so otherwise it is in a log already, or never will be.
    pub fn is_under_way(&self, write: OperationId) -> bool {
        let mut servers = self.members().filter_map(Member::server);
        self.flights()
            .any(|(_, flight)| flight.payload.asks_for(write))
            || servers.any(|server| server.holds(write))
    }

    /// Returns whether a member could answer a linearizable read: it follows a leader that has a majority.
    pub(super) fn answers(&self, member: &Member) -> bool {
        let known = member.server().and_then(|server| server.node().leader());
        let leader = known.and_then(|id| self.members.get(id));
        let leader = leader.filter(|leader| is_awake(leader) && self.counts(leader));
        let node = leader.and_then(Member::server).map(|server| server.node());
        node.is_some_and(|node| {
            node.role() == Role::Leader
                && self.has_majority(node)
                && self.exchange(member.id().into(), node.id().into())
        })
    }

    fn leads_on(&self, leader: &Member) -> bool {
        let Some(server) = leader.server().filter(|_| is_awake(leader)) else {
            return false;
        };
        let node = server.node();
        node.role() == Role::Leader
            && node.transfer_target().is_none()
            && server.store().alarms().is_empty()
            // While nothing waits for the disk of the leader, it leads on. The next write makes the
            // others replace it.
            && !(leader.settings().stalled && node.awaits_disk())
            && self.has_majority(node)
            && self.is_asked(leader.id())
    }

    /// Returns whether the leader exchanges messages with enough voters that can store what it
    /// sends. During a joint change, both halves need a majority.
    fn has_majority(&self, leader: &Node) -> bool {
        let follows = |voter: &&NodeId| {
            self.members.get(**voter).is_some_and(|member| {
                let term = member.server().map(|server| server.node().term());
                is_awake(member)
                    && !member.settings().stalled
                    && term.is_some_and(|term| term <= leader.term())
                    && self.exchange(leader.id().into(), member.id().into())
                    && self.trust(leader.id(), member.id())
            })
        };
        let conf = leader.conf();
        [&conf.voters, &conf.voters_outgoing]
            .into_iter()
            .filter(|half| !half.is_empty())
            .all(|half| half.iter().filter(follows).count() >= majority(half.len()))
    }

    /// Returns whether a client reaches the leader, directly or through a member that forwards.
    fn is_asked(&self, leader: NodeId) -> bool {
        let hears = |member: NodeId| {
            let clients = (0..ClientId::COUNT).map(ClientId);
            let mut clients = clients.map(Address::Client);
            clients.any(|client| self.exchange(client, member.into()))
        };
        hears(leader)
            || self.options.raft.forward_proposals
                && self.members().any(|via| {
                    is_awake(via)
                        && self.exchange(via.id().into(), leader.into())
                        && hears(via.id())
                })
    }

    /// Returns whether messages between the two arrive both ways. The links of a client are created
    /// by its first request.
    fn exchange(&self, one: Address, other: Address) -> bool {
        let arrives = |from: Address, to: Address| {
            let Some(link) = self.environment.network.link(from, to) else {
                return matches!(from, Address::Client(_)) || matches!(to, Address::Client(_));
            };
            let settings = link.settings();
            !settings.cut && !settings.held && settings.options.loss_ppm < PPM
        };
        one == other || arrives(one, other) && arrives(other, one)
    }

    /// Returns whether a member belongs to the cluster that counts.
    fn counts(&self, member: &Member) -> bool {
        let cluster = member.owner().cluster;
        self.members().all(|it| it.owner().cluster == cluster)
            || self.main_cluster() == Some(cluster)
    }
}

/// Returns whether a member's process runs, and is not paused.
fn is_awake(member: &Member) -> bool {
    member.server().is_some() && !member.settings().paused
}
