//! Computes the configuration that results from a membership change (dissertation chapter 4).
//!
//! Adding or removing a single voter is safe, because every old majority overlaps every new one. Larger changes go
//! through a *joint* configuration, in which decisions need a majority of both the old and the new voters (paper §6).
//! Learners do not count towards a quorum, so they never affect safety.
//!
//! Two details of joint configurations:
//!
//! - A voter that is to become a learner still counts among the old voters while the configuration
//!   is joint. It waits in `learners_next`, so that no node is a voter and a learner at once, and
//!   becomes a learner when the joint configuration is left.
//! - A member that is only in the old configuration keeps receiving the log until the joint configuration is left.

use super::types::{ConfChange, ConfChangeStep, ConfState, NodeId, Transition};
use quorum_base::{Localize, Phrase, impl_localized_display, phrase};
use serde::Serialize;
use thiserror::Error;

/// The reason why a membership change cannot be applied to a configuration.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error, Serialize)]
pub enum ConfError {
    /// The configuration is joint, so the only valid change is to leave joint consensus.
    StillJoint,
    /// The change leaves joint consensus, but the configuration is not joint.
    NotJoint,
    /// The resulting configuration would have no voters, or would be a joint configuration with no old voters.
    NoVoters,
    /// The change names `NodeId(0)`, which is reserved to mean "no node".
    NoId,
}

impl Localize for ConfError {
    fn phrase(&self) -> Phrase {
        match self {
            ConfError::StillJoint => phrase!(
                "error.conf-joint",
                "the cluster must leave its joint configuration before the next change"
            ),
            ConfError::NotJoint => phrase!(
                "error.conf-not-joint",
                "there is no joint configuration to leave"
            ),
            ConfError::NoVoters => {
                phrase!(
                    "error.conf-no-voters",
                    "the change would leave no voting members"
                )
            }
            ConfError::NoId => phrase!("error.conf-no-id", "a member ID must not be 0"),
        }
    }
}

impl_localized_display!(ConfError);

impl ConfChange {
    /// Creates a change to one member, which needs no joint consensus.
    pub fn single(step: ConfChangeStep) -> ConfChange {
        ConfChange {
            changes: vec![step],
            ..ConfChange::default()
        }
    }

    /// Creates the empty change that leaves joint consensus.
    pub fn leave() -> ConfChange {
        ConfChange::default()
    }

    /// Returns whether this is the change that leaves joint consensus, which is marked by an empty `changes` list.
    pub fn is_leave(&self) -> bool {
        self.changes.is_empty()
    }

    /// Returns whether the change goes through joint consensus. It does if its `transition` asks for that, or if it has
    /// more than one [`ConfChangeStep`].
    fn enters_joint(&self) -> bool {
        self.transition != Transition::Auto || self.changes.len() > 1
    }
}

impl ConfState {
    /// Returns whether this is a joint configuration, in which decisions need a majority of the old voters and a
    /// majority of the new voters (paper §6).
    pub fn is_joint(&self) -> bool {
        !self.voters_outgoing.is_empty()
    }

    /// Returns whether the node is a voter in the new or the old configuration.
    pub fn is_voter(&self, id: NodeId) -> bool {
        // Fast path: IDs usually count from 1, and this is called at every step.
        let position = id.0.wrapping_sub(1) as usize;
        self.voters.get(position) == Some(&id)
            || self.voters.contains(&id)
            || self.voters_outgoing.contains(&id)
    }

    /// Returns whether the node is a voter or a learner.
    pub fn is_member(&self, id: NodeId) -> bool {
        self.is_voter(id) || self.learners.contains(&id)
    }

    /// Returns all voters and learners, sorted and without duplicates.
    pub fn members(&self) -> Vec<NodeId> {
        let lists = [&self.voters[..], &self.voters_outgoing, &self.learners];
        let mut all = lists.concat();
        quorum_base::insertion_sort(&mut all);
        all.dedup();
        all
    }

    /// Returns the configuration that results from applying `change`.
    ///
    /// # Errors
    /// Returns a [`ConfError`] if the change is invalid in this configuration.
    pub fn with_change(&self, change: &ConfChange) -> Result<ConfState, ConfError> {
        if change.is_leave() {
            return self.leave_joint();
        }
        if self.is_joint() {
            return Err(ConfError::StillJoint);
        }
        let mut next = self.clone();
        if change.enters_joint() {
            if self.voters.is_empty() {
                return Err(ConfError::NoVoters);
            }
            next.voters_outgoing = self.voters.clone();
            next.auto_leave = change.transition != Transition::JointExplicit;
        }
        for step in &change.changes {
            next.apply_step(*step)?;
        }
        if next.voters.is_empty() {
            return Err(ConfError::NoVoters);
        }
        Ok(next)
    }

    /// Returns the configuration that results from leaving joint consensus.
    fn leave_joint(&self) -> Result<ConfState, ConfError> {
        if !self.is_joint() {
            return Err(ConfError::NotJoint);
        }
        let mut next = self.clone();
        for id in std::mem::take(&mut next.learners_next) {
            insert_sorted(&mut next.learners, id);
        }
        next.voters_outgoing.clear();
        next.auto_leave = false;
        Ok(next)
    }

    fn apply_step(&mut self, step: ConfChangeStep) -> Result<(), ConfError> {
        let (ConfChangeStep::AddVoter(id)
        | ConfChangeStep::AddLearner(id)
        | ConfChangeStep::Remove(id)) = step;
        if id == NodeId(0) {
            return Err(ConfError::NoId);
        }
        remove_id(&mut self.voters, id);
        remove_id(&mut self.learners, id);
        remove_id(&mut self.learners_next, id);
        match step {
            ConfChangeStep::AddVoter(_) => insert_sorted(&mut self.voters, id),
            ConfChangeStep::AddLearner(_) if self.voters_outgoing.contains(&id) => {
                insert_sorted(&mut self.learners_next, id);
            }
            ConfChangeStep::AddLearner(_) => insert_sorted(&mut self.learners, id),
            ConfChangeStep::Remove(_) => {}
        }
        Ok(())
    }
}

fn insert_sorted(list: &mut Vec<NodeId>, id: NodeId) {
    if let Err(position) = list.binary_search(&id) {
        list.insert(position, id);
    }
}

fn remove_id(list: &mut Vec<NodeId>, id: NodeId) {
    list.retain(|other| *other != id);
}
