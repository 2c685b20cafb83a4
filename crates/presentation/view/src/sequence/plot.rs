//! Converts moments to positions.

use crate::timeline::{nice_tick_step, tick_times};
use quorum_sim::SimTime;

/// The room on the left for the names of the lanes.
pub const GUTTER: f64 = 78.0;
/// As many letters of a name fit there.
pub const MAX_LANE_NAME_CHARS: usize = 10;
/// The room above the lanes for the axis.
const TOP_MARGIN: f64 = 26.0;
/// The room below the lanes.
const BOTTOM_MARGIN: f64 = 12.0;
/// The share of the view between the playhead, while the view follows it, and the right edge.
const LOOKAHEAD_FRACTION: f64 = 0.15;
/// The smallest distance between two marks of the axis.
const MIN_TICK_GAP_PX: f64 = 84.0;
/// The shortest time in sight, in microseconds.
const MIN_SPAN_US: u64 = 1_000;
/// The time in sight at first, in microseconds.
const DEFAULT_SPAN_US: u64 = 160_000;

/// The time in sight.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimeWindow {
    /// The moment at the left edge, in microseconds; a run begins at 0, and a view may begin
    /// before it.
    pub from: i64,
    /// How long it is, in microseconds.
    pub span_us: u64,
}

impl Default for TimeWindow {
    fn default() -> TimeWindow {
        TimeWindow {
            from: 0,
            span_us: DEFAULT_SPAN_US,
        }
    }
}

impl TimeWindow {
    /// The same time span with the playhead near its right edge.
    pub fn following(self, now: SimTime) -> TimeWindow {
        let ahead = (self.span_us as f64 * LOOKAHEAD_FRACTION) as i64;
        let to = saturating_i64(now.0) + ahead;
        TimeWindow {
            from: (to - saturating_i64(self.span_us)).max(-saturating_i64(self.span_us) / 50),
            ..self
        }
    }

    /// The moment at the right edge.
    pub fn to(self) -> SimTime {
        SimTime(u64::try_from(self.from.saturating_add(saturating_i64(self.span_us))).unwrap_or(0))
    }

    /// The moment at the left edge, not before the run.
    pub fn start(self) -> SimTime {
        SimTime(u64::try_from(self.from).unwrap_or(0))
    }

    /// A view of this time, at least `min_us` long, with room on both sides.
    pub fn around(from: SimTime, to: SimTime, min_us: u64) -> TimeWindow {
        let span = to.0.saturating_sub(from.0).max(min_us);
        TimeWindow {
            from: saturating_i64(from.0) - saturating_i64(span / 20),
            span_us: span.saturating_mul(5) / 4,
        }
    }

    /// The view with its length scaled by thousandths, up to `max_us`. The moment at `fraction` of its width stays
    /// where it is.
    pub fn scaled(self, thousandths: u64, fraction: f64, max_us: u64) -> TimeWindow {
        let span = self.span_us.saturating_mul(thousandths) / 1_000;
        let span_us = span.clamp(MIN_SPAN_US, max_us.max(MIN_SPAN_US));
        let anchor = self.from as f64 + fraction * self.span_us as f64;
        TimeWindow {
            from: (anchor - fraction * span_us as f64) as i64,
            span_us,
        }
    }

    /// The view, moved to the right by this share of its width, but not so far that nothing of the run is in sight.
    pub fn moved(self, fraction: f64, end: SimTime) -> TimeWindow {
        let half = saturating_i64(self.span_us) / 2;
        let from = self.from + (fraction * self.span_us as f64) as i64;
        TimeWindow {
            from: from.clamp(-half, (saturating_i64(end.0) - half).max(-half)),
            ..self
        }
    }
}

fn saturating_i64(value: u64) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}

/// Where moments and lanes are.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Plot {
    /// The time in sight.
    pub view: TimeWindow,
    /// The width of the whole picture.
    pub width: f64,
    pub height: f64,
}

impl Plot {
    /// A picture of this size.
    pub fn new(view: TimeWindow, (width, height): (f64, f64)) -> Plot {
        Plot {
            view,
            width,
            height,
        }
    }

    /// How many pixels a microsecond is.
    pub fn scale(&self) -> f64 {
        (self.width - GUTTER).max(1.0) / self.view.span_us as f64
    }

    /// The position of a moment.
    pub fn x(&self, time: SimTime) -> f64 {
        GUTTER + (time.0 as f64 - self.view.from as f64) * self.scale()
    }

    /// The position of a moment, or the edge beyond which it lies.
    pub fn x_within(&self, time: SimTime) -> f64 {
        self.x(time).clamp(GUTTER, self.width.max(GUTTER))
    }

    /// The moment at a position.
    pub fn time_at(&self, x: f64) -> SimTime {
        let us = self.view.from as f64 + (x - GUTTER) / self.scale();
        SimTime(us.max(0.0) as u64)
    }

    /// The share of the time in sight that lies left of a position.
    pub fn fraction_at(&self, x: f64) -> f64 {
        ((x - GUTTER) / (self.width - GUTTER).max(1.0)).clamp(0.0, 1.0)
    }

    /// The vertical position of a lane.
    pub fn y(&self, index: usize, lanes: usize) -> f64 {
        let height = (self.height - TOP_MARGIN - BOTTOM_MARGIN).max(1.0);
        let pitch = height / lanes.max(1) as f64;
        TOP_MARGIN + pitch * (index as f64 + 0.5)
    }

    /// The upper and the lower edge of the lanes.
    pub fn vertical_extent(&self) -> (f64, f64) {
        (TOP_MARGIN - 4.0, self.height - BOTTOM_MARGIN / 2.0)
    }

    /// The marks of the axis: position and time.
    pub fn axis(&self) -> Vec<(f64, String)> {
        let step = nice_tick_step((MIN_TICK_GAP_PX / self.scale()).ceil() as u64);
        let ticks = tick_times(self.view.start(), self.view.to(), step);
        ticks
            .map(|at| (self.x(at), format_tick(at.0, step)))
            .collect()
    }
}

/// A moment with as many digits as its neighbours need to differ.
fn format_tick(time: u64, step: u64) -> String {
    let (seconds, us) = (time / 1_000_000, time % 1_000_000);
    match step {
        0..1_000 => format!("{seconds}.{us:06}"),
        1_000..100_000 => format!("{seconds}.{:03} s", us / 1_000),
        _ => format!("{seconds}.{} s", us / 100_000),
    }
}
