//! Lints: problems found in a lesson that parses successfully.

use super::lesson::{Lesson, Step, StepExtras};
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

/// Compares the [`StepExtras`] of two translations of a lesson, given as Markdown. Reports `message` at each step for
/// which `differ` returns `true`. Reports nothing if either translation has errors.
pub(super) fn compare_translated_extras(
    source: &str,
    other: &str,
    message: &str,
    differ: &dyn Fn(&StepExtras, &StepExtras) -> bool,
) -> Vec<Lint> {
    let Ok((lesson, extras)) = Lesson::parse_with_extras(source) else {
        return Vec::new();
    };
    let others = Lesson::parse_step_extras(other);
    let pairs = lesson.steps.iter().zip(extras.iter().zip(&others));
    let steps = pairs.filter(|(_, (ours, theirs))| differ(ours, theirs));
    let lints = steps.map(|(step, _)| Lint::at_step(step, message));
    lints.collect()
}
