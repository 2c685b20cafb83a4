//! Decides which members take each other's places. Under other settings another member may be elected. What was done to
//! the leader of the original run, above all a crash, has to be done to the leader of the other run. Otherwise the
//! crash of a leader would be compared with that of a follower.

use crate::members::leader_node;
use quorum_cluster::{Action, Address, Fault, Links, World};
use quorum_raft::{Node, NodeId};
use std::collections::{BTreeMap, BTreeSet};

/// Which member of the other run stands for which member of the original run.
#[derive(Debug, Default)]
pub struct MemberMap {
    /// Only the members that do not stand for themselves.
    mapping: BTreeMap<NodeId, NodeId>,
    /// Members of the other run to which something lasting was done. They keep their places.
    pinned: BTreeSet<NodeId>,
}

impl MemberMap {
    fn get(&self, member: NodeId) -> NodeId {
        self.mapping.get(&member).copied().unwrap_or(member)
    }

    /// Makes the leader of this world stand for the leader of the original run (`original`), if both are free to change
    /// places.
    pub fn align_leaders(&mut self, original: Option<NodeId>, world: &World) {
        let leader = leader_node(world).map(Node::id);
        let (Some(original), Some(leader)) = (original, leader) else {
            return;
        };
        let previous = self.get(original);
        if previous == leader || !self.can_swap(previous, world) || !self.can_swap(leader, world) {
            return;
        }
        let mut pairs = self.mapping.iter();
        let of_leader = pairs.find(|(_, mapped)| **mapped == leader);
        let of_leader = of_leader.map_or(leader, |(member, _)| *member);
        self.mapping.insert(original, leader);
        self.mapping.insert(of_leader, previous);
    }

    /// Whether the member runs and reaches all others. Otherwise an action that undoes this will follow, and has to
    /// meet the same member.
    fn can_swap(&self, id: NodeId, world: &World) -> bool {
        let Some(member) = world.member(id) else {
            return true;
        };
        let reaches = |other: NodeId| world.connected(id, other) && world.connected(other, id);
        !self.pinned.contains(&id)
            && member.server().is_some()
            && !member.settings().paused
            && world.members().all(|other| reaches(other.id()))
    }

    /// The action, done to the members that stand for the original ones.
    pub fn translate(&mut self, action: &Action, world: &World) -> Action {
        let mut action = action.clone();
        let is_lasting = has_lasting_effect(&action);
        for_each_member(&mut action, &mut |member| {
            *member = self.get(*member);
            if is_lasting {
                self.pinned.insert(*member);
            }
        });
        remove_missing_members(&mut action, world);
        action
    }
}

/// Whether an action has a lasting effect that does not show in whether the member runs and whom it reaches.
fn has_lasting_effect(action: &Action) -> bool {
    match action {
        Action::Crash { .. }
        | Action::TearWrite { .. }
        | Action::Pause { .. }
        | Action::Partition { .. }
        | Action::CutLinks { .. } => false,
        Action::DamageDisk { .. }
        | Action::WipeDisk { .. }
        | Action::During { .. }
        | Action::At { .. } => true,
        setting => setting.can_end(),
    }
}

/// Calls `change` for each member that an action names. Workloads choose their members themselves. Commands, flags and
/// data directories have addresses of machines, not members.
fn for_each_member(action: &mut Action, change: &mut dyn FnMut(&mut NodeId)) {
    match action {
        Action::Request { member, .. } => change(member),
        Action::Partition { groups } => groups.iter_mut().flatten().for_each(change),
        Action::During { action, .. } | Action::At { action, .. } => {
            for_each_member(action, change)
        }
        _ => {
            let Some(mut fault) = action.fault() else {
                return;
            };
            match &mut fault {
                Fault::Member(member, _)
                | Fault::Links(Links::Of(member) | Links::From(member) | Links::To(member), _) => {
                    change(member);
                }
                Fault::Links(Links::List(list), _) => {
                    for end in list.iter_mut().flat_map(|(from, to)| [from, to]) {
                        if let Address::Member(member) = end {
                            change(member);
                        }
                    }
                }
                Fault::Links(Links::BetweenMembers, _) | Fault::Message(..) => {}
            }
            *action = fault.action();
        }
    }
}

/// Removes the members that this world does not have: a cut between five members is possible between three of them.
fn remove_missing_members(action: &mut Action, world: &World) {
    let exists = |member: &NodeId| world.member(*member).is_some();
    match action {
        Action::Partition { groups } => {
            groups.iter_mut().for_each(|group| group.retain(exists));
            groups.retain(|group| !group.is_empty());
        }
        Action::CutLinks {
            links: Links::List(list),
        }
        | Action::MendLinks {
            links: Links::List(list),
        } => {
            let is_present = |end: &Address| match end {
                Address::Member(member) => exists(member),
                _ => true,
            };
            list.retain(|(from, to)| is_present(from) && is_present(to));
        }
        Action::During { action, .. } | Action::At { action, .. } => {
            remove_missing_members(action, world);
        }
        _ => {}
    }
}
