//! Availability zones in the cluster size planner: whether a cluster keeps its quorum when one zone is lost.

use super::{SEED, run_until_leader};
use crate::topology::{Location, Placement, Region, Zone, failure_domains};
use quorum_cluster::EtcdVersion;
use quorum_raft::quorum::majority;
use quorum_timeline::Session;
use quorum_view::settings::Preset;

/// The maximum number of availability zones to spread members over. Most cloud regions have this many.
pub const MAX_ZONES: usize = Zone::ALL.len();

/// The effect of losing one availability zone.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ZoneLoss {
    pub zone: Zone,
    /// The number of members in the lost zone.
    pub members: usize,
    /// The number of members in the other zones.
    #[doc(alias = "surviving_members")]
    pub left: usize,
    /// Whether the members in the other zones form a quorum.
    #[doc(alias = "has_quorum")]
    pub goes_on: bool,
}

fn spread_over_zones(members: usize, zones: usize) -> Placement {
    let region = Region::Frankfurt;
    let locations = Zone::ALL.map(|zone| Location { region, zone });
    Placement::spread_evenly(&locations[..zones.clamp(1, MAX_ZONES)], members)
}

/// Spreads members evenly over `zones` zones, and returns the effect of losing each non-empty zone.
pub fn zone_losses(members: usize, zones: usize) -> Vec<ZoneLoss> {
    let locations = spread_over_zones(members, zones).members;
    let losses = Zone::ALL.into_iter().map(|zone| {
        let inside = locations.iter().filter(|at| at.zone == zone).count();
        let left = members - inside;
        ZoneLoss {
            zone,
            members: inside,
            left,
            goes_on: left >= majority(members),
        }
    });
    losses.filter(|zone| zone.members > 0).collect()
}

/// Creates a cluster spread over `zones` zones, lets it elect a leader, and isolates the zone `lost`. Returns `None`
/// unless there are members both inside and outside that zone.
pub fn isolated_zone_cluster_with_version(
    members: usize,
    zones: usize,
    lost: Zone,
    version: EtcdVersion,
) -> Option<Session> {
    let options = Preset::default().options_with_members(members);
    let mut session = Session::with_etcd_version(options, SEED, version).ok()?;
    let placement = spread_over_zones(members, zones);
    placement.apply_to_session(&mut session).ok()?;
    run_until_leader(&mut session)?;
    let domains = failure_domains(session.world());
    let zone = domains.iter().find(|domain| domain.zone == Some(lost))?;
    session.act(zone.isolate_action(&session)).ok()?;
    Some(session)
}

#[cfg(test)]
mod tests {
    use super::super::MAX_CLUSTER_SIZE;
    use super::*;

    #[test]
    fn surviving_any_zone_loss_needs_three_zones() {
        for members in 1..=MAX_CLUSTER_SIZE {
            let safe = |count| zone_losses(members, count).iter().all(|zone| zone.goes_on);
            assert!(!safe(1) && !safe(2), "{members}");
            assert_eq!(safe(3), members >= 3 && members != 4, "{members}");
            for count in 1..=MAX_ZONES {
                let losses = zone_losses(members, count);
                let all: usize = losses.iter().map(|zone| zone.members).sum();
                assert_eq!(all, members);
            }
        }
    }

    #[test]
    fn zone_loss_leaves_leader_exactly_when_predicted() {
        for members in 2..=7 {
            for count in 2..=MAX_ZONES {
                for zone in zone_losses(members, count) {
                    let mut session = isolated_zone_cluster_with_version(
                        members,
                        count,
                        zone.zone,
                        EtcdVersion::default(),
                    )
                    .unwrap();
                    session.advance(3_000_000);
                    let has_leader = quorum_view::frame(&session).health.leader.is_some();
                    // If neither side has a quorum, the old leader has stepped down.
                    let has_quorum = zone.goes_on || zone.members >= majority(members);
                    assert_eq!(has_leader, has_quorum, "{members} in {count}: {zone:?}");
                }
            }
        }
        assert!(
            isolated_zone_cluster_with_version(3, 1, Zone::A, EtcdVersion::default()).is_none()
        );
        assert!(
            isolated_zone_cluster_with_version(0, 3, Zone::A, EtcdVersion::default()).is_none()
        );
    }
}
