//! The metrics that a what-if comparison measures for each run: downtime, failed requests, elections and latency.

use quorum_base::SharedSort;
use quorum_base::enum_table;
use quorum_cluster::{Operation, Outcome, Property};
use quorum_sim::SimTime;
use quorum_timeline::{
    EntryOutcome, MarkerKind, Position, Request, RequestEnd, RequestKind, Session,
};
use quorum_view::inspector::checks::{ViolatedProperty, violated_properties};
use quorum_view::wording::names::format_duration;
use quorum_words::{Key, key, tr};
use serde::{Deserialize, Serialize};

enum_table! {
    /// A quantity that a what-if comparison measures for each run, in the order of the results table. Request metrics
    /// only cover reads and writes, because other requests, such as watches, can stay open indefinitely.
    enum Metric, key: Key {
        /// The total time without write availability, with or without a leader, after the cluster first became
        /// available. It has no value if the cluster never did.
        Downtime: key!("what-if.outages");
        /// The number of indeterminate writes, which may or may not have taken effect.
        IndeterminateWrites: key!("what-if.unknown");
        /// The number of requests that definitely failed and changed nothing.
        Failed: key!("what-if.failed");
        /// The number of times a leader was elected.
        Elections: key!("what-if.elections");
        /// The median request latency.
        Median: key!("what-if.median");
        /// The 99th percentile of request latency.
        P99: key!("what-if.most");
        /// The maximum request latency.
        MaxLatency: key!("what-if.slowest");
        /// The number of messages sent between members.
        Messages: key!("what-if.messages");
        /// The number of safety properties that were violated.
        Violations: key!("what-if.violated");
        /// The time from the start of the run until the cluster could first commit writes.
        StartupTime: key!("what-if.start");
    }
}

impl Metric {
    pub fn name(self) -> &'static str {
        tr(self.key())
    }

    /// Returns whether the results table omits this metric when it is zero.
    pub(super) fn is_hidden_if_zero(self) -> bool {
        matches!(
            self,
            Metric::Failed | Metric::IndeterminateWrites | Metric::Violations
        )
    }

    /// Formats a value of this metric as a duration (given in microseconds) or as a count.
    pub(super) fn format_value(self, value: u64) -> String {
        match self {
            Metric::Downtime
            | Metric::Median
            | Metric::P99
            | Metric::MaxLatency
            | Metric::StartupTime => format_duration(value),
            _ => value.to_string(),
        }
    }
}

/// A message count that is accumulated while a what-if run is simulated.
#[derive(Debug, Default)]
pub(crate) struct MessageCounter {
    /// The number of messages sent between members.
    pub messages: u64,
}

/// The value of every [`Metric`] for one simulation run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct RunMetrics {
    values: [Option<u64>; Metric::ALL.len()],
    /// The number of indeterminate writes that did take effect: their log entries can no longer be lost.
    pub indeterminate_writes_committed: u64,
    /// The violated safety properties, as `(index in Property::ALL, simulation step, time in microseconds)`.
    violations: Vec<(usize, u64, u64)>,
}

impl RunMetrics {
    /// Computes the metrics of the session's entire run.
    pub(crate) fn measure(session: &Session, counter: &MessageCounter) -> RunMetrics {
        let summary = session.summary();
        let now = session.end().time;
        let elected = |kind: &MarkerKind| matches!(kind, MarkerKind::Elected(..));
        let markers = summary.markers().iter();
        let elections = markers.filter(|marker| elected(&marker.what)).count() as u64;
        let requests = RequestStats::from_session(session);
        // The first outage is the startup, before the first leader is elected.
        let outages = summary.outages();
        let start = outages.first().and_then(|start| start.to);
        let later = || outages.iter().skip(1).map(|outage| outage.duration_us(now));
        let violations = violated_properties(session);
        let values = Metric::ALL.map(|metric| match metric {
            Metric::Downtime => start.map(|_| later().sum()),
            Metric::IndeterminateWrites => Some(requests.indeterminate_writes),
            Metric::Failed => Some(requests.failed),
            Metric::Elections => Some(elections),
            Metric::Median => requests.latency_percentile(50),
            Metric::P99 => requests.latency_percentile(99),
            Metric::MaxLatency => requests.latency_percentile(100),
            Metric::Messages => Some(counter.messages),
            Metric::Violations => Some(violations.len() as u64),
            Metric::StartupTime => start.map(|at| at.time.0),
        });
        let index = |property| Property::ALL.iter().position(|each| *each == property);
        let violations = violations.into_iter().filter_map(|violated| {
            let Position { step, time } = violated.at;
            Some((index(violated.property)?, step, time.0))
        });
        RunMetrics {
            values,
            indeterminate_writes_committed: requests.indeterminate_writes_committed,
            violations: violations.collect(),
        }
    }

    pub(crate) fn get(&self, metric: Metric) -> Option<u64> {
        self.values[metric as usize]
    }

    /// Returns the safety properties that the run violated, earliest first.
    pub(crate) fn violations(&self) -> impl Iterator<Item = ViolatedProperty> {
        self.violations.iter().filter_map(|(index, step, time)| {
            let (step, time) = (*step, SimTime(*time));
            Some(ViolatedProperty {
                property: *Property::ALL.get(*index)?,
                at: Position { step, time },
            })
        })
    }
}

/// The outcomes and latencies of the reads and writes in a simulation run.
#[derive(Default)]
struct RequestStats {
    failed: u64,
    indeterminate_writes: u64,
    indeterminate_writes_committed: u64,
    /// The request latencies in ascending order, each including its retries.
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
                    stats.indeterminate_writes += 1;
                    let outcome = summary.write_outcome(operation.id, session.end());
                    stats.indeterminate_writes_committed +=
                        u64::from(matches!(outcome, Some(EntryOutcome::Certain(_))));
                }
                _ => {}
            }
            // Count requests without a response too, or a cluster that never responds would look fast.
            if !is_definite_failure(operation) {
                let ended = request.returned.unwrap_or(now);
                let earlier = |attempt: &&Request| summary.request(attempt.previous_attempt()?);
                let first = std::iter::successors(Some(request), earlier).last();
                let latency_us = ended.since(first.unwrap_or(request).called);
                stats.latencies_us.push(latency_us);
            }
        }
        stats.latencies_us.shared_sort();
        stats
    }

    /// Returns the given percentile of request latency (nearest rank), or `None` if there were no requests.
    fn latency_percentile(&self, percent: usize) -> Option<u64> {
        let rank = (self.latencies_us.len() * percent).div_ceil(100);
        self.latencies_us.get(rank.checked_sub(1)?).copied()
    }
}

/// Returns whether a pending request has waited longer than the server's request timeout.
fn is_overdue(request: &Request, session: &Session) -> bool {
    request.latency_us(session.end().time) > session.options().request_timeout_us
}

/// Returns whether an operation was rejected with an error that guarantees it had no effect.
fn is_definite_failure(operation: &Operation) -> bool {
    matches!(&operation.returned, Some((_, Outcome::Failed(error))) if error.is_definite_failure())
}
