//! Chooses the time range of the operation chart so that it shows the latest client operations.

use super::lanes::{recent_operations, touches_prefix};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// The maximum number of recent operations to fit into the range. More would be too dense to tell apart.
const MAX_OPERATIONS_IN_RANGE: usize = 60;
/// The shortest time range that the operation chart shows, in microseconds.
pub const MIN_SPAN_US: u64 = 100_000;
/// The maximum ratio of trailing idle time to the time span of the charted operations. With more idle time, the chart
/// ends at the last operation instead of at the playhead.
const MAX_IDLE_RATIO: u64 = 4;

/// Returns a time range that covers the latest client operations up to the playhead, or `None` if there are none. Only
/// operations on keys that start with `prefix` count. The range ends at the playhead, unless the last operation ended
/// long before it.
pub fn active_range(session: &Session, prefix: &str) -> Option<(SimTime, SimTime)> {
    let now = session.now();
    let mut span = None;
    let operations = recent_operations(session, now);
    let matching = operations.filter(|operation| touches_prefix(&operation.call, prefix));
    for operation in matching.take(MAX_OPERATIONS_IN_RANGE) {
        let ended = operation.returned.as_ref().map_or(now, |(at, _)| *at);
        let (_, to) = span.unwrap_or((now, SimTime::ZERO));
        span = Some((operation.called, to.max(ended.min(now))));
    }
    let (from, to) = span?;
    let idle_us = now.0 - to.0;
    let near = idle_us <= MAX_IDLE_RATIO * (to.0 - from.0).max(MIN_SPAN_US);
    Some((from, if near { now } else { to }))
}
