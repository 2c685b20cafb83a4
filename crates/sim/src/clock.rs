//! The clock of a machine: it can run too fast or too slow, and it can be set.

use super::time::SimTime;
use serde::Serialize;

/// The rate of a clock is given in parts per million.
const MILLION: i128 = 1_000_000;

/// How much faster than the time of the world a clock runs, in parts per million: 0 is a correct
/// clock, −500,000 one that runs at half the speed, 1,000,000 one that runs twice as fast.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize)]
pub struct ClockRate(pub i32);

impl ClockRate {
    /// A tenth of the right speed.
    pub const SLOWEST: ClockRate = ClockRate(-900_000);
    /// Ten times the right speed.
    pub const FASTEST: ClockRate = ClockRate(9_000_000);

    /// The millionths of a microsecond by which this clock advances in a microsecond of the world.
    fn speed_ppm(self) -> i128 {
        MILLION + i128::from(self.clamp(Self::SLOWEST, Self::FASTEST).0)
    }
}

/// A clock that never shows less than it has shown before.
///
/// All arithmetic is in whole numbers and exact: a clock whose rate changes back and forth a
/// thousand times shows what the rates add up to, rounded down to a microsecond once.
///
/// By default it is correct, and shows the time since the start of the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Clock {
    /// When the rate was last changed or the clock was last set.
    anchor_time: SimTime,
    /// What the clock would have shown then if it could go back, in millionths of a microsecond.
    anchor_reading_ps: i128,
    /// The highest value that the clock had shown by then, in microseconds. It stands still until
    /// it is past that.
    max_reading_us: u64,
    rate: ClockRate,
}

impl Clock {
    pub fn rate(&self) -> ClockRate {
        self.rate
    }

    /// What the clock shows at a moment, in microseconds. For a moment before its last change, this
    /// is what it showed at the change.
    pub fn read(&self, now: SimTime) -> u64 {
        // The common case needs no wide arithmetic.
        if self.rate == ClockRate(0)
            && self.anchor_reading_ps == 0
            && self.anchor_time == SimTime::ZERO
        {
            return now.0;
        }
        let micros = self.raw_reading_ps(now).div_euclid(MILLION);
        u64::try_from(micros)
            .unwrap_or(if micros < 0 { 0 } else { u64::MAX })
            .max(self.max_reading_us)
    }

    /// How far the clock is ahead of the time of the world, in microseconds; negative if it is
    /// behind.
    pub fn offset(&self, now: SimTime) -> i64 {
        let ahead = i128::from(self.read(now)) - i128::from(now.0);
        ahead.clamp(i64::MIN.into(), i64::MAX.into()) as i64
    }

    /// The first moment at which the clock shows at least this many microseconds. If it has done so
    /// already: about when that was, as if it had always run at its present rate.
    pub fn time_of_reading(&self, reading: u64) -> SimTime {
        if self.rate == ClockRate(0)
            && self.anchor_reading_ps == 0
            && self.anchor_time == SimTime::ZERO
        {
            return SimTime(reading);
        }
        let missing = i128::from(reading) * MILLION - self.anchor_reading_ps;
        // Rounded up, since the clock shows less a moment earlier.
        let wait = -(-missing).div_euclid(self.rate.speed_ppm());
        let at = i128::from(self.anchor_time.0) + wait;
        SimTime(u64::try_from(at).unwrap_or(if at < 0 { 0 } else { u64::MAX }))
    }

    pub fn set_rate(&mut self, now: SimTime, rate: ClockRate) {
        self.reanchor(now);
        self.rate = rate;
    }

    /// Sets the clock forward by this many microseconds, or back if the number is negative. A clock
    /// that is set back stands still until the difference is made up, since no process ever sees
    /// its monotonic clock go back.
    pub fn jump(&mut self, now: SimTime, by_us: i64) {
        self.reanchor(now);
        self.anchor_reading_ps += i128::from(by_us) * MILLION;
    }

    /// Makes `now` the moment to count from.
    fn reanchor(&mut self, now: SimTime) {
        self.max_reading_us = self.read(now);
        self.anchor_reading_ps = self.raw_reading_ps(now);
        self.anchor_time = self.anchor_time.max(now);
    }

    fn raw_reading_ps(&self, now: SimTime) -> i128 {
        self.anchor_reading_ps + i128::from(now.since(self.anchor_time)) * self.rate.speed_ppm()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn default_clock_reads_simulated_time() {
        let clock = Clock::default();
        assert_eq!(clock.read(SimTime(1_234)), 1_234);
        assert_eq!(clock.time_of_reading(1_234), SimTime(1_234));
        assert_eq!(clock.offset(SimTime(1_234)), 0);
    }

    #[test]
    fn rates_are_parts_per_million() {
        let mut clock = Clock::default();
        clock.set_rate(SimTime(1_000), ClockRate(1_000_000));
        assert_eq!(clock.read(SimTime(1_500)), 2_000, "twice as fast");
        clock.set_rate(SimTime(1_500), ClockRate(-500_000));
        assert_eq!(clock.read(SimTime(2_500)), 2_500, "half as fast");
        assert_eq!(clock.offset(SimTime(2_500)), 0);
    }

    #[test]
    fn rounding_errors_do_not_add_up() {
        let mut clock = Clock::default();
        for step in 0..1_000_000 {
            clock.set_rate(SimTime(step), ClockRate(if step % 2 == 0 { 7 } else { -3 }));
        }
        // Half a million microseconds at +7 ppm and half a million at −3 ppm.
        assert_eq!(clock.read(SimTime(1_000_000)), 1_000_002);
    }

    #[test]
    fn time_of_reading_is_earliest_time_with_reading() {
        for rate in [-900_000, -500_001, -3, 0, 7, 333_333, 9_000_000] {
            let mut clock = Clock::default();
            clock.set_rate(SimTime(10), ClockRate(rate));
            clock.jump(SimTime(20), 5);
            for reading in 30..200 {
                let at = clock.time_of_reading(reading);
                assert!(clock.read(at) >= reading, "rate {rate}, reading {reading}");
                if at > SimTime(20) {
                    assert!(clock.read(SimTime(at.0 - 1)) < reading);
                }
            }
        }
    }

    #[test]
    fn clock_is_monotonic() {
        let mut clock = Clock::default();
        clock.set_rate(SimTime(0), ClockRate(100_000));
        clock.jump(SimTime(1_000), -600);
        assert_eq!(clock.read(SimTime(1_000)), 1_100, "it stands still");
        assert_eq!(clock.read(SimTime(1_500)), 1_100);
        assert_eq!(clock.read(SimTime(2_000)), 1_600, "until it is made up");
        assert_eq!(clock.read(clock.time_of_reading(1_101)), 1_101);
        clock.jump(SimTime(2_000), i64::MIN);
        clock.jump(SimTime(2_001), i64::MIN);
        assert_eq!(clock.read(SimTime(9_000)), 1_600);
        clock.jump(SimTime(9_000), i64::MAX);
        assert_eq!(
            clock.read(SimTime(9_000)),
            1_600,
            "one forward does not undo two back"
        );
    }

    #[test]
    fn forward_jump_skips_readings() {
        let mut clock = Clock::default();
        clock.jump(SimTime(100), 50);
        assert_eq!(clock.read(SimTime(100)), 150);
        assert_eq!(clock.offset(SimTime(100)), 50);
        assert_eq!(clock.time_of_reading(200), SimTime(150));
        assert!(
            clock.time_of_reading(120) <= SimTime(100),
            "it has passed already"
        );
    }
}
