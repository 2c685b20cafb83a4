//! The track of the rewind slider.

use quorum_raft::Term;
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, Session};

/// The shortest time that the track stands for, in microseconds. Until the run is that long, it fills the track.
const SHORTEST_US: u64 = 6_000_000;

/// The slider's range, and the history on its track.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct Rewind {
    pub from: SimTime,
    pub to: SimTime,
    /// In drawing order: the terms, then the outages.
    pub bands: Vec<Band>,
}

/// A time range on the track.
#[derive(Clone, Copy, PartialEq, Debug)]
#[non_exhaustive]
pub struct Band {
    /// The start and the length, in percent of the track.
    pub start: f64,
    pub length: f64,
    /// The leader's term; `None` while no write can commit.
    pub term: Option<Term>,
}

impl Rewind {
    /// Returns the track of the current branch, from the first write on.
    pub fn of(session: &Session) -> Rewind {
        let first = session.branch_operations().iter().next();
        let (from, end) = (
            first.map_or(SimTime::ZERO, |it| it.called),
            session.end().time,
        );
        let to = end.max(from.after(SHORTEST_US));
        let percent = |at: SimTime| 100.0 * at.since(from) as f64 / to.since(from) as f64;
        let band = |start: SimTime, until: SimTime, term| Band {
            start: percent(start),
            length: percent(until) - percent(start),
            term,
        };
        let chronicle = session.summary();
        let terms = chronicle
            .non_commit_markers()
            .iter()
            .filter_map(|mark| match mark.what {
                MarkerKind::Elected(_, term) => Some(band(mark.at.time, end, Some(term))),
                _ => None,
            });
        let outages = chronicle
            .outages()
            .iter()
            .map(|outage| band(outage.from.time, outage.to.map_or(end, |to| to.time), None));
        let bands = terms.chain(outages).filter(|band| band.length > 0.0);
        Rewind {
            from,
            to,
            bands: bands.collect(),
        }
    }
}
