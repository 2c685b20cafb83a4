//! The priority queue of scheduled events.
//!
//! Most events belong to a few sequences that are scheduled in ascending time order, such as request timeouts, disk
//! syncs, or the messages on one link. The queue therefore consists of a few sorted lists, called lanes, and appends
//! each event to a lane that stays sorted. For this workload, lanes are faster than a heap or a tree at any queue size.

use super::time::SimTime;
use std::collections::VecDeque;

/// The sort key of a scheduled event. Keys order by due time, then by scheduling order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct EventKey(
    /// The due time in the high 64 bits and a sequence number in the low 64 bits, packed for fast comparison.
    u128,
);

impl EventKey {
    /// Returns the time at which the event is due.
    pub fn time(self) -> SimTime {
        SimTime((self.0 >> 64) as u64)
    }
}

/// The number of lanes (sorted lists of events) in an [`EventQueue`].
const LANE_COUNT: usize = 8;

/// The time that stands in for the earliest due time of an empty lane. A lane is one of the queue's sorted lists of
/// events.
///
/// A real event can be due at this time too, and then ties with the empty lanes. It is still found: an event this late
/// is always appended to lane 0, and lane 0 wins all ties.
const EMPTY_LANE_TIME: SimTime = SimTime(u64::MAX);

/// A priority queue that yields events in order of due time. Simultaneous events are yielded in scheduling order.
#[derive(Clone, Debug)]
pub struct EventQueue<E> {
    /// The scheduled events, spread over several lists ("lanes") that are each sorted by key.
    lanes: [VecDeque<(EventKey, E)>; LANE_COUNT],
    /// The due time of the first event in each of `lanes`, or [`EMPTY_LANE_TIME`] for an empty lane.
    ///
    /// On a tie, the queue pops from the lane with the lower index. This keeps simultaneous events in scheduling order,
    /// because the one scheduled second never goes into a lower lane than the first.
    lane_front_times: [SimTime; LANE_COUNT],
    /// The latest due time ever appended to each of `lanes`.
    ///
    /// A new event is appended to the first lane whose entry here is not after the event's due time. The lanes that it
    /// skips all have later entries, so the array stays in descending order.
    lane_back_times: [SimTime; LANE_COUNT],
    /// The index in `lanes` of the list that holds the next event.
    earliest_lane: usize,
    scheduled_count: u64,
}

impl<E> Default for EventQueue<E> {
    fn default() -> Self {
        EventQueue {
            lanes: Default::default(),
            lane_front_times: [EMPTY_LANE_TIME; LANE_COUNT],
            lane_back_times: [SimTime::ZERO; LANE_COUNT],
            earliest_lane: 0,
            scheduled_count: 0,
        }
    }
}

impl<E> EventQueue<E> {
    /// Schedules `event` for `time`, and returns its sort key.
    pub fn schedule(&mut self, time: SimTime, event: E) -> EventKey {
        let key = self.reserve(time);
        let lane = self.first_appendable_lane(time);
        let events = &mut self.lanes[lane];
        if self.lane_back_times[lane] <= time {
            events.push_back((key, event));
            self.lane_back_times[lane] = time;
        } else {
            let index = events.partition_point(|(other, _)| *other < key);
            events.insert(index, (key, event));
        }
        if time < self.lane_front_times[lane] {
            self.lane_front_times[lane] = time;
            if time < self.lane_front_times[self.earliest_lane] {
                self.earliest_lane = lane;
            }
        }
        key
    }

    /// Returns the index of the first lane (sorted list of events) to which an event due at `time` can be appended
    /// without breaking the order.
    ///
    /// If there is no such lane, returns the last lane. The caller must then insert the event at its sorted position.
    fn first_appendable_lane(&self, time: SimTime) -> usize {
        // Back times are in descending order, so this count is the index of the first suitable lane.
        let later = self
            .lane_back_times
            .iter()
            .filter(|back| **back > time)
            .count();
        later.min(LANE_COUNT - 1)
    }

    /// Allocates a sort key for an event due at `time`, without adding an event to the queue.
    ///
    /// This is for events that the caller stores elsewhere, such as timers. Comparing keys tells the caller whether
    /// such an event comes before or after a queued event.
    pub fn reserve(&mut self, time: SimTime) -> EventKey {
        self.scheduled_count += 1;
        EventKey(u128::from(time.0) << 64 | u128::from(self.scheduled_count))
    }

    /// Removes and returns one event that matches `predicate`, if there is any.
    ///
    /// This is a linear search. Cancellation is rare, and searching spares callers from storing event keys.
    pub fn cancel(&mut self, predicate: &dyn Fn(&E) -> bool) -> Option<E> {
        for (lane, events) in self.lanes.iter_mut().enumerate() {
            if let Some(index) = events.iter().position(|(_, event)| predicate(event)) {
                let found = events.remove(index);
                self.update_earliest_lane(lane);
                return found.map(|(_, event)| event);
            }
        }
        None
    }

    /// Returns the next event and its key without removing the event.
    pub fn peek(&self) -> Option<(EventKey, &E)> {
        let (key, event) = self.lanes[self.earliest_lane].front()?;
        Some((*key, event))
    }

    /// Removes the next event and returns it with its due time.
    pub fn pop(&mut self) -> Option<(SimTime, E)> {
        let lane = self.earliest_lane;
        let (key, event) = self.lanes[lane].pop_front()?;
        self.update_earliest_lane(lane);
        Some((key.time(), event))
    }

    /// Finds the lane that now holds the next event, after an event was removed from `lanes[changed]`. Also updates
    /// that lane's entry in `lane_front_times`.
    fn update_earliest_lane(&mut self, changed: usize) {
        let front = self.lanes[changed].front();
        self.lane_front_times[changed] = front.map_or(EMPTY_LANE_TIME, |(key, _)| key.time());
        let (mut first, mut earliest) = (0, self.lane_front_times[0]);
        for (lane, front) in self.lane_front_times.iter().enumerate() {
            if *front < earliest {
                (first, earliest) = (lane, *front);
            }
        }
        self.earliest_lane = first;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    #[test]
    fn simultaneous_events_pop_in_scheduling_order() {
        let mut queue = EventQueue::default();
        queue.schedule(SimTime(5), 'b');
        queue.schedule(SimTime(5), 'c');
        queue.schedule(SimTime(1), 'a');
        let order: Vec<char> = std::iter::from_fn(|| queue.pop().map(|(_, e)| e)).collect();
        assert_eq!(order, ['a', 'b', 'c']);
    }

    #[test]
    fn cancelled_event_is_not_popped() {
        let mut queue = EventQueue::default();
        queue.schedule(SimTime(1), 'a');
        queue.schedule(SimTime(2), 'b');
        assert_eq!(queue.cancel(&|event| *event == 'a'), Some('a'));
        assert_eq!(queue.cancel(&|event| *event == 'a'), None);
        assert_eq!(queue.pop(), Some((SimTime(2), 'b')));
        assert_eq!(queue.peek(), None);
    }

    #[test]
    fn matches_btree_map_model() {
        let (mut queue, mut tree) = (EventQueue::default(), BTreeMap::new());
        let mut now = 0;
        for number in 0u64..20_000 {
            let random = number.wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 40;
            match random % 8 {
                0..4 => {
                    // Mix fixed long delays, like timeouts, with random short delays.
                    let delay = [random >> 3 & 63, 500, 90, 2_000][random as usize % 4];
                    let key = queue.schedule(SimTime(now + delay), number);
                    tree.insert(key, number);
                }
                4 => {
                    let cancelled = tree.keys().nth(random as usize % 50).copied();
                    if let Some(number) = cancelled.and_then(|key| tree.remove(&key)) {
                        assert_eq!(queue.cancel(&|event| *event == number), Some(number));
                    }
                }
                _ => {
                    let expected = tree.pop_first();
                    let expected = expected.map(|(key, event)| (key.time(), event));
                    now = expected.map_or(now, |(time, _)| time.0);
                    assert_eq!(queue.pop(), expected);
                }
            }
            let next = tree.first_key_value();
            assert_eq!(queue.peek(), next.map(|(key, event)| (*key, event)));
        }
    }
}
