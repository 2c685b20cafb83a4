//! What the commands ask, and what they do with the answers.
//!
//! A job is a row of steps. Each question carries the [`Step`] that waits for its answer, with everything that the job
//! has to know by then. The step asks the next question, or ends the program.
//!
//! To read a job, begin with its line in `ClientProgram::begin`. Its file says what each step waits for, and then what it
//! does with the answer.

mod candidate;
mod cluster;
mod endpoints;
mod lease;
mod observer;
mod users;
mod v2;
mod watch;

pub(super) use candidate::OwnKey;
pub(super) use lease::Lease;

use super::kube::Kube;
use super::{Ask, ClientProgram, Progress, Reply, To};
use crate::call::{Answer, AnswerBody, Call};
use crate::environment::Outside;
use crate::program::{Elect, End, Job, Lock, ProgramError, ProgramEvent};
use candidate::Candidate;
use cluster::{Disarm, MoveLeader};
use endpoints::{Health, list_alarms};
use lease::session;
use observer::Observer;
use quorum_kv::{AuthRequest, Event, Request, ResponseBody};
use users::{AuthEnable, UserDetail};
use v2::{V2, V2Step};

/// The time to live of a lease if the user gives none, in seconds (etcd's
/// `concurrency.NewSession`).
const SESSION_S: i64 = 60;

/// What a program waits for. The steps of a longer job have a type of their own.
#[derive(Clone, Debug, Default)]
pub(super) enum Step {
    /// A token for the user (`--user`). `again` if the last one was refused, or may be too old for a new stream.
    LogIn {
        again: bool,
    },
    /// The last answer. The program reports it and ends.
    #[default]
    Last,
    /// The members, which are then asked instead of the endpoints (`--cluster`).
    Members,
    /// The answer of the endpoint at the other end of this connection, before the next one is asked.
    Endpoint(usize),
    Health(Health),
    /// The end of the watch with this number.
    Watch(u64),
    /// The next term of the lease.
    KeepAlive,
    Candidate(Candidate),
    Observer(Observer),
    MoveLeader(MoveLeader),
    /// The new member. In old recordings, the program then asks for the list of members.
    MemberAdd,
    Disarm(Disarm),
    UserDetail(UserDetail),
    AuthEnable(AuthEnable),
    V2(V2),
    Kube(Kube),
}

impl ClientProgram {
    /// Asks the first question of a job.
    pub(super) fn begin(&mut self, out: &mut Outside) {
        let program = self.program.clone();
        match &program.job {
            Job::Call(call) => self.ask_in_time(out, Step::Last, call.clone(), To::Any),
            Job::Patient(call) => self.ask(out, Step::Last, call.clone()),
            Job::Each(_) => self.ask_endpoint(out, 0),
            Job::Health => self.ask_health(out, 0),
            Job::EachMember(_) | Job::HealthOfMembers => {
                self.ask_in_time(out, Step::Members, Call::MemberList(true), To::Any);
            }
            Job::Watch(watches) => self.watch_all(out, watches),
            Job::KeepAlive(id) => self.keep_lease(out, *id, None),
            Job::Lock(Lock { ttl, .. }) | Job::Elect(Elect { ttl, .. }) => {
                self.ask(out, Step::Candidate(Candidate::Lease), session(*ttl));
            }
            Job::Observe(_) => self.ask(out, Step::Observer(Observer::Lease), session(SESSION_S)),
            Job::MoveLeader(to) => self.ask_for_leader(out, *to, 0),
            Job::MemberAdd(new) => {
                let call = Call::MemberAdd(new.clone());
                self.ask_in_time(out, Step::MemberAdd, call, To::Any);
            }
            Job::Disarm => {
                self.ask_in_time(out, Step::Disarm(Disarm::List), list_alarms(), To::Any)
            }
            Job::UserDetail(user) => {
                let call = auth(AuthRequest::UserGet(user.clone()));
                self.ask(out, Step::UserDetail(UserDetail::User), call);
            }
            Job::AuthEnable => {
                let call = auth(AuthRequest::Enable);
                self.ask(out, Step::AuthEnable(AuthEnable::Enabled), call);
            }
            Job::V2(_) => self.ask_v2_at(out, 0, V2Step::Sync, Call::MemberList(false)),
        }
    }

    /// Goes on when a question is answered or given up.
    pub(super) fn done(&mut self, out: &mut Outside, ask: Ask, result: Reply) {
        if let Err(error) = self.go_on(out, ask, result) {
            self.end(out, End::Failed(error));
        }
    }

    /// Takes the step that waited for the answer. An error ends the program.
    fn go_on(&mut self, out: &mut Outside, ask: Ask, result: Reply) -> Progress {
        match ask.step {
            Step::LogIn { again } => self.logged_in(out, again, result)?,
            Step::Last => self.last(out, result?),
            Step::Members => self.members_known(out, result.map_err(ProgramError::Members)?),
            Step::Endpoint(place) => self.endpoint_done(out, place, result),
            Step::Health(step) => self.health(out, step, result),
            Step::Watch(number) => self.watch_ended(out, number, result),
            Step::KeepAlive => self.kept_alive(out, result),
            Step::Candidate(step) => self.candidate(out, step, result?),
            Step::Observer(step) => self.observer(out, step, &result?),
            Step::MoveLeader(step) => self.move_leader(out, step, &result?),
            Step::MemberAdd => self.member_added(out, result?),
            Step::Disarm(step) => self.disarm(out, step, result?),
            Step::UserDetail(step) => self.user_detail(out, step, result?),
            Step::AuthEnable(step) => self.auth_enable(out, step, result)?,
            Step::V2(step) => self.v2(out, step, ask.call, result)?,
            Step::Kube(step) => self.kube(out, step, result),
        }
        Ok(())
    }

    /// Handles a message of a stream.
    pub(super) fn part(&mut self, out: &mut Outside, place: usize, answer: Answer) {
        let is_new = self.follow(place, &answer);
        match self.asks[place].step {
            Step::V2(_) => out.say(ProgramEvent::Ready),
            _ if !is_new => {}
            Step::Watch(number) => self.watched(out, number, answer),
            Step::Candidate(_) => self.before_changed(out, place, &answer),
            Step::Observer(step) => self.observed(out, place, step, &answer),
            Step::Kube(_) => self.objects_changed(out, &answer),
            _ => {}
        }
    }

    /// Reports the answer, and ends the program.
    fn last(&mut self, out: &mut Outside, answer: Answer) {
        out.answered(answer);
        self.end(out, End::Done);
    }

    /// Ends the program if the job has no open question.
    fn end_if_answered(&mut self, out: &mut Outside, end: End) {
        let is_login = |ask: &Ask| matches!(ask.step, Step::LogIn { .. });
        if self.asks.iter().all(is_login) {
            self.end(out, end);
        }
    }
}

/// The content of the store's answer, if it is one.
fn body(answer: &Answer) -> Option<&ResponseBody> {
    answer.response().map(|response| &response.body)
}

/// The changes in a message of a watch.
fn events(answer: &Answer) -> &[Event] {
    match &answer.body {
        AnswerBody::Watch(part) => &part.events,
        _ => &[],
    }
}

fn auth(request: AuthRequest) -> Call {
    Call::Store(Request::Auth(request))
}
