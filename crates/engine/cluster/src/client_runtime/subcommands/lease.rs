//! Client-side lease renewal, for the lease given to `etcdctl lease keep-alive` and for the lease that `lock` and
//! `elect` create for themselves (their *session*).

use super::{Step, store_response_body};
use crate::call::{Call, CallResponse, CallResponseBody};
use crate::client_runtime::{ClientProgram, ProcessTimer, RpcResult, RpcTarget};
use crate::environment::ProgramContext;
use crate::program::{ClientSubcommand, ProgramEvent, ProgramExit};
use quorum_kv::{LeaseGrantRequest, LeaseId, Request, ResponseBody};
use quorum_sim::SimTime;

/// The time that a client waits for its first keep-alive response before it considers the lease expired, in
/// microseconds. In etcd's clientv3, this is the dial timeout plus one second.
const FIRST_KEEP_ALIVE_TIMEOUT_US: u64 = 3_000_000;

/// A lease that a client program keeps alive.
#[derive(Clone, Copy, Debug)]
pub(in crate::client_runtime) struct Lease {
    id: LeaseId,
    /// The time at which the lease expires unless it is renewed. `None` until the program learns the lease's TTL.
    expires_at: Option<SimTime>,
    /// Whether the client process exits when the lease expires. `etcdctl lock` and `etcdctl elect` only set this once
    /// they have acquired the lock or won.
    exit_on_expiry: bool,
    expired: bool,
}

/// Builds a request for a new lease with a TTL of `ttl` seconds and a server-assigned ID.
pub(super) fn lease_grant_call(ttl: i64) -> Call {
    let id = LeaseId::NONE;
    Call::Store(Request::LeaseGrant(LeaseGrantRequest { ttl, id }))
}

impl ClientProgram {
    /// Starts sending keep-alives for the lease granted in `response`, and returns the lease's ID. etcd's client calls
    /// such a lease a session.
    pub(super) fn start_session(
        &mut self,
        ctx: &mut ProgramContext,
        response: &CallResponse,
    ) -> LeaseId {
        let (id, ttl) = match store_response_body(response) {
            Some(ResponseBody::LeaseGrant(lease)) => (lease.id, lease.ttl),
            _ => (LeaseId::NONE, 0),
        };
        self.start_keep_alive(ctx, id, Some(ctx.now.after(ttl as u64 * 1_000_000)));
        id
    }

    /// Starts sending keep-alives for a lease that is due to expire at `expires_at`.
    ///
    /// `etcdctl lease keep-alive` passes `None`, because it doesn't know the lease's TTL yet. Passing `None` also makes
    /// the client process exit when the lease expires.
    pub(super) fn start_keep_alive(
        &mut self,
        ctx: &mut ProgramContext,
        id: LeaseId,
        expires_at: Option<SimTime>,
    ) {
        self.lease = Some(Lease {
            id,
            expires_at,
            exit_on_expiry: expires_at.is_none(),
            expired: false,
        });
        self.send_keep_alive(ctx);
    }

    /// Sends a keep-alive request for this client's etcd lease, if it has one.
    pub(in crate::client_runtime) fn send_keep_alive(&mut self, ctx: &mut ProgramContext) {
        let Some(lease) = self.lease else {
            return;
        };
        let has_timeout = ctx.behaviour.first_keep_alive_has_timeout();
        let first_deadline = has_timeout.then(|| ctx.now.after(FIRST_KEEP_ALIVE_TIMEOUT_US));
        let (call, deadline) = (
            Call::LeaseKeepAlive(lease.id),
            lease.expires_at.or(first_deadline),
        );
        self.start_rpc_until(
            ctx,
            Step::LeaseKeepAlive,
            call,
            RpcTarget::AnyEndpoint,
            deadline,
        );
    }

    /// Handles the result of a keep-alive request. On success, schedules the next request after a third of the TTL. An
    /// error or a TTL of 0 marks the lease as expired.
    pub(super) fn handle_keep_alive_result(&mut self, ctx: &mut ProgramContext, result: RpcResult) {
        let Some(lease) = &mut self.lease else {
            return;
        };
        let Ok(CallResponse {
            header,
            body: CallResponseBody::KeptAlive { ttl: ttl @ 1.., .. },
        }) = result
        else {
            lease.expired = true;
            return self.exit_if_lease_expired(ctx);
        };
        let ttl_us = ttl as u64 * 1_000_000;
        let previous_expiry = lease.expires_at.replace(ctx.now.after(ttl_us));
        if let ClientSubcommand::KeepAlive(id) = self.program.job {
            ctx.emit(ProgramEvent::KeptAlive { header, id, ttl });
            if previous_expiry.is_none() {
                ctx.emit(ProgramEvent::Ready);
            }
        }
        ctx.set_timer(ctx.now.after(ttl_us / 3), ProcessTimer::LeaseKeepAlive);
    }

    /// Makes the client process exit as soon as its lease expires, or now if it already has. Called once `etcdctl lock`
    /// has acquired its lock or `etcdctl elect` has won.
    pub(super) fn enable_exit_on_lease_expiry(&mut self, ctx: &mut ProgramContext) {
        if let Some(lease) = &mut self.lease {
            lease.exit_on_expiry = true;
        }
        self.exit_if_lease_expired(ctx);
    }

    /// Exits the client process if its lease has expired and the lease's `exit_on_expiry` flag is set.
    fn exit_if_lease_expired(&mut self, ctx: &mut ProgramContext) {
        if let Some(lease) = self.lease
            && lease.exit_on_expiry
            && lease.expired
        {
            ctx.emit(ProgramEvent::LeaseGone { id: lease.id });
            self.exit(ctx, ProgramExit::Done);
        }
    }
}
