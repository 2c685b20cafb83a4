//! Finds the part of a run that has operations to look at.

use super::lanes::{has_prefix, lane_keys, recent_operations};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// Only this many of the latest operations count: with more, nobody could tell them apart.
const MAX_OPERATIONS: usize = 60;
/// The shortest time that a picture shows, in microseconds.
pub const MIN_SPAN_US: u64 = 100_000;
/// The time between the last operation and the playhead is shown if it is at most this many times as long as the
/// operations.
const MAX_IDLE_RATIO: u64 = 4;

/// From when until when there were operations on keys that begin with `prefix`. Only the latest ones before the
/// playhead count. Ends at the playhead, unless the last operation was long before. `None` if there are none.
pub fn active_range(session: &Session, prefix: &str) -> Option<(SimTime, SimTime)> {
    let now = session.now();
    let mut span = None;
    let mut found = 0;
    for operation in recent_operations(session, now) {
        if !lane_keys(&operation.call)
            .iter()
            .any(|key| has_prefix(key, prefix))
        {
            continue;
        }
        let ended = operation.returned.as_ref().map_or(now, |(at, _)| *at);
        let (_, to) = span.unwrap_or((now, SimTime::ZERO));
        span = Some((operation.called, to.max(ended.min(now))));
        found += 1;
        if found == MAX_OPERATIONS {
            break;
        }
    }
    let (from, to) = span?;
    let idle_us = now.0 - to.0;
    let near = idle_us <= MAX_IDLE_RATIO * (to.0 - from.0).max(MIN_SPAN_US);
    Some((from, if near { now } else { to }))
}
