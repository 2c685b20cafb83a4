//! Critical path analysis: attributes a request's latency to causes by following the trace backward.
//!
//! A member acts only on a trigger: a message arrived, a write became durable, or a timer fired. The analysis starts at
//! the response and walks back from trigger to trigger, charging each interval to the network or a disk. It stops at
//! the request's arrival, or at a timer, because the time before a timer fires is spent waiting rather than working.

use super::Cause;
use super::breakdown::LatencyBreakdown;
use crate::model::members::unsynced_write_event;
use crate::model::packets::carries_operation;
use quorum_cluster::{Address, Operation, Packet, TraceEvent, TraceEventKind, WaitReason};
use quorum_raft::{Event, NodeId};
use quorum_sim::{FlightId, SimTime};
use quorum_timeline::{MarkerKind, Session};

/// Splits an operation's latency, up to `until`, by cause. Durations are in microseconds.
pub(super) fn latency_by_cause(
    session: &Session,
    operation: &Operation,
    until: SimTime,
) -> Vec<(Cause, u64)> {
    let events = session.branch_trace();
    let events = events.between(operation.called, SimTime(until.0 + 1));
    let events: Vec<&TraceEvent> = events.collect();
    let mut path = CriticalPath {
        operation,
        end_time: until,
        events: &events,
        breakdown: LatencyBreakdown::new(operation.called, until),
    };
    let arrived = path.attribute_attempts();
    for (index, event) in events.iter().enumerate() {
        if path.is_response_send_event(&event.fact) {
            path.attribute_response(index);
        }
    }
    path.attribute_remainder(session, arrived);
    path.breakdown.into_totals()
}

struct CriticalPath<'a> {
    operation: &'a Operation,
    end_time: SimTime,
    /// The trace events between the operation's invocation and `end_time`.
    events: &'a [&'a TraceEvent],
    breakdown: LatencyBreakdown,
}

impl CriticalPath<'_> {
    /// Attributes to causes the time that the request and its retries spent in transit or waiting. Returns the time at
    /// which the request first reached a member, if it ever did.
    fn attribute_attempts(&mut self) -> Option<SimTime> {
        let (id, endpoint) = (self.operation.id, self.operation.member);
        let mut arrived = None;
        // The current cause of delay and its start time. The cause is `None` while members process the request.
        let (mut since, mut pending) = (self.operation.called, Some(Cause::Network));
        for event in self.events {
            let next = match &event.fact {
                TraceEventKind::Sent { packet, .. } if carries_operation(packet, id) => {
                    Some(Cause::Network)
                }
                TraceEventKind::Lost { packet, .. } if carries_operation(packet, id) => {
                    Some(Cause::Lost)
                }
                TraceEventKind::Waiting {
                    packet,
                    to: Address::Member(member),
                    reason: WaitReason::Paused | WaitReason::Busy,
                    ..
                } if carries_operation(packet, id) => Some(Cause::Process(*member)),
                TraceEventKind::Delivered { packet, to, .. } if carries_operation(packet, id) => {
                    match to {
                        Address::Member(_) => {
                            arrived = arrived.or(Some(event.time));
                            None
                        }
                        // If the operation is still pending after this response, the client retried.
                        Address::Client(_) => Some(Cause::Retry),
                    }
                }
                TraceEventKind::Held { operation, .. } if *operation == id => Some(Cause::Leader),
                TraceEventKind::Learned {
                    member,
                    event:
                        Event::RoleChanged {
                            leader: Some(_), ..
                        },
                } if *member == endpoint && pending == Some(Cause::Leader) => None,
                _ => continue,
            };
            if let Some(cause) = pending {
                self.breakdown.attribute(since, event.time, cause);
            }
            (since, pending) = (event.time, next);
        }
        if let Some(cause) = pending {
            self.breakdown.attribute(since, self.end_time, cause);
        }
        arrived
    }

    /// Returns whether the trace event is the sending of this operation's response.
    fn is_response_send_event(&self, kind: &TraceEventKind) -> bool {
        let TraceEventKind::Sent { packet, .. } = kind else {
            return false;
        };
        matches!(&**packet, Packet::Response { operation, .. } if *operation == self.operation.id)
    }

    /// Walks backward from the response sent in `events[index]`, through the messages and disk writes that led to it.
    /// Charges each interval to the network, a disk or a slow process.
    fn attribute_response(&mut self, mut index: usize) {
        let mut member = self.operation.member;
        let events = self.events;
        loop {
            let (step, now) = (events[index].step, events[index].time);
            let before = events[..index].iter().rev();
            let first = index - before.take_while(|event| event.step == step).count();
            let mut in_step = events[first..].iter().take_while(|e| e.step == step);
            let cause = in_step.find(|event| is_step_trigger(&event.fact, member));
            let start = match cause.map(|event| &event.fact) {
                Some(TraceEventKind::Delivered {
                    flight, from, sent, ..
                }) => {
                    let queued = self.queued_at(first, *flight);
                    let arrived = queued.unwrap_or(now);
                    self.breakdown.attribute(*sent, arrived, Cause::Network);
                    self.breakdown.attribute(*sent, now, Cause::Process(member));
                    let Address::Member(sender) = from else {
                        return;
                    };
                    member = *sender;
                    self.last_event_index_before(first, |kind| is_send_of(kind, *flight))
                }
                Some(TraceEventKind::Synced { entries, .. }) => {
                    let start = self.last_event_index_before(first, |kind| {
                        matches!(kind, TraceEventKind::Wrote { member: id, entries: written, .. }
                            if *id == member && written == entries)
                    });
                    let since = start.map_or(self.operation.called, |at| events[at].time);
                    self.breakdown.attribute(since, now, Cause::Disk(member));
                    start
                }
                // A slow process handles the completion of its disk write late.
                _ if let Some((since, until)) = self.last_queue_wait(first, member) => {
                    let until = until.min(now);
                    self.breakdown
                        .attribute(since, until, Cause::Process(member));
                    self.last_event_index_before(
                        first,
                        |kind| matches!(kind, TraceEventKind::Synced { member: id, .. } if *id == member),
                    )
                }
                _ => None,
            };
            match start {
                Some(at) => index = at,
                None => return,
            }
        }
    }

    /// Returns the index of the last trace event before index `before` that matches `pred`.
    fn last_event_index_before(
        &self,
        before: usize,
        pred: impl Fn(&TraceEventKind) -> bool,
    ) -> Option<usize> {
        let events = &self.events[..before];
        events.iter().rposition(|event| pred(&event.fact))
    }

    /// Searches `events[..before]` for the time at which message `id` was queued at a paused or busy process.
    fn queued_at(&self, before: usize, id: FlightId) -> Option<SimTime> {
        let at = self.last_event_index_before(before, |kind| {
            matches!(kind, TraceEventKind::Waiting { flight, reason: WaitReason::Paused | WaitReason::Busy, .. }
                if *flight == id)
        });
        at.map(|at| self.events[at].time)
    }

    /// Finds the last message before `events[before]` that had to wait because `member` was paused or busy. Returns the
    /// start and end of that wait.
    fn last_queue_wait(&self, before: usize, member: NodeId) -> Option<(SimTime, SimTime)> {
        let at = self.last_event_index_before(before, |kind| {
            matches!(kind, TraceEventKind::Waiting { to, reason: WaitReason::Paused | WaitReason::Busy, .. }
                if *to == Address::Member(member))
        })?;
        let TraceEventKind::Waiting { flight: waited, .. } = &self.events[at].fact else {
            return None;
        };
        let mut after = self.events[at..before].iter();
        let taken = after.find(
            |event| matches!(&event.fact, TraceEventKind::Delivered { flight, .. } if flight == waited),
        );
        let until = taken.map_or(self.events[before].time, |event| event.time);
        Some((self.events[at].time, until))
    }

    /// Returns the time ranges of the disk writes that data must wait for if it reaches `member` at time `at`. There
    /// are at most two: the write in progress, and the next write, which includes the data.
    fn blocking_disk_writes(
        &self,
        session: &Session,
        member: NodeId,
        at: SimTime,
    ) -> Vec<(SimTime, SimTime)> {
        let mut writes = Vec::new();
        let before = session.branch_trace();
        let before = before.between(SimTime::ZERO, self.operation.called);
        let mut start = unsynced_write_event(before.rev(), member).map(|event| event.time);
        for event in self.events {
            match event.fact {
                TraceEventKind::Wrote { member: id, .. } if id == member => {
                    start = Some(event.time)
                }
                TraceEventKind::Synced { member: id, .. }
                | TraceEventKind::Crashed { member: id, .. }
                    if id == member =>
                {
                    writes.extend(start.take().map(|from| (from, event.time)));
                }
                _ => {}
            }
        }
        writes.extend(start.map(|from| (from, self.end_time)));
        writes.retain(|(_, to)| *to > at);
        writes.truncate(2);
        writes
    }

    /// Attributes the latency that has no cause yet. The causes are tried in this order: no leader, retries, disk
    /// writes, waiting for a quorum, and the network.
    fn attribute_remainder(&mut self, session: &Session, arrived: Option<SimTime>) {
        let (start, until) = (self.operation.called, self.end_time);
        let Some(arrived) = arrived else {
            return self.breakdown.attribute(start, until, Cause::Network);
        };
        for vacancy in session.summary().vacancies() {
            let (from, to) = (vacancy.from.time, vacancy.to.map_or(until, |to| to.time));
            self.breakdown.attribute(from, to, Cause::Leader);
            // After a timeout, a member resends to the new leader a read that it had sent to the old one.
            let overlaps = arrived < to && from < until;
            if overlaps && !self.operation.call.is_write() {
                self.breakdown.attribute(arrived, until, Cause::Retry);
            }
        }
        // The endpoint and the leaders don't respond until their disks have persisted the entry.
        let endpoint = (arrived, self.operation.member);
        let leaders = leaders_between(session, arrived, until);
        for (since, member) in [endpoint].into_iter().chain(leaders) {
            for (from, to) in self.blocking_disk_writes(session, member, since.max(arrived)) {
                self.breakdown.attribute(from, to, Cause::Disk(member));
            }
        }
        self.breakdown.attribute(arrived, until, Cause::Majority);
        self.breakdown.attribute(start, until, Cause::Network);
    }
}

/// Returns `(election time, leader)` for the last election up to time `from`, and for each later one before `until`.
fn leaders_between(session: &Session, from: SimTime, until: SimTime) -> Vec<(SimTime, NodeId)> {
    let mut leaders = Vec::new();
    let markers = session.summary().markers().iter();
    for marker in markers.take_while(|marker| marker.at.time < until) {
        if let MarkerKind::Elected(member, _) = marker.what {
            if marker.at.time <= from {
                leaders.clear();
            }
            leaders.push((marker.at.time, member));
        }
    }
    leaders
}

/// Returns whether a trace event makes `member` act: a message is delivered to it, or its fsync completes.
fn is_step_trigger(kind: &TraceEventKind, member: NodeId) -> bool {
    match kind {
        TraceEventKind::Delivered { to, .. } => *to == Address::Member(member),
        TraceEventKind::Synced { member: id, .. } => *id == member,
        _ => false,
    }
}

/// Returns whether a trace event is the sending or duplication that created message `id`.
fn is_send_of(kind: &TraceEventKind, id: FlightId) -> bool {
    matches!(kind, TraceEventKind::Sent { flight, .. } | TraceEventKind::Duplicated { flight, .. } if *flight == id)
}
