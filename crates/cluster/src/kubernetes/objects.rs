//! What a shop keeps in etcd. The keys are those of Kubernetes; the values are short text instead of protobuf.

use super::{MAX_PODS, MAX_WORKERS};
use quorum_kv::{KeyValue, RangeRequest, Request, Revision, prefix_end};
use std::collections::BTreeMap;

/// Keys, and the beginnings of keys that end with a name.
pub(crate) mod keys {
    pub const REGISTRY_PREFIX: &str = "/registry/";
    pub const DEPLOYMENT: &str = "/registry/deployments/default/shop";
    pub const ENDPOINT_SLICE: &str = "/registry/endpointslices/default/shop";
    pub const PODS: &str = "/registry/pods/default/";
    pub const NODES: &str = "/registry/minions/";
    pub const NODE_LEASES: &str = "/registry/leases/kube-node-lease/";
    pub const CONTROLLERS_LEASE: &str = "/registry/leases/kube-system/kube-controller-manager";
}

/// The objects of a shop, as somebody has read them. Other keys, and values that make no sense, count as missing.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Objects {
    /// How many pods should run, at most [`MAX_PODS`]; `None` without a deployment.
    pub wanted: Option<u64>,
    /// The pods, by the numbers in their names.
    pub pods: BTreeMap<u64, PodObject>,
    /// The workers, by their numbers.
    pub nodes: BTreeMap<u8, NodeObject>,
    /// The pods to which customers are sent.
    pub addresses: Vec<u64>,
    /// The revision of the latest change that is known.
    pub revision: Revision,
}

/// What is written about a pod.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct PodObject {
    /// The worker that has to run it; `None` while there is none.
    pub worker: Option<u8>,
    mod_revision: Revision,
}

/// What is written about a worker.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct NodeObject {
    /// Whether the controllers believe it to be well; `None` if they have not said.
    pub ready: Option<bool>,
    /// When they said so.
    pub(crate) status_revision: Revision,
    /// When it last wrote its lease.
    pub(crate) lease_revision: Revision,
}

impl Objects {
    /// The objects among these keys, which were read at a revision.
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

    /// Notes that a key has got a value, or was deleted.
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

    /// The numbers of the pods that a worker has to run.
    pub fn pods_of(&self, worker: u8) -> impl Iterator<Item = u64> {
        let pods = self.pods.iter();
        let assigned = pods.filter(move |(_, pod)| pod.worker == Some(worker));
        assigned.map(|(number, _)| *number)
    }

    /// Returns whether a pod was started. A worker reports that by writing its lease once more.
    pub fn has_started(&self, pod: &PodObject) -> bool {
        self.node_of(pod)
            .is_some_and(|node| node.lease_revision > pod.mod_revision)
    }

    /// The numbers of the pods that have started, on workers that are believed to be well.
    pub fn available_pods(&self) -> Vec<u64> {
        let is_available = |pod: &PodObject| {
            self.has_started(pod) && self.node_of(pod).is_some_and(NodeObject::is_ready)
        };
        let available = self.pods.iter().filter(|(_, pod)| is_available(pod));
        available.map(|(number, _)| *number).collect()
    }

    pub(crate) fn node_of(&self, pod: &PodObject) -> Option<&NodeObject> {
        self.nodes.get(&pod.worker?)
    }
}

impl NodeObject {
    pub(crate) fn is_ready(&self) -> bool {
        self.ready == Some(true)
    }
}

/// Returns whether a key only says "I am alive". A lease of Kubernetes is no lease of etcd, but a key that somebody
/// writes again and again.
pub fn is_lease_key(key: &[u8]) -> bool {
    key.starts_with(keys::NODE_LEASES.as_bytes()) || key == keys::CONTROLLERS_LEASE.as_bytes()
}

/// `shop-7`
pub fn pod_name(number: u64) -> String {
    format!("shop-{number}")
}

/// The number in `shop-7`.
pub fn pod_number(name: &str) -> Option<u64> {
    let number: u32 = name.strip_prefix("shop-")?.parse().ok()?;
    // `shop-07` is another key.
    (pod_name(number.into()) == name).then_some(number.into())
}

/// The number in `worker3`.
fn parse_worker_number(name: &str) -> Option<u8> {
    match name.strip_prefix("worker")?.as_bytes() {
        [digit @ b'1'..=b'9'] => Some(digit - b'0').filter(|number| *number <= MAX_WORKERS),
        _ => None,
    }
}

/// Reads all keys that begin like this, linearizably.
pub(crate) fn prefix_range(prefix: &'static str) -> Request {
    Request::Range(RangeRequest {
        key: prefix.into(),
        range_end: prefix_end(prefix.as_bytes()),
        ..RangeRequest::default()
    })
}
