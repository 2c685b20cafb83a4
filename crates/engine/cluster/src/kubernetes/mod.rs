//! The Kubernetes demo: a minimal Kubernetes on top of the simulated etcd cluster, running the Pods of an online shop.
//!
//! [`Action::OpenShop`](crate::Action::OpenShop) starts the controllers, and a kubelet on each worker node. These
//! components and [`Kubectl`] are ordinary etcd clients. There is no API server process: the simulation connects these
//! clients directly to an etcd member.
//!
//! The shop's customers aren't simulated either. The demo simply counts one customer for each Pod that receives
//! traffic.
//!
//! [`World::kubernetes_status`](crate::World::kubernetes_status) returns the demo's current state. `docs/shop.md` lists
//! what the demo leaves out.

mod kubectl;
mod objects;
mod timings;

pub use kubectl::{Kubectl, Resource};
pub use objects::{NodeObject, Objects, PodObject, is_lease_key, pod_name, pod_number};
pub use timings::Timings;

pub(crate) use objects::{keys, prefix_range};

use crate::client::ClientId;

/// The maximum number of worker nodes in the Kubernetes demo.
pub const MAX_WORKERS: u8 = 5;

/// The maximum number of Pods in the Kubernetes demo.
pub const MAX_PODS: u8 = 12;

/// The placeholder endpoint that the Kubernetes demo's clients use instead of a member's address. The simulation
/// resolves it to one of the healthiest etcd members.
pub(crate) const API_SERVER_PLACEHOLDER_ENDPOINT: &str = "api-server";

/// The client ids reserved for the Kubernetes demo. They start at 32, above the ordinary clients' ids (0 to 25).
impl ClientId {
    /// The client that runs [`Kubectl`] commands.
    pub const KUBECTL: ClientId = ClientId(32);

    /// The client that acts as both the Kubernetes controller manager and the scheduler.
    pub const CONTROLLERS: ClientId = ClientId(33);

    /// Returns the client id of the kubelet on the given worker node. Worker nodes are numbered from 1.
    pub const fn worker(number: u8) -> ClientId {
        ClientId(ClientId::CONTROLLERS.0.saturating_add(number))
    }

    /// Returns the worker node's number if this client is a kubelet.
    pub fn worker_number(self) -> Option<u8> {
        let number = self.0.checked_sub(ClientId::CONTROLLERS.0)?;
        (1..=MAX_WORKERS).contains(&number).then_some(number)
    }

    /// Returns whether this client is a long-running part of the Kubernetes demo: a kubelet or the controllers, but not
    /// kubectl. These clients keep sending requests for as long as they run.
    pub fn is_kube_component(self) -> bool {
        self == ClientId::CONTROLLERS || self.worker_number().is_some()
    }

    /// Returns whether this client reaches etcd through the Kubernetes API server: kubectl, a kubelet or the
    /// controllers.
    pub fn is_kubernetes_client(self) -> bool {
        self == ClientId::KUBECTL || self.is_kube_component()
    }
}

/// The state of the Kubernetes demo at one point in time.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct KubernetesStatus {
    /// All worker nodes, in order from `worker1`.
    pub workers: Vec<Worker>,
    /// The state of the Kubernetes controllers: starting, reconciling, waiting for a worker node, or blocked by etcd.
    pub controllers: Controllers,
    /// The Deployment's desired number of Pods, as last read by the controllers. `None` if there is no Deployment.
    #[doc(alias = "desired_replicas")]
    pub wanted: Option<u64>,
    /// The number of Pods that the controllers see as available, going by their last view of etcd. It can differ from
    /// the number of Pods that are actually running.
    #[doc(alias = "available_replicas")]
    pub seen: usize,
}

/// The state of a Kubernetes worker node, a machine that runs Pods.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Worker {
    /// The client id of the node's kubelet.
    pub client: ClientId,
    /// Whether the node is up.
    #[doc(alias = "is_running")]
    pub runs: bool,
    /// The Pods on this worker node, oldest first.
    ///
    /// The list can include Pods that are assigned to the node but aren't running, for example because the node has
    /// crashed. These Pods are looked up in the newest etcd data that any worker node has read.
    pub pods: Vec<Pod>,
}

/// The state of a Pod on a Kubernetes worker node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Pod {
    /// The number in the Pod's name, such as 7 for `shop-7`.
    pub number: u64,
    /// Whether the Pod is actually running, regardless of what etcd says.
    #[doc(alias = "is_running")]
    pub runs: bool,
    /// Whether the Pod's address is listed in the Kubernetes Service's endpoints, so that traffic is routed to it.
    #[doc(alias = "is_endpoint")]
    pub has_address: bool,
    /// Whether the Pod started less than [`Timings::gives_up_us`] ago (1 s with the default options). Always `false`
    /// for the Pods that the demo starts with.
    pub is_new: bool,
}

/// The state of the Kubernetes controllers: starting, reconciling, waiting for a worker node, or blocked by etcd.
#[doc(alias = "ControllerStatus")]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Controllers {
    /// The demo's online shop is opening: the controllers are starting up, and haven't created the Deployment yet.
    #[doc(alias = "Starting")]
    Open,
    /// The controllers are working normally, reconciling the actual state with the desired state.
    #[doc(alias = "Reconciling")]
    Act,
    /// The controllers are waiting for a crashed worker node to come back. They wait [`Timings::silent_us`] before
    /// marking it `NotReady`, and then [`Timings::replaced_us`] before replacing its Pods.
    ///
    /// The field is the full length of the current wait in microseconds, not the time remaining.
    Wait(u64),
    /// The controllers have stopped working because etcd isn't responding, so they can't renew their leader-election
    /// Lease. When they regain the Lease, their timeouts for failed worker nodes restart from zero.
    #[doc(alias = "EtcdUnavailable")]
    HearNothing,
    /// The controllers have stopped working because etcd rejects the writes that would renew their leader-election
    /// Lease.
    #[doc(alias = "WritesRejected")]
    AreRefused,
}

impl KubernetesStatus {
    /// Returns the Pods on all worker nodes.
    pub fn pods(&self) -> impl Iterator<Item = &Pod> {
        self.workers.iter().flat_map(|worker| &worker.pods)
    }

    /// Returns the number of Pods that are actually running.
    pub fn running_pods(&self) -> usize {
        self.pods().filter(|pod| pod.runs).count()
    }

    /// Returns the number of Pods that receive traffic and are running. The demo, an online shop, shows each such Pod
    /// as one customer being served.
    pub fn serving_pods(&self) -> usize {
        self.pods().filter(|pod| pod.is_serving()).count()
    }

    /// Returns the number of Pods that receive traffic but aren't running. The demo, an online shop, shows each such
    /// Pod as one waiting customer.
    pub fn dead_endpoints(&self) -> usize {
        self.pods().filter(|pod| pod.is_dead_endpoint()).count()
    }
}

impl Pod {
    /// Returns whether the Pod is running and receives customer traffic.
    pub fn is_serving(&self) -> bool {
        self.has_address && self.runs
    }

    /// Returns whether the Pod still receives customer traffic although it isn't running.
    pub fn is_dead_endpoint(&self) -> bool {
        self.has_address && !self.runs
    }
}
