//! Connection failures: refused and closed connections when a member is down, and TLS failures when a certificate has
//! expired.

use super::World;
use crate::address::Address;
use crate::client::{ClientError, ClientId, OperationId};
use crate::client_runtime::ClientProgram;
use crate::program::ProcessId;
use crate::trace::{Packet, SharedPacket};
use quorum_raft::NodeId;
use quorum_sim::{Flight, SimTime};

impl World {
    /// Returns whether the TLS certificates of the simulated host `machine` have expired. Expired certificates prevent
    /// new connections to the host.
    pub fn has_expired_certificates(&self, machine: NodeId) -> bool {
        self.certs_expired_at.get(&machine).is_some()
    }

    /// Returns whether a message is lost because it needs a new TLS connection and a certificate has expired.
    /// Connections opened before the expiry keep working.
    pub(super) fn is_blocked_by_expired_cert(
        &self,
        flight: &Flight<Address, SharedPacket>,
        to: NodeId,
    ) -> bool {
        let from = match (flight.from, &*flight.payload) {
            (Address::Member(from), _) => from,
            // Each single request from a client opens a new connection.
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
        !self.tls_allows_traffic(from, to)
    }

    /// Returns whether TLS allows two members to communicate: either both have valid certificates, or their connection
    /// predates the expiry.
    pub fn tls_allows_traffic(&self, a: NodeId, b: NodeId) -> bool {
        let ends = [a, b].map(|id| self.members.get(id));
        let ends = ends.iter().flatten();
        let since = ends.clone().filter_map(|member| member.running_since());
        let since = since.fold(self.peer_connections_reopened_at, SimTime::max);
        let mut expired = ends.filter_map(|member| self.certs_expired_at.get(&member.machine()));
        !expired.any(|at| since >= *at)
    }

    /// Closes the connections of a member whose process has exited, and notifies the affected clients.
    pub(super) fn close_connections(&mut self, member: NodeId) {
        let next = self.environment.network.next_id();
        self.first_message_after_exit.insert(member, next);
        let connected =
            |(_, process): &(&ProcessId, &ClientProgram)| process.is_connected_or_dialing(member);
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

    /// Responds with a connection error to a client packet that reached a member that is down.
    pub(super) fn refuse_connection(&mut self, member: NodeId, client: ClientId, packet: &Packet) {
        if let Packet::Request { operation, .. } = packet
            && self.respond_with_connection_error(member, client, *operation)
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

    /// Responds with a connection error to an [`Action::Request`](crate::Action::Request) or a workload's request that
    /// reached a member that is down. Returns whether an error was sent.
    fn respond_with_connection_error(
        &mut self,
        member: NodeId,
        client: ClientId,
        operation: OperationId,
    ) -> bool {
        if self.pending_operations.get(&operation).is_none()
            || !self.sees_connection_errors(client, operation)
        {
            return false;
        }
        let error = if self.options.client_retries && !self.was_copy_delivered(operation) {
            ClientError::ConnectionRefused
        } else {
            ClientError::ConnectionLost
        };
        if error.is_definite_failure() && self.is_workload_operation(client, operation) {
            // This operation has definitely failed, so a duplicate of its request must not be delivered later.
            self.suppress_duplicates(operation);
        }
        self.send(member, client, Packet::response(operation, Err(error)));
        true
    }

    /// Returns whether the client of `operation` gets a connection error when the member is down, rather than waiting
    /// for its timeout. Workload requests always do, and other requests only if the `client_retries` option is set.
    fn sees_connection_errors(&self, client: ClientId, operation: OperationId) -> bool {
        self.options.client_retries || self.is_workload_operation(client, operation)
    }

    /// Sends [`ClientError::ConnectionLost`] to the clients waiting for a response from a member whose process has
    /// exited.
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
