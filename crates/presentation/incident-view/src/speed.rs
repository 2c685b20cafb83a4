//! Adaptive playback speed for incidents. A vote takes less than a millisecond, while hours may pass between events, so
//! the speed varies to keep each event on screen long enough to see.

use super::IncidentViewModel;
use quorum_base::CollectByInsert;
use quorum_sim::SimTime;
use std::collections::BTreeSet;

/// The reference duration for logarithmic playback. The gap between two logged events plays for
/// `PLAYBACK_MS_PER_TENFOLD_GAP * log10(1 + gap / LOG_SCALE_BASE_GAP_US)` milliseconds of real time.
const LOG_SCALE_BASE_GAP_US: f64 = 100.0;
/// The playback time that is added for each tenfold increase in the gap between two logged events.
const PLAYBACK_MS_PER_TENFOLD_GAP: f64 = 260.0;

/// A playback speed that depends on the gap between an incident's events: slow during elections, fast when idle.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct AdaptiveSpeed {
    event_times: Vec<SimTime>,
}

impl AdaptiveSpeed {
    pub(crate) fn new(model: &IncidentViewModel) -> AdaptiveSpeed {
        let incident = &model.incident;
        let mut times = vec![incident.span.0, incident.span.1];
        for vote in &incident.votes {
            times.extend([Some(vote.sent), vote.arrived].into_iter().flatten());
        }
        for finding in &incident.findings {
            times.extend([Some(finding.from), finding.until].into_iter().flatten());
        }
        let intervals = incident.state_timelines.iter().flatten();
        times.extend(intervals.map(|interval| interval.from));
        let (from, to) = model.span();
        let times = times.into_iter().map(|at| model.sim_time(at));
        let times = times.filter(|at| (from..=to).contains(at));
        let times: BTreeSet<SimTime> = times.collect_by_insert();
        let event_times = times.into_iter().collect();
        AdaptiveSpeed { event_times }
    }

    /// Returns the speed at `now`, in log microseconds per real millisecond, and the time at which it next changes.
    pub(crate) fn speed_at(&self, now: SimTime) -> (f64, SimTime) {
        let after = self.event_times.partition_point(|at| *at <= now);
        let Some(next) = self.event_times.get(after) else {
            return (0.0, now);
        };
        let previous = after.checked_sub(1).map(|index| self.event_times[index]);
        let gap = next.since(previous.unwrap_or(SimTime::ZERO)).max(1) as f64;
        let playback_ms =
            (PLAYBACK_MS_PER_TENFOLD_GAP * (1.0 + gap / LOG_SCALE_BASE_GAP_US).log10()).max(1.0);
        (gap / playback_ms, *next)
    }

    /// Returns the playhead time after playing from `now` for `wall_us` of real time, at `factor` times the speed.
    pub(crate) fn advance(&self, mut now: SimTime, wall_us: u64, factor: f64) -> SimTime {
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

    /// Returns the time of the first event after `now` if `forward`, and otherwise of the last event before it.
    pub(crate) fn adjacent_event(&self, now: SimTime, forward: bool) -> Option<SimTime> {
        let times = &self.event_times;
        if forward {
            times.get(times.partition_point(|at| *at <= now)).copied()
        } else {
            times[..times.partition_point(|at| *at < now)]
                .last()
                .copied()
        }
    }
}
