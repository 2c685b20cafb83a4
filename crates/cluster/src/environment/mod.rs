//! The environment of members and programs: the time, the network between them, the queue of future events, and the trace.
//!
//! A member that acts gets an [`Effects`] for what it wants to happen, a program an [`Outside`]. They see nothing else of
//! the world.

mod event;
mod outside;
mod request_key;

pub(super) use event::{Alarm, Effect, Pending, RunTimer};
pub(super) use outside::Outside;
pub(super) use request_key::RequestKey;

use super::address::Address;
use super::client::{ClientId, OperationId};
use super::command::Command;
use super::recent::RecentCommands;
use super::trace::{Fact, SharedPacket, TraceEvent};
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
    /// Future events. The first one always means something: see `World::drop_dead`.
    pub(super) queue: EventQueue<Pending>,
    pub(super) network: Network<Address, SharedPacket>,
    /// What new links between clients and members are like.
    client_network: LinkOptions,
    /// Requests of which a copy is on its way, and whether one has arrived: TCP delivers a request once.
    pub(super) copies: SmallMap<RequestKey, bool>,
    pub(super) trace: Vec<TraceEvent>,
    /// How many operations have begun.
    operations: u64,
    commands: RecentCommands,
    /// Effects that wait until a member has acted, see [`Effects`]. Empty between steps.
    rest: Vec<Effect>,
}

impl Environment {
    pub(super) fn new(seed: u64, client_network: LinkOptions) -> Environment {
        Environment {
            seed,
            client_network,
            ..Environment::default()
        }
    }

    pub(super) fn note(&mut self, fact: Fact) {
        self.note_new(|| fact);
    }

    /// Like `note`, for a fact that is built in place. Every message has several facts, and one that is built elsewhere
    /// has to be moved: a processor waits for that until it can read as a whole what it has just written in pieces.
    #[inline]
    pub(super) fn note_new(&mut self, make: impl FnOnce() -> Fact) {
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
        self.note_new(|| Fact::Sent {
            flight,
            from,
            to,
            arrives,
            packet,
        });
        self.will_land(flight, arrives);
        if let Some((copy, _)) = copy {
            self.copied(flight, copy);
        }
    }

    /// Called when the network has made a copy of a message.
    pub(super) fn copied(&mut self, original: FlightId, copy: FlightId) {
        let Some(flight) = self.network.flight(copy) else {
            return;
        };
        if let Some(key) = RequestKey::of(&flight.payload) {
            self.copies.get_or_insert(key, false);
        }
        let arrives = flight.arrives;
        self.note(Fact::Duplicated {
            original,
            flight: copy,
            from: flight.from,
            to: flight.to,
            arrives,
            packet: flight.payload.clone(),
        });
        self.will_land(copy, arrives);
    }

    /// The id for an operation that begins now.
    pub(super) fn next_operation(&mut self) -> OperationId {
        self.operations += 1;
        OperationId(self.operations)
    }

    /// Creates the links between a client and a member, unless they exist.
    pub(super) fn wire_client(&mut self, client: ClientId, member: NodeId) {
        let (outer, inner) = (Address::Client(client), Address::Member(member));
        if self.network.link(outer, inner).is_some() {
            return;
        }
        let name = [u64::from(client.0), member.0];
        for (from, to, kind) in [
            (outer, inner, "request link"),
            (inner, outer, "response link"),
        ] {
            let rng = rng_stream(self.seed, kind, name);
            self.network.add_link(from, to, self.client_network, rng);
        }
    }

    pub(super) fn will_land(&mut self, flight: FlightId, arrives: SimTime) {
        self.queue.schedule(arrives, Pending::Land(flight));
    }

    /// Cancels the arrival of a message.
    pub(super) fn will_not_land(&mut self, flight: FlightId) {
        self.queue
            .cancel(&|event| matches!(event, Pending::Land(other) if *other == flight));
    }

    /// Takes the effects that had to wait until a member had acted.
    pub(super) fn take_rest(&mut self) -> Option<Vec<Effect>> {
        (!self.rest.is_empty()).then(|| std::mem::take(&mut self.rest))
    }
}

/// Takes what a member wants to happen. It happens at once and in order, except for the end of a process, which
/// concerns the whole world: that, and everything after it, waits until the member has acted.
#[derive(Debug)]
pub(super) struct Effects<'a> {
    pub(super) now: SimTime,
    environment: &'a mut Environment,
    id: NodeId,
    /// The number of the member's process.
    starts: u64,
}

impl<'a> Effects<'a> {
    pub(super) fn new(environment: &'a mut Environment, id: NodeId, starts: u64) -> Effects<'a> {
        Effects {
            now: environment.now,
            environment,
            id,
            starts,
        }
    }

    /// Called when the member has started again: its alarms belong to the new process from now on.
    pub(super) fn started(&mut self, starts: u64) {
        self.starts = starts;
    }

    /// Ends the process, or says that it has ended.
    pub(super) fn end(&mut self, effect: Effect) {
        self.environment.rest.push(effect);
    }

    /// Adds a fact to the trace, unless it is the end of a process.
    #[inline]
    pub(super) fn note(&mut self, make: impl FnOnce() -> Fact) {
        match self.environment.rest.is_empty() {
            true => self.environment.note_new(make),
            false => self.environment.rest.push(Effect::Note(make())),
        }
    }

    /// Calls the member at this time, unless it crashes before.
    pub(super) fn alarm(&mut self, time: SimTime, alarm: Alarm) {
        let called = Pending::Alarm(self.id, self.starts, alarm);
        if self.environment.rest.is_empty() {
            self.environment.queue.schedule(time, called);
        } else {
            self.environment.rest.push(Effect::Schedule(time, called));
        }
    }

    /// Like [`Effects::note`], for everything that a member's node has learned. (To add the facts one by one would move
    /// each of them twice.)
    #[inline(never)]
    pub(super) fn learned(&mut self, member: NodeId, events: &mut Vec<Event>) {
        let facts = events
            .drain(..)
            .map(|event| Fact::Learned { member, event });
        if !self.environment.rest.is_empty() {
            return self.environment.rest.extend(facts.map(Effect::Note));
        }
        let (time, step) = (self.environment.now, self.environment.steps);
        let facts = facts.map(|fact| TraceEvent { time, step, fact });
        self.environment.trace.extend(facts);
    }

    #[inline]
    pub(super) fn send(&mut self, to: impl Into<Address>, packet: impl Into<SharedPacket>) {
        match self.environment.rest.is_empty() {
            true => {
                let from = Address::Member(self.id);
                self.environment.send(from, to.into(), packet.into());
            }
            false => self
                .environment
                .rest
                .push(Effect::Send(to.into(), packet.into())),
        }
    }

    /// Decodes the command of an entry; `None` if the data are no command.
    pub(super) fn command(&mut self, index: Index, data: &Bytes) -> Option<Arc<Command>> {
        self.environment.commands.read(index, data)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::trace::Packet;

    #[test]
    fn what_comes_after_the_end_of_a_process_waits_with_it() {
        let mut environment = Environment::default();
        let member = NodeId(1);
        let mut out = Effects::new(&mut environment, member, 1);
        let (started, torn) = (Fact::Started { member }, Fact::Torn { member });
        let crashed = Fact::Crashed {
            member,
            lost_writes: 0,
        };
        out.note(|| started.clone());
        out.end(Effect::Note(crashed.clone()));
        out.note(|| torn.clone());
        out.end(Effect::Leave);
        out.send(NodeId(2), Packet::Removed);
        let noted = |environment: &Environment| -> Vec<Fact> {
            let trace = environment.trace.iter();
            trace.map(|event| event.fact.clone()).collect()
        };
        assert_eq!(noted(&environment), [started]);
        let rest = environment.take_rest().unwrap();
        let rest: Vec<Option<Fact>> = rest
            .into_iter()
            .map(|effect| match effect {
                Effect::Note(fact) => Some(fact),
                _ => None,
            })
            .collect();
        let waited = [Some(crashed), Some(torn), None, None];
        assert_eq!(rest, waited);
        assert!(environment.take_rest().is_none());
    }

    #[test]
    fn the_process_that_runs_by_then_is_called() {
        let mut environment = Environment::default();
        let mut out = Effects::new(&mut environment, NodeId(1), 1);
        for start in [2, 3] {
            out.started(start);
            out.alarm(SimTime(start), Alarm::Synced);
        }
        let alarms = std::iter::from_fn(|| environment.queue.pop());
        let called = alarms.map(|(time, event)| match event {
            Pending::Alarm(NodeId(1), process, Alarm::Synced) => (time.0, process),
            other => panic!("{other:?}"),
        });
        assert_eq!(called.collect::<Vec<_>>(), [(2, 2), (3, 3)]);
    }

    #[test]
    fn the_other_message_of_the_same_moment_lands() {
        let mut environment = Environment::default();
        for flight in 1..=3 {
            environment.will_land(FlightId(flight), SimTime(5));
        }
        environment.will_not_land(FlightId(2));
        environment.will_not_land(FlightId(4));
        let landings = std::iter::from_fn(|| environment.queue.pop());
        let landed = landings.map(|(_, event)| match event {
            Pending::Land(flight) => flight.0,
            other => panic!("{other:?}"),
        });
        assert_eq!(landed.collect::<Vec<_>>(), [1, 3]);
    }
}
