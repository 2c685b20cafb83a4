//! A kubelet runs the pods that name its worker. It never stops one because etcd is silent, and keeps nothing on a disk.

use crate::kubernetes::Objects;
use quorum_base::CollectByInsert;
use quorum_sim::SimTime;
use std::collections::BTreeMap;

#[derive(Clone, Debug)]
pub(crate) struct Kubelet {
    worker_number: u8,
    /// The pods that run, and when each was added. Those that it has found at its start have no such time.
    pub running_pods: BTreeMap<u64, Option<SimTime>>,
    has_synced: bool,
}

impl Kubelet {
    /// The kubelet of a worker that has just been switched on.
    pub fn new(worker: u8) -> Kubelet {
        Kubelet {
            worker_number: worker,
            running_pods: BTreeMap::new(),
            has_synced: false,
        }
    }

    /// Starts and stops pods as the objects say. Returns whether it has started one.
    pub(super) fn sync_pods(&mut self, objects: &Objects, now: SimTime) -> bool {
        let before = std::mem::take(&mut self.running_pods);
        let added = std::mem::replace(&mut self.has_synced, true).then_some(now);
        let since = |number: u64| (number, before.get(&number).copied().unwrap_or(added));
        self.running_pods = objects
            .pods_of(self.worker_number)
            .map(since)
            .collect_by_insert();
        self.running_pods
            .keys()
            .any(|number| !before.contains_key(number))
    }
}
