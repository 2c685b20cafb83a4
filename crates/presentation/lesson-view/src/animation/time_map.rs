//! The clock of a scene. Simulated time is slowed down while a visible message is in flight, and sped up otherwise.

use quorum_sim::SimTime;
use quorum_view::InFlightMessageView;
use std::collections::BTreeSet;

/// The animation time that a message with the median latency spends in flight.
const MESSAGE_FLIGHT_MS: u64 = 650;
/// The longest pause between two events in the animation while no message is in flight.
const MAX_IDLE_MS: u64 = 350;
/// The delay before a scene's first event, so that the viewer sees the caption first.
const LEAD_IN_MS: u64 = 500;
/// The maximum duration of a scene after its lead-in. Longer scenes are sped up.
const MAX_SCENE_MS: u64 = 6_000;

/// A sorted map from the simulated time of each event in a scene to its animation time in milliseconds.
pub(super) struct TimeMap(Vec<(SimTime, u64)>);

impl TimeMap {
    pub(crate) fn new(
        changes: impl Iterator<Item = SimTime>,
        flights: &[InFlightMessageView],
    ) -> TimeMap {
        let ends = flights
            .iter()
            .flat_map(|flight| [flight.sent, flight.arrives]);
        let times: BTreeSet<SimTime> = changes.chain(ends).collect();
        let times: Vec<SimTime> = times.into_iter().collect();
        let lengths = flights
            .iter()
            .map(|flight| flight.arrives.since(flight.sent));
        let mut lengths: Vec<u64> = lengths.collect();
        lengths.sort_unstable();
        let median = lengths.get(lengths.len() / 2).copied().unwrap_or(1).max(1);
        let mut elapsed = 0;
        let mut points = Vec::new();
        for pair in times.windows(2) {
            points.push((pair[0], elapsed));
            let is_in_flight =
                |flight: &InFlightMessageView| flight.sent <= pair[0] && pair[1] <= flight.arrives;
            let longest = if flights.iter().any(is_in_flight) {
                MESSAGE_FLIGHT_MS
            } else {
                MAX_IDLE_MS
            };
            elapsed += (pair[1].since(pair[0]) * MESSAGE_FLIGHT_MS / median).min(longest);
        }
        points.extend(times.last().map(|last| (*last, elapsed)));
        for (_, ms) in &mut points {
            *ms = LEAD_IN_MS + *ms * MAX_SCENE_MS.min(elapsed) / elapsed.max(1);
        }
        TimeMap(points)
    }

    pub(crate) fn animation_ms(&self, time: SimTime) -> u64 {
        let found = self.0.binary_search_by_key(&time, |(time, _)| *time);
        found.map_or(0, |index| self.0[index].1)
    }
}
