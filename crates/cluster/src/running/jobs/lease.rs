//! Leases that a program keeps alive: the one of `lease keep-alive`, or one of its own ("session") for a lock or an
//! election.

use super::{Step, body};
use crate::call::{Answer, AnswerBody, Call};
use crate::environment::Outside;
use crate::program::{End, Job, ProgramEvent};
use crate::running::{ClientProgram, Reply, RunTimer, To};
use quorum_kv::{LeaseGrantRequest, LeaseId, Request, ResponseBody};
use quorum_sim::SimTime;

/// A lease counts as gone if the first answer takes longer than this, in microseconds (clientv3:
/// the dial timeout and a second).
const FIRST_KEEP_ALIVE_US: u64 = 3_000_000;

/// A lease that a program keeps alive.
#[derive(Clone, Copy, Debug)]
pub(in crate::running) struct Lease {
    id: LeaseId,
    /// When the lease will have expired if no answer comes; `None` before the first answer.
    ends: Option<SimTime>,
    /// Whether the program ends with its lease. It looks at that of a lock only once it holds the lock.
    needed: bool,
    gone: bool,
}

/// Asks for a lease of the program's own.
pub(super) fn session(ttl: i64) -> Call {
    let id = LeaseId::NONE;
    Call::Store(Request::LeaseGrant(LeaseGrantRequest { ttl, id }))
}

impl ClientProgram {
    /// Begins to keep a lease alive that was just granted to the program.
    pub(super) fn keep_session(&mut self, out: &mut Outside, answer: &Answer) -> LeaseId {
        let (id, ttl) = match body(answer) {
            Some(ResponseBody::LeaseGrant(lease)) => (lease.id, lease.ttl),
            _ => (LeaseId::NONE, 0),
        };
        self.keep_lease(out, id, Some(out.now.after(ttl as u64 * 1_000_000)));
        id
    }

    /// Begins to keep a lease alive. If the program doesn't know when it ends, it is that of the user.
    pub(super) fn keep_lease(&mut self, out: &mut Outside, id: LeaseId, ends: Option<SimTime>) {
        self.lease = Some(Lease {
            id,
            ends,
            needed: ends.is_none(),
            gone: false,
        });
        self.keep_alive(out);
    }

    /// Asks for the lease to be renewed.
    pub(in crate::running) fn keep_alive(&mut self, out: &mut Outside) {
        let Some(lease) = self.lease else {
            return;
        };
        let gives_up = out.behaviour.first_keep_alive_has_timeout();
        let first = gives_up.then(|| out.now.after(FIRST_KEEP_ALIVE_US));
        let (call, limit) = (Call::LeaseKeepAlive(lease.id), lease.ends.or(first));
        self.ask_until(out, Step::KeepAlive, call, To::Any, limit);
    }

    /// Renews the lease again after a third of its time. Without an answer it is gone, or must have expired.
    pub(super) fn kept_alive(&mut self, out: &mut Outside, result: Reply) {
        let Some(lease) = &mut self.lease else {
            return;
        };
        let Ok(Answer {
            header,
            body: AnswerBody::KeptAlive { ttl: ttl @ 1.., .. },
        }) = result
        else {
            lease.gone = true;
            return self.end_with_lease(out);
        };
        let ttl_us = ttl as u64 * 1_000_000;
        let before = lease.ends.replace(out.now.after(ttl_us));
        if let Job::KeepAlive(id) = self.program.job {
            out.say(ProgramEvent::KeptAlive { header, id, ttl });
            if before.is_none() {
                out.say(ProgramEvent::Ready);
            }
        }
        out.timer(out.now.after(ttl_us / 3), RunTimer::KeepAlive);
    }

    /// Called when a lock is held or an election won: from now on the lease matters.
    pub(super) fn need_lease(&mut self, out: &mut Outside) {
        if let Some(lease) = &mut self.lease {
            lease.needed = true;
        }
        self.end_with_lease(out);
    }

    /// Ends the program if it needs a lease that is gone.
    fn end_with_lease(&mut self, out: &mut Outside) {
        if let Some(lease) = self.lease
            && lease.needed
            && lease.gone
        {
            out.say(ProgramEvent::LeaseGone { id: lease.id });
            self.end(out, End::Done);
        }
    }
}
