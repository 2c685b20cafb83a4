//! Divides the stage (cluster diagram) into one region per side of a network partition, and places each side's label
//! and quorum meter (vote or acknowledgement counter). Used with `StageLayout::with_large_members`.
//!
//! Members are drawn in a ring, and each block of adjacent members on the same side gets a wedge, like a slice of a
//! pie. The borders lead from a common hub, through the gaps between members, to the edge of the stage. Two sides are
//! thus divided by one line, which is straight unless obstructed.

use super::geometry::{Point, QuorumMeterSize, Rect, StageLayout};
use super::meter_size::empty_meter_sizes;
use super::partition_lines::{Cut, adjacent_member_runs, crossing_fraction};
use crate::facts::quorum_meter::QuorumMeter;
use quorum_base::SharedSort;
use quorum_raft::NodeId;
use std::f64::consts::TAU;

/// The size in pixels of a partition side's full label, which includes the text "can commit" or "cannot commit".
pub(super) const FULL_LABEL_SIZE: (f64, f64) = (150.0, 44.0);
pub(super) const SHORT_LABEL_SIZE: (f64, f64) = (58.0, 32.0);

/// The maximum number of partition sides that get a label and a quorum meter (vote counter). Placing these is slow.
const MAX_LABELLED_SIDES: usize = 5;

/// The division of the stage (cluster diagram) into the sides of a network partition.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct PartitionLayout {
    /// The lines between the sides.
    pub cuts: Vec<Cut>,
    /// One region for each side, or a single region for the whole stage if there is no partition.
    pub side_areas: Vec<PartitionArea>,
    /// The areas already covered by members, client cards, controls, quorum meters and labels.
    occupied_rects: Vec<Rect>,
}

/// The part of the stage (cluster diagram) that belongs to one side of a network partition.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct PartitionArea {
    /// The region's outline: one polygon for each run of adjacent members. Empty if there is no partition.
    pub polygons: Vec<Vec<Point>>,
    pub members: Vec<NodeId>,
    /// The centre of the side's label, and whether the label is large enough to say if the side can commit writes.
    /// `None` if no label fits.
    pub label_placement: Option<(Point, bool)>,
    /// The centre of the side's quorum meter (vote counter). `None` for sides after the first `MAX_LABELLED_SIDES`,
    /// and if no meter fits on the playground or among three or more sides.
    pub quorum_meter_centre: Option<Point>,
    /// The largest width and height that the meter may have.
    meter_room: (f64, f64),
}

impl PartitionArea {
    fn new(members: Vec<NodeId>, polygons: Polygons) -> Self {
        PartitionArea {
            polygons,
            members,
            label_placement: None,
            quorum_meter_centre: None,
            meter_room: (f64::INFINITY, f64::INFINITY),
        }
    }

    /// Returns the centre of `meter` on this side and the largest size that fits there, or `None` if none fits.
    pub fn meter_placement(
        &self,
        meter: &QuorumMeter,
        layout: &StageLayout,
    ) -> Option<(Point, QuorumMeterSize)> {
        let (sizes, (width, height)) = (empty_meter_sizes(layout), self.meter_room);
        let mut sizes = sizes.iter().map(|size| size.with_rows_of(meter));
        self.quorum_meter_centre
            .zip(sizes.find(|size| size.width <= width && size.height <= height))
    }

    /// Chooses the position of this side's meter and the room for it. Returns the area to keep free, if a meter fits.
    fn reserve_meter(&mut self, search: &PositionSearch) -> Option<Rect> {
        /// The cost of each of the [`empty_meter_sizes`]. A heading is worth more than two corners on another side.
        const SIZE_COSTS: [f64; 3] = [0.0, 1_000.0, 1_250.0];
        const COST_OF_SINGLE_ROW: f64 = 350.0;
        if search.packing == Packing::Overlapping {
            let size = quorum_meter_outer_size(search.layout);
            let (_, at) = search.cheapest_below(f64::INFINITY, size, &self.polygons)?;
            self.quorum_meter_centre = Some(at);
            return Some(Rect::around(at, size.0, size.1));
        }
        let (mut lowest_cost, mut area) = (f64::INFINITY, None);
        let sizes = empty_meter_sizes(search.layout);
        let largest = if search.packing == Packing::Tight {
            2
        } else {
            usize::from(!sizes[0].has_heading)
        };
        for (size, size_cost) in sizes.iter().zip(SIZE_COSTS).skip(largest) {
            // Room for several candidates is reserved in advance, so that nothing moves during an election.
            for (candidates, penalty) in [(self.members.len(), 0.0), (0, COST_OF_SINGLE_ROW)] {
                let penalty = penalty + size_cost;
                let room = size.room_for(candidates);
                let outer = (room.0 + size.margin(), room.1 + size.margin());
                if let Some((cost, at)) =
                    search.cheapest_below(lowest_cost - penalty, outer, &self.polygons)
                {
                    lowest_cost = cost + penalty;
                    (self.quorum_meter_centre, self.meter_room) = (Some(at), room);
                    area = Some(Rect::around(at, outer.0, outer.1));
                }
            }
        }
        area
    }
}

/// The strategy for sharing the stage among the meters and labels of all sides.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Packing {
    /// Every meter has its full size, and covers as little as possible.
    Overlapping,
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
pub fn layout_partition(
    layout: &StageLayout,
    sides: &[Vec<NodeId>],
    cards: &[ClientRectAndEndpoint],
    reserved: &[Rect],
) -> PartitionLayout {
    divide_stage(layout, sides, cards, reserved, Packing::Overlapping)
}

pub(super) fn divide_stage(
    layout: &StageLayout,
    sides: &[Vec<NodeId>],
    cards: &[ClientRectAndEndpoint],
    reserved: &[Rect],
    packing: Packing,
) -> PartitionLayout {
    let mut taken = [&occupied_areas(layout, cards), reserved].concat();
    if sides.len() < 2 {
        // With two members, their link runs through the centre, so the quorum meter goes below it.
        let below = if layout.members.len() == 2 {
            quorum_meter_outer_size(layout).1
        } else {
            0.0
        };
        let wanted = layout.centre.moved(0.0, below);
        let members = layout.members.iter().map(|member| member.id).collect();
        let mut region = PartitionArea::new(members, Vec::new());
        taken.extend(region.reserve_meter(&PositionSearch {
            layout,
            wanted,
            taken: &taken,
            links: &[],
            packing,
        }));
        return PartitionLayout {
            cuts: Vec::new(),
            side_areas: vec![region],
            occupied_rects: taken,
        };
    }

    let (cuts, polygons) = side_outlines(layout, sides, &taken, cards, packing);
    let mut regions: Vec<PartitionArea> = Vec::new();
    for (members, polygons) in sides.iter().zip(polygons) {
        regions.push(PartitionArea::new(members.clone(), polygons));
    }

    // Place quorum meters before labels. The last side is the smallest, which has the least space.
    let count = sides.len().min(MAX_LABELLED_SIDES);
    for turn in 0..count {
        let region = match packing {
            Packing::Overlapping | Packing::Tight => &mut regions[count - 1 - turn],
            Packing::Roomy => &mut regions[turn],
        };
        taken.extend(region.reserve_meter(&PositionSearch {
            layout,
            wanted: member_centroid(layout, &region.members),
            taken: &taken,
            links: &link_segments(layout, &region.members, cards),
            // A small stage has no room for three full-size meters.
            packing: if count > 2 && packing == Packing::Overlapping {
                Packing::Roomy
            } else {
                packing
            },
        }));
    }
    let is_roomy = layout.quorum_meter_size(1).has_heading;
    let sizes = &[FULL_LABEL_SIZE, SHORT_LABEL_SIZE][usize::from(!is_roomy)..];
    for (members, region) in sides.iter().zip(&mut regions).take(MAX_LABELLED_SIDES) {
        let is_left = member_centroid(layout, members).x < layout.centre.x;
        let corner = Point::new(if is_left { 0.0 } else { layout.width }, layout.height);
        let (polygons, links) = (&region.polygons, link_segments(layout, members, cards));
        let search = PositionSearch {
            layout,
            wanted: corner,
            taken: &taken,
            links: &links,
            packing,
        };
        // Omit a label that would cover something. The quorum meter and the status line give the same information.
        let found = sizes.iter().find_map(|&size| {
            let (_, at) = search.cheapest_below(f64::INFINITY, size, polygons)?;
            let area = Rect::around(at, size.0, size.1);
            let is_free = || total_overlap(&area, &taken) < 0.04 * size.0 * size.1;
            (contains_box(polygons, at, size) && is_free()).then_some((at, area, size))
        });
        if let Some((at, area, size)) = found {
            taken.push(area);
            region.label_placement = Some((at, size == FULL_LABEL_SIZE));
        }
    }
    PartitionLayout {
        cuts,
        side_areas: regions,
        occupied_rects: taken,
    }
}

impl PartitionLayout {
    /// Returns the index of a member's region in [`PartitionLayout::side_areas`].
    pub fn side_index(&self, member: NodeId) -> Option<usize> {
        let mut regions = self.side_areas.iter();
        regions.position(|region| region.members.contains(&member))
    }

    /// Returns the centre of each client's card (box). `endpoints` lists the member that each client is connected to. A
    /// card lies near its member, on the same side of a partition, and outside the ring if there is space.
    ///
    /// `counting` lists the members that currently show a quorum meter (vote or acknowledgement counter). If a card
    /// doesn't fit on its side and that side shows no meter, the card may use the space reserved for the meter.
    pub fn place_client_cards(
        &self,
        layout: &StageLayout,
        endpoints: &[NodeId],
        counting: &[NodeId],
        size: (f64, f64),
    ) -> Vec<Point> {
        /// The length of a client's connection line that leaves space for a request's label, in pixels.
        const WIRE_PX: f64 = 64.0;
        let (size, mut taken) = ((size.0 + 8.0, size.1 + 8.0), self.occupied_rects.clone());
        taken.extend(layout.members.iter().map(|it| layout.power_button_area(it)));
        let place = |id: &NodeId| {
            let (Some(member), Some(region)) = (layout.member(*id), self.side_index(*id)) else {
                return layout.centre;
            };
            let region = &self.side_areas[region];
            // There is usually more space beside the ring than above or below it.
            let outwards = Point::on_unit_circle(member.angle);
            let aside = if outwards.x > 0.01 { 1.0 } else { -1.0 };
            let reach = layout.outer_radius() + WIRE_PX + size.0 / 2.0;
            let down = outwards.y * layout.radius / 2.0;
            let wanted = member.at.moved(aside * reach, down);
            let links = link_segments(layout, &region.members, &[]);
            let mut at = best_position(layout, size, wanted, &region.polygons, &taken, &links);
            let is_counting = region.members.iter().any(|id| counting.contains(id));
            if let Some(meter) = region.quorum_meter_centre.filter(|_| !is_counting)
                && !self.cuts.is_empty()
                && !contains_box(&region.polygons, at, size)
            {
                let ((width, height), mut rest) = (quorum_meter_outer_size(layout), taken.clone());
                rest.retain(|area| *area != Rect::around(meter, width, height));
                at = best_position(layout, size, wanted, &region.polygons, &rest, &links);
            }
            taken.push(Rect::around(at, size.0, size.1));
            at
        };
        endpoints.iter().map(place).collect()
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
fn quorum_meter_outer_size(layout: &StageLayout) -> (f64, f64) {
    let meter = layout.quorum_meter_size(1);
    (meter.width + meter.margin(), meter.height + meter.margin())
}

/// Returns the areas covered by the members and the client cards.
fn occupied_areas(layout: &StageLayout, cards: &[ClientRectAndEndpoint]) -> Vec<Rect> {
    let areas = |member| layout.member_part_areas(member);
    let members = layout.members.iter().flat_map(areas);
    members.chain(cards.iter().map(|(card, _)| *card)).collect()
}

/// The polygons that make up one side of a partition.
type Polygons = Vec<Vec<Point>>;

/// Returns the lines between two or more `sides`, which avoid the `taken` areas, and the polygons of each side.
fn side_outlines(
    layout: &StageLayout,
    sides: &[Vec<NodeId>],
    taken: &[Rect],
    cards: &[ClientRectAndEndpoint],
    packing: Packing,
) -> (Vec<Cut>, Vec<Polygons>) {
    let mut wedges: Vec<(usize, Vec<usize>)> = Vec::new();
    for (side, members) in sides.iter().enumerate() {
        let runs = adjacent_member_runs(layout, members);
        wedges.extend(runs.into_iter().map(|run| (side, run)));
    }
    wedges.shared_sort_by_key(|(_, run)| run[0]);
    let starts: Vec<usize> = wedges.iter().map(|(_, run)| run[0]).collect();
    let borders = PartitionLineRouter::new(layout, taken, cards).route(&starts, packing);
    let (mut cuts, mut polygons) = (Vec::new(), vec![Vec::new(); sides.len()]);
    for (i, (side, run)) in wedges.iter().enumerate() {
        let ([hub, gap, exit], [_, next_gap, next_exit]) =
            (borders[i], borders[(i + 1) % borders.len()]);
        let points = vec![next_exit, next_gap, hub, gap, exit];
        polygons[*side].push(
            [
                points.clone(),
                stage_corners_between(layout, exit, next_exit),
            ]
            .concat(),
        );
        if *side > 0 {
            let behind = run.iter().map(|i| layout.members[*i].id).collect();
            cuts.push(Cut { points, behind });
        }
    }
    (cuts, polygons)
}

pub(crate) fn contains_point(polygons: &[Vec<Point>], point: Point) -> bool {
    let outside = Point::new(-10_007.0, -9_001.0);
    polygons.iter().any(|polygon| {
        let edges = polygon.iter().zip(polygon.iter().cycle().skip(1));
        let crossed = edges.filter(|(a, b)| crossing_fraction(**a, **b, outside, point).is_some());
        crossed.count() % 2 == 1
    })
}

/// Returns whether a box is inside the polygons. It may touch their outline, as it does at the edge of the stage.
fn contains_box(polygons: &[Vec<Point>], centre: Point, (width, height): (f64, f64)) -> bool {
    let corners = box_corners(centre, (width - 2.0, height - 2.0));
    corners.iter().all(|at| contains_point(polygons, *at))
}

fn member_centroid(layout: &StageLayout, members: &[NodeId]) -> Point {
    let points = members.iter().filter_map(|id| layout.member(*id));
    let share = 1.0 / members.len() as f64;
    points.fold(Point::default(), |sum, member| {
        sum.moved(member.at.x * share, member.at.y * share)
    })
}

/// Returns the lines on which messages travel: between the given members, and from each client card to its member.
fn link_segments(
    layout: &StageLayout,
    members: &[NodeId],
    cards: &[ClientRectAndEndpoint],
) -> Vec<(Point, Point)> {
    let position = |id: &NodeId| Some(layout.member(*id)?.at);
    let points: Vec<Point> = members.iter().filter_map(position).collect();
    // Ignore the links of a large side, since they would cover its whole region.
    let pairs = points.iter().enumerate().filter(|_| members.len() <= 9);
    let pairs = pairs.flat_map(|(i, a)| points[..i].iter().map(move |b| (*a, *b)));
    pairs.chain(client_link_segments(layout, cards)).collect()
}

fn client_link_segments(
    layout: &StageLayout,
    cards: &[ClientRectAndEndpoint],
) -> Vec<(Point, Point)> {
    let wire = |(card, member): &ClientRectAndEndpoint| {
        Some((client_link_start(card), layout.member(*member)?.at))
    };
    cards.iter().filter_map(wire).collect()
}

/// Returns the corners of a box, clockwise.
fn box_corners(centre: Point, (width, height): (f64, f64)) -> [Point; 4] {
    [(-0.5, -0.5), (0.5, -0.5), (0.5, 0.5), (-0.5, 0.5)]
        .map(|(x, y)| centre.moved(x * width, y * height))
}

fn total_overlap(area: &Rect, taken: &[Rect]) -> f64 {
    taken.iter().map(|other| area.overlap(other)).sum()
}

/// Returns the best centre for a box that may overlap the `taken` areas if it has to.
fn best_position(
    layout: &StageLayout,
    size: (f64, f64),
    wanted: Point,
    polygons: &[Vec<Point>],
    taken: &[Rect],
    links: &[(Point, Point)],
) -> Point {
    let search = PositionSearch {
        layout,
        wanted,
        taken,
        links,
        packing: Packing::Overlapping,
    };
    let found = search.cheapest_below(f64::INFINITY, size, polygons);
    found.map_or(wanted, |(_, at)| at)
}

/// A grid search for the centre of a box. Roughly in order of importance, the box should avoid the `taken` areas, stay
/// on its side of the partition, avoid the `links`, and be near `wanted`.
struct PositionSearch<'a> {
    layout: &'a StageLayout,
    wanted: Point,
    taken: &'a [Rect],
    links: &'a [(Point, Point)],
    packing: Packing,
}

impl PositionSearch<'_> {
    /// Returns the cost and the centre of the best position on the side with these `polygons`, if it costs less than
    /// `limit`. Unless overlap is allowed, the box covers nothing and its centre lies on that side.
    fn cheapest_below(
        &self,
        limit: f64,
        (width, height): (f64, f64),
        polygons: &[Vec<Point>],
    ) -> Option<(f64, Point)> {
        const COST_OF_WRONG_SIDE: f64 = 10_000.0;
        const COST_OF_LINK: f64 = 170.0;

        const COST_OF_CORNER_OUTSIDE: f64 = 400.0;
        if limit <= 0.0 {
            return None;
        }
        let (layout, wanted, taken, links) = (self.layout, self.wanted, self.taken, self.links);
        let on_stage = |at: Point| {
            Point::new(
                at.x.min(layout.width - width / 2.0).max(width / 2.0),
                at.y.min(layout.height - height / 2.0).max(height / 2.0),
            )
        };
        let step = layout.width.max(layout.height) / 100.0;
        let grid = (0..=(layout.width / step) as u32).flat_map(|x| {
            let rows = 0..=(layout.height / step) as u32;
            rows.map(move |y| Point::new(f64::from(x) * step, f64::from(y) * step))
        });
        let mut best = (limit, wanted);
        for at in [wanted].into_iter().chain(grid).map(on_stage) {
            let mut cost = at.distance(wanted);
            if cost >= best.0 {
                continue;
            }
            let area = Rect::around(at, width, height);
            if self.packing == Packing::Overlapping {
                cost += 3.0 * total_overlap(&area, taken);
            } else if taken.iter().any(|other| area.overlap(other) > 0.0)
                || !polygons.is_empty() && !contains_point(polygons, at)
            {
                continue;
            }
            if cost < best.0 {
                // A box at the edge of the stage touches the polygon's outline.
                let corners = box_corners(at, (width - 2.0, height - 2.0));
                let outside = corners.iter().filter(|it| !contains_point(polygons, **it));
                let diagonals = [(corners[0], corners[2]), (corners[1], corners[3])];
                let crosses = |&(a, b): &(Point, Point)| {
                    let mut diagonals = diagonals.iter();
                    diagonals.any(|&(c, d)| crossing_fraction(a, b, c, d).is_some())
                };
                if !polygons.is_empty() {
                    cost += COST_OF_CORNER_OUTSIDE * outside.count() as f64;
                    cost += COST_OF_WRONG_SIDE * f64::from(!contains_point(polygons, at));
                }
                cost += COST_OF_LINK * f64::from(links.iter().any(crosses));
            }
            if cost < best.0 {
                best = (cost, at);
            }
        }
        (best.0 < limit).then_some(best)
    }
}

/// Returns the corners of the stage between two points on its edge, clockwise.
fn stage_corners_between(layout: &StageLayout, from: Point, to: Point) -> Vec<Point> {
    let (width, height) = (layout.width, layout.height);
    let angle = |at: Point| (at.y - height / 2.0).atan2(at.x - width / 2.0);
    let turn = |at: Point| (angle(at) - angle(from)).rem_euclid(TAU);
    let all = [(0.0, 0.0), (width, 0.0), (width, height), (0.0, height)];
    let mut corners = all.map(|(x, y)| Point::new(x, y)).to_vec();
    corners.retain(|corner| turn(*corner) < turn(to));
    corners.shared_sort_by_key(|corner| (turn(*corner) * 1_000.0) as u32);
    corners
}

/// Routes the borders between a partition's regions around members, client cards and the clients' connection lines.
struct PartitionLineRouter<'a> {
    layout: &'a StageLayout,
    obstacles: &'a [Rect],
    /// The lines that a border should not cross: the clients' connection lines and the borders routed so far.
    lines_to_avoid: Vec<(Point, Point)>,
}

impl<'a> PartitionLineRouter<'a> {
    fn new(
        layout: &'a StageLayout,
        obstacles: &'a [Rect],
        cards: &[ClientRectAndEndpoint],
    ) -> Self {
        PartitionLineRouter {
            layout,
            obstacles,
            lines_to_avoid: client_link_segments(layout, cards),
        }
    }

    /// Routes one border per index `i` in `starts`, passing between members `i - 1` and `i` on the ring. Returns three
    /// points per border: the hub where all borders meet, a point between the two members, and the outer end.
    fn route(&mut self, starts: &[usize], packing: Packing) -> Vec<[Point; 3]> {
        let (hub, gaps) = self.junction_and_gap_points(starts, packing);
        let border = |gap: Point| {
            let exit = self.endpoint_on_stage_edge(hub, gap);
            self.lines_to_avoid.push((gap, exit));
            [hub, gap, exit]
        };
        gaps.into_iter().map(border).collect()
    }

    fn junction_and_gap_points(&self, starts: &[usize], packing: Packing) -> (Point, Vec<Point>) {
        const SHIFTS: [f64; 7] = [0.0, -0.06, 0.06, -0.12, 0.12, -0.2, 0.2];
        let layout = self.layout;
        let spacing = TAU / layout.members.len() as f64;
        // A gap lies on the straight line between two neighbours.
        let depth = (spacing / 2.0).cos().max(0.5);
        let gaps = |start: usize| {
            let gap = move |shift: f64| {
                let at = layout.on_ring(
                    layout.gap_angle_before_member(start) + shift * spacing,
                    depth,
                );
                (shift.abs() * 20.0, at)
            };
            SHIFTS.into_iter().map(gap)
        };
        let (&[first, second], Packing::Overlapping | Packing::Roomy) = (starts, packing) else {
            let gap = |start: &usize| {
                cheapest(
                    gaps(*start)
                        .map(|(cost, at)| (cost + self.segment_cost(layout.centre, at), at)),
                )
            };
            return (layout.centre, starts.iter().map(gap).collect());
        };
        let pairs = gaps(first).flat_map(|a| gaps(second).map(move |b| (a, b)));
        let lines = pairs.flat_map(|((cost_a, a), (cost_b, b))| {
            [0.0, 0.35, 0.7, 1.0].map(|bend| {
                let hub = a.lerp(b, 0.5).lerp(layout.centre, bend);
                let cost = cost_a
                    + cost_b
                    + bend * 12.0
                    + self.segment_cost(hub, a)
                    + self.segment_cost(hub, b);
                (cost, [hub, a, b])
            })
        });
        let [hub, a, b] = cheapest(lines);
        (hub, vec![a, b])
    }

    /// Returns the point at which a border reaches the diagram's edge. The border runs from `hub` to `gap`, a point
    /// between two members, and may bend there to avoid obstacles.
    fn endpoint_on_stage_edge(&self, hub: Point, gap: Point) -> Point {
        let layout = self.layout;
        let straight = (gap.y - hub.y).atan2(gap.x - hub.x);
        cheapest((-10..=10).map(|tenth: i32| {
            let direction = Point::on_unit_circle(straight + f64::from(tenth) * 0.16);
            let until = |at: f64, step: f64, end: f64| {
                (if step > 0.0 { end - at } else { at }) / step.abs().max(1e-9)
            };
            let to_side = until(gap.x, direction.x, layout.width);
            let length = to_side.min(until(gap.y, direction.y, layout.height));
            let exit = gap.moved(direction.x * length, direction.y * length);
            // A border that crosses the ray from the centre through a member would put that member on the wrong side.
            let members = layout.members.iter();
            let mut rays = members.map(|member| layout.centre.lerp(member.at, 50.0));
            let cost = if rays.any(|far| crossing_fraction(gap, exit, layout.centre, far).is_some())
            {
                f64::INFINITY
            } else {
                f64::from(tenth.abs()) * 2.0 + self.segment_cost(gap, exit)
            };
            (cost, exit)
        }))
    }

    /// Returns the cost of a border segment: roughly the length covered by obstacles, plus a penalty per line crossed.
    fn segment_cost(&self, from: Point, to: Point) -> f64 {
        const STEP: f64 = 8.0;
        const COST_OF_CROSSING: f64 = 150.0;
        let steps = (from.distance(to) / STEP).ceil().max(1.0);
        let points = (0..=steps as u32).map(|step| from.lerp(to, f64::from(step) / steps));
        let covered = points.filter(|at| self.obstacles.iter().any(|area| area.has_point(*at)));
        let lines = self.lines_to_avoid.iter();
        let crossed = lines.filter(|(a, b)| crossing_fraction(from, to, *a, *b).is_some());
        covered.count() as f64 * STEP + crossed.count() as f64 * COST_OF_CROSSING
    }
}

/// Returns the first candidate with the lowest cost.
fn cheapest<T: Default>(candidates: impl Iterator<Item = (f64, T)>) -> T {
    let cheapest = candidates.min_by(|a, b| a.0.total_cmp(&b.0));
    cheapest.map(|(_, candidate)| candidate).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The stage sizes on a desktop, laptop, tablet, iframe and phone, each with the size of a client card.
    const STAGE_SIZES: [((f64, f64), (f64, f64)); 5] = [
        ((993.0, 620.0), (202.0, 128.0)),
        ((883.0, 470.0), (202.0, 128.0)),
        ((706.0, 526.0), (202.0, 128.0)),
        ((540.0, 390.0), (120.0, 82.0)),
        ((390.0, 340.0), (120.0, 82.0)),
    ];

    /// Calls `check` with the layout and client cards for every combination of cluster size and stage size.
    fn for_each_layout(check: impl Fn(&StageLayout, &[ClientRectAndEndpoint])) {
        for (size, (width, bottom)) in STAGE_SIZES {
            for count in 1..=9 {
                let ids: Vec<NodeId> = (1..=count).map(NodeId).collect();
                let cards = [0.0, size.0 - width].map(|left| Rect {
                    left,
                    top: 0.0,
                    right: left + width,
                    bottom,
                });
                let via = if count > 2 { [count, 2] } else { [1, count] };
                let wired = [(cards[0], NodeId(via[0])), (cards[1], NodeId(via[1]))];
                check(&StageLayout::with_large_members(&ids, size, &cards), &wired);
            }
        }
    }

    fn meter_overlap(layout: &StageLayout, cards: &[ClientRectAndEndpoint], meter: Point) -> f64 {
        let size = layout.quorum_meter_size(1);
        let taken = occupied_areas(layout, cards);
        total_overlap(&Rect::around(meter, size.width, size.height), &taken)
    }

    #[test]
    fn members_are_readable_and_the_meter_covers_none_of_them() {
        for_each_layout(|layout, cards| {
            assert!(layout.radius >= 16.0, "{layout:?}");
            let PartitionLayout {
                cuts,
                side_areas: regions,
                ..
            } = layout_partition(layout, &[], cards, &[]);
            let overlap = meter_overlap(layout, cards, regions[0].quorum_meter_centre.unwrap());
            assert_eq!((cuts.len(), overlap), (0, 0.0), "{layout:?}");
        });
    }

    #[test]
    fn a_single_member_has_room_for_a_pod_phase() {
        for size in [(390.0, 148.0), (250.0, 530.0)] {
            let layout = StageLayout::with_large_members(&[NodeId(1)], size, &[]);
            let columns = layout.member_metrics().max_value_chars();
            assert!(columns >= "Running".len(), "{layout:?}");
        }
    }

    #[test]
    fn both_sides_of_five_members_have_a_label_and_a_free_meter() {
        for_each_layout(|layout, cards| {
            if layout.members.len() != 5 {
                return;
            }
            for minority in [[2, 3], [4, 5]] {
                let (minority, majority) =
                    (1..=5).map(NodeId).partition(|id| minority.contains(&id.0));
                for region in layout_partition(layout, &[majority, minority], cards, &[]).side_areas
                {
                    let meter = region.quorum_meter_centre.unwrap();
                    assert!(region.label_placement.is_some(), "{layout:?}");
                    assert!(contains_point(&region.polygons, meter), "{layout:?}");
                    assert!(meter_overlap(layout, cards, meter) < 100.0, "{layout:?}");
                }
            }
        });
    }

    #[test]
    fn meters_of_three_sides_cover_nothing() {
        let sides = [1, 2, 3].map(|id| vec![NodeId(id)]);
        for (size, meters) in [((390.0, 160.0), 0..=3), ((900.0, 500.0), 3..=3)] {
            let layout = StageLayout::with_large_members(&sides.concat(), size, &[]);
            let partition = layout_partition(&layout, &sides, &[], &[]);
            let (members, meters_and_labels) = partition
                .occupied_rects
                .split_at(occupied_areas(&layout, &[]).len());
            let areas = partition.side_areas.iter();
            let count = areas.filter_map(|it| it.quorum_meter_centre).count();
            assert!(meters.contains(&count), "{count} meters at {size:?}");
            for area in &meters_and_labels[..count] {
                assert_eq!(total_overlap(area, members), 0.0, "{size:?}");
            }
        }
    }

    #[test]
    fn isolated_members_client_stays_on_its_side_and_off_the_meter() {
        const CARD_SIZE: (f64, f64) = (108.0, 36.0);
        let ids: Vec<NodeId> = (1..=5).map(NodeId).collect();
        for size in [(510.0, 530.0), (600.0, 480.0), (900.0, 600.0)] {
            let layout = StageLayout::with_large_members(&ids, size, &[]);
            for isolated in &ids {
                let (minority, majority) = ids.iter().partition(|id| *id == isolated);
                let division = layout_partition(&layout, &[majority, minority], &[], &[]);
                let region = &division.side_areas[1];
                let card = |counting| {
                    division.place_client_cards(&layout, &[*isolated], counting, CARD_SIZE)[0]
                };
                let is_inside = contains_box(&region.polygons, card(&[]), CARD_SIZE);
                assert!(is_inside, "{size:?} {isolated}");

                let (at, meter) = (card(&ids), layout.quorum_meter_size(1));
                let meter = Rect::around(
                    region.quorum_meter_centre.unwrap(),
                    meter.width,
                    meter.height,
                );
                let overlap = Rect::around(at, CARD_SIZE.0, CARD_SIZE.1).overlap(&meter);
                assert_eq!(overlap, 0.0, "{size:?} {isolated}");
            }
        }
    }

    #[test]
    fn every_member_lies_in_the_region_of_its_own_side_only() {
        for_each_layout(|layout, cards| {
            let ids: Vec<NodeId> = layout.members.iter().map(|member| member.id).collect();
            let mut partitions: Vec<Vec<Vec<NodeId>>> = Vec::new();
            for start in 0..ids.len() {
                let is_valid = |size: &usize| (1..ids.len()).contains(size);
                for size in [1, ids.len() / 2].into_iter().filter(is_valid) {
                    let mut ring = ids.clone();
                    ring.rotate_left(start);
                    partitions.push(vec![ring.split_off(size), ring]);
                }
            }
            if ids.len() >= 4 {
                let every_third = |rest| ids.iter().copied().filter(move |id| id.0 % 3 == rest);
                partitions.push((0..3).map(|rest| every_third(rest).collect()).collect());
            }
            for sides in partitions {
                let (_, regions) = side_outlines(
                    layout,
                    &sides,
                    &occupied_areas(layout, cards),
                    cards,
                    Packing::Overlapping,
                );
                for (side, region) in sides.iter().zip(&regions) {
                    for member in &layout.members {
                        let is_inside = contains_point(region, member.at);
                        let is_on_side = side.contains(&member.id);
                        assert_eq!(is_inside, is_on_side, "{member:?} {sides:?} {region:?}");
                    }
                }
            }
        });
    }
}
