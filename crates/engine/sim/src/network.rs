//! A simulated network: directed links and the messages in flight on them.

use super::layers::FaultId;
use super::link::{Link, LinkChange, LinkOptions, LinkVerdict};
use super::small_map::SmallMap;
use super::time::SimTime;
use quorum_base::SharedSort;
use rand_pcg::Pcg32;
use rustc_hash::FxHashMap;
use serde::Serialize;
use std::collections::VecDeque;

/// The ID of a message sent over the network, unique within a run.
#[doc(alias = "MessageId")]
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct FlightId(pub u64);

/// The reason that a message is *held*, meaning that its delivery is suspended until it is released.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum HeldBy {
    /// The message is waiting at the end of a link that has suspended all deliveries ([`LinkChange::Held`]).
    Link,
    /// Only this message was suspended, by an explicit call to [`Network::hold`] ("by hand").
    #[doc(alias = "Manual")]
    Hand,
}

/// The reason for suspending a message's delivery, and the time at which the suspension began.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Hold {
    pub by: HeldBy,
    pub since: SimTime,
}

/// A message in flight, with its addresses and timing.
#[doc(alias = "InFlightMessage")]
#[derive(Clone, Debug)]
pub struct Flight<A, M> {
    pub from: A,
    pub to: A,
    pub sent: SimTime,
    /// The send time, moved later by the total time that the message has spent suspended. The UI draws the message
    /// moving along its link from this time until `arrives`.
    pub departs: SimTime,
    /// The time at which the message reaches the receiving end of its link. It is recomputed when a suspended message
    /// is released.
    pub arrives: SimTime,
    pub payload: M,
    /// The reason and start time of the suspension, if the message's delivery is currently suspended.
    pub held: Option<Hold>,
    /// The index of the message's link in `Network::links`.
    link_index: usize,
}

impl<A, M> Flight<A, M> {
    /// Returns whether the message's delivery is currently suspended for the reason `by`.
    pub fn is_held_by(&self, by: HeldBy) -> bool {
        self.held.is_some_and(|hold| hold.by == by)
    }

    /// Resumes a suspended message. It arrives after the delay that remained when it was suspended.
    fn release(&mut self, now: SimTime) {
        if let Some(hold) = self.held.take() {
            let pause = now.since(hold.since.min(self.arrives));
            let rest = self.arrives.since(hold.since);
            self.departs = self.departs.after(pause);
            self.arrives = now.after(rest);
        }
    }
}

/// The ID and arrival time of a message that was just sent.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SendResult {
    pub flight: FlightId,
    pub arrives: SimTime,
    /// The ID and arrival time of the duplicate, if the link duplicated the message.
    pub copy: Option<(FlightId, SimTime)>,
}

/// A link's sender and receiver addresses packed into one integer, to speed up the lookup for each message.
type LinkKey = u128;

fn link_key<A: Into<u64>>(from: A, to: A) -> LinkKey {
    u128::from(from.into()) << 64 | u128::from(to.into())
}

/// A link's addresses and its index in `Network::links`.
#[derive(Clone, Debug)]
struct LinkEntry<A> {
    from: A,
    to: A,
    index: usize,
}

/// A simulated network that carries messages of type `M` over directed links between addresses of type `A`. Converting
/// addresses to `u64` must preserve their order.
///
/// The network has no event queue, so the caller schedules an arrival event for each message that it sends. When the
/// event fires, the caller calls [`Network::handle_arrival`] to learn whether the message is delivered.
///
/// If the caller suspends ([`Network::hold`]) or removes ([`Network::take`]) a message before it arrives, the caller
/// must also cancel the arrival event.
#[derive(Clone, Debug)]
pub struct Network<A, M> {
    /// The links in creation order. Messages refer to their link by its index.
    links: Vec<Link>,
    /// The addresses of each link and its index in `links`, sorted by address for deterministic iteration.
    sorted_link_indices: SmallMap<LinkKey, LinkEntry<A>>,
    /// The index of each link in `links`, hashed for fast lookup.
    link_indices: FxHashMap<LinkKey, usize>,
    /// The messages in flight, indexed by ID minus `in_flight_front_id`. IDs are consecutive, so a removed message leaves
    /// a `None` until all earlier messages are removed too.
    in_flight: VecDeque<Option<Flight<A, M>>>,
    in_flight_front_id: u64,
    /// The messages in flight whose delivery is or was suspended. They are kept out of `in_flight` because that queue
    /// shrinks only from the front, so one long-lived message would make it grow without bound.
    ever_held_flights: SmallMap<FlightId, Flight<A, M>>,
}

impl<A, M> Default for Network<A, M> {
    fn default() -> Self {
        Network {
            links: Vec::new(),
            sorted_link_indices: SmallMap::default(),
            link_indices: FxHashMap::default(),
            in_flight: VecDeque::new(),
            in_flight_front_id: 1,
            ever_held_flights: SmallMap::default(),
        }
    }
}

// Links.

impl<A: Copy + Into<u64>, M> Network<A, M> {
    /// Creates or replaces the link from `from` to `to`. The link samples delays, losses and duplicates from `rng`.
    pub fn add_link(&mut self, from: A, to: A, options: LinkOptions, rng: Pcg32) {
        let link = Link::new(options, rng);
        let key = link_key(from, to);
        match self.sorted_link_indices.get(&key) {
            Some(entry) => self.links[entry.index] = link,
            None => {
                let index = self.links.len();
                self.sorted_link_indices
                    .insert(key, LinkEntry { from, to, index });
                self.link_indices.insert(key, index);
                self.links.push(link);
            }
        }
    }

    /// Returns the link from `from` to `to`, if it exists.
    pub fn link(&self, from: A, to: A) -> Option<&Link> {
        let index = self.link_indices.get(&link_key(from, to))?;
        Some(&self.links[*index])
    }

    /// Returns all links with their `(from, to)` addresses, sorted by address.
    pub fn links(&self) -> impl Iterator<Item = ((A, A), &Link)> {
        let entries = self.sorted_link_indices.values();
        entries.map(|entry| ((entry.from, entry.to), &self.links[entry.index]))
    }

    /// Changes a setting of the link from `ends.0` to `ends.1`. The change lasts until [`Network::remove_fault`] is
    /// called for `fault`, or is permanent if `fault` is `None`.
    pub fn change_link(&mut self, ends: (A, A), change: LinkChange, fault: Option<FaultId>) {
        if let Some(entry) = self.sorted_link_indices.get(&link_key(ends.0, ends.1)) {
            let settings = &mut self.links[entry.index].settings;
            match fault {
                Some(fault) => settings.add(fault, change),
                None => settings.set(change),
            }
        }
    }

    /// Returns whether `fault` still overrides a setting of any link.
    pub fn contains(&self, fault: FaultId) -> bool {
        self.links.iter().any(|link| link.settings.contains(fault))
    }

    /// Reverts the changes that `fault` made to links. Returns whether any of them were still in effect.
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
    /// Sends a message. Returns `None` if there is no link from `from` to `to`.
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

    /// Sends a duplicate of the message `id` with a newly sampled delay. Returns the duplicate's ID and arrival time,
    /// or `None` if the message is not in flight.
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
        // Push an empty slot and fill it in place, to avoid an extra move of the message.
        self.in_flight.push_back(None);
        if let Some(slot) = self.in_flight.back_mut() {
            *slot = Some(flight);
        }
        id
    }

    /// Decides whether a message that has reached the end of its link is delivered, dropped or kept waiting. Returns
    /// `None` if the message is not in flight.
    ///
    /// Unless the result is [`LinkVerdict::Held`], the caller must then remove the message with [`Network::take`].
    pub fn handle_arrival(&mut self, now: SimTime, id: FlightId) -> Option<LinkVerdict> {
        let link = self.flight(id)?.link_index;
        let verdict = self.links[link].decide_delivery();
        if verdict == LinkVerdict::Held {
            self.mark_held(now, id, HeldBy::Link);
        }
        Some(verdict)
    }

    /// Removes a message from the network and returns it, or `None` if it is not in flight.
    pub fn take(&mut self, id: FlightId) -> Option<Flight<A, M>> {
        let Some(index) = self
            .in_flight_index(id)
            .filter(|index| self.in_flight[*index].is_some())
        else {
            return self.ever_held_flights.remove(&id);
        };
        let flight = self.in_flight[index].take();
        while let Some(None) = self.in_flight.front() {
            self.in_flight.pop_front();
            self.in_flight_front_id += 1;
        }
        flight
    }

    /// Suspends a message at its current position on the link, until [`Network::release`] is called.
    pub fn hold(&mut self, now: SimTime, id: FlightId) {
        self.mark_held(now, id, HeldBy::Hand);
    }

    /// Moves a message's arrival to the later time `arrives`. Returns `false` and changes nothing if the message isn't
    /// in flight, is suspended, or is due no earlier than that.
    pub fn postpone(&mut self, id: FlightId, arrives: SimTime) -> bool {
        let slot = self.in_flight_index(id).map(|it| &mut self.in_flight[it]);
        let flight = slot.and_then(Option::as_mut);
        let flight = flight.or_else(|| self.ever_held_flights.get_mut(&id));
        let flight = flight.filter(|it| it.held.is_none() && it.arrives < arrives);
        flight.map(|it| it.arrives = arrives).is_some()
    }

    /// Resumes a message that was suspended by [`Network::hold`]. Returns its new arrival time, or `None` if the
    /// message is not held that way.
    pub fn release(&mut self, now: SimTime, id: FlightId) -> Option<SimTime> {
        let flight = self.ever_held_flights.get_mut(&id)?;
        if !flight.is_held_by(HeldBy::Hand) {
            return None;
        }
        flight.release(now);
        Some(flight.arrives)
    }

    /// Releases the messages waiting at the end of every link whose [`LinkChange::Held`] setting has been turned off.
    /// The messages arrive at `now`.
    ///
    /// Returns their IDs, in the order in which the messages began to wait.
    pub fn release_from_unheld_links(&mut self, now: SimTime) -> Vec<FlightId> {
        let mut released = Vec::new();
        for (id, flight) in self.ever_held_flights.iter_mut() {
            let held = self.links[flight.link_index].settings().held;
            if let Some(hold) = flight.held
                && hold.by == HeldBy::Link
                && !held
            {
                released.push((hold.since, *id));
                flight.release(now);
            }
        }
        released.shared_sort();
        released.into_iter().map(|(_, id)| id).collect()
    }

    fn mark_held(&mut self, now: SimTime, id: FlightId, by: HeldBy) {
        if let Some(mut flight) = self.take(id) {
            flight.held = Some(Hold { by, since: now });
            self.ever_held_flights.insert(id, flight);
        }
    }
}

impl<A, M> Network<A, M> {
    /// Returns the ID that the next message will get. IDs are consecutive.
    pub fn next_id(&self) -> FlightId {
        FlightId(self.in_flight_front_id + self.in_flight.len() as u64)
    }

    /// Returns the message `id`, or `None` if it is not in flight.
    pub fn flight(&self, id: FlightId) -> Option<&Flight<A, M>> {
        let in_flight = self
            .in_flight_index(id)
            .and_then(|index| self.in_flight[index].as_ref());
        in_flight.or_else(|| self.ever_held_flights.get(&id))
    }

    /// Returns all messages in flight: first those whose delivery is or was suspended, then the rest. Each group is in
    /// send order.
    pub fn flights(&self) -> impl Iterator<Item = (FlightId, &Flight<A, M>)> {
        let held = self
            .ever_held_flights
            .iter()
            .map(|(id, flight)| (*id, flight));
        let in_flight = (self.in_flight_front_id..).zip(&self.in_flight);
        held.chain(in_flight.filter_map(|(id, flight)| Some((FlightId(id), flight.as_ref()?))))
    }

    /// Returns the index of the slot for `id` in `in_flight`, if `id` is within range. The slot may be empty.
    fn in_flight_index(&self, id: FlightId) -> Option<usize> {
        let index = usize::try_from(id.0.checked_sub(self.in_flight_front_id)?).ok()?;
        (index < self.in_flight.len()).then_some(index)
    }
}

#[cfg(test)]
mod tests;
