//! Members that are spread over zones, and what is left when a zone is lost.

use super::{SEED, elect};
use crate::places::{Place, Plan, Region, Zone, areas};
use crate::settings::Preset;
use quorum_raft::quorum::majority;
use quorum_timeline::Session;

/// How many zones members can be spread over. Most regions of clouds have as many.
pub const MOST_ZONES: usize = Zone::ALL.len();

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

fn spread(members: usize, zones: usize) -> Plan {
    let region = Region::Frankfurt;
    let places = Zone::ALL.map(|zone| Place { region, zone });
    Plan::even(&places[..zones.clamp(1, MOST_ZONES)], members)
}

/// Spreads members evenly over zones, and returns what the loss of each zone would leave. Zones without members are
/// left out.
pub fn zones(members: usize, zones: usize) -> Vec<ZoneLoss> {
    let places = spread(members, zones).members;
    let each = Zone::ALL.into_iter().map(|zone| {
        let inside = places.iter().filter(|place| place.zone == zone).count();
        let left = members - inside;
        ZoneLoss {
            zone,
            members: inside,
            left,
            goes_on: left >= majority(members),
        }
    });
    each.filter(|zone| zone.members > 0).collect()
}

/// A cluster that is spread over zones, has elected a leader, and was cut off from the zone `lost` then. `None` if
/// there are no members elsewhere.
pub fn lose_zone(members: usize, zones: usize, lost: Zone) -> Option<Session> {
    let mut session = Session::new(Preset::default().with_members(members), SEED).ok()?;
    spread(members, zones).set_up(&mut session).ok()?;
    elect(&mut session)?;
    let areas = areas(session.world());
    let zone = areas.iter().find(|area| area.zone == Some(lost))?;
    session.act(zone.cut_off(&session)).ok()?;
    Some(session)
}

#[cfg(test)]
mod tests {
    use super::super::MOST;
    use super::*;

    #[test]
    fn two_zones_never_suffice_and_three_do_for_every_odd_number_from_three() {
        for members in 1..=MOST {
            let safe = |count| zones(members, count).iter().all(|zone| zone.goes_on);
            assert!(!safe(1) && !safe(2), "{members}");
            assert_eq!(safe(3), members >= 3 && members != 4, "{members}");
            for count in 1..=MOST_ZONES {
                let all: usize = zones(members, count).iter().map(|zone| zone.members).sum();
                assert_eq!(all, members);
            }
        }
    }

    #[test]
    fn a_cluster_without_a_zone_does_what_was_said() {
        for members in 2..=7 {
            for count in 2..=MOST_ZONES {
                for zone in zones(members, count) {
                    let mut session = lose_zone(members, count, zone.zone).unwrap();
                    session.advance(3_000_000);
                    let leads = crate::frame(&session).vitals.leader;
                    // Where nobody has a majority, the old leader has stepped down.
                    let goes_on = zone.goes_on || zone.members >= majority(members);
                    assert_eq!(leads.is_some(), goes_on, "{members} in {count}: {zone:?}");
                }
            }
        }
        assert!(lose_zone(3, 1, Zone::A).is_none());
        assert!(lose_zone(0, 3, Zone::A).is_none());
    }
}
