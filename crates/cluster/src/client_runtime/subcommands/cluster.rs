//! Commands for the cluster: `move-leader`, `member add` and `alarm disarm`.

use super::endpoints::alarm_call;
use super::{Step, response_body};
use crate::call::{Call, CallResponse, CallResponseBody};
use crate::client_runtime::{ClientProgram, RpcTarget};
use crate::environment::ProgramContext;
use crate::program::{ProgramEvent, ProgramExit};
use quorum_kv::{AlarmAction, ResponseBody};

/// What `move-leader` waits for. It looks for the leader among the endpoints, since only that one can hand over.
#[derive(Clone, Copy, Debug)]
pub(in crate::client_runtime) enum MoveLeaderStep {
    /// The status of the endpoint at this place.
    FindLeader { to: u64, endpoint_index: usize },
    /// The end of the transfer.
    Transfer { from: u64, to: u64 },
}

impl ClientProgram {
    /// Asks the endpoint at this place whether it leads.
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
        self.start_rpc_with_timeout(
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
                self.start_rpc_with_timeout(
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
        self.start_rpc_with_timeout(
            ctx,
            Step::FinalResponse,
            Call::MemberList(true),
            RpcTarget::AnyEndpoint,
        );
    }
}

/// What `alarm disarm` waits for.
#[derive(Clone, Copy, Debug)]
pub(in crate::client_runtime) enum DisarmStep {
    /// The alarms. The program lifts all of them at once.
    ListAlarms,
    /// The end of an alarm.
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
                let Some(ResponseBody::Alarm(alarms)) = response_body(&response) else {
                    return self.exit(ctx, ProgramExit::Done);
                };
                for raised in alarms {
                    let call = alarm_call(AlarmAction::Deactivate, *raised);
                    self.start_rpc_with_timeout(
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
