//! Failure domains (regions and zones), and the actions that isolate and reconnect them.

use super::{Location, Region, Zone, member_locations};
use quorum_base::SharedSort;
use quorum_cluster::{Action, Address, Links, World};
use quorum_raft::NodeId;
use quorum_timeline::Session;
use quorum_view::members::connected_groups;
use quorum_view::stage::fault_views::faulty_links;
use quorum_view::stage::partition_lines::has_partial_cuts;

/// A region or availability zone that contains members and can fail as a unit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FailureDomain {
    pub region: Region,
    /// The zone, or `None` if the domain is the entire region.
    pub zone: Option<Zone>,
    pub members: Vec<NodeId>,
    /// Whether all links between the domain's members and the other members are cut, in both directions.
    #[doc(alias = "is_isolated")]
    pub is_cut: bool,
    /// The number of voters outside the domain.
    #[doc(alias = "voters_outside")]
    pub left: usize,
    /// The number of voters in the entire cluster.
    pub voters: usize,
}

/// Returns the regions that have members, each followed by its zones. Omits a domain that contains every member,
/// because there is nothing to isolate it from.
pub fn failure_domains(world: &World) -> Vec<FailureDomain> {
    let located = member_locations(world);
    let voters = quorum_view::members::voters(world);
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
        // If only one zone has members, that zone is the same failure domain as its region.
        if zones.iter().filter(|zone| !zone.members.is_empty()).count() > 1 {
            domains.extend(zones);
        }
    }
    domains.retain(|domain| !domain.members.is_empty() && domain.members.len() < all.len());
    domains
}

impl FailureDomain {
    /// Returns whether the voters outside this domain form a quorum.
    pub fn has_quorum_outside(&self) -> bool {
        2 * self.left > self.voters
    }

    /// Returns the action that isolates this domain from all other members. Links that are already cut stay cut.
    pub fn isolate_action(&self, session: &Session) -> Action {
        let Some(mut groups) = current_partition(session) else {
            let links = self.boundary_links(session.world());
            return Action::CutLinks { links };
        };
        self.remove_from_groups(&mut groups);
        groups.push(self.members.clone());
        Action::Partition { groups }
    }

    /// Returns the action that reconnects this domain, leaving other isolated domains isolated. If the partition was
    /// made by isolating other members from this domain, the action heals the entire partition.
    pub fn reconnect_action(&self, session: &Session) -> Action {
        let Some(mut groups) = current_partition(session) else {
            let links = self.boundary_links(session.world());
            return Action::MendLinks { links };
        };
        let before = groups.clone();
        self.remove_from_groups(&mut groups);
        if groups.is_empty() || groups == before {
            Action::Heal
        } else {
            Action::Partition { groups }
        }
    }

    /// Removes this domain's members from `groups`, and drops the groups that become empty.
    fn remove_from_groups(&self, groups: &mut Vec<Vec<NodeId>>) {
        for group in &mut *groups {
            group.retain(|id| !self.members.contains(id));
        }
        groups.retain(|group| !group.is_empty());
    }

    /// Returns the links between this domain's members and all other members, in both directions.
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

/// Returns the groups of members that the current network partition separates from the rest of the cluster. Returns
/// `None` if individual links are also cut: applying a new `Action::Partition` would then undo those cuts.
fn current_partition(session: &Session) -> Option<Vec<Vec<NodeId>>> {
    let world = session.world();
    if has_partial_cuts(&connected_groups(world), &faulty_links(world)) {
        return None;
    }
    for action in session.past_actions() {
        match action.action {
            Action::Partition { mut groups } => {
                // If the action lists every member, the largest group counts as the rest of the cluster.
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
