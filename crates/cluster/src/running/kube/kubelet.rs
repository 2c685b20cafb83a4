//! A kubelet runs the pods that name its worker. It never stops one because etcd is silent, and keeps nothing on a disk.

use crate::shop::Objects;
use quorum_sim::SimTime;
use std::collections::BTreeMap;

#[derive(Clone, Debug)]
pub(crate) struct Kubelet {
    worker: u8,
    /// The pods that run, and since when.
    pub running: BTreeMap<u64, SimTime>,
}

impl Kubelet {
    /// The kubelet of a worker that has just been switched on.
    pub fn new(worker: u8) -> Kubelet {
        Kubelet {
            worker,
            running: BTreeMap::new(),
        }
    }

    /// Starts and stops pods as the objects say. Returns whether it has started one.
    pub(super) fn run_pods(&mut self, objects: &Objects, now: SimTime) -> bool {
        let before = std::mem::take(&mut self.running);
        let since = |number: u64| (number, before.get(&number).copied().unwrap_or(now));
        self.running = objects.pods_of(self.worker).map(since).collect();
        self.running
            .keys()
            .any(|number| !before.contains_key(number))
    }
}
