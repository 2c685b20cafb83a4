//! The world: members and clients, the network between them, and the queue of future events.
//!
//! A run is a pure function of options, seed and actions. Time passes in steps: a step is either
//! the next event of the queue ([`World::step`]) or an action from outside ([`World::act`]), and
//! each leaves its facts in the trace.

mod act;
mod check;
mod clients;
mod connections;
mod data;
mod members;
mod membership;
mod messages;
mod retry;
mod runs;
mod shop;
mod timed;
mod workloads;
mod writes;

pub use runs::RunningProgram;
pub use timed::ActiveFault;

use super::address::Address;
use super::call::Call;
use super::client::{ClientError, ClientId, Operation, OperationId, Outcome};
use super::environment::{Alarm, Effect, Effects, Environment, Pending};
use super::member::{Directory, Member};
use super::options::{WorldOptions, WorldOptionsError};
use super::program::RunId;
use super::running::ClientProgram;
use super::trace::{Fact, Packet, SharedPacket, TraceEvent};
use clients::Stopped;
use members::Members;
use quorum_kv::Caller;
use quorum_raft::{NodeId, Role};
use quorum_sim::{EventKey, FaultId, Flight, FlightId, Link, SimTime, SmallMap, rng_stream};
use retry::Retry;
use shop::Opened;
use std::sync::Arc;
use timed::Timed;
use workloads::Working;

/// A cluster, its clients and everything around them.
#[derive(Debug)]
pub struct World {
    options: WorldOptions,
    environment: Environment,
    members: Members,
    waiting: SmallMap<OperationId, Box<Operation>>,
    /// Which of the waiting operations have failed, and are sent again.
    retries: SmallMap<OperationId, Retry>,
    runs: SmallMap<RunId, ClientProgram>,
    run_count: u64,
    workloads: SmallMap<ClientId, Working>,
    workload_count: u64,
    /// The clients whose processes are stopped.
    stopped: SmallMap<ClientId, Stopped>,
    /// When a link between members was last repaired, or a certificate renewed.
    mended_at: SimTime,
    /// Faults with a limited duration, and planned actions.
    timed: SmallMap<FaultId, Timed>,
    given: u64,
    /// Data directories that belong to no member, by name.
    shelf: SmallMap<String, Directory>,
    /// The machines whose certificates have expired, and since when.
    expired: SmallMap<NodeId, SimTime>,
    /// Members whose process has ended, and the first message that was sent after the last time.
    ended: SmallMap<NodeId, FlightId>,
    /// The names with which `etcdctl` has added members, by their first peer URL.
    added_names: SmallMap<String, String>,
    shop: Option<Box<Opened>>,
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
            waiting: self.waiting.clone(),
            retries: self.retries.clone(),
            runs: self.runs.clone(),
            run_count: self.run_count,
            workloads: self.workloads.clone(),
            workload_count: self.workload_count,
            stopped: self.stopped.clone(),
            mended_at: self.mended_at,
            timed: self.timed.clone(),
            given: self.given,
            shelf: self.shelf.clone(),
            expired: self.expired.clone(),
            ended: self.ended.clone(),
            added_names: self.added_names.clone(),
            shop: self.shop.clone(),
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
            waiting: SmallMap::default(),
            retries: SmallMap::default(),
            runs: SmallMap::default(),
            run_count: 0,
            workloads: SmallMap::default(),
            workload_count: 0,
            stopped: SmallMap::default(),
            mended_at: SimTime::ZERO,
            timed: SmallMap::default(),
            given: 0,
            shelf: SmallMap::default(),
            expired: SmallMap::default(),
            ended: SmallMap::default(),
            added_names: SmallMap::default(),
            shop: None,
            options,
        };
        let ids: Vec<NodeId> = world.options.member_ids().collect();
        world.wire_members(&ids);
        for id in ids {
            world.seat(id, id);
            world.start(id);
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
        let timer = self.members.first_timer().map(|(_, key)| key);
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
                member.server().is_some() && member.owner().cluster == leader.owner().cluster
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
    pub fn flights(&self) -> impl Iterator<Item = (FlightId, &Flight<Address, SharedPacket>)> {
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
    pub fn waiting(&self) -> impl Iterator<Item = &Operation> {
        self.waiting.values().map(|operation| &**operation)
    }

    /// Makes copies of the world cheaper: members share the memory of what they have in common.
    /// Nothing that can be seen changes.
    pub fn share(&mut self) {
        let logs = self
            .members()
            .map(|member| (member.stored(), member.disk()));
        let longest = logs.max_by_key(|(log, _)| log.entries.last().map(|last| last.index));
        let servers = self.members().filter_map(Member::server);
        let newest = servers.max_by_key(|server| server.node().applied_index());
        let (log, store) = (
            longest.map(|(log, disk)| (log.clone(), disk.durable().clone())),
            newest.map(|server| server.store().clone()),
        );
        if let Some((log, disk)) = log {
            for member in self.members.iter_mut() {
                member.share_with((&log, &disk), store.as_ref());
            }
        }
    }

    /// Returns whether all running members have applied the same entries, so that [`World::share`]
    /// finds most.
    pub fn is_level(&self) -> bool {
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
    pub fn swap_trace(&mut self, facts: &mut Vec<TraceEvent>) {
        facts.clear();
        std::mem::swap(&mut self.environment.trace, facts);
    }

    /// Runs the next event. Returns `false` if there is none: nothing will ever happen again
    /// without an action.
    pub fn step(&mut self) -> bool {
        let timer = self.members.first_timer();
        let next = self.environment.queue.peek().map(|(key, _)| key);
        if let Some((id, key)) = timer
            && next.is_none_or(|next| key < next)
        {
            self.environment.now = key.time();
            self.environment.steps += 1;
            self.members.stop_timer(id);
            self.with_member(id, |member, out| member.wake(out));
        } else if let Some((time, event)) = self.environment.queue.pop() {
            self.environment.now = time;
            self.environment.steps += 1;
            self.happen(event);
        } else {
            return false;
        }
        self.drop_dead();
        true
    }

    fn happen(&mut self, event: Pending) {
        let Some(event) = self.put_off(event) else {
            return;
        };
        match event {
            Pending::Land(flight) => self.land(flight),
            Pending::Alarm(id, starts, alarm) => {
                if self.members[id].starts() == starts {
                    if matches!(alarm, Alarm::Advance(_)) {
                        self.tell_peers(id);
                    }
                    self.with_member(id, |member, out| member.alarm(alarm, out));
                }
            }
            Pending::ClientTimeout(operation) => {
                // The time limit travels with the call, so the member knows, too, when it is
                // reached.
                let asked = self.waiting.get(&operation).map(|asked| asked.member);
                if let Some(member) = asked.and_then(|id| self.members.get_mut(id))
                    && self.options.behaviour().expired_calls_are_forgotten()
                {
                    member.forget(operation);
                }
                let outcome = Outcome::Failed(ClientError::DeadlineExceeded);
                self.finish(operation, outcome);
            }
            Pending::Retry(operation) => self.retry(operation),
            Pending::Work(client, number) => self.work(client, number),
            Pending::WorkRetry(client, number, turn) => self.retry_work(client, number, turn),
            Pending::Run(run, timer) => {
                self.with_run(run, |run, out| run.timer(out, timer));
            }
            Pending::Timed(fault) => self.timed_event(fault),
        }
    }

    /// Drops events from the front of the queue that mean nothing any more: the time limits and the
    /// retries of operations that have ended. (To look for each when its operation ends would cost
    /// more.)
    #[inline]
    fn drop_dead(&mut self) {
        while let Some((_, Pending::ClientTimeout(operation) | Pending::Retry(operation))) =
            self.environment.queue.peek()
            && !self.is_waiting(*operation)
        {
            self.environment.queue.pop();
        }
    }

    /// Returns whether an operation has not ended. (Not inlined into the loop above: every step
    /// goes through that, and seldom asks.)
    #[inline(never)]
    fn is_waiting(&self, operation: OperationId) -> bool {
        self.waiting.get(&operation).is_some()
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
    fn wire_members(&mut self, ids: &[NodeId]) {
        for from in ids.iter().copied() {
            for to in ids.iter().copied().filter(|to| *to != from) {
                let (outer, inner) = (Address::Member(from), Address::Member(to));
                if self.environment.network.link(outer, inner).is_none() {
                    let rng = rng_stream(self.seed(), "member link", [from.0, to.0]);
                    let network = &mut self.environment.network;
                    network.add_link(outer, inner, self.options.network, rng);
                }
            }
        }
    }

    /// Sends a request of a client.
    fn call(
        &mut self,
        client: ClientId,
        member: NodeId,
        call: Arc<Call>,
        deadline: SimTime,
    ) -> OperationId {
        self.environment.wire_client(client, member);
        let id = self.environment.next_operation();
        self.note(Fact::Called {
            operation: id,
            client,
            member,
            call: call.clone(),
            question: None,
        });
        self.environment
            .queue
            .schedule(deadline, Pending::ClientTimeout(id));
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
        self.waiting.insert(id, operation);
        self.send(client, member, packet);
        id
    }

    /// Ends an operation for its client, unless it has ended before.
    fn finish(&mut self, operation: OperationId, outcome: Outcome) {
        let Some(ended) = self.waiting.remove(&operation) else {
            return;
        };
        self.retries.remove(&operation);
        self.learn(&ended, &outcome);
        self.note(Fact::Returned {
            operation,
            client: ended.client,
            outcome: outcome.clone(),
        });
        self.maybe_retry_work(&ended, &outcome);
    }

    /// Starts the process of a member.
    fn start(&mut self, id: NodeId) {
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
            self.finish_turn(id);
        }
    }

    /// Carries out the effects that had to wait, and sets the member's timer to when its node needs
    /// it.
    fn finish_turn(&mut self, id: NodeId) {
        if let Some(rest) = self.environment.take_rest() {
            self.carry_out(id, rest);
        }
        let queue = &mut self.environment.queue;
        self.members
            .set_timer(id, self.environment.now, |at| queue.reserve(at));
    }

    /// Carries out the effects that had to wait until a member had acted.
    fn carry_out(&mut self, id: NodeId, effects: Vec<Effect>) {
        for effect in effects {
            match effect {
                Effect::Note(fact) => {
                    let has_ended = matches!(fact, Fact::Crashed { .. });
                    self.note(fact);
                    if has_ended {
                        self.close_connections(id);
                    }
                }
                Effect::Send(to, packet) => self.send(id, to, packet),
                Effect::Schedule(time, event) => {
                    self.environment.queue.schedule(time, event);
                }
                Effect::Leave => self.with_member(id, |member, out| member.leave(out)),
                Effect::Stop => {
                    if self.members[id].server().is_some() {
                        self.with_member(id, |member, out| member.crash(false, out));
                    }
                }
                Effect::Fail(why) => {
                    self.with_member(id, |member, out| member.fail(why, out));
                }
            }
        }
    }

    fn note(&mut self, fact: Fact) {
        self.environment.note(fact);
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
