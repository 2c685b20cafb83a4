//! What several parts ask of a world's members: their terms and logs, who votes, and who reaches whom.

use quorum_base::SharedSort;
use quorum_cluster::{Member, Server, TraceEvent, TraceEventKind, World};
use quorum_kv::LeaseId;
use quorum_raft::{Entry, Index, Node, NodeId, Role, Term};

/// The current term of a member, which decides its hue.
pub fn term_of(world: &World, id: NodeId) -> Term {
    world
        .member(id)
        .map(|member| match member.server() {
            Some(server) => server.node().term(),
            None => member.persistent_state().hard_state.term,
        })
        .unwrap_or_default()
}

/// The last index of a member's log, in memory or, if it is crashed, on disk.
pub(super) fn last_index(member: &Member) -> Index {
    match member.server() {
        Some(server) => server.node().last_index(),
        None => {
            let stored = member.persistent_state();
            let last = stored.entries.last().map(|entry| entry.index);
            last.unwrap_or(stored.snapshot.index)
        }
    }
}

/// The nodes of the members that run.
pub(super) fn running_nodes(world: &World) -> impl Iterator<Item = &Node> {
    world.members().filter_map(Member::server).map(Server::node)
}

/// The leader of the cluster that counts.
pub(super) fn main_leader(world: &World) -> Option<&Member> {
    world.leader_of(world.main_cluster()?)
}

/// The node of that leader.
pub(super) fn leader_node(world: &World) -> Option<&Node> {
    main_leader(world)
        .and_then(Member::server)
        .map(Server::node)
}

/// How many seconds a lease has left, by the leader's clock. Nobody else's counts.
pub(super) fn lease_seconds_left(world: &World, id: LeaseId) -> Option<u64> {
    let leader = main_leader(world)?;
    let ends = leader.time_of_tick(leader.server()?.lease_expiry_tick(id)?)?;
    Some(ends.since(world.now()).div_ceil(1_000_000))
}

/// The candidate of the highest term.
pub(super) fn latest_candidate(world: &World) -> Option<&Node> {
    running_nodes(world)
        .filter(|node| matches!(node.role(), Role::PreCandidate | Role::Candidate))
        .max_by_key(|node| (node.term(), node.role() == Role::Candidate))
}

/// The member whose election timer runs out next, after the ticks until then, and whether it is paused, so that it does
/// not run out after all. The others come first.
pub(super) fn next_election_timeout(world: &World) -> Option<(bool, u64, NodeId)> {
    let timers = world.members().filter_map(|member| {
        let timer = member.server()?.node().election_timer()?;
        let ticks = timer.timeout.saturating_sub(timer.elapsed);
        Some((member.settings().paused, ticks, member.id()))
    });
    timers.min()
}

/// Whether a member runs, and is not paused.
pub(super) fn is_active(member: &Member) -> bool {
    member.server().is_some() && !member.settings().paused
}

/// The last write of a member's disk, if it was not finished. `events` has the latest first.
pub(super) fn unsynced_write<'a>(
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

/// An entry of a member's log, in memory or, if it is crashed, on disk.
pub(super) fn log_entry(member: &Member, index: Index) -> Option<&Entry> {
    match member.server() {
        Some(server) => server.node().entry(index),
        None => member.persistent_state().entry(index),
    }
}

/// The last index that is durable on a member's disk.
pub(super) fn persisted_index(member: &Member) -> Index {
    let server = member.server();
    server.map_or_else(|| last_index(member), |s| s.node().persisted_index())
}

/// The voters, even those that do not run or have never been started.
pub(super) fn voters(world: &World) -> Vec<NodeId> {
    world.conf_state().voters
}

/// The members that reach each other both ways, directly or through others; the largest side
/// first.
pub(super) fn connected_groups(world: &World) -> Vec<Vec<NodeId>> {
    let mut left: Vec<NodeId> = world.visible_members().map(Member::id).collect();
    let mut groups = Vec::new();
    while !left.is_empty() {
        let mut group = vec![left.remove(0)];
        let mut seen = 0;
        while let Some(from) = group.get(seen).copied() {
            seen += 1;
            let near: Vec<NodeId> = left
                .iter()
                .copied()
                .filter(|to| world.connected(from, *to) && world.connected(*to, from))
                .collect();
            left.retain(|id| !near.contains(id));
            group.extend(near);
        }
        group.shared_sort();
        groups.push(group);
    }
    groups.shared_sort_by_key(|group| (usize::MAX - group.len(), group[0]));
    groups
}
