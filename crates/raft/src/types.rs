//! The basic types of the protocol: ids, terms, entries, and what a member keeps on its disk.

use super::snapshot_data::SnapshotData;
use bytes::Bytes;
use quorum_base::SharedVec;
use quorum_base::codec::impl_struct_codec;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;

/// The id of a member. It is unique in the cluster, never used again, and never 0.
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
    /// The term after this one; the highest possible term stays as it is.
    pub fn next(self) -> Term {
        Term(self.0.saturating_add(1))
    }
}

impl Index {
    /// The index after this one; the highest possible index stays as it is.
    pub fn next(self) -> Index {
        Index(self.0.saturating_add(1))
    }

    /// The index before this one; 0 stays 0.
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
    /// What happens when the entry is applied.
    pub payload: Payload,
}

/// The content of an entry.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Payload {
    /// The no-op with which a leader opens its term (paper §8), so that it can learn what is
    /// committed.
    Noop,
    /// A command for the state machine, opaque to Raft.
    Command(Bytes),
    /// A membership change (dissertation chapter 4).
    ConfChange(Box<ConfChange>),
}

/// A change of the membership, carried through the log (dissertation chapter 4).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct ConfChange {
    /// Whether the change goes through a joint configuration.
    pub transition: Transition,
    /// The single steps. Empty means: leave the joint configuration.
    pub changes: Vec<ConfChangeStep>,
    /// Data for the application, which it finds again when the change is applied. Opaque to Raft.
    pub context: Bytes,
}

/// Whether a membership change goes through a joint configuration (paper §6).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Transition {
    /// A single step without joint consensus where that is safe, otherwise like `JointImplicit`.
    #[default]
    Auto,
    /// Joint consensus; the leader leaves it by itself as soon as the rules allow it.
    JointImplicit,
    /// Joint consensus until a client proposes [`ConfChange::leave`].
    JointExplicit,
}

/// One step of a [`ConfChange`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum ConfChangeStep {
    /// Make the node a voter (also: promote a learner).
    AddVoter(NodeId),
    /// Make the node a learner (also: demote a voter).
    AddLearner(NodeId),
    /// Take the node out.
    Remove(NodeId),
}

/// A configuration of the cluster, as it is stored in a snapshot. All lists are sorted.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct ConfState {
    /// The voters (of the new configuration while joint).
    pub voters: Vec<NodeId>,
    /// Members that receive the log but do not vote.
    pub learners: Vec<NodeId>,
    /// The voters of the old configuration; empty unless joint.
    pub voters_outgoing: Vec<NodeId>,
    /// Voters of the old configuration that become learners on leaving the joint one.
    pub learners_next: Vec<NodeId>,
    /// Whether the leader leaves the joint configuration by itself. Always false if there is none.
    pub auto_leave: bool,
}

impl ConfState {
    /// The configuration with these voters and nothing else.
    pub fn from_voters(ids: impl IntoIterator<Item = NodeId>) -> ConfState {
        let mut voters: Vec<NodeId> = ids.into_iter().collect();
        voters.sort();
        voters.dedup();
        ConfState {
            voters,
            ..ConfState::default()
        }
    }
}

/// What must be on disk before a member speaks for its term (paper Figure 2, "persistent state").
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct HardState {
    /// The latest term that the member has seen.
    pub term: Term,
    /// The candidate that got the member's vote in `term`.
    pub vote: Option<NodeId>,
    /// The highest index known to be committed. Not needed for safety; it saves a restarted
    /// member from waiting to learn it again.
    pub commit: Index,
}

/// The state machine at an index. It replaces the log up to there (paper §7).
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Snapshot {
    /// The last entry that the snapshot covers.
    pub index: Index,
    /// The term of that entry.
    pub term: Term,
    /// The configuration at that index.
    pub conf: ConfState,
    /// The state machine, opaque to Raft.
    pub data: SnapshotData,
}

/// Everything that a member finds on its disk when it starts.
///
/// A member of a new cluster starts from a snapshot at index 0 whose `conf` is the initial
/// configuration; one that joins later starts with an empty configuration.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct PersistentState {
    /// Term, vote and commit index.
    pub hard_state: HardState,
    /// The latest snapshot; at index 0 if none was ever taken.
    pub snapshot: Arc<Snapshot>,
    /// The entries kept in the log, contiguous. They may begin before `snapshot.index` (a tail
    /// kept for slow followers) and never after `snapshot.index + 1`.
    pub entries: SharedVec<Entry>,
    /// The term of the entry before the first of `entries` (its index is one less).
    pub prev_term: Term,
    /// The last entry that was applied before the restart. This is `snapshot.index`, unless the
    /// application keeps its state on its own.
    pub applied: Index,
}

impl PersistentState {
    /// The empty disk of a member of a new cluster with this configuration.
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

    /// Shares the memory of entries that both logs have, as far as they are easily found. The
    /// contents stay the same.
    pub fn share_log(&mut self, other: &PersistentState) {
        if let Some(offset) = self
            .first_index()
            .and_then(|first| other.position_of(first))
        {
            self.entries.share_with(&other.entries, offset);
        }
    }

    /// The index of the first entry. Every write asks for it, so it is computed from the last
    /// entry, which is at hand.
    pub(super) fn first_index(&self) -> Option<Index> {
        let end = self.entries.last()?.index.next();
        Some(Index(end.0.saturating_sub(self.entries.len() as u64)))
    }

    /// The position of an index in `entries`; `None` if it is before the first one.
    pub(super) fn position_of(&self, index: Index) -> Option<usize> {
        let first = self.first_index()?;
        usize::try_from(index.0.checked_sub(first.0)?).ok()
    }

    /// The entry at an index; `None` if the log does not have it.
    pub fn entry(&self, index: Index) -> Option<&Entry> {
        self.entries.get(self.position_of(index)?)
    }
}

impl Payload {
    /// The size of the content in a message, in bytes: that of a command; for a membership change
    /// that of its context and 9 for each step; 0 for a no-op.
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
