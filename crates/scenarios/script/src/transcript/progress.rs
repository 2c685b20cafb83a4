//! Tells whether a cluster is still reacting to earlier actions.

use crate::waits::{has_connected_quorum, is_quiet, quorum_leader, replicas};
use quorum_cluster::reachability::active_nodes;
use quorum_cluster::{Address, Operation, World};
use quorum_raft::{Index, NodeId, Role};

/// The state of a running member that a reader would see change. It omits terms and candidacies, because members
/// without a quorum campaign forever.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct MemberProgress {
    pub(super) id: NodeId,
    pub(super) leader: Option<NodeId>,
    last: Index,
    applied: Index,
}

pub(super) fn member_progress(world: &World) -> impl Iterator<Item = MemberProgress> {
    active_nodes(world).map(|node| MemberProgress {
        id: node.id(),
        leader: node.leader(),
        last: node.last_index(),
        applied: node.applied_index(),
    })
}

/// Returns whether an action at this moment interrupts an election, a request or a timed fault.
pub(super) fn is_busy(world: &World) -> bool {
    // Until the first timeout of a new cluster, no moment differs from another.
    let is_unstarted =
        active_nodes(world).all(|it| it.role() == Role::Follower && it.leader().is_none());
    is_election_due(world) && !is_unstarted
        || has_timed_actions(world)
        || world.pending_operations().any(|it| !is_stuck(world, it))
}

/// Returns whether a connected quorum lacks a leader.
pub(super) fn is_election_due(world: &World) -> bool {
    quorum_leader(world).is_none() && has_connected_quorum(world)
}

/// Returns whether an action is scheduled, or a temporary fault has yet to end.
pub(super) fn has_timed_actions(world: &World) -> bool {
    world.scheduled_actions().next().is_some() || world.active_faults().next().is_some()
}

/// Returns whether a pending request can only time out, unless another action helps it.
fn is_stuck(world: &World, request: &Operation) -> bool {
    let client = Address::Client(request.client);
    let mut flights = world.messages_in_flight();
    if flights.any(|(_, it)| it.held.is_none() && (it.from == client || it.to == client)) {
        return false;
    }
    let reaches = |leader| replicas(world, leader).any(|it| it.id() == request.member);
    // Members without a quorum are rarely quiet, but their messages don't advance a request that has had time to spread.
    let has_spread = world.now().since(request.called) >= world.options().read_retry_us();
    is_quiet(world) || has_spread && !quorum_leader(world).is_some_and(reaches)
}
