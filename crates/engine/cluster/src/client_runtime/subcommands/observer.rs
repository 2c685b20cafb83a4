//! The `etcdctl elect --listen` subcommand, which prints each winner of an election among clients. These elections are
//! built on keys and leases, and are unrelated to Raft elections.

use super::candidate::{first_key_value, single_key_watch};
use super::{Step, store_response_body, watch_events};
use crate::call::{CallResponse, CallResponseBody, WatchRequest};
use crate::client_runtime::ClientProgram;
use crate::environment::ProgramContext;
use crate::program::ProgramEvent;
use quorum_kv::{EventType, KeyValue, ResponseBody, SortOrder};

/// A step of `etcdctl elect --listen`, which prints each winner of an election among clients (not a Raft election).
#[derive(Clone, Copy, Debug)]
pub(in crate::client_runtime) enum ObserverStep {
    /// Requesting a lease. `elect --listen` doesn't need one, but the real `etcdctl` creates one anyway.
    GrantLease,
    /// Reading the key of the client that currently leads the `etcdctl elect` election, if any.
    ///
    /// `is_first_query` is `true` for the command's first read. After that read, the command emits
    /// [`crate::ProgramEvent::Ready`] to signal that it has started up.
    GetLeader { is_first_query: bool },
    /// Waiting for a client to enter the `etcdctl elect` election, which has no participants. A client enters by
    /// creating a key under the election's prefix, so this step watches that prefix.
    WaitForCandidate,
    /// Watching the key of the client that leads the `etcdctl elect` election. The command outputs each new value until
    /// the key is deleted.
    WatchLeader,
}

impl ClientProgram {
    pub(super) fn handle_observer_step(
        &mut self,
        ctx: &mut ProgramContext,
        step: ObserverStep,
        response: &CallResponse,
    ) {
        match step {
            ObserverStep::GrantLease => {
                self.start_session(ctx, response);
                self.query_election_leader(ctx, true);
            }
            ObserverStep::GetLeader { is_first_query } => {
                let start_revision = response.header.revision + 1;
                match store_response_body(response).and_then(first_key_value) {
                    Some(kv) => {
                        self.report_and_watch_election_leader(ctx, response, kv, start_revision)
                    }
                    None => {
                        let prefix = self.candidate_key_prefix();
                        let request = WatchRequest {
                            range_end: quorum_kv::prefix_end(&prefix),
                            ..single_key_watch(prefix, start_revision)
                        };
                        self.start_watch_rpc(
                            ctx,
                            Step::ObserveElection(ObserverStep::WaitForCandidate),
                            request,
                        );
                    }
                }
                if is_first_query {
                    ctx.emit(ProgramEvent::Ready);
                }
            }
            // The server canceled the watch, so query the leader again.
            ObserverStep::WaitForCandidate | ObserverStep::WatchLeader => {
                self.query_election_leader(ctx, false)
            }
        }
    }

    /// Handles the watch events of `etcdctl elect --listen`. Outputs the leading client's key when it is created or
    /// updated, and looks up the next leader when it is deleted.
    pub(super) fn handle_observer_events(
        &mut self,
        ctx: &mut ProgramContext,
        index: usize,
        step: ObserverStep,
        response: &CallResponse,
    ) {
        for event in watch_events(response) {
            match (step, event.kind == EventType::Delete) {
                (ObserverStep::WaitForCandidate, false) => {
                    self.cancel_stream(ctx, index);
                    let start_revision = event.kv.mod_revision.0 + 1;
                    return self.report_and_watch_election_leader(
                        ctx,
                        response,
                        &event.kv,
                        start_revision,
                    );
                }
                (ObserverStep::WatchLeader, true) => {
                    self.cancel_stream(ctx, index);
                    return self.query_election_leader(ctx, false);
                }
                (ObserverStep::WatchLeader, false) => {
                    report_election_leader(ctx, response, &event.kv)
                }
                _ => {}
            }
        }
    }

    fn query_election_leader(&mut self, ctx: &mut ProgramContext, is_first_query: bool) {
        let call = self.oldest_or_newest_key_call(SortOrder::Ascend, 0);
        self.start_rpc_without_deadline(
            ctx,
            Step::ObserveElection(ObserverStep::GetLeader { is_first_query }),
            call,
        );
    }

    /// Outputs `kv`, the key of the client that now leads the `etcdctl elect` election. Then watches that key from
    /// `start_revision` on.
    fn report_and_watch_election_leader(
        &mut self,
        ctx: &mut ProgramContext,
        response: &CallResponse,
        kv: &KeyValue,
        start_revision: u64,
    ) {
        report_election_leader(ctx, response, kv);
        let request = single_key_watch(kv.key.clone(), start_revision);
        self.start_watch_rpc(
            ctx,
            Step::ObserveElection(ObserverStep::WatchLeader),
            request,
        );
    }
}

/// Outputs the key and value of the client that leads the `etcdctl elect` election, in the form of a range response.
fn report_election_leader(ctx: &mut ProgramContext, response: &CallResponse, kv: &KeyValue) {
    let body = CallResponseBody::Store(quorum_kv::Response {
        revision: kv.mod_revision,
        body: ResponseBody::Range(quorum_kv::RangeResponse {
            kvs: vec![kv.clone()],
            more: false,
            count: 0,
        }),
    });
    let header = response.header;
    ctx.emit_response(CallResponse { header, body });
}
