//! Tests of parsing and checking histories, as Jepsen writes them and as users paste them. Complete sample files are in
//! `tests/histories` in the repository root.

mod formats;
mod versions;

use quorum_check::linear::BUDGET;
use quorum_history::{InitialValues, Report, read, report};

fn check_history(text: &str, initial: &[(&str, &str)]) -> Report {
    let per_key = initial
        .iter()
        .map(|(key, value)| (key.to_string(), value.to_string()));
    let initial = InitialValues {
        default_value: None,
        per_key: per_key.collect(),
    };
    let history = read(text, None).unwrap_or_else(|error| panic!("{error:?}\n{text}"));
    report(&history.with_initial_values(&initial).unwrap(), BUDGET)
}
