//! The output of a node: work for its driver (the code that does the node's I/O), and events for tracing and display.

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
/// 3. Apply `committed` to the state machine in order, and call `Node::report_applied`.
/// 4. If `snapshot` is set, restore the state machine from it before applying `committed`. (`write` contains the same
///    snapshot for the disk.)
/// 5. Serve each of the `reads` once all entries up to its index are applied.
///
/// The driver has two more duties:
///
/// - Report the elapsed time with `Node::tick` before calling any other method. Otherwise the node could check a leader
///   lease against an outdated clock.
/// - Never reuse a read ID on a member, even after a restart. Otherwise a delayed response could be matched to the
///   wrong read.
///
/// `committed` holds only entries that this node has persisted, as in etcd with asynchronous storage writes. If the
/// node applied an entry sooner, a crash could leave the state machine ahead of the log. The cost is that a slow local
/// disk delays reads, even if a majority of the members already has the entry.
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
    /// Linearizable reads for which the leader has confirmed a read index. Each may be served once all entries up to
    /// that index are applied.
    pub reads: Vec<ReadState>,
    /// The node's events since the last `Ready`, in order. They are only for tracing and display: the protocol does not
    /// depend on them.
    pub events: Vec<Event>,
}

/// A disk write that a node requests. All its parts must become durable together.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Write {
    /// The term, vote and commit index to persist; `None` if none of them has changed.
    pub hard_state: Option<HardState>,
    /// A snapshot received from the leader. It replaces the persisted snapshot and the whole log; `entries` follow it.
    pub snapshot: Option<Arc<Snapshot>>,
    /// Entries to append. They replace any persisted entries from the same starting index onward.
    pub entries: Arc<[Entry]>,
    /// A snapshot that this member took of its own state machine. It replaces the persisted snapshot and a prefix of
    /// the log.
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
    /// The index of the last entry to discard. The remaining log starts just after it.
    pub prev_index: Index,
    /// The term of the last entry to discard, to be kept as [`PersistentState::prev_term`].
    pub prev_term: Term,
}

/// The completion token that identifies a [`Write`]. Pass it to `Node::report_persisted` once the write is durable.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct WriteDone {
    /// The sequence number of the write, counted from 1 since the node started.
    pub number: u64,
    /// The index and term of the last entry in the write; `None` if it has no entries. A new leader may replace that
    /// entry while the write is in flight, so the index alone would not identify it.
    pub last: Option<(Index, Term)>,
    /// The last log index that [`Write::snapshot`] covers; `None` unless the write contains a snapshot from the leader.
    pub snapshot: Option<Index>,
    /// The node's term when it issued the write. If the node is still a candidate in this term when the write
    /// completes, its vote for itself is now durable and can be counted.
    pub term: Term,
}

/// A linearizable read for which the leader has confirmed a read index. It may be served once all entries up to `index`
/// are applied.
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

/// A state change or decision of a node, such as granting a vote. Events are only for tracing and display.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub enum Event {
    /// The role, the term or the known leader changed.
    RoleChanged {
        /// The node's new role, which is the same as before if only the term or the leader changed.
        role: Role,
        /// The node's term, which may be the same as before.
        term: Term,
        /// The leader that the node now knows of, if any.
        leader: Option<NodeId>,
        /// The cause of the change in role, term or known leader.
        reason: RoleReason,
    },
    /// The node granted a vote or pre-vote.
    VoteGranted {
        /// The candidate that this node voted for.
        candidate: NodeId,
        /// The term for which the candidate requested the vote.
        term: Term,
        /// Whether the node granted a pre-vote rather than a real vote.
        pre: bool,
    },
    /// The node rejected a vote or pre-vote request.
    #[doc(alias = "VoteRejected")]
    VoteRefused {
        /// The candidate whose request this node rejected.
        candidate: NodeId,
        /// The term for which the candidate requested the vote.
        term: Term,
        /// Whether the rejected request was for a pre-vote rather than a real vote.
        pre: bool,
        /// The reason why this node did not grant its vote.
        reason: VoteRefusal,
    },
    /// A candidate counted a response to its vote or pre-vote request.
    VoteCounted {
        /// The voter whose response the candidate counted, which may be the candidate itself.
        voter: NodeId,
        /// The voter's decision: granted, or rejected with a reason.
        verdict: super::message::VoteVerdict,
        /// Whether the counted response was to a pre-vote request rather than a real vote request.
        pre: bool,
    },
    /// A leader appended new entries to its own log.
    Appended {
        /// The index of the first entry that the leader appended.
        first: Index,
        /// The index of the last entry that the leader appended.
        last: Index,
    },
    /// A follower appended entries from the leader to its log. They are not durable yet.
    Accepted {
        /// The leader whose entries the follower appended.
        leader: NodeId,
        /// The last index at which the follower's log is now known to match the leader's.
        last: Index,
    },
    /// A follower truncated its log at an entry that conflicts with the leader's (paper §5.3).
    Truncated {
        /// The index of the first entry that the follower truncated from its log.
        from: Index,
        /// The index of the last entry that the follower truncated from its log.
        to: Index,
    },
    /// A follower rejected an AppendEntries request because the consistency check failed.
    #[doc(alias = "AppendRejected")]
    AppendRefused {
        /// The leader that sent the rejected AppendEntries request.
        leader: NodeId,
        /// The `prevLogIndex` of the rejected AppendEntries request. At this index, the follower has no entry or one
        /// with a different term.
        prev_index: Index,
    },
    /// The node received an outdated message: one from an earlier term, or a vote for an election that is over. It
    /// either ignored the message or responded with its current term.
    StaleMessage {
        /// The sender of the stale message.
        from: NodeId,
        /// The term that the stale message carried.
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
        /// The member whose match index changed: a follower, or the leader itself.
        node: NodeId,
        /// The new match index: the last index up to which the log of `node` is durable and matches the leader's.
        match_index: Index,
    },
    /// A leader learned that a follower's log differs from its own, and adjusted the follower's next index to retry.
    Mismatched {
        /// The follower that rejected the leader's AppendEntries request.
        node: NodeId,
        /// The `prevLogIndex` of the rejected AppendEntries request, at which the follower's log does not match the
        /// leader's.
        prev_index: Index,
        /// The follower's new `nextIndex`: the first entry that the leader sends when it retries.
        next_index: Index,
    },
    /// A leader received its first response from a member since the last CheckQuorum, the periodic check that a quorum
    /// still responds. The member now counts as active.
    HeardFrom {
        /// The member that responded to the leader.
        node: NodeId,
    },
    /// A leader queued a linearizable read that it can't serve yet. If the leader has not committed an entry from its
    /// own term, the read waits for that commit. Otherwise it waits for a quorum to acknowledge a heartbeat.
    #[doc(alias = "ReadQueued")]
    ReadWaits {
        /// The ID of the linearizable read that the leader queued.
        read: ReadContext,
    },
    /// The commit index advanced.
    Committed {
        /// The new commit index.
        index: Index,
    },
    /// A leader sent its snapshot to a follower, because the follower is a new member or needs entries that are already
    /// compacted.
    SnapshotSent {
        /// The follower that the snapshot was sent to.
        to: NodeId,
        /// The last log index that the sent snapshot covers.
        index: Index,
    },
    /// This member took a snapshot and compacted its log.
    Compacted {
        /// The last log index that the new snapshot covers.
        index: Index,
    },
    /// A snapshot from the leader replaced the log.
    SnapshotRestored {
        /// The last log index that the restored snapshot covers.
        index: Index,
        /// The term of the last entry that the restored snapshot covers.
        term: Term,
    },
    /// A linearizable read received its read index from the leader. If a follower forwarded the read, both the leader
    /// and that follower emit this event.
    ReadConfirmed {
        /// The ID of the linearizable read that received its read index.
        read: ReadContext,
        /// The read index: the last entry that must be applied before the read is served.
        index: Index,
    },
    /// A new cluster configuration took effect.
    ConfChanged {
        /// The cluster configuration that is now in effect.
        conf: Box<super::types::ConfState>,
    },
    /// A committed membership change was ignored, because it is invalid in the current configuration.
    ConfChangeIgnored {
        /// The log index of the ignored membership change.
        index: Index,
    },
    /// The node rejected a membership change that another member forwarded to it.
    #[doc(alias = "ConfChangeRejected")]
    ConfChangeRefused {
        /// The reason why the forwarded membership change was rejected.
        reason: ConfChangeRefusal,
    },
    /// The node did not start an election, although its election timer expired or it was told to start one.
    #[doc(alias = "CampaignRejected")]
    CampaignRefused {
        /// The reason why the node may not start an election.
        reason: CampaignRefusal,
    },
    /// The node ignored an invalid message. A correct member never sends one, unless a Raft rule is disabled.
    #[doc(alias = "InvalidMessage")]
    Nonsense {
        /// The sender of the invalid message.
        from: NodeId,
        /// The reason why the message is invalid.
        reason: InvalidMessage,
    },
    /// The node dropped a proposal, a read or a leadership transfer request.
    Dropped {
        /// The reason why the node dropped the proposal, read or transfer request.
        reason: DropReason,
    },
    /// A leadership transfer began.
    TransferStarted {
        /// The member to which leadership is being transferred.
        target: NodeId,
    },
    /// A leadership transfer was aborted.
    TransferAborted {
        /// The member that the aborted transfer would have made leader.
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
    /// The node was told to start an election, either by an operator or by a leader that is transferring leadership.
    ToldToCampaign,
    /// The node won the pre-vote and starts the real election.
    PreVoteWon,
    /// A majority voted for the node.
    ElectionWon,
    /// The node can no longer win its election or pre-vote. Either too many voters rejected it, or it learned of a
    /// committed membership change that it must apply first.
    ElectionLost,
    /// A message with a higher term arrived.
    HigherTerm {
        /// The sender of the message with the higher term.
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
    /// The node is not the leader, and may not forward the proposal because `Options::forward_proposals` is off.
    ForwardingDisabled,
    /// The leader accepts no proposals because it is no longer a voter. It stays leader only so that the other members
    /// learn of its removal or demotion.
    NotAVoter,
}

impl PersistentState {
    /// Applies `write` to this state: first the hard state, then the snapshot, the entries and the compaction. This
    /// lets a `PersistentState` serve as a node's in-memory disk.
    pub fn apply_write(&mut self, write: &Write) {
        self.apply_write_parts(
            write.hard_state,
            write.snapshot.as_ref(),
            &write.entries,
            write.compaction.as_ref(),
        );
    }

    /// Applies a disk write to this state: first `hard_state`, then `snapshot`, `entries` and `compaction`. The
    /// parameters are the fields of a [`Write`] that go to disk. If you have the whole `Write`, use
    /// [`PersistentState::apply_write`].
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
    /// The membership change was dropped for a reason that can affect any proposal, such as there being no leader.
    Dropped(DropReason),
    /// Only one membership change may be pending at a time, and the leader has not applied the previous one. A new
    /// leader assumes that any unapplied entry from an earlier term is such a change.
    Pending {
        /// The index up to which the leader must apply its log before it accepts another membership change.
        index: Index,
    },
    /// The leader has not yet committed an entry from its own term, which it must do before it changes the membership.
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
    /// The message is addressed to another node, or its sender is impossible: the receiver itself, or the invalid ID 0.
    WrongAddress,
    /// The message has no term, although its type requires one.
    NoTerm,
    /// The sender acts as leader in a term that already has a different leader.
    SecondLeader,
    /// The message carries entries or a snapshot that no valid log could contain. For example, the entries are not
    /// contiguous, their terms decrease, or a term exceeds the message's own.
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
    /// The node is not eligible to become leader: it is not a voter, or is still persisting a snapshot from the leader.
    NotPromotable,
    /// The node knows of a committed membership change that it has not applied.
    UnappliedChange,
    /// A leader may still hold a lease for serving reads, which is safe only while no other leader is elected. This
    /// node helps grant that lease when it acknowledges a heartbeat: it promises not to vote or campaign for one
    /// election timeout.
    #[doc(alias = "InLeaderLease")]
    Promised,
    /// The term has reached `u64::MAX` and cannot be incremented.
    TermsExhausted,
}
