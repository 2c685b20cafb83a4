//! Numbers that a person enters: their units and limits, and how they are read and written.

use crate::enum_table::enum_table;
use crate::wording::names::format_decimal;
use quorum_words::Key;

enum_table! {
    /// The unit in which a number is entered and shown. It is stored in another one: how many of those make one of these, a
    /// power of ten, and the symbol.
    enum Unit, spec: (i64, &'static str) {
        /// Stored in microseconds.
        Seconds: (1_000_000, "s");
        /// Stored in microseconds.
        Millis: (1_000, "ms");
        /// Stored in parts per million.
        Percent: (10_000, "%");
        /// A whole number without a unit.
        Count: (1, "");
    }
}

impl Unit {
    /// How many of the stored unit make one of the shown unit: a power of ten.
    pub fn scale(self) -> i64 {
        self.spec().0
    }

    /// The symbol of the unit.
    pub fn symbol(self) -> &'static str {
        self.spec().1
    }

    /// Writes a stored value in the shown unit, without its symbol.
    pub fn format(self, value: i64) -> String {
        let sign = if value < 0 { "-" } else { "" };
        let number = format_decimal(value.unsigned_abs(), self.scale().unsigned_abs());
        format!("{sign}{number}")
    }
}

/// A number that a person can enter.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NumberSpec {
    /// The key of its name in the catalogue.
    pub name: Key,
    pub unit: Unit,
    /// The default, in the stored unit.
    pub usual: i64,
    /// The smallest value that is allowed, in the stored unit.
    pub least: i64,
    /// The largest value that is allowed, in the stored unit.
    pub most: i64,
}

impl NumberSpec {
    pub const fn new(name: Key, unit: Unit, usual: i64, least: i64, most: i64) -> NumberSpec {
        NumberSpec {
            name,
            unit,
            usual,
            least,
            most,
        }
    }
}

/// Why a number is refused.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NumberError {
    /// The text is not a number, or has more decimals than can be stored.
    NoNumber,
    /// It is less than [`NumberSpec::least`] or more than [`NumberSpec::most`].
    OutOfRange,
}

/// Reads a number as people type it, such as `12`, `0.5` or `−10`. Returns it in the stored unit, without rounding.
///
/// # Errors
/// The text is not such a number, has more decimals than can be stored, or is out of range.
pub fn parse_number(text: &str, spec: &NumberSpec) -> Result<i64, NumberError> {
    let text = text.trim();
    let (negative, digits) = match text.strip_prefix(['-', '−']) {
        Some(rest) => (true, rest),
        None => (false, text.strip_prefix('+').unwrap_or(text)),
    };
    let (integer, fraction) = digits.split_once(['.', ',']).unwrap_or((digits, ""));
    let numeric = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if (integer.is_empty() && fraction.is_empty()) || !numeric(integer) || !numeric(fraction) {
        return Err(NumberError::NoNumber);
    }
    let decimals = spec.unit.scale().ilog10() as usize;
    let fraction = fraction.trim_end_matches('0');
    if fraction.len() > decimals {
        return Err(NumberError::NoNumber);
    }
    let stored = format!("0{integer}{fraction:0<decimals$}").parse::<i64>();
    let value = stored.map_err(|_| NumberError::OutOfRange)?;
    let value = if negative { -value } else { value };
    if (spec.least..=spec.most).contains(&value) {
        Ok(value)
    } else {
        Err(NumberError::OutOfRange)
    }
}
