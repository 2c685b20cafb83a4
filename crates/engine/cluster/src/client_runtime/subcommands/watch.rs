//! The `watch` subcommand. It can run several watches at once, and resumes them if their member fails.

use super::Step;
use crate::call::{
    Call, CallResponse, CallResponseBody, Header, WatchCall, WatchRequest, WatchResponse,
};
use crate::client_runtime::{ClientProgram, RpcResult};
use crate::environment::ProgramContext;
use crate::program::{ProgramError, ProgramEvent, ProgramExit};
use crate::trace::StreamRequest;

impl ClientProgram {
    pub(super) fn start_watches(&mut self, ctx: &mut ProgramContext, watches: &[WatchRequest]) {
        if watches.is_empty() {
            ctx.emit(ProgramEvent::Ready);
        }
        for request in watches {
            self.add_watch(ctx, request.clone());
        }
    }

    pub(in crate::client_runtime) fn add_watch(
        &mut self,
        ctx: &mut ProgramContext,
        request: WatchRequest,
    ) {
        self.watch_count += 1;
        self.start_watch_rpc(ctx, Step::Watch(self.watch_count - 1), request);
    }

    /// Starts a watch RPC. `step` selects the handler for its responses.
    ///
    /// For `etcdctl watch`, the RPC sets `require_leader`, so a member that loses its Raft leader cancels the watch.
    /// Other watches, such as those of `lock` and `elect`, stay open without a leader.
    pub(super) fn start_watch_rpc(
        &mut self,
        ctx: &mut ProgramContext,
        step: Step,
        request: WatchRequest,
    ) {
        let call = Call::Watch(WatchCall {
            request,
            require_leader: matches!(step, Step::Watch(_)),
        });
        self.start_rpc_without_deadline(ctx, step, call);
    }

    pub(in crate::client_runtime) fn request_watch_progress(&mut self, ctx: &mut ProgramContext) {
        for rpc in &self.pending_rpcs {
            self.send_stream_request(ctx, rpc, StreamRequest::Progress);
        }
    }

    /// Outputs a response that `etcdctl watch` has received.
    ///
    /// A response that only confirms the creation of a watch is not output. After the last such confirmation, the
    /// process emits [`ProgramEvent::Ready`] to report that all its watches exist.
    pub(super) fn handle_watch_response(
        &mut self,
        ctx: &mut ProgramContext,
        watch: u64,
        response: CallResponse,
    ) {
        if !matches!(&response.body, CallResponseBody::Watch(watch_response) if watch_response.created)
        {
            return ctx.emit(ProgramEvent::Watched {
                watch,
                answer: response,
            });
        }
        let mut watches = self
            .pending_rpcs
            .iter()
            .filter(|rpc| matches!(rpc.continuation, Step::Watch(_)));
        if watches.all(|rpc| rpc.watch_created) {
            ctx.emit(ProgramEvent::Ready);
        }
    }

    /// Reports that the server has canceled a watch, and exits with an error if no other watch remains.
    pub(super) fn handle_watch_canceled(
        &mut self,
        ctx: &mut ProgramContext,
        watch: u64,
        result: RpcResult,
    ) {
        let response = result.unwrap_or_else(|error| CallResponse {
            header: Header::default(),
            body: CallResponseBody::Watch(Box::new(WatchResponse {
                canceled: Some(error.to_string()),
                ..WatchResponse::default()
            })),
        });
        ctx.emit(ProgramEvent::Watched {
            watch,
            answer: response,
        });
        self.exit_if_idle(ctx, ProgramExit::Failed(ProgramError::WatchCanceled));
    }
}
