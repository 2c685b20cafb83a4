//! Pausing, resuming and killing client processes with Unix signals.

use super::super::action::Signal;
use super::super::action_error::ActionError;
use super::super::address::Address;
use super::super::client::{ClientError, ClientId, OperationId, Outcome};
use super::super::program::{Input, ProcessId};
use super::super::require::require;
use super::super::trace::SharedPacket;
use super::{ScheduledEvent, World};
use quorum_sim::{FaultId, Flight, FlightId};

/// A client paused by SIGSTOP, with the messages and timers that it will handle in order once it resumes.
#[derive(Clone, Debug, Default)]
pub(super) struct PausedClient {
    deferred: Vec<DeferredInput>,
    /// The id of the temporary fault ([`Action::During`](crate::Action::During)) that paused the client. The client
    /// resumes when that fault ends. `None` if the pause has no time limit.
    pub fault: Option<FaultId>,
}

/// A message or timer event that is queued until a paused client resumes.
#[derive(Clone, Debug)]
enum DeferredInput {
    Message(FlightId, Flight<Address, SharedPacket>),
    Event(ScheduledEvent),
}

impl World {
    /// Returns whether a client is paused by [`Signal::Stop`].
    #[doc(alias = "is_paused")]
    pub fn is_stopped(&self, client: ClientId) -> bool {
        self.paused_clients.get(&client).is_some()
    }

    /// Returns whether a client has a process that could receive a signal: it is running a [`Program`](crate::Program)
    /// or a workload, or is waiting for a response.
    pub fn has_process(&self, client: ClientId) -> bool {
        self.processes
            .values()
            .any(|process| process.client == client)
            || self.workload_of(client).is_some()
            || self
                .pending_operations()
                .any(|operation| operation.client == client)
    }

    pub(super) fn check_signal(&self, client: ClientId, signal: Signal) -> Result<(), ActionError> {
        if client.is_kube_component() && signal == Signal::Kill {
            return self.check_worker_state(client, true);
        }
        require(self.has_process(client), ActionError::NoProcess(client))?;
        match signal {
            Signal::Stop => self.check_not_paused(client),
            Signal::Continue => require(self.is_stopped(client), ActionError::NotStopped(client)),
            Signal::Kill => Ok(()),
        }
    }

    /// Checks that a client isn't paused, since a paused client can't start anything new.
    pub(super) fn check_not_paused(&self, client: ClientId) -> Result<(), ActionError> {
        require(!self.is_stopped(client), ActionError::IsStopped(client))
    }

    pub(super) fn signal_client(
        &mut self,
        client: ClientId,
        signal: Signal,
        fault: Option<FaultId>,
    ) {
        match signal {
            Signal::Stop => {
                let deferred = Vec::new();
                self.paused_clients
                    .insert(client, PausedClient { deferred, fault });
            }
            Signal::Continue => {
                let pending = self.paused_clients.remove(&client).unwrap_or_default();
                for pending in pending.deferred {
                    match pending {
                        DeferredInput::Message(id, flight) => self.deliver(id, flight),
                        DeferredInput::Event(event) => self.handle_event(event),
                    }
                }
            }
            Signal::Kill => {
                self.record_worker_crash(client, fault);
                self.kill_client(client);
            }
        }
    }

    /// Terminates a client's `etcdctl` commands, workload and pending requests without any cleanup. Locks that it holds
    /// aren't released until their leases expire.
    fn kill_client(&mut self, client: ClientId) {
        self.paused_clients.remove(&client);
        self.set_workload(client, None, None);
        let programs = self
            .processes
            .iter()
            .filter(|(_, process)| process.client == client);
        let programs: Vec<ProcessId> = programs.map(|(id, _)| *id).collect();
        for process in programs {
            self.with_process(process, |process, out| {
                process.handle_input(out, Input::Exit)
            });
        }
        let operations = self
            .pending_operations()
            .filter(|operation| operation.client == client);
        let operations: Vec<OperationId> = operations.map(|operation| operation.id).collect();
        for operation in operations {
            self.finish_operation(operation, Outcome::Failed(ClientError::Canceled));
        }
    }

    /// Queues `event` and returns `None` if the event belongs to a paused client. Otherwise returns the event.
    pub(super) fn defer_if_paused(&mut self, event: ScheduledEvent) -> Option<ScheduledEvent> {
        if self.paused_clients.is_empty() {
            return Some(event);
        }
        let owner = match &event {
            ScheduledEvent::ClientTimeout(operation) | ScheduledEvent::RetryRequest(operation) => {
                self.pending_operations
                    .get(operation)
                    .map(|pending| pending.client)
            }
            ScheduledEvent::WorkloadRequest { client, .. }
            | ScheduledEvent::WorkloadRetry { client, .. } => Some(*client),
            ScheduledEvent::ProcessTimer(process, _) => {
                self.processes.get(process).map(|process| process.client)
            }
            ScheduledEvent::MessageArrival(_)
            | ScheduledEvent::MemberTimer { .. }
            | ScheduledEvent::TimedAction(_) => None,
        };
        match owner.and_then(|client| self.paused_clients.get_mut(&client)) {
            Some(paused) => {
                paused.deferred.push(DeferredInput::Event(event));
                None
            }
            None => Some(event),
        }
    }

    /// Queues a message for a paused client, to be delivered when the client resumes.
    pub(super) fn defer_message(
        &mut self,
        client: ClientId,
        id: FlightId,
        flight: Flight<Address, SharedPacket>,
    ) {
        if let Some(paused) = self.paused_clients.get_mut(&client) {
            paused.deferred.push(DeferredInput::Message(id, flight));
        }
    }
}
