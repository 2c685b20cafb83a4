//! Client requests as marks on the timeline, with height showing latency. Each pixel column shows its slowest
//! successful request, its oldest pending request and every failure.

use super::{TimelineView, Window};
use crate::text::wording::labels::{client_name, format_call};
use crate::text::wording::names::format_duration;
use quorum_cluster::OperationId;
use quorum_sim::SimTime;
use quorum_timeline::{
    LatencyBucket, OccupiedLatencyBuckets, Request, RequestClass, RunSummary, Session,
};
use quorum_words::tr;
use std::ops::Range;

/// The distance below which two request marks on the timeline are merged, if they show the same outcome and latency.
const MIN_MARK_GAP_PX: u32 = 3;

/// The number of client requests that a run needs before the timeline shows their marks.
const MIN_REQUESTS_FOR_MARKS: usize = 10;

/// The time that a pending request must have waited before it gets a mark. Most requests complete sooner.
const MIN_PENDING_US: u64 = 200_000;

/// The number of recent requests that are searched for the oldest pending one.
const MAX_REQUESTS_SCANNED: usize = 5_000;

/// A mark on the timeline that shows a client request's send time and latency.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RequestMark {
    /// The x coordinate of the time at which the request was sent, in pixels.
    pub x: u32,
    /// The request's latency or, if it is pending, the time that it has waited so far.
    pub latency_bucket: LatencyBucket,
    /// The request's outcome: a successful read or write, failed, unknown or pending.
    pub class: RequestClass,
}

/// Collects request marks, dropping any that is too close to an earlier mark of the same class and height.
struct MarkDeduplicator {
    /// The position of the last mark kept, indexed by request class and height. Stored as `x + 1`; 0 means no mark.
    last_x: [[u32; 64]; 5],
    /// Like `last_x`, for retried attempts. They are tracked separately so that they can't hide a nearby final failure.
    last_retried_x: [[u32; 64]; 5],
    kept: Vec<RequestMark>,
}

impl MarkDeduplicator {
    fn add(&mut self, mark: RequestMark, is_retried: bool) {
        let RequestMark {
            x,
            latency_bucket,
            class,
        } = mark;
        let last = if is_retried {
            &mut self.last_retried_x
        } else {
            &mut self.last_x
        };
        let last = &mut last[class as usize][usize::from(latency_bucket.0)];
        if *last == 0 || x + 1 >= *last + MIN_MARK_GAP_PX {
            *last = x + 1;
            self.kept.push(mark);
        }
    }
}

/// Returns whether the run has enough client requests for the timeline to show marks for their latencies.
pub(super) fn has_enough_requests(summary: &RunSummary) -> bool {
    let requests = summary.requests().iter();
    let marked = requests.filter(|request| request.class().is_some());
    marked.take(MIN_REQUESTS_FOR_MARKS).count() == MIN_REQUESTS_FOR_MARKS
}

/// Returns whether fewer than `MIN_REQUESTS_FOR_MARKS` requests remain after ignoring those of Kubernetes components
/// (liveness updates). If so, the timeline hides its latency marks to leave more screen space for the Kubernetes demo.
pub(super) fn is_mostly_kubernetes_traffic(session: &Session) -> bool {
    let all = session.branch_operations().iter();
    let others = all.filter(|operation| !operation.client.is_kube_component());
    others.take(MIN_REQUESTS_FOR_MARKS).count() < MIN_REQUESTS_FOR_MARKS
}

/// Returns the marks of the requests sent within `window`. Pending requests count as having waited until `end`.
pub(super) fn request_marks(
    summary: &RunSummary,
    window: Window,
    width: u32,
    end: SimTime,
) -> Vec<RequestMark> {
    let mut marks = MarkDeduplicator {
        last_x: [[0; 64]; 5],
        last_retried_x: [[0; 64]; 5],
        kept: Vec::new(),
    };
    let last = summary.count_requests_before(window.to().after(1));
    let mut next = summary.count_requests_before(window.from);
    while next < last && has_enough_requests(summary) {
        let x = window.x_at(summary.requests()[next].called, width);
        let column =
            next..request_index_after_column(summary, window, width, x).clamp(next + 1, last);
        next = column.end;
        let buckets = summary.occupied_latency_buckets(column.clone());
        let mut add = |class, latency_bucket| {
            let mark = RequestMark {
                x,
                latency_bucket,
                class,
            };
            marks.add(mark, is_mark_retried(mark, &buckets));
        };
        let highest = [RequestClass::Write, RequestClass::Read]
            .map(|sign| (buckets.bucket_mask(sign).checked_ilog2(), sign));
        if let Some((Some(height), sign)) = highest.into_iter().max_by_key(|(height, _)| *height) {
            add(sign, LatencyBucket(height as u8));
        }
        for sign in [RequestClass::Unknown, RequestClass::Failed] {
            let mut heights = buckets.bucket_mask(sign);
            while heights != 0 {
                add(sign, LatencyBucket(heights.trailing_zeros() as u8));
                heights &= heights - 1;
            }
        }
        if let Some(longest) = summary.pending_requests_in_range(column).next() {
            let latency = summary.requests()[longest].latency_us(end);
            if latency >= MIN_PENDING_US {
                add(RequestClass::Waiting, LatencyBucket::from_micros(latency));
            }
        }
    }
    marks.kept
}

/// Returns whether all requests that a timeline mark represents were later retried. `buckets` holds the latencies of
/// the requests in the mark's pixel column.
fn is_mark_retried(mark: RequestMark, buckets: &OccupiedLatencyBuckets) -> bool {
    let retried = buckets.bucket_mask(mark.class) & !buckets.last_attempt_bucket_mask(mark.class);
    retried & (1 << mark.latency_bucket.0) != 0
}

/// Returns the index of the first request after pixel column `x`.
fn request_index_after_column(summary: &RunSummary, window: Window, width: u32, x: u32) -> usize {
    if x >= width {
        return summary.requests().len();
    }
    let next_column_us = (u64::from(x + 1) * window.span_us).div_ceil(u64::from(width));
    summary.count_requests_before(window.from.after(next_column_us))
}

/// Returns whether the timeline changes as time passes, even without new events. It does if an outage is ongoing, or if
/// a pending request has waited at least `MIN_PENDING_US` by the time `end`.
pub fn is_time_dependent(summary: &RunSummary, end: SimTime) -> bool {
    let all = 0..summary.requests().len();
    let last_outage = summary.outages().last();
    let is_open = last_outage.is_some_and(|outage| outage.to.is_none());
    let oldest = summary.pending_requests_in_range(all).next();
    let latency = oldest.map(|index| summary.requests()[index].latency_us(end));
    is_open || latency.is_some_and(|latency| latency >= MIN_PENDING_US)
}

impl TimelineView {
    /// Returns the request mark nearest to `(x, height)`, or `None` if no mark is within `reach`. `reach.0` is the
    /// maximum horizontal distance in pixels, and `reach.1` the maximum vertical distance in latency buckets.
    pub fn nearest_request_mark(
        &self,
        x: u32,
        height: i32,
        reach: (u32, u32),
    ) -> Option<RequestMark> {
        let distance = |mark: &RequestMark| {
            let across = mark.x.abs_diff(x);
            let up = i32::from(mark.latency_bucket.0).abs_diff(height);
            let is_near = across <= reach.0 && up <= reach.1;
            is_near.then_some(across * reach.1.max(1) + up * reach.0.max(1))
        };
        let marks = self.requests.iter();
        let near = marks.filter_map(|mark| Some((distance(mark)?, *mark)));
        near.min_by_key(|(distance, _)| *distance)
            .map(|(_, mark)| mark)
    }

    /// Returns the mark for a request, even if it was merged into a nearby mark. Returns `None` if marks are hidden or
    /// the request is outside the visible time range.
    pub fn mark_for_request(
        &self,
        summary: &RunSummary,
        id: OperationId,
        end: SimTime,
    ) -> Option<RequestMark> {
        let request = summary.request(id).filter(|_| self.has_request_marks)?;
        let is_visible = (self.window.from..=self.window.to()).contains(&request.called);
        is_visible.then_some(RequestMark {
            x: self.window.x_at(request.called, self.width),
            latency_bucket: LatencyBucket::from_micros(request.latency_us(end)),
            class: request.class()?,
        })
    }

    /// Returns the marks in [`TimelineView::requests`] that represent only attempts that were retried.
    pub fn retried_marks(&self, summary: &RunSummary) -> Vec<RequestMark> {
        let failures = self.requests.iter().copied();
        failures
            .filter(|mark| matches!(mark.class, RequestClass::Failed | RequestClass::Unknown))
            .filter(|mark| {
                let column = self.requests_in_column(summary, mark.x);
                is_mark_retried(*mark, &summary.occupied_latency_buckets(column))
            })
            .collect()
    }

    /// Returns the indices of the requests in pixel column `x`.
    fn requests_in_column(&self, summary: &RunSummary, x: u32) -> Range<usize> {
        let (window, width) = (self.window, self.width);
        let start = match x {
            0 => summary.count_requests_before(window.from),
            x => request_index_after_column(summary, window, width, x - 1),
        };
        start..request_index_after_column(summary, window, width, x)
    }

    /// Returns the request that a mark represents. If several requests match the mark, returns the earliest, preferring
    /// those that weren't retried.
    pub fn request_for_mark(&self, summary: &RunSummary, mark: RequestMark) -> Option<OperationId> {
        let is_match = |request: &Request| {
            let height = request
                .returned
                .map(|at| LatencyBucket::from_micros(at.since(request.called)));
            request.class() == Some(mark.class)
                && height.is_none_or(|height| height == mark.latency_bucket)
        };
        let requests = summary.requests();
        let indices = self
            .requests_in_column(summary, mark.x)
            .filter(|index| is_match(&requests[*index]));
        let index = indices.min_by_key(|index| requests[*index].next_attempt().is_some())?;
        Some(OperationId(index as u64 + 1))
    }
}

/// Returns the request that has been pending longest at `now`, among the last `MAX_REQUESTS_SCANNED` sent.
pub(crate) fn oldest_pending_request(summary: &RunSummary, now: SimTime) -> Option<OperationId> {
    let sent = summary.count_requests_before(now.after(1));
    let latest = sent.saturating_sub(MAX_REQUESTS_SCANNED)..sent;
    let is_pending = |request: &Request| {
        request.class().is_some() && request.returned.is_none_or(|returned| now < returned)
    };
    let mut latest = latest.filter(|index| is_pending(&summary.requests()[*index]));
    latest.next().map(|index| OperationId(index as u64 + 1))
}

/// Describes a request and its latency or, if it is pending at `now`, its wait so far:
/// `client B: put name joe · 34 ms`.
pub(crate) fn describe_request(session: &Session, id: OperationId, now: SimTime) -> Option<String> {
    let operation =
        crate::model::operation_lookup::find_operation(session.branch_operations(), id)?;
    let request = session.summary().request(id)?;
    let client = client_name(operation.client);
    let label = format!("{client}: {}", format_call(&operation.call));
    let ended = request.returned.filter(|returned| *returned <= now);
    let time = format_duration(ended.unwrap_or(now).since(request.called));
    Some(match request.class().filter(|_| ended.is_some()) {
        Some(RequestClass::Write | RequestClass::Read) => {
            tr!("time.took", request = label, time = time)
        }
        Some(_) if request.next_attempt().is_some() => {
            tr!("time.took-retried", request = label, time = time)
        }
        Some(RequestClass::Unknown) => tr!("time.took-unknown", request = label, time = time),
        Some(RequestClass::Failed) => tr!("time.took-failed", request = label, time = time),
        _ => tr!("time.waits", request = label, time = time),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::{send, three_members};
    use quorum_cluster::{Action, ClientId, Links, Workload};
    use quorum_kv::Request as KvRequest;
    use quorum_timeline::RequestEnd;

    const WIDTH: u32 = 1_000;

    fn set_load(session: &mut Session, per_second: u64) {
        let load = Some(Workload {
            per_second,
            ..Workload::default()
        });
        let client = ClientId(1);
        session.act(Action::SetLoad { client, load }).unwrap();
    }

    /// Returns a run with a load of `per_second` requests per second, whose leader is isolated after two seconds.
    fn session_with_isolated_leader(per_second: u64) -> Session {
        let (mut session, leader) = three_members();
        set_load(&mut session, per_second);
        session.advance(2_000_000);
        let links = Links::Of(leader);
        session.act(Action::CutLinks { links }).unwrap();
        session.advance(7_000_000);
        session
    }

    fn full_timeline(session: &Session) -> TimelineView {
        <dyn crate::Scene>::timeline(session, Window::full(session.end().time), WIDTH)
    }

    #[test]
    fn marks_appear_from_the_tenth_request() {
        let (mut session, leader) = three_members();
        for n in 1..=10 {
            send(&mut session, 0, leader, KvRequest::put("name", "joe"));
            session.advance(200_000);
            let view = full_timeline(&session);
            assert_eq!(view.has_request_marks, n == 10);
            assert_eq!(view.requests.len(), if n == 10 { 10 } else { 0 });
        }
    }

    #[test]
    fn mark_shows_send_time_and_latency() {
        let (mut session, leader) = three_members();
        for n in 0..30 {
            let request = match n % 3 {
                0 => KvRequest::get("name", false),
                _ => KvRequest::put("name", "joe"),
            };
            send(&mut session, n % 4, leader, request);
            session.advance(100_000);
            if n == 12 {
                let links = Links::Of(leader);
                session.act(Action::CutLinks { links }).unwrap();
            }
        }
        session.advance(1_000_000);
        let (view, end) = (full_timeline(&session), session.end().time);
        let requests = session.summary().requests().iter();
        let expected = requests.map(|request| RequestMark {
            x: view.window.x_at(request.called, WIDTH),
            latency_bucket: LatencyBucket::from_micros(request.latency_us(end)),
            class: request.class().unwrap(),
        });
        assert!(view.requests.iter().copied().eq(expected), "{view:?}");
        for sign in [
            RequestClass::Write,
            RequestClass::Read,
            RequestClass::Unknown,
            RequestClass::Waiting,
        ] {
            let found = view.requests.iter().any(|mark| mark.class == sign);
            assert!(found, "{sign:?}: {view:?}");
        }
    }

    #[test]
    fn dense_column_keeps_slowest_success_and_all_failures() {
        let session = session_with_isolated_leader(1_000);
        let view = full_timeline(&session);
        let requests = session.summary().requests();
        assert!(requests.len() > 8_000 && view.requests.len() < 2 * WIDTH as usize);
        let end = session.end().time;
        let x = |request: &Request| view.window.x_at(request.called, WIDTH);
        let bucket = |request: &Request| LatencyBucket::from_micros(request.latency_us(end));
        let has = |class: RequestClass, height: LatencyBucket, x: u32| {
            let mut marks = view.requests.iter();
            marks.any(|mark| {
                (mark.class, mark.latency_bucket) == (class, height)
                    && x.abs_diff(mark.x) < MIN_MARK_GAP_PX
            })
        };
        for column in requests.chunk_by(|a, b| x(a) == x(b)) {
            let x = x(&column[0]);
            let answered = column.iter().filter(|it| it.end == RequestEnd::Answered);
            if let Some(height) = answered.map(bucket).max() {
                let signs = [RequestClass::Write, RequestClass::Read];
                assert!(
                    signs.into_iter().any(|class| has(class, height, x)),
                    "at {x}"
                );
            }
            for failure in column.iter().filter(|it| it.end != RequestEnd::Answered) {
                let (class, height) = (failure.class().unwrap(), bucket(failure));
                assert!(
                    class == RequestClass::Waiting || has(class, height, x),
                    "{failure:?} at {x}"
                );
            }
        }
    }

    #[test]
    fn retried_attempts_are_distinct_and_hide_no_final_failure() {
        for per_second in [20, 1_000] {
            let (mut session, leader) = three_members();
            set_load(&mut session, per_second);
            session.advance(500_000);
            session.act(Action::Crash { member: leader }).unwrap();
            session.advance(3_000_000);
            for member in (1..=3).map(quorum_raft::NodeId).filter(|id| *id != leader) {
                session.act(Action::Crash { member }).unwrap();
            }
            session.advance(4_000_000);
            let (view, summary) = (full_timeline(&session), session.summary());
            let retried = view.retried_marks(summary);
            assert!(!retried.is_empty());
            for mark in &view.requests {
                let id = view.request_for_mark(summary, *mark).unwrap();
                let has_retry = summary.request(id).unwrap().next_attempt().is_some();
                assert_eq!(retried.contains(mark), has_retry, "{mark:?}");
                let tip = describe_request(&session, id, session.now()).unwrap();
                assert_eq!(tip.contains("retried"), has_retry, "{tip}");
            }
            let is_final =
                |it: &&Request| it.end == RequestEnd::Failed && it.next_attempt().is_none();
            let failures: Vec<&Request> = summary.requests().iter().filter(is_final).collect();
            assert!(!failures.is_empty());
            for failure in failures {
                let x = view.window.x_at(failure.called, WIDTH);
                let is_own_mark = |mark: &RequestMark| {
                    mark.class == RequestClass::Failed
                        && mark.x.abs_diff(x) < MIN_MARK_GAP_PX
                        && !retried.contains(mark)
                };
                assert!(view.requests.iter().any(is_own_mark), "{failure:?}");
            }
        }
    }

    #[test]
    fn mark_maps_back_to_its_request() {
        for per_second in [5, 1_000] {
            let session = session_with_isolated_leader(per_second);
            let (view, summary) = (full_timeline(&session), session.summary());
            for mark in &view.requests {
                let near = view.nearest_request_mark(mark.x, mark.latency_bucket.0.into(), (4, 4));
                // Two marks may have the same position.
                let position = |mark: RequestMark| (mark.x, mark.latency_bucket);
                assert_eq!(near.map(position), Some(position(*mark)));
                let id = view.request_for_mark(summary, *mark).unwrap();
                let request = summary.requests()[id.0 as usize - 1];
                assert_eq!(view.window.x_at(request.called, WIDTH), mark.x);
                assert_eq!(request.class(), Some(mark.class));
                assert_eq!(
                    view.mark_for_request(summary, id, session.now()),
                    Some(*mark)
                );
            }
            assert_eq!(view.nearest_request_mark(500, 200, (4, 4)), None);
        }
    }

    #[test]
    fn request_description_has_client_and_latency() {
        let (mut session, leader) = three_members();
        send(&mut session, 0, leader, KvRequest::put("name", "joe"));
        session.advance(1_000_000);
        let links = Links::Of(leader);
        session.act(Action::CutLinks { links }).unwrap();
        send(&mut session, 1, leader, KvRequest::put("name", "ann"));
        session.advance(1_200_000);
        let describe = |id, now| describe_request(&session, OperationId(id), now).unwrap();
        let took = session.summary().requests()[0].latency_us(session.now());
        let expected = format!("client A: put name joe · {}", format_duration(took));
        assert_eq!(describe(1, session.now()), expected);
        let waits = "client B: put name ann · pending for 1.2 s";
        assert_eq!(describe(2, session.now()), waits);
        let text = <dyn crate::Scene>::describe_playhead(&session);
        assert!(text.ends_with(waits), "{text}");
        session.advance(6_000_000);
        let unknown = describe_request(&session, OperationId(2), session.now()).unwrap();
        assert!(
            unknown.contains("ann · outcome unknown after "),
            "{unknown}"
        );
        let then = SimTime(session.now().0 - 6_000_000);
        let describe = |now| describe_request(&session, OperationId(2), now).unwrap();
        assert_eq!(describe(then), waits);
        let oldest = |now| oldest_pending_request(session.summary(), now);
        assert_eq!(oldest(then), Some(OperationId(2)));
        assert_eq!(oldest(session.now()), None);
    }
}
