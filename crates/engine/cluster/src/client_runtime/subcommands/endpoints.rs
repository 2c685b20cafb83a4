//! The subcommands that query every endpoint. `endpoint status`, `endpoint hashkv` and `defrag` query the endpoints one
//! at a time, and `endpoint health` queries them concurrently.

use super::v2::HEADER_TIMEOUT_US;
use super::{Step, store_response_body};
use crate::call::{Call, CallResponse, CallResponseBody};
use crate::client::ClientError;
use crate::client_runtime::{ClientProgram, RpcResult, RpcTarget};
use crate::endpoint::inherit_tls_prefix;
use crate::environment::ProgramContext;
use crate::program::{ClientSubcommand, ProgramError, ProgramEvent, ProgramExit, V2Failure};
use quorum_kv::{
    AlarmAction, AlarmMember, AlarmRequest, AlarmType, KvError, Request, ResponseBody,
};
use quorum_sim::SimTime;

impl ClientProgram {
    /// Handles the member list fetched for `--cluster`. Adds connections to the listed members, and runs the subcommand
    /// (such as `endpoint status`) against them.
    pub(super) fn handle_member_list(&mut self, ctx: &mut ProgramContext, response: CallResponse) {
        let first_connection = self.connections.len();
        if let CallResponseBody::Members { members, .. } = response.body {
            let first_endpoint = self.program.endpoints.first().cloned();
            let template =
                first_endpoint.filter(|_| ctx.behaviour.cluster_flag_reuses_certificates());
            let template = template.unwrap_or_default();
            let urls = members.into_iter().flat_map(|member| member.client_urls);
            self.add_connections(urls.map(|url| inherit_tls_prefix(&template, url)));
        }
        match self.program.job {
            ClientSubcommand::HealthOfMembers => self.start_health_checks(ctx, first_connection),
            _ => self.query_endpoint(ctx, first_connection),
        }
    }

    /// Sends the subcommand's request to the endpoint at `connection_index`, or exits if no endpoints are left.
    pub(super) fn query_endpoint(&mut self, ctx: &mut ProgramContext, connection_index: usize) {
        if connection_index == self.connections.len() {
            return self.exit(ctx, ProgramExit::Done);
        }
        let timeout_us = self.program.command_timeout_us;
        let (call, limit_us) = match &self.program.job {
            ClientSubcommand::Each(call) | ClientSubcommand::EachMember(call) => {
                (call.clone(), timeout_us)
            }
            _ => (Call::V2Health, HEADER_TIMEOUT_US),
        };
        let deadline = Some(ctx.now.after(limit_us));
        self.start_rpc_until(
            ctx,
            Step::QueryEndpoint(connection_index),
            call,
            RpcTarget::Connection(connection_index),
            deadline,
        );
    }

    pub(super) fn handle_endpoint_result(
        &mut self,
        ctx: &mut ProgramContext,
        connection_index: usize,
        result: RpcResult,
    ) {
        let endpoint = self.connections[connection_index].endpoint.clone();
        ctx.emit(match result {
            Ok(response) => ProgramEvent::Answered {
                endpoint,
                answer: response,
            },
            Err(error) => {
                let error = match error {
                    error if !self.is_v2() => ProgramError::Call(error),
                    ClientError::ConnectionLost => ProgramError::V2(V2Failure::Refused),
                    _ => ProgramError::V2(V2Failure::HeaderTimeout),
                };
                ProgramEvent::Failed { endpoint, error }
            }
        });
        self.query_endpoint(ctx, connection_index + 1);
    }
}

/// The state of `etcdctl endpoint health` for one endpoint. The check performs a linearizable read, which needs a
/// quorum, and then lists the alarms.
#[derive(Clone, Copy, Debug)]
pub(in crate::client_runtime) struct HealthCheck {
    connection_index: usize,
    started_at: SimTime,
    /// The latency of the health check's read in microseconds, or `None` while the read is pending.
    read_latency_us: Option<u64>,
}

impl ClientProgram {
    /// Starts concurrent health checks on all connections from the index `first_connection` on.
    pub(super) fn start_health_checks(
        &mut self,
        ctx: &mut ProgramContext,
        first_connection: usize,
    ) {
        let (started_at, read_latency_us) = (ctx.now, None);
        for connection_index in first_connection..self.connections.len() {
            let step = HealthCheck {
                connection_index,
                started_at,
                read_latency_us,
            };
            self.send_health_rpc(ctx, step, Call::Store(Request::get("health", false)));
        }
        self.exit_if_idle(ctx, ProgramExit::Done);
    }

    fn send_health_rpc(&mut self, ctx: &mut ProgramContext, step: HealthCheck, call: Call) {
        let deadline = step.started_at.after(self.program.command_timeout_us);
        let target = RpcTarget::Connection(step.connection_index);
        self.start_rpc_until(
            ctx,
            Step::EndpointHealth(step),
            call,
            target,
            Some(deadline),
        );
    }

    pub(super) fn handle_health_step(
        &mut self,
        ctx: &mut ProgramContext,
        mut step: HealthCheck,
        result: RpcResult,
    ) {
        let mut took_us = ctx.now.since(step.started_at);
        let error = match (step.read_latency_us, result) {
            (None, Ok(_) | Err(ClientError::Refused(KvError::PermissionDenied))) => {
                step.read_latency_us = Some(took_us);
                return self.send_health_rpc(ctx, step, list_alarms_call());
            }
            (None, Err(error)) => Some(error.to_string()),
            (Some(read_latency_us), result) => {
                if ctx.behaviour.health_times_first_rpc_only() {
                    took_us = read_latency_us;
                }
                format_alarm_error(result)
            }
        };
        let endpoint = self.connections[step.connection_index].endpoint.clone();
        ctx.emit(ProgramEvent::Health {
            endpoint,
            took_us,
            error,
        });
        self.exit_if_idle(ctx, ProgramExit::Done);
    }
}

/// Converts the result of listing the alarms to etcdctl's health error message. Returns `None` if no alarm is active.
fn format_alarm_error(result: RpcResult) -> Option<String> {
    let Some(ResponseBody::Alarm(alarms)) = result.as_ref().ok().and_then(store_response_body)
    else {
        return Some("Unable to fetch the alarm list".to_owned());
    };
    let names = alarms.iter().map(|alarm| match alarm.alarm {
        AlarmType::NoSpace => "NOSPACE ",
        AlarmType::Corrupt => "CORRUPT ",
        AlarmType::None => "UNKNOWN ",
    });
    let names: String = names.collect();
    (!names.is_empty()).then(|| format!("Active Alarm(s): {names}"))
}

pub(super) fn list_alarms_call() -> Call {
    alarm_call(AlarmAction::Get, AlarmMember::default())
}

pub(super) fn alarm_call(action: AlarmAction, AlarmMember { member, alarm }: AlarmMember) -> Call {
    Call::Store(Request::Alarm(AlarmRequest {
        action,
        member,
        alarm,
    }))
}
