//! Raft messages that were recently delivered, each with the events that it caused in its receiver.

use crate::model::packets::event_timeline_position;
use quorum_cluster::{Packet, TraceEventKind};
use quorum_raft::{Envelope, Event, Index, VoteVerdict};
use quorum_sim::FlightId;
use quorum_timeline::{Position, Session};

/// The number of trace events before the playhead that are searched.
const MAX_EVENTS: usize = 2_000;

/// The delivery of a Raft message.
pub(crate) struct Receipt<'a> {
    pub flight: FlightId,
    pub at: Position,
    pub envelope: &'a Envelope,
    /// The receiver's events in the step of the delivery, newest first.
    pub events: Vec<&'a Event>,
}

/// Returns the deliveries in the last `window_us` microseconds, newest first.
pub(crate) fn recent_receipts(session: &Session, window_us: u64) -> Vec<Receipt<'_>> {
    let (mut receipts, mut events, mut step) = (Vec::new(), Vec::new(), 0);
    for event in session.trace().iter().rev().take(MAX_EVENTS) {
        if session.now().since(event.time) > window_us {
            break;
        }
        if std::mem::replace(&mut step, event.step) != step {
            events.clear();
        }
        match &event.fact {
            TraceEventKind::Learned { event, .. } => events.push(event),
            TraceEventKind::Delivered { flight, packet, .. } => {
                let events = std::mem::take(&mut events);
                if let Packet::Raft(envelope) = &**packet {
                    receipts.push(Receipt {
                        flight: *flight,
                        at: event_timeline_position(event),
                        envelope,
                        events,
                    });
                }
            }
            _ => {}
        }
    }
    receipts
}

impl Receipt<'_> {
    pub(crate) fn has_event(&self, test: fn(&Event) -> bool) -> bool {
        self.events.iter().any(|it| test(it))
    }

    /// Returns whether the receiver rejected AppendEntries for its log, and not for its term.
    pub(crate) fn is_rejected(&self) -> bool {
        self.has_event(|it| matches!(it, Event::AppendRefused { .. }))
    }

    /// Returns the first and the last index that the receiver deleted.
    pub(crate) fn truncation(&self) -> Option<(Index, Index)> {
        self.events.iter().find_map(|it| match **it {
            Event::Truncated { from, to } => Some((from, to)),
            _ => None,
        })
    }

    /// Returns the receiver's new commit index, if it changed.
    pub(crate) fn commit(&self) -> Option<Index> {
        self.events.iter().find_map(|it| match **it {
            Event::Committed { index } => Some(index),
            _ => None,
        })
    }

    /// Returns the receiver's decision on a request for its vote or pre-vote.
    pub(crate) fn verdict(&self) -> Option<VoteVerdict> {
        self.events.iter().find_map(|it| match **it {
            Event::VoteGranted { .. } => Some(VoteVerdict::Granted),
            Event::VoteRefused { reason, .. } => Some(VoteVerdict::Refused(reason)),
            _ => None,
        })
    }
}
