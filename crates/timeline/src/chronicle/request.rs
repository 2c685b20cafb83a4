//! The requests of clients, as far as a timeline draws them.

use super::certain::Fate;
use super::{Chronicle, Operations};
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
    entry: Option<(Index, Term, Position)>,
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
    pub fn took_us(&self, now: SimTime) -> u64 {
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

    fn of(call: &Call, called: SimTime) -> Request {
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
            entry: None,
            previous_attempt: None,
            next_attempt: None,
        }
    }

    fn end(&mut self, at: SimTime, outcome: &Outcome) {
        self.returned = Some(at);
        // Reads change nothing, so nobody has to wonder whether one was carried out.
        let is_unknown =
            |error: ClientError| self.kind == RequestKind::Write && !error.is_definite_failure();
        self.end = match outcome {
            Outcome::Answered(_) => RequestEnd::Answered,
            Outcome::Failed(error) if is_unknown(*error) => RequestEnd::Unknown,
            Outcome::Failed(_) => RequestEnd::Failed,
        };
    }
}

impl Chronicle {
    /// All requests of clients, in the order in which they were sent. That with the id `n` is the `n`th.
    pub fn requests(&self) -> &[Request] {
        &self.requests
    }

    pub fn request(&self, id: OperationId) -> Option<&Request> {
        self.requests.get(place_of(id))
    }

    /// Returns the retries of a request in order, including those after the playhead.
    pub fn retries(&self, id: OperationId) -> impl Iterator<Item = OperationId> {
        let next = |id: &OperationId| self.request(*id)?.next_attempt;
        std::iter::successors(next(&id), next)
    }

    /// The entry of a write; `None` as long as no leader has put it into its log. It is known even if no log has it any more.
    pub fn entry_of(&self, write: OperationId) -> Option<(Index, Term)> {
        let (index, term, _) = self.request(write)?.entry?;
        Some((index, term))
    }

    /// The write that an entry carries out; `None` if no client asked for it.
    pub fn write_of(&self, index: Index, term: Term) -> Option<OperationId> {
        let is_it = |request: &Request| {
            request
                .entry
                .is_some_and(|(own, at, _)| (own, at) == (index, term))
        };
        let place = self.requests.iter().rposition(is_it)?;
        Some(OperationId(place as u64 + 1))
    }

    /// What has become of an entry until `now`. A leader put it into its log at `made`.
    pub fn fate(&self, entry: (Index, Term), made: Position, now: Position) -> Fate {
        self.certain.fate(entry, made, now)
    }

    /// The same of a write; `None` if no leader has put it into its log until `now`.
    pub fn fate_of(&self, write: OperationId, now: Position) -> Option<Fate> {
        let (index, term, made) = self.request(write)?.entry?;
        (made <= now).then(|| self.fate((index, term), made, now))
    }

    /// The last entry that was certain at a position.
    pub fn certain_at(&self, at: Position) -> Index {
        self.certain.reached(at)
    }

    pub(super) fn called(&mut self, at: Position, call: &Call) {
        let request = Request::of(call, at.time);
        self.waits.note(self.requests.len(), &request);
        self.requests.push(request);
        self.new_requests += 1;
        self.changes += 1;
    }

    /// Links the requests of this step to the attempts that they retry.
    pub(super) fn link_retries(&mut self, now: &RunState) {
        let first = self.requests.len() - std::mem::take(&mut self.new_requests);
        for place in first..self.requests.len() {
            if let Some(operation) = now.operations.get(place)
                && let Some(previous) = now.world.previous_attempt(operation)
                && let Some(failed) = self.requests.get_mut(place_of(previous))
            {
                failed.next_attempt = Some(operation.id);
                self.requests[place].previous_attempt = Some(previous);
                self.waits.gather_again(place_of(previous), &self.requests);
            }
        }
    }

    pub(super) fn returned(&mut self, at: Position, id: OperationId, outcome: &Outcome) {
        let place = place_of(id);
        if let Some(request) = self.requests.get_mut(place) {
            request.end(at.time, outcome);
            self.waits.note(place, request);
            self.changes += 1;
        }
    }

    /// Notes which writes a leader has put into its log.
    pub(super) fn note_entries(
        &mut self,
        at: Position,
        leader: NodeId,
        new: RangeInclusive<Index>,
        world: &World,
    ) {
        let server = world.member(leader).and_then(|member| member.server());
        let entries = server.map(|server| server.node().entries(new));
        for entry in entries.into_iter().flatten() {
            let write = OperationId::from_payload(&entry.payload);
            if let Some(request) = write.and_then(|id| self.requests.get_mut(place_of(id))) {
                request.entry = Some((entry.index, entry.term, at));
            }
        }
    }

    /// The requests up to and including a step, as clients know them then.
    pub(super) fn requests_until(&self, step: u64, then: &Operations) -> Vec<Request> {
        let known = self.requests.iter().zip(then.iter());
        let known = known.map(|(request, operation)| {
            let mut request = *request;
            request.entry = request.entry.filter(|(.., made)| made.step <= step);
            request.next_attempt = request
                .next_attempt
                .filter(|next| place_of(*next) < then.len());
            if operation.returned.is_none() {
                (request.returned, request.end) = (None, RequestEnd::Waiting);
            }
            request
        });
        known.collect()
    }
}

fn place_of(id: OperationId) -> usize {
    usize::try_from(id.0).unwrap_or(usize::MAX).wrapping_sub(1)
}
