//! Tests of watches. Transcripts: `watch`, `watch-history`, `watch-formats`.

use super::support::*;
use quorum_kv::{
    EventType, KeyRange, KeyValue, Request, RequestOp, Revision, Store, TxnRequest, WatchFilter,
};

/// Returns a store with the changes from the etcd transcript: five puts, two deletes that remove all `foo*` keys, and a
/// final put of `foo`.
fn store_with_history() -> Store {
    let mut store = Store::default();
    put(&mut store, "foo", "bar");
    put(&mut store, "foo1", "bar1");
    put(&mut store, "foo2", "bar2");
    put(&mut store, "foo", "bar3");
    put(&mut store, "goo", "x");
    delete(&mut store, delete_request("foo", ""));
    delete(&mut store, delete_request("foo", "fop"));
    put(&mut store, "foo", "");
    store
}

#[test]
fn watch_matches_key_range_or_prefix() {
    let store = store_with_history();
    let one = ["PUT foo bar", "PUT foo bar3", "DELETE foo", "PUT foo "];
    assert_eq!(watch_events(&store, range("foo", ""), 2, false), one);
    let two = watch_events(&store, range("foo", "foo2"), 2, false);
    assert_eq!(two.len(), 6);
    assert_eq!(two[4], "DELETE foo1");
    assert_eq!(watch_events(&store, prefix("foo"), 2, false).len(), 8);
    assert_eq!(watch_events(&store, all_keys(), 2, false).len(), 9);
}

#[test]
fn events_include_prev_kv_if_requested() {
    let store = store_with_history();
    assert_eq!(
        watch_events(&store, range("foo", ""), 2, true),
        [
            "PUT foo bar",
            "PUT foo bar3 [bar]",
            "DELETE foo [bar3]",
            "PUT foo "
        ]
    );
}

#[test]
fn watch_starts_at_revision_and_resumes_at_next() {
    let mut store = store_with_history();
    assert_eq!(watch_events(&store, range("foo", ""), 7, false).len(), 2);
    assert_eq!(
        watch_events(&store, range("foo", ""), 8, false),
        ["PUT foo "]
    );
    let filter = WatchFilter {
        range: KeyRange::prefix("foo"),
        ..WatchFilter::default()
    };
    let batch = store.watch(&filter, 8).unwrap();
    assert_eq!((batch.events.len(), batch.next), (3, 10));
    assert_eq!(store.watch(&filter, 10).unwrap().events, []);
    put(&mut store, "goo", "y");
    let batch = store.watch(&filter, 10).unwrap();
    assert_eq!((batch.events.len(), batch.next), (0, 11));
    // A watch that starts at a future revision keeps that start revision.
    assert_eq!(store.watch(&filter, 50).unwrap().next, 50);
}

#[test]
fn txn_events_arrive_together_in_order() {
    let mut store = Store::default();
    let ops = [("k", "5"), ("j", "2"), ("new", "1")];
    let ops = ops.map(|(key, value)| RequestOp::Put(put_request(key, value)));
    let txn = TxnRequest {
        success: ops.to_vec(),
        ..TxnRequest::default()
    };
    apply_ok(&mut store, Request::Txn(txn));
    let events = watch_events(&store, all_keys(), 2, false);
    assert_eq!(events, ["PUT k 5", "PUT j 2", "PUT new 1"]);
    assert_eq!(store.revision(), Revision(2));
}

#[test]
fn delete_event_has_only_key_and_revision() {
    let store = store_with_history();
    let filter = WatchFilter {
        range: KeyRange::prefix("foo"),
        no_put: true,
        ..WatchFilter::default()
    };
    let events = store.watch(&filter, 7).unwrap().events;
    assert!(events.iter().all(|event| event.kind == EventType::Delete));
    assert_eq!(events.len(), 3);
    let expected = KeyValue {
        key: "foo".into(),
        mod_revision: Revision(7),
        ..KeyValue::default()
    };
    assert_eq!(events[0].kv, expected);
}

#[test]
fn filter_omits_puts_or_deletes() {
    let store = store_with_history();
    let count = |no_put, no_delete| {
        let filter = WatchFilter {
            range: KeyRange::prefix(""),
            no_put,
            no_delete,
            prev_kv: false,
        };
        store.watch(&filter, 2).unwrap().events.len()
    };
    assert_eq!((count(false, true), count(true, false)), (6, 3));
    assert_eq!(count(true, true), 0);
}

#[test]
fn long_history_is_batched_by_revision() {
    let mut store = Store::default();
    for _ in 0..1_500 {
        put(&mut store, "k", "v");
    }
    let filter = WatchFilter {
        range: KeyRange::prefix("k"),
        ..WatchFilter::default()
    };
    let first = store.watch(&filter, 2).unwrap();
    assert_eq!((first.events.len(), first.next), (1_000, 1_002));
    let second = store.watch(&filter, first.next).unwrap();
    assert_eq!((second.events.len(), second.next), (500, 1_502));
    assert_eq!(second.events[0].kv.mod_revision, Revision(1_002));
}
