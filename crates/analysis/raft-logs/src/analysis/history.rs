//! Histories: sequences of terms that lead from empty logs to given ones.

use super::logs::{GivenLogs, common_length};

/// A term that has a leader.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LeaderTerm {
    pub term: u8,
    pub leader: usize,
    /// The logs at the end of the term.
    pub logs: GivenLogs,
}

/// A run of Raft, one term at a time. Terms that aren't listed have no leader.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogHistory {
    empty: GivenLogs,
    pub(crate) terms: Vec<LeaderTerm>,
}

impl LogHistory {
    pub(super) fn new(members: usize) -> LogHistory {
        LogHistory {
            empty: GivenLogs::empty(members),
            terms: Vec::new(),
        }
    }

    pub fn terms(&self) -> &[LeaderTerm] {
        &self.terms
    }

    /// Returns the logs before `terms()[position]`.
    pub fn logs_before(&self, position: usize) -> &GivenLogs {
        self.terms[..position]
            .last()
            .map_or(&self.empty, |it| &it.logs)
    }

    pub fn final_logs(&self) -> &GivenLogs {
        self.logs_before(self.terms.len())
    }

    pub(super) fn next_term(&self) -> u8 {
        self.terms.last().map_or(1, |it| it.term + 1)
    }

    /// Adds a term in which `leader` appends `count` entries. Returns the logs, so that the caller can replicate them.
    pub(super) fn push(&mut self, term: u8, leader: usize, count: usize) -> &mut GivenLogs {
        let mut logs = self.final_logs().clone();
        logs.rows[leader].extend(std::iter::repeat_n(term, count));
        &mut self.terms.push_mut(LeaderTerm { term, leader, logs }).logs
    }

    pub(crate) fn has_valid_elections(&self) -> bool {
        let mut terms = self.terms.iter().enumerate();
        terms.all(|(position, it)| self.logs_before(position).is_electable(it.leader))
    }

    /// Replicates each entry as early as the elections allow. The search does so as late as possible, which makes a
    /// history in which most leaders reach no follower.
    pub(super) fn replicate_early(&mut self) {
        for position in 0..self.terms.len() {
            let mut followers: Vec<usize> = self.empty.members().collect();
            while !followers.is_empty() {
                followers.retain(|member| self.maybe_replicate_next_entry(position, *member));
            }
        }
    }

    /// Gives `member` one more entry in `terms[position]`, if it would receive that entry later anyway.
    fn maybe_replicate_next_entry(&mut self, position: usize, member: usize) -> bool {
        let LeaderTerm { leader, logs, .. } = &self.terms[position];
        let (own, sent) = (&logs.rows[member], &logs.rows[*leader]);
        let end = position
            + self.terms[position..]
                .iter()
                .take_while(|it| it.logs.rows[member] == *own)
                .count();
        let receives_later =
            |later: &LeaderTerm| common_length(&later.logs.rows[member], sent) > own.len();
        if !sent.starts_with(own) || !self.terms.get(end).is_some_and(receives_later) {
            return false;
        }
        let entry = sent[own.len()];
        for term in &mut self.terms[position..end] {
            term.logs.rows[member].push(entry);
        }
        let is_valid = self.has_valid_elections();
        if !is_valid {
            for term in &mut self.terms[position..end] {
                term.logs.rows[member].pop();
            }
        }
        is_valid
    }
}
