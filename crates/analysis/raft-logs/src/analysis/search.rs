//! The search for a history, which undoes the terms from last to first.
//!
//! A member that has received nothing can vote for every candidate. So when the search undoes a term, it assumes that
//! each follower whose log is a prefix of the leader's received that log only then. The leader of a term that appears
//! in the logs is a member with the last entry of that term. Any other term may have had a leader that only replicated
//! older entries, and the search tries each one. Such a history overwrites no entry.
//!
//! A few logs need a *hidden entry*: one that let a member win an election, and was later overwritten. A second pass
//! allows these. It is optimistic about the member's log between that election and the overwriting, so it misses no
//! history, but has to check each one that it finds. The logs are impossible only if it finds none at all.

use super::history::LogHistory;
use super::impossibility::{Impossibility, find_contradictions};
use super::logs::{EntryId, GivenLogs};
use quorum_base::insertion_sort;
use std::collections::BTreeSet;

/// The number of terms that a search may undo. It is low because the app searches on every keystroke.
const STEP_LIMIT: u32 = 20_000;

/// The answer to whether some run of Raft ends in the given logs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Feasibility {
    Possible(LogHistory),
    Impossible(Impossibility),
    /// The search has neither found a history nor ruled one out.
    NotDecided,
}

impl GivenLogs {
    pub(crate) fn feasibility(&self) -> Feasibility {
        self.feasibility_within(STEP_LIMIT)
    }

    pub(crate) fn feasibility_within(&self, steps: u32) -> Feasibility {
        if let Some(reason) = find_contradictions(self).first() {
            return Feasibility::Impossible(*reason);
        }
        let mut search = Search::new(self, steps);
        // After the highest term, each log needs at most one term to gain a hidden entry and one to be replicated.
        let last_term = (search.has_entries.len() + 2 * self.rows.len()) as u8;
        match (
            search
                .run(last_term, false)
                .or_else(|| search.run(last_term, true)),
            search.earliest_lost_election,
        ) {
            (Some(mut history), _) => {
                history.replicate_early();
                Feasibility::Possible(history)
            }
            (None, Some(entry)) if search.inconclusive_branches == 0 => {
                Feasibility::Impossible(Impossibility::NoElections { entry })
            }
            _ => Feasibility::NotDecided,
        }
    }
}

impl LogHistory {
    /// Returns a term before which the final logs are impossible, if there is one above all of their entries.
    pub(super) fn required_later_term(&self) -> Option<u8> {
        let (logs, last) = (self.final_logs(), self.terms.last()?.term);
        let highest = logs.rows.iter().flatten().copied().max()?;
        let mut search = Search::new(logs, STEP_LIMIT);
        let is_ruled_out =
            |term: &u8| search.run(*term, true).is_none() && search.inconclusive_branches == 0;
        Some((highest..last).take_while(is_ruled_out).last()? + 1)
    }
}

/// The log that a member must have between two terms.
#[derive(Clone, Copy, Default)]
struct RequiredLog<'a> {
    /// The log without hidden entries. `None` if any log will do, because the member receives one later.
    log: Option<&'a [u8]>,
    /// The lowest term that its hidden entry can have, if it needs one.
    hidden_term: Option<u8>,
}

impl<'a> RequiredLog<'a> {
    fn exactly(log: &'a [u8]) -> RequiredLog<'a> {
        RequiredLog {
            log: Some(log),
            hidden_term: None,
        }
    }

    /// Returns a lower bound for the member's last entry.
    fn last_entry(self) -> EntryId {
        match self.hidden_term {
            Some(term) => EntryId::new(0, term),
            None => EntryId::last_of(self.log.unwrap_or_default()),
        }
    }

    fn key(self) -> u32 {
        let last = EntryId::last_of(self.log.unwrap_or_default());
        u32::from_be_bytes([
            self.log.is_some().into(),
            last.term,
            last.index as u8,
            self.hidden_term.unwrap_or(0),
        ])
    }
}

/// A term that the search has undone.
struct UndoneTerm<'a> {
    term: u8,
    leader: usize,
    appended: usize,
    after: Vec<RequiredLog<'a>>,
}

struct Search<'a> {
    logs: &'a GivenLogs,
    /// Whether the logs have an entry from each term, up to their highest.
    has_entries: Vec<bool>,
    allows_hidden_entries: bool,
    /// The undone terms, latest first.
    path: Vec<UndoneTerm<'a>>,
    /// The requirements that can't be met: their sorted keys, followed by the term.
    unreachable: BTreeSet<Vec<u32>>,
    steps_left: u32,
    /// The number of branches that reached the step limit, or whose history failed its check.
    inconclusive_branches: u32,
    /// The first entry of the earliest term whose leader lacked a majority in the first pass.
    earliest_lost_election: Option<EntryId>,
}

impl<'a> Search<'a> {
    fn new(logs: &'a GivenLogs, steps_left: u32) -> Search<'a> {
        let terms = logs.rows.concat();
        let highest = terms.iter().copied().max().unwrap_or(0);
        Search {
            logs,
            has_entries: (0..=highest).map(|term| terms.contains(&term)).collect(),
            allows_hidden_entries: false,
            path: Vec::new(),
            unreachable: BTreeSet::new(),
            steps_left,
            inconclusive_branches: 0,
            earliest_lost_election: None,
        }
    }

    fn run(&mut self, last_term: u8, allows_hidden_entries: bool) -> Option<LogHistory> {
        self.allows_hidden_entries = allows_hidden_entries;
        self.unreachable.clear();
        let rows = &self.logs.rows;
        let required: Vec<RequiredLog> = rows.iter().map(|log| RequiredLog::exactly(log)).collect();
        self.undo(last_term, &required)
    }

    fn has_entries_in_term(&self, term: u8) -> bool {
        self.has_entries.get(usize::from(term)) == Some(&true)
    }

    /// Searches for a history that meets the requirements `after` at the end of `term`.
    fn undo(&mut self, term: u8, after: &[RequiredLog<'a>]) -> Option<LogHistory> {
        let mut key: Vec<u32> = after.iter().map(|it| it.key()).collect();
        insertion_sort(&mut key);
        key.push(term.into());
        if after.iter().any(|it| it.hidden_term > Some(term)) || self.unreachable.contains(&key) {
            return None;
        }
        if term == 0 || !self.take_step() {
            let history = (term == 0).then(|| self.checked_history()).flatten();
            self.inconclusive_branches += u32::from(history.is_none());
            return history;
        }
        let inconclusive = self.inconclusive_branches;
        let history = if self.has_entries_in_term(term) {
            self.undo_appending(term, after)
        } else {
            self.undo(term - 1, after).or_else(|| {
                (0..after.len()).find_map(|holder| self.undo_replicating(term, holder, after))
            })
        };
        if history.is_none() && self.inconclusive_branches == inconclusive {
            self.unreachable.insert(key);
        }
        history
    }

    fn take_step(&mut self) -> bool {
        self.steps_left = self.steps_left.saturating_sub(1);
        self.steps_left > 0
    }

    /// Undoes a term that appears in the logs.
    fn undo_appending(&mut self, term: u8, after: &[RequiredLog<'a>]) -> Option<LogHistory> {
        let leader = (0..after.len())
            .rev()
            .max_by_key(|it| after[*it].last_entry())?;
        let log = after[leader].log?;
        let base = &log[..log.partition_point(|it| *it < term)];
        let mut before = without_prefixes_of(log, after);
        if EntryId::last_of(base) < self.last_entry_to_win(&before) {
            if !self.allows_hidden_entries
                && self.earliest_lost_election.is_none_or(|it| it.term > term)
            {
                self.earliest_lost_election = Some(EntryId::new(base.len() + 1, term));
            }
            return None;
        }
        before[leader] = RequiredLog::exactly(base);
        self.descend(
            UndoneTerm {
                term,
                leader,
                appended: log.len() - base.len(),
                after: after.to_vec(),
            },
            &before,
        )
    }

    /// Undoes a term that doesn't appear in the logs, and whose leader had the log of `holder`.
    fn undo_replicating(
        &mut self,
        term: u8,
        holder: usize,
        after: &[RequiredLog<'a>],
    ) -> Option<LogHistory> {
        let own = after[holder];
        let log = own.log.filter(|log| !log.is_empty())?;
        // A longer log wins at least the same votes. Of several equal logs, one is enough.
        let is_better = |other: usize| {
            after[other]
                .log
                .is_some_and(|it| it.starts_with(log) && (it.len() > log.len() || other < holder))
        };
        if (0..after.len()).any(is_better) {
            return None;
        }
        let mut before = without_prefixes_of(log, after);
        let needed = self.last_entry_to_win(&before);
        let hidden_term = (needed.term..=u8::MAX)
            .find(|it| !self.has_entries_in_term(*it))
            .filter(|_| needed > EntryId::last_of(log));
        let has_receiver = (0..after.len())
            .any(|it| it != holder && before[it].log.is_none() && after[it].log.is_some());
        if !has_receiver && hidden_term >= own.hidden_term
            || hidden_term.is_some() && !self.allows_hidden_entries
        {
            return None;
        }
        // A hidden entry that is no longer needed must belong to a member that receives another log later.
        let is_last_use = hidden_term.is_some() && own.hidden_term.is_none();
        let mut leaders = (0..after.len()).filter(|it| {
            if is_last_use {
                after[*it].log.is_none()
            } else {
                *it == holder
            }
        });
        leaders.find_map(|leader| {
            before[leader] = RequiredLog { hidden_term, ..own };
            let appended = own.hidden_term.is_some().into();
            let history = self.descend(
                UndoneTerm {
                    term,
                    leader,
                    appended,
                    after: after.to_vec(),
                },
                &before,
            );
            before[leader] = RequiredLog::default();
            history
        })
    }

    fn descend(
        &mut self,
        undone: UndoneTerm<'a>,
        before: &[RequiredLog<'a>],
    ) -> Option<LogHistory> {
        let term = undone.term;
        self.path.push(undone);
        let history = self.undo(term - 1, before);
        self.path.pop();
        history
    }

    /// Returns the lowest last entry with which a candidate gets a majority. Its own requirement must be the default.
    fn last_entry_to_win(&self, voters: &[RequiredLog]) -> EntryId {
        let mut entries: Vec<EntryId> = voters.iter().map(|it| it.last_entry()).collect();
        insertion_sort(&mut entries);
        entries[self.logs.quorum() - 1]
    }

    /// Plays the undone terms forwards, and returns them if they obey Raft's rules and end in the given logs.
    fn checked_history(&self) -> Option<LogHistory> {
        let mut history = LogHistory::new(self.logs.rows.len());
        for undone in self.path.iter().rev() {
            let logs = history.push(undone.term, undone.leader, undone.appended);
            for (member, required) in undone.after.iter().enumerate() {
                if let Some(log) = required
                    .log
                    .filter(|log| logs.rows[undone.leader].starts_with(log))
                {
                    logs.replicate(undone.leader, member, log.len());
                }
            }
        }
        (history.has_valid_elections() && history.final_logs() == self.logs).then_some(history)
    }
}

/// Drops the requirements that a leader with `log` can meet by replicating it. That includes its own.
fn without_prefixes_of<'a>(log: &[u8], required: &[RequiredLog<'a>]) -> Vec<RequiredLog<'a>> {
    let is_met = |it: &RequiredLog| {
        it.log
            .is_some_and(|own| !own.is_empty() && log.starts_with(own))
    };
    required
        .iter()
        .map(|it| {
            if is_met(it) {
                RequiredLog::default()
            } else {
                *it
            }
        })
        .collect()
}
