//! How a branch stores its actions.
//!
//! Most of them are requests of clients. The run already stores everything about these as its operations, except the
//! step. So requests are not stored a second time.

use super::position::Position;
use super::recording::RecordedAction;
use super::run_state::Operations;
use quorum_cluster::Action;
use std::sync::Arc;

/// An action that was done, and the position after it.
#[derive(Clone, Debug)]
pub(super) struct ActionRecord {
    pub position: Position,
    pub action: StoredAction,
}

#[derive(Clone, Debug)]
pub(super) enum StoredAction {
    /// A client's request: the operation at this index of the list.
    Request(usize),
    Other(Arc<Action>),
}

impl ActionRecord {
    /// The whole action. `operations` are those at the end of the branch.
    pub fn to_recorded(&self, operations: &Operations) -> RecordedAction {
        let action = match &self.action {
            StoredAction::Other(action) => (**action).clone(),
            StoredAction::Request(index) => {
                let operation = &operations[*index];
                Action::Request {
                    client: operation.client,
                    member: operation.member,
                    request: operation.request().expect("it was a request").clone(),
                }
            }
        };
        let Position { step, time } = self.position;
        RecordedAction { step, time, action }
    }
}
