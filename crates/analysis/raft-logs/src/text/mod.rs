//! The answers as sentences in the current language, shared by the app, the CLI and script errors.
//!
//! The functions here call the members S1, S2 and so on, and number the entries from 1.

mod future;
mod history;
mod verdict;

use crate::analysis::{DemonstrationGoal, EntryFate, EntryId, Feasibility, GivenLogs, LogHistory};
use crate::notation::{Notation, default_name};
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

pub fn member_name(member: usize) -> String {
    default_name(member)
}

/// Lists members, as in "S1, S2 and S4".
pub fn member_list(members: &[usize]) -> String {
    Notation::default().member_list(members)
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

pub fn feasibility_name(feasibility: &Feasibility) -> &'static str {
    match feasibility {
        Feasibility::Possible(_) => tr!("given.possible"),
        Feasibility::Impossible(_) => tr!("given.impossible"),
        Feasibility::NotDecided => tr!("given.not-decided"),
    }
}

/// Explains why the logs are impossible or not decided. Returns `None` if they are possible.
pub fn explain_feasibility(logs: &GivenLogs, feasibility: &Feasibility) -> Option<String> {
    match feasibility {
        Feasibility::Possible(_) => None,
        Feasibility::NotDecided => Some(tr!("given.reason.limit").to_owned()),
        Feasibility::Impossible(reason) => {
            Notation::default().describe_defects(logs, &[*reason]).pop()
        }
    }
}

/// Tells a history in one sentence per term. Consecutive terms without a leader share a sentence.
pub fn history_lines(history: &LogHistory) -> Vec<HistoryLine> {
    Notation::default().history_lines(history)
}

/// Describes `history.terms()[position]`.
pub fn history_line(history: &LogHistory, position: usize) -> HistoryLine {
    Notation::default().history_line(history, position)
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

pub fn describe_election(logs: &GivenLogs, candidate: usize) -> String {
    Notation::default().describe_election(logs, candidate)
}

/// Explains one vote by comparing the last entries.
pub fn describe_vote(logs: &GivenLogs, voter: usize, candidate: usize) -> String {
    Notation::default().describe_vote(logs, voter, candidate)
}

pub fn fate_name(fate: EntryFate) -> &'static str {
    match fate {
        EntryFate::Durable => tr!("given.durable"),
        EntryFate::Undecided => tr!("given.undecided"),
        EntryFate::Lost => tr!("given.lost"),
    }
}

/// Explains an entry's fate by naming the leaders that decide it.
pub fn describe_fate(logs: &GivenLogs, entry: EntryId) -> String {
    Notation::default().describe_fate(logs, entry)
}

/// Describes the end of a run that demonstrates `goal`.
pub fn describe_outcome(goal: DemonstrationGoal) -> String {
    Notation::default().describe_outcome(goal)
}
