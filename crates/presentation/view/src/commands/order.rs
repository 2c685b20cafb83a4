//! Turns a command into the action that does it.

use super::Parameter::{self, *};
use super::{Target, Way, links};
use quorum_cluster::{
    Action, Address, ClientId, ClientSubcommand, Launch, LinkFault, Member, MemberFault,
    MessageFault, Program, Signal, Workload, World, member_id,
};
use quorum_raft::NodeId;
use quorum_sim::{DiskOptions, FlightId};

/// What a command is done to, and the numbers that were entered.
pub(super) struct Order<'a> {
    pub world: &'a World,
    pub target: Target,
    pub way: Way,
    pub values: &'a [(Parameter, i64)],
}

impl Order<'_> {
    /// A number in the stored unit: the default if none was entered.
    pub fn number<T: TryFrom<i64> + Default>(&self, parameter: Parameter) -> T {
        let given = self.values.iter().find(|(other, _)| *other == parameter);
        let value = given.map_or(parameter.knob().usual, |(_, value)| *value);
        T::try_from(value).unwrap_or_default()
    }

    pub fn id(&self) -> NodeId {
        match self.target {
            Target::Member(id) => id,
            _ => NodeId(0),
        }
    }

    pub fn client(&self) -> ClientId {
        match self.target {
            Target::Client(id) => id,
            _ => ClientId(0),
        }
    }

    pub fn machine(&self) -> NodeId {
        let member = self.world.member(self.id());
        member.map_or(self.id(), Member::machine)
    }

    pub fn member(&self, fault: MemberFault) -> Action {
        fault.action(self.id())
    }

    pub fn links(&self, fault: LinkFault) -> Action {
        fault.action(links(self.target, self.way))
    }

    pub fn message(&self, fault: MessageFault) -> Action {
        fault.action(match self.target {
            Target::Message(id) => id,
            _ => FlightId(0),
        })
    }

    pub fn signal(&self, signal: Signal) -> Action {
        let client = self.client();
        Action::Signal { client, signal }
    }

    /// Crashes a member, or a worker.
    pub fn crash(&self) -> Action {
        self.process(MemberFault::Crash, Signal::Kill)
    }

    /// Restarts a member, or a worker.
    pub fn restart(&self) -> Action {
        match self.target {
            Target::Client(client) => Action::RestartWorker { client },
            _ => self.member(MemberFault::Restart),
        }
    }

    /// Stops, continues or ends a process: that of a member, or that of a client.
    pub fn process(&self, fault: MemberFault, signal: Signal) -> Action {
        match self.target {
            Target::Client(_) => self.signal(signal),
            _ => self.member(fault),
        }
    }

    pub fn slow_disk(&self) -> Action {
        self.member(MemberFault::Disk(DiskOptions {
            write_us: self.number(DiskWrite),
            sync_us: self.number(DiskSync),
            jitter_us: self.number(DiskJitter),
        }))
    }

    pub fn clock_rate(&self) -> Action {
        let rate = quorum_sim::ClockRate(self.number(ClockRate));
        self.member(MemberFault::ClockRate(rate))
    }

    /// Sets the delay of links by how it was at the start of the run, however slow that was.
    pub fn slower_than_usual(&self, by_us: u64) -> Action {
        let options = self.world.options();
        let start = match self.target {
            Target::Link(Address::Client(_), _) | Target::Link(_, Address::Client(_)) => {
                options.client_network
            }
            _ => options.network,
        };
        self.links(LinkFault::Delay(start.latency_us + by_us, start.jitter_us))
    }

    pub fn load(&self, load: Option<Workload>) -> Action {
        let client = self.client();
        Action::SetLoad { client, load }
    }

    pub fn start_load(&self) -> Action {
        self.load(Some(Workload {
            per_second: self.number(RequestRate),
            keys: self.number(Keys),
            reads: self.number(Reads),
            swaps: self.number(Swaps),
            stale: self.number(StaleReads),
            leased: self.number(LeasedPuts),
            ..Workload::default()
        }))
    }

    /// Starts the member without the others (`--force-new-cluster`): the last resort when their data are lost for good.
    pub fn start_alone(&self) -> Action {
        let machine = self.machine();
        let known = self.world.member(self.id()).and_then(Member::launch_config);
        let usual = || Launch::for_machine(machine, self.world.options());
        let launch = Box::new(Launch {
            force_new_cluster: true,
            ..known.cloned().unwrap_or_else(usual)
        });
        Action::Launch { machine, launch }
    }

    /// Does the same as `etcdctl move-leader`: the leader is asked to hand over to this member.
    pub fn transfer(&self) -> Action {
        let target = member_id(self.id());
        let members = self.world.members();
        let endpoints = members.map(|member| member.client_url().to_owned());
        Action::Run {
            client: ClientId(0),
            program: Box::new(Program {
                command_timeout_us: self.world.options().client_timeout_us,
                ..Program::new(endpoints.collect(), ClientSubcommand::MoveLeader(target))
            }),
            typed: format!("etcdctl move-leader {target:x}"),
        }
    }
}
