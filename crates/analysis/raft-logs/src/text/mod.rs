//! The answers as sentences in the current language, shared by the app, the CLI and script errors.
//!
//! The functions here call the members S1, S2 and so on, and number the entries from 1.

mod future;
mod history;
mod verdict;

use crate::analysis::{EntryFate, Feasibility, GivenLogs};
use crate::notation::Notation;
use quorum_words::{key, tr, tr_with};

/// One line of a history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct HistoryLine {
    /// The term, or `None` for terms without a leader.
    pub term: Option<u8>,
    /// For example, "Term 3".
    pub heading: String,
    pub description: String,
}

impl Notation {
    fn member_list(&self, members: &[usize]) -> String {
        join(members.iter().map(|it| self.name(*it)).collect(), false)
    }
}

fn join(mut items: Vec<String>, are_clauses: bool) -> String {
    let last = items.pop().unwrap_or_default();
    if items.is_empty() {
        return last;
    }
    let key = if are_clauses {
        key!("given.and-clause")
    } else {
        key!("given.and")
    };
    tr_with(key, &[("others", &items.join(", ")), ("last", &last)])
}

pub(crate) fn feasibility_name(feasibility: &Feasibility) -> &'static str {
    match feasibility {
        Feasibility::Possible(_) => tr!("given.possible"),
        Feasibility::Impossible(_) => tr!("given.impossible"),
        Feasibility::NotDecided => tr!("given.not-decided"),
    }
}

/// Gives the result of an election briefly, as in "Yes: 3 of 5".
pub fn describe_tally(logs: &GivenLogs, candidate: usize) -> String {
    let key = if logs.is_electable(candidate) {
        key!("given.tally-yes")
    } else {
        key!("given.tally-no")
    };
    tr_with(
        key,
        &[
            ("n", &logs.voters(candidate).count()),
            ("total", &logs.rows.len()),
        ],
    )
}

pub fn fate_name(fate: EntryFate) -> &'static str {
    match fate {
        EntryFate::Durable => tr!("given.durable"),
        EntryFate::Undecided => tr!("given.undecided"),
        EntryFate::Lost => tr!("given.lost"),
    }
}
