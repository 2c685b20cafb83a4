//! [`Window`]: the visible time range of the timeline, with zooming and panning.

use quorum_sim::SimTime;

/// The shortest time range that the user can zoom in to.
const MIN_SPAN_US: u64 = 1_000;

/// The length of the window at the start of a run.
const INITIAL_SPAN_US: u64 = 2_000_000;

/// The visible time range of the timeline.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Window {
    /// The time at the left edge.
    pub from: SimTime,
    /// The length of the time range, in microseconds. Never 0.
    pub span_us: u64,
}

impl Default for Window {
    fn default() -> Window {
        Window::full(SimTime::ZERO)
    }
}

impl Window {
    /// Returns a window from time 0 to a little after `end`. Its length grows in steps of 25%, so that the timeline of
    /// a running simulation is rescaled only occasionally.
    pub fn full(end: SimTime) -> Window {
        let mut span_us = INITIAL_SPAN_US;
        while span_us <= end.0 {
            span_us += span_us / 4;
        }
        Window {
            from: SimTime::ZERO,
            span_us,
        }
    }

    /// Returns the time at the right edge.
    pub fn to(self) -> SimTime {
        self.from.after(self.span_us)
    }

    /// Returns the x coordinate of `time` on a timeline `width` pixels wide, clamped to its edges.
    pub fn x_at(self, time: SimTime, width: u32) -> u32 {
        let since = time.since(self.from).min(self.span_us);
        let x = since.saturating_mul(u64::from(width)) / self.span_us;
        u32::try_from(x).unwrap_or(width)
    }

    /// Returns the time at `x` on a timeline `width` pixels wide.
    pub fn time_at(self, x: u32, width: u32) -> SimTime {
        let width = width.max(1);
        let since = self.span_us.saturating_mul(u64::from(x.min(width))) / u64::from(width);
        self.from.after(since)
    }

    /// Zooms in by `notches` steps, or out if negative, keeping the time `around` in place. `full` is the entire
    /// timeline. Returns `None` if the result would be fully zoomed out.
    pub fn zoomed(self, notches: i32, anchor: SimTime, full: Window) -> Option<Window> {
        let mut span_us = self.span_us;
        for _ in 0..notches.unsigned_abs().min(64) {
            span_us = if notches > 0 {
                span_us / 4 * 3
            } else {
                span_us.saturating_add(span_us / 3)
            };
        }
        self.zoomed_to_span(span_us, anchor, full)
    }

    /// Zooms to a length of `span_us`, keeping the time `around` in place. `full` is the entire timeline. Returns
    /// `None` if the result would be fully zoomed out.
    pub fn zoomed_to_span(self, span_us: u64, anchor: SimTime, full: Window) -> Option<Window> {
        let span_us = span_us.max(MIN_SPAN_US);
        if span_us >= full.span_us {
            return None;
        }
        let fraction = anchor.since(self.from) as f64 / self.span_us as f64;
        let before = (fraction * span_us as f64) as u64;
        let from = SimTime(anchor.0.saturating_sub(before));
        Some(Window { from, span_us }.clamp_to(full))
    }

    /// Pans the window right by `thousandths / 1000` of its width, or left if negative, staying within `full`.
    pub fn panned(self, thousandths: i64, full: Window) -> Window {
        let offset_us = (self.span_us / 1000).saturating_mul(thousandths.unsigned_abs());
        let from = if thousandths < 0 {
            self.from.0.saturating_sub(offset_us)
        } else {
            self.from.0.saturating_add(offset_us)
        };
        let from = SimTime(from);
        Window { from, ..self }.clamp_to(full)
    }

    /// Returns the window unchanged if it contains `time`. Otherwise pans it so that `time` is near the left edge,
    /// without going past the end of `full`, the entire timeline.
    pub fn panned_to_include(self, time: SimTime, full: Window) -> Window {
        if (self.from..=self.to()).contains(&time) {
            return self;
        }
        let from = SimTime(time.0.saturating_sub(self.span_us / 5));
        Window { from, ..self }.clamp_to(full)
    }

    fn clamp_to(self, full: Window) -> Window {
        let last = full.to().0.saturating_sub(self.span_us);
        Window {
            from: SimTime(self.from.0.min(last)),
            ..self
        }
    }
}
