//! Finds out from the trace what a request waited for.
//!
//! A member only acts in steps, and each step has one cause: a message arrived, a write became durable, or a timer ran
//! out. So an answer can be followed back from cause to cause. The time between two of them went to a message or to a
//! disk. This ends where the request arrived, or at a timer: before that, nothing was under way that would have helped.

use super::Cause;
use super::breakdown::LatencyBreakdown;
use crate::members::unsynced_write;
use crate::packets::carries_operation;
use quorum_cluster::{Address, Operation, Packet, TraceEvent, TraceEventKind, WaitReason};
use quorum_raft::{Event, NodeId};
use quorum_sim::{FlightId, SimTime};
use quorum_timeline::{MarkerKind, Session};

/// Divides the time of an operation, up to `until`, among its causes.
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
        if path.is_response_sent(&event.fact) {
            path.attribute_response(index);
        }
    }
    path.attribute_remainder(session, arrived);
    path.breakdown.into_totals()
}

struct CriticalPath<'a> {
    operation: &'a Operation,
    end_time: SimTime,
    /// The part of the trace during the operation.
    events: &'a [&'a TraceEvent],
    breakdown: LatencyBreakdown,
}

impl CriticalPath<'_> {
    /// Follows the request and its repetitions. Returns when it first reached a member.
    fn attribute_attempts(&mut self) -> Option<SimTime> {
        let (id, endpoint) = (self.operation.id, self.operation.member);
        let mut arrived = None;
        // What it waits for, and since when. `None` while members work on it.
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
                        // If the client goes on waiting, this was no answer that helped.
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

    /// Whether a member sends the answer here.
    fn is_response_sent(&self, kind: &TraceEventKind) -> bool {
        let TraceEventKind::Sent { packet, .. } = kind else {
            return false;
        };
        matches!(&**packet, Packet::Response { operation, .. } if *operation == self.operation.id)
    }

    /// Follows the causes of the answer that is sent at `index` back in time.
    fn attribute_response(&mut self, mut index: usize) {
        let mut member = self.operation.member;
        let events = self.events;
        loop {
            let (step, now) = (events[index].step, events[index].time);
            let before = events[..index].iter().rev();
            let first = index - before.take_while(|event| event.step == step).count();
            let of_step = events[first..]
                .iter()
                .take_while(|event| event.step == step);
            let cause = { of_step }.find(|event| is_step_trigger(&event.fact, member));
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
                    self.rposition(first, |kind| is_send_of(kind, *flight))
                }
                Some(TraceEventKind::Synced { entries, .. }) => {
                    let start = self.rposition(first, |kind| {
                        matches!(kind, TraceEventKind::Wrote { member: id, entries: written, .. }
                            if *id == member && written == entries)
                    });
                    let since = start.map_or(self.operation.called, |at| events[at].time);
                    self.breakdown.attribute(since, now, Cause::Disk(member));
                    start
                }
                // A slow process learns later that its disk is done.
                _ if let Some((since, until)) = self.last_busy_interval(first, member) => {
                    self.breakdown
                        .attribute(since, until.min(now), Cause::Process(member));
                    self.rposition(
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

    /// The index of the last fact before `before` for which `pred` is true.
    fn rposition(&self, before: usize, pred: impl Fn(&TraceEventKind) -> bool) -> Option<usize> {
        self.events[..before]
            .iter()
            .rposition(|event| pred(&event.fact))
    }

    /// When a message arrived at a process that was paused or busy.
    fn queued_at(&self, before: usize, id: FlightId) -> Option<SimTime> {
        let at = self.rposition(before, |kind| {
            matches!(kind, TraceEventKind::Waiting { flight, reason: WaitReason::Paused | WaitReason::Busy, .. }
                if *flight == id)
        });
        at.map(|at| self.events[at].time)
    }

    /// From when until when the latest message waited for this process, because it was paused or busy.
    fn last_busy_interval(&self, before: usize, member: NodeId) -> Option<(SimTime, SimTime)> {
        let at = self.rposition(before, |kind| {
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

    /// When a disk was writing what a member got at this moment: the write that was under way then, and the next one,
    /// which has everything that came in the meantime.
    fn blocking_disk_writes(
        &self,
        session: &Session,
        member: NodeId,
        at: SimTime,
    ) -> Vec<(SimTime, SimTime)> {
        let mut writes = Vec::new();
        let before = session.branch_trace();
        let before = before.between(SimTime::ZERO, self.operation.called);
        let mut start = unsynced_write(before.rev(), member).map(|event| event.time);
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

    /// Explains the time that is left, in which nothing that was under way helped.
    fn attribute_remainder(&mut self, session: &Session, arrived: Option<SimTime>) {
        let (start, until) = (self.operation.called, self.end_time);
        let Some(arrived) = arrived else {
            return self.breakdown.attribute(start, until, Cause::Network);
        };
        for vacancy in session.summary().vacancies() {
            let to = vacancy.to.map_or(until, |to| to.time);
            self.breakdown
                .attribute(vacancy.from.time, to, Cause::Leader);
            // What a member has asked a leader that is gone, it asks the next one after a while.
            let overlaps = arrived < to && vacancy.from.time < until;
            if overlaps && !self.operation.call.is_write() {
                self.breakdown.attribute(arrived, until, Cause::Retry);
            }
        }
        // The member that was asked and the leaders answer nothing before their disks have written it.
        let endpoint = (arrived, self.operation.member);
        for (since, member) in [endpoint]
            .into_iter()
            .chain(leaders_between(session, arrived, until))
        {
            for (from, to) in self.blocking_disk_writes(session, member, since.max(arrived)) {
                self.breakdown.attribute(from, to, Cause::Disk(member));
            }
        }
        self.breakdown.attribute(arrived, until, Cause::Majority);
        self.breakdown.attribute(start, until, Cause::Network);
    }
}

/// Who led at a moment, and who was elected from then until another one, each with the time of the election.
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

/// Whether a fact is the cause of a member's step: a message that arrived, or a write that became durable.
fn is_step_trigger(kind: &TraceEventKind, member: NodeId) -> bool {
    match kind {
        TraceEventKind::Delivered { to, .. } => *to == Address::Member(member),
        TraceEventKind::Synced { member: id, .. } => *id == member,
        _ => false,
    }
}

/// Whether this message, or a copy of it, is sent here.
fn is_send_of(kind: &TraceEventKind, id: FlightId) -> bool {
    matches!(kind, TraceEventKind::Sent { flight, .. } | TraceEventKind::Duplicated { flight, .. } if *flight == id)
}
