//! The network: directed links, and the messages on their way.

use super::layers::FaultId;
use super::link::{Link, LinkChange, LinkOptions, LinkVerdict};
use super::small_map::SmallMap;
use super::time::SimTime;
use rand_pcg::Pcg32;
use rustc_hash::FxHashMap;
use serde::Serialize;
use std::collections::VecDeque;

/// The id of a message, unique in a run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct FlightId(pub u64);

/// What holds a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum HeldBy {
    /// The message is at the end of its link, and the link is held.
    Link,
    /// The message itself is held, wherever it is.
    Hand,
}

/// What holds a message, and since when.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Hold {
    pub by: HeldBy,
    pub since: SimTime,
}

/// A message on its way.
#[derive(Clone, Debug)]
pub struct Flight<A, M> {
    pub from: A,
    pub to: A,
    pub sent: SimTime,
    /// When the message would have been sent to be where it is now, if it had never been held.
    pub departs: SimTime,
    /// When the message comes to the end of its link, or would if it were not held.
    pub arrives: SimTime,
    pub payload: M,
    /// What holds the message, if anything does.
    pub held: Option<Hold>,
    /// The index of its link.
    link_index: usize,
}

impl<A, M> Flight<A, M> {
    /// Returns whether this holds the message.
    pub fn is_held_by(&self, by: HeldBy) -> bool {
        self.held.is_some_and(|hold| hold.by == by)
    }

    /// Releases the message, which then goes the rest of its way.
    fn release(&mut self, now: SimTime) {
        if let Some(hold) = self.held.take() {
            let pause = now.since(hold.since.min(self.arrives));
            let rest = self.arrives.since(hold.since);
            self.departs = self.departs.after(pause);
            self.arrives = now.after(rest);
        }
    }
}

/// The result of sending a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SendResult {
    pub flight: FlightId,
    pub arrives: SimTime,
    /// The id of the copy and when it arrives, if the link delivers the message twice.
    pub copy: Option<(FlightId, SimTime)>,
}

/// The sender and the receiver of a link as one number, since every message looks up its link.
type LinkKey = u128;

fn link_key<A: Into<u64>>(from: A, to: A) -> LinkKey {
    u128::from(from.into()) << 64 | u128::from(to.into())
}

/// All links, and the messages on their way. `A` is an address, which must convert to a number in
/// the same order, and `M` is a message.
///
/// The owner of the network schedules an event for the arrival of every message. When the event
/// happens, it calls [`Network::handle_arrival`] and takes the message. When a message is held or taken
/// before that, it cancels the event.
#[derive(Clone, Debug)]
pub struct Network<A, M> {
    /// In the order of their creation. A message knows its link by the index.
    links: Vec<Link>,
    sorted_link_indices: SmallMap<LinkKey, ((A, A), usize)>,
    /// The same indexes in a hash table, which is faster for a single link.
    link_indices: FxHashMap<LinkKey, usize>,
    /// The messages on their way, in the order of sending. The first one has the id `first`, and
    /// messages that have arrived leave gaps. Ids are given in a row, so a message is found by its
    /// index.
    in_flight: VecDeque<Option<Flight<A, M>>>,
    first_flight_id: u64,
    /// Messages that are or were held. They may stay for long, and would keep the queue from
    /// getting shorter.
    held_flights: SmallMap<FlightId, Flight<A, M>>,
}

impl<A, M> Default for Network<A, M> {
    fn default() -> Self {
        Network {
            links: Vec::new(),
            sorted_link_indices: SmallMap::default(),
            link_indices: FxHashMap::default(),
            in_flight: VecDeque::new(),
            first_flight_id: 1,
            held_flights: SmallMap::default(),
        }
    }
}

// Links.

impl<A: Copy + Into<u64>, M> Network<A, M> {
    /// Creates the link from `from` to `to`, with a random stream of its own.
    pub fn add_link(&mut self, from: A, to: A, options: LinkOptions, rng: Pcg32) {
        let link = Link::new(options, rng);
        let key = link_key(from, to);
        match self.sorted_link_indices.get(&key) {
            Some((_, index)) => self.links[*index] = link,
            None => {
                self.sorted_link_indices
                    .insert(key, ((from, to), self.links.len()));
                self.link_indices.insert(key, self.links.len());
                self.links.push(link);
            }
        }
    }

    /// The link from `from` to `to`, if there is one.
    pub fn link(&self, from: A, to: A) -> Option<&Link> {
        let index = self.link_indices.get(&link_key(from, to))?;
        Some(&self.links[*index])
    }

    /// All links, in the order of their addresses.
    pub fn links(&self) -> impl Iterator<Item = ((A, A), &Link)> {
        let ends = self.sorted_link_indices.values();
        ends.map(|(ends, index)| (*ends, &self.links[*index]))
    }

    /// Changes a link permanently, or until the fault ends.
    pub fn change_link(&mut self, ends: (A, A), change: LinkChange, fault: Option<FaultId>) {
        if let Some((_, index)) = self.sorted_link_indices.get(&link_key(ends.0, ends.1)) {
            let settings = &mut self.links[*index].settings;
            match fault {
                Some(fault) => settings.add(fault, change),
                None => settings.set(change),
            }
        }
    }

    /// Returns whether a change by this fault is still there on any link.
    pub fn contains(&self, fault: FaultId) -> bool {
        self.links.iter().any(|link| link.settings.contains(fault))
    }

    /// Undoes what a fault changed on any link. Returns `false` if nothing of that was left.
    pub fn remove_fault(&mut self, fault: FaultId) -> bool {
        let lifted = self
            .links
            .iter_mut()
            .map(|link| link.settings.remove_fault(fault));
        lifted.fold(false, |any, lifted| any | lifted)
    }
}

// Messages.

impl<A: Copy + Into<u64>, M: Clone> Network<A, M> {
    /// Sends a message. Returns `None` if there is no such link.
    pub fn send(&mut self, now: SimTime, from: A, to: A, payload: M) -> Option<SendResult> {
        let link_index = *self.link_indices.get(&link_key(from, to))?;
        let link = &mut self.links[link_index];
        let arrives = link.sample_arrival_time(now);
        let copy_arrives = link
            .sample_duplication()
            .then(|| link.sample_arrival_time(now));
        let copied = copy_arrives.map(|arrives| (arrives, payload.clone()));
        let flight = |arrives, payload| Flight {
            from,
            to,
            sent: now,
            departs: now,
            arrives,
            payload,
            held: None,
            link_index,
        };
        let original = self.enqueue_flight(flight(arrives, payload));
        let copy = copied
            .map(|(arrives, payload)| (self.enqueue_flight(flight(arrives, payload)), arrives));
        Some(SendResult {
            flight: original,
            arrives,
            copy,
        })
    }

    /// Sends a copy of a message that is on its way, with a delay of its own. Returns `None` if the
    /// message is not on its way.
    pub fn duplicate(&mut self, now: SimTime, id: FlightId) -> Option<(FlightId, SimTime)> {
        let mut copy = self.flight(id)?.clone();
        let arrives = self.links[copy.link_index].sample_arrival_time(now);
        (copy.sent, copy.departs, copy.arrives) = (now, now, arrives);
        copy.held = None;
        Some((self.enqueue_flight(copy), arrives))
    }

    #[inline]
    fn enqueue_flight(&mut self, flight: Flight<A, M>) -> FlightId {
        let id = self.next_id();
        // First the place, and then the message in it, which so need not be moved.
        self.in_flight.push_back(None);
        if let Some(slot) = self.in_flight.back_mut() {
            *slot = Some(flight);
        }
        id
    }

    /// Decides what becomes of a message at the end of its way. If its link holds it, it waits
    /// there; otherwise the caller must take it off the network. Returns `None` if the message is
    /// not on its way.
    pub fn handle_arrival(&mut self, now: SimTime, id: FlightId) -> Option<LinkVerdict> {
        let link = self.flight(id)?.link_index;
        let verdict = self.links[link].decide_delivery();
        if verdict == LinkVerdict::Held {
            self.mark_held(now, id, HeldBy::Link);
        }
        Some(verdict)
    }

    /// Takes a message off the network. Returns `None` if it is not on its way.
    pub fn take(&mut self, id: FlightId) -> Option<Flight<A, M>> {
        let Some(index) = self
            .queue_index(id)
            .filter(|index| self.in_flight[*index].is_some())
        else {
            return self.held_flights.remove(&id);
        };
        let flight = self.in_flight[index].take();
        while let Some(None) = self.in_flight.front() {
            self.in_flight.pop_front();
            self.first_flight_id += 1;
        }
        flight
    }

    /// Holds a message wherever it is.
    pub fn hold(&mut self, now: SimTime, id: FlightId) {
        self.mark_held(now, id, HeldBy::Hand);
    }

    /// Releases a message that is held itself. It goes the rest of its way; returns when it will
    /// arrive. `None` if the message is not held itself.
    pub fn release(&mut self, now: SimTime, id: FlightId) -> Option<SimTime> {
        let flight = self.held_flights.get_mut(&id)?;
        if !flight.is_held_by(HeldBy::Hand) {
            return None;
        }
        flight.release(now);
        Some(flight.arrives)
    }

    /// Releases all messages that wait at the end of links that are not held any more: they arrive
    /// now. Returns them in the order in which they came there.
    pub fn release_all(&mut self, now: SimTime) -> Vec<FlightId> {
        let mut released = Vec::new();
        for (id, flight) in self.held_flights.iter_mut() {
            let held = self.links[flight.link_index].settings().held;
            if let Some(hold) = flight.held
                && hold.by == HeldBy::Link
                && !held
            {
                released.push((hold.since, *id));
                flight.release(now);
            }
        }
        released.sort();
        released.into_iter().map(|(_, id)| id).collect()
    }

    fn mark_held(&mut self, now: SimTime, id: FlightId, by: HeldBy) {
        if let Some(mut flight) = self.take(id) {
            flight.held = Some(Hold { by, since: now });
            self.held_flights.insert(id, flight);
        }
    }
}

impl<A, M> Network<A, M> {
    /// The id of the next message. Ids count up.
    pub fn next_id(&self) -> FlightId {
        FlightId(self.first_flight_id + self.in_flight.len() as u64)
    }

    /// `None` if the message is not on its way.
    pub fn flight(&self, id: FlightId) -> Option<&Flight<A, M>> {
        let in_flight = self
            .queue_index(id)
            .and_then(|index| self.in_flight[index].as_ref());
        in_flight.or_else(|| self.held_flights.get(&id))
    }

    /// All messages that are on their way, in the order of sending, except that those that are or
    /// were held come first.
    pub fn flights(&self) -> impl Iterator<Item = (FlightId, &Flight<A, M>)> {
        let held = self.held_flights.iter().map(|(id, flight)| (*id, flight));
        let in_flight = (self.first_flight_id..).zip(&self.in_flight);
        held.chain(in_flight.filter_map(|(id, flight)| Some((FlightId(id), flight.as_ref()?))))
    }

    /// The index in `flying` at which a message is or was.
    fn queue_index(&self, id: FlightId) -> Option<usize> {
        let index = usize::try_from(id.0.checked_sub(self.first_flight_id)?).ok()?;
        (index < self.in_flight.len()).then_some(index)
    }
}

#[cfg(test)]
mod tests;
