//! What is measured of a run: what clients and operators notice.

use crate::enum_table::enum_table;
use crate::inspector::checks::{ViolatedProperty, violated_properties};
use crate::wording::names::duration;
use quorum_base::SharedSort;
use quorum_cluster::{Operation, Outcome, Property};
use quorum_sim::SimTime;
use quorum_timeline::{
    EntryOutcome, MarkerKind, Position, Request, RequestEnd, RequestKind, Session,
};
use quorum_words::{Key, key, tr};
use serde::{Deserialize, Serialize};

enum_table! {
    /// Something that is measured, in the order of the table. Requests are those that read or write: others may wait for
    /// as long as they like, such as watches.
    enum Metric, key: Key {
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

impl Metric {
    pub fn name(self) -> &'static str {
        tr(self.key())
    }

    /// Whether it is left out if it is zero.
    pub(super) fn is_hidden_if_zero(self) -> bool {
        matches!(self, Metric::Failed | Metric::Unknown | Metric::Violated)
    }

    /// Writes a value with its unit.
    pub(super) fn format_value(self, value: u64) -> String {
        match self {
            Metric::Leaderless
            | Metric::Median
            | Metric::Most
            | Metric::Slowest
            | Metric::Founding => duration(value),
            _ => value.to_string(),
        }
    }
}

/// What is counted while a run is played.
#[derive(Debug, Default)]
pub struct MessageCounter {
    /// How many messages members sent to each other.
    pub messages: u64,
}

/// What was measured of a run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct RunMetrics {
    values: [Option<u64>; Metric::ALL.len()],
    /// How many of the writes with an unknown outcome are certain.
    pub executed: u64,
    /// The promises that it broke: the place of the property in the list of all, and the step and the time.
    broken: Vec<(usize, u64, u64)>,
}

impl RunMetrics {
    /// Measures a run up to its end.
    pub fn measure(session: &Session, counter: &MessageCounter) -> RunMetrics {
        let summary = session.summary();
        let now = session.end().time;
        let elected = |kind: &MarkerKind| matches!(kind, MarkerKind::Elected(..));
        let markers = summary.markers().iter();
        let elections = markers.filter(|marker| elected(&marker.what)).count() as u64;
        let requests = RequestStats::from_session(session);
        // A run begins with the time in which nobody can write yet.
        let outages = summary.outages();
        let start = outages.first().and_then(|start| start.to);
        let later = || outages.iter().skip(1).map(|outage| outage.duration_us(now));
        let violations = violated_properties(session);
        let values = Metric::ALL.map(|metric| match metric {
            Metric::Leaderless => start.map(|_| later().sum()),
            Metric::Unknown => Some(requests.unknown_writes),
            Metric::Failed => Some(requests.failed),
            Metric::Elections => Some(elections),
            Metric::Median => requests.latency_percentile(50),
            Metric::Most => requests.latency_percentile(99),
            Metric::Slowest => requests.latency_percentile(100),
            Metric::Messages => Some(counter.messages),
            Metric::Violated => Some(violations.len() as u64),
            Metric::Founding => start.map(|at| at.time.0),
        });
        let index = |property| Property::ALL.iter().position(|it| *it == property);
        let violations = violations.into_iter();
        let violations =
            violations.filter_map(|it| Some((index(it.property)?, it.at.step, it.at.time.0)));
        RunMetrics {
            values,
            executed: requests.unknown_but_executed,
            broken: violations.collect(),
        }
    }

    pub fn get(&self, metric: Metric) -> Option<u64> {
        self.values[metric as usize]
    }

    /// The promises that the run broke, the first before the others.
    pub fn violations(&self) -> impl Iterator<Item = ViolatedProperty> {
        self.broken.iter().filter_map(|(index, step, time)| {
            let (step, time) = (*step, SimTime(*time));
            Some(ViolatedProperty {
                property: *Property::ALL.get(*index)?,
                at: Position { step, time },
            })
        })
    }
}

/// How the requests of a run ended.
#[derive(Default)]
struct RequestStats {
    failed: u64,
    unknown_writes: u64,
    unknown_but_executed: u64,
    /// How long each has waited, in microseconds, the shortest time first.
    latencies_us: Vec<u64>,
}

impl RequestStats {
    fn from_session(session: &Session) -> RequestStats {
        let (summary, now) = (session.summary(), session.end().time);
        let mut stats = RequestStats::default();
        let requests = summary.requests().iter();
        for (operation, request) in session.branch_operations().iter().zip(requests) {
            if request.kind == RequestKind::Other || request.next_attempt().is_some() {
                continue;
            }
            match request.end {
                RequestEnd::Waiting if !is_overdue(request, session) => continue,
                RequestEnd::Failed => stats.failed += 1,
                RequestEnd::Waiting | RequestEnd::Unknown if request.kind == RequestKind::Write => {
                    stats.unknown_writes += 1;
                    let outcome = summary.write_outcome(operation.id, session.end());
                    stats.unknown_but_executed +=
                        u64::from(matches!(outcome, Some(EntryOutcome::Certain(_))));
                }
                _ => {}
            }
            // Requests without an answer have waited as well. Otherwise a cluster that answers nobody would look fast.
            if !was_refused(operation) {
                let ended = request.returned.unwrap_or(now);
                let earlier = |attempt: &&Request| summary.request(attempt.previous_attempt()?);
                let first = std::iter::successors(Some(request), earlier).last();
                stats
                    .latencies_us
                    .push(ended.since(first.unwrap_or(request).called));
            }
        }
        stats.latencies_us.shared_sort();
        stats
    }

    /// So long this many percent of the requests have waited at most; `None` if there were no requests.
    fn latency_percentile(&self, percent: usize) -> Option<u64> {
        let index = (self.latencies_us.len() * percent)
            .div_ceil(100)
            .checked_sub(1)?;
        self.latencies_us.get(index).copied()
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
