//! The client retry and load balancing policy, modeled on etcd's client library (clientv3's `retry_interceptor.go`) and
//! gRPC.
//!
//! All clients share this policy, but they differ in how their attempts appear in the trace:
//!
//! - An `etcdctl` command ([`Program`](crate::Program)) starts a new [`Operation`](crate::Operation), with a new id,
//!   for each attempt. It also opens a connection before it sends a request.
//! - A [`Workload`](crate::Workload) also starts a new operation for each attempt.
//! - A single request ([`Action::Request`](super::Action::Request)) keeps the same operation for all attempts.

use super::client::{ClientError, OperationId};
use quorum_raft::NodeId;
use quorum_sim::SimTime;

/// The maximum number of attempts for one request (clientv3's `defaultUnaryMaxRetries`).
const MAX_ATTEMPTS: u32 = 100;

/// The time that a client waits before retrying, in microseconds (clientv3's `defaultBackoffWaitBetween`). It waits
/// only after it has tried a majority of the members without success.
const BACKOFF_US: u64 = 25_000;

/// The delay before a client's first reconnection attempt, in microseconds (gRPC's base delay). Each further delay is
/// 1.6 times longer, up to [`REDIAL_MAX_US`].
const REDIAL_BASE_US: u64 = 1_000_000;
const REDIAL_MAX_US: u64 = 120_000_000;

/// Returns whether a request may be retried after `error` (clientv3's `isSafeRetry`).
///
/// A repeatable request, such as a read, is retried whenever the member is unavailable (gRPC's `Unavailable`). Any
/// other request is retried only if it never reached a server, since it might otherwise be executed twice.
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

/// The number of times that a request has been sent.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct AttemptCounter(u32);

impl AttemptCounter {
    pub(crate) fn increment(&mut self) {
        self.0 += 1;
    }

    pub(crate) fn count(self) -> u64 {
        self.0.into()
    }

    /// Returns whether another attempt is allowed.
    pub(crate) fn can_retry(self) -> bool {
        self.0 < MAX_ATTEMPTS
    }

    /// Returns the backoff before the next attempt, in microseconds, or `None` to try the next member immediately. A
    /// client backs off each time it has tried a majority of the `members`: with 5 members, after every third attempt.
    pub(crate) fn backoff_us(self, members: usize) -> Option<u64> {
        let quorum = members as u32 / 2 + 1;
        self.0.is_multiple_of(quorum).then_some(BACKOFF_US)
    }
}

/// Returns the indexes `0..count` in round-robin order, beginning at `start` modulo `count`.
pub(super) fn round_robin_indexes(start: u64, count: usize) -> impl Iterator<Item = usize> {
    let all = count as u64;
    (0..all).map(move |n| ((start + n) % all) as usize)
}

/// The number of consecutive failed attempts to connect to a member.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct DialFailures(u32);

impl DialFailures {
    pub(crate) fn increment(&mut self) {
        self.0 += 1;
    }

    /// Returns the delay before reconnecting, in microseconds. It grows exponentially with the number of earlier
    /// failures, so call this before counting the latest failure.
    pub(crate) fn redial_delay_us(self) -> u64 {
        let mut wait = REDIAL_BASE_US;
        for _ in 0..self.0.min(16) {
            wait = (wait * 8 / 5).min(REDIAL_MAX_US);
        }
        wait
    }
}

/// A member that the client failed to connect to.
#[derive(Clone, Debug)]
struct UnreachableMember {
    member: NodeId,
    failures: DialFailures,
    /// The time at which the client may try to connect again.
    redial_at: SimTime,
}

/// A client-side round-robin load balancer. It skips an unreachable member until that member's reconnection delay has
/// passed.
#[derive(Clone, Default, Debug)]
pub(super) struct Balancer(Vec<UnreachableMember>);

impl Balancer {
    /// Picks the first reachable member in round-robin order, starting at `members[turn % members.len()]`. If no member
    /// is reachable, picks the one at that starting position.
    pub(crate) fn pick_member(&self, members: &[NodeId], turn: u64, now: SimTime) -> NodeId {
        let is_unreachable = |id: &NodeId| {
            self.0
                .iter()
                .any(|entry| entry.member == *id && now < entry.redial_at)
        };
        let mut order = round_robin_indexes(turn, members.len()).map(|index| members[index]);
        let first = order.next().expect("member list is empty");
        if !is_unreachable(&first) {
            return first;
        }
        order.find(|id| !is_unreachable(id)).unwrap_or(first)
    }

    /// Records a failed connection to `member`, and starts its reconnection delay.
    pub(crate) fn mark_unreachable(&mut self, member: NodeId, now: SimTime) {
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
        // Failures reported during the delay belong to the same outage, so they don't extend the delay.
        if now >= unreachable.redial_at {
            unreachable.redial_at = now.after(unreachable.failures.redial_delay_us());
            unreachable.failures.increment();
        }
    }

    /// Records a response from `member`, which resets its reconnection delay.
    pub(crate) fn mark_reachable(&mut self, member: NodeId) {
        self.0.retain(|unreachable| unreachable.member != member);
    }
}

/// The latest attempt of an unfinished request. The client is either waiting for this attempt's response or about to
/// retry.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LatestAttempt {
    /// The id of the failed attempt before this one, or `None` if this is the first attempt.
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
        // A second report of the same outage doesn't extend the delay.
        balancer.mark_unreachable(members[1], SimTime(6));
        let pick = |balancer: &Balancer, now| balancer.pick_member(&members, 4, now);
        assert_eq!(pick(&balancer, lost), members[2]);
        assert_eq!(pick(&balancer, later), members[1]);
        balancer.mark_unreachable(members[1], later);
        assert_eq!(pick(&balancer, later.after(1_599_999)), members[2]);
        balancer.mark_reachable(members[1]);
        assert_eq!(pick(&balancer, later), members[1]);
        // If all members are unreachable, the balancer falls back to plain round robin.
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
