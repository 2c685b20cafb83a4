//! Deprecated items of [`crate::planner`].

use crate::workbench::planner::{
    DEFAULT_RATE_INDEX, FAILURE_RATES_PER_10K, MAX_CLUSTER_SIZE, MAX_ZONES, NetworkSplit,
    availability_percent, fault_tolerance, isolated_zone_cluster_with_version, outage_probability,
    partitioned_cluster_with_version, yearly_downtime, zone_losses,
};
use crate::workbench::topology::Zone;
use quorum_cluster::{EtcdVersion, WorldOptionsError};
use quorum_timeline::Session;

/// Like [`partitioned_cluster_with_version`], with the default version of etcd.
///
/// # Errors
/// Fails if the total number of members is invalid.
#[deprecated = "use `partitioned_cluster_with_version`"]
pub fn partitioned_cluster(sides: &[usize]) -> Result<Session, WorldOptionsError> {
    partitioned_cluster_with_version(sides, EtcdVersion::default())
}

/// Like [`isolated_zone_cluster_with_version`], with the default version of etcd.
#[deprecated = "use `isolated_zone_cluster_with_version`"]
pub fn isolated_zone_cluster(members: usize, zones: usize, lost: Zone) -> Option<Session> {
    isolated_zone_cluster_with_version(members, zones, lost, EtcdVersion::default())
}

quorum_base::deprecated_aliases! {
    "DEFAULT_RATE_INDEX" => pub const USUAL_CHANCE: usize = DEFAULT_RATE_INDEX;
    "Downtime" => pub use crate::workbench::planner::Downtime as Span;
    "FAILURE_RATES_PER_10K" => pub const CHANCES: [u32; 14] = FAILURE_RATES_PER_10K;
    "MAX_CLUSTER_SIZE" => pub const MOST: usize = MAX_CLUSTER_SIZE;
    "MAX_ZONES" => pub const MOST_ZONES: usize = MAX_ZONES;
    "NetworkSplit" => pub type Split = NetworkSplit;
    "availability_percent" => pub fn available(members: usize, chance: u32) -> String { availability_percent(members, chance) }
    "fault_tolerance" => pub fn tolerated(members: usize) -> usize { fault_tolerance(members) }
    "isolated_zone_cluster" => pub fn lose_zone(members: usize, zones: usize, lost: crate::workbench::topology::Zone) -> Option<quorum_timeline::Session> { isolated_zone_cluster(members, zones, lost) }
    "outage_probability" => pub fn outage(members: usize, chance: u32) -> u128 { outage_probability(members, chance) }
    "partitioned_cluster" => pub fn split_cluster(sides: &[usize]) -> Result<quorum_timeline::Session, quorum_cluster::WorldOptionsError> { partitioned_cluster(sides) }
    "yearly_downtime" => pub fn yearly_outage(members: usize, chance: u32) -> crate::workbench::planner::Downtime { yearly_downtime(members, chance) }
    "zone_losses" => pub fn zones(members: usize, zones: usize) -> Vec<crate::workbench::planner::ZoneLoss> { zone_losses(members, zones) }
}
