//! What is where in the picture, from top to bottom, in pixels: the marks of requests, then the lanes of members.

use crate::timeline::LatencyBucket;
use crate::view::timeline::TimelineView;

/// The room for the marks in a low window.
const STRIP: u32 = 40;
/// Lower pictures than this have only a strip for them.
const LOW: u32 = 120;
/// Lanes are at least this high, if that leaves half of the picture for the marks.
const LANE: u32 = 3;
/// The room above the marks, for what the bands are called.
const NAMES: u32 = 20;
/// The room between the lowest mark and the lanes, and between the highest one and the edge.
const MARGIN: u32 = 6;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Plan {
    /// The places of the highest and the lowest mark, if there are any.
    pub marks: Option<(u32, u32)>,
    /// The edges of the lanes.
    pub lanes: (u32, u32),
}

impl Plan {
    /// The plan of a picture of this height, with so many lanes.
    pub fn of(height: u32, picture: &TimelineView) -> Plan {
        if !picture.has_marks {
            return Plan {
                marks: None,
                lanes: (0, height),
            };
        }
        let (top, edge) = match height < LOW {
            true => (MARGIN, STRIP.min(height)),
            false => {
                let lanes = LANE * picture.lanes.len() as u32;
                (NAMES, height - lanes.clamp(height * 3 / 10, height / 2))
            }
        };
        Plan {
            marks: Some((top, edge.saturating_sub(MARGIN).max(top))),
            lanes: (edge, height),
        }
    }

    /// Whether the marks have a strip only.
    pub fn is_low(&self) -> bool {
        self.marks.is_some() && self.lanes.1 < LOW
    }

    /// Where a mark of this height is.
    pub fn place(&self, height: LatencyBucket) -> u32 {
        let (top, bottom) = self.marks.unwrap_or_default();
        bottom - (bottom - top) * u32::from(height.0) / u32::from(LatencyBucket::MAX.0)
    }

    /// The height of a mark at this place, and how many heights are so many pixels. `None` if no marks are near.
    pub fn height(&self, y: f64, pixels: u32) -> Option<(i32, u32)> {
        let (top, bottom) = self.marks?;
        let scale = f64::from(LatencyBucket::MAX.0) / f64::from(bottom.saturating_sub(top).max(1));
        // `place` rounds down.
        let height = (f64::from(bottom) - y) * scale;
        let reach = f64::from(pixels) * scale;
        (y < f64::from(self.lanes.0)).then_some((height.ceil() as i32, reach.ceil() as u32))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::NodeId;
    use crate::view::timeline::LaneView;

    #[test]
    fn marks_are_above_the_lanes_and_a_low_picture_has_a_strip_for_them() {
        let lane = LaneView {
            member: NodeId(1),
            bars: Vec::new(),
        };
        let picture = |has_marks: bool, members: usize| TimelineView {
            has_marks,
            lanes: vec![lane.clone(); members],
            ..TimelineView::default()
        };
        for (height, members, lanes) in [(166, 5, 117), (166, 25, 91), (64, 5, STRIP), (0, 5, 0)] {
            let plan = Plan::of(height, &picture(true, members));
            assert_eq!(plan.lanes, (lanes, height));
            let (highest, lowest) = (plan.place(LatencyBucket::MAX), plan.place(LatencyBucket(0)));
            if height > 0 {
                assert!(highest < lowest && lowest < lanes, "{plan:?}");
                assert_eq!(plan.height(lowest.into(), 0), Some((0, 0)));
            }
            assert_eq!(plan.height(height.into(), 0), None, "there is a lane");
        }
        let plan = Plan::of(166, &picture(true, 5));
        for height in 0..=LatencyBucket::MAX.0 {
            let place = plan.place(LatencyBucket(height)).into();
            assert_eq!(plan.height(place, 0), Some((height.into(), 0)));
        }
        assert_eq!(Plan::of(76, &picture(false, 5)).lanes, (0, 76));
    }
}
