//! Why could a leader answer by its lease although another one had been elected?
//!
//! Each voter promises to elect nobody else for an election timeout, by its own clock. The lease of the leader is shorter
//! than that, by as much as clocks may differ (dissertation §6.4.1).

use super::Reason;
use super::case::{Case, LOOK_BACK, acted, envelope, reason};
use super::leader::role_of;
use crate::packets::at;
use crate::wording::phrase::word;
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
const RULES: [Rule; 4] = [
    Rule::BoundedLease,
    Rule::LeaseEndsOnTransfer,
    Rule::RestartedVoterWaits,
    Rule::LeaderStickiness,
];

/// A read that was answered by lease.
pub(super) struct Lease {
    /// What happened before: a clock was set, and another member was elected.
    pub before: Vec<Reason>,
    /// That the leader relied on its lease, and which clocks were too fast for that.
    pub relied: Vec<Reason>,
    /// What the lease would have needed: a rule that is off, if any is.
    pub rule: Rule,
}

/// Explains a read that a leader answered by its lease; `None` if it did not. `called`: the step in which the client asked.
pub(super) fn explain(case: &Case, read: &Operation, called: u64) -> Option<Lease> {
    let raft = &case.world.options().raft;
    let asks_leader = matches!(read.request(), Some(Request::Range(range)) if !range.serializable);
    if raft.read_mode != ReadMode::LeaseBased || !asks_leader {
        return None;
    }
    // The leader confirms it first, and then perhaps the member that has asked the leader.
    let since = || case.back().take_while(|event| event.step >= called);
    let confirmed = since().filter_map(|event| match &event.fact {
        TraceEventKind::Learned {
            member,
            event: Event::ReadConfirmed { read: asked, .. },
        } if asked.node == read.member => Some((event, *member, *asked)),
        _ => None,
    });
    let (event, leader, asked) = confirmed.last()?;
    // A read that waits for a round of heartbeats needs no lease.
    let waits = |event: &TraceEvent| matches!(event.fact, TraceEventKind::Learned { event: Event::ReadWaits { read }, .. } if read == asked);
    if since().any(waits) {
        return None;
    }
    let (began, ends) = lease(case, leader, event)?;
    if ends <= event.time && raft.rules.is_on(Rule::BoundedLease) {
        return None;
    }
    let fills = [("leader", case.member(leader)), ("time", word(ends))];
    let mut relied = vec![reason(Some(at(event)), key!("why.lease.relied"), &fills)];
    relied.extend(clocks(case, leader, event.time));
    let off = RULES.into_iter().find(|rule| !raft.rules.is_on(*rule));
    // Set forward, the clock of a voter ends its promise; set back, that of the leader prolongs the lease.
    let was_set = |fact: &TraceEventKind| matches!(acted(fact), Some(Action::JumpClock { member, by_us }) if (*member == leader) == (*by_us < 0));
    let facts = case.back().skip_while(|fact| fact.step >= called);
    let during = facts.take_while(|fact| fact.time >= began);
    let set = during.filter(|event| was_set(&event.fact));
    let mut before: Vec<Reason> = set.filter_map(|event| case.fact(event)).collect();
    before.reverse();
    let elected = elected(case, called).filter(|(new, _)| *new != leader);
    before.extend(elected.and_then(|(_, told)| told));
    Some(Lease {
        before,
        relied,
        rule: off.unwrap_or(Rule::BoundedLease),
    })
}

/// The latest election before a step.
fn elected(case: &Case, step: u64) -> Option<(NodeId, Option<Reason>)> {
    let marks = case.session.summary().markers().iter().rev();
    let mut before = marks.filter(|mark| mark.at.step < step);
    let (at, elected) = before.find_map(|mark| match mark.what {
        MarkerKind::Elected(member, term) => Some((mark.at, (member, Role::Leader, term))),
        _ => None,
    })?;
    let fact = case.around(at).last(&|fact| role_of(fact) == Some(elected));
    Some((elected.0, fact.and_then(|fact| case.fact(fact))))
}

/// When the lease began and ended on which a leader relied in this event: it counts from the latest heartbeat that a
/// majority had answered.
fn lease(case: &Case, leader: NodeId, event: &TraceEvent) -> Option<(SimTime, SimTime)> {
    let voters = case.world.conf_state().voters;
    let before = || {
        let facts = case.back().skip_while(|fact| fact.step >= event.step);
        facts.take(LOOK_BACK)
    };
    let mut answered: Vec<(NodeId, u64)> = Vec::new();
    for event in before() {
        if let TraceEventKind::Delivered { packet, .. } = &event.fact
            && let Some(envelope) = envelope(packet)
            && let Message::HeartbeatResponse { sent_at, .. } = envelope.message
            && envelope.to == leader
            && voters.contains(&envelope.from)
            && answered.iter().all(|(voter, _)| *voter != envelope.from)
        {
            answered.push((envelope.from, sent_at));
            if answered.len() + 1 == voters.len() {
                break;
            }
        }
    }
    answered.shared_sort_by_key(|(_, sent_at)| Reverse(*sent_at));
    // The leader itself is one of the majority.
    let (_, since) = answered.get(majority(voters.len()).checked_sub(2)?)?;
    let is_heartbeat = |event: &&TraceEvent| {
        matches!(&event.fact, TraceEventKind::Sent { packet, .. } if envelope(packet).is_some_and(|envelope| {
            envelope.from == leader
                && matches!(envelope.message, Message::Heartbeat { sent_at, .. } if sent_at == *since)
        }))
    };
    let sent = before().find(is_heartbeat)?.time;
    let lease_us = case.world.options().raft.lease_ticks() * TICK_US;
    let lasts_us = lease_us * u64::from(PPM) / speed(case, leader, sent);
    Some((sent, sent.after(lasts_us)))
}

/// The voters whose clocks were so much faster than that of the leader that they kept their promise for too short.
fn clocks(case: &Case, leader: NodeId, then: SimTime) -> Vec<Reason> {
    let drift = case.world.options().raft.clock_drift_permille;
    let own = speed(case, leader, then);
    let voters = case.world.conf_state().voters.into_iter();
    let speeds = voters.map(|voter| (voter, speed(case, voter, then)));
    let fast = speeds.filter(|(_, speed)| speed * (1_000 - drift) > own * 1_000);
    let told = fast.map(|(voter, speed)| {
        let fills = [
            ("member", case.member(voter)),
            ("leader", case.member(leader)),
            ("percent", word(speed * 100 / own - 100)),
            ("allowed", word(drift / 10)),
        ];
        reason(None, key!("why.lease.clock"), &fills)
    });
    told.collect()
}

/// How many millionths of a second a member's clock advanced in a second at this time.
fn speed(case: &Case, member: NodeId, then: SimTime) -> u64 {
    let mut past = case.session.past_actions();
    let rate = past.find_map(|done| rate(&done.action, member, done.time, then));
    PPM.saturating_add_signed(rate.map_or(0, |rate| rate.0))
        .into()
}

/// The rate that an action of this time gives to a member's clock, if it was in force then.
fn rate(action: &Action, of: NodeId, since: SimTime, then: SimTime) -> Option<ClockRate> {
    match action {
        Action::SetClockRate { member, rate } => (*member == of && since <= then).then_some(*rate),
        Action::At { action, time } => rate(action, of, *time, then),
        Action::During { action, for_us } => {
            rate(action, of, since, then).filter(|_| then < since.after(*for_us))
        }
        _ => None,
    }
}
