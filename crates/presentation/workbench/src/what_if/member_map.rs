//! Maps the members of the original run to those of a what-if run, where different settings may elect a different
//! leader. An action on the original leader, above all a crash, must target the what-if run's leader. Otherwise a
//! leader crash would be compared with a follower crash.

use quorum_cluster::{Action, Address, Fault, Links, World};
use quorum_raft::{Node, NodeId};
use quorum_view::members::leader_node;
use std::collections::{BTreeMap, BTreeSet};

/// A mapping from the members of the original run to their counterparts in a what-if run.
#[derive(Debug, Default)]
pub(crate) struct MemberMap {
    /// The counterpart of each original member. A member without an entry maps to itself.
    mapping: BTreeMap<NodeId, NodeId>,
    /// The members of the what-if run that must never be remapped. A member is pinned once an action changes its disk
    /// or settings, or schedules a fault for it. See [`has_lasting_effect`].
    pinned: BTreeSet<NodeId>,
}

impl MemberMap {
    fn get(&self, member: NodeId) -> NodeId {
        self.mapping.get(&member).copied().unwrap_or(member)
    }

    /// Maps `original`, the original run's leader, to the leader of the what-if run `world`. Swaps that leader with the
    /// current counterpart of `original`, but only if [`Self::is_remappable`] is true for both.
    pub(crate) fn align_leaders(&mut self, original: Option<NodeId>, world: &World) {
        let leader = leader_node(world).map(Node::id);
        let (Some(original), Some(leader)) = (original, leader) else {
            return;
        };
        let previous = self.get(original);
        if previous == leader
            || !self.is_remappable(previous, world)
            || !self.is_remappable(leader, world)
        {
            return;
        }
        let mut pairs = self.mapping.iter();
        let of_leader = pairs.find(|(_, mapped)| **mapped == leader);
        let of_leader = of_leader.map_or(leader, |(member, _)| *member);
        self.mapping.insert(original, leader);
        self.mapping.insert(of_leader, previous);
    }

    /// Returns whether a member can be remapped: it is running, is connected to all others, and is not in
    /// `self.pinned`. A faulty member must keep its mapping, so that a later repair, such as a restart, reaches the
    /// right member.
    fn is_remappable(&self, id: NodeId, world: &World) -> bool {
        let Some(member) = world.member(id) else {
            return true;
        };
        let reaches = |other: NodeId| world.connected(id, other) && world.connected(other, id);
        !self.pinned.contains(&id)
            && member.server().is_some()
            && !member.settings().paused
            && world.members().all(|other| reaches(other.id()))
    }

    /// Rewrites an action of the original run to target the corresponding members of the what-if run.
    pub(crate) fn remap_action(&mut self, action: &Action, world: &World) -> Action {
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

/// Returns whether the members that `action` targets must never be remapped afterwards. True for disk damage, changed
/// settings and timed actions. False for crashes, pauses and cut links, which prevent remapping only while they last.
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

/// Calls `change` on each member ID in `action`. Skips workloads, which choose their own members. Also skips actions
/// that run a command, set etcd flags or touch a data directory, since those are tied to a specific machine.
fn for_each_member(action: &mut Action, change: &mut dyn FnMut(&mut NodeId)) {
    match action {
        Action::Request { member, .. } | Action::SaveSnapshot { member, .. } => change(member),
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

/// Removes members that `world` lacks from a partition or link cut, so that it also applies to a smaller cluster.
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn snapshot_is_saved_from_the_counterpart() {
        let save = |member| Action::SaveSnapshot {
            member: NodeId(member),
            path: "backup.db".to_owned(),
        };
        let mut action = save(1);
        for_each_member(&mut action, &mut |member| *member = NodeId(2));
        assert_eq!(action, save(2));
    }
}
