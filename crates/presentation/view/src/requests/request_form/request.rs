//! Builds a request from the form's inputs, and chooses the client that sends it.

use crate::model::frame::{ClientView, OutcomeView};
use quorum_cluster::ClientId;
use quorum_kv::Request;
use quorum_raft::NodeId;
use std::borrow::Borrow;

/// The key-value operation selected in the request form.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verb {
    Put,
    Get,
    Delete,
}

/// Builds a request from the form's inputs. `local` makes a read serializable rather than linearizable.
pub fn request(verb: Verb, key: &str, value: &str, local: bool) -> Request {
    let key = key.to_owned();
    match verb {
        Verb::Put => Request::put(key, value.to_owned()),
        Verb::Get => Request::get(key, local),
        Verb::Delete => Request::delete(key),
    }
}

/// Chooses the client for the next request to `member`. Prefers an idle client that already uses that member, then an
/// unused client id, then any idle client.
pub fn choose_client<C: Borrow<ClientView>>(clients: &[C], member: NodeId) -> ClientId {
    let is_busy = |client: &ClientView| {
        let operation = client.operation.as_ref();
        let waits = operation.is_some_and(|o| o.outcome == OutcomeView::Pending);
        waits || client.busy || client.paused
    };
    let clients = || clients.iter().map(Borrow::borrow);
    let mut idle = clients().filter(|client| !is_busy(client));
    if let Some(client) = idle.clone().find(|client| client.member == member) {
        return client.id;
    }
    let unused = (0..ClientId::COUNT).map(ClientId);
    unused
        .filter(|id| clients().all(|client| client.id != *id))
        .chain(idle.next().map(|client| client.id))
        .next()
        .unwrap_or(ClientId(0))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::OperationView;
    use quorum_cluster::OperationId;
    use quorum_sim::SimTime;

    fn client(id: u8, member: u64, outcome: OutcomeView) -> ClientView {
        ClientView {
            id: ClientId(id),
            name: ClientId(id).to_string(),
            member: NodeId(member),
            operation: Some(OperationView {
                id: OperationId(1),
                command: "put name joe".to_string(),
                called: SimTime(0),
                returned: None,
                outcome,
            }),
            pending: 0,
            last_completed: None,
            requests_per_second: None,
            busy: false,
            paused: false,
        }
    }

    #[test]
    fn each_member_gets_a_separate_client() {
        let none: [ClientView; 0] = [];
        assert_eq!(choose_client(&none, NodeId(4)), ClientId(0));
        let clients = [client(0, 4, OutcomeView::Succeeded(vec![]))];
        assert_eq!(choose_client(&clients, NodeId(4)), ClientId(0));
        assert_eq!(choose_client(&clients, NodeId(1)), ClientId(1));
    }

    #[test]
    fn client_with_pending_request_is_not_chosen() {
        let waiting = [client(0, 4, OutcomeView::Pending)];
        assert_eq!(choose_client(&waiting, NodeId(4)), ClientId(1));
    }

    #[test]
    fn busy_or_paused_client_is_not_chosen() {
        let mut watching = client(0, 4, OutcomeView::Succeeded(vec![]));
        watching.busy = true;
        assert_eq!(choose_client(&[watching], NodeId(4)), ClientId(1));
        let mut stopped = client(0, 4, OutcomeView::Succeeded(vec![]));
        stopped.paused = true;
        assert_eq!(choose_client(&[stopped], NodeId(4)), ClientId(1));
    }

    #[test]
    fn idle_client_is_reused_when_all_ids_are_taken() {
        let mut all: Vec<ClientView> = (0..26)
            .map(|id| client(id, 4, OutcomeView::Pending))
            .collect();
        all[7].operation = None;
        assert_eq!(choose_client(&all, NodeId(1)), ClientId(7));
    }
}
