//! Running programs: what etcd's client library does between a command and its answers.
//!
//! A [`ClientProgram`] connects to its endpoints, asks over any connection that is ready, asks again where that does no
//! harm, and gives up when its time is over. Of the world it sees only its [`Outside`]. What a command does with
//! the answers is in `jobs`, with one file for each kind of command. `kube` has the programs of a shop.
//!
//! Every call is an operation of its own. `Fact::Called` names its question, so a watch that begins again is recognised.

mod ask;
mod connections;
mod jobs;
mod kube;
mod stream;

pub(super) use kube::{ControllerManager, Kubelet, Resident, Role};

use super::call::Answer;
use super::client::{ClientError, ClientId, OperationId};
use super::environment::{Outside, RunTimer};
use super::program::{End, Input, Program, ProgramError, ProgramEvent};
use ask::{Ask, To};
use connections::{Connection, Link};
use jobs::{Lease, OwnKey, Step};
use quorum_kv::Caller;
use quorum_sim::SimTime;
use std::sync::Arc;

/// What comes of a question.
type Reply = Result<Answer, ClientError>;

/// Whether a program goes on. An error ends it.
type Progress = Result<(), ProgramError>;

/// A running program.
#[derive(Clone, Debug, Default)]
pub(super) struct ClientProgram {
    pub client: ClientId,
    pub program: Arc<Program>,
    started: SimTime,
    connections: Vec<Connection>,
    asks: Vec<Ask>,
    /// The number of the last question.
    next: u64,
    /// The user in whose name the program asks.
    caller: Caller,
    /// How many watches the program has begun.
    watches: u64,
    /// The lease that the program keeps alive.
    lease: Option<Lease>,
    /// The key in a lock or an election that the program has to delete before it ends.
    leaves_behind: Option<OwnKey>,
    /// The program was interrupted, and is cleaning up.
    interrupted: bool,
    pub ended: bool,
    /// If this is a kubelet or the controllers, they take the place of the job.
    pub resident: Option<Box<Resident>>,
}

impl ClientProgram {
    pub(super) fn new(client: ClientId, program: Program, now: SimTime) -> ClientProgram {
        ClientProgram {
            client,
            program: Arc::new(program),
            started: now,
            ..ClientProgram::default()
        }
    }

    /// Returns whether the program waits for an answer to this operation.
    pub(super) fn asked(&self, operation: OperationId) -> bool {
        self.asks.iter().any(|ask| ask.operation == Some(operation))
    }

    pub(super) fn start(&mut self, out: &mut Outside) {
        let endpoints = self.program.endpoints.clone();
        if endpoints.iter().all(|endpoint| endpoint.is_empty()) {
            return self.end(out, End::Failed(ProgramError::NoEndpoints));
        }
        self.add_connections(endpoints);
        match self.program.user {
            None => self.begin(out),
            Some(_) => self.log_in(out, false),
        }
    }

    /// Ends the program, and cancels the questions that have no answer yet.
    fn end(&mut self, out: &mut Outside, mut end: End) {
        if self.ended {
            return;
        }
        self.ended = true;
        self.cancel_all(out);
        if self.interrupted {
            end = End::Interrupted;
        }
        out.say(ProgramEvent::Ended(end));
    }

    fn cancel_all(&mut self, out: &mut Outside) {
        for ask in std::mem::take(&mut self.asks) {
            self.give_up(out, &ask, ClientError::Canceled);
        }
    }

    /// The time limit of the whole command.
    fn deadline(&self) -> SimTime {
        self.started.after(self.program.command_timeout_us)
    }

    /// Gives the program more input.
    pub(super) fn feed(&mut self, out: &mut Outside, input: Input) {
        match input {
            Input::Watch(request) => self.add_watch(out, request),
            Input::Progress => self.ask_progress(out),
            Input::Exit => self.end(out, End::Interrupted),
        }
    }

    /// Interrupts the program, as Ctrl-C does.
    pub(super) fn interrupt(&mut self, out: &mut Outside) {
        self.interrupted = true;
        match self.leaves_behind.take() {
            Some(own) => {
                self.cancel_all(out);
                self.leave(out, own);
            }
            None => self.end(out, End::Interrupted),
        }
    }

    pub(super) fn timer(&mut self, out: &mut Outside, timer: RunTimer) {
        match timer {
            RunTimer::Deadline(number) => self.out_of_time(out, number),
            RunTimer::Again(number) => {
                if let Some(place) = self.place_of(number) {
                    self.asks[place].resting = false;
                    self.send_waiting(out);
                }
            }
            RunTimer::Ping(number) => self.ping(out, number),
            RunTimer::Redial(place) => self.redial(out, place),
            RunTimer::KeepAlive => self.keep_alive(out),
            RunTimer::Tick => self.tick(out),
        }
    }
}
