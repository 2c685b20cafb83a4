//! The sentences about elections, votes and the fate of entries.

use crate::analysis::{DemonstrationGoal, EntryId, GivenLogs};
use crate::notation::Notation;
use quorum_words::{key, tr, tr_with};
use std::cmp::Ordering;

impl Notation {
    pub fn describe_election(&self, logs: &GivenLogs, candidate: usize) -> String {
        let key = if logs.is_electable(candidate) {
            key!("given.electable")
        } else if logs.future_leaders().contains(&candidate) {
            key!("given.electable-later")
        } else {
            key!("given.not-electable")
        };
        let voters: Vec<usize> = logs.voters(candidate).collect();
        tr_with(
            key,
            &[
                ("member", &self.name(candidate)),
                ("voters", &self.member_list(&voters)),
                ("quorum", &logs.quorum()),
            ],
        )
    }

    /// Explains one vote by comparing the last entries.
    pub fn describe_vote(&self, logs: &GivenLogs, voter: usize, candidate: usize) -> String {
        let (own, other) = (logs.last_entry(candidate), logs.last_entry(voter));
        let key = match (own.term.cmp(&other.term), own.index.cmp(&other.index)) {
            _ if voter == candidate => key!("given.vote.self"),
            _ if other.index == 0 => key!("given.vote.empty-voter"),
            _ if own.index == 0 => key!("given.vote.empty-candidate"),
            (Ordering::Greater, _) => key!("given.vote.higher"),
            (Ordering::Less, _) => key!("given.vote.lower"),
            (_, Ordering::Less) => key!("given.vote.shorter"),
            _ => key!("given.vote.as-long"),
        };
        let length =
            |index: usize| index + self.first_index().saturating_sub(1) - self.earlier_entries();
        let (a, b) = if own.term == other.term {
            (length(own.index), length(other.index))
        } else {
            (own.term.into(), other.term.into())
        };
        tr_with(
            key,
            &[
                ("voter", &self.name(voter)),
                ("candidate", &self.name(candidate)),
                ("a", &a),
                ("b", &b),
                ("term", &own.term),
            ],
        )
    }

    /// Explains an entry's fate by naming the leaders that decide it.
    pub fn describe_fate(&self, logs: &GivenLogs, entry: EntryId) -> String {
        let leaders = [
            DemonstrationGoal::Commit(entry),
            DemonstrationGoal::Overwrite(entry),
        ]
        .map(|goal| logs.leader_for(goal));
        let explanation = match leaders {
            [_, None] => tr!("given.fate.durable").to_owned(),
            [None, _] => tr!("given.fate.lost").to_owned(),
            [Some(holder), Some(rival)] => {
                let both = tr!(
                    "given.fate.undecided",
                    holder = self.name(holder),
                    rival = self.name(rival)
                );
                match [holder, rival]
                    .into_iter()
                    .find(|it| !logs.is_electable(*it))
                {
                    Some(member) => {
                        both + " " + &tr!("given.fate.later", member = self.name(member))
                    }
                    None => both,
                }
            }
        };
        let n = logs.rows.iter().filter(|log| entry.is_in(log)).count();
        tr!(
            "given.fate",
            index = self.index(entry.index),
            term = entry.term,
            n = n,
            total = logs.rows.len(),
            explanation = explanation
        )
    }

    /// Describes the end of a run that demonstrates `goal`.
    pub fn describe_outcome(&self, goal: DemonstrationGoal) -> String {
        match goal {
            DemonstrationGoal::Win(member) => tr!("given.outcome.win", member = self.name(member)),
            DemonstrationGoal::Commit(entry) => tr!(
                "given.outcome.commit",
                index = self.index(entry.index),
                term = entry.term
            ),
            DemonstrationGoal::Overwrite(entry) => tr!(
                "given.outcome.overwrite",
                index = self.index(entry.index),
                term = entry.term
            ),
        }
    }
}
