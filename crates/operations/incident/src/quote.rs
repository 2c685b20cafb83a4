//! A quoted line as people read it: when, how bad, and what. The rest is there for those who look for it.

use super::form::{self, Level};
use super::stamp::{self, Timestamp};

/// The parts of a line that say what happened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Gist {
    pub at: Option<Timestamp>,
    pub is_warning: bool,
    pub words: String,
}

/// Returns `None` if the line has another form; then it has to be read whole.
pub fn gist(line: &str) -> Option<Gist> {
    let whole = super::wrapper::unwrap(line);
    let message = form::read(&whole.core, whole.is_tagged)?;
    let at = message.stamp.or(whole.stamp).map(|stamp| stamp.at);
    (at.is_some() || message.fields.is_some() || message.is_named).then(|| Gist {
        at,
        is_warning: message.level > Level::Info,
        words: message.gist(),
    })
}

impl Gist {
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
    fn a_line_is_told_in_short() {
        let line = r#"{"level":"warn","ts":"2026-12-20T20:13:20.502Z","msg":"lost it","a":"b","error":"EOF"}"#;
        let gist = gist(line).unwrap();
        assert_eq!(gist.time(), "20:13:20.502");
        assert!(gist.is_warning);
        assert_eq!(gist.words, "lost it: EOF");
        assert_eq!(super::gist("Dear diary"), None);
    }
}
