//! What is measured of a run: what clients and operators notice.

use crate::inspector::checks::{Broken, broken};
use crate::table::table;
use crate::wording::names::duration;
use quorum_base::SharedSort;
use quorum_cluster::{Operation, Outcome, Property};
use quorum_sim::SimTime;
use quorum_timeline::{
    EntryOutcome, MarkerKind, Position, Request, RequestEnd, RequestKind, Session,
};
use quorum_words::{Key, key, tr};
use serde::{Deserialize, Serialize};

table! {
    /// Something that is measured, in the order of the table. Requests are those that read or write: others may wait for
    /// as long as they like, such as watches.
    enum Figure, key: Key {
        /// How long nobody could write, with or without a leader, once somebody could; `None` if nobody ever could.
        Leaderless: key!("what-if.outages");
        /// How many writes have no known result: they may have been carried out or not.
        Unknown: key!("what-if.unknown");
        /// How many requests have failed, and changed nothing.
        Failed: key!("what-if.failed");
        /// How many times a leader was elected.
        Elections: key!("what-if.elections");
        /// The median time that requests waited.
        Median: key!("what-if.median");
        /// The 99th percentile of the time that requests waited.
        Most: key!("what-if.most");
        /// The longest time that a request waited.
        Slowest: key!("what-if.slowest");
        /// How many messages members sent to each other.
        Messages: key!("what-if.messages");
        /// How many properties were violated. [`Found::broken`](super::Found::broken) says which, and when.
        Violated: key!("what-if.violated");
        /// How long it took until somebody could write.
        Founding: key!("what-if.start");
    }
}

impl Figure {
    pub fn name(self) -> &'static str {
        tr(self.key())
    }

    /// Whether it is left out if it is zero.
    pub(super) fn is_rare(self) -> bool {
        matches!(self, Figure::Failed | Figure::Unknown | Figure::Violated)
    }

    /// Writes a value with its unit.
    pub(super) fn write(self, value: u64) -> String {
        match self {
            Figure::Leaderless
            | Figure::Median
            | Figure::Most
            | Figure::Slowest
            | Figure::Founding => duration(value),
            _ => value.to_string(),
        }
    }
}

/// What is counted while a run is played.
#[derive(Debug, Default)]
pub struct Tally {
    /// How many messages members sent to each other.
    pub messages: u64,
}

/// What was measured of a run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Figures {
    values: [Option<u64>; Figure::ALL.len()],
    /// How many of the writes with an unknown outcome are certain.
    pub executed: u64,
    /// The promises that it broke: the place of the property in the list of all, and the step and the time.
    broken: Vec<(usize, u64, u64)>,
}

impl Figures {
    /// Measures a run up to its end.
    pub fn of(session: &Session, tally: &Tally) -> Figures {
        let chronicle = session.summary();
        let now = session.end().time;
        let elected = |happening: &MarkerKind| matches!(happening, MarkerKind::Elected(..));
        let marks = chronicle.markers().iter();
        let elections = marks.filter(|mark| elected(&mark.what)).count() as u64;
        let requests = Requests::of(session);
        // A run begins with the time in which nobody can write yet.
        let outages = chronicle.outages();
        let start = outages.first().and_then(|start| start.to);
        let later = || outages.iter().skip(1).map(|outage| outage.duration_us(now));
        let broken = broken(session);
        let values = Figure::ALL.map(|figure| match figure {
            Figure::Leaderless => start.map(|_| later().sum()),
            Figure::Unknown => Some(requests.unknown),
            Figure::Failed => Some(requests.failed),
            Figure::Elections => Some(elections),
            Figure::Median => requests.waited(50),
            Figure::Most => requests.waited(99),
            Figure::Slowest => requests.waited(100),
            Figure::Messages => Some(tally.messages),
            Figure::Violated => Some(broken.len() as u64),
            Figure::Founding => start.map(|at| at.time.0),
        });
        let place = |property| Property::ALL.iter().position(|it| *it == property);
        let broken = broken.into_iter();
        let broken = broken.filter_map(|it| Some((place(it.property)?, it.at.step, it.at.time.0)));
        Figures {
            values,
            executed: requests.executed,
            broken: broken.collect(),
        }
    }

    pub fn get(&self, figure: Figure) -> Option<u64> {
        self.values[figure as usize]
    }

    /// The promises that the run broke, the first before the others.
    pub fn broken(&self) -> impl Iterator<Item = Broken> {
        self.broken.iter().filter_map(|(place, step, time)| {
            let (step, time) = (*step, SimTime(*time));
            Some(Broken {
                property: *Property::ALL.get(*place)?,
                at: Position { step, time },
            })
        })
    }
}

/// How the requests of a run ended.
#[derive(Default)]
struct Requests {
    failed: u64,
    unknown: u64,
    executed: u64,
    /// How long each has waited, in microseconds, the shortest time first.
    waits: Vec<u64>,
}

impl Requests {
    fn of(session: &Session) -> Requests {
        let (chronicle, now) = (session.summary(), session.end().time);
        let mut all = Requests::default();
        let requests = chronicle.requests().iter();
        for (operation, request) in session.branch_operations().iter().zip(requests) {
            if request.kind == RequestKind::Other || request.next_attempt().is_some() {
                continue;
            }
            match request.end {
                RequestEnd::Waiting if !is_overdue(request, session) => continue,
                RequestEnd::Failed => all.failed += 1,
                RequestEnd::Waiting | RequestEnd::Unknown if request.kind == RequestKind::Write => {
                    all.unknown += 1;
                    let fate = chronicle.write_outcome(operation.id, session.end());
                    all.executed += u64::from(matches!(fate, Some(EntryOutcome::Certain(_))));
                }
                _ => {}
            }
            // Requests without an answer have waited as well. Otherwise a cluster that answers nobody would look fast.
            if !was_refused(operation) {
                let ended = request.returned.unwrap_or(now);
                let earlier = |it: &&Request| chronicle.request(it.previous_attempt()?);
                let first = std::iter::successors(Some(request), earlier).last();
                all.waits.push(ended.since(first.unwrap_or(request).called));
            }
        }
        all.waits.shared_sort();
        all
    }

    /// So long this many percent of the requests have waited at most; `None` if there were no requests.
    fn waited(&self, percent: usize) -> Option<u64> {
        let place = (self.waits.len() * percent).div_ceil(100).checked_sub(1)?;
        self.waits.get(place).copied()
    }
}

/// Whether a request without an answer has waited for longer than a server would let it.
fn is_overdue(request: &Request, session: &Session) -> bool {
    request.latency_us(session.end().time) > session.options().request_timeout_us
}

/// Whether a member has refused a request at once.
fn was_refused(operation: &Operation) -> bool {
    matches!(&operation.returned, Some((_, Outcome::Failed(error))) if error.is_definite_failure())
}
