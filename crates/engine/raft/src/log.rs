//! The log of one member, in memory, and how much of it is committed, applied and durable.
//!
//! ```text
//!   compacted │ first ... applied ... committed ...... last    commit progress
//!             │ first ... persisted ... persisting ... last    disk progress
//! ```
//!
//! Entries up to `persisted` are durable, those up to `persisting` are being written, and the rest wait for the next
//! [`Write`](super::ready::Write). The two rows are independent: a follower may persist entries that are not committed
//! yet, and may learn that an entry is committed before persisting it.

use super::ready::{Compaction, WriteDone};
use super::rules::{LogPosition, Rules};
use super::types::{Entry, HardState, Index, Payload, PersistentState, Snapshot, Term};
use quorum_base::SharedVec;
use std::collections::VecDeque;
use std::ops::{Bound, RangeBounds};
use std::sync::Arc;

/// A member's in-memory Raft log, which also tracks how much of it is committed, applied and durable.
///
/// Invariants, asserted where they could break:
/// - indexes are contiguous, and terms never decrease;
/// - `first_index ≤ snapshot.index + 1`, so there is no gap after the snapshot;
/// - `applied ≤ applying ≤ committed ≤ last_index()`;
/// - `persisted ≤ persisting ≤ last_index()`.
///
/// `applying ≤ committed` may not hold if one of Raft's safety [`Rules`] is disabled.
#[derive(Clone, Debug)]
pub(super) struct Log {
    entries: SharedVec<Entry>,
    /// The index of the first entry that is not compacted.
    first_index: Index,
    /// The term of the entry before `first_index`.
    prev_term: Term,
    snapshot: Arc<Snapshot>,
    committed: Index,
    /// The index of the last committed entry that was passed to the application, which may not have applied it yet.
    applying: Index,
    applied: Index,
    /// The index of the last entry that is durable.
    persisted: Index,
    /// The index of the last entry included in a disk write, whether completed or in flight.
    persisting: Index,
    /// Whether `snapshot` came from the leader and is not part of a disk write yet.
    unwritten_snapshot: bool,
    /// The compaction that the next disk write must persist, if any. It holds a snapshot that this member created.
    unwritten_compaction: Option<Compaction>,
    in_flight_writes: VecDeque<InFlightWrite>,
    write_count: u64,
    /// The sequence number of the last write that contained a snapshot from the leader; 0 before the first.
    snapshot_write_number: u64,
    /// The entries of a recently sent or received AppendEntries request, kept to avoid a copy. If the next disk write
    /// needs exactly these entries, it reuses this allocation.
    cached_batch_for_disk_write: Option<Arc<[Entry]>>,
}

/// A disk write that is not durable yet.
#[derive(Clone, Copy, Debug)]
struct InFlightWrite {
    number: u64,
    /// The index up to which the log is durable once this write completes.
    ///
    /// Truncating the log lowers this index, because the write does not contain the entries that replace the truncated
    /// ones.
    ///
    /// Comparing the last entry's term when the write completes would miss some truncations: one leader may replace
    /// that entry, and another may restore it while the write is in flight (the ABA problem).
    last_index: Index,
}

impl Log {
    /// Restores the log from persistent state.
    ///
    /// # Errors
    /// Returns a description of the problem if `state` is invalid.
    pub(crate) fn new(state: PersistentState) -> Result<Log, &'static str> {
        validate_persistent_state(&state)?;
        let PersistentState {
            hard_state,
            snapshot,
            entries,
            prev_term,
            applied,
        } = state;
        let first = entries.first().map_or(snapshot.index.next(), |e| e.index);
        let prev_term = if entries.is_empty() {
            snapshot.term
        } else {
            prev_term
        };
        let mut log = Log {
            entries,
            first_index: first,
            prev_term,
            committed: snapshot.index,
            applying: applied.max(snapshot.index),
            applied: applied.max(snapshot.index),
            persisted: Index(0),
            persisting: Index(0),
            unwritten_snapshot: false,
            unwritten_compaction: None,
            in_flight_writes: VecDeque::new(),
            write_count: 0,
            snapshot_write_number: 0,
            cached_batch_for_disk_write: None,
            snapshot,
        };
        log.persisted = log.last_index();
        log.persisting = log.last_index();
        // A faulty disk may have lost the end of the log, so cap the commit index at the last entry that is present.
        log.committed = hard_state
            .commit
            .max(log.applied)
            .min(log.last_index())
            .max(log.snapshot.index);
        log.applied = log.applied.min(log.committed);
        log.applying = log.applied;
        Ok(log)
    }

    pub(crate) fn first_index(&self) -> Index {
        self.first_index
    }

    /// Shares entry storage with `other` to save memory; see [`PersistentState::share_log`].
    pub(crate) fn share_entries_with(&mut self, other: &PersistentState) {
        if let Some(offset) = other.position_of(self.first_index) {
            self.entries.share_with(&other.entries, offset);
        }
    }

    pub(crate) fn last_index(&self) -> Index {
        Index(self.first_index.0 + self.entries.len() as u64 - 1)
    }

    pub(crate) fn last_term(&self) -> Term {
        self.term_at(self.last_index())
            .expect("the last term is always known")
    }

    /// Returns the term and index of the last entry, which elections compare (paper §5.4.1).
    pub(crate) fn last_position(&self) -> LogPosition {
        LogPosition {
            term: self.last_term(),
            index: self.last_index(),
        }
    }

    pub(crate) fn committed(&self) -> Index {
        self.committed
    }

    pub(crate) fn applied(&self) -> Index {
        self.applied
    }

    pub(crate) fn persisted(&self) -> Index {
        self.persisted
    }

    pub(crate) fn snapshot(&self) -> &Arc<Snapshot> {
        &self.snapshot
    }

    /// Returns the entry at `index`, or `None` if it is compacted or beyond the end of the log.
    #[inline]
    pub(crate) fn entry(&self, index: Index) -> Option<&Entry> {
        let position = index.0.checked_sub(self.first_index.0)?;
        self.entries.get(usize::try_from(position).ok()?)
    }

    /// Returns the term of the entry at `index`, or `None` if the log does not contain it. The term of the last
    /// compacted entry is also available.
    #[inline]
    pub(crate) fn term_at(&self, index: Index) -> Option<Term> {
        if index.next() == self.first_index {
            return Some(self.prev_term);
        }
        self.entry(index).map(|entry| entry.term)
    }

    /// Returns the entries in `range`, skipping indexes that the log does not contain.
    pub(crate) fn range(
        &self,
        range: impl RangeBounds<Index>,
    ) -> impl Iterator<Item = &Entry> + Clone {
        let from = match range.start_bound() {
            Bound::Included(from) => from.0,
            Bound::Excluded(from) => from.0.saturating_add(1),
            Bound::Unbounded => 0,
        };
        let to = match range.end_bound() {
            Bound::Included(to) => to.0.saturating_add(1),
            Bound::Excluded(to) => to.0,
            Bound::Unbounded => u64::MAX,
        };
        let position = |index: u64| {
            let position = index.saturating_sub(self.first_index.0);
            usize::try_from(position).unwrap_or(usize::MAX)
        };
        self.entries.range(position(from), position(to))
    }

    /// Returns the index and term of the last entry at or before `index` whose term is at most `term`. If the search
    /// reaches compacted entries or index 0 first, returns that index with term 0.
    ///
    /// The result is the last place where this log can match another log that has `term` at `index`. For example, if
    /// this log's terms are `1 1 2 2 4 4` and the other has term 3 at index 6, the result is index 4, term 2. Terms
    /// never decrease, so the other log has no entry of term 4 up to index 6.
    pub(crate) fn find_conflict_by_term(&self, index: Index, term: Term) -> (Index, Term) {
        let mut at = index.min(self.last_index());
        loop {
            match self.term_at(at) {
                Some(local_term) if local_term <= term => return (at, local_term),
                // `Index(0).prev()` is 0, and a corrupt disk may give index 0 any term, so stop there.
                Some(_) if at > Index(0) => at = at.prev(),
                _ => return (at, Term(0)),
            }
        }
    }

    pub(crate) fn push(&mut self, entry: Entry) {
        assert_eq!(
            entry.index,
            self.last_index().next(),
            "entries must be contiguous"
        );
        self.entries.push(entry);
    }

    /// Appends `entries[start..]`, the part of an AppendEntries request that the log is missing.
    pub(crate) fn append_suffix(&mut self, entries: &Arc<[Entry]>, start: usize) {
        for entry in &entries[start..] {
            self.push(entry.clone());
        }
        if start == 0 {
            self.cache_batch_for_disk_write(entries.clone());
        }
    }

    /// Caches the entries of an AppendEntries request, so that the next disk write can share them instead of copying.
    pub(crate) fn cache_batch_for_disk_write(&mut self, entries: Arc<[Entry]>) {
        self.cached_batch_for_disk_write = Some(entries);
    }

    pub(crate) fn truncate_from(&mut self, from: Index) {
        assert!(from > self.committed, "cannot truncate committed entries");
        self.cached_batch_for_disk_write = None;
        self.entries
            .truncate((from.0 - self.first_index.0) as usize);
        self.rewind_persisted_to(from.prev());
    }

    /// Advances the commit index to `index`, and returns whether the update was accepted. A lower index is ignored
    /// unless `rules` allows the commit index to decrease.
    pub(crate) fn commit_to(&mut self, index: Index, rules: Rules) -> bool {
        if !rules.may_move_commit(self.committed, index) {
            return false;
        }
        assert!(
            index <= self.last_index(),
            "commit index {index} is beyond the end of the log, {}",
            self.last_index()
        );
        self.committed = index.max(self.snapshot.index);
        true
    }

    /// Replaces the whole log with a snapshot from the leader.
    pub(crate) fn restore(&mut self, snapshot: Arc<Snapshot>) {
        // The snapshot covers the same committed entries, so the persisted ones still count as durable.
        self.rewind_persisted_to(self.committed.min(snapshot.index));
        self.cached_batch_for_disk_write = None;
        self.entries = SharedVec::default();
        self.first_index = snapshot.index.next();
        self.prev_term = snapshot.term;
        self.committed = snapshot.index;
        self.applying = snapshot.index;
        self.persisting = snapshot.index;
        self.unwritten_compaction = None;
        self.unwritten_snapshot = true;
        self.snapshot = snapshot;
    }

    /// Records a snapshot that this member took, and discards the entries that it covers except for the last `tail`.
    pub(crate) fn record_snapshot_and_compact(&mut self, snapshot: Arc<Snapshot>, tail: u64) {
        let keep_from = Index(snapshot.index.0.saturating_sub(tail)).next();
        if keep_from > self.first_index {
            self.prev_term = self
                .term_at(keep_from.prev())
                .expect("the entry is not compacted yet");
            self.entries
                .trim_front((keep_from.0 - self.first_index.0) as usize);
            self.first_index = keep_from;
        }
        self.unwritten_compaction = Some(Compaction {
            snapshot: snapshot.clone(),
            prev_index: self.first_index.prev(),
            prev_term: self.prev_term,
        });
        self.snapshot = snapshot;
    }

    /// Appends to `list` the committed entries that can be applied now. Later calls do not return the same entries
    /// again.
    pub(crate) fn take_committed(&mut self, rules: Rules, list: &mut Vec<Entry>) {
        if let Some(until) = self.max_appliable_index(rules) {
            list.extend(self.range(self.applying.next()..=until).cloned());
            self.applying = until;
        }
    }

    /// Returns the last index that can be applied now, or `None` if there is nothing new to apply.
    pub(crate) fn max_appliable_index(&self, rules: Rules) -> Option<Index> {
        let until = rules.may_apply_up_to(self.committed, self.persisted);
        (until > self.applying).then_some(until)
    }

    /// Records that the application has applied all entries up to `index`. The index is capped at the last entry that
    /// [`Log::take_committed`] has returned.
    pub(crate) fn applied_to(&mut self, index: Index) {
        self.applied = index.min(self.applying).max(self.applied);
    }

    /// Returns whether a committed membership change is not applied yet.
    pub(crate) fn has_unapplied_conf_change(&self) -> bool {
        self.range(self.applied.next()..=self.committed)
            .any(|entry| matches!(entry.payload, Payload::ConfChange(_)))
    }

    /// Checks the invariants in the documentation of [`Log`].
    pub(crate) fn assert_invariants(&self) {
        let last = self.last_index();
        assert!(
            self.first_index <= self.snapshot.index.next(),
            "gap between the snapshot and the log"
        );
        assert!(
            self.applied <= self.applying && self.applying <= self.committed,
            "expected applied <= applying <= committed"
        );
        assert!(self.committed <= last, "commit index is beyond the log");
        assert!(
            self.persisted <= self.persisting && self.persisting <= last,
            "expected persisted <= persisting <= last index"
        );
    }

    fn rewind_persisted_to(&mut self, index: Index) {
        self.persisted = self.persisted.min(index);
        self.persisting = self.persisting.min(index);
        for write in &mut self.in_flight_writes {
            write.last_index = write.last_index.min(index);
        }
    }
}

// Persistence.

impl Log {
    /// Returns whether any entries or snapshots are waiting for the next disk write.
    pub(crate) fn has_unwritten(&self) -> bool {
        self.persisting < self.last_index()
            || self.unwritten_snapshot
            || self.unwritten_compaction.is_some()
    }

    /// Returns the sequence number of the newest write that is not durable yet, if any.
    pub(crate) fn last_in_flight_write(&self) -> Option<u64> {
        self.in_flight_writes.back().map(|write| write.number)
    }

    /// Returns whether the log holds a snapshot from the leader that is not durable yet.
    pub(crate) fn has_pending_snapshot(&self) -> bool {
        let oldest = self.in_flight_writes.front();
        self.unwritten_snapshot
            || oldest.is_some_and(|write| write.number <= self.snapshot_write_number)
    }

    /// Removes the leader's snapshot from the data that is waiting for a disk write, and returns it. Returns `None` if
    /// no such snapshot is waiting.
    ///
    /// Also advances the applied index to the snapshot's index, because the application receives the snapshot now. That
    /// can be later than the snapshot's arrival, if an earlier disk write had to finish first.
    pub(crate) fn take_snapshot_and_mark_applied(&mut self) -> Option<Arc<Snapshot>> {
        if !std::mem::take(&mut self.unwritten_snapshot) {
            return None;
        }
        self.applied = self.snapshot.index;
        Some(self.snapshot.clone())
    }

    /// Removes and returns the compaction that is waiting for a disk write, if any.
    pub(crate) fn take_compaction(&mut self) -> Option<Compaction> {
        self.unwritten_compaction.take()
    }

    /// Starts a disk write: marks the unwritten entries as in flight, and returns them with the [`WriteDone`] that
    /// identifies the write. `snapshot` is the index of the leader's snapshot, if the write includes one.
    pub(crate) fn begin_write(
        &mut self,
        hard_state: HardState,
        snapshot: Option<Index>,
    ) -> (Arc<[Entry]>, WriteDone) {
        let entries = self.unwritten_entries();
        let last = entries.last().map(|entry| (entry.index, entry.term));
        self.write_count += 1;
        self.persisting = self.last_index();
        self.in_flight_writes.push_back(InFlightWrite {
            number: self.write_count,
            last_index: self.persisting,
        });
        if snapshot.is_some() {
            self.snapshot_write_number = self.write_count;
        }
        let done = WriteDone {
            number: self.write_count,
            last,
            snapshot,
            term: hard_state.term,
        };
        (entries, done)
    }

    fn unwritten_entries(&mut self) -> Arc<[Entry]> {
        let (first, last) = (self.persisting.next(), self.last_index());
        if first > last {
            return Arc::default();
        }
        let ends = |entries: &[Entry]| Some((entries.first()?.index, entries.last()?.index));
        match self.cached_batch_for_disk_write.take() {
            Some(entries) if ends(&entries) == Some((first, last)) => entries,
            _ => self.range(first..).cloned().collect(),
        }
    }

    /// Marks write `number` and all earlier writes as durable. Returns whether the persisted index advanced.
    pub(crate) fn finish_write(&mut self, number: u64) -> bool {
        let before = self.persisted;
        while let Some(write) = self.in_flight_writes.front().copied() {
            if write.number > number {
                break;
            }
            self.in_flight_writes.pop_front();
            self.persisted = self.persisted.max(write.last_index);
        }
        self.persisted != before
    }
}

fn validate_persistent_state(state: &PersistentState) -> Result<(), &'static str> {
    let mut last: Option<(Index, Term)> = None;
    for entry in state.entries.iter() {
        let (index, term) = last.unwrap_or((entry.index.prev(), state.prev_term));
        if entry.index.0 == 0 || entry.index != index.next() {
            return Err("the entries are not contiguous");
        }
        if entry.term < term {
            return Err("the terms of the entries fall");
        }
        last = Some((entry.index, entry.term));
    }
    match (state.entries.first(), last) {
        (Some(first), Some((last, term))) => {
            if first.index > state.snapshot.index.next() {
                return Err("entries between the snapshot and the log are missing");
            }
            if last < state.snapshot.index {
                return Err("the log ends before the snapshot");
            }
            if term > state.hard_state.term {
                return Err("the last entry has a higher term than the member");
            }
        }
        _ if state.snapshot.term > state.hard_state.term => {
            return Err("the snapshot has a higher term than the member");
        }
        _ => {}
    }
    Ok(())
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
