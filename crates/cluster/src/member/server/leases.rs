//! Leases. Only the leader knows when they expire (etcd's `lease` package). It revokes the expired
//! ones through the log, so that all members delete the same keys. A new leader gives all of them
//! their whole time to live again, and an election timeout more, as soon as it has applied an entry
//! of its own term: before that, it may not know a lease that was granted.

use super::requests::PASS_ON_US;
use super::{Pending, Server, Stage};
use crate::call::{AnswerBody, Call, TimeToLive};
use crate::client::OperationId;
use crate::command::{Command, Order};
use crate::environment::{Alarm, Effects};
use crate::options::TICK_US;
use crate::trace::Packet;
use quorum_base::SharedSort;
use quorum_kv::{Caller, LeaseId, Request, Response, ResponseBody, V2Method, V2Request};
use quorum_raft::Role;
use quorum_raft::rules::Rule;
use quorum_sim::SmallMap;

/// Ticks between two searches for expired leases (etcd: 500 ms).
const LOOK_TICKS: u64 = 500;

/// Ticks until the leader tries again to revoke an expired lease (etcd: 3 s).
const ASK_AGAIN_TICKS: u64 = 3_000;

/// The most leases that are revoked at once (etcd's `leaseRevokeRate`, in half a second).
const AT_ONCE: usize = 500;

const TICKS_PER_SECOND: u64 = 1_000_000 / TICK_US;

/// Keeps track of when leases expire, on the leader.
#[derive(Clone, Debug, Default)]
pub(super) struct Lessor {
    /// The expiry of each lease. Empty unless this member leads.
    ends: SmallMap<LeaseId, Ends>,
    leads: bool,
    /// The number of lease ids that this process has created.
    given: u64,
}

/// The expiry of a lease, in ticks.
#[derive(Clone, Copy, Debug)]
struct Ends {
    at: u64,
    /// When the leader revokes it, unless it has been renewed by then.
    ask_at: u64,
    /// The whole time to live.
    whole: u64,
}

impl Ends {
    fn after(now: u64, whole: u64) -> Ends {
        let at = now.saturating_add(whole);
        let ask_at = at;
        Ends { at, ask_at, whole }
    }
}

/// The time to live of a lease, in ticks.
fn whole(ttl: i64) -> u64 {
    let seconds = u64::try_from(ttl).unwrap_or(0);
    seconds.saturating_mul(TICKS_PER_SECOND)
}

impl Server {
    /// The tick at which a lease expires, as far as this member knows. Only the leader's answer
    /// counts.
    pub fn lease_ends(&self, id: LeaseId) -> Option<u64> {
        self.lessor.ends.get(&id).map(|ends| ends.at)
    }

    /// The shortest time to live, in seconds: one and a half election timeouts, rounded up.
    pub(super) fn shortest_ttl(&self) -> i64 {
        let ticks = self.node.options().election_timeout * 3 / 2;
        ticks.div_ceil(TICKS_PER_SECOND) as i64
    }

    /// Creates an id like those of etcd, from the member's id, the time, and a counter.
    pub(super) fn new_lease_id(&mut self) -> LeaseId {
        self.lessor.given += 1;
        let member = self.owner.member & 0x6fff | 0x1000;
        let millis = (self.unix_us() / 1_000) & 0xff_ffff_ffff;
        let id = member << 48 | millis << 8 | self.lessor.given & 0xff;
        LeaseId(id as i64)
    }

    /// Starts or stops to keep track of leases, if this member has become or ceased to be the
    /// leader.
    pub(super) fn judge_lessor(&mut self) {
        let leads = self.node.role() == Role::Leader;
        let must_wait = || {
            // Without that rule the term may have no entry for a long time.
            let has_noop = self.node.options().rules.is_on(Rule::NoopAtStart);
            let is_new = || self.node.term_at(self.node.applied_index()) != Some(self.node.term());
            leads
                && has_noop
                && self.options.behaviour().revoking_lease_is_not_renewed()
                && is_new()
        };
        if leads == self.lessor.leads || must_wait() {
            return;
        }
        self.lessor.leads = leads;
        self.lessor.ends = SmallMap::default();
        if leads {
            let extend = self.ticked + self.node.options().election_timeout;
            for lease in self.store.leases() {
                let ends = Ends::after(extend, whole(lease.ttl));
                self.lessor.ends.insert(lease.id, ends);
            }
        }
        self.plan_look();
    }

    /// Called when a request was applied: keeps track of leases that were granted or revoked.
    pub(super) fn lease_applied(&mut self, request: &Request, response: &Response) {
        if !self.lessor.leads {
            return;
        }
        match (request, &response.body) {
            (_, ResponseBody::LeaseGrant(lease)) => {
                let ends = Ends::after(self.ticked, whole(lease.ttl));
                self.lessor.ends.insert(lease.id, ends);
            }
            (Request::LeaseRevoke(id), _) => {
                self.lessor.ends.remove(id);
            }
            _ => return,
        }
        self.plan_look();
    }

    /// Decides at which tick the leader next looks for expired leases and expired keys of version
    /// 2.
    pub(super) fn plan_look(&mut self) {
        self.look_at = None;
        if !self.lessor.leads {
            return;
        }
        let soonest = self.lessor.ends.values().map(|ends| ends.ask_at).min();
        let v2 = self.v2_expires_at();
        let soonest = soonest.into_iter().chain(v2).min();
        self.look_at = soonest.map(|tick| {
            let tick = tick.max(self.ticked + 1);
            tick.next_multiple_of(LOOK_TICKS)
        });
    }

    /// The tick after which the first key of version 2 expires.
    fn v2_expires_at(&self) -> Option<u64> {
        let expires = self.store.v2().next_expiration()?;
        let left = expires.saturating_sub(self.unix_us()).div_ceil(TICK_US);
        Some(self.ticked + left)
    }

    /// Revokes expired leases, and removes expired keys of version 2, if it is time to look for
    /// them.
    pub(super) fn look(&mut self) {
        if self.look_at.is_none_or(|at| at > self.ticked) {
            return;
        }
        let now = self.ticked;
        let ends = self.lessor.ends.iter();
        let over = ends.filter(|(_, ends)| ends.ask_at <= now);
        let over: Vec<LeaseId> = over.map(|(id, _)| *id).collect();
        for id in over.into_iter().take(AT_ONCE) {
            self.propose_own(Order::Request(Request::LeaseRevoke(id)));
            if let Some(ends) = self.lessor.ends.get_mut(&id) {
                ends.ask_at = now + ASK_AGAIN_TICKS;
                if !self.options.behaviour().revoking_lease_is_not_renewed() {
                    ends.at = ends.ask_at;
                }
            }
        }
        if self.v2_expires_at().is_some_and(|at| at <= now) {
            let sync = V2Request {
                method: V2Method::Sync,
                time: self.unix_us(),
                ..V2Request::default()
            };
            self.propose_own(Order::Request(Request::V2(sync)));
        }
        self.plan_look();
    }

    /// Proposes an entry that no client asked for. If it gets lost, it is proposed again later.
    pub(super) fn propose_own(&mut self, order: Order) -> bool {
        // The members' own entries may do everything.
        let auth = self.store.auth_status();
        let user = if auth.enabled { "root" } else { "" };
        let command = Command {
            operation: OperationId(0),
            caller: Caller {
                user: user.to_owned(),
                revision: auth.revision,
            },
            order,
        };
        self.node.propose(command.encode()).is_ok()
    }

    /// Answers a question about a lease, or passes it on to the leader, who alone knows the answer.
    pub(super) fn ask_lease(&mut self, operation: OperationId, call: &Call, out: &mut Effects) {
        if self.node.role() != Role::Leader {
            return self.pass_on(operation, out);
        }
        if self.must_wait(call) {
            self.set_stage(operation, Stage::PassedOn);
            let again = out.now.after(PASS_ON_US);
            return out.alarm(again, Alarm::RetryRead(operation));
        }
        let body = match call {
            Call::LeaseKeepAlive(id) => self.keep_alive(*id),
            Call::LeaseTimeToLive(question) => self.time_to_live(question),
            _ => return,
        };
        self.plan_look();
        self.reply(operation, Ok(body), out);
    }

    /// Returns whether the answer has to wait: a new leader does not know yet when leases expire,
    /// or the lease has expired here but may live on under the next leader.
    fn must_wait(&self, call: &Call) -> bool {
        let is_over = |id| matches!(self.lessor.ends.get(id), Some(ends) if ends.at <= self.ticked);
        let is_over = matches!(call, Call::LeaseKeepAlive(id) if is_over(id));
        self.options.behaviour().revoking_lease_is_not_renewed() && (is_over || !self.lessor.leads)
    }

    /// Called when a lease is gone: answers the keep-alives that have waited for that.
    pub(super) fn tell_of_end(&mut self, id: LeaseId, out: &mut Effects) {
        if !self.lessor.leads || !self.options.behaviour().revoking_lease_is_not_renewed() {
            return;
        }
        let ended = Call::LeaseKeepAlive(id);
        let waits = |pending: &Pending| pending.stage == Stage::PassedOn && *pending.call == ended;
        for operation in self.pending_that(waits) {
            self.ask_lease(operation, &ended, out);
        }
    }

    /// Forwards a call to the leader, or holds it until there is one.
    pub(super) fn pass_on(&mut self, operation: OperationId, out: &mut Effects) {
        let leader = self.node.leader();
        let Some(pending) = self.pending.get_mut(&operation) else {
            return;
        };
        let Some(leader) = leader.filter(|leader| *leader != self.id) else {
            return self.hold(operation, out);
        };
        pending.stage = Stage::PassedOn;
        let packet = Packet::Request {
            operation,
            call: pending.call.clone(),
            caller: pending.caller.clone(),
        };
        out.send(leader, packet);
        if !matches!(*pending.call, Call::MemberPromote(_)) {
            self.ask_again_later(operation, out);
        }
    }

    fn keep_alive(&mut self, id: LeaseId) -> AnswerBody {
        let now = self.ticked;
        let mut ttl = 0;
        if let Some(ends) = self.lessor.ends.get_mut(&id)
            && ends.at > now
        {
            *ends = Ends::after(now, ends.whole);
            ttl = (ends.whole / TICKS_PER_SECOND) as i64;
        }
        AnswerBody::KeptAlive { id, ttl }
    }

    fn time_to_live(&self, question: &TimeToLive) -> AnswerBody {
        let id = question.id;
        let (Some(lease), Some(ends)) = (self.store.lease(id), self.lessor.ends.get(&id)) else {
            return AnswerBody::TimeToLive {
                id,
                ttl: -1,
                granted_ttl: 0,
                keys: Vec::new(),
            };
        };
        AnswerBody::TimeToLive {
            id,
            ttl: (ends.at.saturating_sub(self.ticked) / TICKS_PER_SECOND) as i64,
            granted_ttl: lease.ttl,
            keys: match question.keys {
                true => self.store.lease_keys(id),
                false => Vec::new(),
            },
        }
    }

    /// All leases. On the leader, those that expire first come first.
    pub(super) fn lease_list(&self) -> AnswerBody {
        let mut leases: Vec<LeaseId> = self.store.leases().iter().map(|lease| lease.id).collect();
        leases.shared_sort_by_key(|id| self.lessor.ends.get(id).map(|ends| ends.at));
        AnswerBody::Leases(leases)
    }
}
