//! A quoted line as people read it: when, how bad, and what. The rest is there for those who look for it.

use super::log_format::{self, Level};
use super::stamp::{self, Timestamp};

/// The parts of a line that say what happened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LineSummary {
    pub at: Option<Timestamp>,
    pub is_warning: bool,
    pub words: String,
}

/// Returns `None` if the line has another form; then it has to be read whole.
pub fn summarize_line(line: &str) -> Option<LineSummary> {
    let inner = super::envelope::unwrap_line(line);
    let message = log_format::parse_line(&inner.payload, inner.has_etcd_tag)?;
    let at = message.stamp.or(inner.stamp).map(|stamp| stamp.at);
    (at.is_some() || message.fields.is_some() || message.has_etcd_tag).then(|| LineSummary {
        at,
        is_warning: message.level > Level::Info,
        words: message.text_with_error(),
    })
}

impl LineSummary {
    /// The time of day, if the line has one.
    pub fn time(&self) -> String {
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
        let gist = summarize_line(line).unwrap();
        assert_eq!(gist.time(), "20:13:20.502");
        assert!(gist.is_warning);
        assert_eq!(gist.words, "lost it: EOF");
        assert_eq!(super::summarize_line("Dear diary"), None);
    }
}
