//! Carries out the statements about a shop, and judges its tests.

use super::error::list;
use super::syntax::ShopTest;
use quorum_cluster::kubernetes::{Controllers, Kubectl, KubernetesStatus};
use quorum_cluster::{Action, ClientId, Signal, World};

/// A `shop` that is planned for later has not opened yet.
const NO_SHOP: &str = "the Kubernetes demo is not running";

pub(super) fn crash(workers: &[ClientId]) -> Vec<Action> {
    let signal = Signal::Kill;
    let kill = |&client| Action::Signal { client, signal };
    workers.iter().map(kill).collect()
}

pub(super) fn restart(workers: &[ClientId]) -> Vec<Action> {
    let restart = |&client| Action::RestartWorker { client };
    workers.iter().map(restart).collect()
}

pub(super) fn kubectl(world: &World, command: &Kubectl, typed: &str) -> Action {
    Action::Run {
        client: ClientId::KUBECTL,
        program: Box::new(command.program(world.options())),
        typed: typed.to_owned(),
    }
}

/// Whether a test holds, or why it cannot be judged.
pub(super) fn holds(world: &World, test: ShopTest) -> Result<bool, String> {
    let shop = world.kubernetes_status().ok_or(NO_SHOP)?;
    Ok(match test {
        ShopTest::PodsRun(pods) => shop.running_pods() == pods,
        ShopTest::CustomersAreServed(customers) => shop.served_customers() == customers,
        ShopTest::CustomersWait(customers) => shop.waiting_customers() == customers,
        ShopTest::WorkerRuns(client) => {
            let mut workers = shop.workers.iter();
            workers.any(|worker| worker.client == client && worker.runs)
        }
        ShopTest::ControllersHaveGivenUp => have_given_up(&shop),
    })
}

/// How the shop is, in words.
pub(super) fn seen(world: &World) -> String {
    let Some(shop) = world.kubernetes_status() else {
        return NO_SHOP.to_owned();
    };
    let crashed = shop.workers.iter().filter(|worker| !worker.runs);
    let crashed: Vec<String> = crashed.map(|worker| worker.client.to_string()).collect();
    format!(
        "Pods running: {}, customers served: {}, waiting: {}, crashed: {}; the controllers {}",
        shop.running_pods(),
        shop.served_customers(),
        shop.waiting_customers(),
        list(&crashed, "and", "no worker"),
        if have_given_up(&shop) {
            "have given up"
        } else {
            "are running"
        },
    )
}

fn have_given_up(shop: &KubernetesStatus) -> bool {
    matches!(
        shop.controllers,
        Controllers::HearNothing | Controllers::AreRefused
    )
}
