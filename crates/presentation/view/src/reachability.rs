//! Checks whether a member can currently reach a quorum over the network.

use crate::members::is_running_unpaused;
use quorum_cluster::World;
use quorum_raft::quorum::majority;
use quorum_raft::{ConfState, Node, NodeId, Role};

/// Returns the sets of voters that each need a majority: two in a joint configuration, otherwise one.
pub(crate) fn voter_sets(conf: &ConfState) -> impl Iterator<Item = &Vec<NodeId>> {
    let sets = [&conf.voters, &conf.voters_outgoing].into_iter();
    sets.filter(|voters| !voters.is_empty())
}

pub(crate) fn is_quorum(conf: &ConfState, members: &[NodeId]) -> bool {
    let has_majority = |voters: &Vec<NodeId>| {
        let present = voters.iter().filter(|id| members.contains(id));
        present.count() >= majority(voters.len())
    };
    !conf.voters.is_empty() && voter_sets(conf).all(has_majority)
}

/// Returns the running members that exchange messages with `node`, including itself. For a leader, members in a later
/// term are left out, since they reject its messages.
pub(crate) fn reachable_members(world: &World, node: &Node) -> Vec<NodeId> {
    let from = node.id();
    let running = world.members().filter(|member| is_running_unpaused(member));
    let running = running.filter_map(|member| Some(member.server()?.node()));
    running
        .filter(|other| node.role() != Role::Leader || other.term() <= node.term())
        .map(Node::id)
        .filter(|id| *id == from || world.connected(from, *id) && world.connected(*id, from))
        .collect()
}

pub(crate) fn reaches_quorum(world: &World, node: &Node) -> bool {
    is_quorum(node.conf(), &reachable_members(world, node))
}
