//! Finds out from the trace what a request waited for.
//!
//! A member only acts in steps, and each step has one cause: a message arrived, a write became durable, or a timer ran
//! out. So an answer can be followed back from cause to cause. The time between two of them went to a message or to a
//! disk. This ends where the request arrived, or at a timer: before that, nothing was under way that would have helped.

use super::Cause;
use super::spent::Spent;
use crate::members::unfinished_write;
use crate::packets::carries;
use quorum_cluster::{Address, Operation, Packet, TraceEvent, TraceEventKind, WaitReason};
use quorum_raft::{Event, NodeId};
use quorum_sim::{FlightId, SimTime};
use quorum_timeline::{MarkerKind, Session};

/// Divides the time of an operation, up to `until`, among its causes.
pub(super) fn parts(session: &Session, operation: &Operation, until: SimTime) -> Vec<(Cause, u64)> {
    let facts = session.branch_trace();
    let facts = facts.between(operation.called, SimTime(until.0 + 1));
    let facts: Vec<&TraceEvent> = facts.collect();
    let mut path = Path {
        operation,
        until,
        facts: &facts,
        spent: Spent::new(operation.called, until),
    };
    let arrived = path.follow_request();
    for (place, event) in facts.iter().enumerate() {
        if path.answers(&event.fact) {
            path.follow_back(place);
        }
    }
    path.explain_rest(session, arrived);
    path.spent.parts()
}

struct Path<'a> {
    operation: &'a Operation,
    until: SimTime,
    /// The part of the trace during the operation.
    facts: &'a [&'a TraceEvent],
    spent: Spent,
}

impl Path<'_> {
    /// Follows the request and its repetitions. Returns when it first reached a member.
    fn follow_request(&mut self) -> Option<SimTime> {
        let (id, asked) = (self.operation.id, self.operation.member);
        let mut arrived = None;
        // What it waits for, and since when. `None` while members work on it.
        let (mut since, mut waits) = (self.operation.called, Some(Cause::Network));
        for event in self.facts {
            let next = match &event.fact {
                TraceEventKind::Sent { packet, .. } if carries(packet, id) => Some(Cause::Network),
                TraceEventKind::Lost { packet, .. } if carries(packet, id) => Some(Cause::Lost),
                TraceEventKind::Waiting {
                    packet,
                    to: Address::Member(member),
                    reason: WaitReason::Paused | WaitReason::Busy,
                    ..
                } if carries(packet, id) => Some(Cause::Process(*member)),
                TraceEventKind::Delivered { packet, to, .. } if carries(packet, id) => match to {
                    Address::Member(_) => {
                        arrived = arrived.or(Some(event.time));
                        None
                    }
                    // If the client goes on waiting, this was no answer that helped.
                    Address::Client(_) => Some(Cause::Retry),
                },
                TraceEventKind::Held { operation, .. } if *operation == id => Some(Cause::Leader),
                TraceEventKind::Learned {
                    member,
                    event:
                        Event::RoleChanged {
                            leader: Some(_), ..
                        },
                } if *member == asked && waits == Some(Cause::Leader) => None,
                _ => continue,
            };
            if let Some(cause) = waits {
                self.spent.give(since, event.time, cause);
            }
            (since, waits) = (event.time, next);
        }
        if let Some(cause) = waits {
            self.spent.give(since, self.until, cause);
        }
        arrived
    }

    /// Whether a member sends the answer here.
    fn answers(&self, fact: &TraceEventKind) -> bool {
        let TraceEventKind::Sent { packet, .. } = fact else {
            return false;
        };
        matches!(&**packet, Packet::Response { operation, .. } if *operation == self.operation.id)
    }

    /// Follows the causes of the answer that is sent at `place` back in time.
    fn follow_back(&mut self, mut place: usize) {
        let mut member = self.operation.member;
        let facts = self.facts;
        loop {
            let (step, now) = (facts[place].step, facts[place].time);
            let before = facts[..place].iter().rev();
            let first = place - before.take_while(|event| event.step == step).count();
            let of_step = facts[first..].iter().take_while(|event| event.step == step);
            let cause = { of_step }.find(|event| is_cause(&event.fact, member));
            let began = match cause.map(|event| &event.fact) {
                Some(TraceEventKind::Delivered {
                    flight, from, sent, ..
                }) => {
                    let queued = self.queued(first, *flight);
                    let arrived = queued.unwrap_or(now);
                    self.spent.give(*sent, arrived, Cause::Network);
                    self.spent.give(*sent, now, Cause::Process(member));
                    let Address::Member(sender) = from else {
                        return;
                    };
                    member = *sender;
                    self.last(first, |fact| is_sending(fact, *flight))
                }
                Some(TraceEventKind::Synced { entries, .. }) => {
                    let began = self.last(first, |fact| {
                        matches!(fact, TraceEventKind::Wrote { member: of, entries: written, .. }
                            if *of == member && written == entries)
                    });
                    let since = began.map_or(self.operation.called, |at| facts[at].time);
                    self.spent.give(since, now, Cause::Disk(member));
                    began
                }
                // A slow process learns later that its disk is done.
                _ if let Some((since, until)) = self.had_no_time(first, member) => {
                    self.spent
                        .give(since, until.min(now), Cause::Process(member));
                    self.last(
                        first,
                        |fact| matches!(fact, TraceEventKind::Synced { member: of, .. } if *of == member),
                    )
                }
                _ => None,
            };
            match began {
                Some(at) => place = at,
                None => return,
            }
        }
    }

    /// The index of the last fact before `before` for which `is` is true.
    fn last(&self, before: usize, is: impl Fn(&TraceEventKind) -> bool) -> Option<usize> {
        self.facts[..before]
            .iter()
            .rposition(|event| is(&event.fact))
    }

    /// When a message arrived at a process that was paused or busy.
    fn queued(&self, before: usize, wanted: FlightId) -> Option<SimTime> {
        let at = self.last(before, |fact| {
            matches!(fact, TraceEventKind::Waiting { flight, reason: WaitReason::Paused | WaitReason::Busy, .. }
                if *flight == wanted)
        });
        at.map(|at| self.facts[at].time)
    }

    /// From when until when the latest message waited for this process, because it was paused or busy.
    fn had_no_time(&self, before: usize, member: NodeId) -> Option<(SimTime, SimTime)> {
        let at = self.last(before, |fact| {
            matches!(fact, TraceEventKind::Waiting { to, reason: WaitReason::Paused | WaitReason::Busy, .. }
                if *to == Address::Member(member))
        })?;
        let TraceEventKind::Waiting { flight: waited, .. } = &self.facts[at].fact else {
            return None;
        };
        let mut after = self.facts[at..before].iter();
        let taken = after.find(
            |event| matches!(&event.fact, TraceEventKind::Delivered { flight, .. } if flight == waited),
        );
        let until = taken.map_or(self.facts[before].time, |event| event.time);
        Some((self.facts[at].time, until))
    }

    /// When a disk was writing what a member got at this moment: the write that was under way then, and the next one,
    /// which has everything that came in the meantime.
    fn writes_needed(
        &self,
        session: &Session,
        member: NodeId,
        at: SimTime,
    ) -> Vec<(SimTime, SimTime)> {
        let mut writes = Vec::new();
        let before = session.branch_trace();
        let before = before.between(SimTime::ZERO, self.operation.called);
        let mut began = unfinished_write(before.rev(), member).map(|event| event.time);
        for event in self.facts {
            match event.fact {
                TraceEventKind::Wrote { member: of, .. } if of == member => {
                    began = Some(event.time)
                }
                TraceEventKind::Synced { member: of, .. }
                | TraceEventKind::Crashed { member: of, .. }
                    if of == member =>
                {
                    writes.extend(began.take().map(|from| (from, event.time)));
                }
                _ => {}
            }
        }
        writes.extend(began.map(|from| (from, self.until)));
        writes.retain(|(_, to)| *to > at);
        writes.truncate(2);
        writes
    }

    /// Explains the time that is left, in which nothing that was under way helped.
    fn explain_rest(&mut self, session: &Session, arrived: Option<SimTime>) {
        let (began, until) = (self.operation.called, self.until);
        let Some(arrived) = arrived else {
            return self.spent.give(began, until, Cause::Network);
        };
        for vacancy in session.summary().vacancies() {
            let to = vacancy.to.map_or(until, |to| to.time);
            self.spent.give(vacancy.from.time, to, Cause::Leader);
            // What a member has asked a leader that is gone, it asks the next one after a while.
            let overlaps = arrived < to && vacancy.from.time < until;
            if overlaps && !self.operation.call.is_write() {
                self.spent.give(arrived, until, Cause::Retry);
            }
        }
        // The member that was asked and the leaders answer nothing before their disks have written it.
        let asked = (arrived, self.operation.member);
        for (since, member) in [asked].into_iter().chain(leaders(session, arrived, until)) {
            for (from, to) in self.writes_needed(session, member, since.max(arrived)) {
                self.spent.give(from, to, Cause::Disk(member));
            }
        }
        self.spent.give(arrived, until, Cause::Majority);
        self.spent.give(began, until, Cause::Network);
    }
}

/// Who led at a moment, and who was elected from then until another one, each with the time of the election.
fn leaders(session: &Session, from: SimTime, until: SimTime) -> Vec<(SimTime, NodeId)> {
    let mut leaders = Vec::new();
    let marks = session.summary().markers().iter();
    for mark in marks.take_while(|mark| mark.at.time < until) {
        if let MarkerKind::Elected(member, _) = mark.what {
            if mark.at.time <= from {
                leaders.clear();
            }
            leaders.push((mark.at.time, member));
        }
    }
    leaders
}

/// Whether a fact is the cause of a member's step: a message that arrived, or a write that became durable.
fn is_cause(fact: &TraceEventKind, member: NodeId) -> bool {
    match fact {
        TraceEventKind::Delivered { to, .. } => *to == Address::Member(member),
        TraceEventKind::Synced { member: of, .. } => *of == member,
        _ => false,
    }
}

/// Whether this message, or a copy of it, is sent here.
fn is_sending(fact: &TraceEventKind, wanted: FlightId) -> bool {
    matches!(fact, TraceEventKind::Sent { flight, .. } | TraceEventKind::Duplicated { flight, .. } if *flight == wanted)
}
