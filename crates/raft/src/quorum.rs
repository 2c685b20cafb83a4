//! Quorum arithmetic: majorities, joint majorities, and the highest value that a quorum has
//! reached.
//!
//! Nothing here knows messages, logs or terms. An [`JointConfig`] only counts. What it counts
//! (votes, match indexes, the times of confirmed heartbeats) is passed in as a function from the
//! voter to its value.

use super::types::NodeId;
use smallvec::SmallVec;
use std::borrow::Cow;

/// The smallest number of voters such that any two groups of that size share a member
/// (paper §5.1).
pub fn majority(voters: usize) -> usize {
    voters / 2 + 1
}

/// The outcome of an election, given the answers so far.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum VoteResult {
    /// Missing answers can still decide it either way.
    Pending,
    /// A quorum has granted its votes.
    Won,
    /// Too many voters refused: no quorum can grant any more.
    Lost,
}

/// The voters whose agreement decides: those of the configuration and, while it is joint, also
/// those of the old one, counted separately (paper §6).
#[derive(Clone, Debug)]
pub struct JointConfig<'a> {
    incoming: Cow<'a, [NodeId]>,
    outgoing: &'a [NodeId],
    quorum_size: fn(usize) -> usize,
}

impl<'a> JointConfig<'a> {
    /// `incoming` are the voters of the (new) configuration. `outgoing` are those of the old one
    /// while the configuration is joint, and empty otherwise. `needed` turns a number of voters
    /// into the size of a quorum: [`majority`], unless an experiment switches that rule off.
    pub fn new(
        incoming: impl Into<Cow<'a, [NodeId]>>,
        outgoing: &'a [NodeId],
        quorum_size: fn(usize) -> usize,
    ) -> JointConfig<'a> {
        JointConfig {
            incoming: incoming.into(),
            outgoing,
            quorum_size,
        }
    }

    /// Returns the outcome of an election. `answer` tells what each voter said: granted, refused,
    /// or nothing yet. An election without voters is lost.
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

    /// Returns the largest value that a quorum has reached: the k-th largest of the voters' values,
    /// where k voters are a quorum. While the configuration is joint, this is the smaller value of
    /// both halves. `None` if there are no voters.
    ///
    /// Over match indexes this is the last index that is stored on a quorum (paper §5.3):
    ///
    /// ```text
    /// voter         1 2 3 4 5
    /// match index   7 4 7 2 5    the third largest is 5: voters 1, 3 and 5 have entry 5
    /// ```
    ///
    /// Over the times of confirmed heartbeats it is the time at which a quorum was last known to follow.
    pub fn quorum_value<T: Ord + Copy>(&self, value: impl Fn(NodeId) -> T) -> Option<T> {
        let new = self.majority_value(&self.incoming, &value);
        let old = self.majority_value(self.outgoing, &value);
        match (new, old) {
            (Some(new), Some(old)) => Some(new.min(old)),
            (new, None) => new,
            (None, Some(_)) => None,
        }
    }

    /// Returns whether the node is a voter in either half.
    pub fn contains(&self, id: NodeId) -> bool {
        self.incoming.contains(&id) || self.outgoing.contains(&id)
    }

    /// The voters of both halves, sorted and without duplicates.
    pub fn voters(&self) -> Vec<NodeId> {
        let mut all: Vec<NodeId> = self.incoming.iter().chain(self.outgoing).copied().collect();
        all.sort();
        all.dedup();
        all
    }

    /// Returns whether this node is the only voter, so that it can decide without asking others.
    pub fn is_sole_voter(&self, id: NodeId) -> bool {
        !self.incoming.is_empty()
            && self.incoming.iter().all(|voter| *voter == id)
            && self.outgoing.iter().all(|voter| *voter == id)
    }

    /// The outcome in one half of a joint configuration. A half without voters agrees to
    /// everything.
    fn majority_vote_result(
        &self,
        voters: &[NodeId],
        vote: impl Fn(NodeId) -> Option<bool>,
    ) -> VoteResult {
        let needed = (self.quorum_size)(voters.len()).min(voters.len());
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

    /// The k-th largest value in one half, where k voters are a quorum.
    fn majority_value<T: Ord + Copy>(
        &self,
        voters: &[NodeId],
        value: impl Fn(NodeId) -> T,
    ) -> Option<T> {
        let needed = (self.quorum_size)(voters.len()).min(voters.len());
        // Leaders call this for every answer, so a handful of voters is sorted without allocating.
        let mut values: SmallVec<[T; 9]> = voters.iter().map(|id| value(*id)).collect();
        values.sort_unstable();
        let position = voters.len().checked_sub(needed.max(1))?;
        Some(values[position])
    }
}

quorum_base::renamed! {
    "JointConfig" => pub type Electorate<'a> = JointConfig<'a>;
}
