//! The controller manager of the Kubernetes demo. It reconciles the actual state with the desired state in etcd, one
//! write at a time.

use crate::client::ClientId;
use crate::kubernetes::{Controllers, NodeObject, Objects, PodObject, Timings, keys, pod_name};
use quorum_kv::{Request, Revision};
use quorum_sim::SimTime;
use std::collections::BTreeMap;

/// The Kubernetes controller manager and scheduler, combined into one component.
#[derive(Clone, Debug)]
pub(crate) struct ControllerManager {
    /// The settings for creating the demo's Deployment object. `None` once the controller manager has seen that object
    /// in etcd, so that it doesn't create the object again.
    initial_deployment: Option<InitialDeployment>,
    /// The highest number used in a pod name so far.
    ///
    /// Real pod names have a random suffix and so never repeat. To match that, this counter survives the loss of the
    /// leader election Lease.
    last_pod_number: u64,
    /// The state of the active controller manager (the "leader" in Kubernetes, unrelated to Raft). `None` while it
    /// doesn't hold the leader election Lease.
    leader_state: Option<LeaderState>,
    /// Whether etcd rejected the controller manager's last attempt to renew its leader election Lease.
    last_lease_renewal_rejected: bool,
    /// Whether the controller manager found something to change when it last compared the actual and desired state.
    last_reconcile_found_change: bool,
    /// The etcd revision of the controller manager's last write. It makes no further change until its object cache has
    /// reached this revision, so that it never acts on stale objects.
    last_write_revision: Revision,
}

/// The in-memory state that the controller manager discards when it loses its leader election Lease.
#[derive(Clone, Debug, Default)]
struct LeaderState {
    started_at: SimTime,
    lease_renewed_at: SimTime,
    /// The latest heartbeat (renewal of the Kubernetes node Lease) seen from each worker node, by worker number.
    node_heartbeats: BTreeMap<u8, NodeHeartbeat>,
    /// The time at which each `NotReady` worker node was first seen in that state, by worker number.
    not_ready_since: BTreeMap<u8, SimTime>,
}

/// The numbers of workers and pods that the Kubernetes demo starts with.
#[derive(Clone, Copy, Debug)]
struct InitialDeployment {
    workers: u8,
    pods: u8,
}

/// A renewal of a worker's node Lease, as observed by the controller manager.
#[derive(Clone, Copy, Debug)]
struct NodeHeartbeat {
    /// The etcd revision at which the worker renewed its node Lease.
    lease_revision: Revision,
    /// The time at which the controller manager first saw this heartbeat. The worker's silence is measured from then.
    observed_at: SimTime,
}

impl ControllerManager {
    pub(crate) fn new(workers: u8, pods: u8) -> ControllerManager {
        ControllerManager {
            initial_deployment: Some(InitialDeployment { workers, pods }),
            last_pod_number: 0,
            leader_state: None,
            last_lease_renewal_rejected: false,
            last_reconcile_found_change: false,
            last_write_revision: Revision::default(),
        }
    }

    /// Discards the controller manager's [`LeaderState`] if it hasn't renewed its Kubernetes leader election Lease in
    /// time, for example during an etcd outage.
    ///
    /// The real controller manager exits at this point, and its successor starts all timeouts from zero. Without this
    /// reset, the timeouts would run out during the outage, and a dead worker's pods would be replaced as soon as etcd
    /// recovered.
    pub(super) fn check_lease_expiry(&mut self, now: SimTime, timings: Timings) {
        self.leader_state
            .take_if(|leader| now.since(leader.lease_renewed_at) >= timings.gives_up_us);
    }

    /// Handles etcd's response to a renewal of the Kubernetes leader election Lease. A successful renewal acquires or
    /// extends the Lease. The controller manager may only act while it holds the Lease.
    pub(super) fn handle_lease_renewal(
        &mut self,
        now: SimTime,
        timings: Timings,
        is_rejected: bool,
    ) {
        self.check_lease_expiry(now, timings);
        self.last_lease_renewal_rejected = is_rejected;
        if !is_rejected {
            let new_state = || LeaderState {
                started_at: now,
                ..LeaderState::default()
            };
            self.leader_state
                .get_or_insert_with(new_state)
                .lease_renewed_at = now;
        }
    }

    pub(super) fn set_last_write_revision(&mut self, revision: Revision) {
        self.last_write_revision = revision;
    }

    /// Returns the most urgent etcd write needed to reach the desired state, if any.
    ///
    /// Always returns `None` unless the controller manager holds its leader election Lease and `objects` already
    /// includes its last write.
    pub(super) fn next_change(
        &mut self,
        objects: &Objects,
        now: SimTime,
        timings: Timings,
    ) -> Option<Request> {
        let is_current = objects.revision >= self.last_write_revision;
        let leader = self.leader_state.as_mut().filter(|_| is_current)?;
        leader.observe_nodes(objects, now);
        // Ignore huge pod numbers, which a user may have written manually: the next number might not be valid.
        let numbers = objects.pods.range(..1_000_000).map(|(number, _)| *number);
        self.last_pod_number = numbers.fold(self.last_pod_number, u64::max);
        self.initial_deployment = self.initial_deployment.filter(|_| objects.wanted.is_none());
        let readiness_change = leader.next_node_readiness_change(objects, now, timings);
        let change = readiness_change.or_else(|| match self.initial_deployment {
            Some(InitialDeployment { workers, pods }) => {
                // Wait for the workers to register. Otherwise all pods would be scheduled on the first worker.
                let workers_registered = objects.nodes.len() >= workers.into()
                    || now.since(leader.started_at) >= timings.silent_us;
                workers_registered.then(|| Request::put(keys::DEPLOYMENT, pods.to_string()))
            }
            None => next_scaling_or_scheduling_change(objects, self.last_pod_number)
                .or_else(|| leader.next_pod_eviction(objects, now, timings))
                .or_else(|| next_service_endpoints_change(objects)),
        });
        self.last_reconcile_found_change = change.is_some();
        change
    }

    /// Returns the controller manager's current activity, for display. `crashed` lists the workers that are down.
    pub(crate) fn status(
        &self,
        objects: &Objects,
        crashed: impl Iterator<Item = u8>,
        timings: Timings,
    ) -> Controllers {
        let leader = match &self.leader_state {
            None if self.last_lease_renewal_rejected => return Controllers::AreRefused,
            _ if self.initial_deployment.is_some() => return Controllers::Open,
            None => return Controllers::HearNothing,
            Some(_) if self.last_reconcile_found_change => return Controllers::Act,
            Some(leader) => leader,
        };
        let wait = |worker: u8| {
            objects.pods_on_worker(worker).next()?;
            if objects.nodes.get(&worker)?.is_ready() {
                Some(timings.silent_us)
            } else {
                leader
                    .not_ready_since
                    .get(&worker)
                    .map(|_| timings.replaced_us)
            }
        };
        let shortest = crashed.filter_map(wait).min();
        shortest.map_or(Controllers::Act, Controllers::Wait)
    }
}

impl LeaderState {
    fn observe_nodes(&mut self, objects: &Objects, now: SimTime) {
        // If every worker looks dead, the fault is probably elsewhere, so no pod is evicted.
        let has_ready = objects.nodes.values().any(NodeObject::is_ready);
        for (worker, node) in &objects.nodes {
            let latest = NodeHeartbeat {
                lease_revision: node.lease_revision,
                observed_at: now,
            };
            let heartbeat = self.node_heartbeats.entry(*worker).or_insert(latest);
            if heartbeat.lease_revision != latest.lease_revision {
                *heartbeat = latest;
            }
            if node.ready == Some(false) && has_ready {
                self.not_ready_since.entry(*worker).or_insert(now);
            } else {
                self.not_ready_since.remove(worker);
            }
        }
    }

    /// Returns a write that marks a worker `NotReady` if its heartbeats have stopped, or `Ready` if it is sending them.
    fn next_node_readiness_change(
        &self,
        objects: &Objects,
        now: SimTime,
        timings: Timings,
    ) -> Option<Request> {
        objects.nodes.iter().find_map(|(worker, node)| {
            let is_ready = match node.ready {
                Some(false) => node.lease_revision > node.status_revision,
                _ => now.since(self.node_heartbeats.get(worker)?.observed_at) < timings.silent_us,
            };
            let key = || format!("{}{}", keys::NODES, ClientId::worker(*worker));
            let value = if is_ready { "Ready" } else { "NotReady" };
            (node.ready != Some(is_ready)).then(|| Request::put(key(), value))
        })
    }

    /// Returns a request that deletes one pod from a worker that has been `NotReady` for too long.
    fn next_pod_eviction(
        &self,
        objects: &Objects,
        now: SimTime,
        timings: Timings,
    ) -> Option<Request> {
        let unready = self.not_ready_since.iter();
        let lost = unready.filter(|(_, since)| now.since(**since) >= timings.replaced_us);
        let number = { lost }.find_map(|(worker, _)| objects.pods_on_worker(*worker).next())?;
        Some(Request::delete(pod_key(number)))
    }
}

/// Returns the next write that brings the pods in line with the Deployment, if any.
///
/// If there are too many pods, the write deletes one. Otherwise it assigns a pending or new pod to the ready worker
/// with the fewest pods. A new pod gets a number above `last_pod_number`.
fn next_scaling_or_scheduling_change(objects: &Objects, last_pod_number: u64) -> Option<Request> {
    let (pods, wanted) = (objects.pods.len() as u64, objects.wanted.unwrap_or(0));
    let count = |worker: u8| objects.pods_on_worker(worker).count();
    if pods > wanted {
        // Delete unavailable pods first, then the newest pod on the worker with the most pods.
        let available = objects.available_pods();
        let rank = |(number, pod): &(&u64, &PodObject)| {
            (!available.contains(number), pod.worker.map(count), **number)
        };
        let (number, _) = objects.pods.iter().max_by_key(rank)?;
        return Some(Request::delete(pod_key(*number)));
    }
    let ready = objects.nodes.iter().filter(|(_, node)| node.is_ready());
    let emptiest = ready.map(|(worker, _)| *worker).min_by_key(|it| count(*it));
    let has_no_worker = |(_, pod): &(&u64, &PodObject)| objects.node_of_pod(pod).is_none();
    let pending = objects.pods.iter().find(has_no_worker);
    let pending = pending
        .map(|(number, _)| *number)
        .filter(|_| emptiest.is_some());
    let next = (last_pod_number + 1..).find(|number| !objects.pods.contains_key(number));
    let number = pending.or(next.filter(|_| pods < wanted))?;
    let worker = emptiest.map_or_else(String::new, |it| ClientId::worker(it).to_string());
    Some(Request::put(pod_key(number), worker))
}

/// Returns a write that sets the Service's endpoints to the available pods, or `None` if the endpoints are up to date.
fn next_service_endpoints_change(objects: &Objects) -> Option<Request> {
    let available = objects.available_pods();
    (available != objects.addresses).then(|| {
        let names: Vec<String> = available.into_iter().map(pod_name).collect();
        Request::put(keys::ENDPOINT_SLICE, names.join(", "))
    })
}

fn pod_key(number: u64) -> String {
    format!("{}{}", keys::PODS, pod_name(number))
}
