//! The reasons why logs are impossible, and the checks that need no search.

use super::logs::{EntryId, GivenLogs, common_length};

/// The reason why no run ends in the given logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Impossibility {
    /// The entry at `index` has a lower term than the one before it.
    DecreasingTerms { member: usize, index: usize },
    /// Two logs have `entry`, but differ at an earlier index.
    LogMatching {
        members: [usize; 2],
        entry: EntryId,
        differs_at: usize,
    },
    /// The entries of `term` start at different indexes in two logs.
    TwoLeaders {
        members: [usize; 2],
        term: u8,
        starts: [usize; 2],
    },
    /// No sequence of elections leads there. Working backwards, the election of `entry`'s term lacks a majority.
    /// `entry` is the first of its term.
    NoElections { entry: EntryId },
}

impl Impossibility {
    /// Returns whether `cell`, in the log of `row`, is one of the offending entries.
    pub fn involves_entry(self, row: usize, cell: EntryId) -> bool {
        match self {
            Self::DecreasingTerms { member, index } => {
                row == member && (index - 1..=index).contains(&cell.index)
            }
            Self::LogMatching {
                members,
                entry,
                differs_at,
            } => members.contains(&row) && (cell == entry || cell.index == differs_at),
            Self::TwoLeaders {
                members, starts, ..
            } => members
                .into_iter()
                .zip(starts)
                .any(|it| it == (row, cell.index)),
            Self::NoElections { entry } => cell == entry,
        }
    }
}

/// Returns the reasons that one or two logs give by themselves, with at most one for each pair. If there is none, an
/// [`EntryId`] identifies the whole log up to that entry.
pub(super) fn find_contradictions(logs: &GivenLogs) -> Vec<Impossibility> {
    let decreasing = logs.members().flat_map(|member| {
        let steps = (2..).zip(logs.rows[member].windows(2));
        steps
            .filter(|(_, it)| it[0] > it[1])
            .map(move |(index, _)| Impossibility::DecreasingTerms { member, index })
    });
    let pairs = || logs.members().flat_map(|b| (0..b).map(move |a| [a, b]));
    // A term that is out of order starts at the wrong index too, which is not a second defect.
    let is_unexplained = |members: &[usize; 2]| {
        members.iter().all(|it| logs.rows[*it].is_sorted())
            && find_log_matching_violation(logs, *members).is_none()
    };
    decreasing
        .chain(pairs().filter_map(|members| find_log_matching_violation(logs, members)))
        .chain(
            pairs()
                .filter(is_unexplained)
                .filter_map(|members| find_two_leaders(logs, members)),
        )
        .collect()
}

fn find_log_matching_violation(logs: &GivenLogs, members: [usize; 2]) -> Option<Impossibility> {
    let [a, b] = members.map(|member| &logs.rows[member]);
    let common = common_length(a, b);
    let shared = (common..a.len().min(b.len())).find(|at| a[*at] == b[*at])?;
    Some(Impossibility::LogMatching {
        members,
        entry: EntryId::last_of(&a[..=shared]),
        differs_at: common + 1,
    })
}

fn find_two_leaders(logs: &GivenLogs, members: [usize; 2]) -> Option<Impossibility> {
    let [a, b] = members.map(|member| &logs.rows[member]);
    a.iter().find_map(|&term| {
        let start = |log: &[u8]| Some(1 + log.iter().position(|it| *it == term)?);
        let starts = [start(a)?, start(b)?];
        (starts[0] != starts[1]).then_some(Impossibility::TwoLeaders {
            members,
            term,
            starts,
        })
    })
}
