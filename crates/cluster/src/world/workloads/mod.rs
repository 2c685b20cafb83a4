//! Workloads: clients that send requests by themselves.
//!
//! Such a client knows several members. It asks them in turn, and skips one whose connection is
//! gone until it is time to connect again. Each of its attempts is an operation of its own.

mod generator;

use super::World;
use crate::call::Call;
use crate::client::{ClientError, ClientId, Operation, OperationId, Outcome};
use crate::environment::ScheduledEvent;
use crate::retry::{Attempt, AttemptCounter, Balancer, is_safe_retry};
use crate::workload::Workload;
use generator::RequestGenerator;
use quorum_raft::NodeId;
use quorum_sim::{FaultId, SimTime};
use std::sync::Arc;

/// A client with a workload.
#[derive(Clone, Debug)]
pub(super) struct ActiveWorkload {
    generator: RequestGenerator,
    /// The requests that have no answer yet.
    pending_requests: Vec<PendingRequest>,
    /// Which members can be reached.
    balancer: Balancer,
    /// The fault that began the workload, if it ends by itself.
    pub fault: Option<FaultId>,
}

/// A request that has no answer yet.
#[derive(Clone, Debug)]
struct PendingRequest {
    /// The number of the request in the workload.
    sequence_number: u64,
    /// The operation of the latest attempt.
    operation: OperationId,
    /// The operation of the attempt before the latest.
    previous_operation: Option<OperationId>,
    call: Arc<Call>,
    /// When the first attempt was made.
    started_at: SimTime,
    attempts: AttemptCounter,
}

impl World {
    /// The workload of a client; `None` if it has none.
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

    /// Plans the next request of a workload.
    fn schedule_workload_request(&mut self, client: ClientId) {
        if let Some(active) = self.workloads.get_mut(&client) {
            let at = self.environment.now.after(active.generator.next_delay_us());
            let next = ScheduledEvent::WorkloadRequest(client, active.generator.workload_id);
            self.environment.queue.schedule(at, next);
        }
    }

    /// The client's work, if it still is this workload: an alarm for an earlier one means nothing.
    fn active_workload_mut(
        &mut self,
        client: ClientId,
        workload_id: u64,
    ) -> Option<&mut ActiveWorkload> {
        let active = self.workloads.get_mut(&client)?;
        (active.generator.workload_id == workload_id).then_some(active)
    }

    /// Makes up and sends the next request of a workload.
    pub(super) fn issue_workload_request(&mut self, client: ClientId, workload_id: u64) {
        let now = self.environment.now;
        let Some(active) = self.active_workload_mut(client, workload_id) else {
            return;
        };
        let (request, sequence_number) = active.generator.next_request();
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

    /// Sends a request to the member whose turn it is.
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

    /// Called when an operation has ended. If it belongs to a workload, the client may send the
    /// request again.
    pub(super) fn maybe_retry_workload_request(&mut self, ended: &Operation, outcome: &Outcome) {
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
        let again = error.is_some_and(|error| is_safe_retry(error, repeatable))
            && pending.attempts.can_retry()
            && now < pending.started_at.after(timeout_us);
        if !again {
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
                let again =
                    ScheduledEvent::WorkloadRetry(ended.client, workload_id, sequence_number);
                self.environment
                    .queue
                    .schedule(now.after(backoff_us), again);
            }
            None => self.retry_workload_request(ended.client, workload_id, sequence_number),
        }
    }

    /// Sends a request of a workload again, if there is time left.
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

    /// Remembers what a workload has seen of a key.
    pub(super) fn record_workload_outcome(&mut self, operation: &Operation, outcome: &Outcome) {
        if let Some(active) = self.workloads.get_mut(&operation.client) {
            active.generator.record_outcome(&operation.call, outcome);
        }
    }

    /// Looks up `operation`, if it is the latest attempt of an open request of the client's workload.
    pub(super) fn workload_attempt(
        &self,
        client: ClientId,
        operation: OperationId,
    ) -> Option<Attempt> {
        let mut requests = self.workloads.get(&client)?.pending_requests.iter();
        let previous = requests
            .rfind(|pending| pending.operation == operation)?
            .previous_operation;
        Some(Attempt { previous })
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
