//! Parsing and formatting that match Go's `strconv` and `time` packages and go-humanize, including error messages.

pub(crate) use quorum_base::quote;
use quorum_base::split_digits;

/// Parses a leading Go string literal (`"…"` or backquoted) like `strconv.Unquote`. Returns its value and the rest of
/// `text`.
pub(crate) fn unquote(text: &str) -> Option<(String, &str)> {
    if let Some(rest) = text.strip_prefix('`') {
        let end = rest.find('`')?;
        return Some((rest[..end].replace('\r', ""), &rest[end + 1..]));
    }
    let mut rest = text.strip_prefix('"')?;
    let mut bytes: Vec<u8> = Vec::new();
    loop {
        let c = rest.chars().next()?;
        rest = &rest[c.len_utf8()..];
        match c {
            '"' => return Some((String::from_utf8_lossy(&bytes).into_owned(), rest)),
            '\n' => return None,
            '\\' => rest = unescape(rest, &mut bytes)?,
            c => bytes.extend_from_slice(c.encode_utf8(&mut [0; 4]).as_bytes()),
        }
    }
}

/// Decodes the escape sequence that follows a backslash into `bytes`. Returns the rest of `text`.
fn unescape<'a>(text: &'a str, bytes: &mut Vec<u8>) -> Option<&'a str> {
    let c = text.chars().next()?;
    let rest = &text[c.len_utf8()..];
    let (digits, radix) = match c {
        'x' => (2, 16),
        'u' => (4, 16),
        'U' => (8, 16),
        '0'..='7' => (3, 8),
        _ => {
            bytes.push(match c {
                'a' => 7,
                'b' => 8,
                'f' => 12,
                'n' => b'\n',
                'r' => b'\r',
                't' => b'\t',
                'v' => 11,
                '\\' => b'\\',
                '"' => b'"',
                _ => return None,
            });
            return Some(rest);
        }
    };
    let from = if radix == 8 { text } else { rest };
    let code = u32::from_str_radix(from.get(..digits)?, radix).ok()?;
    if matches!(c, 'u' | 'U') {
        let c = char::from_u32(code)?;
        bytes.extend_from_slice(c.encode_utf8(&mut [0; 4]).as_bytes());
    } else {
        bytes.push(u8::try_from(code).ok()?);
    }
    Some(&from[digits..])
}

/// Parses a signed integer like Go's `strconv.ParseInt`. If `base` is 0, a prefix such as `0x` selects the base.
pub(crate) fn parse_int(text: &str, base: u32) -> Result<i64, String> {
    let (negative, digits) = match text.strip_prefix('-') {
        Some(digits) => (true, digits),
        None => (false, text.strip_prefix('+').unwrap_or(text)),
    };
    let value = parse_magnitude(digits, base).and_then(|value| {
        let limit = i64::MAX.unsigned_abs() + u64::from(negative);
        (value <= limit).then_some(value).ok_or(ERR_RANGE)
    });
    match value {
        Ok(value) if negative => Ok((value as i64).wrapping_neg()),
        Ok(value) => Ok(value as i64),
        Err(reason) => Err(number_error("ParseInt", text, reason)),
    }
}

/// Parses an unsigned integer like Go's `strconv.ParseUint`.
pub(crate) fn parse_uint(text: &str, base: u32) -> Result<u64, String> {
    parse_magnitude(text, base).map_err(|reason| number_error("ParseUint", text, reason))
}

const ERR_SYNTAX: &str = "invalid syntax";
const ERR_RANGE: &str = "value out of range";

fn number_error(function: &str, text: &str, reason: &str) -> String {
    let text = quote(text.as_bytes());
    format!("strconv.{function}: parsing {text}: {reason}")
}

fn parse_magnitude(text: &str, base: u32) -> Result<u64, &'static str> {
    let (base, digits) = if base != 0 {
        (base, text.to_owned())
    } else {
        let lower = text.to_ascii_lowercase();
        let (base, from) = match lower.as_bytes() {
            [b'0', b'x', ..] => (16, 2),
            [b'0', b'b', ..] => (2, 2),
            [b'0', b'o', ..] => (8, 2),
            [b'0', _, ..] => (8, 1),
            _ => (10, 0),
        };
        (base, lower[from..].replace('_', ""))
    };
    if digits.is_empty() || !digits.chars().all(|c| c.is_digit(base)) {
        return Err(ERR_SYNTAX);
    }
    u64::from_str_radix(&digits, base).map_err(|_| ERR_RANGE)
}

/// Parses a boolean like Go's `strconv.ParseBool`.
pub(crate) fn parse_bool(text: &str) -> Result<bool, String> {
    match text {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Ok(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Ok(false),
        _ => Err(number_error("ParseBool", text, ERR_SYNTAX)),
    }
}

/// Parses a duration such as `1.5s` or `2m30s` like Go's `time.ParseDuration`, truncated to microseconds.
pub(crate) fn parse_duration_us(text: &str) -> Result<i64, String> {
    let quoted = quote(text.as_bytes());
    let invalid = || format!("time: invalid duration {quoted}");
    let mut rest = text.strip_prefix(['-', '+']).unwrap_or(text);
    if rest == "0" {
        return Ok(0);
    }
    if rest.is_empty() {
        return Err(invalid());
    }
    let mut nanos: u64 = 0;
    while !rest.is_empty() {
        let (integer, after) = split_digits(rest);
        let (fraction, after) = after.strip_prefix('.').map_or(("", after), split_digits);
        if integer.is_empty() && fraction.is_empty() {
            return Err(invalid());
        }
        let unit_end = after.find(|c: char| c == '.' || c.is_ascii_digit());
        let (unit, after) = after.split_at(unit_end.unwrap_or(after.len()));
        let unit: u64 = match unit {
            "" => return Err(format!("time: missing unit in duration {quoted}")),
            "ns" => 1,
            "us" | "µs" | "μs" => 1_000,
            "ms" => 1_000_000,
            "s" => 1_000_000_000,
            "m" => 60_000_000_000,
            "h" => 3_600_000_000_000,
            _ => {
                let unit = quote(unit.as_bytes());
                return Err(format!("time: unknown unit {unit} in duration {quoted}"));
            }
        };
        let value: u64 = format!("0{integer}").parse().map_err(|_| invalid())?;
        // Go also computes the fractional part in floating point.
        let scale = unit as f64 / 10f64.powi(fraction.len() as i32);
        let part = fraction.parse().map_or(0.0, |digits: f64| digits * scale);
        nanos = value
            .checked_mul(unit)
            .and_then(|value| value.checked_add(nanos + part as u64))
            .filter(|nanos| *nanos <= i64::MAX as u64)
            .ok_or_else(invalid)?;
        rest = after;
    }
    let sign = if text.starts_with('-') { -1 } else { 1 };
    Ok(sign * (nanos / 1_000) as i64)
}

/// Formats microseconds like Go's `time.Duration`: `1.25ms`, `5.001s`, `2m0.5s`.
pub(crate) fn format_duration(us: u64) -> String {
    let (hours, minutes) = (us / 3_600_000_000, us / 60_000_000 % 60);
    let seconds = format_fixed_point(us % 60_000_000, 6);
    match us {
        0 => "0s".to_owned(),
        1..1_000 => format!("{us}µs"),
        1_000..1_000_000 => format!("{}ms", format_fixed_point(us, 3)),
        1_000_000..60_000_000 => format!("{seconds}s"),
        60_000_000..3_600_000_000 => format!("{minutes}m{seconds}s"),
        _ => format!("{hours}h{minutes}m{seconds}s"),
    }
}

/// Formats `value / 10^places` as a decimal number without trailing zeros.
fn format_fixed_point(value: u64, places: usize) -> String {
    let unit = 10u64.pow(places as u32);
    let text = format!("{}.{:0places$}", value / unit, value % unit);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Formats a number of bytes like go-humanize: `20 kB`, `1.5 MB`.
pub(crate) fn format_bytes(count: u64) -> String {
    if count < 10 {
        return format!("{count} B");
    }
    let (mut value, mut unit) = (count as f64, 0);
    while value >= 1_000.0 {
        value /= 1_000.0;
        unit += 1;
    }
    let tenths = (value * 10.0 + 0.5).floor();
    let places = usize::from(tenths < 100.0);
    format!("{:.places$} {}", tenths / 10.0, BYTE_UNITS[unit])
}

const BYTE_UNITS: [&str; 7] = ["B", "kB", "MB", "GB", "TB", "PB", "EB"];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quote_and_unquote_match_go() {
        let quoted = quote(b"a \"b\" \\ c\n\x01\xff");
        assert_eq!(quoted, r#""a \"b\" \\ c\n\x01\xff""#);
        assert_eq!(quote("Grüße\u{85}".as_bytes()), "\"Grüße\\u0085\"");
        for text in ["", "a\"b\\", "tab\there", "Grüße", "\u{1}"] {
            let quoted = quote(text.as_bytes()) + " rest";
            assert_eq!(unquote(&quoted), Some((text.to_owned(), " rest")));
        }
        assert_eq!(unquote(r#""\x41\u00e9\101""#).unwrap().0, "AéA");
        assert_eq!(unquote("`a\\n`x"), Some(("a\\n".to_owned(), "x")));
        for bad in [
            "",
            "a",
            "\"a",
            "\"\\",
            "\"\\z\"",
            "\"\\x4",
            "\"\\u12",
            "\"\\ud800\"",
            "`a",
        ] {
            assert_eq!(unquote(bad), None, "{bad}");
        }
    }

    #[test]
    fn number_parsing_matches_go() {
        assert_eq!(parse_int("-42", 10), Ok(-42));
        assert_eq!(parse_int("0x1F", 0), Ok(31));
        assert_eq!(parse_int("010", 0), Ok(8));
        assert_eq!(parse_int("-8000000000000000", 16), Ok(i64::MIN));
        let error = r#"strconv.ParseInt: parsing "zz": invalid syntax"#;
        assert_eq!(parse_int("zz", 16), Err(error.to_owned()));
        let error = r#"strconv.ParseInt: parsing "99999999999999999999": value out of range"#;
        assert_eq!(parse_int("99999999999999999999", 10), Err(error.to_owned()));
        let error = r#"strconv.ParseUint: parsing "-1": invalid syntax"#;
        assert_eq!(parse_uint("-1", 16), Err(error.to_owned()));
        assert_eq!(parse_uint("ffffffffffffffff", 16), Ok(u64::MAX));
        assert!(parse_int("", 10).is_err() && parse_int("0x", 0).is_err());
        assert!(parse_bool("True").unwrap() && !parse_bool("f").unwrap());
    }

    #[test]
    fn duration_parsing_and_formatting_match_go() {
        for (text, us) in [
            ("5s", 5_000_000),
            ("1.5s", 1_500_000),
            ("500ms", 500_000),
            ("1h2m3s", 3_723_000_000),
            (".5s", 500_000),
            ("0", 0),
            ("-1s", -1_000_000),
            ("7ns", 0),
        ] {
            assert_eq!(parse_duration_us(text), Ok(us), "{text}");
        }
        let error = r#"time: missing unit in duration "5""#;
        assert_eq!(parse_duration_us("5"), Err(error.to_owned()));
        let error = r#"time: unknown unit "x" in duration "5x""#;
        assert_eq!(parse_duration_us("5x"), Err(error.to_owned()));
        for bad in ["", "x", ".", "s", "-", "99999999999h"] {
            let error = parse_duration_us(bad).unwrap_err();
            assert!(error.contains("invalid duration"), "{bad}");
        }
        for (us, text) in [
            (0, "0s"),
            (7, "7µs"),
            (1_250, "1.25ms"),
            (5_001_000, "5.001s"),
            (60_000_000, "1m0s"),
            (3_723_500_000, "1h2m3.5s"),
        ] {
            assert_eq!(format_duration(us), text);
        }
    }

    #[test]
    fn byte_sizes_match_go_humanize() {
        for (count, text) in [
            (9, "9 B"),
            (82, "82 B"),
            (1_000, "1.0 kB"),
            (20_480, "20 kB"),
            (25_500, "26 kB"),
            (24_500, "24 kB"),
            (2_097_152, "2.1 MB"),
            (999_999, "1000 kB"),
        ] {
            assert_eq!(format_bytes(count), text);
        }
    }
}
