//! A simulated disk. Writes take time and become durable in order; a crash loses the writes that aren't yet synced.

use super::random::jittered_duration;
use super::time::SimTime;
use super::wal::{Corruption, Wal, WalEnd};
use rand::Rng;
use rand_pcg::Pcg32;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::collections::VecDeque;

/// The latencies of a simulated disk.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
pub struct DiskOptions {
    /// The time to write a record, excluding the fsync that makes it durable, in microseconds.
    pub write_us: u64,
    /// The minimum duration of the fsync after each write, in microseconds.
    pub sync_us: u64,
    /// The maximum random delay added to each fsync, in microseconds.
    pub jitter_us: u64,
}

/// A pending write whose record is not yet durable.
#[derive(Clone, Debug)]
struct UnsyncedWrite<R, D> {
    record: R,
    /// The value that the writer passed to [`Disk::write`] to identify this write. [`Disk::sync`] returns it once the
    /// record is durable.
    completion_token: D,
    times: WriteTimes,
}

/// The completion times of a disk write, assuming that the disk doesn't stall.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct WriteTimes {
    /// The time at which the write finishes and its fsync begins. A power failure before the fsync completes still
    /// loses the record.
    pub written: SimTime,
    /// The time at which the fsync completes and the record is durable.
    pub synced: SimTime,
}

/// A simulated disk that persists records of type `R` in order.
///
/// The writer attaches a value of type `D`, the *completion token*, to each write. [`Disk::sync`] returns the token
/// once the record is durable, so that the writer knows which write has finished.
#[derive(Clone, Debug)]
pub struct Disk<R, D> {
    options: DiskOptions,
    rng: Pcg32,
    durable: Wal<R>,
    unsynced: VecDeque<UnsyncedWrite<R, D>>,
    busy_until: SimTime,
    /// The start time of the current stall, or `None` if the disk is not stalled.
    stalled_since: Option<SimTime>,
}

impl<R: Clone, D> Disk<R, D> {
    /// Creates an empty, idle disk that samples its fsync jitter from `rng`.
    pub fn new(options: DiskOptions, rng: Pcg32) -> Self {
        Disk {
            options,
            rng,
            durable: Wal::default(),
            unsynced: VecDeque::new(),
            busy_until: SimTime::ZERO,
            stalled_since: None,
        }
    }

    /// Sets the latencies for future writes. Pending writes keep their completion times.
    pub fn set_options(&mut self, options: DiskOptions) {
        self.options = options;
    }

    /// Queues a write behind any pending writes, and returns the times at which it will be written and synced. The
    /// caller must call [`Disk::sync`] at [`WriteTimes::synced`], or later if the disk stalls.
    pub fn write(&mut self, now: SimTime, record: R, completion: D) -> WriteTimes {
        // Time is frozen for a stalled disk. `resume` adds the duration of the stall.
        let now = self.stalled_since.unwrap_or(now);
        let sync = jittered_duration(&mut self.rng, self.options.sync_us, self.options.jitter_us);
        let written = self.busy_until.max(now).after(self.options.write_us);
        let times = WriteTimes {
            written,
            synced: written.after(sync),
        };
        self.busy_until = times.synced;
        self.unsynced.push_back(UnsyncedWrite {
            record,
            completion_token: completion,
            times,
        });
        times
    }

    /// Returns the time at which the oldest pending write becomes durable, or `None` if no write is pending or the disk
    /// is stalled.
    pub fn next_sync(&self) -> Option<SimTime> {
        match self.stalled_since {
            None => Some(self.unsynced.front()?.times.synced),
            Some(_) => None,
        }
    }

    /// Makes the oldest pending write durable if its fsync is due by `now`. Returns the record and the `completion`
    /// value that were passed to [`Disk::write`].
    pub fn sync(&mut self, now: SimTime) -> Option<(&R, D)> {
        if self.next_sync()? > now {
            return None;
        }
        let UnsyncedWrite {
            record,
            completion_token: completion,
            ..
        } = self.unsynced.pop_front()?;
        Some((self.durable.push(record), completion))
    }

    /// Returns the number of pending writes, which are not yet durable.
    pub fn unsynced(&self) -> usize {
        self.unsynced.len()
    }

    /// Returns the number of records that have been written by `now` but not yet synced.
    pub fn written_unsynced_count(&self, now: SimTime) -> usize {
        let now = self.stalled_since.unwrap_or(now);
        let written = self.unsynced.iter();
        written.filter(|item| item.times.written <= now).count()
    }

    pub fn is_stalled(&self) -> bool {
        self.stalled_since.is_some()
    }

    /// Stalls the disk, suspending all writes until [`Disk::resume`]. Does nothing if the disk is already stalled.
    pub fn stall(&mut self, now: SimTime) {
        self.stalled_since.get_or_insert(now);
    }

    /// Ends a stall. Pending writes are delayed by the duration of the stall.
    pub fn resume(&mut self, now: SimTime) {
        if let Some(since) = self.stalled_since.take() {
            let pause = now.since(since);
            for item in &mut self.unsynced {
                item.times.written = item.times.written.after(pause);
                item.times.synced = item.times.synced.after(pause);
            }
            self.busy_until = self.busy_until.max(since).after(pause);
        }
    }

    /// Returns the log of durable records.
    pub fn durable(&self) -> &Wal<R> {
        &self.durable
    }

    /// Saves memory by making this disk share one copy of each record that is also in `other`, the log of another disk.
    /// Neither log's contents change.
    ///
    /// `key` pairs up the records to compare, for example by Raft index. Keys should increase along each log. A record
    /// whose key is `None` is skipped.
    pub fn share_with<K: Ord>(&mut self, other: &Wal<R>, key: impl Fn(&R) -> Option<K>)
    where
        R: PartialEq,
    {
        self.durable.share_with(other, key);
    }

    /// Drops the oldest durable records that are no longer `needed`. See [`Wal::purge`].
    pub fn purge(&mut self, needed: impl FnMut(&R) -> bool) {
        self.durable.purge(needed);
    }

    /// Simulates a power failure, which discards all unsynced writes. Returns the number of records lost. A stalled
    /// disk stays stalled.
    pub fn crash(&mut self, now: SimTime) -> usize {
        self.busy_until = self.stalled_since.unwrap_or(now);
        std::mem::take(&mut self.unsynced).len()
    }

    /// Replaces the disk's contents with `durable`, discarding pending writes.
    pub fn restore_wal(&mut self, now: SimTime, durable: Wal<R>) {
        self.crash(now);
        self.durable = durable;
    }

    /// Appends a record and makes it durable immediately, without simulating any latency. Use it only while no process
    /// is using the disk.
    pub fn append_and_sync_instantly(&mut self, record: R) {
        self.durable.push(record);
    }

    /// Erases all records and discards pending writes.
    pub fn wipe(&mut self, now: SimTime) {
        self.crash(now);
        self.durable.wipe();
    }
}

impl<R: Clone + Serialize + DeserializeOwned, D> Disk<R, D> {
    /// Simulates a power failure in the middle of a write. The first half of the oldest unsynced record reaches the
    /// disk as a torn record, and all other unsynced records are discarded. If there is no unsynced record, nothing is
    /// torn.
    ///
    /// Returns the number of records lost, including the torn record.
    pub fn crash_with_torn_write(&mut self, now: SimTime) -> usize {
        if let Some(torn) = self.unsynced.front() {
            self.durable.push_torn(&torn.record);
        }
        self.crash(now)
    }

    /// Calls `visit` for each durable record in order, and returns whether the log ends in a torn record.
    ///
    /// # Errors
    /// Stops at the first corrupt record and returns its [`Corruption`].
    pub fn read(&self, visit: impl FnMut(&R)) -> Result<WalEnd, Corruption> {
        self.durable.read(visit)
    }

    /// Removes `bytes` bytes from the end of the durable log, which may leave a torn record.
    pub fn truncate_tail_bytes(&mut self, bytes: usize) {
        self.durable.truncate_tail_bytes(bytes);
    }

    /// Removes the last durable record if it is torn. Returns whether a record was removed.
    pub fn repair_torn_tail(&mut self) -> bool {
        self.durable.repair_torn_tail()
    }

    /// Flips a random bit in one durable record. `record` is its number in the log, counted from 1. Returns `false` if
    /// the record doesn't exist.
    pub fn corrupt_record(&mut self, record: u64) -> bool {
        let bit = self.rng.next_u32();
        self.durable.flip_bit(record, bit.into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const OPTIONS: DiskOptions = DiskOptions {
        write_us: 3,
        sync_us: 10,
        jitter_us: 5,
    };

    fn disk() -> Disk<char, u8> {
        Disk::new(OPTIONS, Pcg32::new(1, 1))
    }

    fn durable_contents(disk: &Disk<char, u8>) -> String {
        let mut text = String::new();
        disk.read(|record| text.push(*record)).unwrap();
        text
    }

    #[test]
    fn records_become_durable_in_order() {
        let mut disk = disk();
        let first = disk.write(SimTime(100), 'a', 1);
        let second = disk.write(SimTime(100), 'b', 2);
        assert_eq!(first.written, SimTime(103));
        assert!((113..=118).contains(&first.synced.0));
        assert_eq!(second.written, first.synced.after(3));
        assert!((first.synced.0 + 13..=first.synced.0 + 18).contains(&second.synced.0));
        assert_eq!(disk.next_sync(), Some(first.synced));
        assert_eq!(disk.sync(SimTime(first.synced.0 - 1)), None, "too early");
        assert_eq!(disk.sync(first.synced), Some((&'a', 1)));
        assert_eq!(disk.sync(first.synced), None);
        assert_eq!((disk.unsynced(), &durable_contents(&disk)[..]), (1, "a"));
    }

    #[test]
    fn crash_loses_written_but_unsynced_record() {
        let mut disk = disk();
        disk.write(SimTime(0), 'a', 1);
        assert_eq!(disk.written_unsynced_count(SimTime(2)), 0);
        assert_eq!(disk.written_unsynced_count(SimTime(3)), 1);
        assert_eq!(disk.crash(SimTime(4)), 1);
        assert_eq!(durable_contents(&disk), "");
    }

    #[test]
    fn crash_loses_only_unsynced_records() {
        let mut disk = disk();
        let first = disk.write(SimTime(0), 'a', 1).synced;
        disk.write(SimTime(0), 'b', 2);
        disk.sync(first);
        assert_eq!(disk.crash(first), 1);
        assert_eq!(disk.next_sync(), None);
        let next = disk.write(first, 'c', 3);
        assert_eq!(
            next.written,
            first.after(3),
            "lost writes do not delay new writes"
        );
        disk.sync(next.synced);
        assert_eq!(durable_contents(&disk), "ac");
    }

    #[test]
    fn stall_delays_syncs_by_its_duration() {
        for written_during_the_stall in [false, true] {
            let (mut plain, mut stalled) = (disk(), disk());
            let expected = [
                plain.write(SimTime(0), 'a', 1),
                plain.write(SimTime(5), 'b', 2),
                plain.write(SimTime(7), 'c', 3),
            ];
            stalled.write(SimTime(0), 'a', 1);
            if !written_during_the_stall {
                stalled.write(SimTime(5), 'b', 2);
            }
            stalled.stall(SimTime(6));
            stalled.stall(SimTime(50));
            assert_eq!(stalled.next_sync(), None);
            assert_eq!(stalled.sync(SimTime(999)), None);
            assert_eq!(
                stalled.written_unsynced_count(SimTime(999)),
                1,
                "no progress during the stall"
            );
            if written_during_the_stall {
                stalled.write(SimTime(70), 'b', 2);
            }
            stalled.resume(SimTime(106));
            stalled.write(SimTime(107), 'c', 3);
            for times in expected {
                let at = times.synced.after(100);
                assert_eq!(stalled.next_sync(), Some(at));
                assert!(stalled.sync(at).is_some());
            }
        }
    }

    #[test]
    fn write_to_stalled_idle_disk_starts_on_resume() {
        for crashes in [false, true] {
            let mut disk = disk();
            disk.stall(SimTime(10));
            if crashes {
                disk.crash(SimTime(300));
            }
            disk.write(SimTime(500), 'a', 1);
            disk.resume(SimTime(1_000));
            let synced = disk.next_sync().unwrap();
            assert!((1_013..=1_018).contains(&synced.0), "{synced:?}");
        }
    }

    #[test]
    fn repair_removes_only_torn_record() {
        let mut disk = disk();
        let first = disk.write(SimTime(0), 'a', 1).synced;
        disk.sync(first);
        disk.write(first, 'b', 2);
        disk.write(first, 'c', 3);
        assert_eq!(disk.crash_with_torn_write(first.after(1)), 2);
        assert_eq!(disk.read(|_| ()), Ok(WalEnd::Torn));
        assert!(disk.repair_torn_tail() && !disk.repair_torn_tail());
        assert_eq!(durable_contents(&disk), "a");
        assert_eq!(disk.crash_with_torn_write(first), 0);
        assert!(!disk.repair_torn_tail(), "no write was pending");
    }

    #[test]
    fn read_detects_corruption_and_wipe_empties_disk() {
        let mut disk = disk();
        for record in ['a', 'b'] {
            let times = disk.write(SimTime(0), record, 0);
            disk.sync(times.synced);
        }
        assert!(!disk.corrupt_record(3));
        assert!(disk.corrupt_record(1));
        assert_eq!(disk.read(|_| ()).unwrap_err().record, 1);
        disk.wipe(SimTime(99));
        assert_eq!(durable_contents(&disk), "");
        assert!(disk.durable().is_empty());
    }
}
