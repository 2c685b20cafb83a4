//! What is wrong with a lesson that can be read.

use super::lesson::Step;
use std::fmt;

/// Something that is wrong with a lesson that can be read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lint {
    /// The line of the lesson's file, from 1.
    pub line: usize,
    /// What is wrong, in one or more lines.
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
