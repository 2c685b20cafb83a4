//! Passes client requests and responses to the checkers of client-visible properties.

use super::Checker;
use quorum_cluster::{
    Call, ClientSubcommand, OperationId, Outcome, Packet, ProcessId, ProgramEvent, RpcId, World,
};
use quorum_kv::{Request, ResponseBody};
use quorum_raft::NodeId;
use std::sync::Arc;

impl Checker {
    /// Registers a client's request with the checkers that will verify its response.
    #[inline(never)]
    pub(super) fn on_invoke(
        &mut self,
        operation: OperationId,
        member: NodeId,
        call: &Arc<Call>,
        rpc: Option<RpcId>,
        world: &World,
    ) {
        match &**call {
            Call::Store(request) => {
                if let Request::Range(range) = request {
                    self.read_atomicity
                        .on_invoke(&self.key_history, operation, member, range);
                }
                if !request.is_serializable() {
                    self.freshness.on_invoke(operation);
                    self.linearizability
                        .on_invoke(&mut self.report, operation, call);
                }
            }
            Call::Watch(watch) => {
                if let Some(rpc) = rpc {
                    let running = world.program(rpc.run);
                    let prints_events = running
                        .is_some_and(|program| matches!(program.job, ClientSubcommand::Watch(_)));
                    self.watches.on_stream_opened(
                        &self.report,
                        operation,
                        rpc,
                        &watch.request,
                        prints_events,
                    );
                }
            }
            _ => {}
        }
    }

    /// Passes a client operation's response or error to the checkers for linearizability, freshness, read atomicity and
    /// watches.
    #[inline(never)]
    pub(super) fn on_return(&mut self, operation: OperationId, outcome: &Outcome) {
        let report = &mut self.report;
        let history = &self.key_history;
        match outcome {
            Outcome::Answered(call_response) => {
                self.freshness
                    .on_response(report, operation, call_response.revision());
                let response = call_response.response();
                let range_response = response.and_then(|response| match &response.body {
                    ResponseBody::Range(range_response) => {
                        Some((response.revision, range_response))
                    }
                    _ => None,
                });
                self.read_atomicity
                    .on_return(report, history, operation, range_response);
                self.watches
                    .on_stream_closed(report, history, operation, Some(call_response));
                if let Some(response) = response {
                    self.linearizability
                        .on_response(report, operation, response);
                }
            }
            Outcome::Failed(error) => {
                self.freshness.on_failure(operation);
                self.read_atomicity
                    .on_return(report, history, operation, None);
                self.watches
                    .on_stream_closed(report, history, operation, None);
                let definite_failure = error.is_definite_failure();
                self.linearizability
                    .on_failure(report, operation, definite_failure);
            }
        }
    }

    /// Passes a packet that a client received to the watch checker, if the packet belongs to an open stream such as a
    /// watch. Ignores other packets.
    pub(super) fn on_stream_message(&mut self, packet: &Packet) {
        if let Packet::Streamed {
            operation,
            number,
            answer: call_response,
        } = packet
        {
            self.watches.on_stream_message(
                &mut self.report,
                &self.key_history,
                *operation,
                *number,
                call_response,
            );
        }
    }

    /// Tells the watch checker when a client process, such as `etcdctl watch`, prints a watch response or exits.
    pub(super) fn on_program_event(&mut self, process: ProcessId, event: &ProgramEvent) {
        match event {
            ProgramEvent::Watched {
                answer: call_response,
                ..
            } => {
                self.watches
                    .check_printed_response(&mut self.report, process, call_response);
            }
            ProgramEvent::Ended(_) => self.watches.on_process_exit(process),
            _ => {}
        }
    }
}
