//! The requests of clients, and the answers that they get.

use super::Checker;
use quorum_cluster::{
    Call, ClientSubcommand, OperationId, Outcome, Packet, ProcessId, ProgramEvent, RpcId, World,
};
use quorum_kv::{Request, ResponseBody};
use quorum_raft::NodeId;
use std::sync::Arc;

impl Checker {
    /// Called when a client sends a request.
    #[inline(never)]
    pub(super) fn called(
        &mut self,
        operation: OperationId,
        member: NodeId,
        call: &Arc<Call>,
        question: Option<RpcId>,
        world: &World,
    ) {
        match &**call {
            Call::Store(request) => {
                if let Request::Range(range) = request {
                    self.one_revision
                        .called(&self.past, operation, member, range);
                }
                if !request.is_serializable() {
                    self.answers.called(operation);
                    self.histories.called(&mut self.report, operation, call);
                }
            }
            Call::Watch(watch) => {
                if let Some(question) = question {
                    let running = world.program(question.run);
                    let told =
                        running.is_some_and(|it| matches!(it.job, ClientSubcommand::Watch(_)));
                    self.watches
                        .called(&self.report, operation, question, &watch.request, told);
                }
            }
            _ => {}
        }
    }

    /// Called when an operation has ended, with an answer or an error.
    #[inline(never)]
    pub(super) fn returned(&mut self, operation: OperationId, outcome: &Outcome) {
        let report = &mut self.report;
        let past = &self.past;
        match outcome {
            Outcome::Answered(answer) => {
                self.answers.answered(report, operation, answer.revision());
                let response = answer.response();
                let found = response.and_then(|response| match &response.body {
                    ResponseBody::Range(found) => Some((response.revision, found)),
                    _ => None,
                });
                self.one_revision.returned(report, past, operation, found);
                self.watches.returned(report, past, operation, Some(answer));
                if let Some(response) = response {
                    self.histories.answered(report, operation, response);
                }
            }
            Outcome::Failed(error) => {
                self.answers.failed(operation);
                self.one_revision.returned(report, past, operation, None);
                self.watches.returned(report, past, operation, None);
                let never = error.is_definite_failure();
                self.histories.failed(report, operation, never);
            }
        }
    }

    /// Called when a message reaches a client.
    pub(super) fn streamed(&mut self, packet: &Packet) {
        if let Packet::Streamed {
            operation,
            number,
            answer,
        } = packet
        {
            let part = (*operation, *number);
            self.watches
                .arrived(&mut self.report, &self.past, part, answer);
        }
    }

    /// Called when a program reports an event.
    pub(super) fn ran(&mut self, run: ProcessId, event: &ProgramEvent) {
        match event {
            ProgramEvent::Watched { answer, .. } => {
                self.watches.says(&mut self.report, run, answer);
            }
            ProgramEvent::Ended(_) => self.watches.ended(run),
            _ => {}
        }
    }
}
