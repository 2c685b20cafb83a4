//! Builds the rows of the lists of requests.

use super::writes::{Response, WriteState, WriteView};
use crate::facts::attempts::attempt_number;
use crate::facts::write_state::{EntryId, drop_cause, write_state};
use crate::text::wording::labels::lossy_text;
use quorum_cluster::{Operation, OperationId};
use quorum_kv::Request;
use quorum_timeline::Session;

/// The maximum length of the playground's list of requests.
pub(crate) const MAX_LISTED_REQUESTS: usize = 100;

/// Computes the states of client writes on one timeline branch. Caches the states of failed writes, because finding the
/// cause of a failure requires scanning the trace.
#[derive(Clone, Debug, Default)]
pub struct WriteTracker {
    /// The writes that can never commit, as `(id, simulation step at which the failure was detected, final state)`.
    failed_writes: Vec<(OperationId, u64, WriteState)>,
}

impl WriteTracker {
    /// Builds a [`WriteView`] for each operation in `writes`. A view's `value` is empty unless the operation is a put.
    pub(crate) fn write_views(
        &mut self,
        session: &Session,
        writes: Vec<&Operation>,
    ) -> Vec<WriteView> {
        if writes.is_empty() {
            return Vec::new();
        }
        let world = session.world();
        let voters = world.conf_state().voters;
        let view = |operation: &Operation| {
            let value = match operation.request()? {
                Request::Put(put) => lossy_text(&put.value),
                _ => String::new(),
            };
            let state = self.cached_state(session, operation);
            let entry = EntryId::of_write(session, operation.id).map(|(entry, _)| entry);
            let entry = entry
                .filter(|it| state != WriteState::Discarded && it.holders(world).next().is_some());
            let mut copies = entry.map_or_else(Vec::new, |entry| entry.replicas(world));
            copies.retain(|id| voters.contains(id));
            Some(WriteView {
                operation: operation.id,
                client: operation.client,
                via: operation.member,
                key: operation
                    .request()?
                    .key()
                    .map(|it| lossy_text(it))
                    .unwrap_or_default(),
                value,
                is_delete: matches!(operation.request()?, Request::DeleteRange(_)),
                attempt: attempt_number(session, operation),
                sent_at: operation.called,
                state,
                response: Response::from_operation(operation),
                persisted_count: copies.len(),
                is_counted_from_disks: entry.is_some_and(|it| it.original_leader(world).is_none()),
                voter_count: voters.len(),
                term: entry.map(|entry| entry.term),
            })
        };
        writes.into_iter().filter_map(view).collect()
    }

    fn cached_state(&mut self, session: &Session, write: &Operation) -> WriteState {
        let step = session.steps();
        let mut failed = self.failed_writes.iter();
        if let Some((.., state)) = failed.find(|(id, since, _)| *id == write.id && *since <= step) {
            return *state;
        }
        let state = match write_state(session, write) {
            WriteState::RequestLost(_) => WriteState::RequestLost(drop_cause(session, write)),
            WriteState::Discarded => WriteState::Discarded,
            state => return state,
        };
        self.failed_writes.push((write.id, step, state));
        state
    }
}
