//! Retries of single requests ([`Action::Request`](crate::Action::Request)).
//!
//! A single request is resent to the same member, under the same [`OperationId`], until it gets a response or times
//! out. Workloads and `etcdctl` commands instead start a new [`Operation`] for each attempt;
//! [`World::previous_attempt`] and [`World::awaits_retry`] link those attempts together.

use super::World;
use crate::client::{ClientError, Operation, OperationId};
use crate::environment::ScheduledEvent;
use crate::retry::{AttemptCounter, DialFailures, LatestAttempt, is_safe_retry};
use quorum_sim::SimTime;

/// The retry state of an [`Action::Request`](crate::Action::Request) that has failed at least once.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct RetryState {
    attempts: AttemptCounter,
    /// The number of consecutive attempts whose connection was refused.
    dial_failures: DialFailures,
    /// The time of the next attempt, or `None` while an attempt is in flight.
    retry_at: Option<SimTime>,
}

impl World {
    /// Returns the time at which a failed [`Action::Request`](crate::Action::Request) will be resent. Returns `None` if
    /// no retry is scheduled, including while an attempt is in flight.
    pub fn next_retry_time(&self, operation: OperationId) -> Option<SimTime> {
        self.retries.get(&operation)?.retry_at
    }

    /// Returns the id of the failed attempt that `operation` retries. Workloads and `etcdctl` commands start a new
    /// [`Operation`] for each attempt of a request.
    ///
    /// Returns `None` for a first attempt. Only the latest attempt of an unfinished request is tracked, so this also
    /// returns `None` once the request has finished or been retried again.
    pub fn previous_attempt(&self, operation: &Operation) -> Option<OperationId> {
        self.find_as_latest_attempt(operation)?.previous
    }

    /// Returns whether `operation` has failed and its client is waiting to retry the request. The retry will be a new
    /// [`Operation`].
    pub fn awaits_retry(&self, operation: &Operation) -> bool {
        operation.returned.is_some() && self.find_as_latest_attempt(operation).is_some()
    }

    fn find_as_latest_attempt(&self, operation: &Operation) -> Option<LatestAttempt> {
        let of_program = || {
            self.processes
                .values()
                .find_map(|process| process.find_attempt_retry_info(operation.id))
        };
        self.find_workload_attempt(operation.client, operation.id)
            .or_else(of_program)
    }

    /// Schedules a retry of a failed [`Action::Request`](crate::Action::Request). Does so only if the `client_retries`
    /// option is set, the request has attempts left, and it is safe to resend after `error`. Returns whether a retry is
    /// scheduled.
    pub(super) fn maybe_schedule_retry(&mut self, id: OperationId, error: ClientError) -> bool {
        let Some(operation) = self.pending_operations.get(&id) else {
            return false;
        };
        let reads = !operation.call.is_write();
        let repeatable = reads && operation.call.is_repeatable(self.options.behaviour());
        if !self.options.client_retries
            || self.is_workload_operation(operation.client, id)
            || !is_safe_retry(error, repeatable)
        {
            return false;
        }
        let mut retry = self.retries.get(&id).copied().unwrap_or_default();
        if retry.retry_at.is_some() {
            // A retry is already scheduled, so this error is a second report of the same failure.
            return true;
        }
        retry.attempts.increment();
        if !retry.attempts.can_retry() {
            return false;
        }
        let wait = match error {
            ClientError::ConnectionRefused => {
                let wait = retry.dial_failures.redial_delay_us();
                retry.dial_failures.increment();
                wait
            }
            _ => {
                retry.dial_failures = DialFailures::default();
                // The request has only one member to try, so the client backs off after every attempt.
                retry.attempts.backoff_us(1).unwrap_or(0)
            }
        };
        let at = self.environment.now.after(wait);
        retry.retry_at = Some(at);
        self.retries.insert(id, retry);
        self.environment
            .queue
            .schedule(at, ScheduledEvent::RetryRequest(id));
        true
    }

    /// Resends a failed [`Action::Request`](crate::Action::Request) whose backoff has elapsed.
    pub(super) fn retry_operation(&mut self, id: OperationId) {
        if let Some(retry) = self.retries.get_mut(&id)
            && let Some(operation) = self.pending_operations.get(&id)
        {
            retry.retry_at = None;
            let operation = operation.clone();
            self.resend_request(&operation);
        }
    }
}
