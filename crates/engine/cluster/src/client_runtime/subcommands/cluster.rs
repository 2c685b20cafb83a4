//! The cluster administration subcommands `move-leader`, `member add` and `alarm disarm`.

use super::endpoints::alarm_call;
use super::{Step, store_response_body};
use crate::call::{Call, CallResponse, CallResponseBody};
use crate::client_runtime::{ClientProgram, RpcTarget};
use crate::environment::ProgramContext;
use crate::program::{ProgramEvent, ProgramExit};
use quorum_kv::{AlarmAction, ResponseBody};

/// A step of `etcdctl move-leader`. The command first finds the leader among its endpoints, because only the leader can
/// transfer leadership.
#[derive(Clone, Copy, Debug)]
pub(in crate::client_runtime) enum MoveLeaderStep {
    /// Requesting the status of the endpoint at `endpoint_index`, to see whether it is the leader. `to` is the ID of
    /// the member that should take over.
    FindLeader { to: u64, endpoint_index: usize },
    /// Waiting for leadership to move from the member with the ID `from` to the member with the ID `to`.
    Transfer { from: u64, to: u64 },
}

impl ClientProgram {
    /// Requests the status of the endpoint at `endpoint_index` to see whether it is the leader. Exits if no endpoints
    /// are left. `to` is the ID of the member that `move-leader` should make the leader.
    pub(super) fn find_leader_endpoint(
        &mut self,
        ctx: &mut ProgramContext,
        to: u64,
        endpoint_index: usize,
    ) {
        if endpoint_index == self.program.endpoints.len() {
            ctx.emit(ProgramEvent::NoLeaderEndpoint);
            return self.exit(ctx, ProgramExit::Done);
        }
        let step = Step::MoveLeader(MoveLeaderStep::FindLeader { to, endpoint_index });
        self.start_rpc_with_command_deadline(
            ctx,
            step,
            Call::Status,
            RpcTarget::Connection(endpoint_index),
        );
    }

    pub(super) fn handle_move_leader_step(
        &mut self,
        ctx: &mut ProgramContext,
        step: MoveLeaderStep,
        response: &CallResponse,
    ) {
        match step {
            MoveLeaderStep::FindLeader { to, endpoint_index } => {
                let from = response.header.member_id;
                if !matches!(&response.body, CallResponseBody::Status(status) if status.leader == from)
                {
                    return self.find_leader_endpoint(ctx, to, endpoint_index + 1);
                }
                let step = Step::MoveLeader(MoveLeaderStep::Transfer { from, to });
                self.start_rpc_with_command_deadline(
                    ctx,
                    step,
                    Call::MoveLeader(to),
                    RpcTarget::Connection(endpoint_index),
                );
            }
            MoveLeaderStep::Transfer { from, to } => {
                ctx.emit(ProgramEvent::Moved { from, to });
                self.exit(ctx, ProgramExit::Done);
            }
        }
    }

    pub(super) fn handle_member_added(&mut self, ctx: &mut ProgramContext, response: CallResponse) {
        if ctx.behaviour.member_add_skips_member_list() {
            return self.report_and_exit(ctx, response);
        }
        ctx.emit_response(response);
        self.start_rpc_with_command_deadline(
            ctx,
            Step::FinalResponse,
            Call::MemberList(true),
            RpcTarget::AnyEndpoint,
        );
    }
}

/// A step of `etcdctl alarm disarm`.
#[derive(Clone, Copy, Debug)]
pub(in crate::client_runtime) enum DisarmStep {
    /// Listing the active alarms, which are then all deactivated concurrently.
    ListAlarms,
    /// Waiting for the response to a request that clears one of the listed alarms, such as NOSPACE.
    DeactivateAlarm,
}

impl ClientProgram {
    pub(super) fn handle_disarm_step(
        &mut self,
        ctx: &mut ProgramContext,
        step: DisarmStep,
        response: CallResponse,
    ) {
        match step {
            DisarmStep::ListAlarms => {
                let Some(ResponseBody::Alarm(alarms)) = store_response_body(&response) else {
                    return self.exit(ctx, ProgramExit::Done);
                };
                for raised in alarms {
                    let call = alarm_call(AlarmAction::Deactivate, *raised);
                    self.start_rpc_with_command_deadline(
                        ctx,
                        Step::AlarmDisarm(DisarmStep::DeactivateAlarm),
                        call,
                        RpcTarget::AnyEndpoint,
                    );
                }
            }
            DisarmStep::DeactivateAlarm => ctx.emit_response(response),
        }
        self.exit_if_idle(ctx, ProgramExit::Done);
    }
}
