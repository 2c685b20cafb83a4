//! Signals to the process of a client: it is stopped, continued, or killed.

use super::super::action::Signal;
use super::super::action_error::ActionError;
use super::super::address::Address;
use super::super::client::{ClientError, ClientId, OperationId, Outcome};
use super::super::program::{Input, RunId};
use super::super::require::require;
use super::super::trace::SharedPacket;
use super::{Pending, World};
use quorum_sim::{FaultId, Flight, FlightId};

/// A stopped process, with what it will handle when it continues, in order.
#[derive(Clone, Debug, Default)]
pub(super) struct Stopped {
    waits: Vec<Late>,
    /// The fault that stopped it, if it continues by itself.
    pub fault: Option<FaultId>,
}

/// A message or an event that a stopped process has not noticed yet.
#[derive(Clone, Debug)]
enum Late {
    Message(FlightId, Flight<Address, SharedPacket>),
    Event(Pending),
}

impl World {
    /// Returns whether the process of a client is stopped.
    pub fn is_stopped(&self, client: ClientId) -> bool {
        self.stopped.get(&client).is_some()
    }

    /// Returns whether a client has a process: a program, a workload, or a request that has no
    /// answer yet.
    pub fn has_process(&self, client: ClientId) -> bool {
        self.runs.values().any(|run| run.client == client)
            || self.workload_of(client).is_some()
            || self.waiting().any(|operation| operation.client == client)
    }

    pub(super) fn check_signal(&self, client: ClientId, signal: Signal) -> Result<(), ActionError> {
        if client.is_resident() && signal == Signal::Kill {
            return self.check_worker(client, true);
        }
        require(self.has_process(client), ActionError::NoProcess(client))?;
        match signal {
            Signal::Stop => self.check_awake(client),
            Signal::Continue => require(self.is_stopped(client), ActionError::NotStopped(client)),
            Signal::Kill => Ok(()),
        }
    }

    /// Checks that a client is not stopped: a stopped process does nothing new.
    pub(super) fn check_awake(&self, client: ClientId) -> Result<(), ActionError> {
        require(!self.is_stopped(client), ActionError::IsStopped(client))
    }

    pub(super) fn signal(&mut self, client: ClientId, signal: Signal, fault: Option<FaultId>) {
        match signal {
            Signal::Stop => {
                let waits = Vec::new();
                self.stopped.insert(client, Stopped { waits, fault });
            }
            Signal::Continue => {
                let late = self.stopped.remove(&client).unwrap_or_default();
                for late in late.waits {
                    match late {
                        Late::Message(id, flight) => self.deliver(id, flight),
                        Late::Event(event) => self.happen(event),
                    }
                }
            }
            Signal::Kill => {
                self.note_crash(client, fault);
                self.kill(client);
            }
        }
    }

    /// Ends everything that the client does, without cleaning up: it holds its locks until their
    /// leases expire.
    fn kill(&mut self, client: ClientId) {
        self.stopped.remove(&client);
        self.set_workload(client, None, None);
        let programs = self.runs.iter().filter(|(_, run)| run.client == client);
        let programs: Vec<RunId> = programs.map(|(id, _)| *id).collect();
        for run in programs {
            self.with_run(run, |run, out| run.feed(out, Input::Exit));
        }
        let asked = self
            .waiting()
            .filter(|operation| operation.client == client);
        let asked: Vec<OperationId> = asked.map(|operation| operation.id).collect();
        for operation in asked {
            self.finish(operation, Outcome::Failed(ClientError::Canceled));
        }
    }

    /// Keeps an event for later if it concerns a stopped process. Otherwise returns the event.
    pub(super) fn put_off(&mut self, event: Pending) -> Option<Pending> {
        if self.stopped.is_empty() {
            return Some(event);
        }
        let whose = match &event {
            Pending::ClientTimeout(operation) | Pending::Retry(operation) => {
                self.waiting.get(operation).map(|asked| asked.client)
            }
            Pending::Work(client, _) | Pending::WorkRetry(client, ..) => Some(*client),
            Pending::Run(run, _) => self.runs.get(run).map(|run| run.client),
            Pending::Land(_) | Pending::Alarm(..) | Pending::Timed(_) => None,
        };
        match whose.and_then(|client| self.stopped.get_mut(&client)) {
            Some(stopped) => {
                stopped.waits.push(Late::Event(event));
                None
            }
            None => Some(event),
        }
    }

    /// Keeps a message for a stopped client.
    pub(super) fn put_off_message(
        &mut self,
        client: ClientId,
        id: FlightId,
        flight: Flight<Address, SharedPacket>,
    ) {
        if let Some(stopped) = self.stopped.get_mut(&client) {
            stopped.waits.push(Late::Message(id, flight));
        }
    }
}
