//! The speed at which an incident is played. Votes take less than a millisecond, and between them there may be hours.
//! So the speed changes, and each event is shown long enough to be seen.

use super::DrawnIncident;
use quorum_base::CollectByInsert;
use quorum_sim::SimTime;
use std::collections::BTreeSet;

/// A gap between two events that is ten times as long as this, in microseconds, takes about one unit of playing time,
/// one that is a hundred times as long two units, and so on.
const SHORT_US: f64 = 100.0;
/// One unit of playing time, in milliseconds.
const UNIT_MS: f64 = 260.0;

/// The moments at which something happens.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Pace {
    moments: Vec<SimTime>,
}

impl Pace {
    pub fn of(drawn: &DrawnIncident) -> Pace {
        let incident = &drawn.incident;
        let mut moments = vec![incident.span.0, incident.span.1];
        for vote in &incident.votes {
            moments.extend([Some(vote.sent), vote.arrived].into_iter().flatten());
        }
        for finding in &incident.findings {
            moments.extend([Some(finding.from), finding.until].into_iter().flatten());
        }
        let stretches = incident.lanes.iter().flatten();
        moments.extend(stretches.map(|stretch| stretch.from));
        let (from, to) = drawn.span();
        let moments = moments.into_iter().map(|at| drawn.time(at));
        let moments: BTreeSet<SimTime> = moments
            .filter(|at| (from..=to).contains(at))
            .collect_by_insert();
        Pace {
            moments: moments.into_iter().collect(),
        }
    }

    /// The speed, in microseconds of the logs per millisecond, and the moment until which it stays the same.
    pub fn at(&self, now: SimTime) -> (f64, SimTime) {
        let after = self.moments.partition_point(|at| *at <= now);
        let Some(next) = self.moments.get(after) else {
            return (0.0, now);
        };
        let before = after
            .checked_sub(1)
            .map_or(SimTime::ZERO, |before| self.moments[before]);
        let gap = next.since(before).max(1) as f64;
        (
            gap / (UNIT_MS * (1.0 + gap / SHORT_US).log10()).max(1.0),
            *next,
        )
    }

    /// Where the playhead is after `wall_us` microseconds of real time. `faster`: a factor for the speed.
    pub fn pass(&self, mut now: SimTime, wall_us: u64, faster: f64) -> SimTime {
        let mut left_ms = wall_us as f64 / 1_000.0 * faster;
        while left_ms > 0.0 {
            let (rate, next) = self.at(now);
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
    pub fn step(&self, now: SimTime, forward: bool) -> Option<SimTime> {
        match forward {
            true => self
                .moments
                .get(self.moments.partition_point(|at| *at <= now)),
            false => self.moments[..self.moments.partition_point(|at| *at < now)].last(),
        }
        .copied()
    }
}
