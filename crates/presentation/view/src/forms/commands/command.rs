//! The table of UI commands, such as crash and restart, and the rules for which to offer for the selected object.

use super::Parameter::{self, *};
use super::Section::{self, *};
use super::action_builder::ActionBuilder;
use super::{CommandTarget, Direction, is_isolated, values_to_reset_target};
use crate::model::members::leader_node;
use quorum_base::enum_table;
use quorum_cluster::{
    Action, ClientId, LinkFault, Member, MemberFault, MessageFault, Signal, World,
};
use quorum_raft::Role;
use quorum_sim::{FlightId, HeldBy};
use quorum_words::{Key, key};

/// The definition of a command: its label's translation key, its UI section, its parameters and its action constructor.
type CommandSpec = (
    Key,
    Section,
    &'static [Parameter],
    fn(&ActionBuilder) -> Action,
);

enum_table! {
    /// A fault or other action that the user can apply to the selected member, link, message or client.
    enum Command, spec: CommandSpec {
        Crash: (key!("command.crash"), Main, &[], |b| b.crash());
        Restart: (key!("command.restart"), Main, &[], |b| b.restart());
        Stop: (key!("command.stop"), Process, &[], |b| b.member_fault(MemberFault::Stop));
        /// Restarts a crashed member as a single-member cluster (`--force-new-cluster`).
        ForceNewCluster: (key!("command.alone"), Process, &[], |b| b.force_new_cluster());
        Pause: (key!("command.pause"), Main, &[], |b| b.fault_or_signal_client(MemberFault::Pause, Signal::Stop));
        Resume: (key!("command.resume"), Main, &[], |b| b.fault_or_signal_client(MemberFault::Resume, Signal::Continue));
        Isolate: (key!("command.isolate"), Main, &[], |b| b.link_fault(LinkFault::Cut));
        Rejoin: (key!("command.rejoin"), Main, &[], |b| b.link_fault(LinkFault::Mend));
        TimeOut: (key!("command.time-out"), Main, &[], |b| b.member_fault(MemberFault::TimeOut));
        TransferLeadership: (key!("command.transfer"), Process, &[], |b| b.transfer_leadership());
        SlowProcess: (key!("command.slow"), Process, &[MessageDelay], |b| {
            b.member_fault(MemberFault::Slow(b.param(MessageDelay)))
        });
        StallDisk: (key!("command.stall"), Disk, &[], |b| b.member_fault(MemberFault::Stall));
        ResumeDisk: (key!("command.resume-disk"), Disk, &[], |b| b.member_fault(MemberFault::Unstall));
        SlowDisk: (key!("command.slow-disk"), Disk, &[DiskWrite, DiskSync, DiskJitter], |b| b.slow_disk());
        /// Crashes a member in the middle of a disk write, leaving a torn write.
        TornWrite: (key!("command.tear"), Disk, &[], |b| b.member_fault(MemberFault::Tear));
        /// Corrupts a record in a member's write-ahead log.
        Corrupt: (key!("command.damage"), Disk, &[RecordOffset], |b| {
            b.member_fault(MemberFault::Damage(b.param(RecordOffset)))
        });
        Wipe: (key!("command.wipe"), Disk, &[], |b| b.member_fault(MemberFault::Wipe));
        ExpireCertificates: (key!("command.expire"), Disk, &[], |b| MemberFault::Expire.action(b.target_machine()));
        RenewCertificates: (key!("command.renew"), Disk, &[], |b| MemberFault::Renew.action(b.target_machine()));
        ClockRate: (key!("command.clock-rate"), Clock, &[ClockRate], |b| b.set_clock_rate());
        ClockJump: (key!("command.clock-jump"), Clock, &[ClockJump], |b| {
            b.member_fault(MemberFault::ClockJump(b.param(ClockJump)))
        });
        Cut: (key!("command.cut"), Main, &[], |b| b.link_fault(LinkFault::Cut));
        /// Restores a link that was cut.
        RestoreLink: (key!("command.mend"), Main, &[], |b| b.link_fault(LinkFault::Mend));
        SlowLink: (key!("command.slow"), Main, &[], |b| b.set_extra_latency(b.param(Latency)));
        /// Resets a link's latency to its initial value.
        ResetLatency: (key!("command.usual-speed"), Main, &[], |b| b.set_extra_latency(0));
        Hold: (key!("command.hold"), Main, &[], |b| b.link_fault(LinkFault::Hold));
        Release: (key!("command.release"), Main, &[], |b| b.link_fault(LinkFault::Release));
        Delay: (key!("command.delay"), Traffic, &[Latency, Jitter], |b| {
            b.link_fault(LinkFault::Delay(b.param(Latency), b.param(Jitter)))
        });
        Loss: (key!("command.loss"), Traffic, &[Loss], |b| b.link_fault(LinkFault::Lose(b.param(Loss))));
        Duplication: (key!("command.duplication"), Traffic, &[Duplication], |b| {
            b.link_fault(LinkFault::Duplicate(b.param(Duplication)))
        });
        Heal: (key!("command.heal"), Main, &[], |_| Action::Heal);
        Reset: (key!("command.reset"), Main, &[], |_| Action::ResetNetwork);
        Drop: (key!("command.drop"), Main, &[], |b| b.message_fault(MessageFault::Drop));
        HoldMessage: (key!("command.hold"), Main, &[], |b| b.message_fault(MessageFault::Hold));
        ReleaseMessage: (key!("command.release"), Main, &[], |b| b.message_fault(MessageFault::Release));
        Duplicate: (key!("command.duplicate"), Main, &[], |b| b.message_fault(MessageFault::Duplicate));
        Deliver: (key!("command.deliver"), Main, &[], |b| b.message_fault(MessageFault::Deliver));
        Kill: (key!("command.kill"), Main, &[], |b| b.signal_client(Signal::Kill));
        StartLoad: (
            key!("command.start-workload"),
            Section::Workload,
            &[RequestRate, Keys, Reads, CompareAndSwap, StaleReads, LeasedPuts],
            |b| b.start_workload(),
        );
        StopLoad: (key!("command.stop-workload"), Main, &[], |b| b.set_workload(None));
    }
}

impl Command {
    /// Returns the command that `self` undoes, if any: `Crash` for `Restart`, for example. The UI offers only one
    /// command of such a pair at a time.
    pub fn undone_command(self) -> Option<Command> {
        Some(match self {
            Command::Restart => Command::Crash,
            Command::Resume => Command::Pause,
            Command::Rejoin => Command::Isolate,
            Command::ResumeDisk => Command::StallDisk,
            Command::RenewCertificates => Command::ExpireCertificates,
            Command::ResetLatency => Command::SlowLink,
            Command::ReleaseMessage => Command::HoldMessage,
            _ => return None,
        })
    }

    pub fn label_key(self) -> Key {
        self.spec().0
    }

    pub fn section(self) -> Section {
        self.spec().1
    }

    /// Returns the numeric parameters that the user can enter for this command.
    pub fn parameters(self) -> &'static [Parameter] {
        self.spec().2
    }

    pub(super) fn to_action(self, builder: &ActionBuilder) -> Action {
        self.spec().3(builder)
    }

    /// Returns the commands for `target`, most useful first. Of a pair such as crash/restart, only one is included.
    pub(super) fn available_for(
        world: &World,
        target: CommandTarget,
        direction: Direction,
    ) -> Vec<Command> {
        use Command::*;
        match target {
            CommandTarget::Network => vec![Hold, Release, Heal, Reset, Delay, Loss, Duplication],
            CommandTarget::Link(..) => {
                let speed = match values_to_reset_target(world, target, direction, Delay) {
                    None => SlowLink,
                    Some(_) => ResetLatency,
                };
                vec![
                    Cut,
                    RestoreLink,
                    speed,
                    Hold,
                    Release,
                    Delay,
                    Loss,
                    Duplication,
                ]
            }
            CommandTarget::Message(id) => message_commands(world, id),
            CommandTarget::Client(id) => client_commands(world, id),
            CommandTarget::Member(id) => world
                .member(id)
                .map_or_else(Vec::new, |m| member_commands(world, m)),
        }
    }
}

/// Returns the commands that are paired with `true`.
fn filter_applicable<const N: usize>(commands: [(Command, bool); N]) -> Vec<Command> {
    let applicable = commands.into_iter().filter(|(_, applies)| *applies);
    applicable.map(|(command, _)| command).collect()
}

fn client_commands(world: &World, id: ClientId) -> Vec<Command> {
    let (is_up, is_stopped) = (world.has_process(id), world.is_stopped(id));
    if id.is_kubernetes_client() {
        let is_worker = id.worker_number().is_some();
        return filter_applicable([
            (Command::Crash, is_worker && is_up),
            (Command::Restart, is_worker && !is_up),
        ]);
    }
    filter_applicable([
        (Command::StopLoad, world.workload_of(id).is_some()),
        (Command::Resume, is_up && is_stopped),
        (Command::Pause, is_up && !is_stopped),
        (Command::Kill, is_up),
        (Command::StartLoad, true),
    ])
}

fn message_commands(world: &World, id: FlightId) -> Vec<Command> {
    let mut flights = world.messages_in_flight();
    let Some((_, flight)) = flights.find(|(other, _)| *other == id) else {
        return Vec::new();
    };
    let hold = if flight.is_held_by(HeldBy::Hand) {
        Command::ReleaseMessage
    } else {
        Command::HoldMessage
    };
    vec![Command::Drop, hold, Command::Deliver, Command::Duplicate]
}

fn member_commands(world: &World, member: &Member) -> Vec<Command> {
    let (settings, server) = (member.settings(), member.server());
    let is_up = server.is_some();
    let can_be_elected = server.is_some_and(|server| server.node().role() != Role::Leader);
    let can_transfer = can_be_elected && leader_node(world).is_some();
    let has_others = world.members().count() > 1;
    let is_isolated = is_isolated(world, member.id());
    let is_secured = member.uses_tls();
    let has_expired = world.has_expired_certificates(member.machine());
    filter_applicable([
        (Command::Restart, !is_up),
        (Command::ForceNewCluster, !is_up),
        (Command::Crash, is_up),
        (Command::Resume, is_up && settings.paused),
        (Command::Pause, is_up && !settings.paused),
        (Command::Rejoin, has_others && is_isolated),
        (Command::Isolate, has_others && !is_isolated),
        (Command::TimeOut, can_be_elected),
        (Command::TransferLeadership, can_transfer),
        (Command::SlowProcess, is_up),
        (Command::Stop, is_up),
        (Command::ResumeDisk, settings.stalled),
        (Command::StallDisk, !settings.stalled),
        (Command::SlowDisk, true),
        (Command::Corrupt, true),
        (Command::TornWrite, is_up),
        (Command::Wipe, !is_up),
        (Command::RenewCertificates, is_secured && has_expired),
        (Command::ExpireCertificates, is_secured && !has_expired),
        (Command::ClockRate, true),
        (Command::ClockJump, true),
    ])
}
