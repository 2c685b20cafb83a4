//! Converts a UI command into a simulation `Action`.

use super::Parameter::{self, *};
use super::{CommandTarget, Direction, selected_links};
use quorum_cluster::{
    Action, Address, ClientId, ClientSubcommand, Launch, LinkFault, Member, MemberFault,
    MessageFault, Program, Signal, Workload, World, member_id,
};
use quorum_raft::NodeId;
use quorum_sim::{DiskOptions, FlightId};

/// The inputs for turning a UI command into an `Action`: the selected object, such as a member, and the entered values.
pub(super) struct ActionBuilder<'a> {
    pub world: &'a World,
    pub target: CommandTarget,
    pub direction: Direction,
    pub arguments: &'a [(Parameter, i64)],
}

impl ActionBuilder<'_> {
    /// Returns the entered value of `parameter`, or else its default. Times are in microseconds, and percentages in
    /// ppm.
    pub(crate) fn param<T: TryFrom<i64> + Default>(&self, parameter: Parameter) -> T {
        let given = self.arguments.iter().find(|(other, _)| *other == parameter);
        let value = given.map_or(parameter.spec().default, |(_, value)| *value);
        T::try_from(value).unwrap_or_default()
    }

    pub(crate) fn target_member(&self) -> NodeId {
        match self.target {
            CommandTarget::Member(id) => id,
            _ => NodeId(0),
        }
    }

    pub(crate) fn target_client(&self) -> ClientId {
        match self.target {
            CommandTarget::Client(id) => id,
            _ => ClientId(0),
        }
    }

    pub(crate) fn target_machine(&self) -> NodeId {
        let member = self.world.member(self.target_member());
        member.map_or(self.target_member(), Member::machine)
    }

    pub(crate) fn member_fault(&self, fault: MemberFault) -> Action {
        fault.action(self.target_member())
    }

    pub(crate) fn link_fault(&self, fault: LinkFault) -> Action {
        fault.action(selected_links(self.target, self.direction))
    }

    pub(crate) fn message_fault(&self, fault: MessageFault) -> Action {
        fault.action(match self.target {
            CommandTarget::Message(id) => id,
            _ => FlightId(0),
        })
    }

    pub(crate) fn signal_client(&self, signal: Signal) -> Action {
        let client = self.target_client();
        Action::Signal { client, signal }
    }

    /// Returns the action that crashes the selected member or Kubernetes worker node.
    pub(crate) fn crash(&self) -> Action {
        self.fault_or_signal_client(MemberFault::Crash, Signal::Kill)
    }

    /// Returns the action that restarts the selected member or Kubernetes worker node.
    pub(crate) fn restart(&self) -> Action {
        match self.target {
            CommandTarget::Client(client) => Action::RestartWorker { client },
            _ => self.member_fault(MemberFault::Restart),
        }
    }

    /// Returns an action that sends `signal` to the selected client, or injects `fault` into the selected member.
    pub(crate) fn fault_or_signal_client(&self, fault: MemberFault, signal: Signal) -> Action {
        match self.target {
            CommandTarget::Client(_) => self.signal_client(signal),
            _ => self.member_fault(fault),
        }
    }

    pub(crate) fn slow_disk(&self) -> Action {
        self.member_fault(MemberFault::Disk(DiskOptions {
            write_us: self.param(DiskWrite),
            sync_us: self.param(DiskSync),
            jitter_us: self.param(DiskJitter),
        }))
    }

    pub(crate) fn set_clock_rate(&self) -> Action {
        let rate = quorum_sim::ClockRate(self.param(ClockRate));
        self.member_fault(MemberFault::ClockRate(rate))
    }

    /// Returns the action that makes the selected links `by_us` microseconds slower than at the start of the
    /// simulation.
    pub(crate) fn set_extra_latency(&self, by_us: u64) -> Action {
        let options = self.world.options();
        let start = match self.target {
            CommandTarget::Link(Address::Client(_), _)
            | CommandTarget::Link(_, Address::Client(_)) => options.client_network,
            _ => options.network,
        };
        self.link_fault(LinkFault::Delay(start.latency_us + by_us, start.jitter_us))
    }

    pub(crate) fn set_workload(&self, load: Option<Workload>) -> Action {
        let client = self.target_client();
        Action::SetLoad { client, load }
    }

    pub(crate) fn start_workload(&self) -> Action {
        self.set_workload(Some(Workload {
            per_second: self.param(RequestRate),
            keys: self.param(Keys),
            reads: self.param(Reads),
            swaps: self.param(CompareAndSwap),
            stale: self.param(StaleReads),
            leased: self.param(LeasedPuts),
            ..Workload::default()
        }))
    }

    /// Returns the action that starts the member with `--force-new-cluster`, the last resort after losing quorum.
    pub(crate) fn force_new_cluster(&self) -> Action {
        let machine = self.target_machine();
        let member = self.world.member(self.target_member());
        let config = member.and_then(Member::launch_config);
        let default = || Launch::for_machine(machine, self.world.options());
        let launch = Box::new(Launch {
            force_new_cluster: true,
            ..config.cloned().unwrap_or_else(default)
        });
        Action::Launch { machine, launch }
    }

    /// Returns the action that runs `etcdctl move-leader` to make the selected member the leader.
    pub(crate) fn transfer_leadership(&self) -> Action {
        let target = member_id(self.target_member());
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
