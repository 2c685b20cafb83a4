//! The coordinate system of the sequence diagram: the visible time range, and conversion between times and pixels.

use crate::diagrams::timeline::{nice_tick_step, tick_times};
use quorum_sim::SimTime;

/// The width of the column of lane names at the left of the sequence diagram, in pixels.
pub const GUTTER_WIDTH: f64 = 78.0;
/// The number of characters of a lane name that fit in the gutter.
pub const MAX_LANE_NAME_CHARS: usize = 10;
/// The height reserved for the time axis above the lanes, in pixels.
const TOP_MARGIN: f64 = 26.0;
const BOTTOM_MARGIN: f64 = 12.0;
/// The fraction of the visible time range that lies to the right of the playhead while the diagram auto-scrolls.
const LOOKAHEAD_FRACTION: f64 = 0.15;
const MIN_TICK_GAP_PX: f64 = 84.0;
/// The shortest time range that the user can zoom in to.
const MIN_SPAN_US: u64 = 1_000;
const DEFAULT_SPAN_US: u64 = 160_000;

/// The visible time range of a sequence diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimeWindow {
    /// The time at the left edge, in microseconds. Negative if the window begins before the start of the run.
    pub from: i64,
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
    /// Returns a window of the same length with the playhead (`now`) near its right edge.
    pub fn following_playhead(self, now: SimTime) -> TimeWindow {
        let ahead = (self.span_us as f64 * LOOKAHEAD_FRACTION) as i64;
        let to = saturating_i64(now.0) + ahead;
        TimeWindow {
            from: (to - saturating_i64(self.span_us)).max(-saturating_i64(self.span_us) / 50),
            ..self
        }
    }

    /// Returns the time at the right edge.
    pub fn to(self) -> SimTime {
        SimTime(u64::try_from(self.from.saturating_add(saturating_i64(self.span_us))).unwrap_or(0))
    }

    /// Returns the time at the left edge, clamped to the start of the run.
    pub fn start(self) -> SimTime {
        SimTime(u64::try_from(self.from).unwrap_or(0))
    }

    /// Returns a window that covers `from..to`, extended to at least `min_us`, with a margin on both sides.
    pub fn covering(from: SimTime, to: SimTime, min_us: u64) -> TimeWindow {
        let span = to.0.saturating_sub(from.0).max(min_us);
        TimeWindow {
            from: saturating_i64(from.0) - saturating_i64(span / 20),
            span_us: span.saturating_mul(5) / 4,
        }
    }

    /// Zooms the window by scaling its length by `thousandths / 1000`, up to `max_us`. The time at `fraction` of the
    /// window's width stays in place.
    pub fn zoomed(self, thousandths: u64, fraction: f64, max_us: u64) -> TimeWindow {
        let span = self.span_us.saturating_mul(thousandths) / 1_000;
        let span_us = span.clamp(MIN_SPAN_US, max_us.max(MIN_SPAN_US));
        let anchor = self.from as f64 + fraction * self.span_us as f64;
        TimeWindow {
            from: (anchor - fraction * span_us as f64) as i64,
            span_us,
        }
    }

    /// Pans the window right by `fraction` of its width, keeping its centre within the run, which ends at `end`.
    pub fn panned(self, fraction: f64, end: SimTime) -> TimeWindow {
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

/// The mapping from times and lane indices to pixel coordinates in a sequence diagram.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Plot {
    pub window: TimeWindow,
    /// The width of the diagram in pixels, including the column of lane names.
    pub width: f64,
    pub height: f64,
}

impl Plot {
    pub fn new(window: TimeWindow, (width, height): (f64, f64)) -> Plot {
        Plot {
            window,
            width,
            height,
        }
    }

    /// Returns the horizontal scale, in pixels per microsecond.
    pub fn px_per_us(&self) -> f64 {
        (self.width - GUTTER_WIDTH).max(1.0) / self.window.span_us as f64
    }

    /// Returns the x coordinate of a time.
    pub fn x(&self, time: SimTime) -> f64 {
        GUTTER_WIDTH + (time.0 as f64 - self.window.from as f64) * self.px_per_us()
    }

    /// Returns the x coordinate of a time, clamped to the edges of the plot area.
    pub fn clamped_x(&self, time: SimTime) -> f64 {
        self.x(time)
            .clamp(GUTTER_WIDTH, self.width.max(GUTTER_WIDTH))
    }

    /// Returns the time at an x coordinate.
    pub fn time_at(&self, x: f64) -> SimTime {
        let us = self.window.from as f64 + (x - GUTTER_WIDTH) / self.px_per_us();
        SimTime(us.max(0.0) as u64)
    }

    /// Returns the fraction of the visible time range, from 0 to 1, that lies to the left of `x`.
    pub fn fraction_at(&self, x: f64) -> f64 {
        ((x - GUTTER_WIDTH) / (self.width - GUTTER_WIDTH).max(1.0)).clamp(0.0, 1.0)
    }

    /// Returns the y coordinate of lane `index`, out of `lanes` evenly spaced lanes.
    pub fn lane_y(&self, index: usize, lanes: usize) -> f64 {
        let height = (self.height - TOP_MARGIN - BOTTOM_MARGIN).max(1.0);
        let pitch = height / lanes.max(1) as f64;
        TOP_MARGIN + pitch * (index as f64 + 0.5)
    }

    /// Returns the y coordinates of the top and bottom of the area that contains the lanes.
    pub fn vertical_extent(&self) -> (f64, f64) {
        (TOP_MARGIN - 4.0, self.height - BOTTOM_MARGIN / 2.0)
    }

    /// Returns the ticks of the time axis, as x coordinate and label.
    pub(crate) fn axis(&self) -> Vec<(f64, String)> {
        let step = nice_tick_step((MIN_TICK_GAP_PX / self.px_per_us()).ceil() as u64);
        let ticks = tick_times(self.window.start(), self.window.to(), step);
        ticks
            .map(|at| (self.x(at), format_tick(at.0, step)))
            .collect()
    }
}

/// Formats a time in microseconds as seconds, with enough decimals to distinguish ticks that are `step` apart.
fn format_tick(time: u64, step: u64) -> String {
    let (seconds, us) = (time / 1_000_000, time % 1_000_000);
    match step {
        0..1_000 => format!("{seconds}.{us:06}"),
        1_000..100_000 => format!("{seconds}.{:03} s", us / 1_000),
        _ => format!("{seconds}.{} s", us / 100_000),
    }
}
