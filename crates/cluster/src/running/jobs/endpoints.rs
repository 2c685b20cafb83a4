//! Commands that ask every endpoint: `endpoint status`, `endpoint hashkv` and `defrag` one after the other, `endpoint
//! health` all at once.

use super::v2::HEADER_US;
use super::{Step, body};
use crate::call::{Answer, AnswerBody, Call};
use crate::client::ClientError;
use crate::endpoint::secured_like;
use crate::environment::Outside;
use crate::program::{End, Job, ProgramError, ProgramEvent, V2Failure};
use crate::running::{ClientProgram, Reply, To};
use quorum_kv::{
    AlarmAction, AlarmMember, AlarmRequest, AlarmType, KvError, Request, ResponseBody,
};
use quorum_sim::SimTime;

impl ClientProgram {
    /// Goes on with the members that the endpoints know.
    pub(super) fn members_known(&mut self, out: &mut Outside, answer: Answer) {
        let first = self.connections.len();
        if let AnswerBody::Members { members, .. } = answer.body {
            let asked = self.program.endpoints.first().cloned();
            let like = asked.filter(|_| out.behaviour.cluster_flag_reuses_certificates());
            let like = like.unwrap_or_default();
            let urls = members.into_iter().flat_map(|member| member.client_urls);
            self.add_connections(urls.map(|url| secured_like(&like, url)));
        }
        match self.program.job {
            Job::HealthOfMembers => self.ask_health(out, first),
            _ => self.ask_endpoint(out, first),
        }
    }

    /// Asks the endpoint at this place, or ends if there is none.
    pub(super) fn ask_endpoint(&mut self, out: &mut Outside, place: usize) {
        if place == self.connections.len() {
            return self.end(out, End::Done);
        }
        let timeout_us = self.program.command_timeout_us;
        let (call, limit_us) = match &self.program.job {
            Job::Each(call) | Job::EachMember(call) => (call.clone(), timeout_us),
            _ => (Call::V2Health, HEADER_US),
        };
        let limit = Some(out.now.after(limit_us));
        self.ask_until(out, Step::Endpoint(place), call, To::One(place), limit);
    }

    pub(super) fn endpoint_done(&mut self, out: &mut Outside, place: usize, result: Reply) {
        let endpoint = self.connections[place].endpoint.clone();
        out.say(match result {
            Ok(answer) => ProgramEvent::Answered { endpoint, answer },
            Err(error) => {
                let error = match error {
                    error if !self.is_v2() => ProgramError::Call(error),
                    ClientError::ConnectionLost => ProgramError::V2(V2Failure::Refused),
                    _ => ProgramError::V2(V2Failure::HeaderTimeout),
                };
                ProgramEvent::Failed { endpoint, error }
            }
        });
        self.ask_endpoint(out, place + 1);
    }
}

/// What `endpoint health` waits for, at one of the endpoints: the answer to a read, which needs a majority, and then the
/// alarms.
#[derive(Clone, Copy, Debug)]
pub(in crate::running) struct Health {
    place: usize,
    begun: SimTime,
    /// How long the read took, in microseconds; `None` if the program waits for it.
    read_us: Option<u64>,
}

impl ClientProgram {
    /// Asks all endpoints from this place on.
    pub(super) fn ask_health(&mut self, out: &mut Outside, first: usize) {
        let (begun, read_us) = (out.now, None);
        for place in first..self.connections.len() {
            let step = Health {
                place,
                begun,
                read_us,
            };
            self.ask_about_health(out, step, Call::Store(Request::get("health", false)));
        }
        self.end_if_answered(out, End::Done);
    }

    fn ask_about_health(&mut self, out: &mut Outside, step: Health, call: Call) {
        let limit = step.begun.after(self.program.command_timeout_us);
        let to = To::One(step.place);
        self.ask_until(out, Step::Health(step), call, to, Some(limit));
    }

    pub(super) fn health(&mut self, out: &mut Outside, mut step: Health, result: Reply) {
        let mut took_us = out.now.since(step.begun);
        let error = match (step.read_us, result) {
            (None, Ok(_) | Err(ClientError::Refused(KvError::PermissionDenied))) => {
                step.read_us = Some(took_us);
                return self.ask_about_health(out, step, list_alarms());
            }
            (None, Err(error)) => Some(error.to_string()),
            (Some(read_us), result) => {
                if out.behaviour.health_times_first_rpc_only() {
                    took_us = read_us;
                }
                alarms_of(result)
            }
        };
        let endpoint = self.connections[step.place].endpoint.clone();
        out.say(ProgramEvent::Health {
            endpoint,
            took_us,
            error,
        });
        self.end_if_answered(out, End::Done);
    }
}

/// The problem that a list of alarms stands for, in the words of etcdctl.
fn alarms_of(result: Reply) -> Option<String> {
    let Some(ResponseBody::Alarm(alarms)) = result.as_ref().ok().and_then(body) else {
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

pub(super) fn list_alarms() -> Call {
    alarm(AlarmAction::Get, AlarmMember::default())
}

pub(super) fn alarm(action: AlarmAction, AlarmMember { member, alarm }: AlarmMember) -> Call {
    Call::Store(Request::Alarm(AlarmRequest {
        action,
        member,
        alarm,
    }))
}
