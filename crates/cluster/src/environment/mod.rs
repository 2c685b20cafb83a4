//! The environment of members and programs: the time, the network between them, the queue of future events, and the trace.
//!
//! A member that acts gets an [`Effects`] for what it wants to happen, a program an [`ProgramContext`]. They see nothing else of
//! the world.

mod event;
mod program_context;
mod request_key;

pub(super) use event::{Effect, MemberTimer, ProcessTimer, ScheduledEvent};
pub(super) use program_context::ProgramContext;
pub(super) use request_key::RequestKey;

use super::address::Address;
use super::client::{ClientId, OperationId};
use super::command::Command;
use super::command_cache::CommandCache;
use super::trace::{SharedPacket, TraceEvent, TraceEventKind};
use bytes::Bytes;
use quorum_raft::{Event, Index, NodeId};
use quorum_sim::{
    EventQueue, FlightId, LinkOptions, Network, SendResult, SimTime, SmallMap, rng_stream,
};
use std::sync::Arc;

/// The part of a world that its members and programs act on.
#[derive(Clone, Debug, Default)]
pub(super) struct Environment {
    pub(super) seed: u64,
    pub(super) now: SimTime,
    pub(super) steps: u64,
    /// Future events. The first one always means something: see `World::drop_stale_events`.
    pub(super) queue: EventQueue<ScheduledEvent>,
    pub(super) network: Network<Address, SharedPacket>,
    /// What new links between clients and members are like.
    client_network: LinkOptions,
    /// Requests of which a copy is on its way, and whether one has arrived: TCP delivers a request once.
    pub(super) duplicate_requests: SmallMap<RequestKey, bool>,
    pub(super) trace: Vec<TraceEvent>,
    /// How many operations have begun.
    operation_count: u64,
    command_cache: CommandCache,
    /// Effects that wait until a member has acted, see [`Effects`]. Empty between steps.
    deferred_effects: Vec<Effect>,
}

impl Environment {
    pub(super) fn new(seed: u64, client_network: LinkOptions) -> Environment {
        Environment {
            seed,
            client_network,
            ..Environment::default()
        }
    }

    pub(super) fn emit(&mut self, kind: TraceEventKind) {
        self.emit_with(|| kind);
    }

    /// Like `note`, for a fact that is built in place. Every message has several facts, and one that is built elsewhere
    /// has to be moved: a processor waits for that until it can read as a whole what it has just written in pieces.
    #[inline]
    pub(super) fn emit_with(&mut self, make: impl FnOnce() -> TraceEventKind) {
        let (time, step) = (self.now, self.steps);
        self.trace.extend(std::iter::once_with(|| TraceEvent {
            time,
            step,
            fact: make(),
        }));
    }

    pub(super) fn send(&mut self, from: Address, to: Address, packet: SharedPacket) {
        let sent = self.network.send(self.now, from, to, packet.clone());
        let Some(SendResult {
            flight,
            arrives,
            copy,
        }) = sent
        else {
            return;
        };
        self.emit_with(|| TraceEventKind::Sent {
            flight,
            from,
            to,
            arrives,
            packet,
        });
        self.schedule_arrival(flight, arrives);
        if let Some((copy, _)) = copy {
            self.schedule_duplicate(flight, copy);
        }
    }

    /// Called when the network has made a copy of a message.
    pub(super) fn schedule_duplicate(&mut self, original: FlightId, copy: FlightId) {
        let Some(flight) = self.network.flight(copy) else {
            return;
        };
        if let Some(key) = RequestKey::from_packet(&flight.payload) {
            self.duplicate_requests.get_or_insert(key, false);
        }
        let arrives = flight.arrives;
        self.emit(TraceEventKind::Duplicated {
            original,
            flight: copy,
            from: flight.from,
            to: flight.to,
            arrives,
            packet: flight.payload.clone(),
        });
        self.schedule_arrival(copy, arrives);
    }

    /// The id for an operation that begins now.
    pub(super) fn next_operation_id(&mut self) -> OperationId {
        self.operation_count += 1;
        OperationId(self.operation_count)
    }

    /// Creates the links between a client and a member, unless they exist.
    pub(super) fn ensure_client_links(&mut self, client: ClientId, member: NodeId) {
        let (client_address, member_address) = (Address::Client(client), Address::Member(member));
        if self.network.link(client_address, member_address).is_some() {
            return;
        }
        let name = [u64::from(client.0), member.0];
        for (from, to, kind) in [
            (client_address, member_address, "request link"),
            (member_address, client_address, "response link"),
        ] {
            let rng = rng_stream(self.seed, kind, name);
            self.network.add_link(from, to, self.client_network, rng);
        }
    }

    pub(super) fn schedule_arrival(&mut self, flight: FlightId, arrives: SimTime) {
        self.queue
            .schedule(arrives, ScheduledEvent::MessageArrival(flight));
    }

    /// Cancels the arrival of a message.
    pub(super) fn cancel_arrival(&mut self, flight: FlightId) {
        self.queue.cancel(
            &|event| matches!(event, ScheduledEvent::MessageArrival(other) if *other == flight),
        );
    }

    /// Takes the effects that had to wait until a member had acted.
    pub(super) fn take_deferred_effects(&mut self) -> Option<Vec<Effect>> {
        (!self.deferred_effects.is_empty()).then(|| std::mem::take(&mut self.deferred_effects))
    }
}

/// Takes what a member wants to happen. It happens at once and in order, except for the end of a process, which
/// concerns the whole world: that, and everything after it, waits until the member has acted.
#[derive(Debug)]
pub(super) struct Effects<'a> {
    pub(super) now: SimTime,
    environment: &'a mut Environment,
    member_id: NodeId,
    /// The number of the member's process.
    incarnation: u64,
}

impl<'a> Effects<'a> {
    pub(super) fn new(
        environment: &'a mut Environment,
        id: NodeId,
        incarnation: u64,
    ) -> Effects<'a> {
        Effects {
            now: environment.now,
            environment,
            member_id: id,
            incarnation,
        }
    }

    /// Called when the member has started again: its alarms belong to the new process from now on.
    pub(super) fn set_incarnation(&mut self, incarnation: u64) {
        self.incarnation = incarnation;
    }

    /// Ends the process, or says that it has ended.
    pub(super) fn defer(&mut self, effect: Effect) {
        self.environment.deferred_effects.push(effect);
    }

    /// Adds a fact to the trace, unless it is the end of a process.
    #[inline]
    pub(super) fn emit(&mut self, make: impl FnOnce() -> TraceEventKind) {
        match self.environment.deferred_effects.is_empty() {
            true => self.environment.emit_with(make),
            false => self.environment.deferred_effects.push(Effect::Emit(make())),
        }
    }

    /// Calls the member at this time, unless it crashes before.
    pub(super) fn set_timer(&mut self, time: SimTime, timer: MemberTimer) {
        let event = ScheduledEvent::MemberTimer(self.member_id, self.incarnation, timer);
        if self.environment.deferred_effects.is_empty() {
            self.environment.queue.schedule(time, event);
        } else {
            self.environment
                .deferred_effects
                .push(Effect::Schedule(time, event));
        }
    }

    /// Like [`Effects::emit`], for everything that a member's node has learned. (To add the facts one by one would move
    /// each of them twice.)
    #[inline(never)]
    pub(super) fn emit_raft_events(&mut self, member: NodeId, events: &mut Vec<Event>) {
        let kinds = events
            .drain(..)
            .map(|event| TraceEventKind::Learned { member, event });
        if !self.environment.deferred_effects.is_empty() {
            return self
                .environment
                .deferred_effects
                .extend(kinds.map(Effect::Emit));
        }
        let (time, step) = (self.environment.now, self.environment.steps);
        let kinds = kinds.map(|kind| TraceEvent {
            time,
            step,
            fact: kind,
        });
        self.environment.trace.extend(kinds);
    }

    #[inline]
    pub(super) fn send(&mut self, to: impl Into<Address>, packet: impl Into<SharedPacket>) {
        match self.environment.deferred_effects.is_empty() {
            true => {
                let from = Address::Member(self.member_id);
                self.environment.send(from, to.into(), packet.into());
            }
            false => self
                .environment
                .deferred_effects
                .push(Effect::Send(to.into(), packet.into())),
        }
    }

    /// Decodes the command of an entry; `None` if the data are no command.
    pub(super) fn decode_command(&mut self, index: Index, data: &Bytes) -> Option<Arc<Command>> {
        self.environment.command_cache.get_or_decode(index, data)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::trace::Packet;

    #[test]
    fn effects_after_process_exit_are_deferred() {
        let mut environment = Environment::default();
        let member = NodeId(1);
        let mut out = Effects::new(&mut environment, member, 1);
        let (started, torn) = (
            TraceEventKind::Started { member },
            TraceEventKind::Torn { member },
        );
        let crashed = TraceEventKind::Crashed {
            member,
            lost_writes: 0,
        };
        out.emit(|| started.clone());
        out.defer(Effect::Emit(crashed.clone()));
        out.emit(|| torn.clone());
        out.defer(Effect::ExitRemoved);
        out.send(NodeId(2), Packet::Removed);
        let emitted = |environment: &Environment| -> Vec<TraceEventKind> {
            let trace = environment.trace.iter();
            trace.map(|event| event.fact.clone()).collect()
        };
        assert_eq!(emitted(&environment), [started]);
        let deferred = environment.take_deferred_effects().unwrap();
        let deferred: Vec<Option<TraceEventKind>> = deferred
            .into_iter()
            .map(|effect| match effect {
                Effect::Emit(kind) => Some(kind),
                _ => None,
            })
            .collect();
        let waited = [Some(crashed), Some(torn), None, None];
        assert_eq!(deferred, waited);
        assert!(environment.take_deferred_effects().is_none());
    }

    #[test]
    fn timer_belongs_to_current_incarnation() {
        let mut environment = Environment::default();
        let mut out = Effects::new(&mut environment, NodeId(1), 1);
        for start in [2, 3] {
            out.set_incarnation(start);
            out.set_timer(SimTime(start), MemberTimer::DiskSynced);
        }
        let timers = std::iter::from_fn(|| environment.queue.pop());
        let called = timers.map(|(time, event)| match event {
            ScheduledEvent::MemberTimer(NodeId(1), process, MemberTimer::DiskSynced) => {
                (time.0, process)
            }
            other => panic!("{other:?}"),
        });
        assert_eq!(called.collect::<Vec<_>>(), [(2, 2), (3, 3)]);
    }

    #[test]
    fn cancel_arrival_keeps_simultaneous_messages() {
        let mut environment = Environment::default();
        for flight in 1..=3 {
            environment.schedule_arrival(FlightId(flight), SimTime(5));
        }
        environment.cancel_arrival(FlightId(2));
        environment.cancel_arrival(FlightId(4));
        let landings = std::iter::from_fn(|| environment.queue.pop());
        let landed = landings.map(|(_, event)| match event {
            ScheduledEvent::MessageArrival(flight) => flight.0,
            other => panic!("{other:?}"),
        });
        assert_eq!(landed.collect::<Vec<_>>(), [1, 3]);
    }
}
