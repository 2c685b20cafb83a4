//! Regions and zones, which can fail as a whole.

use super::{Place, Region, Zone, members};
use crate::members::groups;
use crate::stage::cut::has_single_links;
use crate::stage::machine::links;
use quorum_base::SharedSort;
use quorum_cluster::{Action, Address, Links, World};
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// A region, or a zone of one, that has members.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Area {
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
pub fn areas(world: &World) -> Vec<Area> {
    let placed = members(world);
    let voters = crate::members::voters(world);
    let all: Vec<NodeId> = world.visible_members().map(|member| member.id()).collect();
    let area = |region, zone, is_in: &dyn Fn(&Place) -> bool| {
        let inside = placed.iter().filter(|(_, place)| is_in(place));
        let inside: Vec<NodeId> = inside.map(|(id, _)| *id).collect();
        let outside = all.iter().filter(|id| !inside.contains(id));
        let mut pairs = outside.flat_map(|a| inside.iter().map(move |b| (*a, *b)));
        let is_cut = pairs.all(|(a, b)| !world.connected(a, b) && !world.connected(b, a));
        let left = voters.iter().filter(|id| !inside.contains(id)).count();
        Area {
            region,
            zone,
            is_cut,
            left,
            voters: voters.len(),
            members: inside,
        }
    };
    let mut found = Vec::new();
    for region in Region::ALL {
        found.push(area(region, None, &|place| place.region == region));
        let zones = Zone::ALL.map(|zone| {
            let here = Place { region, zone };
            area(region, Some(zone), &|place| *place == here)
        });
        // A region with a single zone fails with it.
        if zones.iter().filter(|zone| !zone.members.is_empty()).count() > 1 {
            found.extend(zones);
        }
    }
    found.retain(|area| !area.members.is_empty() && area.members.len() < all.len());
    found
}

impl Area {
    /// Whether the others are a quorum without it.
    pub fn others_go_on(&self) -> bool {
        2 * self.left > self.voters
    }

    /// The action that cuts the area off from all other members. What is cut already stays cut.
    pub fn cut_off(&self, session: &Session) -> Action {
        let Some(mut groups) = named_groups(session) else {
            return Action::CutLinks {
                links: self.border(session.world()),
            };
        };
        self.leave(&mut groups);
        groups.push(self.members.clone());
        Action::Partition { groups }
    }

    /// The action that connects the area again. Other areas that were cut off stay so, unless it is cut off from just
    /// these.
    pub fn mend(&self, session: &Session) -> Action {
        let Some(mut groups) = named_groups(session) else {
            return Action::MendLinks {
                links: self.border(session.world()),
            };
        };
        let before = groups.clone();
        self.leave(&mut groups);
        match groups.is_empty() || groups == before {
            true => Action::Heal,
            false => Action::Partition { groups },
        }
    }

    /// Takes its members out of these groups.
    fn leave(&self, groups: &mut Vec<Vec<NodeId>>) {
        for group in &mut *groups {
            group.retain(|id| !self.members.contains(id));
        }
        groups.retain(|group| !group.is_empty());
    }

    /// All links between the members of the area and the others.
    fn border(&self, world: &World) -> Links {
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
fn named_groups(session: &Session) -> Option<Vec<Vec<NodeId>>> {
    let world = session.world();
    if has_single_links(&groups(world), &links(world)) {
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
