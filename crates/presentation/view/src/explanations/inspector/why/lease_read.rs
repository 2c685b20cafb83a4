//! Explains a stale lease-based read: why a leader relied on its leader lease after another leader was elected.
//!
//! After a heartbeat, a voter refuses to elect another leader for one election timeout, by its own clock. The lease
//! lasts one election timeout minus the allowed clock drift (Ongaro's dissertation, §6.4.1).

use super::Reason;
use super::context::{Context, MAX_SCAN_EVENTS, as_action, new_reason, raft_envelope};
use super::leader::as_role_change;
use crate::model::packets::event_timeline_position;
use crate::text::wording::spans::text_span;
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

/// The Raft rules that the safety of leader leases depends on.
const LEASE_RULES: [Rule; 4] = [
    Rule::BoundedLease,
    Rule::LeaseEndsOnTransfer,
    Rule::RestartedVoterWaits,
    Rule::LeaderStickiness,
];

/// The reasons that explain a read served under a leader lease.
pub(super) struct LeaseReadReasons {
    /// The events before the read: clock jumps, and the election of another leader.
    pub prior_reasons: Vec<Reason>,
    /// A sentence saying that the leader relied on its lease, then one for each voter whose clock ran too fast.
    pub read_reasons: Vec<Reason>,
    /// The Raft rule to blame for the stale read: the first of `LEASE_RULES` that is off, or else `Rule::BoundedLease`.
    pub blamed_rule: Rule,
}

/// Explains a read that a leader served under its leader lease, or returns `None` for any other read. `called` is the
/// step in which the client sent the request.
pub(super) fn explain(ctx: &Context, read: &Operation, called: u64) -> Option<LeaseReadReasons> {
    let raft = &ctx.world.options().raft;
    let is_linearizable =
        matches!(read.request(), Some(Request::Range(range)) if !range.serializable);
    if raft.read_mode != ReadMode::LeaseBased || !is_linearizable {
        return None;
    }
    // The earliest confirmation is the leader's. A follower that forwarded the read confirms it later.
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
    let at = Some(event_timeline_position(event));
    let mut during_read = vec![new_reason(at, key!("why.lease.relied"), &args)];
    during_read.extend(fast_clock_reasons(ctx, leader, event.time));
    let mut lease_rules = LEASE_RULES.into_iter();
    let off = lease_rules.find(|rule| !raft.rules.is_on(*rule));
    // A forward jump of a voter's clock lets it vote early; a backward jump of the leader's clock extends the lease.
    let was_set = |event: &TraceEventKind| matches!(as_action(event), Some(Action::JumpClock { member, by_us }) if (*member == leader) == (*by_us < 0));
    let events = ctx.events_rev().skip_while(|event| event.step >= called);
    let during = events.take_while(|event| event.time >= start);
    let set = during.filter(|event| was_set(&event.fact));
    let mut before: Vec<Reason> = set.filter_map(|event| ctx.event_reason(event)).collect();
    before.reverse();
    let elected = last_election_before(ctx, called).filter(|(new, _)| *new != leader);
    before.extend(elected.and_then(|(_, reason)| reason));
    Some(LeaseReadReasons {
        prior_reasons: before,
        read_reasons: during_read,
        blamed_rule: off.unwrap_or(Rule::BoundedLease),
    })
}

/// Returns the winner of the latest election before `step`, and a reason that describes the election.
fn last_election_before(ctx: &Context, step: u64) -> Option<(NodeId, Option<Reason>)> {
    let markers = ctx.session.summary().markers().iter().rev();
    let mut before = markers.filter(|marker| marker.at.step < step);
    let (at, elected) = before.find_map(|marker| match marker.what {
        MarkerKind::Elected(member, term) => Some((marker.at, (member, Role::Leader, term))),
        _ => None,
    })?;
    let is_election = |kind: &TraceEventKind| as_role_change(kind) == Some(elected);
    let event = ctx.with_latest_time(at).last_event(&is_election);
    Some((elected.0, event.and_then(|event| ctx.event_reason(event))))
}

/// Returns the start and end of the leader lease that `leader` held at `event`. The lease starts with the latest
/// heartbeat that a majority has acknowledged.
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
    // The leader itself counts toward the majority.
    let (_, since) = acks.get(majority(voters.len()).checked_sub(2)?)?;
    let is_heartbeat = |event: &&TraceEvent| {
        matches!(&event.fact, TraceEventKind::Sent { packet, .. } if raft_envelope(packet).is_some_and(|envelope| {
            envelope.from == leader
                && matches!(envelope.message, Message::Heartbeat { sent_at, .. } if sent_at == *since)
        }))
    };
    let sent = before().find(is_heartbeat)?.time;
    let lease_us = ctx.world.options().raft.lease_ticks() * TICK_US;
    let duration_us = lease_us * u64::from(PPM) / clock_speed_ppm(ctx, leader, sent);
    Some((sent, sent.after(duration_us)))
}

/// Returns a reason for each voter whose clock ran faster than the leader's by more than the allowed drift.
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

/// Returns the speed of a member's clock at `now`, in millionths of the true speed.
fn clock_speed_ppm(ctx: &Context, member: NodeId, now: SimTime) -> u64 {
    let mut past = ctx.session.past_actions();
    let rate = past.find_map(|done| clock_rate_from_action(&done.action, member, done.time, now));
    u64::from(PPM.saturating_add_signed(rate.map_or(0, |rate| rate.0)))
}

/// Returns the clock rate that `action` sets for member `id`, or `None` if it sets none or isn't in effect at `now`.
/// `since` is the time at which the action was taken.
fn clock_rate_from_action(
    action: &Action,
    id: NodeId,
    since: SimTime,
    now: SimTime,
) -> Option<ClockRate> {
    match action {
        Action::SetClockRate { member, rate } => (*member == id && since <= now).then_some(*rate),
        Action::At { action, time } => clock_rate_from_action(action, id, *time, now),
        Action::During { action, for_us } => {
            clock_rate_from_action(action, id, since, now).filter(|_| now < since.after(*for_us))
        }
        _ => None,
    }
}
