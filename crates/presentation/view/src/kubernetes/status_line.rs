//! The Kubernetes demo's status line: whether the Pods are serving, and whether etcd allows changes to them.

use super::{ComponentHealth, kubectl_status};
use quorum_cluster::ClientId;
use quorum_cluster::kubernetes::{Controllers, KubernetesStatus, Pod, Worker};
use quorum_timeline::Session;
use quorum_words::{key, tr};

/// Returns the Kubernetes demo's status line, or `None` if there is no demo or etcd is blocking its startup.
pub(crate) fn status_text(session: &Session) -> Option<String> {
    let (world, kube) = (session.world(), session.world().kubernetes_status()?);
    let can_change = world.is_write_available() && kube.controllers != Controllers::AreRefused;
    Some(match kube.controllers {
        Controllers::Open if can_change => tr!("shop.opens").to_owned(),
        Controllers::Open => return None,
        _ if kube.workers.iter().all(|worker| !worker.runs) => tr!("shop.no-worker").to_owned(),
        _ if can_change => etcd_up_text(&kube),
        _ => {
            let kubectl_has_failed = kubectl_status(session).tone == ComponentHealth::Failed;
            etcd_down_text(&kube, kubectl_has_failed)
        }
    })
}

/// Finds a non-running Pod that matches `filter`, and returns the client id of its worker node.
fn find_worker_with_dead_pod(
    kube: &KubernetesStatus,
    filter: impl Fn(&Worker, &Pod) -> bool,
) -> Option<ClientId> {
    let has_dead_pod = |node: &&Worker| node.pods.iter().any(|pod| !pod.runs && filter(node, pod));
    Some(kube.workers.iter().find(has_dead_pod)?.client)
}

fn etcd_down_text(kube: &KubernetesStatus, kubectl_has_failed: bool) -> String {
    let crashed_host = find_worker_with_dead_pod(kube, |worker, _| !worker.runs);
    let running_host = find_worker_with_dead_pod(kube, |worker, _| worker.runs);
    let key = match (crashed_host, running_host) {
        (_, Some(worker)) => return tr!("shop.nobody-tells", worker = worker),
        (Some(worker), _) => return tr!("shop.nobody-replaces", worker = worker),
        _ if kube.serving_pods() == 0 => key!("shop.closed"),
        _ if kubectl_has_failed => key!("shop.kubectl-gives-up"),
        _ => key!("shop.still-sells"),
    };
    tr(key).to_owned()
}

fn etcd_up_text(kube: &KubernetesStatus) -> String {
    let (running, wanted) = (kube.running_pods(), kube.wanted.unwrap_or(0));
    let unnoticed = find_worker_with_dead_pod(kube, |worker, pod| !worker.runs && pod.has_address);
    let key = match (
        unnoticed,
        find_worker_with_dead_pod(kube, |worker, _| !worker.runs),
    ) {
        _ if kube.controllers == Controllers::HearNothing => key!("shop.no-answer-yet"),
        (Some(worker), _) => return tr!("shop.waits-for-worker", worker = worker),
        (_, Some(worker)) => return tr!("shop.waits-to-replace", worker = worker),
        _ if running as u64 != wanted || kube.dead_endpoints() > 0 => {
            return tr!("shop.changes", n = running, wanted = wanted);
        }
        _ if wanted == 0 => key!("shop.none-wanted"),
        _ => match kube.pods().filter(|pod| pod.is_new).count() {
            0 if running == 1 => key!("shop.one-serves"),
            0 => return tr!("shop.all-serve", n = running),
            1 => key!("shop.one-is-new"),
            n => return tr!("shop.are-new", n = n),
        },
    };
    tr(key).to_owned()
}
