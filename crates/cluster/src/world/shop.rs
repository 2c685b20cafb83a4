//! The shop of a world: starts its programs, stands for its API server, and says how it is.

use super::World;
use crate::action_error::ActionError;
use crate::client::ClientId;
use crate::member::Member;
use crate::program::Program;
use crate::require::require;
use crate::running::{ControllerManager, Kubelet, Resident, Role};
use crate::shop::{API_SERVER, MAX_PODS, MAX_WORKERS, Objects, Pod, Shop, Times, Worker};
use quorum_base::CollectByInsert;
use quorum_raft::NodeId;
use quorum_sim::{FaultId, SmallMap};
use std::collections::BTreeSet;

/// What a world keeps of its shop, besides the programs.
#[derive(Clone, Debug, Default)]
pub(super) struct Opened {
    workers: u8,
    pods: u8,
    /// The workers that are down, each with the fault that ends this by itself.
    crashed: SmallMap<ClientId, Option<FaultId>>,
    /// What the last worker knew that crashed. Customers still go there when no worker knows anything.
    last_known: Objects,
}

impl World {
    /// Returns whether a shop was opened.
    pub fn has_shop(&self) -> bool {
        self.shop.is_some()
    }

    /// How the shop is, if there is one.
    pub fn shop(&self) -> Option<Shop> {
        let opened = self.shop.as_ref()?;
        let own = self.resident(ClientId::CONTROLLERS)?;
        let Role::Controllers(controllers) = &own.role else {
            return None;
        };
        let crashed = opened.crashed.iter();
        let crashed = crashed.filter_map(|(client, _)| client.worker_number());
        let known = self.known_to_workers(opened);
        let workers = (1..=opened.workers).map(|number| self.worker(opened, number, known));
        Some(Shop {
            workers: workers.collect(),
            controllers: controllers.state(&own.objects, crashed, own.times),
            wanted: own.objects.wanted,
            seen: own.objects.available().len(),
        })
    }

    fn resident(&self, client: ClientId) -> Option<&Resident> {
        let run = self.runs.values().find(|run| run.client == client)?;
        run.resident.as_deref()
    }

    /// The newest objects that a worker has read.
    fn known_to_workers<'a>(&'a self, opened: &'a Opened) -> &'a Objects {
        let kubelets = (1..=opened.workers).filter_map(|it| self.resident(ClientId::worker(it)));
        let known = kubelets.map(|kubelet| &kubelet.objects);
        let read = known.filter(|objects| objects.revision.0 > 0);
        let newest = read.max_by_key(|objects| objects.revision);
        newest.unwrap_or(&opened.last_known)
    }

    fn worker(&self, opened: &Opened, number: u8, known: &Objects) -> Worker {
        let client = ClientId::worker(number);
        let running = self.resident(client).and_then(|own| match &own.role {
            Role::Kubelet(kubelet) => Some(&kubelet.running),
            Role::Controllers(_) => None,
        });
        let has_address = |pod: &u64| known.addresses.contains(pod);
        // A worker that runs may only be about to hear of a pod.
        let believed = known.pods_of(number);
        let believed = believed.filter(|pod| running.is_none() || has_address(pod));
        let own = running.into_iter().flat_map(|running| running.keys());
        let all: BTreeSet<u64> = own.copied().chain(believed).collect_by_insert();
        let new_us = Times::of(&self.options).gives_up_us;
        let pod = |number: u64| {
            let since = running.and_then(|running| running.get(&number));
            let is_young = since
                .copied()
                .flatten()
                .is_some_and(|added| self.now().since(added) < new_us);
            Pod {
                number,
                runs: since.is_some(),
                has_address: has_address(&number),
                is_new: is_young && number > opened.pods.into(),
            }
        };
        Worker {
            client,
            runs: running.is_some(),
            pods: all.into_iter().map(pod).collect(),
        }
    }

    /// The member that a client of the shop reaches if it connects now. Each control-plane machine has an API server that
    /// asks its own member, and a load balancer prefers those that get answers.
    pub(super) fn api_server(&self, client: ClientId) -> Option<NodeId> {
        let health = |member: &Member| {
            let node = member.server().map(|server| server.node());
            let serves = !member.settings().paused && !self.has_expired(member.machine());
            let votes = node.is_some_and(|node| node.conf().voters.contains(&member.id()));
            (votes, votes && serves, self.answers(member))
        };
        let mut fit: Vec<_> = self.present().map(|it| (health(it), it.id())).collect();
        let (best, _) = *fit.iter().max()?;
        fit.retain(|(health, _)| *health == best);
        let turn = usize::from(client.0.saturating_sub(ClientId::KUBECTL.0));
        Some(fit[turn % fit.len()].1)
    }

    pub(super) fn check_opening(&self, workers: u8, pods: u8) -> Result<(), ActionError> {
        let fits = (1..=MAX_WORKERS).contains(&workers) && pods <= MAX_PODS;
        require(fits, ActionError::ShopSize)?;
        require(!self.has_shop(), ActionError::HasShop)
    }

    /// Checks that a client of a shop exists.
    pub(super) fn check_of_shop(&self, client: ClientId) -> Result<(), ActionError> {
        let opened = self.shop.as_ref().ok_or(ActionError::NoShop)?;
        let exists = client.worker_number().is_none_or(|it| it <= opened.workers);
        require(exists, ActionError::NoSuchWorker(client))
    }

    /// Checks that a client is a worker that runs, or one that does not.
    pub(super) fn check_worker(&self, client: ClientId, runs: bool) -> Result<(), ActionError> {
        let is_worker = client.worker_number().is_some();
        require(is_worker, ActionError::NoWorker(client))?;
        self.check_of_shop(client)?;
        match (self.resident(client).is_some(), runs) {
            (true, false) => Err(ActionError::WorkerRuns(client)),
            (false, true) => Err(ActionError::WorkerIsDown(client)),
            _ => Ok(()),
        }
    }

    pub(super) fn open_shop(&mut self, workers: u8, pods: u8) {
        self.shop = Some(Box::new(Opened {
            workers,
            pods,
            ..Opened::default()
        }));
        for number in 1..=workers {
            self.restart_worker(ClientId::worker(number));
        }
        let role = Role::Controllers(ControllerManager::new(workers, pods));
        let first_us = Times::of(&self.options).controllers_renew_us;
        self.move_in(ClientId::CONTROLLERS, role, first_us);
    }

    pub(super) fn restart_worker(&mut self, client: ClientId) {
        let (Some(opened), Some(number)) = (&mut self.shop, client.worker_number()) else {
            return;
        };
        opened.crashed.remove(&client);
        // The workers write one after the other.
        let period_us = Times::of(&self.options).worker_renews_us;
        let first_us = period_us + period_us * u64::from(number - 1) / u64::from(opened.workers);
        self.move_in(client, Role::Kubelet(Kubelet::new(number)), first_us);
    }

    fn move_in(&mut self, client: ClientId, role: Role, first_us: u64) {
        let (times, first) = (Times::of(&self.options), self.now().after(first_us));
        let program = Program {
            endpoints: vec![API_SERVER.to_owned()],
            ..Program::default()
        };
        let id = self.add_run(client, program);
        self.with_run(id, |run, out| run.move_in(out, role, times, first));
    }

    /// Must be called before the process of a client is killed.
    pub(super) fn note_crash(&mut self, client: ClientId, fault: Option<FaultId>) {
        let Some(opened) = self.shop.as_ref().filter(|_| client.is_resident()) else {
            return;
        };
        let known = self.known_to_workers(opened).clone();
        if let Some(opened) = &mut self.shop {
            opened.last_known = known;
            opened.crashed.insert(client, fault);
        }
    }

    /// Returns whether a worker is down because of this fault.
    pub(super) fn is_down_by(&self, client: ClientId, fault: FaultId) -> bool {
        let crashed = self.shop.as_ref().and_then(|it| it.crashed.get(&client));
        crashed == Some(&Some(fault))
    }
}
