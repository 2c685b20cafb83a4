//! Why could a leader answer by its lease although another one had been elected?
//!
//! Each voter promises to elect nobody else for an election timeout, by its own clock. The lease of the leader is shorter
//! than that, by as much as clocks may differ (dissertation §6.4.1).

use super::Reason;
use super::context::{Context, MAX_SCAN_EVENTS, as_action, new_reason, raft_envelope};
use super::leader::as_role_change;
use crate::packets::position_of;
use crate::wording::spans::text_span;
use quorum_base::SharedSort;
use quorum_cluster::{Action, Operation, TICK_US, TraceEvent, TraceEventKind};
use quorum_kv::Request;
use quorum_raft::quorum::majority;
use quorum_raft::rules::Rule;
use quorum_raft::{Event, Message, NodeId, ReadMode, Role};
use quorum_sim::{ClockRate, PPM, SimTime};
use quorum_timeline::MarkerKind;
use quorum_words::key;
use std::cmp::Reverse;

/// The rules on which leases rest.
const LEASE_RULES: [Rule; 4] = [
    Rule::BoundedLease,
    Rule::LeaseEndsOnTransfer,
    Rule::RestartedVoterWaits,
    Rule::LeaderStickiness,
];

/// A read that was answered by lease.
pub(super) struct LeaseReadReasons {
    /// What happened before: a clock was set, and another member was elected.
    pub before_read: Vec<Reason>,
    /// That the leader relied on its lease, and which clocks were too fast for that.
    pub during_read: Vec<Reason>,
    /// What the lease would have needed: a rule that is off, if any is.
    pub blamed_rule: Rule,
}

/// Explains a read that a leader answered by its lease; `None` if it did not. `called`: the step in which the client asked.
pub(super) fn explain(ctx: &Context, read: &Operation, called: u64) -> Option<LeaseReadReasons> {
    let raft = &ctx.world.options().raft;
    let is_linearizable =
        matches!(read.request(), Some(Request::Range(range)) if !range.serializable);
    if raft.read_mode != ReadMode::LeaseBased || !is_linearizable {
        return None;
    }
    // The leader confirms it first, and then perhaps the member that has asked the leader.
    let since = || ctx.events_rev().take_while(|event| event.step >= called);
    let confirmed = since().filter_map(|event| match &event.fact {
        TraceEventKind::Learned {
            member,
            event: Event::ReadConfirmed { read: request, .. },
        } if request.node == read.member => Some((event, *member, *request)),
        _ => None,
    });
    let (event, leader, request) = confirmed.last()?;
    // A read that waits for a round of heartbeats needs no lease.
    let waits = |event: &TraceEvent| matches!(event.fact, TraceEventKind::Learned { event: Event::ReadWaits { read }, .. } if read == request);
    if since().any(waits) {
        return None;
    }
    let (start, ends) = lease_interval(ctx, leader, event)?;
    if ends <= event.time && raft.rules.is_on(Rule::BoundedLease) {
        return None;
    }
    let args = [("leader", ctx.name_span(leader)), ("time", text_span(ends))];
    let mut relied = vec![new_reason(
        Some(position_of(event)),
        key!("why.lease.relied"),
        &args,
    )];
    relied.extend(fast_clock_reasons(ctx, leader, event.time));
    let off = LEASE_RULES
        .into_iter()
        .find(|rule| !raft.rules.is_on(*rule));
    // Set forward, the clock of a voter ends its promise; set back, that of the leader prolongs the lease.
    let was_set = |event: &TraceEventKind| matches!(as_action(event), Some(Action::JumpClock { member, by_us }) if (*member == leader) == (*by_us < 0));
    let events = ctx.events_rev().skip_while(|event| event.step >= called);
    let during = events.take_while(|event| event.time >= start);
    let set = during.filter(|event| was_set(&event.fact));
    let mut before: Vec<Reason> = set.filter_map(|event| ctx.event_reason(event)).collect();
    before.reverse();
    let elected = last_election_before(ctx, called).filter(|(new, _)| *new != leader);
    before.extend(elected.and_then(|(_, reason)| reason));
    Some(LeaseReadReasons {
        before_read: before,
        during_read: relied,
        blamed_rule: off.unwrap_or(Rule::BoundedLease),
    })
}

/// The latest election before a step.
fn last_election_before(ctx: &Context, step: u64) -> Option<(NodeId, Option<Reason>)> {
    let markers = ctx.session.summary().markers().iter().rev();
    let mut before = markers.filter(|marker| marker.at.step < step);
    let (at, elected) = before.find_map(|marker| match marker.what {
        MarkerKind::Elected(member, term) => Some((marker.at, (member, Role::Leader, term))),
        _ => None,
    })?;
    let fact = ctx
        .ending_at(at)
        .last_event(&|fact| as_role_change(fact) == Some(elected));
    Some((elected.0, fact.and_then(|fact| ctx.event_reason(fact))))
}

/// When the lease began and ended on which a leader relied in this event: it counts from the latest heartbeat that a
/// majority had answered.
fn lease_interval(ctx: &Context, leader: NodeId, event: &TraceEvent) -> Option<(SimTime, SimTime)> {
    let voters = ctx.world.conf_state().voters;
    let before = || {
        let events = ctx.events_rev().skip_while(|e| e.step >= event.step);
        events.take(MAX_SCAN_EVENTS)
    };
    let mut acks: Vec<(NodeId, u64)> = Vec::new();
    for event in before() {
        if let TraceEventKind::Delivered { packet, .. } = &event.fact
            && let Some(envelope) = raft_envelope(packet)
            && let Message::HeartbeatResponse { sent_at, .. } = envelope.message
            && envelope.to == leader
            && voters.contains(&envelope.from)
            && acks.iter().all(|(voter, _)| *voter != envelope.from)
        {
            acks.push((envelope.from, sent_at));
            if acks.len() + 1 == voters.len() {
                break;
            }
        }
    }
    acks.shared_sort_by_key(|(_, sent_at)| Reverse(*sent_at));
    // The leader itself is one of the majority.
    let (_, since) = acks.get(majority(voters.len()).checked_sub(2)?)?;
    let is_heartbeat = |event: &&TraceEvent| {
        matches!(&event.fact, TraceEventKind::Sent { packet, .. } if raft_envelope(packet).is_some_and(|envelope| {
            envelope.from == leader
                && matches!(envelope.message, Message::Heartbeat { sent_at, .. } if sent_at == *since)
        }))
    };
    let sent = before().find(is_heartbeat)?.time;
    let lease_us = ctx.world.options().raft.lease_ticks() * TICK_US;
    let lasts_us = lease_us * u64::from(PPM) / clock_speed_ppm(ctx, leader, sent);
    Some((sent, sent.after(lasts_us)))
}

/// The voters whose clocks were so much faster than that of the leader that they kept their promise for too short.
fn fast_clock_reasons(ctx: &Context, leader: NodeId, now: SimTime) -> Vec<Reason> {
    let drift = ctx.world.options().raft.clock_drift_permille;
    let leader_speed = clock_speed_ppm(ctx, leader, now);
    let voters = ctx.world.conf_state().voters.into_iter();
    let speeds = voters.map(|voter| (voter, clock_speed_ppm(ctx, voter, now)));
    let fast = speeds.filter(|(_, speed)| speed * (1_000 - drift) > leader_speed * 1_000);
    let reasons = fast.map(|(voter, speed)| {
        let args = [
            ("member", ctx.name_span(voter)),
            ("leader", ctx.name_span(leader)),
            ("percent", text_span(speed * 100 / leader_speed - 100)),
            ("allowed", text_span(drift / 10)),
        ];
        new_reason(None, key!("why.lease.clock"), &args)
    });
    reasons.collect()
}

/// How many millionths of a second a member's clock advanced in a second at this time.
fn clock_speed_ppm(ctx: &Context, member: NodeId, now: SimTime) -> u64 {
    let mut past = ctx.session.past_actions();
    let rate = past.find_map(|done| rate_set_by(&done.action, member, done.time, now));
    PPM.saturating_add_signed(rate.map_or(0, |rate| rate.0))
        .into()
}

/// The rate that an action of this time gives to a member's clock, if it was in force then.
fn rate_set_by(action: &Action, id: NodeId, since: SimTime, now: SimTime) -> Option<ClockRate> {
    match action {
        Action::SetClockRate { member, rate } => (*member == id && since <= now).then_some(*rate),
        Action::At { action, time } => rate_set_by(action, id, *time, now),
        Action::During { action, for_us } => {
            rate_set_by(action, id, since, now).filter(|_| now < since.after(*for_us))
        }
        _ => None,
    }
}
