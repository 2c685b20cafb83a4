//! Regions and zones, which can fail as a whole.

use super::{Location, Region, Zone, member_locations};
use crate::members::connected_groups;
use crate::stage::cut::has_partial_cuts;
use crate::stage::machine::faulty_links;
use quorum_base::SharedSort;
use quorum_cluster::{Action, Address, Links, World};
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// A region, or a zone of one, that has members.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FailureDomain {
    pub region: Region,
    /// The zone, if it is one.
    pub zone: Option<Zone>,
    pub members: Vec<NodeId>,
    /// No message gets in or out.
    pub is_cut: bool,
    /// How many voters are elsewhere.
    pub left: usize,
    /// How many voters there are.
    pub voters: usize,
}

/// The regions that have members, each followed by its zones. An area that has all members is left out: there is nobody
/// to cut it off from.
pub fn failure_domains(world: &World) -> Vec<FailureDomain> {
    let located = member_locations(world);
    let voters = crate::members::voters(world);
    let all: Vec<NodeId> = world.visible_members().map(|member| member.id()).collect();
    let domain = |region, zone, is_in: &dyn Fn(&Location) -> bool| {
        let inside = located.iter().filter(|(_, location)| is_in(location));
        let inside: Vec<NodeId> = inside.map(|(id, _)| *id).collect();
        let outside = all.iter().filter(|id| !inside.contains(id));
        let mut pairs = outside.flat_map(|a| inside.iter().map(move |b| (*a, *b)));
        let is_cut = pairs.all(|(a, b)| !world.connected(a, b) && !world.connected(b, a));
        let left = voters.iter().filter(|id| !inside.contains(id)).count();
        FailureDomain {
            region,
            zone,
            is_cut,
            left,
            voters: voters.len(),
            members: inside,
        }
    };
    let mut domains = Vec::new();
    for region in Region::ALL {
        domains.push(domain(region, None, &|location| location.region == region));
        let zones = Zone::ALL.map(|zone| {
            let target = Location { region, zone };
            domain(region, Some(zone), &|location| *location == target)
        });
        // A region with a single zone fails with it.
        if zones.iter().filter(|zone| !zone.members.is_empty()).count() > 1 {
            domains.extend(zones);
        }
    }
    domains.retain(|domain| !domain.members.is_empty() && domain.members.len() < all.len());
    domains
}

impl FailureDomain {
    /// Whether the others are a quorum without it.
    pub fn has_quorum_outside(&self) -> bool {
        2 * self.left > self.voters
    }

    /// The action that cuts the area off from all other members. What is cut already stays cut.
    pub fn isolate_action(&self, session: &Session) -> Action {
        let Some(mut groups) = split_off_groups(session) else {
            return Action::CutLinks {
                links: self.boundary_links(session.world()),
            };
        };
        self.remove_members_from(&mut groups);
        groups.push(self.members.clone());
        Action::Partition { groups }
    }

    /// The action that connects the area again. Other areas that were cut off stay so, unless it is cut off from just
    /// these.
    pub fn reconnect_action(&self, session: &Session) -> Action {
        let Some(mut groups) = split_off_groups(session) else {
            return Action::MendLinks {
                links: self.boundary_links(session.world()),
            };
        };
        let before = groups.clone();
        self.remove_members_from(&mut groups);
        if groups.is_empty() || groups == before {
            Action::Heal
        } else {
            Action::Partition { groups }
        }
    }

    /// Takes its members out of these groups.
    fn remove_members_from(&self, groups: &mut Vec<Vec<NodeId>>) {
        for group in &mut *groups {
            group.retain(|id| !self.members.contains(id));
        }
        groups.retain(|group| !group.is_empty());
    }

    /// All links between the members of the area and the others.
    fn boundary_links(&self, world: &World) -> Links {
        let outside = world.members().map(|member| member.id());
        let outside = outside.filter(|id| !self.members.contains(id));
        let pairs = outside.flat_map(|a| self.members.iter().map(move |b| (a, *b)));
        let links = pairs.flat_map(|(a, b)| {
            let (a, b) = (Address::Member(a), Address::Member(b));
            [(a, b), (b, a)]
        });
        Links::List(links.collect())
    }
}

/// The groups that the last partition has split off; all other members are together. `None` if single links are cut,
/// too: another partition would mend them.
fn split_off_groups(session: &Session) -> Option<Vec<Vec<NodeId>>> {
    let world = session.world();
    if has_partial_cuts(&connected_groups(world), &faulty_links(world)) {
        return None;
    }
    for action in session.past_actions() {
        match action.action {
            Action::Partition { mut groups } => {
                // If every member is named, the largest group is the one from which the others were split off.
                let named: usize = groups.iter().map(Vec::len).sum();
                if named >= world.visible_members().count() {
                    groups.shared_sort_by_key(Vec::len);
                    groups.pop();
                }
                return Some(groups);
            }
            Action::Heal | Action::ResetNetwork => break,
            Action::CutLinks { .. } | Action::MendLinks { .. } => return None,
            _ => {}
        }
    }
    Some(Vec::new())
}
