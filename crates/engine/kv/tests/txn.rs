//! Tests of transactions. Transcripts: `txn`, `txn-interactive`.

use super::support::*;
use quorum_kv::{
    Compare, CompareResult, CompareTarget, DeleteRangeRequest, LeaseId, PutRequest, RangeRequest,
    Request, RequestOp, Response, ResponseBody, Revision, Store, TxnRequest, TxnResponse,
};

fn compare(key: &'static str, target: CompareTarget, result: CompareResult) -> Compare {
    Compare {
        key: key.into(),
        result,
        target,
        ..Compare::default()
    }
}

fn txn(compare: Vec<Compare>, success: Vec<RequestOp>, failure: Vec<RequestOp>) -> TxnRequest {
    TxnRequest {
        compare,
        success,
        failure,
    }
}

fn put_op(key: &'static str, value: &'static str) -> RequestOp {
    RequestOp::Put(put_request(key, value))
}

fn get_op(key: &'static str) -> RequestOp {
    RequestOp::Range(range(key, ""))
}

fn apply_txn(store: &mut Store, txn: TxnRequest) -> TxnResponse {
    match apply_ok(store, Request::Txn(txn)).body {
        ResponseBody::Txn(txn) => txn,
        other => panic!("expected a txn response: {other:?}"),
    }
}

fn compares_succeed(store: &mut Store, compares: Vec<Compare>) -> bool {
    apply_txn(store, txn(compares, vec![], vec![])).succeeded
}

use CompareResult::{Equal, Greater, Less, NotEqual};
use CompareTarget::{Create, Lease, Mod, Value, Version};

#[test]
fn compare_supports_every_target_and_operator() {
    let mut store = Store::default();
    let lease = grant_lease(&mut store, 7, 60);
    put(&mut store, "k", "1");
    put(&mut store, "k", "b");
    let leased = PutRequest {
        lease,
        ..put_request("k", "b")
    };
    apply_ok(&mut store, Request::Put(leased));
    type Target = fn(i64) -> CompareTarget;
    let numbers: [(Target, i64); 4] = [(Version, 3), (Create, 2), (Mod, 4), (Lease, 7)];
    for (target, actual) in numbers {
        for (result, expected) in [
            (Equal, [false, true, false]),
            (NotEqual, [true, false, true]),
            (Greater, [true, false, false]),
            (Less, [false, false, true]),
        ] {
            let operand = [actual - 1, actual, actual + 1];
            let found = operand.map(|operand| {
                compares_succeed(&mut store, vec![compare("k", target(operand), result)])
            });
            assert_eq!(found, expected, "{:?} {result:?}", target(actual));
        }
    }
    for (value, result, expected) in [
        ("b", Equal, true),
        ("a", Greater, true),
        ("c", Less, true),
        ("b", NotEqual, false),
    ] {
        let compare = compare("k", Value(value.into()), result);
        assert_eq!(compares_succeed(&mut store, vec![compare]), expected);
    }
    assert_eq!(store.revision(), Revision(4), "comparing changes nothing");
}

#[test]
fn missing_key_compares_as_zero_and_has_no_value() {
    let mut store = Store::default();
    for target in [Version(0), Create(0), Mod(0), Lease(0)] {
        assert!(compares_succeed(
            &mut store,
            vec![compare("none", target, Equal)]
        ));
    }
    for result in [Equal, NotEqual, Greater, Less] {
        let empty = compare("none", Value("".into()), result);
        assert!(!compares_succeed(&mut store, vec![empty]), "{result:?}");
    }
}

#[test]
fn range_compare_must_hold_for_all_keys() {
    let mut store = Store::default();
    put(&mut store, "a", "x");
    put(&mut store, "b", "x");
    let same = |range_end: &'static str| Compare {
        range_end: range_end.into(),
        ..compare("a", Value("x".into()), Equal)
    };
    assert!(compares_succeed(&mut store, vec![same("c")]));
    put(&mut store, "b", "y");
    assert!(!compares_succeed(&mut store, vec![same("c")]));
    assert!(compares_succeed(&mut store, vec![same("b")]));
    assert!(!compares_succeed(&mut store, vec![same("\0")]));
}

#[test]
fn ops_share_one_revision_and_see_earlier_writes() {
    let mut store = Store::default();
    put(&mut store, "key1", "overwrote-key1");
    let txn_response = apply_txn(
        &mut store,
        txn(
            vec![compare("key1", Version(1), Equal)],
            vec![
                get_op("key1"),
                put_op("key3", "three"),
                RequestOp::DeleteRange(delete_request("key1", "")),
                get_op("key1"),
                get_op("key3"),
            ],
            vec![],
        ),
    );
    assert!(txn_response.succeeded);
    let found: Vec<(u64, Vec<String>)> = txn_response
        .responses
        .iter()
        .filter_map(|response| match &response.body {
            ResponseBody::Range(range) => Some((response.revision.0, format_kvs(range))),
            _ => None,
        })
        .collect();
    let before = vec!["key1=overwrote-key1".to_owned()];
    let after = vec!["key3=three".to_owned()];
    // Responses before the transaction's first write have the old revision.
    assert_eq!(found, [(2, before), (3, vec![]), (3, after)]);
    assert_eq!(store.revision(), Revision(3));
}

#[test]
fn read_at_past_revision_ignores_txn_writes() {
    let mut store = Store::default();
    put(&mut store, "k", "old");
    let old = RangeRequest {
        revision: 2,
        ..range("k", "")
    };
    let txn_response = apply_txn(
        &mut store,
        txn(
            vec![],
            vec![put_op("k", "new"), RequestOp::Range(old)],
            vec![],
        ),
    );
    match &txn_response.responses[1].body {
        ResponseBody::Range(range) => assert_eq!(format_kvs(range), ["k=old"]),
        other => panic!("{other:?}"),
    }
}

#[test]
fn txn_without_changes_keeps_revision() {
    let mut store = Store::default();
    put(&mut store, "a", "1");
    let nothing = RequestOp::DeleteRange(delete_request("b", ""));
    apply_txn(&mut store, txn(vec![], vec![nothing, get_op("a")], vec![]));
    apply_txn(&mut store, txn(vec![], vec![], vec![put_op("a", "2")]));
    assert_eq!(store.revision(), Revision(2));
}

#[test]
fn duplicate_key_is_rejected() {
    let mut store = Store::default();
    let nested = |success, failure| RequestOp::Txn(txn(vec![], success, failure));
    let by_prefix = || RequestOp::DeleteRange(delete_request("a", "z"));
    for ops in [
        vec![put_op("dup", "1"), put_op("dup", "2")],
        vec![
            put_op("p", "1"),
            RequestOp::DeleteRange(delete_request("p", "")),
        ],
        vec![by_prefix(), put_op("k", "1")],
        vec![put_op("k", "1"), nested(vec![put_op("k", "2")], vec![])],
        vec![put_op("k", "1"), nested(vec![], vec![by_prefix()])],
    ] {
        for branches in [(ops.clone(), vec![]), (vec![], ops)] {
            let message = apply_err(
                &mut store,
                Request::Txn(txn(vec![], branches.0, branches.1)),
            );
            assert_eq!(message, "etcdserver: duplicate key given in txn request");
        }
    }
    // A transaction may delete a key twice, and may put the same key in mutually exclusive branches.
    put(&mut store, "k", "0");
    let either = nested(vec![put_op("x", "1")], vec![put_op("x", "2")]);
    let fine = vec![by_prefix(), RequestOp::DeleteRange(delete_request("k", ""))];
    apply_txn(&mut store, txn(vec![], fine, vec![]));
    apply_txn(
        &mut store,
        txn(vec![], vec![either], vec![put_op("x", "3")]),
    );
    assert_eq!(store.get(b"x").unwrap().value, "1");
}

/// Returns the operation for `del KEY --from-key`: a delete of a range without an upper bound.
fn delete_from_key(key: &'static str) -> RequestOp {
    RequestOp::DeleteRange(DeleteRangeRequest {
        key: key.into(),
        range_end: "\0".into(),
        ..DeleteRangeRequest::default()
    })
}

#[test]
fn open_ended_delete_and_puts_apply_in_order() {
    let mut store = Store::default();
    put(&mut store, "a", "before");
    put(&mut store, "z", "before");
    let ops = vec![delete_from_key("a"), put_op("b", "1"), get_op("b")];
    let txn_response = apply_txn(&mut store, txn(vec![], ops, vec![]));
    let deleted = |response: &Response| match &response.body {
        ResponseBody::DeleteRange(delete) => delete.deleted,
        other => panic!("{other:?}"),
    };
    assert_eq!(deleted(&txn_response.responses[0]), 2);
    assert_eq!(store.get(b"b").unwrap().version, 1);
    let ops = vec![put_op("c", "2"), delete_from_key("b"), get_op("c")];
    let txn_response = apply_txn(&mut store, txn(vec![], ops, vec![]));
    assert_eq!(
        deleted(&txn_response.responses[1]),
        2,
        "the key just put is deleted too"
    );
    assert_eq!((store.iter().count(), store.revision().0), (0, 5));
    let history: Vec<u64> = store.history(b"c").map(|kv| kv.version).collect();
    assert_eq!(history, [1, 0], "the put and the delete are both kept");
}

#[test]
fn open_ended_delete_with_ignore_value_is_rejected() {
    let mut store = Store::default();
    put(&mut store, "b", "1");
    let keeps = RequestOp::Put(PutRequest {
        key: "b".into(),
        ignore_value: true,
        ..PutRequest::default()
    });
    for ops in [
        vec![delete_from_key("a"), keeps.clone()],
        vec![keeps, delete_from_key("a")],
    ] {
        let request = Request::Txn(txn(vec![], ops, vec![]));
        assert_eq!(
            apply_err(&mut store, request),
            "etcdserver: duplicate key given in txn request"
        );
    }
}

#[test]
fn nested_compares_see_state_before_txn() {
    let mut store = Store::default();
    let inner = txn(
        vec![compare("new", Version(0), Equal)],
        vec![put_op("seen", "old")],
        vec![put_op("seen", "new")],
    );
    let ops = vec![put_op("new", "1"), RequestOp::Txn(inner)];
    let txn_response = apply_txn(&mut store, txn(vec![], ops, vec![]));
    assert_eq!(store.get(b"seen").unwrap().value, "old");
    assert_eq!(
        txn_response.responses[1].revision,
        Revision(0),
        "etcd leaves a nested header empty"
    );
}

#[test]
fn failing_op_rejects_txn_before_any_write() {
    let mut store = Store::default();
    put(&mut store, "k", "0");
    let with = |op: RequestOp| Request::Txn(txn(vec![], vec![put_op("a", "1"), op], vec![]));
    let no_lease = PutRequest {
        lease: LeaseId(7),
        ..put_request("b", "1")
    };
    let message = apply_err(&mut store, with(RequestOp::Put(no_lease.clone())));
    assert_eq!(message, "etcdserver: requested lease not found");
    let no_key = PutRequest {
        ignore_lease: true,
        ..put_request("none", "1")
    };
    let message = apply_err(&mut store, with(RequestOp::Put(no_key)));
    assert_eq!(message, "etcdserver: key not found");
    let nested = RequestOp::Txn(txn(vec![], vec![RequestOp::Put(no_lease)], vec![]));
    let message = apply_err(&mut store, with(nested));
    assert_eq!(message, "etcdserver: requested lease not found");
    let at = |revision| {
        RequestOp::Range(RangeRequest {
            revision,
            ..range("k", "")
        })
    };
    let message = apply_err(&mut store, with(at(3)));
    assert!(message.ends_with("is a future revision"), "{message}");
    apply_ok(&mut store, super::compaction::compact(2));
    put(&mut store, "k", "1");
    let message = apply_err(&mut store, with(at(1)));
    assert!(message.ends_with("has been compacted"), "{message}");
    // Operations in the branch that is not executed are not checked against the store.
    apply_txn(&mut store, txn(vec![], vec![], vec![at(99)]));
}

#[test]
fn txn_over_128_ops_is_rejected() {
    let compares = |count: usize| vec![compare("k", Version(0), Equal); count];
    let mut store = Store::default();
    apply_txn(&mut store, txn(compares(128), vec![], vec![]));
    let too_many = "etcdserver: too many operations in txn request";
    let message = apply_err(&mut store, Request::Txn(txn(compares(129), vec![], vec![])));
    assert_eq!(message, too_many);
    // A nested transaction shares the limit with its parent.
    let around = |count| {
        let inner = RequestOp::Txn(txn(compares(count), vec![], vec![]));
        Request::Txn(txn(vec![], vec![inner], vec![]))
    };
    apply_ok(&mut store, around(127));
    assert_eq!(apply_err(&mut store, around(128)), too_many);
}

#[test]
fn read_only_txn_is_not_write() {
    let reads = |serializable| {
        let read = RangeRequest {
            serializable,
            ..range("k", "")
        };
        Request::Txn(txn(vec![], vec![RequestOp::Range(read)], vec![]))
    };
    assert!(!reads(false).is_write() && !reads(false).is_serializable());
    assert!(reads(true).is_serializable());
    let writes = Request::Txn(txn(vec![], vec![], vec![put_op("k", "1")]));
    assert!(writes.is_write() && !writes.is_serializable());
}
