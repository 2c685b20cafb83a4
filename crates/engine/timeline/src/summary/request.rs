//! Per-request records in the run summary: timing, outcome, retries and log entry.

use super::certain_entries::EntryOutcome;
use super::{Operations, RunSummary};
use crate::position::Position;
use crate::run_state::RunState;
use quorum_cluster::{Call, ClientError, OperationId, Outcome, World};
use quorum_raft::{Index, NodeId, Term};
use quorum_sim::SimTime;
use std::ops::RangeInclusive;

/// A summary of one client request: its kind, timing and outcome.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Request {
    /// The time at which the client sent the request.
    pub called: SimTime,
    /// The time at which the client received a response or gave up; `None` while the request is pending.
    pub returned: Option<SimTime>,
    /// The kind of request: read, write or other.
    pub kind: RequestKind,
    /// The outcome of the request as seen by the client.
    #[doc(alias = "outcome")]
    pub end: RequestEnd,
    /// The Raft log entry that contains this write; `None` if the request is not a write or no leader has appended it
    /// yet.
    log_entry: Option<AppendedEntry>,
    previous_attempt: Option<OperationId>,
    next_attempt: Option<OperationId>,
}

/// The log entry that contains a client write.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct AppendedEntry {
    index: Index,
    term: Term,
    /// The position in the run at which a leader appended the entry.
    appended_at: Position,
}

/// The kind of a client request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RequestKind {
    /// A request that modifies state, such as a put or a delete.
    Write,
    /// A read of the key-value store.
    Read,
    /// Any other request, such as a cluster status query or a watch.
    Other,
}

/// The outcome of a request as seen by its client.
#[doc(alias = "RequestOutcome")]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RequestEnd {
    /// The request is still pending.
    #[doc(alias = "Pending")]
    Waiting,
    /// The client received a success response.
    #[doc(alias = "Succeeded")]
    Answered,
    /// The request definitely failed: it had no effect and never will.
    Failed,
    /// The write is indeterminate: the client does not know whether it took effect.
    #[doc(alias = "Indeterminate")]
    Unknown,
}

impl Request {
    /// Returns the request's latency in microseconds. For a pending request, returns the time elapsed until `now`.
    pub fn latency_us(&self, now: SimTime) -> u64 {
        self.returned.unwrap_or(now).since(self.called)
    }

    /// Returns the failed attempt that this request retries, or `None` if this is the first attempt.
    pub fn previous_attempt(&self) -> Option<OperationId> {
        self.previous_attempt
    }

    /// Returns the ID of the retry of this request, or `None` if the client has not retried it.
    ///
    /// The user never sees the outcome of a retried request, because the client reports only its last attempt.
    pub fn next_attempt(&self) -> Option<OperationId> {
        self.next_attempt
    }

    fn from_call(call: &Call, called: SimTime) -> Request {
        let kind = match call {
            call if call.is_write() => RequestKind::Write,
            Call::Store(_) | Call::V2Get(_) => RequestKind::Read,
            _ => RequestKind::Other,
        };
        Request {
            called,
            returned: None,
            kind,
            end: RequestEnd::Waiting,
            log_entry: None,
            previous_attempt: None,
            next_attempt: None,
        }
    }

    fn complete(&mut self, at: SimTime, outcome: &Outcome) {
        self.returned = Some(at);
        // Only writes can be indeterminate, because a failed read has no effect either way.
        let is_indeterminate =
            |error: ClientError| self.kind == RequestKind::Write && !error.is_definite_failure();
        self.end = match outcome {
            Outcome::Answered(_) => RequestEnd::Answered,
            Outcome::Failed(error) if is_indeterminate(*error) => RequestEnd::Unknown,
            Outcome::Failed(_) => RequestEnd::Failed,
        };
    }
}

impl RunSummary {
    /// Returns all client requests in the order in which they were sent. The request with ID `n` is at index `n - 1`.
    pub fn requests(&self) -> &[Request] {
        &self.requests
    }

    /// Returns the request with the given operation ID, or `None` if there is no such request.
    pub fn request(&self, id: OperationId) -> Option<&Request> {
        self.requests.get(request_index(id))
    }

    /// Returns the IDs of all recorded retries of request `id`, oldest first. This includes retries sent after the
    /// position to which the session has been rewound.
    pub fn retries_of_request(&self, id: OperationId) -> impl Iterator<Item = OperationId> {
        let next = |id: &OperationId| self.request(*id)?.next_attempt;
        std::iter::successors(next(&id), next)
    }

    /// Returns the index and term of a write's log entry, or `None` if no leader has appended the write. The result
    /// remains available after the entry has been removed from every log.
    pub fn entry_for_write(&self, write: OperationId) -> Option<(Index, Term)> {
        let entry = self.request(write)?.log_entry?;
        Some((entry.index, entry.term))
    }

    /// Returns the client write that the given log entry contains, or `None` if the entry did not come from a client.
    pub fn write_for_entry(&self, index: Index, term: Term) -> Option<OperationId> {
        let has_entry = |request: &Request| {
            request
                .log_entry
                .is_some_and(|entry| (entry.index, entry.term) == (index, term))
        };
        let slot = self.requests.iter().rposition(has_entry)?;
        Some(OperationId(slot as u64 + 1))
    }

    /// Returns the outcome of a log entry at position `now`: undecided, certain to survive, or lost.
    ///
    /// `appended_at` is the position at which a leader appended the entry. A cluster restored from a snapshot reuses
    /// log indices, so this position is needed to tell whether the entry is from before or after a restore.
    pub fn entry_outcome(
        &self,
        entry: (Index, Term),
        appended_at: Position,
        now: Position,
    ) -> EntryOutcome {
        self.certain_entries.entry_outcome(entry, appended_at, now)
    }

    /// Returns the outcome of a write's log entry at position `now`: undecided, certain to survive, or lost. Returns
    /// `None` if no leader had appended the write by then.
    pub fn write_outcome(&self, write: OperationId, now: Position) -> Option<EntryOutcome> {
        let AppendedEntry {
            index,
            term,
            appended_at,
        } = self.request(write)?.log_entry?;
        (appended_at <= now).then(|| self.entry_outcome((index, term), appended_at, now))
    }

    /// Returns the highest log index that was certain (impossible to lose) at position `at`, or 0 if no entry was.
    pub fn certain_index_at(&self, at: Position) -> Index {
        self.certain_entries.last_index_at(at)
    }

    pub(super) fn record_call(&mut self, at: Position, call: &Call) {
        let request = Request::from_call(call, at.time);
        self.latency_index.record(self.requests.len(), &request);
        self.requests.push(request);
        self.requests_in_current_step += 1;
        self.change_count += 1;
    }

    /// Links each request sent in the current step to the failed attempt that it retries, if any.
    pub(super) fn link_retries(&mut self, state: &RunState) {
        let first = self.requests.len() - std::mem::take(&mut self.requests_in_current_step);
        for slot in first..self.requests.len() {
            if let Some(operation) = state.operations.get(slot)
                && let Some(previous) = state.world.previous_attempt(operation)
                && let Some(failed) = self.requests.get_mut(request_index(previous))
            {
                failed.next_attempt = Some(operation.id);
                self.requests[slot].previous_attempt = Some(previous);
                self.latency_index
                    .rebuild_block(request_index(previous), &self.requests);
            }
        }
    }

    pub(super) fn record_return(&mut self, at: Position, id: OperationId, outcome: &Outcome) {
        let slot = request_index(id);
        if let Some(request) = self.requests.get_mut(slot) {
            request.complete(at.time, outcome);
            self.latency_index.record(slot, request);
            self.change_count += 1;
        }
    }

    /// Associates the entries that `leader` has just appended with the client writes that they contain.
    pub(super) fn record_appended_entries(
        &mut self,
        at: Position,
        leader: NodeId,
        indexes: RangeInclusive<Index>,
        world: &World,
    ) {
        let server = world.member(leader).and_then(|member| member.server());
        let entries = server.map(|server| server.node().entries(indexes));
        for entry in entries.into_iter().flatten() {
            let write = OperationId::from_payload(&entry.payload);
            if let Some(request) = write.and_then(|id| self.requests.get_mut(request_index(id))) {
                request.log_entry = Some(AppendedEntry {
                    index: entry.index,
                    term: entry.term,
                    appended_at: at,
                });
            }
        }
    }

    /// Returns the requests as they were just after `step`, omitting the outcomes, retries and log entries that came
    /// later. `operations` must be [`RunState::operations`] at that step.
    pub(super) fn requests_as_of_step(&self, step: u64, operations: &Operations) -> Vec<Request> {
        let requests = self.requests.iter().zip(operations.iter());
        let requests = requests.map(|(request, operation)| {
            let mut request = *request;
            request.log_entry = request
                .log_entry
                .filter(|entry| entry.appended_at.step <= step);
            request.next_attempt = request
                .next_attempt
                .filter(|next| request_index(*next) < operations.len());
            if operation.returned.is_none() {
                (request.returned, request.end) = (None, RequestEnd::Waiting);
            }
            request
        });
        requests.collect()
    }
}

fn request_index(id: OperationId) -> usize {
    usize::try_from(id.0).unwrap_or(usize::MAX).wrapping_sub(1)
}
