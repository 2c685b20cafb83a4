//! The subcommands of the v2 API, modelled on etcd's old HTTP `client` package. The client tries each endpoint in turn
//! until one responds. If all fail, it reports the failure of each.

use super::Step;
use crate::call::{Call, CallResponse, CallResponseBody, NewMember, V2Wait};
use crate::client::ClientError;
use crate::client_runtime::{
    ClientProgram, ConnectionState, Rpc, RpcResult, RpcTarget, StepResult,
};
use crate::environment::ProgramContext;
use crate::identity::MemberInfo;
use crate::program::{ClientSubcommand, ProgramError, ProgramExit, V2ClientSubcommand, V2Failure};

/// The time that an endpoint has to send its response header, in microseconds (etcdctl's `--timeout`).
pub(super) const HEADER_TIMEOUT_US: u64 = 2_000_000;

/// An attempt to send a v2 API request to one endpoint, with the failures of the earlier attempts.
#[derive(Clone, Debug)]
pub(in crate::client_runtime) struct V2Attempt {
    step: V2Step,
    /// The endpoint being tried, as an index into the client's connections.
    connection_index: usize,
    /// The endpoints that have already been tried, each with its failure.
    failed_endpoints: Vec<(String, V2Failure)>,
}

/// A step of a v2 API subcommand.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::client_runtime) enum V2Step {
    /// Listing the members, which etcd's v2 client calls an endpoint *sync*. Later requests go to the members' client
    /// URLs instead of the endpoints that the user gave.
    SyncEndpoints,
    /// Listing the members before adding, removing or updating one. A removal or update is only sent if the member is
    /// listed.
    ///
    /// The field is the index of the first connection to a member's client URL. Lower indexes belong to the
    /// endpoints that the user gave.
    ListMembersBeforeChange { first_discovered_connection: usize },
    /// Waiting for the response to a v2 key request or watch. The client then outputs the response and exits, except
    /// for `watch --forever`, which waits for the next change.
    KeyOrWatchResponse,
    /// Waiting for the subcommand's last response. The client then outputs that response and exits.
    FinalResponse,
}

impl ClientProgram {
    pub(in crate::client_runtime) fn is_v2(&self) -> bool {
        matches!(self.program.job, ClientSubcommand::V2(_))
    }

    /// Starts a v2 API request that tries each endpoint in turn, beginning at `connection_index`.
    pub(super) fn start_v2_rpc(
        &mut self,
        ctx: &mut ProgramContext,
        connection_index: usize,
        step: V2Step,
        call: Call,
    ) {
        let failures = Vec::new();
        let attempt = V2Attempt {
            step,
            connection_index,
            failed_endpoints: failures,
        };
        self.send_v2_attempt(ctx, attempt, call);
    }

    /// Sends `call` to the attempt's endpoint, or exits with an error if every endpoint has been tried.
    fn send_v2_attempt(&mut self, ctx: &mut ProgramContext, attempt: V2Attempt, call: Call) {
        let connection_index = attempt.connection_index;
        if connection_index == self.connections.len() {
            let (at_sync, endpoints) = (
                attempt.step == V2Step::SyncEndpoints,
                attempt.failed_endpoints,
            );
            let error = ProgramError::Unavailable { at_sync, endpoints };
            return self.exit(ctx, ProgramExit::Failed(error));
        }
        if self.connections[connection_index].state == ConnectionState::Down {
            self.connections[connection_index].state = ConnectionState::Idle;
        }
        let is_watch = matches!(call, Call::V2Wait(_));
        let deadline = (!is_watch).then(|| ctx.now.after(HEADER_TIMEOUT_US));
        self.start_rpc_until(
            ctx,
            Step::V2(attempt),
            call,
            RpcTarget::Connection(connection_index),
            deadline,
        );
    }

    /// Makes a v2 subcommand move on to the next endpoint after failing to connect. Does nothing for v3 subcommands.
    pub(in crate::client_runtime) fn handle_v2_dial_failure(
        &mut self,
        ctx: &mut ProgramContext,
        connection: usize,
    ) {
        if !self.is_v2() {
            return;
        }
        let is_blocked = |rpc: &Rpc| {
            rpc.target == RpcTarget::Connection(connection) && rpc.in_flight_operation.is_none()
        };
        if let Some(rpc_index) = self.pending_rpcs.iter().position(is_blocked) {
            let rpc = self.pending_rpcs.remove(rpc_index);
            self.complete_rpc(ctx, rpc, Err(ClientError::ConnectionLost));
        }
    }

    pub(super) fn handle_v2_step(
        &mut self,
        ctx: &mut ProgramContext,
        mut attempt: V2Attempt,
        call: Call,
        result: RpcResult,
    ) -> StepResult {
        let failure = match &result {
            Ok(response) if response.body == CallResponseBody::Leader(None) => {
                Some(V2Failure::NoLeader)
            }
            Err(ClientError::ConnectionLost) => Some(V2Failure::Refused),
            Err(ClientError::DeadlineExceeded | ClientError::RequestTimedOut) => {
                Some(V2Failure::HeaderTimeout)
            }
            _ => None,
        };
        if let Some(failure) = failure {
            let endpoint = self.connections[attempt.connection_index].endpoint.clone();
            attempt.failed_endpoints.push((endpoint, failure));
            attempt.connection_index += 1;
            // Skip the remaining endpoints once the command's overall deadline has passed.
            if ctx.now >= self.command_deadline() && !matches!(call, Call::V2Wait(_)) {
                attempt.connection_index = self.connections.len();
            }
            self.send_v2_attempt(ctx, attempt, call);
            return Ok(());
        }
        let response = result?;
        match attempt.step {
            V2Step::SyncEndpoints => self.handle_v2_sync(ctx, response),
            V2Step::ListMembersBeforeChange {
                first_discovered_connection: first_connection,
            } => self.send_v2_member_change(ctx, first_connection, response),
            V2Step::KeyOrWatchResponse => {
                self.handle_v2_response(ctx, attempt.connection_index, response)
            }
            V2Step::FinalResponse => self.report_and_exit(ctx, response),
        }
        Ok(())
    }

    /// Handles the member list that a v2 subcommand fetches first (the endpoint *sync*). Adds connections to the listed
    /// members, and then starts the subcommand's own request.
    fn handle_v2_sync(&mut self, ctx: &mut ProgramContext, response: CallResponse) {
        let first_connection = self.connections.len();
        let urls = response_members(&response)
            .iter()
            .flat_map(|m| &m.client_urls);
        self.add_connections(urls.cloned());
        let program = self.program.clone();
        let (step, call) = match &program.job {
            ClientSubcommand::V2(V2ClientSubcommand::Call(call)) => {
                (V2Step::KeyOrWatchResponse, call.clone())
            }
            ClientSubcommand::V2(
                V2ClientSubcommand::Watch(wait) | V2ClientSubcommand::WatchForever(wait),
            ) => (V2Step::KeyOrWatchResponse, Call::V2Wait(wait.clone())),
            ClientSubcommand::V2(V2ClientSubcommand::Members) => {
                (V2Step::FinalResponse, Call::V2Leader)
            }
            ClientSubcommand::V2(V2ClientSubcommand::ClusterHealth) => {
                ctx.emit_response(response);
                return self.query_endpoint(ctx, first_connection);
            }
            _ => {
                let step = V2Step::ListMembersBeforeChange {
                    first_discovered_connection: first_connection,
                };
                return self.start_v2_rpc(ctx, first_connection, step, Call::MemberList(false));
            }
        };
        ctx.emit_response(response);
        self.start_v2_rpc(ctx, first_connection, step, call);
    }

    /// Sends a v2 request to add, remove or update a member, trying the connections from `first_connection` on.
    ///
    /// `response` is the current member list. If the member to remove or update isn't in it, the client exits instead.
    fn send_v2_member_change(
        &mut self,
        ctx: &mut ProgramContext,
        first_connection: usize,
        response: CallResponse,
    ) {
        let known = |id: u64| {
            response_members(&response)
                .iter()
                .any(|member| member.id == id)
        };
        let call = match &self.program.job {
            ClientSubcommand::V2(V2ClientSubcommand::MemberAdd(url)) => {
                Some(Call::MemberAdd(NewMember {
                    peer_urls: vec![url.clone()],
                    learner: false,
                }))
            }
            ClientSubcommand::V2(V2ClientSubcommand::MemberRemove(id)) => {
                known(*id).then_some(Call::MemberRemove(*id))
            }
            ClientSubcommand::V2(V2ClientSubcommand::MemberUpdate(urls)) => {
                known(urls.id).then(|| Call::MemberUpdate(urls.clone()))
            }
            _ => None,
        };
        ctx.emit_response(response);
        match call {
            Some(call) => self.start_v2_rpc(ctx, first_connection, V2Step::FinalResponse, call),
            None => self.exit(ctx, ProgramExit::Done),
        }
    }

    /// Outputs a v2 response and exits. For `watch --forever`, waits for the next change at the same endpoint instead
    /// of exiting.
    fn handle_v2_response(
        &mut self,
        ctx: &mut ProgramContext,
        connection_index: usize,
        response: CallResponse,
    ) {
        let index = match &response.body {
            CallResponseBody::V2(quorum_kv::V2Response::Event(event)) => {
                Some(event.node.modified_index)
            }
            _ => None,
        };
        ctx.emit_response(response);
        match (&self.program.job, index) {
            (ClientSubcommand::V2(V2ClientSubcommand::WatchForever(wait)), Some(index)) => {
                let (wait, index) = (wait.clone(), Some(index + 1));
                let call = Call::V2Wait(V2Wait { index, ..wait });
                self.start_v2_rpc(ctx, connection_index, V2Step::KeyOrWatchResponse, call);
            }
            _ => self.exit(ctx, ProgramExit::Done),
        }
    }
}

fn response_members(response: &CallResponse) -> &[MemberInfo] {
    match &response.body {
        CallResponseBody::Members { members, .. } => members,
        _ => &[],
    }
}
