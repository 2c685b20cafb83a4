//! The latest operations of all clients, with their answers. Those of a shop would crowd out the others.

use crate::client::operation_view;
use crate::frame::OperationView;
use crate::wording::labels::client_name;
use quorum_cluster::Operation;
use quorum_raft::NodeId;
use quorum_timeline::Operations;

/// How many operations are shown.
const SHOWN: usize = 60;

/// An operation with the actors that took part.
#[derive(Clone, PartialEq, Debug)]
pub struct Answer {
    /// The member that the client talked to.
    pub member: NodeId,
    /// The client's name.
    pub client: String,
    pub operation: OperationView,
}

/// The latest operations, oldest first.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Answers(Vec<Answer>);

impl Answers {
    /// The latest of a run's operations.
    pub fn latest(operations: &Operations) -> Answers {
        let latest = shown(operations).map(|operation| Answer {
            member: operation.member,
            client: client_name(operation.client),
            operation: operation_view(operation),
        });
        Answers(latest.collect())
    }

    /// Whether these are still the latest operations, in their latest state.
    pub fn are_latest(&self, operations: &Operations) -> bool {
        let same = |(answer, operation): (&Answer, &Operation)| {
            let returned = operation.returned.as_ref().map(|(at, _)| *at);
            answer.operation.id == operation.id && answer.operation.returned == returned
        };
        let shown = shown(operations);
        self.0.len() == shown.len() && self.0.iter().zip(shown).all(same)
    }

    /// The operations, oldest first.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &Answer> {
        self.0.iter()
    }
}

pub(super) fn shown(operations: &Operations) -> impl ExactSizeIterator<Item = &Operation> {
    let latest = operations
        .iter()
        .rev()
        .filter(|it| !it.client.is_kubernetes_client());
    let latest: Vec<&Operation> = latest.take(SHOWN).collect();
    latest.into_iter().rev()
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
    fn an_answer_that_arrives_is_taken_over() {
        let mut operations: Operations = [operation(1), operation(2)].into_iter().collect();
        let answers = Answers::latest(&operations);
        assert!(answers.are_latest(&operations));
        let late = Outcome::Failed(ClientError::DeadlineExceeded);
        let mut first = operation(1);
        first.returned = Some((SimTime(9), late));
        operations = operations.set(0, first).unwrap();
        assert!(!answers.are_latest(&operations));
        let answers = Answers::latest(&operations);
        let first = answers.iter().next().unwrap();
        assert!(matches!(first.operation.outcome, OutcomeView::Unknown(_)));
    }

    #[test]
    fn only_the_latest_are_shown() {
        let operations: Operations = (1..=200).map(operation).collect();
        let answers = Answers::latest(&operations);
        assert_eq!(answers.iter().count(), SHOWN);
        assert_eq!(
            answers.iter().next().unwrap().operation.id,
            OperationId(141)
        );
        assert!(answers.are_latest(&operations));
    }
}
