//! Workloads: clients that send requests by themselves.
//!
//! Such a client knows several members. It asks them in turn, and skips one whose connection is
//! gone until it is time to connect again. Each of its attempts is an operation of its own.

mod requests;

use super::World;
use crate::call::Call;
use crate::client::{ClientError, ClientId, Operation, OperationId, Outcome};
use crate::environment::Pending;
use crate::retry::{Attempt, Attempts, Connections, is_safe};
use crate::workload::Workload;
use quorum_raft::NodeId;
use quorum_sim::{FaultId, SimTime};
use requests::Requests;
use std::sync::Arc;

/// A client with a workload.
#[derive(Clone, Debug)]
pub(super) struct Working {
    requests: Requests,
    /// The requests that have no answer yet.
    tries: Vec<Try>,
    /// Which members can be reached.
    connections: Connections,
    /// The fault that began the workload, if it ends by itself.
    pub fault: Option<FaultId>,
}

/// A request that has no answer yet.
#[derive(Clone, Debug)]
struct Try {
    /// The number of the request in the workload.
    turn: u64,
    /// The operation of the latest attempt.
    operation: OperationId,
    /// The operation of the attempt before the latest.
    previous: Option<OperationId>,
    call: Arc<Call>,
    /// When the first attempt was made.
    begun: SimTime,
    attempts: Attempts,
}

impl World {
    /// The workload of a client; `None` if it has none.
    pub fn workload_of(&self, client: ClientId) -> Option<&Workload> {
        let working = self.workloads.get(&client);
        working.map(|working| &working.requests.workload)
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
        let number = self.workload_count;
        let working = Working {
            requests: Requests::new(workload, number, client, self.seed()),
            tries: Vec::new(),
            connections: Connections::default(),
            fault,
        };
        self.workloads.insert(client, working);
        self.plan_work(client);
    }

    /// Plans the next request of a workload.
    fn plan_work(&mut self, client: ClientId) {
        if let Some(working) = self.workloads.get_mut(&client) {
            let at = self.environment.now.after(working.requests.gap_us());
            let next = Pending::Work(client, working.requests.number);
            self.environment.queue.schedule(at, next);
        }
    }

    /// The client's work, if it still is this workload: an alarm for an earlier one means nothing.
    fn working(&mut self, client: ClientId, number: u64) -> Option<&mut Working> {
        let working = self.workloads.get_mut(&client)?;
        (working.requests.number == number).then_some(working)
    }

    /// Makes up and sends the next request of a workload.
    pub(super) fn work(&mut self, client: ClientId, number: u64) {
        let now = self.environment.now;
        let Some(working) = self.working(client, number) else {
            return;
        };
        let (request, turn) = working.requests.make_up();
        working.tries.push(Try {
            turn,
            operation: OperationId::default(),
            previous: None,
            call: Arc::new(Call::Store(request)),
            begun: now,
            attempts: Attempts::default(),
        });
        let place = working.tries.len() - 1;
        self.send_work(client, place);
        self.plan_work(client);
    }

    /// Sends a request to the member whose turn it is.
    fn send_work(&mut self, client: ClientId, place: usize) {
        let all: Vec<NodeId> = self.members.ids().collect();
        let (now, patience) = (self.environment.now, self.options.client_timeout_us);
        let Some(working) = self.workloads.get_mut(&client) else {
            return;
        };
        let members = match &working.requests.workload.members[..] {
            [] => &all,
            some => some,
        };
        let tried = &mut working.tries[place];
        let turn = tried.turn + tried.attempts.count();
        tried.previous = (tried.attempts.count() > 0).then_some(tried.operation);
        tried.attempts.add();
        let (call, deadline) = (tried.call.clone(), tried.begun.after(patience));
        let member = working.connections.pick(members, turn, now);
        let operation = self.call(client, member, call, deadline);
        if let Some(working) = self.workloads.get_mut(&client) {
            working.tries[place].operation = operation;
        }
    }

    /// Called when an operation has ended. If it belongs to a workload, the client may send the
    /// request again.
    pub(super) fn maybe_retry_work(&mut self, ended: &Operation, outcome: &Outcome) {
        let (now, patience) = (self.environment.now, self.options.client_timeout_us);
        let Some(working) = self.workloads.get_mut(&ended.client) else {
            return;
        };
        let mut tries = working.tries.iter();
        let Some(place) = tries.position(|tried| tried.operation == ended.id) else {
            return;
        };
        let error = match outcome {
            Outcome::Answered(_) => None,
            Outcome::Failed(error) => Some(*error),
        };
        match error {
            Some(ClientError::ConnectionLost | ClientError::ConnectionRefused) => {
                working.connections.lost(ended.member, now)
            }
            Some(_) => {}
            None => working.connections.answered(ended.member),
        }
        let tried = &working.tries[place];
        let repeatable = ended.call.may_be_repeated(self.options.behaviour());
        let again = error.is_some_and(|error| is_safe(error, repeatable))
            && tried.attempts.may_go_on()
            && now < tried.begun.after(patience);
        if !again {
            working.tries.swap_remove(place);
            return;
        }
        let members = match working.requests.workload.members.len() {
            0 => self.members.len(),
            some => some,
        };
        let (number, turn) = (working.requests.number, tried.turn);
        match tried.attempts.rest_us(members) {
            Some(rest) => {
                let again = Pending::WorkRetry(ended.client, number, turn);
                self.environment.queue.schedule(now.after(rest), again);
            }
            None => self.retry_work(ended.client, number, turn),
        }
    }

    /// Sends a request of a workload again, if there is time left.
    pub(super) fn retry_work(&mut self, client: ClientId, number: u64, turn: u64) {
        let (now, patience) = (self.environment.now, self.options.client_timeout_us);
        let Some(working) = self.working(client, number) else {
            return;
        };
        let Some(place) = working.tries.iter().position(|tried| tried.turn == turn) else {
            return;
        };
        if now >= working.tries[place].begun.after(patience) {
            working.tries.swap_remove(place);
            return;
        }
        self.send_work(client, place);
    }

    /// Remembers what a workload has seen of a key.
    pub(super) fn learn(&mut self, operation: &Operation, outcome: &Outcome) {
        if let Some(working) = self.workloads.get_mut(&operation.client) {
            working.requests.learn(&operation.call, outcome);
        }
    }

    /// Looks up `operation`, if it is the latest attempt of an open request of the client's workload.
    pub(super) fn workload_attempt(
        &self,
        client: ClientId,
        operation: OperationId,
    ) -> Option<Attempt> {
        let mut tries = self.workloads.get(&client)?.tries.iter();
        let previous = tries.rfind(|tried| tried.operation == operation)?.previous;
        Some(Attempt { previous })
    }

    /// Returns whether an operation belongs to a workload.
    pub(super) fn is_of_workload(&self, client: ClientId, operation: OperationId) -> bool {
        let working = self.workloads.get(&client);
        working.is_some_and(|w| w.tries.iter().any(|tried| tried.operation == operation))
    }
}
