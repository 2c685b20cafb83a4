//! Tests of puts, deletes and reads, including ranges, sorting and past revisions. Transcripts: `put-get`,
//! `get-ranges`, `get-order`, `del`, `output-json`.

use super::support::*;
use quorum_kv::{
    DeleteRangeRequest, KeyRange, KeyValue, LeaseId, MAX_REQUEST_BYTES, PutRequest, RangeRequest,
    Request, ResponseBody, Revision, SortOrder, SortTarget, Store,
};

fn revisions_and_version(kv: &KeyValue) -> (u64, u64, u64) {
    (kv.create_revision.0, kv.mod_revision.0, kv.version)
}

#[test]
fn new_store_starts_at_revision_1() {
    let mut store = Store::default();
    assert_eq!(store.revision(), Revision(1));
    assert_eq!(put(&mut store, "foo", "bar"), 2);
}

#[test]
fn reads_and_empty_deletes_keep_revision() {
    let mut store = Store::default();
    assert_eq!(delete(&mut store, delete_request("foo", "")), (0, vec![]));
    assert_eq!(read(&mut store, range("foo", "")).count, 0);
    assert_eq!(store.revision(), Revision(1));
}

#[test]
fn version_counts_puts_and_resets_after_delete() {
    let mut store = Store::default();
    put(&mut store, "foo", "bar");
    put(&mut store, "foo", "bar2");
    put(&mut store, "foo", "bar3");
    assert_eq!(revisions_and_version(store.get(b"foo").unwrap()), (2, 4, 3));
    delete(&mut store, delete_request("foo", ""));
    assert_eq!(store.get(b"foo"), None);
    put(&mut store, "foo", "again");
    assert_eq!(revisions_and_version(store.get(b"foo").unwrap()), (6, 6, 1));
}

#[test]
fn put_returns_prev_kv_if_requested() {
    let mut store = Store::default();
    let with_prev_kv = |value| PutRequest {
        prev_kv: true,
        ..put_request("foo", value)
    };
    let prev_value = |store: &mut Store, put| match apply_ok(store, Request::Put(put)).body {
        ResponseBody::Put(prev) => prev.map(|kv| kv.value),
        other => panic!("{other:?}"),
    };
    assert_eq!(prev_value(&mut store, with_prev_kv("bar")), None);
    assert_eq!(
        prev_value(&mut store, with_prev_kv("bar2")),
        Some("bar".into())
    );
    assert_eq!(prev_value(&mut store, put_request("foo", "bar3")), None);
}

#[test]
fn empty_value_is_stored() {
    let mut store = Store::default();
    put(&mut store, "empty", "");
    assert_eq!(
        format_kvs(&read(&mut store, range("empty", ""))),
        ["empty="]
    );
}

#[test]
fn ignore_value_requires_key_and_bumps_version() {
    let mut store = Store::default();
    put(&mut store, "foo", "bar2");
    let keep = |key| {
        Request::Put(PutRequest {
            ignore_value: true,
            ..put_request(key, "")
        })
    };
    apply_ok(&mut store, keep("foo"));
    let kv = store.get(b"foo").unwrap();
    assert_eq!(
        (&kv.value[..], revisions_and_version(kv)),
        (&b"bar2"[..], (2, 3, 2))
    );
    let message = apply_err(&mut store, keep("nokey"));
    assert_eq!(message, "etcdserver: key not found");
}

#[test]
fn empty_keys_and_conflicting_put_options_are_rejected() {
    let mut store = Store::default();
    for request in [
        Request::put("", "v"),
        Request::get("", false),
        Request::delete(""),
    ] {
        let message = apply_err(&mut store, request);
        assert_eq!(message, "etcdserver: key is not provided");
    }
    let both = PutRequest {
        ignore_value: true,
        ..put_request("k", "v")
    };
    let message = apply_err(&mut store, Request::Put(both));
    assert_eq!(message, "etcdserver: value is provided");
    let both = PutRequest {
        ignore_lease: true,
        lease: LeaseId(7),
        ..put_request("k", "v")
    };
    let message = apply_err(&mut store, Request::Put(both));
    assert_eq!(message, "etcdserver: lease is provided");
}

#[test]
fn oversized_request_is_rejected() {
    let sized = |len| Request::put("k", vec![b'x'; len]);
    assert_eq!(sized(MAX_REQUEST_BYTES - 1).validate(), Ok(()));
    let message = apply_err(&mut Store::default(), sized(MAX_REQUEST_BYTES));
    assert_eq!(message, "etcdserver: request is too large");
}

fn store_with_foo_keys() -> Store {
    let mut store = Store::default();
    for (key, value) in [
        ("foo", "bar"),
        ("foo1", "bar1"),
        ("foo2", "bar2"),
        ("foo3", "bar3"),
        ("fop", "other"),
        ("goo", "last"),
    ] {
        put(&mut store, key, value);
    }
    store
}

#[test]
fn range_end_is_exclusive() {
    let mut store = store_with_foo_keys();
    let found = read(&mut store, range("foo", "foo3"));
    assert_eq!(format_kvs(&found), ["foo=bar", "foo1=bar1", "foo2=bar2"]);
    assert_eq!(read(&mut store, range("foo", "fop")).count, 4);
    assert_eq!(read(&mut store, range("foo3", "foo")).count, 0);
    assert_eq!(read(&mut store, range("foo", "foo")).count, 0);
}

#[test]
fn prefix_range_end_increments_last_byte() {
    let mut store = store_with_foo_keys();
    assert_eq!(read(&mut store, prefix("foo")).count, 4);
    assert_eq!(read(&mut store, prefix("zzz")).count, 0);
    assert_eq!(KeyRange::prefix("foo").range_end, "fop");
    assert_eq!(KeyRange::prefix(&b"a\xff\xff"[..]).range_end, "b");
    assert!(KeyRange::prefix(&b"\xff\xff"[..]).is_open());
    assert!(KeyRange::prefix("").contains(b"\0"));
}

#[test]
fn zero_byte_range_end_is_unbounded() {
    let mut store = store_with_foo_keys();
    let found = read(&mut store, range("foo3", "\0"));
    assert_eq!(format_kvs(&found), ["foo3=bar3", "fop=other", "goo=last"]);
    assert_eq!(read(&mut store, all_keys()).count, 6);
}

#[test]
fn limit_sets_more_and_does_not_affect_count() {
    let mut store = store_with_foo_keys();
    let limited = |limit| RangeRequest {
        limit,
        ..prefix("foo")
    };
    let found = read(&mut store, limited(2));
    assert_eq!(format_kvs(&found), ["foo=bar", "foo1=bar1"]);
    assert_eq!((found.more, found.count), (true, 4));
    assert!(!read(&mut store, limited(4)).more);
    assert_eq!(read(&mut store, limited(-1)).kvs.len(), 4);
}

#[test]
fn keys_only_and_count_only_omit_data() {
    let mut store = store_with_foo_keys();
    let keys = read(
        &mut store,
        RangeRequest {
            keys_only: true,
            ..prefix("foo")
        },
    );
    assert_eq!(format_kvs(&keys), ["foo=", "foo1=", "foo2=", "foo3="]);
    let count = read(
        &mut store,
        RangeRequest {
            count_only: true,
            limit: 1,
            ..prefix("foo")
        },
    );
    assert_eq!((count.kvs.len(), count.count, count.more), (0, 4, false));
}

/// Returns a store in which `n1` is at version 2, `n2` at version 1 and `n3` at version 3.
fn store_with_fruit_values() -> Store {
    let mut store = Store::default();
    for (key, value) in [
        ("n1", "cherry"),
        ("n2", "apple"),
        ("n3", "banana"),
        ("n1", "date"),
        ("n3", "elderberry"),
        ("n3", "fig"),
    ] {
        put(&mut store, key, value);
    }
    store
}

#[test]
fn range_results_follow_requested_sort() {
    use SortOrder::{Ascend, Descend, None};
    use SortTarget::{Create, Key, Mod, Value, Version};
    for (sort_target, sort_order, order) in [
        (Key, None, "123"),
        (Key, Descend, "321"),
        (Key, Ascend, "123"),
        (Value, None, "213"),
        (Value, Descend, "312"),
        (Version, Descend, "312"),
        (Create, Descend, "321"),
        (Mod, Ascend, "213"),
    ] {
        let found = read(
            &mut store_with_fruit_values(),
            RangeRequest {
                sort_target,
                sort_order,
                ..prefix("n")
            },
        );
        let keys: Vec<String> = order.chars().map(|digit| format!("n{digit}")).collect();
        let found: Vec<&[u8]> = found.kvs.iter().map(|kv| &kv.key[..]).collect();
        let keys: Vec<&[u8]> = keys.iter().map(|key| key.as_bytes()).collect();
        assert_eq!(found, keys, "{sort_target:?} {sort_order:?}");
    }
}

#[test]
fn explicit_sort_order_applies_before_limit() {
    let mut store = store_with_fruit_values();
    let newest = RangeRequest {
        sort_target: SortTarget::Mod,
        sort_order: SortOrder::Descend,
        limit: 1,
        ..prefix("n")
    };
    let found = read(&mut store, newest.clone());
    assert_eq!(format_kvs(&found), ["n3=fig"]);
    assert_eq!((found.more, found.count), (true, 3));
    // Without a sort direction, etcd reads only `limit + 1` keys and then sorts them.
    put(&mut store, "n4", "aa");
    let found = read(
        &mut store,
        RangeRequest {
            sort_target: SortTarget::Value,
            sort_order: SortOrder::None,
            limit: 2,
            ..newest
        },
    );
    assert_eq!(format_kvs(&found), ["n2=apple", "n1=date"]);
}

#[test]
fn range_reads_past_revisions() {
    let mut store = store_with_fruit_values();
    let at = |revision| RangeRequest {
        revision,
        ..range("n1", "")
    };
    assert_eq!(format_kvs(&read(&mut store, at(2))), ["n1=cherry"]);
    assert_eq!(format_kvs(&read(&mut store, at(4))), ["n1=cherry"]);
    for revision in [5, 0, -3, 7] {
        assert_eq!(format_kvs(&read(&mut store, at(revision))), ["n1=date"]);
    }
    let old = RangeRequest {
        revision: 3,
        ..prefix("n")
    };
    assert_eq!(
        format_kvs(&read(&mut store, old)),
        ["n1=cherry", "n2=apple"]
    );
    let message = apply_err(&mut store, Request::Range(at(8)));
    let future = "etcdserver: mvcc: required revision is a future revision";
    assert_eq!(message, future);
}

#[test]
fn revision_bounds_filter_keys_but_not_count() {
    let mut store = store_with_fruit_values();
    let bounded = |min_mod_revision, max_mod_revision, min_create_revision, limit| RangeRequest {
        min_mod_revision,
        max_mod_revision,
        min_create_revision,
        limit,
        ..prefix("n")
    };
    let found = read(&mut store, bounded(4, 5, 0, 0));
    assert_eq!(format_kvs(&found), ["n1=date"]);
    assert_eq!(found.count, 3);
    let found = read(&mut store, bounded(0, 0, 3, 1));
    assert_eq!(
        (format_kvs(&found), found.more),
        (vec!["n2=apple".into()], true)
    );
    let created_early = RangeRequest {
        max_create_revision: 2,
        ..prefix("n")
    };
    assert_eq!(format_kvs(&read(&mut store, created_early)), ["n1=date"]);
}

#[test]
fn delete_range_returns_prev_kvs() {
    let mut store = Store::default();
    for (key, value) in [("a", "1"), ("aa", "2"), ("ab", "3"), ("b", "4"), ("c", "5")] {
        put(&mut store, key, value);
    }
    let strings = |list: &[&str]| -> Vec<String> { list.iter().map(|s| s.to_string()).collect() };
    let one = delete(&mut store, delete_request("aa", ""));
    assert_eq!(one, (1, strings(&["aa=2"])));
    let range = delete(&mut store, delete_request("a", "b"));
    assert_eq!(range, (2, strings(&["a=1", "ab=3"])));
    assert_eq!(
        store.revision(),
        Revision(8),
        "both deletes share a revision"
    );
    let silent = DeleteRangeRequest {
        prev_kv: false,
        ..delete_request("\0", "\0")
    };
    assert_eq!(delete(&mut store, silent), (2, vec![]));
    assert_eq!(store.iter().count(), 0);
}

#[test]
fn size_grows_with_history_and_shrinks_on_compaction() {
    let mut store = Store::default();
    let empty = store.size_in_use();
    for _ in 0..100 {
        apply_ok(&mut store, Request::put("k", vec![b'v'; 1_000]));
    }
    assert!(store.size_in_use() > empty + 100_000);
    apply_ok(&mut store, super::compaction::compact(101));
    assert!(store.size_in_use() < empty + 10_000);
}
