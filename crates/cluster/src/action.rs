//! Actions: the only way to change a run.
//!
//! Each fault of the simulated world is an action, so that the page, scripts and random runs break the world in the
//! same ways, and a recording can repeat it. A fault can last for good, for a while ([`Action::During`]) or begin later
//! ([`Action::At`]).

use super::address::Address;
use super::client::ClientId;
use super::data_change::DataChange;
use super::launch::Launch;
use super::program::{Input, ProcessId, Program};
use super::workload::Workload;
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_sim::{ClockRate, DiskOptions, FlightId, SimTime};
use serde::Serialize;

/// Something that a person, a script or a host page does to the world.
///
/// The fingerprint of a trace depends on the order of the variants: add new ones at the end. What is done to a member, to
/// links or to a message is named there too: see [`Fault`](super::Fault).
///
/// Later versions may add variants, so match it with a `_` arm.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub enum Action {
    /// A client sends a request to a member.
    Request {
        /// The client that sends it.
        client: ClientId,
        /// The member that receives it.
        member: NodeId,
        /// What it asks for.
        request: Request,
    },
    /// A client runs a program: a command that somebody typed, with all its waiting and retrying.
    Run {
        /// The client on which it runs.
        client: ClientId,
        /// The command after parsing.
        program: Box<Program>,
        /// The command as it was typed, for people who read the recording.
        typed: String,
    },
    /// A running program receives input, such as one more line of `watch -i`.
    Feed {
        /// The program, by the number of its run.
        run: ProcessId,
        /// What it receives.
        input: Input,
    },
    /// A running program is interrupted, as with Ctrl-C.
    Interrupt {
        /// The program, by the number of its run.
        run: ProcessId,
    },
    /// The process of a member that was added to the cluster starts for the first time.
    Join {
        /// The member that was added.
        member: NodeId,
    },
    /// A client begins to send requests by itself, or stops doing so.
    SetLoad {
        /// The client that sends them.
        client: ClientId,
        /// What it sends; `None` to stop.
        load: Option<Workload>,
    },
    /// The process of a member ends at once. What its disk has not synced is lost.
    Crash {
        /// The member that crashes.
        member: NodeId,
    },
    /// A crashed member starts again from its disk.
    Restart {
        /// The member that crashed.
        member: NodeId,
    },
    /// The network is cut, so that only members of the same group reach each other. Members that are in no group form
    /// one more. An earlier cut is replaced.
    Partition {
        /// The members on each side of the cut.
        groups: Vec<Vec<NodeId>>,
    },
    /// All links that are cut work again.
    Heal,
    /// A member behaves as if its election timer had run out.
    TimeOutNow {
        /// The member that asks for votes then.
        member: NodeId,
    },
    /// Sets how long messages take that are sent over the links from now on.
    SetDelay {
        /// The links that get this delay.
        links: Links,
        /// The shortest delay, in microseconds, at most [`MAX_DELAY_US`].
        latency_us: u64,
        /// Up to this much is added at random, in microseconds, at most [`MAX_DELAY_US`].
        jitter_us: u64,
    },
    /// The links lose random messages.
    SetLoss {
        /// The links that lose messages.
        links: Links,
        /// How many messages per million. This is decided when a message would be delivered.
        loss_ppm: u32,
    },
    /// The links duplicate random messages. Each copy has a delay of its own.
    SetDuplication {
        /// The links that duplicate messages.
        links: Links,
        /// How many messages per million. This is decided when a message is sent.
        duplicate_ppm: u32,
    },
    /// Nothing is delivered over the links any more, neither new messages nor those in flight. Links that were cut
    /// before stay cut.
    CutLinks {
        /// The links to cut.
        links: Links,
    },
    /// Links that are cut work again.
    MendLinks {
        /// The links to repair.
        links: Links,
    },
    /// Messages that arrive at the end of the links wait there until they are released.
    HoldLinks {
        /// The links that hold their messages.
        links: Links,
    },
    /// The messages that wait at the end of the links are delivered now, in the order in which they arrived there.
    ReleaseLinks {
        /// The links that hold messages.
        links: Links,
    },
    /// Every link is as it was at the start: delays, losses, copies, cuts and holds.
    ResetNetwork,
    /// A message that is on its way is lost.
    DropMessage {
        /// The message to lose.
        flight: FlightId,
    },
    /// A message that is on its way stays there until it is released.
    HoldMessage {
        /// The message to hold.
        flight: FlightId,
    },
    /// A message that is held by hand continues on its way.
    ReleaseMessage {
        /// The message that is held.
        flight: FlightId,
    },
    /// A second copy of a message that is on its way is sent now, with a delay of its own.
    DuplicateMessage {
        /// The message to copy.
        flight: FlightId,
    },
    /// A message that is on its way is delivered now: before its time, and although it is held.
    DeliverMessage {
        /// The message to deliver.
        flight: FlightId,
    },
    /// A member crashes while its disk writes: only half of the oldest record that is not durable reaches the disk. The
    /// next start notices this by the checksum, and cuts the record off.
    TearWrite {
        /// The member that crashes.
        member: NodeId,
    },
    /// A bit of a durable record flips. Nobody notices until the member starts the next time; then it refuses to start.
    DamageDisk {
        /// The member whose disk is damaged.
        member: NodeId,
        /// Which record, counted from the newest, which is 0.
        back: u64,
    },
    /// The disk of a crashed member is replaced by an empty one. The member would start with the
    /// same identity and know nothing of what it has promised: it may vote a second time in a
    /// term and be counted as a copy of entries that it has lost. Raft (paper §5.1, "stable
    /// storage") and etcd do not allow for this: etcd wants such a member to be removed and added
    /// under a new identity. Here it is possible, so that it can be seen.
    WipeDisk {
        /// The member whose disk is replaced.
        member: NodeId,
    },
    /// A disk stands still: nothing that it was given, or is given from now on, becomes durable.
    StallDisk {
        /// The member whose disk stands still.
        member: NodeId,
    },
    /// A disk that stands still goes on where it stopped.
    ResumeDisk {
        /// The member whose disk goes on.
        member: NodeId,
    },
    /// Sets how long a disk takes for what is written from now on.
    SetDisk {
        /// The member whose disk changes.
        member: NodeId,
        /// The duration of each part of a write, at most [`MAX_DELAY_US`].
        disk: DiskOptions,
    },
    /// A process stands still, as in a long garbage collection: it receives nothing, and its timers do not run out.
    /// What is delivered to it waits, and so does the news that a write is durable. Its clock and its disk go on.
    Pause {
        /// The member that is paused.
        member: NodeId,
    },
    /// A paused process goes on. First it sees that its clock has jumped, so its election timer may run out before it
    /// reads the heartbeats that wait. Then it receives what waits, in order.
    Resume {
        /// The member that was paused.
        member: NodeId,
    },
    /// A process needs time for everything that it receives, one after the other: messages, requests, the news that a
    /// write is durable. Its timers are not delayed.
    SlowDown {
        /// The member that becomes slow.
        member: NodeId,
        /// The time for each of them, in microseconds, at most [`MAX_DELAY_US`]; 0 is the normal speed.
        delay_us: u64,
    },
    /// The clock of a member runs faster or slower from now on.
    SetClockRate {
        /// The member whose clock changes.
        member: NodeId,
        /// How much faster than a correct clock.
        rate: ClockRate,
    },
    /// The clock of a member is set. If it is set back, it stands still until the difference is made up.
    JumpClock {
        /// The member whose clock is set.
        member: NodeId,
        /// By how many microseconds, forward or back, at most [`MAX_JUMP_US`].
        by_us: i64,
    },
    /// Something is done now and undone after a while, unless somebody has undone it before. [`Action::can_end`] says
    /// for which actions this is possible. Only this change is undone: if the same setting was changed twice for a
    /// while, each change ends at its own time.
    During {
        /// What is done now.
        action: Box<Action>,
        /// How long it lasts, in microseconds.
        for_us: u64,
    },
    /// Something is done later. If it is impossible then, the trace says why.
    At {
        /// What is done: anything but another plan.
        action: Box<Action>,
        /// When it is done.
        time: SimTime,
    },
    /// A process is asked to end (SIGTERM). It finishes its writes first, and a leader hands over.
    Stop {
        /// The member that stops.
        member: NodeId,
    },
    /// A process starts with these flags, on the data directory that they name, as an operator would start it.
    Launch {
        /// The machine, by the number of its usual addresses.
        machine: NodeId,
        /// The command-line flags of etcd.
        launch: Box<Launch>,
    },
    /// Data directories are copied, changed or deleted, or certificates are replaced.
    Data {
        /// What changes, and how.
        change: Box<DataChange>,
    },
    /// The process of a client receives a signal.
    Signal {
        /// The client whose process receives it.
        client: ClientId,
        /// Whether the process stands still, goes on or ends.
        signal: Signal,
    },
    /// Workers and controllers start, and open a [shop](crate::shop). A worker crashes when its client is killed.
    OpenShop {
        /// From 1 to [`MAX_WORKERS`](crate::shop::MAX_WORKERS).
        workers: u8,
        /// How many pods should run, at most [`MAX_PODS`](crate::shop::MAX_PODS).
        pods: u8,
    },
    /// A worker that has crashed is switched on again. It knows nothing of its pods.
    RestartWorker {
        /// The kubelet of the worker.
        client: ClientId,
    },
}

/// A signal for the process of a client, which the cluster does not see.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
pub enum Signal {
    /// SIGSTOP: the process stands still, as in a long garbage collection. It receives and sends nothing, the leases
    /// that it keeps alive run out, and it does not notice.
    #[default]
    Stop,
    /// SIGCONT: the process goes on where it stopped, and receives what has arrived meanwhile.
    Continue,
    /// SIGKILL: the process ends at once, without cleaning up.
    Kill,
}

/// The longest delay of a link, a disk or a process, in microseconds: one minute.
pub const MAX_DELAY_US: u64 = 60_000_000;

/// The furthest that a clock may be set at once, in microseconds: one day.
pub const MAX_JUMP_US: u64 = 86_400_000_000;

/// A choice of links. Each link has a direction.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub enum Links {
    /// All links between members.
    BetweenMembers,
    /// All links between a member and the other members, in both directions.
    Of(NodeId),
    /// All links from a member to the other members.
    From(NodeId),
    /// All links from the other members to a member.
    To(NodeId),
    /// These links, each as sender and receiver. Between a member and a client there are two links as well.
    List(Vec<(Address, Address)>),
}

impl Links {
    /// The links between two actors, in both directions.
    pub fn between(a: Address, b: Address) -> Links {
        Links::List(vec![(a, b), (b, a)])
    }

    /// Returns whether the link from one member to another is among these.
    pub fn contains(&self, from: NodeId, to: NodeId) -> bool {
        match self {
            Links::BetweenMembers => true,
            Links::Of(id) => from == *id || to == *id,
            Links::From(id) => from == *id,
            Links::To(id) => to == *id,
            Links::List(list) => list.contains(&(from.into(), to.into())),
        }
    }
}

impl Action {
    /// This action, undone after `for_us` microseconds: see [`Action::During`].
    pub fn during(self, for_us: u64) -> Action {
        Action::During {
            action: Box::new(self),
            for_us,
        }
    }

    /// This action, done later: see [`Action::At`].
    pub fn at(self, time: SimTime) -> Action {
        Action::At {
            action: Box::new(self),
            time,
        }
    }

    /// The worker that this action crashes or restarts.
    pub fn target_worker(&self) -> Option<ClientId> {
        match self {
            Action::RestartWorker { client }
            | Action::Signal {
                client,
                signal: Signal::Kill,
            } => client.worker_number().map(|_| *client),
            _ => None,
        }
    }

    /// Whether the action can be done for a while ([`Action::During`]), which needs a clear way to undo it. A crash is
    /// undone by a restart, a pause by going on, a hold by a release, and a setting by its previous value.
    pub fn can_end(&self) -> bool {
        match self {
            Action::Partition { .. }
            | Action::SetLoad { load: Some(_), .. }
            | Action::Signal {
                signal: Signal::Stop,
                ..
            } => true,
            Action::Signal { .. } => self.target_worker().is_some(),
            _ => self.fault_row().is_some_and(|(_, can_end)| can_end),
        }
    }
}
