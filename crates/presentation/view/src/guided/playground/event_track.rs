//! The scale of the playground's rewind slider, which gives room to events and shrinks the idle time between them.

use super::track_segments::{TrackSegment, track_segments};
use quorum_base::SharedSort;
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, Position, Session};

/// The time before an election win and after an action in which messages are worth watching.
const BUSY_US: u64 = 50_000;
/// The length on the track of any pause that is longer than [`BUSY_US`], as a duration.
const IDLE_LENGTH_US: u64 = 20_000;

/// A track from the start of a run to the end of its current branch. Places on it are in percent.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct EventTrack {
    /// The times and places between which the scale is linear. Both ascend.
    knots: Vec<[f64; 2]>,
    /// The bands on the track, in drawing order: first the leaders' terms, then the outages.
    pub segments: Vec<TrackSegment>,
    /// The places of the user's actions.
    pub action_markers: Vec<f64>,
}

impl EventTrack {
    /// Builds the track of the current branch. It starts at the end of a scenario's setup, if that is given.
    pub fn new(session: &Session, setup_end: Option<Position>) -> EventTrack {
        let (end, recording) = (session.end().time.0, session.recording());
        let actions = recording.actions_after_setup();
        // The default cluster's first write is not the user's.
        let setup_actions = match setup_end {
            Some(start) => actions.partition_point(|it| it.step <= start.step),
            None => usize::from(!session.world().uses_paper_preset()),
        };
        let start = setup_end.map_or(0, |it| it.time.0.min(end));
        let mut times = vec![start, end];
        for action in actions {
            times.extend([action.time.0, action.time.0 + BUSY_US]);
        }
        for operation in session.branch_operations().iter() {
            times.extend(operation.returned.as_ref().map(|(at, _)| at.0));
        }
        for marker in session.summary().markers() {
            times.push(marker.at.time.0);
            if let MarkerKind::Elected(..) = marker.what {
                times.push(marker.at.time.0.saturating_sub(BUSY_US));
            }
        }
        times.retain(|time| (start..=end).contains(time));
        times.shared_sort();
        times.dedup();

        let (mut track, mut length, mut previous) = (EventTrack::default(), 0, start);
        for time in times {
            let gap_us = time - std::mem::replace(&mut previous, time);
            length += if gap_us > BUSY_US || time == end {
                gap_us.min(IDLE_LENGTH_US)
            } else {
                gap_us
            };
            track.knots.push([time as f64, length as f64]);
        }
        for [_, place] in &mut track.knots {
            *place = 100.0 * *place / length.max(1) as f64;
        }
        track.segments = track_segments(session, &|time| track.percent_at(time));
        // The wait for the first election is not worth a warning.
        track
            .segments
            .retain(|it| it.start_percent > 0.0 || it.term.is_some() || start > 0);
        track.action_markers = actions
            .iter()
            .skip(setup_actions)
            .filter(|it| !it.action.is_scheduling_decision())
            .map(|it| track.percent_at(it.time))
            .collect();
        track.action_markers.dedup();
        track
    }

    pub fn percent_at(&self, time: SimTime) -> f64 {
        self.interpolate(0, time.0 as f64).max(0.0)
    }

    pub fn time_at(&self, percent: f64) -> SimTime {
        SimTime(self.interpolate(1, percent).round() as u64)
    }

    /// Maps a value on one axis of the knots to the other axis.
    fn interpolate(&self, axis: usize, value: f64) -> f64 {
        let next = self.knots.partition_point(|knot| knot[axis] <= value);
        let other = 1 - axis;
        match self.knots[next.saturating_sub(1)..] {
            [a, b, ..] => {
                a[other] + (b[other] - a[other]) * (value - a[axis]) / (b[axis] - a[axis])
            }
            [last] => last[other],
            [] => 0.0,
        }
    }
}
