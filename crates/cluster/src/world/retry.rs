//! Retries of single requests ([`Action::Request`](crate::Action)). Such a request names one
//! member, and the same operation is sent there until it is answered or its time is over.
//! Workloads and programs use a new operation for each attempt; the queries here relate those.

use super::World;
use crate::client::{ClientError, Operation, OperationId};
use crate::environment::ScheduledEvent;
use crate::retry::{Attempt, AttemptCounter, DialFailures, is_safe_retry};
use quorum_sim::SimTime;

/// An operation that has failed, and will be sent again.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct RetryState {
    attempts: AttemptCounter,
    /// How many times in a row no process was there.
    dial_failures: DialFailures,
    /// When it is sent again; `None` while an attempt is under way.
    retry_at: Option<SimTime>,
}

impl World {
    /// When an operation that has failed is sent again; `None` if it is not, or is under way.
    pub fn next_retry_time(&self, operation: OperationId) -> Option<SimTime> {
        self.retries.get(&operation)?.retry_at
    }

    /// Returns the failed operation that `operation` retries; `None` for a first attempt, and once the
    /// client has finished the request or sent it again.
    pub fn previous_attempt(&self, operation: &Operation) -> Option<OperationId> {
        self.find_attempt(operation)?.previous
    }

    /// Returns whether `operation` has failed, and its client is waiting to retry it as a new operation.
    pub fn awaits_retry(&self, operation: &Operation) -> bool {
        operation.returned.is_some() && self.find_attempt(operation).is_some()
    }

    fn find_attempt(&self, operation: &Operation) -> Option<Attempt> {
        let of_program = || {
            self.processes
                .values()
                .find_map(|process| process.find_attempt(operation.id))
        };
        self.workload_attempt(operation.client, operation.id)
            .or_else(of_program)
    }

    /// Decides whether the client sends an operation again after this error, and plans that.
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
            // This is the same failure, reported once more.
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
                // A single member is a quorum, so there is always a wait.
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

    /// Sends an operation again, since its time has come.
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
