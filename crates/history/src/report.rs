//! The verdict on a history, in words.

use super::events::History;
use super::initial::advice;
use super::versions::{Count, count};
use bytes::Bytes;
use quorum_check::linear::{Contradiction, Verdict, check_linearizable};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outcome {
    Linearizable,
    NotLinearizable,
    /// The budget is too small to find out.
    Unknown,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Report {
    pub outcome: Outcome,
    /// Whole lines. The first has the verdict.
    pub text: String,
}

/// How many operations of the longest order are printed.
const TOLD: usize = 10;

/// Judges a history. `budget` is the most steps for each group of keys that belong together.
pub fn report(history: &History, budget: u64) -> Report {
    let (outcome, details) = match check_linearizable(&history.operations, budget) {
        Verdict::Linearizable => with_versions(history, budget),
        Verdict::NotLinearizable(found) => (Outcome::NotLinearizable, tell(history, &found)),
        Verdict::Unknown => (Outcome::Unknown, String::new()),
    };
    let size = history.size();
    let text = match outcome {
        Outcome::Linearizable => format!("linearizable: {size}\n{details}"),
        Outcome::NotLinearizable => format!("not linearizable: {size}\n{details}"),
        Outcome::Unknown => format!(
            "unknown: {size}; the check needs more than {budget} steps, so try a larger --budget\n"
        ),
    };
    Report { outcome, text }
}

/// The verdict on a history whose operations have an order, and what there is to say about its versions.
fn with_versions(history: &History, budget: u64) -> (Outcome, String) {
    let name = |key: &Bytes| match key.is_empty() {
        true => "the register".to_owned(),
        false => format!("key {}", String::from_utf8_lossy(key)),
    };
    let (mut outcome, mut text) = (Outcome::Linearizable, String::new());
    for (key, count) in count(history, budget) {
        match count {
            Count::Right => {}
            Count::Wrong(version, operation) => {
                let (key, operation) = (name(key), history.describe(operation));
                let text = format!(
                    "\ninconsistent versions: no remaining write can have created version {version} of {key} before this operation:\n  {operation}\n"
                );
                return (Outcome::NotLinearizable, text);
            }
            Count::NotShown => {
                text += &format!(
                    "some responses for {} have no version; the rest are in order, but were not checked for gaps\n",
                    name(key)
                );
            }
            Count::Unknown => outcome = Outcome::Unknown,
        }
    }
    (outcome, text)
}

/// Which operations contradict each other, and the longest order that was possible.
fn tell(history: &History, contradiction: &Contradiction) -> String {
    let Contradiction {
        operations,
        longest,
    } = contradiction;
    let lines = |operations: &[u64]| -> String {
        let line = |operation: &u64| format!("  {}\n", history.describe(*operation));
        operations.iter().map(line).collect()
    };
    let mut text = format!(
        "\nthese operations contradict each other:\n{}\nthe longest valid order up to that point has {} operations{}\n",
        lines(operations),
        longest.len(),
        if longest.is_empty() { "" } else { ":" }
    );
    let left_out = longest.len().saturating_sub(TOLD);
    if left_out > 0 {
        text += &format!("  … {left_out} earlier\n");
    }
    text += &lines(&longest[left_out..]);
    text.extend(advice(history, operations).map(|advice| format!("\n{advice}\n")));
    text
}
