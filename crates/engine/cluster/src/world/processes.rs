//! Client processes, each of which runs a [`Program`] such as an `etcdctl` command. This module starts them, routes
//! packets to them and resolves their endpoints.

use super::super::client::{ClientId, OperationId};
use super::super::client_runtime::ClientProgram;
use super::super::endpoint::matches_listen_url;
use super::super::environment::ProgramContext;
use super::super::identity::{default_client_url, parse_local_port};
use super::super::member::Member;
use super::super::program::{ProcessId, Program};
use super::super::trace::Packet;
use super::World;
use super::members::Members;
use quorum_base::Behaviour;
use quorum_raft::NodeId;
use quorum_sim::{SimTime, SmallMap};

/// The maximum number of [`Program`]s, such as `etcdctl` commands, that can run at the same time.
pub(super) const MAX_PROCESSES: usize = 1_000;

/// A read-only view of a running [`Program`], such as an `etcdctl` command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RunningProgram<'a> {
    /// The id of the process that runs the program.
    #[doc(alias = "process")]
    pub run: ProcessId,
    /// The client that runs the program.
    pub client: ClientId,
    /// The parsed `etcdctl` command that is running, with its endpoints and subcommand.
    pub program: &'a Program,
}

impl World {
    /// Returns the running [`Program`]s, such as `etcdctl` commands, oldest first. The Kubernetes demo's kubelets and
    /// controllers are not included.
    pub fn programs(&self) -> impl Iterator<Item = RunningProgram<'_>> {
        let commands = self
            .processes
            .iter()
            .filter(|(_, process)| process.kube_component.is_none());
        commands.map(|(process, running)| RunningProgram {
            run: *process,
            client: running.client,
            program: &running.program,
        })
    }

    /// Returns the program that a client process is running, or `None` if the process has exited.
    pub fn program(&self, process: ProcessId) -> Option<&Program> {
        self.processes
            .get(&process)
            .map(|process| &*process.program)
    }

    /// Returns the process id that the next [`Program`] will get when it starts.
    pub fn next_process_id(&self) -> ProcessId {
        ProcessId(self.process_count + 1)
    }

    /// Returns the member that listens at `endpoint`, or that would listen there if it were running.
    pub fn resolve_endpoint(&self, endpoint: &str) -> Option<NodeId> {
        let behaviour = self.options.behaviour();
        find_listener(&self.members, &self.certs_expired_at, behaviour, endpoint)
    }

    /// Starts `program` as a new client process.
    pub(super) fn start_program(&mut self, client: ClientId, program: Program) {
        let id = self.add_process(client, program);
        self.with_process(id, |process, out| process.start(out));
    }

    pub(super) fn add_process(&mut self, client: ClientId, program: Program) -> ProcessId {
        self.process_count += 1;
        let id = ProcessId(self.process_count);
        let process = ClientProgram::new(client, program, self.environment.now);
        self.processes.insert(id, process);
        id
    }

    /// Routes a packet from a member to the client process that it is addressed to.
    pub(super) fn deliver_to_process(&mut self, from: NodeId, packet: &Packet) {
        match packet {
            Packet::Accepted { run: process } => {
                self.with_process(*process, |process, out| {
                    process.handle_connection_accepted(out, from)
                });
            }
            Packet::Closed { run: process } => self.with_process(*process, |process, out| {
                process.handle_connection_refused_or_closed(out, from)
            }),
            Packet::Response { operation, result } => {
                if let Some(id) = self.process_for_operation(*operation) {
                    let result = result.clone().map(|response| (*response).clone());
                    self.with_process(id, |process, out| {
                        process.handle_response(out, *operation, result)
                    });
                }
            }
            Packet::Streamed {
                operation,
                number,
                answer: response,
            } => {
                if let Some(id) = self.process_for_operation(*operation) {
                    let response = (**response).clone();
                    self.with_process(id, |process, out| {
                        process.handle_stream_message(out, *operation, *number, response);
                    });
                }
            }
            _ => {}
        }
    }

    /// Returns the client process that is waiting for the response to `operation`.
    pub(super) fn process_for_operation(&self, operation: OperationId) -> Option<ProcessId> {
        let is_caller =
            |(_, process): &(&ProcessId, &ClientProgram)| process.is_awaiting(operation);
        self.processes.iter().find(is_caller).map(|(id, _)| *id)
    }

    /// Calls `act` on a client process, and removes the process if it exits. Does nothing if the process doesn't exist.
    pub(super) fn with_process(
        &mut self,
        id: ProcessId,
        act: impl FnOnce(&mut ClientProgram, &mut ProgramContext),
    ) {
        let Some(mut process) = self.processes.remove(&id) else {
            return;
        };
        let api_server = process
            .client
            .is_kubernetes_client()
            .then(|| self.api_server_backend(process.client));
        let (members, expired) = (&self.members, &self.certs_expired_at);
        let behaviour = self.options.behaviour();
        let mut out = ProgramContext {
            now: self.environment.now,
            behaviour,
            process_id: id,
            client: process.client,
            environment: &mut self.environment,
            resolve_endpoint: &|endpoint| {
                api_server.unwrap_or_else(|| find_listener(members, expired, behaviour, endpoint))
            },
        };
        act(&mut process, &mut out);
        if !process.exited {
            self.processes.insert(id, process);
        }
    }
}

fn find_listener(
    members: &Members,
    expired: &SmallMap<NodeId, SimTime>,
    behaviour: Behaviour,
    endpoint: &str,
) -> Option<NodeId> {
    let listens = |member: &&Member| {
        let url = member.client_url();
        let trusted = !url.starts_with("https") || expired.get(&member.machine()).is_none();
        trusted && matches_listen_url(endpoint, url, behaviour)
    };
    // A member started without URL flags listens on etcd's default port, whichever machine it runs on. Prefer the
    // member whose machine the port belongs to.
    let uses_default_port = |member: &Member| {
        let default_url = default_client_url(member.machine());
        !behaviour.endpoint_prefers_default_port()
            || parse_local_port(member.client_url()) == parse_local_port(&default_url)
    };
    let rank = |member: &&Member| {
        (
            member.server().is_some(),
            uses_default_port(member),
            member.id(),
        )
    };
    members
        .iter()
        .filter(listens)
        .max_by_key(rank)
        .map(Member::id)
}
