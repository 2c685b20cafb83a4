//! The two waits for a request: that of a request without `via`, and that at the end of a code block's step.
//!
//! Both wait for the response, and then for the reachable members to apply the write. Each phase has a deadline, and a
//! missed deadline only ends that phase.

mod blocking_request;
mod step_end;

pub(super) use blocking_request::BlockingRequest;
pub(super) use step_end::StepEnd;

use quorum_cluster::reachability::{active_nodes, connected_nodes, is_quorum};
use quorum_cluster::{Packet, World};
use quorum_raft::{Message, Node, NodeId, Role};

/// The longest wait for a connected quorum to elect a leader.
const LEADER_WAIT_US: u64 = 5_000_000;

/// The longest wait for the reachable members to apply a write.
pub(super) const APPLY_WAIT_US: u64 = 1_000_000;

/// The next thing that a statement which takes time needs from the runner.
pub(super) enum Poll {
    /// The statement has acted or entered its next phase, and must be polled again.
    Advanced,
    /// The simulation must run, at most until the statement's deadline.
    Pending,
    Done,
}

/// Returns the members that can receive entries from `from`, including itself: those that are running, not paused, not
/// removed, and connected to it.
pub(super) fn replicas(world: &World, from: NodeId) -> impl Iterator<Item = &Node> {
    let removed = world.removed_members();
    connected_nodes(world, from).filter(move |node| !removed.contains(&node.id()))
}

/// Returns whether a quorum of running voters is connected, so that an election can succeed.
pub(super) fn has_connected_quorum(world: &World) -> bool {
    active_nodes(world).any(|node| reaches_quorum(world, node))
}

/// Returns the leader that is connected to a quorum and serves clients, if there is one.
pub(super) fn quorum_leader(world: &World) -> Option<NodeId> {
    let mut leaders = active_nodes(world).filter(|node| {
        node.role() == Role::Leader && world.not_serving_reason(node.id()).is_none()
    });
    let leader = leaders.find(|leader| {
        // A leader steps down as soon as it hears of a higher term.
        let is_current =
            connected_nodes(world, leader.id()).all(|node| node.term() <= leader.term());
        is_current && reaches_quorum(world, leader)
    });
    leader.map(Node::id)
}

pub(super) fn reaches_quorum(world: &World, node: &Node) -> bool {
    let conf = world.conf_state();
    let reached: Vec<NodeId> = connected_nodes(world, node.id()).map(Node::id).collect();
    conf.voters.contains(&node.id()) && is_quorum(&conf, &reached)
}

/// Returns whether no member has work left, and only heartbeats are in flight.
pub(super) fn is_quiet(world: &World) -> bool {
    let is_heartbeat = |packet: &Packet| {
        matches!(packet, Packet::Raft(sent) if matches!(
            sent.message,
            Message::Heartbeat { round: None, .. } | Message::HeartbeatResponse { round: None, .. }
        ))
    };
    let mut flights = world.messages_in_flight();
    flights.all(|(_, flight)| flight.held.is_some() || is_heartbeat(&flight.payload))
        && !active_nodes(world).any(|node| has_pending_work(world, node.id()))
}

/// Returns whether a member has a disk write or a queued message that it will finish by itself.
pub(super) fn has_pending_work(world: &World, id: NodeId) -> bool {
    world.member(id).is_some_and(|member| {
        member.disk().next_sync().is_some() || member.server().is_some_and(|it| it.inbox_len() > 0)
    })
}
