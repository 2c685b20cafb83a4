//! Chooses the size and the position of the cards that stand for clients beside the ring.

use super::labels::link_segments;
use super::position_search::{PositionSearch, best_position, contains_box};
use super::{PartitionArea, PartitionLayout};
use crate::diagrams::stage::geometry::{Point, Rect, StageLayout, distance_to_segment};
use quorum_raft::NodeId;

/// The length of a client's connection line that leaves space for a request's label, in pixels.
const CLIENT_LINK_LENGTH_PX: f64 = 64.0;
/// The length of the stage's longer edge below which a full card would dwarf the members, in pixels.
const MIN_STAGE_FOR_FULL_PX: f64 = 500.0;
/// The space between two cards, in pixels.
const GAP_PX: f64 = 6.0;

/// The amount of detail on a client's card.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientCardSize {
    /// The client's name, its endpoint and its latest request.
    Full,
    /// The name and the latest request.
    Compact,
    NameOnly,
}

impl ClientCardSize {
    /// Returns the card's width and height, in pixels.
    pub fn pixels(self) -> (f64, f64) {
        match self {
            ClientCardSize::Full => (164.0, 50.0),
            ClientCardSize::Compact => (104.0, 34.0),
            ClientCardSize::NameOnly => (60.0, 20.0),
        }
    }
}

impl PartitionLayout {
    /// Returns the size and the area of the card of each client, given the members that they are connected to.
    ///
    /// A card lies near its member and on the same side of a partition, and has the largest size that covers nothing.
    pub fn fit_client_cards(
        &self,
        layout: &StageLayout,
        endpoints: &[NodeId],
    ) -> Vec<(ClientCardSize, Rect)> {
        use ClientCardSize::{Compact, Full, NameOnly};
        let sizes = &[Full, Compact, NameOnly]
            [usize::from(layout.width.max(layout.height) < MIN_STAGE_FOR_FULL_PX)..];
        let mut taken = self.occupied_rects.clone();
        let place = |member: &NodeId| {
            let mut fitting = sizes.iter();
            let fitting = fitting
                .find_map(|size| Some((*size, self.card_centre(layout, *member, *size, &taken)?)));
            let (size, at) = fitting.unwrap_or((NameOnly, layout.centre));
            let (width, height) = size.pixels();
            taken.push(Rect::around(at, width, height));
            (size, Rect::around(at, width, height))
        };
        endpoints.iter().map(place).collect()
    }

    /// Returns a free position for a card. Only the smallest size may cover something, since its messages need a start.
    fn card_centre(
        &self,
        layout: &StageLayout,
        member: NodeId,
        card: ClientCardSize,
        taken: &[Rect],
    ) -> Option<Point> {
        let size = (card.pixels().0 + 2.0 * GAP_PX, card.pixels().1 + GAP_PX);
        let (preferred, side) = self.preferred_card_centre(layout, member, size)?;
        let links = &link_segments(layout, &side.members, &[]);
        if card == ClientCardSize::NameOnly {
            return Some(best_position(
                layout,
                size,
                preferred,
                &side.polygons,
                taken,
                links,
            ));
        }
        let search = PositionSearch {
            layout,
            preferred,
            taken,
            links,
            may_overlap: false,
        };
        let (_, at) = search.cheapest_below(f64::INFINITY, size, &side.polygons)?;
        let is_on_side =
            side.polygons.is_empty() || contains_box(&side.polygons, at, card.pixels());
        let is_on_link = links
            .iter()
            .any(|(a, b)| distance_to_segment(at, *a, *b) < size.1 / 2.0);
        (is_on_side && !(is_on_link && card == ClientCardSize::Full)).then_some(at)
    }

    /// Returns the point beside `member` for its client's card, and the member's side.
    pub(crate) fn preferred_card_centre(
        &self,
        layout: &StageLayout,
        member: NodeId,
        size: (f64, f64),
    ) -> Option<(Point, &PartitionArea)> {
        let (side, member) = (
            &self.side_areas[self.side_index(member)?],
            layout.member(member)?,
        );
        // There is usually more space beside the ring than above or below it.
        let outwards = Point::on_unit_circle(member.angle);
        let aside = if outwards.x > 0.01 { 1.0 } else { -1.0 };
        let reach = layout.outer_radius() + CLIENT_LINK_LENGTH_PX + size.0 / 2.0;
        Some((
            member
                .position
                .moved(aside * reach, outwards.y * layout.radius / 2.0),
            side,
        ))
    }
}
