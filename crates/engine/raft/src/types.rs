//! The basic types of the protocol: IDs, terms, log entries, configurations and persistent state.

use super::snapshot_data::SnapshotData;
use bytes::Bytes;
use quorum_base::SharedVec;
use quorum_base::codec::impl_struct_codec;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;

/// The ID of a member. It is unique in the cluster, never reused, and never 0.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct NodeId(pub u64);

impl_struct_codec! { NodeId { 0 } }

/// A term: Raft's logical clock (paper §5.1). Term 0 is the time before the first election.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct Term(pub u64);

/// A position in the log. The first entry has index 1; index 0 stands for "before the log".
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct Index(pub u64);

impl Term {
    /// Returns the next term, saturating at `u64::MAX`.
    pub fn next(self) -> Term {
        Term(self.0.saturating_add(1))
    }
}

impl Index {
    /// Returns the next index, saturating at `u64::MAX`.
    pub fn next(self) -> Index {
        Index(self.0.saturating_add(1))
    }

    /// Returns the previous index, saturating at 0.
    pub fn prev(self) -> Index {
        Index(self.0.saturating_sub(1))
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl fmt::Display for Index {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// An entry of the replicated log. Cheap to clone: the data is shared.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Entry {
    /// The term of the leader that created the entry.
    pub term: Term,
    /// The position in the log. Together with `term` it identifies the entry in the whole cluster
    /// (Log Matching, paper §5.3).
    pub index: Index,
    /// The entry's content: a command, a membership change or a no-op.
    pub payload: Payload,
}

/// The content of a log entry.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Payload {
    /// The no-op entry that a leader appends at the start of its term (paper §8). Committing it tells the leader which
    /// earlier entries are committed.
    Noop,
    /// A command for the state machine, opaque to Raft.
    Command(Bytes),
    /// A membership change (dissertation chapter 4).
    ConfChange(Box<ConfChange>),
}

/// A membership change, replicated as a log entry (dissertation chapter 4). etcd calls it `ConfChangeV2`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct ConfChange {
    /// The way this change enters and leaves joint consensus, if it uses it.
    pub transition: Transition,
    /// The individual additions and removals. An empty list means "leave the joint configuration".
    pub changes: Vec<ConfChangeStep>,
    /// Application data, opaque to Raft. The application gets it back with the committed entry.
    pub context: Bytes,
}

/// The way a membership change enters and leaves joint consensus (paper §6). etcd calls it `ConfChangeTransition`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Transition {
    /// Uses joint consensus only if needed. A change to a single member is made directly; a larger one behaves like
    /// [`Transition::JointImplicit`].
    #[default]
    Auto,
    /// Always uses joint consensus, and leaves it automatically. The leader proposes leaving once it has applied this
    /// change and committed an entry from its own term.
    JointImplicit,
    /// Always uses joint consensus, and stays in it until a client proposes [`ConfChange::leave`].
    JointExplicit,
}

/// A change to one member, as part of a [`ConfChange`]. etcd calls it `ConfChangeSingle`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum ConfChangeStep {
    /// Adds the node as a voter, or promotes it if it is a learner.
    AddVoter(NodeId),
    /// Adds the node as a learner, or demotes it if it is a voter.
    AddLearner(NodeId),
    /// Removes the node from the configuration.
    Remove(NodeId),
}

/// A cluster configuration: the voters and learners, as stored in a snapshot. All lists are sorted.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct ConfState {
    /// The voters. During joint consensus, the voters of the new configuration.
    pub voters: Vec<NodeId>,
    /// Members that receive the log but do not vote.
    pub learners: Vec<NodeId>,
    /// The voters of the old configuration during joint consensus; otherwise empty.
    pub voters_outgoing: Vec<NodeId>,
    /// Voters of the old configuration that become learners when joint consensus ends.
    pub learners_next: Vec<NodeId>,
    /// Whether the leader leaves joint consensus automatically. Always false outside joint consensus.
    pub auto_leave: bool,
}

impl ConfState {
    /// Creates a configuration with the given voters and no learners.
    pub fn from_voters(ids: impl IntoIterator<Item = NodeId>) -> ConfState {
        let mut voters: Vec<NodeId> = ids.into_iter().collect();
        quorum_base::insertion_sort(&mut voters);
        voters.dedup();
        ConfState {
            voters,
            ..ConfState::default()
        }
    }
}

/// A member's term, vote and commit index. Term and vote must be durable before the member responds to requests (paper
/// Figure 2, "persistent state").
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct HardState {
    /// The latest term that the member has seen.
    pub term: Term,
    /// The candidate that the member voted for in `term`, if any.
    pub vote: Option<NodeId>,
    /// The highest index known to be committed. Not needed for safety; it saves a restarted
    /// member from waiting to learn it again.
    pub commit: Index,
}

/// A snapshot of the state machine at a log index. It replaces the log up to that index (paper §7).
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Snapshot {
    /// The index of the last entry that the snapshot covers.
    pub index: Index,
    /// The term of the last entry that the snapshot covers.
    pub term: Term,
    /// The cluster configuration as of `index`.
    pub conf: ConfState,
    /// The contents of the state machine, opaque to Raft.
    pub data: SnapshotData,
}

/// The Raft state that a member loads from disk when it starts: hard state, snapshot and log.
///
/// A member of a new cluster starts from a snapshot at index 0 whose `conf` is the initial
/// configuration; one that joins later starts with an empty configuration.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct PersistentState {
    /// Term, vote and commit index.
    pub hard_state: HardState,
    /// The latest snapshot; at index 0 if none was ever taken.
    pub snapshot: Arc<Snapshot>,
    /// The log entries, contiguous. They start at `snapshot.index + 1` or earlier: some entries that the snapshot
    /// covers may be kept for slow followers.
    pub entries: SharedVec<Entry>,
    /// The term of the entry just before the first one in `entries`.
    pub prev_term: Term,
    /// The index of the last entry that the state machine has already applied when the node starts. It equals
    /// `snapshot.index` unless the application persists its state machine separately.
    pub applied: Index,
}

impl PersistentState {
    /// Creates the initial state of a member: the given configuration and an empty log.
    pub fn new(conf: ConfState) -> PersistentState {
        PersistentState {
            hard_state: HardState::default(),
            snapshot: Arc::new(Snapshot {
                index: Index(0),
                term: Term(0),
                conf,
                data: SnapshotData::default(),
            }),
            entries: SharedVec::default(),
            prev_term: Term(0),
            applied: Index(0),
        }
    }

    /// Saves memory by keeping only one copy of the log entries that both this state and `other` have. This is best
    /// effort, and never changes the contents of either log.
    pub fn share_log(&mut self, other: &PersistentState) {
        if let Some(offset) = self
            .first_index()
            .and_then(|first| other.position_of(first))
        {
            self.entries.share_with(&other.entries, offset);
        }
    }

    /// Returns the index of the first entry, or `None` if the log is empty.
    ///
    /// The index is computed from the last entry, because a [`SharedVec`] reaches its last item faster than its first.
    /// Speed matters here, since every disk write calls this.
    pub(super) fn first_index(&self) -> Option<Index> {
        let end = self.entries.last()?.index.next();
        Some(Index(end.0.saturating_sub(self.entries.len() as u64)))
    }

    /// Converts a log index to a position in `entries`. Returns `None` if the log is empty or starts after `index`.
    pub(super) fn position_of(&self, index: Index) -> Option<usize> {
        let first = self.first_index()?;
        usize::try_from(index.0.checked_sub(first.0)?).ok()
    }

    /// Returns the entry at `index`, or `None` if the log does not contain it.
    pub fn entry(&self, index: Index) -> Option<&Entry> {
        self.entries.get(self.position_of(index)?)
    }
}

impl Payload {
    /// Returns the size in bytes that counts towards message and flow-control limits.
    ///
    /// For a command, this is its length, and for a no-op it is 0. For a membership change, it is the length of
    /// `context` plus 9 bytes for each [`ConfChangeStep`] (one for the kind of step and eight for the node ID).
    pub fn byte_len(&self) -> u64 {
        match self {
            Payload::Noop => 0,
            Payload::Command(data) => data.len() as u64,
            Payload::ConfChange(change) => {
                change.context.len() as u64 + 9 * change.changes.len() as u64
            }
        }
    }
}
