//! Dates and times of day in UTC.
//!
//! This module does its own date arithmetic because the `jiff` crate would add about 7 kB to the Wasm code that the web
//! app loads at startup.

/// A point in time, in microseconds since the Unix epoch.
pub type Timestamp = i64;

/// One second, in microseconds.
pub const SECOND: i64 = 1_000_000;
/// One day, in microseconds.
pub const DAY: i64 = 86_400 * SECOND;

/// The wall-clock time of simulated machines at the start of a run: 2025-11-21 20:00 UTC.
pub const SIMULATION_START: Timestamp = 1_763_755_200 * SECOND;

/// Returns the number of days from the Unix epoch to a date. `day` may lie outside the month: for example, day 0 is the
/// last day of the previous month.
pub fn days_since_epoch(year: i64, month: i64, day: i64) -> i64 {
    // Count years from March, so that a leap day is the last day of its year. An era is the calendar's 400-year cycle.
    let year = if month <= 2 { year - 1 } else { year };
    let era = year.div_euclid(400);
    let year_of_era = year.rem_euclid(400);
    let day_of_year = (153 * ((month + 9) % 12) + 2) / 5 + day - 1;
    era * 146_097 + year_of_era * 365 + year_of_era / 4 - year_of_era / 100 + day_of_year - 719_468
}

/// Returns the year, month and day of a timestamp.
pub fn date(at: Timestamp) -> (i64, i64, i64) {
    let days = at.div_euclid(DAY) + 719_468;
    let era = days.div_euclid(146_097);
    let day_of_era = days.rem_euclid(146_097);
    let year = (day_of_era - day_of_era / 1_460 + day_of_era / 36_524 - day_of_era / 146_096) / 365;
    let day_of_year = day_of_era - (365 * year + year / 4 - year / 100);
    let month = (5 * day_of_year + 2) / 153;
    let day = day_of_year - (153 * month + 2) / 5 + 1;
    let month = if month < 10 { month + 3 } else { month - 9 };
    (era * 400 + year + i64::from(month <= 2), month, day)
}

/// Returns the year of a timestamp.
pub fn year(at: Timestamp) -> i64 {
    date(at).0
}

/// Returns `at` moved to `year`, keeping the month, day and time. February 29 becomes March 1 if `year` is not a leap
/// year.
pub fn in_year(at: Timestamp, year: i64) -> Timestamp {
    let (_, month, day) = date(at);
    days_since_epoch(year, month, day) * DAY + at.rem_euclid(DAY)
}

/// Formats the date, as in `2026-12-20`.
pub fn format_date(at: Timestamp) -> String {
    let (year, month, day) = date(at);
    format!("{year:04}-{month:02}-{day:02}")
}

/// Formats the time of day, as in `20:13:20`, with `digits` fractional digits (at most 6).
pub fn format_time(at: Timestamp, digits: usize) -> String {
    let time_time_of_day = at.rem_euclid(DAY);
    let seconds = time_time_of_day / SECOND;
    let (hours, minutes) = (seconds / 3_600, seconds / 60 % 60);
    let hms = format!("{hours:02}:{minutes:02}:{:02}", seconds % 60);
    match digits.min(6) {
        0 => hms,
        digits => format!(
            "{hms}.{}",
            &format!("{:06}", time_time_of_day % SECOND)[..digits]
        ),
    }
}

/// Formats a timestamp in RFC 3339, as in `2026-12-20T20:13:20.502000Z`.
pub fn rfc_3339(at: Timestamp) -> String {
    format!("{}T{}Z", format_date(at), format_time(at, 6))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_and_day_numbers_convert_both_ways() {
        for (days, ymd) in [
            (0, (1970, 1, 1)),
            (-1, (1969, 12, 31)),
            (11_016, (2000, 2, 29)),
            (47_541, (2100, 3, 1)),
            (146_097, (2370, 1, 1)),
            (-719_162, (1, 1, 1)),
            (2_932_897, (10_000, 1, 1)),
        ] {
            assert_eq!(date(days * DAY + SECOND), ymd);
            assert_eq!(days_since_epoch(ymd.0, ymd.1, ymd.2), days);
        }
    }

    #[test]
    fn extreme_timestamps_have_dates() {
        assert_eq!(date(i64::MAX), (294_247, 1, 10));
        assert_eq!(date(i64::MIN), (-290_308, 12, 21));
    }

    #[test]
    fn out_of_range_days_carry_over() {
        assert_eq!(days_since_epoch(2025, 1, 0), days_since_epoch(2024, 12, 31));
        assert_eq!(days_since_epoch(2025, 2, 29), days_since_epoch(2025, 3, 1));
    }
}
