//! The table of the commands, and which of them make sense now.

use super::Parameter::{self, *};
use super::Section::{self, *};
use super::order::Order;
use super::{Target, Way, is_isolated, usual};
use crate::members::leading;
use crate::table::table;
use quorum_cluster::{
    Action, ClientId, LinkFault, Member, MemberFault, MessageFault, Signal, World,
};
use quorum_raft::Role;
use quorum_sim::{FlightId, HeldBy};
use quorum_words::{Key, key};

/// The key of its name in the catalogue, its section, the numbers that it needs, and the action.
type Row = (Key, Section, &'static [Parameter], fn(&Order) -> Action);

table! {
    /// Something that a person can do.
    ///
    /// Later versions may add variants, so match it with a `_` arm.
    enum Command, row: Row {
        Crash: (key!("command.crash"), Main, &[], |it| it.crash());
        Restart: (key!("command.restart"), Main, &[], |it| it.restart());
        Stop: (key!("command.stop"), Process, &[], |it| it.member(MemberFault::Stop));
        Alone: (key!("command.alone"), Process, &[], |it| it.start_alone());
        Pause: (key!("command.pause"), Main, &[], |it| it.process(MemberFault::Pause, Signal::Stop));
        Resume: (key!("command.resume"), Main, &[], |it| it.process(MemberFault::Resume, Signal::Continue));
        Isolate: (key!("command.isolate"), Main, &[], |it| it.links(LinkFault::Cut));
        Rejoin: (key!("command.rejoin"), Main, &[], |it| it.links(LinkFault::Mend));
        TimeOut: (key!("command.time-out"), Main, &[], |it| it.member(MemberFault::TimeOut));
        Transfer: (key!("command.transfer"), Process, &[], |it| it.transfer());
        Slow: (key!("command.slow"), Process, &[MessageDelay], |it| {
            it.member(MemberFault::Slow(it.number(MessageDelay)))
        });
        Stall: (key!("command.stall"), Disk, &[], |it| it.member(MemberFault::Stall));
        ResumeDisk: (key!("command.resume-disk"), Disk, &[], |it| it.member(MemberFault::Unstall));
        SlowDisk: (key!("command.slow-disk"), Disk, &[DiskWrite, DiskSync, DiskJitter], |it| it.slow_disk());
        Tear: (key!("command.tear"), Disk, &[], |it| it.member(MemberFault::Tear));
        Damage: (key!("command.damage"), Disk, &[RecordsBack], |it| {
            it.member(MemberFault::Damage(it.number(RecordsBack)))
        });
        Wipe: (key!("command.wipe"), Disk, &[], |it| it.member(MemberFault::Wipe));
        Expire: (key!("command.expire"), Disk, &[], |it| MemberFault::Expire.action(it.machine()));
        Renew: (key!("command.renew"), Disk, &[], |it| MemberFault::Renew.action(it.machine()));
        ClockRate: (key!("command.clock-rate"), Clock, &[ClockRate], |it| it.clock_rate());
        ClockJump: (key!("command.clock-jump"), Clock, &[ClockJump], |it| {
            it.member(MemberFault::ClockJump(it.number(ClockJump)))
        });
        Cut: (key!("command.cut"), Main, &[], |it| it.links(LinkFault::Cut));
        Mend: (key!("command.mend"), Main, &[], |it| it.links(LinkFault::Mend));
        SlowLink: (key!("command.slow"), Main, &[], |it| it.slower_than_usual(it.number(Latency)));
        UsualSpeed: (key!("command.usual-speed"), Main, &[], |it| it.slower_than_usual(0));
        Hold: (key!("command.hold"), Main, &[], |it| it.links(LinkFault::Hold));
        Release: (key!("command.release"), Main, &[], |it| it.links(LinkFault::Release));
        Delay: (key!("command.delay"), Traffic, &[Latency, Jitter], |it| {
            it.links(LinkFault::Delay(it.number(Latency), it.number(Jitter)))
        });
        Loss: (key!("command.loss"), Traffic, &[Loss], |it| it.links(LinkFault::Lose(it.number(Loss))));
        Duplication: (key!("command.duplication"), Traffic, &[Duplication], |it| {
            it.links(LinkFault::Duplicate(it.number(Duplication)))
        });
        Heal: (key!("command.heal"), Main, &[], |_| Action::Heal);
        Reset: (key!("command.reset"), Main, &[], |_| Action::ResetNetwork);
        Drop: (key!("command.drop"), Main, &[], |it| it.message(MessageFault::Drop));
        HoldMessage: (key!("command.hold"), Main, &[], |it| it.message(MessageFault::Hold));
        ReleaseMessage: (key!("command.release"), Main, &[], |it| it.message(MessageFault::Release));
        Duplicate: (key!("command.duplicate"), Main, &[], |it| it.message(MessageFault::Duplicate));
        Deliver: (key!("command.deliver"), Main, &[], |it| it.message(MessageFault::Deliver));
        Kill: (key!("command.kill"), Main, &[], |it| it.signal(Signal::Kill));
        StartLoad: (
            key!("command.start-workload"),
            Section::Workload,
            &[RequestRate, Keys, Reads, Swaps, StaleReads, LeasedPuts],
            |it| it.start_load(),
        );
        StopLoad: (key!("command.stop-workload"), Main, &[], |it| it.load(None));
    }
}

impl Command {
    /// The command that this one undoes, if only one of the two is possible at a time.
    pub fn undoes(self) -> Option<Command> {
        Some(match self {
            Command::Restart => Command::Crash,
            Command::Resume => Command::Pause,
            Command::Rejoin => Command::Isolate,
            Command::ResumeDisk => Command::Stall,
            Command::Renew => Command::Expire,
            Command::UsualSpeed => Command::SlowLink,
            Command::ReleaseMessage => Command::HoldMessage,
            _ => return None,
        })
    }

    pub fn name(self) -> Key {
        self.row().0
    }

    pub fn section(self) -> Section {
        self.row().1
    }

    /// The numbers that it needs.
    pub fn parameters(self) -> &'static [Parameter] {
        self.row().2
    }

    pub(super) fn action(self, order: &Order) -> Action {
        self.row().3(order)
    }

    /// The commands for the target, the most useful first. Of two opposites only the one that makes sense now is there.
    pub(super) fn offered(world: &World, target: Target, way: Way) -> Vec<Command> {
        use Command::*;
        match target {
            Target::Network => vec![Hold, Release, Heal, Reset, Delay, Loss, Duplication],
            Target::Link(..) => {
                let speed = match usual(world, target, way, Delay) {
                    None => SlowLink,
                    Some(_) => UsualSpeed,
                };
                vec![Cut, Mend, speed, Hold, Release, Delay, Loss, Duplication]
            }
            Target::Message(id) => of_message(world, id),
            Target::Client(id) => of_client(world, id),
            Target::Member(id) => world
                .member(id)
                .map_or_else(Vec::new, |m| of_member(world, m)),
        }
    }
}

/// The commands that make sense.
fn sensible<const N: usize>(commands: [(Command, bool); N]) -> Vec<Command> {
    let sensible = commands.into_iter().filter(|(_, makes_sense)| *makes_sense);
    sensible.map(|(command, _)| command).collect()
}

fn of_client(world: &World, id: ClientId) -> Vec<Command> {
    let (runs, is_stopped) = (world.has_process(id), world.is_stopped(id));
    if id.is_kubernetes_client() {
        let is_worker = id.worker_number().is_some();
        return sensible([
            (Command::Crash, is_worker && runs),
            (Command::Restart, is_worker && !runs),
        ]);
    }
    sensible([
        (Command::StopLoad, world.workload_of(id).is_some()),
        (Command::Resume, runs && is_stopped),
        (Command::Pause, runs && !is_stopped),
        (Command::Kill, runs),
        (Command::StartLoad, true),
    ])
}

fn of_message(world: &World, id: FlightId) -> Vec<Command> {
    let mut flights = world.messages_in_flight();
    let Some((_, flight)) = flights.find(|(other, _)| *other == id) else {
        return Vec::new();
    };
    let hold = match flight.is_held_by(HeldBy::Hand) {
        true => Command::ReleaseMessage,
        false => Command::HoldMessage,
    };
    vec![Command::Drop, hold, Command::Deliver, Command::Duplicate]
}

fn of_member(world: &World, member: &Member) -> Vec<Command> {
    let (settings, server) = (member.settings(), member.server());
    let runs = server.is_some();
    let can_be_elected = server.is_some_and(|server| server.node().role() != Role::Leader);
    let has_others = world.members().count() > 1;
    let is_isolated = is_isolated(world, member.id());
    let is_secured = member.client_url().starts_with("https");
    let has_expired = world.has_expired_certificates(member.machine());
    sensible([
        (Command::Restart, !runs),
        (Command::Alone, !runs),
        (Command::Crash, runs),
        (Command::Resume, runs && settings.paused),
        (Command::Pause, runs && !settings.paused),
        (Command::Rejoin, has_others && is_isolated),
        (Command::Isolate, has_others && !is_isolated),
        (Command::TimeOut, can_be_elected),
        (
            Command::Transfer,
            can_be_elected && leading(world).is_some(),
        ),
        (Command::Slow, runs),
        (Command::Stop, runs),
        (Command::ResumeDisk, settings.stalled),
        (Command::Stall, !settings.stalled),
        (Command::SlowDisk, true),
        (Command::Damage, true),
        (Command::Tear, runs),
        (Command::Wipe, !runs),
        (Command::Renew, is_secured && has_expired),
        (Command::Expire, is_secured && !has_expired),
        (Command::ClockRate, true),
        (Command::ClockJump, true),
    ])
}
