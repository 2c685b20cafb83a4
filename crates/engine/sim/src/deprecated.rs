//! Deprecated aliases of released names. The project itself uses none of them.

use super::{Change, FaultId, Layered, Network};
use crate::clock::Clock;
use crate::disk::Disk;
use crate::link::{Link, LinkChange, LinkOptions, LinkVerdict};
use crate::network::{FlightId, SendResult};
use crate::random::rng_stream;
use crate::small_map::SmallMap;
use crate::time::SimTime;
use crate::wal::{Corruption, Wal};
use rand_pcg::Pcg32;
use serde::Serialize;
use serde::de::DeserializeOwned;

quorum_base::deprecated_aliases! {
    "SendResult" => pub type Departure = SendResult;
    "rng_stream" => pub fn stream(seed: u64, kind: &str, numbers: [u64; 2]) -> Pcg32 { rng_stream(seed, kind, numbers) }
    "Corruption" => pub type Damage = Corruption;
}

impl Clock {
    quorum_base::deprecated_aliases! {
        "Clock::time_of_reading" => pub fn when(&self, reading: u64) -> SimTime { self.time_of_reading(reading) }
    }
}

impl Link {
    quorum_base::deprecated_aliases! {
        "Link::default_options" => pub fn usual(&self) -> &LinkOptions { self.default_options() }
        "Link::has_default_settings" => pub fn is_usual(&self) -> bool { self.has_default_settings() }
    }
}

impl<A: Copy + Into<u64>, M: Clone> Network<A, M> {
    quorum_base::deprecated_aliases! {
        "Network::handle_arrival" => pub fn land(&mut self, now: SimTime, id: FlightId) -> Option<LinkVerdict> { self.handle_arrival(now, id) }
        "Network::release_from_unheld_links" => pub fn release_all(&mut self, now: SimTime) -> Vec<FlightId> { self.release_from_unheld_links(now) }
    }
}

impl<A: Copy + Into<u64>, M> Network<A, M> {
    quorum_base::deprecated_aliases! {
        "Network::contains" => pub fn bears(&self, fault: FaultId) -> bool { self.contains(fault) }
        "Network::change_link" => pub fn change(&mut self, ends: (A, A), change: LinkChange, fault: Option<FaultId>) { self.change_link(ends, change, fault) }
        "Network::remove_fault" => pub fn lift(&mut self, fault: FaultId) -> bool { self.remove_fault(fault) }
    }
}

impl<K: Ord, V> SmallMap<K, V> {
    quorum_base::deprecated_aliases! {
        "SmallMap::iter_from" => pub fn from(&self, key: &K) -> impl Iterator<Item = (&K, &V)> { self.iter_from(key) }
    }
}

impl<R: Clone + Serialize + DeserializeOwned, D> Disk<R, D> {
    quorum_base::deprecated_aliases! {
        "Disk::crash_with_torn_write" => pub fn crash_torn(&mut self, now: SimTime) -> usize { self.crash_with_torn_write(now) }
        "Disk::truncate_tail_bytes" => pub fn cut_off(&mut self, bytes: usize) { self.truncate_tail_bytes(bytes) }
        "Disk::repair_torn_tail" => pub fn repair(&mut self) -> bool { self.repair_torn_tail() }
        "Disk::corrupt_record" => pub fn damage(&mut self, record: u64) -> bool { self.corrupt_record(record) }
    }
}

impl<R: Clone + Serialize + DeserializeOwned> Wal<R> {
    quorum_base::deprecated_aliases! {
        "Wal::truncate_tail_bytes" => pub fn cut_off(&mut self, bytes: usize) { self.truncate_tail_bytes(bytes) }
        "Wal::find_record_by_content" => pub fn find(&self, text: &[u8]) -> Option<u64> { self.find_record_by_content(text) }
    }
}

impl<R: Clone, D> Disk<R, D> {
    quorum_base::deprecated_aliases! {
        "Disk::written_unsynced_count" => pub fn written(&self, now: SimTime) -> usize { self.written_unsynced_count(now) }
        "Disk::restore_wal" => pub fn put_back(&mut self, now: SimTime, durable: Wal<R>) { self.restore_wal(now, durable) }
        "Disk::append_and_sync_instantly" => pub fn append(&mut self, record: R) { self.append_and_sync_instantly(record) }
    }
}

impl<S: Copy, C: Change<S>> Layered<S, C> {
    quorum_base::deprecated_aliases! {
        "Layered::add" => pub fn lay(&mut self, fault: FaultId, change: C) { self.add(fault, change) }
        "Layered::contains" => pub fn bears(&self, fault: FaultId) -> bool { self.contains(fault) }
        "Layered::current" => pub fn now(&self) -> &S { self.current() }
        "Layered::remove_fault" => pub fn lift(&mut self, fault: FaultId) -> bool { self.remove_fault(fault) }
    }
}
