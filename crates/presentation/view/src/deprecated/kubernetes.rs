//! Deprecated items of [`crate::kubernetes`].

use crate::facts::kubernetes::{
    ComponentStatus, KubernetesView, describe_worker, kubernetes_view, run_demo_startup,
    worker_grace_us,
};

quorum_base::deprecated_aliases! {
    "ComponentHealth" => pub use crate::facts::kubernetes::ComponentHealth as Tone;
    "ComponentStatus" => pub type Status = ComponentStatus;
    "KubernetesView" => pub type ShopView = KubernetesView;
    "worker_grace_us" => pub fn idle_us(world: &quorum_cluster::World) -> Option<u64> { worker_grace_us(world) }
    "describe_worker" => pub fn worker_words(worker: &quorum_cluster::kubernetes::Worker) -> String { describe_worker(worker) }
    "kubernetes_view" => pub fn shop_view(session: &quorum_timeline::Session) -> Option<crate::facts::kubernetes::KubernetesView> { kubernetes_view(session) }
    "run_demo_startup" => pub fn open(session: &mut quorum_timeline::Session) -> Result<(), quorum_cluster::ActionError> { run_demo_startup(session) }
}
