//! Write-ahead log (WAL) records. A member appends one record for each write that its Raft node requests.

use quorum_raft::WriteDone;
use quorum_raft::{
    Compaction, Entry, Envelope, HardState, Index, PersistentState, Snapshot, Write,
};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A record in a member's write-ahead log (WAL): the part of a Raft [`Write`] that is persisted.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct WalRecord {
    /// The new hard state (term, vote and commit index), or `None` to keep the persisted one.
    pub hard_state: Option<HardState>,
    /// A snapshot received from the leader. It replaces the persisted snapshot and the entire log.
    pub snapshot: Option<Arc<Snapshot>>,
    /// The log entries to append. They replace any existing entries at or after the index of the first new entry.
    pub entries: Arc<[Entry]>,
    /// A log compaction: a snapshot that the member took itself. It replaces the persisted snapshot and discards a
    /// prefix of the log.
    pub compaction: Option<Box<Compaction>>,
}

/// The work that a member defers until a [`WalRecord`] is durable.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SyncCompletion {
    /// The Raft messages to send once the record is durable.
    pub after_sync: Vec<Envelope>,
    /// The token to pass back to the Raft node once the record is durable, which tells the node that its write is done.
    pub done: WriteDone,
}

impl WalRecord {
    /// Splits a Raft write into the record to persist and the work to do after the fsync.
    ///
    /// `hard_state` is the node's current hard state. A record with a snapshot always stores the hard state, because
    /// the older records that contain it may then be purged.
    pub(super) fn from_write(write: Write, hard_state: HardState) -> (WalRecord, SyncCompletion) {
        // A snapshot lets older records be purged, so its record must repeat their hard state.
        let has_snapshot = write.compaction.is_some() || write.snapshot.is_some();
        let record = WalRecord {
            hard_state: write.hard_state.or(has_snapshot.then_some(hard_state)),
            snapshot: write.snapshot,
            entries: write.entries,
            compaction: write.compaction.map(Box::new),
        };
        let completion = SyncCompletion {
            after_sync: write.after_sync,
            done: write.done,
        };
        (record, completion)
    }

    /// Replays this record on `state`, the result of replaying all earlier records.
    pub(super) fn apply_to(&self, state: &mut PersistentState) {
        state.apply_write_parts(
            self.hard_state,
            self.snapshot.as_ref(),
            &self.entries,
            self.compaction.as_deref(),
        );
    }

    /// Returns the last log index that this record discards. Older records can be purged if they have no entries after
    /// that index.
    ///
    /// Returns `None` if the record contains neither a snapshot nor a log compaction.
    pub(super) fn last_compacted_index(&self) -> Option<Index> {
        match (&self.snapshot, &self.compaction) {
            (_, Some(compaction)) => Some(compaction.prev_index),
            (Some(snapshot), None) => Some(snapshot.index),
            (None, None) => None,
        }
    }

    /// Returns whether the record contains a log entry with an index greater than `index`.
    pub(super) fn has_entries_after(&self, index: Index) -> bool {
        self.entries.last().is_some_and(|entry| entry.index > index)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_raft::{ConfState, NodeId, Payload, Term};
    use quorum_sim::{Disk, DiskOptions, SimTime, rng_stream};

    fn entry(index: u64, term: u64) -> Entry {
        Entry {
            term: Term(term),
            index: Index(index),
            payload: Payload::Command(vec![index as u8; 3].into()),
        }
    }

    fn write(entries: Vec<Entry>) -> Write {
        Write {
            hard_state: None,
            snapshot: None,
            entries: entries.into(),
            compaction: None,
            after_sync: Vec::new(),
            done: WriteDone {
                number: 1,
                last: None,
                snapshot: None,
                term: Term(0),
            },
        }
    }

    fn hard_state(term: u64) -> HardState {
        HardState {
            term: Term(term),
            vote: Some(NodeId(2)),
            commit: Index(term),
        }
    }

    fn snapshot(index: u64) -> Arc<Snapshot> {
        Arc::new(Snapshot {
            index: Index(index),
            term: Term(1),
            conf: ConfState::from_voters([NodeId(1), NodeId(2)]),
            data: vec![7; 3].into(),
        })
    }

    fn compaction_write(index: u64, tail: u64) -> Write {
        Write {
            compaction: Some(Compaction {
                snapshot: snapshot(index),
                prev_index: Index(index - tail),
                prev_term: Term(1),
            }),
            ..write(Vec::new())
        }
    }

    /// Returns 100 single-entry writes (one with a hard state), a write that overwrites the last two entries, the write
    /// `last`, and a final append.
    fn sample_writes(last: Write) -> Vec<Write> {
        let mut writes: Vec<Write> = (1..=100).map(|i| write(vec![entry(i, 1)])).collect();
        writes[40].hard_state = Some(hard_state(3));
        writes.push(write(vec![entry(99, 2), entry(100, 2), entry(101, 2)]));
        writes.push(last);
        writes.push(write(vec![entry(102, 2)]));
        writes
    }

    #[test]
    fn replay_matches_writes_after_purge() {
        let restored = Write {
            snapshot: Some(snapshot(101)),
            ..write(Vec::new())
        };
        for (last, expected_len) in [(compaction_write(90, 5), 3..40), (restored, 1..35)] {
            let empty = PersistentState::new(ConfState::from_voters([NodeId(1)]));
            let (mut expected, mut node_hard_state) = (empty.clone(), HardState::default());
            let mut disk = Disk::new(DiskOptions::default(), rng_stream(1, "disk", [1, 0]));
            for write in sample_writes(last) {
                node_hard_state = write.hard_state.unwrap_or(node_hard_state);
                expected.apply_write(&write);
                let (record, completion) = WalRecord::from_write(write, node_hard_state);
                disk.write(SimTime(0), record, completion);
                let superseded = disk.sync(SimTime(0)).unwrap().0.last_compacted_index();
                if let Some(index) = superseded {
                    disk.purge(|record: &WalRecord| record.has_entries_after(index));
                }
            }
            let mut found = empty;
            disk.read(|record| record.apply_to(&mut found)).unwrap();
            assert_eq!(found, expected);
            assert!(
                expected_len.contains(&disk.durable().len()),
                "{} records are kept",
                disk.durable().len()
            );
        }
    }

    #[test]
    fn record_round_trips_through_serialization() {
        let mut write = compaction_write(9, 2);
        write.hard_state = Some(hard_state(4));
        write.snapshot = Some(snapshot(5));
        let mut entries = vec![entry(1, 1), entry(2, 2)];
        entries[1].payload = Payload::ConfChange(Default::default());
        entries[0].payload = Payload::Noop;
        write.entries = entries.into();
        let (record, _) = WalRecord::from_write(write, hard_state(4));
        let bytes = postcard::to_vec(&record).unwrap();
        assert_eq!(postcard::from_bytes(&bytes), Ok(record));
    }
}
