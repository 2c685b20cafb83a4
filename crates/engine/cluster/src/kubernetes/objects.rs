//! The Kubernetes objects that the demo stores in etcd. The keys are the same as in Kubernetes, but the values are
//! short strings instead of protobuf.

use super::{MAX_PODS, MAX_WORKERS};
use quorum_kv::{KeyValue, RangeRequest, Request, Revision, prefix_end};
use std::collections::BTreeMap;

/// The etcd keys of Kubernetes objects. A key that ends in `/` is a prefix for object names.
pub(crate) mod keys {
    pub(crate) const REGISTRY_PREFIX: &str = "/registry/";
    pub(crate) const DEPLOYMENT: &str = "/registry/deployments/default/shop";
    pub(crate) const ENDPOINT_SLICE: &str = "/registry/endpointslices/default/shop";
    pub(crate) const PODS: &str = "/registry/pods/default/";
    pub(crate) const NODES: &str = "/registry/minions/";
    pub(crate) const NODE_LEASES: &str = "/registry/leases/kube-node-lease/";
    pub(crate) const CONTROLLERS_LEASE: &str =
        "/registry/leases/kube-system/kube-controller-manager";
}

/// A client's view of the Kubernetes objects in etcd. Unknown keys and malformed values are ignored.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Objects {
    /// The Deployment's desired number of Pods, at most [`MAX_PODS`]. `None` if there is no Deployment.
    #[doc(alias = "desired_replicas")]
    pub wanted: Option<u64>,
    /// The Pod objects, keyed by the number in the Pod's name.
    pub pods: BTreeMap<u64, PodObject>,
    /// The Node objects, keyed by worker node number.
    pub nodes: BTreeMap<u8, NodeObject>,
    /// The Kubernetes Service's endpoints: the Pods that it routes traffic to. A Pod's number stands in for its
    /// address, such as 7 for `shop-7`.
    #[doc(alias = "endpoints")]
    pub addresses: Vec<u64>,
    /// The latest etcd revision that this view reflects.
    pub revision: Revision,
}

/// A Kubernetes Pod object, as stored in etcd.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct PodObject {
    /// The number of the worker node that the Pod is assigned to, or `None` if the Pod is unscheduled.
    pub worker: Option<u8>,
    mod_revision: Revision,
}

/// A Kubernetes Node object and its Lease, as stored in etcd.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct NodeObject {
    /// Whether the controllers have marked the node as `Ready`. `None` if they haven't set a status yet.
    pub ready: Option<bool>,
    /// The etcd revision at which the Kubernetes controllers last wrote the worker node's status.
    pub(crate) status_revision: Revision,
    /// The etcd revision at which the worker node last renewed its Lease object, which is its heartbeat.
    pub(crate) lease_revision: Revision,
}

impl Objects {
    /// Parses the Kubernetes objects from key-value pairs that were read at `revision`.
    pub fn from_kvs(kvs: &[KeyValue], revision: Revision) -> Objects {
        let mut objects = Objects::default();
        for kv in kvs {
            objects.apply_change(&kv.key, Some(&kv.value), kv.mod_revision);
        }
        Objects {
            revision,
            ..objects
        }
    }

    /// Updates the objects for a put of `key`, or for its deletion if `value` is `None`.
    pub(crate) fn apply_change(&mut self, key: &[u8], value: Option<&[u8]>, revision: Revision) {
        self.revision = self.revision.max(revision);
        let key = str::from_utf8(key).unwrap_or_default();
        let value = value.map(|value| str::from_utf8(value).unwrap_or_default());
        let worker = |prefix: &str| key.strip_prefix(prefix).and_then(parse_worker_number);
        if key == keys::DEPLOYMENT {
            let wanted = value.and_then(|value| value.parse::<u64>().ok());
            self.wanted = wanted.map(|wanted| wanted.min(MAX_PODS.into()));
        } else if key == keys::ENDPOINT_SLICE {
            let names = value.unwrap_or_default().split(", ");
            self.addresses = names.filter_map(pod_number).collect();
        } else if let Some(number) = key.strip_prefix(keys::PODS).and_then(pod_number) {
            let pod = |value: &str| PodObject {
                worker: parse_worker_number(value),
                mod_revision: revision,
            };
            match value {
                Some(value) => self.pods.insert(number, pod(value)),
                None => self.pods.remove(&number),
            };
        } else if let Some(number) = worker(keys::NODE_LEASES).filter(|_| value.is_some()) {
            self.nodes.entry(number).or_default().lease_revision = revision;
        } else if let Some(number) = worker(keys::NODES) {
            let node = self.nodes.entry(number).or_default();
            (node.ready, node.status_revision) = (value.map(|value| value == "Ready"), revision);
        }
    }

    /// Returns the numbers of the Pods assigned to a worker node.
    pub fn pods_on_worker(&self, worker: u8) -> impl Iterator<Item = u64> {
        let pods = self.pods.iter();
        let assigned = pods.filter(move |(_, pod)| pod.worker == Some(worker));
        assigned.map(|(number, _)| *number)
    }

    /// Returns whether a Pod has started. In the demo, a Pod counts as started once its worker node has renewed its
    /// Lease (its heartbeat) after the Pod was assigned to it.
    pub fn has_started(&self, pod: &PodObject) -> bool {
        self.node_of_pod(pod)
            .is_some_and(|node| node.lease_revision > pod.mod_revision)
    }

    /// Returns the numbers of the Pods that have started and whose worker node is `Ready`.
    pub fn available_pods(&self) -> Vec<u64> {
        let is_available = |pod: &PodObject| {
            self.has_started(pod) && self.node_of_pod(pod).is_some_and(NodeObject::is_ready)
        };
        let available = self.pods.iter().filter(|(_, pod)| is_available(pod));
        available.map(|(number, _)| *number).collect()
    }

    pub(crate) fn node_of_pod(&self, pod: &PodObject) -> Option<&NodeObject> {
        self.nodes.get(&pod.worker?)
    }
}

impl NodeObject {
    pub(crate) fn is_ready(&self) -> bool {
        self.ready == Some(true)
    }
}

/// Returns whether `key` holds a Kubernetes Lease object. Unlike an etcd lease, this is an ordinary key, which a
/// component rewrites periodically to show that it is alive.
pub fn is_lease_key(key: &[u8]) -> bool {
    key.starts_with(keys::NODE_LEASES.as_bytes()) || key == keys::CONTROLLERS_LEASE.as_bytes()
}

/// Returns the name of the Pod with this number, such as `shop-7`.
pub fn pod_name(number: u64) -> String {
    format!("shop-{number}")
}

/// Parses the number from a Pod name such as `shop-7`. Returns `None` for any other name.
pub fn pod_number(name: &str) -> Option<u64> {
    let number: u32 = name.strip_prefix("shop-")?.parse().ok()?;
    // Reject non-canonical names: `shop-07` is a different key from `shop-7`.
    (pod_name(number.into()) == name).then_some(number.into())
}

/// Parses the number from a worker node name such as `worker3`.
fn parse_worker_number(name: &str) -> Option<u8> {
    match name.strip_prefix("worker")?.as_bytes() {
        [digit @ b'1'..=b'9'] => Some(digit - b'0').filter(|number| *number <= MAX_WORKERS),
        _ => None,
    }
}

/// Returns a linearizable range request for all keys that start with `prefix`.
pub(crate) fn prefix_range(prefix: &'static str) -> Request {
    Request::Range(RangeRequest {
        key: prefix.into(),
        range_end: prefix_end(prefix.as_bytes()),
        ..RangeRequest::default()
    })
}
