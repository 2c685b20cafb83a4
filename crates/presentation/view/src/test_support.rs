//! Helpers shared by this crate's tests.

#[path = "../../../../tests/support/small_runs.rs"]
mod small_runs;

use crate::facts::entries::written_value;
use crate::guided::playground::{KEY, RequestView, WriteTracker, WriteView};
use crate::requests::request_form::{RequestRow, WriteStates};
use quorum_timeline::Session;
pub(crate) use small_runs::*;

/// Returns the reads and writes in the list of requests, newest first.
pub(super) fn listed_requests(session: &Session, tracker: &mut WriteTracker) -> Vec<RequestView> {
    let rows = RequestRow::recent(session, &WriteStates::new(session, tracker));
    rows.into_iter().filter_map(|it| it.progress).collect()
}

/// Returns the writes to the playground's key up to the playhead, newest first.
pub(crate) fn writes(tracker: &mut WriteTracker, session: &Session) -> Vec<WriteView> {
    let newest = session.operations().iter().rev();
    let writes = newest.filter(|it| it.request().and_then(|it| written_value(it, KEY)).is_some());
    tracker.write_views(session, writes.collect())
}
