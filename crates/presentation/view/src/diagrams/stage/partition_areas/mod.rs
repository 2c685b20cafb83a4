//! The layout of a network partition on the stage. Used with `StageLayout::with_large_members`.
//!
//! | module | job |
//! |---|---|
//! | `division` | divides the stage into one region per side |
//! | `labels` | places each side's meter and label, and the caption |
//! | `client_cards` | places the clients' cards |
//! | `position_search` | finds a free position for one of them |

mod client_cards;
mod division;
pub(crate) mod labels;
pub(crate) mod position_search;
#[cfg(test)]
mod tests;

pub use client_cards::ClientCardSize;
pub(crate) use division::contains_point;

use super::geometry::{Point, Rect, StageLayout};
use super::partition_lines::Cut;
use super::side_letters::{letter_areas, needs_letters};
use division::{Polygons, side_outlines};
use labels::{place_central_meter, place_meters, place_side_labels};
use quorum_raft::NodeId;

/// The size in pixels of a partition side's full label, which includes the text "can commit" or "cannot commit".
pub(super) const FULL_LABEL_SIZE: (f64, f64) = (150.0, 44.0);
pub(super) const SHORT_LABEL_SIZE: (f64, f64) = (58.0, 32.0);

/// The division of the stage (cluster diagram) into the sides of a network partition.
#[derive(Clone, PartialEq, Debug)]
pub struct PartitionLayout {
    /// The lines between the sides.
    pub cuts: Vec<Cut>,
    /// One region for each side, or a single region for the whole stage if there is no partition.
    pub side_areas: Vec<PartitionArea>,
    /// The areas already covered by members, client cards, controls, quorum meters and labels.
    pub(crate) occupied_rects: Vec<Rect>,
}

/// The part of the stage (cluster diagram) that belongs to one side of a network partition.
#[derive(Clone, PartialEq, Debug)]
pub struct PartitionArea {
    /// The region's outline: one polygon for each run of adjacent members. Empty if there is no partition.
    pub polygons: Vec<Vec<Point>>,
    pub members: Vec<NodeId>,
    /// The centre of the side's label, and whether the label is large enough to say if the side can commit writes.
    /// `None` if no label fits.
    pub label_placement: Option<(Point, bool)>,
    /// The centre of the side's quorum meter (vote counter). `None` for sides after the first `MAX_LABELLED_SIDES`,
    /// and if no meter fits.
    pub quorum_meter_centre: Option<Point>,
    /// The largest width and height that the meter may have.
    pub(crate) max_meter_size: (f64, f64),
}

impl PartitionArea {
    fn new(members: Vec<NodeId>, polygons: Polygons) -> Self {
        PartitionArea {
            polygons,
            members,
            label_placement: None,
            quorum_meter_centre: None,
            max_meter_size: (f64::INFINITY, f64::INFINITY),
        }
    }
}

/// The strategy for sharing the stage among the meters and labels of all sides.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Packing {
    /// Nothing overlaps: a meter shrinks or is omitted instead. The largest side chooses first.
    Roomy,
    /// Like `Roomy`, but the smaller sides reach to the centre of the ring and choose first, and all meters are small.
    Tight,
}

/// The area of a client's card, and the member that the client is connected to.
pub type ClientRectAndEndpoint = (Rect, NodeId);

/// Returns the start point of the line that connects a client's `card` (box) to a member.
pub fn client_link_start(card: &Rect) -> Point {
    Point::new((card.left + card.right) / 2.0, card.bottom)
}

/// Divides the stage into one region for each of the partition's `sides`, avoiding the client `cards` and the
/// `reserved` areas. With fewer than two sides, the whole stage is one region.
pub(super) fn divide_stage(
    layout: &StageLayout,
    sides: &[Vec<NodeId>],
    cards: &[ClientRectAndEndpoint],
    reserved: &[Rect],
    packing: Packing,
) -> PartitionLayout {
    let mut taken = [&occupied_areas(layout, cards), reserved].concat();
    let (mut cuts, mut side_areas) = (Vec::new(), Vec::new());
    if sides.len() < 2 {
        let members = layout.members.iter().map(|member| member.id).collect();
        side_areas.push(PartitionArea::new(members, Vec::new()));
        place_central_meter(layout, &mut side_areas[0], &mut taken, packing);
    } else {
        let polygons;
        (cuts, polygons) = side_outlines(layout, sides, &taken, cards, packing);
        for (members, polygons) in sides.iter().zip(polygons) {
            side_areas.push(PartitionArea::new(members.clone(), polygons));
        }
        if needs_letters(layout, sides) {
            taken.extend(letter_areas(layout));
        }
        place_meters(layout, &mut side_areas, cards, &mut taken, packing);
        place_side_labels(layout, &mut side_areas, cards, &mut taken);
    }
    PartitionLayout {
        cuts,
        side_areas,
        occupied_rects: taken,
    }
}

impl PartitionLayout {
    /// Returns the index of a member's region in [`PartitionLayout::side_areas`].
    pub fn side_index(&self, member: NodeId) -> Option<usize> {
        let mut regions = self.side_areas.iter();
        regions.position(|region| region.members.contains(&member))
    }
}

/// Returns the areas covered by the members and the client cards.
fn occupied_areas(layout: &StageLayout, cards: &[ClientRectAndEndpoint]) -> Vec<Rect> {
    let areas = |member| layout.member_part_areas(member);
    let members = layout.members.iter().flat_map(areas);
    members.chain(cards.iter().map(|(card, _)| *card)).collect()
}

fn client_link_segments(
    layout: &StageLayout,
    cards: &[ClientRectAndEndpoint],
) -> Vec<(Point, Point)> {
    let link_segment = |(card, member): &ClientRectAndEndpoint| {
        Some((client_link_start(card), layout.member(*member)?.position))
    };
    cards.iter().filter_map(link_segment).collect()
}
