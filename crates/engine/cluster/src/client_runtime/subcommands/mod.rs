//! The `etcdctl` subcommands, implemented as state machines.
//!
//! A subcommand is a sequence of steps. Each RPC carries a [`Step`], a continuation with all the state needed to handle
//! the RPC's result. The step's handler starts the next RPC or exits the program.
//!
//! To follow a subcommand, start at its match arm in `ClientProgram::start_subcommand`. The subcommand's module defines
//! its steps, followed by their handlers.

mod candidate;
mod cluster;
mod endpoints;
mod lease;
mod observer;
mod users;
mod v2;
mod watch;

pub(super) use candidate::ContenderKey;
pub(super) use lease::Lease;

use super::kube::KubeStep;
use super::{ClientProgram, Rpc, RpcResult, RpcTarget, StepResult};
use crate::call::{Call, CallResponse, CallResponseBody};
use crate::environment::ProgramContext;
use crate::program::{ClientSubcommand, Elect, Lock, ProgramError, ProgramEvent, ProgramExit};
use candidate::ContenderStep;
use cluster::{DisarmStep, MoveLeaderStep};
use endpoints::{HealthCheck, list_alarms_call};
use lease::lease_grant_call;
use observer::ObserverStep;
use quorum_kv::{AuthRequest, Event, Request, ResponseBody};
use users::{AuthEnableStep, UserDetailStep};
use v2::{V2Attempt, V2Step};

/// The default TTL of the lease that a client creates for a lock or an election, in seconds (as in etcd's
/// `concurrency.NewSession`).
const DEFAULT_SESSION_TTL_S: i64 = 60;

/// The state of an `etcdctl` subcommand while it waits for an RPC. Each RPC carries a `Step`, which selects the handler
/// for its result.
///
/// If a subcommand sends several kinds of RPC, its variant holds another enum that tells them apart.
#[derive(Clone, Debug, Default)]
pub(super) enum Step {
    /// Requesting an auth token for `--user`. `is_reauth` is `true` when replacing a token. Like etcd's client, this
    /// client replaces its token when a member rejects it, and before reopening a watch.
    LogIn {
        is_reauth: bool,
    },
    /// Waiting for the subcommand's last response. The client then outputs that response and exits.
    #[default]
    FinalResponse,
    /// Listing the members for `--cluster`. The subcommand then queries their client URLs instead of the endpoints that
    /// the user gave.
    ListMembers,
    /// Querying one of several endpoints in turn, as `endpoint status` does. Holds the index of that endpoint's
    /// connection.
    QueryEndpoint(usize),
    EndpointHealth(HealthCheck),
    /// Running one of the watches of `etcdctl watch`. Holds the watch's number, counted from 0. The RPC only completes
    /// when the watch is canceled.
    Watch(u64),
    /// Renewing the etcd lease that this client keeps alive, such as the lease of a lock.
    LeaseKeepAlive,
    Campaign(ContenderStep),
    ObserveElection(ObserverStep),
    MoveLeader(MoveLeaderStep),
    /// Adding a member (`etcdctl member add`). If the simulation's behaviour version ([`crate::WorldOptions::edition`])
    /// is below 2, the client also lists the members afterwards.
    MemberAdd,
    AlarmDisarm(DisarmStep),
    UserDetail(UserDetailStep),
    AuthEnable(AuthEnableStep),
    V2(V2Attempt),
    Kube(KubeStep),
}

impl ClientProgram {
    /// Starts the first RPC of the `etcdctl` subcommand that this client process runs.
    pub(super) fn start_subcommand(&mut self, ctx: &mut ProgramContext) {
        let program = self.program.clone();
        match &program.job {
            ClientSubcommand::Call(call) => self.start_rpc_with_command_deadline(
                ctx,
                Step::FinalResponse,
                call.clone(),
                RpcTarget::AnyEndpoint,
            ),
            ClientSubcommand::Patient(call) => {
                self.start_rpc_without_deadline(ctx, Step::FinalResponse, call.clone())
            }
            ClientSubcommand::Each(_) => self.query_endpoint(ctx, 0),
            ClientSubcommand::Health => self.start_health_checks(ctx, 0),
            ClientSubcommand::EachMember(_) | ClientSubcommand::HealthOfMembers => {
                self.start_rpc_with_command_deadline(
                    ctx,
                    Step::ListMembers,
                    Call::MemberList(true),
                    RpcTarget::AnyEndpoint,
                );
            }
            ClientSubcommand::Watch(watches) => self.start_watches(ctx, watches),
            ClientSubcommand::KeepAlive(id) => self.start_keep_alive(ctx, *id, None),
            ClientSubcommand::Lock(Lock { ttl, .. })
            | ClientSubcommand::Elect(Elect { ttl, .. }) => {
                self.start_rpc_without_deadline(
                    ctx,
                    Step::Campaign(ContenderStep::GrantLease),
                    lease_grant_call(*ttl),
                );
            }
            ClientSubcommand::Observe(_) => self.start_rpc_without_deadline(
                ctx,
                Step::ObserveElection(ObserverStep::GrantLease),
                lease_grant_call(DEFAULT_SESSION_TTL_S),
            ),
            ClientSubcommand::MoveLeader(to) => self.find_leader_endpoint(ctx, *to, 0),
            ClientSubcommand::MemberAdd(new) => {
                let call = Call::MemberAdd(new.clone());
                self.start_rpc_with_command_deadline(
                    ctx,
                    Step::MemberAdd,
                    call,
                    RpcTarget::AnyEndpoint,
                );
            }
            ClientSubcommand::Disarm => self.start_rpc_with_command_deadline(
                ctx,
                Step::AlarmDisarm(DisarmStep::ListAlarms),
                list_alarms_call(),
                RpcTarget::AnyEndpoint,
            ),
            ClientSubcommand::UserDetail(user) => {
                let call = auth_call(AuthRequest::UserGet(user.clone()));
                self.start_rpc_without_deadline(
                    ctx,
                    Step::UserDetail(UserDetailStep::GetUser),
                    call,
                );
            }
            ClientSubcommand::AuthEnable => {
                let call = auth_call(AuthRequest::Enable);
                self.start_rpc_without_deadline(
                    ctx,
                    Step::AuthEnable(AuthEnableStep::Enable),
                    call,
                );
            }
            ClientSubcommand::V2(_) => {
                self.start_v2_rpc(ctx, 0, V2Step::SyncEndpoints, Call::MemberList(false))
            }
        }
    }

    /// Passes the final result of an RPC to the subcommand that sent it, and exits the client process if the subcommand
    /// fails.
    pub(super) fn complete_rpc(&mut self, ctx: &mut ProgramContext, rpc: Rpc, result: RpcResult) {
        if let Err(error) = self.run_step(ctx, rpc, result) {
            self.exit(ctx, ProgramExit::Failed(error));
        }
    }

    /// Calls the result handler that the RPC's [`Step`] selects.
    fn run_step(&mut self, ctx: &mut ProgramContext, rpc: Rpc, result: RpcResult) -> StepResult {
        match rpc.continuation {
            Step::LogIn { is_reauth } => self.handle_login_result(ctx, is_reauth, result)?,
            Step::FinalResponse => self.report_and_exit(ctx, result?),
            Step::ListMembers => {
                self.handle_member_list(ctx, result.map_err(ProgramError::Members)?)
            }
            Step::QueryEndpoint(index) => self.handle_endpoint_result(ctx, index, result),
            Step::EndpointHealth(step) => self.handle_health_step(ctx, step, result),
            Step::Watch(number) => self.handle_watch_canceled(ctx, number, result),
            Step::LeaseKeepAlive => self.handle_keep_alive_result(ctx, result),
            Step::Campaign(step) => self.handle_candidate_step(ctx, step, result?),
            Step::ObserveElection(step) => self.handle_observer_step(ctx, step, &result?),
            Step::MoveLeader(step) => self.handle_move_leader_step(ctx, step, &result?),
            Step::MemberAdd => self.handle_member_added(ctx, result?),
            Step::AlarmDisarm(step) => self.handle_disarm_step(ctx, step, result?),
            Step::UserDetail(step) => self.handle_user_detail_step(ctx, step, result?),
            Step::AuthEnable(step) => self.handle_auth_enable_step(ctx, step, result)?,
            Step::V2(step) => self.handle_v2_step(ctx, step, rpc.call, result)?,
            Step::Kube(step) => self.handle_kube_step(ctx, step, result),
        }
        Ok(())
    }

    /// Passes a stream message to the subcommand that opened the stream. `index` is the stream's position in
    /// `pending_rpcs`.
    pub(super) fn dispatch_stream_message(
        &mut self,
        ctx: &mut ProgramContext,
        index: usize,
        response: CallResponse,
    ) {
        let is_new = self.track_watch_progress(index, &response);
        match self.pending_rpcs[index].continuation {
            Step::V2(_) => ctx.emit(ProgramEvent::Ready),
            _ if !is_new => {}
            Step::Watch(number) => self.handle_watch_response(ctx, number, response),
            Step::Campaign(_) => self.handle_predecessor_events(ctx, index, &response),
            Step::ObserveElection(step) => self.handle_observer_events(ctx, index, step, &response),
            Step::Kube(_) => self.handle_object_events(ctx, &response),
            _ => {}
        }
    }

    /// Outputs `response` and exits the client process successfully.
    fn report_and_exit(&mut self, ctx: &mut ProgramContext, response: CallResponse) {
        ctx.emit_response(response);
        self.exit(ctx, ProgramExit::Done);
    }

    /// Exits the client process if it has no pending RPCs other than logins.
    fn exit_if_idle(&mut self, ctx: &mut ProgramContext, exit: ProgramExit) {
        let is_login = |rpc: &Rpc| matches!(rpc.continuation, Step::LogIn { .. });
        if self.pending_rpcs.iter().all(is_login) {
            self.exit(ctx, exit);
        }
    }
}

/// Returns the body of a key-value store response, or `None` for any other kind of response.
fn store_response_body(response: &CallResponse) -> Option<&ResponseBody> {
    response
        .response()
        .map(|store_response| &store_response.body)
}

/// Returns the events in a watch response, or an empty slice for any other kind of response.
fn watch_events(response: &CallResponse) -> &[Event] {
    match &response.body {
        CallResponseBody::Watch(watch_response) => &watch_response.events,
        _ => &[],
    }
}

fn auth_call(request: AuthRequest) -> Call {
    Call::Store(Request::Auth(request))
}
