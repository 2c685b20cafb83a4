//! Deprecated API that lists the slowest requests with a breakdown of their latency. The app no longer uses it.

mod breakdown;
mod critical_path;

use crate::diagrams::sequence::TimeWindow;
use crate::explanations::inspector::operations::lanes::{recent_operations, touches_prefix};
use crate::model::member_names::Names;
use crate::text::wording::labels::{client_name, format_call};
use crate::text::wording::names::format_duration;
use quorum_base::SharedSort;
use quorum_cluster::{Operation, OperationId, Outcome};
use quorum_raft::NodeId;
use quorum_timeline::Session;
use quorum_words::tr;

const MAX_LISTED: usize = 8;
/// A cause is omitted if it accounts for less than `1 / NEGLIGIBLE_LATENCY_DIVISOR` of a request's latency.
const NEGLIGIBLE_LATENCY_DIVISOR: u64 = 40;

/// A cause of request latency.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[deprecated(note = "use `view::inspector::why`")]
pub enum Cause {
    /// The client had no answer, and asked again.
    Retry,
    /// The member knew no leader.
    Leader,
    /// Messages were on their way.
    Network,
    /// A message that it needed was lost.
    Lost,
    /// The disk of this member was writing.
    Disk(NodeId),
    /// A majority did not answer.
    Majority,
    /// The process of this member was slow or paused.
    Process(NodeId),
}

impl Cause {
    /// Returns the CSS class for the cause.
    pub fn class(self) -> &'static str {
        match self {
            Cause::Retry => "retry",
            Cause::Leader => "leader",
            Cause::Network => "network",
            Cause::Lost => "lost",
            Cause::Disk(_) => "disk",
            Cause::Majority => "majority",
            Cause::Process(_) => "process",
        }
    }

    fn label(self, names: &Names) -> String {
        match self {
            Cause::Retry => tr!("slow.retry").to_owned(),
            Cause::Leader => tr!("slow.leader").to_owned(),
            Cause::Network => tr!("slow.network").to_owned(),
            Cause::Lost => tr!("slow.lost").to_owned(),
            Cause::Majority => tr!("slow.majority").to_owned(),
            Cause::Disk(id) => tr!("slow.disk", member = names.member(id)),
            Cause::Process(id) => tr!("slow.process", member = names.member(id)),
        }
    }
}

/// A request that took long.
#[derive(Clone, PartialEq, Debug)]
#[deprecated(note = "use `timeline::Request`")]
pub struct Slow {
    pub id: OperationId,
    /// `client A: put name joe`
    pub words: String,
    /// The latency, or the time elapsed if the request is pending, such as `812 ms`.
    pub took: String,
    /// Whether it succeeded; `None` while it waits.
    pub answered: Option<bool>,
    /// The latency by cause, longest first: the cause, its duration in microseconds, and a description of both. Empty if that was
    /// not asked for.
    pub parts: Vec<(Cause, u64, String)>,
}

/// The slowest requests that are at least partly in this view, on keys that begin with `prefix`. `explained`: whether to
/// find out what they waited for, which takes another pass through the trace.
#[deprecated(
    note = "use `Chronicle::requests` for how long each request took, and `view::inspector::why` for the reason"
)]
pub fn slowest(session: &Session, view: TimeWindow, prefix: &str, explained: bool) -> Vec<Slow> {
    let (names, now) = (Names::from_world(session.world()), session.end().time);
    let all = recent_operations(session, view.to());
    let ended = |operation: &Operation| operation.returned.as_ref().map_or(now, |(at, _)| *at);
    let visible = all.filter(|operation| ended(operation) >= view.start());
    let matching = visible.filter(|operation| {
        let is_watch = matches!(*operation.call, quorum_cluster::Call::Watch(_));
        !is_watch && touches_prefix(&operation.call, prefix)
    });
    let mut slowest: Vec<&Operation> = matching.collect();
    slowest.shared_sort_by_key(|operation| {
        std::cmp::Reverse(ended(operation).since(operation.called))
    });
    slowest.truncate(MAX_LISTED);
    let slow = |operation: &Operation| {
        let until = ended(operation);
        let latency = until.since(operation.called);
        let mut parts = if explained {
            critical_path::latency_by_cause(session, operation, until)
        } else {
            Vec::new()
        };
        parts.retain(|(_, us)| us * NEGLIGIBLE_LATENCY_DIVISOR >= latency);
        parts.shared_sort_by_key(|(_, us)| std::cmp::Reverse(*us));
        let with_label = |(cause, us): (Cause, u64)| {
            let label = format!("{} {}", cause.label(&names), format_duration(us));
            (cause, us, label)
        };
        Slow {
            id: operation.id,
            words: format!(
                "{}: {}",
                client_name(operation.client),
                format_call(&operation.call)
            ),
            took: format_duration(latency),
            answered: operation
                .returned
                .as_ref()
                .map(|(_, outcome)| matches!(outcome, Outcome::Answered(_))),
            parts: parts.into_iter().map(with_label).collect(),
        }
    };
    slowest.into_iter().map(slow).collect()
}

#[cfg(test)]
mod tests;
