//! The positions of the members and their labels on the stage (cluster diagram).

use super::{Point, Rect, ring_angle};
use quorum_raft::NodeId;
use std::f64::consts::TAU;

/// The position of a member's label (its name and a short status note) relative to its circle.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LabelPlace {
    /// Centred below the member, with the status note on a second line.
    Below,
    /// Centred below the member, with only the name.
    NameOnly,
    /// Hidden for lack of space. Only the number inside the circle identifies the member.
    Hidden,
}

/// The position of a member on the stage (cluster diagram).
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct MemberPlace {
    pub id: NodeId,
    /// The centre of the member's circle.
    pub position: Point,
    /// The member's angle on the ring, in radians clockwise from three o'clock.
    pub angle: f64,
    pub label: LabelPlace,
}

/// The positions of all members on a stage (cluster diagram) of a given size, in CSS pixels.
#[derive(Clone, PartialEq, Debug)]
pub struct StageLayout {
    pub width: f64,
    pub height: f64,
    /// The centre of the ring.
    pub centre: Point,
    /// The horizontal and vertical semi-axes of the ellipse on which the members lie.
    pub axes: (f64, f64),
    /// The radius of a member's circle.
    pub radius: f64,
    /// The members, in clockwise order around the ring.
    pub members: Vec<MemberPlace>,
}

impl StageLayout {
    pub fn member(&self, id: NodeId) -> Option<&MemberPlace> {
        self.members.iter().find(|place| place.id == id)
    }

    /// Returns the radius of the arc that shows a member's election timer.
    pub fn timer_radius(&self) -> f64 {
        self.radius + (self.radius * 0.3).min(7.0)
    }

    /// Returns the radius of a member including its election timer. Messages start and end at this distance.
    pub fn outer_radius(&self) -> f64 {
        self.timer_radius() + self.decoration_scale() * 4.0
    }

    /// Returns the scale factor for details such as the leader's crown: 0.4 for the smallest members, up to 1.
    pub fn decoration_scale(&self) -> f64 {
        (self.radius / 24.0).clamp(0.4, 1.0)
    }

    /// Returns `count` angles that are equally spaced by arc length. With equal angles, members would crowd together at
    /// the ends of a flat ellipse.
    pub(crate) fn equidistant_angles(&self, count: usize) -> Vec<f64> {
        const STEPS: usize = 720;
        let point = |step: usize| self.on_ring(ring_angle(step, STEPS), 1.0);
        let lengths = (0..STEPS).map(|step| point(step).distance(point(step + 1)));
        let total: f64 = lengths.clone().sum();
        let (mut angles, mut passed) = (Vec::new(), 0.0);
        for (step, length) in lengths.enumerate() {
            while angles.len() < count {
                let target_length = total * angles.len() as f64 / count as f64;
                if target_length >= passed + length {
                    break;
                }
                let next = ring_angle(step + 1, STEPS) - ring_angle(step, STEPS);
                angles.push(ring_angle(step, STEPS) + next * (target_length - passed) / length);
            }
            passed += length;
        }
        // Rounding errors may have skipped an angle at the very end of the ring.
        while angles.len() < count {
            angles.push(ring_angle(angles.len(), count));
        }
        angles
    }

    /// Returns the angle halfway between member `index` and the previous one. An `index` past the last member wraps
    /// around and adds a full turn.
    pub(crate) fn gap_angle_before_member(&self, index: usize) -> f64 {
        let count = self.members.len();
        let angle = |i: usize| self.members[i % count].angle + TAU * (i / count) as f64;
        (angle(index + count - 1) + angle(index + count)) / 2.0 - TAU
    }

    /// Returns the point at `angle` on the ring, with its distance from the centre multiplied by `scale`.
    pub(crate) fn on_ring(&self, angle: f64, scale: f64) -> Point {
        let at = Point::on_unit_circle(angle);
        let (x, y) = self.axes;
        self.centre.moved(x * scale * at.x, y * scale * at.y)
    }

    pub(crate) fn stage_rect(&self) -> Rect {
        Rect {
            left: 0.0,
            top: 0.0,
            right: self.width,
            bottom: self.height,
        }
    }
}
