//! Tests of alarms. Transcript: `alarm`.

use super::support::*;
use quorum_kv::{
    AlarmAction, AlarmMember, AlarmRequest, AlarmType, LeaseGrantRequest, LeaseId, Request,
    RequestOp, ResponseBody, Store, TxnRequest,
};

fn apply_alarm(
    store: &mut Store,
    action: AlarmAction,
    member: u64,
    alarm: AlarmType,
) -> Vec<AlarmMember> {
    let request = AlarmRequest {
        action,
        member,
        alarm,
    };
    match apply_ok(store, Request::Alarm(request)).body {
        ResponseBody::Alarm(alarms) => alarms,
        other => panic!("{other:?}"),
    }
}

fn store_with_alarm(alarm: AlarmType) -> Store {
    let mut store = Store::default();
    put(&mut store, "k", "v");
    self::apply_alarm(&mut store, AlarmAction::Activate, 7, alarm);
    store
}

#[test]
fn alarm_activation_and_deactivation_are_idempotent() {
    use AlarmAction::{Activate, Deactivate, Get};
    use AlarmType::{Corrupt, NoSpace, None};
    let mut store = Store::default();
    let member_alarm = |member, alarm| AlarmMember { member, alarm };
    assert_eq!(apply_alarm(&mut store, Get, 0, None), []);
    assert_eq!(
        apply_alarm(&mut store, Activate, 7, NoSpace),
        [member_alarm(7, NoSpace)]
    );
    assert_eq!(
        apply_alarm(&mut store, Activate, 7, NoSpace),
        [member_alarm(7, NoSpace)]
    );
    apply_alarm(&mut store, Activate, 3, Corrupt);
    assert_eq!(
        store.alarms(),
        [member_alarm(3, Corrupt), member_alarm(7, NoSpace)]
    );
    assert_eq!(
        apply_alarm(&mut store, Get, 0, NoSpace),
        [member_alarm(7, NoSpace)]
    );
    assert_eq!(apply_alarm(&mut store, Activate, 3, None), []);
    assert_eq!(apply_alarm(&mut store, Deactivate, 3, NoSpace), []);
    assert_eq!(
        apply_alarm(&mut store, Deactivate, 7, NoSpace),
        [member_alarm(7, NoSpace)]
    );
    assert_eq!(apply_alarm(&mut store, Deactivate, 7, NoSpace), []);
    assert_eq!(store.alarms(), [member_alarm(3, Corrupt)]);
    assert_eq!(store.revision().0, 1);
}

#[test]
fn nospace_alarm_rejects_puts_but_allows_reads_and_deletes() {
    let mut store = store_with_alarm(AlarmType::NoSpace);
    let txn = |op| {
        Request::Txn(TxnRequest {
            success: vec![op],
            ..TxnRequest::default()
        })
    };
    let lease = LeaseGrantRequest {
        ttl: 100,
        id: LeaseId(1),
    };
    for request in [
        Request::put("k", "v"),
        txn(RequestOp::Put(put_request("k", "v"))),
        Request::LeaseGrant(lease),
    ] {
        let message = apply_err(&mut store, request);
        assert_eq!(message, "etcdserver: mvcc: database space exceeded");
    }
    apply_ok(&mut store, Request::get("k", false));
    apply_ok(&mut store, txn(RequestOp::Range(range("k", ""))));
    apply_ok(&mut store, super::compaction::compact(2));
    assert_eq!(delete(&mut store, delete_request("k", "")).0, 1);
    apply_alarm(&mut store, AlarmAction::Deactivate, 7, AlarmType::NoSpace);
    put(&mut store, "k", "v");
}

#[test]
fn corrupt_alarm_rejects_writes() {
    let mut store = store_with_alarm(AlarmType::Corrupt);
    for request in [
        Request::put("k", "v"),
        Request::delete("k"),
        super::compaction::compact(2),
        Request::LeaseRevoke(LeaseId(1)),
    ] {
        let message = apply_err(&mut store, request);
        assert_eq!(message, "etcdserver: corrupt cluster");
    }
    apply_ok(&mut store, Request::get("k", false));
    let read = RequestOp::Range(range("k", ""));
    let reads = TxnRequest {
        success: vec![read],
        ..TxnRequest::default()
    };
    apply_ok(&mut store, Request::Txn(reads));
}

#[test]
fn quota_cost_is_payload_plus_overhead() {
    assert_eq!(Request::put("key", "value").quota_cost(), 256 + 8);
    assert_eq!(Request::delete("key").quota_cost(), 0);
    let branch = |values: &[&'static str]| -> Vec<RequestOp> {
        let puts = values.iter().map(|value| put_request("k", value));
        puts.map(RequestOp::Put).collect()
    };
    let txn = Request::Txn(TxnRequest {
        success: branch(&["1"]),
        failure: branch(&["22", "333"]),
        ..TxnRequest::default()
    });
    assert_eq!(
        txn.quota_cost(),
        2 * 256 + 3 + 4,
        "the costlier branch counts"
    );
}
