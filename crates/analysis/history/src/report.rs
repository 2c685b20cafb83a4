//! Checks a history for linearizability and formats the result as text.

use super::events::History;
use super::initial::suggest_initial_values;
use super::plural::count_of;
use super::versions::{VersionCheck, VersionGap, check_versions};
use bytes::Bytes;
use quorum_check::linear::{Contradiction, Verdict, check_linearizable};

/// The result of a linearizability check.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CheckOutcome {
    /// The operations have a valid linearization.
    Linearizable,
    /// The operations have no valid linearization.
    NotLinearizable,
    /// The checker reached its work limit (the `budget` of [`report`]) before it could decide.
    Unknown,
}

/// The result of checking a history, with an explanation for the user.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Report {
    pub outcome: CheckOutcome,
    /// The explanation, as newline-terminated lines. The first line states the outcome.
    pub text: String,
}

/// The maximum number of operations to print from the longest valid order that the checker found. If that order is
/// longer, the report shows only its end.
const MAX_PRINTED_LINEARIZATION_LEN: usize = 10;

/// Checks whether a history is linearizable, and returns the outcome with an explanation.
///
/// `budget` is the maximum number of search steps, where a step is one attempt to linearize an operation. Each key is
/// checked separately and gets the full budget. Keys that a transaction or range read uses together are checked as one
/// group.
pub fn report(history: &History, budget: u64) -> Report {
    let (outcome, details) = match check_linearizable(&history.operations, budget) {
        Verdict::Linearizable => check_versions_and_explain(history, budget),
        Verdict::NotLinearizable(contradiction) => (
            CheckOutcome::NotLinearizable,
            describe_contradiction(history, &contradiction),
        ),
        Verdict::Unknown => (CheckOutcome::Unknown, String::new()),
    };
    let size = history.describe_operation_counts();
    let text = match outcome {
        CheckOutcome::Linearizable => format!("linearizable: {size}\n{details}"),
        CheckOutcome::NotLinearizable => format!("not linearizable: {size}\n{details}"),
        CheckOutcome::Unknown => format!(
            "unknown: {size}; the check needs more than {}, so try a larger --budget\n",
            count_of(budget, "step")
        ),
    };
    Report { outcome, text }
}

/// Checks that no key's version (its number of writes) skips a number. Returns the history's final outcome and any
/// lines to add to the report.
///
/// The history must already have passed the linearizability search, which checks only that versions are in order.
fn check_versions_and_explain(history: &History, budget: u64) -> (CheckOutcome, String) {
    let name = |key: &Bytes| {
        if key.is_empty() {
            "the register".to_owned()
        } else {
            format!("key {}", String::from_utf8_lossy(key))
        }
    };
    let (mut outcome, mut text) = (CheckOutcome::Linearizable, String::new());
    for (key, result) in check_versions(history, budget) {
        match result {
            VersionCheck::Consistent => {}
            VersionCheck::Inconsistent(VersionGap { version, operation }) => {
                let (key, operation) = (name(key), history.describe_operation(operation));
                let text = format!(
                    "\ninconsistent versions: no remaining write can have created version {version} of {key} before this operation:\n  {operation}\n"
                );
                return (CheckOutcome::NotLinearizable, text);
            }
            VersionCheck::ResponsesOmitVersion => {
                text += &format!(
                    "some responses for {} have no version; the rest are in order, but were not checked for gaps\n",
                    name(key)
                );
            }
            VersionCheck::BudgetExhausted => outcome = CheckOutcome::Unknown,
        }
    }
    (outcome, text)
}

/// Formats a counterexample: the operations that contradict each other, and the longest partial linearization that the
/// search found. Adds a hint if the cause may be that the user didn't declare the keys' initial values.
fn describe_contradiction(history: &History, contradiction: &Contradiction) -> String {
    let Contradiction {
        operations,
        longest,
    } = contradiction;
    let lines = |operations: &[u64]| -> String {
        let line = |operation: &u64| format!("  {}\n", history.describe_operation(*operation));
        operations.iter().map(line).collect()
    };
    let mut text = format!(
        "\nthese operations contradict each other:\n{}\nthe longest valid order up to that point has {}{}\n",
        lines(operations),
        count_of(longest.len(), "operation"),
        if longest.is_empty() { "" } else { ":" }
    );
    let omitted = longest.len().saturating_sub(MAX_PRINTED_LINEARIZATION_LEN);
    if omitted > 0 {
        text += &format!("  … {omitted} earlier\n");
    }
    text += &lines(&longest[omitted..]);
    text.extend(suggest_initial_values(history, operations).map(|advice| format!("\n{advice}\n")));
    text
}
