//! The Kubernetes demo's methods on [`World`]. They start the kubelets and controllers, stand in for the API server,
//! and report the demo's status.

use super::World;
use crate::action_error::ActionError;
use crate::client::ClientId;
use crate::client_runtime::{ComponentRole, ControllerManager, KubeComponent, Kubelet};
use crate::kubernetes::{
    API_SERVER_PLACEHOLDER_ENDPOINT, Kubectl, KubernetesStatus, MAX_PODS, MAX_WORKERS, Objects,
    Pod, Timings, Worker,
};
use crate::member::Member;
use crate::program::Program;
use crate::require::require;
use quorum_base::CollectByInsert;
use quorum_raft::NodeId;
use quorum_sim::{FaultId, SmallMap};
use std::collections::BTreeSet;

/// The Kubernetes demo's global state. The kubelets and controllers keep their own state in their client processes.
#[derive(Clone, Debug, Default)]
pub(super) struct KubernetesState {
    worker_count: u8,
    initial_pod_count: u8,
    /// The worker nodes that are down. The value is the id of the temporary fault whose end will restart the node, or
    /// `None` if the node won't restart automatically.
    crashed_workers: SmallMap<ClientId, Option<FaultId>>,
    /// The worker nodes' newest copy of the Kubernetes objects, saved when a worker node last crashed. If no running
    /// worker node has read the objects from etcd, this copy determines which Pods receive traffic.
    last_known_objects: Objects,
}

/// The health of an etcd member. Kubernetes clients are routed to one of the healthiest members. The fields are
/// compared in order, so the first one matters most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct BackendHealth {
    /// Whether the member is running and is a voter.
    is_voter: bool,
    /// Whether the member is a running voter that isn't paused and has no expired certificates.
    accepts_connections: bool,
    /// Whether the member could serve a linearizable read.
    can_serve_linearizable_read: bool,
}

impl World {
    /// Returns whether the Kubernetes demo has been started.
    pub fn has_kubernetes(&self) -> bool {
        self.kubernetes.is_some()
    }

    /// Returns the current state of the Kubernetes demo, or `None` if the demo hasn't been started.
    pub fn kubernetes_status(&self) -> Option<KubernetesStatus> {
        let state = self.kubernetes.as_ref()?;
        let component = self.kube_component(ClientId::CONTROLLERS)?;
        let ComponentRole::Controllers(controllers) = &component.role else {
            return None;
        };
        let crashed = state.crashed_workers.iter();
        let crashed = crashed.filter_map(|(client, _)| client.worker_number());
        let known = self.newest_objects_across_workers(state);
        let workers =
            (1..=state.worker_count).map(|number| self.worker_status(state, number, known));
        Some(KubernetesStatus {
            workers: workers.collect(),
            controllers: controllers.status(&component.object_cache, crashed, component.timings),
            wanted: component.object_cache.wanted,
            seen: component.object_cache.available_pods().len(),
        })
    }

    /// Returns the program for a `kubectl` command that starts now. Unlike that of [`Kubectl::program`], it can't delete
    /// a Pod while the database is full.
    #[doc(hidden)]
    pub fn kubectl_program(&self, command: &Kubectl) -> Program {
        let backend = self.api_server_backend(ClientId::KUBECTL);
        match backend.and_then(|id| self.member(id)?.server()) {
            Some(server) => command.program_for_store(&self.options, server.store()),
            None => command.program(&self.options),
        }
    }

    fn kube_component(&self, client: ClientId) -> Option<&KubeComponent> {
        let process = self
            .processes
            .values()
            .find(|process| process.client == client)?;
        process.kube_component.as_deref()
    }

    /// Returns the most recent view of the Kubernetes objects that any worker node has read.
    fn newest_objects_across_workers<'a>(&'a self, state: &'a KubernetesState) -> &'a Objects {
        let kubelets =
            (1..=state.worker_count).filter_map(|it| self.kube_component(ClientId::worker(it)));
        let known = kubelets.map(|kubelet| &kubelet.object_cache);
        let read = known.filter(|objects| objects.revision.0 > 0);
        let newest = read.max_by_key(|objects| objects.revision);
        newest.unwrap_or(&state.last_known_objects)
    }

    fn worker_status(&self, state: &KubernetesState, number: u8, known: &Objects) -> Worker {
        let client = ClientId::worker(number);
        let running = self
            .kube_component(client)
            .and_then(|local| match &local.role {
                ComponentRole::Kubelet(kubelet) => Some(&kubelet.running_pods),
                ComponentRole::Controllers(_) => None,
            });
        let has_address = |pod: &u64| known.addresses.contains(pod);
        // A running node may not have seen a newly assigned Pod yet, so list such a Pod only if it receives traffic.
        let assigned = known.pods_on_worker(number);
        let assigned = assigned.filter(|pod| running.is_none() || has_address(pod));
        let local = running.into_iter().flat_map(|running| running.keys());
        let all: BTreeSet<u64> = local.copied().chain(assigned).collect_by_insert();
        let new_us = Timings::from_options(&self.options).gives_up_us;
        let pod = |number: u64| {
            let since = running.and_then(|running| running.get(&number));
            let is_recent = since
                .copied()
                .flatten()
                .is_some_and(|added| self.now().since(added) < new_us);
            Pod {
                number,
                runs: since.is_some(),
                has_address: has_address(&number),
                is_new: is_recent && number > state.initial_pod_count.into(),
            }
        };
        Worker {
            client,
            runs: running.is_some(),
            pods: all.into_iter().map(pod).collect(),
        }
    }

    /// Returns the member that a Kubernetes client would reach if it connected now: one of the healthiest members. This
    /// models a load balancer that prefers healthy API servers, where each API server uses the etcd member on its own
    /// host.
    pub(super) fn api_server_backend(&self, client: ClientId) -> Option<NodeId> {
        let health = |member: &Member| {
            let node = member.server().map(|server| server.node());
            let serves =
                !member.settings().paused && !self.has_expired_certificates(member.machine());
            let is_voter = node.is_some_and(|node| node.conf().voters.contains(&member.id()));
            BackendHealth {
                is_voter,
                accepts_connections: is_voter && serves,
                can_serve_linearizable_read: self.can_serve_linearizable_read(member),
            }
        };
        let mut candidates: Vec<_> = self
            .visible_members()
            .map(|it| (health(it), it.id()))
            .collect();
        let (best, _) = *candidates.iter().max()?;
        candidates.retain(|(health, _)| *health == best);
        let turn = usize::from(client.0.saturating_sub(ClientId::KUBECTL.0));
        Some(candidates[turn % candidates.len()].1)
    }

    pub(super) fn check_start_kubernetes(&self, workers: u8, pods: u8) -> Result<(), ActionError> {
        let fits = (1..=MAX_WORKERS).contains(&workers) && pods <= MAX_PODS;
        require(fits, ActionError::ShopSize)?;
        require(!self.has_kubernetes(), ActionError::HasShop)
    }

    /// Checks that the Kubernetes demo is running and includes `client`.
    pub(super) fn check_kubernetes_client_exists(
        &self,
        client: ClientId,
    ) -> Result<(), ActionError> {
        let state = self.kubernetes.as_ref().ok_or(ActionError::NoShop)?;
        let exists = client
            .worker_number()
            .is_none_or(|it| it <= state.worker_count);
        require(exists, ActionError::NoSuchWorker(client))
    }

    /// Checks that `client` is a worker node, and that it is up if `expect_running` is true and down otherwise.
    pub(super) fn check_worker_state(
        &self,
        client: ClientId,
        expect_running: bool,
    ) -> Result<(), ActionError> {
        let is_worker = client.worker_number().is_some();
        require(is_worker, ActionError::NoWorker(client))?;
        self.check_kubernetes_client_exists(client)?;
        let is_running = self.kube_component(client).is_some();
        if expect_running {
            require(is_running, ActionError::WorkerIsDown(client))
        } else {
            require(!is_running, ActionError::WorkerRuns(client))
        }
    }

    pub(super) fn start_kubernetes(&mut self, workers: u8, pods: u8) {
        self.kubernetes = Some(Box::new(KubernetesState {
            worker_count: workers,
            initial_pod_count: pods,
            ..KubernetesState::default()
        }));
        for number in 1..=workers {
            self.restart_worker(ClientId::worker(number));
        }
        let role = ComponentRole::Controllers(ControllerManager::new(workers, pods));
        let first_us = Timings::from_options(&self.options).controllers_renew_us;
        self.start_kube_component(ClientId::CONTROLLERS, role, first_us);
    }

    pub(super) fn restart_worker(&mut self, client: ClientId) {
        let (Some(state), Some(number)) = (&mut self.kubernetes, client.worker_number()) else {
            return;
        };
        state.crashed_workers.remove(&client);
        // Stagger the worker nodes' Lease renewals across the renewal period.
        let period_us = Timings::from_options(&self.options).worker_renews_us;
        let first_us =
            period_us + period_us * u64::from(number - 1) / u64::from(state.worker_count);
        self.start_kube_component(
            client,
            ComponentRole::Kubelet(Kubelet::new(number)),
            first_us,
        );
    }

    fn start_kube_component(&mut self, client: ClientId, role: ComponentRole, first_delay_us: u64) {
        let (timings, first) = (
            Timings::from_options(&self.options),
            self.now().after(first_delay_us),
        );
        let program = Program {
            endpoints: vec![API_SERVER_PLACEHOLDER_ENDPOINT.to_owned()],
            ..Program::default()
        };
        let id = self.add_process(client, program);
        self.with_process(id, |process, out| {
            process.start_kube_component(out, role, timings, first)
        });
    }

    /// Records the crash of a worker node, and saves the newest Kubernetes objects known to any node. Must be called
    /// before the kubelet's process is killed, which discards its objects.
    pub(super) fn record_worker_crash(&mut self, client: ClientId, fault: Option<FaultId>) {
        let Some(state) = self
            .kubernetes
            .as_ref()
            .filter(|_| client.is_kube_component())
        else {
            return;
        };
        let known = self.newest_objects_across_workers(state).clone();
        if let Some(state) = &mut self.kubernetes {
            state.last_known_objects = known;
            state.crashed_workers.insert(client, fault);
        }
    }

    /// Returns whether a worker node is down because of the given temporary fault.
    pub(super) fn is_worker_crashed_by(&self, client: ClientId, fault: FaultId) -> bool {
        let crashed = self
            .kubernetes
            .as_ref()
            .and_then(|it| it.crashed_workers.get(&client));
        crashed == Some(&Some(fault))
    }
}
