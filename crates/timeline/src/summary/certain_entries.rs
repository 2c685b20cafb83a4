//! Since when entries are certain.

use crate::certainty::CertainEntry;
use crate::position::Position;
use quorum_cluster::World;
use quorum_raft::{Index, Term};

/// What becomes of an entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryOutcome {
    /// It may stay or be lost.
    Open,
    /// Since then nothing can undo it, although no member may know that yet.
    Certain(Position),
    /// Since then the log of a later leader is certain without it.
    Gone(Position),
}

/// Entries of one term that became certain together.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct CertainBatch {
    certain_at: Position,
    first_index: Index,
    last_index: Index,
    term: Term,
}

/// Certain entries that follow each other, oldest first.
#[derive(Clone, PartialEq, Eq, Debug)]
struct CertainLog {
    start: Position,
    /// Whether it has nothing to do with the one before, as after a restore. Otherwise it replaces the end of that one.
    is_new_cluster: bool,
    batches: Vec<CertainBatch>,
}

impl CertainLog {
    fn batches_until(&self, now: Position) -> &[CertainBatch] {
        &self.batches[..self
            .batches
            .partition_point(|batch| batch.certain_at <= now)]
    }

    /// `None` if it says nothing of this entry.
    fn entry_outcome(&self, (index, term): (Index, Term), now: Position) -> Option<EntryOutcome> {
        let batches = self.batches_until(now);
        // Terms never fall within a log, so behind an entry of a later term there is no place for this one.
        let deciding =
            batches.partition_point(|batch| batch.last_index < index && batch.term <= term);
        let batch = batches
            .get(deciding)
            .filter(|batch| batch.first_index <= index)?;
        Some(match batch.term == term {
            true => EntryOutcome::Certain(batch.certain_at),
            false => EntryOutcome::Gone(batch.certain_at),
        })
    }
}

/// The entries that have become certain.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct CertainEntries {
    /// There is more than one log only if disks have lost what they had stored, or if a rule of Raft is off.
    logs: Vec<CertainLog>,
}

impl CertainEntries {
    pub fn record(&mut self, at: Position, certain: CertainEntry, world: &World) {
        let Some(member) = world.member(certain.member) else {
            return;
        };
        let mut new_batches: Vec<CertainBatch> = Vec::new();
        let mut index = certain.index;
        while let Some(entry) = member.persistent_state().entry(index) {
            let outcome = self.entry_outcome((index, entry.term), at, at);
            if !certain.is_new_log && matches!(outcome, EntryOutcome::Certain(_)) {
                break;
            }
            match new_batches
                .last_mut()
                .filter(|batch| batch.term == entry.term)
            {
                Some(batch) => batch.first_index = index,
                None => new_batches.push(CertainBatch {
                    certain_at: at,
                    first_index: index,
                    last_index: index,
                    term: entry.term,
                }),
            }
            index = Index(index.0 - 1);
        }
        if certain.is_new_log || self.last_index_at(at) > index {
            self.logs.push(CertainLog {
                start: at,
                is_new_cluster: certain.is_new_log,
                batches: Vec::new(),
            });
        }
        if let Some(log) = self.logs.last_mut() {
            log.batches.extend(new_batches.into_iter().rev());
        }
    }

    /// See [`RunSummary::entry_outcome`](super::RunSummary::entry_outcome).
    pub fn entry_outcome(
        &self,
        entry: (Index, Term),
        appended_at: Position,
        now: Position,
    ) -> EntryOutcome {
        // A restored cluster counts its entries anew, so only the logs of the entry's own cluster decide.
        let clusters = self.logs.chunk_by(|_, next| !next.is_new_cluster);
        let current = clusters.reduce(|current, next| {
            if next[0].start <= appended_at {
                next
            } else {
                current
            }
        });
        let mut logs = current.unwrap_or_default().iter().rev();
        match logs.find_map(|log| log.entry_outcome(entry, now)) {
            // A leader that was replaced long ago still makes entries.
            Some(EntryOutcome::Gone(at)) => EntryOutcome::Gone(at.max(appended_at)),
            outcome => outcome.unwrap_or(EntryOutcome::Open),
        }
    }

    /// The last entry that was certain at this position.
    pub fn last_index_at(&self, at: Position) -> Index {
        let last = self
            .logs
            .iter()
            .rev()
            .find_map(|log| log.batches_until(at).last());
        last.map_or(Index(0), |batch| batch.last_index)
    }

    /// The same up to and including this position.
    pub fn truncated_to(&self, end: Position) -> CertainEntries {
        let started = self.logs.iter().filter(|log| log.start <= end);
        let logs = started.map(|log| CertainLog {
            batches: log.batches_until(end).to_vec(),
            ..*log
        });
        CertainEntries {
            logs: logs.collect(),
        }
    }
}
