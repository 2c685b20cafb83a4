//! The playground's two fault-injection buttons: *Crash the leader* and *Partition the network*.

use crate::facts::entries::{markers_newest_first, was_leader_at_crash};
use crate::facts::reachability::is_quorum;
use crate::model::members::{connected_groups, leader_node};
use crate::requests::client_cards::{CLIENT_IDS, ClientSettings, is_running};
use quorum_cluster::{Action, Member, World};
use quorum_raft::NodeId;
use quorum_timeline::{MarkerKind, Session};
use std::cmp::Reverse;

/// The action that the playground's crash/restart button currently offers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CrashButton {
    /// Crashes the leader of the highest term.
    Crash(NodeId),
    Restart(NodeId),
    /// No action: all members are running, but none is the leader.
    NoLeader,
}

/// Chooses the action of the playground's crash/restart button, in this order of preference:
///
/// 1. Restart a member that crashed while it was the leader.
/// 2. Restart any crashed member, if there is no leader or no quorum.
/// 3. Crash the current leader.
pub fn crash_button(session: &Session) -> CrashButton {
    let world = session.world();
    let mut down = markers_newest_first(session).filter_map(|marker| match marker.what {
        MarkerKind::Crashed(id) if !is_running(world, id) => Some(id),
        _ => None,
    });
    let running = world.members().map(Member::id);
    let running: Vec<NodeId> = running.filter(|id| is_running(world, *id)).collect();
    let leader = leader_node(world).filter(|_| is_quorum(&world.conf_state(), &running));
    let restart = down.find(|id| leader.is_none() || was_leader_at_crash(session, *id));
    match (restart, leader) {
        (Some(id), _) => CrashButton::Restart(id),
        (None, Some(leader)) => CrashButton::Crash(leader.id()),
        (None, None) => CrashButton::NoLeader,
    }
}

pub fn crashed_members(world: &World) -> Vec<NodeId> {
    let ids = world.members().map(Member::id);
    ids.filter(|id| !is_running(world, *id)).collect()
}

pub(crate) fn is_partitioned(world: &World) -> bool {
    connected_groups(world).len() > 1
}

/// Returns an action that partitions the network in two, with the leader on a side of `n / 2` members (rounded down).
/// If the playground's two clients would end up on the same side, reconnects one of them to the other side. Returns
/// `None` for a single-member cluster.
pub fn partition_action(world: &World, clients: &mut ClientSettings) -> Option<Action> {
    let ids: Vec<NodeId> = world.visible_members().map(Member::id).collect();
    let size = Some(ids.len() / 2).filter(|size| *size > 0)?;
    let leader = leader_node(world).map(|leader| leader.id());
    // Each side consists of neighbours on the ring, so that a single line can separate the sides.
    let splits = (0..ids.len()).map(|start| {
        let mut ring = ids.clone();
        ring.rotate_left(start);
        let rest = ring.split_off(size);
        [ring, rest]
    });
    let running = |side: &[NodeId]| side.iter().filter(|id| is_running(world, **id)).count();
    let [a, b] = CLIENT_IDS.map(|client| clients.endpoint(client));
    let [minority, rest] = splits
        .filter(|[minority, _]| leader.is_none_or(|leader| minority.contains(&leader)))
        .min_by_key(|[minority, rest]| {
            let is_same_side = minority.contains(&a) == minority.contains(&b);
            // The top member stays with the majority if possible, which keeps the line away from the clients' cards.
            let has_top = minority.contains(&ids[0]);
            let is_all_down = running(minority) == 0;
            (is_all_down, is_same_side, Reverse(running(rest)), has_top)
        })?;
    if minority.contains(&a) == minority.contains(&b) {
        let empty_side = if minority.contains(&a) {
            &rest
        } else {
            &minority
        };
        let members = empty_side.iter();
        let target = members.min_by_key(|id| (!is_running(world, **id), **id));
        // Ids grow clockwise, so the second half of the ring is on the left, with client A.
        let is_left = |id: NodeId| 2 * (id.0 - 1) > ids.len() as u64;
        if let Some(&target) = target {
            clients.set_endpoint(CLIENT_IDS[usize::from(!is_left(target))], target);
        }
    }
    Some(Action::Partition {
        groups: vec![rest, minority],
    })
}
