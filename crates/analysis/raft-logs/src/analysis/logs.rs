//! The logs of all members, and the election restriction (paper §5.4.1).

use quorum_base::insertion_sort;

/// The term and index of an entry. The order is that of the election restriction: a log whose last entry is greater is
/// more up to date.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct EntryId {
    pub term: u8,
    /// The position in the log, from 1.
    pub index: usize,
}

impl EntryId {
    pub fn new(index: usize, term: u8) -> EntryId {
        EntryId { term, index }
    }

    /// Returns the last entry of `log`. Term and index are 0 for an empty log.
    pub(crate) fn last_of(log: &[u8]) -> EntryId {
        EntryId::new(log.len(), log.last().copied().unwrap_or(0))
    }

    pub fn is_in(self, log: &[u8]) -> bool {
        log.get(self.index.wrapping_sub(1)) == Some(&self.term)
    }
}

/// One log per member, as the terms of its entries.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GivenLogs {
    pub(crate) rows: Vec<Vec<u8>>,
}

impl GivenLogs {
    pub(crate) fn empty(members: usize) -> GivenLogs {
        GivenLogs {
            rows: vec![Vec::new(); members],
        }
    }

    pub fn rows(&self) -> &[Vec<u8>] {
        &self.rows
    }

    pub fn members(&self) -> std::ops::Range<usize> {
        0..self.rows.len()
    }

    pub(crate) fn quorum(&self) -> usize {
        self.rows.len() / 2 + 1
    }

    pub fn last_entry(&self, member: usize) -> EntryId {
        EntryId::last_of(&self.rows[member])
    }

    /// Returns whether `voter` would vote for `candidate` in a new term.
    pub fn grants_vote(&self, voter: usize, candidate: usize) -> bool {
        self.last_entry(voter) <= self.last_entry(candidate)
    }

    /// Returns the members that would vote for `candidate`, including itself.
    pub(crate) fn voters(&self, candidate: usize) -> impl Iterator<Item = usize> {
        self.members()
            .filter(move |voter| self.grants_vote(*voter, candidate))
    }

    pub fn is_electable(&self, member: usize) -> bool {
        self.voters(member).count() >= self.quorum()
    }

    pub fn electable(&self) -> Vec<usize> {
        self.members()
            .filter(|member| self.is_electable(*member))
            .collect()
    }

    /// Returns the distinct entries, by index and then by term.
    pub(crate) fn entries(&self) -> Vec<EntryId> {
        let mut entries: Vec<(usize, u8)> = self
            .rows
            .iter()
            .flat_map(|log| (1..).zip(log.iter().copied()))
            .collect();
        insertion_sort(&mut entries);
        entries.dedup();
        entries
            .into_iter()
            .map(|(index, term)| EntryId::new(index, term))
            .collect()
    }

    /// Sends the first `length` entries of `leader` to `follower`, which deletes entries only at a conflict.
    pub(crate) fn replicate(&mut self, leader: usize, follower: usize, length: usize) {
        if common_length(&self.rows[leader], &self.rows[follower]) < length {
            self.rows[follower] = self.rows[leader][..length].to_vec();
        }
    }
}

/// Returns the length of the common prefix of two logs.
pub(crate) fn common_length(a: &[u8], b: &[u8]) -> usize {
    a.iter().zip(b).take_while(|(a, b)| a == b).count()
}
