//! [`Frame`] and its parts: the view model of one moment, as plain data.
//!
//! UI components choose only positions, shapes and colours; they never derive cluster state. Animated items (messages,
//! timers) have a start and an end time, so a component can interpolate between two events without a new frame.

use crate::model::member_names::Names;
use crate::model::replication::ReplicationView;
use quorum_cluster::{Address, ClientId, OperationId};
use quorum_raft::{Index, NodeId, Term};
use quorum_sim::{FlightId, SimTime};

/// The view model of a cluster at one moment: its members, links, messages, clients and logs.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Frame {
    /// The virtual time. The rest of the frame changes only when an event or a user action occurs.
    pub time: SimTime,
    /// The number of events since the start of the simulation run.
    pub event_count: u64,
    /// The cluster health summary shown in the top bar.
    pub health: ClusterHealth,
    pub names: Names,
    /// All members, ordered by id.
    pub members: Vec<MemberView>,
    /// The connected components of the network, largest first. The members of a group reach each other in both
    /// directions, directly or through other members. [`Frame::faulty_links`] lists the individual cuts.
    pub partition_groups: Vec<Vec<NodeId>>,
    /// The members on each side of a network partition: the same sets as [`Frame::partition_groups`], but ordered by the letters
    /// (X, Y, Z) that label them in the UI. A side keeps its letter when members move between sides.
    pub partition_sides: Vec<Vec<NodeId>>,
    /// The links that have a fault, ordered by sender and receiver. Each direction is a separate link.
    pub faulty_links: Vec<LinkView>,
    /// The ids and names of members that were added to the cluster but never started.
    pub unstarted_members: Vec<(NodeId, String)>,
    /// The active faults that have a time limit, followed by the scheduled actions, each in the order of creation.
    pub faults: Vec<TimedFaultView>,
    /// The messages in flight.
    pub messages_in_flight: Vec<InFlightMessageView>,
    /// The recently lost messages.
    pub lost_messages: Vec<LostMessageView>,
    /// The clients that have sent at least one message.
    pub clients: Vec<ClientView>,
    /// The status line, which describes the latest event or what the cluster is waiting for.
    pub status_line: Vec<TextSpan>,
    /// The replication of the key that the frame follows. It is empty if the frame follows none.
    pub replication: ReplicationView,
    /// The Raft logs of all members.
    pub log: LogMatrix,
    /// Descriptions of the latest trace events, oldest first.
    pub recent_events: Vec<RecentEvent>,
}

/// A summary of the cluster's health. If several clusters coexist, it covers the one with the most running members.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ClusterHealth {
    pub write_availability: WriteAvailability,
    /// The highest term of any running member.
    pub term: Term,
    /// The leader with the highest term, if any.
    pub leader: Option<NodeId>,
    /// The number of voters that form a majority.
    pub quorum: usize,
    pub voters: usize,
    /// The quorum size plus the number of further failures that the cluster is sure to survive: 5 for five healthy
    /// voters. If quorum is lost, the largest number of voters that any one voter can reach, counting itself.
    pub reachable: usize,
    /// The highest revision of any member's store.
    pub revision: u64,
    /// The names of the Raft rules that are disabled in this simulation run, other than by its preset.
    pub disabled_rules: Vec<&'static str>,
    /// Whether a safety violation was detected, other than [writes that a recovery has discarded](crate::recovery).
    pub has_violation: bool,
}

/// The cluster's ability to commit writes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum WriteAvailability {
    #[default]
    Available,
    /// The cluster is starting up and has not been available yet.
    Starting,
    /// The cluster has been unavailable for the given number of microseconds.
    Unavailable(u64),
}

impl ClusterHealth {
    /// Returns how many more members can fail, in the worst case, without losing quorum; `None` if it is already lost.
    pub fn fault_tolerance(&self) -> Option<usize> {
        self.reachable.checked_sub(self.quorum)
    }
}

/// The view model of one member, for the stage (cluster diagram) and the inspector.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct MemberView {
    /// The member's id. Ids start at 1.
    pub id: NodeId,
    /// The member's name, such as `infra1`.
    pub name: String,
    /// The client URL without the scheme: `127.0.0.1:2379`.
    pub address: String,
    pub role: RoleView,
    /// The member's current term, or its persisted term while it is crashed.
    pub term: Term,
    /// The candidate that the member voted for in its current term.
    pub voted_for: Option<NodeId>,
    /// The leader as known to this member.
    pub leader: Option<NodeId>,
    /// The first and last index of the member's Raft log, or `None` if the log is empty.
    pub log: Option<(Index, Index)>,
    pub commit: Index,
    pub applied: Index,
    /// The last log index that is durable on the member's disk.
    pub synced: Index,
    /// The revision of the member's key-value store, which starts at 1. It is 0 if the store's contents are unknown.
    pub revision: u64,
    /// The election timer, or `None` if the member is a leader, paused or crashed.
    pub timer: Option<TimerView>,
    /// The vote of each voter, ordered by id. Empty unless the member is campaigning or has just won an election.
    pub ballots: Vec<(NodeId, BallotView)>,
    /// The status label below the member's name, such as "leader", "stale leader" or "crashed".
    pub status_label: &'static str,
    /// Whether the member is a learner, which replicates the log but doesn't vote.
    pub learner: bool,
    pub machine: MachineView,
    /// The leader's match index and next index for this member. `None` if there is no leader, or for the leader itself.
    pub progress: Option<(Index, Index)>,
    /// The first few key-value pairs in the member's store, in key order, decoded as lossy UTF-8.
    pub keys: Vec<KeyView>,
}

impl MemberView {
    /// Returns whether the member's term is known. The first lines of a real etcd log may not mention it, whereas term
    /// 0 in a simulation run is the actual term before the first election.
    pub fn knows_term(&self) -> bool {
        self.revision > 0 || self.term > Term(0)
    }
}

/// The state and faults of a member's process, clock and disk.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct MachineView {
    /// A short description of each fault, such as "paused". Empty if the machine is healthy.
    pub fault_labels: Vec<String>,
    pub paused: bool,
    /// The time that the process takes to handle each message or event, in microseconds.
    pub delay_us: u64,
    /// The number of messages and other inputs that are queued for the process.
    pub queued_inputs: usize,
    /// The clock drift relative to virtual time, in parts per million. Positive if the clock runs fast.
    pub clock_rate_ppm: i32,
    /// The clock skew relative to virtual time, in microseconds. Negative if the clock is behind.
    pub clock_offset_us: i64,
    pub disk_stalled: bool,
    /// Whether disk writes are slower than at the start of the simulation run.
    pub disk_slow: bool,
    /// The number of log entries that are not yet durable. At least 1 while a disk write is in progress.
    pub unsynced_entries: usize,
    /// Whether the member's TLS certificates have expired, which prevents new connections.
    pub has_expired_certificates: bool,
    /// The etcd error message, if the member failed to start.
    pub startup_error: Option<String>,
}

/// A one-way network link that has at least one fault.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LinkView {
    pub from: Address,
    pub to: Address,
    /// Whether the link is cut, so that it delivers no messages.
    pub cut: bool,
    /// Whether the two members can't connect because a TLS certificate has expired.
    pub is_tls_rejected: bool,
    /// Whether delivery is suspended, so that messages wait at the receiving end of the link until they are released.
    pub held: bool,
    /// The message loss rate, in parts per million.
    pub loss_ppm: u32,
    /// The message duplication rate, in parts per million.
    pub duplicate_ppm: u32,
    /// The latency and jitter in microseconds, or `None` if they have their default values.
    pub delay_us: Option<(u64, u64)>,
    /// A short summary of the link's faults, such as "cut".
    pub label: String,
}

/// An active fault with a time limit, or an action that is scheduled for later.
#[derive(Clone, PartialEq, Debug)]
pub struct TimedFaultView {
    pub description: Vec<TextSpan>,
    /// The time at which the fault ends, or at which the scheduled action runs.
    pub at: SimTime,
    /// Whether this is a scheduled action rather than an active fault.
    pub scheduled: bool,
}

/// A key-value pair in a member's store.
#[derive(Clone, PartialEq, Debug)]
pub struct KeyView {
    pub key: String,
    pub value: String,
    /// The store revision at which the key was last modified.
    pub mod_revision: u64,
}

/// A member's Raft role, or `Crashed` if it is down.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum RoleView {
    #[default]
    Follower,
    /// The member is requesting pre-votes.
    PreCandidate,
    Candidate,
    Leader,
    Crashed,
}

/// An election timer, drawn as an arc. At time `t`, the arc covers `(t − started) / max_timeout_us` of the full circle.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimerView {
    /// The time of the last reset, either by a message from the leader or by granting a vote.
    pub started: SimTime,
    /// The time at which the timer expires.
    pub expires_at: SimTime,
    /// The longest possible election timeout, in microseconds. It corresponds to the full circle for every member.
    pub max_timeout_us: u64,
}

/// The state of a candidate's vote request to one voter.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum BallotView {
    /// No vote request has been sent, or the request or its response was lost.
    NotAsked,
    /// The vote request or its response is in flight.
    InFlight,
    Granted,
    Refused,
}

/// A network message in flight. At time `t`, it has covered `(t − sent) / (arrives − sent)` of its link.
#[derive(Clone, PartialEq, Debug)]
pub struct InFlightMessageView {
    pub id: FlightId,
    pub from: Address,
    pub to: Address,
    /// The send time, plus any time for which the user suspended the message's delivery.
    pub sent: SimTime,
    /// The time at which the message will arrive, unless it is lost.
    pub arrives: SimTime,
    /// The time at which delivery was suspended, for this message or its whole link. `None` if the message is moving.
    pub held_since: Option<SimTime>,
    pub shape: MessageShape,
    /// The Raft term in the message, which determines its colour. `None` for client traffic.
    pub term: Option<Term>,
    /// The one- or two-word label drawn on the message, such as `append 8`. Empty for simulated Kubernetes keepalives.
    pub label: String,
    /// A full description of the message, for screen readers.
    pub description: String,
}

/// The shape in which a message is drawn in the cluster diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageShape {
    /// A request, drawn as a solid card.
    Request,
    /// A successful response, drawn as a hollow pill.
    Success,
    /// A rejection or an error response, drawn as a hollow pill.
    Failure,
}

/// A message that was lost.
#[derive(Clone, PartialEq, Debug)]
pub struct LostMessageView {
    pub message: InFlightMessageView,
    /// The time at which the message was lost.
    pub at: SimTime,
    /// A short reason for the loss, such as "link cut" or "infra2 was down".
    pub reason: String,
}

#[derive(Clone, PartialEq, Debug)]
pub struct ClientView {
    pub id: ClientId,
    /// The client's name, such as `client A`.
    pub name: String,
    /// The member that the client sends its requests to.
    pub member: NodeId,
    /// The client's latest operation, while it is pending and for a short time after it completes.
    pub operation: Option<OperationView>,
    /// The number of the client's operations that are waiting for a response.
    pub pending: usize,
    /// The client's most recent completed operation.
    pub last_completed: Option<OperationView>,
    /// The rate of the client's workload in requests per second, or `None` if it has no workload.
    pub requests_per_second: Option<u64>,
    /// Whether the client is running a command, such as `etcdctl watch`.
    pub busy: bool,
    /// Whether the client's process was paused by a signal (SIGSTOP).
    pub paused: bool,
}

#[derive(Clone, PartialEq, Debug)]
pub struct OperationView {
    pub id: OperationId,
    /// The operation as an etcdctl command, such as `put name joe`.
    pub command: String,
    pub called: SimTime,
    pub returned: Option<SimTime>,
    pub outcome: OutcomeView,
}

/// The outcome of a client operation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum OutcomeView {
    /// The client is still waiting for a response.
    Pending,
    /// The operation succeeded. Contains the lines that etcdctl would print, such as `OK`, or a key and its value.
    Succeeded(Vec<String>),
    /// The operation failed and definitely had no effect. Contains the error message.
    Failed(String),
    /// The write may or may not have taken effect, for example after a timeout. Contains the error message.
    Indeterminate(String),
}

/// A fragment of rich text, such as the status line or an event description.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TextSpan {
    /// Plain text.
    Text(String),
    /// A member's name and a Raft term. The name is shown in bold, in the colour that the UI assigns to that term.
    Member(NodeId, Term),
    /// A command, key or value, shown in a monospace font.
    Code(String),
}

/// An item in the list of recent trace events.
#[derive(Clone, PartialEq, Debug)]
pub struct RecentEvent {
    /// The event's index in the trace.
    pub trace_index: u64,
    pub time: SimTime,
    /// Whether the event is important. Minor events are dimmed.
    pub major: bool,
    pub description: Vec<TextSpan>,
}

/// The Raft logs of all members as a grid, with one row per member and one column per log index.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct LogMatrix {
    /// The log index of the first column.
    pub first: Index,
    /// The log index of the last column, usually the end of the longest log. Less than `first` if all logs are empty.
    pub last: Index,
    /// The index of the last entry that can no longer be lost, even if no member knows yet that it is committed.
    pub certain_index: Index,
    /// One row per member, ordered by id.
    pub rows: Vec<LogRow>,
}

/// One member's Raft log, as a row of the [`LogMatrix`].
#[derive(Clone, PartialEq, Debug)]
pub struct LogRow {
    pub member: NodeId,
    /// One cell per column.
    pub cells: Vec<LogCell>,
}

/// One log index of one member in the [`LogMatrix`].
#[derive(Clone, PartialEq, Debug)]
pub struct LogCell {
    pub state: CellState,
    /// The entry's term, which determines the cell's colour. 0 if the cell has no entry.
    pub term: Term,
    /// A short label for the entry, such as `name=joe`, or `∅` for a no-op entry.
    pub label: String,
}

/// The state of a log entry on one member, which determines how its cell is drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CellState {
    /// The member knows that the entry is committed. Drawn filled.
    Committed,
    /// The entry is on disk, but not known to be committed. Drawn as an outline.
    Persisted,
    /// The entry is appended, but not yet fsynced. Drawn as an outline with a gap at the bottom.
    Unsynced,
    /// The member's log ends before this index. Drawn dashed.
    Missing,
    /// The entry was compacted into a snapshot. Drawn hatched.
    Snapshot,
}
