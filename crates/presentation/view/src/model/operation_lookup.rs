//! Looks up the client operations of a simulation run, and their retries.

use quorum_cluster::{Operation, OperationId};
use quorum_kv::{RangeRequest, Request};
use quorum_timeline::{Operations, Session};

/// Returns the operation with the given id. Ids start at 1.
pub fn find_operation(operations: &Operations, id: OperationId) -> Option<&Operation> {
    operations.get(usize::try_from(id.0.checked_sub(1)?).ok()?)
}

/// Returns whether an operation has failed, and its client has retried it or is about to.
pub(crate) fn is_retried(session: &Session, operation: &Operation) -> bool {
    let has_retry = session
        .summary()
        .retries_of_request(operation.id)
        .next()
        .is_some();
    operation.returned.is_some() && (has_retry || session.world().awaits_retry(operation))
}

/// Returns an operation's request if it reads the current value of one key, without any options.
pub(crate) fn single_key_read(operation: &Operation) -> Option<&RangeRequest> {
    let request @ Request::Range(range) = operation.request()? else {
        return None;
    };
    (*request == Request::get(range.key.clone(), range.serializable)).then_some(range)
}
