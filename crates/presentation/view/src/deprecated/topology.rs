//! Deprecated items of [`crate::topology`].

use crate::workbench::topology::{
    ClientLatencies, FailureDomain, INTRA_REGION_RTT_MS, LatencyRange, LatencyTable, Location,
    Placement, RegionPair, are_region_delays_reset, estimate_latencies, failure_domains,
    last_write_latency_us, member_locations, restore_delay_actions, timer_warning,
    write_from_region_actions,
};

quorum_base::deprecated_aliases! {
    "FailureDomain" => pub type Area = FailureDomain;
    "INTRA_REGION_RTT_MS" => pub const REGION_RTT_MS: u64 = INTRA_REGION_RTT_MS;
    "LatencyRange" => pub type Range = LatencyRange;
    "LatencyTable" => pub type Costs = LatencyTable;
    "Location" => pub type Place = Location;
    "Placement" => pub type Plan = Placement;
    "PlacementChange" => pub use crate::workbench::topology::PlacementChange as PlanChange;
    "PlacementError" => pub use crate::workbench::topology::PlacementError as PlanError;
    "ClientLatencies" => pub type Cost = ClientLatencies;
    "RegionPair" => pub type Pair = RegionPair;
    "WritePhase" => pub use crate::workbench::topology::WritePhase as Leg;
    "are_region_delays_reset" => pub fn are_reset(world: &quorum_cluster::World) -> bool { are_region_delays_reset(world) }
    "estimate_latencies" => pub fn costs(world: &quorum_cluster::World) -> Option<crate::workbench::topology::LatencyTable> { estimate_latencies(world) }
    "failure_domains" => pub fn areas(world: &quorum_cluster::World) -> Vec<crate::workbench::topology::FailureDomain> { failure_domains(world) }
    "last_write_latency_us" => pub fn measured(session: &quorum_timeline::Session, cost: &crate::workbench::topology::ClientLatencies) -> Option<u64> { last_write_latency_us(session, cost) }
    "member_locations" => pub fn members(world: &quorum_cluster::World) -> Vec<(quorum_raft::NodeId, crate::workbench::topology::Location)> { member_locations(world) }
    "restore_delay_actions" => pub fn put_back(session: &quorum_timeline::Session) -> Vec<quorum_cluster::Action> { restore_delay_actions(session) }
    "timer_warning" => pub fn advice(options: &quorum_cluster::WorldOptions, distances: &crate::forms::settings::OneWayLatencies) -> Option<String> { timer_warning(options, distances) }
    "write_from_region_actions" => pub fn write_from(session: &quorum_timeline::Session, cost: &crate::workbench::topology::ClientLatencies) -> Vec<quorum_cluster::Action> { write_from_region_actions(session, cost) }
}
