//! Lints: problems found in a lesson that parses successfully.

use super::lesson::Step;
use std::fmt;

/// A problem in a lesson that parses successfully, such as an unreachable goal.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lint {
    /// The 1-based line number in the lesson's Markdown file.
    pub line: usize,
    /// A description of the problem, which may span several lines.
    pub message: String,
}

impl fmt::Display for Lint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.message)
    }
}

impl Lint {
    pub(super) fn at_step(step: &Step, message: impl Into<String>) -> Lint {
        let message = format!("{}: {}", step.title, message.into());
        Lint {
            line: step.line,
            message,
        }
    }
}
