//! The sentences of a verdict, and of the assumptions behind it.

use super::feasibility_name;
use crate::analysis::{EntryId, Feasibility, GivenLogs, Impossibility, LogVerdict};
use crate::notation::Notation;
use quorum_words::{key, tr, tr_with};

impl LogVerdict {
    /// Returns the verdict with its condition, without a full stop.
    pub fn heading(&self, logs: &GivenLogs) -> String {
        let n = logs.rows.len();
        match (
            self.later_term,
            self.feasible_cluster_size,
            &self.impossibilities[..],
        ) {
            (Some(term), ..) => tr!("given.possible-later", term = term),
            (_, Some(size), _) => tr!("given.possible-larger", n = n, size = size),
            (.., [Impossibility::NoElections { .. }]) => tr!("given.impossible-with", n = n),
            _ => feasibility_name(&self.feasibility).to_owned(),
        }
    }
}

impl Notation {
    /// Explains a verdict, with one paragraph for each defect and for its condition.
    pub fn explain_verdict(&self, logs: &GivenLogs, verdict: &LogVerdict) -> Vec<String> {
        let limit = (verdict.feasibility == Feasibility::NotDecided)
            .then(|| tr!("given.reason.limit").to_owned());
        let later = verdict
            .later_term
            .map(|term| tr!("given.reason.later", term = term - 1));
        let larger = verdict
            .feasible_cluster_size
            .map(|size| tr!("given.reason.larger", size = size));
        let defects = self.describe_defects(logs, &verdict.impossibilities);
        defects
            .into_iter()
            .chain([limit, later, larger].into_iter().flatten())
            .collect()
    }

    /// Returns the explanation as one paragraph. It includes the heading if that names a larger cluster.
    pub fn summarize_verdict(&self, logs: &GivenLogs, verdict: &LogVerdict) -> String {
        let mut paragraphs = self.explain_verdict(logs, verdict);
        if verdict.feasible_cluster_size.is_some() {
            paragraphs.insert(paragraphs.len() - 1, verdict.heading(logs) + ".");
        }
        paragraphs.join(" ")
    }

    /// States the assumption about the entries before the first column, if there are any.
    pub fn earlier_entries_note(&self, logs: &GivenLogs) -> Option<String> {
        let term = logs.rows[0][..self.earlier_entries()].first()?;
        Some(tr!(
            "given.read.earlier",
            index = self.first_index(),
            term = term
        ))
    }

    /// States how a run numbers the entries, if that differs from the question.
    pub fn renumbering_note(&self) -> Option<String> {
        let (index, other) = (self.first_index(), self.for_run().first_index());
        (index != other).then(|| tr!("given.read.run-indexes", index = index, other = other))
    }

    /// Describes each defect once, however many pairs of logs have it.
    pub fn describe_defects(&self, logs: &GivenLogs, defects: &[Impossibility]) -> Vec<String> {
        let mut sentences = Vec::new();
        for sentence in defects
            .iter()
            .filter_map(|it| self.describe_defect(logs, *it, defects))
        {
            if !sentences.contains(&sentence) {
                sentences.push(sentence);
            }
        }
        sentences
    }

    fn describe_defect(
        &self,
        logs: &GivenLogs,
        defect: Impossibility,
        all: &[Impossibility],
    ) -> Option<String> {
        // Lists the members that have the cell of `member` at `index`, and a defect of the same kind there.
        let alike = |member: usize, index: usize| -> Vec<usize> {
            let cell = EntryId::last_of(&logs.rows[member][..index]);
            let same_kind = all
                .iter()
                .filter(|it| is_same_but_for_members(defect, **it));
            let is_marked = |row: &usize| {
                cell.is_in(&logs.rows[*row])
                    && same_kind.clone().any(|it| it.involves_entry(*row, cell))
            };
            logs.members().filter(is_marked).collect()
        };
        Some(match defect {
            Impossibility::DecreasingTerms { member, index } => {
                let log = &logs.rows[member];
                tr!(
                    "given.reason.decreasing",
                    member = self.name(member),
                    index = self.index(index),
                    term = log[index - 1],
                    previous = log[index - 2]
                )
            }
            Impossibility::LogMatching {
                members,
                entry,
                differs_at,
            } => {
                let members = alike(members[0], entry.index);
                let key = if members.len() == 2 {
                    key!("given.reason.matching")
                } else {
                    key!("given.reason.matching-many")
                };
                tr_with(
                    key,
                    &[
                        ("members", &self.member_list(&members)),
                        ("index", &self.index(entry.index)),
                        ("term", &entry.term),
                        ("earlier", &self.index(differs_at)),
                    ],
                )
            }
            Impossibility::TwoLeaders {
                members,
                term,
                starts,
            } => {
                let mut sides =
                    [0, 1].map(|side| (alike(members[side], starts[side]), starts[side]));
                if sides[0] > sides[1] {
                    sides.swap(0, 1);
                }
                tr!(
                    "given.reason.two-leaders",
                    term = term,
                    a = self.member_list(&sides[0].0),
                    b = self.member_list(&sides[1].0),
                    first = self.index(sides[0].1),
                    second = self.index(sides[1].1)
                )
            }
            Impossibility::NoElections { entry } => {
                let log = logs.rows.iter().find(|log| entry.is_in(log))?;
                tr!(
                    "given.reason.elections",
                    term = entry.term,
                    quorum = logs.quorum(),
                    log = self.describe_log(EntryId::last_of(&log[..entry.index - 1]))
                )
            }
        })
    }

    fn describe_log(&self, last: EntryId) -> String {
        match last.index {
            0 => tr!("given.log-empty").to_owned(),
            index => tr!(
                "given.log-ending",
                index = self.index(index),
                term = last.term
            ),
        }
    }
}

fn is_same_but_for_members(a: Impossibility, b: Impossibility) -> bool {
    use Impossibility::{LogMatching, TwoLeaders};
    match (a, b) {
        (
            LogMatching {
                entry, differs_at, ..
            },
            LogMatching {
                entry: other,
                differs_at: at,
                ..
            },
        ) => (entry, differs_at) == (other, at),
        (
            TwoLeaders { term, starts, .. },
            TwoLeaders {
                term: other,
                starts: at,
                ..
            },
        ) => term == other && starts.iter().all(|it| at.contains(it)),
        _ => a == b,
    }
}
