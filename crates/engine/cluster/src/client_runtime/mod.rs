//! The runtime of client programs: a simulation of `etcdctl` and etcd's client library.
//!
//! A [`ClientProgram`] connects to its endpoints, sends RPCs over any ready connection, retries them when that is safe,
//! and gives up at their deadline. It accesses the simulated world only through its [`ProgramContext`]. The
//! `subcommands` module implements the `etcdctl` subcommands on top of these RPCs, and `kube` implements the components
//! of the Kubernetes demo.
//!
//! An RPC is one logical call, including its retries. The simulation's trace records each attempt as a separate
//! operation, with its own `TraceEventKind::Called` event. These events carry the RPC's ID, which links the attempts of
//! one RPC, such as a watch and its resumption on another member.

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
use subcommands::{ContenderKey, Lease, Step};

/// The final result of an RPC, after any retries.
type RpcResult = Result<CallResponse, ClientError>;

/// The result of handling one RPC's response in an `etcdctl` subcommand. An error terminates the client process.
type StepResult = Result<(), ProgramError>;

/// A running client process: an `etcdctl` command or a component of the Kubernetes demo.
#[derive(Clone, Debug, Default)]
pub(super) struct ClientProgram {
    pub client: ClientId,
    pub program: Arc<Program>,
    started_at: SimTime,
    connections: Vec<Connection>,
    pending_rpcs: Vec<Rpc>,
    /// The sequence number of the most recently started RPC.
    last_rpc_number: u64,
    /// The identity sent with each request, which stands in for etcd's auth token. Set by logging in with `--user`.
    auth_identity: Caller,
    /// The number of watches that `etcdctl watch` has started. Used to number the next one.
    watch_count: u64,
    /// The etcd lease that this client keeps alive, for `lease keep-alive`, `lock` or `elect`.
    lease: Option<Lease>,
    /// The key that this client created for `etcdctl lock` or `etcdctl elect`. It is deleted if the client is
    /// interrupted, so that the next client in line can proceed.
    key_to_release: Option<ContenderKey>,
    /// Whether the client process was interrupted (Ctrl-C). It may still be releasing a lock before it exits.
    interrupted: bool,
    pub exited: bool,
    /// The state of the Kubernetes kubelet or controller manager that this process runs. `None` for an `etcdctl`
    /// command.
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

    /// Returns whether this client process is waiting for a response to `operation`.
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

    /// Terminates the client process and cancels its pending RPCs.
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

    /// Returns the deadline of the whole command (etcdctl's `--command-timeout`).
    fn command_deadline(&self) -> SimTime {
        self.started_at.after(self.program.command_timeout_us)
    }

    /// Handles interactive input, such as a line typed into `etcdctl watch -i`.
    pub(super) fn handle_input(&mut self, ctx: &mut ProgramContext, input: Input) {
        match input {
            Input::Watch(request) => self.add_watch(ctx, request),
            Input::Progress => self.request_watch_progress(ctx),
            Input::Exit => self.exit(ctx, ProgramExit::Interrupted),
        }
    }

    /// Interrupts the client process, as Ctrl-C does. `etcdctl lock` and `etcdctl elect` delete their key before they
    /// exit.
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
