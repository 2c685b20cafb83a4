//! The vertical layout of the timeline chart, in pixels: request marks, plotted by latency, above the member lanes.

use quorum_timeline::LatencyBucket;
use quorum_view::timeline::TimelineView;

/// The height of the request marks' area in a compact timeline chart.
const COMPACT_MARKS_HEIGHT_PX: u32 = 40;
/// The chart height below which the timeline uses the compact layout.
const COMPACT_BELOW_PX: u32 = 120;
/// The minimum height of a member's lane, unless the lanes would then take more than half of the chart. It fits a name.
pub(crate) const MIN_LANE_HEIGHT_PX: u32 = 10;
/// The space above the request marks, reserved for outage labels.
const OUTAGE_LABEL_HEIGHT_PX: u32 = 20;
/// The margin between the latency plot and the member lanes below it. The compact layout also has it above the plot.
const VERTICAL_GAP_PX: u32 = 6;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct VerticalLayout {
    /// The y coordinates of the highest and lowest latency, or `None` if the chart has no request marks.
    pub marks_y_range: Option<(u32, u32)>,
    /// The y coordinates of the top and bottom of the lane area.
    pub lanes_y_range: (u32, u32),
}

impl VerticalLayout {
    /// Computes the layout of a timeline chart that is `height` pixels tall.
    pub(crate) fn new(height: u32, timeline: &TimelineView) -> VerticalLayout {
        if !timeline.has_request_marks {
            return VerticalLayout {
                marks_y_range: None,
                lanes_y_range: (0, height),
            };
        }
        let (top, edge) = if height < COMPACT_BELOW_PX {
            (VERTICAL_GAP_PX, COMPACT_MARKS_HEIGHT_PX.min(height))
        } else {
            let lanes = MIN_LANE_HEIGHT_PX * timeline.lanes.len() as u32;
            let lanes = lanes.clamp(height * 3 / 10, height / 2);
            (OUTAGE_LABEL_HEIGHT_PX, height - lanes)
        };
        VerticalLayout {
            marks_y_range: Some((top, edge.saturating_sub(VERTICAL_GAP_PX).max(top))),
            lanes_y_range: (edge, height),
        }
    }

    /// Returns the top and the height of one of `count` lanes, in pixels.
    pub(crate) fn lane(&self, index: usize, count: usize) -> (u32, u32) {
        let (top, bottom) = self.lanes_y_range;
        // With one or two lanes, keep the height that three would have.
        let edge = |index: usize| top + (bottom - top) * index as u32 / count.max(3) as u32;
        (edge(index), (edge(index + 1) - edge(index)).max(1))
    }

    /// Returns whether the chart is so short that its request marks get only a narrow strip.
    pub(crate) fn is_compact(&self) -> bool {
        self.marks_y_range.is_some() && self.lanes_y_range.1 < COMPACT_BELOW_PX
    }

    /// Returns the y coordinate of a request mark in the given latency bucket.
    pub(crate) fn latency_to_y(&self, height: LatencyBucket) -> u32 {
        let (top, bottom) = self.marks_y_range.unwrap_or_default();
        bottom - (bottom - top) * u32::from(height.0) / u32::from(LatencyBucket::MAX.0)
    }

    /// Converts a pointer position and hit radius (`y` and `pixels`) to units of latency buckets, as
    /// `(bucket, radius)`. Returns `None` if `y` is below the latency plot, or the chart has no such plot.
    pub(crate) fn y_to_latency(&self, y: f64, pixels: u32) -> Option<(i32, u32)> {
        let (top, bottom) = self.marks_y_range?;
        let scale = f64::from(LatencyBucket::MAX.0) / f64::from(bottom.saturating_sub(top).max(1));
        // Round up below, because `latency_to_y` rounds down.
        let height = (f64::from(bottom) - y) * scale;
        let reach = f64::from(pixels) * scale;
        (y < f64::from(self.lanes_y_range.0)).then_some((height.ceil() as i32, reach.ceil() as u32))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_raft::NodeId;
    use quorum_view::timeline::LaneView;

    #[test]
    fn request_marks_are_above_the_lanes_at_every_height() {
        let lane = LaneView {
            member: NodeId(1),
            bars: Vec::new(),
        };
        let timeline = |has_request_marks: bool, members: usize| TimelineView {
            has_request_marks,
            lanes: vec![lane.clone(); members],
            ..TimelineView::default()
        };
        for (height, members, lanes) in [
            (166, 5, 116),
            (166, 25, 83),
            (64, 5, COMPACT_MARKS_HEIGHT_PX),
            (0, 5, 0),
        ] {
            let layout = VerticalLayout::new(height, &timeline(true, members));
            assert_eq!(layout.lanes_y_range, (lanes, height));
            let highest = layout.latency_to_y(LatencyBucket::MAX);
            let lowest = layout.latency_to_y(LatencyBucket(0));
            if height > 0 {
                assert!(highest < lowest && lowest < lanes, "{layout:?}");
                assert_eq!(layout.y_to_latency(lowest.into(), 0), Some((0, 0)));
            }
            let at_bottom = layout.y_to_latency(height.into(), 0);
            assert_eq!(at_bottom, None, "the bottom belongs to the lanes");
        }
        let layout = VerticalLayout::new(166, &timeline(true, 5));
        for height in 0..=LatencyBucket::MAX.0 {
            let y = layout.latency_to_y(LatencyBucket(height)).into();
            assert_eq!(layout.y_to_latency(y, 0), Some((height.into(), 0)));
        }
        let without_marks = VerticalLayout::new(76, &timeline(false, 5));
        assert_eq!(without_marks.lanes_y_range, (0, 76));
    }
}
