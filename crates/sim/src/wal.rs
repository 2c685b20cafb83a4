//! The durable part of a disk: a write-ahead log of records with checksums.
//!
//! A record is framed as in etcd's log: its length, its checksum (CRC-32C), its bytes. A process
//! reads the log from the beginning when it starts. If the last record is shorter than its length
//! says, it was being written when the power failed: nothing that it contains was promised to
//! anybody, so it is cut off. If the checksum of a record does not match its bytes, the record was
//! changed after it was written. Then nothing is certain about it or about what follows, and
//! reading ends with an error.
//!
//! **What is simulated, and what is real:** to encode every record on every write would cost more
//! than the rest of the write. So a record is kept as a value, shared by all copies of the world,
//! until a fault touches it. Then it is encoded, the fault changes its bytes, and from then on the
//! disk holds those bytes. Reading really decides by length and checksum. The difference cannot be
//! seen, as long as decoding gives back what was encoded.

use crc::{CRC_32_ISCSI, Crc, NoTable};
use quorum_base::SharedVec;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::sync::Arc;
use thiserror::Error;

/// The checksum of etcd's log (Castagnoli). It uses no table, since only damaged records are ever
/// computed.
const CRC: Crc<u32, NoTable> = Crc::<u32, NoTable>::new(&CRC_32_ISCSI);

/// The number of records that are dropped at a time. etcd deletes whole files, so its log keeps
/// some records longer than needed, too.
const RECORDS_PER_SEGMENT: usize = 32;

/// The size of a record's length and checksum, in bytes.
const RECORD_HEADER_BYTES: usize = 8;

/// A log of records of type `R`, numbered from 1.
#[derive(Clone, Debug)]
pub struct Wal<R> {
    slots: SharedVec<RecordSlot<R>>,
    /// The number of the first record that is kept, from 1.
    first_record_number: u64,
    /// The number of the next record.
    next_record_number: u64,
}

/// A record in the log.
#[derive(Clone, Debug)]
enum RecordSlot<R> {
    /// The record as it was written. Logs that hold the same share it.
    Intact(Arc<R>),
    /// The bytes of a record that a fault has touched.
    Encoded(Box<EncodedRecord>),
}

#[derive(Clone, Debug)]
struct EncodedRecord {
    /// The number of bytes that were to be written.
    expected_len: usize,
    /// The checksum that was written in front of the bytes.
    checksum: u32,
    /// The bytes that are there.
    bytes: Vec<u8>,
}

impl<R: Serialize> RecordSlot<R> {
    /// The bytes of the record, which are encoded unless a fault has done so.
    fn to_encoded(&self) -> Box<EncodedRecord> {
        match self {
            RecordSlot::Intact(record) => EncodedRecord::from_record(&**record),
            RecordSlot::Encoded(raw) => raw.clone(),
        }
    }
}

impl EncodedRecord {
    /// Encodes a record.
    fn from_record<R: Serialize>(record: &R) -> Box<EncodedRecord> {
        let bytes = postcard::to_stdvec(record);
        let bytes = bytes.expect("a record has no part that cannot be encoded");
        Box::new(EncodedRecord {
            expected_len: bytes.len(),
            checksum: CRC.checksum(&bytes),
            bytes,
        })
    }

    /// Returns whether the power failed while the record was written.
    fn is_torn(&self) -> bool {
        self.bytes.len() < self.expected_len
    }
}

/// A record that was changed after it was written.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
#[error("record {record}: expected: {expected:x} computed: {computed:x}")]
pub struct Corruption {
    /// The number of the record, from 1.
    pub record: u64,
    /// The checksum that was written with the record.
    pub expected: u32,
    /// The checksum of the bytes that are there.
    pub computed: u32,
}

/// How a log ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WalEnd {
    /// With a whole record, or the log is empty.
    Whole,
    /// With a part of a record, which does not count.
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
        self.last().expect("a sound record was just added")
    }

    fn push_slot(&mut self, slot: RecordSlot<R>) {
        self.slots.push(slot);
        self.next_record_number += 1;
    }

    /// The newest record; `None` if there is none, or if a fault has touched it.
    pub fn last(&self) -> Option<&R> {
        match self.slots.last()? {
            RecordSlot::Intact(record) => Some(record),
            RecordSlot::Encoded(_) => None,
        }
    }

    /// The number of the first record that is kept.
    pub fn first_number(&self) -> u64 {
        self.first_record_number
    }

    /// The number of records that are kept.
    pub fn len(&self) -> u64 {
        self.next_record_number - self.first_record_number
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Drops the oldest records, up to the first one that is needed or that a fault has touched.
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
    /// Shares the records that another log holds, too, so that they take memory only once. The
    /// contents stay the same. `key` tells where to look: in most logs it rises from record to
    /// record. Only the end is looked at, back to the first record that is shared already.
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
    /// Calls `each` for every record, in order.
    ///
    /// # Errors
    /// The first record that was changed after it was written.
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

    /// Adds the first half of a record, as if the power had failed while it was written.
    pub(super) fn push_torn(&mut self, record: &R) {
        let mut torn = EncodedRecord::from_record(record);
        torn.bytes.truncate(torn.expected_len / 2);
        self.push_slot(RecordSlot::Encoded(torn));
    }

    /// Cuts off the last bytes: whole records, and a part of the one before them.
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

    /// Finds the first record whose bytes contain a text. Returns its number, counted back from the
    /// newest, which is 0.
    pub fn find_record_containing(&self, text: &[u8]) -> Option<u64> {
        let contains_text = |slot: &RecordSlot<R>| {
            let raw = slot.to_encoded();
            let mut parts = raw.bytes.windows(text.len().max(1));
            parts.any(|part| part == text)
        };
        let found = self.slots.iter().position(contains_text)?;
        Some((self.slots.len() - 1 - found) as u64)
    }

    /// Cuts off a last record that is torn. Returns `false` if there is none.
    pub(super) fn repair_torn_tail(&mut self) -> bool {
        let torn = matches!(self.slots.last(), Some(RecordSlot::Encoded(raw)) if raw.is_torn());
        if torn {
            self.slots.truncate(self.slots.len() - 1);
            self.next_record_number -= 1;
        }
        torn
    }

    /// Flips one bit of a record. `bit` may be larger than the record, and is counted around then.
    /// Returns `false`, and changes nothing, if there is no such record.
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
            assert!(!torn.repair_torn_tail(), "whole records stay");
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
                    "damage is not taken for a torn end"
                );
                corrupted.flip_bit(record, bit);
                assert_eq!(read(&corrupted).1, Ok(WalEnd::Whole), "flipped back");
                assert_eq!(read(&corrupted).0, read(&wal(80)).0);
            }
        }
        assert!(!wal(80).flip_bit(81, 0) && !wal(80).flip_bit(0, 0));
    }

    fn encoded_len(record: &str) -> u64 {
        postcard::to_stdvec(record).unwrap().len() as u64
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
        assert_eq!(read(&wal).1.unwrap_err().record, 65, "damage is kept");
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
        assert_eq!(read(&second).1.unwrap_err().record, 60, "damage is kept");
        assert_eq!(read(&first).1, Ok(WalEnd::Whole));
    }
}
