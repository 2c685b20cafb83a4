//! Why is an entry committed, or why not?

use super::case::{Case, reason};
use super::life::{Copy, CopyState, Life, is_committed, is_there, life_of};
use super::{Reason, Tone, Topic, Why, leader};
use crate::frame::Span;
use crate::members;
use crate::packets::{at, flight_of};
use crate::wording::phrase::word;
use quorum_base::SharedSort;
use quorum_cluster::{TraceEvent, TraceEventKind};
use quorum_raft::quorum::majority;
use quorum_raft::rules::Rule;
use quorum_raft::{Envelope, Event, Index, Message, Node, NodeId, ProgressState, Role, Term};
use quorum_timeline::{EntryOutcome, MarkerKind};
use quorum_words::key;

/// The question, which depends on how the entry stands.
pub(super) fn question(case: &Case, index: Index, term: Term) -> Why {
    let number = [("index", word(index))];
    if is_committed(case, index, term) {
        Why::new(Tone::Good, key!("why.entry.committed?"), &number)
    } else if is_there(case, index, term) {
        Why::new(Tone::Open, key!("why.entry.open?"), &number)
    } else {
        Why::new(Tone::Bad, key!("why.entry.gone?"), &number)
    }
}

pub(super) fn why(case: &Case, index: Index, term: Term) -> Why {
    let life = life_of(case, index, term);
    let mut why = question(case, index, term);
    why.origin(case, &life);
    match why.tone {
        Tone::Good => why.committed(case, &life),
        Tone::Bad => why.gone(case, &life),
        Tone::Open => why.add_open(case, &life),
    }
    why
}

impl Why {
    /// Who asked for the entry, and who proposed it.
    fn origin(&mut self, case: &Case, life: &Life) {
        if let Some(id) = life.operation {
            let called = case
                .last(&|fact| matches!(fact, TraceEventKind::Called { operation, .. } if *operation == id));
            let told = called.and_then(|called| case.fact(called));
            self.add(told.map(|told| told.about(Topic::Operation(id))));
        }
        if let Some((member, at)) = life.proposed {
            let fills = [
                ("member", case.member(member)),
                ("index", word(life.index)),
                ("term", word(life.term)),
            ];
            self.say(Some(at), key!("why.entry.proposed"), &fills);
        }
    }

    /// The acknowledgements up to the majority, and the commit.
    fn committed(&mut self, case: &Case, life: &Life) {
        self.rule = case.rule(Rule::MajorityQuorum);
        let Some((leader, committed)) = life.committed else {
            self.say(None, key!("why.entry.in-snapshot"), &[]);
            return;
        };
        let voters = voters_then(case, leader, committed.step);
        let copies = life.copies.iter();
        let copies = copies.filter(|copy| voters.contains(&copy.member));
        let counted = copies.filter_map(|copy| {
            let own = copy.member == leader;
            let known = if own { copy.stored } else { copy.acked };
            Some((known?, copy.member)).filter(|(at, _)| *at <= committed)
        });
        let mut counted: Vec<_> = counted.collect();
        counted.shared_sort();
        for (at, member) in &counted {
            let key = match *member == leader {
                true => key!("why.entry.own-copy"),
                false => key!("why.entry.ack"),
            };
            let fills = [
                ("member", case.member(*member)),
                ("leader", case.member(leader)),
            ];
            self.say(Some(*at), key, &fills);
        }
        // The entry up to which the leader committed in this step.
        let up_to = case
            .step(committed.step)
            .find_map(|event| match event.fact {
                TraceEventKind::Learned {
                    member,
                    event: Event::Committed { index },
                } if member == leader => Some(index),
                _ => None,
            });
        let index = up_to.unwrap_or(life.index);
        let fills = [
            ("leader", case.member(leader)),
            ("copies", word(counted.len())),
            ("voters", word(voters.len())),
            ("index", word(index)),
        ];
        let last = case.world.members().find_map(|member| {
            let node = member.server()?.node();
            node.term_at(index)
        });
        if last.is_none_or(|last| last <= life.term) {
            self.say(Some(committed), key!("why.entry.majority"), &fills);
        } else {
            // The entry was committed together with one of the leader's own term.
            self.say(Some(committed), key!("why.entry.with-later"), &fills);
            self.rule = case.rule(Rule::CommitOwnTerm);
        }
    }

    /// Adds since when nothing can undo the entry any more, or another one that has its place.
    pub(super) fn settled(&mut self, case: &Case, life: &Life) {
        let (at, key) = match life.fate(case.session) {
            EntryOutcome::Open => return,
            EntryOutcome::Certain(at) => (at, key!("why.entry.certain")),
            EntryOutcome::Gone(at) => (at, key!("why.entry.replaced")),
        };
        self.say(Some(at), key, &[("index", word(life.index))]);
    }

    /// Adds whose entry has taken the place of one that no member has any more, and since when for good.
    pub(super) fn replaced(&mut self, case: &Case, life: &Life) {
        self.too_few_copies(case, life);
        let there = case
            .world
            .members()
            .filter_map(|it| members::entry(it, life.index));
        let other = there.map(|entry| entry.term).max();
        let elected = case
            .marked(&|what| matches!(what, MarkerKind::Elected(_, term) if Some(*term) == other));
        if let Some(at) = elected {
            let led = |fact: &TraceEventKind| {
                leader::role_of(fact).is_some_and(|(_, role, _)| role == Role::Leader)
            };
            self.tell(case, case.around(at).last(&led));
        }
        self.settled(case, life);
    }

    /// Explains why no member has the entry any more.
    fn gone(&mut self, case: &Case, life: &Life) {
        self.replaced(case, life);
        // Whatever was dropped before the proposal was another entry.
        let is_later =
            |event: &&TraceEvent| life.proposed.is_none_or(|(_, at)| at.step < event.step);
        let dropped = case.recent(&|fact| {
            matches!(fact, TraceEventKind::Learned { event: Event::Truncated { from, to }, .. }
                if (*from..=*to).contains(&life.index))
        });
        let dropped = dropped.filter(is_later);
        self.tell(case, dropped);
        if dropped.is_none() {
            let lost = |fact: &TraceEventKind| matches!(fact, TraceEventKind::Crashed { lost_writes, .. } if *lost_writes > 0);
            self.tell(case, case.recent(&lost).filter(is_later));
        }
        // After a violation (a rule is off, or a disk was replaced), it may have been committed.
        if !case.session.checker().is_violated() {
            self.say(None, key!("why.entry.never-committed"), &[]);
        }
        let rule = match dropped {
            Some(_) => Rule::TruncateOnConflict,
            None => Rule::DurableAck,
        };
        self.rule = case.rule(rule);
    }

    /// Explains why the entry is not committed yet.
    pub(super) fn add_open(&mut self, case: &Case, life: &Life) {
        self.rule = case.rule(Rule::MajorityQuorum);
        self.too_few_copies(case, life);
        self.settled(case, life);
        let Some(node) = members::leading(case.world) else {
            self.say(None, key!("why.entry.no-leader"), &[]);
            self.chain.extend(leader::why(case).chain);
            return;
        };
        let has_it = life
            .copy(node.id())
            .is_some_and(|copy| copy.state.is_there());
        if !has_it {
            return self.another_leader(case, life, node);
        }
        let acked: Vec<NodeId> = voters(node)
            .iter()
            .copied()
            .filter(|id| counts(node, *id, life.index))
            .collect();
        let needed = majority(voters(node).len());
        let fills = [
            ("voters", word(voters(node).len())),
            ("needed", word(needed)),
            ("copies", word(acked.len())),
            ("leader", case.member(node.id())),
        ];
        if acked.len() >= needed && life.term < node.term() {
            return self.older_term(case, life, node, &fills);
        }
        self.say(None, key!("why.entry.too-few"), &fills);
        for id in voters(node) {
            if !acked.contains(id)
                && let Some(copy) = life.copy(*id)
            {
                self.add(missing(case, node, copy, life.index));
            }
        }
    }

    /// Explains why an entry is not committed although a majority has it: it is of an older term.
    fn older_term(&mut self, case: &Case, life: &Life, leader: &Node, fills: &[(&str, Span)]) {
        self.rule = case.rule(Rule::CommitOwnTerm);
        self.say(None, key!("why.entry.old-majority"), fills);
        let terms = [
            ("leader", case.member(leader.id())),
            ("old", word(life.term)),
            ("term", word(leader.term())),
        ];
        let elected = elected(case, leader).map(at);
        self.say(elected, key!("why.entry.older-term"), &terms);
        let mut entries = leader.entries(life.index..);
        let Some(own) = entries.find(|entry| entry.term == leader.term()) else {
            return;
        };
        let fills = [("index", word(own.index)), ("term", word(own.term))];
        let next = reason(None, key!("why.entry.will-follow"), &fills);
        self.add(Some(next.about(Topic::Entry(own.index, own.term))));
        for id in voters(leader) {
            if !counts(leader, *id, own.index) {
                let copy = life_of(case, own.index, own.term).copy(*id).cloned();
                self.add(copy.and_then(|copy| missing(case, leader, &copy, own.index)));
            }
        }
    }

    /// Explains that the leader has no such entry, so the members that have it will drop it.
    fn another_leader(&mut self, case: &Case, life: &Life, leader: &Node) {
        self.rule = case.rule(Rule::TruncateOnConflict);
        let fills = [
            ("leader", case.member(leader.id())),
            ("term", word(leader.term())),
            ("index", word(life.index)),
        ];
        let elected = elected(case, leader).map(at);
        self.say(elected, key!("why.entry.leader-lacks"), &fills);
        for copy in life.copies.iter().filter(|copy| copy.state.is_there()) {
            self.chain
                .push(case.of(copy.member, None, key!("why.entry.will-drop")));
            self.add(case.barrier(leader.id(), copy.member));
        }
    }
}

/// The voters, as a leader knew them before a step. Ids are never used twice, so if the voters are the first members
/// now, they always were.
pub(super) fn voters_then(case: &Case, leader: NodeId, step: u64) -> Vec<NodeId> {
    let first: Vec<NodeId> = case.world.options().member_ids().collect();
    if members::voters(case.world) == first {
        return first;
    }
    let mut before = case.back().filter(|event| event.step < step);
    let voters = before.find_map(|event| match &event.fact {
        TraceEventKind::Learned {
            member,
            event: Event::ConfChanged { conf },
        } if *member == leader => Some(conf.voters.clone()),
        _ => None,
    });
    voters.unwrap_or(first)
}

fn voters(leader: &Node) -> &[NodeId] {
    &leader.conf().voters
}

/// Whether a leader knows that a member has everything up to this index on its disk.
fn counts(leader: &Node, id: NodeId, index: Index) -> bool {
    if id == leader.id() {
        return leader.persisted_index() >= index;
    }
    leader
        .progress(id)
        .is_some_and(|progress| progress.match_index >= index)
}

/// The election of a leader.
fn elected<'a>(case: &Case<'a>, leader: &Node) -> Option<&'a TraceEvent> {
    let led = Some((leader.id(), Role::Leader, leader.term()));
    case.last(&|fact| leader::role_of(fact) == led)
}

/// Why a leader does not count a member's copy of an entry.
fn missing(case: &Case, leader: &Node, copy: &Copy, index: Index) -> Option<Reason> {
    let (from, to) = (leader.id(), copy.member);
    let member = ("member", case.member(to));
    let there = copy.state.is_there();
    let down = case.down(to);
    if from != to
        && (down.is_some() || !there)
        && let Some(barrier) = case.barrier(from, to)
    {
        return Some(barrier);
    }
    if copy.state == CopyState::Unsynced || from == to {
        let stalled = case.stalled(to);
        let writing = reason(copy.received, key!("why.entry.writing"), &[member]);
        return Some(stalled.or(case.paused(to)).unwrap_or(writing));
    }
    let is_ack = |envelope: &Envelope| matches!(envelope.message, Message::AppendAccepted { match_index } if match_index >= index);
    let brings = |envelope: &Envelope| match &envelope.message {
        Message::AppendRequest { entries, .. } => entries.iter().any(|entry| entry.index == index),
        Message::SnapshotRequest { snapshot } => snapshot.index >= index,
        _ => false,
    };
    let (way, is, under_way, held, gone): (_, &dyn Fn(&Envelope) -> bool, _, _, _) = if there {
        (
            (to, from),
            &is_ack,
            key!("why.entry.ack-flies"),
            key!("why.entry.ack-held"),
            key!("why.entry.ack-lost"),
        )
    } else {
        (
            (from, to),
            &brings,
            key!("why.entry.copy-flies"),
            key!("why.entry.copy-held"),
            key!("why.entry.copy-lost"),
        )
    };
    if let Some((id, flight)) = case.flight(way.0, way.1, is) {
        let left = flight.arrives.since(case.world.now());
        let fills = [
            member,
            ("time", word(crate::wording::describe::length(left))),
        ];
        let key = flight.held.map_or(under_way, |_| held);
        return Some(reason(None, key, &fills).about(Topic::Message(id)));
    }
    if there && let Some(barrier) = case.barrier(to, from) {
        return Some(barrier);
    }
    if let Some(lost) = case.lost(way.0, way.1, is) {
        let mut told = reason(Some(at(lost)), gone, &[member]);
        told.topic = flight_of(&lost.fact).map(|(id, _)| Topic::Message(id));
        return Some(told);
    }
    if let Some(waits) = case.awaits_disk(way.0) {
        return Some(waits);
    }
    let probing = leader
        .progress(to)
        .is_some_and(|progress| matches!(progress.state, ProgressState::Probe { .. }) && !there);
    let key = match (probing, there) {
        (true, _) => key!("why.entry.probing"),
        (_, true) => key!("why.entry.ack-missing"),
        _ => key!("why.entry.not-sent"),
    };
    Some(reason(None, key, &[member]))
}
