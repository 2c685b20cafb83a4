//! Shared helpers for the inspector's *Why?* explanations. They search the trace, build the sentences of an
//! explanation, and describe faults such as crashes, partitions, pauses and stalled disks.

use super::{Explanation, Reason, RuleView, Topic};
use crate::model::frame::TextSpan;
use crate::model::member_names::Names;
use crate::model::members::term_of;
use crate::model::packets::{event_endpoints, event_timeline_position};
use crate::text::rules;
use crate::text::wording::spans::tr_spans;
use quorum_cluster::{
    Action, Address, Operation, Outcome, Packet, TraceEvent, TraceEventKind, World,
};
use quorum_raft::rules::Rule;
use quorum_raft::{Envelope, NodeId};
use quorum_sim::{Flight, FlightId, SimTime};
use quorum_timeline::{MarkerKind, MemberStatus, Position, Session};
use quorum_words::{Key, key};
use std::ops::RangeInclusive;
use std::rc::Rc;
use std::sync::Arc;

/// The maximum number of trace events that [`Context::find_recent_event`] scans. Covers over a second of a busy cluster.
pub(super) const MAX_SCAN_EVENTS: usize = 50_000;

/// The maximum number of network partitions examined when looking for the cause of a cut link.
const MAX_SCAN_PARTITIONS: usize = 100;

/// The maximum distance, in simulated microseconds, that a trace search goes back from `Context::latest_time`, if set.
const LOOKBACK_US: u64 = 30_000_000;

/// Read access to a simulation run up to the playhead, for building *Why?* explanations.
pub(crate) struct Context<'a> {
    pub session: &'a Session,
    pub world: &'a World,
    pub names: Rc<Names>,
    /// The time at which backward searches of the trace start, or `None` for the playhead.
    latest_time: Option<SimTime>,
}

// Searching the trace.

impl<'a> Context<'a> {
    pub(crate) fn new(session: &'a Session) -> Context<'a> {
        Context {
            session,
            world: session.world(),
            names: Rc::new(Names::from_world(session.world())),
            latest_time: None,
        }
    }

    /// Returns a context whose trace searches cover only the `LOOKBACK_US` microseconds up to position `at`. This
    /// avoids a slow scan of the whole trace when the time of an event is already known.
    pub(crate) fn with_latest_time(&self, at: Position) -> Context<'a> {
        Context {
            latest_time: Some(at.time),
            names: self.names.clone(),
            ..*self
        }
    }

    /// Returns a context whose trace searches go backward from the response to `request`. Keeps the current search
    /// range instead if the request is `None`, has not succeeded, or took `LOOKBACK_US` or longer.
    pub(crate) fn until_response_to(&self, request: Option<&Operation>) -> Context<'a> {
        let responded_at = request.and_then(|request| match request.returned.as_ref()? {
            (at, Outcome::Answered(_)) if at.since(request.called) < LOOKBACK_US => Some(*at),
            _ => None,
        });
        Context {
            latest_time: responded_at.or(self.latest_time),
            names: self.names.clone(),
            ..*self
        }
    }

    /// Finds the latest timeline marker (election, crash, etc.) that matches `pred`, at or before the playhead.
    pub(crate) fn last_marker_position(
        &self,
        pred: &dyn Fn(&MarkerKind) -> bool,
    ) -> Option<Position> {
        let (markers, now) = (self.session.summary().markers(), self.world.steps());
        let mut past = markers.iter().rev().filter(|marker| marker.at.step <= now);
        Some(past.find(|marker| pred(&marker.what))?.at)
    }

    /// Returns the latest position, up to the playhead, at which a member stopped being leader.
    pub(crate) fn leaderless_since(&self) -> Option<Position> {
        let now = self.world.steps();
        let timelines = self.session.summary().member_timelines();
        let ends = timelines.iter().filter_map(|lane| {
            let past = lane.stretches.partition_point(|s| s.from.step <= now);
            let mut changes = lane.stretches[..past].windows(2).rev();
            let end = changes.find(|change| change[0].standing == MemberStatus::Leader);
            end.map(|change| change[1].from)
        });
        ends.max()
    }

    /// Returns the timeline position at which the network link from `from` to `to` was last cut.
    fn link_cut_since(&self, from: NodeId, to: NodeId) -> Option<Position> {
        let (cuts_so_far, now) = (self.session.summary().partitions(), self.world.steps());
        let past = cuts_so_far.iter().rev().map(|cut| cut.from);
        let mut past = past.filter(|cut| cut.step <= now).take(MAX_SCAN_PARTITIONS);
        let is_cut = |kind: &TraceEventKind| {
            as_action(kind).is_some_and(|action| cuts_link(action, from, to))
        };
        past.find_map(|cut| {
            let end = SimTime(cut.time.0 + 1);
            let mut events = self.session.trace().between(cut.time, end).rev();
            events
                .find(|event| is_cut(&event.fact))
                .map(event_timeline_position)
        })
    }

    /// Finds the first network partition during `span` that cuts member `from` off from any of `others`. Returns the
    /// partition's start and the members of `others` that became unreachable.
    pub(crate) fn find_partition(
        &self,
        from: NodeId,
        others: &[NodeId],
        span: RangeInclusive<Position>,
    ) -> Option<(Position, Vec<NodeId>)> {
        let all = self.session.summary().partitions().iter();
        let during =
            all.filter(|cut| cut.from <= *span.end() && cut.to.is_none_or(|to| to > *span.start()));
        during.take(MAX_SCAN_PARTITIONS).find_map(|cut| {
            let (start, trace) = (cut.from, self.session.trace());
            let events = trace.between(start.time, start.time.after(1));
            let mut in_step = events.filter(|event| event.step == start.step);
            let action = in_step.find_map(|event| as_action(&event.fact))?;
            let partitioned = others.iter().filter(|to| cuts_link(action, from, **to));
            let partitioned: Vec<NodeId> = partitioned.copied().collect();
            (!partitioned.is_empty()).then_some((start, partitioned))
        })
    }

    /// Returns the trace events in this context's search range, latest first.
    pub(crate) fn events_rev(&self) -> impl Iterator<Item = &'a TraceEvent> + use<'a> {
        let trace = self.session.trace();
        let events = match self.latest_time {
            None => trace.iter(),
            Some(at) => {
                let first = SimTime(at.0.saturating_sub(LOOKBACK_US));
                trace.between(first, SimTime(at.0 + 1))
            }
        };
        events.rev()
    }

    /// Returns the trace events of one simulation step, latest first.
    pub(crate) fn events_in_step(
        &self,
        step: u64,
    ) -> impl Iterator<Item = &'a TraceEvent> + use<'a> {
        let events = self.events_rev().skip_while(move |event| event.step > step);
        events.take_while(move |event| event.step == step)
    }

    /// Returns the latest trace event that matches `pred`.
    pub(crate) fn last_event(
        &self,
        pred: &dyn Fn(&TraceEventKind) -> bool,
    ) -> Option<&'a TraceEvent> {
        self.events_rev().find(|event| pred(&event.fact))
    }

    /// Returns the latest trace event that matches `pred` among the last `MAX_SCAN_EVENTS`. The limit avoids scanning
    /// the whole trace for an event that may never have happened.
    pub(crate) fn find_recent_event(
        &self,
        pred: &dyn Fn(&TraceEventKind) -> bool,
    ) -> Option<&'a TraceEvent> {
        let mut recent = self.events_rev().take(MAX_SCAN_EVENTS);
        recent.find(|event| pred(&event.fact))
    }

    /// Finds the latest trace event that matches `start`. Returns that event, followed by the later events that match
    /// `pred`, oldest first.
    pub(crate) fn events_since_last_match(
        &self,
        start: &dyn Fn(&TraceEventKind) -> bool,
        pred: &dyn Fn(&TraceEventKind) -> bool,
    ) -> Vec<&'a TraceEvent> {
        let mut found = Vec::new();
        for event in self.events_rev() {
            let first = start(&event.fact);
            if first || pred(&event.fact) {
                found.push(event);
            }
            if first {
                break;
            }
        }
        found.reverse();
        found
    }

    /// Finds a Raft message in flight from `from` to `to` that matches `pred`.
    pub(crate) fn find_in_flight(
        &self,
        from: NodeId,
        to: NodeId,
        pred: &dyn Fn(&Envelope) -> bool,
    ) -> Option<(FlightId, &Flight<Address, Arc<Packet>>)> {
        let ends = (Address::Member(from), Address::Member(to));
        let mut flights = self.world.messages_in_flight();
        flights.find(|(_, flight)| {
            (flight.from, flight.to) == ends && raft_envelope(&flight.payload).is_some_and(pred)
        })
    }

    /// Searches recent trace events for the last lost Raft message from `from` to `to` that matches `pred`.
    pub(crate) fn last_message_loss(
        &self,
        from: NodeId,
        to: NodeId,
        pred: &dyn Fn(&Envelope) -> bool,
    ) -> Option<&'a TraceEvent> {
        let ends = (Address::Member(from), Address::Member(to));
        self.find_recent_event(&|kind| match kind {
            TraceEventKind::Lost { packet, .. } => {
                event_endpoints(kind) == Some(ends) && raft_envelope(packet).is_some_and(pred)
            }
            _ => false,
        })
    }
}

/// Returns the Raft message in a packet, or `None` for any other traffic.
pub(super) fn raft_envelope(packet: &Packet) -> Option<&Envelope> {
    match packet {
        Packet::Raft(envelope) => Some(envelope),
        _ => None,
    }
}

// Building reasons.

impl Context<'_> {
    /// Returns a text span for a member's name. The name is coloured by the member's current Raft term.
    pub(crate) fn name_span(&self, id: NodeId) -> TextSpan {
        TextSpan::Member(id, term_of(self.world, id))
    }

    /// Describes a trace event as one reason in an explanation. Returns `None` if the event has no description.
    pub(crate) fn event_reason(&self, event: &TraceEvent) -> Option<Reason> {
        let described = self.names.describe_in_session(self.session, event)?;
        Some(Reason {
            text: described.spans,
            at: Some(event_timeline_position(event)),
            topic: None,
        })
    }

    /// Creates a sentence of an explanation from the i18n message `key`, whose only placeholder is the member's name.
    pub(crate) fn member_reason(&self, member: NodeId, at: Option<Position>, key: Key) -> Reason {
        new_reason(at, key, &[("member", self.name_span(member))])
    }

    /// Returns the view model of a Raft rule. Always `Some`, so that it can be assigned to `Explanation::rule`.
    pub(crate) fn rule_view(&self, rule: Rule) -> Option<RuleView> {
        let off = !self.session.options().raft.rules.is_on(rule);
        Some(RuleView {
            description: rules::description(rule),
            property: rules::protected_property(rule),
            section: rules::rule_citation(rule),
            consequence_if_disabled: off.then(|| rules::consequence_if_off(rule)),
        })
    }
}

/// Creates a sentence of an explanation from the i18n message `key` and its placeholder values `args`.
pub(super) fn new_reason(at: Option<Position>, key: Key, args: &[(&str, TextSpan)]) -> Reason {
    Reason {
        text: tr_spans(key, args),
        at,
        topic: None,
    }
}

impl Reason {
    /// Sets the follow-up question that the user can open from this reason.
    pub(super) fn with_topic(mut self, topic: Topic) -> Reason {
        self.topic = Some(topic);
        self
    }
}

impl Explanation {
    /// Appends the i18n message `key`, formatted with `args`, unless the explanation already contains that sentence.
    pub(super) fn add_text(
        &mut self,
        at: Option<Position>,
        key: Key,
        args: &[(&str, TextSpan)],
    ) -> &mut Self {
        self.add(Some(new_reason(at, key, args)))
    }

    /// Appends the description of a trace event, unless the explanation already contains it.
    pub(super) fn add_event(&mut self, ctx: &Context, event: Option<&TraceEvent>) -> &mut Self {
        self.add(event.and_then(|event| ctx.event_reason(event)))
    }

    /// Appends a reason, unless the explanation already contains it.
    pub(super) fn add(&mut self, reason: Option<Reason>) -> &mut Self {
        if let Some(reason) = reason.filter(|reason| !self.reasons.contains(reason)) {
            self.reasons.push(reason);
        }
        self
    }
}

// Faults.

impl Context<'_> {
    /// Explains why a member is down: it crashed or failed to start. Returns `None` if it is running.
    pub(crate) fn down_reason(&self, id: NodeId) -> Option<Reason> {
        let member = self.world.member(id)?;
        if member.server().is_some() {
            return None;
        }
        if member.failure().is_some() {
            let ended = self.last_event(
                &|kind| matches!(kind, TraceEventKind::FailedToStart { member, .. } if *member == id),
            )?;
            return Some(self.event_reason(ended)?.with_topic(Topic::Start(id)));
        }
        let at = self.last_marker_position(&|kind| *kind == MarkerKind::Crashed(id))?;
        let ctx = self.with_latest_time(at);
        self.event_reason(ctx.last_event(
            &|kind| matches!(kind, TraceEventKind::Crashed { member, .. } if *member == id),
        )?)
    }

    /// Explains why messages from `from` have no effect at `to`: the receiver is down or paused, the link is cut, or a
    /// TLS certificate has expired. Returns `None` if none of these applies.
    pub(crate) fn unreachable_reason(&self, from: NodeId, to: NodeId) -> Option<Reason> {
        if let Some(down) = self.down_reason(to) {
            return Some(down);
        }
        let ends = [("from", self.name_span(from)), ("to", self.name_span(to))];
        if !self.world.connected(from, to) {
            let since = self.link_cut_since(from, to);
            return Some(new_reason(since, key!("why.cut"), &ends));
        }
        if !self.world.tls_allows_traffic(from, to) {
            return Some(new_reason(None, key!("why.expired"), &ends));
        }
        self.paused_reason(to)
    }

    /// Returns a reason saying that the member's process is paused, or `None` if it isn't.
    pub(crate) fn paused_reason(&self, id: NodeId) -> Option<Reason> {
        if !self.world.member(id)?.settings().paused {
            return None;
        }
        let mut lanes = self.session.summary().member_timelines().iter();
        let lane = lanes.find(|lane| lane.member == id)?;
        let mut past = lane.stretches.iter().rev();
        let now = past.find(|interval| interval.from.step <= self.world.steps())?;
        let is_known = now.standing == MemberStatus::Paused;
        is_known.then(|| self.member_reason(id, Some(now.from), key!("why.paused")))
    }

    /// Returns a reason saying that the member can't send messages until its disk write completes, if that is the case.
    pub(crate) fn disk_wait_reason(&self, id: NodeId) -> Option<Reason> {
        if !self.world.member(id)?.server()?.node().awaits_disk() {
            return None;
        }
        let write = self.find_recent_event(
            &|kind| matches!(kind, TraceEventKind::Wrote { member, .. } if *member == id),
        );
        Some(self.member_reason(
            id,
            write.map(event_timeline_position),
            key!("why.awaits-disk"),
        ))
    }

    /// Returns a reason saying that the member's disk is stalled, or `None` if it isn't.
    pub(crate) fn disk_stall_reason(&self, id: NodeId) -> Option<Reason> {
        if !self.world.member(id)?.settings().stalled {
            return None;
        }
        let stall = self.find_recent_event(
            &|kind| matches!(as_action(kind), Some(Action::StallDisk { member }) if *member == id),
        );
        Some(self.member_reason(id, stall.map(event_timeline_position), key!("why.stalled")))
    }
}

/// Returns the user action in a trace event, if any. For a temporary action (`Action::During`), returns the inner one.
pub(super) fn as_action(kind: &TraceEventKind) -> Option<&Action> {
    let TraceEventKind::Acted(action) = kind else {
        return None;
    };
    let mut action = &**action;
    while let Action::During { action: inner, .. } = action {
        action = inner;
    }
    Some(action)
}

/// Returns whether an action cuts the link from `from` to `to`.
fn cuts_link(action: &Action, from: NodeId, to: NodeId) -> bool {
    match action {
        Action::Partition { groups } => {
            let side = |id: NodeId| groups.iter().position(|group| group.contains(&id));
            side(from) != side(to)
        }
        Action::CutLinks { links } => links.contains(from, to),
        _ => false,
    }
}
