//! The replication state of each write in the list of responses.

use super::recent_operations;
use crate::facts::client::operation_view;
use crate::facts::reachability::reachable_members;
use crate::facts::readiness::will_commit_writes;
use crate::forms::settings::modified_rule_names;
use crate::model::frame::OutcomeView;
use crate::model::members::leader_node;
use crate::requests::outcomes::MAX_LISTED_REQUESTS;
use crate::requests::outcomes::WriteTracker;
use crate::requests::writes::{WriteState, WriteView};
use quorum_cluster::{Operation, OperationId};
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// The replication states of the user's recent writes.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct WriteStates {
    writes: Vec<WriteView>,
    /// The write that the UI offers to retry, as `(write, current leader)`. `None` unless the latest write was lost and
    /// a retry could commit now.
    pub retry_offer: Option<(OperationId, NodeId)>,
}

impl WriteStates {
    /// Computes the states at the playhead. `tracker` is a cache, and must not be shared between timeline branches.
    pub fn new(session: &Session, tracker: &mut WriteTracker) -> WriteStates {
        let world = session.world();
        // The states rely on Raft's safety properties.
        if !modified_rule_names(world).is_empty() {
            return WriteStates::default();
        }
        // A rejected write already shows its error, and a workload has too many writes to track.
        let has_state = |operation: &&Operation| {
            operation
                .request()
                .is_some_and(|request| request.is_write())
                && world.workload_of(operation.client).is_none()
                && !matches!(operation_view(operation).outcome, OutcomeView::Failed(_))
        };
        let operations =
            recent_operations(session.operations(), MAX_LISTED_REQUESTS).filter(has_state);
        let writes = tracker.write_views(session, operations.collect());
        let latest = writes.last();
        let lost = latest.filter(|write| matches!(write.state, WriteState::RequestLost(_)));
        let retry = lost.zip(leader_node(world)).filter(|(write, leader)| {
            will_commit_writes(world, leader)
                && reachable_members(world, leader).contains(&write.via)
        });
        WriteStates {
            retry_offer: retry.map(|(write, leader)| (write.operation, leader.id())),
            writes,
        }
    }

    pub(crate) fn get(&self, operation: OperationId) -> Option<&WriteView> {
        self.writes
            .iter()
            .find(|write| write.operation == operation)
    }
}
