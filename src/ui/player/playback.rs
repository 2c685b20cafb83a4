//! Playback state and speeds: converts elapsed wall-clock time to simulated time.

use crate::ui::scheduler::MAX_WALL_US_PER_FRAME;
use quorum_view::auto_speed::SpeedLevel;
use quorum_words::tr;

/// The speeds, slowest first, as numerator and denominator.
const SPEED_RATIOS: [(u32, u32); 13] = [
    (1, 1000),
    (1, 500),
    (1, 200),
    (1, 100),
    (1, 50),
    (1, 20),
    (1, 10),
    (1, 5),
    (1, 2),
    (1, 1),
    (2, 1),
    (5, 1),
    (10, 1),
];

/// A playback speed: one of a few steps on a logarithmic scale from 1/1000× to 10× real time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Speed(usize);

/// The default is slow enough for a newcomer to read a message in flight.
impl Default for Speed {
    fn default() -> Speed {
        Speed(4)
    }
}

/// The index of 1× in `SPEED_RATIOS`.
const REAL_TIME_INDEX: usize = 9;
/// The speed-ups for skipping idle periods, as `(minimum idle time in microseconds, steps)`. Playback moves that many
/// steps up `SPEED_RATIOS`; three steps are about 10× faster.
const IDLE_SPEEDUPS: [(u64, usize); 2] = [(300_000, 5), (8_000, 3)];

impl Speed {
    /// The index of the fastest speed. The slowest has index 0.
    pub(crate) const MAX_INDEX: usize = SPEED_RATIOS.len() - 1;

    /// Returns the speed with index `step`, where 0 is the slowest. An index that is too large gives the fastest.
    pub(crate) fn from_index(step: usize) -> Speed {
        Speed(step.min(Speed::MAX_INDEX))
    }

    /// Parses a speed label without its `×`, such as `1/20`.
    pub(crate) fn from_label(label: &str) -> Option<Speed> {
        let mut all = (0..=Speed::MAX_INDEX).map(Speed::from_index);
        all.find(|speed| speed.label().trim_end_matches('×') == label)
    }

    pub(crate) fn index(self) -> usize {
        self.0
    }

    /// Returns the next faster speed, saturating at the fastest.
    pub(crate) fn faster(self) -> Speed {
        Speed::from_index(self.0 + 1)
    }

    /// Returns the next slower speed, saturating at the slowest.
    pub(crate) fn slower(self) -> Speed {
        Speed(self.0.saturating_sub(1))
    }

    /// Returns the simulated microseconds per wall-clock millisecond.
    pub(crate) fn us_per_ms(self) -> f64 {
        let (numerator, denominator) = SPEED_RATIOS[self.0];
        1_000.0 * f64::from(numerator) / f64::from(denominator)
    }

    /// Returns this speed as a multiple of the default speed.
    pub(crate) fn relative_to_default(self) -> f64 {
        self.us_per_ms() / Speed::default().us_per_ms()
    }

    /// Returns [`Self::relative_to_default`] as text, such as `0.5×`. Formatting a float would enlarge every page.
    pub(crate) fn relative_label(self) -> String {
        let hundredths = (self.relative_to_default() * 100.0).round() as u32;
        let text = format!("{}.{:02}", hundredths / 100, hundredths % 100);
        format!("{}×", text.trim_end_matches('0').trim_end_matches('.'))
    }

    /// Returns the speed as a factor, such as `1/20×`.
    pub(crate) fn label(self) -> String {
        format_ratio(SPEED_RATIOS[self.0])
    }

    /// Returns the speed in words, such as `20× slower`.
    pub(crate) fn long_label(self) -> String {
        describe_ratio(SPEED_RATIOS[self.0])
    }
}

fn format_ratio(ratio: (u32, u32)) -> String {
    match ratio {
        (numerator, 1) => format!("{numerator}×"),
        (numerator, denominator) => format!("{numerator}/{denominator}×"),
    }
}

fn describe_ratio(ratio: (u32, u32)) -> String {
    match ratio {
        (1, 1) => tr!("speed.real").to_owned(),
        (1, times) => tr!("speed.slower", n = times),
        (times, _) => tr!("speed.faster", n = times),
    }
}

/// The wall-clock time for which playback stays slow after a fault that may cost the leader its quorum. It applies only
/// while the app chooses the speed automatically.
const FAULT_SLOWDOWN_WALL_US: u64 = 4_000_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct AutoSpeedState {
    level: SpeedLevel,
    /// The remaining wall-clock time for which playback stays slower than real time after the user has injected a
    /// fault.
    post_fault_slowdown_us: u64,
}

impl AutoSpeedState {
    fn slowdown(self) -> u32 {
        match self.level {
            SpeedLevel::RealTime if self.post_fault_slowdown_us > 0 => SpeedLevel::Idle.slowdown(),
            level => level.slowdown(),
        }
    }
}

/// The reason why simulated time is on hold although playback is on.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum PlaybackHold {
    #[default]
    None,
    /// On hold for the given wall-clock microseconds, so that the user can look at an event.
    Timed(u64),
    /// On hold until the user acts.
    ForUser,
}

/// A reason to suspend playback, which resumes by itself once no reason is left.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum PauseReason {
    /// The user is dragging the playhead.
    Scrubbing,
    /// The answer to *Why?* is open or loading.
    Explanation,
    /// The *Share* dialog is open.
    Sharing,
}

/// The playback state. It converts wall-clock time to simulated time without losing fractions of a microsecond.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Playback {
    /// Whether playback is on. Simulated time still stands still for a [`PauseReason`] or a [`PlaybackHold`].
    pub is_playing: bool,
    pub speed: Speed,
    /// Whether `speed` comes from the speed menu, so that a lesson leaves it alone.
    pub is_speed_pinned: bool,
    /// Whether each [`PauseReason`] applies.
    pause_reasons: [bool; 3],
    pub hold: PlaybackHold,
    /// The state of automatic speed, in which cluster activity sets the pace. `None` at a fixed [`Playback::speed`].
    auto_speed: Option<AutoSpeedState>,
    /// The number of steps up `SPEED_RATIOS` by which playback is currently sped up, because the cluster is idle.
    speedup_steps: usize,
    /// The remaining wall-clock time for which [`Playback::speed_up_controller_wait`] is disabled after user input.
    speedup_cooldown_us: u64,
    sim_time_remainder: u64,
    /// The wall-clock microseconds `(played, dropped)` since the achieved speed was last computed. Time is dropped when
    /// the machine is too slow to simulate it.
    played_and_dropped_us: (u64, u64),
    /// The share of the chosen speed that the machine achieves, in basis points; `None` if it is at least 90%.
    achieved_basis_points: Option<u64>,
}

impl Playback {
    /// Creates a playback that is playing at the default speed.
    pub(crate) fn new_playing() -> Playback {
        Playback {
            is_playing: true,
            ..Playback::default()
        }
    }

    /// Returns the simulated microseconds per wall-clock millisecond, or 0 while time stands still.
    pub(crate) fn rate(&self) -> f64 {
        let (numerator, denominator) = self.speed_ratio();
        if self.is_playing && !self.is_suspended() && self.hold == PlaybackHold::None {
            1_000.0 * f64::from(numerator) / f64::from(denominator)
        } else {
            0.0
        }
    }

    pub(crate) fn set_paused_for(&mut self, reason: PauseReason, is_paused: bool) {
        self.pause_reasons[reason as usize] = is_paused;
    }

    pub(crate) fn is_paused_for(&self, reason: PauseReason) -> bool {
        self.pause_reasons[reason as usize]
    }

    /// Returns whether any [`PauseReason`] applies.
    pub(crate) fn is_suspended(&self) -> bool {
        self.pause_reasons.contains(&true)
    }

    /// Returns whether playback is on, but on hold because of a [`PlaybackHold`].
    pub(crate) fn is_on_hold(&self) -> bool {
        self.is_playing && !self.is_suspended() && self.hold != PlaybackHold::None
    }

    /// Returns whether the UI should show playback as on. That includes timed holds, but not waiting for the user.
    pub(crate) fn appears_playing(&self) -> bool {
        self.is_playing && self.hold != PlaybackHold::ForUser
    }

    /// Pauses or resumes playback, and ends any [`PlaybackHold`].
    pub(crate) fn toggle(&mut self) {
        self.is_playing = !self.appears_playing();
        self.hold = PlaybackHold::None;
    }

    /// Counts down a [`PlaybackHold::Timed`] by `wall_us`.
    pub(crate) fn count_down_hold(&mut self, wall_us: u64) {
        if let PlaybackHold::Timed(left) = self.hold {
            self.hold = match left.saturating_sub(wall_us) {
                0 => PlaybackHold::None,
                left => PlaybackHold::Timed(left),
            };
        }
    }

    /// Converts elapsed wall-clock time to simulated microseconds at the fixed speed, including any idle speed-up.
    pub(crate) fn wall_to_sim_us(&mut self, wall_us: u64) -> u64 {
        self.speedup_cooldown_us = self.speedup_cooldown_us.saturating_sub(wall_us);
        let (numerator, denominator) = SPEED_RATIOS[self.speed_with_speedup().0];
        let total =
            wall_us.min(MAX_WALL_US_PER_FRAME) * u64::from(numerator) + self.sim_time_remainder;
        let denominator = u64::from(denominator);
        self.sim_time_remainder = total % denominator;
        total / denominator
    }

    /// Records the wall-clock time that was played, and the time that was dropped because the machine is too slow.
    pub(crate) fn record_wall_time(&mut self, passed_us: u64, lost_us: u64) {
        const SAMPLE_WINDOW_US: u64 = 1_000_000;
        let passed_us = self.played_and_dropped_us.0 + passed_us;
        let lost_us = self.played_and_dropped_us.1 + lost_us;
        self.played_and_dropped_us = (passed_us, lost_us);
        if passed_us + lost_us >= SAMPLE_WINDOW_US {
            let reached = 10_000 * passed_us / (passed_us + lost_us);
            self.achieved_basis_points = Some(reached).filter(|reached| *reached < 9_000);
            self.played_and_dropped_us = (0, 0);
        }
    }

    /// Returns [`Self::long_speed_label`], or the achieved speed if the machine can't keep up.
    pub(crate) fn actual_speed_label(&self) -> String {
        let (numerator, denominator) = SPEED_RATIOS[self.speed.0];
        match self.achieved_basis_points {
            Some(reached) if self.is_playing && !self.is_auto_speed() => {
                let hundredths = u64::from(numerator) * reached / u64::from(denominator) / 100;
                format!("{}.{:02}×", hundredths / 100, hundredths % 100)
            }
            _ => self.long_speed_label(),
        }
    }

    /// Speeds up playback while the cluster is idle, at most to real time. `idle_us` is the idle period's length.
    pub(crate) fn speed_up_idle(&mut self, idle_us: u64) {
        let found = IDLE_SPEEDUPS.iter().find(|(from, _)| idle_us >= *from);
        self.set_speedup_steps(found.map_or(0, |(_, steps)| *steps));
    }

    /// Disables [`Playback::speed_up_controller_wait`] for a few seconds, so that the user has time to act again.
    pub(crate) fn record_user_input(&mut self) {
        self.speedup_cooldown_us = 4_000_000;
    }

    /// Speeds up playback while the Kubernetes demo's controllers are waiting. `length_us` is the simulated length of
    /// the wait. It is never shortened below four real seconds, so that the user can read what they are waiting for.
    pub(crate) fn speed_up_controller_wait(&mut self, length_us: u64) {
        const MIN_READING_MS: f64 = 4_000.0;
        let leaves_time = |steps: &usize| {
            length_us as f64 / Speed::from_index(self.speed.0 + steps).us_per_ms() >= MIN_READING_MS
        };
        let has_recent_input = self.speedup_cooldown_us > 0;
        let (_, max_steps) = IDLE_SPEEDUPS[0];
        let max = if has_recent_input { 0 } else { max_steps };
        self.set_speedup_steps((0..=max).rfind(leaves_time).unwrap_or(0));
    }

    fn set_speedup_steps(&mut self, steps: usize) {
        if steps != self.speedup_steps {
            (self.speedup_steps, self.sim_time_remainder) = (steps, 0);
        }
    }

    /// Returns whether an idle period is speeding up playback. Never `true` if the chosen speed is real time or faster.
    pub(crate) fn is_sped_up(&self) -> bool {
        self.speed_with_speedup() != self.speed
    }

    /// Returns the chosen speed plus any idle speed-up.
    fn speed_with_speedup(&self) -> Speed {
        let step = (self.speed.0 + self.speedup_steps).min(REAL_TIME_INDEX);
        Speed::from_index(step.max(self.speed.0))
    }

    /// Returns the current speed, automatic or fixed, as `(numerator, denominator)`.
    fn speed_ratio(&self) -> (u32, u32) {
        let automatic = self.auto_speed.map(|auto| (1, auto.slowdown()));
        automatic.unwrap_or(SPEED_RATIOS[self.speed_with_speedup().0])
    }

    /// Returns the automatic speed, or else the chosen speed without any idle speed-up.
    fn displayed_ratio(&self) -> (u32, u32) {
        let chosen = SPEED_RATIOS[self.speed.0];
        self.auto_speed.map_or(chosen, |auto| (1, auto.slowdown()))
    }

    /// Returns the automatic or chosen speed in words, such as `70× slower`.
    pub(crate) fn long_speed_label(&self) -> String {
        describe_ratio(self.displayed_ratio())
    }

    /// Returns the automatic or chosen speed as a factor, such as `1/70×`.
    pub(crate) fn speed_label(&self) -> String {
        format_ratio(self.displayed_ratio())
    }

    pub(crate) fn is_auto_speed(&self) -> bool {
        self.auto_speed.is_some()
    }

    /// Lets the speed follow the cluster's activity automatically, until [`Playback::set_speed`] is called.
    pub(crate) fn enable_auto_speed(&mut self) {
        self.auto_speed = Some(AutoSpeedState::default());
        (self.speedup_steps, self.sim_time_remainder) = (0, 0);
    }

    pub(super) fn set_auto_speed_level(&mut self, level: SpeedLevel) {
        if let Some(automatic) = &mut self.auto_speed {
            automatic.level = level;
        }
    }

    pub(super) fn start_post_fault_slowdown(&mut self) {
        if let Some(automatic) = &mut self.auto_speed {
            automatic.post_fault_slowdown_us = FAULT_SLOWDOWN_WALL_US;
        }
    }

    /// Returns the wall-clock time until the current [`PlaybackHold::Timed`] ends, or else until the temporary slowdown after a
    /// fault ends. `None` if neither is in progress, or while playback waits for the user.
    pub(super) fn wall_us_until_change(&self) -> Option<u64> {
        match self.hold {
            PlaybackHold::Timed(us) => Some(us),
            PlaybackHold::ForUser => None,
            PlaybackHold::None => {
                Some(self.auto_speed?.post_fault_slowdown_us).filter(|us| *us > 0)
            }
        }
    }

    /// Plays at the automatic speed for at most `wall_us` of wall-clock time and `limit_us` of simulated time. Also
    /// stops when the temporary slowdown after a fault ends. Returns the elapsed `(simulated, wall-clock)`
    /// microseconds.
    pub(super) fn spend_wall_time(&mut self, wall_us: u64, limit_us: Option<u64>) -> (u64, u64) {
        let slowdown = u64::from(self.speed_ratio().1);
        // This drops less than 0.1 ms of remainder from a slower speed.
        self.sim_time_remainder %= slowdown;
        let until_limit = limit_us.map(|us| {
            us.saturating_mul(slowdown)
                .saturating_sub(self.sim_time_remainder)
        });
        let limits = until_limit.into_iter().chain(self.wall_us_until_change());
        let spent_us = limits.fold(wall_us, u64::min);
        if let Some(automatic) = &mut self.auto_speed {
            automatic.post_fault_slowdown_us =
                automatic.post_fault_slowdown_us.saturating_sub(spent_us);
        }
        let total = spent_us + self.sim_time_remainder;
        self.sim_time_remainder = total % slowdown;
        (total / slowdown, spent_us)
    }

    /// Sets a fixed speed, which turns automatic speed off.
    pub(crate) fn set_speed(&mut self, speed: Speed) {
        (self.speed, self.auto_speed) = (speed, None);
        (self.played_and_dropped_us, self.achieved_basis_points) = ((0, 0), None);
        self.sim_time_remainder = 0;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn default_speed_is_a_fiftieth_and_rises_while_idle() {
        let mut playback = Playback::new_playing();
        assert_eq!(playback.speed.label(), "1/50×");
        let passes = |playback: &mut Playback, idle_us| {
            playback.speed_up_idle(idle_us);
            playback.wall_to_sim_us(1_000_000)
        };
        assert_eq!(passes(&mut playback, 0), 20_000);
        assert_eq!(passes(&mut playback, 90_000), 200_000);
        assert_eq!(passes(&mut playback, 900_000), 1_000_000);
        playback.set_speed(Speed::from_index(REAL_TIME_INDEX + 1));
        let passed_us = passes(&mut playback, 900_000);
        assert_eq!(passed_us, 2_000_000, "no speed-up beyond real time");
    }

    #[test]
    fn the_scale_goes_from_a_thousandth_to_ten_and_stops_there() {
        assert_eq!(Speed::from_index(0).label(), "1/1000×");
        assert_eq!(Speed::from_index(0).slower(), Speed::from_index(0));
        assert_eq!(Speed::from_index(99).label(), "10×");
        assert_eq!(Speed::from_index(99).faster(), Speed::from_index(99));
        assert_eq!(Speed::from_index(9).long_label(), "real time");
    }

    #[test]
    fn every_step_is_faster_than_the_one_before() {
        let value = |(n, d): (u32, u32)| f64::from(n) / f64::from(d);
        assert!(SPEED_RATIOS.windows(2).all(|s| value(s[0]) < value(s[1])));
    }

    #[test]
    fn no_fraction_of_a_microsecond_is_lost() {
        let mut playback = Playback::default();
        playback.set_speed(Speed::from_index(0));
        let passed: u64 = (0..60).map(|_| playback.wall_to_sim_us(16_667)).sum();
        assert_eq!(passed, 60 * 16_667 / 1000);
    }

    #[test]
    fn wait_ends_on_timeout_or_play() {
        let mut playback = Playback::new_playing();
        playback.hold = PlaybackHold::Timed(150_000);
        assert!(playback.rate() == 0.0 && playback.is_on_hold() && playback.appears_playing());
        playback.count_down_hold(100_000);
        playback.count_down_hold(100_000);
        assert!(playback.rate() > 0.0);
        playback.hold = PlaybackHold::ForUser;
        playback.count_down_hold(100_000);
        assert!(playback.is_on_hold() && !playback.appears_playing());
        playback.toggle();
        assert!(playback.rate() > 0.0);
        playback.toggle();
        assert!(!playback.is_playing);
    }

    #[test]
    fn label_shows_actual_speed_on_slow_machine() {
        let mut playback = Playback::new_playing();
        playback.set_speed(Speed::from_index(Speed::MAX_INDEX));
        let mut label = |passed_us, lost_us| {
            playback.record_wall_time(passed_us, lost_us);
            playback.actual_speed_label()
        };
        assert_eq!(label(1_000_000, 0), "10× faster");
        assert_eq!(label(30_000, 570_000), "10× faster", "too short to tell");
        assert_eq!(label(20_000, 380_000), "0.50×");
        assert_eq!(
            label(950_000, 50_000),
            "10× faster",
            "a small lag is ignored"
        );
        playback.record_wall_time(250_000, 750_000);
        assert_eq!(playback.actual_speed_label(), "2.50×");
        playback.set_speed(Speed::from_index(REAL_TIME_INDEX));
        assert_eq!(playback.actual_speed_label(), "real time");
    }

    #[test]
    fn a_hidden_tab_does_not_jump() {
        let mut playback = Playback::default();
        playback.set_speed(Speed::from_index(9));
        assert_eq!(
            playback.wall_to_sim_us(3_600_000_000),
            MAX_WALL_US_PER_FRAME
        );
    }
}
