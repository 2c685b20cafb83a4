//! One member of a cluster: the state machine that is Raft.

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

/// A member of a cluster.
///
/// Time, messages and requests go in; what the driver has to do comes out as a
/// [`Ready`](super::ready::Ready), which lists the driver's duties. A node does nothing by itself.
/// Clones share the log, so that a checkpoint costs little.
#[derive(Clone, Debug)]
pub struct Node {
    id: NodeId,
    options: Options,
    rng: Pcg32,
    term: Term,
    vote: Option<NodeId>,
    log: Log,
    /// The configuration in force: that of the last applied change.
    conf: Arc<ConfState>,
    role: RoleState,
    /// The leader of the current term, if known.
    leader: Option<NodeId>,
    /// The node has run before: its disk knows a term.
    restarted: bool,
    /// A membership change was applied, and the disk does not know yet that it is committed.
    has_unpersisted_conf_change: bool,
    behaviour: Behaviour,
    timers: timer::Timers,
    outbox: Outbox,
}

/// The role, with the state that only this role has.
#[derive(Clone, Debug)]
enum RoleState {
    Follower,
    PreCandidate(Votes),
    Candidate(Votes),
    Leader(Box<Leader>),
}

/// The answers that a (pre-)candidate has counted: the first one of each voter.
type Votes = Vec<(NodeId, VoteVerdict)>;

/// A voter's answer to a (pre-)candidate, without the reason.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Ballot {
    /// The voter granted its vote.
    Granted,
    /// The voter refused.
    Refused,
}

impl Node {
    /// Starts a member as a follower, for the first time or after a restart, from what its disk
    /// holds. All its random choices come from `rng`.
    ///
    /// # Errors
    /// The options contradict each other, or the disk holds no valid state.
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
            has_unpersisted_conf_change: false,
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

    /// Makes the node behave as it did when an older run was recorded; the number is that of
    /// `WorldOptions::edition`. [`Behaviour`] says what changed when.
    #[must_use]
    pub fn in_edition(mut self, edition: u64) -> Node {
        self.behaviour = Behaviour::of_edition(edition);
        self
    }

    /// The id of this member, by which configurations and messages name it.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// The options that the node was started with.
    pub fn options(&self) -> &Options {
        &self.options
    }

    /// The latest term that this member has seen.
    pub fn term(&self) -> Term {
        self.term
    }

    /// The candidate that got this member's vote in the current term, if any.
    pub fn vote(&self) -> Option<NodeId> {
        self.vote
    }

    /// The role in the current term (paper §5.1).
    pub fn role(&self) -> Role {
        match self.role {
            RoleState::Follower => Role::Follower,
            RoleState::PreCandidate(_) => Role::PreCandidate,
            RoleState::Candidate(_) => Role::Candidate,
            RoleState::Leader(_) => Role::Leader,
        }
    }

    /// The leader of the current term, if known.
    pub fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// Role and leader, which are not kept on the disk.
    pub fn soft_state(&self) -> SoftState {
        SoftState {
            role: self.role(),
            leader: self.leader,
        }
    }

    /// Term, vote and commit index as they are now. They may not be on the disk yet.
    pub fn hard_state(&self) -> HardState {
        HardState {
            term: self.term,
            vote: self.vote,
            commit: self.log.committed(),
        }
    }

    /// The index of the last entry known to be committed.
    pub fn commit_index(&self) -> Index {
        self.log.committed()
    }

    /// The index of the last entry that the application has applied.
    pub fn applied_index(&self) -> Index {
        self.log.applied()
    }

    /// The index of the last entry that is durable on this member's disk.
    pub fn persisted_index(&self) -> Index {
        self.log.persisted()
    }

    /// The index of the first entry that is not compacted.
    pub fn first_index(&self) -> Index {
        self.log.first_index()
    }

    /// The index of the last entry in the log, or that of the snapshot if no entry follows it.
    pub fn last_index(&self) -> Index {
        self.log.last_index()
    }

    /// The latest snapshot; at index 0 if there was none.
    pub fn snapshot(&self) -> &Arc<Snapshot> {
        self.log.snapshot()
    }

    /// The index of the last entry that the latest snapshot covers.
    pub fn snapshot_index(&self) -> Index {
        self.log.snapshot().index
    }

    /// The entry at the index; `None` if it is compacted or not there yet.
    pub fn entry(&self, index: Index) -> Option<&Entry> {
        self.log.entry(index)
    }

    /// The entries in the range, as far as the log has them.
    pub fn entries(&self, range: impl RangeBounds<Index>) -> impl Iterator<Item = &Entry> + Clone {
        self.log.range(range)
    }

    /// The term of the entry at the index. It is also known for the entry before the first one.
    pub fn term_at(&self, index: Index) -> Option<Term> {
        self.log.term_at(index)
    }

    /// The configuration in force: that of the last applied change.
    pub fn conf(&self) -> &ConfState {
        &self.conf
    }

    /// The same as [`Node::conf`], to keep and compare: while the pointer is the same, nothing has
    /// changed.
    pub fn shared_conf(&self) -> &Arc<ConfState> {
        &self.conf
    }

    /// What this leader knows about a member's log, its own included. `None` if this node does not
    /// lead.
    pub fn progress(&self, id: NodeId) -> Option<&Progress> {
        match &self.role {
            RoleState::Leader(leader) => leader.progress(id),
            _ => None,
        }
    }

    /// The member that is to take over from this leader; `None` if no transfer is under way.
    pub fn transfer_target(&self) -> Option<NodeId> {
        match &self.role {
            RoleState::Leader(leader) => leader.transfer_target,
            _ => None,
        }
    }

    /// The answer of each voter to this (pre-)candidate, `None` where it is missing. Empty in other
    /// roles.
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
        self.options.rules.joint_config(&self.conf)
    }

    /// Returns whether an entry of the current term is committed. Before that, a leader does not
    /// know what its predecessors committed.
    fn has_committed_in_term(&self) -> bool {
        self.log.term_at(self.log.committed()) == Some(self.term)
    }

    /// Returns whether the others are told that the leader has removed itself: see `conf.rs`. Runs
    /// of older editions do without.
    fn announces_leader_removal(&self) -> bool {
        self.behaviour.removed_leader_keeps_leading()
    }

    /// Returns whether the node leads although it is no longer a voter. Such a leader takes no
    /// proposals.
    pub fn is_removed_leader(&self) -> bool {
        matches!(self.role, RoleState::Leader(_)) && !self.conf.is_voter(self.id)
    }

    /// Returns whether the node may campaign: it is a voter, and its state is complete.
    fn is_promotable(&self) -> bool {
        self.conf.is_voter(self.id) && !self.log.has_pending_snapshot()
    }
}
