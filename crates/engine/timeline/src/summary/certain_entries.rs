//! The history of when each log entry became certain, that is, impossible to lose.

use crate::certainty::CertainEntry;
use crate::position::Position;
use quorum_cluster::World;
use quorum_raft::{Index, Term};

/// The outcome of a log entry: undecided, certain to survive, or lost.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryOutcome {
    /// The outcome is undecided: the entry may still be committed or overwritten.
    #[doc(alias = "Undecided")]
    Open,
    /// The entry has been impossible to lose since the given position, even if no member knows that yet. The Raft paper
    /// calls this committed.
    Certain(Position),
    /// The entry is permanently lost as of the given position. At that position, a conflicting entry from another
    /// leader was certain to survive, so this entry can never be committed.
    #[doc(alias = "Lost")]
    Gone(Position),
}

/// Consecutive log entries of one term that became certain (impossible to lose) in the same step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct CertainBatch {
    certain_at: Position,
    first_index: Index,
    last_index: Index,
    term: Term,
}

/// A contiguous sequence of certain (impossible to lose) log entries, oldest first.
#[derive(Clone, PartialEq, Eq, Debug)]
struct CertainLog {
    start: Position,
    /// Whether this log belongs to a new or restored cluster, and is therefore unrelated to the previous log in
    /// `CertainEntries::logs`. Otherwise, this log replaces the tail of the previous one.
    is_new_cluster: bool,
    batches: Vec<CertainBatch>,
}

impl CertainLog {
    fn batches_until(&self, now: Position) -> &[CertainBatch] {
        &self.batches[..self
            .batches
            .partition_point(|batch| batch.certain_at <= now)]
    }

    /// Returns `Certain` if this log contains the entry at position `now`, or `Gone` if it contains a conflicting
    /// entry. Returns `None` if it contains neither.
    fn entry_outcome(&self, (index, term): (Index, Term), now: Position) -> Option<EntryOutcome> {
        let batches = self.batches_until(now);
        // Terms never decrease within a log, so the entry is also lost if a lower index already has a later term.
        let deciding =
            batches.partition_point(|batch| batch.last_index < index && batch.term <= term);
        let batch = batches
            .get(deciding)
            .filter(|batch| batch.first_index <= index)?;
        Some(if batch.term == term {
            EntryOutcome::Certain(batch.certain_at)
        } else {
            EntryOutcome::Gone(batch.certain_at)
        })
    }
}

/// A record of all log entries that have become certain (impossible to lose), and of when they did.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct CertainEntries {
    /// The sequences of certain entries, oldest first. A run normally has only one, because Raft guarantees that these
    /// entries survive. A snapshot restore, lost disk data or a disabled Raft safety rule can break that guarantee. A
    /// new sequence then begins.
    logs: Vec<CertainLog>,
}

impl CertainEntries {
    pub(crate) fn record(&mut self, at: Position, certain: CertainEntry, world: &World) {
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

    /// Returns the outcome of a log entry at position `now`: undecided, certain to survive, or lost. `appended_at` is
    /// the position at which a leader appended the entry.
    pub(crate) fn entry_outcome(
        &self,
        entry: (Index, Term),
        appended_at: Position,
        now: Position,
    ) -> EntryOutcome {
        // A restored cluster restarts its log indices, so consult only the logs of the cluster that created the entry.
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
            // A stale leader can append an entry that is already lost. Don't date the loss before the append.
            Some(EntryOutcome::Gone(at)) => EntryOutcome::Gone(at.max(appended_at)),
            outcome => outcome.unwrap_or(EntryOutcome::Open),
        }
    }

    /// Returns the highest log index that was impossible to lose at position `at`, or 0 if no entry was.
    pub(crate) fn last_index_at(&self, at: Position) -> Index {
        let last = self
            .logs
            .iter()
            .rev()
            .find_map(|log| log.batches_until(at).last());
        last.map_or(Index(0), |batch| batch.last_index)
    }

    /// Returns a copy with only the entries that had become impossible to lose at or before `end`.
    pub(crate) fn truncated_to(&self, end: Position) -> CertainEntries {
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
