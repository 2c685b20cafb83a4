//! The requests of clients as marks, each as high as it took. They are gathered by pixels: a column has its highest
//! answered request, the one that has waited longest, and every failure.

use super::{TimelineView, Window};
use crate::wording::labels::{call_line, client_name};
use crate::wording::names::duration;
use quorum_cluster::OperationId;
use quorum_sim::SimTime;
use quorum_timeline::{
    LatencyBucket, OccupiedLatencyBuckets, Request, RequestClass, RunSummary, Session,
};
use quorum_words::tr;
use std::ops::Range;

/// Marks of the same sign and height that are nearer to each other than this, in pixels, become one.
const NEAREST_MARK: u32 = 3;

/// With fewer requests, their marks tell nothing.
const MANY: usize = 10;

/// A request without an answer has a mark from this time on, in microseconds. Most are answered earlier.
const WAITS_US: u64 = 200_000;

/// How many of the latest requests are looked at to find the one that has waited longest.
const LATEST: usize = 5_000;

/// The mark of a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RequestMark {
    /// When the client sent it, in pixels.
    pub x: u32,
    /// How long it took, or has waited.
    pub height: LatencyBucket,
    pub sign: RequestClass,
}

/// Draws each mark once, where many are at about one place.
struct Marks {
    /// For each sign and height, the place of the last mark, and 1 more.
    last: [[u32; 64]; 5],
    /// The same for retried attempts, which must not hide a final failure next to them.
    last_retried: [[u32; 64]; 5],
    drawn: Vec<RequestMark>,
}

impl Marks {
    fn add(&mut self, mark: RequestMark, is_retried: bool) {
        let RequestMark { x, height, sign } = mark;
        let last = if is_retried {
            &mut self.last_retried
        } else {
            &mut self.last
        };
        let last = &mut last[sign as usize][usize::from(height.0)];
        if *last == 0 || x + 1 >= *last + NEAREST_MARK {
            *last = x + 1;
            self.drawn.push(mark);
        }
    }
}

/// Whether the marks of the requests tell something. A visitor who tries a first write sees none.
pub(super) fn are_many(chronicle: &RunSummary) -> bool {
    let marked = chronicle
        .requests()
        .iter()
        .filter(|request| request.class().is_some());
    marked.take(MANY).count() == MANY
}

/// Whether the requests are only many because a shop says "I am alive". Its picture needs the room more than they do.
pub(super) fn are_of_shop(session: &Session) -> bool {
    let all = session.branch_operations().iter();
    let others = all.filter(|operation| !operation.client.is_kube_component());
    others.take(MANY).count() < MANY
}

/// The marks of the requests in the window. `end`: until when those without an answer have waited.
pub(super) fn requests(
    chronicle: &RunSummary,
    window: Window,
    width: u32,
    end: SimTime,
) -> Vec<RequestMark> {
    let mut marks = Marks {
        last: [[0; 64]; 5],
        last_retried: [[0; 64]; 5],
        drawn: Vec::new(),
    };
    let last = chronicle.count_requests_before(window.to().after(1));
    let mut next = chronicle.count_requests_before(window.from);
    while next < last && are_many(chronicle) {
        let x = window.place(chronicle.requests()[next].called, width);
        let column = next..column_end(chronicle, window, width, x).clamp(next + 1, last);
        next = column.end;
        let waits = chronicle.occupied_latency_buckets(column.clone());
        let mut add = |sign, height| {
            let mark = RequestMark { x, height, sign };
            marks.add(mark, is_retried(mark, &waits));
        };
        let highest = [RequestClass::Write, RequestClass::Read]
            .map(|sign| (waits.bucket_mask(sign).checked_ilog2(), sign));
        if let Some((Some(height), sign)) = highest.into_iter().max_by_key(|(height, _)| *height) {
            add(sign, LatencyBucket(height as u8));
        }
        for sign in [RequestClass::Unknown, RequestClass::Failed] {
            let mut heights = waits.bucket_mask(sign);
            while heights != 0 {
                add(sign, LatencyBucket(heights.trailing_zeros() as u8));
                heights &= heights - 1;
            }
        }
        if let Some(longest) = chronicle.pending_requests_in_range(column).next() {
            let waited = chronicle.requests()[longest].latency_us(end);
            if waited >= WAITS_US {
                add(RequestClass::Waiting, LatencyBucket::from_micros(waited));
            }
        }
    }
    marks.drawn
}

/// Returns whether a mark stands only for attempts that were retried. `waits` are those of its column.
fn is_retried(mark: RequestMark, waits: &OccupiedLatencyBuckets) -> bool {
    let retried = waits.bucket_mask(mark.sign) & !waits.last_attempt_bucket_mask(mark.sign);
    retried & (1 << mark.height.0) != 0
}

/// The place of the first request after a column of pixels.
fn column_end(chronicle: &RunSummary, window: Window, width: u32, x: u32) -> usize {
    match x < width {
        // The first moment of the next column.
        true => {
            let after = u64::from(x + 1) * window.span_us;
            chronicle.count_requests_before(window.from.after(after.div_ceil(u64::from(width))))
        }
        false => chronicle.requests().len(),
    }
}

/// Whether time alone changes the picture: how long nobody can write yet, or how long a request has waited. `end`: until
/// when.
pub fn grows(chronicle: &RunSummary, end: SimTime) -> bool {
    let all = 0..chronicle.requests().len();
    let is_open = chronicle
        .outages()
        .last()
        .is_some_and(|last| last.to.is_none());
    let oldest = chronicle.pending_requests_in_range(all).next();
    let waited = oldest.map(|place| chronicle.requests()[place].latency_us(end));
    is_open || waited.is_some_and(|waited| waited >= WAITS_US)
}

impl TimelineView {
    /// The nearest mark to this place that is not further away than `reach`, which is in pixels and in heights.
    pub fn request_near(&self, x: u32, height: i32, reach: (u32, u32)) -> Option<RequestMark> {
        let distance = |mark: &RequestMark| {
            let (across, up) = (
                mark.x.abs_diff(x),
                i32::from(mark.height.0).abs_diff(height),
            );
            let is_near = across <= reach.0 && up <= reach.1;
            is_near.then_some(across * reach.1.max(1) + up * reach.0.max(1))
        };
        let near = self
            .requests
            .iter()
            .filter_map(|mark| Some((distance(mark)?, *mark)));
        near.min_by_key(|(distance, _)| *distance)
            .map(|(_, mark)| mark)
    }

    /// The mark of a request, even if another one is drawn in its place; `None` if it is out of sight.
    pub fn mark_of(
        &self,
        chronicle: &RunSummary,
        id: OperationId,
        end: SimTime,
    ) -> Option<RequestMark> {
        let request = chronicle.request(id).filter(|_| self.has_marks)?;
        let in_sight = (self.window.from..=self.window.to()).contains(&request.called);
        in_sight.then_some(RequestMark {
            x: self.window.place(request.called, self.width),
            height: LatencyBucket::from_micros(request.latency_us(end)),
            sign: request.class()?,
        })
    }

    /// Returns those of [`TimelineView::requests`] that stand only for attempts that were retried.
    pub fn retried_marks(&self, chronicle: &RunSummary) -> Vec<RequestMark> {
        let failures = self.requests.iter().copied();
        failures
            .filter(|mark| matches!(mark.sign, RequestClass::Failed | RequestClass::Unknown))
            .filter(|mark| {
                is_retried(
                    *mark,
                    &chronicle.occupied_latency_buckets(self.column(chronicle, mark.x)),
                )
            })
            .collect()
    }

    /// Returns the places of the requests in a column of pixels.
    fn column(&self, chronicle: &RunSummary, x: u32) -> Range<usize> {
        let (window, width) = (self.window, self.width);
        let start = match x {
            0 => chronicle.count_requests_before(window.from),
            x => column_end(chronicle, window, width, x - 1),
        };
        start..column_end(chronicle, window, width, x)
    }

    /// The request that a mark stands for: of several, the first one that was not retried, or else the first one.
    pub fn request_of(&self, chronicle: &RunSummary, mark: RequestMark) -> Option<OperationId> {
        let is_it = |request: &Request| {
            let height = request
                .returned
                .map(|at| LatencyBucket::from_micros(at.since(request.called)));
            request.class() == Some(mark.sign) && height.is_none_or(|height| height == mark.height)
        };
        let requests = chronicle.requests();
        let places = self
            .column(chronicle, mark.x)
            .filter(|place| is_it(&requests[*place]));
        let place = places.min_by_key(|place| requests[*place].next_attempt().is_some())?;
        Some(OperationId(place as u64 + 1))
    }
}

/// Which request has waited longest at a moment.
pub(crate) fn longest_wait(chronicle: &RunSummary, now: SimTime) -> Option<OperationId> {
    let sent = chronicle.count_requests_before(now.after(1));
    let latest = sent.saturating_sub(LATEST)..sent;
    let waits = |request: &Request| {
        request.class().is_some() && request.returned.is_none_or(|returned| now < returned)
    };
    let mut latest = latest.filter(|place| waits(&chronicle.requests()[*place]));
    latest.next().map(|place| OperationId(place as u64 + 1))
}

/// A request, and how long it took or has waited at a moment: `client B: put name joe · 34 ms`.
pub(crate) fn request_words(session: &Session, id: OperationId, now: SimTime) -> Option<String> {
    let operation = crate::attempts::operation(session.branch_operations(), id)?;
    let request = session.summary().request(id)?;
    let what = format!(
        "{}: {}",
        client_name(operation.client),
        call_line(&operation.call)
    );
    let ended = request.returned.filter(|returned| *returned <= now);
    let time = duration(ended.unwrap_or(now).since(request.called));
    Some(match request.class().filter(|_| ended.is_some()) {
        Some(RequestClass::Write | RequestClass::Read) => {
            tr!("time.took", request = what, time = time)
        }
        Some(_) if request.next_attempt().is_some() => {
            tr!("time.took-retried", request = what, time = time)
        }
        Some(RequestClass::Unknown) => tr!("time.took-unknown", request = what, time = time),
        Some(RequestClass::Failed) => tr!("time.took-failed", request = what, time = time),
        _ => tr!("time.waits", request = what, time = time),
    })
}

#[cfg(test)]
mod tests {
    use super::super::timeline;
    use super::*;
    use crate::trial::{ask, three};
    use quorum_cluster::{Action, ClientId, Links, Workload};
    use quorum_kv::Request as Stored;
    use quorum_timeline::RequestEnd;

    const WIDTH: u32 = 1_000;

    fn load(session: &mut Session, per_second: u64) {
        let load = Some(Workload {
            per_second,
            ..Workload::default()
        });
        let client = ClientId(1);
        session.act(Action::SetLoad { client, load }).unwrap();
    }

    /// A run in which the leader gets no answers for a while, under this many requests a second.
    fn run(per_second: u64) -> Session {
        let (mut session, leader) = three();
        load(&mut session, per_second);
        session.advance(2_000_000);
        let links = Links::Of(leader);
        session.act(Action::CutLinks { links }).unwrap();
        session.advance(7_000_000);
        session
    }

    fn whole(session: &Session) -> TimelineView {
        timeline(session, Window::whole(session.end().time), WIDTH)
    }

    #[test]
    fn a_first_write_has_no_mark_and_a_tenth_one_shows_all() {
        let (mut session, leader) = three();
        for n in 1..=10 {
            ask(&mut session, 0, leader, Stored::put("name", "joe"));
            session.advance(200_000);
            let view = whole(&session);
            assert_eq!(
                (view.has_marks, view.requests.len()),
                (n == 10, if n == 10 { 10 } else { 0 })
            );
        }
    }

    #[test]
    fn each_request_is_a_mark_at_its_beginning_as_high_as_it_took() {
        let (mut session, leader) = three();
        for n in 0..30 {
            let request = match n % 3 {
                0 => Stored::get("name", false),
                _ => Stored::put("name", "joe"),
            };
            ask(&mut session, n % 4, leader, request);
            session.advance(100_000);
            if n == 12 {
                let links = Links::Of(leader);
                session.act(Action::CutLinks { links }).unwrap();
            }
        }
        session.advance(1_000_000);
        let (view, end) = (whole(&session), session.end().time);
        let requests = session.summary().requests().iter();
        let expected = requests.map(|request| RequestMark {
            x: view.window.place(request.called, WIDTH),
            height: LatencyBucket::from_micros(request.latency_us(end)),
            sign: request.class().unwrap(),
        });
        assert!(view.requests.iter().copied().eq(expected), "{view:?}");
        for sign in [
            RequestClass::Write,
            RequestClass::Read,
            RequestClass::Unknown,
            RequestClass::Waiting,
        ] {
            let has_it = view.requests.iter().any(|mark| mark.sign == sign);
            assert!(has_it, "{sign:?}: {view:?}");
        }
    }

    #[test]
    fn a_column_of_many_requests_has_its_highest_mark_and_every_failure() {
        let session = run(1_000);
        let view = whole(&session);
        let requests = session.summary().requests();
        assert!(requests.len() > 8_000 && view.requests.len() < 2 * WIDTH as usize);
        let end = session.end().time;
        let x = |request: &Request| view.window.place(request.called, WIDTH);
        let has = |sign: RequestClass, height: LatencyBucket, x: u32| {
            let mut marks = view.requests.iter();
            marks.any(|mark| {
                (mark.sign, mark.height) == (sign, height) && x.abs_diff(mark.x) < NEAREST_MARK
            })
        };
        for column in requests.chunk_by(|one, other| x(one) == x(other)) {
            let x = x(&column[0]);
            let answered = column.iter().filter(|it| it.end == RequestEnd::Answered);
            if let Some(height) = answered
                .map(|it| LatencyBucket::from_micros(it.latency_us(end)))
                .max()
            {
                let signs = [RequestClass::Write, RequestClass::Read];
                assert!(signs.into_iter().any(|sign| has(sign, height, x)), "at {x}");
            }
            for failure in column.iter().filter(|it| it.end != RequestEnd::Answered) {
                let (sign, height) = (
                    failure.class().unwrap(),
                    LatencyBucket::from_micros(failure.latency_us(end)),
                );
                assert!(
                    sign == RequestClass::Waiting || has(sign, height, x),
                    "{failure:?} at {x}"
                );
            }
        }
    }

    #[test]
    fn retried_attempts_are_told_apart_and_hide_no_final_failure() {
        for per_second in [20, 1_000] {
            let (mut session, leader) = three();
            load(&mut session, per_second);
            session.advance(500_000);
            session.act(Action::Crash { member: leader }).unwrap();
            session.advance(3_000_000);
            for member in (1..=3).map(quorum_raft::NodeId).filter(|id| *id != leader) {
                session.act(Action::Crash { member }).unwrap();
            }
            session.advance(4_000_000);
            let (view, chronicle) = (whole(&session), session.summary());
            let retried = view.retried_marks(chronicle);
            assert!(!retried.is_empty());
            for mark in &view.requests {
                let id = view.request_of(chronicle, *mark).unwrap();
                let has_retry = chronicle.request(id).unwrap().next_attempt().is_some();
                assert_eq!(retried.contains(mark), has_retry, "{mark:?}");
                let tip = request_words(&session, id, session.now()).unwrap();
                assert_eq!(tip.contains("retried"), has_retry, "{tip}");
            }
            let is_final =
                |it: &&Request| it.end == RequestEnd::Failed && it.next_attempt().is_none();
            let failures: Vec<&Request> = chronicle.requests().iter().filter(is_final).collect();
            assert!(!failures.is_empty());
            for failure in failures {
                let x = view.window.place(failure.called, WIDTH);
                let is_its_mark = |mark: &RequestMark| {
                    mark.sign == RequestClass::Failed
                        && mark.x.abs_diff(x) < NEAREST_MARK
                        && !retried.contains(mark)
                };
                assert!(view.requests.iter().any(is_its_mark), "{failure:?}");
            }
        }
    }

    #[test]
    fn a_mark_leads_to_its_request() {
        for per_second in [5, 1_000] {
            let session = run(per_second);
            let (view, chronicle) = (whole(&session), session.summary());
            for mark in &view.requests {
                let near = view.request_near(mark.x, mark.height.0.into(), (4, 4));
                // Two marks may be at the same place.
                let place = |mark: RequestMark| (mark.x, mark.height);
                assert_eq!(near.map(place), Some(place(*mark)));
                let id = view.request_of(chronicle, *mark).unwrap();
                let request = chronicle.requests()[id.0 as usize - 1];
                assert_eq!(view.window.place(request.called, WIDTH), mark.x);
                assert_eq!(request.class(), Some(mark.sign));
                assert_eq!(view.mark_of(chronicle, id, session.now()), Some(*mark));
            }
            assert_eq!(view.request_near(500, 200, (4, 4)), None);
        }
    }

    #[test]
    fn a_request_is_told_with_its_client_and_how_long_it_took_or_has_waited() {
        let (mut session, leader) = three();
        ask(&mut session, 0, leader, Stored::put("name", "joe"));
        session.advance(1_000_000);
        let links = Links::Of(leader);
        session.act(Action::CutLinks { links }).unwrap();
        ask(&mut session, 1, leader, Stored::put("name", "ann"));
        session.advance(1_200_000);
        let told = |id, now| request_words(&session, OperationId(id), now).unwrap();
        let took = session.summary().requests()[0].latency_us(session.now());
        assert_eq!(
            told(1, session.now()),
            format!("client A: put name joe · {}", duration(took))
        );
        let waits = "client B: put name ann · pending for 1.2 s";
        assert_eq!(told(2, session.now()), waits);
        let words = crate::Scene::playhead_words(&session);
        assert!(words.ends_with(waits), "{words}");
        session.advance(6_000_000);
        let unknown = request_words(&session, OperationId(2), session.now()).unwrap();
        assert!(
            unknown.contains("ann · outcome unknown after "),
            "{unknown}"
        );
        let then = SimTime(session.now().0 - 6_000_000);
        assert_eq!(
            request_words(&session, OperationId(2), then).unwrap(),
            waits
        );
        assert_eq!(longest_wait(session.summary(), then), Some(OperationId(2)));
        assert_eq!(longest_wait(session.summary(), session.now()), None);
    }
}
