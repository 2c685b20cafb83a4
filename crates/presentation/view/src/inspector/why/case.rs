//! Looks up facts of the past, and what stands between two members.
//!
//! All of `why` reads the trace through here.

use super::{Reason, RuleView, Topic, Why};
use crate::frame::Span;
use crate::member_names::Names;
use crate::members::term_of;
use crate::packets::{at, ends_of};
use crate::rules;
use crate::wording::phrase::phrase;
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

/// How many facts [`Case::recent`] looks at: more than a busy second has.
pub(super) const LOOK_BACK: usize = 50_000;

/// How many moments at which links were cut are looked at, to find out when a certain one was.
const CUTS: usize = 100;

/// How far back from a moment of the past is looked, in microseconds.
const AROUND_US: u64 = 30_000_000;

/// Answers questions about a run up to the playhead.
pub(super) struct Case<'a> {
    pub session: &'a Session,
    pub world: &'a World,
    pub names: Rc<Names>,
    /// Where looking back begins, if not at the playhead.
    from: Option<SimTime>,
}

// The past.

impl<'a> Case<'a> {
    pub fn new(session: &'a Session) -> Case<'a> {
        Case {
            session,
            world: session.world(),
            names: Rc::new(Names::of(session.world())),
            from: None,
        }
    }

    /// The same, but what is looked up lies before this moment or in it, and not long before. The outline of the run knows many
    /// moments, and a long run takes long to read.
    pub fn around(&self, at: Position) -> Case<'a> {
        Case {
            from: Some(at.time),
            names: self.names.clone(),
            ..*self
        }
    }

    /// The same for the way of a request. If it was answered, all of that lies before the answer.
    pub fn for_request(&self, request: Option<&Operation>) -> Case<'a> {
        let answered = request.and_then(|request| match request.returned.as_ref()? {
            (at, Outcome::Answered(_)) if at.since(request.called) < AROUND_US => Some(*at),
            _ => None,
        });
        Case {
            from: answered.or(self.from),
            names: self.names.clone(),
            ..*self
        }
    }

    /// When this happened for the last time, by the outline of the run.
    pub fn marked(&self, is: &dyn Fn(&MarkerKind) -> bool) -> Option<Position> {
        let (marks, now) = (self.session.summary().markers(), self.world.steps());
        let mut past = marks.iter().rev().filter(|mark| mark.at.step <= now);
        past.find(|mark| is(&mark.what)).map(|mark| mark.at)
    }

    /// Since when nobody leads, by the outline of the run.
    pub fn vacant_since(&self) -> Option<Position> {
        let (lanes, now) = (
            self.session.summary().member_timelines(),
            self.world.steps(),
        );
        let ends = lanes.iter().filter_map(|lane| {
            let past = lane.stretches.partition_point(|it| it.from.step <= now);
            let mut changes = lane.stretches[..past].windows(2).rev();
            let end = changes.find(|change| change[0].standing == MemberStatus::Leader);
            end.map(|change| change[1].from)
        });
        ends.max()
    }

    /// When the link from one member to another was cut. The outline of the run knows when any link was.
    fn cut_since(&self, from: NodeId, to: NodeId) -> Option<Position> {
        let (cuts_so_far, now) = (self.session.summary().partitions(), self.world.steps());
        let past = cuts_so_far.iter().rev().map(|cut| cut.from);
        let mut past = past.filter(|cut| cut.step <= now).take(CUTS);
        let is_cut =
            |fact: &TraceEventKind| acted(fact).is_some_and(|action| cuts(action, from, to));
        past.find_map(|cut| {
            let then = SimTime(cut.time.0 + 1);
            let mut facts = self.session.trace().between(cut.time, then).rev();
            facts.find(|event| is_cut(&event.fact)).map(at)
        })
    }

    /// Finds the first partition during `span` that separates `from` from some of `others`. Returns its start, and those members.
    pub fn partition(
        &self,
        from: NodeId,
        others: &[NodeId],
        span: RangeInclusive<Position>,
    ) -> Option<(Position, Vec<NodeId>)> {
        let all = self.session.summary().partitions().iter();
        let during =
            all.filter(|cut| cut.from <= *span.end() && cut.to.is_none_or(|to| to > *span.start()));
        during.take(CUTS).find_map(|cut| {
            let mut then = self
                .session
                .trace()
                .between(cut.from.time, cut.from.time.after(1));
            let event =
                then.find(|event| event.step == cut.from.step && acted(&event.fact).is_some())?;
            let action = acted(&event.fact)?;
            let apart = others.iter().copied().filter(|to| cuts(action, from, *to));
            Some((cut.from, apart.collect::<Vec<_>>())).filter(|(_, apart)| !apart.is_empty())
        })
    }

    /// The facts, the latest first.
    pub fn back(&self) -> impl Iterator<Item = &'a TraceEvent> + use<'a> {
        let trace = self.session.trace();
        let facts = match self.from {
            None => trace.iter(),
            Some(at) => {
                let first = SimTime(at.0.saturating_sub(AROUND_US));
                trace.between(first, SimTime(at.0 + 1))
            }
        };
        facts.rev()
    }

    /// The facts of a step, the latest first.
    pub fn step(&self, step: u64) -> impl Iterator<Item = &'a TraceEvent> + use<'a> {
        let facts = self.back().skip_while(move |event| event.step > step);
        facts.take_while(move |event| event.step == step)
    }

    /// The latest fact of this kind.
    pub fn last(&self, is: &dyn Fn(&TraceEventKind) -> bool) -> Option<&'a TraceEvent> {
        self.back().find(|event| is(&event.fact))
    }

    /// The latest fact of this kind, if it happened not long ago. For facts that may never have happened, so that the
    /// search does not read a whole run in vain.
    pub fn recent(&self, is: &dyn Fn(&TraceEventKind) -> bool) -> Option<&'a TraceEvent> {
        self.back().take(LOOK_BACK).find(|event| is(&event.fact))
    }

    /// The facts of this kind since the latest that is a `start`, that one included, oldest first.
    pub fn since(
        &self,
        start: &dyn Fn(&TraceEventKind) -> bool,
        is: &dyn Fn(&TraceEventKind) -> bool,
    ) -> Vec<&'a TraceEvent> {
        let mut found = Vec::new();
        for event in self.back() {
            let first = start(&event.fact);
            if first || is(&event.fact) {
                found.push(event);
            }
            if first {
                break;
            }
        }
        found.reverse();
        found
    }

    /// A message in flight for which `is` returns true.
    pub fn flight(
        &self,
        from: NodeId,
        to: NodeId,
        is: &dyn Fn(&Envelope) -> bool,
    ) -> Option<(FlightId, &Flight<Address, Arc<Packet>>)> {
        let ends = (Address::Member(from), Address::Member(to));
        let mut flights = self.world.messages_in_flight();
        flights.find(|(_, flight)| {
            (flight.from, flight.to) == ends && envelope(&flight.payload).is_some_and(is)
        })
    }

    /// The latest loss of a message for which `is` returns true.
    pub fn lost(
        &self,
        from: NodeId,
        to: NodeId,
        is: &dyn Fn(&Envelope) -> bool,
    ) -> Option<&'a TraceEvent> {
        let ends = (Address::Member(from), Address::Member(to));
        self.recent(&|fact| match fact {
            TraceEventKind::Lost { packet, .. } => {
                ends_of(fact) == Some(ends) && envelope(packet).is_some_and(is)
            }
            _ => false,
        })
    }
}

/// The Raft message in a packet; `None` for the traffic of clients.
pub(super) fn envelope(packet: &Packet) -> Option<&Envelope> {
    match packet {
        Packet::Raft(envelope) => Some(envelope),
        _ => None,
    }
}

// Words.

impl Case<'_> {
    /// A member's name.
    pub fn member(&self, id: NodeId) -> Span {
        Span::Member(id, self.term(id))
    }

    fn term(&self, id: NodeId) -> Term {
        term_of(self.world, id)
    }

    /// A fact as a link of the chain.
    pub fn fact(&self, event: &TraceEvent) -> Option<Reason> {
        let described = self.names.describe_in(self.session, event)?;
        Some(Reason {
            sentence: described.sentence,
            at: Some(at(event)),
            topic: None,
        })
    }

    /// A link of the chain about one member.
    pub fn of(&self, member: NodeId, at: Option<Position>, key: Key) -> Reason {
        reason(at, key, &[("member", self.member(member))])
    }

    /// The rule as it is shown.
    pub fn rule(&self, rule: Rule) -> Option<RuleView> {
        let off = !self.session.options().raft.rules.is_on(rule);
        Some(RuleView {
            sentence: rules::sentence(rule),
            property: rules::protects(rule),
            section: rules::section(rule),
            off: off.then(|| rules::without(rule)),
        })
    }
}

/// A link of the chain, with a text of the catalogue.
pub(super) fn reason(at: Option<Position>, key: Key, fills: &[(&str, Span)]) -> Reason {
    Reason {
        sentence: phrase(key, fills),
        at,
        topic: None,
    }
}

impl Reason {
    /// Adds a topic that people can ask about next.
    pub(super) fn about(mut self, topic: Topic) -> Reason {
        self.topic = Some(topic);
        self
    }
}

impl Why {
    /// Adds a link with a text of the catalogue, unless it is there already.
    pub(super) fn say(
        &mut self,
        at: Option<Position>,
        key: Key,
        fills: &[(&str, Span)],
    ) -> &mut Self {
        self.add(Some(reason(at, key, fills)))
    }

    /// Adds a fact, unless it is there already.
    pub(super) fn tell(&mut self, case: &Case, event: Option<&TraceEvent>) -> &mut Self {
        self.add(event.and_then(|event| case.fact(event)))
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

impl Case<'_> {
    /// Why a member does not run: it crashed, or refuses to start.
    pub fn down(&self, id: NodeId) -> Option<Reason> {
        let member = self.world.member(id)?;
        if member.server().is_some() {
            return None;
        }
        if member.failure().is_some() {
            let ended = self.last(
                &|fact| matches!(fact, TraceEventKind::FailedToStart { member, .. } if *member == id),
            )?;
            return Some(self.fact(ended)?.about(Topic::Start(id)));
        }
        let at = self.marked(&|what| *what == MarkerKind::Crashed(id))?;
        let then = self.around(at);
        self.fact(then.last(
            &|fact| matches!(fact, TraceEventKind::Crashed { member, .. } if *member == id),
        )?)
    }

    /// Why nothing that a member sends reaches another one, or has an effect there.
    pub fn barrier(&self, from: NodeId, to: NodeId) -> Option<Reason> {
        if let Some(down) = self.down(to) {
            return Some(down);
        }
        let ends = [("from", self.member(from)), ("to", self.member(to))];
        if !self.world.connected(from, to) {
            return Some(reason(self.cut_since(from, to), key!("why.cut"), &ends));
        }
        if !self.world.tls_allows_traffic(from, to) {
            return Some(reason(None, key!("why.expired"), &ends));
        }
        self.paused(to)
    }

    /// Why a running member does nothing: its process is paused.
    pub fn paused(&self, id: NodeId) -> Option<Reason> {
        if !self.world.member(id)?.settings().paused {
            return None;
        }
        let mut lanes = self.session.summary().member_timelines().iter();
        let lane = lanes.find(|lane| lane.member == id)?;
        let mut past = lane.stretches.iter().rev();
        let now = past.find(|stretch| stretch.from.step <= self.world.steps())?;
        let is_known = now.standing == MemberStatus::Paused;
        is_known.then(|| self.of(id, Some(now.from), key!("why.paused")))
    }

    /// Why a member receives messages but sends none: it waits for its disk.
    pub fn awaits_disk(&self, id: NodeId) -> Option<Reason> {
        if !self.world.member(id)?.server()?.node().awaits_disk() {
            return None;
        }
        let began = self
            .recent(&|fact| matches!(fact, TraceEventKind::Wrote { member, .. } if *member == id));
        Some(self.of(id, began.map(at), key!("why.awaits-disk")))
    }

    /// Why nothing becomes durable on a member's disk.
    pub fn stalled(&self, id: NodeId) -> Option<Reason> {
        if !self.world.member(id)?.settings().stalled {
            return None;
        }
        let stall = self.recent(
            &|fact| matches!(acted(fact), Some(Action::StallDisk { member }) if *member == id),
        );
        Some(self.of(id, stall.map(at), key!("why.stalled")))
    }
}

/// The action that a fact reports, without its timing.
pub(super) fn acted(fact: &TraceEventKind) -> Option<&Action> {
    let TraceEventKind::Acted(action) = fact else {
        return None;
    };
    let mut action = &**action;
    while let Action::During { action: inner, .. } = action {
        action = inner;
    }
    Some(action)
}

/// Whether an action cuts the link between two members.
fn cuts(action: &Action, from: NodeId, to: NodeId) -> bool {
    match action {
        Action::Partition { groups } => {
            let side = |id: NodeId| groups.iter().position(|group| group.contains(&id));
            side(from) != side(to)
        }
        Action::CutLinks { links } => links.contains(from, to),
        _ => false,
    }
}
