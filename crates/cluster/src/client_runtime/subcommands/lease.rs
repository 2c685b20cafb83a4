//! Leases that a program keeps alive: the one of `lease keep-alive`, or one of its own ("session") for a lock or an
//! election.

use super::{Step, response_body};
use crate::call::{Call, CallResponse, CallResponseBody};
use crate::client_runtime::{ClientProgram, ProcessTimer, RpcResult, RpcTarget};
use crate::environment::ProgramContext;
use crate::program::{ClientSubcommand, ProgramEvent, ProgramExit};
use quorum_kv::{LeaseGrantRequest, LeaseId, Request, ResponseBody};
use quorum_sim::SimTime;

/// A lease counts as gone if the first answer takes longer than this, in microseconds (clientv3:
/// the dial timeout and a second).
const FIRST_KEEP_ALIVE_TIMEOUT_US: u64 = 3_000_000;

/// A lease that a program keeps alive.
#[derive(Clone, Copy, Debug)]
pub(in crate::client_runtime) struct Lease {
    id: LeaseId,
    /// When the lease will have expired if no answer comes; `None` before the first answer.
    expires_at: Option<SimTime>,
    /// Whether the program ends with its lease. It looks at that of a lock only once it holds the lock.
    exit_on_expiry: bool,
    expired: bool,
}

/// Asks for a lease of the program's own.
pub(super) fn lease_grant_call(ttl: i64) -> Call {
    let id = LeaseId::NONE;
    Call::Store(Request::LeaseGrant(LeaseGrantRequest { ttl, id }))
}

impl ClientProgram {
    /// Begins to keep a lease alive that was just granted to the program.
    pub(super) fn start_session(
        &mut self,
        ctx: &mut ProgramContext,
        response: &CallResponse,
    ) -> LeaseId {
        let (id, ttl) = match response_body(response) {
            Some(ResponseBody::LeaseGrant(lease)) => (lease.id, lease.ttl),
            _ => (LeaseId::NONE, 0),
        };
        self.start_keep_alive(ctx, id, Some(ctx.now.after(ttl as u64 * 1_000_000)));
        id
    }

    /// Begins to keep a lease alive. If the program doesn't know when it ends, it is that of the user.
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

    /// Asks for the lease to be renewed.
    pub(in crate::client_runtime) fn send_keep_alive(&mut self, ctx: &mut ProgramContext) {
        let Some(lease) = self.lease else {
            return;
        };
        let gives_up = ctx.behaviour.first_keep_alive_has_timeout();
        let first_deadline = gives_up.then(|| ctx.now.after(FIRST_KEEP_ALIVE_TIMEOUT_US));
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

    /// Renews the lease again after a third of its time. Without an answer it is gone, or must have expired.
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

    /// Called when a lock is held or an election won: from now on the lease matters.
    pub(super) fn require_lease(&mut self, ctx: &mut ProgramContext) {
        if let Some(lease) = &mut self.lease {
            lease.exit_on_expiry = true;
        }
        self.exit_if_lease_expired(ctx);
    }

    /// Ends the program if it needs a lease that is gone.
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
