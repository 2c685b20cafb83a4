//! Tests of the binary encoding of requests, responses and snapshots.

use super::support::*;
use bytes::Bytes;
use quorum_kv::{
    AlarmAction, AlarmRequest, AlarmType, AuthRequest, Compare, Request, RequestOp, Response,
    Store, TxnRequest, UserAddRequest, V2Method, V2Request,
};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

/// Returns a store with every kind of state: keys, a compaction, a lease, a user, an alarm and v2 nodes.
fn populated_store() -> Store {
    let mut store = Store::default();
    let lease = grant_lease(&mut store, -7, 60);
    put(&mut store, "a", "1");
    put(&mut store, "a", "2");
    apply_ok(&mut store, super::compaction::compact(2));
    let leased = quorum_kv::PutRequest {
        lease,
        ..put_request("b", "3")
    };
    apply_ok(&mut store, Request::Put(leased));
    delete(&mut store, delete_request("a", ""));
    let user = UserAddRequest {
        name: "root".into(),
        password: Some(u64::MAX),
    };
    apply_ok(&mut store, Request::Auth(AuthRequest::UserAdd(user)));
    let alarm = AlarmRequest {
        action: AlarmAction::Activate,
        member: u64::MAX,
        alarm: AlarmType::NoSpace,
    };
    apply_ok(&mut store, Request::Alarm(alarm));
    store.advance_v2_index(7);
    for method in [V2Method::Put, V2Method::Post, V2Method::Delete] {
        let request = V2Request {
            method,
            path: "/dir/file".into(),
            recursive: true,
            expiration: 5_000_000,
            ..V2Request::default()
        };
        apply_ok(&mut store, Request::V2(request));
    }
    store
}

#[test]
fn snapshot_round_trips() {
    assert_eq!(Store::restore(&[]), Ok(Store::default()));
    let store = populated_store();
    let restored = Store::restore(&store.save()).unwrap();
    assert_eq!(restored, store);
    assert_eq!(restored.save(), store.save());
    assert_eq!(restored.get(b"b"), store.get(b"b"));
    assert_eq!(restored.hash_kv(0), store.hash_kv(0));
    assert_eq!(restored.size_in_use(), store.size_in_use());
}

#[test]
fn any_change_makes_stores_unequal() {
    let store = populated_store();
    let changes = [
        Request::put("b", "3"),
        super::compaction::compact(4),
        Request::LeaseRevoke(quorum_kv::LeaseId(-7)),
        Request::Auth(AuthRequest::RoleAdd("r".into())),
        Request::V2(V2Request {
            method: V2Method::Put,
            path: "/x".into(),
            ..V2Request::default()
        }),
        Request::Alarm(AlarmRequest {
            action: AlarmAction::Deactivate,
            member: u64::MAX,
            alarm: AlarmType::NoSpace,
        }),
    ];
    for change in changes {
        let mut other = store.clone();
        if other.apply(&change).is_err() {
            continue; // The NOSPACE alarm rejects the put.
        }
        assert_ne!(other, store, "{change:?}");
        assert_ne!(other.save(), store.save(), "{change:?}");
    }
}

#[test]
fn corrupt_snapshot_is_rejected_or_usable() {
    let bytes = populated_store().save();
    assert!(Store::restore(&bytes[..bytes.len() - 1]).is_err());
    assert!(Store::restore(&[&bytes[..], &[0]].concat()).is_err());
    let mut random = Pcg64Mcg::seed_from_u64(1);
    for _ in 0..100_000 {
        let mut corrupted = bytes.to_vec();
        for _ in 0..random.random_range(1..4) {
            let at = random.random_range(0..corrupted.len());
            corrupted[at] = random.random();
        }
        // Restoring must either fail or yield a store that doesn't panic.
        if let Ok(mut store) = Store::restore(&corrupted) {
            let _ = store.apply(&Request::put("a", "1"));
            let _ = store.apply(&Request::Range(all_keys()));
            let _ = store.apply(&super::compaction::compact(3));
            let _ = store.watch(&Default::default(), 0);
            let _ = store.hash_kv(0);
            let _ = store.v2().get(&V2Request::default());
        }
    }
}

/// Builds the snapshot bytes of a store at `revision` that holds only one version of one key. `version` is a varint.
fn encode_single_version_store(revision: u8, mod_revision: u8, version: &[u8]) -> Vec<u8> {
    let (uncompacted, one_entry) = (1, 1);
    let start = [
        revision,
        uncompacted,
        one_entry,
        1,
        b'k',
        0,
        mod_revision,
        mod_revision,
    ];
    let (no_lease, nothing_else) = (0, [0, 0, 0, 1, 0, 0, 0, 0, 0]);
    let parts: [&[u8]; 4] = [&start, version, &[no_lease], &nothing_else];
    parts.concat()
}

#[test]
fn restore_rejects_impossible_versions() {
    assert!(Store::restore(&encode_single_version_store(3, 2, &[1])).is_ok());
    assert!(Store::restore(&encode_single_version_store(3, 4, &[1])).is_err());
    assert!(Store::restore(&encode_single_version_store(3, 0, &[1])).is_err());
    assert!(Store::restore(&encode_single_version_store(0, 0, &[0])).is_err());
    let max_varint = [0xff; 9].into_iter().chain([1]).collect::<Vec<u8>>();
    assert!(Store::restore(&encode_single_version_store(3, 2, &max_varint)).is_err());
}

#[test]
fn requests_round_trip() {
    let nested = TxnRequest {
        compare: vec![Compare::default()],
        success: vec![RequestOp::Put(put_request("k", "v")), RequestOp::default()],
        failure: vec![RequestOp::Txn(TxnRequest::default())],
    };
    for request in [
        Request::put("key", vec![0u8; 300]),
        Request::get("key", true),
        Request::Txn(nested),
        super::compaction::compact(i64::MIN),
        Request::LeaseRevoke(quorum_kv::LeaseId(i64::MAX)),
        Request::Auth(AuthRequest::RoleList),
    ] {
        let bytes = request.encode();
        assert_eq!(Request::decode(&bytes), Ok(request.clone()));
        let by_serde = postcard::to_vec(&request).unwrap();
        assert_eq!(postcard::from_bytes(&by_serde), Ok(request.clone()));
        for end in 0..bytes.len() {
            assert!(Request::decode(&bytes[..end]).is_err(), "{request:?} {end}");
        }
    }
    let response = Response::default();
    let by_serde = postcard::to_vec(&response).unwrap();
    assert_eq!(postcard::from_bytes(&by_serde), Ok(response));
}

#[test]
fn decode_rejects_varints_over_64_bits() {
    let compaction = |last: u8| [&[4][..], &[0xff; 9], &[last, 0]].concat();
    assert_eq!(
        Request::decode(&compaction(1)),
        Ok(super::compaction::compact(i64::MIN))
    );
    assert!(Request::decode(&compaction(2)).is_err());
    assert!(Request::decode(&compaction(0x81)).is_err());
}

#[test]
fn decode_rejects_excessive_txn_nesting() {
    let mut request = TxnRequest::default();
    for _ in 0..200 {
        request = TxnRequest {
            success: vec![RequestOp::Txn(request)],
            ..TxnRequest::default()
        };
    }
    let bytes = Request::Txn(request).encode();
    assert!(Request::decode(&bytes).is_ok());
    // Transactions nested 100,000 levels deep.
    let deep: Vec<u8> = [3].into_iter().chain([0, 1, 3].repeat(100_000)).collect();
    assert!(Request::decode(&deep).is_err());
}

#[test]
fn random_request_bytes_do_not_panic() {
    let mut random = Pcg64Mcg::seed_from_u64(2);
    for _ in 0..100_000 {
        let length = random.random_range(0..40);
        let bytes: Bytes = (0..length).map(|_| random.random_range(0..12u8)).collect();
        if let Ok(request) = Request::decode(&bytes) {
            let _ = request.validate();
            let _ = store_with_one_key().apply(&request);
        }
    }
}

fn store_with_one_key() -> Store {
    let mut store = Store::default();
    put(&mut store, "a", "1");
    store
}
