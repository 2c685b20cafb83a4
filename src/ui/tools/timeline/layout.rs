//! What is where in the picture, from top to bottom, in pixels: the marks of requests, then the lanes of members.

use crate::timeline::LatencyBucket;
use crate::view::timeline::TimelineView;

/// The room for the marks in a low window.
const COMPACT_MARKS_HEIGHT_PX: u32 = 40;
/// Lower pictures than this have only a strip for them.
const COMPACT_BELOW_PX: u32 = 120;
/// Lanes are at least this high, if that leaves half of the picture for the marks.
const MIN_LANE_HEIGHT_PX: u32 = 3;
/// The room above the marks, for what the bands are called.
const OUTAGE_LABEL_HEIGHT_PX: u32 = 20;
/// The room between the lowest mark and the lanes, and between the highest one and the edge.
const MARGIN_PX: u32 = 6;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct VerticalLayout {
    /// The places of the highest and the lowest mark, if there are any.
    pub marks_y: Option<(u32, u32)>,
    /// The edges of the lanes.
    pub lanes_y: (u32, u32),
}

impl VerticalLayout {
    /// The plan of a picture of this height, with so many lanes.
    pub fn new(height: u32, timeline: &TimelineView) -> VerticalLayout {
        if !timeline.has_marks {
            return VerticalLayout {
                marks_y: None,
                lanes_y: (0, height),
            };
        }
        let (top, edge) = if height < COMPACT_BELOW_PX {
            (MARGIN_PX, COMPACT_MARKS_HEIGHT_PX.min(height))
        } else {
            let lanes = MIN_LANE_HEIGHT_PX * timeline.lanes.len() as u32;
            (
                OUTAGE_LABEL_HEIGHT_PX,
                height - lanes.clamp(height * 3 / 10, height / 2),
            )
        };
        VerticalLayout {
            marks_y: Some((top, edge.saturating_sub(MARGIN_PX).max(top))),
            lanes_y: (edge, height),
        }
    }

    /// Whether the marks have a strip only.
    pub fn is_compact(&self) -> bool {
        self.marks_y.is_some() && self.lanes_y.1 < COMPACT_BELOW_PX
    }

    /// Where a mark of this height is.
    pub fn latency_to_y(&self, height: LatencyBucket) -> u32 {
        let (top, bottom) = self.marks_y.unwrap_or_default();
        bottom - (bottom - top) * u32::from(height.0) / u32::from(LatencyBucket::MAX.0)
    }

    /// The height of a mark at this place, and how many heights are so many pixels. `None` if no marks are near.
    pub fn y_to_latency(&self, y: f64, pixels: u32) -> Option<(i32, u32)> {
        let (top, bottom) = self.marks_y?;
        let scale = f64::from(LatencyBucket::MAX.0) / f64::from(bottom.saturating_sub(top).max(1));
        // `place` rounds down.
        let height = (f64::from(bottom) - y) * scale;
        let reach = f64::from(pixels) * scale;
        (y < f64::from(self.lanes_y.0)).then_some((height.ceil() as i32, reach.ceil() as u32))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::NodeId;
    use crate::view::timeline::LaneView;

    #[test]
    fn request_marks_are_above_the_lanes_at_every_height() {
        let lane = LaneView {
            member: NodeId(1),
            bars: Vec::new(),
        };
        let timeline = |has_marks: bool, members: usize| TimelineView {
            has_marks,
            lanes: vec![lane.clone(); members],
            ..TimelineView::default()
        };
        for (height, members, lanes) in [
            (166, 5, 117),
            (166, 25, 91),
            (64, 5, COMPACT_MARKS_HEIGHT_PX),
            (0, 5, 0),
        ] {
            let layout = VerticalLayout::new(height, &timeline(true, members));
            assert_eq!(layout.lanes_y, (lanes, height));
            let (highest, lowest) = (
                layout.latency_to_y(LatencyBucket::MAX),
                layout.latency_to_y(LatencyBucket(0)),
            );
            if height > 0 {
                assert!(highest < lowest && lowest < lanes, "{layout:?}");
                assert_eq!(layout.y_to_latency(lowest.into(), 0), Some((0, 0)));
            }
            assert_eq!(
                layout.y_to_latency(height.into(), 0),
                None,
                "there is a lane"
            );
        }
        let layout = VerticalLayout::new(166, &timeline(true, 5));
        for height in 0..=LatencyBucket::MAX.0 {
            let y = layout.latency_to_y(LatencyBucket(height)).into();
            assert_eq!(layout.y_to_latency(y, 0), Some((height.into(), 0)));
        }
        assert_eq!(
            VerticalLayout::new(76, &timeline(false, 5)).lanes_y,
            (0, 76)
        );
    }
}
