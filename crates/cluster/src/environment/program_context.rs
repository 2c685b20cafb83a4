//! What a running program sees of the world.

use super::{Environment, ProcessTimer, ScheduledEvent};
use crate::call::CallResponse;
use crate::client::{ClientId, OperationId, Outcome};
use crate::program::{ProcessId, ProgramEvent};
use crate::trace::{Packet, TraceEventKind};
use quorum_base::Behaviour;
use quorum_raft::NodeId;
use quorum_sim::SimTime;

/// Takes what a running program wants to happen, which happens at once.
pub(crate) struct ProgramContext<'a> {
    pub now: SimTime,
    pub behaviour: Behaviour,
    pub process_id: ProcessId,
    pub client: ClientId,
    pub environment: &'a mut Environment,
    /// Finds the member that listens at an endpoint.
    pub resolve_endpoint: &'a dyn Fn(&str) -> Option<NodeId>,
}

impl ProgramContext<'_> {
    /// Notes that an operation has ended.
    pub fn emit_returned(&mut self, operation: OperationId, outcome: Outcome) {
        self.environment.emit(TraceEventKind::Returned {
            operation,
            client: self.client,
            outcome,
        });
    }

    /// Reports an event of the program.
    pub fn emit(&mut self, event: ProgramEvent) {
        self.environment.emit(TraceEventKind::Ran {
            client: self.client,
            run: self.process_id,
            event: Box::new(event),
        });
    }

    /// Reports the answer to a call of the whole program.
    pub fn emit_response(&mut self, response: CallResponse) {
        let endpoint = String::new();
        self.emit(ProgramEvent::Answered {
            endpoint,
            answer: response,
        });
    }

    pub fn send(&mut self, member: NodeId, packet: Packet) {
        self.environment.ensure_client_links(self.client, member);
        let (from, to) = (self.client.into(), member.into());
        self.environment.send(from, to, packet.into());
    }

    /// Calls the program at this time, or now if that has passed: the client may have been stopped.
    pub fn set_timer(&mut self, at: SimTime, timer: ProcessTimer) {
        let event = ScheduledEvent::ProcessTimer(self.process_id, timer);
        self.environment.queue.schedule(at.max(self.now), event);
    }
}
