//! The messages that members exchange: the RPCs of the Raft paper, and extensions such as pre-vote, ReadIndex and
//! leadership transfer.

use super::types::{Entry, Index, NodeId, Snapshot, Term};
use serde::Serialize;
use std::sync::Arc;

/// A message with its sender, its receiver and its term.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Envelope {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The sender's term, with two exceptions:
    ///
    /// - A [`Message::PreVoteRequest`], and a response that grants it, carry the term that the candidate would campaign
    ///   in.
    /// - Forwarded requests ([`Message::Propose`], [`Message::ReadIndexRequest`], [`Message::TransferLeader`]) and
    ///   [`Message::Committed`] carry `None`, because they are valid in any term.
    pub term: Option<Term>,
    /// The message body.
    pub message: Message,
}

/// A Raft protocol message.
///
/// Later versions may add variants, so match it with a `_` arm.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub enum Message {
    /// Leader to follower: an AppendEntries request (paper Figure 2). Without entries, it probes for the index where
    /// the logs match, or announces a new commit index.
    #[doc(alias("AppendEntries", "MsgApp"))]
    AppendRequest {
        /// Index of the entry that precedes `entries`.
        prev_index: Index,
        /// Term of the entry at `prev_index`.
        prev_term: Term,
        /// The entries to append, contiguous from `prev_index + 1`; may be empty.
        entries: Arc<[Entry]>,
        /// The leader's commit index.
        commit: Index,
    },
    /// Follower to leader: a successful response to AppendEntries or InstallSnapshot, sent once the data is durable.
    AppendAccepted {
        /// The last index at which the follower's log is known to match the leader's.
        match_index: Index,
    },
    /// Follower to leader: a failed AppendEntries response. The entry at `prev_index` is missing or has a different
    /// term, or the leader's term is stale.
    AppendRejected {
        /// The `prev_index` of the rejected request, which lets the leader recognize a stale rejection.
        ///
        /// A new member sends 0 instead, to request a snapshot from which it learns the cluster's configuration.
        prev_index: Index,
        /// The highest index at which the follower's log may still match the leader's.
        hint_index: Index,
        /// The term of the follower's entry at `hint_index`.
        hint_term: Term,
    },
    /// Leader to follower: a heartbeat, which asserts leadership and carries the commit index.
    Heartbeat {
        /// The leader's commit index, capped at the follower's match index.
        commit: Index,
        /// The number of this round of heartbeats; `None` if no linearizable read is pending. The follower echoes it.
        /// Once a quorum has done so, the leader knows that it is still the leader and confirms the reads.
        round: Option<ReadRound>,
        /// The heartbeat's send time, in ticks of the leader's clock. The follower echoes it unchanged. With
        /// lease-based reads, the leader's lease starts at this time once a quorum has responded.
        sent_at: u64,
    },
    /// Follower to leader: the acknowledgement of a heartbeat.
    HeartbeatResponse {
        /// The heartbeat's round number, echoed so that the leader knows which pending reads this response helps to
        /// confirm.
        round: Option<ReadRound>,
        /// The heartbeat's send time in ticks of the leader's clock, echoed from the heartbeat. With lease-based reads,
        /// it is 0 if the heartbeat's term was stale.
        sent_at: u64,
    },
    /// Candidate to voter: a RequestVote request (paper Figure 2).
    #[doc(alias("RequestVote", "MsgVote"))]
    VoteRequest {
        /// The index of the candidate's last log entry.
        last_index: Index,
        /// The term of the candidate's last log entry.
        last_term: Term,
        /// Whether the election is part of a leadership transfer (dissertation §3.10). If so, voters consider the
        /// request even if they have recently heard from a leader.
        transfer: bool,
    },
    /// Voter to candidate: a RequestVote response, sent once the voter's term and vote are durable.
    VoteResponse {
        /// The voter's decision: granted, or rejected with a reason.
        verdict: VoteVerdict,
    },
    /// Pre-candidate to voter: asks whether the voter would grant its vote in the next election (dissertation §9.6).
    /// [`Envelope::term`] is the term of that election. The request does not change the voter's state.
    PreVoteRequest {
        /// The index of the candidate's last log entry.
        last_index: Index,
        /// The term of the candidate's last log entry.
        last_term: Term,
    },
    /// Voter to pre-candidate: the response to a pre-vote request.
    PreVoteResponse {
        /// The voter's decision: granted, or rejected with a reason.
        verdict: VoteVerdict,
    },
    /// Leader to follower: an InstallSnapshot request (paper Figure 13), sent when the entries that the follower needs
    /// are compacted. The response is [`Message::AppendAccepted`].
    #[doc(alias("InstallSnapshot", "MsgSnap"))]
    SnapshotRequest {
        /// The leader's latest snapshot.
        snapshot: Arc<Snapshot>,
    },
    /// Leader to the target of a leadership transfer: an order to start an election immediately (dissertation §3.10).
    TimeoutNow,
    /// Follower to leader: client proposals, forwarded for the leader to append.
    Propose {
        /// The forwarded proposals. Only their payloads matter: the leader assigns the terms and indexes.
        entries: Arc<[Entry]>,
    },
    /// Follower to leader: a request for the read index of a linearizable read (dissertation §6.4).
    ReadIndexRequest {
        /// The ID of the read, which the response echoes.
        read: ReadContext,
    },
    /// Leader to follower: the read index. The follower may serve the read once it has applied `index`.
    ReadIndexResponse {
        /// The ID of the read, echoed from the request.
        read: ReadContext,
        /// The read index: the leader's commit index when it began to confirm the read.
        index: Index,
    },
    /// Any member to the leader: a request to transfer leadership to `target`.
    TransferLeader {
        /// The member to which leadership should be transferred.
        target: NodeId,
    },
    /// Voter to candidate: the voter's commit index, sent in addition to the vote response.
    ///
    /// A candidate may not know that a member's removal is committed. It would then still count that member as a voter,
    /// and could wait forever for its vote. This message lets the candidate learn of the commit without a leader.
    Committed {
        /// The voter's commit index.
        index: Index,
        /// The term of the voter's entry at `index`, so that the candidate can check that its own log matches.
        term: Term,
    },
}

impl Message {
    /// Returns whether this is an AppendEntries request, a heartbeat or a snapshot, which only a leader sends.
    pub fn is_from_leader(&self) -> bool {
        matches!(
            self,
            Message::AppendRequest { .. }
                | Message::Heartbeat { .. }
                | Message::SnapshotRequest { .. }
        )
    }
}

/// The cluster-wide ID of a read request: the requesting member and that member's own ID for the read.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct ReadContext {
    /// The member that requested the read.
    pub node: NodeId,
    /// The ID that the application chose for the read, unique on that member.
    pub id: u64,
}

/// The sequence number of a round of heartbeats. A leader sends such a round to confirm that it is still the leader
/// before it serves pending reads (ReadIndex). Numbering restarts at 1 in each term.
///
/// Tagging heartbeats with a read's ID instead would be unsafe, because the network can duplicate a read request:
///
/// 1. The leader sends heartbeats tagged with read A, and confirms A.
/// 2. Read B arrives, and then a duplicate of A is queued behind it.
/// 3. Late responses to the heartbeats from step 1 confirm the duplicate, and with it all reads queued before it.
///
/// B would then be confirmed by heartbeats that were sent before it arrived.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct ReadRound(pub u64);

/// A voter's decision on a vote or pre-vote request.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum VoteVerdict {
    /// The vote is granted. Unless it is a pre-vote, the voter persists it before responding.
    Granted,
    /// The request is rejected for the given reason.
    #[doc(alias = "Rejected")]
    Refused(VoteRefusal),
}

/// The reason why a voter rejected a vote or pre-vote request.
#[doc(alias = "VoteRejection")]
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum VoteRefusal {
    /// The candidate's term is behind the voter's.
    StaleTerm {
        /// The voter's current term, which is higher than the candidate's.
        current: Term,
    },
    /// The voter has already voted for another candidate in this term.
    AlreadyVoted {
        /// The candidate that already has the voter's vote in this term.
        vote: NodeId,
    },
    /// The voter already knows the leader of this term, so the election is over.
    KnowsLeader {
        /// The leader that the voter already knows for this term.
        leader: NodeId,
    },
    /// The voter's log is more up to date than the candidate's (paper §5.4.1).
    LogBehind {
        /// The index of the voter's last log entry.
        last_index: Index,
        /// The term of the voter's last log entry.
        last_term: Term,
    },
    /// The voter heard from the leader less than an election timeout ago, so it ignores candidates (leader stickiness;
    /// paper §6, dissertation §4.2.3).
    LeaderIsAlive {
        /// The leader that the voter recently heard from.
        leader: NodeId,
    },
    /// The voter restarted less than an election timeout ago, and lease-based reads are enabled.
    ///
    /// By acknowledging a heartbeat, a voter promises not to elect another leader until the current leader's lease
    /// expires. A restarted voter doesn't remember whether it made that promise, so it waits before voting.
    #[doc(alias = "RecentlyRestarted")]
    MayHavePromised,
}
