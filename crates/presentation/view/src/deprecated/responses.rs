//! The list of recent client operations and their responses.

use crate::facts::client::operation_view;
use crate::model::frame::OperationView;
use crate::requests::request_form::recent_operations;
use crate::text::wording::labels::client_name;
use quorum_cluster::Operation;
use quorum_raft::NodeId;
use quorum_timeline::Operations;

const MAX_ROWS: usize = 60;

/// A row of the response list: an operation, with its client and member.
#[derive(Clone, PartialEq, Debug)]
#[deprecated = "use `RequestRow`"]
pub struct ResponseRow {
    /// The member that the client sent the request to.
    pub member: NodeId,
    /// The client's name.
    pub client: String,
    pub operation: OperationView,
}

/// The most recent client operations with their responses, oldest first.
#[derive(Clone, PartialEq, Debug, Default)]
#[deprecated = "use `RequestRow`"]
pub struct ResponseList(Vec<ResponseRow>);

impl ResponseList {
    /// Builds the list from the most recent of `operations`.
    pub fn from_recent_operations(operations: &Operations) -> ResponseList {
        let latest = recent_operations(operations, MAX_ROWS).map(|operation| ResponseRow {
            member: operation.member,
            client: client_name(operation.client),
            operation: operation_view(operation),
        });
        ResponseList(latest.collect())
    }

    /// Returns whether the list is still current, that is, no operation has started or completed since it was built.
    pub fn is_up_to_date(&self, operations: &Operations) -> bool {
        let same = |(row, operation): (&ResponseRow, &Operation)| {
            let returned = operation.returned.as_ref().map(|(at, _)| *at);
            row.operation.id == operation.id && row.operation.returned == returned
        };
        let recent = recent_operations(operations, MAX_ROWS);
        self.0.len() == recent.len() && self.0.iter().zip(recent).all(same)
    }

    /// Returns the rows, oldest first.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &ResponseRow> {
        self.0.iter()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::OutcomeView;
    use quorum_cluster::{Call, ClientError, ClientId, OperationId, Outcome};
    use quorum_kv::Request;
    use quorum_sim::SimTime;

    fn operation(id: u64) -> Operation {
        Operation {
            id: OperationId(id),
            client: ClientId(0),
            member: NodeId(1),
            call: Call::Store(Request::delete(format!("k{id}"))).into(),
            called: SimTime(id),
            returned: None,
        }
    }

    #[test]
    fn list_is_outdated_when_a_response_arrives() {
        let mut operations: Operations = [operation(1), operation(2)].into_iter().collect();
        let list = ResponseList::from_recent_operations(&operations);
        assert!(list.is_up_to_date(&operations));
        let late = Outcome::Failed(ClientError::DeadlineExceeded);
        let mut first = operation(1);
        first.returned = Some((SimTime(9), late));
        operations = operations.set(0, first).unwrap();
        assert!(!list.is_up_to_date(&operations));
        let list = ResponseList::from_recent_operations(&operations);
        let first = list.iter().next().unwrap();
        assert!(matches!(first.operation.outcome, OutcomeView::Unknown(_)));
    }

    #[test]
    fn list_keeps_only_the_latest_operations() {
        let operations: Operations = (1..=200).map(operation).collect();
        let list = ResponseList::from_recent_operations(&operations);
        assert_eq!(list.iter().count(), MAX_ROWS);
        assert_eq!(list.iter().next().unwrap().operation.id, OperationId(141));
        assert!(list.is_up_to_date(&operations));
    }
}
