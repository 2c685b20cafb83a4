//! Message delivery and deduplication, and faults that target a single message.

use super::super::action::MAX_DELAY_US;
use super::super::address::Address;
use super::super::client::{Operation, OperationId, Outcome};
use super::super::environment::RequestKey;
use super::super::fault::MessageFault;
use super::super::member::Member;
use super::super::trace::{LossReason, Packet, SharedPacket, TraceEventKind, WaitReason};
use super::World;
use quorum_kv::Caller;
use quorum_raft::NodeId;
use quorum_sim::{Flight, FlightId, LinkVerdict, SimTime};

impl World {
    /// Handles a message that has finished crossing the network: delivers it, buffers it if a fault holds it back, or
    /// records its loss.
    pub(super) fn handle_arrival(&mut self, id: FlightId) {
        let verdict = self
            .environment
            .network
            .handle_arrival(self.environment.now, id);
        if verdict == Some(LinkVerdict::Held) {
            return self.emit_message_waiting_by_id(id, WaitReason::LinkHeld);
        }
        let (Some(verdict), Some(flight)) = (verdict, self.environment.network.take(id)) else {
            return;
        };
        let loss = match (verdict, flight.to) {
            (LinkVerdict::Cut, _) => LossReason::Cut,
            (LinkVerdict::Lost, _) => LossReason::Chance,
            (_, Address::Member(member))
                if self.members[member].server().is_none()
                    || self.is_for_exited_member_process(id, flight.from, member) =>
            {
                LossReason::ReceiverCrashed
            }
            (_, Address::Member(member)) if self.is_from_other_cluster(flight.from, member) => {
                LossReason::OtherCluster
            }
            (_, Address::Member(member))
                if !self.certs_expired_at.is_empty()
                    && self.is_blocked_by_expired_cert(&flight, member) =>
            {
                LossReason::Expired
            }
            (_, Address::Client(client)) if self.is_stopped(client) => {
                self.emit_message_waiting(id, &flight, WaitReason::Paused);
                return self.defer_message(client, id, flight);
            }
            _ => return self.deliver(id, flight),
        };
        let (from, to) = (flight.from, flight.to);
        let refused = (loss == LossReason::ReceiverCrashed).then(|| flight.payload.clone());
        self.emit(TraceEventKind::lost(id, flight, loss));
        if let (Some(packet), Address::Client(client), Address::Member(member)) =
            (refused, from, to)
        {
            self.refuse_connection(member, client, &packet);
        }
    }

    /// Returns whether a peer message was sent to an earlier process of member `to` that has since exited. Such a
    /// message must not reach the new process, which may have different data, for example after a restore.
    fn is_for_exited_member_process(&self, id: FlightId, from: Address, to: NodeId) -> bool {
        let is_older = |first: &FlightId| id < *first;
        matches!(from, Address::Member(_))
            && self.options.behaviour().connections_end_with_process()
            && self.first_message_after_exit.get(&to).is_some_and(is_older)
    }

    /// Returns whether the sender is a member of a different cluster than `to`. Members ignore such messages.
    fn is_from_other_cluster(&self, from: Address, to: NodeId) -> bool {
        match from {
            Address::Member(from) => {
                self.members[from].data_dir_owner().cluster
                    != self.members[to].data_dir_owner().cluster
            }
            Address::Client(_) => false,
        }
    }

    fn emit_message_waiting_by_id(&mut self, id: FlightId, reason: WaitReason) {
        if let Some(flight) = self.environment.network.flight(id).cloned() {
            self.emit_message_waiting(id, &flight, reason);
        }
    }

    fn emit_message_waiting(
        &mut self,
        id: FlightId,
        flight: &Flight<Address, SharedPacket>,
        reason: WaitReason,
    ) {
        self.emit(TraceEventKind::Waiting {
            flight: id,
            from: flight.from,
            to: flight.to,
            packet: flight.payload.clone(),
            reason,
        });
    }

    /// Delivers a message to a running receiver. Drops a duplicate request instead, and queues the message if the
    /// receiving member is paused or busy.
    pub(super) fn deliver(&mut self, id: FlightId, flight: Flight<Address, SharedPacket>) {
        if self.check_and_mark_duplicate(&flight.payload) {
            return self.emit(TraceEventKind::lost(id, flight, LossReason::Repeated));
        }
        let (from, to) = (flight.from, flight.to);
        if let Address::Member(member) = to
            && let Some(reason) = self.members[member].inbox_wait_reason()
        {
            self.emit_message_waiting(id, &flight, reason);
            return self.with_member(member, |member, out| {
                member.enqueue_message(id, flight, out);
            });
        }
        self.environment
            .emit_with(|| TraceEventKind::delivered(id, &flight));
        match (to, &*flight.payload) {
            (Address::Member(member), packet) => {
                if let Packet::Request { call, .. } = packet
                    && call.changes_members()
                {
                    self.update_active_peers(member);
                }
                self.with_member(member, |member, out| {
                    member.handle_packet(from, packet, out);
                });
            }
            (Address::Client(_), Packet::Response { operation, result })
                if self.pending_operations.get(operation).is_some() =>
            {
                let outcome = match result {
                    Ok(response) => Outcome::Answered(response.clone()),
                    Err(error) if self.maybe_schedule_retry(*operation, *error) => return,
                    Err(error) => Outcome::Failed(*error),
                };
                self.finish_operation(*operation, outcome);
            }
            (Address::Client(_), packet) => {
                if let Address::Member(member) = from {
                    self.deliver_to_process(member, packet);
                }
            }
        }
    }

    /// Tells a member which peers it is connected to, and since when. The member uses this to:
    ///
    /// - Check that a membership change is safe.
    /// - Choose the next leader when it shuts down.
    /// - Shorten its first election timeout once enough peers are connected, so that a leader is elected sooner.
    pub(super) fn update_active_peers(&mut self, id: NodeId) {
        let peers = self.active_peers(id);
        if let Some(member) = self.members.get_mut(id) {
            member.set_peers(peers);
        }
    }

    /// Returns the running members that a member is connected to, each with the time at which it connected.
    pub(super) fn active_peers(&self, id: NodeId) -> Vec<(NodeId, SimTime)> {
        let connected =
            |other: &&Member| self.connected(id, other.id()) && self.connected(other.id(), id);
        let since = |other: &Member| {
            let running = other.running_since()?;
            // A connection can't be older than the process at either end.
            let local_since = self.members.get(id).and_then(Member::running_since);
            let local_since = local_since
                .filter(|_| self.options.behaviour().own_restart_resets_connection_age())
                .unwrap_or(running);
            Some((
                other.id(),
                running
                    .max(local_since)
                    .max(self.peer_connections_reopened_at),
            ))
        };
        let peers = self.members.iter().filter(connected).filter_map(since);
        peers.collect()
    }

    /// Resends a pending request. A write is delivered at most once across all attempts, so that it can't be applied
    /// twice. For a read, each resend allows one more delivery.
    pub(super) fn resend_request(&mut self, operation: &Operation) {
        let packet = Packet::Request {
            operation: operation.id,
            call: operation.call.clone(),
            caller: Caller::default(),
        };
        let key = RequestKey::from_client(operation.id);
        if !operation.call.is_write() || self.environment.duplicate_requests.get(&key).is_none() {
            self.environment.duplicate_requests.insert(key, false);
        }
        self.send(operation.client, operation.member, packet);
    }

    /// Returns whether any copy of a duplicated or resent request has been delivered.
    pub(super) fn was_copy_delivered(&self, operation: OperationId) -> bool {
        self.environment
            .duplicate_requests
            .get(&RequestKey::from_client(operation))
            == Some(&true)
    }

    /// Prevents the delivery of any copies of a request that are still in flight.
    pub(super) fn suppress_duplicates(&mut self, operation: OperationId) {
        let key = RequestKey::from_client(operation);
        if let Some(delivered) = self.environment.duplicate_requests.get_mut(&key) {
            *delivered = true;
        }
    }

    /// Marks a request as delivered, and returns whether a copy of it had been delivered before. The caller drops such
    /// duplicates, as TCP would.
    fn check_and_mark_duplicate(&mut self, packet: &Packet) -> bool {
        if self.environment.duplicate_requests.is_empty() {
            return false;
        }
        let delivered = RequestKey::from_packet(packet)
            .and_then(|key| self.environment.duplicate_requests.get_mut(&key));
        delivered.is_some_and(|delivered| std::mem::replace(delivered, true))
    }

    /// Releases the buffered messages of every link that is no longer blocked by
    /// [`Action::HoldLinks`](crate::Action::HoldLinks). The messages are scheduled to arrive immediately.
    pub(super) fn release_held_messages(&mut self) {
        for id in self
            .environment
            .network
            .release_from_unheld_links(self.environment.now)
        {
            self.environment.schedule_arrival(id, self.environment.now);
        }
    }

    /// Removes an in-flight message from the network, and cancels its arrival.
    fn take_message(&mut self, id: FlightId) -> Option<Flight<Address, SharedPacket>> {
        let flight = self.environment.network.take(id)?;
        self.environment.cancel_arrival(id);
        Some(flight)
    }

    /// Drops all in-flight messages from a member that is restarting in a different cluster. The messages belong to its
    /// old cluster, and their connections closed when its old process exited.
    pub(super) fn drop_messages_from(&mut self, member: NodeId) {
        let flights = self.environment.network.flights();
        let sent = flights.filter(|(_, flight)| flight.from == Address::Member(member));
        let sent: Vec<FlightId> = sent.map(|(id, _)| id).collect();
        for id in sent {
            if let Some(flight) = self.take_message(id) {
                self.emit(TraceEventKind::lost(id, flight, LossReason::OtherCluster));
            }
        }
    }

    /// Applies a fault to an in-flight message.
    pub(super) fn apply_message_fault(&mut self, id: FlightId, fault: MessageFault) {
        match fault {
            MessageFault::Drop => {
                if let Some(flight) = self.take_message(id) {
                    self.emit(TraceEventKind::lost(id, flight, LossReason::Dropped));
                }
            }
            MessageFault::Deliver => {
                if let Some(flight) = self.take_message(id) {
                    self.deliver(id, flight);
                }
            }
            MessageFault::Hold => {
                self.environment.network.hold(self.environment.now, id);
                self.environment.cancel_arrival(id);
                self.emit_message_waiting_by_id(id, WaitReason::Hand);
            }
            MessageFault::Release => self.release_message(id),
            MessageFault::Duplicate => self.duplicate_message(id),
        }
    }

    pub(super) fn release_message(&mut self, id: FlightId) {
        self.cancel_hold_expiry(id);
        if let Some(arrives) = self.environment.network.release(self.environment.now, id) {
            self.environment.schedule_arrival(id, arrives);
        }
    }

    pub(super) fn postpone_message(&mut self, id: FlightId, until: SimTime) {
        let until = until.min(self.now().after(MAX_DELAY_US));
        if self.environment.network.postpone(id, until) {
            self.environment.cancel_arrival(id);
            self.environment.schedule_arrival(id, until);
        }
    }

    fn duplicate_message(&mut self, id: FlightId) {
        let environment = &mut self.environment;
        if let Some((copy, _)) = environment.network.duplicate(environment.now, id) {
            environment.schedule_duplicate(id, copy);
        }
    }
}
