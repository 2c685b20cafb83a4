//! Cluster topology: the regions and availability zones of members, and the request latencies that result.
//!
//! The simulation engine has no notion of location. Instead, the first actions of a multi-region run slow down the
//! links between regions and give each member a name that encodes its location, such as `infra2-tokyo`
//! (`Location::from_member`). Recordings and share links store actions, so they need no extra field for the topology.

mod failure_domain;
mod placement;
mod region;
mod request_latency;
#[cfg(test)]
mod tests;

pub use failure_domain::{FailureDomain, failure_domains};
pub use placement::{
    Arrangement, Placement, PlacementChange, PlacementError, RegionPair, advised_timers,
    are_region_delays_reset, restore_delay_actions, timer_warning,
};
pub use region::{INTRA_REGION_RTT_MS, Region};
pub use request_latency::{
    ClientLatencies, LatencyRange, LatencyTable, WritePhase, estimate_latencies,
    last_write_latency_us, write_from_region_actions,
};

use quorum_base::enum_table;
use quorum_cluster::{Address, Member, World, default_name};
use quorum_raft::NodeId;
use quorum_sim::Link;

/// The region and availability zone of a member.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Location {
    pub region: Region,
    pub zone: Zone,
}

enum_table! {
    /// An availability zone: one or more data centres that fail independently of the rest of their region.
    #[derive(PartialOrd, Ord, Default)]
    enum Zone, pub letter: &'static str {
        #[default]
        A: "a";
        B: "b";
        C: "c";
    }
}

impl Location {
    /// Returns a member name that encodes this location: `infra2-tokyo`, or `infra2-tokyo-b` if `with_zone` is set.
    fn member_name(self, member: NodeId, with_zone: bool) -> String {
        let name = format!("{}-{}", default_name(member), self.region.slug());
        if with_zone {
            format!("{name}-{}", self.zone.letter())
        } else {
            name
        }
    }

    /// Parses the location from a member's name. Returns `None` if the name does not encode one.
    pub(crate) fn from_member(member: &Member) -> Option<Location> {
        Location::from_member_name(&member.name())
    }

    fn from_member_name(name: &str) -> Option<Location> {
        let (_, suffix) = name.split_once('-')?;
        let (region, zone) = suffix.split_once('-').unwrap_or((suffix, Zone::A.letter()));
        let mut zones = Zone::ALL.into_iter();
        let mut regions = Region::ALL.into_iter();
        Some(Location {
            zone: zones.find(|known| known.letter() == zone)?,
            region: regions.find(|known| known.slug() == region)?,
        })
    }
}

/// Returns the members that have a location, in ID order.
pub(crate) fn member_locations(world: &World) -> Vec<(NodeId, Location)> {
    let locate = |member: &Member| Some((member.id(), Location::from_member(member)?));
    world.visible_members().filter_map(locate).collect()
}

/// Returns the one-way latency between two members, or zero if there is no link.
fn latency_between(world: &World, from: NodeId, to: NodeId) -> LatencyRange {
    let ends = (Address::Member(from), Address::Member(to));
    let link = world.links().find(|(link, _)| *link == ends);
    link.map_or_else(LatencyRange::default, |(_, link)| link_latency_range(link))
}

fn link_latency_range(link: &Link) -> LatencyRange {
    let options = link.settings().options;
    LatencyRange::with_jitter(options.latency_us, options.jitter_us)
}
