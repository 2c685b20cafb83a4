//! What a node asks of its driver: effects as data.

use super::membership::ConfError;
use super::message::{Envelope, ReadContext, VoteRefusal};
use super::types::{Entry, HardState, Index, NodeId, PersistentState, Snapshot, Term};
use quorum_base::{Localize, Phrase, SharedVec, impl_localized_display, phrase};
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use thiserror::Error;

/// Everything that has become due since the last call of `Node::ready`.
///
/// The driver's duties, in any order except where a number says otherwise:
///
/// 1. Send `messages` at once.
/// 2. Hand `write` to the disk. Writes complete in the order in which they were handed over.
///    When one is durable, send its `after_sync` messages and call `Node::report_persisted` with its `done`.
///    Until then nothing but `events` comes, unless `Options::async_storage_writes` is set.
/// 3. Apply `committed` in order to the state machine and call `Node::report_applied`. Entries are
///    handed out only when this member itself has them on its disk: after a crash its state
///    machine is then never ahead of its log. (etcd with asynchronous storage writes does the
///    same. An entry that is durable on a majority elsewhere could be applied earlier, and a
///    slow disk would hold up fewer reads; the price would be a log with a hole after a crash.)
/// 4. If `snapshot` is set, the state machine is replaced by it before anything of `committed`
///    is applied. (The disk gets it through `write` as well.)
/// 5. Answer the `reads` once everything up to their index is applied.
///
/// Two more duties: call `Node::tick` for the time that has passed before anything else, so that
/// leases are judged by the present; and give each read a number that the member never used
/// before, not even before a restart, so that a late answer is not taken for that of another.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Ready {
    /// Role and leader; `None` if neither has changed.
    pub soft_state: Option<SoftState>,
    /// Messages to send at once.
    pub messages: Vec<Envelope>,
    /// A write for the disk; `None` if there is nothing new to store.
    pub write: Option<Write>,
    /// A snapshot that replaces the state machine.
    pub snapshot: Option<Arc<Snapshot>>,
    /// Entries to apply, contiguous.
    pub committed: Vec<Entry>,
    /// Reads that may be answered once everything up to their index is applied.
    pub reads: Vec<ReadState>,
    /// What the node learned and decided, in order. Only for observers: the protocol does not need
    /// it.
    pub events: Vec<Event>,
}

/// One request to the disk: all of it becomes durable together.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Write {
    /// Replaces the stored hard state, if it has changed.
    pub hard_state: Option<HardState>,
    /// A snapshot from the leader. It replaces the stored snapshot and the whole log; `entries`
    /// then follow it.
    pub snapshot: Option<Arc<Snapshot>>,
    /// Entries to store. The stored log is first truncated from the index of the first one on.
    pub entries: Arc<[Entry]>,
    /// A snapshot of this member's own. It replaces the stored one and the beginning of the log;
    /// the end of the log stays.
    pub compaction: Option<Compaction>,
    /// Messages to send when this write is durable: answers that promise what it contains.
    pub after_sync: Vec<Envelope>,
    /// The receipt to pass to `Node::report_persisted` when this write is durable.
    pub done: WriteDone,
}

/// A snapshot that this member took itself, and the end of the part of the log that it replaces.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Compaction {
    /// The snapshot to store.
    pub snapshot: Arc<Snapshot>,
    /// The index of the last entry to drop.
    pub prev_index: Index,
    /// The term of that entry, to be kept as
    /// [`PersistentState::prev_term`](super::types::PersistentState::prev_term).
    pub prev_term: Term,
}

/// The receipt of a [`Write`], which the driver returns when the write is durable.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct WriteDone {
    /// The number of the write, counted from 1 since the node started.
    pub number: u64,
    /// The last entry that this write makes durable, if it has any: index and term. The term
    /// tells whether the entry is still in the log when the receipt arrives (the ABA case: a
    /// suffix may have been replaced meanwhile).
    pub last: Option<(Index, Term)>,
    /// The index of the snapshot that this write makes durable, if it has one.
    pub snapshot: Option<Index>,
    /// The term and vote that this write makes durable.
    pub term: Term,
}

/// A read that may be answered once everything up to `index` is applied.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct ReadState {
    /// The request that this answers.
    pub read: ReadContext,
    /// The last index that must be applied before the read is answered.
    pub index: Index,
}

/// The role of a node (paper §5.1).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub enum Role {
    /// Answers leaders and candidates.
    #[default]
    Follower,
    /// Asks whether it could win, before it starts a new term (dissertation §9.6).
    PreCandidate,
    /// Asks for votes.
    Candidate,
    /// Takes all requests and replicates the log.
    Leader,
}

/// The volatile state of a node: it is not kept on the disk.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct SoftState {
    /// The role in the current term.
    pub role: Role,
    /// The leader of the current term, if known.
    pub leader: Option<NodeId>,
}

/// Something that a node learned or decided. Traces record it, and the page explains runs with it.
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
        /// Why it changed.
        reason: RoleReason,
    },
    /// A vote (or pre-vote) was given.
    VoteGranted {
        /// The candidate that got it.
        candidate: NodeId,
        /// The term of the election.
        term: Term,
        /// Whether it was only a pre-vote.
        pre: bool,
    },
    /// A vote (or pre-vote) was refused.
    VoteRefused {
        /// The candidate that asked for it.
        candidate: NodeId,
        /// The term of the election.
        term: Term,
        /// Whether it was only a pre-vote.
        pre: bool,
        /// Why it was refused.
        reason: VoteRefusal,
    },
    /// A candidate counted an answer.
    VoteCounted {
        /// The voter that answered.
        voter: NodeId,
        /// Granted, or why not.
        verdict: super::message::VoteVerdict,
        /// Whether it was only a pre-vote.
        pre: bool,
    },
    /// A leader put new entries into its own log.
    Appended {
        /// The first of them.
        first: Index,
        /// The last of them.
        last: Index,
    },
    /// A follower took entries of the leader into its log (not durable yet).
    Accepted {
        /// The leader that sent them.
        leader: NodeId,
        /// The last index that now agrees with the leader's log.
        last: Index,
    },
    /// A follower found a conflict and cut off the end of its log (paper §5.3).
    Truncated {
        /// The first index that is gone.
        from: Index,
        /// The last index that is gone.
        to: Index,
    },
    /// A follower refused entries, since its log does not agree at the entry before them.
    AppendRefused {
        /// The leader that sent them.
        leader: NodeId,
        /// The index of the entry before them, which is missing or has another term.
        prev_index: Index,
    },
    /// A message of an old term was ignored or answered with the newer term.
    StaleMessage {
        /// The sender of the message.
        from: NodeId,
        /// The term of the message.
        term: Term,
    },
    /// Entries became durable on this member's own disk.
    Stored {
        /// The last durable index.
        last: Index,
    },
    /// A leader learned how far a follower's log agrees.
    Matched {
        /// The follower (or the leader itself).
        node: NodeId,
        /// The last index up to which its log is durable and agrees with the leader's.
        match_index: Index,
    },
    /// A leader learned that a follower's log differs from its own at `prev_index`, and from where
    /// on it tries next.
    Mismatched {
        /// The follower.
        node: NodeId,
        /// Where the logs do not agree.
        prev_index: Index,
        /// The index of the next entry to send.
        next_index: Index,
    },
    /// A leader heard from a member for the first time since it last checked its quorum.
    HeardFrom {
        /// The member.
        node: NodeId,
    },
    /// A leader took a read that must wait for a round of heartbeats, or for the first commit of
    /// its term.
    ReadWaits {
        /// The read that waits.
        read: ReadContext,
    },
    /// The commit index moved.
    Committed {
        /// The new commit index.
        index: Index,
    },
    /// A leader sent its snapshot to a follower that needs entries that are compacted.
    SnapshotSent {
        /// The follower.
        to: NodeId,
        /// The index of the snapshot.
        index: Index,
    },
    /// This member took a snapshot and dropped the log before it.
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
    /// The leader has confirmed a read.
    ReadConfirmed {
        /// The read that is confirmed.
        read: ReadContext,
        /// The last index that must be applied before the read is answered.
        index: Index,
    },
    /// A new configuration is in force.
    ConfChanged {
        /// The configuration now in force.
        conf: Box<super::types::ConfState>,
    },
    /// A committed membership change was ignored, because it is not possible any more.
    ConfChangeIgnored {
        /// The index of its entry.
        index: Index,
    },
    /// A forwarded membership change was refused.
    ConfChangeRefused {
        /// Why the leader refused it.
        reason: ConfChangeRefusal,
    },
    /// The node was to campaign, but must not.
    CampaignRefused {
        /// Why it must not.
        reason: CampaignRefusal,
    },
    /// An invalid message was ignored. No honest member sends one, unless a rule is switched off.
    Nonsense {
        /// The sender of the message.
        from: NodeId,
        /// What is wrong with it.
        reason: InvalidMessage,
    },
    /// A command or a read was dropped.
    Dropped {
        /// Why it was dropped.
        reason: DropReason,
    },
    /// A leadership transfer began.
    TransferStarted {
        /// The member that is to lead.
        target: NodeId,
    },
    /// A leadership transfer was given up.
    TransferAborted {
        /// The member that was to lead.
        target: NodeId,
    },
}

/// Why a role, a term or the known leader changed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum RoleReason {
    /// The node started.
    Started,
    /// The election timer ran out.
    ElectionTimeout,
    /// The leader or the operator ordered a campaign.
    ToldToCampaign,
    /// The pre-vote was won, the real campaign begins.
    PreVoteWon,
    /// A majority voted for the node.
    ElectionWon,
    /// Too many voters refused: the campaign cannot be won.
    ElectionLost,
    /// A message of a higher term arrived.
    HigherTerm {
        /// The sender of the message.
        from: NodeId,
    },
    /// The leader of the current term was heard for the first time.
    FoundLeader,
    /// The leader did not hear from a majority for an election timeout (CheckQuorum).
    LostQuorum,
    /// The leader is not a voter any more.
    Removed,
}

/// Why a command or a read was dropped.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum DropReason {
    /// No leader is known.
    NoLeader,
    /// The leader is handing over its leadership.
    Transferring,
    /// Too many bytes of the leader's term wait to be committed (`max_uncommitted_bytes`).
    TooMuchUncommitted,
    /// This follower must not forward proposals (`forward_proposals`).
    ForwardingDisabled,
    /// The leader was removed or demoted, and is only waiting for the others to learn it.
    NotAVoter,
}

impl PersistentState {
    /// Applies a write to this copy of the disk, in the order in which [`Write`] lists its parts. A
    /// driver that keeps its members' disks in memory needs nothing else.
    pub fn apply_write(&mut self, write: &Write) {
        self.apply_write_parts(
            write.hard_state,
            write.snapshot.as_ref(),
            &write.entries,
            write.compaction.as_ref(),
        );
    }

    /// Like [`PersistentState::apply_write`], for a driver that keeps only the parts of a write that are stored.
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

    /// The number of entries with a lower index.
    fn count_entries_before(&self, index: Index) -> usize {
        let first = self.first_index().unwrap_or(index);
        let before = index.0.saturating_sub(first.0);
        usize::try_from(before).map_or(self.entries.len(), |n| n.min(self.entries.len()))
    }
}

/// Why a membership change was not proposed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Error)]
pub enum ConfChangeRefusal {
    /// The change was dropped, like any other proposal.
    Dropped(DropReason),
    /// The change before it has not been applied yet.
    Pending {
        /// The index up to which an earlier change may be found.
        index: Index,
    },
    /// No entry of the leader's term is committed yet.
    NothingCommittedYet,
    /// The change is not possible in the current configuration.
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

/// Why a message is invalid, so that no honest member sends it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum InvalidMessage {
    /// The message is addressed to another node, or comes from the node itself or from `NodeId(0)`.
    WrongAddress,
    /// The message has no term, although it is not a request for the leader of any term.
    NoTerm,
    /// The sender acts as the leader of a term that already has another one.
    SecondLeader,
    /// The entries are not contiguous, their terms fall, or one of them is above the term of the
    /// message. Or no log can have the index and the term of the snapshot.
    Malformed,
    /// The follower acknowledges entries that the leader does not have.
    BeyondLog,
}

/// Why a node does not campaign.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum CampaignRefusal {
    /// The node leads already.
    Leads,
    /// The node is not a voter, or a snapshot from the leader is not durable yet.
    NotPromotable,
    /// The node knows of a committed membership change that it has not applied.
    UnappliedChange,
    /// The node promised a leader to elect nobody else. The leader's lease relies on that promise,
    /// so it binds the node's own campaign, too.
    Promised,
    /// The term is the highest possible number.
    TermsExhausted,
}

quorum_base::renamed! {
    "InvalidMessage" => pub use self::InvalidMessage as Nonsense;
}
