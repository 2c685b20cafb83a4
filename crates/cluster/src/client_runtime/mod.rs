//! Running programs: what etcd's client library does between a command and its answers.
//!
//! A [`ClientProgram`] connects to its endpoints, asks over any connection that is ready, asks again where that does no
//! harm, and gives up when its time is over. Of the world it sees only its [`ProgramContext`]. What a command does with
//! the answers is in `jobs`, with one file for each kind of command. `kube` has the programs of a shop.
//!
//! Every call is an operation of its own. `Fact::Called` names its question, so a watch that begins again is recognised.

mod connections;
mod kube;
mod rpc;
mod stream;
mod subcommands;

pub(super) use kube::{ComponentRole, ControllerManager, KubeComponent, Kubelet};

use super::call::CallResponse;
use super::client::{ClientError, ClientId, OperationId};
use super::environment::{ProcessTimer, ProgramContext};
use super::program::{Input, Program, ProgramError, ProgramEvent, ProgramExit};
use connections::{Connection, ConnectionState};
use quorum_kv::Caller;
use quorum_sim::SimTime;
use rpc::{Rpc, RpcTarget};
use std::sync::Arc;
use subcommands::{CandidateKey, Lease, Step};

/// What comes of a question.
type RpcResult = Result<CallResponse, ClientError>;

/// Whether a program goes on. An error ends it.
type StepResult = Result<(), ProgramError>;

/// A running program.
#[derive(Clone, Debug, Default)]
pub(super) struct ClientProgram {
    pub client: ClientId,
    pub program: Arc<Program>,
    started_at: SimTime,
    connections: Vec<Connection>,
    pending_rpcs: Vec<Rpc>,
    /// The number of the last question.
    last_rpc_number: u64,
    /// The user in whose name the program asks.
    auth_identity: Caller,
    /// How many watches the program has begun.
    watch_count: u64,
    /// The lease that the program keeps alive.
    lease: Option<Lease>,
    /// The key in a lock or an election that the program has to delete before it ends.
    key_to_release: Option<CandidateKey>,
    /// The program was interrupted, and is cleaning up.
    interrupted: bool,
    pub exited: bool,
    /// If this is a kubelet or the controllers, they take the place of the job.
    pub kube_component: Option<Box<KubeComponent>>,
}

impl ClientProgram {
    pub(super) fn new(client: ClientId, program: Program, now: SimTime) -> ClientProgram {
        ClientProgram {
            client,
            program: Arc::new(program),
            started_at: now,
            ..ClientProgram::default()
        }
    }

    /// Returns whether the program waits for an answer to this operation.
    pub(super) fn is_awaiting(&self, operation: OperationId) -> bool {
        self.pending_rpcs
            .iter()
            .any(|rpc| rpc.in_flight_operation == Some(operation))
    }

    pub(super) fn start(&mut self, ctx: &mut ProgramContext) {
        let endpoints = self.program.endpoints.clone();
        if endpoints.iter().all(|endpoint| endpoint.is_empty()) {
            return self.exit(ctx, ProgramExit::Failed(ProgramError::NoEndpoints));
        }
        self.add_connections(endpoints);
        match self.program.user {
            None => self.start_subcommand(ctx),
            Some(_) => self.log_in(ctx, false),
        }
    }

    /// Ends the program, and cancels the questions that have no answer yet.
    fn exit(&mut self, ctx: &mut ProgramContext, mut exit: ProgramExit) {
        if self.exited {
            return;
        }
        self.exited = true;
        self.cancel_all_rpcs(ctx);
        if self.interrupted {
            exit = ProgramExit::Interrupted;
        }
        ctx.emit(ProgramEvent::Ended(exit));
    }

    fn cancel_all_rpcs(&mut self, ctx: &mut ProgramContext) {
        for rpc in std::mem::take(&mut self.pending_rpcs) {
            self.abort_rpc(ctx, &rpc, ClientError::Canceled);
        }
    }

    /// The time limit of the whole command.
    fn command_deadline(&self) -> SimTime {
        self.started_at.after(self.program.command_timeout_us)
    }

    /// Gives the program more input.
    pub(super) fn handle_input(&mut self, ctx: &mut ProgramContext, input: Input) {
        match input {
            Input::Watch(request) => self.add_watch(ctx, request),
            Input::Progress => self.request_watch_progress(ctx),
            Input::Exit => self.exit(ctx, ProgramExit::Interrupted),
        }
    }

    /// Interrupts the program, as Ctrl-C does.
    pub(super) fn interrupt(&mut self, ctx: &mut ProgramContext) {
        self.interrupted = true;
        match self.key_to_release.take() {
            Some(key) => {
                self.cancel_all_rpcs(ctx);
                self.delete_candidate_key(ctx, key);
            }
            None => self.exit(ctx, ProgramExit::Interrupted),
        }
    }

    pub(super) fn handle_timer(&mut self, ctx: &mut ProgramContext, timer: ProcessTimer) {
        match timer {
            ProcessTimer::RpcDeadline(number) => self.handle_rpc_timeout(ctx, number),
            ProcessTimer::RetryRpc(number) => {
                if let Some(index) = self.rpc_index(number) {
                    self.pending_rpcs[index].in_backoff = false;
                    self.send_queued_rpcs(ctx);
                }
            }
            ProcessTimer::PingStream(number) => self.handle_ping_timer(ctx, number),
            ProcessTimer::Redial(index) => self.redial(ctx, index),
            ProcessTimer::LeaseKeepAlive => self.send_keep_alive(ctx),
            ProcessTimer::KubernetesHeartbeat => self.handle_kube_tick(ctx),
        }
    }
}
