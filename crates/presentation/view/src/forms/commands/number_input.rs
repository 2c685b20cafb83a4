//! Numeric form inputs: units, limits, parsing and formatting.

use crate::text::wording::names::format_decimal;
use quorum_base::enum_table;
use quorum_words::Key;

enum_table! {
    /// The unit in which a number is entered and displayed. Values are stored as integers in a smaller unit.
    enum Unit, spec: (i64, &'static str) {
        /// Stored in microseconds.
        Seconds: (1_000_000, "s");
        /// Stored in microseconds.
        Millis: (1_000, "ms");
        /// Stored in parts per million.
        Percent: (10_000, "%");
        /// A unitless integer.
        Count: (1, "");
    }
}

impl Unit {
    /// Returns the power of ten that converts a displayed value to the stored integer, such as 1000 for ms to µs.
    pub(crate) fn scale(self) -> i64 {
        self.spec().0
    }

    pub fn symbol(self) -> &'static str {
        self.spec().1
    }

    /// Formats `value` in this unit, without the unit's symbol. For example, `Millis` formats 1500 (µs) as `1.5`.
    pub fn format(self, value: i64) -> String {
        let sign = if value < 0 { "-" } else { "" };
        let number = format_decimal(value.unsigned_abs(), self.scale().unsigned_abs());
        format!("{sign}{number}")
    }
}

/// The label, unit, default and range of a numeric input.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NumberSpec {
    /// The translation key of the input's label.
    pub name: Key,
    pub unit: Unit,
    /// The default value: in microseconds for a time, and in parts per million for a percentage.
    pub default: i64,
    /// The minimum value: in microseconds for a time, and in parts per million for a percentage.
    pub min: i64,
    /// The maximum value: in microseconds for a time, and in parts per million for a percentage.
    pub max: i64,
}

impl NumberSpec {
    pub(crate) const fn new(name: Key, unit: Unit, default: i64, min: i64, max: i64) -> NumberSpec {
        NumberSpec {
            name,
            unit,
            default,
            min,
            max,
        }
    }
}

/// An error returned by [`parse_number`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NumberError {
    /// The text is not a number, or has too many decimal places (such as a time finer than a microsecond).
    NotANumber,
    /// The value is less than [`NumberSpec::min`] or greater than [`NumberSpec::max`].
    OutOfRange,
}

/// Parses user input such as `12`, `0.5` or `−10`. Converts a time to microseconds, and a percentage to ppm.
///
/// # Errors
/// Fails if `text` is not a decimal number, is out of range, or can't be converted to an integer without rounding.
pub fn parse_number(text: &str, spec: &NumberSpec) -> Result<i64, NumberError> {
    let text = text.trim();
    let (negative, digits) = match text.strip_prefix(['-', '−']) {
        Some(rest) => (true, rest),
        None => (false, text.strip_prefix('+').unwrap_or(text)),
    };
    let (integer, fraction) = digits.split_once(['.', ',']).unwrap_or((digits, ""));
    let numeric = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if (integer.is_empty() && fraction.is_empty()) || !numeric(integer) || !numeric(fraction) {
        return Err(NumberError::NotANumber);
    }
    let decimals = spec.unit.scale().ilog10() as usize;
    let fraction = fraction.trim_end_matches('0');
    if fraction.len() > decimals {
        return Err(NumberError::NotANumber);
    }
    let stored = format!("0{integer}{fraction:0<decimals$}").parse::<i64>();
    let value = stored.map_err(|_| NumberError::OutOfRange)?;
    let value = if negative { -value } else { value };
    if (spec.min..=spec.max).contains(&value) {
        Ok(value)
    } else {
        Err(NumberError::OutOfRange)
    }
}
