//! Numbers identical writes, so that sentences, meters and lists can tell them apart.

use quorum_cluster::Operation;
use quorum_timeline::Session;

/// The number of recent requests that are searched for an identical write.
const MAX_COMPARED_WRITES: usize = 100;

/// Returns a write's position, from 1, among the recent writes that are identical to it. `None` if it is unique.
pub(crate) fn attempt_number(session: &Session, write: &Operation) -> Option<usize> {
    let request = write.request().filter(|it| it.is_write())?;
    let recent = session.operations().iter().rev().take(MAX_COMPARED_WRITES);
    let mut same = recent.filter(|it| it.request() == Some(request));
    let later = same.position(|it| it.id == write.id)?;
    let earlier = same.count();
    (earlier + later > 0).then_some(earlier + 1)
}
