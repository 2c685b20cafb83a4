//! Helpers that build requests and format responses for assertions.

use quorum_kv::{
    Caller, DeleteRangeRequest, KeyRange, KeyValue, KvError, LeaseGrantRequest, LeaseId,
    PutRequest, RangeRequest, RangeResponse, Request, Response, ResponseBody, Store, WatchFilter,
    prefix_end,
};

pub(crate) fn apply_ok(store: &mut Store, request: Request) -> Response {
    assert_eq!(request.validate(), Ok(()), "{request:?}");
    let result = store.apply(&request);
    result.unwrap_or_else(|error| panic!("{request:?}: {error}"))
}

/// Asserts that a request is rejected and leaves the store unchanged, and returns the error message.
pub(crate) fn apply_err(store: &mut Store, request: Request) -> String {
    let to_message = |error: KvError| error.to_string();
    if let Err(error) = request.validate() {
        return to_message(error);
    }
    let before = store.clone();
    let error = store
        .apply(&request)
        .expect_err("the request should be rejected");
    assert_eq!(*store, before, "a rejected request changed the store");
    to_message(error)
}

pub(crate) fn put(store: &mut Store, key: &'static str, value: &'static str) -> u64 {
    apply_ok(store, Request::put(key, value)).revision.0
}

pub(crate) fn put_request(key: &'static str, value: &'static str) -> PutRequest {
    PutRequest {
        key: key.into(),
        value: value.into(),
        ..PutRequest::default()
    }
}

pub(crate) fn range(key: &'static str, range_end: &'static str) -> RangeRequest {
    RangeRequest {
        key: key.into(),
        range_end: range_end.into(),
        ..RangeRequest::default()
    }
}

pub(crate) fn prefix(key: &'static str) -> RangeRequest {
    RangeRequest {
        key: key.into(),
        range_end: prefix_end(key.as_bytes()),
        ..RangeRequest::default()
    }
}

/// Returns a request for all keys, as sent for `--prefix ""` or `--from-key ""`.
pub(crate) fn all_keys() -> RangeRequest {
    range("\0", "\0")
}

pub(crate) fn read(store: &mut Store, request: RangeRequest) -> RangeResponse {
    match apply_ok(store, Request::Range(request)).body {
        ResponseBody::Range(range) => range,
        other => panic!("expected a range response: {other:?}"),
    }
}

/// Formats each key-value pair in the response as `key=value`.
pub(crate) fn format_kvs(range: &RangeResponse) -> Vec<String> {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    let pair = |kv: &KeyValue| format!("{}={}", text(&kv.key), text(&kv.value));
    range.kvs.iter().map(pair).collect()
}

pub(crate) fn delete(store: &mut Store, request: DeleteRangeRequest) -> (u64, Vec<String>) {
    match apply_ok(store, Request::DeleteRange(request)).body {
        ResponseBody::DeleteRange(response) => {
            let before = RangeResponse {
                kvs: response.prev_kvs,
                ..RangeResponse::default()
            };
            (response.deleted, format_kvs(&before))
        }
        other => panic!("expected a delete response: {other:?}"),
    }
}

pub(crate) fn delete_request(key: &'static str, range_end: &'static str) -> DeleteRangeRequest {
    DeleteRangeRequest {
        key: key.into(),
        range_end: range_end.into(),
        prev_kv: true,
    }
}

pub(crate) fn grant_lease(store: &mut Store, id: i64, ttl: i64) -> LeaseId {
    let id = LeaseId(id);
    apply_ok(store, Request::LeaseGrant(LeaseGrantRequest { ttl, id }));
    id
}

/// Returns the watch events from revision `from` on, formatted as `PUT key value` or `DELETE key`, followed by any
/// previous value in brackets.
pub(crate) fn watch_events(
    store: &Store,
    keys: RangeRequest,
    from: i64,
    prev_kv: bool,
) -> Vec<String> {
    let filter = WatchFilter {
        range: KeyRange::new(&keys.key, &keys.range_end),
        prev_kv,
        ..WatchFilter::default()
    };
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    let batch = store
        .watch(&filter, from)
        .expect("the start revision is not compacted");
    let event = |event: &quorum_kv::Event| {
        let key = text(&event.kv.key);
        let line = match event.kind {
            quorum_kv::EventType::Put => format!("PUT {key} {}", text(&event.kv.value)),
            quorum_kv::EventType::Delete => format!("DELETE {key}"),
        };
        match &event.prev_kv {
            Some(prev) => format!("{line} [{}]", text(&prev.value)),
            None => line,
        }
    };
    batch.events.iter().map(event).collect()
}

pub(crate) fn caller(user: &str, store: &Store) -> Caller {
    Caller {
        user: user.to_owned(),
        revision: store.auth_status().revision,
    }
}
