//! Connections to members: what a machine tells clients if its process is gone, or was never there.

use super::World;
use crate::address::Address;
use crate::client::{ClientError, ClientId, OperationId};
use crate::client_runtime::ClientProgram;
use crate::program::ProcessId;
use crate::trace::{Packet, SharedPacket};
use quorum_raft::NodeId;
use quorum_sim::{Flight, SimTime};

impl World {
    /// Returns whether no new connection to a machine is possible, since its certificates have
    /// expired.
    pub fn has_expired_certificates(&self, machine: NodeId) -> bool {
        self.certs_expired_at.get(&machine).is_some()
    }

    /// Returns whether a message needs a new connection that is impossible, since a certificate has
    /// expired. Connections that existed before go on.
    pub(super) fn is_blocked_by_expired_cert(
        &self,
        flight: &Flight<Address, SharedPacket>,
        to: NodeId,
    ) -> bool {
        let from = match (flight.from, &*flight.payload) {
            (Address::Member(from), _) => from,
            // Each single request of a client opens a connection of its own.
            (_, Packet::Request { operation, .. })
                if self.pending_operations.get(operation).is_some() =>
            {
                to
            }
            _ => return false,
        };
        if from == to {
            return self.has_expired_certificates(self.members[to].machine());
        }
        !self.has_tls_trust(from, to)
    }

    /// Returns whether two members can connect to each other, or are still connected from before a certificate expired.
    pub fn has_tls_trust(&self, a: NodeId, b: NodeId) -> bool {
        let ends = [a, b].map(|id| self.members.get(id));
        let ends = ends.iter().flatten();
        let since = ends.clone().filter_map(|member| member.running_since());
        let since = since.fold(self.last_healed_at, SimTime::max);
        let mut expired = ends.filter_map(|member| self.certs_expired_at.get(&member.machine()));
        !expired.any(|at| since >= *at)
    }

    /// Called when a process has ended: its machine closes the connections that it had.
    pub(super) fn close_connections(&mut self, member: NodeId) {
        let next = self.environment.network.next_id();
        self.first_message_after_exit.insert(member, next);
        let connected =
            |(_, process): &(&ProcessId, &ClientProgram)| process.is_connected_to(member);
        let connected: Vec<(ProcessId, ClientId)> = self
            .processes
            .iter()
            .filter(connected)
            .map(|(id, process)| (*id, process.client))
            .collect();
        for (process, client) in connected {
            self.send(member, client, Packet::Closed { run: process });
        }
        self.fail_pending_requests(member);
    }

    /// Called when a packet of a client reaches a machine on which no process listens: the machine
    /// says so.
    pub(super) fn refuse_connection(&mut self, member: NodeId, client: ClientId, packet: &Packet) {
        if let Packet::Request { operation, .. } = packet
            && self.reject_request(member, client, *operation)
        {
            return;
        }
        let process = match packet {
            Packet::Dial { run: process } => Some(*process),
            Packet::Request { operation, .. } | Packet::Upstream { operation, .. } => {
                self.process_for_operation(*operation)
            }
            _ => None,
        };
        if let Some(process) = process {
            self.send(member, client, Packet::Closed { run: process });
        }
    }

    /// Refuses a request to a machine on which no process listens. Returns whether the client is
    /// told.
    fn reject_request(&mut self, member: NodeId, client: ClientId, operation: OperationId) -> bool {
        if self.pending_operations.get(&operation).is_none()
            || !self.sees_connection_errors(client, operation)
        {
            return false;
        }
        let error = match self.options.client_retries && !self.was_copy_delivered(operation) {
            true => ClientError::ConnectionRefused,
            false => ClientError::ConnectionLost,
        };
        if error.is_definite_failure() && self.is_workload_operation(client, operation) {
            // The request is never sent again, so a copy that was refused must not arrive later.
            self.suppress_duplicates(operation);
        }
        self.send(member, client, Packet::response(operation, Err(error)));
        true
    }

    /// Returns whether a client is told that a process is gone.
    fn sees_connection_errors(&self, client: ClientId, operation: OperationId) -> bool {
        self.options.client_retries || self.is_workload_operation(client, operation)
    }

    /// Called when a process is gone: tells the clients that wait for its answers.
    fn fail_pending_requests(&mut self, member: NodeId) {
        let pending = self
            .pending_operations
            .values()
            .filter(|o| o.member == member);
        let pending = pending.map(|o| (o.client, o.id));
        let should_notify = |(client, id): &(ClientId, OperationId)| {
            self.sees_connection_errors(*client, *id) && self.next_retry_time(*id).is_none()
        };
        let pending: Vec<_> = pending.filter(should_notify).collect();
        for (client, operation) in pending {
            let lost = Packet::response(operation, Err(ClientError::ConnectionLost));
            self.send(member, client, lost);
        }
    }
}
