//! Lease expiry and renewal (etcd's `lease` package).
//!
//! Only the leader tracks when leases expire. It revokes expired leases through the Raft log, so that all members
//! delete the same keys. A new leader resets every lease to its full TTL plus one election timeout. It does so only
//! after applying an entry from its own term, because until then it may not know of every granted lease.

use super::requests::FORWARD_RETRY_US;
use super::{CallStage, PendingCall, Server};
use crate::call::{Call, CallResponseBody, TimeToLive};
use crate::client::OperationId;
use crate::command::{Command, CommandKind};
use crate::environment::{Effects, MemberTimer};
use crate::options::TICK_US;
use crate::trace::Packet;
use quorum_base::SharedSort;
use quorum_kv::{Caller, LeaseId, Request, Response, ResponseBody, V2Method, V2Request};
use quorum_raft::Role;
use quorum_raft::rules::Rule;
use quorum_sim::SmallMap;

/// The interval between checks for expired leases, in Raft ticks of 1 ms. etcd uses the same interval.
const EXPIRY_CHECK_TICKS: u64 = 500;

/// The delay before the leader retries revoking an expired lease, in ticks (3 s, as in etcd).
const REVOKE_RETRY_TICKS: u64 = 3_000;

/// The maximum number of leases that the leader revokes in one check for expired leases. The limit is based on etcd's
/// `leaseRevokeRate`, with one check every half second.
const MAX_REVOKES_PER_CHECK: usize = 500;

const TICKS_PER_SECOND: u64 = 1_000_000 / TICK_US;

/// The leader's tracker of lease expiry times, named after etcd's `Lessor`.
#[derive(Clone, Debug, Default)]
pub(super) struct Lessor {
    /// The expiry of each lease. Empty unless this member is the leader.
    expiries: SmallMap<LeaseId, LeaseExpiry>,
    is_primary: bool,
    /// The number of lease IDs that this process has generated.
    id_counter: u64,
}

/// The expiry time and TTL of a lease, in ticks.
#[derive(Clone, Copy, Debug)]
struct LeaseExpiry {
    expires_at: u64,
    /// The tick at which the leader next proposes to revoke the lease, unless the lease is renewed first.
    ///
    /// It initially equals `expires_at`. After each proposal it is set [`REVOKE_RETRY_TICKS`] into the future, so that
    /// the leader tries again if the proposal is lost.
    revoke_at: u64,
    /// The full TTL that the lease was granted with, in ticks.
    ttl_ticks: u64,
}

impl LeaseExpiry {
    fn new(now: u64, ttl_ticks: u64) -> LeaseExpiry {
        let expires_at = now.saturating_add(ttl_ticks);
        let revoke_at = expires_at;
        LeaseExpiry {
            expires_at,
            revoke_at,
            ttl_ticks,
        }
    }
}

/// Converts a lease TTL from seconds to ticks. A negative TTL becomes 0.
fn ttl_to_ticks(ttl: i64) -> u64 {
    let seconds = u64::try_from(ttl).unwrap_or(0);
    seconds.saturating_mul(TICKS_PER_SECOND)
}

impl Server {
    /// Returns the value of [`Server::tick_count`] at which a lease expires. Returns `None` if the lease doesn't exist
    /// or this member isn't tracking expiry times. Only the leader tracks them.
    pub fn lease_expiry_tick(&self, id: LeaseId) -> Option<u64> {
        self.lessor
            .expiries
            .get(&id)
            .map(|expiry| expiry.expires_at)
    }

    /// Returns the minimum lease TTL in seconds: 1.5 election timeouts, rounded up.
    pub(super) fn min_lease_ttl(&self) -> i64 {
        let ticks = self.node.options().election_timeout * 3 / 2;
        ticks.div_ceil(TICKS_PER_SECOND) as i64
    }

    /// Generates a lease ID in etcd's format, from the member ID, the time and a counter.
    pub(super) fn new_lease_id(&mut self) -> LeaseId {
        self.lessor.id_counter += 1;
        let member = self.data_dir_owner.member & 0x6fff | 0x1000;
        let millis = (self.unix_us() / 1_000) & 0xff_ffff_ffff;
        let id = member << 48 | millis << 8 | self.lessor.id_counter & 0xff;
        LeaseId(id as i64)
    }

    /// Starts tracking lease expiry if this member has become the leader, and stops if it has stepped down.
    pub(super) fn update_lessor_role(&mut self) {
        let is_leader = self.node.role() == Role::Leader;
        let must_wait = || {
            // Without the no-op entry, a new leader might apply no entry of its own term for a long time.
            let has_noop = self.node.options().rules.is_on(Rule::NoopAtStart);
            let term_not_applied =
                || self.node.term_at(self.node.applied_index()) != Some(self.node.term());
            is_leader
                && has_noop
                && self.options.behaviour().revoking_lease_is_not_renewed()
                && term_not_applied()
        };
        if is_leader == self.lessor.is_primary || must_wait() {
            return;
        }
        self.lessor.is_primary = is_leader;
        self.lessor.expiries = SmallMap::default();
        if is_leader {
            let ttl_start = self.tick_count + self.node.options().election_timeout;
            for lease in self.store.leases() {
                let expiry = LeaseExpiry::new(ttl_start, ttl_to_ticks(lease.ttl));
                self.lessor.expiries.insert(lease.id, expiry);
            }
        }
        self.schedule_expiry_check();
    }

    /// Updates the leader's expiry times after applying a request that granted or revoked a lease.
    pub(super) fn track_lease_change(&mut self, request: &Request, response: &Response) {
        if !self.lessor.is_primary {
            return;
        }
        match (request, &response.body) {
            (_, ResponseBody::LeaseGrant(lease)) => {
                let expiry = LeaseExpiry::new(self.tick_count, ttl_to_ticks(lease.ttl));
                self.lessor.expiries.insert(lease.id, expiry);
            }
            (Request::LeaseRevoke(id), _) => {
                self.lessor.expiries.remove(id);
            }
            _ => return,
        }
        self.schedule_expiry_check();
    }

    /// Schedules the leader's next check for expired leases and expired v2 keys.
    pub(super) fn schedule_expiry_check(&mut self) {
        self.next_expiry_check_tick = None;
        if !self.lessor.is_primary {
            return;
        }
        let soonest = self
            .lessor
            .expiries
            .values()
            .map(|expiry| expiry.revoke_at)
            .min();
        let v2 = self.next_v2_expiry_tick();
        let soonest = soonest.into_iter().chain(v2).min();
        self.next_expiry_check_tick = soonest.map(|tick| {
            let tick = tick.max(self.tick_count + 1);
            tick.next_multiple_of(EXPIRY_CHECK_TICKS)
        });
    }

    /// Returns the tick at which the next key in the v2 store expires, or `None` if no key has a TTL.
    fn next_v2_expiry_tick(&self) -> Option<u64> {
        let expires = self.store.v2().next_expiration()?;
        let left = expires.saturating_sub(self.unix_us()).div_ceil(TICK_US);
        Some(self.tick_count + left)
    }

    /// Proposes revoking expired leases and deleting expired v2 keys, if an expiry check is due.
    pub(super) fn revoke_expired(&mut self) {
        if self
            .next_expiry_check_tick
            .is_none_or(|at| at > self.tick_count)
        {
            return;
        }
        let now = self.tick_count;
        let expiry = self.lessor.expiries.iter();
        let expired = expiry.filter(|(_, expiry)| expiry.revoke_at <= now);
        let expired: Vec<LeaseId> = expired.map(|(id, _)| *id).collect();
        for id in expired.into_iter().take(MAX_REVOKES_PER_CHECK) {
            self.propose_internal(CommandKind::Request(Request::LeaseRevoke(id)));
            if let Some(expiry) = self.lessor.expiries.get_mut(&id) {
                expiry.revoke_at = now + REVOKE_RETRY_TICKS;
                if !self.options.behaviour().revoking_lease_is_not_renewed() {
                    expiry.expires_at = expiry.revoke_at;
                }
            }
        }
        if self.next_v2_expiry_tick().is_some_and(|at| at <= now) {
            let sync = V2Request {
                method: V2Method::Sync,
                time: self.unix_us(),
                ..V2Request::default()
            };
            self.propose_internal(CommandKind::Request(Request::V2(sync)));
        }
        self.schedule_expiry_check();
    }

    /// Proposes a command on the server's own behalf rather than a client's, and returns whether Raft accepted it. The
    /// proposal may still be lost, so callers propose it again later.
    pub(super) fn propose_internal(&mut self, kind: CommandKind) -> bool {
        // Internal commands run with root permissions.
        let auth = self.store.auth_status();
        let user = if auth.enabled { "root" } else { "" };
        let command = Command {
            operation: OperationId(0),
            caller: Caller {
                user: user.to_owned(),
                revision: auth.revision,
            },
            order: kind,
        };
        self.node.propose(command.encode()).is_ok()
    }

    /// Serves a lease keep-alive or time-to-live call on the leader. Other members forward the call, because only the
    /// leader tracks lease expiry.
    pub(super) fn handle_lease_call(
        &mut self,
        operation: OperationId,
        call: &Call,
        out: &mut Effects,
    ) {
        if self.node.role() != Role::Leader {
            return self.forward_to_leader(operation, out);
        }
        if self.must_defer_lease_call(call) {
            self.set_call_stage(operation, CallStage::Forwarded);
            let retry_at = out.now.after(FORWARD_RETRY_US);
            return out.set_timer(retry_at, MemberTimer::RetryReadIndex(operation));
        }
        let body = match call {
            Call::LeaseKeepAlive(id) => self.renew_lease(*id),
            Call::LeaseTimeToLive(request) => self.lease_time_to_live(request),
            _ => return,
        };
        self.schedule_expiry_check();
        self.respond(operation, Ok(body), out);
    }

    /// Returns whether the leader must delay its response to a lease call. It must in two cases:
    ///
    /// - It is newly elected and isn't tracking expiry times yet.
    /// - The call renews a lease that has expired but isn't revoked yet. Reporting the lease as gone could be wrong,
    ///   because it survives if the leader changes before the revocation commits.
    fn must_defer_lease_call(&self, call: &Call) -> bool {
        let is_expired = |id| matches!(self.lessor.expiries.get(id), Some(expiry) if expiry.expires_at <= self.tick_count);
        let is_expired = matches!(call, Call::LeaseKeepAlive(id) if is_expired(id));
        self.options.behaviour().revoking_lease_is_not_renewed()
            && (is_expired || !self.lessor.is_primary)
    }

    /// Responds to the keep-alive calls that were waiting for the expired lease `id` to be revoked. The response has a
    /// TTL of 0, which tells the client that the lease is gone.
    pub(super) fn fail_expired_lease_keep_alives(&mut self, id: LeaseId, out: &mut Effects) {
        if !self.lessor.is_primary || !self.options.behaviour().revoking_lease_is_not_renewed() {
            return;
        }
        let keep_alive = Call::LeaseKeepAlive(id);
        let is_deferred = |pending: &PendingCall| {
            pending.stage == CallStage::Forwarded && *pending.call == keep_alive
        };
        for operation in self.find_pending_calls(is_deferred) {
            self.handle_lease_call(operation, &keep_alive, out);
        }
    }

    /// Forwards a call to the leader, or queues the call until a leader is known.
    pub(super) fn forward_to_leader(&mut self, operation: OperationId, out: &mut Effects) {
        let leader = self.node.leader();
        let Some(pending) = self.pending_calls.get_mut(&operation) else {
            return;
        };
        let Some(leader) = leader.filter(|leader| *leader != self.id) else {
            return self.hold_until_leader(operation, out);
        };
        pending.stage = CallStage::Forwarded;
        let packet = Packet::Request {
            operation,
            call: pending.call.clone(),
            caller: pending.caller.clone(),
        };
        out.send(leader, packet);
        if !matches!(*pending.call, Call::MemberPromote(_)) {
            self.schedule_read_retry(operation, out);
        }
    }

    fn renew_lease(&mut self, id: LeaseId) -> CallResponseBody {
        let now = self.tick_count;
        let mut ttl = 0;
        if let Some(expiry) = self.lessor.expiries.get_mut(&id)
            && expiry.expires_at > now
        {
            *expiry = LeaseExpiry::new(now, expiry.ttl_ticks);
            ttl = (expiry.ttl_ticks / TICKS_PER_SECOND) as i64;
        }
        CallResponseBody::KeptAlive { id, ttl }
    }

    fn lease_time_to_live(&self, request: &TimeToLive) -> CallResponseBody {
        let id = request.id;
        let (Some(lease), Some(expiry)) = (self.store.lease(id), self.lessor.expiries.get(&id))
        else {
            return CallResponseBody::TimeToLive {
                id,
                ttl: -1,
                granted_ttl: 0,
                keys: Vec::new(),
            };
        };
        CallResponseBody::TimeToLive {
            id,
            ttl: (expiry.expires_at.saturating_sub(self.tick_count) / TICKS_PER_SECOND) as i64,
            granted_ttl: lease.ttl,
            keys: if request.keys {
                self.store.lease_keys(id)
            } else {
                Vec::new()
            },
        }
    }

    /// Returns the IDs of all leases. On the leader they are sorted by expiry time, earliest first. Other members don't
    /// know the expiry times.
    pub(super) fn lease_list(&self) -> CallResponseBody {
        let mut leases: Vec<LeaseId> = self.store.leases().iter().map(|lease| lease.id).collect();
        leases
            .shared_sort_by_key(|id| self.lessor.expiries.get(id).map(|expiry| expiry.expires_at));
        CallResponseBody::Leases(leases)
    }
}
