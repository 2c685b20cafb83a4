//! The kubelet of the Kubernetes demo, which runs the pods that are scheduled on its worker. It keeps them running
//! while etcd is unavailable, and persists nothing.

use crate::kubernetes::Objects;
use quorum_base::CollectByInsert;
use quorum_sim::SimTime;
use std::collections::BTreeMap;

#[derive(Clone, Debug)]
pub(crate) struct Kubelet {
    worker_number: u8,
    /// The start time of each running pod, by pod number, used to show recently started pods as new. Pods that the
    /// kubelet finds in its first pod list have the time `None`, and are never shown as new.
    pub running_pods: BTreeMap<u64, Option<SimTime>>,
    has_synced: bool,
}

impl Kubelet {
    /// Creates the kubelet of a newly booted worker, with no running pods.
    pub(crate) fn new(worker: u8) -> Kubelet {
        Kubelet {
            worker_number: worker,
            running_pods: BTreeMap::new(),
            has_synced: false,
        }
    }

    /// Starts and stops pods to match those that `objects` assigns to this worker. Returns whether any pod was started.
    pub(super) fn sync_pods(&mut self, objects: &Objects, now: SimTime) -> bool {
        let before = std::mem::take(&mut self.running_pods);
        let added = std::mem::replace(&mut self.has_synced, true).then_some(now);
        let since = |number: u64| (number, before.get(&number).copied().unwrap_or(added));
        self.running_pods = objects
            .pods_on_worker(self.worker_number)
            .map(since)
            .collect_by_insert();
        self.running_pods
            .keys()
            .any(|number| !before.contains_key(number))
    }
}
