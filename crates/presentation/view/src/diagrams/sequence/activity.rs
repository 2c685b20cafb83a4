//! Separates what happens in a part of a run from the heartbeats around it.

use crate::model::packets::{event_packet, event_timeline_position};
use quorum_cluster::{Packet, TraceEvent, TraceEventKind};
use quorum_raft::{Event, Index, Message, NodeId, Role, Term};
use quorum_sim::{FlightId, SimTime};
use quorum_timeline::{Position, Trace};

/// The time before a range in which to look for the acknowledgements that those in the range repeat.
const LOOKBACK_US: u64 = 100_000;
/// The maximum number of trace events that one scan reads, which bounds the cost of a long step or a busy run.
const MAX_EVENTS: usize = 50_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ActivityKind {
    /// A client sends a request, or a member starts an election.
    Start,
    /// A message other than a heartbeat.
    Message,
    /// An error response. It often reports a timeout, long after the request's other messages.
    Error,
    /// An action, a crash, a restart or another role change.
    Change,
}

/// An event that is worth showing.
#[derive(Clone, Copy, Debug)]
pub(super) struct Activity {
    pub kind: ActivityKind,
    /// The position of the trace event. A message has one activity when it is sent, and one when it arrives or is lost.
    pub at: Position,
    /// Whether the event is the arrival of a message.
    pub is_delivery: bool,
    /// The time of the event, or the time at which the message was sent.
    pub from: SimTime,
    /// The time of the event, or the time at which the message is due.
    pub to: SimTime,
}

/// The activity in a time range of a run.
#[derive(Default)]
pub(super) struct Scan {
    /// The activities in trace order. They may begin up to `LOOKBACK_US` before the range.
    pub activities: Vec<Activity>,
    /// The time at which the scan stopped, if it reached `MAX_EVENTS`.
    pub truncated_at: Option<SimTime>,
    /// The heartbeats and repeats that changed their receiver's role, term or leader, or made a leader commit.
    effective_messages: Vec<FlightId>,
    /// The empty appends and acknowledgements that repeat an index, in ascending order.
    redundant_messages: Vec<FlightId>,
    /// The highest index that has been sent on each channel since it last lost a message.
    highest_sent_indexes: Vec<(Channel, Index)>,
}

/// The sender, receiver and term of an append (`true`) or an acknowledgement (`false`).
type Channel = (NodeId, NodeId, Option<Term>, bool);

impl Scan {
    /// Scans the events in `from..=to`.
    pub(crate) fn new(trace: Trace, from: SimTime, to: SimTime) -> Scan {
        let mut scan = Scan::default();
        let mut last_delivery: Option<&TraceEvent> = None;
        let events = trace.between(SimTime(from.0.saturating_sub(LOOKBACK_US)), to.after(1));
        for (count, event) in events.enumerate() {
            if count == MAX_EVENTS {
                scan.truncated_at = Some(event.time);
                break;
            }
            match &event.fact {
                TraceEventKind::Delivered { .. } => last_delivery = Some(event),
                TraceEventKind::Learned { event: effect, .. } => {
                    if let Some(cause) = last_delivery.filter(|it| it.step == event.step) {
                        scan.record_effect(cause, effect);
                    }
                }
                _ => {}
            }
            scan.add(event);
        }
        scan
    }

    /// Returns whether a message is hidden with the heartbeats: a heartbeat or its response that confirms no read, or
    /// an empty append or acknowledgement that repeats an earlier one. A message with a visible effect never is.
    pub(crate) fn is_routine(&self, flight: FlightId, packet: &Packet) -> bool {
        (is_keep_alive(packet) || self.redundant_messages.binary_search(&flight).is_ok())
            && !self.effective_messages.contains(&flight)
    }

    fn record_effect(&mut self, delivery: &TraceEvent, effect: &Event) {
        let Some((flight, packet)) = event_packet(&delivery.fact) else {
            return;
        };
        let is_visible = match effect {
            Event::RoleChanged { .. } => true,
            Event::Committed { .. } => matches!(reported_index(packet), Some(((.., false), _))),
            _ => false,
        };
        if is_visible && self.is_routine(flight, packet) {
            self.effective_messages.push(flight);
            self.add(delivery);
        }
    }

    fn add(&mut self, event: &TraceEvent) {
        let (mut from, mut to) = (event.time, event.time);
        let kind = match &event.fact {
            TraceEventKind::Sent {
                flight,
                packet,
                arrives,
                ..
            } => {
                to = *arrives;
                self.record_sent(*flight, packet);
                self.message_kind(*flight, packet)
            }
            TraceEventKind::Delivered {
                flight,
                packet,
                sent,
                ..
            } => {
                from = *sent;
                self.message_kind(*flight, packet)
            }
            TraceEventKind::Lost {
                flight,
                packet,
                sent,
                ..
            } => {
                from = *sent;
                let lost = reported_index(packet).map(|(channel, _)| channel);
                self.highest_sent_indexes
                    .retain(|(channel, _)| Some(*channel) != lost);
                self.message_kind(*flight, packet)
            }
            TraceEventKind::Called { .. } => Some(ActivityKind::Start),
            TraceEventKind::Learned { event, .. } => match event {
                Event::RoleChanged {
                    role: Role::PreCandidate | Role::Candidate,
                    ..
                } => Some(ActivityKind::Start),
                Event::RoleChanged { .. } => Some(ActivityKind::Change),
                _ => None,
            },
            TraceEventKind::Acted(_)
            | TraceEventKind::Ended { .. }
            | TraceEventKind::Crashed { .. }
            | TraceEventKind::Started { .. } => Some(ActivityKind::Change),
            _ => None,
        };
        // The members' first start is not an event of interest.
        if let Some(kind) = kind.filter(|_| event.step > 0) {
            let at = event_timeline_position(event);
            let is_delivery = matches!(event.fact, TraceEventKind::Delivered { .. });
            self.activities.push(Activity {
                kind,
                at,
                is_delivery,
                from,
                to,
            });
        }
    }

    fn message_kind(&self, flight: FlightId, packet: &Packet) -> Option<ActivityKind> {
        match packet {
            Packet::Response { result: Err(_), .. } => Some(ActivityKind::Error),
            _ => (!self.is_routine(flight, packet)).then_some(ActivityKind::Message),
        }
    }

    fn record_sent(&mut self, flight: FlightId, packet: &Packet) {
        let Some((channel, index)) = reported_index(packet) else {
            return;
        };
        match self
            .highest_sent_indexes
            .iter_mut()
            .find(|known| known.0 == channel)
        {
            None => self.highest_sent_indexes.push((channel, index)),
            Some(known) if known.1 < index => known.1 = index,
            Some(_) if carries_entries(packet) => {}
            Some(_) => self.redundant_messages.push(flight),
        }
    }
}

/// Returns whether a packet replicates log entries, one by one or as a snapshot.
pub(super) fn carries_entries(packet: &Packet) -> bool {
    matches!(packet, Packet::Raft(envelope) if match &envelope.message {
        Message::AppendRequest { entries, .. } => !entries.is_empty(),
        message => matches!(message, Message::SnapshotRequest { .. }),
    })
}

/// Returns whether a packet is a heartbeat or a heartbeat response that confirms no read.
fn is_keep_alive(packet: &Packet) -> bool {
    matches!(packet, Packet::Raft(envelope) if matches!(
        envelope.message,
        Message::Heartbeat { round: None, .. } | Message::HeartbeatResponse { round: None, .. }
    ))
}

/// Returns the commit index of an append, or the match index of an acknowledgement.
fn reported_index(packet: &Packet) -> Option<(Channel, Index)> {
    let Packet::Raft(envelope) = packet else {
        return None;
    };
    let (is_append, index) = match &envelope.message {
        Message::AppendRequest { commit, .. } => (true, *commit),
        Message::AppendAccepted { match_index } => (false, *match_index),
        _ => return None,
    };
    let channel = (envelope.from, envelope.to, envelope.term, is_append);
    Some((channel, index))
}
