//! Execution of workloads, in which a client continuously generates random requests.
//!
//! A workload client sends its requests to several members in round-robin order, and skips an unreachable member until
//! it is time to reconnect. Each attempt of a request is a separate [`Operation`], with its own id.

mod generator;

use super::World;
use crate::call::Call;
use crate::client::{ClientError, ClientId, Operation, OperationId, Outcome};
use crate::environment::ScheduledEvent;
use crate::retry::{AttemptCounter, Balancer, LatestAttempt, is_safe_retry};
use crate::workload::Workload;
use generator::RequestGenerator;
use quorum_raft::NodeId;
use quorum_sim::{FaultId, SimTime};
use std::sync::Arc;

/// The state of a running workload.
#[derive(Clone, Debug)]
pub(super) struct ActiveWorkload {
    generator: RequestGenerator,
    /// The requests that are waiting for a response or a retry.
    pending_requests: Vec<PendingRequest>,
    /// The client's round-robin load balancer. It picks the member for each attempt, and skips unreachable members.
    balancer: Balancer,
    /// The id of the [`Action::During`](crate::Action::During) that started this workload for a limited time. The
    /// workload stops when that time is up. `None` if the workload has no time limit.
    pub fault: Option<FaultId>,
}

/// A workload request that is waiting for a response or a retry.
#[derive(Clone, Debug)]
struct PendingRequest {
    /// The request's position in the workload, starting at 0. It selects the first member to try.
    sequence_number: u64,
    /// The id of the latest attempt to send the request. Each attempt has its own id.
    operation: OperationId,
    /// The id of the attempt before the latest one, or `None` during the first attempt.
    previous_operation: Option<OperationId>,
    call: Arc<Call>,
    /// The time of the first attempt, from which the request's timeout is measured.
    started_at: SimTime,
    attempts: AttemptCounter,
}

impl World {
    /// Returns the workload that a client is running, if any.
    pub fn workload_of(&self, client: ClientId) -> Option<&Workload> {
        let active = self.workloads.get(&client);
        active.map(|active| &active.generator.workload)
    }

    pub(super) fn set_workload(
        &mut self,
        client: ClientId,
        workload: Option<Workload>,
        fault: Option<FaultId>,
    ) {
        let Some(workload) = workload else {
            self.workloads.remove(&client);
            return;
        };
        self.workload_count += 1;
        let workload_id = self.workload_count;
        let active = ActiveWorkload {
            generator: RequestGenerator::new(workload, workload_id, client, self.seed()),
            pending_requests: Vec::new(),
            balancer: Balancer::default(),
            fault,
        };
        self.workloads.insert(client, active);
        self.schedule_workload_request(client);
    }

    /// Schedules the next request of a client's workload after a random delay.
    fn schedule_workload_request(&mut self, client: ClientId) {
        if let Some(active) = self.workloads.get_mut(&client) {
            let at = self.environment.now.after(active.generator.next_delay_us());
            let next = ScheduledEvent::WorkloadRequest {
                client,
                workload_id: active.generator.workload_id,
            };
            self.environment.queue.schedule(at, next);
        }
    }

    /// Returns the client's workload if its id is `workload_id`. A workload that was replaced may have left events in
    /// the queue, and comparing the ids keeps them from affecting its successor.
    fn active_workload_mut(
        &mut self,
        client: ClientId,
        workload_id: u64,
    ) -> Option<&mut ActiveWorkload> {
        let active = self.workloads.get_mut(&client)?;
        (active.generator.workload_id == workload_id).then_some(active)
    }

    /// Generates and sends the next request of a workload, and schedules the following request.
    pub(super) fn issue_workload_request(&mut self, client: ClientId, workload_id: u64) {
        let now = self.environment.now;
        let Some(active) = self.active_workload_mut(client, workload_id) else {
            return;
        };
        let sequence_number = active.generator.request_count();
        let request = active.generator.next_request();
        active.pending_requests.push(PendingRequest {
            sequence_number,
            operation: OperationId::default(),
            previous_operation: None,
            call: Arc::new(Call::Store(request)),
            started_at: now,
            attempts: AttemptCounter::default(),
        });
        let index = active.pending_requests.len() - 1;
        self.send_workload_attempt(client, index);
        self.schedule_workload_request(client);
    }

    /// Sends an attempt of the pending request at `index` to the next member in round-robin order.
    fn send_workload_attempt(&mut self, client: ClientId, index: usize) {
        let all: Vec<NodeId> = self.members.ids().collect();
        let (now, timeout_us) = (self.environment.now, self.options.client_timeout_us);
        let Some(active) = self.workloads.get_mut(&client) else {
            return;
        };
        let members = match &active.generator.workload.members[..] {
            [] => &all,
            some => some,
        };
        let pending = &mut active.pending_requests[index];
        let turn = pending.sequence_number + pending.attempts.count();
        pending.previous_operation = (pending.attempts.count() > 0).then_some(pending.operation);
        pending.attempts.increment();
        let (call, deadline) = (pending.call.clone(), pending.started_at.after(timeout_us));
        let member = active.balancer.pick_member(members, turn, now);
        let operation = self.begin_operation(client, member, call, deadline);
        if let Some(active) = self.workloads.get_mut(&client) {
            active.pending_requests[index].operation = operation;
        }
    }

    /// Handles a completed attempt of a workload request. Does nothing if `ended` doesn't belong to a workload.
    ///
    /// Records whether the member was reachable, so that the client can skip unreachable members. Retries the request
    /// if it failed, is safe to resend, and has attempts and time left. Otherwise removes it from the pending requests.
    pub(super) fn finish_or_retry_workload_request(
        &mut self,
        ended: &Operation,
        outcome: &Outcome,
    ) {
        let (now, timeout_us) = (self.environment.now, self.options.client_timeout_us);
        let Some(active) = self.workloads.get_mut(&ended.client) else {
            return;
        };
        let mut requests = active.pending_requests.iter();
        let Some(index) = requests.position(|pending| pending.operation == ended.id) else {
            return;
        };
        let error = match outcome {
            Outcome::Answered(_) => None,
            Outcome::Failed(error) => Some(*error),
        };
        match error {
            Some(ClientError::ConnectionLost | ClientError::ConnectionRefused) => {
                active.balancer.mark_unreachable(ended.member, now)
            }
            Some(_) => {}
            None => active.balancer.mark_reachable(ended.member),
        }
        let pending = &active.pending_requests[index];
        let repeatable = ended.call.is_repeatable(self.options.behaviour());
        let should_retry = error.is_some_and(|error| is_safe_retry(error, repeatable))
            && pending.attempts.can_retry()
            && now < pending.started_at.after(timeout_us);
        if !should_retry {
            active.pending_requests.swap_remove(index);
            return;
        }
        let members = match active.generator.workload.members.len() {
            0 => self.members.len(),
            some => some,
        };
        let (workload_id, sequence_number) =
            (active.generator.workload_id, pending.sequence_number);
        match pending.attempts.backoff_us(members) {
            Some(backoff_us) => {
                let retry = ScheduledEvent::WorkloadRetry {
                    client: ended.client,
                    workload_id,
                    sequence_number,
                };
                self.environment
                    .queue
                    .schedule(now.after(backoff_us), retry);
            }
            None => self.retry_workload_request(ended.client, workload_id, sequence_number),
        }
    }

    /// Retries a workload request, unless its deadline has passed.
    pub(super) fn retry_workload_request(
        &mut self,
        client: ClientId,
        workload_id: u64,
        sequence_number: u64,
    ) {
        let (now, timeout_us) = (self.environment.now, self.options.client_timeout_us);
        let Some(active) = self.active_workload_mut(client, workload_id) else {
            return;
        };
        let Some(index) = active
            .pending_requests
            .iter()
            .position(|pending| pending.sequence_number == sequence_number)
        else {
            return;
        };
        if now >= active.pending_requests[index].started_at.after(timeout_us) {
            active.pending_requests.swap_remove(index);
            return;
        }
        self.send_workload_attempt(client, index);
    }

    /// Passes the outcome of an operation to the client's request generator, which tracks the revisions of the keys.
    pub(super) fn pass_outcome_to_generator(&mut self, operation: &Operation, outcome: &Outcome) {
        if let Some(active) = self.workloads.get_mut(&operation.client) {
            active.generator.record_outcome(&operation.call, outcome);
        }
    }

    /// Looks up `operation` as the latest attempt of one of the client's unfinished workload requests. Returns `None`
    /// if there is no such request. The returned [`LatestAttempt`] holds the id of the previous attempt, if any.
    pub(super) fn find_workload_attempt(
        &self,
        client: ClientId,
        operation: OperationId,
    ) -> Option<LatestAttempt> {
        let mut requests = self.workloads.get(&client)?.pending_requests.iter();
        let previous = requests
            .rfind(|pending| pending.operation == operation)?
            .previous_operation;
        Some(LatestAttempt { previous })
    }

    /// Returns whether an operation belongs to a workload.
    pub(super) fn is_workload_operation(&self, client: ClientId, operation: OperationId) -> bool {
        let active = self.workloads.get(&client);
        active.is_some_and(|w| {
            w.pending_requests
                .iter()
                .any(|pending| pending.operation == operation)
        })
    }
}
