//! Translates the Kubernetes demo's statements into simulation actions, and evaluates the demo's predicates. The demo
//! is a simulated Kubernetes cluster that stores its state in the etcd cluster.

use super::error::format_list;
use super::syntax::KubernetesPredicate;
use quorum_cluster::kubernetes::{Controllers, Kubectl, KubernetesStatus};
use quorum_cluster::{Action, ClientId, Signal, World};

/// The error for a predicate that is evaluated before the Kubernetes demo has started. A script can delay the `shop`
/// statement that starts the demo, as in `after 2s shop 3 workers 6 pods`.
const NOT_RUNNING_MESSAGE: &str = "the Kubernetes demo is not running";

pub(super) fn crash_worker_actions(workers: &[ClientId]) -> Vec<Action> {
    let signal = Signal::Kill;
    let kill = |&client| Action::Signal { client, signal };
    workers.iter().map(kill).collect()
}

pub(super) fn restart_worker_actions(workers: &[ClientId]) -> Vec<Action> {
    let restart = |&client| Action::RestartWorker { client };
    workers.iter().map(restart).collect()
}

pub(super) fn kubectl_action(world: &World, command: &Kubectl, command_line: &str) -> Action {
    let program = if world
        .options()
        .behaviour()
        .script_pod_deletion_needs_space()
    {
        world.kubectl_program(command)
    } else {
        command.program(world.options())
    };
    Action::Run {
        client: ClientId::KUBECTL,
        program: Box::new(program),
        typed: command_line.to_owned(),
    }
}

/// Evaluates a predicate on the Kubernetes demo. Fails if the demo isn't running.
pub(super) fn evaluate_predicate(
    world: &World,
    predicate: KubernetesPredicate,
) -> Result<bool, String> {
    let status = world.kubernetes_status().ok_or(NOT_RUNNING_MESSAGE)?;
    Ok(match predicate {
        KubernetesPredicate::PodsRun(pods) => status.running_pods() == pods,
        KubernetesPredicate::CustomersAreServed(customers) => status.serving_pods() == customers,
        KubernetesPredicate::CustomersWait(customers) => status.dead_endpoints() == customers,
        KubernetesPredicate::WorkerRuns(client) => {
            let mut workers = status.workers.iter();
            workers.any(|worker| worker.client == client && worker.runs)
        }
        KubernetesPredicate::ControllersHaveGivenUp => have_controllers_lost_lease(&status),
    })
}

/// Describes the state of the Kubernetes demo, an online shop, for a failure message. Reports the number of running
/// Pods, the number of served and waiting customers (see [`KubernetesPredicate`]), the crashed worker nodes, and
/// whether the controllers are running.
pub(super) fn describe_status(world: &World) -> String {
    let Some(status) = world.kubernetes_status() else {
        return NOT_RUNNING_MESSAGE.to_owned();
    };
    let crashed = status.workers.iter().filter(|worker| !worker.runs);
    let crashed: Vec<String> = crashed.map(|worker| worker.client.to_string()).collect();
    format!(
        "Pods running: {}, customers served: {}, waiting: {}, crashed: {}; the controllers {}",
        status.running_pods(),
        status.serving_pods(),
        status.dead_endpoints(),
        format_list(&crashed, "and", "no worker"),
        if have_controllers_lost_lease(&status) {
            "have given up"
        } else {
            "are running"
        },
    )
}

fn have_controllers_lost_lease(status: &KubernetesStatus) -> bool {
    matches!(
        status.controllers,
        Controllers::HearNothing | Controllers::AreRefused
    )
}
