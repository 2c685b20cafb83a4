//! Short labels for messages in flight: a write is labelled with its value, and an acknowledgement with a check mark.
//! Heartbeats, commit notifications and replies that tell the leader nothing new have no label.

use crate::diagrams::replication::Cache;
use crate::diagrams::stage::LookAhead;
use crate::diagrams::stage::look_ahead::look_ahead;
use crate::explanations::narrator::Narration;
use crate::facts::entries::{PutEntry, written_value};
use crate::facts::flights::default_label;
use crate::model::frame::Frame;
use crate::model::member_names::Names;
use crate::model::packets::{is_heartbeat, is_heartbeat_or_redundant};
use crate::model::replication::ReplicationView;
use crate::scenes::frame_builder::build_frame;
use crate::text::wording::labels::MessageLabel;
use crate::text::wording::text_width::truncate_value;
use quorum_cluster::{Address, Packet, World};
use quorum_raft::{Entry, Message, Payload, VoteVerdict};
use quorum_timeline::Session;
use quorum_words::tr;

/// The store revision up to which each member's keys are counted, which takes too long for a large store.
const MAX_COUNTED_REVISION: u64 = 1_000;

/// The maximum width of a value in a message label, in monospace columns.
const MAX_VALUE_WIDTH: usize = 7;

/// Labels messages in flight with the values that they write to one key, instead of with their Raft message types.
#[derive(Clone, Copy, Debug)]
pub struct ValueLabeller<'a> {
    etcd_key: &'a str,
    should_label_routine: bool,
    should_label_heartbeats: bool,
}

impl<'a> ValueLabeller<'a> {
    /// Creates a labeller for `key`. If `label_routine` is set, routine messages such as heartbeats keep their labels.
    pub fn new(key: &'a str, label_routine: bool) -> ValueLabeller<'a> {
        ValueLabeller {
            etcd_key: key,
            should_label_routine: label_routine,
            should_label_heartbeats: false,
        }
    }

    /// Labels heartbeats if `is_on`, but no other routine message.
    #[must_use]
    pub fn with_heartbeats(self, is_on: bool) -> ValueLabeller<'a> {
        ValueLabeller {
            should_label_heartbeats: is_on,
            ..self
        }
    }

    /// Builds the view model at the playhead like [`crate::frame()`], but with the key's replication, and labels each
    /// message with the value that it writes. Lost messages that get no label, such as heartbeats, are omitted.
    /// `narration` is that at the playhead.
    pub fn build_narrated_frame(
        self,
        session: &Session,
        narration: &Narration,
        cache: &mut Cache,
    ) -> Frame {
        let mut frame = build_frame(session, &self.labeller(), narration);
        frame.replication = ReplicationView::new(session, self.etcd_key, cache);
        if frame.health.revision <= MAX_COUNTED_REVISION {
            frame.replication.count_other_keys(session, cache);
        }
        frame
            .lost_messages
            .retain(|loss| !loss.message.label.is_empty());
        // A held message always needs a label, because the user must decide what to do with it.
        let in_flight = session.world().messages_in_flight();
        for (view, (_, flight)) in frame.messages_in_flight.iter_mut().zip(in_flight) {
            if view.held_since.is_some() && view.label.is_empty() {
                view.label = frame.names.packet_label(&flight.payload).label;
            }
        }
        frame
    }

    /// Predicts the events of the next `us` microseconds, or up to the step limit, and labels each message
    /// with the value that it writes.
    pub fn labelled_look_ahead(self, session: &Session, us: u64) -> LookAhead {
        look_ahead(session, us, &self.labeller())
    }

    fn labeller(self) -> impl Fn(&World, (Address, Address), &Packet, &Names) -> MessageLabel {
        move |world, ends, packet, names| {
            let mut label = default_label(world, ends, packet, names);
            if label.label.is_empty() || self.should_label_heartbeats && is_heartbeat(packet) {
                return label;
            }
            let short = if is_heartbeat_or_redundant(world, packet) {
                Some(String::new())
            } else {
                short_label(packet, self.etcd_key)
            };
            if let Some(text) = short.filter(|text| !(self.should_label_routine && text.is_empty()))
            {
                label.label = text;
            }
            label
        }
    }
}

/// Returns a packet's short label, such as the written value or `✓`, or `None` if it keeps its default label.
fn short_label(packet: &Packet, key: &str) -> Option<String> {
    let message = match packet {
        Packet::Raft(envelope) => &envelope.message,
        Packet::Request { call, .. } => {
            let value = written_value(call.request()?, key)?;
            return Some(truncate_value(&value, MAX_VALUE_WIDTH));
        }
        Packet::Response { result: Ok(_), .. } => return Some(tr!("flight.ok").to_owned()),
        _ => return None,
    };
    let symbol = |verdict: &VoteVerdict| match verdict {
        VoteVerdict::Granted => "✓",
        VoteVerdict::Refused(_) => "✕",
    };
    Some(match message {
        // A commit notification. Its label would cover the leader and the quorum meter just as the write commits.
        Message::AppendRequest { entries, .. } if entries.is_empty() => String::new(),
        Message::AppendRequest { entries, .. } | Message::Propose { entries } => {
            entries_label(entries, key)?
        }
        Message::AppendAccepted { .. } => "✓".to_owned(),
        Message::AppendRejected { .. } => "✕".to_owned(),
        Message::VoteRequest { .. } => format!("{}?", tr!("flight.vote")),
        Message::PreVoteRequest { .. } => format!("{}?", tr!("flight.pre-vote")),
        Message::VoteResponse { verdict } => format!("{} {}", tr!("flight.vote"), symbol(verdict)),
        Message::PreVoteResponse { verdict } => symbol(verdict).to_owned(),
        _ => return None,
    })
}

/// Returns a label for a batch of log entries: the last value put to `key`, plus a count of any earlier puts, as in
/// `ann +2`. A batch of no-ops is labelled as such. Any other batch without a put to `key` gives `None`.
fn entries_label(entries: &[Entry], key: &str) -> Option<String> {
    let newest_first = entries.iter().rev();
    let mut puts = newest_first.filter_map(|entry| PutEntry::from_entry(entry, key));
    let Some(newest) = puts.next() else {
        let is_no_op = entries.iter().all(|entry| entry.payload == Payload::Noop);
        return is_no_op.then(|| tr!("value.no-op").to_owned());
    };
    let value = truncate_value(&newest.value, MAX_VALUE_WIDTH);
    Some(match puts.count() {
        0 => value,
        more => format!("{value} +{more}"),
    })
}
