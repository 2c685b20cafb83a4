//! Decides when the page is drawn while the run plays. Uses no browser API.
//!
//! A rate is in microseconds of the run per millisecond of wall-clock time; it is 0 while the run is paused.
//! News means that a log or a command has advanced.

/// A frame that took longer counts as one of this length, in microseconds of wall-clock time. So the run does not jump
/// after the browser has been suspended.
pub const MAX_FRAME_US: u64 = 1_500_000;
/// The shortest time between two frames while the stage looks ahead, and the longest while it does not, in
/// milliseconds.
const MIN_DELAY_MS: u32 = 95;
/// The duration of a frame on the screen, in milliseconds: the program never waits for less.
const SCREEN_FRAME_MS: u32 = 16;
/// The time between two frames as a multiple of the time that drawing takes, as long as it is within its limits.
const DELAY_PER_RENDER_TIME: f64 = 26.0;
/// The longest time between two frames in milliseconds, on a fast and on a slow machine. A slow one would otherwise do
/// nothing but draw, and not react to anybody.
const MAX_DELAY_MS: (u32, u32) = (295, 795);
/// The same while the stage shows messages over time: new ones appear at the edge only after they were sent.
const MAX_SEQUENCE_DELAY_MS: (u32, u32) = (195, 395);
/// How much further than to the next frame the stage looks ahead, in milliseconds: that frame may be late.
const LOOK_AHEAD_MARGIN_MS: u32 = 65;
/// How often the tools beside the stage are drawn under a steady load, in microseconds: nobody reads faster.
const PANEL_INTERVAL_US: u64 = 240_000;
/// How often expensive data is looked up (answers to questions, tables), in microseconds.
const DETAILS_INTERVAL_US: u64 = 250_000;
/// The budget for early frames. Each frame without news adds 1, up to `EARLY_FRAME_BUDGET`, and each frame that is drawn early
/// because of news costs `EARLY_FRAME_COST`.
const EARLY_FRAME_BUDGET: u32 = 36;
const EARLY_FRAME_COST: u32 = 3;
/// The highest rate at which the stage looks ahead: nobody can follow a message at a higher one.
const MAX_LOOK_AHEAD_RATE: f64 = 200.0;
// Frames that are not early because of a role change or news also draw the tools beside the stage, and no time is lost
// between two frames.
const _: () = assert!(
    PANEL_INTERVAL_US < MAX_DELAY_MS.0 as u64 * 1_000
        && (MAX_DELAY_MS.1 + LOOK_AHEAD_MARGIN_MS) as u64 * 1_000 < MAX_FRAME_US
);

/// The next visible changes if nobody acts, in milliseconds of wall-clock time from now.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct NextChanges {
    /// When a member changes its role, its term or its votes, if that will be soon.
    pub role_change_ms: Option<f64>,
    /// When a log or a command advances, if that will be soon.
    pub log_change_ms: Option<f64>,
}

/// Decides what is drawn when. The default draws everything at once and does not look ahead.
#[derive(Clone, Debug, Default)]
pub struct FrameSchedule {
    /// Whether the stage shows messages over time.
    pub is_sequence_view: bool,
    /// Whether anybody watches. If so, fewer frames are drawn, and the stage looks ahead.
    is_interactive: bool,
    /// Whether the person prefers reduced motion.
    reduced_motion: bool,
    avg_render_ms: f64,
    /// How many frames without news there were, as far as they are not spent: see [`EARLY_FRAME_BUDGET`].
    early_frame_budget: u32,
    since_panels_us: u64,
    since_details_us: u64,
}

impl FrameSchedule {
    /// The schedule of a page that somebody watches. `reduced`: whether they prefer reduced motion.
    pub fn interactive(reduced: bool) -> FrameSchedule {
        FrameSchedule {
            is_interactive: true,
            reduced_motion: reduced,
            early_frame_budget: EARLY_FRAME_BUDGET,
            ..FrameSchedule::default()
        }
    }

    /// Records how long drawing took, in milliseconds.
    pub fn record_render_time(&mut self, ms: f64) {
        self.avg_render_ms += (ms - self.avg_render_ms) / 4.0;
    }

    /// The time until the next frame if nothing needs one sooner, in milliseconds.
    fn max_delay_ms(&self) -> u32 {
        let (quick, slow) = if self.is_sequence_view {
            MAX_SEQUENCE_DELAY_MS
        } else {
            MAX_DELAY_MS
        };
        ((self.avg_render_ms * DELAY_PER_RENDER_TIME) as u32).clamp(quick, slow)
    }

    /// How long a late run goes on between two frames, in milliseconds: so long that the page does not only draw.
    pub fn catch_up_budget_ms(&self) -> f64 {
        const RENDER_TIME_FACTOR: f64 = 4.0;
        (self.avg_render_ms * RENDER_TIME_FACTOR)
            .clamp(f64::from(MIN_DELAY_MS), f64::from(MAX_DELAY_MS.0))
    }

    /// Whether the machine draws so slowly that all of the page is drawn in each frame.
    pub fn is_slow_machine(&self) -> bool {
        self.max_delay_ms() > 2 * MAX_DELAY_MS.0
    }

    /// How far the stage looks ahead during a quiet time of `idle_us` microseconds, which passes faster: beyond its
    /// end if that comes before the next frame, and otherwise not at all.
    pub fn idle_look_ahead_us(&self, idle_us: u64, rate: f64, base_rate: f64) -> u64 {
        let reach_us = f64::from(self.max_delay_ms() + LOOK_AHEAD_MARGIN_MS) * rate;
        if idle_us as f64 <= reach_us {
            idle_us + self.look_ahead_us(base_rate)
        } else {
            0
        }
    }

    /// How far the stage looks ahead, in microseconds of the run: until after the next frame. Not at all if the run is
    /// paused, or too fast to follow a message.
    pub fn look_ahead_us(&self, rate: f64) -> u64 {
        if self.is_interactive && !self.reduced_motion && rate <= MAX_LOOK_AHEAD_RATE {
            (f64::from(self.max_delay_ms() + LOOK_AHEAD_MARGIN_MS) * rate) as u64
        } else {
            0
        }
    }

    /// Whether there is more news than anybody can follow. Then it is drawn with the next regular frame.
    pub fn is_busy(&self, rate: f64) -> bool {
        self.early_frame_budget < EARLY_FRAME_COST && self.look_ahead_us(rate) > 0
    }

    /// Whether somebody can follow what happens: the run is paused, or slow with quiet times between the news.
    pub fn is_easy_to_follow(&self, rate: f64) -> bool {
        rate == 0.0 || self.look_ahead_us(rate) > 0 && !self.is_busy(rate)
    }

    /// How long the page can stay as it is while the run plays, in milliseconds. Where the stage looks ahead, the page
    /// is drawn again when a member changes its role. It is also drawn when a log or a command advances, as long as the
    /// budget lasts: under a steady load nobody could follow each change, and it would cost too much.
    pub fn next_delay_ms(&mut self, rate: f64, next: NextChanges) -> u32 {
        if self.look_ahead_us(rate) == 0 {
            let role_ms = next
                .role_change_ms
                .map_or(MIN_DELAY_MS, |ms| ms.ceil() as u32);
            return role_ms.clamp(SCREEN_FRAME_MS, MIN_DELAY_MS);
        }
        let max = self.max_delay_ms();
        let delay =
            |ms: Option<f64>| ms.map_or(max, |ms| (ms.ceil() as u32).clamp(MIN_DELAY_MS, max));
        let (role_ms, log_ms) = (delay(next.role_change_ms), delay(next.log_change_ms));
        if next.log_change_ms.is_none() {
            self.early_frame_budget = (self.early_frame_budget + 1).min(EARLY_FRAME_BUDGET);
        } else if log_ms < role_ms && self.early_frame_budget >= EARLY_FRAME_COST {
            self.early_frame_budget -= EARLY_FRAME_COST;
            return log_ms;
        }
        role_ms
    }

    /// Records wall-clock time that has passed while the run played.
    pub fn record_elapsed(&mut self, wall_us: u64) {
        self.since_panels_us = self.since_panels_us.saturating_add(wall_us);
        self.since_details_us = self.since_details_us.saturating_add(wall_us);
    }

    /// Whether it is time to draw what is beside the stage, if anything of it is new.
    pub fn are_panels_due(&self) -> bool {
        !self.is_interactive
            || self.early_frame_budget >= EARLY_FRAME_COST
            || self.since_panels_us >= PANEL_INTERVAL_US
    }

    /// Must be called when the tools beside the stage have got new data.
    pub fn mark_panels_refreshed(&mut self) {
        self.since_panels_us = 0;
    }

    /// Whether it is time to look up expensive data. If so, the caller has to do it.
    pub fn take_details_due(&mut self, rate: f64) -> bool {
        let due =
            !self.is_interactive || rate == 0.0 || self.since_details_us >= DETAILS_INTERVAL_US;
        if due {
            self.since_details_us = 0;
        }
        due
    }

    /// A schedule without a budget for news, as after a steady load.
    #[cfg(test)]
    pub fn with_empty_budget(reduced: bool) -> FrameSchedule {
        FrameSchedule {
            early_frame_budget: 0,
            ..FrameSchedule::interactive(reduced)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const RATE: f64 = 50.0;

    #[test]
    fn role_change_triggers_frame_after_min_delay() {
        let mut schedule = FrameSchedule::interactive(false);
        let change = |ms| NextChanges {
            role_change_ms: Some(ms),
            log_change_ms: None,
        };
        assert_eq!(schedule.next_delay_ms(RATE, NextChanges::default()), 295);
        assert_eq!(schedule.next_delay_ms(RATE, change(120.5)), 121);
        assert_eq!(schedule.next_delay_ms(RATE, change(3.0)), MIN_DELAY_MS);
        assert_eq!(
            schedule.next_delay_ms(1_000.0, NextChanges::default()),
            MIN_DELAY_MS,
            "nobody looks ahead so fast"
        );
    }

    #[test]
    fn log_change_triggers_early_frame_while_budget_lasts() {
        let change = NextChanges {
            role_change_ms: None,
            log_change_ms: Some(100.0),
        };
        let mut schedule = FrameSchedule::interactive(false);
        let early = (0..40)
            .filter(|_| schedule.next_delay_ms(RATE, change) == 100)
            .count();
        assert_eq!(early as u32, EARLY_FRAME_BUDGET / EARLY_FRAME_COST);
        assert!(schedule.is_busy(RATE) && !schedule.is_easy_to_follow(RATE));
        for _ in 0..EARLY_FRAME_COST {
            assert_eq!(schedule.next_delay_ms(RATE, NextChanges::default()), 295);
        }
        assert!(schedule.is_easy_to_follow(RATE));
        assert_eq!(schedule.next_delay_ms(RATE, change), 100);
    }

    #[test]
    fn slow_machine_renders_less_often_and_looks_further_ahead() {
        let mut schedule = FrameSchedule::interactive(false);
        let before = schedule.look_ahead_us(RATE);
        for _ in 0..40 {
            schedule.record_render_time(30.0);
        }
        assert_eq!(schedule.next_delay_ms(RATE, NextChanges::default()), 779);
        assert!(schedule.is_slow_machine() && schedule.look_ahead_us(RATE) > 2 * before);
    }

    #[test]
    fn catch_up_budget_grows_with_render_time() {
        let mut schedule = FrameSchedule::interactive(false);
        assert_eq!(schedule.catch_up_budget_ms(), 95.0);
        (0..40).for_each(|_| schedule.record_render_time(50.0));
        assert!((199.0..=200.0).contains(&schedule.catch_up_budget_ms()));
        (0..40).for_each(|_| schedule.record_render_time(900.0));
        assert_eq!(
            schedule.catch_up_budget_ms(),
            295.0,
            "or the picture would be old"
        );
    }

    #[test]
    fn panels_are_throttled_only_under_steady_load() {
        assert!(FrameSchedule::interactive(false).are_panels_due());
        let mut schedule = FrameSchedule::with_empty_budget(false);
        assert!(!schedule.are_panels_due());
        schedule.record_elapsed(PANEL_INTERVAL_US);
        assert!(schedule.are_panels_due());
        schedule.mark_panels_refreshed();
        assert!(!schedule.are_panels_due());
    }

    #[test]
    fn no_look_ahead_with_reduced_motion_or_while_paused() {
        assert_eq!(FrameSchedule::interactive(true).look_ahead_us(RATE), 0);
        assert_eq!(FrameSchedule::interactive(false).look_ahead_us(0.0), 0);
    }
}
