//! Looks up facts of the past, and what stands between two members.
//!
//! All of `why` reads the trace through here.

use super::{Explanation, Reason, RuleView, Topic};
use crate::frame::TextSpan;
use crate::member_names::Names;
use crate::members::term_of;
use crate::packets::{endpoints_of, position_of};
use crate::rules;
use crate::wording::spans::tr_spans;
use quorum_cluster::{
    Action, Address, Operation, Outcome, Packet, TraceEvent, TraceEventKind, World,
};
use quorum_raft::rules::Rule;
use quorum_raft::{Envelope, NodeId, Term};
use quorum_sim::{Flight, FlightId, SimTime};
use quorum_timeline::{MarkerKind, MemberStatus, Position, Session};
use quorum_words::{Key, key};
use std::ops::RangeInclusive;
use std::rc::Rc;
use std::sync::Arc;

/// How many facts [`Context::recent_event`] looks at: more than a busy second has.
pub(super) const MAX_SCAN_EVENTS: usize = 50_000;

/// How many moments at which links were cut are looked at, to find out when a certain one was.
const MAX_SCAN_PARTITIONS: usize = 100;

/// How far back from a moment of the past is looked, in microseconds.
const LOOKBACK_US: u64 = 30_000_000;

/// Answers questions about a run up to the playhead.
pub(super) struct Context<'a> {
    pub session: &'a Session,
    pub world: &'a World,
    pub names: Rc<Names>,
    /// Where looking back begins, if not at the playhead.
    scan_end: Option<SimTime>,
}

// The past.

impl<'a> Context<'a> {
    pub fn new(session: &'a Session) -> Context<'a> {
        Context {
            session,
            world: session.world(),
            names: Rc::new(Names::from_world(session.world())),
            scan_end: None,
        }
    }

    /// The same, but what is looked up lies before this moment or in it, and not long before. The outline of the run knows many
    /// moments, and a long run takes long to read.
    pub fn ending_at(&self, at: Position) -> Context<'a> {
        Context {
            scan_end: Some(at.time),
            names: self.names.clone(),
            ..*self
        }
    }

    /// The same for the way of a request. If it was answered, all of that lies before the answer.
    pub fn for_request(&self, request: Option<&Operation>) -> Context<'a> {
        let answered = request.and_then(|request| match request.returned.as_ref()? {
            (at, Outcome::Answered(_)) if at.since(request.called) < LOOKBACK_US => Some(*at),
            _ => None,
        });
        Context {
            scan_end: answered.or(self.scan_end),
            names: self.names.clone(),
            ..*self
        }
    }

    /// When this happened for the last time, by the outline of the run.
    pub fn last_marker_at(&self, pred: &dyn Fn(&MarkerKind) -> bool) -> Option<Position> {
        let (markers, now) = (self.session.summary().markers(), self.world.steps());
        let mut past = markers.iter().rev().filter(|marker| marker.at.step <= now);
        past.find(|marker| pred(&marker.what))
            .map(|marker| marker.at)
    }

    /// Since when nobody leads, by the outline of the run.
    pub fn leaderless_since(&self) -> Option<Position> {
        let (lanes, now) = (
            self.session.summary().member_timelines(),
            self.world.steps(),
        );
        let ends = lanes.iter().filter_map(|lane| {
            let past = lane.stretches.partition_point(|s| s.from.step <= now);
            let mut changes = lane.stretches[..past].windows(2).rev();
            let end = changes.find(|change| change[0].standing == MemberStatus::Leader);
            end.map(|change| change[1].from)
        });
        ends.max()
    }

    /// When the link from one member to another was cut. The outline of the run knows when any link was.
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
            events.find(|event| is_cut(&event.fact)).map(position_of)
        })
    }

    /// Finds the first partition during `span` that separates `from` from some of `others`. Returns its start, and those members.
    pub fn find_partition(
        &self,
        from: NodeId,
        others: &[NodeId],
        span: RangeInclusive<Position>,
    ) -> Option<(Position, Vec<NodeId>)> {
        let all = self.session.summary().partitions().iter();
        let during =
            all.filter(|cut| cut.from <= *span.end() && cut.to.is_none_or(|to| to > *span.start()));
        during.take(MAX_SCAN_PARTITIONS).find_map(|cut| {
            let mut events = self
                .session
                .trace()
                .between(cut.from.time, cut.from.time.after(1));
            let event = events
                .find(|event| event.step == cut.from.step && as_action(&event.fact).is_some())?;
            let action = as_action(&event.fact)?;
            let cut_off = others
                .iter()
                .copied()
                .filter(|to| cuts_link(action, from, *to));
            Some((cut.from, cut_off.collect::<Vec<_>>())).filter(|(_, cut_off)| !cut_off.is_empty())
        })
    }

    /// The facts, the latest first.
    pub fn events_rev(&self) -> impl Iterator<Item = &'a TraceEvent> + use<'a> {
        let trace = self.session.trace();
        let events = match self.scan_end {
            None => trace.iter(),
            Some(at) => {
                let first = SimTime(at.0.saturating_sub(LOOKBACK_US));
                trace.between(first, SimTime(at.0 + 1))
            }
        };
        events.rev()
    }

    /// The facts of a step, the latest first.
    pub fn events_in_step(&self, step: u64) -> impl Iterator<Item = &'a TraceEvent> + use<'a> {
        let events = self.events_rev().skip_while(move |event| event.step > step);
        events.take_while(move |event| event.step == step)
    }

    /// The latest fact of this kind.
    pub fn last_event(&self, pred: &dyn Fn(&TraceEventKind) -> bool) -> Option<&'a TraceEvent> {
        self.events_rev().find(|event| pred(&event.fact))
    }

    /// The latest fact of this kind, if it happened not long ago. For facts that may never have happened, so that the
    /// search does not read a whole run in vain.
    pub fn recent_event(&self, pred: &dyn Fn(&TraceEventKind) -> bool) -> Option<&'a TraceEvent> {
        self.events_rev()
            .take(MAX_SCAN_EVENTS)
            .find(|event| pred(&event.fact))
    }

    /// The facts of this kind since the latest that is a `start`, that one included, oldest first.
    pub fn events_since(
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

    /// A message in flight for which `pred` returns true.
    pub fn find_in_flight(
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

    /// The latest loss of a message for which `pred` returns true.
    pub fn last_message_loss(
        &self,
        from: NodeId,
        to: NodeId,
        pred: &dyn Fn(&Envelope) -> bool,
    ) -> Option<&'a TraceEvent> {
        let ends = (Address::Member(from), Address::Member(to));
        self.recent_event(&|kind| match kind {
            TraceEventKind::Lost { packet, .. } => {
                endpoints_of(kind) == Some(ends) && raft_envelope(packet).is_some_and(pred)
            }
            _ => false,
        })
    }
}

/// The Raft message in a packet; `None` for the traffic of clients.
pub(super) fn raft_envelope(packet: &Packet) -> Option<&Envelope> {
    match packet {
        Packet::Raft(envelope) => Some(envelope),
        _ => None,
    }
}

// Words.

impl Context<'_> {
    /// A member's name.
    pub fn name_span(&self, id: NodeId) -> TextSpan {
        TextSpan::Member(id, self.member_term(id))
    }

    fn member_term(&self, id: NodeId) -> Term {
        term_of(self.world, id)
    }

    /// A fact as a link of the chain.
    pub fn event_reason(&self, event: &TraceEvent) -> Option<Reason> {
        let described = self.names.describe_in_session(self.session, event)?;
        Some(Reason {
            sentence: described.sentence,
            at: Some(position_of(event)),
            topic: None,
        })
    }

    /// A link of the chain about one member.
    pub fn member_reason(&self, member: NodeId, at: Option<Position>, key: Key) -> Reason {
        new_reason(at, key, &[("member", self.name_span(member))])
    }

    /// The rule as it is shown.
    pub fn rule_view(&self, rule: Rule) -> Option<RuleView> {
        let off = !self.session.options().raft.rules.is_on(rule);
        Some(RuleView {
            sentence: rules::description(rule),
            property: rules::protected_property(rule),
            section: rules::rule_source(rule),
            off: off.then(|| rules::consequence_if_off(rule)),
        })
    }
}

/// A link of the chain, with a text of the catalogue.
pub(super) fn new_reason(at: Option<Position>, key: Key, args: &[(&str, TextSpan)]) -> Reason {
    Reason {
        sentence: tr_spans(key, args),
        at,
        topic: None,
    }
}

impl Reason {
    /// Adds a topic that people can ask about next.
    pub(super) fn with_topic(mut self, topic: Topic) -> Reason {
        self.topic = Some(topic);
        self
    }
}

impl Explanation {
    /// Adds a link with a text of the catalogue, unless it is there already.
    pub(super) fn add_text(
        &mut self,
        at: Option<Position>,
        key: Key,
        args: &[(&str, TextSpan)],
    ) -> &mut Self {
        self.add(Some(new_reason(at, key, args)))
    }

    /// Adds a fact, unless it is there already.
    pub(super) fn add_event(&mut self, ctx: &Context, event: Option<&TraceEvent>) -> &mut Self {
        self.add(event.and_then(|event| ctx.event_reason(event)))
    }

    /// Adds a link, unless it is there already.
    pub(super) fn add(&mut self, reason: Option<Reason>) -> &mut Self {
        if let Some(reason) = reason.filter(|reason| !self.chain.contains(reason)) {
            self.chain.push(reason);
        }
        self
    }
}

// Obstacles.

impl Context<'_> {
    /// Why a member does not run: it crashed, or refuses to start.
    pub fn down_reason(&self, id: NodeId) -> Option<Reason> {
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
        let at = self.last_marker_at(&|kind| *kind == MarkerKind::Crashed(id))?;
        let ctx = self.ending_at(at);
        self.event_reason(ctx.last_event(
            &|kind| matches!(kind, TraceEventKind::Crashed { member, .. } if *member == id),
        )?)
    }

    /// Why nothing that a member sends reaches another one, or has an effect there.
    pub fn unreachable_reason(&self, from: NodeId, to: NodeId) -> Option<Reason> {
        if let Some(down) = self.down_reason(to) {
            return Some(down);
        }
        let ends = [("from", self.name_span(from)), ("to", self.name_span(to))];
        if !self.world.connected(from, to) {
            return Some(new_reason(
                self.link_cut_since(from, to),
                key!("why.cut"),
                &ends,
            ));
        }
        if !self.world.tls_allows_traffic(from, to) {
            return Some(new_reason(None, key!("why.expired"), &ends));
        }
        self.paused_reason(to)
    }

    /// Why a running member does nothing: its process is paused.
    pub fn paused_reason(&self, id: NodeId) -> Option<Reason> {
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

    /// Why a member receives messages but sends none: it waits for its disk.
    pub fn disk_wait_reason(&self, id: NodeId) -> Option<Reason> {
        if !self.world.member(id)?.server()?.node().awaits_disk() {
            return None;
        }
        let write = self.recent_event(
            &|kind| matches!(kind, TraceEventKind::Wrote { member, .. } if *member == id),
        );
        Some(self.member_reason(id, write.map(position_of), key!("why.awaits-disk")))
    }

    /// Why nothing becomes durable on a member's disk.
    pub fn disk_stall_reason(&self, id: NodeId) -> Option<Reason> {
        if !self.world.member(id)?.settings().stalled {
            return None;
        }
        let stall = self.recent_event(
            &|kind| matches!(as_action(kind), Some(Action::StallDisk { member }) if *member == id),
        );
        Some(self.member_reason(id, stall.map(position_of), key!("why.stalled")))
    }
}

/// The action that a fact reports, without its timing.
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

/// Whether an action cuts the link between two members.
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
