//! The environment that members and client processes run in: simulated time, the network, the event queue and the
//! trace.
//!
//! A member accesses the environment through [`Effects`], and a client process through a [`ProgramContext`]. Neither
//! can see any other part of the simulation.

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

/// The simulation state that members and client processes share: time, the network, the event queue and the trace.
#[derive(Clone, Debug, Default)]
pub(super) struct Environment {
    pub(super) seed: u64,
    pub(super) now: SimTime,
    pub(super) steps: u64,
    /// The scheduled events, earliest first. The timeouts and retries of a completed request stay in the queue until
    /// they reach the front. `World::drop_stale_events` then removes them, so the first event is never one of them.
    pub(super) queue: EventQueue<ScheduledEvent>,
    pub(super) network: Network<Address, SharedPacket>,
    /// The options for newly created links between clients and members.
    client_network: LinkOptions,
    /// The requests that were duplicated or resent. The value is `true` once a copy has been delivered. Further copies
    /// are then dropped, as TCP would drop them.
    pub(super) duplicate_requests: SmallMap<RequestKey, bool>,
    pub(super) trace: Vec<TraceEvent>,
    /// The number of client operations started so far.
    operation_count: u64,
    command_cache: CommandCache,
    /// The side effects that a member has deferred until it finishes handling the current event; see [`Effects`]. Empty
    /// between events.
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

    /// Appends the event that `make` returns to the trace.
    ///
    /// The closure lets the event be built in place. Moving a freshly built event stalls the CPU (a store-forwarding
    /// stall), which adds up because every message produces several events.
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

    /// Records in the trace that the network duplicated the message `original`, and schedules the arrival of `copy`.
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

    /// Allocates the id for a new client operation.
    pub(super) fn next_operation_id(&mut self) -> OperationId {
        self.operation_count += 1;
        OperationId(self.operation_count)
    }

    /// Creates the two links between a client and a member, unless they already exist.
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

    /// Removes an in-flight message's [`ScheduledEvent::MessageArrival`] from the event queue.
    pub(super) fn cancel_arrival(&mut self, flight: FlightId) {
        self.queue.cancel(
            &|event| matches!(event, ScheduledEvent::MessageArrival(other) if *other == flight),
        );
    }

    /// Takes the side effects that were deferred while a member handled an event. Returns `None` if there are none.
    pub(super) fn take_deferred_effects(&mut self) -> Option<Vec<Effect>> {
        (!self.deferred_effects.is_empty()).then(|| std::mem::take(&mut self.deferred_effects))
    }
}

/// A member's handle for side effects: sending messages, setting timers and emitting trace events.
///
/// Side effects are executed immediately and in order. The exception is a process exit, which only the
/// [`World`](crate::World) can execute, since it also closes the clients' connections. The exit and all later side
/// effects are deferred until the member has finished handling the current event.
#[derive(Debug)]
pub(super) struct Effects<'a> {
    pub(super) now: SimTime,
    environment: &'a mut Environment,
    member_id: NodeId,
    /// The number of times that the member has been started. Timers are tagged with it, so that a restarted process
    /// ignores old timers.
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

    /// Sets the number of times that the member has been started. New timers are tagged with this number, which
    /// distinguishes them from the timers of the member's earlier processes.
    pub(super) fn set_incarnation(&mut self, incarnation: u64) {
        self.incarnation = incarnation;
    }

    /// Defers `effect` until the member has finished handling the current event. All later side effects are deferred
    /// too, to keep them in order. Use this for a process exit and for the trace event that reports it.
    pub(super) fn defer(&mut self, effect: Effect) {
        self.environment.deferred_effects.push(effect);
    }

    /// Appends an event to the trace. To report a process exit, use [`Effects::defer`] instead, because the exit itself
    /// is deferred.
    #[inline]
    pub(super) fn emit(&mut self, make: impl FnOnce() -> TraceEventKind) {
        if self.environment.deferred_effects.is_empty() {
            self.environment.emit_with(make);
        } else {
            self.environment.deferred_effects.push(Effect::Emit(make()));
        }
    }

    /// Sets a timer that fires at `time`, unless the member crashes first.
    pub(super) fn set_timer(&mut self, time: SimTime, timer: MemberTimer) {
        let event = ScheduledEvent::MemberTimer {
            member: self.member_id,
            incarnation: self.incarnation,
            timer,
        };
        if self.environment.deferred_effects.is_empty() {
            self.environment.queue.schedule(time, event);
        } else {
            self.environment
                .deferred_effects
                .push(Effect::Schedule(time, event));
        }
    }

    /// Drains the events of a member's Raft node into the trace. This is faster than calling [`Effects::emit`] for each
    /// event, which would move every event twice.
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
        if self.environment.deferred_effects.is_empty() {
            let from = Address::Member(self.member_id);
            self.environment.send(from, to.into(), packet.into());
        } else {
            self.environment
                .deferred_effects
                .push(Effect::Send(to.into(), packet.into()));
        }
    }

    /// Decodes the command in a log entry, using a cache shared by all members. Returns `None` if `data` is not a valid
    /// command.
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
        out.defer(Effect::ExitAfterRemoval);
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
        let expected = [Some(crashed), Some(torn), None, None];
        assert_eq!(deferred, expected);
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
        let fired = timers.map(|(time, event)| match event {
            ScheduledEvent::MemberTimer {
                member: NodeId(1),
                incarnation,
                timer: MemberTimer::DiskSynced,
            } => (time.0, incarnation),
            other => panic!("{other:?}"),
        });
        assert_eq!(fired.collect::<Vec<_>>(), [(2, 2), (3, 3)]);
    }

    #[test]
    fn cancel_arrival_keeps_simultaneous_messages() {
        let mut environment = Environment::default();
        for flight in 1..=3 {
            environment.schedule_arrival(FlightId(flight), SimTime(5));
        }
        environment.cancel_arrival(FlightId(2));
        environment.cancel_arrival(FlightId(4));
        let events = std::iter::from_fn(|| environment.queue.pop());
        let arrivals = events.map(|(_, event)| match event {
            ScheduledEvent::MessageArrival(flight) => flight.0,
            other => panic!("{other:?}"),
        });
        assert_eq!(arrivals.collect::<Vec<_>>(), [1, 3]);
    }
}
