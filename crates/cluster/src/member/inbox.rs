//! Messages and other events that have reached a process, but are not processed yet.

use super::{Member, Receipt};
use crate::address::Address;
use crate::environment::{Alarm, Effects};
use crate::trace::{Fact, LossReason, SharedPacket};
use quorum_sim::{Flight, FlightId, SimTime};
use std::collections::VecDeque;

/// A queue of messages and other events. It is used only while a process is paused or slow.
#[derive(Clone, Debug, Default)]
pub(super) struct Inbox {
    pub(super) items: VecDeque<Item>,
    /// When the process has time for the first item; `None` while it is paused.
    pub(super) turn: Option<SimTime>,
}

/// A message or another event that a process has to handle.
#[derive(Clone, Debug)]
pub(super) enum Item {
    Message(FlightId, Flight<Address, SharedPacket>),
    /// The news that a write is durable.
    Receipt(Receipt),
    /// An alarm that the member has set has gone off.
    Alarm(Alarm),
}

impl Inbox {
    pub(super) fn packets(&self) -> impl Iterator<Item = &SharedPacket> {
        self.items.iter().filter_map(|item| match item {
            Item::Message(_, flight) => Some(&flight.payload),
            Item::Receipt(_) | Item::Alarm(_) => None,
        })
    }

    /// The facts about the messages that are lost with the process.
    pub(super) fn lost(self) -> impl Iterator<Item = Fact> {
        let items = self.items.into_iter();
        items.filter_map(|item| match item {
            Item::Message(id, flight) => Some(Fact::lost(id, flight, LossReason::ReceiverCrashed)),
            Item::Receipt(_) | Item::Alarm(_) => None,
        })
    }
}

impl Member {
    /// Adds an item that waits until the process has time for it.
    pub(super) fn queue_up(&mut self, item: Item, out: &mut Effects) {
        if let Some(server) = &mut self.server {
            server.inbox.items.push_back(item);
            self.await_turn(out);
        }
    }

    /// Handles the first item, if its time has come.
    pub(super) fn take_in(&mut self, out: &mut Effects) {
        let Some(server) = &mut self.server else {
            return;
        };
        if server.inbox.turn != Some(out.now) {
            return;
        }
        server.inbox.turn = None;
        match server.inbox.items.pop_front() {
            Some(Item::Message(id, flight)) => {
                out.note(|| Fact::delivered(id, &flight));
                self.receive(flight.from, &flight.payload, out);
            }
            Some(Item::Receipt(receipt)) => self.acknowledge(receipt, out),
            Some(Item::Alarm(alarm)) => self.ring(alarm, out),
            None => {}
        }
        self.await_turn(out);
    }
}
