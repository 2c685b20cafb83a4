//! Shared queries about a cluster's members: terms, logs, leader, voters and connectivity.

use quorum_base::SharedSort;
use quorum_cluster::{Member, Server, TraceEvent, TraceEventKind, World};
use quorum_kv::LeaseId;
use quorum_raft::{Entry, Index, Node, NodeId, Role, Term};

/// Returns a member's current term (its persisted term if it is crashed), or 0 for an unknown id.
pub fn term_of(world: &World, id: NodeId) -> Term {
    let term = |member: &Member| match member.server() {
        Some(server) => server.node().term(),
        None => member.persistent_state().hard_state.term,
    };
    world.member(id).map(term).unwrap_or_default()
}

/// Returns the last index of a member's Raft log, read from disk if the member is crashed.
pub(crate) fn last_index(member: &Member) -> Index {
    match member.server() {
        Some(server) => server.node().last_index(),
        None => {
            let stored = member.persistent_state();
            let last = stored.entries.last().map(|entry| entry.index);
            last.unwrap_or(stored.snapshot.index)
        }
    }
}

/// Returns the Raft nodes of all running members, including paused ones.
pub fn running_nodes(world: &World) -> impl Iterator<Item = &Node> {
    world.members().filter_map(Member::server).map(Server::node)
}

/// Returns a member's Raft node, or `None` if the member is down.
pub(crate) fn node_of(world: &World, id: NodeId) -> Option<&Node> {
    Some(world.member(id)?.server()?.node())
}

/// Returns the current leader. If several clusters coexist, as after a snapshot restore, uses the cluster with the most
/// running members.
pub(crate) fn main_cluster_leader(world: &World) -> Option<&Member> {
    world.leader_of(world.main_cluster()?)
}

/// Returns the Raft node of `main_cluster_leader`.
pub fn leader_node(world: &World) -> Option<&Node> {
    Some(main_cluster_leader(world)?.server()?.node())
}

/// Returns whether `member` acts as leader although a later term of its cluster has one.
pub(crate) fn is_stale_leader(world: &World, member: &Member) -> bool {
    let Some(node) = member.server().map(Server::node) else {
        return false;
    };
    // Compare terms rather than ids: with a Raft rule disabled, one term can have two leaders.
    let newest = world
        .leader_of(member.data_dir_owner().cluster)
        .and_then(Member::server);
    node.role() == Role::Leader && newest.is_none_or(|it| it.node().term() > node.term())
}

/// Returns a lease's remaining TTL in seconds, rounded up. Only the leader's clock determines when a lease expires.
pub(crate) fn lease_seconds_left(world: &World, id: LeaseId) -> Option<u64> {
    let leader = main_cluster_leader(world)?;
    let ends = leader.time_of_tick(leader.server()?.lease_expiry_tick(id)?)?;
    Some(ends.since(world.now()).div_ceil(1_000_000))
}

/// Returns the candidate or pre-candidate with the highest term.
pub(crate) fn highest_term_candidate(world: &World) -> Option<&Node> {
    running_nodes(world)
        .filter(|node| matches!(node.role(), Role::PreCandidate | Role::Candidate))
        .max_by_key(|node| (node.term(), node.role() == Role::Candidate))
}

/// Returns the member whose election timer expires next, and the ticks that are left on its own clock.
pub(crate) fn next_to_time_out(world: &World) -> Option<(NodeId, u64)> {
    let running = world.members().filter(|it| is_running_unpaused(it));
    let timers = running.filter_map(|member| {
        let server = member
            .server()
            .filter(|it| it.node().role() != Role::Leader)?;
        let ticks = server.node().ticks_until_timer()?;
        let at = member.time_of_tick(server.tick_count() + ticks)?;
        Some((at, member.id(), ticks))
    });
    timers.min().map(|(_, id, ticks)| (id, ticks))
}

pub fn is_running_unpaused(member: &Member) -> bool {
    member.server().is_some() && !member.settings().paused
}

/// Returns the trace event of a member's last disk write, or `None` if the member has synced or crashed since. `events`
/// must be ordered newest first.
pub(crate) fn unsynced_write_event<'a>(
    mut events: impl Iterator<Item = &'a TraceEvent>,
    id: NodeId,
) -> Option<&'a TraceEvent> {
    let last = events.find(|event| match event.fact {
        TraceEventKind::Wrote { member, .. } | TraceEventKind::Synced { member, .. } => {
            member == id
        }
        TraceEventKind::Crashed { member, .. } => member == id,
        _ => false,
    });
    last.filter(|event| matches!(event.fact, TraceEventKind::Wrote { .. }))
}

/// Returns an entry of a member's Raft log, read from disk if the member is crashed.
pub(crate) fn log_entry(member: &Member, index: Index) -> Option<&Entry> {
    match member.server() {
        Some(server) => server.node().entry(index),
        None => member.persistent_state().entry(index),
    }
}

/// Returns the last log index that is durable on a member's disk.
pub(crate) fn persisted_index(member: &Member) -> Index {
    let server = member.server();
    server.map_or_else(|| last_index(member), |s| s.node().persisted_index())
}

/// Returns all voting members, including those that are down or were never started.
pub fn voters(world: &World) -> Vec<NodeId> {
    world.conf_state().voters
}

/// Returns the connected components of the network, largest first. Only links that work in both directions count.
pub fn connected_groups(world: &World) -> Vec<Vec<NodeId>> {
    let mut left: Vec<NodeId> = world.visible_members().map(Member::id).collect();
    let mut groups = Vec::new();
    while !left.is_empty() {
        let mut group = vec![left.remove(0)];
        let mut seen = 0;
        while let Some(from) = group.get(seen).copied() {
            seen += 1;
            let is_linked = |to: &NodeId| world.connected(from, *to) && world.connected(*to, from);
            let near: Vec<NodeId> = left.iter().copied().filter(is_linked).collect();
            left.retain(|id| !near.contains(id));
            group.extend(near);
        }
        group.shared_sort();
        groups.push(group);
    }
    groups.shared_sort_by_key(|group| (usize::MAX - group.len(), group[0]));
    groups
}
