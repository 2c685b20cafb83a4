//! Parses logs as people type or paste them. Input with two plausible meanings gets an error or a warning.

mod format;
mod header;
mod lines;
mod row;

use crate::analysis::{GivenLogs, LogVerdict};
use crate::notation::Notation;
use header::{Header, counts_up, find_header};
use lines::Lines;
use quorum_words::tr;
use row::{Cell, Row, is_member_name, member_number, split_logs};

const MAX_MEMBERS: usize = 9;
const MAX_ENTRIES: usize = 30;
/// The size of the longest accepted text.
pub const MAX_INPUT_BYTES: usize = 20_000;
/// The number of characters of the input that a message repeats.
const MAX_QUOTED_CHARS: usize = 24;

/// Parsed logs.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct LogInput {
    /// The logs. If a header row starts after index 1, they begin with assumed entries that all members share.
    pub logs: GivenLogs,
    /// Each member's label. Empty if it has none, or if the label only repeats its number.
    pub labels: Vec<String>,
    /// A note that says how a doubtful line was read.
    pub warning: Option<String>,
    /// The user's names and indexes.
    #[doc(hidden)]
    pub notation: Notation,
    /// Sentences that say how a header row, numbered entries and remarks were read.
    #[doc(hidden)]
    pub notes: Vec<String>,
}

struct Log<'a> {
    row: Row<'a>,
    cells: Vec<Cell<'a>>,
}

/// An error, and the number of its line.
type LineError = (usize, String);

impl LogInput {
    /// Parses one log per line. A `/` separates logs too. A header row gives the first index.
    ///
    /// # Errors
    /// Returns a message in the current language that says what to change.
    pub fn parse(text: &str) -> Result<LogInput, String> {
        if text.len() > MAX_INPUT_BYTES {
            return Err(tr!(
                "given.error.long",
                members = MAX_MEMBERS,
                entries = MAX_ENTRIES
            ));
        }
        let lines = Lines::new(text);
        let with_line = |(line, error): LineError| {
            if lines.numbered.len() > 1 {
                tr!("given.error.line", line = line, error = error)
            } else {
                error
            }
        };
        let mut rows = split_rows(&lines).map_err(with_line)?;
        let header = find_header(&rows, lines.has_table_heading).map_err(with_line)?;
        let header_row = header.as_ref().map(|it| rows.remove(it.position));
        let (mut logs, first_index) = parse_logs(rows, header.as_ref()).map_err(with_line)?;
        match logs.len() {
            0 => return Err(tr!("given.error.empty").to_owned()),
            1..=MAX_MEMBERS => {}
            n => return Err(tr!("given.error.members", n = n, most = MAX_MEMBERS)),
        }
        let may_hide_header = header.is_none()
            && (lines.numbered.len() > 1 || logs.iter().any(|it| it.row.label == "S1"));
        let warning = header_warning(&logs).filter(|_| may_hide_header);
        sort_by_number(&mut logs);
        let labels: Vec<String> = logs.iter().map(|it| it.row.label.clone()).collect();
        let notation = Notation::new(labels, first_index);
        check_numbered_entries(&logs, &notation)?;
        let label = |(n, log): (usize, &Log)| {
            if member_number(&log.row.label) == Some(n) {
                String::new()
            } else {
                log.row.label.clone()
            }
        };
        Ok(LogInput {
            logs: with_earlier_entries(&logs, notation.earlier_entries()),
            labels: (1..).zip(&logs).map(label).collect(),
            warning: warning.or_else(|| joined_digits_warning(&logs)),
            notes: reading_notes(header_row.as_ref(), &logs),
            notation,
        })
    }

    /// Decides whether the logs are possible, and finds the assumptions on which that depends.
    #[doc(hidden)]
    pub fn verdict(&self) -> LogVerdict {
        let shared = &self.logs.rows[0][..self.notation.earlier_entries()];
        LogVerdict::new(&self.logs, shared, MAX_MEMBERS)
    }
}

/// Shortens a part of the input for a message.
fn quote(text: &str) -> String {
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut chars = text.chars().filter(|c| !c.is_control());
    let start: String = chars.by_ref().take(MAX_QUOTED_CHARS).collect();
    start + if chars.next().is_some() { "…" } else { "" }
}

fn quote_row(row: &Row) -> String {
    quote(row.text.trim_matches(row::is_separator))
}

fn split_rows(lines: &Lines) -> Result<Vec<Row<'_>>, LineError> {
    let (mut rows, is_only_line) = (Vec::new(), lines.numbered.len() == 1);
    for (line, text) in &lines.numbered {
        for part in split_logs(text, is_only_line).map_err(|error| (*line, error))? {
            let row = rows.push_mut(Row::split(*line, part));
            // Any further `/` belongs to the remark.
            if !is_only_line && !row.remark.is_empty() {
                break;
            }
        }
    }
    Ok(rows)
}

/// Returns the logs, and the index of their first column.
fn parse_logs<'a>(
    rows: Vec<Row<'a>>,
    header: Option<&Header>,
) -> Result<(Vec<Log<'a>>, usize), LineError> {
    let indexes = header.map_or(&[][..], |it| &it.indexes);
    let first_index = indexes.first().copied().unwrap_or(1);
    let mut logs = Vec::new();
    for row in rows {
        let cells = row
            .parse_cells(first_index == 0)
            .map_err(|error| (row.line, error))?;
        if indexes.len() > 1 && cells.len() > indexes.len() {
            let error = tr!("given.error.columns", n = cells.len(), most = indexes.len());
            return Err((row.line, error));
        }
        logs.push(Log { row, cells });
    }
    // Implementations often keep a dummy entry from term 0 at index 0.
    let has_dummy = |log: &Log| log.cells.first().is_some_and(|it| it.term == 0);
    match logs.iter().find(|it| has_dummy(it)) {
        None => Ok((logs, first_index)),
        Some(log) if !logs.iter().all(has_dummy) => {
            Err((log.row.line, tr!("given.error.zero").to_owned()))
        }
        Some(_) => {
            for log in &mut logs {
                log.cells.remove(0);
            }
            Ok((logs, 1))
        }
    }
}

/// Sorts the logs if their labels have the numbers from 1 to n.
fn sort_by_number(logs: &mut [Log]) {
    let find = |logs: &[Log], n: usize| {
        logs.iter()
            .position(|it| member_number(&it.row.label) == Some(n))
    };
    if (1..=logs.len()).all(|n| find(logs, n).is_some()) {
        for target in 0..logs.len() {
            logs.swap(target, find(logs, target + 1).unwrap_or(target));
        }
    }
}

/// Puts `count` entries before each log, from the lowest term in the first column. They don't change the verdict.
fn with_earlier_entries(logs: &[Log], count: usize) -> GivenLogs {
    let first_terms = logs.iter().filter_map(|it| Some(it.cells.first()?.term));
    let earlier = std::iter::repeat_n(first_terms.min().unwrap_or(1), count);
    let row = |log: &Log| {
        earlier
            .clone()
            .chain(log.cells.iter().map(|it| it.term))
            .collect()
    };
    GivenLogs {
        rows: logs.iter().map(row).collect(),
    }
}

/// Rejects different entries with the same index and term. The analysis knows only terms, and would miss them.
fn check_numbered_entries(logs: &[Log], notation: &Notation) -> Result<(), String> {
    for (b, a) in (0..logs.len()).flat_map(|b| (0..b).map(move |a| (b, a))) {
        for (position, (own, other)) in logs[a].cells.iter().zip(&logs[b].cells).enumerate() {
            if let (Some(first), Some(second)) = (own.numbered, other.numbered)
                && own.term == other.term
                && first != second
            {
                return Err(tr!(
                    "given.error.numbered",
                    a = notation.name(a),
                    b = notation.name(b),
                    first = quote(first),
                    second = quote(second),
                    index = notation.first_index() + position
                ));
            }
        }
    }
    Ok(())
}

fn reading_notes(header: Option<&Row>, logs: &[Log]) -> Vec<String> {
    let header = header.map(|it| tr!("given.read.header", row = quote_row(it)));
    let mut cells = logs.iter().flat_map(|it| &it.cells).rev();
    let numbered = cells.find_map(|it| {
        Some(tr!(
            "given.read.numbered",
            word = quote(it.numbered?),
            term = it.term
        ))
    });
    let remarks = logs.iter().filter(|it| !it.row.remark.is_empty());
    let remarks: Vec<String> = remarks
        .map(|it| format!("“{}”", quote(it.row.remark)))
        .collect();
    let remarks =
        (!remarks.is_empty()).then(|| tr!("given.read.remarks", remarks = remarks.join(", ")));
    [header, numbered, remarks].into_iter().flatten().collect()
}

/// Warns of a log that counts up like a header row: the first, or the only one without a label.
fn header_warning(logs: &[Log]) -> Option<String> {
    let unlabelled = logs.iter().filter(|it| it.row.label.is_empty()).count();
    let (_, log) = logs.iter().enumerate().find(|(position, log)| {
        let terms: Vec<usize> = log.cells.iter().map(|it| it.term.into()).collect();
        let is_only_unlabelled = log.row.label.is_empty() && unlabelled == 1;
        let is_widest = terms.len() >= 3 && logs.iter().all(|it| it.cells.len() <= terms.len());
        counts_up(&terms)
            && log.cells.iter().all(|it| it.numbered.is_none())
            && (is_only_unlabelled && (*position == 0 || terms.len() > 1)
                || *position == 0 && is_widest && !is_member_name(&log.row.label))
    })?;
    Some(tr!("given.warning.counts-up", row = quote_row(&log.row)))
}

/// Warns if every log is one number, and one such as `12` could be two entries.
fn joined_digits_warning(logs: &[Log]) -> Option<String> {
    let mut terms = logs.iter().flat_map(|log| &log.cells).map(|it| it.term);
    let term = terms.find(|term| *term > 10 && term / 10 <= term % 10)?;
    logs.iter()
        .all(|log| log.cells.len() <= 1)
        .then(|| tr!("given.warning.digits", term = term))
}
