//! The geometry of the stage (cluster diagram): points, rectangles, layouts and SVG path helpers.
//!
//! Units are CSS pixels, and the origin is the stage's top left corner. Angles are in radians, clockwise from three
//! o'clock (y points down). This module knows nothing about the network or Raft; for partition lines, see
//! [`crate::stage::partition_lines`].

mod kubernetes;
mod label_timing;
mod large_members;
mod layout;
mod markers;
pub(crate) mod placement;

pub use kubernetes::{KubernetesLayout, POD_SIZE};
pub use label_timing::{LabelInterval, Trajectory};
pub(crate) use large_members::fits_full_client_cards;
pub use large_members::{MemberMetrics, QuorumMeterSize};
pub use layout::{LabelPlace, MemberPlace, StageLayout};
pub use markers::{LABEL_OFFSET_PX, LabelSide, StageMarker};

use std::f64::consts::{FRAC_PI_2, PI, TAU};

/// A point on the stage (cluster diagram), in CSS pixels from its top left corner.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    pub fn new(x: f64, y: f64) -> Point {
        Point { x, y }
    }

    /// Interpolates linearly between `self` (at `fraction` 0) and `other` (at 1).
    pub fn lerp(self, other: Point, fraction: f64) -> Point {
        Point::new(
            self.x + (other.x - self.x) * fraction,
            self.y + (other.y - self.y) * fraction,
        )
    }

    pub fn distance(self, other: Point) -> f64 {
        (other.x - self.x).hypot(other.y - self.y)
    }

    /// Returns the point on the unit circle at `angle`, in radians clockwise from three o'clock.
    pub fn on_unit_circle(angle: f64) -> Point {
        let (y, x) = angle.sin_cos();
        Point { x, y }
    }

    /// Returns the point translated by `x` to the right and `y` down.
    pub fn moved(self, x: f64, y: f64) -> Point {
        Point::new(self.x + x, self.y + y)
    }
}

/// An axis-aligned rectangle.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Rect {
    pub left: f64,
    pub top: f64,
    pub right: f64,
    pub bottom: f64,
}

impl Rect {
    pub fn around(centre: Point, width: f64, height: f64) -> Rect {
        Rect {
            left: centre.x - width / 2.0,
            top: centre.y - height / 2.0,
            right: centre.x + width / 2.0,
            bottom: centre.y + height / 2.0,
        }
    }

    /// Returns the rectangle with these edges.
    pub(crate) fn between(left: f64, top: f64, right: f64, bottom: f64) -> Rect {
        Rect {
            left,
            top,
            right,
            bottom,
        }
    }

    /// Returns the rectangle with this top left corner and size.
    pub fn sized(left: f64, top: f64, width: f64, height: f64) -> Rect {
        Rect::between(left, top, left + width, top + height)
    }

    pub fn width(&self) -> f64 {
        self.right - self.left
    }

    pub fn height(&self) -> f64 {
        self.bottom - self.top
    }

    pub(crate) fn centre(&self) -> Point {
        Point::new(
            self.left.midpoint(self.right),
            self.top.midpoint(self.bottom),
        )
    }

    /// Returns whether `point` lies inside the rectangle or on its edge.
    pub(crate) fn contains_point(&self, point: Point) -> bool {
        (self.left..=self.right).contains(&point.x) && (self.top..=self.bottom).contains(&point.y)
    }

    /// Returns the area of the intersection with `other`, in square pixels.
    pub(crate) fn overlap(&self, other: &Rect) -> f64 {
        let width = self.right.min(other.right) - self.left.max(other.left);
        let height = self.bottom.min(other.bottom) - self.top.max(other.top);
        width.max(0.0) * height.max(0.0)
    }

    /// Returns whether `other` lies entirely inside the rectangle.
    pub(crate) fn contains_rect(&self, other: &Rect) -> bool {
        self.left <= other.left
            && self.top <= other.top
            && self.right >= other.right
            && self.bottom >= other.bottom
    }
}

/// Returns the factor by which a stage of this pixel size is scaled: more than 1 on a large screen or a projector.
pub fn stage_zoom((width, height): (f64, f64)) -> f64 {
    const MAX_UNSCALED_SIZE: (f64, f64) = (1_000.0, 620.0);
    (width / MAX_UNSCALED_SIZE.0)
        .min(height / MAX_UNSCALED_SIZE.1)
        .clamp(1.0, 2.0)
}

/// Returns the ring angle of member `i` of `count`, going clockwise from the top. Two members are placed side by side.
pub fn ring_angle(i: usize, count: usize) -> f64 {
    let start = if count == 2 { PI } else { -FRAC_PI_2 };
    start + TAU * i as f64 / count.max(1) as f64
}

/// Returns the filled fraction of an election timer's circle: `(now - started) / scale`, clamped to `0..=1`.
pub fn elapsed_fraction(started: u64, now: u64, scale: u64) -> f64 {
    (now.saturating_sub(started) as f64 / scale.max(1) as f64).min(1.0)
}

/// Returns a message's progress at `now`, from 0 (just sent) to 1 (arrived).
pub fn flight_fraction(sent: u64, arrives: u64, now: u64) -> f64 {
    if arrives <= sent {
        return 1.0;
    }
    (now.saturating_sub(sent) as f64 / (arrives - sent) as f64).clamp(0.0, 1.0)
}

/// Returns the start and end point of a message's path between two members or clients. The path runs slightly to the
/// right of the link, so that messages in opposite directions don't collide. `from_rim` and `to_rim` are the radii of
/// the sender and receiver. The path is shortened so that a label of size `card` barely overlaps either of them.
pub fn message_path(
    (from, from_radius): (Point, f64),
    (to, to_radius): (Point, f64),
    label_size: (f64, f64),
) -> (Point, Point) {
    const OFFSET_PX: f64 = 7.0;
    let length = from.distance(to);
    if length < 1e-9 {
        return (from, to);
    }
    let (x, y) = ((to.x - from.x) / length, (to.y - from.y) / length);
    let clear =
        (label_size.0 / 2.0 / x.abs().max(1e-9)).min(label_size.1 / 2.0 / y.abs().max(1e-9)) * 0.8;
    let (from_radius, to_radius) = (from_radius + clear, to_radius + clear);
    let shrink = (length * 0.6 / (from_radius + to_radius)).clamp(0.0, 1.0);
    let shift = |p: Point| p.moved(-y * OFFSET_PX, x * OFFSET_PX);
    (
        shift(from.moved(x * from_radius * shrink, y * from_radius * shrink)),
        shift(to.moved(-x * to_radius * shrink, -y * to_radius * shrink)),
    )
}

pub fn distance_to_segment(point: Point, from: Point, to: Point) -> f64 {
    let length = from.distance(to);
    if length < 1e-9 {
        return point.distance(from);
    }
    let along = (point.x - from.x) * (to.x - from.x) + (point.y - from.y) * (to.y - from.y);
    let fraction = (along / (length * length)).clamp(0.0, 1.0);
    point.distance(from.lerp(to, fraction))
}

/// Returns SVG path data for a wavy line, which represents a slow link.
pub fn wavy_line_path(from: Point, to: Point) -> String {
    const STEP: f64 = 6.0;
    let length = from.distance(to);
    let steps = (length / STEP) as usize;
    if steps == 0 {
        return String::from("M0 0");
    }
    let (x, y) = ((to.x - from.x) / length, (to.y - from.y) / length);
    let mut path = format!("M{} {}", format_coord(from.x), format_coord(from.y));
    for step in 1..=steps {
        let side = if step % 2 == 0 { 4.0 } else { -4.0 };
        let bend = from.moved(
            x * STEP * (step as f64 - 0.5) - y * side,
            y * STEP * (step as f64 - 0.5) + x * side,
        );
        let end = from.moved(x * STEP * step as f64, y * STEP * step as f64);
        let [a, b, c, d] = [bend.x, bend.y, end.x, end.y].map(format_coord);
        path += &format!("Q{a} {b} {c} {d}");
    }
    path
}

/// Returns SVG path data for an arc around the origin that covers `fraction` of a circle, clockwise from the top.
pub fn arc(radius: f64, fraction: f64) -> String {
    if fraction <= 0.0 {
        return String::from("M0 0");
    }
    // An SVG arc can't draw a full circle, so stop just short of the start.
    let fraction = fraction.min(0.9999);
    let angle = TAU * fraction - FRAC_PI_2;
    let r = format_coord(radius);
    let end = Point::on_unit_circle(angle);
    let (x, y) = (format_coord(radius * end.x), format_coord(radius * end.y));
    let large = u8::from(fraction > 0.5);
    format!("M0 -{r}A{r} {r} 0 {large} 1 {x} {y}")
}

/// Returns the SVG `transform` value that moves the origin to `at`.
pub fn svg_translate(at: Point) -> String {
    format!("translate({} {})", format_coord(at.x), format_coord(at.y))
}

/// Formats a coordinate with at most one decimal, such as `7` or `12.3`.
pub fn format_coord(value: f64) -> String {
    // Adding zero turns a negative zero into a positive one.
    format!("{}", (value * 10.0).round() / 10.0 + 0.0)
}

#[cfg(test)]
mod tests;
