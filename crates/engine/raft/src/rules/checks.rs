//! The conditions of the Raft rules, such as whether a voter may grant its vote. The protocol code calls these
//! functions instead of repeating the conditions, so each is decided in one place.

use super::{Rule, Rules};
use crate::options::{Options, ReadMode};
use crate::quorum::{JointConfig, majority};
use crate::types::{ConfState, Index, NodeId, Term};
use rand::RngExt;
use rand_pcg::Pcg32;

/// The term and index of a log's last entry. Ordered by term, then index, so the more up-to-date log compares greater
/// (paper §5.4.1).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct LogPosition {
    /// The term of the last entry.
    pub term: Term,
    /// The index of the last entry.
    pub index: Index,
}

// Quorums.

impl Rules {
    /// Returns the voters of `conf`, for counting quorums. During joint consensus, a quorum needs a majority of the new
    /// voters and a majority of the old voters. Learners do not count.
    pub fn voters_for_quorum(self, conf: &ConfState) -> JointConfig<'_> {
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
        quorum_base::insertion_sort(&mut members);
        JointConfig::new(members, outgoing, quorum_size)
    }
}

// Elections.

impl Rules {
    /// Returns whether a voter may vote for `candidate`. It may if it has already voted for that candidate in this
    /// term, or if it has not voted and knows no leader. `vote` and `leader` are the voter's current state.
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

    /// Returns whether the candidate's log is at least as up to date as the voter's (the election restriction). The
    /// higher last term wins, then the longer log. For example, with entries shown as their terms:
    ///
    /// ```text
    /// index         1 2 3 4
    /// voter         1 1 2
    /// candidate A   1 1 2 2    yes: the same last term, and longer
    /// candidate B   1 3        yes: shorter, but its last term is later
    /// candidate C   1 1 1 1    no: longer, but its last term is earlier
    /// ```
    pub fn is_up_to_date(self, candidate: LogPosition, voter: LogPosition) -> bool {
        candidate >= voter || !self.is_on(Rule::UpToDateLog)
    }

    /// Returns whether a candidate may count a vote, which must be from the term of its current election.
    pub fn may_count_vote(self, vote_term: Term, campaign_term: Term) -> bool {
        vote_term == campaign_term || !self.is_on(Rule::VotesOfOwnTerm)
    }

    /// Returns whether a voter must ignore candidates because it heard from `leader` less than an election timeout ago
    /// (leader stickiness). `elapsed` is the time since then, in ticks.
    ///
    /// Always `false` if [`Options::check_quorum`] is off, or if the election is part of a leadership `transfer`.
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

    /// Returns whether a restarted voter must not vote yet. `clock` is the time since it started, in ticks.
    ///
    /// With lease-based reads, the voter may have acknowledged a heartbeat just before the restart, which gave the
    /// leader a lease. It therefore waits one election timeout for that lease to expire.
    pub fn must_wait_after_restart(self, options: &Options, restarted: bool, clock: u64) -> bool {
        options.read_mode == ReadMode::LeaseBased
            && self.is_on(Rule::RestartedVoterWaits)
            && restarted
            && clock < options.election_timeout
    }

    /// Returns a new randomized election timeout, in ticks.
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
    /// Returns whether a leader may commit an entry because a quorum has it. That is allowed only if the entry's term
    /// (`entry`) is the leader's `current` term. An older entry is committed only along with a later entry from the
    /// current term (paper §5.4.2).
    pub fn may_commit_by_counting(self, entry: Option<Term>, current: Term) -> bool {
        entry == Some(current) || !self.is_on(Rule::CommitOwnTerm)
    }

    /// Returns whether an AppendEntries request passes the consistency check: the follower must have the entry before
    /// the new ones, with the same term. `local_term` is the follower's term at that index.
    ///
    /// The check ensures that two logs that match at an index also match before it. For example, with entries shown as
    /// their terms:
    ///
    /// ```text
    /// index        1 2 3
    /// request          3    follows entry 2 of term 1
    /// follower A   1 1      accepts
    /// follower B   1        rejects: entry 2 is missing
    /// follower C   1 2      rejects: entry 2 has another term
    /// ```
    pub fn passes_consistency_check(self, local_term: Option<Term>, prev_term: Term) -> bool {
        local_term == Some(prev_term)
            || (local_term.is_some() && !self.is_on(Rule::ConsistencyCheck))
    }

    /// Returns whether a follower may leave its log unchanged because it already has all entries of an AppendEntries
    /// request. This keeps a delayed request from truncating later entries.
    ///
    /// `sent` is the number of entries in the request, and `matching` is the number of those that are already in the
    /// log.
    pub fn may_skip_duplicate_append(self, matching: usize, sent: usize) -> bool {
        matching == sent && self.is_on(Rule::TruncateOnConflict)
    }

    /// Returns a follower's new commit index: the leader's, capped at `matched`, the last index at which the logs are
    /// known to match. With [`Rule::CommitWithinMatch`] disabled, the cap is `last`, the end of the follower's log.
    ///
    /// For example, with entries shown as their terms:
    ///
    /// ```text
    /// index      1 2 3 4
    /// leader     1 1 3 3    has committed 4, and sends an empty request after entry 2
    /// follower   1 1 2 2    knows only that 1 and 2 match, so it commits 2
    /// ```
    pub fn commit_of_follower(self, leader_commit: Index, matched: Index, last: Index) -> Index {
        if self.is_on(Rule::CommitWithinMatch) {
            leader_commit.min(matched)
        } else {
            leader_commit.min(last)
        }
    }

    /// Returns the commit index to send in a heartbeat, capped at the follower's match index (`matched`). Heartbeats
    /// have no consistency check, so a higher index could make the follower commit entries that differ from the
    /// leader's.
    pub fn commit_in_heartbeat(self, commit: Index, matched: Index) -> Index {
        if self.is_on(Rule::SafeHeartbeatCommit) {
            commit.min(matched)
        } else {
            commit
        }
    }

    /// Returns whether the commit index may move from `from` to `to`. It may only increase.
    pub fn may_move_commit(self, from: Index, to: Index) -> bool {
        to > from || (to < from && !self.is_on(Rule::MonotonicCommit))
    }

    /// Returns the last index that may be applied: entries must be both committed and persisted locally.
    pub fn may_apply_up_to(self, commit: Index, persisted: Index) -> Index {
        if self.is_on(Rule::ApplyDurable) {
            commit.min(persisted)
        } else {
            commit
        }
    }

    /// Returns whether a follower may install a snapshot, which must be ahead of its commit index.
    pub fn may_restore(self, snapshot: Index, commit: Index) -> bool {
        snapshot > commit || !self.is_on(Rule::SnapshotOnlyNewer)
    }
}

// Membership.

impl Rules {
    /// Returns whether the leader may propose another membership change, which requires it to have applied the previous
    /// one. `pending` is the index of that previous change. For a new leader it is the last log index, since any entry
    /// might be a change.
    pub fn may_change_conf_again(self, pending: Index, applied: Index) -> bool {
        pending <= applied || !self.is_on(Rule::OneChangeAtATime)
    }

    /// Returns whether a leader may propose a membership change, which requires a committed entry from its own term.
    pub fn may_change_conf_in_term(self, own_term_committed: bool) -> bool {
        own_term_committed || !self.is_on(Rule::ChangeAfterOwnCommit)
    }

    /// Returns whether a member may start an election. It may not while a membership change in its log is committed but
    /// not yet applied (`unapplied_change`).
    pub fn may_campaign(self, unapplied_change: bool) -> bool {
        !unapplied_change || !self.is_on(Rule::CampaignAfterConf)
    }
}

// Reads.

impl Rules {
    /// Returns whether a leader may serve reads, which requires a committed entry from its own term. Until then, its
    /// commit index may be out of date.
    pub fn may_read(self, own_term_committed: bool) -> bool {
        own_term_committed || !self.is_on(Rule::ReadAfterOwnCommit)
    }

    /// Returns whether the leader's lease for serving reads is still valid at `now`. Times are in ticks.
    ///
    /// The lease starts at `confirmed_at`, the send time of the latest heartbeat that a quorum acknowledged. It lasts
    /// one election timeout, minus the allowed clock drift. A leader that has told another member to take over
    /// (`transferred`) has no lease for the rest of its term.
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
