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
const REDIAL_BASE_US: u64 = 1_000_000;
const REDIAL_MAX_US: u64 = 120_000_000;

/// Returns whether a request is sent again after this error. A repeatable request is, if the member
/// could not answer (gRPC's code `Unavailable`). Any other request is only if it has reached no
/// process, since it may have been carried out (`isSafeRetry` of clientv3).
pub(super) fn is_safe_retry(error: ClientError, repeatable: bool) -> bool {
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
pub(super) struct AttemptCounter(u32);

impl AttemptCounter {
    pub fn increment(&mut self) {
        self.0 += 1;
    }

    pub fn count(self) -> u64 {
        self.0.into()
    }

    /// Returns whether another attempt is allowed.
    pub fn can_retry(self) -> bool {
        self.0 < MAX_ATTEMPTS
    }

    /// How long the client waits before the next attempt, in microseconds. `None` if it asks
    /// another of the `members` at once, since it has asked less than a quorum of them since the
    /// last wait.
    pub fn backoff_us(self, members: usize) -> Option<u64> {
        let quorum = members as u32 / 2 + 1;
        self.0.is_multiple_of(quorum).then_some(BACKOFF_US)
    }
}

/// The places of `count` members in the order in which they are asked, beginning with the one whose
/// turn it is.
pub(super) fn round_robin(start: u64, count: usize) -> impl Iterator<Item = usize> {
    let all = count as u64;
    (0..all).map(move |n| ((start + n) % all) as usize)
}

/// Counts how many times in a row a member could not be reached.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct DialFailures(u32);

impl DialFailures {
    pub fn increment(&mut self) {
        self.0 += 1;
    }

    /// How long a client waits before it tries to connect again, in microseconds, after one more
    /// failure.
    pub fn redial_delay_us(self) -> u64 {
        let mut wait = REDIAL_BASE_US;
        for _ in 0..self.0.min(16) {
            wait = (wait * 8 / 5).min(REDIAL_MAX_US);
        }
        wait
    }
}

/// A member that could not be reached.
#[derive(Clone, Debug)]
struct UnreachableMember {
    member: NodeId,
    failures: DialFailures,
    /// When the client tries to connect again.
    redial_at: SimTime,
}

/// The connections of a client that knows several members. It skips one that is gone until it is
/// time to connect again.
#[derive(Clone, Default, Debug)]
pub(super) struct Balancer(Vec<UnreachableMember>);

impl Balancer {
    /// The member whose turn it is, or the next one that is not gone.
    pub fn pick_member(&self, members: &[NodeId], turn: u64, now: SimTime) -> NodeId {
        let is_unreachable =
            |id: &NodeId| self.0.iter().any(|g| g.member == *id && now < g.redial_at);
        let mut order = round_robin(turn, members.len()).map(|index| members[index]);
        let first = order.next().expect("a cluster has members");
        if !is_unreachable(&first) {
            return first;
        }
        order.find(|id| !is_unreachable(id)).unwrap_or(first)
    }

    /// Notes that a member could not be reached.
    pub fn mark_unreachable(&mut self, member: NodeId, now: SimTime) {
        let index = self
            .0
            .iter()
            .position(|unreachable| unreachable.member == member);
        let index = index.unwrap_or_else(|| {
            self.0.push(UnreachableMember {
                member,
                failures: DialFailures::default(),
                redial_at: now,
            });
            self.0.len() - 1
        });
        let unreachable = &mut self.0[index];
        // Otherwise this is the same loss, reported once more.
        if now >= unreachable.redial_at {
            unreachable.redial_at = now.after(unreachable.failures.redial_delay_us());
            unreachable.failures.increment();
        }
    }

    /// Notes that a member has answered.
    pub fn mark_reachable(&mut self, member: NodeId) {
        self.0.retain(|unreachable| unreachable.member != member);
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
    fn backs_off_after_each_quorum_of_attempts() {
        for (members, expected) in [(1, [1, 2, 3]), (2, [2, 4, 6]), (5, [3, 6, 9])] {
            let mut attempts = AttemptCounter::default();
            let mut backoffs = Vec::new();
            while backoffs.len() < expected.len() {
                attempts.increment();
                match attempts.backoff_us(members) {
                    Some(us) => backoffs.push((attempts.count(), us)),
                    None => assert!(attempts.can_retry()),
                }
            }
            assert_eq!(
                backoffs,
                expected.map(|at| (at, 25_000)),
                "{members} members"
            );
        }
    }

    #[test]
    fn redial_delay_grows_up_to_two_minutes() {
        let mut failures = DialFailures::default();
        let waits = std::iter::repeat_with(|| {
            let wait = failures.redial_delay_us();
            failures.increment();
            wait
        });
        let waits: Vec<u64> = waits.take(20).collect();
        assert_eq!(waits[..4], [1_000_000, 1_600_000, 2_560_000, 4_096_000]);
        assert!(waits.is_sorted());
        assert_eq!(waits[19], 120_000_000);
    }

    #[test]
    fn unreachable_member_is_skipped_until_redial() {
        let members = [1, 2, 3].map(NodeId);
        let mut balancer = Balancer::default();
        let (lost, later) = (SimTime(5), SimTime(1_000_005));
        balancer.mark_unreachable(members[1], lost);
        // The same loss does not make the wait longer.
        balancer.mark_unreachable(members[1], SimTime(6));
        let pick = |balancer: &Balancer, now| balancer.pick_member(&members, 4, now);
        assert_eq!(pick(&balancer, lost), members[2]);
        assert_eq!(pick(&balancer, later), members[1]);
        balancer.mark_unreachable(members[1], later);
        assert_eq!(pick(&balancer, later.after(1_599_999)), members[2]);
        balancer.mark_reachable(members[1]);
        assert_eq!(pick(&balancer, later), members[1]);
        // If all are gone, the one whose turn it is gets asked.
        for member in members {
            balancer.mark_unreachable(member, later);
        }
        assert_eq!(pick(&balancer, later), members[1]);
    }

    #[test]
    fn indeterminate_write_is_not_retried() {
        for (error, read, write) in [
            (ClientError::ConnectionRefused, true, true),
            (ClientError::ConnectionLost, true, false),
            (ClientError::RequestTimedOut, true, false),
            (ClientError::TooManyRequests, false, false),
        ] {
            assert_eq!(
                (is_safe_retry(error, true), is_safe_retry(error, false)),
                (read, write)
            );
        }
    }
}
