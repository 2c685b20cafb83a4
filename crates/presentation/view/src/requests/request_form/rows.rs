//! The rows of the list of requests, which every screen shows.

use super::write_states::WriteStates;
use crate::facts::client::operation_view;
use crate::facts::playground_setup::is_setup_write;
use crate::facts::shown_key::can_omit_key;
use crate::model::frame::{ClientView, OutcomeView};
use crate::model::operation_lookup::find_operation;
use crate::requests::outcomes::MAX_LISTED_REQUESTS;
use crate::requests::request_views::{ReadView, RequestView};
use crate::requests::writes::{Response, WriteTone, WriteView};
use crate::text::wording::labels::{client_name, lossy_text};
use crate::text::wording::text_width::truncate;
use quorum_cluster::{ClientId, Operation, OperationId};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::{Operations, Session};
use quorum_words::tr;

/// The maximum width of a command or a result in an announcement, in monospace columns.
const MAX_ANNOUNCEMENT_WIDTH: usize = 80;

/// A client's request and its progress, as text.
#[derive(Clone, PartialEq, Debug)]
pub struct RequestRow {
    pub operation: OperationId,
    pub client: ClientId,
    /// The member that the client sent the request to.
    pub via: NodeId,
    pub sent_at: SimTime,
    /// The time at which the client got its response or gave up.
    pub ended_at: Option<SimTime>,
    /// The request, such as `name = ann` or `get name`.
    pub command: String,
    /// The key and the value of a put without options.
    pub assignment: Option<(String, String)>,
    pub response: Response,
    /// The request's progress, or `None` if only the response is known.
    pub progress: Option<RequestView>,
    /// The output of `etcdctl`, if it is known.
    pub outcome: Option<OutcomeView>,
    /// The current leader, if this write was lost and would commit if it were sent again.
    pub retry_leader: Option<NodeId>,
}

impl RequestRow {
    /// Returns the rows of the latest operations of any kind, newest first.
    pub fn recent(session: &Session, states: &WriteStates) -> Vec<RequestRow> {
        let operations = recent_operations(session.operations(), MAX_LISTED_REQUESTS);
        let mut rows: Vec<_> = operations
            .map(|it| RequestRow::new(session, it, states))
            .collect();
        rows.reverse();
        rows
    }

    /// Returns a client's latest request as that client sees it. `skips_setup` omits the write that the playground starts with.
    pub fn latest_of(
        session: &Session,
        client: &ClientView,
        skips_setup: bool,
    ) -> Option<RequestRow> {
        let id = client
            .operation
            .as_ref()
            .or(client.last_completed.as_ref())?
            .id;
        let operation = find_operation(session.operations(), id)?;
        (!(skips_setup && is_setup_write(session, operation)))
            .then(|| RequestRow::new(session, operation, &WriteStates::default()))
    }

    fn new(session: &Session, operation: &Operation, states: &WriteStates) -> RequestRow {
        let view = operation_view(operation);
        let assignment = match operation.request() {
            Some(request @ Request::Put(put))
                if *request == Request::put(put.key.clone(), put.value.clone()) =>
            {
                Some((lossy_text(&put.key), lossy_text(&put.value)))
            }
            _ => None,
        };
        // A workload has too many reads to check each for staleness.
        let has_workload = session.world().workload_of(operation.client).is_some();
        let read = (!has_workload)
            .then(|| ReadView::new(session, operation))
            .flatten();
        let write = states.get(operation.id).cloned();
        RequestRow {
            operation: operation.id,
            client: operation.client,
            via: operation.member,
            sent_at: operation.called,
            ended_at: operation.returned.as_ref().map(|it| it.0),
            command: match (&assignment, &read) {
                (Some((key, value)), _) => format!("{key} = {value}"),
                (_, Some(read)) => format!("get {}", read.key),
                _ => view.command,
            },
            assignment,
            response: Response::from_operation(operation),
            progress: read
                .map(RequestView::Read)
                .or(write.map(RequestView::Write)),
            outcome: Some(view.outcome),
            retry_leader: states
                .retry_offer
                .filter(|it| it.0 == operation.id)
                .map(|it| it.1),
        }
    }

    pub fn write(&self) -> Option<&WriteView> {
        self.progress.as_ref()?.as_write()
    }

    pub fn read(&self) -> Option<&ReadView> {
        self.progress.as_ref()?.as_read()
    }

    /// Returns the request as a client's card names it, such as `ann`, `age = 10` or `Read name`.
    pub fn subject(&self) -> String {
        match (&self.assignment, self.read()) {
            (Some((key, value)), _) if can_omit_key(key, value) => value.clone(),
            (_, Some(read)) => tr!("playground.read-key", key = read.key),
            _ => self.command.clone(),
        }
    }

    /// Returns the value that was read, or else the response.
    pub fn result(&self) -> &str {
        self.read()
            .map_or(self.response.text(), ReadView::result_text)
    }

    /// Returns a write's state in the cluster, a read's result, or else the response.
    pub fn state(&self) -> (&str, WriteTone) {
        match (&self.progress, self.response) {
            (Some(RequestView::Write(write)), _) => (write.state_text(), write.state.tone()),
            (Some(RequestView::Read(read)), _) => (read.result_text(), read.tone()),
            (None, response @ Response::Waiting) => (response.text(), WriteTone::Neutral),
            (None, response @ Response::Ok(_)) => (response.text(), WriteTone::Good),
            (None, response) => (response.text(), WriteTone::Warning),
        }
    }

    /// Returns the part of `etcdctl`'s output that [`Self::state`] doesn't convey, such as an error message.
    pub fn output(&self) -> Option<String> {
        match self.outcome.as_ref()? {
            OutcomeView::Pending => None,
            OutcomeView::Succeeded(lines) if self.read().is_some() || lines[..] == ["OK"] => None,
            OutcomeView::Succeeded(lines) if lines.is_empty() => {
                Some(tr!("write.no-key").to_owned())
            }
            OutcomeView::Succeeded(lines) => Some(match &lines[..] {
                [count] if self.write().is_some_and(|it| it.is_delete) => {
                    tr!("write.deleted", n = count)
                }
                _ => lines.join(" "),
            }),
            OutcomeView::Failed(error) => Some(format!("{error} {}", tr!("write.refused"))),
            OutcomeView::Indeterminate(error) => Some(format!("{error} {}", tr!("write.unknown"))),
        }
    }

    /// Returns the client, the request and the response, for a screen reader.
    pub fn announcement(&self) -> String {
        let [command, result] =
            [&self.command, self.result()].map(|it| truncate(it, MAX_ANNOUNCEMENT_WIDTH));
        let text = format!("{}, {command}: {result}", client_name(self.client));
        match self.read() {
            Some(read) if read.is_stale() => format!("{text}, {}", tr!("value.stale")),
            _ => text,
        }
    }
}

/// Returns the latest operations, oldest first. Those of the Kubernetes demo are omitted, because they would flood a list.
pub(crate) fn recent_operations(
    operations: &Operations,
    count: usize,
) -> impl ExactSizeIterator<Item = &Operation> {
    let latest = operations.iter().rev();
    let latest = latest.filter(|operation| !operation.client.is_kubernetes_client());
    let latest: Vec<&Operation> = latest.take(count).collect();
    latest.into_iter().rev()
}
