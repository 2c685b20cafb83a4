//! The actions of a branch, from which its whole history can be replayed.

use super::position::Position;
use super::recording::RecordedAction;
use super::run_state::Operations;
use quorum_base::SharedVec;
use quorum_cluster::Action;
use std::sync::Arc;

/// The actions and the end of a branch. Branches share the memory of the actions that they have in common.
#[derive(Clone, Debug)]
pub(super) struct BranchActions {
    pub records: SharedVec<ActionRecord>,
    /// The client requests that `records` refer to.
    pub operations: Operations,
    pub end: Position,
}

impl BranchActions {
    /// Returns the actions after `step`, in execution order.
    pub(crate) fn after(&self, step: u64) -> impl Iterator<Item = RecordedAction> + '_ {
        let records = &self.records;
        let first = records.partition_point(|record| record.position.step <= step);
        let later = records.range(first, records.len());
        later.map(|record| record.to_recorded(&self.operations))
    }

    /// Returns the last step before one branch ends, or executes an action that the other doesn't. Up to there, both
    /// are identical because the simulation is deterministic.
    pub(crate) fn last_common_step(&self, other: &BranchActions) -> u64 {
        let (mut own, mut others) = (self.after(0), other.after(0));
        loop {
            let next = [own.next(), others.next()];
            if next[0].is_none() || next[0] != next[1] {
                let before_actions = next.iter().flatten().map(|action| action.step - 1);
                return before_actions.fold(self.end.step.min(other.end.step), u64::min);
            }
        }
    }
}

/// An executed action and the position just after it.
#[derive(Clone, Debug)]
pub(super) struct ActionRecord {
    pub position: Position,
    pub action: StoredAction,
}

/// An [`Action`] in compact form. Most actions are client requests, and the run's [`Operations`] list already holds
/// everything about a request except its step number. Any other action is stored in full.
#[derive(Clone, Debug)]
pub(super) enum StoredAction {
    /// A client request, stored as an index into the run's [`Operations`].
    Request(usize),
    Other(Arc<Action>),
}

impl ActionRecord {
    /// Reconstructs the full action. A client request is looked up in `operations`, which must list all requests of the
    /// branch.
    pub(crate) fn to_recorded(&self, operations: &Operations) -> RecordedAction {
        let action = match &self.action {
            StoredAction::Other(action) => (**action).clone(),
            StoredAction::Request(index) => {
                let operation = &operations[*index];
                Action::Request {
                    client: operation.client,
                    member: operation.member,
                    request: operation
                        .request()
                        .expect("the operation is a request")
                        .clone(),
                }
            }
        };
        let Position { step, time } = self.position;
        RecordedAction { step, time, action }
    }
}
