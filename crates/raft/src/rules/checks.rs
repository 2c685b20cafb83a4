//! The rules as functions. Each says in its first line what must hold, and each is the only
//! place that decides it.

use super::{Rule, Rules};
use crate::options::{Options, ReadMode};
use crate::quorum::{JointConfig, majority};
use crate::types::{ConfState, Index, NodeId, Term};
use rand::RngExt;
use rand_pcg::Pcg32;

/// Where a log ends: the term decides, then the length (paper §5.4.1).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct LogPosition {
    /// The term of the last entry.
    pub term: Term,
    /// The index of the last entry.
    pub index: Index,
}

// Quorums.

impl Rules {
    /// The voters whose majority decides in this configuration. While it is joint, a majority of
    /// the old voters must agree, too. Learners never count.
    pub fn joint_config(self, conf: &ConfState) -> JointConfig<'_> {
        let outgoing: &[NodeId] = if self.is_on(Rule::JointMajorities) {
            &conf.voters_outgoing
        } else {
            &[]
        };
        let quorum_size = if self.is_on(Rule::MajorityQuorum) {
            majority
        } else {
            |voters: usize| (voters / 2).max(1)
        };
        if self.is_on(Rule::LearnersDoNotCount) {
            return JointConfig::new(&conf.voters[..], outgoing, quorum_size);
        }
        let mut members = [&conf.voters[..], &conf.learners].concat();
        members.sort();
        JointConfig::new(members, outgoing, quorum_size)
    }
}

// Elections.

impl Rules {
    /// A voter may vote for a candidate if it has voted for it before, or for nobody in this
    /// term and knows no leader of it.
    pub fn may_vote_for(
        self,
        candidate: NodeId,
        vote: Option<NodeId>,
        leader: Option<NodeId>,
    ) -> bool {
        vote == Some(candidate)
            || (vote.is_none() && leader.is_none())
            || !self.is_on(Rule::OneVotePerTerm)
    }

    /// A voter votes only for a candidate whose log is at least as up to date as its own: the
    /// later last term wins, then the longer log. By terms:
    ///
    /// ```text
    /// index    1 2 3 4
    /// voter    1 1 2
    /// yes      1 1 2 2    the same last term, and longer
    /// yes      1 3        shorter, but its last term is later
    /// no       1 1 1 1    longer, but its last term is earlier
    /// ```
    pub fn is_up_to_date(self, candidate: LogPosition, voter: LogPosition) -> bool {
        candidate >= voter || !self.is_on(Rule::UpToDateLog)
    }

    /// A candidate counts only answers that were given in the term of its campaign.
    pub fn may_count_vote(self, vote_term: Term, campaign_term: Term) -> bool {
        vote_term == campaign_term || !self.is_on(Rule::VotesOfOwnTerm)
    }

    /// A voter ignores candidates while it heard from its leader less than an election timeout
    /// ago, unless that leader itself ordered the campaign.
    pub fn is_in_leader_lease(
        self,
        options: &Options,
        leader: Option<NodeId>,
        elapsed: u64,
        transfer: bool,
    ) -> bool {
        options.check_quorum
            && self.is_on(Rule::LeaderStickiness)
            && leader.is_some()
            && elapsed < options.election_timeout
            && !transfer
    }

    /// After a restart, a voter no longer knows which leader it promised to elect nobody else.
    /// Where leases rest on that promise, it votes for nobody until the promise has run out.
    pub fn must_wait_after_restart(self, options: &Options, restarted: bool, clock: u64) -> bool {
        options.read_mode == ReadMode::LeaseBased
            && self.is_on(Rule::RestartedVoterWaits)
            && restarted
            && clock < options.election_timeout
    }

    /// The time to wait for a leader before campaigning, in ticks: drawn at random each time.
    pub fn election_timeout(self, options: &Options, rng: &mut Pcg32) -> u64 {
        if self.is_on(Rule::RandomTimeouts) {
            rng.random_range(options.election_timeout..options.election_timeout_max)
        } else {
            options.election_timeout
        }
    }
}

// Replication.

impl Rules {
    /// Counting copies commits only entries of the leader's own term; older ones are committed
    /// with them, indirectly.
    pub fn may_commit_by_counting(self, entry: Option<Term>, current: Term) -> bool {
        entry == Some(current) || !self.is_on(Rule::CommitOwnTerm)
    }

    /// A follower takes entries only if it has the entry before them, with the same term. So if two
    /// logs agree at an index, they agree on everything before it. By terms:
    ///
    /// ```text
    /// index      1 2 3
    /// arrives        3    after entry 2 of term 1
    /// takes it   1 1
    /// refuses    1        entry 2 would be missing
    /// refuses    1 2      another entry 2
    /// ```
    pub fn passes_consistency_check(self, local_term: Option<Term>, prev_term: Term) -> bool {
        local_term == Some(prev_term)
            || (local_term.is_some() && !self.is_on(Rule::ConsistencyCheck))
    }

    /// A follower truncates its log only from the first entry on that conflicts with what it is
    /// sent. `agree` of `sent` entries agree.
    pub fn may_skip_append(self, matching: usize, sent: usize) -> bool {
        matching == sent && self.is_on(Rule::TruncateOnConflict)
    }

    /// A follower commits what the leader has committed, and never beyond `matched`, the last
    /// entry that it knows to be the same as the leader's. By terms:
    ///
    /// ```text
    /// index      1 2 3 4
    /// leader     1 1 3 3    has committed 4, and sends nothing but "after entry 2"
    /// follower   1 1 2 2    knows that 1 and 2 are the same, and commits only these
    /// ```
    pub fn commit_of_follower(self, leader_commit: Index, matched: Index, last: Index) -> Index {
        if self.is_on(Rule::CommitWithinMatch) {
            leader_commit.min(matched)
        } else {
            leader_commit.min(last)
        }
    }

    /// A heartbeat carries the commit index only as far as the follower is known to have the
    /// entries, since it does not check where the logs agree.
    pub fn commit_in_heartbeat(self, commit: Index, matched: Index) -> Index {
        if self.is_on(Rule::SafeHeartbeatCommit) {
            commit.min(matched)
        } else {
            commit
        }
    }

    /// A commit index moves forwards only.
    pub fn may_move_commit(self, from: Index, to: Index) -> bool {
        to > from || (to < from && !self.is_on(Rule::MonotonicCommit))
    }

    /// Entries are handed to the state machine when they are committed and durable here.
    pub fn may_apply_up_to(self, commit: Index, persisted: Index) -> Index {
        if self.is_on(Rule::ApplyDurable) {
            commit.min(persisted)
        } else {
            commit
        }
    }

    /// A snapshot is restored only if it is ahead of the commit index.
    pub fn may_restore(self, snapshot: Index, commit: Index) -> bool {
        snapshot > commit || !self.is_on(Rule::SnapshotOnlyNewer)
    }
}

// Membership.

impl Rules {
    /// The configuration may change again once the last change is applied here. (`pending` is the
    /// last index that may hold a change. For a new leader that is the end of its log.)
    pub fn may_change_conf_again(self, pending: Index, applied: Index) -> bool {
        pending <= applied || !self.is_on(Rule::OneChangeAtATime)
    }

    /// The configuration may change once an entry of the leader's term is committed.
    pub fn may_change_conf_in_term(self, own_term_committed: bool) -> bool {
        own_term_committed || !self.is_on(Rule::ChangeAfterOwnCommit)
    }

    /// A member may campaign if it has applied every configuration change that it knows to be
    /// committed.
    pub fn may_campaign(self, unapplied_change: bool) -> bool {
        !unapplied_change || !self.is_on(Rule::CampaignAfterConf)
    }
}

// Reads.

impl Rules {
    /// A leader answers reads once an entry of its own term is committed: only then does it know
    /// what else is.
    pub fn may_read(self, own_term_committed: bool) -> bool {
        own_term_committed || !self.is_on(Rule::ReadAfterOwnCommit)
    }

    /// A lease runs for an election timeout, less the drift of the clocks, from the moment at which
    /// a heartbeat was sent that a quorum has answered. Once the leader has told another member to
    /// take over, it has no lease for the rest of its term.
    pub fn lease_holds(
        self,
        options: &Options,
        confirmed_at: Option<u64>,
        now: u64,
        transferred: bool,
    ) -> bool {
        if transferred && self.is_on(Rule::LeaseEndsOnTransfer) {
            return false;
        }
        if !self.is_on(Rule::BoundedLease) {
            return true;
        }
        confirmed_at.is_some_and(|at| now < at.saturating_add(options.lease_ticks()))
    }
}
