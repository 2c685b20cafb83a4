//! The kinds of statement that the narrator can make. A prediction assumes that no fault begins or ends.

use crate::facts::quorum_meter::Tally;
use crate::facts::reads::ReadResult;
use crate::facts::write_state::{DropCause, EntryId};
use crate::kubernetes::DemoClaim;
use quorum_cluster::{ClientId, Operation, OperationId, TraceEvent};
use quorum_raft::{Index, NodeId, Term, VoteRefusal};

/// A statement about a run at one position.
#[derive(Clone, PartialEq, Debug)]
pub(super) enum Claim {
    /// The event has just happened. It needs no explanation, like a fault that the user injected.
    Event(TraceEvent),
    /// A safety property has just been violated, or a member has just failed to start.
    Failure(TraceEvent),
    Kubernetes(DemoClaim),

    /// A voter has just denied a vote or pre-vote to a candidate whose log ended at `candidate_last`.
    VoteDenied {
        voter: NodeId,
        candidate: NodeId,
        term: Term,
        pre: bool,
        reason: VoteRefusal,
        candidate_last: (Index, Term),
    },
    /// A follower has just rejected AppendEntries, because it has the term `found` at `index` instead of `expected`.
    AppendRejected {
        member: NodeId,
        leader: NodeId,
        index: Index,
        expected: Term,
        found: Option<Term>,
        /// Whether the request had no entries, like one that only announces a commit.
        is_empty: bool,
    },
    /// After a rejection, the leader has just set a follower's next index to `next`.
    BacksUp {
        leader: NodeId,
        member: NodeId,
        next: Index,
    },
    /// A follower has just deleted the entries `from..=to`.
    Truncated {
        member: NodeId,
        leader: NodeId,
        from: Index,
        to: Index,
    },
    /// The member has just restarted as a follower, and is in `term` with a log that ends at `last`.
    Restarted {
        member: NodeId,
        term: Term,
        last: Index,
    },
    /// A leader has just stepped down: because another member sent it a higher term, or else because of CheckQuorum.
    SteppedDown {
        member: NodeId,
        higher_term: Option<(NodeId, Term)>,
    },

    /// The write is in no log yet, but is in flight or queued. Its member takes `leader` for the leader.
    Sending {
        write: ClientRequest,
        leader: Option<NodeId>,
    },
    /// The write is in no log yet, and is in flight to or from a member that is now down.
    SentToDownMember(ClientRequest),
    /// The write's member is down, and the client keeps trying to connect.
    Reconnecting(ClientRequest),
    /// The write is in no log, and its member doesn't know of a leader.
    AwaitsLeader(ClientRequest),
    /// The write reached no log, and never will.
    Lost {
        write: ClientRequest,
        cause: DropCause,
    },
    /// The write is lost, but `leader` will commit another one that is sent to the same member.
    CanRetry {
        write: ClientRequest,
        cause: DropCause,
        leader: NodeId,
    },
    /// The client has just given up on a write, with an error that leaves its outcome open.
    GaveUp(ClientRequest),
    /// The client is waiting for a read, or has just received `response`.
    Read {
        read: ClientRequest,
        is_serializable: bool,
        response: Option<TraceEvent>,
    },

    /// The read is pending, and `acks` have confirmed that `leader` still leads.
    ConfirmsRead {
        read: ClientRequest,
        leader: NodeId,
        acks: Tally,
    },
    /// The member of a linearizable read is connected to no quorum. The read is pending, or has just timed out.
    ReadWithoutQuorum {
        read: ClientRequest,
        has_timed_out: bool,
    },
    /// The leader has no entry from its `term`, so it can't serve the read, which is pending or has just timed out.
    ReadAwaitsCommit {
        read: ClientRequest,
        leader: NodeId,
        term: Term,
        has_timed_out: bool,
    },
    /// A read of one key has just returned `result`.
    ReadReturned {
        read: ClientRequest,
        is_serializable: bool,
        result: ReadResult,
    },

    /// The leader commits the entry as soon as `acks` reaches the quorum.
    Replicating {
        leader: NodeId,
        entry: EntryId,
        acks: Tally,
        /// Whether the entry is in a message or in another log. A new leader holds it back until a follower responds.
        is_sent: bool,
    },
    /// The leader can't commit the entry, because it is connected only to `reachable`. A durable entry can't be lost.
    CannotCommit {
        leader: NodeId,
        entry: EntryId,
        reachable: Tally,
        is_durable: bool,
    },
    /// The entry commits only together with the first entry of the leader's `term`. `own` is that entry's index and
    /// acknowledgements, if it exists.
    EarlierTerm {
        leader: NodeId,
        term: Term,
        entry: EntryId,
        own: Option<(Index, Tally)>,
        /// Whether a majority has acknowledged the entry itself, as in Figure 8 (c) of the Raft paper.
        has_majority: bool,
    },
    /// The entry is not committed, and no leader has it. `holders` have persisted it.
    Uncommitted {
        entry: EntryId,
        holders: Tally,
        is_durable: bool,
    },
    /// The leader of `term` has committed the entry. `is_late` says that its client had already given up.
    Committed {
        leader: NodeId,
        term: Term,
        entry: EntryId,
        acks: Tally,
        is_late: bool,
    },
    /// The entry can never commit, and the logs of all running members match.
    Discarded(EntryId),

    /// The candidate asks for votes or pre-votes for `term`.
    Campaign {
        candidate: NodeId,
        term: Term,
        pre: bool,
        votes: Tally,
    },
    /// Several members have campaigned in `term`. If `is_split`, none of them can win it.
    Rivals {
        term: Term,
        candidates: Vec<(NodeId, Tally)>,
        is_split: bool,
    },
    Elected {
        leader: NodeId,
        term: Term,
        votes: Tally,
    },
    /// No new write can commit, because no member is connected to a quorum. `running` excludes paused members.
    NoQuorum {
        running: Tally,
        cause: QuorumLoss,
    },
    /// There is no leader, because this one is down. One of its followers will time out.
    LeaderDown(NodeId),
    /// There is no leader. Of the running election timers, that of `next` has the least time left.
    NoLeader {
        next: Option<NodeId>,
    },
    /// Two members lead the same term, which takes a disabled rule or a lost disk.
    TwoLeaders {
        leader: NodeId,
        other: NodeId,
        term: Term,
    },
    /// The leader is connected only to `reachable`, which is less than a quorum.
    LeaderCutOff {
        leader: NodeId,
        reachable: Tally,
    },
    /// The member acts as the leader of `term`, although the member `ahead` is in a later term.
    StaleLeader {
        member: NodeId,
        term: Term,
        ahead: (NodeId, Term),
    },
    /// The leader acknowledges no new write for as long as `cause` lasts.
    Blocked {
        leader: NodeId,
        cause: Blocker,
    },
    /// The leader is on the only side of a partition that has a quorum. `side` counts its running voters.
    LeadsMajority {
        leader: NodeId,
        side: Tally,
    },
    /// The members are connected to the leader, but haven't applied all that it has committed.
    Behind {
        leader: NodeId,
        members: Vec<NodeId>,
    },
    /// The member is the leader of the highest term.
    Leads {
        leader: NodeId,
        term: Term,
        health: Health,
    },
}

impl Claim {
    /// Returns the log entry whose progress the claim reports.
    pub fn entry(&self) -> Option<EntryId> {
        match *self {
            Claim::Replicating { entry, .. }
            | Claim::CannotCommit { entry, .. }
            | Claim::EarlierTerm { entry, .. }
            | Claim::Uncommitted { entry, .. }
            | Claim::Committed { entry, .. }
            | Claim::Discarded(entry) => Some(entry),
            _ => None,
        }
    }
}

/// A client's request, and the member that it was sent to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct ClientRequest {
    pub id: OperationId,
    pub client: ClientId,
    pub via: NodeId,
}

impl ClientRequest {
    pub fn new(operation: &Operation) -> ClientRequest {
        ClientRequest {
            id: operation.id,
            client: operation.client,
            via: operation.member,
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum QuorumLoss {
    AllDown,
    TooFewRunning,
    /// A partition splits the running voters into these sides, none of which is a quorum.
    Partition(Vec<Vec<NodeId>>),
    /// Enough voters are running, but they can't connect, for example because of one-way cuts or expired certificates.
    Disconnected,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Blocker {
    Paused,
    Alarm,
    Transfer,
    /// The leader is waiting for its own disk, which is stalled.
    OwnDisk,
    /// The leader is waiting for its own disk, which is slow.
    SlowDisk,
    /// Too few of the voters that the leader reaches have a working disk.
    StalledDisks,
}

/// The most notable fact about a cluster that has a leader.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Health {
    /// Only these voters are running and not paused.
    Degraded(Tally),
    /// These voters have applied the key's value.
    Value {
        key: String,
        value: String,
        copies: Tally,
    },
    /// Every member's log matches the leader's up to this index.
    LogsMatch(Index),
    /// The leader has committed its log up to this index.
    CommitIndex(Index),
}
