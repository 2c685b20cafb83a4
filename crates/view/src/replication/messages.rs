//! Labels messages by their part in replication: a write travels as its value, and an acknowledgement as a check mark.
//! Heartbeats, commit notifications, and replies that tell the leader nothing new, have no label.

use super::entries::{Put, written_value};
use super::text::truncate;
use crate::flights::{labelled_flight, labelled_losses};
use crate::frame::{FlightView, LossView};
use crate::member_names::Names;
use crate::packets::is_routine;
use crate::stage::LookAhead;
use crate::stage::look_ahead::look_ahead_labelled;
use crate::wording::labels::MessageLabel;
use quorum_cluster::{Address, Packet, World};
use quorum_raft::{Entry, Message, Payload, VoteVerdict};
use quorum_timeline::Session;
use quorum_words::say;

/// The width of a value in a label, in columns.
const VALUE_COLUMNS: usize = 7;

/// Returns the messages in flight.
pub fn flights(session: &Session, key: &str) -> Vec<FlightView> {
    let (world, names) = (session.world(), Names::of(session.world()));
    let flights = world.flights();
    flights
        .map(|flight| labelled_flight(flight, world, &names, &labeller(key)))
        .collect()
}

/// Returns the labelled messages that were lost a moment ago.
pub fn losses(session: &Session, key: &str) -> Vec<LossView> {
    let mut losses = labelled_losses(session, &Names::of(session.world()), &labeller(key));
    losses.retain(|loss| !loss.flight.label.is_empty());
    losses
}

/// Like [`crate::stage::look_ahead`], with the labels of this module.
pub fn look_ahead(session: &Session, us: u64, key: &str) -> LookAhead {
    look_ahead_labelled(session, us, &labeller(key))
}

fn labeller(key: &str) -> impl Fn(&World, (Address, Address), &Packet, &Names) -> MessageLabel {
    move |world, _, packet, names| {
        let mut label = names.packet_label(packet);
        if is_routine(world, packet) {
            label.label.clear();
        } else if let Some(text) = short_label(packet, key) {
            label.label = text;
        }
        label
    }
}

/// Returns `None` for a message that keeps its usual label.
fn short_label(packet: &Packet, key: &str) -> Option<String> {
    let message = match packet {
        Packet::Raft(envelope) => &envelope.message,
        Packet::Request { call, .. } => {
            let value = written_value(call.request()?, key)?;
            return Some(truncate(&value, VALUE_COLUMNS));
        }
        Packet::Response { result: Ok(_), .. } => return Some(say!("flight.ok").to_owned()),
        _ => return None,
    };
    let sign = |verdict: &VoteVerdict| match verdict {
        VoteVerdict::Granted => "✓",
        VoteVerdict::Refused(_) => "✕",
    };
    Some(match message {
        // The new commit index. Labels would cover the leader and the meter at the moment of the commit.
        Message::AppendRequest { entries, .. } if entries.is_empty() => String::new(),
        Message::AppendRequest { entries, .. } | Message::Propose { entries } => {
            entries_label(entries, key)?
        }
        Message::AppendAccepted { .. } => "✓".to_owned(),
        Message::AppendRejected { .. } => "✕".to_owned(),
        Message::VoteRequest { .. } => format!("{}?", say!("flight.vote")),
        Message::PreVoteRequest { .. } => format!("{}?", say!("flight.pre-vote")),
        Message::VoteResponse { verdict } => format!("{} {}", say!("flight.vote"), sign(verdict)),
        Message::PreVoteResponse { verdict } => sign(verdict).to_owned(),
        _ => return None,
    })
}

/// Returns the newest value among the entries, and the number of other writes: `ann +2`.
fn entries_label(entries: &[Entry], key: &str) -> Option<String> {
    let mut puts = entries.iter().rev().filter_map(|it| Put::of(it, key));
    let Some(newest) = puts.next() else {
        let is_no_op = entries.iter().all(|entry| entry.payload == Payload::Noop);
        return is_no_op.then(|| say!("value.no-op").to_owned());
    };
    let value = truncate(&newest.value, VALUE_COLUMNS);
    Some(match puts.count() {
        0 => value,
        more => format!("{value} +{more}"),
    })
}
