//! A small Kubernetes above etcd: a shop whose pods run on workers.
//!
//! [`Action::OpenShop`](crate::Action::OpenShop) starts a kubelet on each worker, and the controllers. They are clients of
//! etcd, and so is [`Kubectl`]. The API server is no process, but the rule by which these clients find a member. The customers
//! are no process either: one stands at each address that the workers know.
//!
//! [`World::kubernetes`](crate::World::kubernetes) says how the shop is, and `docs/shop.md` what it leaves out.

mod kubectl;
mod objects;
mod timings;

pub use kubectl::{Kubectl, Resource};
pub use objects::{NodeObject, Objects, PodObject, is_lease_key, pod_name, pod_number};
pub use timings::Timings;

pub(crate) use objects::{keys, prefix_range};

use crate::client::ClientId;

/// The most workers of a shop.
pub const MAX_WORKERS: u8 = 5;

/// The most pods of a shop.
pub const MAX_PODS: u8 = 12;

/// The endpoint at which the clients of a shop find a member.
pub(crate) const API_SERVER_ENDPOINT: &str = "api-server";

/// The clients of a shop come after those with letters.
impl ClientId {
    /// The client that runs the commands of [`Kubectl`].
    pub const KUBECTL: ClientId = ClientId(32);

    /// The controller manager and the scheduler, in one.
    pub const CONTROLLERS: ClientId = ClientId(33);

    /// The kubelet of a worker, by its number from 1.
    pub const fn worker(number: u8) -> ClientId {
        ClientId(ClientId::CONTROLLERS.0.saturating_add(number))
    }

    /// The number of the worker, if this client is one.
    pub fn worker_number(self) -> Option<u8> {
        let number = self.0.checked_sub(ClientId::CONTROLLERS.0)?;
        (1..=MAX_WORKERS).contains(&number).then_some(number)
    }

    /// Returns whether this is a worker or the controllers: a client that asks by itself, as long as it runs.
    pub fn is_kube_component(self) -> bool {
        self == ClientId::CONTROLLERS || self.worker_number().is_some()
    }

    /// Returns whether this client asks through the API server.
    pub fn is_kubernetes_client(self) -> bool {
        self == ClientId::KUBECTL || self.is_kube_component()
    }
}

/// How a shop is at a moment.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct KubernetesStatus {
    /// All workers, `worker1` first.
    pub workers: Vec<Worker>,
    /// What the controllers do.
    pub controllers: Controllers,
    /// How many pods should run, as the controllers last read it; `None` without a deployment.
    pub wanted: Option<u64>,
    /// How many pods they believe to be well.
    pub seen: usize,
}

/// A machine that runs pods.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Worker {
    /// Its kubelet.
    pub client: ClientId,
    /// Whether it has power.
    pub runs: bool,
    /// Its pods, oldest first: those that run, and those that only the others believe to be there.
    pub pods: Vec<Pod>,
}

/// A pod on a worker.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Pod {
    /// The number in its name.
    pub number: u64,
    /// Whether it really runs.
    pub runs: bool,
    /// Whether customers are sent to it.
    pub has_address: bool,
    /// Whether it has just been added to those with which the shop was opened.
    pub is_new: bool,
}

/// What the controllers do.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Controllers {
    /// They have not written the deployment yet.
    Open,
    /// They compare what runs with what is written, and change it.
    Act,
    /// They wait in case a worker that has crashed comes back: for so many microseconds in all.
    Wait(u64),
    /// They have given up their lease, since etcd does not answer. When it does, they count all times anew.
    HearNothing,
    /// The same, since etcd refuses their writes.
    AreRefused,
}

impl KubernetesStatus {
    /// The pods of all workers.
    pub fn pods(&self) -> impl Iterator<Item = &Pod> {
        self.workers.iter().flat_map(|worker| &worker.pods)
    }

    /// How many pods really run.
    pub fn running_pods(&self) -> usize {
        self.pods().filter(|pod| pod.runs).count()
    }

    /// How many customers are served.
    pub fn served_customers(&self) -> usize {
        self.pods().filter(|pod| pod.is_serving()).count()
    }

    /// How many customers get no answer.
    pub fn waiting_customers(&self) -> usize {
        self.pods().filter(|pod| pod.is_dead_endpoint()).count()
    }
}

impl Pod {
    /// Returns whether a customer is served here.
    pub fn is_serving(&self) -> bool {
        self.has_address && self.runs
    }

    /// Returns whether a customer is sent here, and gets no answer.
    pub fn is_dead_endpoint(&self) -> bool {
        self.has_address && !self.runs
    }
}

quorum_base::renamed! {
    "KubernetesStatus" => pub type Shop = KubernetesStatus;
    "is_lease_key" => pub fn is_lease(key: &[u8]) -> bool { is_lease_key(key) }
    "Timings" => pub type Times = Timings;
}
