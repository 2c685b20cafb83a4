//! Messages on their way: how they are sent and arrive, and actions on a single one.

use super::super::address::Address;
use super::super::client::{Operation, OperationId, Outcome};
use super::super::environment::RequestKey;
use super::super::fault::MessageFault;
use super::super::member::Member;
use super::super::trace::{Fact, LossReason, Packet, SharedPacket, WaitReason};
use super::World;
use quorum_kv::Caller;
use quorum_raft::NodeId;
use quorum_sim::{Flight, FlightId, LinkVerdict};

impl World {
    /// Handles a message that has come to the end of its way.
    pub(super) fn land(&mut self, id: FlightId) {
        let verdict = self
            .environment
            .network
            .handle_arrival(self.environment.now, id);
        if verdict == Some(LinkVerdict::Held) {
            return self.note_held(id, WaitReason::LinkHeld);
        }
        let (Some(verdict), Some(flight)) = (verdict, self.environment.network.take(id)) else {
            return;
        };
        let loss = match (verdict, flight.to) {
            (LinkVerdict::Cut, _) => LossReason::Cut,
            (LinkVerdict::Lost, _) => LossReason::Chance,
            (_, Address::Member(member))
                if self.members[member].server().is_none()
                    || self.is_for_an_ended_process(id, flight.from, member) =>
            {
                LossReason::ReceiverCrashed
            }
            (_, Address::Member(member)) if self.is_stranger(flight.from, member) => {
                LossReason::OtherCluster
            }
            (_, Address::Member(member))
                if !self.expired.is_empty() && self.distrusts(&flight, member) =>
            {
                LossReason::Expired
            }
            (_, Address::Client(client)) if self.is_stopped(client) => {
                self.note_waiting(id, &flight, WaitReason::Paused);
                return self.put_off_message(client, id, flight);
            }
            _ => return self.deliver(id, flight),
        };
        let (from, to) = (flight.from, flight.to);
        let refused = (loss == LossReason::ReceiverCrashed).then(|| flight.payload.clone());
        self.note(Fact::lost(id, flight, loss));
        if let (Some(packet), Address::Client(client), Address::Member(member)) =
            (refused, from, to)
        {
            self.refuse_connection(member, client, &packet);
        }
    }

    /// Returns whether a member was sent a message over a connection to a process that has ended since. The new process
    /// may have other data, as after a restore.
    fn is_for_an_ended_process(&self, id: FlightId, from: Address, to: NodeId) -> bool {
        let is_older = |first: &FlightId| id < *first;
        matches!(from, Address::Member(_))
            && self.options.behaviour().connections_end_with_process()
            && self.ended.get(&to).is_some_and(is_older)
    }

    /// Returns whether a message comes from a member of another cluster. Members ignore those.
    fn is_stranger(&self, from: Address, to: NodeId) -> bool {
        match from {
            Address::Member(from) => {
                self.members[from].owner().cluster != self.members[to].owner().cluster
            }
            Address::Client(_) => false,
        }
    }

    fn note_held(&mut self, id: FlightId, reason: WaitReason) {
        if let Some(flight) = self.environment.network.flight(id).cloned() {
            self.note_waiting(id, &flight, reason);
        }
    }

    fn note_waiting(
        &mut self,
        id: FlightId,
        flight: &Flight<Address, SharedPacket>,
        reason: WaitReason,
    ) {
        self.note(Fact::Waiting {
            flight: id,
            from: flight.from,
            to: flight.to,
            packet: flight.payload.clone(),
            reason,
        });
    }

    /// Delivers a message to a receiver that is running.
    pub(super) fn deliver(&mut self, id: FlightId, flight: Flight<Address, SharedPacket>) {
        if self.is_repeated(&flight.payload) {
            return self.note(Fact::lost(id, flight, LossReason::Repeated));
        }
        let (from, to) = (flight.from, flight.to);
        if let Address::Member(member) = to
            && let Some(reason) = self.members[member].keeps_waiting()
        {
            self.note_waiting(id, &flight, reason);
            return self.with_member(member, |member, out| {
                member.keep(id, flight, out);
            });
        }
        self.environment.note_new(|| Fact::delivered(id, &flight));
        match (to, &*flight.payload) {
            (Address::Member(member), packet) => {
                if let Packet::Request { call, .. } = packet
                    && call.changes_members()
                {
                    self.tell_peers(member);
                }
                self.with_member(member, |member, out| {
                    member.receive(from, packet, out);
                });
            }
            (Address::Client(_), Packet::Response { operation, result })
                if self.waiting.get(operation).is_some() =>
            {
                let outcome = match result {
                    Ok(response) => Outcome::Answered(response.clone()),
                    Err(error) if self.will_try_again(*operation, *error) => return,
                    Err(error) => Outcome::Failed(*error),
                };
                self.finish(*operation, outcome);
            }
            (Address::Client(_), packet) => {
                if let Address::Member(member) = from {
                    self.packet_for_program(member, packet);
                }
            }
        }
    }

    /// Tells a member who is connected to it, before it judges the health of the cluster.
    pub(super) fn tell_peers(&mut self, id: NodeId) {
        let connected =
            |other: &&Member| self.connected(id, other.id()) && self.connected(other.id(), id);
        let since = |other: &Member| {
            let running = other.running_since()?;
            // A connection is no older than either of its ends.
            let own = self.members.get(id).and_then(Member::running_since);
            let own = own
                .filter(|_| {
                    self.options
                        .behaviour()
                        .peer_restart_resets_connection_age()
                })
                .unwrap_or(running);
            Some((other.id(), running.max(own).max(self.mended_at)))
        };
        let peers = self.members.iter().filter(connected).filter_map(since);
        let peers = peers.collect();
        if let Some(member) = self.members.get_mut(id) {
            member.set_peers(peers);
        }
    }

    /// Sends a request again. Only one copy of a write may ever be delivered; a read that failed
    /// may be delivered again.
    pub(super) fn send_again(&mut self, operation: &Operation) {
        let packet = Packet::Request {
            operation: operation.id,
            call: operation.call.clone(),
            caller: Caller::default(),
        };
        let key = RequestKey::request(operation.id);
        if !operation.call.is_write() || self.environment.copies.get(&key).is_none() {
            self.environment.copies.insert(key, false);
        }
        self.send(operation.client, operation.member, packet);
    }

    /// Returns whether a copy of this request has reached a process.
    pub(super) fn copy_came(&self, operation: OperationId) -> bool {
        self.environment.copies.get(&RequestKey::request(operation)) == Some(&true)
    }

    /// Makes sure that no copy of this request that is still on its way gets delivered.
    pub(super) fn refuse_copies(&mut self, operation: OperationId) {
        let key = RequestKey::request(operation);
        if let Some(came) = self.environment.copies.get_mut(&key) {
            *came = true;
        }
    }

    /// Returns whether a copy of this request was delivered before, and notes that one is now. TCP
    /// delivers a request once.
    fn is_repeated(&mut self, packet: &Packet) -> bool {
        if self.environment.copies.is_empty() {
            return false;
        }
        let came = RequestKey::of(packet).and_then(|key| self.environment.copies.get_mut(&key));
        came.is_some_and(|came| std::mem::replace(came, true))
    }

    /// Delivers the messages that waited at the end of links that are not held any more.
    pub(super) fn release_held(&mut self) {
        for id in self.environment.network.release_all(self.environment.now) {
            self.environment.will_land(id, self.environment.now);
        }
    }

    /// Takes a message off the network.
    fn take(&mut self, id: FlightId) -> Option<Flight<Address, SharedPacket>> {
        let flight = self.environment.network.take(id)?;
        self.environment.will_not_land(id);
        Some(flight)
    }

    /// Drops everything that a member has sent: it was in another cluster then, and its connections
    /// ended with that process.
    pub(super) fn lose_all_from(&mut self, member: NodeId) {
        let flights = self.environment.network.flights();
        let sent = flights.filter(|(_, flight)| flight.from == Address::Member(member));
        let sent: Vec<FlightId> = sent.map(|(id, _)| id).collect();
        for id in sent {
            if let Some(flight) = self.take(id) {
                self.note(Fact::lost(id, flight, LossReason::OtherCluster));
            }
        }
    }

    /// Does something to a message that is on its way.
    pub(super) fn act_on_message(&mut self, id: FlightId, what: MessageFault) {
        match what {
            MessageFault::Drop => {
                if let Some(flight) = self.take(id) {
                    self.note(Fact::lost(id, flight, LossReason::Dropped));
                }
            }
            MessageFault::Deliver => {
                if let Some(flight) = self.take(id) {
                    self.deliver(id, flight);
                }
            }
            MessageFault::Hold => {
                self.environment.network.hold(self.environment.now, id);
                self.environment.will_not_land(id);
                self.note_held(id, WaitReason::Hand);
            }
            MessageFault::Release => self.release_message(id),
            MessageFault::Duplicate => self.duplicate_message(id),
        }
    }

    pub(super) fn release_message(&mut self, id: FlightId) {
        self.forget_hold(id);
        if let Some(arrives) = self.environment.network.release(self.environment.now, id) {
            self.environment.will_land(id, arrives);
        }
    }

    fn duplicate_message(&mut self, id: FlightId) {
        let environment = &mut self.environment;
        if let Some((copy, _)) = environment.network.duplicate(environment.now, id) {
            environment.copied(id, copy);
        }
    }
}
