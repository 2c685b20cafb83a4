//! The queue of future events.
//!
//! Most events come in a few ascending sequences: the time limits of requests, the ends of disk
//! writes, the messages of one link are each scheduled in the order in which they are due. So the
//! queue is a handful of sorted lists, and an event goes to the end of one where it fits. That is
//! faster than a heap or a tree, whatever the number of events.

use super::time::SimTime;
use std::collections::VecDeque;

/// The position of an event in the queue.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct EventKey(
    /// The time, and in the lower half the order among the events of that time. This is one number,
    /// since a queue does little else than compare keys.
    u128,
);

impl EventKey {
    /// When the event is due.
    pub fn time(self) -> SimTime {
        SimTime((self.0 >> 64) as u64)
    }
}

/// The number of sorted lists.
const LANE_COUNT: usize = 8;

/// The time of the first event of an empty lane. (An event that is due at the last possible time is
/// in the first lane, which is looked at when no other event is due before.)
const NEVER: SimTime = SimTime(u64::MAX);

/// Events in the order in which they are due; those of the same moment in the order in which they
/// were scheduled.
#[derive(Clone, Debug)]
pub struct EventQueue<E> {
    /// Each lane is sorted by key.
    lanes: [VecDeque<(EventKey, E)>; LANE_COUNT],
    /// The time of the first event of each lane; [`NEVER`] if it is empty. This is enough to find
    /// the next event: of two events of the same time, the one that was scheduled first is in the
    /// same lane or in one before, since the last time of a lane never falls.
    lane_front_times: [SimTime; LANE_COUNT],
    /// The time of the last event that each lane has ever had. No later event is in it. From lane
    /// to lane these times fall, since an event goes to the first lane where it fits.
    lane_back_times: [SimTime; LANE_COUNT],
    /// The lane of the next event.
    earliest_lane: usize,
    scheduled_count: u64,
}

impl<E> Default for EventQueue<E> {
    fn default() -> Self {
        EventQueue {
            lanes: Default::default(),
            lane_front_times: [NEVER; LANE_COUNT],
            lane_back_times: [SimTime::ZERO; LANE_COUNT],
            earliest_lane: 0,
            scheduled_count: 0,
        }
    }
}

impl<E> EventQueue<E> {
    /// Adds an event that is due at `time`.
    pub fn schedule(&mut self, time: SimTime, event: E) -> EventKey {
        let key = self.reserve(time);
        let lane = self.lane_for_time(time);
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

    /// The lane for an event of this time: of those that do not end later, the one that ends last.
    /// If all of them end later, the last lane.
    fn lane_for_time(&self, time: SimTime) -> usize {
        // This is the first lane that does not end later.
        let later = self
            .lane_back_times
            .iter()
            .filter(|back| **back > time)
            .count();
        later.min(LANE_COUNT - 1)
    }

    /// The key that an event would have if it were scheduled now. For events that are kept
    /// elsewhere.
    pub fn reserve(&mut self, time: SimTime) -> EventKey {
        self.scheduled_count += 1;
        EventKey(u128::from(time.0) << 64 | u128::from(self.scheduled_count))
    }

    /// Removes the event for which `is_it` is true; `None` if there is none. All events are
    /// searched: this happens seldom, and so nobody has to remember the position of an event.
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

    /// The next event, with its key.
    pub fn peek(&self) -> Option<(EventKey, &E)> {
        let (key, event) = self.lanes[self.earliest_lane].front()?;
        Some((*key, event))
    }

    /// Takes the next event.
    pub fn pop(&mut self) -> Option<(SimTime, E)> {
        let lane = self.earliest_lane;
        let (key, event) = self.lanes[lane].pop_front()?;
        self.update_earliest_lane(lane);
        Some((key.time(), event))
    }

    /// Finds the next event, after one of this lane was removed.
    fn update_earliest_lane(&mut self, changed: usize) {
        let front = self.lanes[changed].front();
        self.lane_front_times[changed] = front.map_or(NEVER, |(key, _)| key.time());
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
                    // Some far delays that are always the same, and some near ones.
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
