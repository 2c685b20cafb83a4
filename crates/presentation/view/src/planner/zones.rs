//! Members that are spread over zones, and what is left when a zone is lost.

use super::{SEED, run_until_leader};
use crate::settings::Preset;
use crate::topology::{Location, Placement, Region, Zone, failure_domains};
use quorum_raft::quorum::majority;
use quorum_timeline::Session;

/// How many zones members can be spread over. Most regions of clouds have as many.
pub const MAX_ZONES: usize = Zone::ALL.len();

/// What is left when a zone is lost.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ZoneLoss {
    pub zone: Zone,
    /// How many members are in the zone.
    pub members: usize,
    /// How many members are elsewhere.
    pub left: usize,
    /// Whether the members elsewhere are a quorum.
    pub goes_on: bool,
}

fn spread_over_zones(members: usize, zones: usize) -> Placement {
    let region = Region::Frankfurt;
    let locations = Zone::ALL.map(|zone| Location { region, zone });
    Placement::spread_evenly(&locations[..zones.clamp(1, MAX_ZONES)], members)
}

/// Spreads members evenly over zones, and returns what the loss of each zone would leave. Zones without members are
/// left out.
pub fn zone_losses(members: usize, zones: usize) -> Vec<ZoneLoss> {
    let locations = spread_over_zones(members, zones).members;
    let losses = Zone::ALL.into_iter().map(|zone| {
        let inside = locations
            .iter()
            .filter(|location| location.zone == zone)
            .count();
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

/// A cluster that is spread over zones, has elected a leader, and was cut off from the zone `lost` then. `None` if
/// there are no members elsewhere.
pub fn cluster_with_lost_zone(members: usize, zones: usize, lost: Zone) -> Option<Session> {
    let mut session = Session::new(Preset::default().with_members(members), SEED).ok()?;
    spread_over_zones(members, zones)
        .set_up(&mut session)
        .ok()?;
    run_until_leader(&mut session)?;
    let areas = failure_domains(session.world());
    let zone = areas.iter().find(|area| area.zone == Some(lost))?;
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
                let all: usize = zone_losses(members, count)
                    .iter()
                    .map(|zone| zone.members)
                    .sum();
                assert_eq!(all, members);
            }
        }
    }

    #[test]
    fn zone_loss_leaves_leader_exactly_when_predicted() {
        for members in 2..=7 {
            for count in 2..=MAX_ZONES {
                for zone in zone_losses(members, count) {
                    let mut session = cluster_with_lost_zone(members, count, zone.zone).unwrap();
                    session.advance(3_000_000);
                    let leads = crate::frame(&session).vitals.leader;
                    // Where nobody has a majority, the old leader has stepped down.
                    let has_quorum = zone.goes_on || zone.members >= majority(members);
                    assert_eq!(
                        leads.is_some(),
                        has_quorum,
                        "{members} in {count}: {zone:?}"
                    );
                }
            }
        }
        assert!(cluster_with_lost_zone(3, 1, Zone::A).is_none());
        assert!(cluster_with_lost_zone(0, 3, Zone::A).is_none());
    }
}
