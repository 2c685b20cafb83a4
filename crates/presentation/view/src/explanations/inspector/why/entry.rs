//! The *Why?* explanation for a log entry: why it is committed, not committed yet, or discarded.

use super::context::{Context, new_reason};
use super::history::{
    CopyState, EntryCopy, EntryHistory, any_member_has, build_history, is_committed,
};
use super::{Explanation, OutcomeTone, Reason, Topic, leader};
use crate::facts::entries::markers_newest_first;
use crate::model::frame::TextSpan;
use crate::model::members::{self, log_entry};
use crate::model::packets::{event_packet, event_timeline_position};
use crate::text::wording::describe::format_us;
use crate::text::wording::spans::text_span;
use quorum_base::SharedSort;
use quorum_cluster::{TraceEvent, TraceEventKind};
use quorum_raft::quorum::majority;
use quorum_raft::rules::Rule;
use quorum_raft::{Envelope, Event, Index, Message, Node, NodeId, ProgressState, Role, Term};
use quorum_timeline::{EntryOutcome, MarkerKind, Position, Session};
use quorum_words::key;

/// Creates an explanation that has only its question so far: why the entry is committed, uncommitted or discarded.
pub(super) fn question_only_explanation(ctx: &Context, index: Index, term: Term) -> Explanation {
    let args = [("index", text_span(index))];
    if is_committed(ctx, index, term) {
        Explanation::new(OutcomeTone::Good, key!("why.entry.committed?"), &args)
    } else if any_member_has(ctx, index, term) {
        Explanation::new(OutcomeTone::Pending, key!("why.entry.open?"), &args)
    } else {
        Explanation::new(OutcomeTone::Bad, key!("why.entry.gone?"), &args)
    }
}

pub(super) fn explain(ctx: &Context, index: Index, term: Term) -> Explanation {
    let history = build_history(ctx, index, term);
    let mut explanation = question_only_explanation(ctx, index, term);
    explanation.explain_proposal(ctx, &history);
    match explanation.tone {
        OutcomeTone::Good => explanation.explain_committed(ctx, &history),
        OutcomeTone::Bad => explanation.explain_discarded(ctx, &history),
        OutcomeTone::Pending => explanation.explain_uncommitted(ctx, &history),
    }
    explanation
}

impl Explanation {
    /// Explains where the entry came from: a client sent a request, and the leader proposed it.
    fn explain_proposal(&mut self, ctx: &Context, history: &EntryHistory) {
        if let Some(id) = history.operation {
            let called = ctx
                .last_event(&|kind| matches!(kind, TraceEventKind::Called { operation, .. } if *operation == id));
            let reason = called.and_then(|called| ctx.event_reason(called));
            self.add(reason.map(|reason| reason.with_topic(Topic::Operation(id))));
        }
        if let Some((member, at)) = history.proposed {
            let args = [
                ("member", ctx.name_span(member)),
                ("index", text_span(history.index)),
                ("term", text_span(history.term)),
            ];
            self.add_text(Some(at), key!("why.entry.proposed"), &args);
        }
    }

    /// Explains why the entry is committed: lists the acknowledgements that formed a majority, then the leader's
    /// commit.
    fn explain_committed(&mut self, ctx: &Context, history: &EntryHistory) {
        self.rule = ctx.rule_view(Rule::MajorityQuorum);
        let Some((leader, committed)) = history.committed else {
            self.add_text(None, key!("why.entry.in-snapshot"), &[]);
            return;
        };
        let voters = voters_at_step(ctx, leader, committed.step);
        let counted = acks_until(history, &voters, leader, committed);
        for (at, member) in &counted {
            let key = if *member == leader {
                key!("why.entry.own-copy")
            } else {
                key!("why.entry.ack")
            };
            let args = [
                ("member", ctx.name_span(*member)),
                ("leader", ctx.name_span(leader)),
            ];
            self.add_text(Some(*at), key, &args);
        }
        // The leader's new commit index in this step.
        let mut events = ctx.events_in_step(committed.step);
        let up_to = events.find_map(|event| match event.fact {
            TraceEventKind::Learned {
                member,
                event: Event::Committed { index },
            } if member == leader => Some(index),
            _ => None,
        });
        let index = up_to.unwrap_or(history.index);
        let args = [
            ("leader", ctx.name_span(leader)),
            ("copies", text_span(counted.len())),
            ("voters", text_span(voters.len())),
            ("index", text_span(index)),
        ];
        let mut members = ctx.world.members();
        let last_term = members.find_map(|member| member.server()?.node().term_at(index));
        if last_term.is_none_or(|term| term <= history.term) {
            self.add_text(Some(committed), key!("why.entry.majority"), &args);
        } else {
            // The entry was committed indirectly, through a later entry of the leader's own term.
            self.add_text(Some(committed), key!("why.entry.with-later"), &args);
            self.rule = ctx.rule_view(Rule::CommitOwnTerm);
        }
    }

    /// Explains when the entry's fate was decided: either it could no longer be lost, or a conflicting entry was
    /// certain to replace it. Does nothing if its fate is still undecided.
    pub(super) fn explain_final_outcome(&mut self, ctx: &Context, history: &EntryHistory) {
        let (at, key) = match history.outcome(ctx.session) {
            EntryOutcome::Open => return,
            EntryOutcome::Certain(at) => (at, key!("why.entry.certain")),
            EntryOutcome::Gone(at) => (at, key!("why.entry.replaced")),
        };
        self.add_text(Some(at), key, &[("index", text_span(history.index))]);
    }

    /// Explains how a discarded entry was replaced: too few members had it, and another leader's entry took its index.
    pub(super) fn explain_replaced(&mut self, ctx: &Context, history: &EntryHistory) {
        self.explain_too_few_copies(ctx, history);
        let members = ctx.world.members();
        let entries = members.filter_map(|member| log_entry(member, history.index));
        let other = entries.map(|entry| entry.term).max();
        let elected = ctx.last_marker_position(
            &|kind| matches!(kind, MarkerKind::Elected(_, term) if Some(*term) == other),
        );
        if let Some(at) = elected {
            let is_election = |kind: &TraceEventKind| {
                leader::as_role_change(kind).is_some_and(|(_, role, _)| role == Role::Leader)
            };
            self.add_event(ctx, ctx.with_latest_time(at).last_event(&is_election));
        }
        self.explain_final_outcome(ctx, history);
    }

    /// Explains why no member has the entry any more.
    fn explain_discarded(&mut self, ctx: &Context, history: &EntryHistory) {
        self.explain_replaced(ctx, history);
        // A truncation or crash before the proposal affected a different entry.
        let is_later =
            |event: &&TraceEvent| history.proposed.is_none_or(|(_, at)| at.step < event.step);
        let dropped = ctx.find_recent_event(&|kind| {
            matches!(kind, TraceEventKind::Learned { event: Event::Truncated { from, to }, .. }
                if (*from..=*to).contains(&history.index))
        });
        let dropped = dropped.filter(is_later);
        self.add_event(ctx, dropped);
        if dropped.is_none() {
            let lost = |kind: &TraceEventKind| matches!(kind, TraceEventKind::Crashed { lost_writes, .. } if *lost_writes > 0);
            self.add_event(ctx, ctx.find_recent_event(&lost).filter(is_later));
        }
        // After a safety violation (a rule is off, or a disk was replaced), the entry may have been committed.
        if !ctx.session.checker().is_violated() {
            self.add_text(None, key!("why.entry.never-committed"), &[]);
        }
        let rule = match dropped {
            Some(_) => Rule::TruncateOnConflict,
            None => Rule::DurableAck,
        };
        self.rule = ctx.rule_view(rule);
    }

    /// Explains why the entry is not committed yet.
    pub(super) fn explain_uncommitted(&mut self, ctx: &Context, history: &EntryHistory) {
        self.rule = ctx.rule_view(Rule::MajorityQuorum);
        self.explain_too_few_copies(ctx, history);
        self.explain_final_outcome(ctx, history);
        let Some(node) = members::leader_node(ctx.world) else {
            self.add_text(None, key!("why.entry.no-leader"), &[]);
            self.reasons.extend(leader::explain(ctx).reasons);
            return;
        };
        let leader_copy = history.copy_on_member(node.id());
        if !leader_copy.is_some_and(|copy| copy.state.is_present()) {
            return self.explain_leader_lacks_entry(ctx, history, node);
        }
        let mut acked = voters(node).to_vec();
        acked.retain(|id| has_acked(node, *id, history.index));
        let needed = majority(voters(node).len());
        let args = [
            ("voters", text_span(voters(node).len())),
            ("needed", text_span(needed)),
            ("copies", text_span(acked.len())),
            ("leader", ctx.name_span(node.id())),
        ];
        if history.term < node.term() && node.options().rules.is_on(Rule::CommitOwnTerm) {
            return self.explain_older_term(ctx, history, node, &args);
        }
        self.add_text(None, key!("why.entry.too-few"), &args);
        for id in voters(node) {
            if !acked.contains(id)
                && let Some(copy) = history.copy_on_member(*id)
            {
                self.add(missing_ack_reason(ctx, node, copy, history.index));
            }
        }
    }

    /// Explains why an entry is not committed however many members have it: it is from an older term than the leader's.
    fn explain_older_term(
        &mut self,
        ctx: &Context,
        history: &EntryHistory,
        leader: &Node,
        args: &[(&str, TextSpan)],
    ) {
        self.rule = ctx.rule_view(Rule::CommitOwnTerm);
        self.add_text(None, key!("why.entry.old-majority"), args);
        let terms = [
            ("leader", ctx.name_span(leader.id())),
            ("old", text_span(history.term)),
            ("term", text_span(leader.term())),
        ];
        let elected = election_event(ctx, leader).map(event_timeline_position);
        self.add_text(elected, key!("why.entry.older-term"), &terms);
        let mut entries = leader.entries(history.index..);
        let Some(current) = entries.find(|entry| entry.term == leader.term()) else {
            return;
        };
        let (index, term) = (current.index, current.term);
        let args = [("index", text_span(index)), ("term", text_span(term))];
        let next = new_reason(None, key!("why.entry.will-follow"), &args);
        self.add(Some(next.with_topic(Topic::Entry(index, term))));
        for id in voters(leader) {
            if !has_acked(leader, *id, index) {
                let copy = build_history(ctx, index, term).copy_on_member(*id).cloned();
                self.add(copy.and_then(|copy| missing_ack_reason(ctx, leader, &copy, index)));
            }
        }
    }

    /// Explains that the leader's log lacks the entry, so the members that have it will truncate it.
    fn explain_leader_lacks_entry(&mut self, ctx: &Context, history: &EntryHistory, leader: &Node) {
        self.rule = ctx.rule_view(Rule::TruncateOnConflict);
        let args = [
            ("leader", ctx.name_span(leader.id())),
            ("term", text_span(leader.term())),
            ("index", text_span(history.index)),
        ];
        let elected = election_event(ctx, leader).map(event_timeline_position);
        self.add_text(elected, key!("why.entry.leader-lacks"), &args);
        for copy in history.copies.iter().filter(|copy| copy.state.is_present()) {
            self.reasons
                .push(ctx.member_reason(copy.member, None, key!("why.entry.will-drop")));
            self.add(ctx.unreachable_reason(leader.id(), copy.member));
        }
    }
}

/// The acknowledgements with which the leader of `term` committed an entry.
pub(crate) struct CommitQuorum {
    pub leader: NodeId,
    pub term: Term,
    pub voters: Vec<NodeId>,
    pub acked: Vec<NodeId>,
}

/// Returns `None` if the entry is not committed, or if the trace no longer shows its commit.
pub(crate) fn commit_quorum(session: &Session, index: Index, term: Term) -> Option<CommitQuorum> {
    let ctx = Context::new(session);
    let history = build_history(&ctx, index, term);
    let (leader, at) = history.committed.filter(|_| history.is_committed)?;
    let term = markers_newest_first(session).find_map(|marker| match marker.what {
        MarkerKind::Elected(id, term) if id == leader && marker.at <= at => Some(term),
        _ => None,
    })?;
    let voters = voters_at_step(&ctx, leader, at.step);
    let acks = acks_until(&history, &voters, leader, at);
    let acked = acks.into_iter().map(|(_, id)| id).collect();
    Some(CommitQuorum {
        leader,
        term,
        voters,
        acked,
    })
}

/// Returns the acknowledgements that `leader` had counted by `end`, oldest first.
fn acks_until(
    history: &EntryHistory,
    voters: &[NodeId],
    leader: NodeId,
    end: Position,
) -> Vec<(Position, NodeId)> {
    let copies = history
        .copies
        .iter()
        .filter(|copy| voters.contains(&copy.member));
    let counted = copies.filter_map(|copy| {
        let known = if copy.member == leader {
            copy.persisted
        } else {
            copy.acked
        };
        Some((known?, copy.member)).filter(|(at, _)| *at <= end)
    });
    let mut counted: Vec<_> = counted.collect();
    counted.shared_sort();
    counted
}

/// Returns the voters in `leader`'s configuration just before simulation step `step`. Searches the trace only if the
/// membership has ever changed.
pub(super) fn voters_at_step(ctx: &Context, leader: NodeId, step: u64) -> Vec<NodeId> {
    let first: Vec<NodeId> = ctx.world.options().member_ids().collect();
    let mut servers = ctx
        .world
        .members()
        .filter_map(|member| member.server())
        .peekable();
    // The store has a record for each member that ever existed, and one for the cluster version.
    let is_none_added = servers.peek().is_some()
        && servers.all(|it| it.membership().record_count() <= first.len() as u64 + 1);
    if is_none_added && members::voters(ctx.world) == first {
        return first;
    }
    let mut before = ctx.events_rev().filter(|event| event.step < step);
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

/// Returns whether the leader knows that member `id` has persisted the log up to `index`.
fn has_acked(leader: &Node, id: NodeId, index: Index) -> bool {
    if id == leader.id() {
        return leader.persisted_index() >= index;
    }
    let progress = leader.progress(id);
    progress.is_some_and(|progress| progress.match_index >= index)
}

/// Returns the trace event in which `leader` won the election for its current term.
fn election_event<'a>(ctx: &Context<'a>, leader: &Node) -> Option<&'a TraceEvent> {
    let expected = Some((leader.id(), Role::Leader, leader.term()));
    ctx.last_event(&|kind| leader::as_role_change(kind) == expected)
}

/// Explains why the leader has no acknowledgement from `copy.member` for the entry at `index`.
fn missing_ack_reason(
    ctx: &Context,
    leader: &Node,
    copy: &EntryCopy,
    index: Index,
) -> Option<Reason> {
    let (from, to) = (leader.id(), copy.member);
    let member = ("member", ctx.name_span(to));
    let has_entry = copy.state.is_present();
    let down = ctx.down_reason(to);
    if from != to
        && (down.is_some() || !has_entry)
        && let Some(barrier) = ctx.unreachable_reason(from, to)
    {
        return Some(barrier);
    }
    if copy.state == CopyState::Unsynced || from == to {
        let stalled = ctx.disk_stall_reason(to);
        let writing = new_reason(copy.received, key!("why.entry.writing"), &[member]);
        return Some(stalled.or(ctx.paused_reason(to)).unwrap_or(writing));
    }
    let is_ack = |envelope: &Envelope| matches!(envelope.message, Message::AppendAccepted { match_index } if match_index >= index);
    let has_copy = |envelope: &Envelope| match &envelope.message {
        Message::AppendRequest { entries, .. } => entries.iter().any(|entry| entry.index == index),
        Message::SnapshotRequest { snapshot } => snapshot.index >= index,
        _ => false,
    };
    // The leader waits for the member's acknowledgement or, before that, the member waits for the entry.
    let (sender, receiver) = if has_entry { (to, from) } else { (from, to) };
    let pred: &dyn Fn(&Envelope) -> bool = if has_entry { &is_ack } else { &has_copy };
    if let Some((id, flight)) = ctx.find_in_flight(sender, receiver, pred) {
        let left = flight.arrives.since(ctx.world.now());
        let args = [member, ("time", text_span(format_us(left)))];
        let key = match flight.held {
            None if has_entry => key!("why.entry.ack-flies"),
            Some(_) if has_entry => key!("why.entry.ack-held"),
            None => key!("why.entry.copy-flies"),
            Some(_) => key!("why.entry.copy-held"),
        };
        return Some(new_reason(None, key, &args).with_topic(Topic::Message(id)));
    }
    if has_entry && let Some(barrier) = ctx.unreachable_reason(to, from) {
        return Some(barrier);
    }
    if let Some(lost) = ctx.last_message_loss(sender, receiver, pred) {
        let key = if has_entry {
            key!("why.entry.ack-lost")
        } else {
            key!("why.entry.copy-lost")
        };
        let mut reason = new_reason(Some(event_timeline_position(lost)), key, &[member]);
        reason.topic = event_packet(&lost.fact).map(|(id, _)| Topic::Message(id));
        return Some(reason);
    }
    if let Some(reason) = ctx.disk_wait_reason(sender) {
        return Some(reason);
    }
    let key = match leader.progress(to).map(|progress| &progress.state) {
        _ if has_entry => key!("why.entry.ack-missing"),
        Some(ProgressState::Probe { .. }) => key!("why.entry.probing"),
        _ => key!("why.entry.not-sent"),
    };
    Some(new_reason(None, key, &[member]))
}
