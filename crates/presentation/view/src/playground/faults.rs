//! The two fault buttons: *Crash the leader* and *Partition the network*.

use super::clients::{CLIENTS, ClientSettings, is_running};
use crate::members::{connected_groups, leader_node};
use crate::reachability::is_quorum;
use crate::replication::entries::past_markers;
use quorum_cluster::{Action, Member, World};
use quorum_raft::NodeId;
use quorum_timeline::{MarkerKind, MemberStatus, Session};
use std::cmp::Reverse;

/// The offer of the crash button.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum CrashButton {
    /// Crashes the leader of the highest term.
    Crash(NodeId),
    Restart(NodeId),
    /// All members are running, and none is the leader.
    NoLeader,
}

/// Offers to restart a crashed leader, or any crashed member if there is no leader or no quorum. Otherwise offers to crash
/// the leader.
pub fn crash_button(session: &Session) -> CrashButton {
    let world = session.world();
    let mut down = past_markers(session).filter_map(|mark| match mark.what {
        MarkerKind::Crashed(id) if !is_running(world, id) => Some(id),
        _ => None,
    });
    let running = world.members().map(Member::id);
    let running: Vec<NodeId> = running.filter(|id| is_running(world, *id)).collect();
    let leader = leader_node(world).filter(|_| is_quorum(&world.conf_state(), &running));
    let restart = down.find(|id| leader.is_none() || crashed_as_leader(session, *id));
    match (restart, leader) {
        (Some(id), _) => CrashButton::Restart(id),
        (None, Some(leader)) => CrashButton::Crash(leader.id()),
        (None, None) => CrashButton::NoLeader,
    }
}

/// Returns whether a member is down, and was a leader when it crashed.
pub(super) fn crashed_as_leader(session: &Session, member: NodeId) -> bool {
    let mut lanes = session.summary().member_timelines().iter();
    lanes
        .find(|lane| lane.member == member)
        .is_some_and(|lane| {
            let past = lane.stretches.iter().rev();
            let past = past.skip_while(|stretch| stretch.from.step > session.steps());
            let latest = past.take(2).map(|stretch| stretch.standing);
            latest.eq([MemberStatus::Crashed, MemberStatus::Leader])
        })
}

pub fn is_partitioned(world: &World) -> bool {
    connected_groups(world).len() > 1
}

/// Returns the partition that puts the leader into the largest possible minority, or into one half, with a client on each
/// side. A client moves if the partition would not separate the two. `None` for a single member.
pub fn partition_action(world: &World, clients: &mut ClientSettings) -> Option<Action> {
    let ids: Vec<NodeId> = world.visible_members().map(Member::id).collect();
    let size = Some(ids.len() / 2).filter(|size| *size > 0)?;
    let leader = leader_node(world).map(|leader| leader.id());
    // Neighbours on the ring, so that one line separates the sides.
    let splits = (0..ids.len()).map(|start| {
        let mut ring = ids.clone();
        ring.rotate_left(start);
        let rest = ring.split_off(size);
        [ring, rest]
    });
    let running = |side: &[NodeId]| side.iter().filter(|id| is_running(world, **id)).count();
    let [a, b] = CLIENTS.map(|client| clients.endpoint(client));
    let [minority, rest] = splits
        .filter(|[minority, _]| leader.is_none_or(|leader| minority.contains(&leader)))
        .min_by_key(|[minority, rest]| {
            let together = minority.contains(&a) == minority.contains(&b);
            // The top member stays with the majority if possible, which keeps the line away from the clients' cards.
            let has_top = minority.contains(&ids[0]);
            (
                running(minority) == 0,
                together,
                Reverse(running(rest)),
                has_top,
            )
        })?;
    if minority.contains(&a) == minority.contains(&b) {
        let empty_side = if minority.contains(&a) {
            &rest
        } else {
            &minority
        };
        let target = empty_side
            .iter()
            .min_by_key(|id| (!is_running(world, **id), **id));
        // Ids grow clockwise, so the second half of the ring is on the left, with client A.
        let is_left = |id: NodeId| 2 * (id.0 - 1) > ids.len() as u64;
        if let Some(&target) = target {
            clients.connect(CLIENTS[usize::from(!is_left(target))], target);
        }
    }
    Some(Action::Partition {
        groups: vec![rest, minority],
    })
}
