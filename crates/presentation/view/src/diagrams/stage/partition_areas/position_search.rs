//! Finds a free position for a box on one side of a partition.

use super::contains_point;
use crate::diagrams::stage::geometry::{Point, Rect, StageLayout};
use crate::diagrams::stage::partition_lines::crossing_fraction;

/// Returns the best centre for a box that may overlap the `taken` areas if it has to.
pub(crate) fn best_position(
    layout: &StageLayout,
    size: (f64, f64),
    preferred: Point,
    polygons: &[Vec<Point>],
    taken: &[Rect],
    links: &[(Point, Point)],
) -> Point {
    let search = PositionSearch {
        layout,
        preferred,
        taken,
        links,
        may_overlap: true,
    };
    let found = search.cheapest_below(f64::INFINITY, size, polygons);
    found.map_or(preferred, |(_, at)| at)
}

/// A grid search for the centre of a box. Roughly in order of importance, the box should avoid the `taken` areas, stay
/// on its side of the partition, avoid the `links`, and be near `wanted`.
pub(super) struct PositionSearch<'a> {
    pub layout: &'a StageLayout,
    pub preferred: Point,
    pub taken: &'a [Rect],
    pub links: &'a [(Point, Point)],
    pub may_overlap: bool,
}

impl PositionSearch<'_> {
    /// Returns the cost and the centre of the best position on the side with these `polygons`, if it costs less than
    /// `limit`. Unless overlap is allowed, the box covers nothing and its centre lies on that side.
    pub(super) fn cheapest_below(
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
        let (layout, preferred, taken, links) =
            (self.layout, self.preferred, self.taken, self.links);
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
        let mut best = (limit, preferred);
        for at in [preferred].into_iter().chain(grid).map(on_stage) {
            let mut cost = at.distance(preferred);
            if cost >= best.0 {
                continue;
            }
            let area = Rect::around(at, width, height);
            if self.may_overlap {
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

/// Returns whether a box is inside the polygons. It may touch their outline, as it does at the edge of the stage.
pub(crate) fn contains_box(
    polygons: &[Vec<Point>],
    centre: Point,
    (width, height): (f64, f64),
) -> bool {
    let corners = box_corners(centre, (width - 2.0, height - 2.0));
    corners.iter().all(|at| contains_point(polygons, *at))
}

/// Returns the corners of a box, clockwise.
pub(super) fn box_corners(centre: Point, (width, height): (f64, f64)) -> [Point; 4] {
    [(-0.5, -0.5), (0.5, -0.5), (0.5, 0.5), (-0.5, 0.5)]
        .map(|(x, y)| centre.moved(x * width, y * height))
}

pub(super) fn total_overlap(area: &Rect, taken: &[Rect]) -> f64 {
    taken.iter().map(|other| area.overlap(other)).sum()
}
