//! The sentences of a history.

use super::{HistoryLine, join};
use crate::analysis::{LogHistory, common_length};
use crate::notation::Notation;
use quorum_words::tr;
use std::ops::Range;

impl Notation {
    /// Tells a history in one sentence per term. Consecutive terms without a leader share a sentence.
    pub fn history_lines(&self, history: &LogHistory) -> Vec<HistoryLine> {
        let (mut lines, mut next) = (Vec::new(), 1);
        for (position, term) in history.terms.iter().map(|it| it.term).enumerate() {
            if next < term {
                let heading = if next + 1 == term {
                    tr!("given.term", term = next)
                } else {
                    tr!("given.terms", first = next, last = term - 1)
                };
                lines.push(HistoryLine {
                    term: None,
                    heading,
                    description: tr!("given.no-leader").to_owned(),
                });
            }
            lines.push(self.history_line(history, position));
            next = term + 1;
        }
        lines
    }

    /// Describes `history.terms()[position]`.
    pub fn history_line(&self, history: &LogHistory, position: usize) -> HistoryLine {
        let (term, before) = (&history.terms[position], history.logs_before(position));
        let (leader, after) = (term.leader, &term.logs.rows);
        let voters: Vec<usize> = before.voters(leader).filter(|it| *it != leader).collect();
        let mut clauses = vec![if voters.len() + 1 == after.len() {
            tr!("given.elected", member = self.name(leader))
        } else {
            tr!(
                "given.elected-by",
                member = self.name(leader),
                voters = self.member_list(&voters)
            )
        }];
        let new_indexes = |member: usize| {
            common_length(&before.rows[member], &after[member]) + 1..after[member].len() + 1
        };
        let new_entries = |member: usize| self.describe_entries(new_indexes(member));
        if !new_indexes(leader).is_empty() {
            clauses.push(tr!("given.appends", entries = new_entries(leader)));
        }
        let receivers: Vec<usize> = before
            .members()
            .filter(|it| *it != leader && !new_indexes(*it).is_empty())
            .collect();
        let transfers = receivers.iter().filter_map(|&member| {
            let group: Vec<usize> = receivers
                .iter()
                .copied()
                .filter(|it| new_indexes(*it) == new_indexes(member))
                .collect();
            let members = if group.len() > 1 && group.len() + 1 == after.len() {
                tr!("given.all").to_owned()
            } else {
                self.member_list(&group)
            };
            (group[0] == member).then(|| {
                tr!(
                    "given.transfer",
                    entries = new_entries(member),
                    members = members
                )
            })
        });
        if !receivers.is_empty() {
            clauses.push(tr!(
                "given.replicates",
                transfers = transfers.collect::<Vec<_>>().join("; ")
            ));
        }
        let overwritten: Vec<usize> = before
            .members()
            .filter(|it| !after[*it].starts_with(&before.rows[*it]))
            .collect();
        let description = join(clauses, true);
        HistoryLine {
            term: Some(term.term),
            heading: tr!("given.term", term = term.term),
            description: if overwritten.is_empty() {
                description + "."
            } else {
                tr!(
                    "given.overwrites",
                    sentence = description,
                    members = self.member_list(&overwritten)
                )
            },
        }
    }

    fn describe_entries(&self, indexes: Range<usize>) -> String {
        // The first entry may stand for all those before the first column.
        let first = if indexes.start == 1 {
            self.index(1).min(1)
        } else {
            self.index(indexes.start)
        };
        let last = self.index(indexes.end - 1);
        if first == last {
            tr!("said.entry", index = first)
        } else {
            tr!("said.entries", first = first, last = last)
        }
    }
}
