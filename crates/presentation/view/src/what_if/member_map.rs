//! Decides which members take each other's places. Under other settings another member may be elected. What was done to
//! the leader of the original run, above all a crash, has to be done to the leader of the other run. Otherwise the
//! crash of a leader would be compared with that of a follower.

use crate::members::leading;
use quorum_cluster::{Action, Address, Fault, Links, World};
use quorum_raft::{Node, NodeId};
use std::collections::{BTreeMap, BTreeSet};

/// Which member of the other run stands for which member of the original run.
#[derive(Debug, Default)]
pub struct MemberMap {
    /// Only the members that do not stand for themselves.
    parts: BTreeMap<NodeId, NodeId>,
    /// Members of the other run to which something lasting was done. They keep their places.
    marked: BTreeSet<NodeId>,
}

impl MemberMap {
    fn of(&self, member: NodeId) -> NodeId {
        self.parts.get(&member).copied().unwrap_or(member)
    }

    /// Makes the leader of this world stand for the leader of the original run (`led`), if both are free to change
    /// places.
    pub fn give_lead(&mut self, led: Option<NodeId>, world: &World) {
        let leads = leading(world).map(Node::id);
        let (Some(led), Some(leads)) = (led, leads) else {
            return;
        };
        let stood = self.of(led);
        if stood == leads || !self.is_free(stood, world) || !self.is_free(leads, world) {
            return;
        }
        let mut parts = self.parts.iter();
        let of_leader = parts.find(|(_, there)| **there == leads);
        let of_leader = of_leader.map_or(leads, |(member, _)| *member);
        self.parts.insert(led, leads);
        self.parts.insert(of_leader, stood);
    }

    /// Whether the member runs and reaches all others. Otherwise an action that undoes this will follow, and has to
    /// meet the same member.
    fn is_free(&self, id: NodeId, world: &World) -> bool {
        let Some(member) = world.member(id) else {
            return true;
        };
        let reaches = |other: NodeId| world.connected(id, other) && world.connected(other, id);
        !self.marked.contains(&id)
            && member.server().is_some()
            && !member.settings().paused
            && world.members().all(|other| reaches(other.id()))
    }

    /// The action, done to the members that stand for the original ones.
    pub fn translate(&mut self, action: &Action, world: &World) -> Action {
        let mut action = action.clone();
        let lasts = lasts(&action);
        each_member(&mut action, &mut |member| {
            *member = self.of(*member);
            if lasts {
                self.marked.insert(*member);
            }
        });
        leave_out_missing(&mut action, world);
        action
    }
}

/// Whether an action has a lasting effect that does not show in whether the member runs and whom it reaches.
fn lasts(action: &Action) -> bool {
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
fn each_member(action: &mut Action, change: &mut dyn FnMut(&mut NodeId)) {
    match action {
        Action::Request { member, .. } => change(member),
        Action::Partition { groups } => groups.iter_mut().flatten().for_each(change),
        Action::During { action, .. } | Action::At { action, .. } => each_member(action, change),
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
fn leave_out_missing(action: &mut Action, world: &World) {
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
            let there = |end: &Address| match end {
                Address::Member(member) => exists(member),
                _ => true,
            };
            list.retain(|(from, to)| there(from) && there(to));
        }
        Action::During { action, .. } | Action::At { action, .. } => {
            leave_out_missing(action, world);
        }
        _ => {}
    }
}
