//! The world: members and clients, the network between them, and the queue of future events.
//!
//! A run is a pure function of options, seed and actions. Time passes in steps: a step is either
//! the next event of the queue ([`World::step`]) or an action from outside ([`World::act`]), and
//! each leaves its facts in the trace.

mod actions;
mod availability;
mod check;
mod client_signals;
mod connections;
mod data_dirs;
mod kubernetes;
mod members;
mod membership;
mod messages;
mod processes;
mod retry;
mod timed_actions;
mod workloads;

pub use processes::RunningProgram;
pub use timed_actions::ActiveFault;

use super::address::Address;
use super::call::Call;
use super::client::{ClientError, ClientId, Operation, OperationId, Outcome};
use super::client_runtime::ClientProgram;
use super::environment::{Effect, Effects, Environment, MemberTimer, ScheduledEvent};
use super::member::{Directory, Member};
use super::options::{WorldOptions, WorldOptionsError};
use super::program::ProcessId;
use super::trace::{Packet, SharedPacket, TraceEvent, TraceEventKind};
use client_signals::PausedClient;
use kubernetes::KubernetesState;
use members::Members;
use quorum_kv::Caller;
use quorum_raft::{NodeId, Role};
use quorum_sim::{EventKey, FaultId, Flight, FlightId, Link, SimTime, SmallMap, rng_stream};
use retry::RetryState;
use std::sync::Arc;
use timed_actions::TimedAction;
use workloads::ActiveWorkload;

/// A cluster, its clients and everything around them.
#[derive(Debug)]
pub struct World {
    options: WorldOptions,
    environment: Environment,
    members: Members,
    pending_operations: SmallMap<OperationId, Box<Operation>>,
    /// Which of the waiting operations have failed, and are sent again.
    retries: SmallMap<OperationId, RetryState>,
    processes: SmallMap<ProcessId, ClientProgram>,
    process_count: u64,
    workloads: SmallMap<ClientId, ActiveWorkload>,
    workload_count: u64,
    /// The clients whose processes are stopped.
    paused_clients: SmallMap<ClientId, PausedClient>,
    /// When a link between members was last repaired, or a certificate renewed.
    last_healed_at: SimTime,
    /// Faults with a limited duration, and planned actions.
    timed_actions: SmallMap<FaultId, TimedAction>,
    fault_count: u64,
    /// Data directories that belong to no member, by name.
    detached_data_dirs: SmallMap<String, Directory>,
    /// The machines whose certificates have expired, and since when.
    certs_expired_at: SmallMap<NodeId, SimTime>,
    /// Members whose process has ended, and the first message that was sent after the last time.
    first_message_after_exit: SmallMap<NodeId, FlightId>,
    /// The names with which `etcdctl` has added members, by their first peer URL.
    added_member_names: SmallMap<String, String>,
    kubernetes: Option<Box<KubernetesState>>,
}

// A derived `clone` is `#[inline]`, so each crate that calls it compiles its own copy, of 40 kB of Wasm. A page would load
// one or two of them, depending on the build.
impl Clone for World {
    #[inline(never)]
    fn clone(&self) -> World {
        World {
            options: self.options.clone(),
            environment: self.environment.clone(),
            members: self.members.clone(),
            pending_operations: self.pending_operations.clone(),
            retries: self.retries.clone(),
            processes: self.processes.clone(),
            process_count: self.process_count,
            workloads: self.workloads.clone(),
            workload_count: self.workload_count,
            paused_clients: self.paused_clients.clone(),
            last_healed_at: self.last_healed_at,
            timed_actions: self.timed_actions.clone(),
            fault_count: self.fault_count,
            detached_data_dirs: self.detached_data_dirs.clone(),
            certs_expired_at: self.certs_expired_at.clone(),
            first_message_after_exit: self.first_message_after_exit.clone(),
            added_member_names: self.added_member_names.clone(),
            kubernetes: self.kubernetes.clone(),
        }
    }
}

impl World {
    /// A new cluster at time 0: all members have just started.
    ///
    /// # Errors
    /// The options are invalid.
    pub fn new(options: WorldOptions, seed: u64) -> Result<World, WorldOptionsError> {
        options.validate()?;
        let mut world = World {
            environment: Environment::new(seed, options.client_network),
            members: Members::default(),
            pending_operations: SmallMap::default(),
            retries: SmallMap::default(),
            processes: SmallMap::default(),
            process_count: 0,
            workloads: SmallMap::default(),
            workload_count: 0,
            paused_clients: SmallMap::default(),
            last_healed_at: SimTime::ZERO,
            timed_actions: SmallMap::default(),
            fault_count: 0,
            detached_data_dirs: SmallMap::default(),
            certs_expired_at: SmallMap::default(),
            first_message_after_exit: SmallMap::default(),
            added_member_names: SmallMap::default(),
            kubernetes: None,
            options,
        };
        let ids: Vec<NodeId> = world.options.member_ids().collect();
        world.ensure_member_links(&ids);
        for id in ids {
            world.ensure_member(id, id);
            world.start_member(id);
        }
        Ok(world)
    }

    /// The options of the run.
    pub fn options(&self) -> &WorldOptions {
        &self.options
    }

    /// The seed of the run.
    pub fn seed(&self) -> u64 {
        self.environment.seed
    }

    /// The current time of the simulation.
    pub fn now(&self) -> SimTime {
        self.environment.now
    }

    /// The number of steps that the run has had: events and actions.
    pub fn steps(&self) -> u64 {
        self.environment.steps
    }

    /// When the next event is due; `None` if nothing will happen without an action.
    pub fn next_time(&self) -> Option<SimTime> {
        let timer = self.members.earliest_timer().map(|(_, key)| key);
        let event = self.environment.queue.peek().map(|(key, _)| key);
        timer.into_iter().chain(event).min().map(EventKey::time)
    }

    /// All members in the order of their ids.
    pub fn members(&self) -> impl Iterator<Item = &Member> {
        self.members.iter()
    }

    /// The member with this id, whether it runs or not.
    pub fn member(&self, id: NodeId) -> Option<&Member> {
        self.members.get(id)
    }

    /// The running leader of the highest term, if there is one. A cluster that was founded beside a larger one does not
    /// count, unless only that one has a leader: see [`World::main_cluster`].
    pub fn leader(&self) -> Option<&Member> {
        let size = |leader: &Member| {
            let of_cluster = |member: &&Member| {
                member.server().is_some()
                    && member.data_dir_owner().cluster == leader.data_dir_owner().cluster
            };
            self.members.iter().filter(of_cluster).count()
        };
        let compares_sizes = self.options.behaviour().prefers_largest_cluster_leader();
        let nodes = self
            .members
            .iter()
            .filter_map(|member| Some((member, member.server()?.node())));
        let leaders = nodes.filter(|(_, node)| node.role() == Role::Leader);
        let largest = leaders
            .max_by_key(|(member, node)| (compares_sizes.then(|| size(member)), node.term()));
        largest.map(|(member, _)| member)
    }

    /// All messages that are on their way, in the order in which they were sent, except that those
    /// that are or were held come first.
    pub fn messages_in_flight(
        &self,
    ) -> impl Iterator<Item = (FlightId, &Flight<Address, SharedPacket>)> {
        self.environment.network.flights()
    }

    /// Returns whether messages from one member to another would arrive now.
    pub fn connected(&self, from: NodeId, to: NodeId) -> bool {
        let link = self.environment.network.link(from.into(), to.into());
        from == to || link.is_some_and(|link| !link.settings().cut)
    }

    /// All links, by sender and receiver. Those of a client are created by its first request.
    pub fn links(&self) -> impl Iterator<Item = ((Address, Address), &Link)> {
        self.environment.network.links()
    }

    /// The operations that wait for an answer, oldest first.
    pub fn pending_operations(&self) -> impl Iterator<Item = &Operation> {
        self.pending_operations
            .values()
            .map(|operation| &**operation)
    }

    /// Makes copies of the world cheaper: members share the memory of what they have in common.
    /// Nothing that can be seen changes.
    pub fn share_memory(&mut self) {
        let logs = self
            .members()
            .map(|member| (member.persistent_state(), member.disk()));
        let longest = logs.max_by_key(|(log, _)| log.entries.last().map(|last| last.index));
        let servers = self.members().filter_map(Member::server);
        let newest = servers.max_by_key(|server| server.node().applied_index());
        let (log, store) = (
            longest.map(|(log, disk)| (log.clone(), disk.durable().clone())),
            newest.map(|server| server.store().clone()),
        );
        if let Some((log, disk)) = log {
            for member in self.members.iter_mut() {
                member.share_memory_with((&log, &disk), store.as_ref());
            }
        }
    }

    /// Returns whether all running members have applied the same entries, so that [`World::share_memory`]
    /// finds most.
    pub fn is_converged(&self) -> bool {
        let servers = self.members().filter_map(Member::server);
        let mut applied = servers.map(|server| server.node().applied_index());
        let first = applied.next();
        applied.all(|index| Some(index) == first)
    }

    /// Takes the facts since the last call.
    pub fn take_trace(&mut self) -> Vec<TraceEvent> {
        std::mem::take(&mut self.environment.trace)
    }

    /// Like [`World::take_trace`], for a caller that does this after every step: the facts replace
    /// the contents of the list, whose memory is used again.
    pub fn swap_trace(&mut self, events: &mut Vec<TraceEvent>) {
        events.clear();
        std::mem::swap(&mut self.environment.trace, events);
    }

    /// Runs the next event. Returns `false` if there is none: nothing will ever happen again
    /// without an action.
    pub fn step(&mut self) -> bool {
        let timer = self.members.earliest_timer();
        let next = self.environment.queue.peek().map(|(key, _)| key);
        if let Some((id, key)) = timer
            && next.is_none_or(|next| key < next)
        {
            self.environment.now = key.time();
            self.environment.steps += 1;
            self.members.clear_timer(id);
            self.with_member(id, |member, out| member.advance_timers(out));
        } else if let Some((time, event)) = self.environment.queue.pop() {
            self.environment.now = time;
            self.environment.steps += 1;
            self.handle_event(event);
        } else {
            return false;
        }
        self.drop_stale_events();
        true
    }

    fn handle_event(&mut self, event: ScheduledEvent) {
        let Some(event) = self.defer_if_paused(event) else {
            return;
        };
        match event {
            ScheduledEvent::MessageArrival(flight) => self.handle_arrival(flight),
            ScheduledEvent::MemberTimer(id, incarnation, member_timer) => {
                if self.members[id].starts() == incarnation {
                    if matches!(member_timer, MemberTimer::AdvanceElectionTicks(_)) {
                        self.update_active_peers(id);
                    }
                    self.with_member(id, |member, out| member.handle_timer(member_timer, out));
                }
            }
            ScheduledEvent::ClientTimeout(operation) => {
                // The time limit travels with the call, so the member knows, too, when it is
                // reached.
                let target = self
                    .pending_operations
                    .get(&operation)
                    .map(|target| target.member);
                if let Some(member) = target.and_then(|id| self.members.get_mut(id))
                    && self.options.behaviour().expired_calls_are_forgotten()
                {
                    member.cancel_call(operation);
                }
                let outcome = Outcome::Failed(ClientError::DeadlineExceeded);
                self.finish_operation(operation, outcome);
            }
            ScheduledEvent::RetryRequest(operation) => self.retry_operation(operation),
            ScheduledEvent::WorkloadRequest(client, number) => {
                self.issue_workload_request(client, number)
            }
            ScheduledEvent::WorkloadRetry(client, number, turn) => {
                self.retry_workload_request(client, number, turn)
            }
            ScheduledEvent::ProcessTimer(process, timer) => {
                self.with_process(process, |process, out| process.handle_timer(out, timer));
            }
            ScheduledEvent::TimedAction(fault) => self.handle_timed_action(fault),
        }
    }

    /// Drops events from the front of the queue that mean nothing any more: the time limits and the
    /// retries of operations that have ended. (To look for each when its operation ends would cost
    /// more.)
    #[inline]
    fn drop_stale_events(&mut self) {
        while let Some((
            _,
            ScheduledEvent::ClientTimeout(operation) | ScheduledEvent::RetryRequest(operation),
        )) = self.environment.queue.peek()
            && !self.is_operation_pending(*operation)
        {
            self.environment.queue.pop();
        }
    }

    /// Returns whether an operation has not ended. (Not inlined into the loop above: every step
    /// goes through that, and seldom asks.)
    #[inline(never)]
    fn is_operation_pending(&self, operation: OperationId) -> bool {
        self.pending_operations.get(&operation).is_some()
    }

    /// Runs all events that are due until `time`, and stays there.
    pub fn advance_to(&mut self, time: SimTime) {
        while self.next_time().is_some_and(|next| next <= time) {
            self.step();
        }
        self.environment.now = self.environment.now.max(time);
    }

    /// Lets time pass until `time` without running events. Returns `false`, and changes nothing, if
    /// an event is due before, or if that time is over.
    pub fn wait_until(&mut self, time: SimTime) -> bool {
        let possible =
            time >= self.environment.now && self.next_time().is_none_or(|next| time <= next);
        if possible {
            self.environment.now = time;
        }
        possible
    }

    /// Creates the links between all members.
    fn ensure_member_links(&mut self, ids: &[NodeId]) {
        for from in ids.iter().copied() {
            for to in ids.iter().copied().filter(|to| *to != from) {
                let (sender, receiver) = (Address::Member(from), Address::Member(to));
                if self.environment.network.link(sender, receiver).is_none() {
                    let rng = rng_stream(self.seed(), "member link", [from.0, to.0]);
                    let network = &mut self.environment.network;
                    network.add_link(sender, receiver, self.options.network, rng);
                }
            }
        }
    }

    /// Sends a request of a client.
    fn begin_operation(
        &mut self,
        client: ClientId,
        member: NodeId,
        call: Arc<Call>,
        deadline: SimTime,
    ) -> OperationId {
        self.environment.ensure_client_links(client, member);
        let id = self.environment.next_operation_id();
        self.emit(TraceEventKind::Called {
            operation: id,
            client,
            member,
            call: call.clone(),
            question: None,
        });
        self.environment
            .queue
            .schedule(deadline, ScheduledEvent::ClientTimeout(id));
        let packet = Packet::Request {
            operation: id,
            call: call.clone(),
            caller: Caller::default(),
        };
        let operation = Box::new(Operation {
            id,
            client,
            member,
            call,
            called: self.environment.now,
            returned: None,
        });
        self.pending_operations.insert(id, operation);
        self.send(client, member, packet);
        id
    }

    /// Ends an operation for its client, unless it has ended before.
    fn finish_operation(&mut self, operation: OperationId, outcome: Outcome) {
        let Some(ended) = self.pending_operations.remove(&operation) else {
            return;
        };
        self.retries.remove(&operation);
        self.record_workload_outcome(&ended, &outcome);
        self.emit(TraceEventKind::Returned {
            operation,
            client: ended.client,
            outcome: outcome.clone(),
        });
        self.maybe_retry_workload_request(&ended, &outcome);
    }

    /// Starts the process of a member.
    fn start_member(&mut self, id: NodeId) {
        let (options, seed) = (self.options.clone(), self.seed());
        self.with_member(id, |member, out| {
            member.start(&options, seed, out);
        });
    }

    /// Lets a member act, and carries out what follows from it.
    fn with_member(&mut self, id: NodeId, act: impl FnOnce(&mut Member, &mut Effects)) {
        if let Some(member) = self.members.get_mut(id) {
            let mut out = Effects::new(&mut self.environment, id, member.starts());
            act(member, &mut out);
            self.finish_member_step(id);
        }
    }

    /// Carries out the effects that had to wait, and sets the member's timer to when its node needs
    /// it.
    fn finish_member_step(&mut self, id: NodeId) {
        if let Some(deferred) = self.environment.take_deferred_effects() {
            self.execute_effects(id, deferred);
        }
        let queue = &mut self.environment.queue;
        self.members
            .set_timer(id, self.environment.now, |at| queue.reserve(at));
    }

    /// Carries out the effects that had to wait until a member had acted.
    fn execute_effects(&mut self, id: NodeId, effects: Vec<Effect>) {
        for effect in effects {
            match effect {
                Effect::Emit(kind) => {
                    let has_ended = matches!(kind, TraceEventKind::Crashed { .. });
                    self.emit(kind);
                    if has_ended {
                        self.close_connections(id);
                    }
                }
                Effect::Send(to, packet) => self.send(id, to, packet),
                Effect::Schedule(time, event) => {
                    self.environment.queue.schedule(time, event);
                }
                Effect::ExitRemoved => {
                    self.with_member(id, |member, out| member.exit_after_removal(out))
                }
                Effect::Shutdown => {
                    if self.members[id].server().is_some() {
                        self.with_member(id, |member, out| member.crash(false, out));
                    }
                }
                Effect::ExitWithError(reason) => {
                    self.with_member(id, |member, out| member.exit_with_panic(reason, out));
                }
            }
        }
    }

    fn emit(&mut self, kind: TraceEventKind) {
        self.environment.emit(kind);
    }

    fn send(
        &mut self,
        from: impl Into<Address>,
        to: impl Into<Address>,
        packet: impl Into<SharedPacket>,
    ) {
        self.environment.send(from.into(), to.into(), packet.into());
    }
}
