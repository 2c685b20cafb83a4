//! Predicts whether a write that is sent now will commit without an election.
//!
//! Reaching a quorum is not enough: a follower may be about to time out, or may still forward writes to a previous
//! leader. The conditions here are sufficient, not necessary, so `false` only means "don't promise it".

use crate::facts::reachability::{active_nodes, connected_nodes, is_quorum};
use quorum_cluster::{Address, Call, ClientSubcommand, Member, Packet, TICK_US, World};
use quorum_raft::{Message, Node, NodeId, Payload};

/// Returns whether `leader` will commit a write that is sent to any running member that it is connected to, provided
/// that no fault begins or ends.
pub(crate) fn will_commit_writes(world: &World, leader: &Node) -> bool {
    let ids: Vec<NodeId> = connected_nodes(world, leader.id()).map(Node::id).collect();
    let peers: Vec<&Member> = ids.iter().filter_map(|id| world.member(*id)).collect();
    let mut unapplied = leader.entries(leader.applied_index().next()..);
    ids.contains(&leader.id())
        && is_quorum(leader.conf(), &ids)
        && leader.options().forward_proposals
        // A write that exceeds a custom quota is rejected before it reaches the log.
        && world.options().quota_bytes == 0
        && !is_reconfiguring(world)
        && leader.transfer_target().is_none()
        && !unapplied.any(|entry| matches!(entry.payload, Payload::ConfChange(_)))
        && peers.iter().all(|peer| is_healthy_under_leader(peer, leader))
        // Peers keep their connections after a certificate expires, but a client can't open one.
        && !peers.iter().any(|peer| world.has_expired_certificates(peer.machine()))
        && !may_be_disrupted(world, leader, &ids)
        && slowest_hop_us(world, &peers, &ids)
            .is_some_and(|hop_us| timers_have_slack(world, leader, &peers, hop_us))
}

/// Returns whether a command is about to change the membership or the leader.
fn is_reconfiguring(world: &World) -> bool {
    world.programs().any(|it| {
        matches!(
            it.program.job,
            ClientSubcommand::MemberAdd(_)
                | ClientSubcommand::MoveLeader(_)
                | ClientSubcommand::Call(
                    Call::MemberAdd(_)
                        | Call::MemberRemove(_)
                        | Call::MemberPromote(_)
                        | Call::MoveLeader(_)
                )
        )
    })
}

/// Returns whether a member has no fault, accepts writes, and recognizes `leader`.
fn is_healthy_under_leader(member: &Member, leader: &Node) -> bool {
    let (settings, conf) = (member.settings(), leader.conf());
    member.server().is_some_and(|server| {
        (server.node().term(), server.node().leader()) == (leader.term(), Some(leader.id()))
            && (conf.is_voter(member.id()) || conf.learners.contains(&member.id()))
            && server.is_serving()
            && server.inbox_len() == 0
            && server.store().alarms().is_empty()
            && !settings.stalled
            && settings.delay_us == 0
            && settings.clock.0 == 0
    })
}

/// Returns whether a member outside `peers`, or a message in flight, could bring them a higher term.
fn may_be_disrupted(world: &World, leader: &Node, peers: &[NodeId]) -> bool {
    let mut outsiders = active_nodes(world).filter(|node| !peers.contains(&node.id()));
    outsiders.any(|node| peers.iter().any(|id| world.connected(node.id(), *id)))
        || world.messages_in_flight().any(|(_, flight)| {
            matches!(&*flight.payload, Packet::Raft(sent) if peers.contains(&sent.to)
                && world.connected(sent.from, sent.to)
                && (sent.term > Some(leader.term()) || sent.message == Message::TimeoutNow))
        })
}

/// Returns the longest time for a message among `peers` and their clients to arrive and be persisted, or `None` if one
/// of those links is unreliable.
fn slowest_hop_us(world: &World, peers: &[&Member], ids: &[NodeId]) -> Option<u64> {
    let is_inside = |end: Address| !matches!(end, Address::Member(id) if !ids.contains(&id));
    let mut network_us = 0;
    for ((from, to), link) in world.links() {
        if is_inside(from) && is_inside(to) {
            let link = link.settings();
            if link.cut || link.held || link.options.loss_ppm > 0 {
                return None;
            }
            network_us = network_us.max(link.options.latency_us + link.options.jitter_us);
        }
    }
    let disk_us = peers.iter().map(|peer| {
        let disk = peer.settings().disk;
        let current_us = peer
            .disk()
            .next_sync()
            .map_or(0, |at| at.since(world.now()));
        current_us.max(disk.write_us + disk.sync_us + disk.jitter_us)
    });
    let is_reliable = world.options().client_network.loss_ppm == 0;
    is_reliable.then_some(network_us + disk_us.max()?)
}

/// Returns whether the next heartbeat will be answered before any election timer or the leader's quorum check is due.
fn timers_have_slack(world: &World, leader: &Node, peers: &[&Member], hop_us: u64) -> bool {
    let needed_us = leader.options().heartbeat_interval * TICK_US + 2 * hop_us;
    let mut heard = leader.conf().members();
    heard
        .retain(|id| *id == leader.id() || leader.progress(*id).is_some_and(|it| it.recent_active));
    let deadline = |member: &&Member| {
        let server = member.server()?;
        let ticks = match server.node().election_timer() {
            Some(timer) => timer.timeout.saturating_sub(timer.elapsed),
            None if is_quorum(leader.conf(), &heard) => return None,
            None => server.node().ticks_until_quorum_check()?,
        };
        member.time_of_tick(server.tick_count() + ticks)
    };
    let mut deadlines = peers.iter().filter_map(deadline);
    needed_us < leader.options().election_timeout * TICK_US
        && deadlines.all(|at| at.since(world.now()) > needed_us)
}
