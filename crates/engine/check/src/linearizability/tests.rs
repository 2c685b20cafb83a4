//! Tests of the linearizability checker on small client histories.

use super::*;
use quorum_kv::{
    CompareTarget, DeleteRangeResponse, KeyValue, LeaseId, PutRequest, RangeRequest, RangeResponse,
    Request, RequestOp, ResponseBody, Revision, TxnRequest, TxnResponse,
};

/// A linearizability checker and the report that it writes to.
#[derive(Default)]
struct Fixture {
    checker: LinearizabilityChecker,
    report: Report,
    step: u64,
}

fn put(key: &'static str, value: &'static str) -> Request {
    Request::put(key, value)
}

fn get(key: &'static str) -> Request {
    Request::get(key, false)
}

fn list(key: &'static str, range_end: &'static str) -> Request {
    Request::Range(RangeRequest {
        key: key.into(),
        range_end: range_end.into(),
        ..RangeRequest::default()
    })
}

/// Returns a key-value pair. `numbers` is `(create_revision, mod_revision, version)`.
fn kv(key: &'static str, value: &'static str, numbers: (u64, u64, u64)) -> KeyValue {
    KeyValue {
        key: key.into(),
        value: value.into(),
        create_revision: Revision(numbers.0),
        mod_revision: Revision(numbers.1),
        version: numbers.2,
        lease: LeaseId::NONE,
    }
}

fn range_response(kvs: &[KeyValue]) -> ResponseBody {
    ResponseBody::Range(RangeResponse {
        kvs: kvs.to_vec(),
        more: false,
        count: kvs.len() as u64,
    })
}

const PUT_RESPONSE: ResponseBody = ResponseBody::Put(None);

impl Fixture {
    fn invoke(&mut self, id: u64, request: Request) -> &mut Self {
        self.step += 1;
        let report = self.report.begin_test_step(self.step);
        let call = Call::Store(request).into();
        self.checker.on_invoke(report, OperationId(id), &call);
        self
    }

    fn respond(&mut self, id: u64, revision: u64, body: ResponseBody) -> &mut Self {
        self.step += 1;
        let report = self.report.begin_test_step(self.step);
        let revision = Revision(revision);
        let response = Response { revision, body };
        self.checker.on_response(report, OperationId(id), &response);
        self
    }

    fn fail(&mut self, id: u64, definite_failure: bool) -> &mut Self {
        self.step += 1;
        let report = self.report.begin_test_step(self.step);
        self.checker
            .on_failure(report, OperationId(id), definite_failure);
        self
    }

    /// Invokes an operation and completes it immediately.
    fn invoke_and_respond(
        &mut self,
        id: u64,
        request: Request,
        revision: u64,
        body: ResponseBody,
    ) -> &mut Self {
        self.invoke(id, request).respond(id, revision, body)
    }

    fn has_violation(&mut self) -> bool {
        assert_eq!(self.checker.undecided_groups, 0);
        !self.report.take_violated_properties().is_empty()
    }
}

#[test]
fn stale_read_is_reported_immediately() {
    for (kvs, revision, violated) in [
        (kv("a", "2", (2, 3, 2)), 3, false),
        (kv("a", "1", (2, 2, 1)), 2, true),
        (kv("a", "1", (2, 2, 1)), 3, true),
        (kv("a", "2", (2, 3, 3)), 3, true),
        (kv("a", "2", (3, 3, 2)), 3, true),
    ] {
        let mut fixture = Fixture::default();
        fixture.invoke_and_respond(1, put("a", "1"), 2, PUT_RESPONSE);
        fixture.invoke_and_respond(2, put("a", "2"), 3, PUT_RESPONSE);
        fixture.invoke_and_respond(3, get("a"), revision, range_response(&[kvs]));
        assert_eq!(fixture.has_violation(), violated);
    }
}

#[test]
fn evidence_names_conflicting_operations() {
    let mut fixture = Fixture::default();
    fixture.invoke_and_respond(1, put("a", "1"), 2, PUT_RESPONSE);
    fixture.invoke(2, put("a", "2"));
    fixture.invoke(3, get("a"));
    fixture.respond(3, 3, range_response(&[kv("a", "2", (2, 3, 2))]));
    fixture.invoke_and_respond(4, get("a"), 2, range_response(&[kv("a", "1", (2, 2, 1))]));
    let violation = fixture
        .report
        .take_violations()
        .pop()
        .expect("the second read is stale");
    assert_eq!(violation.property, Property::Linearizability);
    let contradict = Observation::Contradict {
        operations: vec![OperationId(3), OperationId(4)],
    };
    assert_eq!(
        (violation.later.step, violation.later.claim),
        (7, contradict)
    );
}

#[test]
fn indeterminate_write_takes_effect_at_most_once() {
    let mut fixture = Fixture::default();
    fixture.invoke_and_respond(1, put("a", "1"), 2, PUT_RESPONSE);
    fixture.invoke(2, put("a", "lost")).fail(2, false);
    fixture.invoke_and_respond(3, get("a"), 2, range_response(&[kv("a", "1", (2, 2, 1))]));
    fixture.invoke_and_respond(4, put("a", "2"), 3, PUT_RESPONSE);
    fixture.invoke_and_respond(
        5,
        get("a"),
        4,
        range_response(&[kv("a", "lost", (2, 4, 3))]),
    );
    assert!(!fixture.has_violation());
    fixture.invoke_and_respond(6, put("a", "3"), 5, PUT_RESPONSE);
    fixture.invoke_and_respond(
        7,
        get("a"),
        6,
        range_response(&[kv("a", "lost", (2, 6, 5))]),
    );
    assert!(fixture.has_violation());
}

#[test]
fn rejected_write_must_not_be_visible() {
    let mut fixture = Fixture::default();
    fixture.invoke(1, put("a", "no")).fail(1, true);
    fixture.invoke_and_respond(2, get("a"), 2, range_response(&[kv("a", "no", (2, 2, 1))]));
    assert!(fixture.has_violation());
}

#[test]
fn lost_acknowledged_write_is_reported() {
    let mut fixture = Fixture::default();
    fixture.invoke_and_respond(1, put("a", "1"), 2, PUT_RESPONSE);
    fixture.invoke_and_respond(2, get("a"), 2, range_response(&[]));
    assert!(fixture.has_violation());
}

#[test]
fn pending_write_stays_visible_once_read() {
    let mut fixture = Fixture::default();
    fixture.invoke(1, put("a", "1"));
    fixture.invoke_and_respond(2, get("a"), 2, range_response(&[kv("a", "1", (2, 2, 1))]));
    assert!(!fixture.has_violation());
    fixture.invoke_and_respond(3, get("a"), 2, range_response(&[]));
    assert!(
        fixture.has_violation(),
        "reported while the write is still pending"
    );
}

#[test]
fn write_response_must_match_concurrent_read() {
    for (revision, violated) in [(2, false), (3, true)] {
        let mut fixture = Fixture::default();
        fixture.invoke(1, put("a", "1"));
        fixture.invoke_and_respond(2, get("a"), 2, range_response(&[kv("a", "1", (2, 2, 1))]));
        fixture.respond(1, revision, PUT_RESPONSE);
        assert_eq!(fixture.has_violation(), violated);
    }
}

fn cas_request() -> Request {
    let put = |key: &'static str, value: &'static str| {
        RequestOp::Put(PutRequest {
            key: key.into(),
            value: value.into(),
            ..PutRequest::default()
        })
    };
    Request::Txn(TxnRequest {
        compare: vec![quorum_kv::Compare {
            key: "a".into(),
            target: CompareTarget::Value("1".into()),
            ..Default::default()
        }],
        success: vec![put("a", "2"), put("b", "2")],
        failure: Vec::new(),
    })
}

fn cas_response(succeeded: bool) -> ResponseBody {
    let put_response = Response {
        revision: Revision(4),
        body: PUT_RESPONSE,
    };
    ResponseBody::Txn(TxnResponse {
        succeeded,
        responses: vec![put_response; if succeeded { 2 } else { 0 }],
    })
}

#[test]
fn txn_is_atomic_across_key_groups() {
    for (second, violated) in [("2", false), ("1", true)] {
        let mut fixture = Fixture::default();
        fixture.invoke_and_respond(1, put("a", "1"), 2, PUT_RESPONSE);
        fixture.invoke(9, put("c", "x"));
        fixture.invoke_and_respond(2, put("b", "1"), 3, PUT_RESPONSE);
        // A read must not see half of the transaction.
        fixture.invoke(3, cas_request());
        let both = [kv("a", "2", (2, 4, 2)), kv("b", second, (3, 4, 2))];
        fixture.invoke_and_respond(4, list("a", "c"), 4, range_response(&both));
        fixture.respond(3, 4, cas_response(true));
        fixture.respond(9, 5, PUT_RESPONSE);
        assert_eq!(fixture.has_violation(), violated);
    }
}

#[test]
fn indeterminate_txn_is_all_or_nothing() {
    let b = |value, numbers| [kv("b", value, numbers)];
    for (kvs, revision, violated) in [
        (b("1", (3, 3, 1)), 3, false),
        (b("2", (3, 4, 2)), 4, false),
        (b("7", (3, 4, 2)), 4, true),
    ] {
        let mut fixture = Fixture::default();
        fixture.invoke_and_respond(1, put("a", "1"), 2, PUT_RESPONSE);
        fixture.invoke_and_respond(2, put("b", "1"), 3, PUT_RESPONSE);
        fixture.invoke(3, cas_request()).fail(3, false);
        fixture.invoke_and_respond(4, get("b"), revision, range_response(&kvs));
        let a = match kvs[0].version {
            1 => kv("a", "1", (2, 2, 1)),
            _ => kv("a", "2", (2, 4, 2)),
        };
        fixture.invoke_and_respond(5, get("a"), revision, range_response(&[a]));
        assert_eq!(fixture.has_violation(), violated);
    }
}

#[test]
fn wrong_txn_compare_result_is_reported() {
    for (succeeded, violated) in [(true, false), (false, true)] {
        let mut fixture = Fixture::default();
        fixture.invoke_and_respond(1, put("a", "1"), 2, PUT_RESPONSE);
        fixture.invoke_and_respond(2, put("b", "1"), 3, PUT_RESPONSE);
        fixture.invoke_and_respond(3, cas_request(), 4, cas_response(succeeded));
        assert_eq!(fixture.has_violation(), violated);
    }
}

#[test]
fn only_leased_key_may_disappear() {
    for (lease, violated) in [(LeaseId(7), false), (LeaseId::NONE, true)] {
        let mut fixture = Fixture::default();
        let leased = Request::Put(PutRequest {
            key: "a".into(),
            value: "1".into(),
            lease,
            ..PutRequest::default()
        });
        fixture.invoke_and_respond(1, leased, 2, PUT_RESPONSE);
        fixture.invoke_and_respond(2, get("a"), 3, range_response(&[]));
        assert_eq!(fixture.has_violation(), violated);
    }
}

#[test]
fn delete_count_must_match_existing_keys() {
    for (deleted, violated) in [(2, false), (1, true), (3, true)] {
        let mut fixture = Fixture::default();
        fixture.invoke_and_respond(1, put("a", "1"), 2, PUT_RESPONSE);
        fixture.invoke_and_respond(2, put("b", "1"), 3, PUT_RESPONSE);
        let delete = Request::DeleteRange(quorum_kv::DeleteRangeRequest {
            key: "a".into(),
            range_end: "z".into(),
            prev_kv: false,
        });
        let body = ResponseBody::DeleteRange(DeleteRangeResponse {
            deleted,
            prev_kvs: Vec::new(),
        });
        fixture.invoke_and_respond(3, delete, 4, body);
        assert_eq!(fixture.has_violation(), violated);
    }
}

#[test]
fn many_indeterminate_writes_stay_within_budget() {
    let mut fixture = Fixture::default();
    for id in 0..200 {
        fixture.invoke(id, put("a", "lost")).fail(id, false);
        fixture
            .invoke(id + 1000, put("a", "gone"))
            .fail(id + 1000, false);
    }
    for id in 0..200 {
        fixture.invoke_and_respond(id + 2000, put("a", "here"), id * 3 + 2, PUT_RESPONSE);
        let kv = kv("a", "here", (2, id * 3 + 2, id * 2 + 1));
        fixture.invoke_and_respond(id + 3000, get("a"), id * 3 + 2, range_response(&[kv]));
    }
    assert!(!fixture.has_violation());
    fixture.invoke_and_respond(
        9000,
        get("a"),
        1000,
        range_response(&[kv("a", "never", (2, 999, 999))]),
    );
    assert!(fixture.has_violation());
}
