//! Places: the regions and zones of members, how far apart they are, and how long requests take because of that.
//!
//! The engine knows no places. A cluster that is spread over regions is a run that begins with certain actions: its
//! members start with names that say where they are, as operators name them ([`Place::of`]), and the links between
//! regions are slower. So recordings and links to runs keep the places without a format of their own.

mod area;
mod cost;
mod plan;
mod region;
#[cfg(test)]
mod tests;

pub use area::{Area, areas};
pub use cost::{Cost, Costs, Leg, Range, costs, measured, write_from};
pub use plan::{
    Arrangement, Pair, Plan, PlanChange, PlanError, advice, advised_timers, are_reset, put_back,
};
pub use region::{REGION_RTT_MS, Region};

use crate::table::table;
use quorum_cluster::{Address, Member, World, default_name};
use quorum_raft::NodeId;
use quorum_sim::Link;

/// Where a member is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Place {
    pub region: Region,
    /// The zone of the region: `a`, `b` or `c`.
    pub zone: Zone,
}

table! {
    /// A part of a region that fails independently: a building, or a few.
    #[derive(PartialOrd, Ord, Default)]
    enum Zone, pub letter: &'static str {
        #[default]
        A: "a";
        B: "b";
        C: "c";
    }
}

impl Place {
    /// The name of a member in this place: `infra2-tokyo`, or `infra2-tokyo-b` if there are members in several zones.
    fn name_of(self, member: NodeId, with_zone: bool) -> String {
        let name = format!("{}-{}", default_name(member), self.region.slug());
        match with_zone {
            true => format!("{name}-{}", self.zone.letter()),
            false => name,
        }
    }

    /// Where a member is, if its name says so.
    pub fn of(member: &Member) -> Option<Place> {
        Place::named(&member.name())
    }

    fn named(name: &str) -> Option<Place> {
        let (_, place) = name.split_once('-')?;
        let (region, zone) = place.split_once('-').unwrap_or((place, Zone::A.letter()));
        let mut zones = Zone::ALL.into_iter();
        let mut regions = Region::ALL.into_iter();
        Some(Place {
            zone: zones.find(|known| known.letter() == zone)?,
            region: regions.find(|known| known.slug() == region)?,
        })
    }
}

/// The members that have a place, in the order of their ids.
pub fn members(world: &World) -> Vec<(NodeId, Place)> {
    let placed = world
        .visible_members()
        .filter_map(|member| Some((member.id(), Place::of(member)?)));
    placed.collect()
}

/// The latency from one member to another.
fn way(world: &World, from: NodeId, to: NodeId) -> Range {
    let ends = (Address::Member(from), Address::Member(to));
    let link = world.links().find(|(link, _)| *link == ends);
    link.map_or_else(Range::default, |(_, link)| way_of(link))
}

/// The latency of a link.
fn way_of(link: &Link) -> Range {
    let options = link.settings().options;
    Range::new(options.latency_us, options.jitter_us)
}
