//! The connections of a client program to its endpoints: dialing, redialing and connection loss.

use super::{ClientProgram, ProcessTimer};
use crate::client::{ClientError, OperationId};
use crate::environment::ProgramContext;
use crate::retry::DialFailures;
use crate::trace::Packet;
use quorum_raft::NodeId;

/// A client program's connection to one endpoint.
#[derive(Clone, Debug)]
pub(super) struct Connection {
    pub endpoint: String,
    pub member: Option<NodeId>,
    pub state: ConnectionState,
    /// The number of consecutive failed attempts to connect, which determines the redial delay.
    dial_failures: DialFailures,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ConnectionState {
    /// Not connected. The endpoint is dialed when an RPC needs it.
    Idle,
    Dialing,
    Ready,
    /// No process is listening at the endpoint. The program redials after a delay.
    Down,
}

impl ClientProgram {
    pub(super) fn add_connections(&mut self, endpoints: impl IntoIterator<Item = String>) {
        let connections = endpoints.into_iter().map(|endpoint| Connection {
            endpoint,
            member: None,
            state: ConnectionState::Idle,
            dial_failures: DialFailures::default(),
        });
        self.connections.extend(connections);
    }

    /// Returns whether this client process is connected to `member` or is dialing it.
    pub(crate) fn is_connected_or_dialing(&self, member: NodeId) -> bool {
        self.connections.iter().any(|c| {
            c.member == Some(member)
                && matches!(c.state, ConnectionState::Ready | ConnectionState::Dialing)
        })
    }

    pub(super) fn connect(&mut self, ctx: &mut ProgramContext, index: usize) {
        let connection = &mut self.connections[index];
        connection.member = (ctx.resolve_endpoint)(&connection.endpoint);
        match connection.member {
            // Kubernetes clients use the API server's existing connection, so they don't dial.
            Some(_) if self.client.is_kubernetes_client() => {
                connection.state = ConnectionState::Ready;
                self.send_queued_rpcs(ctx);
            }
            Some(member) => {
                connection.state = ConnectionState::Dialing;
                ctx.send(
                    member,
                    Packet::Dial {
                        run: ctx.process_id,
                    },
                );
                // Redial in case the packet is lost.
                self.schedule_redial(ctx, index);
            }
            None => self.mark_connection_down(ctx, index),
        }
    }

    pub(super) fn redial(&mut self, ctx: &mut ProgramContext, index: usize) {
        if let Some(connection) = self.connections.get_mut(index)
            && matches!(
                connection.state,
                ConnectionState::Dialing | ConnectionState::Down
            )
        {
            connection.dial_failures.increment();
            self.connect(ctx, index);
        }
    }

    fn schedule_redial(&self, ctx: &mut ProgramContext, index: usize) {
        let wait = self.connections[index].dial_failures.redial_delay_us();
        ctx.set_timer(ctx.now.after(wait), ProcessTimer::Redial(index));
    }

    fn mark_connection_down(&mut self, ctx: &mut ProgramContext, index: usize) {
        self.connections[index].state = ConnectionState::Down;
        self.schedule_redial(ctx, index);
        self.handle_v2_dial_failure(ctx, index);
    }

    /// Marks the connections that were dialing `member` as ready, and sends any queued RPCs.
    pub(crate) fn handle_connection_accepted(&mut self, ctx: &mut ProgramContext, member: NodeId) {
        for connection in &mut self.connections {
            if connection.member == Some(member) && connection.state == ConnectionState::Dialing {
                connection.state = ConnectionState::Ready;
                connection.dial_failures = DialFailures::default();
            }
        }
        self.send_queued_rpcs(ctx);
    }

    /// Handles a connection to `member` being refused or closed because the member's process isn't serving.
    pub(crate) fn handle_connection_refused_or_closed(
        &mut self,
        ctx: &mut ProgramContext,
        member: NodeId,
    ) {
        for index in 0..self.connections.len() {
            let connection = &self.connections[index];
            match connection.state {
                _ if connection.member != Some(member) => {}
                ConnectionState::Dialing => self.mark_connection_down(ctx, index),
                ConnectionState::Ready => self.handle_connection_lost(ctx, index),
                ConnectionState::Idle | ConnectionState::Down => {}
            }
        }
        self.send_queued_rpcs(ctx);
    }

    /// Handles the loss of an established connection, failing every RPC attempt that was in flight on it.
    pub(super) fn handle_connection_lost(&mut self, ctx: &mut ProgramContext, index: usize) {
        self.connections[index].state = ConnectionState::Idle;
        let affected = self
            .pending_rpcs
            .iter()
            .filter(|rpc| rpc.connection_index == index);
        let lost: Vec<OperationId> = affected.filter_map(|rpc| rpc.in_flight_operation).collect();
        for operation in lost {
            self.handle_response(ctx, operation, Err(ClientError::ConnectionLost));
        }
    }
}
