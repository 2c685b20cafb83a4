//! When a client asks again, and which member: the rules of etcd's client library (clientv3's
//! `retry_interceptor.go`) and of gRPC below it.
//!
//! All clients follow these rules. How they carry them out differs, and shows in the trace: a
//! program connects before it asks ([`ClientProgram`](super::running::ClientProgram)), each attempt of a workload is an
//! operation of its own, and a single request stays the same operation however often it is sent
//! ([`World`](super::World)).

use super::client::{ClientError, OperationId};
use quorum_raft::NodeId;
use quorum_sim::SimTime;

/// The most attempts for one request (clientv3's `defaultUnaryMaxRetries`).
const MAX_ATTEMPTS: u32 = 100;

/// How long a client waits when it has asked a quorum of members without success, in microseconds
/// (clientv3's `defaultBackoffWaitBetween`).
const BACKOFF_US: u64 = 25_000;

/// How long a client waits before it first tries to connect again, in microseconds (gRPC's base
/// delay). Each further wait is 1.6 times as long, up to two minutes.
const REDIAL_US: u64 = 1_000_000;
const REDIAL_MAX_US: u64 = 120_000_000;

/// Returns whether a request is sent again after this error. A repeatable request is, if the member
/// could not answer (gRPC's code `Unavailable`). Any other request is only if it has reached no
/// process, since it may have been carried out (`isSafeRetry` of clientv3).
pub(super) fn is_safe(error: ClientError, repeatable: bool) -> bool {
    match error {
        ClientError::ConnectionRefused => true,
        ClientError::NoLeader
        | ClientError::RequestTimedOut
        | ClientError::LeaderChanged
        | ClientError::ConnectionLost => repeatable,
        _ => false,
    }
}

/// Counts how many times a request was sent.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct Attempts(u32);

impl Attempts {
    pub fn add(&mut self) {
        self.0 += 1;
    }

    pub fn count(self) -> u64 {
        self.0.into()
    }

    /// Returns whether another attempt is allowed.
    pub fn may_go_on(self) -> bool {
        self.0 < MAX_ATTEMPTS
    }

    /// How long the client waits before the next attempt, in microseconds. `None` if it asks
    /// another of the `members` at once, since it has asked less than a quorum of them since the
    /// last wait.
    pub fn rest_us(self, members: usize) -> Option<u64> {
        let quorum = members as u32 / 2 + 1;
        self.0.is_multiple_of(quorum).then_some(BACKOFF_US)
    }
}

/// The places of `count` members in the order in which they are asked, beginning with the one whose
/// turn it is.
pub(super) fn in_turn(turn: u64, count: usize) -> impl Iterator<Item = usize> {
    let all = count as u64;
    (0..all).map(move |n| ((turn + n) % all) as usize)
}

/// Counts how many times in a row a member could not be reached.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct Failures(u32);

impl Failures {
    pub fn add(&mut self) {
        self.0 += 1;
    }

    /// How long a client waits before it tries to connect again, in microseconds, after one more
    /// failure.
    pub fn redial_us(self) -> u64 {
        let mut wait = REDIAL_US;
        for _ in 0..self.0.min(16) {
            wait = (wait * 8 / 5).min(REDIAL_MAX_US);
        }
        wait
    }
}

/// A member that could not be reached.
#[derive(Clone, Debug)]
struct Gone {
    member: NodeId,
    failures: Failures,
    /// When the client tries to connect again.
    until: SimTime,
}

/// The connections of a client that knows several members. It skips one that is gone until it is
/// time to connect again.
#[derive(Clone, Default, Debug)]
pub(super) struct Connections(Vec<Gone>);

impl Connections {
    /// The member whose turn it is, or the next one that is not gone.
    pub fn pick(&self, members: &[NodeId], turn: u64, now: SimTime) -> NodeId {
        let is_gone = |id: &NodeId| self.0.iter().any(|g| g.member == *id && now < g.until);
        let mut order = in_turn(turn, members.len()).map(|place| members[place]);
        let first = order.next().expect("a cluster has members");
        if !is_gone(&first) {
            return first;
        }
        order.find(|id| !is_gone(id)).unwrap_or(first)
    }

    /// Notes that a member could not be reached.
    pub fn lost(&mut self, member: NodeId, now: SimTime) {
        let place = self.0.iter().position(|gone| gone.member == member);
        let place = place.unwrap_or_else(|| {
            self.0.push(Gone {
                member,
                failures: Failures::default(),
                until: now,
            });
            self.0.len() - 1
        });
        let gone = &mut self.0[place];
        // Otherwise this is the same loss, reported once more.
        if now >= gone.until {
            gone.until = now.after(gone.failures.redial_us());
            gone.failures.add();
        }
    }

    /// Notes that a member has answered.
    pub fn answered(&mut self, member: NodeId) {
        self.0.retain(|gone| gone.member != member);
    }
}

/// The latest attempt of a request that its client has not finished.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Attempt {
    /// The operation that this attempt retries; `None` for the first attempt.
    pub previous: Option<OperationId>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quorum_is_asked_between_two_rests() {
        for (members, rests) in [(1, [1, 2, 3]), (2, [2, 4, 6]), (5, [3, 6, 9])] {
            let mut attempts = Attempts::default();
            let mut rested = Vec::new();
            while rested.len() < rests.len() {
                attempts.add();
                match attempts.rest_us(members) {
                    Some(us) => rested.push((attempts.count(), us)),
                    None => assert!(attempts.may_go_on()),
                }
            }
            assert_eq!(rested, rests.map(|at| (at, 25_000)), "{members} members");
        }
    }

    #[test]
    fn waits_for_a_connection_grow_up_to_two_minutes() {
        let mut failures = Failures::default();
        let waits = std::iter::repeat_with(|| {
            let wait = failures.redial_us();
            failures.add();
            wait
        });
        let waits: Vec<u64> = waits.take(20).collect();
        assert_eq!(waits[..4], [1_000_000, 1_600_000, 2_560_000, 4_096_000]);
        assert!(waits.is_sorted());
        assert_eq!(waits[19], 120_000_000);
    }

    #[test]
    fn a_member_that_is_gone_is_passed_over_until_it_is_tried_again() {
        let members = [1, 2, 3].map(NodeId);
        let mut connections = Connections::default();
        let (lost, later) = (SimTime(5), SimTime(1_000_005));
        connections.lost(members[1], lost);
        // The same loss does not make the wait longer.
        connections.lost(members[1], SimTime(6));
        let pick = |connections: &Connections, now| connections.pick(&members, 4, now);
        assert_eq!(pick(&connections, lost), members[2]);
        assert_eq!(pick(&connections, later), members[1]);
        connections.lost(members[1], later);
        assert_eq!(pick(&connections, later.after(1_599_999)), members[2]);
        connections.answered(members[1]);
        assert_eq!(pick(&connections, later), members[1]);
        // If all are gone, the one whose turn it is gets asked.
        for member in members {
            connections.lost(member, later);
        }
        assert_eq!(pick(&connections, later), members[1]);
    }

    #[test]
    fn what_may_have_been_carried_out_is_not_asked_twice() {
        for (error, read, write) in [
            (ClientError::ConnectionRefused, true, true),
            (ClientError::ConnectionLost, true, false),
            (ClientError::RequestTimedOut, true, false),
            (ClientError::TooManyRequests, false, false),
        ] {
            assert_eq!((is_safe(error, true), is_safe(error, false)), (read, write));
        }
    }
}
