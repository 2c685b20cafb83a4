//! Chooses the etcd key whose value is shown inside each member on the stage (cluster diagram).

use crate::model::operation_lookup::single_key_read;
use quorum_cluster::{Operation, OperationId};
use quorum_kv::{Request, RequestOp};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// The key that the playground and most lessons write.
pub(crate) const DEFAULT_KEY: &str = "name";
/// The number of recent operations that are searched for a write.
const MAX_SCAN_OPS: usize = 200;

/// The etcd key whose value is shown inside each member in the cluster diagram. It is the key that the user last wrote
/// or selected. Until the user does either, it is the key last written by a background workload.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ShownKey {
    key: String,
    /// Whether the user has written or selected `key`.
    is_user_selected: bool,
    /// The id and start time of the user's latest request that chose a key.
    last_user_request: Option<(OperationId, SimTime)>,
}

impl ShownKey {
    /// Returns the key, which is empty until the first write.
    pub fn get(&self) -> &str {
        &self.key
    }

    /// Shows `key` until the user's next write.
    pub fn select(&mut self, key: &str) {
        (self.key, self.is_user_selected) = (key.to_owned(), true);
    }

    /// Switches to the key of the latest write before the playhead. Writes by a background workload are ignored once
    /// the user has written or selected a key.
    pub fn update(&mut self, session: &Session) {
        self.follow(session, false);
    }

    /// Does the same as [`ShownKey::update`], but also switches to a key that the user reads.
    pub(crate) fn update_with_reads(&mut self, session: &Session) {
        self.follow(session, true);
    }

    /// Does the same as `ShownKey::update_with_reads`. Before the run's first request, it shows that request's key.
    pub fn update_from_start(&mut self, session: &Session) {
        self.follow(session, true);
        let operations = session.branch_operations().iter().take(MAX_SCAN_OPS);
        let mut requests = operations.filter(|it| !it.client.is_kubernetes_client());
        let first = requests.find_map(|it| Some((it.id, used_key(it, true)?)));
        // An action in the past may have replaced all requests.
        let is_upcoming = first.map_or(session.operations().is_empty(), |it| {
            it.0.0 > session.operations().len() as u64
        });
        if is_upcoming && (self.last_user_request.take().is_some() || !self.is_user_selected) {
            (self.key, self.is_user_selected) = (first.map_or("", |it| it.1).to_owned(), false);
        }
    }

    fn follow(&mut self, session: &Session, follows_reads: bool) {
        let has_workload = |op: &Operation| session.world().workload_of(op.client).is_some();
        let recent = session.operations().iter().rev().take(MAX_SCAN_OPS);
        let requests = recent.filter(|operation| !operation.client.is_kubernetes_client());
        let mut requests =
            requests.filter_map(|op| Some((op, used_key(op, follows_reads && !has_workload(op))?)));
        let Some(latest) = requests.next() else {
            return;
        };
        let mut all = [latest].into_iter().chain(requests);
        match all.find(|(operation, _)| !has_workload(operation)) {
            Some((operation, key)) => {
                let request = Some((operation.id, operation.called));
                if std::mem::replace(&mut self.last_user_request, request) != request {
                    self.select(key);
                }
            }
            None if !self.is_user_selected => self.key = latest.1.to_owned(),
            None => {}
        }
    }
}

/// Returns whether a put can be named by its value alone. A value such as `age=10` would look like a put of another key.
pub(crate) fn can_omit_key(key: &str, value: &str) -> bool {
    key == DEFAULT_KEY && !value.trim().is_empty() && !value.contains('=')
}

/// Returns the key that an operation writes, or reads if `counts_reads`.
fn used_key(operation: &Operation, counts_reads: bool) -> Option<&str> {
    match single_key_read(operation) {
        Some(read) if counts_reads => std::str::from_utf8(&read.key).ok(),
        _ => written_key(operation.request()?),
    }
}

/// Returns the single key that a request puts or deletes, if it is valid UTF-8. For a transaction, returns the first
/// such key in the success branch.
fn written_key(request: &Request) -> Option<&str> {
    let key = match request {
        Request::Put(put) => &put.key,
        Request::DeleteRange(delete) if delete.range_end.is_empty() => &delete.key,
        Request::Txn(txn) => txn.success.iter().find_map(|op| match op {
            RequestOp::Put(put) => Some(&put.key),
            RequestOp::DeleteRange(delete) if delete.range_end.is_empty() => Some(&delete.key),
            _ => None,
        })?,
        _ => return None,
    };
    std::str::from_utf8(key).ok()
}
