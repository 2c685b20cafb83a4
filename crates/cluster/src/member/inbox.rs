//! Messages and other events that have reached a process, but are not processed yet.

use super::{Member, SyncCompletion};
use crate::address::Address;
use crate::environment::{Effects, MemberTimer};
use crate::trace::{LossReason, SharedPacket, TraceEventKind};
use quorum_sim::{Flight, FlightId, SimTime};
use std::collections::VecDeque;

/// A queue of messages and other events. It is used only while a process is paused or slow.
#[derive(Clone, Debug, Default)]
pub(super) struct Inbox {
    pub(super) items: VecDeque<InboxItem>,
    /// When the process has time for the first item; `None` while it is paused.
    pub(super) next_dequeue_at: Option<SimTime>,
}

/// A message or another event that a process has to handle.
#[derive(Clone, Debug)]
pub(super) enum InboxItem {
    Message(FlightId, Flight<Address, SharedPacket>),
    /// The news that a write is durable.
    SyncCompletion(SyncCompletion),
    /// An alarm that the member has set has gone off.
    Timer(MemberTimer),
}

impl Inbox {
    pub(super) fn packets(&self) -> impl Iterator<Item = &SharedPacket> {
        self.items.iter().filter_map(|item| match item {
            InboxItem::Message(_, flight) => Some(&flight.payload),
            InboxItem::SyncCompletion(_) | InboxItem::Timer(_) => None,
        })
    }

    /// The facts about the messages that are lost with the process.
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
    /// Adds an item that waits until the process has time for it.
    pub(super) fn enqueue(&mut self, item: InboxItem, out: &mut Effects) {
        if let Some(server) = &mut self.server {
            server.inbox.items.push_back(item);
            self.schedule_inbox_processing(out);
        }
    }

    /// Handles the first item, if its time has come.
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
            Some(InboxItem::SyncCompletion(completion)) => self.complete_write(completion, out),
            Some(InboxItem::Timer(timer)) => self.fire_timer(timer, out),
            None => {}
        }
        self.schedule_inbox_processing(out);
    }
}
