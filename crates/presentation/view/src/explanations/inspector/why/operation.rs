//! The *Why?* explanation for a client operation: why it is pending, failed, was lost or returned a stale value.

use super::context::{Context, MAX_SCAN_EVENTS, as_action, new_reason, raft_envelope};
use super::history::{CopyState, EntryCopy, EntryHistory, any_member_has, build_history};
use super::vote::MessageFate;
use super::{Explanation, OutcomeTone, Reason, Topic, leader, lease_read};
use crate::facts::unhealthy_cluster::Rejection;
use crate::facts::write_state::{WriteState, write_state};
use crate::model::frame::TextSpan;
use crate::model::members::leader_node;
use crate::model::operation_lookup::{find_operation, is_retried};
use crate::model::packets::{carries_operation, event_packet, event_timeline_position};
use crate::text::wording::labels::format_call;
use crate::text::wording::names::format_duration;
use crate::text::wording::spans::{text_span, tr_spans};
use quorum_base::SharedSort;
use quorum_cluster::{
    Action, Call, ClientError, LossReason, Operation, OperationId, Outcome, Packet, TraceEvent,
    TraceEventKind,
};
use quorum_kv::{Request, Revision};
use quorum_raft::rules::Rule;
use quorum_raft::{Event, NodeId};
use quorum_timeline::{EntryOutcome, Position};
use quorum_words::key;

/// The minimum write latency, in microseconds, for a disk to count as slow.
const SLOW_DISK_US: u64 = 10_000;
/// The number of preceding client operations that `is_known_stale` checks to decide whether a read is stale.
const MAX_SCAN_OPERATIONS: usize = 200;

/// Starts the *Why?* explanation of a client operation: sets the question according to its outcome, but adds no
/// reasons. `is_stale` is whether the operation is a read that missed an earlier write.
fn question_for_outcome(ctx: &Context, operation: &Operation, is_stale: bool) -> Explanation {
    let outcome = operation.returned.as_ref().map(|(_, outcome)| outcome);
    let command = [("command", TextSpan::Code(format_call(&operation.call)))];
    let (key, tone) = match outcome {
        None if is_lost(ctx, operation) => (key!("why.operation.lost?"), OutcomeTone::Bad),
        None => (key!("why.operation.waits?"), OutcomeTone::Pending),
        Some(Outcome::Answered(_)) if is_stale => {
            (key!("why.operation.old?"), OutcomeTone::Pending)
        }
        Some(Outcome::Answered(_)) => (key!("why.operation.done?"), OutcomeTone::Good),
        Some(Outcome::Failed(_)) if is_retried(ctx.session, operation) => {
            (key!("why.operation.retried?"), OutcomeTone::Pending)
        }
        Some(Outcome::Failed(error)) if error.is_definite_failure() => {
            (key!("why.operation.failed?"), OutcomeTone::Bad)
        }
        Some(Outcome::Failed(_)) => (key!("why.operation.failed?"), OutcomeTone::Pending),
    };
    Explanation::new(tone, key, &command)
}

/// Returns the *Why?* explanation of a client operation with its question, but no reasons. To avoid searching the
/// trace, a read counts as stale only if a client had already seen a newer revision.
pub(super) fn question_only_explanation(ctx: &Context, id: OperationId) -> Explanation {
    match find_operation(ctx.session.operations(), id) {
        Some(operation) => question_for_outcome(ctx, operation, is_known_stale(ctx, operation)),
        None => Explanation::new(OutcomeTone::Pending, key!("why.operation.none"), &[]),
    }
}

/// Returns whether `operation` is a stale read: some client had already seen a newer revision when the read began.
fn is_known_stale(ctx: &Context, operation: &Operation) -> bool {
    let revision = |operation: &Operation| match &operation.returned {
        Some((at, Outcome::Answered(response))) => Some((*at, response.revision())),
        _ => None,
    };
    let (Some((_, shown)), Some(Request::Range(_))) = (revision(operation), operation.request())
    else {
        return false;
    };
    let index = usize::try_from(operation.id.0).unwrap_or(usize::MAX);
    let latest = index.saturating_sub(MAX_SCAN_OPERATIONS)..index;
    let all = ctx.session.operations();
    let mut known = latest.filter_map(|index| revision(all.get(index)?));
    known.any(|(at, known)| at <= operation.called && known > shown)
}

pub(super) fn explain(ctx: &Context, id: OperationId) -> Explanation {
    let Some(operation) = find_operation(ctx.session.operations(), id) else {
        return question_only_explanation(ctx, id);
    };
    let ctx = &ctx.until_response_to(Some(operation));
    let events = operation_events(ctx, id);
    let outcome = operation.returned.as_ref().map(|(_, outcome)| outcome);
    let history = entry_history_for_write(ctx, id);
    let stale = explain_stale_read(ctx, operation, &events);
    let mut explanation = question_for_outcome(ctx, operation, stale.is_some());
    if let Some(stale) = &stale {
        explanation
            .reasons
            .extend(stale.prior_reasons.iter().cloned());
    }
    let find =
        |pred: fn(&TraceEventKind) -> bool| events.iter().copied().find(|event| pred(&event.fact));
    let called = find(|kind| matches!(kind, TraceEventKind::Called { .. }));
    let held = find(|kind| matches!(kind, TraceEventKind::Held { .. }));
    let returned = find(|kind| matches!(kind, TraceEventKind::Returned { .. }));
    explanation.add_event(ctx, called);
    let arrived =
        explanation.explain_unless_delivered(ctx, &events, |p| matches!(p, Packet::Request { .. }));
    explanation.add_event(ctx, held);
    if let Some((at, rejection)) = Rejection::of(ctx.session, operation) {
        // All sentences describe the same check, so only the first links to it.
        let mut at = Some(at);
        explanation
            .reasons
            .extend(rejection.sentences().into_iter().map(|text| Reason {
                text,
                at: at.take(),
                topic: None,
            }));
    } else if let Some(stale) = stale {
        explanation.reasons.extend(stale.read_reasons);
        explanation.rule = stale.rule.and_then(|rule| ctx.rule_view(rule));
    } else if arrived {
        if operation.call.is_write() {
            explanation.explain_write(ctx, operation, &events, history.as_ref())
        } else {
            explanation.explain_read(ctx, operation)
        }
    }
    explanation.explain_unless_delivered(ctx, &events, |p| matches!(p, Packet::Response { .. }));
    if let Some(time) = ctx.world.next_retry_time(id) {
        let member = ctx.name_span(operation.member);
        let args = [("member", member), ("time", text_span(time))];
        explanation.add_text(None, key!("why.operation.again"), &args);
    }
    explanation.add_event(ctx, returned);
    if is_retried(ctx.session, operation) {
        explanation.explain_retry_outcome(ctx, operation);
    } else if let Some(Outcome::Failed(error)) = outcome {
        explanation.explain_failure(ctx, operation, *error, &events);
    } else if let Some(history) = &history {
        explanation.explain_lost_write(ctx, operation, history);
    }
    explanation
}

/// Returns whether an operation is a write that can no longer commit.
fn is_lost(ctx: &Context, operation: &Operation) -> bool {
    operation.request().is_some_and(Request::is_write)
        && matches!(
            write_state(ctx.session, operation),
            WriteState::RequestLost(_) | WriteState::Discarded
        )
}

/// Returns whether an operation is a serializable read, which a member serves from its own store.
fn is_serializable(operation: &Operation) -> bool {
    matches!(operation.request(), Some(Request::Range(range)) if range.serializable)
}

/// Returns the trace events that concern a client operation, oldest first.
fn operation_events<'a>(ctx: &Context<'a>, id: OperationId) -> Vec<&'a TraceEvent> {
    let called = |kind: &TraceEventKind| matches!(kind, TraceEventKind::Called { operation, .. } if *operation == id);
    let concerns_operation = |kind: &TraceEventKind| match kind {
        TraceEventKind::Held { operation, .. } | TraceEventKind::Returned { operation, .. } => {
            *operation == id
        }
        TraceEventKind::Applied { operation, .. } => *operation == Some(id),
        kind => event_packet(kind).is_some_and(|(_, packet)| carries_operation(packet, id)),
    };
    ctx.events_since_last_match(&called, &concerns_operation)
}

/// Finds the last message in `events` whose packet matches `pred`, and returns its delivery status.
fn last_message_fate<'a>(
    ctx: &Context<'a>,
    events: &[&'a TraceEvent],
    pred: fn(&Packet) -> bool,
) -> MessageFate<'a> {
    let mut latest = events.iter().rev().copied();
    let sent =
        latest.find(|e| matches!(&e.fact, TraceEventKind::Sent { packet, .. } if pred(packet)));
    MessageFate::from_send(ctx, sent)
}

impl Explanation {
    /// Returns whether the latest message that matches `pred` was delivered. If not, adds the message's status (lost,
    /// delayed or in flight) to the explanation.
    fn explain_unless_delivered(
        &mut self,
        ctx: &Context,
        events: &[&TraceEvent],
        pred: fn(&Packet) -> bool,
    ) -> bool {
        let fate = last_message_fate(ctx, events, pred);
        let end = fate.last_event.map(|end| &end.fact);
        let has_arrived = matches!(end, Some(TraceEventKind::Delivered { .. }));
        if !has_arrived {
            self.add_message_fate(ctx, fate);
        }
        has_arrived
    }

    /// Explains the progress of a client write: whether its log entry was appended, committed and applied.
    fn explain_write(
        &mut self,
        ctx: &Context,
        operation: &Operation,
        events: &[&TraceEvent],
        history: Option<&EntryHistory>,
    ) {
        self.rule = ctx.rule_view(Rule::MajorityQuorum);
        let node = ctx.world.member(operation.member).and_then(|m| m.server());
        let proposed = last_message_fate(ctx, events, |packet| raft_envelope(packet).is_some());
        if let Some(history) = history {
            let (index, term) = (history.index, history.term);
            let args = [("index", text_span(index)), ("term", text_span(term))];
            let at = history.proposed.map(|(_, at)| at);
            let entry = new_reason(at, key!("why.operation.entry"), &args);
            self.explain_forwarding(ctx, proposed);
            self.add(Some(entry.with_topic(Topic::Entry(index, term))));
            if member_with_conflict(ctx, operation, history).is_some() {
                return;
            }
            if !history.is_committed {
                return if any_member_has(ctx, index, term) {
                    self.explain_uncommitted(ctx, history)
                } else {
                    self.explain_replaced(ctx, history)
                };
            }
            let committed = history.committed.map(|(_, at)| at);
            let copies = history.copies.iter();
            let stored_until =
                |at| copies.filter(move |copy| copy.persisted.is_some() && copy.persisted <= at);
            // The last copy persisted before the commit completed the majority.
            let last = stored_until(committed).max_by_key(|copy| copy.persisted);
            self.explain_slow_disk(ctx, history, last);
            self.add_text(committed, key!("why.operation.committed"), &args);
            let local = history.copy_on_member(operation.member);
            // A member applies an entry only after it has persisted the entry itself.
            self.explain_slow_disk(
                ctx,
                history,
                local.filter(|copy| copy.persisted > committed),
            );
            let applied = local.and_then(|copy| copy.applied);
            let key = if applied.is_some() {
                key!("why.operation.applied")
            } else {
                key!("why.operation.not-applied")
            };
            let reason = ctx.member_reason(operation.member, applied, key);
            self.reasons.push(reason);
            if applied.is_none() {
                self.add(ctx.down_reason(operation.member));
                self.add(ctx.disk_wait_reason(operation.member));
            }
            return;
        }
        self.add_message_fate(ctx, proposed);
        if let Some(TraceEventKind::Lost {
            reason: LossReason::Cut,
            ..
        }) = proposed.last_event.map(|end| &end.fact)
        {
            self.add_text(None, key!("why.operation.retransmitted"), &[]);
        }
        let dropped = ctx.find_recent_event(&|kind| {
            matches!(kind, TraceEventKind::Learned { event, .. } if matches!(event, Event::Dropped { .. }))
        });
        let since = events.first().map_or(0, |called| called.step);
        self.add_event(ctx, dropped.filter(|event| event.step >= since));
        self.add(ctx.down_reason(operation.member));
        self.add(ctx.paused_reason(operation.member));
        self.add(ctx.disk_wait_reason(operation.member));
        let no_leader = node.is_some_and(|server| server.node().leader().is_none());
        if operation.returned.is_none() && no_leader && !is_lost(ctx, operation) {
            self.reasons.extend(leader::explain(ctx).reasons);
        }
    }

    /// Adds a slow disk as a reason if persisting `copy` (one member's replica of the log entry) took most of the time
    /// since the entry was proposed.
    fn explain_slow_disk(
        &mut self,
        ctx: &Context,
        history: &EntryHistory,
        copy: Option<&EntryCopy>,
    ) {
        let times = copy.and_then(|copy| Some((copy.member, copy.received?, copy.persisted?)));
        let (Some((_, proposed)), Some((member, received, persisted))) = (history.proposed, times)
        else {
            return;
        };
        let duration_us = persisted.time.since(received.time);
        if 2 * duration_us > persisted.time.since(proposed.time) && duration_us >= SLOW_DISK_US {
            let args = [
                ("member", ctx.name_span(member)),
                ("time", text_span(format_duration(duration_us))),
            ];
            self.add_text(Some(persisted), key!("why.operation.disk"), &args);
        }
    }

    /// If the client's endpoint forwarded the write to the leader, adds a sentence that says so.
    fn explain_forwarding(&mut self, ctx: &Context, proposed: MessageFate) {
        let found = proposed.send_event.and_then(|sent| {
            let (_, packet) = event_packet(&sent.fact)?;
            Some((event_timeline_position(sent), raft_envelope(packet)?))
        });
        if let Some((at, envelope)) = found {
            let args = [
                ("member", ctx.name_span(envelope.from)),
                ("leader", ctx.name_span(envelope.to)),
            ];
            self.add_text(Some(at), key!("why.operation.forwarded"), &args);
        }
    }

    /// Explains a read: a serializable read is served locally, and a linearizable one waits for a quorum.
    fn explain_read(&mut self, ctx: &Context, operation: &Operation) {
        if is_serializable(operation) {
            let local = ctx.member_reason(operation.member, None, key!("why.operation.local"));
            return self.reasons.push(local);
        }
        self.rule = ctx.rule_view(Rule::ReadFreshRound);
        if operation.returned.is_some() {
            return;
        }
        self.add(ctx.down_reason(operation.member));
        self.add(ctx.paused_reason(operation.member));
        let Some(leader) = leader_node(ctx.world) else {
            self.reasons.extend(leader::explain(ctx).reasons);
            return;
        };
        self.add(ctx.unreachable_reason(operation.member, leader.id()));
        self.add(ctx.unreachable_reason(leader.id(), operation.member));
        self.add(ctx.disk_wait_reason(operation.member));
        self.add(ctx.disk_wait_reason(leader.id()));
        let own_term = leader.term_at(leader.commit_index()) == Some(leader.term());
        let (key, rule) = if own_term {
            (key!("why.operation.unconfirmed"), Rule::ReadFreshRound)
        } else {
            (
                key!("why.operation.no-own-commit"),
                Rule::ReadAfterOwnCommit,
            )
        };
        self.rule = ctx.rule_view(rule);
        self.add_text(None, key, &[("leader", ctx.name_span(leader.id()))]);
        for id in &leader.conf().voters {
            self.add(ctx.unreachable_reason(leader.id(), *id));
        }
    }

    /// If another entry was committed in place of an acknowledged write, explains how the write was lost.
    fn explain_lost_write(&mut self, ctx: &Context, operation: &Operation, history: &EntryHistory) {
        let Some(member) = member_with_conflict(ctx, operation, history) else {
            return;
        };
        let command = [("command", TextSpan::Code(format_call(&operation.call)))];
        self.question = tr_spans(key!("why.operation.lost?"), &command);
        self.tone = OutcomeTone::Bad;
        // The loss happens after the response, which is outside the search range of `ctx`.
        let ctx = &Context::new(ctx.session);
        self.explain_replaced(ctx, history);
        let commits = |event: &&TraceEvent| {
            matches!(event.fact, TraceEventKind::Learned { member: id, event: Event::Committed { index } }
                if id == member && index >= history.index)
        };
        let recent = ctx.events_rev().take(MAX_SCAN_EVENTS);
        let committed = recent.filter(commits).last().map(event_timeline_position);
        let args = [
            ("member", ctx.name_span(member)),
            ("index", text_span(history.index)),
        ];
        self.add_text(committed, key!("why.operation.overwritten"), &args);
        let rules = ctx.session.options().raft.rules;
        let off = Rule::ALL.into_iter().find(|rule| !rules.is_on(*rule));
        self.rule = off.and_then(|rule| ctx.rule_view(rule));
    }

    /// Explains a failed operation that the client retries, by reporting the outcome of the latest retry.
    fn explain_retry_outcome(&mut self, ctx: &Context, attempt: &Operation) {
        // `session.operations()` excludes retries after the playhead.
        let retries = ctx.session.summary().retries_of_request(attempt.id);
        let retries = retries.map_while(|id| find_operation(ctx.session.operations(), id));
        let Some(last) = retries.last() else {
            self.add_text(None, key!("why.operation.retry-due"), &[]);
            return;
        };
        let key = match &last.returned {
            Some((_, Outcome::Answered(_))) => key!("why.operation.retry-succeeded"),
            Some(_) if !is_retried(ctx.session, last) => key!("why.operation.retry-failed"),
            _ => key!("why.operation.retry-open"),
        };
        let trace = ctx.session.trace();
        let mut events = trace.between(last.called, last.called.after(1));
        let called = events.find(
            |event| matches!(event.fact, TraceEventKind::Called { operation, .. } if operation == last.id),
        );
        let retry = ctx.member_reason(last.member, called.map(event_timeline_position), key);
        self.add(Some(retry.with_topic(Topic::Operation(last.id))));
    }

    /// Explains a failed operation. For a write, also says whether it took effect anyway or still might, even though
    /// the client can't know that.
    fn explain_failure(
        &mut self,
        ctx: &Context,
        operation: &Operation,
        error: ClientError,
        events: &[&TraceEvent],
    ) {
        let is_apply = |event: &&TraceEvent| matches!(event.fact, TraceEventKind::Applied { .. });
        let was_applied = events.iter().any(is_apply);
        let (summary, now) = (ctx.session.summary(), ctx.session.position());
        let fate = summary.write_outcome(operation.id, now);
        // Defragmentation and leadership transfer don't go through the Raft log.
        let is_logged = !matches!(*operation.call, Call::Defragment | Call::MoveLeader(_));
        let key = match fate {
            _ if error.is_definite_failure() => Some(key!("why.operation.certain")),
            _ if !operation.call.is_write() => None,
            _ if !is_logged => Some(key!("why.operation.unknown")),
            Some(EntryOutcome::Gone(_)) if was_applied => {
                self.tone = OutcomeTone::Bad;
                Some(key!("why.operation.undone"))
            }
            _ if was_applied => Some(key!("why.operation.executed")),
            Some(EntryOutcome::Certain(_)) => Some(key!("why.operation.will-be")),
            Some(EntryOutcome::Open) => Some(key!("why.operation.open")),
            None if ctx.world.is_write_in_flight(operation.id) => Some(key!("why.operation.open")),
            Some(EntryOutcome::Gone(_)) | None => {
                if fate.is_none() {
                    self.add_text(None, key!("why.operation.no-entry"), &[]);
                }
                self.tone = OutcomeTone::Bad;
                Some(key!("why.operation.never"))
            }
        };
        if let Some(key) = key {
            self.add_text(None, key, &[]);
        }
        // The health check is etcd's own, and no rule of Raft.
        if self.rule.is_none()
            && !is_serializable(operation)
            && error != ClientError::UnhealthyCluster
        {
            self.rule = ctx.rule_view(Rule::MajorityQuorum);
        }
    }
}

/// Returns a member that has committed a different entry at the index of an acknowledged write. This can happen only
/// after a safety violation.
fn member_with_conflict(
    ctx: &Context,
    write: &Operation,
    history: &EntryHistory,
) -> Option<NodeId> {
    if !matches!(write.returned, Some((_, Outcome::Answered(_)))) {
        return None;
    }
    let copies = history.copies.iter();
    let conflicting = copies.filter(|copy| matches!(copy.state, CopyState::Other(_)));
    conflicting.map(|copy| copy.member).find(|id| {
        let member = ctx.world.member(*id);
        member.is_some_and(|member| member.commit_index() >= history.index)
    })
}

/// Returns the history of a write's log entry, even if the entry was later discarded. Returns `None` if, at the
/// playhead, no leader has appended the entry yet.
fn entry_history_for_write(ctx: &Context, write: OperationId) -> Option<EntryHistory> {
    let (index, term) = ctx.session.summary().entry_for_write(write)?;
    // The run summary also covers writes that are proposed after the playhead.
    let history = build_history(ctx, index, term);
    history.proposed.is_some().then_some(history)
}

struct StaleReadReasons {
    /// The reasons that describe what happened before the read was invoked.
    prior_reasons: Vec<Reason>,
    /// The reasons that describe how the member served the read.
    read_reasons: Vec<Reason>,
    rule: Option<Rule>,
}

/// Explains a stale read. Returns `None` unless `operation` is a read that missed a revision which some member had
/// applied before the read began.
fn explain_stale_read(
    ctx: &Context,
    operation: &Operation,
    events: &[&TraceEvent],
) -> Option<StaleReadReasons> {
    let (_, Outcome::Answered(response)) = operation.returned.as_ref()? else {
        return None;
    };
    if !matches!(operation.request(), Some(Request::Range(_))) {
        return None;
    }
    let called = events.first()?.step;
    let (newer_at, member, revision) = find_newer_revision(ctx, called, response.revision())?;
    let args_for = |member: NodeId, revision: Revision| {
        [
            ("member", ctx.name_span(member)),
            ("revision", text_span(revision.0)),
        ]
    };
    let newer = args_for(member, revision);
    let newer = new_reason(Some(newer_at), key!("why.operation.newer"), &newer);
    let mut before = vec![newer];
    let cut = ctx.find_recent_event(&|kind| {
        matches!(
            as_action(kind),
            Some(Action::Partition { .. } | Action::CutLinks { .. } | Action::Pause { .. })
        )
    });
    if let Some(cut) = cut.filter(|cut| cut.step < called) {
        before.extend(ctx.event_reason(cut));
    }
    let response_sent = events.iter().find(|event| {
        matches!(&event.fact, TraceEventKind::Sent { packet, .. }
            if matches!(**packet, Packet::Response { .. }))
    });
    let response_sent = response_sent.map(|event| event_timeline_position(event));
    let scoped = response_sent.map(|at| ctx.with_latest_time(at));
    let lease = scoped.and_then(|scoped| lease_read::explain(&scoped, operation, called));
    if let Some(lease) = &lease {
        before.extend(lease.prior_reasons.iter().cloned());
    }
    before.shared_sort_by_key(|reason| reason.at);
    let args = args_for(operation.member, response.revision());
    // A serializable read doesn't guarantee freshness, so no rule applies.
    let (mut during, rule) = match lease {
        _ if is_serializable(operation) => {
            let reason = new_reason(None, key!("why.operation.local"), &args[..1]);
            (vec![reason], None)
        }
        Some(lease) => (lease.read_reasons, Some(lease.blamed_rule)),
        // The leader did confirm its leadership, so the data was lost or another rule is off.
        None if ctx
            .session
            .options()
            .raft
            .rules
            .switched_off()
            .all(|it| it != Rule::ReadFreshRound) =>
        {
            let recovery = ctx.session.checker().discarding_recovery();
            let reason = recovery.map(|_| new_reason(None, key!("why.violation.data"), &[]));
            (reason.into_iter().collect(), None)
        }
        None => {
            let reason = new_reason(None, key!("why.operation.must-be-fresh"), &args[..1]);
            (vec![reason], Some(Rule::ReadFreshRound))
        }
    };
    during.push(new_reason(
        response_sent,
        key!("why.operation.behind"),
        &args,
    ));
    Some(StaleReadReasons {
        prior_reasons: before,
        read_reasons: during,
        rule,
    })
}

/// Finds the last trace event before `step` in which a member applied an entry newer than revision `than`. Returns
/// `(position on the timeline, member, revision)`.
fn find_newer_revision(
    ctx: &Context,
    step: u64,
    baseline_revision: Revision,
) -> Option<(Position, NodeId, Revision)> {
    let before = ctx.events_rev().filter(|event| event.step < step);
    let mut before = before.take(MAX_SCAN_EVENTS);
    before.find_map(|event| match event.fact {
        TraceEventKind::Applied {
            member, revision, ..
        } if revision > baseline_revision => {
            Some((event_timeline_position(event), member, revision))
        }
        _ => None,
    })
}
