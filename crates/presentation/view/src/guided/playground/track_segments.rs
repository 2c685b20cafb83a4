//! The terms and outages on a rewind slider.

use quorum_raft::Term;
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, Session};

/// A leader's term or an outage, drawn as a band on the rewind slider's track.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct TrackSegment {
    /// The start position, in percent of the track. `length` has the same unit.
    pub start_percent: f64,
    pub length_percent: f64,
    /// The leader's term, or `None` for an outage, during which no write can commit.
    pub term: Option<Term>,
}

/// Returns the terms and then the outages of the current branch. `percent` maps a time to its place on the track.
pub(crate) fn track_segments(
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
