//! Tests of compaction and `hash_kv`. Transcript: `compaction`.

use super::support::*;
use quorum_kv::{
    CompactionRequest, RangeRequest, Request, RequestOp, Revision, Store, TxnRequest, WatchFilter,
};

pub(crate) fn compact(revision: i64) -> Request {
    Request::Compaction(CompactionRequest {
        revision,
        physical: false,
    })
}

const COMPACTED: &str = "etcdserver: mvcc: required revision has been compacted";
const FUTURE_REVISION: &str = "etcdserver: mvcc: required revision is a future revision";

/// Returns a store in which `c` was put at revisions 2, 3, 5 and 7, and `d` was put at 4 and deleted at 6.
fn store_with_history() -> Store {
    let mut store = Store::default();
    put(&mut store, "c", "1");
    put(&mut store, "c", "2");
    put(&mut store, "d", "1");
    put(&mut store, "c", "3");
    delete(&mut store, delete_request("d", ""));
    put(&mut store, "c", "4");
    store
}

fn get_at_revision(key: &'static str, revision: i64) -> RangeRequest {
    RangeRequest {
        revision,
        ..range(key, "")
    }
}

#[test]
fn compaction_drops_only_earlier_revisions() {
    let mut store = store_with_history();
    assert_eq!(
        format_kvs(&read(&mut store, get_at_revision("c", 3))),
        ["c=2"]
    );
    let response = apply_ok(&mut store, compact(4));
    assert_eq!(
        response.revision,
        Revision(7),
        "compaction keeps the revision"
    );
    assert_eq!(
        apply_err(&mut store, Request::Range(get_at_revision("c", 3))),
        COMPACTED
    );
    assert_eq!(
        format_kvs(&read(&mut store, get_at_revision("c", 4))),
        ["c=2"]
    );
    assert_eq!(
        format_kvs(&read(&mut store, get_at_revision("d", 5))),
        ["d=1"]
    );
    assert_eq!(
        format_kvs(&read(&mut store, get_at_revision("c", 0))),
        ["c=4"]
    );
    let kv = read(&mut store, get_at_revision("c", 5)).kvs.remove(0);
    assert_eq!((kv.create_revision, kv.version), (Revision(2), 3));
}

#[test]
fn compaction_rejects_compacted_and_future_revisions() {
    let mut store = store_with_history();
    apply_ok(&mut store, compact(4));
    for revision in [4, 3, 0, -1] {
        assert_eq!(apply_err(&mut store, compact(revision)), COMPACTED);
    }
    assert_eq!(apply_err(&mut store, compact(100)), FUTURE_REVISION);
    assert_eq!(apply_err(&mut store, compact(8)), FUTURE_REVISION);
    apply_ok(&mut store, compact(6));
    assert_eq!(
        apply_err(&mut store, Request::Range(get_at_revision("c", 5))),
        COMPACTED
    );
    assert_eq!(read(&mut store, get_at_revision("d", 6)).count, 0);
    apply_ok(&mut store, compact(7));
    assert_eq!(
        format_kvs(&read(&mut store, get_at_revision("c", 7))),
        ["c=4"]
    );
}

#[test]
fn compaction_keeps_only_readable_versions() {
    let mut store = store_with_history();
    apply_ok(&mut store, compact(5));
    assert_eq!(
        store.version_count(),
        4,
        "c at 5 and 7, d at 4 and its delete"
    );
    apply_ok(&mut store, compact(6));
    assert_eq!(
        store.version_count(),
        3,
        "a tombstone at the compaction revision is kept"
    );
    apply_ok(&mut store, compact(7));
    assert_eq!(store.version_count(), 1);
}

#[test]
fn compaction_keeps_tombstone_of_put_and_delete_in_one_txn() {
    let nested = |op| {
        RequestOp::Txn(TxnRequest {
            success: vec![op],
            ..TxnRequest::default()
        })
    };
    let both = TxnRequest {
        success: vec![
            nested(RequestOp::Put(put_request("k", "v"))),
            nested(RequestOp::DeleteRange(delete_request("k", ""))),
        ],
        ..TxnRequest::default()
    };
    let mut store = Store::default();
    apply_ok(&mut store, Request::Txn(both));
    assert_eq!(
        watch_events(&store, range("k", ""), 2, false),
        ["PUT k v", "DELETE k"]
    );
    apply_ok(&mut store, compact(2));
    assert_eq!(watch_events(&store, range("k", ""), 2, false), ["DELETE k"]);
    assert_eq!(store.version_count(), 1);
}

#[test]
fn watch_before_compaction_returns_compact_revision() {
    let mut store = store_with_history();
    apply_ok(&mut store, compact(6));
    let filter = WatchFilter::default();
    assert_eq!(store.watch(&filter, 2), Err(6));
    assert_eq!(store.watch(&filter, 5), Err(6));
    assert_eq!(
        watch_events(&store, range("c", ""), 6, true),
        ["PUT c 4 [3]"]
    );
    // The delete survives because it is at exactly the compaction revision.
    assert_eq!(watch_events(&store, range("d", ""), 6, true), ["DELETE d"]);
}

#[test]
fn hash_kv_distinguishes_stores_and_tracks_compaction() {
    let (one, mut other) = (store_with_history(), store_with_history());
    assert_eq!(one.hash_kv(0), other.hash_kv(0));
    assert_eq!(one.hash_kv(0).unwrap().compact_revision, -1);
    assert_eq!(one.hash_kv(7), one.hash_kv(0));
    assert_ne!(one.hash_kv(6), one.hash_kv(0));
    put(&mut other, "c", "5");
    assert_ne!(one.hash_kv(0), other.hash_kv(0));
    assert_eq!(one.hash_kv(7), other.hash_kv(7));
    apply_ok(&mut other, compact(6));
    assert_eq!(other.hash_kv(0).unwrap().compact_revision, 6);
    let message = other.hash_kv(3).unwrap_err().to_string();
    assert_eq!(message, COMPACTED);
    assert_eq!(other.hash_kv(9).unwrap_err().to_string(), FUTURE_REVISION);
    assert!(other.hash_kv(6).is_ok());
}
