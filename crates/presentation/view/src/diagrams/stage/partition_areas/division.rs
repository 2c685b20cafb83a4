//! Divides the stage into one region per side of a network partition.
//!
//! Members are drawn in a ring, and each block of adjacent members on the same side gets a wedge, like a slice of a
//! pie. The borders lead from a common hub, through the gaps between members, to the edge of the stage. Two sides are
//! thus divided by one line, which is straight unless obstructed.

use super::{ClientRectAndEndpoint, Packing, client_link_segments};
use crate::diagrams::stage::geometry::{Point, Rect, StageLayout};
use crate::diagrams::stage::partition_lines::{Cut, adjacent_member_runs, crossing_fraction};
use quorum_base::SharedSort;
use quorum_raft::NodeId;
use std::f64::consts::TAU;

/// The polygons that make up one side of a partition.
pub(super) type Polygons = Vec<Vec<Point>>;

/// Returns the lines between two or more `sides`, which avoid the `taken` areas, and the polygons of each side.
pub(super) fn side_outlines(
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
        let ([junction, gap, exit], [_, next_gap, next_exit]) =
            (borders[i], borders[(i + 1) % borders.len()]);
        let points = vec![next_exit, next_gap, junction, gap, exit];
        polygons[*side].push(
            [
                points.clone(),
                stage_corners_between(layout, exit, next_exit),
            ]
            .concat(),
        );
        if *side > 0 {
            let isolated_members = run.iter().map(|i| layout.members[*i].id).collect();
            cuts.push(Cut {
                points,
                isolated_members,
            });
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
        let (junction, gaps) = self.junction_and_gap_points(starts, packing);
        let border = |gap: Point| {
            let exit = self.endpoint_on_stage_edge(junction, gap);
            self.lines_to_avoid.push((gap, exit));
            [junction, gap, exit]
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
        let (&[first, second], Packing::Roomy) = (starts, packing) else {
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
                let junction = a.lerp(b, 0.5).lerp(layout.centre, bend);
                let cost = cost_a
                    + cost_b
                    + bend * 12.0
                    + self.segment_cost(junction, a)
                    + self.segment_cost(junction, b);
                (cost, [junction, a, b])
            })
        });
        let [junction, a, b] = cheapest(lines);
        (junction, vec![a, b])
    }

    /// Returns the point at which a border reaches the diagram's edge. The border runs from `hub` to `gap`, a point
    /// between two members, and may bend there to avoid obstacles.
    fn endpoint_on_stage_edge(&self, junction: Point, gap: Point) -> Point {
        let layout = self.layout;
        let straight = (gap.y - junction.y).atan2(gap.x - junction.x);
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
            let mut rays = members.map(|member| layout.centre.lerp(member.position, 50.0));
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
        let covered =
            points.filter(|at| self.obstacles.iter().any(|area| area.contains_point(*at)));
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
