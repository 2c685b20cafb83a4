//! A machine's local clock, which can drift and jump relative to virtual time.

use super::time::SimTime;
use serde::Serialize;

/// The scale factor for parts per million, and also the number of picoseconds in a microsecond.
const MILLION: i128 = 1_000_000;

/// The drift of a clock, in parts per million: 0 is accurate, −500,000 is half speed, and 1,000,000 is double speed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize)]
pub struct ClockRate(pub i32);

impl ClockRate {
    /// The slowest supported rate: one tenth of normal speed.
    pub const SLOWEST: ClockRate = ClockRate(-900_000);
    /// The fastest supported rate: ten times normal speed.
    pub const FASTEST: ClockRate = ClockRate(9_000_000);

    /// Converts this drift to a speed in parts per million, where 1,000,000 is normal speed. The drift is first clamped
    /// to the range from [`Self::SLOWEST`] to [`Self::FASTEST`].
    fn speed_ppm(self) -> i128 {
        MILLION + i128::from(self.clamp(Self::SLOWEST, Self::FASTEST).0)
    }
}

/// A machine's clock, which can drift and jump. Its readings never decrease: a backward jump freezes it for a while
/// instead.
///
/// The clock uses exact integer arithmetic and rounds down to microseconds only when it is read, so rate changes don't
/// accumulate rounding errors. The default clock is accurate and reads the time since the start of the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Clock {
    /// The virtual time of the last rate change or jump.
    anchor_time: SimTime,
    /// The base for computing readings: the clock's value just after the last rate change or jump, in picoseconds.
    /// Unlike a reading, this value decreases on a backward jump.
    anchor_reading_ps: i128,
    /// The highest reading before the last rate change or jump, in microseconds. The clock never reads less than this,
    /// which keeps it monotonic after a backward jump.
    max_reading_us: u64,
    rate: ClockRate,
}

impl Clock {
    pub fn rate(&self) -> ClockRate {
        self.rate
    }

    /// Returns the clock's reading at virtual time `now`, in microseconds. If `now` precedes the last rate change or
    /// jump, returns the reading at that change.
    pub fn read(&self, now: SimTime) -> u64 {
        // Fast path: an accurate clock needs no 128-bit arithmetic.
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

    /// Returns the clock's skew from virtual time, in microseconds: positive if ahead, negative if behind.
    pub fn offset(&self, now: SimTime) -> i64 {
        let ahead = i128::from(self.read(now)) - i128::from(now.0);
        ahead.clamp(i64::MIN.into(), i64::MAX.into()) as i64
    }

    /// Returns the earliest virtual time at which the clock reads at least `reading` microseconds.
    ///
    /// The result is extrapolated from the last rate change or jump. It may be wrong if the clock had already reached
    /// `reading` by then.
    pub fn time_of_reading(&self, reading: u64) -> SimTime {
        if self.rate == ClockRate(0)
            && self.anchor_reading_ps == 0
            && self.anchor_time == SimTime::ZERO
        {
            return SimTime(reading);
        }
        let missing = i128::from(reading) * MILLION - self.anchor_reading_ps;
        // Round up, so that the clock has reached `reading` at the returned time.
        let wait = -(-missing).div_euclid(self.rate.speed_ppm());
        let at = i128::from(self.anchor_time.0) + wait;
        SimTime(u64::try_from(at).unwrap_or(if at < 0 { 0 } else { u64::MAX }))
    }

    pub fn set_rate(&mut self, now: SimTime, rate: ClockRate) {
        self.reanchor(now);
        self.rate = rate;
    }

    /// Moves the clock forward by `by_us` microseconds, or backward if negative.
    ///
    /// Readings never decrease, so a backward jump freezes the clock instead. For example, a jump of −1 s freezes a
    /// clock that runs at normal speed for one second.
    pub fn jump(&mut self, now: SimTime, by_us: i64) {
        self.reanchor(now);
        self.anchor_reading_ps += i128::from(by_us) * MILLION;
    }

    /// Saves the reading at `now` as the base for computing later readings.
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
        assert_eq!(
            clock.read(SimTime(1_000)),
            1_100,
            "frozen after a backward jump"
        );
        assert_eq!(clock.read(SimTime(1_500)), 1_100);
        assert_eq!(clock.read(SimTime(2_000)), 1_600, "advancing again");
        assert_eq!(clock.read(clock.time_of_reading(1_101)), 1_101);
        clock.jump(SimTime(2_000), i64::MIN);
        clock.jump(SimTime(2_001), i64::MIN);
        assert_eq!(clock.read(SimTime(9_000)), 1_600);
        clock.jump(SimTime(9_000), i64::MAX);
        assert_eq!(
            clock.read(SimTime(9_000)),
            1_600,
            "one forward jump does not undo two backward jumps"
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
            "the jump skipped this reading"
        );
    }
}
