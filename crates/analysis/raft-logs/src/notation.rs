//! The names and indexes of the user's question. The analysis numbers members from 0 and entries from 1.

use crate::analysis::{EntryId, GivenLogs};
use std::ops::Range;

/// The most entries that are added before the first column so that a run has the question's indexes. Each is a write
/// that the user may watch. If more are missing, one entry stands for them all.
const MAX_EARLIER_ENTRIES: usize = 30;

/// The names of the members and the index of the first column. The default has S1, S2 and so on, and starts at 1.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Notation {
    /// The labels as typed. Empty for a log without one.
    labels: Vec<String>,
    /// The distinct names that follow from the labels.
    names: Vec<String>,
    first_index: usize,
}

impl Default for Notation {
    fn default() -> Notation {
        Notation::new(Vec::new(), 1)
    }
}

impl Notation {
    pub(crate) fn new(labels: Vec<String>, first_index: usize) -> Notation {
        let typed: Vec<String> = labels.iter().map(|it| name_for_label(it)).collect();
        let mut names: Vec<String> = Vec::new();
        for (member, name) in typed.iter().enumerate() {
            let is_free = |it: &String| !typed.contains(it) && !names.contains(it);
            let name = if name.is_empty() {
                (member..).map(default_name).find(is_free)
            } else if typed.iter().filter(|it| *it == name).count() > 1 {
                (1..).map(|n| format!("{name} {n}")).find(is_free)
            } else {
                Some(name.clone())
            };
            names.extend(name);
        }
        Notation {
            labels,
            names,
            first_index,
        }
    }

    pub fn name(&self, member: usize) -> String {
        self.names
            .get(member)
            .cloned()
            .unwrap_or_else(|| default_name(member))
    }

    pub fn names(&self) -> &[String] {
        &self.names
    }

    /// Returns the names, unless they are S1, S2 and so on.
    pub(crate) fn custom_names(&self) -> Option<&[String]> {
        let mut names = self.names.iter().enumerate();
        names
            .any(|(member, name)| *name != default_name(member))
            .then_some(&self.names)
    }

    pub(crate) fn label(&self, member: usize) -> &str {
        &self.labels[member]
    }

    pub(crate) fn first_index(&self) -> usize {
        self.first_index
    }

    /// Returns the number of assumed entries before the first column.
    pub fn earlier_entries(&self) -> usize {
        match self.first_index.saturating_sub(1) {
            count @ 0..=MAX_EARLIER_ENTRIES => count,
            _ => 1,
        }
    }

    /// Converts an index of the analysis into that of the question.
    pub fn index(&self, index: usize) -> usize {
        index + self.first_index - self.earlier_entries() - 1
    }

    /// Returns the question's index of each column. There is at least one.
    pub fn columns(&self, logs: &GivenLogs) -> Range<usize> {
        let longest = logs.rows.iter().map(Vec::len).max().unwrap_or(0);
        self.first_index..self.first_index + (longest - self.earlier_entries()).max(1)
    }

    /// Returns the entries of a log that the question shows.
    pub fn cells(&self, log: &[u8]) -> Vec<EntryId> {
        let cells = (1..).zip(log).skip(self.earlier_entries());
        cells
            .map(|(index, term)| EntryId::new(index, *term))
            .collect()
    }

    /// Returns the distinct entries that the question shows, by index and then by term.
    pub fn entries(&self, logs: &GivenLogs) -> Vec<EntryId> {
        logs.entries().split_off(self.earlier_entries())
    }

    /// Returns the notation of a run: the same names, with the engine's indexes.
    #[must_use]
    pub fn for_run(&self) -> Notation {
        Notation {
            first_index: self.earlier_entries() + 1,
            ..self.clone()
        }
    }
}

pub(crate) fn default_name(member: usize) -> String {
    format!("S{}", member + 1)
}

/// Returns a name that reads as one in a sentence: `(a)` for `a`, and `S0` for `0`.
fn name_for_label(label: &str) -> String {
    if label.parse::<u32>().is_ok() {
        format!("S{label}")
    } else if matches!(label.as_bytes(), [b'a'..=b'z']) {
        format!("({label})")
    } else {
        label.to_owned()
    }
}
