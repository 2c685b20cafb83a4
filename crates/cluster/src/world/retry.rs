//! Retries of single requests ([`Action::Request`](crate::Action)). Such a request names one
//! member, and the same operation is sent there until it is answered or its time is over.
//! Workloads and programs use a new operation for each attempt; the queries here relate those.

use super::World;
use crate::client::{ClientError, Operation, OperationId};
use crate::environment::Pending;
use crate::retry::{Attempt, Attempts, Failures, is_safe};
use quorum_sim::SimTime;

/// An operation that has failed, and will be sent again.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct Retry {
    attempts: Attempts,
    /// How many times in a row no process was there.
    refusals: Failures,
    /// When it is sent again; `None` while an attempt is under way.
    at: Option<SimTime>,
}

impl World {
    /// When an operation that has failed is sent again; `None` if it is not, or is under way.
    pub fn next_try(&self, operation: OperationId) -> Option<SimTime> {
        self.retries.get(&operation)?.at
    }

    /// Returns the failed operation that `operation` retries; `None` for a first attempt, and once the
    /// client has finished the request or sent it again.
    pub fn previous_attempt(&self, operation: &Operation) -> Option<OperationId> {
        self.attempt(operation)?.previous
    }

    /// Returns whether `operation` has failed, and its client is waiting to retry it as a new operation.
    pub fn awaits_retry(&self, operation: &Operation) -> bool {
        operation.returned.is_some() && self.attempt(operation).is_some()
    }

    fn attempt(&self, operation: &Operation) -> Option<Attempt> {
        let of_program = || self.runs.values().find_map(|run| run.attempt(operation.id));
        self.workload_attempt(operation.client, operation.id)
            .or_else(of_program)
    }

    /// Decides whether the client sends an operation again after this error, and plans that.
    pub(super) fn will_try_again(&mut self, id: OperationId, error: ClientError) -> bool {
        let Some(operation) = self.waiting.get(&id) else {
            return false;
        };
        let reads = !operation.call.is_write();
        let repeatable = reads && operation.call.may_be_repeated(self.options.behaviour());
        if !self.options.client_retries
            || self.is_of_workload(operation.client, id)
            || !is_safe(error, repeatable)
        {
            return false;
        }
        let mut retry = self.retries.get(&id).copied().unwrap_or_default();
        if retry.at.is_some() {
            // This is the same failure, reported once more.
            return true;
        }
        retry.attempts.add();
        if !retry.attempts.may_go_on() {
            return false;
        }
        let wait = match error {
            ClientError::ConnectionRefused => {
                let wait = retry.refusals.redial_us();
                retry.refusals.add();
                wait
            }
            _ => {
                retry.refusals = Failures::default();
                // A single member is a quorum, so there is always a wait.
                retry.attempts.rest_us(1).unwrap_or(0)
            }
        };
        let at = self.environment.now.after(wait);
        retry.at = Some(at);
        self.retries.insert(id, retry);
        self.environment.queue.schedule(at, Pending::Retry(id));
        true
    }

    /// Sends an operation again, since its time has come.
    pub(super) fn retry(&mut self, id: OperationId) {
        if let Some(retry) = self.retries.get_mut(&id)
            && let Some(operation) = self.waiting.get(&id)
        {
            retry.at = None;
            let operation = operation.clone();
            self.send_again(&operation);
        }
    }
}
