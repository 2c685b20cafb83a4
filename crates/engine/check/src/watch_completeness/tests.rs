use super::*;
use quorum_cluster::Header;
use quorum_kv::{
    DeleteRangeRequest, KeyValue, PutRequest, Request, RequestOp, Revision, TxnRequest,
};

/// Returns a history that puts `a` at revision 2, `b` at 3 and both at 4, deletes `a` at 5, and puts `b` again at 6.
fn sample_history() -> KeyHistory {
    let put = |key: &'static str, value: &'static str| PutRequest {
        key: key.into(),
        value: value.into(),
        ..PutRequest::default()
    };
    let both = TxnRequest {
        success: vec![RequestOp::Put(put("b", "4")), RequestOp::Put(put("a", "4"))],
        ..TxnRequest::default()
    };
    let delete = DeleteRangeRequest {
        key: "a".into(),
        ..DeleteRangeRequest::default()
    };
    KeyHistory::from_requests([
        Request::Put(put("a", "2")),
        Request::Put(put("b", "3")),
        Request::Txn(both),
        Request::DeleteRange(delete),
        Request::Put(put("b", "6")),
    ])
}

fn kv(key: &'static str, (created, modified, version): (u64, u64, u64)) -> KeyValue {
    KeyValue {
        key: key.into(),
        value: modified.to_string().into(),
        create_revision: Revision(created),
        mod_revision: Revision(modified),
        version,
        ..KeyValue::default()
    }
}

fn put_event(key: &'static str, numbers: (u64, u64, u64)) -> Event {
    Event {
        kind: EventType::Put,
        kv: kv(key, numbers),
        prev_kv: None,
    }
}

fn delete_event(key: &'static str, revision: u64) -> Event {
    Event {
        kind: EventType::Delete,
        kv: KeyValue {
            key: key.into(),
            mod_revision: Revision(revision),
            ..KeyValue::default()
        },
        prev_kv: None,
    }
}

/// Returns the watch events of [`sample_history`], grouped by revision.
fn events_by_revision() -> Vec<Vec<Event>> {
    vec![
        vec![put_event("a", (2, 2, 1))],
        vec![put_event("b", (3, 3, 1))],
        vec![put_event("b", (3, 4, 2)), put_event("a", (2, 4, 2))],
        vec![delete_event("a", 5)],
        vec![put_event("b", (3, 6, 3))],
    ]
}

fn watch_all_keys(start_revision: i64) -> WatchRequest {
    WatchRequest {
        key: "a".into(),
        range_end: "z".into(),
        start_revision,
        ..WatchRequest::default()
    }
}

/// A watch checker that tracks a single watch on [`sample_history`].
struct Fixture {
    watches: WatchChecker,
    report: Report,
    history: KeyHistory,
    operation: u64,
    message_count: u64,
}

const PROCESS: ProcessId = ProcessId(1);

impl Fixture {
    fn new(request: WatchRequest) -> Fixture {
        let mut fixture = Fixture {
            watches: WatchChecker::default(),
            report: Report::default(),
            history: sample_history(),
            operation: 0,
            message_count: 0,
        };
        fixture.open_stream(&request);
        fixture
    }

    /// Opens a new stream for the watch, and delivers its creation response at revision 3.
    fn open_stream(&mut self, request: &WatchRequest) {
        self.operation += 1;
        self.message_count = 0;
        let rpc_id = RpcId {
            run: PROCESS,
            number: 1,
        };
        let operation = OperationId(self.operation);
        self.watches
            .on_stream_opened(&self.report, operation, rpc_id, request, true);
        let created = WatchResponse {
            created: true,
            ..WatchResponse::default()
        };
        self.deliver(created, 3, false);
    }

    fn response(watch_response: WatchResponse, revision: u64) -> CallResponse {
        CallResponse {
            header: Header {
                revision,
                ..Header::default()
            },
            body: CallResponseBody::Watch(watch_response.into()),
        }
    }

    fn deliver(&mut self, watch_response: WatchResponse, revision: u64, printed: bool) {
        self.message_count += 1;
        let call_response = Arc::new(Fixture::response(watch_response, revision));
        let operation = OperationId(self.operation);
        let report = self
            .report
            .begin_test_step(self.operation * 100 + self.message_count);
        self.watches.on_stream_message(
            report,
            &self.history,
            operation,
            self.message_count,
            &call_response,
        );
        if printed {
            self.watches
                .check_printed_response(report, PROCESS, &call_response);
        }
        self.watches.report_unprinted_responses(report);
    }

    /// Delivers `events` in one response, which the client prints.
    fn deliver_events(&mut self, events: Vec<Event>) {
        let watch_response = WatchResponse {
            events,
            ..WatchResponse::default()
        };
        self.deliver(watch_response, 6, true);
    }

    fn violation_count(&mut self) -> usize {
        let found = self.report.take_violated_properties();
        assert!(found.iter().all(|it| *it == Property::WholeWatches));
        found.len()
    }
}

/// Delivers each batch as one response to a watch that starts at revision `start`. Returns the number of violations.
fn count_violations(start: i64, batches: Vec<Vec<Event>>) -> usize {
    let mut fixture = Fixture::new(watch_all_keys(start));
    for events in batches {
        fixture.deliver_events(events);
    }
    fixture.violation_count()
}

#[test]
fn ordered_events_are_accepted_in_any_batching() {
    assert_eq!(count_violations(2, events_by_revision()), 0);
    assert_eq!(count_violations(2, vec![events_by_revision().concat()]), 0);
    assert_eq!(count_violations(4, events_by_revision()[2..].to_vec()), 0);
    assert_eq!(
        count_violations(0, events_by_revision()[2..].to_vec()),
        0,
        "watch created at revision 3"
    );
}

#[test]
fn missing_duplicate_or_reordered_event_is_reported() {
    for index in 0..4 {
        let mut missing = events_by_revision();
        missing.remove(index);
        assert_eq!(count_violations(2, missing), 1, "batch {index} missing");
        let mut twice = events_by_revision();
        twice.insert(index, twice[index].clone());
        assert_eq!(count_violations(2, twice), 1, "batch {index} duplicated");
        let mut swapped = events_by_revision();
        swapped.swap(index, index + 1);
        assert!(
            count_violations(2, swapped) > 0,
            "batch {index} swapped with the next"
        );
    }
}

#[test]
fn split_or_reordered_revision_is_reported() {
    let mut torn = events_by_revision();
    let second = torn[2].split_off(1);
    torn.insert(3, second);
    assert!(count_violations(2, torn) > 0);
    let mut reversed = events_by_revision();
    reversed[2].reverse();
    assert_eq!(count_violations(2, reversed), 1);
}

#[test]
fn event_with_wrong_content_is_reported() {
    let corrupt: [fn(&mut Event); 7] = [
        |event| event.kv.value = "5".into(),
        |event| event.kv.version = 3,
        |event| event.kv.create_revision = Revision(3),
        |event| event.kv.lease.0 = 1,
        |event| event.kv.key = "c".into(),
        |event| event.kind = EventType::Delete,
        |event| event.prev_kv = Some(kv("a", (2, 2, 1))),
    ];
    for (number, corrupt) in (0..).zip(corrupt) {
        let mut batches = events_by_revision();
        corrupt(&mut batches[2][1]);
        assert_eq!(count_violations(2, batches), 1, "corruption {number}");
    }
}

#[test]
fn event_before_start_revision_is_reported() {
    assert_eq!(count_violations(3, events_by_revision()), 1);
}

#[test]
fn requested_prev_kv_must_be_correct() {
    let watch = |before: Option<KeyValue>| {
        let mut request = watch_all_keys(5);
        request.prev_kv = true;
        let mut fixture = Fixture::new(request);
        let mut event = delete_event("a", 5);
        event.prev_kv = before;
        fixture.deliver_events(vec![event]);
        fixture.violation_count()
    };
    assert_eq!(watch(Some(kv("a", (2, 4, 2)))), 0);
    assert_eq!(watch(Some(kv("a", (2, 2, 1)))), 1, "outdated prev_kv");
    assert_eq!(watch(None), 1, "missing prev_kv");
}

#[test]
fn event_outside_range_or_filter_is_reported() {
    let single_key = WatchRequest {
        key: "a".into(),
        start_revision: 1,
        no_delete: true,
        ..WatchRequest::default()
    };
    let mut fixture = Fixture::new(single_key.clone());
    fixture.deliver_events(vec![put_event("a", (2, 2, 1))]);
    fixture.deliver_events(vec![put_event("a", (2, 4, 2))]);
    assert_eq!(fixture.violation_count(), 0);
    let mut fixture = Fixture::new(single_key.clone());
    fixture.deliver_events(vec![put_event("a", (2, 2, 1)), put_event("b", (3, 3, 1))]);
    assert_eq!(
        fixture.violation_count(),
        1,
        "key outside the watched range"
    );
    let mut fixture = Fixture::new(single_key);
    fixture.deliver_events(vec![put_event("a", (2, 2, 1))]);
    fixture.deliver_events(vec![put_event("a", (2, 4, 2)), delete_event("a", 5)]);
    assert_eq!(fixture.violation_count(), 1, "filtered event type");
}

#[test]
fn resumed_watch_must_continue_at_next_revision() {
    let resume = |from: i64, batches: &[Vec<Event>]| {
        let mut fixture = Fixture::new(watch_all_keys(2));
        fixture.deliver_events(events_by_revision()[0].clone());
        fixture.deliver_events(events_by_revision()[1].clone());
        let operation = OperationId(fixture.operation);
        fixture
            .watches
            .on_stream_closed(&mut fixture.report, &fixture.history, operation, None);
        fixture.open_stream(&watch_all_keys(from));
        for events in batches {
            fixture.deliver_events(events.clone());
        }
        fixture.violation_count()
    };
    assert_eq!(resume(4, &events_by_revision()[2..]), 0);
    assert_eq!(
        resume(5, &events_by_revision()[3..]),
        1,
        "revision 4 is skipped"
    );
    assert_eq!(
        resume(3, &events_by_revision()[1..]),
        1,
        "revision 3 is delivered twice"
    );
}

#[test]
fn progress_notification_must_not_skip_events() {
    let progress = |revision| {
        let mut fixture = Fixture::new(watch_all_keys(2));
        fixture.deliver_events(events_by_revision()[0].clone());
        fixture.deliver(WatchResponse::default(), revision, true);
        fixture.violation_count()
    };
    assert_eq!(progress(2), 0);
    assert_eq!(progress(3), 1);
}

#[test]
fn client_must_print_exactly_what_it_receives() {
    let mut fixture = Fixture::new(watch_all_keys(2));
    let watch_response = |index: usize| WatchResponse {
        events: events_by_revision()[index].clone(),
        ..WatchResponse::default()
    };
    fixture.deliver(watch_response(0), 6, false);
    assert_eq!(fixture.violation_count(), 1, "response not printed");
    fixture.deliver(watch_response(1), 6, true);
    assert_eq!(fixture.violation_count(), 0);
    let report = fixture.report.begin_test_step(500);
    let call_response = Fixture::response(watch_response(1), 6);
    fixture
        .watches
        .check_printed_response(report, PROCESS, &call_response);
    assert_eq!(fixture.violation_count(), 1, "response printed twice");
}

#[test]
fn duplicated_message_is_ignored() {
    let mut fixture = Fixture::new(watch_all_keys(2));
    fixture.deliver_events(events_by_revision()[0].clone());
    let copy = WatchResponse {
        events: events_by_revision()[0].clone(),
        ..WatchResponse::default()
    };
    let call_response = Arc::new(Fixture::response(copy, 6));
    fixture.watches.on_stream_message(
        fixture.report.begin_test_step(300),
        &fixture.history,
        OperationId(fixture.operation),
        fixture.message_count,
        &call_response,
    );
    fixture
        .watches
        .report_unprinted_responses(&mut fixture.report);
    fixture.deliver_events(events_by_revision()[1].clone());
    assert_eq!(fixture.violation_count(), 0);
}

#[test]
fn compaction_cancel_requires_compacted_revision() {
    let canceled = |start, compact_revision| {
        let mut fixture = Fixture::new(watch_all_keys(start));
        fixture.history.compact(4);
        let watch_response = WatchResponse {
            canceled: Some("compacted".to_owned()),
            compact_revision,
            ..WatchResponse::default()
        };
        let call_response = Arc::new(Fixture::response(watch_response, 0));
        let operation = OperationId(fixture.operation);
        let report = fixture.report.begin_test_step(200);
        fixture
            .watches
            .on_stream_closed(report, &fixture.history, operation, Some(&call_response));
        fixture.violation_count()
    };
    assert_eq!(canceled(2, 4), 0);
    assert_eq!(canceled(4, 4), 1, "start revision is not compacted");
    assert_eq!(canceled(2, 5), 1, "revision 5 was never compacted");
}

#[test]
fn watch_with_undelivered_events_is_lagging() {
    let mut fixture = Fixture::new(watch_all_keys(2));
    assert_eq!(fixture.watches.lagging_count(&fixture.history), 1);
    for events in events_by_revision() {
        fixture.deliver_events(events);
    }
    assert_eq!(fixture.watches.lagging_count(&fixture.history), 0);
    let mut fixture = Fixture::new(watch_all_keys(3));
    fixture.watches.on_process_exit(PROCESS);
    assert_eq!(fixture.watches.lagging_count(&fixture.history), 0);
}
