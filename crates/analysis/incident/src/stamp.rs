//! Parses and formats the timestamps and durations used by etcd and by log collectors.
//!
//! Times are integer microseconds since the Unix epoch. Integers avoid rounding errors, which matter because an
//! election takes only milliseconds.

use quorum_base::calendar::{DAY, days_since_epoch};
pub use quorum_base::calendar::{
    SECOND, Timestamp, format_date, format_time, in_year, rfc_3339, year,
};

/// The year given to timestamps that have none. It is a leap year, so that February 29 is valid.
pub(crate) const PLACEHOLDER_YEAR: i64 = 1972;

/// Returns the latest time no later than `limit` that has the same month, day and time of day as `at`.
pub(crate) fn infer_year(at: Timestamp, limit: Timestamp) -> Timestamp {
    let is_late = in_year(at, year(limit)) > limit;
    in_year(at, year(limit) - i64::from(is_late))
}

/// Rounds a duration in microseconds to the nearest possible time zone offset, a multiple of 15 minutes.
pub(crate) fn round_to_zone_offset(us: i64) -> i64 {
    const QUARTER_HOUR_US: i64 = 15 * 60 * SECOND;
    (us + QUARTER_HOUR_US / 2).div_euclid(QUARTER_HOUR_US) * QUARTER_HOUR_US
}

/// A parsed timestamp, and which optional parts its text had.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stamp {
    /// The time, interpreted as UTC if the text had no time zone.
    pub at: Timestamp,
    pub has_zone: bool,
    pub has_year: bool,
}

/// A cursor over the unparsed bytes of a timestamp.
struct Scanner<'a>(&'a [u8]);

impl Scanner<'_> {
    /// Consumes a number of exactly `digits` decimal digits.
    fn read_digits(&mut self, digits: usize) -> Option<i64> {
        let (found, rest) = self.0.split_at_checked(digits)?;
        let mut number = 0;
        for byte in found {
            if !byte.is_ascii_digit() {
                return None;
            }
            number = number * 10 + i64::from(byte - b'0');
        }
        self.0 = rest;
        Some(number)
    }

    /// Consumes and returns the next byte if it is one of `of`.
    fn eat_one_of(&mut self, of: &[u8]) -> Option<u8> {
        let (first, rest) = self.0.split_first()?;
        of.contains(first).then(|| self.0 = rest)?;
        Some(*first)
    }

    /// Consumes a time such as `20:13:20.502`, and returns the microseconds since midnight.
    fn read_time_of_day(&mut self) -> Option<i64> {
        let hours = self.read_digits(2)?;
        self.eat_one_of(b":")?;
        let minutes = self.read_digits(2)?;
        self.eat_one_of(b":")?;
        let seconds = self.read_digits(2)?;
        let mut us = ((hours * 60 + minutes) * 60 + seconds) * SECOND;
        if matches!(self.0, [b'.' | b',', b'0'..=b'9', ..]) {
            self.eat_one_of(b".,");
            let mut scale = SECOND;
            while let Some(digit) = self.eat_one_of(b"0123456789") {
                scale /= 10;
                us += i64::from(digit - b'0') * scale;
            }
        }
        (hours < 24 && minutes < 60 && seconds <= 60).then_some(us)
    }
}

/// Parses a leading timestamp such as `2026-12-20T20:13:20.502Z`, and returns it with its length in bytes. The zone may
/// also be `+0100`, `+01:00` or absent, the `T` may be a space, and the `-` may be `/`.
pub fn parse_datetime(text: &str) -> Option<(Stamp, usize)> {
    let mut scanner = Scanner(text.as_bytes());
    let year = scanner.read_digits(4)?;
    scanner.eat_one_of(b"-/")?;
    let month = scanner.read_digits(2)?;
    scanner.eat_one_of(b"-/")?;
    let day = scanner.read_digits(2)?;
    scanner.eat_one_of(b"T ")?;
    let time = scanner.read_time_of_day()?;
    if !(1..=12).contains(&month) || !(1..=31).contains(&day) {
        return None;
    }
    let mut at = days_since_epoch(year, month, day) * DAY + time;
    let sign = match scanner.0 {
        [b'+' | b'-', b'0'..=b'9', b'0'..=b'9', ..] => scanner.eat_one_of(b"+-"),
        _ => None,
    };
    let has_zone = sign.is_some() || scanner.eat_one_of(b"Zz").is_some();
    if let Some(sign) = sign {
        let hours = scanner.read_digits(2)?;
        scanner.eat_one_of(b":");
        let minutes = scanner.read_digits(2).unwrap_or(0);
        let ahead = (hours * 60 + minutes) * 60 * SECOND;
        at += if sign == b'+' { -ahead } else { ahead };
    }
    let stamp = Stamp {
        at,
        has_zone,
        has_year: true,
    };
    Some((stamp, text.len() - scanner.0.len()))
}

/// The abbreviations of each month, separated by spaces, in the languages seen in real syslog files.
const MONTHS: [&str; 12] = [
    "jan ene gen янв",
    "feb fev fév фев",
    "mar mär mrz maa мар",
    "apr abr avr апр",
    "may mai mag mei май мая",
    "jun jui giu июн",
    "jul lug июл",
    "aug ago aoû авг",
    "sep set сен",
    "oct okt out ott окт",
    "nov ноя",
    "dec dez déc dic дек",
];

/// Parses a leading syslog timestamp (`Dec  2 10:00:00.123`: no year or zone), and returns it with its length in bytes.
pub(crate) fn parse_syslog(text: &str) -> Option<(Stamp, usize)> {
    let (name, rest) = text.split_once(' ')?;
    let lower: String = name.chars().take(3).flat_map(char::to_lowercase).collect();
    let known = |names: &&str| name.len() <= 10 && names.split(' ').any(|name| name == lower);
    let month = match name.strip_suffix(['月', '월']) {
        Some(number) => number.parse().ok().filter(|n| (1..=12).contains(n))?,
        None => MONTHS.iter().position(known)? as i64 + 1,
    };
    let (day, rest) = rest.trim_start().split_once(' ')?;
    let day = day.parse().ok().filter(|day| (1..=31).contains(day))?;
    let mut scanner = Scanner(rest.as_bytes());
    let time = scanner.read_time_of_day()?;
    let stamp = Stamp {
        at: days_since_epoch(PLACEHOLDER_YEAR, month, day) * DAY + time,
        has_zone: false,
        has_year: false,
    };
    Some((stamp, text.len() - scanner.0.len()))
}

/// Parses a Unix timestamp. The unit (s, ms, µs or ns) is inferred from the number's magnitude.
pub(crate) fn parse_epoch(text: &str) -> Option<Stamp> {
    let (whole, rest) = text.split_once('.').unwrap_or((text, ""));
    let whole: i64 = whole.parse().ok().filter(|number| *number > 0)?;
    let at = match whole {
        1..=99_999_999_999 => {
            let digits: String = rest.chars().chain("000000".chars()).take(6).collect();
            whole * SECOND + digits.parse::<i64>().ok()?
        }
        100_000_000_000..=99_999_999_999_999 => whole * 1_000,
        100_000_000_000_000..=99_999_999_999_999_999 => whole,
        _ => whole / 1_000,
    };
    Some(Stamp {
        at,
        has_zone: true,
        has_year: true,
    })
}

/// Parses a timestamp that is either a date and time or a Unix timestamp.
pub fn parse_any(text: &str) -> Option<Stamp> {
    let full = parse_datetime(text).map(|(stamp, _)| stamp);
    full.or_else(|| parse_epoch(text))
}

/// Parses a Go duration (`1m0.1s`, `102.7ms`, `4.311µs`) into microseconds. A number without a unit means seconds.
pub(crate) fn parse_duration(text: &str) -> Option<i64> {
    let mut rest = text.trim();
    let mut us = 0.0;
    while !rest.is_empty() {
        let end = rest.find(|c: char| !c.is_ascii_digit() && c != '.');
        let (number, after) = rest.split_at(end.unwrap_or(rest.len()));
        let number: f64 = number.parse().ok()?;
        let end = after.find(|c: char| c.is_ascii_digit() || c == '.');
        let (unit, after) = after.split_at(end.unwrap_or(after.len()));
        us += number
            * match unit {
                "h" => 3.6e9,
                "m" => 6e7,
                "s" | "" => 1e6,
                "ms" => 1e3,
                "ns" => 1e-3,
                // Microseconds: there are two code points for µ, and both are often garbled.
                unit if unit.ends_with('s') => 1.0,
                _ => return None,
            };
        rest = after;
    }
    // Cap at a year: no real measurement is longer, and sums of huge values would overflow.
    let us = us.min((366 * DAY) as f64);
    (us.is_finite() && !text.is_empty()).then_some(us as i64)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn to_rfc_3339(text: &str) -> String {
        rfc_3339(parse_datetime(text).unwrap().0.at)
    }

    #[test]
    fn parses_datetimes_in_every_format_and_zone() {
        let utc = "2026-12-20T20:13:07.276356Z";
        assert_eq!(to_rfc_3339(utc), utc);
        assert_eq!(to_rfc_3339("2026-12-20T21:13:07.276356+0100"), utc);
        assert_eq!(to_rfc_3339("2026-12-20T14:43:07.276356789-05:30 x"), utc);
        let parsed = to_rfc_3339("2026/12/20 20:13:07");
        assert_eq!(parsed, "2026-12-20T20:13:07.000000Z");
        let parsed = to_rfc_3339("2024-02-29 00:00:05.4");
        assert_eq!(parsed, "2024-02-29T00:00:05.400000Z");
        for invalid in [
            "",
            "2026-12-20",
            "2026-13-20T20:13:07Z",
            "2026-12-20T25:13:07Z",
            "x",
        ] {
            assert_eq!(parse_datetime(invalid), None, "{invalid}");
        }
    }

    #[test]
    fn parses_syslog_times_with_localized_months() {
        let (stamp, length) = parse_syslog("Feb 29 16:20:39.5 node").unwrap();
        assert_eq!(length, "Feb 29 16:20:39.5".len());
        let at = in_year(stamp.at, 2024);
        assert_eq!(rfc_3339(at), "2024-02-29T16:20:39.500000Z");
        let day = |text| format_date(in_year(parse_syslog(text).unwrap().0.at, 2023));
        assert_eq!(day("Nov  8 16:20:39 node"), "2023-11-08");
        assert_eq!(day("апр 19 14:06:45 node"), "2023-04-19");
        assert_eq!(day("3月 14 16:05:20 node"), "2023-03-14");
        assert_eq!(parse_syslog("etcd 19 14:06:45 node"), None);
    }

    #[test]
    fn epoch_unit_is_inferred_from_magnitude() {
        let expected = Some(1_763_000_000_123_000);
        for text in [
            "1763000000.123",
            "1763000000123",
            "1763000000123000",
            "1763000000123000000",
        ] {
            assert_eq!(parse_epoch(text).map(|stamp| stamp.at), expected, "{text}");
        }
    }

    #[test]
    fn parses_go_durations() {
        assert_eq!(parse_duration("1m0.1s"), Some(60_100_000));
        assert_eq!(parse_duration("102.7ms"), Some(102_700));
        assert_eq!(parse_duration("1.600380625s"), Some(1_600_380));
        assert_eq!(parse_duration("4.311µs"), parse_duration("4.311us"));
        assert_eq!(parse_duration("0.1015"), Some(101_500));
        assert_eq!(parse_duration("soon"), None);
        assert_eq!(parse_duration(""), None);
    }
}
