//! Since when entries are certain.

use crate::certainty::Certain;
use crate::position::Position;
use quorum_cluster::World;
use quorum_raft::{Index, Term};

/// What becomes of an entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    /// It may stay or be lost.
    Open,
    /// Since then nothing can undo it, although no member may know that yet.
    Certain(Position),
    /// Since then the log of a later leader is certain without it.
    Gone(Position),
}

/// Entries of one term that became certain together.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Batch {
    at: Position,
    first: Index,
    last: Index,
    term: Term,
}

/// Certain entries that follow each other, oldest first.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Log {
    from: Position,
    /// Whether it has nothing to do with the one before, as after a restore. Otherwise it replaces the end of that one.
    is_new: bool,
    batches: Vec<Batch>,
}

impl Log {
    fn until(&self, now: Position) -> &[Batch] {
        &self.batches[..self.batches.partition_point(|batch| batch.at <= now)]
    }

    /// `None` if it says nothing of this entry.
    fn fate(&self, (index, term): (Index, Term), now: Position) -> Option<Fate> {
        let batches = self.until(now);
        // Terms never fall within a log, so behind an entry of a later term there is no place for this one.
        let decides = batches.partition_point(|batch| batch.last < index && batch.term <= term);
        let batch = batches.get(decides).filter(|batch| batch.first <= index)?;
        Some(match batch.term == term {
            true => Fate::Certain(batch.at),
            false => Fate::Gone(batch.at),
        })
    }
}

/// The entries that have become certain.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct CertainEntries {
    /// There is more than one log only if disks have lost what they had stored, or if a rule of Raft is off.
    logs: Vec<Log>,
}

impl CertainEntries {
    pub fn add(&mut self, at: Position, certain: Certain, world: &World) {
        let Some(member) = world.member(certain.member) else {
            return;
        };
        let mut new: Vec<Batch> = Vec::new();
        let mut index = certain.index;
        while let Some(entry) = member.persistent_state().entry(index) {
            let fate = self.fate((index, entry.term), at, at);
            if !certain.is_new_log && matches!(fate, Fate::Certain(_)) {
                break;
            }
            match new.last_mut().filter(|batch| batch.term == entry.term) {
                Some(batch) => batch.first = index,
                None => new.push(Batch {
                    at,
                    first: index,
                    last: index,
                    term: entry.term,
                }),
            }
            index = Index(index.0 - 1);
        }
        if certain.is_new_log || self.reached(at) > index {
            self.logs.push(Log {
                from: at,
                is_new: certain.is_new_log,
                batches: Vec::new(),
            });
        }
        if let Some(log) = self.logs.last_mut() {
            log.batches.extend(new.into_iter().rev());
        }
    }

    /// See [`Chronicle::fate`](super::Chronicle::fate).
    pub fn fate(&self, entry: (Index, Term), made: Position, now: Position) -> Fate {
        // A restored cluster counts its entries anew, so only the logs of the entry's own cluster decide.
        let clusters = self.logs.chunk_by(|_, next| !next.is_new);
        let own = clusters.reduce(|own, next| if next[0].from <= made { next } else { own });
        let mut logs = own.unwrap_or_default().iter().rev();
        match logs.find_map(|log| log.fate(entry, now)) {
            // A leader that was replaced long ago still makes entries.
            Some(Fate::Gone(at)) => Fate::Gone(at.max(made)),
            fate => fate.unwrap_or(Fate::Open),
        }
    }

    /// The last entry that was certain at this position.
    pub fn reached(&self, at: Position) -> Index {
        let last = self.logs.iter().rev().find_map(|log| log.until(at).last());
        last.map_or(Index(0), |batch| batch.last)
    }

    /// The same up to and including this position.
    pub fn until(&self, then: Position) -> CertainEntries {
        let begun = self.logs.iter().filter(|log| log.from <= then);
        let logs = begun.map(|log| Log {
            batches: log.until(then).to_vec(),
            ..*log
        });
        CertainEntries {
            logs: logs.collect(),
        }
    }
}
