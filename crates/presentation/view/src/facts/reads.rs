//! Determines the result of a client's read of one key, and whether it is stale.

use super::entries::committed_index_before;
use super::write_state::EntryId;
use crate::model::members::log_entry;
use crate::model::operation_lookup::single_key_read;
use crate::text::wording::labels::lossy_text;
use quorum_cluster::{CallResponseBody, Operation, Outcome};
use quorum_kv::{Request, ResponseBody};
use quorum_timeline::{EntryOutcome, Session};

/// The number of operations before a read's response that are searched for a newer write.
const MAX_SCAN_OPS: usize = 1_000;

/// The response to a successful read of one key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReadResult {
    /// The key's value, or `None` if the key was not found.
    pub value: Option<String>,
    /// Whether a write that had committed before the read was sent has changed the value.
    pub is_stale: bool,
}

/// Returns the result of a [`single_key_read`], or `None` unless it has succeeded.
pub(crate) fn read_result(session: &Session, read: &Operation) -> Option<ReadResult> {
    let range = single_key_read(read)?;
    let (_, Outcome::Answered(call_response)) = read.returned.as_ref()? else {
        return None;
    };
    let CallResponseBody::Store(response) = &call_response.body else {
        return None;
    };
    let ResponseBody::Range(found) = &response.body else {
        return None;
    };
    let value = found.kvs.first().map(|it| &it.value[..]);
    Some(ReadResult {
        value: value.map(lossy_text),
        is_stale: range.serializable && is_stale(session, read, &range.key, value),
    })
}

/// Returns whether `value` comes neither from the last write that committed before the read, nor from a later one.
fn is_stale(session: &Session, read: &Operation, key: &[u8], value: Option<&[u8]>) -> bool {
    let committed = committed_index_before(session, read.called);
    let returned = read.returned.as_ref().map(|(at, _)| *at);
    let earlier = session
        .operations()
        .iter()
        .rev()
        .skip_while(|it| Some(it.called) >= returned);
    let mut latest: Option<(EntryId, bool)> = None;
    for write in earlier.take(MAX_SCAN_OPS) {
        let Some(explains) = write
            .request()
            .and_then(|it| may_leave_value(it, key, value))
        else {
            continue;
        };
        let Some((entry, EntryOutcome::Certain(_))) = EntryId::of_write(session, write.id) else {
            continue;
        };
        if entry.index > committed {
            if explains
                && Some(entry.index) <= returned.map(|at| committed_index_before(session, at))
            {
                return false;
            }
        } else if latest.is_none_or(|(other, _)| other.index < entry.index) {
            latest = Some((entry, explains));
        }
    }
    // After a restore from a snapshot, the write may belong to a log that no longer exists.
    latest.is_some_and(|(entry, explains)| {
        let mut members = session.world().members();
        !explains && members.any(|it| log_entry(it, entry.index).map(EntryId::new) == Some(entry))
    })
}

/// Returns whether `key` can have `value` after a request, or `None` if the request doesn't change the key.
fn may_leave_value(request: &Request, key: &[u8], value: Option<&[u8]>) -> Option<bool> {
    match request {
        Request::Put(put) if *request == Request::put(put.key.clone(), put.value.clone()) => {
            (put.key == key).then(|| value == Some(&put.value[..]))
        }
        Request::DeleteRange(delete) if delete.range_end.is_empty() => {
            (delete.key == key).then_some(value.is_none())
        }
        other => other.is_write().then_some(true),
    }
}
