//! Dates and times of day in UTC.

/// A moment, in microseconds since 1970.
pub type Timestamp = i64;

/// In microseconds.
pub const SECOND: i64 = 1_000_000;
pub const DAY: i64 = 86_400 * SECOND;

/// What the clocks of simulated machines show when a run begins: the evening of 2025-11-21.
pub const SIMULATION_START: Timestamp = 1_763_755_200 * SECOND;

/// The number of days from 1970 to a date.
pub fn days_since_epoch(year: i64, month: i64, day: i64) -> i64 {
    // Years begin in March here, so that a leap day is the last day of its year.
    let year = if month <= 2 { year - 1 } else { year };
    let era = year.div_euclid(400);
    let year_of_era = year.rem_euclid(400);
    let day_of_year = (153 * ((month + 9) % 12) + 2) / 5 + day - 1;
    era * 146_097 + year_of_era * 365 + year_of_era / 4 - year_of_era / 100 + day_of_year - 719_468
}

/// Year, month and day of a moment.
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

pub fn year(at: Timestamp) -> i64 {
    date(at).0
}

/// The same day and time in another year.
pub fn in_year(at: Timestamp, year: i64) -> Timestamp {
    let (_, month, day) = date(at);
    days_since_epoch(year, month, day) * DAY + at.rem_euclid(DAY)
}

/// `2026-12-20`.
pub fn format_date(at: Timestamp) -> String {
    let (year, month, day) = date(at);
    format!("{year:04}-{month:02}-{day:02}")
}

/// `20:13:20`, with this many decimals.
pub fn format_time(at: Timestamp, digits: usize) -> String {
    let time_of_day = at.rem_euclid(DAY);
    let seconds = time_of_day / SECOND;
    let (hours, minutes) = (seconds / 3_600, seconds / 60 % 60);
    let hms = format!("{hours:02}:{minutes:02}:{:02}", seconds % 60);
    match digits.min(6) {
        0 => hms,
        digits => format!(
            "{hms}.{}",
            &format!("{:06}", time_of_day % SECOND)[..digits]
        ),
    }
}

/// `2026-12-20T20:13:20.502000Z`.
pub fn rfc_3339(at: Timestamp) -> String {
    format!("{}T{}Z", format_date(at), format_time(at, 6))
}

crate::renamed! {
    "Timestamp" => pub type Moment = Timestamp;
    "SIMULATION_START" => pub const BEGINNING: Timestamp = SIMULATION_START;
    "days_since_epoch" => pub fn days(year: i64, month: i64, day: i64) -> i64 { days_since_epoch(year, month, day) }
    "format_date" => pub fn day(at: Timestamp) -> String { format_date(at) }
    "format_time" => pub fn time(at: Timestamp, digits: usize) -> String { format_time(at, digits) }
}
