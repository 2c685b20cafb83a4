//! Playback: how much virtual time passes while somebody watches.

use crate::ui::pace::LONGEST_FRAME_US;
use crate::view::auto_speed::SpeedLevel;
use crate::words::tr;

/// The speeds, slowest first, as numerator and denominator.
const STEPS: [(u32, u32); 13] = [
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

/// A speed: one of a few steps on a logarithmic scale, from 1/1000 of real time to 10 times.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Speed(usize);

/// Slow enough for a newcomer to read a message while it flies.
impl Default for Speed {
    fn default() -> Speed {
        Speed(4)
    }
}

/// The step of real time.
const REAL: usize = 9;
/// How long a quiet time has to be, in microseconds, and how many steps faster it passes. Three steps are about ten
/// times.
const WHILES: [(u64, usize); 2] = [(300_000, 5), (8_000, 3)];

impl Speed {
    /// The fastest step; the slowest is 0.
    pub const FASTEST: usize = STEPS.len() - 1;

    /// The speed of a step; the fastest if there is no such step.
    pub fn at(step: usize) -> Speed {
        Speed(step.min(Speed::FASTEST))
    }

    /// The speed with this label, which needs no `×`.
    pub fn labelled(label: &str) -> Option<Speed> {
        let mut all = (0..=Speed::FASTEST).map(Speed::at);
        all.find(|speed| speed.label().trim_end_matches('×') == label)
    }

    pub fn step(self) -> usize {
        self.0
    }

    /// One step faster, if there is one.
    pub fn faster(self) -> Speed {
        Speed::at(self.0 + 1)
    }

    /// One step slower, if there is one.
    pub fn slower(self) -> Speed {
        Speed(self.0.saturating_sub(1))
    }

    /// How many microseconds of the run pass in a millisecond.
    pub fn us_per_ms(self) -> f64 {
        let (numerator, denominator) = STEPS[self.0];
        1_000.0 * f64::from(numerator) / f64::from(denominator)
    }

    /// How much faster than usual it is.
    pub fn times(self) -> f64 {
        self.us_per_ms() / Speed::default().us_per_ms()
    }

    /// For example `1/20×`.
    pub fn label(self) -> String {
        label(STEPS[self.0])
    }

    /// For a lesson: `20× slower`.
    pub fn words(self) -> String {
        words(STEPS[self.0])
    }

    /// The same for a screen reader: `1/20 of real time`.
    pub fn description(self) -> String {
        match STEPS[self.0] {
            (1, 1) => tr!("speed.real").to_owned(),
            (numerator, 1) => tr!("speed.times", n = numerator),
            (numerator, denominator) => {
                let part = format!("{numerator}/{denominator}");
                tr!("speed.part", part = part)
            }
        }
    }
}

fn label(ratio: (u32, u32)) -> String {
    match ratio {
        (numerator, 1) => format!("{numerator}×"),
        (numerator, denominator) => format!("{numerator}/{denominator}×"),
    }
}

fn words(ratio: (u32, u32)) -> String {
    match ratio {
        (1, 1) => tr!("speed.real").to_owned(),
        (1, times) => tr!("speed.slower", n = times),
        (times, _) => tr!("speed.faster", n = times),
    }
}

/// The time for which automatic playback stays slow after a partition, in microseconds of wall-clock time.
const GRACE_PERIOD_US: u64 = 4_000_000;

/// The state of automatic speed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct Automatic {
    tempo: SpeedLevel,
    /// The rest of the grace period, in which playback does not run in real time, in microseconds.
    grace_us: u64,
}

impl Automatic {
    fn slowdown(self) -> u32 {
        match self.tempo {
            SpeedLevel::RealTime if self.grace_us > 0 => SpeedLevel::Idle.slowdown(),
            tempo => tempo.slowdown(),
        }
    }
}

/// Why no time passes in a run that plays.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Wait {
    /// Time passes.
    #[default]
    Not,
    /// There is something to look at, for this many microseconds of wall-clock time.
    Looks(u64),
    /// The person has to do something first.
    Acts,
}

/// Turns wall time into virtual time, without losing fractions of microseconds on the way.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Playback {
    /// Whether the run plays. No time passes even so while it is held or waits.
    pub playing: bool,
    pub speed: Speed,
    /// Whether somebody holds the playhead. Then no time passes.
    pub held: bool,
    pub wait: Wait,
    /// `None` while [`Playback::speed`] applies.
    automatic: Option<Automatic>,
    /// How many steps faster time passes now because of a quiet time.
    quicker: usize,
    /// How much longer a person may be about to do more, in microseconds of wall-clock time.
    thinks_us: u64,
    carry: u64,
    /// How much wall-clock time has passed in the run since its real speed was computed, and how much was lost.
    watched: (u64, u64),
    /// How much of the speed the machine reaches, in hundredths of a percent, if that is not all of it.
    reached: Option<u64>,
}

impl Playback {
    /// Plays at the default speed.
    pub fn playing() -> Playback {
        Playback {
            playing: true,
            ..Playback::default()
        }
    }

    /// Microseconds of the run per millisecond of wall-clock time; 0 while no time passes.
    pub fn rate(&self) -> f64 {
        let (numerator, denominator) = self.ratio();
        match self.playing && !self.held && self.wait == Wait::Not {
            true => 1_000.0 * f64::from(numerator) / f64::from(denominator),
            false => 0.0,
        }
    }

    /// Whether the run plays but waits.
    pub fn waits(&self) -> bool {
        self.playing && !self.held && self.wait != Wait::Not
    }

    /// Whether a person would say that the run plays: a short pause to look at something does not count.
    pub fn seems_to_play(&self) -> bool {
        self.playing && self.wait != Wait::Acts
    }

    /// Pauses, or plays again.
    pub fn toggle(&mut self) {
        self.playing = !self.seems_to_play();
        self.wait = Wait::Not;
    }

    /// Counts wall-clock time while the run waits.
    pub fn pass_waiting(&mut self, wall_us: u64) {
        if let Wait::Looks(left) = self.wait {
            self.wait = match left.saturating_sub(wall_us) {
                0 => Wait::Not,
                left => Wait::Looks(left),
            };
        }
    }

    /// The virtual microseconds that pass during `wall_us` of a playing page.
    pub fn pass(&mut self, wall_us: u64) -> u64 {
        self.thinks_us = self.thinks_us.saturating_sub(wall_us);
        let (numerator, denominator) = STEPS[self.present().0];
        let total = wall_us.min(LONGEST_FRAME_US) * u64::from(numerator) + self.carry;
        let denominator = u64::from(denominator);
        self.carry = total % denominator;
        total / denominator
    }

    /// Notes how much wall-clock time has passed in the run, and how much was lost since the machine is too slow.
    pub fn watch(&mut self, passed_us: u64, lost_us: u64) {
        const LOOK_US: u64 = 1_000_000;
        let (passed_us, lost_us) = (self.watched.0 + passed_us, self.watched.1 + lost_us);
        self.watched = (passed_us, lost_us);
        if passed_us + lost_us >= LOOK_US {
            let reached = 10_000 * passed_us / (passed_us + lost_us);
            self.reached = Some(reached).filter(|reached| *reached < 9_000);
            self.watched = (0, 0);
        }
    }

    /// The speed as the page shows it: how fast the run really is, if the machine is too slow for the chosen speed.
    pub fn label(&self) -> String {
        let (numerator, denominator) = STEPS[self.speed.0];
        match self.reached {
            Some(reached) if self.playing => {
                let hundredths = u64::from(numerator) * reached / u64::from(denominator) / 100;
                format!("{}.{:02}×", hundredths / 100, hundredths % 100)
            }
            _ => self.speed.label(),
        }
    }

    /// Makes a quiet time of `quiet_us` microseconds pass faster, but no faster than real time.
    pub fn hurry(&mut self, quiet_us: u64) {
        let found = WHILES.iter().find(|(from, _)| quiet_us >= *from);
        self.quicken(found.map_or(0, |(_, steps)| *steps));
    }

    /// Notes that a person has done something. They get time for their next move, before a wait passes faster.
    pub fn touch(&mut self) {
        self.thinks_us = 4_000_000;
    }

    /// Makes a wait of `length_us` microseconds pass faster, but leaves the time to read what is waited for.
    pub fn hurry_through(&mut self, length_us: u64) {
        const READING_MS: f64 = 4_000.0;
        let leaves_time = |steps: &usize| {
            length_us as f64 / Speed::at(self.speed.0 + steps).us_per_ms() >= READING_MS
        };
        let most = if self.thinks_us > 0 { 0 } else { WHILES[0].1 };
        self.quicken((0..=most).rfind(leaves_time).unwrap_or(0));
    }

    fn quicken(&mut self, quicker: usize) {
        if quicker != self.quicker {
            (self.quicker, self.carry) = (quicker, 0);
        }
    }

    /// Whether time passes faster because of a quiet time. From real time on, it never does.
    pub fn hurries(&self) -> bool {
        self.present() != self.speed
    }

    /// The speed at this moment, also during a quiet time.
    fn present(&self) -> Speed {
        let quicker = (self.speed.0 + self.quicker).min(REAL);
        Speed::at(quicker.max(self.speed.0))
    }

    /// The speed at this moment, as numerator and denominator.
    fn ratio(&self) -> (u32, u32) {
        let automatic = self.automatic.map(|it| (1, it.slowdown()));
        automatic.unwrap_or(STEPS[self.present().0])
    }

    /// Returns the speed that the viewer has chosen or that automatic playback uses now: `70× slower`.
    pub fn present_words(&self) -> String {
        words(self.automatic.map_or(STEPS[self.speed.0], |_| self.ratio()))
    }

    /// Returns the same as a factor: `1/70×`.
    pub fn present_label(&self) -> String {
        label(self.automatic.map_or(STEPS[self.speed.0], |_| self.ratio()))
    }

    pub fn is_automatic(&self) -> bool {
        self.automatic.is_some()
    }

    /// Switches to automatic speed, until [`Playback::set_speed`] is called.
    pub fn set_automatic(&mut self) {
        self.automatic = Some(Automatic::default());
        (self.quicker, self.carry) = (0, 0);
    }

    pub(super) fn set_tempo(&mut self, tempo: SpeedLevel) {
        if let Some(automatic) = &mut self.automatic {
            automatic.tempo = tempo;
        }
    }

    pub(super) fn start_grace_period(&mut self) {
        if let Some(automatic) = &mut self.automatic {
            automatic.grace_us = GRACE_PERIOD_US;
        }
    }

    /// Returns the wall-clock time until a hold or the grace period ends, in microseconds.
    pub(super) fn until_change_us(&self) -> Option<u64> {
        match self.wait {
            Wait::Looks(us) => Some(us),
            Wait::Acts => None,
            Wait::Not => Some(self.automatic?.grace_us).filter(|us| *us > 0),
        }
    }

    /// Plays at the automatic speed for at most `wall_us`, and no further than the end of the grace period or `limit_us`
    /// of virtual time. Returns the virtual and the wall-clock time that have passed, in microseconds.
    pub(super) fn pass_up_to(&mut self, wall_us: u64, limit_us: Option<u64>) -> (u64, u64) {
        let slowdown = u64::from(self.ratio().1);
        // The remainder from a slower tempo is less than a tenth of a millisecond.
        self.carry %= slowdown;
        let until_limit = limit_us.map(|us| us.saturating_mul(slowdown).saturating_sub(self.carry));
        let limits = until_limit.into_iter().chain(self.until_change_us());
        let spent_us = limits.fold(wall_us, u64::min);
        if let Some(automatic) = &mut self.automatic {
            automatic.grace_us = automatic.grace_us.saturating_sub(spent_us);
        }
        let total = spent_us + self.carry;
        self.carry = total % slowdown;
        (total / slowdown, spent_us)
    }

    /// Sets a fixed speed.
    pub fn set_speed(&mut self, speed: Speed) {
        (self.speed, self.automatic) = (speed, None);
        (self.carry, self.watched, self.reached) = (0, (0, 0), None);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_starts_at_a_fiftieth_and_hurries_while_nothing_is_to_be_seen() {
        let mut playback = Playback::playing();
        assert_eq!(playback.speed.label(), "1/50×");
        let passes = |playback: &mut Playback, quiet_us| {
            playback.hurry(quiet_us);
            playback.pass(1_000_000)
        };
        assert_eq!(passes(&mut playback, 0), 20_000);
        assert_eq!(passes(&mut playback, 90_000), 200_000);
        assert_eq!(passes(&mut playback, 900_000), 1_000_000);
        playback.set_speed(Speed::at(REAL + 1));
        assert_eq!(
            passes(&mut playback, 900_000),
            2_000_000,
            "it was faster already"
        );
    }

    #[test]
    fn the_scale_goes_from_a_thousandth_to_ten_and_stops_there() {
        assert_eq!(Speed::at(0).label(), "1/1000×");
        assert_eq!(Speed::at(0).slower(), Speed::at(0));
        assert_eq!(Speed::at(99).label(), "10×");
        assert_eq!(Speed::at(99).faster(), Speed::at(99));
        assert_eq!(Speed::at(9).description(), "real time");
    }

    #[test]
    fn every_step_is_faster_than_the_one_before() {
        let value = |(n, d): (u32, u32)| f64::from(n) / f64::from(d);
        assert!(STEPS.windows(2).all(|s| value(s[0]) < value(s[1])));
    }

    #[test]
    fn no_fraction_of_a_microsecond_is_lost() {
        let mut playback = Playback::default();
        playback.set_speed(Speed::at(0));
        let passed: u64 = (0..60).map(|_| playback.pass(16_667)).sum();
        assert_eq!(passed, 60 * 16_667 / 1000);
    }

    #[test]
    fn a_run_that_waits_stands_until_its_time_is_over_or_somebody_presses_play() {
        let mut playback = Playback::playing();
        playback.wait = Wait::Looks(150_000);
        assert!(playback.rate() == 0.0 && playback.waits() && playback.seems_to_play());
        playback.pass_waiting(100_000);
        playback.pass_waiting(100_000);
        assert!(playback.rate() > 0.0);
        playback.wait = Wait::Acts;
        playback.pass_waiting(100_000);
        assert!(playback.waits() && !playback.seems_to_play());
        playback.toggle();
        assert!(playback.rate() > 0.0);
        playback.toggle();
        assert!(!playback.playing);
    }

    #[test]
    fn a_run_that_is_slower_than_it_should_be_says_how_fast_it_is() {
        let mut playback = Playback::playing();
        playback.set_speed(Speed::at(Speed::FASTEST));
        let mut label = |passed_us, lost_us| {
            playback.watch(passed_us, lost_us);
            playback.label()
        };
        assert_eq!(label(1_000_000, 0), "10×");
        assert_eq!(label(30_000, 570_000), "10×", "too short to tell");
        assert_eq!(label(20_000, 380_000), "0.50×");
        assert_eq!(label(950_000, 50_000), "10×", "nobody notices that");
        playback.watch(250_000, 750_000);
        assert_eq!(playback.label(), "2.50×");
        playback.set_speed(Speed::at(REAL));
        assert_eq!(playback.label(), "1×");
    }

    #[test]
    fn a_hidden_tab_does_not_jump() {
        let mut playback = Playback::default();
        playback.set_speed(Speed::at(9));
        assert_eq!(playback.pass(3_600_000_000), LONGEST_FRAME_US);
    }
}
