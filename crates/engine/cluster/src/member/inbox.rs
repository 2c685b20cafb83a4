//! The inbox of a member: messages and other events that its process has received but not yet handled.

use super::{Member, SyncCompletion};
use crate::address::Address;
use crate::environment::{Effects, MemberTimer};
use crate::trace::{LossReason, SharedPacket, TraceEventKind};
use quorum_sim::{Flight, FlightId, SimTime};
use std::collections::VecDeque;

/// A queue of events that a member's process has yet to handle. Events are only queued while the process is paused or
/// slow.
#[derive(Clone, Debug, Default)]
pub(super) struct Inbox {
    pub(super) items: VecDeque<InboxItem>,
    /// The time at which the process handles the first item. `None` if the process is paused or the inbox is empty.
    pub(super) next_dequeue_at: Option<SimTime>,
}

/// An event that is queued until a member's process can handle it.
#[derive(Clone, Debug)]
pub(super) enum InboxItem {
    Message(FlightId, Flight<Address, SharedPacket>),
    /// A notification that a disk write has become durable.
    SyncCompletion(SyncCompletion),
    /// An expired timer that the member set.
    Timer(MemberTimer),
}

impl Inbox {
    pub(super) fn packets(&self) -> impl Iterator<Item = &SharedPacket> {
        self.items.iter().filter_map(|item| match item {
            InboxItem::Message(_, flight) => Some(&flight.payload),
            InboxItem::SyncCompletion(_) | InboxItem::Timer(_) => None,
        })
    }

    /// Converts each queued message to a trace event that reports it as lost in a crash.
    pub(super) fn into_loss_events(self) -> impl Iterator<Item = TraceEventKind> {
        let items = self.items.into_iter();
        items.filter_map(|item| match item {
            InboxItem::Message(id, flight) => Some(TraceEventKind::lost(
                id,
                flight,
                LossReason::ReceiverCrashed,
            )),
            InboxItem::SyncCompletion(_) | InboxItem::Timer(_) => None,
        })
    }
}

impl Member {
    /// Appends an item to the inbox and schedules its processing. Drops the item if the member is down.
    pub(super) fn enqueue(&mut self, item: InboxItem, out: &mut Effects) {
        if let Some(server) = &mut self.server {
            server.inbox.items.push_back(item);
            self.schedule_inbox_processing(out);
        }
    }

    /// Handles the first item in the inbox, if it is scheduled for the current time.
    pub(super) fn process_next_inbox_item(&mut self, out: &mut Effects) {
        let Some(server) = &mut self.server else {
            return;
        };
        if server.inbox.next_dequeue_at != Some(out.now) {
            return;
        }
        server.inbox.next_dequeue_at = None;
        match server.inbox.items.pop_front() {
            Some(InboxItem::Message(id, flight)) => {
                out.emit(|| TraceEventKind::delivered(id, &flight));
                self.handle_packet(flight.from, &flight.payload, out);
            }
            Some(InboxItem::SyncCompletion(completion)) => {
                self.handle_durable_write(completion, out)
            }
            Some(InboxItem::Timer(timer)) => self.fire_timer(timer, out),
            None => {}
        }
        self.schedule_inbox_processing(out);
    }
}
