//! The requests of clients, as far as a timeline draws them.

use super::certain_entries::EntryOutcome;
use super::{Operations, RunSummary};
use crate::position::Position;
use crate::run_state::RunState;
use quorum_cluster::{Call, ClientError, OperationId, Outcome, World};
use quorum_raft::{Index, NodeId, Term};
use quorum_sim::SimTime;
use std::ops::RangeInclusive;

/// A request of a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Request {
    pub called: SimTime,
    /// When the client got an answer, or gave up; `None` while it waits.
    pub returned: Option<SimTime>,
    pub kind: RequestKind,
    pub end: RequestEnd,
    /// The entry of a write, since a leader has put it into its log, and when it did.
    log_entry: Option<(Index, Term, Position)>,
    previous_attempt: Option<OperationId>,
    next_attempt: Option<OperationId>,
}

/// What a request is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RequestKind {
    Write,
    Read,
    /// It asks about the cluster, or waits for changes.
    Other,
}

/// How a request ended for its client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RequestEnd {
    /// It has not ended.
    Waiting,
    Answered,
    /// It has changed nothing, and never will.
    Failed,
    /// The client does not know whether its write was carried out.
    Unknown,
}

impl Request {
    /// How long it has taken at this time, in microseconds.
    pub fn latency_us(&self, now: SimTime) -> u64 {
        self.returned.unwrap_or(now).since(self.called)
    }

    /// Returns the failed attempt that this request retries.
    pub fn previous_attempt(&self) -> Option<OperationId> {
        self.previous_attempt
    }

    /// Returns the retry of this request. If there is one, this request's outcome is not the one that
    /// the client reports.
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
        // Reads change nothing, so nobody has to wonder whether one was carried out.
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
    /// All requests of clients, in the order in which they were sent. That with the id `n` is the `n`th.
    pub fn requests(&self) -> &[Request] {
        &self.requests
    }

    pub fn request(&self, id: OperationId) -> Option<&Request> {
        self.requests.get(request_index(id))
    }

    /// Returns the retries of a request in order, including those after the playhead.
    pub fn retries(&self, id: OperationId) -> impl Iterator<Item = OperationId> {
        let next = |id: &OperationId| self.request(*id)?.next_attempt;
        std::iter::successors(next(&id), next)
    }

    /// The entry of a write; `None` as long as no leader has put it into its log. It is known even if no log has it any more.
    pub fn entry_for_write(&self, write: OperationId) -> Option<(Index, Term)> {
        let (index, term, _) = self.request(write)?.log_entry?;
        Some((index, term))
    }

    /// The write that an entry carries out; `None` if no client asked for it.
    pub fn write_for_entry(&self, index: Index, term: Term) -> Option<OperationId> {
        let has_entry = |request: &Request| {
            request
                .log_entry
                .is_some_and(|(entry_index, entry_term, _)| {
                    (entry_index, entry_term) == (index, term)
                })
        };
        let slot = self.requests.iter().rposition(has_entry)?;
        Some(OperationId(slot as u64 + 1))
    }

    /// What has become of an entry until `now`. A leader put it into its log at `made`.
    pub fn entry_outcome(
        &self,
        entry: (Index, Term),
        appended_at: Position,
        now: Position,
    ) -> EntryOutcome {
        self.certain_entries.entry_outcome(entry, appended_at, now)
    }

    /// The same of a write; `None` if no leader has put it into its log until `now`.
    pub fn write_outcome(&self, write: OperationId, now: Position) -> Option<EntryOutcome> {
        let (index, term, appended_at) = self.request(write)?.log_entry?;
        (appended_at <= now).then(|| self.entry_outcome((index, term), appended_at, now))
    }

    /// The last entry that was certain at a position.
    pub fn certain_index_at(&self, at: Position) -> Index {
        self.certain_entries.last_index_at(at)
    }

    pub(super) fn record_call(&mut self, at: Position, call: &Call) {
        let request = Request::from_call(call, at.time);
        self.latency_index.record(self.requests.len(), &request);
        self.requests.push(request);
        self.step_request_count += 1;
        self.change_count += 1;
    }

    /// Links the requests of this step to the attempts that they retry.
    pub(super) fn link_retries(&mut self, state: &RunState) {
        let first = self.requests.len() - std::mem::take(&mut self.step_request_count);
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

    /// Notes which writes a leader has put into its log.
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
                request.log_entry = Some((entry.index, entry.term, at));
            }
        }
    }

    /// The requests up to and including a step, as clients know them then.
    pub(super) fn requests_until(&self, step: u64, operations: &Operations) -> Vec<Request> {
        let requests = self.requests.iter().zip(operations.iter());
        let requests = requests.map(|(request, operation)| {
            let mut request = *request;
            request.log_entry = request
                .log_entry
                .filter(|(.., appended_at)| appended_at.step <= step);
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
