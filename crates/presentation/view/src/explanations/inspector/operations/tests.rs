//! Tests of the client operation chart: lanes, bars and the automatic time range.

use super::*;
use crate::test_support::{send, stale_read_session, three_members};
use quorum_kv::{Compare, CompareTarget, PutRequest, Request, RequestOp, TxnRequest, prefix_end};
use quorum_sim::SimTime;

const SIZE: (f64, f64) = (400.0, 300.0);

fn chart_options(session: &Session) -> OperationChartOptions {
    let window = TimeWindow {
        from: 900_000,
        span_us: 600_000,
    };
    let (to, now) = (window.to(), session.now());
    assert!(now < to, "{now} is outside the visible time range");
    OperationChartOptions {
        window,
        size: SIZE,
        prefix: String::new(),
        selected: None,
    }
}

fn lane_names(chart: &Diagram) -> Vec<&str> {
    let lanes = chart.lanes.iter().filter(|lane| lane.address.is_none());
    lanes.map(|lane| &lane.name[..]).collect()
}

#[track_caller]
fn assert_has_label(chart: &Diagram, pred: impl Fn(&str) -> bool) {
    let mut labels = chart
        .shapes
        .iter()
        .filter(|s| s.style == ShapeStyle::MessageLabel);
    let found =
        labels.any(|label| matches!(&label.geometry, Geometry::Text(_, text) if pred(text)));
    assert!(found, "{chart:?}");
}

fn hit_target(chart: &Diagram, id: u64) -> &HitTarget {
    let thing = Selectable::Operation(OperationId(id));
    chart
        .hit_targets
        .iter()
        .find(|spot| spot.target == thing)
        .unwrap()
}

#[test]
fn keys_get_lanes_and_concurrent_operations_get_separate_rows() {
    let (mut session, leader) = three_members();
    send(&mut session, 0, leader, Request::put("b", "1"));
    send(&mut session, 1, leader, Request::put("b", "2"));
    send(&mut session, 2, leader, Request::put("a", "3"));
    session.advance(200_000);
    send(&mut session, 0, leader, Request::get("b", false));
    session.advance(200_000);
    let chart = draw_chart(&session, &chart_options(&session));
    assert_eq!(lane_names(&chart), ["a", "b"]);
    assert_eq!(chart.count(ShapeStyle::Write), 3);
    assert_eq!(chart.count(ShapeStyle::Operation), 1);
    let y_of = |id| hit_target(&chart, id).from.y;
    assert_ne!(y_of(1), y_of(2));
    assert_eq!(y_of(1), y_of(4), "the first row is free again");
    assert_eq!(chart.count(ShapeStyle::Effect), 3);
    let text = &hit_target(&chart, 4).description;
    assert!(text.contains("client A"), "{text}");
    assert!(text.contains("get b"), "{text}");
    assert_has_label(&chart, |label| label.contains("get → "));
    let members = chart.lanes.iter().filter(|lane| lane.address.is_some());
    assert_eq!(members.count(), 3);
    assert!(chart.height > 0.0);
}

#[test]
fn transactions_and_ranges_are_in_the_lanes_of_their_keys() {
    let put = |key: &'static str| {
        RequestOp::Put(PutRequest {
            key: key.into(),
            value: "v".into(),
            ..PutRequest::default()
        })
    };
    let txn = TxnRequest {
        compare: vec![Compare {
            key: "a".into(),
            target: CompareTarget::Version(0),
            ..Compare::default()
        }],
        success: vec![put("b"), put("a")],
        failure: vec![RequestOp::Txn(TxnRequest {
            success: vec![put("c")],
            ..TxnRequest::default()
        })],
    };
    let spans = |call: &quorum_cluster::Call| -> Vec<String> {
        lanes::accessed_keys(call).iter().map(key_label).collect()
    };
    let call = |request| quorum_cluster::Call::Store(request);
    assert_eq!(spans(&call(Request::Txn(txn))), ["a", "b", "c"]);
    let range = |key: &'static str, end: bytes::Bytes| {
        Request::Range(quorum_kv::RangeRequest {
            key: key.into(),
            range_end: end,
            ..quorum_kv::RangeRequest::default()
        })
    };
    assert_eq!(spans(&call(range("a/", prefix_end(b"a/")))), ["a/*"]);
    assert_eq!(spans(&call(range("a", "c".into()))), ["a…c"]);
    assert_eq!(spans(&call(range("a", "\0".into()))), ["≥ a"]);
    assert_eq!(spans(&quorum_cluster::Call::Status), ["–"]);
}

#[test]
fn pending_and_indeterminate_writes_have_open_ended_bars() {
    let (mut session, leader) = three_members();
    let others = (1..=3).map(NodeId).filter(|id| *id != leader).collect();
    let groups = vec![vec![leader], others];
    session.act(Action::Partition { groups }).unwrap();
    send(&mut session, 0, leader, Request::put("a", "1"));
    session.advance(100_000);
    let mut options = chart_options(&session);
    let pending = draw_chart(&session, &options);
    assert_eq!(pending.count(ShapeStyle::Indeterminate), 1);
    assert_eq!(pending.count(ShapeStyle::Effect), 0);
    assert_has_label(&pending, |label| label.ends_with('…'));
    assert_eq!(pending.count(ShapeStyle::Partition), 1);
    let mut targets = pending.hit_targets.iter();
    let action = targets.find(|target| matches!(target.target, Selectable::Action(_)));
    assert!(!action.unwrap().description.is_empty());

    session.advance(12_000_000);
    options.window = TimeWindow {
        from: 900_000,
        span_us: 10_000_000,
    };
    let open_shapes = draw_chart(&session, &options).count(ShapeStyle::Indeterminate);
    assert_eq!(open_shapes, 2, "the bar and the client's timeout marker");
    // The bar is still drawn long after the client timed out.
    options.window.from = 11_000_000;
    options.window.span_us = 1_000_000;
    assert!(draw_chart(&session, &options).count(ShapeStyle::Indeterminate) > 0);
    let page = operation_details(&session, OperationId(1)).unwrap();
    assert!(page.is_indeterminate && page.applied_at.is_none() && page.returned.is_some());
}

#[test]
fn operations_after_playhead_stay_visible() {
    let (mut session, leader) = three_members();
    send(&mut session, 0, leader, Request::put("a", "1"));
    session.advance(200_000);
    send(&mut session, 0, leader, Request::get("a", false));
    session.advance(200_000);
    let options = chart_options(&session);
    let live = draw_chart(&session, &options);
    session.seek(quorum_sim::SimTime(1_050_000));
    let past = draw_chart(&session, &options);
    let operations = |chart: &Diagram| {
        let is_operation = |target: &&HitTarget| matches!(target.target, Selectable::Operation(_));
        chart.hit_targets.iter().filter(is_operation).count()
    };
    assert_eq!((operations(&live), operations(&past)), (2, 2));
    let (live_read, past_read) = (hit_target(&live, 2), hit_target(&past, 2));
    assert_eq!(live_read.description, past_read.description);
    assert!(past.playhead < live.playhead);
    assert_eq!(past.count(ShapeStyle::AfterPlayhead), 1);
}

#[test]
fn conflicting_operations_are_highlighted() {
    let session = stale_read_session();
    assert!(!session.branch_violations().is_empty(), "the read is stale");
    let mut options = wide_options();
    let chart = draw_chart(&session, &options);
    assert!(chart.count(ShapeStyle::Contradiction) >= 1);
    assert_has_label(&chart, |label| label.starts_with("! "));
    let page = operation_details(&session, OperationId(3)).unwrap();
    assert!(page.violation.is_some());
    options.prefix = "b".to_owned();
    assert!(lane_names(&draw_chart(&session, &options)).is_empty());
}

fn wide_options() -> OperationChartOptions {
    let window = TimeWindow {
        from: 900_000,
        span_us: 1_500_000,
    };
    OperationChartOptions {
        window,
        size: (1_400.0, 300.0),
        prefix: String::new(),
        selected: None,
    }
}

#[test]
fn number_of_drawn_operations_is_capped() {
    let (mut session, leader) = three_members();
    for round in 0..60 {
        for client in 0..10 {
            let request = Request::put(format!("k{client}"), format!("{round}"));
            send(&mut session, client, leader, request);
        }
        session.advance(5_000);
    }
    let mut options = wide_options();
    options.window.span_us = 1_000_000;
    let chart = draw_chart(&session, &options);
    assert_eq!(chart.omitted, 200);
    assert!(chart.shapes.len() < 2_000, "{}", chart.shapes.len());
}

#[test]
fn active_range_covers_operations_up_to_playhead() {
    let (mut session, leader) = three_members();
    assert_eq!(active_range(&session, ""), None);
    let start = session.now();
    send(&mut session, 0, leader, Request::put("a", "1"));
    session.advance(20_000);
    assert_eq!(active_range(&session, ""), Some((start, session.now())));
    session.advance(300_000);
    let second = session.now();
    send(&mut session, 0, leader, Request::put("b", "1"));
    session.advance(100_000);
    assert_eq!(active_range(&session, ""), Some((start, session.now())));
    assert_eq!(active_range(&session, "b"), Some((second, session.now())));
    assert_eq!(active_range(&session, "c"), None);
    let view = TimeWindow::covering(start, session.now(), MIN_SPAN_US);
    assert!(view.start() < start && session.now() < view.to());
    session.seek(SimTime(second.0 - 1));
    let (_, end) = active_range(&session, "").unwrap();
    assert!(end < second, "the range ends by the playhead");
    session.seek(SimTime(start.0 - 1));
    assert_eq!(active_range(&session, ""), None);
}

#[test]
fn active_range_excludes_long_idle_time() {
    let (mut session, leader) = three_members();
    let start = session.now();
    send(&mut session, 0, leader, Request::put("a", "1"));
    session.advance(30_000_000);
    let (from, to) = active_range(&session, "").unwrap();
    assert_eq!(from, start);
    assert!(to.0 - from.0 < 1_000_000, "{from} {to}");
    // A pending request extends the range to the playhead.
    session.act(Action::Crash { member: leader }).unwrap();
    let sent_at = session.now();
    send(&mut session, 1, leader, Request::put("a", "2"));
    session.advance(1_000_000);
    let range = active_range(&session, "");
    assert_eq!(range, Some((start, session.now())), "{sent_at}");
}

#[test]
fn active_range_covers_only_the_latest_operations() {
    let (mut session, leader) = three_members();
    let mut called = Vec::new();
    for number in 0..80 {
        called.push(session.now());
        let request = Request::put(format!("k{number}"), "v");
        send(&mut session, 0, leader, request);
        session.advance(50_000);
    }
    let range = active_range(&session, "");
    assert_eq!(range, Some((called[20], session.now())));
}
