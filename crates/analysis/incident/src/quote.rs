//! Reduces a quoted log line to its time, severity and message for display.

use super::log_format::{self, Level, Origin};
use super::stamp::{self, Timestamp};

/// The time, severity and message of an etcd log line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LineSummary {
    pub at: Option<Timestamp>,
    pub is_warning: bool,
    pub message: String,
}

/// Summarizes a raw log line. Returns `None` if its format isn't recognized, in which case it should be shown in full.
pub fn summarize_line(line: &str) -> Option<LineSummary> {
    summarize_message(line, 0)
}

/// Summarizes the message at `position` in a line, which has several if line breaks were lost.
pub(crate) fn summarize_message(line: &str, position: u8) -> Option<LineSummary> {
    let inner = super::envelope::unwrap_line(line);
    let mut message = log_format::parse_line(&inner.payload, inner.has_etcd_tag);
    for _ in 0..position {
        message = log_format::parse_line(message.fields?.trailing_text().trim_start(), false);
    }
    let at = message.stamp.or(inner.stamp).map(|stamp| stamp.at);
    (at.is_some() || message.fields.is_some() || message.origin != Origin::Unknown).then(|| {
        LineSummary {
            at,
            is_warning: message.level > Level::Info,
            message: message.text_with_error(),
        }
    })
}

impl LineSummary {
    /// Returns the time of day with milliseconds, or an empty string if the line has no timestamp.
    pub fn formatted_time(&self) -> String {
        self.at
            .map_or_else(String::new, |at| stamp::format_time(at, 3))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn summary_has_time_level_and_text() {
        let line = r#"{"level":"warn","ts":"2026-12-20T20:13:20.502Z","msg":"lost it","a":"b","error":"EOF"}"#;
        let summary = summarize_line(line).unwrap();
        assert_eq!(summary.formatted_time(), "20:13:20.502");
        assert!(summary.is_warning);
        assert_eq!(summary.message, "lost it: EOF");
        assert_eq!(summarize_line("Dear diary"), None);
    }
}
