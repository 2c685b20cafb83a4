//! Places the quorum meters, the sides' labels and the caption on a divided stage.

use super::position_search::{PositionSearch, box_corners, contains_box, total_overlap};
use super::{
    ClientRectAndEndpoint, FULL_LABEL_SIZE, Packing, PartitionArea, PartitionLayout,
    SHORT_LABEL_SIZE, client_link_segments,
};
use crate::diagrams::stage::geometry::{Point, QuorumMeterSize, Rect, StageLayout};
use crate::diagrams::stage::meter_size::empty_meter_sizes;
use crate::diagrams::stage::side_letters::{letter_areas, needs_letters};
use crate::model::replication::QuorumMeter;
use quorum_raft::NodeId;

/// The maximum number of partition sides that get a label and a quorum meter (vote counter). Placing these is slow.
const MAX_LABELLED_SIDES: usize = 5;

/// Places the only meter of a cluster without a partition.
pub(super) fn place_central_meter(
    layout: &StageLayout,
    region: &mut PartitionArea,
    taken: &mut Vec<Rect>,
    packing: Packing,
) {
    // With two members, their link runs through the centre, so the quorum meter goes below it.
    let below = if layout.members.len() == 2 {
        quorum_meter_outer_size(layout).1
    } else {
        0.0
    };
    let preferred = layout.centre.moved(0.0, below);
    let search = PositionSearch {
        layout,
        preferred,
        taken,
        links: &[],
        may_overlap: false,
    };
    taken.extend(region.reserve_meter(&search, packing));
}

pub(super) fn place_meters(
    layout: &StageLayout,
    regions: &mut [PartitionArea],
    cards: &[ClientRectAndEndpoint],
    taken: &mut Vec<Rect>,
    packing: Packing,
) {
    // The last side is the smallest, which has the least space.
    let count = regions.len().min(MAX_LABELLED_SIDES);
    for turn in 0..count {
        let region = match packing {
            Packing::Tight => &mut regions[count - 1 - turn],
            Packing::Roomy => &mut regions[turn],
        };
        let search = PositionSearch {
            layout,
            preferred: member_centroid(layout, &region.members),
            taken,
            links: &link_segments(layout, &region.members, cards),
            may_overlap: false,
        };
        taken.extend(region.reserve_meter(&search, packing));
    }
}

pub(super) fn place_side_labels(
    layout: &StageLayout,
    regions: &mut [PartitionArea],
    cards: &[ClientRectAndEndpoint],
    taken: &mut Vec<Rect>,
) {
    let sizes = &[FULL_LABEL_SIZE, SHORT_LABEL_SIZE][usize::from(!layout.fits_details())..];
    for region in regions.iter_mut().take(MAX_LABELLED_SIDES) {
        let members = &region.members;
        let is_left = member_centroid(layout, members).x < layout.centre.x;
        let corner = Point::new(if is_left { 0.0 } else { layout.width }, layout.height);
        let (polygons, links) = (&region.polygons, link_segments(layout, members, cards));
        let search = PositionSearch {
            layout,
            preferred: corner,
            taken,
            links: &links,
            may_overlap: false,
        };
        // Omit a label that would cover something. The quorum meter and the status line give the same information.
        let found = sizes.iter().find_map(|&size| {
            let (_, at) = search.cheapest_below(f64::INFINITY, size, polygons)?;
            let area = Rect::around(at, size.0, size.1);
            contains_box(polygons, at, size).then_some((at, area, size))
        });
        if let Some((at, area, size)) = found {
            taken.push(area);
            region.label_placement = Some((at, size == FULL_LABEL_SIZE));
        }
    }
}

impl PartitionArea {
    /// Returns the centre of `meter` on this side and the largest size that fits there, or `None` if none fits.
    pub fn meter_placement(
        &self,
        meter: &QuorumMeter,
        layout: &StageLayout,
    ) -> Option<(Point, QuorumMeterSize)> {
        let (sizes, (width, height)) = (empty_meter_sizes(layout), self.max_meter_size);
        let mut sizes = sizes.iter().map(|size| size.with_rows_of(meter));
        self.quorum_meter_centre
            .zip(sizes.find(|size| size.width <= width && size.height <= height))
    }

    /// Chooses the position of this side's meter and the room for it. Returns the area to keep free, if a meter fits.
    fn reserve_meter(&mut self, search: &PositionSearch, packing: Packing) -> Option<Rect> {
        /// The cost of each of the [`empty_meter_sizes`]. A heading is worth more than two corners on another side.
        const SIZE_COSTS: [f64; 3] = [0.0, 1_000.0, 1_250.0];
        const COST_OF_SINGLE_ROW: f64 = 350.0;
        let (mut lowest_cost, mut area) = (f64::INFINITY, None);
        let sizes = empty_meter_sizes(search.layout);
        let largest = if packing == Packing::Tight {
            2
        } else {
            usize::from(!sizes[0].has_heading)
        };
        for (size, size_cost) in sizes.iter().zip(SIZE_COSTS).skip(largest) {
            // Room for several candidates is reserved in advance, so that nothing moves during an election.
            for (candidates, penalty) in [(self.members.len(), 0.0), (0, COST_OF_SINGLE_ROW)] {
                let penalty = penalty + size_cost;
                let room = size.required_size(candidates);
                let outer = (room.0 + size.margin(), room.1 + size.margin());
                if let Some((cost, at)) =
                    search.cheapest_below(lowest_cost - penalty, outer, &self.polygons)
                {
                    lowest_cost = cost + penalty;
                    (self.quorum_meter_centre, self.max_meter_size) = (Some(at), room);
                    area = Some(Rect::around(at, outer.0, outer.1));
                }
            }
        }
        area
    }
}

impl PartitionLayout {
    /// Places the sides' labels again, so that they stay clear of role lines that are `width` pixels wide.
    pub fn keep_labels_clear_of_roles(
        &mut self,
        layout: &StageLayout,
        cards: &[ClientRectAndEndpoint],
        width: f64,
    ) {
        if self.side_areas.len() < 2 {
            return;
        }
        // The labels were placed last.
        for area in &mut self.side_areas {
            if area.label_placement.take().is_some() {
                self.occupied_rects.pop();
            }
        }
        let (areas, taken) = (&mut self.side_areas, &mut self.occupied_rects);
        taken.extend(layout.role_line_areas(width));
        place_side_labels(layout, areas, cards, taken);
    }

    /// Returns the areas of the members, with their badges and buttons, and of the sides' labels.
    pub fn foreground_areas(
        &self,
        layout: &StageLayout,
        has_unapplied_write: &dyn Fn(NodeId) -> bool,
    ) -> Vec<Rect> {
        let sides = Vec::from_iter(self.side_areas.iter().map(|it| it.members.clone()));
        let mut areas = Vec::new();
        if needs_letters(layout, &sides) {
            areas.extend(letter_areas(layout));
        }
        for member in &layout.members {
            let [circle, label, crown, chip] = layout.member_part_areas(member);
            areas.extend([circle, label, crown, layout.power_button_area(member)]);
            areas.extend(has_unapplied_write(member.id).then_some(chip));
        }
        for (at, is_full) in self.side_areas.iter().filter_map(|it| it.label_placement) {
            let (width, height) = if is_full {
                FULL_LABEL_SIZE
            } else {
                SHORT_LABEL_SIZE
            };
            areas.push(Rect::around(at, width, height));
        }
        areas
    }

    /// Returns the areas that are kept free for meters, members, labels and controls, whether or not they are shown.
    pub fn reserved_areas(&self) -> &[Rect] {
        &self.occupied_rects
    }

    /// Returns the centre for a caption in a free corner of the stage (cluster diagram), preferably a lower one.
    /// Returns `None` if no corner is free. `cards` are the areas that the clients cover.
    pub fn place_caption(
        &self,
        layout: &StageLayout,
        size: (f64, f64),
        cards: &[Rect],
    ) -> Option<Point> {
        let middle = Point::new(layout.width / 2.0, layout.height / 2.0);
        let corners = box_corners(middle, (layout.width - size.0, layout.height - size.1));
        corners.into_iter().rev().find(|at| {
            let area = Rect::around(*at, size.0, size.1);
            total_overlap(&area, &self.occupied_rects) + total_overlap(&area, cards) == 0.0
        })
    }
}

/// Returns the size of a quorum meter (vote or acknowledgement counter), including its margin.
pub(crate) fn quorum_meter_outer_size(layout: &StageLayout) -> (f64, f64) {
    let meter = layout.quorum_meter_size(1);
    (meter.width + meter.margin(), meter.height + meter.margin())
}

fn member_centroid(layout: &StageLayout, members: &[NodeId]) -> Point {
    let points = members.iter().filter_map(|id| layout.member(*id));
    let share = 1.0 / members.len() as f64;
    points.fold(Point::default(), |sum, member| {
        sum.moved(member.position.x * share, member.position.y * share)
    })
}

/// Returns the lines on which messages travel: between the given members, and from each client card to its member.
pub(crate) fn link_segments(
    layout: &StageLayout,
    members: &[NodeId],
    cards: &[ClientRectAndEndpoint],
) -> Vec<(Point, Point)> {
    let position = |id: &NodeId| Some(layout.member(*id)?.position);
    let points: Vec<Point> = members.iter().filter_map(position).collect();
    // Ignore the links of a large side, since they would cover its whole region.
    let pairs = points.iter().enumerate().filter(|_| members.len() <= 9);
    let pairs = pairs.flat_map(|(i, a)| points[..i].iter().map(move |b| (*a, *b)));
    pairs.chain(client_link_segments(layout, cards)).collect()
}
