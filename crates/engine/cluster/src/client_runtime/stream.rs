//! The client side of watch streams: keepalive pings, detecting lost messages, and resuming on another member after a
//! connection is lost.

use super::{ClientProgram, ProcessTimer, Rpc, Step};
use crate::call::{Call, CallResponse, CallResponseBody};
use crate::client::{ClientError, OperationId};
use crate::environment::ProgramContext;
use crate::trace::{Packet, StreamRequest};

/// The idle time after which a client pings the member on a stream, in microseconds (etcdctl's `--keepalive-time`).
const KEEPALIVE_INTERVAL_US: u64 = 2_000_000;

/// The time that a client waits for a reply to its keepalive pings before it considers the connection lost, in
/// microseconds (etcdctl's `--keepalive-timeout`). Measured from the first unanswered ping.
const KEEPALIVE_TIMEOUT_US: u64 = 6_000_000;

impl ClientProgram {
    /// Starts the keepalive ping timer for the RPC at `index`, if the RPC is a stream and has no timer yet.
    pub(super) fn start_ping_timer(&mut self, ctx: &mut ProgramContext, index: usize) {
        let rpc = &mut self.pending_rpcs[index];
        if matches!(rpc.call, Call::Watch(_) | Call::V2Wait(_))
            && !std::mem::replace(&mut rpc.ping_timer_set, true)
        {
            ctx.set_timer(
                ctx.now.after(KEEPALIVE_INTERVAL_US),
                ProcessTimer::PingStream(rpc.number),
            );
        }
    }

    pub(super) fn handle_ping_timer(&mut self, ctx: &mut ProgramContext, number: u64) {
        let Some(index) = self.rpc_index(number) else {
            return;
        };
        let rpc = &mut self.pending_rpcs[index];
        let silent_us = ctx.now.since(rpc.last_heard_at);
        if rpc.in_flight_operation.is_none() {
            rpc.ping_timer_set = false;
        } else if silent_us >= KEEPALIVE_INTERVAL_US + KEEPALIVE_TIMEOUT_US {
            // The keepalive has timed out. A timer left over from an earlier attempt can't reach this branch, because
            // each attempt resets `last_heard_at`.
            rpc.ping_timer_set = false;
            let connection_index = rpc.connection_index;
            self.send_stream_request(ctx, &self.pending_rpcs[index], StreamRequest::Cancel);
            self.handle_connection_lost(ctx, connection_index);
            self.send_queued_rpcs(ctx);
        } else {
            let mut next = rpc.last_heard_at.after(KEEPALIVE_INTERVAL_US);
            if silent_us >= KEEPALIVE_INTERVAL_US {
                self.send_stream_request(ctx, &self.pending_rpcs[index], StreamRequest::Ping);
                next = ctx.now.after(KEEPALIVE_INTERVAL_US);
            }
            ctx.set_timer(next, ProcessTimer::PingStream(number));
        }
    }

    /// Sends a cancel, ping or progress request for `rpc` to its member. Does nothing if the RPC isn't in flight.
    pub(super) fn send_stream_request(
        &self,
        ctx: &mut ProgramContext,
        rpc: &Rpc,
        request: StreamRequest,
    ) {
        if let Some(operation) = rpc.in_flight_operation
            && let Some(member) = self.connections[rpc.connection_index].member
        {
            ctx.send(
                member,
                Packet::Upstream {
                    operation,
                    note: request,
                },
            );
        }
    }

    /// Handles the stream message with the sequence number `number`. Ignores duplicates, and treats a gap in the
    /// sequence as a lost connection.
    pub(crate) fn handle_stream_message(
        &mut self,
        ctx: &mut ProgramContext,
        operation: OperationId,
        number: u64,
        response: CallResponse,
    ) {
        let is_in_flight = |rpc: &Rpc| rpc.in_flight_operation == Some(operation);
        let Some(index) = self.pending_rpcs.iter().position(is_in_flight) else {
            return;
        };
        let rpc = &mut self.pending_rpcs[index];
        rpc.last_heard_at = ctx.now;
        if number > rpc.messages_received + 1
            || (number == rpc.messages_received + 1 && is_pong(&response))
        {
            // A message was lost, which TCP never allows. Reopen the stream from the last message received.
            self.send_stream_request(ctx, &self.pending_rpcs[index], StreamRequest::Cancel);
            return self.handle_response(ctx, operation, Err(ClientError::ConnectionLost));
        }
        if number <= rpc.messages_received {
            return;
        }
        rpc.messages_received = number;
        self.dispatch_stream_message(ctx, index, response);
    }

    /// Updates the start revision of the watch at `pending_rpcs[index]`, so that a retry resumes after the last event
    /// received.
    pub(super) fn set_resume_revision(&mut self, index: usize) {
        let rpc = &mut self.pending_rpcs[index];
        if let Call::Watch(watch) = &mut rpc.call
            && rpc.watch_created
        {
            watch.request.start_revision = rpc.next_revision;
        }
    }

    /// Records how far the watch at `pending_rpcs[index]` has progressed, so that a retry can resume after `response`.
    ///
    /// Returns `false` if the caller should ignore `response`. That is the case if it isn't a watch response, or if it
    /// only confirms that a retry has created the watch again.
    pub(super) fn track_watch_progress(&mut self, index: usize, response: &CallResponse) -> bool {
        let rpc = &mut self.pending_rpcs[index];
        let CallResponseBody::Watch(watch_response) = &response.body else {
            return false;
        };
        let current = response.header.revision as i64 + 1;
        if watch_response.created {
            let was_created = std::mem::replace(&mut rpc.watch_created, true);
            if let Call::Watch(watch) = &rpc.call
                && !was_created
            {
                rpc.next_revision = match watch.request.start_revision {
                    0 => current,
                    wanted => wanted,
                };
            }
            return !was_created;
        }
        match watch_response.events.last() {
            Some(last) => rpc.next_revision = last.kv.mod_revision.0 as i64 + 1,
            None => rpc.next_revision = rpc.next_revision.max(current),
        }
        true
    }

    /// Cancels the stream RPC at `index` in `pending_rpcs`, and returns the subcommand state that the RPC carried.
    pub(super) fn cancel_stream(&mut self, ctx: &mut ProgramContext, index: usize) -> Step {
        let rpc = self.pending_rpcs.remove(index);
        self.abort_rpc(ctx, &rpc, ClientError::Canceled);
        rpc.continuation
    }
}

/// Returns whether `response` is the reply to a [`StreamRequest::Ping`].
///
/// Such a reply carries the sequence number of the last stream message sent, so the client can tell whether it missed
/// that message.
fn is_pong(response: &CallResponse) -> bool {
    matches!(response.body, CallResponseBody::Done)
}
