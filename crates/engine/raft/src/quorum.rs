//! Quorum arithmetic: majorities, joint majorities, and the highest value that a quorum has
//! reached.
//!
//! A [`JointConfig`] knows nothing of messages, logs or terms. The values that it counts (votes, match indexes, send
//! times of acknowledged heartbeats) are passed in as a function from voter to value.

use super::types::NodeId;
use smallvec::SmallVec;
use std::borrow::Cow;

/// Returns the size of a majority for the given number of voters. For example, a majority of 4 voters is 3. Any two
/// majorities have a voter in common (paper §5.1).
pub fn majority(voters: usize) -> usize {
    voters / 2 + 1
}

/// The outcome of an election, given the responses so far.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum VoteResult {
    /// The outcome depends on voters that have not responded yet.
    Pending,
    /// A quorum has granted its votes.
    Won,
    /// Too many voters rejected the candidate for it to reach a quorum.
    Lost,
}

/// The voters that form quorums. During joint consensus it has two halves, the new and the old voters, and a decision
/// needs a majority of each (paper §6).
#[derive(Clone, Debug)]
pub struct JointConfig<'a> {
    incoming: Cow<'a, [NodeId]>,
    outgoing: &'a [NodeId],
    quorum_size_fn: fn(usize) -> usize,
}

impl<'a> JointConfig<'a> {
    /// Creates a voter configuration.
    ///
    /// `incoming` holds the current (or new) voters. `outgoing` holds the old voters during joint consensus, and is
    /// otherwise empty. `quorum_size` maps a number of voters to the size of a quorum: it is [`majority`], unless
    /// [`Rule::MajorityQuorum`](crate::rules::Rule::MajorityQuorum) is disabled.
    pub fn new(
        incoming: impl Into<Cow<'a, [NodeId]>>,
        outgoing: &'a [NodeId],
        quorum_size: fn(usize) -> usize,
    ) -> JointConfig<'a> {
        JointConfig {
            incoming: incoming.into(),
            outgoing,
            quorum_size_fn: quorum_size,
        }
    }

    /// Returns the outcome of an election. `vote` gives each voter's response: `Some(true)` if granted, `Some(false)`
    /// if rejected, `None` if still missing. An election without voters is lost.
    pub fn vote_result(&self, vote: impl Fn(NodeId) -> Option<bool>) -> VoteResult {
        if self.incoming.is_empty() {
            return VoteResult::Lost;
        }
        let new = self.majority_vote_result(&self.incoming, &vote);
        let old = self.majority_vote_result(self.outgoing, &vote);
        match (new, old) {
            (VoteResult::Won, VoteResult::Won) => VoteResult::Won,
            (VoteResult::Lost, _) | (_, VoteResult::Lost) => VoteResult::Lost,
            _ => VoteResult::Pending,
        }
    }

    /// Returns the largest value that a quorum has reached: the k-th largest of the voters' values, where k is the
    /// quorum size. During joint consensus, it returns the smaller of the results for the old and new voters. Returns
    /// `None` if there are no voters.
    ///
    /// For match indexes, the result is the last index that a quorum has persisted (paper §5.3):
    ///
    /// ```text
    /// voter         1 2 3 4 5
    /// match index   7 4 7 2 5    the third largest is 5: voters 1, 3 and 5 have entry 5
    /// ```
    ///
    /// For the send times of acknowledged heartbeats, it is the last time that a quorum was known to follow the leader.
    pub fn quorum_value<T: Ord + Copy>(&self, value: impl Fn(NodeId) -> T) -> Option<T> {
        let new = self.majority_value(&self.incoming, &value);
        let old = self.majority_value(self.outgoing, &value);
        match (new, old) {
            (Some(new), Some(old)) => Some(new.min(old)),
            (new, None) => new,
            (None, Some(_)) => None,
        }
    }

    /// Returns whether the node is among the new or the old voters.
    pub fn contains(&self, id: NodeId) -> bool {
        self.incoming.contains(&id) || self.outgoing.contains(&id)
    }

    /// Returns the new and old voters, sorted and without duplicates.
    pub fn voters(&self) -> Vec<NodeId> {
        let mut all: Vec<NodeId> = self.incoming.iter().chain(self.outgoing).copied().collect();
        quorum_base::insertion_sort(&mut all);
        all.dedup();
        all
    }

    /// Returns whether `id` is the only voter, and so forms a quorum by itself.
    pub fn is_sole_voter(&self, id: NodeId) -> bool {
        !self.incoming.is_empty()
            && self.incoming.iter().all(|voter| *voter == id)
            && self.outgoing.iter().all(|voter| *voter == id)
    }

    /// Returns the election outcome among `voters`, which are either the new or the old voters.
    ///
    /// An empty list counts as won. Outside joint consensus there are no old voters, so the new voters decide alone.
    fn majority_vote_result(
        &self,
        voters: &[NodeId],
        vote: impl Fn(NodeId) -> Option<bool>,
    ) -> VoteResult {
        let needed = (self.quorum_size_fn)(voters.len()).min(voters.len());
        let granted = voters.iter().filter(|id| vote(**id) == Some(true));
        let rejected = voters.iter().filter(|id| vote(**id) == Some(false));
        if granted.count() >= needed {
            VoteResult::Won
        } else if voters.len() - rejected.count() < needed {
            VoteResult::Lost
        } else {
            VoteResult::Pending
        }
    }

    /// Returns the k-th largest value among `voters`, where k is the quorum size, or `None` if there are no voters.
    fn majority_value<T: Ord + Copy>(
        &self,
        voters: &[NodeId],
        value: impl Fn(NodeId) -> T,
    ) -> Option<T> {
        let needed = (self.quorum_size_fn)(voters.len()).min(voters.len());
        // Leaders call this for every response, so typical cluster sizes are sorted without allocating.
        let mut values: SmallVec<T, 9> = voters.iter().map(|id| value(*id)).collect();
        quorum_base::insertion_sort(&mut values);
        let position = voters.len().checked_sub(needed.max(1))?;
        Some(values[position])
    }
}
