//! Places a box in the free space beside a point of the cluster diagram.

use super::{Point, Rect, StageLayout};
use std::f64::consts::PI;

impl StageLayout {
    /// Returns the centre for a box next to `anchor` (a point and a radius to keep clear), avoiding the `taken` areas.
    pub fn place_box(&self, anchor: (Point, f64), size: (f64, f64), taken: &[Rect]) -> Point {
        self.best_position(anchor, size, taken).1
    }

    /// Returns `(penalty, centre)` for the best position of a box next to `anchor`. Overlapping `taken` adds a penalty.
    pub(crate) fn best_position(
        &self,
        anchor: (Point, f64),
        size: (f64, f64),
        taken: &[Rect],
    ) -> (f64, Point) {
        let candidates = self.candidate_positions(anchor, size);
        let costs = candidates.map(|(far, at)| (10.0 * total_overlap(at, size, taken) + far, at));
        let cheapest = costs.min_by(|a, b| a.0.total_cmp(&b.0));
        cheapest.unwrap_or((f64::INFINITY, anchor.0))
    }

    /// Returns `(penalty, centre)` candidates for a box at least `rim` away from `near`. The penalty is lowest for a
    /// box that is close to `near` and on the side facing away from the centre of the ring of members.
    pub(crate) fn candidate_positions(
        &self,
        (near, radius): (Point, f64),
        size: (f64, f64),
    ) -> impl Iterator<Item = (f64, Point)> {
        const DISTANCES: [f64; 6] = [0.0, 14.0, 30.0, 50.0, 75.0, 105.0];
        const ANGLES: [f64; 14] = [
            0.0, 0.3, -0.3, 0.6, -0.6, 0.9, -0.9, 1.3, -1.3, 1.8, -1.8, 2.4, -2.4, PI,
        ];
        let half = (size.0 / 2.0 + 4.0, size.1 / 2.0 + 4.0);
        let (centre, far) = (self.centre, self.centre.distance(near));
        let outwards = if far > 0.0 {
            Point::new((near.x - centre.x) / far, (near.y - centre.y) / far)
        } else {
            Point::new(1.0, 0.0)
        };
        let offsets = DISTANCES.into_iter();
        let offsets = offsets.flat_map(|distance| ANGLES.map(|turn| (distance, turn)));
        offsets.map(move |(distance, turn)| {
            let turned = Point::on_unit_circle(turn);
            let x = outwards.x * turned.x - outwards.y * turned.y;
            let y = outwards.y * turned.x + outwards.x * turned.y;
            let reach_x = radius + 12.0 + half.0 + distance;
            let reach_y = radius + 10.0 + half.1 + distance;
            let preferred = near.moved(reach_x * x, reach_y * y);
            let at = Point::new(
                preferred.x.clamp(half.0, (self.width - half.0).max(half.0)),
                preferred
                    .y
                    .clamp(half.1, (self.height - half.1).max(half.1)),
            );
            let penalty = distance + 2.0 * preferred.distance(at) + 45.0 * f64::abs(turn);
            (penalty, at)
        })
    }
}

/// Returns the total overlap between a box centred at `at` and the `taken` areas, in square pixels.
pub(crate) fn total_overlap(at: Point, size: (f64, f64), taken: &[Rect]) -> f64 {
    let rect = Rect::around(at, size.0, size.1);
    taken.iter().map(|area| area.overlap(&rect)).sum()
}
