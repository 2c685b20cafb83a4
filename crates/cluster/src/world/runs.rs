//! The programs that clients run.

use super::super::client::{ClientId, OperationId};
use super::super::endpoint::listens_at;
use super::super::environment::Outside;
use super::super::identity::{port_of, usual_client_url};
use super::super::member::Member;
use super::super::program::{Program, RunId};
use super::super::running::ClientProgram;
use super::super::trace::Packet;
use super::World;
use super::members::Members;
use quorum_base::Behaviour;
use quorum_raft::NodeId;
use quorum_sim::{SimTime, SmallMap};

/// The most programs that can run at the same time.
pub(super) const MAX_RUNS: usize = 1_000;

/// A running program, for observers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RunningProgram<'a> {
    /// The id of the run.
    pub run: RunId,
    /// The client that runs it.
    pub client: ClientId,
    /// The program, with its endpoints and its job.
    pub program: &'a Program,
}

impl World {
    /// The running programs, oldest first. The kubelets and the controllers of a shop are not among them.
    pub fn programs(&self) -> impl Iterator<Item = RunningProgram<'_>> {
        let commands = self.runs.iter().filter(|(_, run)| run.resident.is_none());
        commands.map(|(run, running)| RunningProgram {
            run: *run,
            client: running.client,
            program: &running.program,
        })
    }

    /// The program of a run; `None` if it has ended.
    pub fn program(&self, run: RunId) -> Option<&Program> {
        self.runs.get(&run).map(|run| &*run.program)
    }

    /// The id that the next run will get.
    pub fn next_run(&self) -> RunId {
        RunId(self.run_count + 1)
    }

    /// The member that listens at an address, or would if it ran.
    pub fn listener(&self, endpoint: &str) -> Option<NodeId> {
        let behaviour = self.options.behaviour();
        listener(&self.members, &self.expired, behaviour, endpoint)
    }

    /// Starts a program.
    pub(super) fn begin_program(&mut self, client: ClientId, program: Program) {
        let id = self.add_run(client, program);
        self.with_run(id, |run, out| run.start(out));
    }

    pub(super) fn add_run(&mut self, client: ClientId, program: Program) -> RunId {
        self.run_count += 1;
        let id = RunId(self.run_count);
        let run = ClientProgram::new(client, program, self.environment.now);
        self.runs.insert(id, run);
        id
    }

    /// Passes a packet on to the program that it is meant for.
    pub(super) fn packet_for_program(&mut self, from: NodeId, packet: &Packet) {
        match packet {
            Packet::Accepted { run } => {
                self.with_run(*run, |run, out| run.accepted(out, from));
            }
            Packet::Closed { run } => self.with_run(*run, |run, out| run.closed(out, from)),
            Packet::Response { operation, result } => {
                if let Some(id) = self.run_of(*operation) {
                    let result = result.clone().map(|answer| (*answer).clone());
                    self.with_run(id, |run, out| run.response(out, *operation, result));
                }
            }
            Packet::Streamed {
                operation,
                number,
                answer,
            } => {
                if let Some(id) = self.run_of(*operation) {
                    let answer = (**answer).clone();
                    self.with_run(id, |run, out| {
                        run.streamed(out, *operation, *number, answer);
                    });
                }
            }
            _ => {}
        }
    }

    /// The program that waits for an answer to this operation.
    pub(super) fn run_of(&self, operation: OperationId) -> Option<RunId> {
        let asked = |(_, run): &(&RunId, &ClientProgram)| run.asked(operation);
        self.runs.iter().find(asked).map(|(id, _)| *id)
    }

    /// Lets a program act.
    pub(super) fn with_run(
        &mut self,
        id: RunId,
        act: impl FnOnce(&mut ClientProgram, &mut Outside),
    ) {
        let Some(mut run) = self.runs.remove(&id) else {
            return;
        };
        let api_server = run.client.is_of_shop().then(|| self.api_server(run.client));
        let (members, expired) = (&self.members, &self.expired);
        let behaviour = self.options.behaviour();
        let mut out = Outside {
            now: self.environment.now,
            behaviour,
            run: id,
            client: run.client,
            environment: &mut self.environment,
            listener: &|endpoint| {
                api_server.unwrap_or_else(|| listener(members, expired, behaviour, endpoint))
            },
        };
        act(&mut run, &mut out);
        if !run.ended {
            self.runs.insert(id, run);
        }
    }
}

fn listener(
    members: &Members,
    expired: &SmallMap<NodeId, SimTime>,
    behaviour: Behaviour,
    endpoint: &str,
) -> Option<NodeId> {
    let at = |member: &&Member| {
        let url = member.client_url();
        let trusted = !url.starts_with("https") || expired.get(&member.machine()).is_none();
        trusted && listens_at(endpoint, url, behaviour)
    };
    // A member that was started without addresses listens at the usual port of its own machine, which is not the one
    // that is meant.
    let is_meant = |member: &Member| {
        let usual = usual_client_url(member.machine());
        !behaviour.endpoint_prefers_default_port()
            || port_of(member.client_url()) == port_of(&usual)
    };
    let rank = |member: &&Member| (member.server().is_some(), is_meant(member), member.id());
    members.iter().filter(at).max_by_key(rank).map(Member::id)
}
