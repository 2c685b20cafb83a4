//! The Raft state machine of one cluster member.

mod conf;
mod election;
mod follower;
mod invariants;
mod leader;
mod output;
mod reads;
mod replication;
mod step;
mod timer;
mod transfer;

pub use output::CompactError;
pub use timer::Timer;

use super::log::Log;
use super::message::VoteVerdict;
use super::options::{Options, OptionsError};
use super::progress::Progress;
use super::quorum::JointConfig;
use super::ready::{Event, Role, RoleReason, SoftState};
use super::rules::Rules;
use super::types::{ConfState, Entry, HardState, Index, NodeId, PersistentState, Snapshot, Term};
use leader::Leader;
use output::Outbox;
use quorum_base::Behaviour;
use rand_pcg::Pcg32;
use std::ops::RangeBounds;
use std::sync::Arc;

/// The Raft state machine of one cluster member. It does no I/O itself.
///
/// The driver (the code that embeds the node) passes in ticks, messages and requests, and gets back a
/// [`Ready`](super::ready::Ready) with the work to do. Cloning a node is cheap, because the clones share the memory of
/// the log.
#[derive(Clone, Debug)]
pub struct Node {
    id: NodeId,
    options: Options,
    rng: Pcg32,
    term: Term,
    vote: Option<NodeId>,
    log: Log,
    /// The active configuration, as of the last applied membership change.
    conf: Arc<ConfState>,
    role: RoleState,
    /// The leader of the current term, if known.
    leader: Option<NodeId>,
    /// Whether the node has run before, as shown by a nonzero term on its disk.
    restarted: bool,
    /// Whether the node has applied a membership change whose index is above the commit index on its disk. If set, the
    /// commit index is persisted at once, so that a crash cannot make the node forget that the change is committed.
    has_unpersisted_conf_commit: bool,
    behaviour: Behaviour,
    timers: timer::Timers,
    outbox: Outbox,
}

/// A node's role, with the state that is specific to that role.
#[derive(Clone, Debug)]
enum RoleState {
    Follower,
    PreCandidate(Votes),
    Candidate(Votes),
    Leader(Box<Leader>),
}

/// The vote responses that a candidate or pre-candidate has counted: the first from each voter.
type Votes = Vec<(NodeId, VoteVerdict)>;

/// A voter's response to a candidate or pre-candidate, without the reason for a rejection.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Ballot {
    /// The voter granted its vote.
    Granted,
    /// The voter rejected the request.
    #[doc(alias = "Rejected")]
    Refused,
}

impl Node {
    /// Creates a follower from its persistent state, on first start or after a restart. `rng` is the node's only source
    /// of randomness.
    ///
    /// # Errors
    /// Returns an error if the options are inconsistent, `id` is 0, or `state` is invalid.
    pub fn new(
        id: NodeId,
        options: Options,
        state: PersistentState,
        rng: Pcg32,
    ) -> Result<Node, OptionsError> {
        options.validate()?;
        if id == NodeId(0) {
            return Err(OptionsError::NoId);
        }
        let hard_state = state.hard_state;
        let log = Log::new(state).map_err(OptionsError::Stored)?;
        let mut node = Node {
            id,
            rng,
            term: hard_state.term,
            vote: hard_state.vote,
            conf: Arc::default(),
            role: RoleState::Follower,
            leader: None,
            restarted: hard_state.term > Term(0),
            has_unpersisted_conf_commit: false,
            behaviour: Behaviour::of_edition(u64::MAX),
            timers: timer::Timers::default(),
            outbox: Outbox::new(hard_state),
            options,
            log,
        };
        node.conf = node.conf_at(node.log.applied()).into();
        node.reset_election_timer();
        node.outbox.emit(Event::RoleChanged {
            role: Role::Follower,
            term: node.term,
            leader: None,
            reason: RoleReason::Started,
        });
        Ok(node)
    }

    /// Makes the node behave as in an earlier version of the simulator, so that an old recording of a simulation run
    /// replays unchanged.
    ///
    /// `edition` is the number of that version, which the recording stores in `WorldOptions::edition`. [`Behaviour`]
    /// lists the differences between editions. A new node uses the latest edition.
    #[must_use]
    pub fn in_edition(mut self, edition: u64) -> Node {
        self.behaviour = Behaviour::of_edition(edition);
        self
    }

    /// Returns this member's ID, as used in configurations and messages.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// Returns the options that the node was created with.
    pub fn options(&self) -> &Options {
        &self.options
    }

    /// Returns the latest term that this member has seen.
    pub fn term(&self) -> Term {
        self.term
    }

    /// Returns the candidate that this member voted for in the current term, if any.
    pub fn vote(&self) -> Option<NodeId> {
        self.vote
    }

    /// Returns the node's role in the current term (paper §5.1).
    pub fn role(&self) -> Role {
        match self.role {
            RoleState::Follower => Role::Follower,
            RoleState::PreCandidate(_) => Role::PreCandidate,
            RoleState::Candidate(_) => Role::Candidate,
            RoleState::Leader(_) => Role::Leader,
        }
    }

    /// Returns the leader of the current term, if known.
    pub fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// Returns the role and known leader, which are not persisted.
    pub fn soft_state(&self) -> SoftState {
        SoftState {
            role: self.role(),
            leader: self.leader,
        }
    }

    /// Returns the current term, vote and commit index. They may not be persisted yet.
    pub fn hard_state(&self) -> HardState {
        HardState {
            term: self.term,
            vote: self.vote,
            commit: self.log.committed(),
        }
    }

    /// Returns the index of the last entry known to be committed.
    pub fn commit_index(&self) -> Index {
        self.log.committed()
    }

    /// Returns the index of the last entry that the application has applied.
    pub fn applied_index(&self) -> Index {
        self.log.applied()
    }

    /// Returns the index of the last entry that is durable on this member's disk.
    pub fn persisted_index(&self) -> Index {
        self.log.persisted()
    }

    /// Returns the index of the first entry that is not compacted.
    pub fn first_index(&self) -> Index {
        self.log.first_index()
    }

    /// Returns the index of the last log entry, or the snapshot's index if no entry follows it.
    pub fn last_index(&self) -> Index {
        self.log.last_index()
    }

    /// Returns the latest snapshot. Its index is 0 if none was ever taken.
    pub fn snapshot(&self) -> &Arc<Snapshot> {
        self.log.snapshot()
    }

    /// Returns the index of the last entry that the latest snapshot covers.
    pub fn snapshot_index(&self) -> Index {
        self.log.snapshot().index
    }

    /// Returns the entry at `index`, or `None` if it is compacted or beyond the end of the log.
    pub fn entry(&self, index: Index) -> Option<&Entry> {
        self.log.entry(index)
    }

    /// Returns the log entries in `range`, skipping indexes that the log does not contain.
    pub fn entries(&self, range: impl RangeBounds<Index>) -> impl Iterator<Item = &Entry> + Clone {
        self.log.range(range)
    }

    /// Returns the term of the entry at `index`. Returns `None` if `index` is beyond the end of the log or before the
    /// last compacted entry, whose term the log keeps.
    pub fn term_at(&self, index: Index) -> Option<Term> {
        self.log.term_at(index)
    }

    /// Returns the active configuration, as of the last applied membership change.
    pub fn conf(&self) -> &ConfState {
        &self.conf
    }

    /// Returns [`Node::conf`] as a shared pointer. Callers can keep a clone and use [`Arc::ptr_eq`] to check cheaply
    /// that the configuration has not changed.
    pub fn shared_conf(&self) -> &Arc<ConfState> {
        &self.conf
    }

    /// Returns the leader's replication progress for member `id`, which may be the leader itself. Returns `None` if
    /// this node is not the leader or `id` is not a member.
    pub fn progress(&self, id: NodeId) -> Option<&Progress> {
        match &self.role {
            RoleState::Leader(leader) => leader.progress(id),
            _ => None,
        }
    }

    /// Returns the target of the leadership transfer in progress, if any.
    pub fn transfer_target(&self) -> Option<NodeId> {
        match &self.role {
            RoleState::Leader(leader) => leader.transfer_target,
            _ => None,
        }
    }

    /// Returns each voter's response in the current election or pre-vote, with `None` for voters that have not
    /// responded. The list is empty unless this node is a candidate or pre-candidate.
    pub fn ballots(&self) -> Vec<(NodeId, Option<Ballot>)> {
        let (RoleState::PreCandidate(votes) | RoleState::Candidate(votes)) = &self.role else {
            return Vec::new();
        };
        let ballot = |voter| {
            let (_, verdict) = votes.iter().find(|(id, _)| *id == voter)?;
            Some(match verdict {
                VoteVerdict::Granted => Ballot::Granted,
                VoteVerdict::Refused(_) => Ballot::Refused,
            })
        };
        let voters = self.joint_config().voters();
        voters.into_iter().map(|id| (id, ballot(id))).collect()
    }

    fn rules(&self) -> Rules {
        self.options.rules
    }

    fn joint_config(&self) -> JointConfig<'_> {
        self.options.rules.voters_for_quorum(&self.conf)
    }

    /// Returns whether an entry from the current term is committed. Until then, a leader does not know which entries
    /// its predecessors committed.
    fn has_committed_in_term(&self) -> bool {
        self.log.term_at(self.log.committed()) == Some(self.term)
    }

    /// Returns whether the node helps to spread the news that a leader was removed from the cluster (see the module
    /// docs of `conf.rs`). Members that miss the news might never elect a new leader.
    ///
    /// Always `true`, except when replaying an old recording with [`Node::in_edition`].
    fn is_leader_removal_announcement_enabled(&self) -> bool {
        self.behaviour.removed_leader_keeps_leading()
    }

    /// Returns whether the node is still leader although it is no longer a voter. Such a leader drops proposals.
    pub fn is_removed_leader(&self) -> bool {
        matches!(self.role, RoleState::Leader(_)) && !self.conf.is_voter(self.id)
    }

    /// Returns whether the node is eligible to become leader: it is a voter and has no snapshot waiting to be
    /// persisted.
    fn is_promotable(&self) -> bool {
        self.conf.is_voter(self.id) && !self.log.has_pending_snapshot()
    }
}
