//! A kubelet runs the pods that name its worker. It never stops one because etcd is silent, and keeps nothing on a disk.

use crate::shop::Objects;
use quorum_base::CollectByInsert;
use quorum_sim::SimTime;
use std::collections::BTreeMap;

#[derive(Clone, Debug)]
pub(crate) struct Kubelet {
    worker: u8,
    /// The pods that run, and when each was added. Those that it has found at its start have no such time.
    pub running: BTreeMap<u64, Option<SimTime>>,
    has_looked: bool,
}

impl Kubelet {
    /// The kubelet of a worker that has just been switched on.
    pub fn new(worker: u8) -> Kubelet {
        Kubelet {
            worker,
            running: BTreeMap::new(),
            has_looked: false,
        }
    }

    /// Starts and stops pods as the objects say. Returns whether it has started one.
    pub(super) fn run_pods(&mut self, objects: &Objects, now: SimTime) -> bool {
        let before = std::mem::take(&mut self.running);
        let added = std::mem::replace(&mut self.has_looked, true).then_some(now);
        let since = |number: u64| (number, before.get(&number).copied().unwrap_or(added));
        self.running = objects.pods_of(self.worker).map(since).collect_by_insert();
        self.running
            .keys()
            .any(|number| !before.contains_key(number))
    }
}
