//! The sentence under the stage of a shop: what the customers get, and whether anybody can change that.

use super::{ComponentHealth, kubectl_status};
use quorum_cluster::ClientId;
use quorum_cluster::kubernetes::{Controllers, KubernetesStatus, Pod, Worker};
use quorum_timeline::Session;
use quorum_words::{key, tr};

/// `None` without a shop, and until etcd has let it open.
pub(crate) fn status_text(session: &Session) -> Option<String> {
    let (world, kube) = (session.world(), session.world().kubernetes_status()?);
    let can_change = world.is_write_available() && kube.controllers != Controllers::AreRefused;
    Some(match kube.controllers {
        Controllers::Open if can_change => tr!("shop.opens").to_owned(),
        Controllers::Open => return None,
        _ if kube.workers.iter().all(|worker| !worker.runs) => tr!("shop.no-worker").to_owned(),
        _ if can_change => etcd_up_text(&kube),
        _ => etcd_down_text(
            &kube,
            kubectl_status(session).tone == ComponentHealth::Failed,
        ),
    })
}

/// The first worker with a pod like this, which does not run although the others believe so.
fn dead_pod_host(
    kube: &KubernetesStatus,
    filter: impl Fn(&Worker, &Pod) -> bool,
) -> Option<ClientId> {
    let lacks = |worker: &&Worker| {
        worker
            .pods
            .iter()
            .any(|pod| !pod.runs && filter(worker, pod))
    };
    kube.workers.iter().find(lacks).map(|worker| worker.client)
}

fn etcd_down_text(kube: &KubernetesStatus, kubectl_has_failed: bool) -> String {
    let key = match (
        dead_pod_host(kube, |it, _| !it.runs),
        dead_pod_host(kube, |it, _| it.runs),
    ) {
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
    let unnoticed = dead_pod_host(kube, |it, pod| !it.runs && pod.has_address);
    let key = match (unnoticed, dead_pod_host(kube, |it, _| !it.runs)) {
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
