//! The handle through which a client process, such as a running `etcdctl` command, sends messages, sets timers and
//! emits trace events.

use super::{Environment, ProcessTimer, ScheduledEvent};
use crate::call::CallResponse;
use crate::client::{ClientId, OperationId, Outcome};
use crate::program::{ProcessId, ProgramEvent};
use crate::trace::{Packet, TraceEventKind};
use quorum_base::Behaviour;
use quorum_raft::NodeId;
use quorum_sim::SimTime;

/// A client process's handle for side effects: sending messages, setting timers and emitting trace events. All side
/// effects are executed immediately.
pub(crate) struct ProgramContext<'a> {
    pub now: SimTime,
    pub behaviour: Behaviour,
    pub process_id: ProcessId,
    pub client: ClientId,
    pub environment: &'a mut Environment,
    /// Resolves an endpoint to the member that listens there.
    pub resolve_endpoint: &'a dyn Fn(&str) -> Option<NodeId>,
}

impl ProgramContext<'_> {
    /// Records in the trace that a request has completed, as a [`TraceEventKind::Returned`].
    pub(crate) fn emit_returned(&mut self, operation: OperationId, outcome: Outcome) {
        self.environment.emit(TraceEventKind::Returned {
            operation,
            client: self.client,
            outcome,
        });
    }

    /// Records an event of this client process in the trace.
    pub(crate) fn emit(&mut self, event: ProgramEvent) {
        self.environment.emit(TraceEventKind::Ran {
            client: self.client,
            run: self.process_id,
            event: Box::new(event),
        });
    }

    /// Records `response` in the trace as output of this client process. The event is a [`ProgramEvent::Answered`] that
    /// doesn't say which endpoint responded.
    pub(crate) fn emit_response(&mut self, response: CallResponse) {
        let endpoint = String::new();
        self.emit(ProgramEvent::Answered {
            endpoint,
            answer: response,
        });
    }

    pub(crate) fn send(&mut self, member: NodeId, packet: Packet) {
        self.environment.ensure_client_links(self.client, member);
        let (from, to) = (self.client.into(), member.into());
        self.environment.send(from, to, packet.into());
    }

    /// Sets a timer that fires at `at`, or immediately if `at` is in the past. A client that was paused may pass such a
    /// time.
    pub(crate) fn set_timer(&mut self, at: SimTime, timer: ProcessTimer) {
        let event = ScheduledEvent::ProcessTimer(self.process_id, timer);
        self.environment.queue.schedule(at.max(self.now), event);
    }
}
