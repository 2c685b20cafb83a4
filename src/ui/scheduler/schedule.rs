//! The frame schedule: decides how often the app re-renders during playback. Uses no browser API.
//!
//! A *frame* is one re-render. A *rate* is in simulated microseconds per wall-clock millisecond, and 0 while paused. A
//! *log change* is progress in a Raft log or a client command. The *look-ahead* simulates past the playhead, so that
//! the stage (cluster diagram) can animate messages that are sent between frames.

/// The most wall-clock time that one frame advances playback by, so that it doesn't jump after the tab was suspended.
pub(crate) const MAX_WALL_US_PER_FRAME: u64 = 1_500_000;
/// The minimum time between two frames while the browser animates network messages. It is also the maximum time between
/// two frames while messages are not animated, as during fast playback.
const MIN_DELAY_MS: u32 = 95;
/// The duration of one display refresh, which is the lower limit for any delay between frames.
const DISPLAY_REFRESH_MS: u32 = 16;
/// The time between two frames as a multiple of the average render time, before clamping.
const RENDER_TIME_DELAY_FACTOR: f64 = 26.0;
/// The time between two regular frames on a `(fast, slow)` machine. A slow machine renders less often, to leave time
/// for handling input.
const FRAME_DELAY_RANGE_MS: (u32, u32) = (295, 795);
/// The equivalent of [`FRAME_DELAY_RANGE_MS`] for the sequence diagram. It is shorter, because that diagram doesn't prepare
/// messages in advance: a new message appears only with the next frame.
const SEQUENCE_VIEW_DELAY_RANGE_MS: (u32, u32) = (195, 395);
/// A wall-clock margin in case the next frame is late. Message animations are precomputed this far past that frame.
const LOOK_AHEAD_MARGIN_MS: u32 = 65;
/// The refresh interval of the side panels under steady load. Users can't read faster.
const PANEL_INTERVAL_US: u64 = 240_000;
/// The refresh interval of expensive data, such as *Why?* explanations and tables.
const DETAILS_INTERVAL_US: u64 = 250_000;
/// The size of the token bucket that limits early frames, which show progress in a Raft log or a client command without
/// delay. Each costs `EARLY_FRAME_COST` tokens. A frame earns one token if no progress is expected soon.
const EARLY_FRAME_BUDGET: u32 = 36;
const EARLY_FRAME_COST: u32 = 3;
/// The highest playback speed at which message animations are precomputed, in simulated microseconds per wall-clock
/// millisecond. Above it, messages move too fast to follow.
const MAX_LOOK_AHEAD_RATE: f64 = 200.0;
// Every regular (not early) frame also refreshes the side panels, and no time is dropped between two frames.
const _: () = assert!(
    PANEL_INTERVAL_US < FRAME_DELAY_RANGE_MS.0 as u64 * 1_000
        && (FRAME_DELAY_RANGE_MS.1 + LOOK_AHEAD_MARGIN_MS) as u64 * 1_000 < MAX_WALL_US_PER_FRAME
);

/// The wall-clock time until the next visible changes in the simulation, assuming no user input.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(crate) struct NextChanges {
    /// The time until a member's role, term or votes change; `None` if not soon.
    pub until_role_change_ms: Option<f64>,
    /// The time until a Raft log or a client command makes progress; `None` if not soon.
    pub until_log_change_ms: Option<f64>,
}

/// The policy for when to re-render during playback. The `Default` value throttles nothing and never simulates past the
/// playhead to precompute animations.
#[derive(Clone, Debug, Default)]
pub(crate) struct FrameSchedule {
    /// Whether the sequence diagram is shown instead of the cluster diagram.
    pub is_sequence_view: bool,
    /// Whether the app runs live in a browser. Only then are refreshes throttled and animations precomputed.
    is_throttling_enabled: bool,
    reduced_motion: bool,
    avg_render_ms: f64,
    /// The tokens left for rendering a frame ahead of schedule when a Raft log changes: see [`EARLY_FRAME_BUDGET`].
    early_frame_budget: u32,
    since_panel_refresh_us: u64,
    since_details_refresh_us: u64,
}

impl FrameSchedule {
    /// Creates the schedule for the live app, which throttles refreshes and precomputes animations.
    pub(crate) fn new_throttled(reduced_motion: bool) -> FrameSchedule {
        FrameSchedule {
            is_throttling_enabled: true,
            reduced_motion,
            early_frame_budget: EARLY_FRAME_BUDGET,
            ..FrameSchedule::default()
        }
    }

    /// Adds a render's duration to the moving average.
    pub(crate) fn record_render_time(&mut self, ms: f64) {
        self.avg_render_ms += (ms - self.avg_render_ms) / 4.0;
    }

    /// Returns the time between two regular frames, which grows with the average render time.
    fn regular_frame_delay_ms(&self) -> u32 {
        let (quick, slow) = if self.is_sequence_view {
            SEQUENCE_VIEW_DELAY_RANGE_MS
        } else {
            FRAME_DELAY_RANGE_MS
        };
        ((self.avg_render_ms * RENDER_TIME_DELAY_FACTOR) as u32).clamp(quick, slow)
    }

    /// Returns the time that a lagging simulation may spend catching up between two renders. It grows with the render
    /// time, so that rendering doesn't starve the simulation.
    pub(crate) fn catch_up_budget_ms(&self) -> f64 {
        const RENDER_TIME_FACTOR: f64 = 4.0;
        (self.avg_render_ms * RENDER_TIME_FACTOR)
            .clamp(f64::from(MIN_DELAY_MS), f64::from(FRAME_DELAY_RANGE_MS.0))
    }

    /// Returns whether rendering is so slow, and frames so rare, that each frame should re-render the whole page.
    pub(crate) fn is_slow_machine(&self) -> bool {
        self.regular_frame_delay_ms() > 2 * FRAME_DELAY_RANGE_MS.0
    }

    /// Returns how far to simulate past the playhead while an idle period is fast-forwarded at `rate`. `idle_us` is the
    /// idle time that remains. Returns 0 if the idle period outlasts the next frame. Otherwise returns `idle_us` plus
    /// [`Self::look_ahead_us`] for the normal speed, `base_rate`.
    pub(crate) fn idle_look_ahead_us(&self, idle_us: u64, rate: f64, base_rate: f64) -> u64 {
        let reach_us = f64::from(self.regular_frame_delay_ms() + LOOK_AHEAD_MARGIN_MS) * rate;
        if idle_us as f64 <= reach_us {
            idle_us + self.look_ahead_us(base_rate)
        } else {
            0
        }
    }

    /// Returns how far to simulate past the playhead in order to precompute message animations: to just after the next
    /// frame. Returns 0 while paused, with reduced motion, or if playback is too fast to follow messages.
    pub(crate) fn look_ahead_us(&self, rate: f64) -> u64 {
        if self.is_throttling_enabled && !self.reduced_motion && rate <= MAX_LOOK_AHEAD_RATE {
            (f64::from(self.regular_frame_delay_ms() + LOOK_AHEAD_MARGIN_MS) * rate) as u64
        } else {
            0
        }
    }

    /// Returns whether the Raft logs change too often for each change to get its own frame.
    pub(crate) fn is_under_steady_load(&self, rate: f64) -> bool {
        self.early_frame_budget < EARLY_FRAME_COST && self.look_ahead_us(rate) > 0
    }

    /// Returns whether the user can follow individual events: playback is paused, or slow and not under steady load.
    pub(crate) fn can_user_follow_events(&self, rate: f64) -> bool {
        rate == 0.0 || self.look_ahead_us(rate) > 0 && !self.is_under_steady_load(rate)
    }

    /// Returns the delay until the next frame. The delay is shortened if a member's role is about to change. It is also
    /// shortened if a Raft log is about to change, but that is rate-limited: under steady load, a frame per log change
    /// would be expensive and too fast to follow.
    pub(crate) fn next_delay_ms(&mut self, rate: f64, next: NextChanges) -> u32 {
        if self.look_ahead_us(rate) == 0 {
            let role_ms = next.until_role_change_ms;
            let role_ms = role_ms.map_or(MIN_DELAY_MS, |ms| ms.ceil() as u32);
            return role_ms.clamp(DISPLAY_REFRESH_MS, MIN_DELAY_MS);
        }
        let max = self.regular_frame_delay_ms();
        let delay =
            |ms: Option<f64>| ms.map_or(max, |ms| (ms.ceil() as u32).clamp(MIN_DELAY_MS, max));
        let (role_ms, log_ms) = (
            delay(next.until_role_change_ms),
            delay(next.until_log_change_ms),
        );
        if next.until_log_change_ms.is_none() {
            self.early_frame_budget = (self.early_frame_budget + 1).min(EARLY_FRAME_BUDGET);
        } else if log_ms < role_ms && self.early_frame_budget >= EARLY_FRAME_COST {
            self.early_frame_budget -= EARLY_FRAME_COST;
            return log_ms;
        }
        role_ms
    }

    /// Adds elapsed playback time to the timers that throttle the side panels and expensive data.
    pub(crate) fn record_elapsed(&mut self, wall_us: u64) {
        self.since_panel_refresh_us = self.since_panel_refresh_us.saturating_add(wall_us);
        self.since_details_refresh_us = self.since_details_refresh_us.saturating_add(wall_us);
    }

    /// Returns whether the side panels may refresh now. They are throttled only under steady load.
    pub(crate) fn are_panels_due(&self) -> bool {
        !self.is_throttling_enabled
            || self.early_frame_budget >= EARLY_FRAME_COST
            || self.since_panel_refresh_us >= PANEL_INTERVAL_US
    }

    /// Restarts the side panels' throttle interval.
    pub(crate) fn mark_panels_refreshed(&mut self) {
        self.since_panel_refresh_us = 0;
    }

    /// Returns whether data that is expensive to compute, such as explanations and tables, is due for a refresh. If so,
    /// restarts the interval until the next refresh.
    pub(crate) fn take_details_refresh_due(&mut self, rate: f64) -> bool {
        let due = !self.is_throttling_enabled
            || rate == 0.0
            || self.since_details_refresh_us >= DETAILS_INTERVAL_US;
        if due {
            self.since_details_refresh_us = 0;
        }
        due
    }

    /// Creates an interactive schedule whose early-frame budget is used up, as under steady load.
    #[cfg(test)]
    pub(crate) fn with_empty_budget(reduced: bool) -> FrameSchedule {
        FrameSchedule {
            early_frame_budget: 0,
            ..FrameSchedule::new_throttled(reduced)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const RATE: f64 = 50.0;

    #[test]
    fn role_change_triggers_frame_after_min_delay() {
        let mut schedule = FrameSchedule::new_throttled(false);
        let change = |ms| NextChanges {
            until_role_change_ms: Some(ms),
            until_log_change_ms: None,
        };
        assert_eq!(schedule.next_delay_ms(RATE, NextChanges::default()), 295);
        assert_eq!(schedule.next_delay_ms(RATE, change(120.5)), 121);
        assert_eq!(schedule.next_delay_ms(RATE, change(3.0)), MIN_DELAY_MS);
        let delay_ms = schedule.next_delay_ms(1_000.0, NextChanges::default());
        assert_eq!(delay_ms, MIN_DELAY_MS, "no look-ahead at this rate");
    }

    #[test]
    fn log_change_triggers_early_frame_while_budget_lasts() {
        let change = NextChanges {
            until_role_change_ms: None,
            until_log_change_ms: Some(100.0),
        };
        let mut schedule = FrameSchedule::new_throttled(false);
        let delays = (0..40).map(|_| schedule.next_delay_ms(RATE, change));
        let early = delays.filter(|ms| *ms == 100).count();
        assert_eq!(early as u32, EARLY_FRAME_BUDGET / EARLY_FRAME_COST);
        assert!(schedule.is_under_steady_load(RATE) && !schedule.can_user_follow_events(RATE));
        for _ in 0..EARLY_FRAME_COST {
            assert_eq!(schedule.next_delay_ms(RATE, NextChanges::default()), 295);
        }
        assert!(schedule.can_user_follow_events(RATE));
        assert_eq!(schedule.next_delay_ms(RATE, change), 100);
    }

    #[test]
    fn slow_machine_renders_less_often_and_looks_further_ahead() {
        let mut schedule = FrameSchedule::new_throttled(false);
        let before = schedule.look_ahead_us(RATE);
        for _ in 0..40 {
            schedule.record_render_time(30.0);
        }
        assert_eq!(schedule.next_delay_ms(RATE, NextChanges::default()), 779);
        assert!(schedule.is_slow_machine() && schedule.look_ahead_us(RATE) > 2 * before);
    }

    #[test]
    fn catch_up_budget_grows_with_render_time() {
        let mut schedule = FrameSchedule::new_throttled(false);
        assert_eq!(schedule.catch_up_budget_ms(), 95.0);
        (0..40).for_each(|_| schedule.record_render_time(50.0));
        assert!((199.0..=200.0).contains(&schedule.catch_up_budget_ms()));
        (0..40).for_each(|_| schedule.record_render_time(900.0));
        assert_eq!(schedule.catch_up_budget_ms(), 295.0, "limits staleness");
    }

    #[test]
    fn panels_are_throttled_only_under_steady_load() {
        assert!(FrameSchedule::new_throttled(false).are_panels_due());
        let mut schedule = FrameSchedule::with_empty_budget(false);
        assert!(!schedule.are_panels_due());
        schedule.record_elapsed(PANEL_INTERVAL_US);
        assert!(schedule.are_panels_due());
        schedule.mark_panels_refreshed();
        assert!(!schedule.are_panels_due());
    }

    #[test]
    fn no_look_ahead_with_reduced_motion_or_while_paused() {
        assert_eq!(FrameSchedule::new_throttled(true).look_ahead_us(RATE), 0);
        assert_eq!(FrameSchedule::new_throttled(false).look_ahead_us(0.0), 0);
    }
}
