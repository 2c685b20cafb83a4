//! Counts in English messages.

use std::fmt::Display;

/// Formats a count with its noun, as in `1 step` and `2 steps`.
pub(crate) fn count_of(count: impl Display, noun: &str) -> String {
    let count = count.to_string();
    let ending = if count == "1" { "" } else { "s" };
    format!("{count} {noun}{ending}")
}
