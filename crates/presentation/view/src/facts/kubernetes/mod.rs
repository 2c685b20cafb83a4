//! The view model of the Kubernetes demo: worker nodes, the API server, kubectl and the controllers.

mod keepalive;
mod status_line;

pub(crate) use keepalive::{has_component_end, is_keepalive_packet};
pub(crate) use status_line::DemoClaim;

use crate::facts::client::RESPONSE_VISIBLE_US;
use quorum_cluster::kubernetes::{Controllers, KubernetesStatus, Timings, Worker};
use quorum_cluster::{
    Action, ActionError, ClientError, ClientId, Member, Operation, Outcome, World,
};
use quorum_sim::SimTime;
use quorum_timeline::Session;
use quorum_words::{Key, key, tr};

/// The view model of the Kubernetes demo, which is drawn above the etcd members.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct KubernetesView {
    pub workers: Vec<Worker>,
    /// The API server's status, shown on the bar between the worker nodes and the etcd members.
    pub api_server: ComponentStatus,
    /// The status shown on kubectl's card.
    pub kubectl: ComponentStatus,
    pub controllers: ComponentStatus,
}

/// A short status text for a Kubernetes component, with the health that determines its colour.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ComponentStatus {
    pub text: String,
    pub health: ComponentHealth,
}

/// The health of a Kubernetes component in the demo.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ComponentHealth {
    /// The component is working normally.
    Healthy,
    /// The component is blocked, waiting for etcd.
    Waiting,
    Failed,
}

impl ComponentHealth {
    /// Returns the value of the `data-tone` attribute, by which the style sheet picks a colour.
    pub fn name(self) -> &'static str {
        match self {
            ComponentHealth::Healthy => "well",
            ComponentHealth::Waiting => "waits",
            ComponentHealth::Failed => "failed",
        }
    }

    fn with_text(self, key: Key) -> ComponentStatus {
        ComponentStatus {
            text: tr(key).to_owned(),
            health: self,
        }
    }
}

/// Starts the Kubernetes demo in a new session, and runs the simulation until all Pods are serving. The user doesn't
/// have to wait for the startup, but can rewind to watch it.
///
/// # Errors
/// Fails if the session already has a Kubernetes demo.
pub fn run_demo_startup(session: &mut Session) -> Result<(), ActionError> {
    const PODS: u8 = 6;
    const MAX_STEPS: u64 = 20_000;
    session.act(Action::OpenShop {
        workers: 3,
        pods: PODS,
    })?;
    let is_ready = |kube: KubernetesStatus| kube.serving_pods() == usize::from(PODS);
    // With some options the Pods never become ready.
    let timings = Timings::from_options(session.options());
    let deadline = session.now().after(timings.replaced_us);
    while !session.world().kubernetes_status().is_some_and(is_ready)
        && session.now() < deadline
        && session.steps() < MAX_STEPS
    {
        session.step();
    }
    Ok(())
}

/// Returns the view of the Kubernetes demo at the playhead, or `None` if the session has no demo.
pub fn kubernetes_view(session: &Session) -> Option<KubernetesView> {
    let kube = session.world().kubernetes_status()?;
    Some(KubernetesView {
        api_server: api_server_status(session.world(), &kube),
        kubectl: kubectl_status(session),
        controllers: controllers_status(session.world(), &kube),
        workers: kube.workers,
    })
}

fn api_server_status(world: &World, kube: &KubernetesStatus) -> ComponentStatus {
    let is_down = |member: &Member| member.server().is_none();
    if world.visible_members().all(is_down) {
        // Each control plane node runs an API server alongside its etcd member.
        ComponentHealth::Waiting.with_text(key!("shop.api-server-down"))
    } else if kube.controllers == Controllers::AreRefused {
        ComponentHealth::Waiting.with_text(key!("shop.api-server-refused"))
    } else if world.is_write_available() {
        ComponentHealth::Healthy.with_text(key!("shop.api-server"))
    } else {
        ComponentHealth::Waiting.with_text(key!("shop.api-server-waits"))
    }
}

fn controllers_status(world: &World, kube: &KubernetesStatus) -> ComponentStatus {
    match kube.controllers {
        Controllers::AreRefused => ComponentHealth::Waiting.with_text(key!("shop.cannot-write")),
        state if state == Controllers::HearNothing || !world.is_write_available() => {
            ComponentHealth::Waiting.with_text(key!("shop.hear-nothing"))
        }
        Controllers::Wait(_) => ComponentHealth::Healthy.with_text(key!("shop.controllers-wait")),
        Controllers::Open => ComponentHealth::Healthy.with_text(key!("shop.controllers-open")),
        _ => ComponentStatus {
            text: tr!("shop.see", n = kube.seen, wanted = kube.wanted.unwrap_or(0)),
            health: ComponentHealth::Healthy,
        },
    }
}

fn kubectl_status(session: &Session) -> ComponentStatus {
    match recent_kubectl_request(session).map(|command| &command.returned) {
        None => ComponentHealth::Healthy.with_text(key!("shop.kubectl-idle")),
        Some(None) => ComponentHealth::Waiting.with_text(key!("shop.kubectl-waits")),
        Some(Some((_, Outcome::Answered(_)))) => {
            ComponentHealth::Healthy.with_text(key!("shop.kubectl-answered"))
        }
        Some(Some((_, Outcome::Failed(error)))) => ComponentHealth::Failed.with_text(match error {
            ClientError::RequestTimedOut | ClientError::DeadlineExceeded => {
                key!("shop.kubectl-timed-out")
            }
            _ => key!("shop.kubectl-failed"),
        }),
    }
}

/// Returns kubectl's latest request, if it is pending or has just completed.
fn recent_kubectl_request(session: &Session) -> Option<&Operation> {
    pending_or_recent_operations(session).find(|operation| operation.client == ClientId::KUBECTL)
}

/// Returns the client requests that are pending or have just completed, newest first.
fn pending_or_recent_operations(session: &Session) -> impl Iterator<Item = &Operation> {
    let (now, options) = (session.now(), session.options());
    let longest_us = options.request_timeout_us + options.client_timeout_us + RESPONSE_VISIBLE_US;
    let is_fresh = move |(at, _): &(SimTime, Outcome)| now.since(*at) <= RESPONSE_VISIBLE_US;
    let latest = session.operations().iter().rev();
    let latest = latest.take_while(move |operation| now.since(operation.called) <= longest_us);
    latest.filter(move |operation| operation.returned.as_ref().is_none_or(is_fresh))
}

/// Returns whether a request from a non-Kubernetes client is pending or has just completed.
pub(crate) fn has_user_request(session: &Session) -> bool {
    pending_or_recent_operations(session).any(|operation| !operation.client.is_kubernetes_client())
}

/// Returns how long the Kubernetes controllers will wait in total, in microseconds, for a crashed worker node to
/// return. Returns `None` if they aren't waiting, if etcd can't commit writes, or if a client request or an `etcdctl`
/// command is in progress.
pub fn worker_grace_us(world: &World) -> Option<u64> {
    let Controllers::Wait(length_us) = world.kubernetes_status()?.controllers else {
        return None;
    };
    let is_busy = world.pending_operations().next().is_some() || world.programs().next().is_some();
    (world.is_write_available() && !is_busy).then_some(length_us)
}

/// Describes a worker node's state, for screen readers and the inspector.
pub fn describe_worker(worker: &Worker) -> String {
    let running = worker.pods.iter().filter(|pod| pod.runs).count();
    let pods = worker.pods.iter();
    let waiting = pods.filter(|pod| pod.is_dead_endpoint()).count();
    let name = worker.client;
    let state = if worker.runs {
        tr!("shop.worker-runs", worker = name, n = running)
    } else {
        tr!("shop.worker-crashed", worker = name)
    };
    match waiting {
        0 => state,
        n => format!("{state} {}", tr!("shop.worker-waiting", n = n)),
    }
}
