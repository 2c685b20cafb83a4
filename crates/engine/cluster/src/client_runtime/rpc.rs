//! The RPCs of a client program: choosing a connection, retrying when that is safe, and enforcing deadlines.

use super::{ClientProgram, ConnectionState, ProcessTimer, RpcResult, Step};
use crate::call::Call;
use crate::client::{ClientError, OperationId, Outcome};
use crate::environment::ProgramContext;
use crate::program::RpcId;
use crate::retry::{AttemptCounter, LatestAttempt, is_safe_retry, round_robin_indexes};
use crate::trace::{Packet, StreamRequest, TraceEventKind};
use quorum_base::Behaviour;
use quorum_sim::SimTime;
use std::sync::Arc;

/// A pending RPC: one logical call of a client program, which may take several attempts. Each attempt is a separate
/// operation in the trace.
#[derive(Clone, Debug, Default)]
pub(super) struct Rpc {
    pub number: u64,
    /// The state that the `etcdctl` subcommand is in while it waits for this RPC. It determines which handler gets the
    /// result.
    pub continuation: Step,
    pub call: Call,
    pub target: RpcTarget,
    /// The operation ID of the attempt in flight, or `None` while the RPC is waiting to be sent.
    pub in_flight_operation: Option<OperationId>,
    /// The operation ID of the latest attempt, even if that attempt has failed.
    pub latest_attempt: Option<OperationId>,
    /// The operation ID of the attempt before the latest one, or `None` if the RPC hasn't been retried.
    pub previous_attempt: Option<OperationId>,
    /// The index of the connection that the latest attempt was sent on.
    pub connection_index: usize,
    pub attempts: AttemptCounter,
    /// Whether the RPC is waiting for a backoff delay or a new login before it is retried.
    pub in_backoff: bool,
    /// The number of stream messages received during the latest attempt.
    pub messages_received: u64,
    /// The arrival time of the last stream message. Until the latest attempt gets one, this is its send time.
    pub last_heard_at: SimTime,
    /// For a watch, the first store revision that the client hasn't received yet. A retry resumes from here.
    pub next_revision: i64,
    /// Whether a member has confirmed creating the watch, in this or an earlier attempt. Only used for watches.
    pub watch_created: bool,
    /// Whether the keepalive ping timer is set. Only used for streams.
    pub ping_timer_set: bool,
}

/// The connections on which an RPC may be sent.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) enum RpcTarget {
    #[default]
    AnyEndpoint,
    Connection(usize),
}

impl ClientProgram {
    /// Starts an RPC to any endpoint, without a deadline. `step` selects the handler for the result.
    pub(super) fn start_rpc_without_deadline(
        &mut self,
        ctx: &mut ProgramContext,
        step: Step,
        call: Call,
    ) {
        self.start_rpc_until(ctx, step, call, RpcTarget::AnyEndpoint, None);
    }

    /// Starts an RPC that times out if it is still pending at the command's deadline (`--command-timeout`). `step`
    /// selects the handler for the result.
    pub(super) fn start_rpc_with_command_deadline(
        &mut self,
        ctx: &mut ProgramContext,
        step: Step,
        call: Call,
        target: RpcTarget,
    ) {
        self.start_rpc_until(ctx, step, call, target, Some(self.command_deadline()));
    }

    pub(super) fn start_rpc_until(
        &mut self,
        ctx: &mut ProgramContext,
        step: Step,
        call: Call,
        target: RpcTarget,
        deadline: Option<SimTime>,
    ) {
        self.last_rpc_number += 1;
        let number = self.last_rpc_number;
        if let Some(deadline) = deadline {
            ctx.set_timer(deadline, ProcessTimer::RpcDeadline(number));
        }
        self.pending_rpcs.push(Rpc {
            number,
            continuation: step,
            call,
            target,
            ..Rpc::default()
        });
        self.send_queued_rpcs(ctx);
    }

    /// Returns the retry information for `operation`: the ID of the attempt that it retries, if any. Returns `None`
    /// unless `operation` is the latest attempt of a pending RPC.
    pub(crate) fn find_attempt_retry_info(&self, operation: OperationId) -> Option<LatestAttempt> {
        let rpc = self
            .pending_rpcs
            .iter()
            .find(|rpc| rpc.latest_attempt == Some(operation))?;
        let previous = rpc.previous_attempt;
        Some(LatestAttempt { previous })
    }

    pub(super) fn rpc_index(&self, number: u64) -> Option<usize> {
        self.pending_rpcs
            .iter()
            .position(|rpc| rpc.number == number)
    }

    /// Sends each RPC that is neither in flight nor backing off. If an RPC has no ready connection, dials its endpoints
    /// and leaves the RPC queued.
    pub(super) fn send_queued_rpcs(&mut self, ctx: &mut ProgramContext) {
        let numbers: Vec<u64> = self.pending_rpcs.iter().map(|rpc| rpc.number).collect();
        for number in numbers {
            if let Some(index) = self.rpc_index(number)
                && self.pending_rpcs[index].in_flight_operation.is_none()
                && !self.pending_rpcs[index].in_backoff
            {
                self.send_rpc(ctx, index);
            }
        }
    }

    fn send_rpc(&mut self, ctx: &mut ProgramContext, index: usize) {
        let rpc = &self.pending_rpcs[index];
        let candidates: Vec<usize> = match rpc.target {
            RpcTarget::Connection(connection) => vec![connection],
            RpcTarget::AnyEndpoint => {
                // Each attempt starts at the next endpoint, in round-robin order.
                let count = self.program.endpoints.len().min(self.connections.len());
                round_robin_indexes(rpc.attempts.count(), count).collect()
            }
        };
        let ready = |index: &usize| self.connections[*index].state == ConnectionState::Ready;
        let Some(connection_index) = candidates.iter().copied().find(ready) else {
            for connection in candidates {
                if self.connections[connection].state == ConnectionState::Idle {
                    self.connect(ctx, connection);
                }
            }
            return;
        };
        let Some(member) = self.connections[connection_index].member else {
            return;
        };
        let operation = ctx.environment.next_operation_id();
        let rpc = &mut self.pending_rpcs[index];
        (rpc.in_flight_operation, rpc.connection_index) = (Some(operation), connection_index);
        rpc.previous_attempt = rpc.latest_attempt.replace(operation);
        (rpc.messages_received, rpc.last_heard_at) = (0, ctx.now);
        rpc.attempts.increment();
        let call = Arc::new(rpc.call.clone());
        let rpc_id = RpcId {
            run: ctx.process_id,
            number: rpc.number,
        };
        ctx.environment.emit(TraceEventKind::Called {
            operation,
            client: self.client,
            member,
            call: call.clone(),
            question: Some(rpc_id),
        });
        let caller = self.auth_identity.clone();
        let packet = Packet::Request {
            operation,
            call,
            caller,
        };
        ctx.send(member, packet);
        self.start_ping_timer(ctx, index);
    }

    /// Handles the response to an RPC attempt, by either retrying or completing the RPC.
    pub(crate) fn handle_response(
        &mut self,
        ctx: &mut ProgramContext,
        operation: OperationId,
        result: RpcResult,
    ) {
        let is_in_flight = |rpc: &Rpc| rpc.in_flight_operation == Some(operation);
        let Some(index) = self.pending_rpcs.iter().position(is_in_flight) else {
            return;
        };
        let outcome = match &result {
            Ok(response) => Outcome::Answered(Arc::new(response.clone())),
            Err(error) => Outcome::Failed(*error),
        };
        ctx.emit_returned(operation, outcome);
        self.pending_rpcs[index].in_flight_operation = None;
        match result {
            Err(error) if self.can_retry(ctx.behaviour, index, error) => {
                self.retry(ctx, index, error)
            }
            result => {
                let rpc = self.pending_rpcs.remove(index);
                self.complete_rpc(ctx, rpc, result);
            }
        }
    }

    /// Returns whether the RPC at `index` should be retried after `error`.
    ///
    /// Like etcd's clientv3, the client retries if the server was unavailable and a retry is safe: the call is
    /// read-only, or it definitely wasn't executed.
    fn can_retry(&self, behaviour: Behaviour, index: usize, error: ClientError) -> bool {
        let rpc = &self.pending_rpcs[index];
        // The API server passes errors on to its clients, and the Kubernetes components have their own retry logic.
        if self.is_v2() || self.client.is_kubernetes_client() || !rpc.attempts.can_retry() {
            return false;
        }
        let is_reauth = matches!(rpc.continuation, Step::LogIn { is_reauth: true });
        let is_reauth = is_reauth && behaviour.clients_retry_like_etcd();
        let repeatable = is_reauth || rpc.call.is_repeatable(behaviour);
        let is_single_keep_alive = matches!(
            (&rpc.continuation, &rpc.call),
            (Step::FinalResponse, Call::LeaseKeepAlive(_))
        );
        match error {
            error if error.is_stale_token() => self.program.user.is_some(),
            ClientError::ConnectionLost | ClientError::ConnectionRefused => {
                is_safe_retry(error, repeatable)
            }
            // `lease keep-alive --once` accepts the first response from a member, even an error.
            _ if is_single_keep_alive && behaviour.first_keep_alive_has_timeout() => false,
            // The member timed out while waiting for a leader, so nothing was proposed.
            ClientError::DeadlineExceeded => true,
            ClientError::NoLeader if matches!(rpc.continuation, Step::Watch(_)) => false,
            // Another endpoint may be a voting member.
            ClientError::NotSupportedForLearner if behaviour.clients_retry_like_etcd() => {
                rpc.target == RpcTarget::AnyEndpoint && self.program.endpoints.len() > 1
            }
            error => is_safe_retry(error, repeatable),
        }
    }

    fn retry(&mut self, ctx: &mut ProgramContext, index: usize, error: ClientError) {
        self.set_resume_revision(index);
        // etcd's client requests a new auth token whenever it opens a stream.
        let opens_stream = matches!(self.pending_rpcs[index].call, Call::Watch(_))
            && ctx.behaviour.clients_retry_like_etcd();
        if error.is_stale_token() || opens_stream && self.program.user.is_some() {
            self.pending_rpcs[index].in_backoff = true;
            return self.log_in(ctx, true);
        }
        let rpc = &mut self.pending_rpcs[index];
        match rpc.attempts.backoff_us(self.program.endpoints.len()) {
            Some(backoff_us) => {
                rpc.in_backoff = true;
                ctx.set_timer(
                    ctx.now.after(backoff_us),
                    ProcessTimer::RetryRpc(rpc.number),
                );
            }
            None => self.send_queued_rpcs(ctx),
        }
    }

    /// Fails the RPC with the given sequence number because its deadline has passed.
    pub(super) fn handle_rpc_timeout(&mut self, ctx: &mut ProgramContext, number: u64) {
        let Some(index) = self.rpc_index(number) else {
            return;
        };
        let rpc = self.pending_rpcs.remove(index);
        self.abort_rpc(ctx, &rpc, ClientError::DeadlineExceeded);
        self.complete_rpc(ctx, rpc, Err(ClientError::DeadlineExceeded));
    }

    /// Cancels the RPC's in-flight attempt, if any, and records it as failed with `error`. The member drops the
    /// request, unless it has already proposed the request to Raft.
    pub(super) fn abort_rpc(&self, ctx: &mut ProgramContext, rpc: &Rpc, error: ClientError) {
        if let Some(operation) = rpc.in_flight_operation {
            self.send_stream_request(ctx, rpc, StreamRequest::Cancel);
            ctx.emit_returned(operation, Outcome::Failed(error));
        }
    }
}
