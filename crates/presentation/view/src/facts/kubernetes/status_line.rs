//! The narrator's claims about the Kubernetes demo: whether the Pods are serving, and whether etcd allows changes.

use super::{ComponentHealth, kubectl_status};
use quorum_cluster::ClientId;
use quorum_cluster::kubernetes::{Controllers, KubernetesStatus, Pod, Worker};
use quorum_timeline::Session;
use quorum_words::{key, tr};

/// A statement about the Kubernetes demo. A [`ClientId`] identifies a worker node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum DemoClaim {
    Starting,
    NoWorker,
    /// A restarted worker node can't read its Pods from etcd.
    CannotSync(ClientId),
    CannotReplace(ClientId),
    /// Kubernetes can't write to etcd.
    ReadOnly {
        is_serving: bool,
    },
    KubectlFails,
    ControllersWait,
    WorkerDown {
        worker: ClientId,
        gets_traffic: bool,
    },
    Reconciling {
        running: usize,
        desired: u64,
    },
    Serving(usize),
    Created(usize),
}

impl DemoClaim {
    /// Returns `None` if there is no demo, or if etcd is blocking its startup.
    pub(crate) fn new(session: &Session) -> Option<DemoClaim> {
        let (world, kube) = (session.world(), session.world().kubernetes_status()?);
        let can_change = world.is_write_available() && kube.controllers != Controllers::AreRefused;
        Some(match kube.controllers {
            Controllers::Open if can_change => DemoClaim::Starting,
            Controllers::Open => return None,
            _ if kube.workers.iter().all(|worker| !worker.runs) => DemoClaim::NoWorker,
            _ if can_change => etcd_up_claim(&kube),
            _ => etcd_down_claim(
                &kube,
                kubectl_status(session).health == ComponentHealth::Failed,
            ),
        })
    }

    pub(crate) fn text(self) -> String {
        let key = match self {
            DemoClaim::Starting => key!("shop.opens"),
            DemoClaim::NoWorker => key!("shop.no-worker"),
            DemoClaim::CannotSync(worker) => return tr!("shop.nobody-tells", worker = worker),
            DemoClaim::CannotReplace(worker) => {
                return tr!("shop.nobody-replaces", worker = worker);
            }
            DemoClaim::ReadOnly { is_serving: false } => key!("shop.closed"),
            DemoClaim::ReadOnly { is_serving: true } => key!("shop.still-sells"),
            DemoClaim::KubectlFails => key!("shop.kubectl-gives-up"),
            DemoClaim::ControllersWait => key!("shop.no-answer-yet"),
            DemoClaim::WorkerDown {
                worker,
                gets_traffic: true,
            } => return tr!("shop.waits-for-worker", worker = worker),
            DemoClaim::WorkerDown { worker, .. } => {
                return tr!("shop.waits-to-replace", worker = worker);
            }
            DemoClaim::Reconciling { running, desired } => {
                return tr!("shop.changes", n = running, wanted = desired);
            }
            DemoClaim::Serving(0) => key!("shop.none-wanted"),
            DemoClaim::Serving(1) => key!("shop.one-serves"),
            DemoClaim::Serving(n) => return tr!("shop.all-serve", n = n),
            DemoClaim::Created(1) => key!("shop.one-is-new"),
            DemoClaim::Created(n) => return tr!("shop.are-new", n = n),
        };
        tr(key).to_owned()
    }
}

/// Finds a non-running Pod that matches `filter`, and returns the client id of its worker node.
fn find_worker_with_dead_pod(
    kube: &KubernetesStatus,
    filter: impl Fn(&Worker, &Pod) -> bool,
) -> Option<ClientId> {
    let has_dead_pod = |node: &&Worker| node.pods.iter().any(|pod| !pod.runs && filter(node, pod));
    Some(kube.workers.iter().find(has_dead_pod)?.client)
}

fn etcd_down_claim(kube: &KubernetesStatus, kubectl_has_failed: bool) -> DemoClaim {
    let crashed_host = find_worker_with_dead_pod(kube, |worker, _| !worker.runs);
    let running_host = find_worker_with_dead_pod(kube, |worker, _| worker.runs);
    let is_serving = kube.serving_pods() > 0;
    match (crashed_host, running_host) {
        (_, Some(worker)) => DemoClaim::CannotSync(worker),
        (Some(worker), _) => DemoClaim::CannotReplace(worker),
        _ if is_serving && kubectl_has_failed => DemoClaim::KubectlFails,
        _ => DemoClaim::ReadOnly { is_serving },
    }
}

fn etcd_up_claim(kube: &KubernetesStatus) -> DemoClaim {
    let (running, desired) = (kube.running_pods(), kube.wanted.unwrap_or(0));
    let unnoticed = find_worker_with_dead_pod(kube, |worker, pod| !worker.runs && pod.has_address);
    let crashed = unnoticed.or(find_worker_with_dead_pod(kube, |worker, _| !worker.runs));
    match crashed {
        _ if kube.controllers == Controllers::HearNothing => DemoClaim::ControllersWait,
        Some(worker) => DemoClaim::WorkerDown {
            worker,
            gets_traffic: unnoticed.is_some(),
        },
        None if running as u64 != desired
            || kube.dead_endpoints() > 0
            || kube.serving_pods() < running =>
        {
            DemoClaim::Reconciling { running, desired }
        }
        None => match kube.pods().filter(|pod| pod.is_new).count() {
            new if new == 0 || desired == 0 => DemoClaim::Serving(running),
            new => DemoClaim::Created(new),
        },
    }
}
