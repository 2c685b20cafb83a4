//! The state in the cluster of each write in the list of responses.

use super::responses::recent_operations;
use crate::client::operation_view;
use crate::frame::OutcomeView;
use crate::members::leader_node;
use crate::playground::{WriteState, WriteTracker, WriteView};
use crate::reachability::reachable_members;
use crate::settings::disabled_rules;
use quorum_cluster::{Operation, OperationId, World};
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// The states of the user's recent writes.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct WriteStates {
    writes: Vec<WriteView>,
    /// The latest write if it was lost, and the leader that would commit it now.
    pub retry_offer: Option<(OperationId, NodeId)>,
}

impl WriteStates {
    /// Computes the states at the playhead. Another branch needs another `outcomes`.
    pub fn new(session: &Session, outcomes: &mut WriteTracker) -> WriteStates {
        let world = session.world();
        // The states rely on Raft's safety properties.
        if !disabled_rules(world.options()).is_empty() {
            return WriteStates::default();
        }
        // A write that was rejected has its error, and a workload has too many writes to follow.
        let has_state = |operation: &&Operation| {
            operation.request().is_some_and(|it| it.is_write())
                && world.workload_of(operation.client).is_none()
                && !matches!(operation_view(operation).outcome, OutcomeView::Failed(_))
        };
        let mut writes = outcomes.write_views(
            session,
            recent_operations(session.operations())
                .filter(has_state)
                .collect(),
        );
        // A write also waits outside the logs while its member or the leader is paused.
        writes.retain(|it| {
            it.state != WriteState::NoLeader || it.replicas > 0 || has_no_leader(world, it.via)
        });
        let lost = writes
            .last()
            .filter(|it| matches!(it.state, WriteState::Lost(_)));
        let retry = lost.zip(leader_node(world)).filter(|(write, leader)| {
            world.is_write_available() && reachable_members(world, leader).contains(&write.via)
        });
        WriteStates {
            retry_offer: retry.map(|(write, leader)| (write.operation, leader.id())),
            writes,
        }
    }

    pub fn get(&self, operation: OperationId) -> Option<&WriteView> {
        self.writes.iter().find(|w| w.operation == operation)
    }
}

fn has_no_leader(world: &World, member: NodeId) -> bool {
    let server = world.member(member).and_then(|member| member.server());
    server.is_some_and(|server| server.node().leader().is_none())
}
