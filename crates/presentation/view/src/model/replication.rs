//! The part of a frame that follows one key: each member's value, the counts of votes and acknowledgements, and the
//! sides of a partition.

use quorum_cluster::OperationId;
use quorum_raft::{Entry, Index, NodeId, Term};
use quorum_sim::SimTime;

/// The state of one key's replication at the playhead.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ReplicationView {
    /// The etcd key whose values are shown, or empty if there is none.
    pub key: String,
    /// Each member's value for the key, ordered by member id.
    pub values: Vec<MemberValue>,
    /// The vote or acknowledgement counters to display, at most one per group of connected members.
    pub quorum_meters: Vec<QuorumMeter>,
    /// The sides of a network partition, largest first. Empty unless the network is cleanly split, with all links
    /// between the sides cut in both directions and none cut within a side.
    pub partition_sides: Vec<PartitionSide>,
    /// The links that carry heartbeats, as `(leader, follower)` pairs.
    pub heartbeat_links: Vec<(NodeId, NodeId)>,
    /// The log entries that were overwritten just before the playhead.
    pub overwritten: Vec<OverwrittenEntry>,
}

/// One member's replica of the key that is shown on the stage (cluster diagram).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MemberValue {
    pub member: NodeId,
    /// The applied value, or the last one applied before a crash. `None` if the member doesn't have the key.
    pub applied: Option<String>,
    /// Whether the member has applied a client request in the last 10 ms of simulated time.
    pub is_just_applied: bool,
    /// The newest write that the member has persisted but not applied.
    pub unapplied: Option<UnappliedWrite>,
    /// Whether the member has been missing an acknowledged write for longer than replication normally takes.
    pub is_stale: bool,
    /// Whether the member acts as leader although another one was elected in a later term.
    pub is_stale_leader: bool,
    /// The number of other keys in the member's store. It is 0 until
    /// `count_other_keys` is called.
    pub other_keys: usize,
}

/// A write in a member's log that is not applied yet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct UnappliedWrite {
    pub value: String,
    pub term: Term,
    /// Whether the write's log entry has just been overwritten by a conflicting entry from the leader.
    pub was_discarded: bool,
}

/// An entry that a member has removed from its log, because it conflicted with the leader's.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OverwrittenEntry {
    pub member: NodeId,
    pub index: Index,
    pub term: Term,
    /// The value that the entry would have put to the displayed key, or `None` for any other kind of entry.
    pub value: Option<String>,
    pub(crate) entry: Entry,
}

/// A quorum meter: a leader's count of acknowledgements for a log entry, or a candidate's count of votes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuorumMeter {
    /// The leader or candidate that is counting. `term` is its current term.
    pub leader_or_candidate: NodeId,
    pub term: Term,
    pub subject: MeterSubject,
    /// One tally, or two in a joint configuration.
    pub tallies: Vec<Tally>,
    pub state: MeterState,
    /// Each candidate's votes, if the term has several candidates. Otherwise empty.
    pub candidates: Vec<(NodeId, Tally)>,
    /// The position of the counted write among identical ones, if there are any.
    pub(crate) attempt_number: Option<usize>,
    /// The last moment at which a finished count is shown.
    pub(crate) shown_until: Option<SimTime>,
    /// The moment at which the count reached a quorum.
    pub(crate) finished_at: Option<SimTime>,
}

/// The kind of responses that a quorum meter counts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MeterSubject {
    /// Acknowledgements of a put to the etcd key whose value is shown in the cluster diagram.
    Write {
        operation: OperationId,
        index: Index,
        value: String,
    },
    /// Acknowledgements of any other log entry, such as a delete, a transaction or a membership change.
    OtherEntry(Index),
    Votes,
    PreVotes,
    /// Heartbeat responses that confirm the leader, so that this linearizable read can be served.
    Read(OperationId),
}

/// The votes or acknowledgements counted within one set of voters. Learners are excluded.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Tally {
    /// The voters that were counted, in order of arrival.
    pub counted_voters: Vec<NodeId>,
    pub voter_count: usize,
    pub quorum: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MeterState {
    Counting,
    /// Too few voters are reachable to complete the count.
    NoQuorum,
    /// The entry is from an earlier term, and a leader commits only entries of its own term by counting (paper §5.4.2).
    EarlierTerm,
    Committed,
    Elected,
    /// A quorum has confirmed the leader for a read.
    Confirmed,
}

/// One side of a network partition: members that can reach each other but no other member.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PartitionSide {
    pub members: Vec<NodeId>,
    /// Whether the side's running voters form a quorum and can connect to each other.
    pub has_quorum: bool,
    /// The number of voters on this side. `running_voters` counts those that are neither down nor paused.
    pub voter_count: usize,
    pub running_voters: usize,
    /// The number of voters in the cluster.
    pub total_voters: usize,
    pub state: SideState,
}

/// The ability of one side of a partition to commit writes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SideState {
    /// A write that is sent to this side now commits without an election.
    CanCommit,
    /// The side has a leader, but a write may not commit. For example, some members don't know that leader yet.
    HasLeader,
    /// The side has no leader that is running and not paused.
    NoLeader,
    /// The side has no quorum.
    CannotCommit,
}
