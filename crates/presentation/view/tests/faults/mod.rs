//! Fault injection tests: the effect of each network, disk, process and clock fault on the simulated cluster.

mod disk;
mod network;
mod process;
mod timed;

use crate::support::sessions::*;
use quorum_cluster::{Action, ActionError, Address, LossReason, TraceEventKind};
use quorum_raft::{NodeId, Role};
use quorum_sim::{FlightId, SimTime};
use quorum_timeline::Session;

/// Performs an action that must be rejected, checks that the session doesn't advance, and returns the error.
pub(crate) fn expect_error(session: &mut Session, action: Action) -> ActionError {
    let before = (session.steps(), session.now());
    let error = session.act(action).expect_err("the action must fail");
    assert!(error.to_string().len() > 10, "{error}");
    assert_eq!((session.steps(), session.now()), before);
    error
}

pub(crate) fn role(session: &Session, id: NodeId) -> Option<Role> {
    Some(member(session, id).server()?.node().role())
}

pub(crate) fn term(session: &Session, id: NodeId) -> u64 {
    member(session, id).server().unwrap().node().term().0
}

pub(crate) fn stored_value(session: &Session, id: NodeId) -> Option<String> {
    let store = member(session, id).server()?.store();
    let kv = store.get(b"name")?;
    Some(String::from_utf8_lossy(&kv.value).into_owned())
}

/// Returns the trace events at or after `since`.
pub(crate) fn events_since(session: &Session, since: SimTime) -> Vec<(SimTime, TraceEventKind)> {
    let events = session.trace().iter().filter(|event| event.time >= since);
    events
        .map(|event| (event.time, event.fact.clone()))
        .collect()
}

pub(crate) fn link(from: NodeId, to: NodeId) -> (Address, Address) {
    (Address::Member(from), Address::Member(to))
}

/// Counts the messages sent on a link at or after `since` that were delivered, and those lost for the reason `why`.
pub(crate) fn delivered_and_lost(
    session: &Session,
    since: SimTime,
    ends: (Address, Address),
    why: LossReason,
) -> (usize, usize) {
    let mut counts = (0, 0);
    for (_, kind) in events_since(session, since) {
        match kind {
            TraceEventKind::Delivered { from, to, sent, .. }
                if (from, to) == ends && sent >= since =>
            {
                counts.0 += 1;
            }
            TraceEventKind::Lost {
                from,
                to,
                sent,
                reason,
                ..
            } if (from, to) == ends && sent >= since && reason == why => counts.1 += 1,
            _ => {}
        }
    }
    counts
}

/// Steps the simulation until a message that isn't held is in flight on the link, and returns its ID.
pub(crate) fn next_in_flight(session: &mut Session, ends: (Address, Address)) -> FlightId {
    for _ in 0..10_000 {
        let flight = session
            .world()
            .messages_in_flight()
            .find(|(_, flight)| (flight.from, flight.to) == ends && flight.held.is_none())
            .map(|(id, _)| id);
        match flight {
            Some(id) => return id,
            None => assert!(session.step()),
        }
    }
    panic!("no message was sent on the link");
}

pub(crate) fn delivered_at(session: &Session, id: FlightId) -> Option<SimTime> {
    let events = events_since(session, SimTime::ZERO);
    events.into_iter().find_map(|(time, kind)| match kind {
        TraceEventKind::Delivered { flight, .. } if flight == id => Some(time),
        _ => None,
    })
}

pub(crate) fn loss_reason(session: &Session, id: FlightId) -> Option<LossReason> {
    let events = events_since(session, SimTime::ZERO);
    events.into_iter().find_map(|(_, kind)| match kind {
        TraceEventKind::Lost { flight, reason, .. } if flight == id => Some(reason),
        _ => None,
    })
}
