//! The track of the rewind slider.

use quorum_raft::Term;
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, Session};

/// The shortest time that the track stands for, in microseconds. Until the run is that long, it fills the track.
const MIN_TRACK_US: u64 = 6_000_000;

/// The slider's range, and the history on its track.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct RewindTrack {
    pub from: SimTime,
    pub to: SimTime,
    /// In drawing order: the terms, then the outages.
    pub segments: Vec<TrackSegment>,
}

/// A time range on the track.
#[derive(Clone, Copy, PartialEq, Debug)]
#[non_exhaustive]
pub struct TrackSegment {
    /// The start and the length, in percent of the track.
    pub start: f64,
    pub length: f64,
    /// The leader's term; `None` while no write can commit.
    pub term: Option<Term>,
}

impl RewindTrack {
    /// Returns the track of the current branch, from the first write on.
    pub fn new(session: &Session) -> RewindTrack {
        let first = session.branch_operations().iter().next();
        let (from, end) = (
            first.map_or(SimTime::ZERO, |op| op.called),
            session.end().time,
        );
        let to = end.max(from.after(MIN_TRACK_US));
        let percent = |at: SimTime| 100.0 * at.since(from) as f64 / to.since(from) as f64;
        let segment = |start: SimTime, until: SimTime, term| TrackSegment {
            start: percent(start),
            length: percent(until) - percent(start),
            term,
        };
        let summary = session.summary();
        let terms = summary
            .non_commit_markers()
            .iter()
            .filter_map(|mark| match mark.what {
                MarkerKind::Elected(_, term) => Some(segment(mark.at.time, end, Some(term))),
                _ => None,
            });
        let outages = summary
            .outages()
            .iter()
            .map(|outage| segment(outage.from.time, outage.to.map_or(end, |to| to.time), None));
        let bands = terms.chain(outages).filter(|segment| segment.length > 0.0);
        RewindTrack {
            from,
            to,
            segments: bands.collect(),
        }
    }
}
