//! Finds the part of a run that has operations to look at.

use super::lanes::{fits, keys_of, latest};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// Only this many of the latest operations count: with more, nobody could tell them apart.
const MOST_OPERATIONS: usize = 60;
/// The shortest time that a picture shows, in microseconds.
pub const LEAST_US: u64 = 100_000;
/// The time between the last operation and the playhead is shown if it is at most this many times as long as the
/// operations.
const QUIET: u64 = 4;

/// From when until when there were operations on keys that begin with `prefix`. Only the latest ones before the
/// playhead count. Ends at the playhead, unless the last operation was long before. `None` if there are none.
pub fn span(session: &Session, prefix: &str) -> Option<(SimTime, SimTime)> {
    let now = session.now();
    let mut span = None;
    let mut found = 0;
    for operation in latest(session, now) {
        if !keys_of(&operation.call).iter().any(|key| fits(key, prefix)) {
            continue;
        }
        let ended = operation.returned.as_ref().map_or(now, |(at, _)| *at);
        let (_, to) = span.unwrap_or((now, SimTime::ZERO));
        span = Some((operation.called, to.max(ended.min(now))));
        found += 1;
        if found == MOST_OPERATIONS {
            break;
        }
    }
    let (from, to) = span?;
    let quiet = now.0 - to.0;
    let near = quiet <= QUIET * (to.0 - from.0).max(LEAST_US);
    Some((from, if near { now } else { to }))
}
