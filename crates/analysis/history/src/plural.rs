//! Counts in English messages.

use std::fmt::Display;

/// Formats a count with its noun, as in `1 operation` and `2 operations`.
pub fn count_of(count: impl Display, noun: &str) -> String {
    let count = count.to_string();
    let ending = if count == "1" { "" } else { "s" };
    format!("{count} {noun}{ending}")
}
