//! View models of network messages that are in flight or were recently lost.

use crate::facts::kubernetes::is_keepalive_packet;
use crate::model::frame::{InFlightMessageView, LostMessageView};
use crate::model::member_names::Names;
use crate::model::packets::{event_endpoints, event_packet};
use crate::text::wording::describe::loss_reason_keys;
use crate::text::wording::labels::MessageLabel;
use quorum_cluster::{Address, Packet, TraceEvent, TraceEventKind, World};
use quorum_sim::{Flight, FlightId, SimTime};
use quorum_timeline::Session;
use quorum_words::tr_with;
use std::sync::Arc;

/// The time for which a lost message stays visible, in microseconds of virtual time.
const LOSS_VISIBLE_US: u64 = 25_000;

/// A function that labels a message, given its sender and receiver.
pub(crate) type MessageLabeller<'a> =
    &'a dyn Fn(&World, (Address, Address), &Packet, &Names) -> MessageLabel;

pub(crate) fn labelled_flight(
    (id, flight): (FlightId, &Flight<Address, Arc<Packet>>),
    world: &World,
    names: &Names,
    label: MessageLabeller,
) -> InFlightMessageView {
    let times = (flight.departs, flight.arrives);
    let label = label(world, (flight.from, flight.to), &flight.payload, names);
    InFlightMessageView {
        held_since: flight.held.map(|hold| hold.since),
        ..flight_view(id, (flight.from, flight.to), times, label)
    }
}

/// Labels a message. The keepalive traffic of the Kubernetes demo gets an empty label.
pub(crate) fn default_label(
    world: &World,
    ends: (Address, Address),
    packet: &Packet,
    names: &Names,
) -> MessageLabel {
    let mut label = names.packet_label(packet);
    if is_keepalive_packet(world, ends, packet) {
        label.label.clear();
    }
    label
}

pub(crate) fn recent_loss_views(
    session: &Session,
    names: &Names,
    label: MessageLabeller,
) -> Vec<LostMessageView> {
    let since = session.now().0.saturating_sub(LOSS_VISIBLE_US);
    let recent = session.trace().iter().rev();
    let recent = recent.take_while(|event| event.time.0 >= since);
    let mut losses: Vec<LostMessageView> = recent
        .filter_map(|event| loss_view(event, session.world(), names, label))
        .collect();
    losses.reverse();
    // Label only the latest loss on each link, since overlapping labels are unreadable.
    for i in 0..losses.len() {
        let (from, to) = (losses[i].message.from, losses[i].message.to);
        let mut later = losses[i + 1..].iter();
        if later.any(|loss| (loss.message.from, loss.message.to) == (from, to)) {
            losses[i].message.label.clear();
        }
    }
    losses
}

fn loss_view(
    event: &TraceEvent,
    world: &World,
    names: &Names,
    label: MessageLabeller,
) -> Option<LostMessageView> {
    let TraceEventKind::Lost { sent, reason, .. } = &event.fact else {
        return None;
    };
    let (ends, (id, packet)) = (event_endpoints(&event.fact)?, event_packet(&event.fact)?);
    let (key, _) = loss_reason_keys(*reason);
    let label = label(world, ends, packet, names);
    Some(LostMessageView {
        message: flight_view(id, ends, (*sent, event.time), label),
        at: event.time,
        reason: tr_with(key, &[("member", &names.address_name(ends.1))]),
    })
}

/// Builds the view model of a message in flight from its endpoints, its send and arrival times, and its label.
pub fn flight_view(
    id: FlightId,
    (from, to): (Address, Address),
    (sent, arrives): (SimTime, SimTime),
    label: MessageLabel,
) -> InFlightMessageView {
    InFlightMessageView {
        id,
        from,
        to,
        sent,
        arrives,
        held_since: None,
        shape: label.shape,
        term: label.term,
        label: label.label,
        description: label.description,
    }
}
