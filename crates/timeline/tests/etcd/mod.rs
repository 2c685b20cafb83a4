//! Members and clients that behave like etcd's: three members with etcd's options, and programs that call them.

mod leases;
mod loads;
mod logins;
mod members;
mod reads_and_writes;
mod retries;
mod snapshots;
mod storm;
mod version_2;
mod watches;

use crate::support::sessions::SECOND;
use quorum_cluster::{
    Action, Call, CallResponse, CallResponseBody, ClientId, ClientSubcommand, ProcessId, Program,
    ProgramEvent, ProgramExit, TraceEvent, TraceEventKind, World, WorldOptions, default_client_url,
};
use quorum_kv::{Request, ResponseBody};
use quorum_raft::NodeId;

/// A world, and all facts of its trace.
pub struct Etcd {
    pub world: World,
    pub facts: Vec<TraceEvent>,
}

impl Etcd {
    /// Three members, some seconds after their start; infra1 leads.
    pub fn new() -> Etcd {
        Etcd::with(WorldOptions::etcd())
    }

    pub fn with(options: WorldOptions) -> Etcd {
        let mut etcd = Etcd {
            world: World::new(options, 7).unwrap(),
            facts: Vec::new(),
        };
        etcd.act(Action::TimeOutNow { member: NodeId(1) });
        etcd.pass(6 * SECOND);
        assert_eq!(etcd.leader(), Some(1));
        etcd
    }

    pub fn leader(&self) -> Option<u64> {
        self.world.leader().map(|member| member.id().0)
    }

    pub fn act(&mut self, action: Action) {
        self.world.act(action).unwrap();
        self.facts.extend(self.world.take_trace());
    }

    pub fn crash(&mut self, member: u64) {
        let member = NodeId(member);
        self.act(Action::Crash { member });
    }

    pub fn start(&mut self, member: u64) {
        let member = NodeId(member);
        self.act(Action::Restart { member });
    }

    pub fn pass(&mut self, us: u64) {
        let until = self.world.now().after(us);
        self.world.advance_to(until);
        self.facts.extend(self.world.take_trace());
    }

    /// Starts a program that has these members as its endpoints.
    pub fn begin(&mut self, members: &[u64], job: ClientSubcommand) -> ProcessId {
        self.begin_program(Program::new(endpoints(members), job))
    }

    pub fn begin_program(&mut self, program: Program) -> ProcessId {
        let run = self.world.next_process_id();
        self.act(Action::Run {
            client: ClientId(0),
            program: Box::new(program),
            typed: String::new(),
        });
        run
    }

    pub fn said(&self, run: ProcessId) -> Vec<ProgramEvent> {
        let events = self.facts.iter().filter_map(|event| match &event.fact {
            TraceEventKind::Ran { run: of, event, .. } if *of == run => Some((**event).clone()),
            _ => None,
        });
        events.collect()
    }

    /// Runs a program to its end. Returns its events, and how many seconds it took.
    pub fn run_program(&mut self, program: Program) -> (Vec<ProgramEvent>, u64) {
        let began = self.world.now();
        let run = self.begin_program(program);
        let deadline = began.after(60 * SECOND);
        while !matches!(self.said(run).last(), Some(ProgramEvent::Ended(_))) {
            assert!(
                self.world.now() < deadline,
                "it does not end: {:?}",
                self.said(run)
            );
            self.world.step();
            self.facts.extend(self.world.take_trace());
        }
        let took = self.world.now().since(began);
        (self.said(run), (took + SECOND / 2) / SECOND)
    }

    pub fn run(&mut self, members: &[u64], job: ClientSubcommand) -> (Vec<ProgramEvent>, u64) {
        self.run_program(Program::new(endpoints(members), job))
    }

    /// Makes one call, and returns the answer or the error message.
    pub fn call(&mut self, members: &[u64], call: Call) -> Result<CallResponse, String> {
        let (said, _) = self.run(members, ClientSubcommand::Call(call));
        answer(&said)
    }

    pub fn put(
        &mut self,
        members: &[u64],
        key: &'static str,
        value: &'static str,
    ) -> Result<(), String> {
        self.call(members, Call::Store(Request::put(key, value)))
            .map(|_| ())
    }

    pub fn get(&mut self, members: &[u64], key: &'static str) -> Result<Option<String>, String> {
        self.read(members, key, false)
    }

    pub fn read(
        &mut self,
        members: &[u64],
        key: &'static str,
        local: bool,
    ) -> Result<Option<String>, String> {
        let answer = self.call(members, Call::Store(Request::get(key, local)))?;
        Ok(value(&answer))
    }

    pub fn interrupt(&mut self, run: ProcessId) {
        self.act(Action::Interrupt { run });
    }
}

/// The answer to a program that makes one call, or the error message.
pub fn answer(said: &[ProgramEvent]) -> Result<CallResponse, String> {
    match said {
        [
            ProgramEvent::Answered { answer, .. },
            ProgramEvent::Ended(ProgramExit::Done),
        ] => Ok(answer.clone()),
        [
            ..,
            ProgramEvent::Ended(ProgramExit::Failed(quorum_cluster::ProgramError::Call(error))),
        ] => Err(error.to_string()),
        other => panic!("{other:?}"),
    }
}

/// The value of the first key in an answer.
pub fn value(answer: &CallResponse) -> Option<String> {
    let CallResponseBody::Store(response) = &answer.body else {
        panic!("{answer:?}");
    };
    let ResponseBody::Range(range) = &response.body else {
        panic!("{answer:?}");
    };
    let first = range.kvs.first()?;
    Some(String::from_utf8_lossy(&first.value).into_owned())
}

pub fn endpoints(members: &[u64]) -> Vec<String> {
    let url = |member: &u64| default_client_url(NodeId(*member)).replace("http://", "");
    members.iter().map(url).collect()
}
