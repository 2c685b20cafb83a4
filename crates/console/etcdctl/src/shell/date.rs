//! The `date` utility, matching GNU `date` on a machine whose time zone is UTC.

use quorum_base::calendar::{self, DAY, SECOND, Timestamp};
use quorum_shell::options::OptionSpec;

const OPTIONS: OptionSpec = OptionSpec {
    flags: "uR",
    flags_with_value: "d",
    long: &[
        ("utc", 'u'),
        ("universal", 'u'),
        ("rfc-email", 'R'),
        ("date", 'd'),
    ],
};

/// The values of `TZ` that mean UTC.
const UTC_ZONES: [&str; 4] = ["UTC", "UTC0", "Etc/UTC", ":UTC"];

const MONTHS: [&str; 12] = [
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
];
const WEEKDAYS: [&str; 7] = [
    "Sunday",
    "Monday",
    "Tuesday",
    "Wednesday",
    "Thursday",
    "Friday",
    "Saturday",
];

/// Returns the output of `date` at time `now`. `zone` is the value of the `TZ` environment variable.
pub(super) fn date(args: &[String], now: Timestamp, zone: Option<&str>) -> Result<String, String> {
    let mut formats = Vec::new();
    let mut others = Vec::new();
    for arg in args {
        // The value of `-I` is optional, so it is never the next word.
        let (utc, iso) = match arg.strip_prefix("-uI") {
            Some(iso) => (true, Some(iso)),
            None => (false, arg.strip_prefix("-I")),
        };
        others.extend(utc.then(|| "-u".to_owned()));
        let long = |name: &str| Some(arg.strip_prefix(name)?.trim_start_matches('='));
        match (iso.or(long("--iso-8601")), long("--rfc-3339")) {
            (Some(precision), _) => formats.push(iso_8601_format(precision)?),
            (_, Some(precision)) => formats.push(rfc_3339_format(precision)?),
            _ => others.push(arg.clone()),
        }
    }
    let options = OPTIONS.parse("date", &others)?;
    if let Some(zone) = zone.filter(|zone| !UTC_ZONES.contains(zone) && !options.has('u')) {
        return Err(format!(
            "date: this console supports only UTC, not TZ={zone}"
        ));
    }
    formats.extend(options.has('R').then_some("%a, %d %b %Y %T %z"));
    for word in &options.operands {
        formats.push(word.strip_prefix('+').ok_or_else(|| {
            format!("date: invalid format '{word}'; use one argument starting with +, such as '+%F %T'. This console cannot set the clock")
        })?);
    }
    let at = match options.value('d') {
        None => now,
        Some(text) => parse_date(text, now).ok_or_else(|| {
            format!("date: this console supports -d with @SECONDS, yesterday, tomorrow, '7 days ago' and '+1 hour', not '{text}'")
        })?,
    };
    match formats[..] {
        [] => strftime("%a %b %e %T %Z %Y", at),
        [format] => strftime(format, at),
        _ => Err("date: multiple output formats specified".to_owned()),
    }
}

fn iso_8601_format(precision: &str) -> Result<&'static str, String> {
    let all = [
        ("date", "%F"),
        ("hours", "%FT%H%:z"),
        ("minutes", "%FT%R%:z"),
        ("seconds", "%FT%T%:z"),
        ("ns", "%FT%T,%N%:z"),
    ];
    let found = all.iter().find(|(name, _)| name.starts_with(precision));
    let error = || format!("date: -I takes date, hours, minutes, seconds or ns, not '{precision}'");
    found.map(|(_, format)| *format).ok_or_else(error)
}

fn rfc_3339_format(precision: &str) -> Result<&'static str, String> {
    match precision {
        "date" => Ok("%F"),
        "seconds" => Ok("%F %T%:z"),
        "ns" => Ok("%F %T.%N%:z"),
        _ => Err("date: --rfc-3339 takes date, seconds or ns".to_owned()),
    }
}

/// Parses the value of `date -d` relative to `now`. Returns `None` if unsupported or outside the years 1000–9999.
fn parse_date(text: &str, now: Timestamp) -> Option<Timestamp> {
    let span = |number: &str, unit: &str| {
        let unit = match unit.strip_suffix('s').unwrap_or(unit) {
            "sec" | "second" => SECOND,
            "min" | "minute" => 60 * SECOND,
            "hour" => 3_600 * SECOND,
            "day" => DAY,
            "week" => 7 * DAY,
            _ => return None,
        };
        number.parse::<i64>().ok()?.checked_mul(unit)
    };
    let at = match text.split_whitespace().collect::<Vec<_>>()[..] {
        ["now" | "today"] => now,
        ["yesterday"] => now.checked_sub(DAY)?,
        ["tomorrow"] => now.checked_add(DAY)?,
        [seconds] => span(seconds.strip_prefix('@')?, "second")?,
        [number, unit] => now.checked_add(span(number, unit)?)?,
        [number, unit, "ago"] => now.checked_sub(span(number, unit)?)?,
        _ => return None,
    };
    (1000..=9999).contains(&calendar::year(at)).then_some(at)
}

/// Formats a timestamp by expanding each conversion specification (such as `%F`) in `format`.
fn strftime(format: &str, at: Timestamp) -> Result<String, String> {
    let mut text = String::new();
    let mut rest = format;
    while let Some((before, after)) = rest.split_once('%') {
        text += before;
        let name = after.trim_start_matches(|c: char| c.is_ascii_digit() || "-_:^#".contains(c));
        let flags = &after[..after.len() - name.len()];
        let letter = name.chars().next();
        let (spec, next) = after.split_at(flags.len() + letter.map_or(0, char::len_utf8));
        text += &format_specifier(flags, letter.unwrap_or('%'), at).ok_or_else(|| {
            format!("date: this console does not support %{spec}; %F, %T, %Y, %m, %d, %H, %M, %S, %s, %N and most others work")
        })?;
        rest = next;
    }
    Ok(text + rest)
}

/// Expands one `strftime` conversion, such as `%-d` (flags `-`, letter `d`). Returns `None` if it is unsupported.
fn format_specifier(flags: &str, letter: char, at: Timestamp) -> Option<String> {
    let (year, month, day) = calendar::date(at);
    let seconds = at.rem_euclid(DAY) / SECOND;
    let hour = seconds / 3_600;
    let days = at.div_euclid(DAY);
    // 1 January 1970 was a Thursday.
    let weekday = (days + 4).rem_euclid(7);
    let number = |number: i64, width: usize, default: &str| {
        let padding = if flags.is_empty() { default } else { flags };
        match padding {
            "0" => Some(format!("{number:0width$}")),
            "_" => Some(format!("{number:width$}")),
            "-" => Some(number.to_string()),
            _ => None,
        }
    };
    let word = |word: &str| flags.is_empty().then(|| word.to_owned());
    let alias = |format: &str| word(&strftime(format, at).ok()?);
    match letter {
        'Y' => number(year, 4, "0"),
        'C' => number(year / 100, 2, "0"),
        'y' => number(year % 100, 2, "0"),
        'm' => number(month, 2, "0"),
        'd' => number(day, 2, "0"),
        'e' => number(day, 2, "_"),
        'j' => number(days - calendar::days_since_epoch(year, 1, 0), 3, "0"),
        'H' => number(hour, 2, "0"),
        'k' => number(hour, 2, "_"),
        'I' => number((hour + 11) % 12 + 1, 2, "0"),
        'l' => number((hour + 11) % 12 + 1, 2, "_"),
        'M' => number(seconds / 60 % 60, 2, "0"),
        'S' => number(seconds % 60, 2, "0"),
        's' => number(at.div_euclid(SECOND), 1, "0"),
        'u' => number((weekday + 6) % 7 + 1, 1, "0"),
        'w' => number(weekday, 1, "0"),
        // An ISO 8601 week belongs to the year that contains its Thursday.
        'G' | 'V' => {
            let thursday = days - (weekday + 6) % 7 + 3;
            let year = calendar::year(thursday * DAY);
            let week = (thursday - calendar::days_since_epoch(year, 1, 1)) / 7 + 1;
            match letter {
                'G' => number(year, 4, "0"),
                _ => number(week, 2, "0"),
            }
        }
        'N' => {
            let digits = if flags.is_empty() { "9" } else { flags };
            let digits = digits.parse().ok().filter(|digits| *digits > 0)?;
            let all = format!("{:06}000", at.rem_euclid(SECOND));
            all.get(..digits).map(str::to_owned)
        }
        'A' => word(WEEKDAYS[weekday as usize]),
        'a' => word(&WEEKDAYS[weekday as usize][..3]),
        'B' => word(MONTHS[month as usize - 1]),
        'b' | 'h' => word(&MONTHS[month as usize - 1][..3]),
        'p' => word(if hour < 12 { "AM" } else { "PM" }),
        'Z' => word("UTC"),
        'z' if flags == ":" => Some("+00:00".to_owned()),
        'z' => word("+0000"),
        'n' => word("\n"),
        't' => word("\t"),
        '%' => word("%"),
        'F' => alias("%Y-%m-%d"),
        'T' | 'X' => alias("%H:%M:%S"),
        'R' => alias("%H:%M"),
        'r' => alias("%I:%M:%S %p"),
        'D' | 'x' => alias("%m/%d/%y"),
        'c' => alias("%a %b %e %T %Y"),
        _ => None,
    }
}
