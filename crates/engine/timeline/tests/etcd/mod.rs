//! Tests that members and client programs behave like etcd's, on a three-member cluster with etcd's options.

mod auth;
mod leases;
mod members;
mod random_faults;
mod reads_and_writes;
mod retries;
mod snapshots;
mod v2_api;
mod watches;
mod workloads;

use crate::support::sessions::SECOND;
use quorum_cluster::{
    Action, Call, CallResponse, CallResponseBody, ClientId, ClientSubcommand, ProcessId, Program,
    ProgramEvent, ProgramExit, TraceEvent, TraceEventKind, World, WorldOptions, default_client_url,
};
use quorum_kv::{Request, ResponseBody};
use quorum_raft::NodeId;

/// A simulated world together with all trace events that it has emitted.
pub(crate) struct TestCluster {
    pub world: World,
    pub trace: Vec<TraceEvent>,
}

impl TestCluster {
    /// Starts a three-member cluster and runs it for a few seconds, with infra1 as the leader.
    pub(crate) fn new() -> TestCluster {
        TestCluster::with_options(WorldOptions::etcd())
    }

    pub(crate) fn with_options(options: WorldOptions) -> TestCluster {
        let mut etcd = TestCluster {
            world: World::new(options, 7).unwrap(),
            trace: Vec::new(),
        };
        etcd.act(Action::TimeOutNow { member: NodeId(1) });
        etcd.advance(6 * SECOND);
        assert_eq!(etcd.leader(), Some(1));
        etcd
    }

    pub(crate) fn leader(&self) -> Option<u64> {
        self.world.leader().map(|member| member.id().0)
    }

    pub(crate) fn act(&mut self, action: Action) {
        self.world.act(action).unwrap();
        self.trace.extend(self.world.take_trace());
    }

    pub(crate) fn crash(&mut self, member: u64) {
        let member = NodeId(member);
        self.act(Action::Crash { member });
    }

    pub(crate) fn restart(&mut self, member: u64) {
        let member = NodeId(member);
        self.act(Action::Restart { member });
    }

    pub(crate) fn advance(&mut self, us: u64) {
        let until = self.world.now().after(us);
        self.world.advance_to(until);
        self.trace.extend(self.world.take_trace());
    }

    /// Starts a client program with `members` as its endpoints.
    pub(crate) fn spawn(&mut self, members: &[u64], subcommand: ClientSubcommand) -> ProcessId {
        self.spawn_program(Program::new(endpoints(members), subcommand))
    }

    pub(crate) fn spawn_program(&mut self, program: Program) -> ProcessId {
        let process = self.world.next_process_id();
        self.act(Action::Run {
            client: ClientId(0),
            program: Box::new(program),
            typed: String::new(),
        });
        process
    }

    pub(crate) fn program_events(&self, process: ProcessId) -> Vec<ProgramEvent> {
        let events = self.trace.iter().filter_map(|event| match &event.fact {
            TraceEventKind::Ran {
                run: source, event, ..
            } if *source == process => Some((**event).clone()),
            _ => None,
        });
        events.collect()
    }

    /// Runs a client program until it exits. Returns its events and its duration, rounded to seconds.
    pub(crate) fn run_program(&mut self, program: Program) -> (Vec<ProgramEvent>, u64) {
        let began = self.world.now();
        let process = self.spawn_program(program);
        let deadline = began.after(60 * SECOND);
        while !matches!(
            self.program_events(process).last(),
            Some(ProgramEvent::Ended(_))
        ) {
            assert!(
                self.world.now() < deadline,
                "the program did not exit: {:?}",
                self.program_events(process)
            );
            self.world.step();
            self.trace.extend(self.world.take_trace());
        }
        let took = self.world.now().since(began);
        (self.program_events(process), (took + SECOND / 2) / SECOND)
    }

    pub(crate) fn run(
        &mut self,
        members: &[u64],
        subcommand: ClientSubcommand,
    ) -> (Vec<ProgramEvent>, u64) {
        self.run_program(Program::new(endpoints(members), subcommand))
    }

    /// Makes one call and returns the response or the error message.
    pub(crate) fn call(&mut self, members: &[u64], call: Call) -> Result<CallResponse, String> {
        let (events, _) = self.run(members, ClientSubcommand::Call(call));
        single_response(&events)
    }

    pub(crate) fn put(
        &mut self,
        members: &[u64],
        key: &'static str,
        value: &'static str,
    ) -> Result<(), String> {
        self.call(members, Call::Store(Request::put(key, value)))
            .map(|_| ())
    }

    pub(crate) fn get(
        &mut self,
        members: &[u64],
        key: &'static str,
    ) -> Result<Option<String>, String> {
        self.read(members, key, false)
    }

    pub(crate) fn read(
        &mut self,
        members: &[u64],
        key: &'static str,
        serializable: bool,
    ) -> Result<Option<String>, String> {
        let call_response = self.call(members, Call::Store(Request::get(key, serializable)))?;
        Ok(first_value(&call_response))
    }

    pub(crate) fn interrupt(&mut self, process: ProcessId) {
        self.act(Action::Interrupt { run: process });
    }
}

/// Extracts the response or the error message from the events of a program that made one call.
pub(crate) fn single_response(events: &[ProgramEvent]) -> Result<CallResponse, String> {
    match events {
        [
            ProgramEvent::Answered {
                answer: call_response,
                ..
            },
            ProgramEvent::Ended(ProgramExit::Done),
        ] => Ok(call_response.clone()),
        [
            ..,
            ProgramEvent::Ended(ProgramExit::Failed(quorum_cluster::ProgramError::Call(error))),
        ] => Err(error.to_string()),
        other => panic!("{other:?}"),
    }
}

/// Returns the value of the first key in a range response.
pub(crate) fn first_value(call_response: &CallResponse) -> Option<String> {
    let CallResponseBody::Store(response) = &call_response.body else {
        panic!("{call_response:?}");
    };
    let ResponseBody::Range(range) = &response.body else {
        panic!("{call_response:?}");
    };
    let first = range.kvs.first()?;
    Some(String::from_utf8_lossy(&first.value).into_owned())
}

pub(crate) fn endpoints(members: &[u64]) -> Vec<String> {
    let url = |member: &u64| default_client_url(NodeId(*member)).replace("http://", "");
    members.iter().map(url).collect()
}
