//! Compact storage for the actions of a branch.
//!
//! Most actions are client requests. The run's [`Operations`] list already holds everything about a request except its
//! step number, so a request is stored as an index into that list.

use super::position::Position;
use super::recording::RecordedAction;
use super::run_state::Operations;
use quorum_cluster::Action;
use std::sync::Arc;

/// An executed action and the position just after it.
#[derive(Clone, Debug)]
pub(super) struct ActionRecord {
    pub position: Position,
    pub action: StoredAction,
}

/// An [`Action`] in compact form. A client request is stored as an index into the run's [`Operations`], and any other
/// action in full.
#[derive(Clone, Debug)]
pub(super) enum StoredAction {
    /// A client request, stored as an index into the run's [`Operations`].
    Request(usize),
    Other(Arc<Action>),
}

impl ActionRecord {
    /// Reconstructs the full action. A client request is looked up in `operations`, which must list all requests of the
    /// branch.
    pub fn to_recorded(&self, operations: &Operations) -> RecordedAction {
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
