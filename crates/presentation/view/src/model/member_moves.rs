//! Moves a member between the sides of a partition.

use crate::model::members::connected_groups;
use quorum_cluster::{Action, World};
use quorum_raft::NodeId;

/// Returns the action that moves `member` to the side of `peer`, or to a side of its own if there is no `peer`. Returns
/// `None` if it is there already.
pub fn move_member_action(world: &World, member: NodeId, peer: Option<NodeId>) -> Option<Action> {
    let mut groups = connected_groups(world);
    let side_of = |id: NodeId| groups.iter().position(|it| it.contains(&id));
    let (from, to) = (side_of(member)?, peer.and_then(side_of));
    match to {
        Some(to) if to != from => groups[to].push(member),
        None if groups[from].len() > 1 => groups.push(vec![member]),
        _ => return None,
    }
    groups[from].retain(|id| *id != member);
    groups.retain(|it| !it.is_empty());
    Some(if groups.len() > 1 {
        Action::Partition { groups }
    } else {
        Action::Heal
    })
}
