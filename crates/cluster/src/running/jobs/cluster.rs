//! Commands for the cluster: `move-leader`, `member add` and `alarm disarm`.

use super::endpoints::alarm;
use super::{Step, body};
use crate::call::{Answer, AnswerBody, Call};
use crate::environment::Outside;
use crate::program::{End, ProgramEvent};
use crate::running::{ClientProgram, To};
use quorum_kv::{AlarmAction, ResponseBody};

/// What `move-leader` waits for. It looks for the leader among the endpoints, since only that one can hand over.
#[derive(Clone, Copy, Debug)]
pub(in crate::running) enum MoveLeader {
    /// The status of the endpoint at this place.
    Status { to: u64, place: usize },
    /// The end of the transfer.
    Moved { from: u64, to: u64 },
}

impl ClientProgram {
    /// Asks the endpoint at this place whether it leads.
    pub(super) fn ask_for_leader(&mut self, out: &mut Outside, to: u64, place: usize) {
        if place == self.program.endpoints.len() {
            out.say(ProgramEvent::NoLeaderEndpoint);
            return self.end(out, End::Done);
        }
        let step = Step::MoveLeader(MoveLeader::Status { to, place });
        self.ask_in_time(out, step, Call::Status, To::One(place));
    }

    pub(super) fn move_leader(&mut self, out: &mut Outside, step: MoveLeader, answer: &Answer) {
        match step {
            MoveLeader::Status { to, place } => {
                let from = answer.header.member_id;
                if !matches!(&answer.body, AnswerBody::Status(it) if it.leader == from) {
                    return self.ask_for_leader(out, to, place + 1);
                }
                let step = Step::MoveLeader(MoveLeader::Moved { from, to });
                self.ask_in_time(out, step, Call::MoveLeader(to), To::One(place));
            }
            MoveLeader::Moved { from, to } => {
                out.say(ProgramEvent::Moved { from, to });
                self.end(out, End::Done);
            }
        }
    }

    pub(super) fn member_added(&mut self, out: &mut Outside, answer: Answer) {
        if out.behaviour.member_add_skips_member_list() {
            return self.last(out, answer);
        }
        out.answered(answer);
        self.ask_in_time(out, Step::Last, Call::MemberList(true), To::Any);
    }
}

/// What `alarm disarm` waits for.
#[derive(Clone, Copy, Debug)]
pub(in crate::running) enum Disarm {
    /// The alarms. The program lifts all of them at once.
    List,
    /// The end of an alarm.
    Lifted,
}

impl ClientProgram {
    pub(super) fn disarm(&mut self, out: &mut Outside, step: Disarm, answer: Answer) {
        match step {
            Disarm::List => {
                let Some(ResponseBody::Alarm(alarms)) = body(&answer) else {
                    return self.end(out, End::Done);
                };
                for raised in alarms {
                    let call = alarm(AlarmAction::Deactivate, *raised);
                    self.ask_in_time(out, Step::Disarm(Disarm::Lifted), call, To::Any);
                }
            }
            Disarm::Lifted => out.answered(answer),
        }
        self.end_if_answered(out, End::Done);
    }
}
