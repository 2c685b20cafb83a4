//! Random faults: which ones a profile draws, how often, and what they are then.

use super::case::Case;
use super::clients::any_member;
use super::directories::{Directories, launch, launch_emptied, may_be_wiped, may_start};
use super::membership::{Change, change};
use super::profile::Profile;
use quorum_cluster::{Action, LinkFault, Links, MemberFault, MessageFault, World};
use quorum_raft::{NodeId, ReadMode, Role};
use quorum_sim::{ClockRate, DiskOptions, FlightId};
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_pcg::Pcg32;

/// The longest time that a temporary fault lasts, in microseconds.
const LONGEST_US: u64 = 1_000_000;

/// An action that a chaos run can draw.
#[derive(Clone, Copy, Debug)]
pub(super) enum Kind {
    /// Something is done to a member.
    Member(fn(&mut Pcg32) -> MemberFault),
    /// The same, always for a while.
    ForAWhile(MemberFault),
    /// Something is done to some of the links.
    Links(fn(&mut Pcg32) -> LinkFault),
    /// A member goes down in this way.
    Crash(MemberFault),
    TimeOut,
    Release,
    OneMessage,
    Partition,
    Mend,
    Restart,
    Damage,
    ClockRate,
    ClockJump,
    Change(Change),
    Wipe,
    Image,
    Flags,
}

/// What may be drawn, each with its weight.
type Weights = &'static [(Kind, u32)];

const LOSSY: Weights = &[
    (Kind::Links(loss), 3),
    (Kind::Links(duplication), 3),
    (Kind::Links(delay), 2),
    (Kind::Links(|_| LinkFault::Hold), 2),
    (Kind::Release, 2),
    (Kind::OneMessage, 6),
    (Kind::TimeOut, 1),
];

const PARTITIONS: Weights = &[
    (Kind::Partition, 3),
    (Kind::Member(|_| MemberFault::Isolate), 3),
    (Kind::Links(|_| LinkFault::Cut), 2),
    (Kind::Mend, 3),
    (Kind::TimeOut, 1),
];

const CRASHES: Weights = &[
    (Kind::Crash(MemberFault::Crash), 4),
    (Kind::Restart, 6),
    (Kind::ForAWhile(MemberFault::Pause), 2),
    (Kind::Member(slowness), 1),
    (Kind::TimeOut, 1),
];

const DISKS: Weights = &[
    (Kind::Crash(MemberFault::Crash), 2),
    (Kind::Crash(MemberFault::Tear), 2),
    (Kind::Restart, 5),
    (Kind::ForAWhile(MemberFault::Stall), 2),
    (Kind::Member(slow_disk), 2),
    (Kind::Damage, 1),
    (Kind::TimeOut, 1),
];

const CLOCKS: Weights = &[
    (Kind::ClockRate, 4),
    (Kind::ClockJump, 3),
    (Kind::Member(|_| MemberFault::Isolate), 1),
    (Kind::Mend, 1),
    (Kind::TimeOut, 1),
];

const MEMBERSHIP: Weights = &[
    (Kind::Change(Change::AddVoter), 3),
    (Kind::Change(Change::AddLearner), 4),
    (Kind::Change(Change::Join), 12),
    (Kind::Change(Change::Promote), 6),
    (Kind::Change(Change::Remove), 5),
    (Kind::Change(Change::MoveLeader), 2),
    (Kind::TimeOut, 1),
];

const OPERATORS: Weights = &[
    (Kind::Crash(MemberFault::Crash), 4),
    (Kind::Restart, 3),
    (Kind::Wipe, 1),
    (Kind::Image, 3),
    (Kind::Flags, 5),
    (Kind::TimeOut, 1),
];

fn loss(rng: &mut Pcg32) -> LinkFault {
    LinkFault::Lose(rng.random_range(0..400_000))
}

fn duplication(rng: &mut Pcg32) -> LinkFault {
    LinkFault::Duplicate(rng.random_range(0..400_000))
}

fn delay(rng: &mut Pcg32) -> LinkFault {
    LinkFault::Delay(rng.random_range(0..40_000), rng.random_range(0..40_000))
}

fn slowness(rng: &mut Pcg32) -> MemberFault {
    MemberFault::Slow(rng.random_range(0..10_000))
}

fn slow_disk(rng: &mut Pcg32) -> MemberFault {
    MemberFault::Disk(DiskOptions {
        write_us: rng.random_range(0..2_000),
        sync_us: rng.random_range(0..20_000),
        jitter_us: rng.random_range(0..20_000),
    })
}

/// The weights of all faults of a profile. The lists are drawn from as if they were one.
fn weights(profile: Profile) -> &'static [Weights] {
    match profile {
        Profile::Calm => &[],
        Profile::Lossy => &[LOSSY],
        Profile::Partitions => &[PARTITIONS],
        Profile::Crashes => &[CRASHES],
        Profile::Disks => &[DISKS],
        Profile::Clocks => &[CLOCKS],
        Profile::Membership => &[MEMBERSHIP, LOSSY, PARTITIONS, CRASHES],
        Profile::Operators => &[OPERATORS, LOSSY, PARTITIONS],
        Profile::Everything | Profile::Snapshots => &[LOSSY, PARTITIONS, CRASHES, DISKS, CLOCKS],
    }
}

/// Draws random faults, weighted by a profile.
#[derive(Clone, Debug)]
pub(super) struct Faults {
    rng: Pcg32,
    weights: &'static [Weights],
    /// Whether a disk was damaged. With a second one, the majority could be lost for ever.
    damaged: bool,
    directories: Directories,
    /// Whether operators start a member with an empty disk as one that belongs to the cluster.
    is_careless: bool,
}

impl Faults {
    /// Careless operators start a member whose disk is empty with `--initial-cluster-state existing`: it has forgotten
    /// what it has promised, and neither Raft nor etcd tolerates that.
    pub fn new(case: &Case, is_careless: bool) -> Faults {
        Faults {
            rng: case.stream("chaos faults"),
            weights: weights(case.profile),
            // Of two members neither can be replaced. Of four, all that are left would be needed for every decision:
            // then split votes are the rule, and ten election timeouts are not enough.
            damaged: case.members < 3 || case.members.is_multiple_of(2),
            directories: Directories::default(),
            is_careless,
        }
    }

    /// Draws the next fault. It may be impossible now.
    pub fn draw(&mut self, world: &World) -> Option<Action> {
        let kind = self.kind()?;
        let action = self.action(kind, world)?;
        // Half of the faults that can be undone automatically are.
        if action.can_end() && self.rng.random_ratio(1, 2) {
            let for_us = self.rng.random_range(1_000..LONGEST_US);
            return Some(action.during(for_us));
        }
        Some(action)
    }

    /// Starts a member that is down, if there is one that would not refuse to start.
    pub fn restart(&self, world: &World) -> Option<Action> {
        if self.is_careless
            && let Some(launch) = launch_emptied(world)
        {
            return Some(launch);
        }
        let mut members = world.members();
        let down = members.find(|member| may_start(world, member))?;
        Some(Action::Restart { member: down.id() })
    }

    fn kind(&mut self) -> Option<Kind> {
        let all = || self.weights.iter().copied().flatten();
        let total: u32 = all().map(|(_, weight)| weight).sum();
        if total == 0 {
            return None;
        }
        let mut draw = self.rng.random_range(0..total);
        for (kind, weight) in all() {
            match draw.checked_sub(*weight) {
                Some(rest) => draw = rest,
                None => return Some(*kind),
            }
        }
        None
    }

    fn action(&mut self, kind: Kind, world: &World) -> Option<Action> {
        let member = self.victim(world);
        Some(match kind {
            Kind::Member(fault) => fault(&mut self.rng).action(member),
            Kind::ForAWhile(fault) => {
                let for_us = self.rng.random_range(1_000..LONGEST_US);
                fault.action(member).during(for_us)
            }
            Kind::TimeOut => MemberFault::TimeOut.action(self.follower(world)?),
            Kind::Links(fault) => self.on_links(world, fault),
            Kind::Release => LinkFault::Release.action(Links::BetweenMembers),
            Kind::OneMessage => return self.one_message(world),
            Kind::Partition => self.partition(world),
            Kind::Mend => self.mend(world),
            Kind::Crash(how) => self.crash(how, member, world),
            Kind::Restart => return self.restart(world),
            Kind::Damage => return self.damage(member, world),
            Kind::ClockRate => self.clock_rate(member, world),
            Kind::ClockJump => return self.clock_jump(member, world),
            Kind::Change(what) => return change(what, &mut self.rng, world),
            Kind::Wipe => return self.wipe(world),
            Kind::Image => return self.directories.image(world),
            Kind::Flags => return launch(&mut self.rng, world),
        })
    }

    /// A random member, but in half of the cases the leader: losing it hurts most.
    fn victim(&mut self, world: &World) -> NodeId {
        match world.leader() {
            Some(leader) if self.rng.random_ratio(1, 2) => leader.id(),
            _ => any_member(&mut self.rng, world),
        }
    }

    fn links(&mut self, world: &World) -> Links {
        let member = self.victim(world);
        match self.rng.random_range(0..4) {
            0 => Links::BetweenMembers,
            1 => Links::Of(member),
            2 => Links::From(member),
            _ => Links::To(member),
        }
    }

    fn on_links(&mut self, world: &World, fault: fn(&mut Pcg32) -> LinkFault) -> Action {
        let links = self.links(world);
        fault(&mut self.rng).action(links)
    }

    /// Does something to a single message in flight.
    fn one_message(&mut self, world: &World) -> Option<Action> {
        let flights: Vec<FlightId> = world
            .messages_in_flight()
            .map(|(flight, _)| flight)
            .collect();
        let flight = *flights.choose(&mut self.rng)?;
        let fault = match self.rng.random_range(0..5) {
            0 => MessageFault::Drop,
            1 => MessageFault::Hold,
            2 => MessageFault::Release,
            3 => MessageFault::Duplicate,
            _ => MessageFault::Deliver,
        };
        Some(fault.action(flight))
    }

    fn partition(&mut self, world: &World) -> Action {
        let ids = world.members().map(|member| member.id());
        let group = ids.filter(|_| self.rng.random_ratio(1, 2)).collect();
        Action::Partition {
            groups: vec![group],
        }
    }

    fn mend(&mut self, world: &World) -> Action {
        if self.rng.random_ratio(1, 2) {
            return Action::Heal;
        }
        self.on_links(world, |_| LinkFault::Mend)
    }

    /// Crashes a member. If a majority would be down then, a member is mostly restarted instead: without a majority
    /// nothing goes on.
    fn crash(&mut self, how: MemberFault, member: NodeId, world: &World) -> Action {
        let all = world.members().count();
        let down = world.members().filter(|member| member.server().is_none());
        let too_many = (down.count() + 1) * 2 > all;
        match self.restart(world) {
            Some(restart) if too_many && self.rng.random_ratio(4, 5) => restart,
            _ => how.action(member),
        }
    }

    /// Damages the disk of one member in a run, which refuses to start the next time. (The member that replaces it
    /// writes its name to the log without being leader, so proposals have to be forwarded.)
    fn damage(&mut self, member: NodeId, world: &World) -> Option<Action> {
        let records = world.member(member)?.disk().durable().len();
        if self.damaged || records == 0 || !world.options().raft.forward_proposals {
            return None;
        }
        self.damaged = true;
        let back = self.rng.random_range(0..records);
        Some(Action::DamageDisk { member, back })
    }

    /// Empties one disk in a run. Its member has forgotten what it has promised, and must not come back with the same
    /// identity.
    fn wipe(&mut self, world: &World) -> Option<Action> {
        let mut members = world.members();
        let down =
            members.find(|member| may_start(world, member) && may_be_wiped(world, member))?;
        if self.damaged || !world.options().raft.forward_proposals {
            return None;
        }
        self.damaged = true;
        Some(Action::WipeDisk { member: down.id() })
    }

    /// Leases of leaders allow for clocks that differ by a tenth. Without leases, Raft is safe with any clock.
    fn clock_rate(&mut self, member: NodeId, world: &World) -> Action {
        let most = if has_leases(world) { 45_000 } else { 500_000 };
        let rate = ClockRate(self.rng.random_range(-most..=most));
        Action::SetClockRate { member, rate }
    }

    /// Only without leases of leaders: they are not safe if a clock is set.
    fn clock_jump(&mut self, member: NodeId, world: &World) -> Option<Action> {
        let by_us = self.rng.random_range(-300_000..=300_000);
        (!has_leases(world)).then_some(Action::JumpClock { member, by_us })
    }

    fn follower(&mut self, world: &World) -> Option<NodeId> {
        let ids = world.members().filter(|member| {
            let role = member.server().map(|server| server.node().role());
            role.is_some_and(|role| role != Role::Leader)
        });
        let ids: Vec<NodeId> = ids.map(|member| member.id()).collect();
        ids.choose(&mut self.rng).copied()
    }
}

fn has_leases(world: &World) -> bool {
    world.options().raft.read_mode == ReadMode::LeaseBased
}
