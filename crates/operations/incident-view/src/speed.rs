//! The speed at which an incident is played. Votes take less than a millisecond, and between them there may be hours.
//! So the speed changes, and each event is shown long enough to be seen.

use super::DrawnIncident;
use quorum_base::CollectByInsert;
use quorum_sim::SimTime;
use std::collections::BTreeSet;

/// A gap between two events that is ten times as long as this, in microseconds, takes about one unit of playing time,
/// one that is a hundred times as long two units, and so on.
const BASE_GAP_US: f64 = 100.0;
/// One unit of playing time, in milliseconds.
const PLAYBACK_UNIT_MS: f64 = 260.0;

/// The moments at which something happens.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct AdaptiveSpeed {
    event_times: Vec<SimTime>,
}

impl AdaptiveSpeed {
    pub fn new(drawn: &DrawnIncident) -> AdaptiveSpeed {
        let incident = &drawn.incident;
        let mut times = vec![incident.span.0, incident.span.1];
        for vote in &incident.votes {
            times.extend([Some(vote.sent), vote.arrived].into_iter().flatten());
        }
        for finding in &incident.findings {
            times.extend([Some(finding.from), finding.until].into_iter().flatten());
        }
        let intervals = incident.lanes.iter().flatten();
        times.extend(intervals.map(|interval| interval.from));
        let (from, to) = drawn.span();
        let times = times.into_iter().map(|at| drawn.sim_time(at));
        let times: BTreeSet<SimTime> = times
            .filter(|at| (from..=to).contains(at))
            .collect_by_insert();
        AdaptiveSpeed {
            event_times: times.into_iter().collect(),
        }
    }

    /// The speed, in microseconds of the logs per millisecond, and the moment until which it stays the same.
    pub fn speed_at(&self, now: SimTime) -> (f64, SimTime) {
        let after = self.event_times.partition_point(|at| *at <= now);
        let Some(next) = self.event_times.get(after) else {
            return (0.0, now);
        };
        let before = after
            .checked_sub(1)
            .map_or(SimTime::ZERO, |before| self.event_times[before]);
        let gap = next.since(before).max(1) as f64;
        (
            gap / (PLAYBACK_UNIT_MS * (1.0 + gap / BASE_GAP_US).log10()).max(1.0),
            *next,
        )
    }

    /// Where the playhead is after `wall_us` microseconds of real time. `factor`: a factor for the speed.
    pub fn advance(&self, mut now: SimTime, wall_us: u64, factor: f64) -> SimTime {
        let mut left_ms = wall_us as f64 / 1_000.0 * factor;
        while left_ms > 0.0 {
            let (rate, next) = self.speed_at(now);
            if rate == 0.0 {
                return now;
            }
            let needed = next.since(now) as f64 / rate;
            if needed > left_ms {
                return now.after((left_ms * rate) as u64);
            }
            left_ms -= needed;
            now = next;
        }
        now
    }

    /// The next moment at which something happens, or the previous one.
    pub fn adjacent_event(&self, now: SimTime, forward: bool) -> Option<SimTime> {
        if forward {
            self.event_times
                .get(self.event_times.partition_point(|at| *at <= now))
        } else {
            self.event_times[..self.event_times.partition_point(|at| *at < now)].last()
        }
        .copied()
    }
}
