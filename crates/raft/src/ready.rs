//! The output of a node: work for its driver (the code that does the node's I/O), and events for observers.

use super::membership::ConfError;
use super::message::{Envelope, ReadContext, VoteRefusal};
use super::types::{Entry, HardState, Index, NodeId, PersistentState, Snapshot, Term};
use quorum_base::{Localize, Phrase, SharedVec, impl_localized_display, phrase};
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use thiserror::Error;

/// A batch of work that a node returns from `Node::ready`: messages to send, state to persist and entries to apply.
///
/// The driver (the code that does the node's I/O) must do the following, in any order unless stated otherwise:
///
/// 1. Send `messages` immediately.
/// 2. Submit `write` to the disk. Writes must complete in submission order. When a write is durable, send its
///    `after_sync` messages and pass its `done` to `Node::report_persisted`. Until then the node returns no further
///    work, only events and role changes, unless `Options::async_storage_writes` is set.
/// 3. Apply `committed` to the state machine in order, and call `Node::report_applied`. A node returns only entries
///    that it has persisted itself, so its state machine is never ahead of its log after a crash. (etcd with
///    asynchronous storage writes does the same. Applying an entry as soon as a majority of other members has persisted
///    it would delay fewer reads on a slow disk, but a crash could then leave a gap in the log.)
/// 4. If `snapshot` is set, restore the state machine from it before applying `committed`. (`write` contains the same
///    snapshot for the disk.)
/// 5. Serve each of the `reads` once all entries up to its index are applied.
///
/// The driver must also call `Node::tick` with the elapsed time before any other method, so that leader leases are
/// checked against the current time. And it must never reuse a read ID on a member, even after a restart, or a delayed
/// response could be matched to the wrong read.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Ready {
    /// The new role and leader; `None` if neither has changed.
    pub soft_state: Option<SoftState>,
    /// Messages to send immediately.
    pub messages: Vec<Envelope>,
    /// The state to persist; `None` if there is nothing new.
    pub write: Option<Write>,
    /// A snapshot from the leader, from which the state machine must be restored.
    pub snapshot: Option<Arc<Snapshot>>,
    /// Committed entries to apply, contiguous and in order.
    pub committed: Vec<Entry>,
    /// Confirmed reads. Each may be served once all entries up to its index are applied.
    pub reads: Vec<ReadState>,
    /// The node's events since the last `Ready`, in order. They are only for tracing and display: the protocol does not
    /// depend on them.
    pub events: Vec<Event>,
}

/// A disk write that a node requests. All its parts must become durable together.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Write {
    /// The new hard state; `None` if it has not changed.
    pub hard_state: Option<HardState>,
    /// A snapshot received from the leader. It replaces the persisted snapshot and the whole log; `entries` follow it.
    pub snapshot: Option<Arc<Snapshot>>,
    /// Entries to append. Persisted entries at or after the first one's index are truncated first.
    pub entries: Arc<[Entry]>,
    /// A snapshot that this member took itself. It replaces the persisted snapshot and a prefix of the log.
    pub compaction: Option<Compaction>,
    /// Messages to send only once this write is durable, such as votes and acknowledgements.
    pub after_sync: Vec<Envelope>,
    /// The completion token to pass to `Node::report_persisted` once this write is durable.
    pub done: WriteDone,
}

/// A log compaction: a snapshot that this member took, and the last log entry to discard.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Compaction {
    /// The snapshot to persist.
    pub snapshot: Arc<Snapshot>,
    /// The index of the last entry to discard.
    pub prev_index: Index,
    /// The term of the last entry to discard, to be kept as [`PersistentState::prev_term`].
    pub prev_term: Term,
}

/// The completion token of a [`Write`]. The driver passes it to `Node::report_persisted` once the write is durable.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct WriteDone {
    /// The sequence number of the write, counted from 1 since the node started.
    pub number: u64,
    /// The index and term of the last entry in the write; `None` if it has no entries. The term shows whether that
    /// entry is still in the log when the write completes, since a new leader may have replaced it in the meantime.
    pub last: Option<(Index, Term)>,
    /// The index of the leader's snapshot that the write contains, if any.
    pub snapshot: Option<Index>,
    /// The node's term when it issued the write. Completing the write makes this term and the node's vote at that time
    /// durable.
    pub term: Term,
}

/// A confirmed linearizable read, which may be served once all entries up to `index` are applied.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct ReadState {
    /// The ID of the read request.
    pub read: ReadContext,
    /// The read index: the last entry that must be applied before the read is served.
    pub index: Index,
}

/// The role of a node (paper §5.1).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub enum Role {
    /// A node that responds to leaders and candidates.
    #[default]
    Follower,
    /// A node that runs a pre-vote to find out whether it could win, before it starts a new term (dissertation §9.6).
    PreCandidate,
    /// A node that requests votes in order to become leader.
    Candidate,
    /// The node that accepts proposals and replicates the log.
    Leader,
}

/// The role and known leader of a node. Unlike the hard state, they are not persisted.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct SoftState {
    /// The role in the current term.
    pub role: Role,
    /// The leader of the current term, if known.
    pub leader: Option<NodeId>,
}

/// A state change or decision of a node. Events are recorded in traces, and the UI uses them to explain a simulation
/// run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub enum Event {
    /// The role, the term or the known leader changed.
    RoleChanged {
        /// The new role.
        role: Role,
        /// The current term.
        term: Term,
        /// The leader of the term, if known.
        leader: Option<NodeId>,
        /// The cause of the change.
        reason: RoleReason,
    },
    /// The node granted a vote or pre-vote.
    VoteGranted {
        /// The candidate that received the vote.
        candidate: NodeId,
        /// The term of the election.
        term: Term,
        /// Whether this is a pre-vote.
        pre: bool,
    },
    /// The node rejected a vote or pre-vote request.
    #[doc(alias = "VoteRejected")]
    VoteRefused {
        /// The candidate that requested the vote.
        candidate: NodeId,
        /// The term of the election.
        term: Term,
        /// Whether this is a pre-vote.
        pre: bool,
        /// The reason for the rejection.
        reason: VoteRefusal,
    },
    /// A candidate counted a response to its vote or pre-vote request.
    VoteCounted {
        /// The voter that responded.
        voter: NodeId,
        /// The voter's decision: granted, or rejected with a reason.
        verdict: super::message::VoteVerdict,
        /// Whether this is a pre-vote.
        pre: bool,
    },
    /// A leader appended new entries to its own log.
    Appended {
        /// The index of the first new entry.
        first: Index,
        /// The index of the last new entry.
        last: Index,
    },
    /// A follower appended entries from the leader to its log. They are not durable yet.
    Accepted {
        /// The leader that sent the entries.
        leader: NodeId,
        /// The last index at which the follower's log is now known to match the leader's.
        last: Index,
    },
    /// A follower truncated its log at an entry that conflicts with the leader's (paper §5.3).
    Truncated {
        /// The index of the first deleted entry.
        from: Index,
        /// The index of the last deleted entry.
        to: Index,
    },
    /// A follower rejected an AppendEntries request because the consistency check failed.
    #[doc(alias = "AppendRejected")]
    AppendRefused {
        /// The leader that sent the request.
        leader: NodeId,
        /// The request's `prevLogIndex`, where the follower has no entry or one with a different term.
        prev_index: Index,
    },
    /// The node received a message from an earlier term or election. It ignored the message or responded with its
    /// current term.
    StaleMessage {
        /// The sender of the message.
        from: NodeId,
        /// The term of the message.
        term: Term,
    },
    /// Entries were persisted to this member's own disk.
    #[doc(alias = "Persisted")]
    Stored {
        /// The index of the last persisted entry.
        last: Index,
    },
    /// A leader updated a member's match index.
    Matched {
        /// The follower (or the leader itself).
        node: NodeId,
        /// The last index up to which the member's log is durable and matches the leader's.
        match_index: Index,
    },
    /// A leader learned that a follower's log differs from its own, and adjusted the follower's next index to retry.
    Mismatched {
        /// The follower that rejected the entries.
        node: NodeId,
        /// The index at which the two logs differ.
        prev_index: Index,
        /// The index of the next entry to send.
        next_index: Index,
    },
    /// A leader heard from a member for the first time since it last checked its quorum.
    HeardFrom {
        /// The member that responded.
        node: NodeId,
    },
    /// A leader queued a read that must wait for a round of heartbeats, or for the first commit of its term.
    #[doc(alias = "ReadQueued")]
    ReadWaits {
        /// The ID of the queued read.
        read: ReadContext,
    },
    /// The commit index advanced.
    Committed {
        /// The new commit index.
        index: Index,
    },
    /// A leader sent its snapshot to a follower that is new or needs compacted entries.
    SnapshotSent {
        /// The follower that the snapshot was sent to.
        to: NodeId,
        /// The index of the snapshot.
        index: Index,
    },
    /// This member took a snapshot and compacted its log.
    Compacted {
        /// The index of the snapshot.
        index: Index,
    },
    /// A snapshot from the leader replaced the log.
    SnapshotRestored {
        /// The last index that the snapshot covers.
        index: Index,
        /// The term of the entry at that index.
        term: Term,
    },
    /// The leader confirmed a linearizable read.
    ReadConfirmed {
        /// The ID of the confirmed read.
        read: ReadContext,
        /// The read index: the last entry that must be applied before the read is served.
        index: Index,
    },
    /// A new cluster configuration took effect.
    ConfChanged {
        /// The new configuration.
        conf: Box<super::types::ConfState>,
    },
    /// A committed membership change was ignored, because it is invalid in the current configuration.
    ConfChangeIgnored {
        /// The log index of the ignored change.
        index: Index,
    },
    /// A forwarded membership change was rejected.
    #[doc(alias = "ConfChangeRejected")]
    ConfChangeRefused {
        /// The reason for the rejection.
        reason: ConfChangeRefusal,
    },
    /// The node timed out or was told to start an election, but is not allowed to.
    #[doc(alias = "CampaignRejected")]
    CampaignRefused {
        /// The reason why the node may not start an election.
        reason: CampaignRefusal,
    },
    /// The node ignored an invalid message. A correct member never sends one, unless a Raft rule is disabled.
    #[doc(alias = "InvalidMessage")]
    Nonsense {
        /// The sender of the message.
        from: NodeId,
        /// The reason why the message is invalid.
        reason: InvalidMessage,
    },
    /// The node dropped a proposal, a read or a leadership transfer request.
    Dropped {
        /// The reason for dropping the request.
        reason: DropReason,
    },
    /// A leadership transfer began.
    TransferStarted {
        /// The intended new leader.
        target: NodeId,
    },
    /// A leadership transfer was aborted.
    TransferAborted {
        /// The intended new leader.
        target: NodeId,
    },
}

/// The cause of a change to a node's role, term or known leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum RoleReason {
    /// The node started.
    Started,
    /// The election timer expired.
    ElectionTimeout,
    /// An operator, or the leader during a leadership transfer, told the node to start an election.
    ToldToCampaign,
    /// The node won the pre-vote and starts the real election.
    PreVoteWon,
    /// A majority voted for the node.
    ElectionWon,
    /// The node can no longer win: too many voters rejected it, or it learned that its configuration is outdated.
    ElectionLost,
    /// A message with a higher term arrived.
    HigherTerm {
        /// The sender of the message.
        from: NodeId,
    },
    /// The node heard from the leader of the current term for the first time.
    FoundLeader,
    /// The leader did not hear from a majority for an election timeout (CheckQuorum).
    LostQuorum,
    /// The leader stepped down because it is no longer a voter.
    Removed,
}

/// The reason why a node dropped a proposal, a read or a leadership transfer request.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum DropReason {
    /// No leader is known.
    NoLeader,
    /// A leadership transfer is in progress.
    Transferring,
    /// The proposal would take the leader's uncommitted entries over `Options::max_uncommitted_bytes`.
    TooMuchUncommitted,
    /// The node is not the leader, and `Options::forward_proposals` is off.
    ForwardingDisabled,
    /// The leader was removed or demoted, and only stays leader so that the other members learn of the change.
    NotAVoter,
}

impl PersistentState {
    /// Applies a [`Write`] to this state, in the order of the write's fields. A driver that simulates disks in memory
    /// needs no other storage code.
    pub fn apply_write(&mut self, write: &Write) {
        self.apply_write_parts(
            write.hard_state,
            write.snapshot.as_ref(),
            &write.entries,
            write.compaction.as_ref(),
        );
    }

    /// Applies the given parts of a write, like [`PersistentState::apply_write`]. This suits a driver that keeps only
    /// the persistent parts of a [`Write`].
    pub fn apply_write_parts(
        &mut self,
        hard_state: Option<HardState>,
        snapshot: Option<&Arc<Snapshot>>,
        entries: &[Entry],
        compaction: Option<&Compaction>,
    ) {
        if let Some(hard_state) = hard_state {
            self.hard_state = hard_state;
        }
        if let Some(snapshot) = snapshot {
            self.snapshot = snapshot.clone();
            self.entries = SharedVec::default();
            self.prev_term = snapshot.term;
            self.applied = snapshot.index;
        }
        if let Some(first) = entries.first() {
            self.entries
                .truncate(self.count_entries_before(first.index));
            for entry in entries {
                self.entries.push(entry.clone());
            }
        }
        if let Some(compaction) = compaction {
            let compacted = self.count_entries_before(compaction.prev_index.next());
            self.entries.trim_front(compacted);
            self.snapshot = compaction.snapshot.clone();
            self.prev_term = compaction.prev_term;
            self.applied = compaction.snapshot.index;
        }
    }

    /// Returns the number of entries with an index below `index`.
    fn count_entries_before(&self, index: Index) -> usize {
        let first = self.first_index().unwrap_or(index);
        let before = index.0.saturating_sub(first.0);
        usize::try_from(before).map_or(self.entries.len(), |n| n.min(self.entries.len()))
    }
}

/// The reason why a proposed membership change was rejected.
#[doc(alias = "ConfChangeRejection")]
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Error)]
pub enum ConfChangeRefusal {
    /// The change was dropped for a reason that applies to any proposal.
    Dropped(DropReason),
    /// An earlier membership change may not be applied yet.
    Pending {
        /// The highest log index that may hold the earlier change.
        index: Index,
    },
    /// No entry of the leader's term is committed yet.
    NothingCommittedYet,
    /// The change is invalid in the current configuration.
    Invalid(ConfError),
}

impl Localize for ConfChangeRefusal {
    fn phrase(&self) -> Phrase {
        match self {
            ConfChangeRefusal::Dropped(reason) => phrase!(
                "error.conf-dropped",
                "the change was dropped: {why}",
                why = reason.phrase()
            ),
            ConfChangeRefusal::Pending { index } => phrase!(
                "error.conf-pending",
                "the membership change at index {index} may still be pending",
                index = index
            ),
            ConfChangeRefusal::NothingCommittedYet => phrase!(
                "error.conf-nothing-committed",
                "the leader has not yet committed an entry in its term"
            ),
            ConfChangeRefusal::Invalid(error) => error.phrase(),
        }
    }
}

impl Localize for DropReason {
    fn phrase(&self) -> Phrase {
        match self {
            DropReason::NoLeader => {
                phrase!("said.because.no-leader", "it doesn't know of a leader")
            }
            DropReason::Transferring => phrase!(
                "said.because.transferring",
                "a leadership transfer is in progress"
            ),
            DropReason::TooMuchUncommitted => {
                phrase!(
                    "said.because.uncommitted",
                    "too much data is waiting to be committed"
                )
            }
            DropReason::ForwardingDisabled => phrase!(
                "said.because.no-forwarding",
                "forwarding to the leader is disabled"
            ),
            DropReason::NotAVoter => phrase!("said.because.no-voter", "it is not a voting member"),
        }
    }
}

impl_localized_display!(ConfChangeRefusal, DropReason);

/// The reason why a message is invalid. A correct member never sends such a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum InvalidMessage {
    /// The message is addressed to another node, or comes from the node itself or from `NodeId(0)`.
    WrongAddress,
    /// The message has no term, although its type requires one.
    NoTerm,
    /// The sender acts as leader in a term that already has a different leader.
    SecondLeader,
    /// The message's entries are not contiguous, or their terms decrease or exceed the message's term. For a snapshot,
    /// its index and term are impossible.
    Malformed,
    /// The follower acknowledges entries that the leader does not have.
    BeyondLog,
}

/// The reason why a node may not start an election.
#[doc(alias = "CampaignRejection")]
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum CampaignRefusal {
    /// The node is already the leader.
    #[doc(alias = "AlreadyLeader")]
    Leads,
    /// The node is not a voter, or a snapshot from the leader is not durable yet.
    NotPromotable,
    /// The node knows of a committed membership change that it has not applied.
    UnappliedChange,
    /// A leader lease may still be valid. The lease relies on this node helping to elect no other leader, including
    /// itself.
    #[doc(alias = "InLeaderLease")]
    Promised,
    /// The term has reached `u64::MAX` and cannot be incremented.
    TermsExhausted,
}

quorum_base::renamed! {
    "InvalidMessage" => pub use self::InvalidMessage as Nonsense;
}
