//! Deprecated items of [`crate::stage::partition_areas`].

use crate::diagrams::stage::geometry::{Point, Rect, StageLayout};
use crate::diagrams::stage::partition_areas::labels::{link_segments, quorum_meter_outer_size};
use crate::diagrams::stage::partition_areas::position_search::{best_position, contains_box};
use crate::diagrams::stage::partition_areas::{ClientRectAndEndpoint, PartitionLayout};
use crate::diagrams::stage::playground_layout::layout_partition_avoiding;
use quorum_raft::NodeId;

/// Divides the stage into one region for each of the partition's `sides`, avoiding the client `cards` and the
/// `reserved` areas. With up to two sides, each has a full-size quorum meter, even if that covers a member.
#[deprecated = "use `playground_layout::layout_partition`"]
pub fn layout_partition(
    layout: &StageLayout,
    sides: &[Vec<NodeId>],
    cards: &[ClientRectAndEndpoint],
    reserved: &[Rect],
) -> PartitionLayout {
    let mut partition = layout_partition_avoiding(layout, sides, cards, reserved);
    let (size, taken) = (
        quorum_meter_outer_size(layout),
        partition.reserved_areas().to_vec(),
    );
    for area in partition.side_areas.iter_mut().filter(|_| sides.len() <= 2) {
        let least_covering =
            || best_position(layout, size, layout.centre, &area.polygons, &taken, &[]);
        area.quorum_meter_centre = Some(area.quorum_meter_centre.unwrap_or_else(least_covering));
        partition.occupied_rects.extend(
            area.quorum_meter_centre
                .map(|at| Rect::around(at, size.0, size.1)),
        );
        area.meter_room = (f64::INFINITY, f64::INFINITY);
    }
    partition
}

impl PartitionLayout {
    /// Returns the centre of each client's card (box). `endpoints` lists the member that each client is connected to. A
    /// card lies near its member, on the same side of a partition, and outside the ring if there is space.
    ///
    /// `counting` lists the members that currently show a quorum meter (vote or acknowledgement counter). If a card
    /// doesn't fit on its side and that side shows no meter, the card may use the space reserved for the meter.
    #[deprecated = "the app no longer uses it"]
    pub fn place_client_cards(
        &self,
        layout: &StageLayout,
        endpoints: &[NodeId],
        counting: &[NodeId],
        size: (f64, f64),
    ) -> Vec<Point> {
        let (size, mut taken) = ((size.0 + 8.0, size.1 + 8.0), self.reserved_areas().to_vec());
        let place = |id: &NodeId| {
            let Some((wanted, region)) = self.preferred_card_centre(layout, *id, size) else {
                return layout.centre;
            };
            let links = link_segments(layout, &region.members, &[]);
            let mut at = best_position(layout, size, wanted, &region.polygons, &taken, &links);
            let is_counting = region.members.iter().any(|id| counting.contains(id));
            if let Some(meter) = region.quorum_meter_centre.filter(|_| !is_counting)
                && !self.cuts.is_empty()
                && !contains_box(&region.polygons, at, size)
            {
                let mut rest = taken.clone();
                rest.retain(|area| !area.has_point(meter));
                at = best_position(layout, size, wanted, &region.polygons, &rest, &links);
            }
            taken.push(Rect::around(at, size.0, size.1));
            at
        };
        endpoints.iter().map(place).collect()
    }
}
