//! Tests of leases, except for expiry times, which the store does not track. Transcripts: `lease`, `lease-expiry`.

use super::support::*;
use quorum_kv::{
    LeaseGrantRequest, LeaseId, MAX_LEASE_TTL, PutRequest, Request, ResponseBody, Revision, Store,
};

fn put_with_lease(key: &'static str, value: &'static str, lease: LeaseId) -> Request {
    Request::Put(PutRequest {
        lease,
        ..put_request(key, value)
    })
}

fn attached_keys(store: &Store, lease: LeaseId) -> Vec<String> {
    let keys = store.lease_keys(lease).into_iter();
    keys.map(|key| String::from_utf8_lossy(&key).into_owned())
        .collect()
}

#[test]
fn grant_stores_ttl_and_keeps_revision() {
    let mut store = Store::default();
    let id = grant_lease(&mut store, 7, 300);
    assert_eq!(store.lease(id).map(|lease| lease.ttl), Some(300));
    assert_eq!(store.revision(), Revision(1));
    grant_lease(&mut store, 3, 2);
    let ids: Vec<i64> = store.leases().iter().map(|lease| lease.id.0).collect();
    assert_eq!(ids, [3, 7]);
}

#[test]
fn invalid_grants_are_rejected() {
    let mut store = Store::default();
    grant_lease(&mut store, 7, 300);
    let grant_request = |id, ttl| {
        Request::LeaseGrant(LeaseGrantRequest {
            id: LeaseId(id),
            ttl,
        })
    };
    let message = apply_err(&mut store, grant_request(7, 2));
    assert_eq!(message, "etcdserver: lease already exists");
    let message = apply_err(&mut store, grant_request(8, MAX_LEASE_TTL + 1));
    assert_eq!(message, "etcdserver: too large lease TTL");
    let message = apply_err(&mut store, grant_request(8, 9_999_999_999));
    assert_eq!(message, "etcdserver: too large lease TTL");
    let message = apply_err(&mut store, grant_request(0, 2));
    assert_eq!(message, "etcdserver: requested lease not found");
    apply_ok(&mut store, grant_request(8, MAX_LEASE_TTL));
}

#[test]
fn put_attaches_detaches_and_moves_key() {
    let mut store = Store::default();
    let (one, two) = (
        grant_lease(&mut store, 1, 300),
        grant_lease(&mut store, 2, 600),
    );
    apply_ok(&mut store, put_with_lease("lk2", "v", one));
    apply_ok(&mut store, put_with_lease("lk", "v", one));
    assert_eq!(attached_keys(&store, one), ["lk", "lk2"]);
    let keep = PutRequest {
        ignore_lease: true,
        ..put_request("lk", "v2")
    };
    apply_ok(&mut store, Request::Put(keep));
    assert_eq!(store.get(b"lk").unwrap().lease, one);
    put(&mut store, "lk", "v3");
    assert_eq!(attached_keys(&store, one), ["lk2"]);
    apply_ok(&mut store, put_with_lease("lk2", "moved", two));
    assert_eq!(
        (attached_keys(&store, one), attached_keys(&store, two)),
        (vec![], vec!["lk2".into()])
    );
    delete(&mut store, delete_request("lk2", ""));
    assert_eq!(attached_keys(&store, two), [""; 0]);
}

#[test]
fn ignore_value_does_not_keep_lease() {
    let mut store = Store::default();
    let lease = grant_lease(&mut store, 1, 300);
    apply_ok(&mut store, put_with_lease("k", "v", lease));
    let keep = PutRequest {
        ignore_value: true,
        ..put_request("k", "")
    };
    apply_ok(&mut store, Request::Put(keep));
    assert_eq!(store.get(b"k").unwrap().lease, LeaseId::NONE);
}

#[test]
fn revoke_deletes_keys_in_order_in_one_revision() {
    let mut store = Store::default();
    let lease = grant_lease(&mut store, 1, 300);
    for key in ["b", "c", "a"] {
        apply_ok(&mut store, put_with_lease(key, "v", lease));
    }
    put(&mut store, "d", "stays");
    let response = apply_ok(&mut store, Request::LeaseRevoke(lease));
    assert_eq!(response.revision, Revision(6));
    assert_eq!(response.body, ResponseBody::LeaseRevoke);
    assert_eq!(
        watch_events(&store, all_keys(), 6, false),
        ["DELETE a", "DELETE b", "DELETE c"]
    );
    assert_eq!(store.lease(lease), None);
    let message = apply_err(&mut store, Request::LeaseRevoke(lease));
    assert_eq!(message, "etcdserver: requested lease not found");
}

#[test]
fn revoke_without_keys_keeps_revision() {
    let mut store = Store::default();
    let lease = grant_lease(&mut store, 1, 300);
    apply_ok(&mut store, Request::LeaseRevoke(lease));
    assert_eq!(store.revision(), Revision(1));
}

#[test]
fn put_with_unknown_lease_is_rejected() {
    let mut store = Store::default();
    let message = apply_err(&mut store, put_with_lease("x", "y", LeaseId(0x1234abcd)));
    assert_eq!(message, "etcdserver: requested lease not found");
    assert_eq!(LeaseId(0x1234abcd).to_string(), "000000001234abcd");
}
