//! View models of clients, with their pending operations and latest responses.

use crate::model::frame::{ClientView, OperationView, OutcomeView};
use crate::text::wording::labels::{client_name, format_call, response_lines};
use quorum_cluster::{Address, Operation, Outcome};
use quorum_timeline::Session;

/// The time for which a client's latest operation stays visible after it completes, in microseconds.
pub(crate) const RESPONSE_VISIBLE_US: u64 = 400_000;

/// The number of recent operations that are searched for each client's pending requests.
const MAX_OPERATIONS_SCANNED: usize = 400;

/// Returns a view model of each client that has ever sent a message. Simulated Kubernetes components are excluded.
pub fn client_views(session: &Session) -> Vec<ClientView> {
    let mut clients: Vec<ClientView> = Vec::new();
    let world = session.world();
    for ((from, to), _) in world.links() {
        if let (Address::Client(id), Address::Member(member)) = (from, to)
            && !id.is_kubernetes_client()
            && clients.last().is_none_or(|client| client.id != id)
        {
            clients.push(ClientView {
                id,
                name: client_name(id),
                member,
                operation: None,
                pending: 0,
                last_completed: None,
                requests_per_second: world.workload_of(id).map(|load| load.per_second),
                busy: world.programs().any(|running| running.client == id),
                paused: world.is_stopped(id),
            });
        }
    }
    if clients.is_empty() {
        return clients;
    }
    let latest = session.operations().iter().rev();
    let latest = latest.filter(|operation| !operation.client.is_kubernetes_client());
    for operation in latest.take(MAX_OPERATIONS_SCANNED) {
        let mut found = clients.iter_mut();
        let Some(client) = found.find(|client| client.id == operation.client) else {
            continue;
        };
        let ended = operation.returned.as_ref().map(|(at, _)| *at);
        if client.pending == 0 && client.last_completed.is_none() {
            client.member = operation.member;
            let is_shown = ended.is_none_or(|at| session.now().since(at) <= RESPONSE_VISIBLE_US);
            client.operation = is_shown.then(|| operation_view(operation));
        }
        match ended {
            None => client.pending += 1,
            Some(_) if client.last_completed.is_none() => {
                client.last_completed = Some(operation_view(operation))
            }
            Some(_) => {}
        }
    }
    clients
}

pub fn operation_view(operation: &Operation) -> OperationView {
    OperationView {
        id: operation.id,
        command: format_call(&operation.call),
        called: operation.called,
        returned: operation.returned.as_ref().map(|(at, _)| *at),
        outcome: match operation.returned.as_ref().map(|(_, outcome)| outcome) {
            None => OutcomeView::Pending,
            Some(Outcome::Answered(response)) => OutcomeView::Succeeded(response_lines(response)),
            Some(Outcome::Failed(error)) => {
                let message = format!("Error: {error}");
                if error.is_definite_failure() || !operation.call.is_write() {
                    OutcomeView::Failed(message)
                } else {
                    OutcomeView::Indeterminate(message)
                }
            }
        },
    }
}
