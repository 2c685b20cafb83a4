//! The durable contents of a simulated disk: a write-ahead log (WAL) of checksummed records.
//!
//! As in etcd's WAL, a record consists of a length, a CRC-32C checksum and a payload. A process reads the log from the
//! beginning at startup, and may find two kinds of defect:
//!
//! - A *torn write*: the last record is shorter than its length, because the power failed during the write. The record
//!   was never acknowledged, so it can be discarded.
//! - *Corruption*: a checksum doesn't match its payload. Neither that record nor any later record can be trusted, so
//!   reading fails.
//!
//! Serializing every record would more than double the cost of a write. The log therefore keeps each record as a Rust
//! value, which clones of the log share. It serializes a record only when a fault tears or corrupts it. The fault then
//! modifies the bytes, and later reads verify their length and checksum. Callers can't observe this optimization,
//! provided that deserializing a record yields the original value.

use crc::{CRC_32_ISCSI, Crc, NoTable};
use quorum_base::SharedVec;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::sync::Arc;
use thiserror::Error;

/// CRC-32C (Castagnoli), the checksum of etcd's WAL. A lookup table isn't worthwhile, because only records affected by
/// a fault are checksummed.
const CRC: Crc<u32, NoTable> = Crc::<u32, NoTable>::new(&CRC_32_ISCSI);

/// The granularity of [`Wal::purge`], in records. It mimics etcd, which deletes only whole WAL segment files and so
/// keeps some obsolete records.
const RECORDS_PER_SEGMENT: usize = 32;

/// The size of a record's header (length and checksum), in bytes.
const RECORD_HEADER_BYTES: usize = 8;

/// A write-ahead log of records of type `R`, numbered from 1.
#[derive(Clone, Debug)]
pub struct Wal<R> {
    slots: SharedVec<RecordSlot<R>>,
    /// The number of the oldest record that has not been purged.
    first_record_number: u64,
    /// The number that the next appended record will get.
    next_record_number: u64,
}

/// The in-memory representation of a WAL record.
#[derive(Clone, Debug)]
enum RecordSlot<R> {
    /// A record that no fault has affected. It is in an `Arc` so that several logs can share one copy.
    Intact(Arc<R>),
    /// A record that a fault has torn or corrupted, stored as bytes.
    Encoded(Box<EncodedRecord>),
}

#[derive(Clone, Debug)]
struct EncodedRecord {
    /// The payload length according to the record's header, in bytes.
    expected_len: usize,
    /// The checksum in the record's header, computed from the original payload.
    checksum: u32,
    /// The payload as it is on disk, possibly truncated or corrupted.
    bytes: Vec<u8>,
}

impl<R: Serialize> RecordSlot<R> {
    /// Returns a copy of the record as it would be on disk: serialized bytes with a length and a checksum.
    fn to_encoded(&self) -> Box<EncodedRecord> {
        match self {
            RecordSlot::Intact(record) => EncodedRecord::from_record(&**record),
            RecordSlot::Encoded(raw) => raw.clone(),
        }
    }
}

impl EncodedRecord {
    fn from_record<R: Serialize>(record: &R) -> Box<EncodedRecord> {
        let bytes = postcard::to_vec(record);
        let bytes = bytes.expect("WAL records are serializable");
        Box::new(EncodedRecord {
            expected_len: bytes.len(),
            checksum: CRC.checksum(&bytes),
            bytes,
        })
    }

    /// Returns whether the payload is incomplete, as after a power failure during the write.
    fn is_torn(&self) -> bool {
        self.bytes.len() < self.expected_len
    }
}

/// The error for a WAL record whose payload doesn't match its checksum.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
#[error("record {record}: expected: {expected:x} computed: {computed:x}")]
pub struct Corruption {
    /// The number of the corrupt record, counted from 1.
    pub record: u64,
    /// The checksum stored in the record's header.
    pub expected: u32,
    /// The checksum computed from the payload on disk.
    pub computed: u32,
}

/// The state of the last record in a WAL.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WalEnd {
    /// The last record is complete, or the log is empty.
    #[doc(alias = "Clean")]
    Whole,
    /// The last record was only partly written, and is ignored.
    Torn,
}

impl<R> Default for Wal<R> {
    fn default() -> Self {
        Wal {
            slots: SharedVec::default(),
            first_record_number: 1,
            next_record_number: 1,
        }
    }
}

impl<R: Clone> Wal<R> {
    pub(super) fn push(&mut self, record: R) -> &R {
        self.push_slot(RecordSlot::Intact(Arc::new(record)));
        self.last().expect("an intact record was just pushed")
    }

    fn push_slot(&mut self, slot: RecordSlot<R>) {
        self.slots.push(slot);
        self.next_record_number += 1;
    }

    /// Returns the newest record, or `None` if the log is empty or a fault has torn or corrupted that record.
    pub fn last(&self) -> Option<&R> {
        match self.slots.last()? {
            RecordSlot::Intact(record) => Some(record),
            RecordSlot::Encoded(_) => None,
        }
    }

    /// Returns the number of the oldest record that has not been purged.
    pub fn first_number(&self) -> u64 {
        self.first_record_number
    }

    /// Returns the number of records in the log, excluding purged records.
    pub fn len(&self) -> u64 {
        self.next_record_number - self.first_record_number
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Drops records from the start of the log for as long as `needed` returns `false`. Never drops a torn or corrupt
    /// record, or the newest record.
    ///
    /// The number of dropped records is rounded down to a multiple of 32. This mimics etcd, which deletes only whole
    /// WAL segment files.
    pub fn purge(&mut self, mut needed: impl FnMut(&R) -> bool) {
        let unneeded = self.slots.iter().take_while(|slot| match slot {
            RecordSlot::Intact(record) => !needed(record),
            RecordSlot::Encoded(_) => false,
        });
        let count = unneeded.count().min(self.slots.len().saturating_sub(1)) / RECORDS_PER_SEGMENT
            * RECORDS_PER_SEGMENT;
        self.slots.trim_front(count);
        self.first_record_number += count as u64;
    }

    pub(super) fn wipe(&mut self) {
        *self = Wal::default();
    }
}

impl<R: Clone + PartialEq> Wal<R> {
    /// Saves memory by making this log share one copy of each record that is also in `other`. Neither log's contents
    /// change.
    ///
    /// `key` pairs up the records to compare, for example by Raft index. Keys should increase along each log, or some
    /// records may stay unshared. A record whose key is `None` is skipped.
    ///
    /// The scan runs backward from the end and stops at the first record that is already shared.
    pub(super) fn share_with<K: Ord>(&mut self, other: &Wal<R>, key: impl Fn(&R) -> Option<K>) {
        let keyed_record = |slot: Option<&RecordSlot<R>>| match slot? {
            RecordSlot::Intact(record) => Some((key(record)?, record.clone())),
            RecordSlot::Encoded(_) => None,
        };
        let mut theirs = other.slots.len();
        for index in (0..self.slots.len()).rev() {
            let Some((our_key, ours)) = keyed_record(self.slots.get(index)) else {
                continue;
            };
            while let Some(before) = theirs.checked_sub(1) {
                match keyed_record(other.slots.get(before)) {
                    Some((key, record)) if key == our_key => {
                        if Arc::ptr_eq(&ours, &record) {
                            return;
                        }
                        if ours == record
                            && let Some(slot) = self.slots.get_mut(index)
                        {
                            *slot = RecordSlot::Intact(record);
                        }
                        break;
                    }
                    Some((key, _)) if key < our_key => break,
                    _ => theirs = before,
                }
            }
        }
    }
}

impl<R: Clone + Serialize + DeserializeOwned> Wal<R> {
    /// Calls `visit` for each record in order, and returns whether the log ends in a torn record.
    ///
    /// # Errors
    /// Stops at the first corrupt record and returns its [`Corruption`].
    pub fn read(&self, mut visit: impl FnMut(&R)) -> Result<WalEnd, Corruption> {
        for (record, slot) in (self.first_record_number..).zip(self.slots.iter()) {
            match slot {
                RecordSlot::Intact(record) => visit(record),
                RecordSlot::Encoded(raw)
                    if raw.is_torn() && record + 1 == self.next_record_number =>
                {
                    return Ok(WalEnd::Torn);
                }
                RecordSlot::Encoded(raw) => {
                    let computed = CRC.checksum(&raw.bytes);
                    let corruption = Corruption {
                        record,
                        expected: raw.checksum,
                        computed,
                    };
                    if computed != raw.checksum {
                        return Err(corruption);
                    }
                    visit(&postcard::from_bytes(&raw.bytes).map_err(|_| corruption)?);
                }
            }
        }
        Ok(WalEnd::Whole)
    }

    /// Appends only the first half of `record`, simulating a power failure during the write.
    pub(super) fn push_torn(&mut self, record: &R) {
        let mut torn = EncodedRecord::from_record(record);
        torn.bytes.truncate(torn.expected_len / 2);
        self.push_slot(RecordSlot::Encoded(torn));
    }

    /// Removes `bytes` bytes from the end of the log. The new last record is torn unless the cut falls on a record
    /// boundary.
    pub fn truncate_tail_bytes(&mut self, mut bytes: usize) {
        while bytes > 0 && !self.is_empty() {
            let Some(mut last) = self.slots.last().map(RecordSlot::to_encoded) else {
                return;
            };
            self.slots.truncate(self.slots.len() - 1);
            self.next_record_number -= 1;
            let record_size = last.bytes.len() + RECORD_HEADER_BYTES;
            if bytes < record_size {
                last.bytes.truncate(last.bytes.len().saturating_sub(bytes));
                self.push_slot(RecordSlot::Encoded(last));
            }
            bytes = bytes.saturating_sub(record_size);
        }
    }

    /// Finds the oldest record whose encoding contains `text`. Returns its distance from the end of the log, where 0 is
    /// the newest record.
    pub fn find_record_by_content(&self, text: &[u8]) -> Option<u64> {
        let contains_text = |slot: &RecordSlot<R>| {
            let raw = slot.to_encoded();
            let mut parts = raw.bytes.windows(text.len().max(1));
            parts.any(|part| part == text)
        };
        let found = self.slots.iter().position(contains_text)?;
        Some((self.slots.len() - 1 - found) as u64)
    }

    /// Removes the last record if it is torn. Returns whether a record was removed.
    pub(super) fn repair_torn_tail(&mut self) -> bool {
        let torn = matches!(self.slots.last(), Some(RecordSlot::Encoded(raw)) if raw.is_torn());
        if torn {
            self.slots.truncate(self.slots.len() - 1);
            self.next_record_number -= 1;
        }
        torn
    }

    /// Flips one bit in the record with the given number. `bit` is taken modulo the payload's length in bits. Returns
    /// `false` if the record doesn't exist.
    pub(super) fn flip_bit(&mut self, record: u64, bit: u64) -> bool {
        let index = record.checked_sub(self.first_record_number);
        let index = index.and_then(|index| usize::try_from(index).ok());
        let Some(slot) = index.and_then(|index| self.slots.get_mut(index)) else {
            return false;
        };
        let mut raw = slot.to_encoded();
        if !raw.bytes.is_empty() {
            let bit = bit % (raw.bytes.len() as u64 * 8);
            raw.bytes[(bit / 8) as usize] ^= 1 << (bit % 8);
        }
        *slot = RecordSlot::Encoded(raw);
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn wal(records: u32) -> Wal<String> {
        let mut wal = Wal::default();
        for number in 1..=records {
            wal.push(format!("record {number}"));
        }
        wal
    }

    fn read(wal: &Wal<String>) -> (Vec<String>, Result<WalEnd, Corruption>) {
        let mut records = Vec::new();
        let end = wal.read(|record| records.push(record.clone()));
        (records, end)
    }

    #[test]
    fn records_are_read_in_write_order() {
        let (records, end) = read(&wal(100));
        assert_eq!(records.len(), 100);
        assert_eq!(
            (&records[0][..], &records[99][..]),
            ("record 1", "record 100")
        );
        assert_eq!(end, Ok(WalEnd::Whole));
    }

    #[test]
    fn torn_last_record_is_skipped_and_repaired() {
        for before in [0, 1, 31, 32, 33] {
            let mut torn = wal(before);
            torn.push_torn(&"half".to_owned());
            assert_eq!(read(&torn).1, Ok(WalEnd::Torn));
            assert_eq!(read(&torn).0.len(), before as usize);
            assert_eq!(torn.last(), None);
            assert!(torn.repair_torn_tail());
            assert_eq!(read(&torn).1, Ok(WalEnd::Whole));
            assert!(!torn.repair_torn_tail(), "complete records are kept");
            assert_eq!(torn.len(), u64::from(before));
        }
    }

    #[test]
    fn checksum_detects_any_single_bit_flip() {
        let bits = 8 * encoded_len("record 1");
        for record in [1, 40, 80] {
            for bit in 0..bits {
                let mut corrupted = wal(80);
                assert!(corrupted.flip_bit(record, bit));
                let (records, end) = read(&corrupted);
                assert_eq!(end.unwrap_err().record, record);
                assert_eq!(records.len() as u64, record - 1);
                assert!(
                    !corrupted.repair_torn_tail(),
                    "corruption is not mistaken for a torn write"
                );
                corrupted.flip_bit(record, bit);
                assert_eq!(read(&corrupted).1, Ok(WalEnd::Whole), "flipped back");
                assert_eq!(read(&corrupted).0, read(&wal(80)).0);
            }
        }
        assert!(!wal(80).flip_bit(81, 0) && !wal(80).flip_bit(0, 0));
    }

    fn encoded_len(record: &str) -> u64 {
        postcard::to_vec(record).unwrap().len() as u64
    }

    #[test]
    fn torn_record_before_tail_is_corruption() {
        let mut torn = wal(1);
        torn.push_torn(&"half".to_owned());
        torn.push("after".to_owned());
        assert_eq!(read(&torn).1.unwrap_err().record, 2);
    }

    #[test]
    fn purge_drops_segments_before_first_needed_record() {
        let mut wal = wal(100);
        wal.purge(|record| record == "record 70");
        assert_eq!(wal.first_number(), 65);
        assert_eq!(read(&wal).0[0], "record 65");
        assert_eq!(wal.len(), 36);
        assert!(wal.flip_bit(65, 3) && !wal.flip_bit(64, 3));
        wal.purge(|_| false);
        assert_eq!(
            read(&wal).1.unwrap_err().record,
            65,
            "the corrupt record is kept"
        );
    }

    #[test]
    fn share_with_deduplicates_common_records() {
        let shared = |one: &Wal<String>, other: &Wal<String>| {
            let records = |wal: &Wal<String>| -> Vec<_> {
                let mut found = Vec::new();
                wal.read(|record| found.push(std::ptr::from_ref(record)))
                    .unwrap();
                found
            };
            let theirs = records(other);
            let ours = records(one).into_iter();
            ours.filter(|record| theirs.contains(record)).count()
        };
        let key = |record: &String| record.split(' ').nth(1)?.parse::<u32>().ok();
        let (first, mut second) = (wal(80), Wal::default());
        for number in 0..70 {
            second.push(match number {
                0 => "without a key".to_owned(),
                20 | 50 => format!("other {number}"),
                _ => format!("record {number}"),
            });
        }
        let before = read(&second);
        for more in [0, 0, 5] {
            (0..more).for_each(|number| _ = second.push(format!("record {}", 70 + number)));
            second.share_with(&first, key);
            assert_eq!(shared(&second, &first), 67 + more);
        }
        assert_eq!(read(&second).0[..70], before.0);
        second.flip_bit(60, 7);
        second.share_with(&first, key);
        assert_eq!(
            read(&second).1.unwrap_err().record,
            60,
            "the corrupt record is kept"
        );
        assert_eq!(read(&first).1, Ok(WalEnd::Whole));
    }
}
