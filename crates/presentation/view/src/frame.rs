//! A frame: everything that the page draws of one moment, as plain data.
//!
//! Everything that a component shows is here, ready to be drawn: components choose places, shapes and colours, never
//! facts. Positions that move between two events (messages, timers) are given by their end points in time, so that a
//! component can draw any moment between two events without asking for another frame.

use crate::member_names::Names;
/// The sender or the receiver of a message.
use quorum_cluster::Address;
use quorum_cluster::{ClientId, OperationId};
use quorum_raft::{Index, NodeId, Term};
use quorum_sim::{FlightId, SimTime};

/// One moment of the world.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Frame {
    /// The moment. Frames change only when an event happens or somebody acts.
    pub time: SimTime,
    /// How many events have happened since the start of the run.
    pub step: u64,
    /// The figures in the top bar.
    pub vitals: Vitals,
    /// What the members are called.
    pub names: Names,
    /// All members, in the order of their ids.
    pub members: Vec<MemberView>,
    /// The sides of the network, largest first: members of one group reach each other both ways,
    /// directly or through others. One group while the network is whole, or cut so that a way
    /// around is left; [`Frame::links`] tells what exactly is cut.
    pub groups: Vec<Vec<NodeId>>,
    /// The same groups in the order of their letters: A, B, … A side keeps its letter while members go from one side to
    /// another.
    pub sides: Vec<Vec<NodeId>>,
    /// The links with which something is wrong, in the order of sender and receiver. A cut one
    /// way is one link here, and cuts both ways are two.
    pub links: Vec<LinkView>,
    /// The members that were added and have never been started, and their names.
    pub unstarted: Vec<(NodeId, String)>,
    /// The faults that end by themselves, then what is planned, each in the order in which it was
    /// given.
    pub faults: Vec<FaultView>,
    /// The messages in flight.
    pub flights: Vec<FlightView>,
    /// Messages that were lost a short time ago.
    pub losses: Vec<LossView>,
    /// The clients that have ever said something.
    pub clients: Vec<ClientView>,
    /// What just happened, or what the cluster is waiting for.
    pub sentence: Vec<TextSpan>,
    /// Every member's log.
    pub log: LogMatrix,
    /// The latest events, newest last, each as a sentence.
    pub recent: Vec<RecentEvent>,
}

/// The few numbers that tell how the cluster is. If several run side by side, this is the one in which most members run.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Vitals {
    /// Whether anybody can write.
    pub writes: WriteAvailability,
    /// The highest term of any running member.
    pub term: Term,
    /// The leader that a majority could follow: the leader of the highest term.
    pub leader: Option<NodeId>,
    /// How many members make a majority.
    pub quorum: usize,
    pub voters: usize,
    /// How many members could decide together now. If they are a quorum: that, and how many more may fail, whoever they
    /// are.
    pub reachable: usize,
    /// The highest revision of any member's store.
    pub revision: u64,
    /// The names of the rules of Raft that are switched off in this run.
    pub modified: Vec<&'static str>,
    /// Whether a property was found violated.
    pub violated: bool,
}

/// Whether anybody can write.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum WriteAvailability {
    #[default]
    Possible,
    /// The cluster is starting: nobody could write yet.
    Starting,
    /// Nobody can, for so many microseconds by now.
    NoneFor(u64),
}

impl Vitals {
    /// How many more members may fail, whoever they are, before there is no quorum; `None` when there is none already.
    pub fn fault_tolerance(&self) -> Option<usize> {
        self.reachable.checked_sub(self.quorum)
    }
}

/// One member, for the stage and the inspector.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct MemberView {
    /// Its id, from 1.
    pub id: NodeId,
    /// Its name: `infra1`.
    pub name: String,
    /// The client URL without the scheme: `127.0.0.1:2379`.
    pub address: String,
    pub role: RoleView,
    /// Its term (the stored one while it is crashed).
    pub term: Term,
    /// The candidate that it voted for in this term.
    pub voted_for: Option<NodeId>,
    /// The leader that it knows of.
    pub leader: Option<NodeId>,
    /// The first and last index of its log; `None` when the log is empty.
    pub log: Option<(Index, Index)>,
    pub commit: Index,
    pub applied: Index,
    /// The last index that is durable on its disk.
    pub synced: Index,
    /// Its store's revision, which begins at 1; 0 if its data is not known.
    pub revision: u64,
    /// The election timer; `None` for a leader and for a crashed member.
    pub timer: Option<TimerView>,
    /// For a candidate, and for a leader that has just won: the ballots, one per voter in the order of the ids.
    pub ballots: Vec<(NodeId, BallotView)>,
    /// A short remark below the name: "leader", "still believes it leads", "crashed".
    pub note: &'static str,
    /// Whether it is a learner, which gets all entries and has no vote.
    pub learner: bool,
    pub machine: MachineView,
    /// As the leader of the highest term sees it: match and next index. `None` without a leader
    /// and for the leader itself.
    pub progress: Option<(Index, Index)>,
    /// The first keys of the member's store with their values, in order, lossily as text.
    pub keys: Vec<KeyView>,
}

impl MemberView {
    /// Whether its term is known. The first lines of a real log may not name it; in a run, term 0 is before the first
    /// election.
    pub fn knows_term(&self) -> bool {
        self.revision > 0 || self.term > Term(0)
    }
}

/// The machine of a member: process, clock and disk, and what is wrong with them.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct MachineView {
    /// What is wrong, each in a few words: "paused", "clock 10 % too fast". Empty if all is well.
    pub remarks: Vec<String>,
    pub paused: bool,
    /// How long its process takes to handle each message or event, in microseconds.
    pub delay_us: u64,
    /// How many messages and other news wait until the process takes them in.
    pub inbox: usize,
    /// How much faster than the world's time its clock runs, in parts per million.
    pub clock_rate_ppm: i32,
    /// How far its clock is ahead of the world's time, in microseconds; negative if behind.
    pub clock_offset_us: i64,
    pub disk_stalled: bool,
    /// Whether its disk takes longer for a write than the disks had at the start.
    pub disk_slow: bool,
    /// How many entries are not durable yet; at least 1 while the disk is writing.
    pub unsynced: usize,
    /// Whether its certificates have expired, so that nobody new can connect.
    pub expired: bool,
    /// Why it refused to start, in etcd's words.
    pub failure: Option<String>,
}

/// A link with which something is wrong.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LinkView {
    pub from: Address,
    pub to: Address,
    /// Nothing is delivered over it.
    pub cut: bool,
    /// The two members have no connection and get none, since a certificate has expired.
    pub refused: bool,
    /// Messages wait at its end.
    pub held: bool,
    /// How many of a million messages get lost.
    pub loss_ppm: u32,
    /// How many of a million messages are duplicated.
    pub duplicate_ppm: u32,
    /// Latency and jitter in microseconds, if they are not the usual ones.
    pub delay_us: Option<(u64, u64)>,
    /// All of that in a few words: "cut", "loses 10 %, 20 ms to 30 ms".
    pub label: String,
}

/// A fault that ends by itself, or something that is planned.
#[derive(Clone, PartialEq, Debug)]
pub struct FaultView {
    pub sentence: Vec<TextSpan>,
    /// When it ends, or when it is done.
    pub at: SimTime,
    /// Whether it is only planned.
    pub planned: bool,
}

/// A key of a member's store.
#[derive(Clone, PartialEq, Debug)]
pub struct KeyView {
    pub key: String,
    pub value: String,
    /// The revision of its last change.
    pub mod_revision: u64,
    /// How many times it was put since it was created.
    pub version: u64,
}

/// What a member is doing.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum RoleView {
    #[default]
    Follower,
    /// Asks for pre-votes.
    PreCandidate,
    /// Asks for votes.
    Candidate,
    Leader,
    /// Its process is down.
    Crashed,
}

/// An election timer. At the time `t` between `started` and `fires` the arc is
/// `(t − started) / scale` of the full circle.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimerView {
    /// When it was last reset. That may be later than the last word from the leader: a vote that the member gives resets
    /// it, too.
    pub started: SimTime,
    /// When it runs out.
    pub fires: SimTime,
    /// The longest possible timeout, in microseconds: the full circle, the same for all members.
    pub scale_us: u64,
}

/// A ballot of a candidate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum BallotView {
    /// No request has been sent, or it was lost.
    NotAsked,
    /// The request or its answer is in flight.
    InFlight,
    Granted,
    Refused,
}

/// A message in flight. At the time `t` it is at `(t − sent) / (arrives − sent)` of its link; if it is `stopped`, where
/// it was then.
#[derive(Clone, PartialEq, Debug)]
pub struct FlightView {
    pub id: FlightId,
    pub from: Address,
    pub to: Address,
    /// When it was sent; later by the time for which it was held.
    pub sent: SimTime,
    /// When it arrives, if it arrives.
    pub arrives: SimTime,
    /// Since when it stays where it is: it, or its link, is held.
    pub stopped: Option<SimTime>,
    /// Request or reply.
    pub shape: MessageShape,
    /// The term that it carries; its hue. `None` for client traffic.
    pub term: Option<Term>,
    /// A label of at most two words: `append 8`, `vote?`, `✓ 8`. Empty in a cluster with a shop, if it only says "I am
    /// alive".
    pub label: String,
    /// The same for a screen reader: `append entries 8 to 11 of term 3`.
    pub description: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageShape {
    /// A solid card.
    Request,
    /// A hollow pill, positive.
    Granted,
    /// A hollow pill, negative.
    Refused,
}

/// A message that was lost.
#[derive(Clone, PartialEq, Debug)]
pub struct LossView {
    pub flight: FlightView,
    /// When it was lost.
    pub at: SimTime,
    /// Why, in a few words: "cut", "infra2 is crashed".
    pub reason: String,
}

#[derive(Clone, PartialEq, Debug)]
pub struct ClientView {
    pub id: ClientId,
    /// Its name: `client A`.
    pub name: String,
    /// The member that it talks to.
    pub member: NodeId,
    /// Its latest operation, while it waits and shortly after it ended.
    pub operation: Option<OperationView>,
    /// How many of its operations wait for an answer.
    pub pending: usize,
    /// The last operation that ended.
    pub last: Option<OperationView>,
    /// The requests per second of its workload, if it has one.
    pub load: Option<u64>,
    /// Whether one of its commands is running.
    pub busy: bool,
    /// Whether its process was stopped by a signal.
    pub paused: bool,
}

#[derive(Clone, PartialEq, Debug)]
pub struct OperationView {
    pub id: OperationId,
    /// As typed: `put name joe`.
    pub command: String,
    pub called: SimTime,
    pub returned: Option<SimTime>,
    pub outcome: OutcomeView,
}

/// The state of an operation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum OutcomeView {
    /// No answer yet.
    Pending,
    /// An answer, as etcdctl prints it, one line per item: `OK`; key and value; the count.
    Done(Vec<String>),
    /// An error: certainly not executed, with the message.
    Failed(String),
    /// No answer in time: it may or may not have been executed, with the message.
    Unknown(String),
}

/// A piece of a sentence.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TextSpan {
    /// Plain words.
    Text(String),
    /// A member's name, drawn strong in the hue of the term.
    Member(NodeId, Term),
    /// A command, key or value, drawn in the monospaced face.
    Code(String),
}

/// An event of the recent past.
#[derive(Clone, PartialEq, Debug)]
pub struct RecentEvent {
    /// The place of the fact in the trace.
    pub number: u64,
    pub time: SimTime,
    /// Whether it matters to the story (others are drawn fainter).
    pub major: bool,
    pub sentence: Vec<TextSpan>,
}

/// All logs, aligned on the index.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct LogMatrix {
    /// The first column.
    pub first: Index,
    /// The last column: the longest log's end. Less than `first` while all logs are empty.
    pub last: Index,
    /// The last entry that is certain: nothing can undo it, although no member may know that yet.
    pub certain: Index,
    /// One row per member, in the order of the ids.
    pub rows: Vec<LogRow>,
}

/// One member's log.
#[derive(Clone, PartialEq, Debug)]
pub struct LogRow {
    pub member: NodeId,
    /// One cell per column.
    pub cells: Vec<LogCell>,
}

/// One slot of a log.
#[derive(Clone, PartialEq, Debug)]
pub struct LogCell {
    pub state: CellState,
    /// The entry's term; its hue. Term 0 where there is no entry.
    pub term: Term,
    /// A label of a few characters: `name=joe`, `∅` for the no-op.
    pub label: String,
}

/// How a slot is drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CellState {
    /// Filled: committed as far as this member knows.
    Committed,
    /// Outline: stored on disk.
    Stored,
    /// Outline with a gap below: written but not yet synced.
    Unsynced,
    /// Dashed: missing, while another member has it.
    Missing,
    /// Hatched: inside the snapshot.
    Snapshot,
}
