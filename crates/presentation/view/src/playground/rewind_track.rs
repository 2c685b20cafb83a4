//! The terms and outages on a rewind slider, and a track that is linear in time. The playground uses an
//! [`EventTrack`](super::EventTrack).

use quorum_raft::Term;
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, Session};

/// The minimum time span of the rewind track, in microseconds. A shorter simulation run fills only part of it.
const MIN_TRACK_US: u64 = 6_000_000;

/// The time range of the rewind slider, and the terms and outages drawn on its track.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct RewindTrack {
    pub from: SimTime,
    pub to: SimTime,
    /// The bands on the slider's track, in drawing order: first the leaders' terms, then the outages.
    pub segments: Vec<TrackSegment>,
}

/// A leader's term or an outage, drawn as a band on the rewind slider's track.
#[derive(Clone, Copy, PartialEq, Debug)]
#[non_exhaustive]
pub struct TrackSegment {
    /// The start position, in percent of the track. `length` has the same unit.
    pub start_percent: f64,
    pub length_percent: f64,
    /// The leader's term, or `None` for an outage, during which no write can commit.
    pub term: Option<Term>,
}

impl RewindTrack {
    /// Builds the track for the current timeline branch, starting at its first client request.
    pub fn new(session: &Session) -> RewindTrack {
        let first = session.branch_operations().iter().next();
        let from = first.map_or(SimTime::ZERO, |op| op.called);
        let end = session.end().time;
        let to = end.max(from.after(MIN_TRACK_US));
        let percent = |at: SimTime| 100.0 * at.since(from) as f64 / to.since(from) as f64;
        RewindTrack {
            from,
            to,
            segments: track_segments(session, &percent),
        }
    }
}

/// Returns the terms and then the outages of the current branch. `percent` maps a time to its place on the track.
pub(super) fn track_segments(
    session: &Session,
    percent: &dyn Fn(SimTime) -> f64,
) -> Vec<TrackSegment> {
    let end = session.end().time;
    let segment = |start: SimTime, until: SimTime, term| TrackSegment {
        start_percent: percent(start),
        length_percent: percent(until) - percent(start),
        term,
    };
    let summary = session.summary();
    let markers = summary.non_commit_markers().iter();
    let terms = markers.filter_map(|marker| match marker.what {
        MarkerKind::Elected(_, term) => Some(segment(marker.at.time, end, Some(term))),
        _ => None,
    });
    let outages = summary
        .outages()
        .iter()
        .map(|outage| segment(outage.from.time, outage.to.map_or(end, |to| to.time), None));
    let bands = terms
        .chain(outages)
        .filter(|segment| segment.length_percent > 0.0);
    bands.collect()
}
