//! Tests of the v2 store. Transcripts: `v2-keys`, `v2-directories`, `v2-watch`.

use super::support::apply_ok;
use quorum_kv::{
    Request, ResponseBody, Store, V2Action, V2Event, V2Method, V2Node, V2Request, V2Response,
};

/// One second, in microseconds.
const SECOND: u64 = 1_000_000;

/// Returns the store of a newly started three-member cluster, whose v2 index is 7.
fn new_cluster_store() -> Store {
    let mut store = Store::default();
    store.advance_v2_index(7);
    store
}

fn request(method: V2Method, path: &str, value: &str) -> V2Request {
    V2Request {
        method,
        path: path.to_owned(),
        value: value.to_owned(),
        time: 100 * SECOND,
        ..V2Request::default()
    }
}

fn set(path: &str, value: &str) -> V2Request {
    request(V2Method::Put, path, value)
}

fn mkdir(path: &str) -> V2Request {
    V2Request {
        dir: true,
        prev_exist: Some(false),
        ..set(path, "")
    }
}

fn rm(path: &str) -> V2Request {
    request(V2Method::Delete, path, "")
}

fn get(path: &str) -> V2Request {
    request(V2Method::Get, path, "")
}

fn apply(store: &mut Store, request: V2Request) -> V2Response {
    match apply_ok(store, Request::V2(request)).body {
        ResponseBody::V2(response) => response,
        other => panic!("{other:?}"),
    }
}

fn apply_v2_ok(store: &mut Store, request: V2Request) -> V2Event {
    match apply(store, request) {
        V2Response::Event(event) => *event,
        other => panic!("{other:?}"),
    }
}

/// Asserts that a request fails and leaves the store unchanged, and returns the error message, such as `100: Key not
/// found (/nope) [10]`.
fn apply_v2_err(store: &mut Store, request: V2Request) -> String {
    let before = store.clone();
    let response = apply(store, request);
    assert_eq!(*store, before, "a failed request changed the store");
    match response {
        V2Response::Error(error) => error.to_string(),
        other => panic!("{other:?}"),
    }
}

/// Lists the paths below `path`, with a trailing slash for directories.
fn list(store: &Store, path: &str, recursive: bool) -> Vec<String> {
    fn walk(nodes: &[V2Node], out: &mut Vec<String>) {
        for node in nodes {
            let slash = if node.dir { "/" } else { "" };
            out.push(format!("{}{slash}", node.key));
            walk(&node.nodes, out);
        }
    }
    let list_request = V2Request {
        recursive,
        sorted: true,
        ..get(path)
    };
    let mut out = Vec::new();
    walk(&store.v2().get(&list_request).unwrap().node.nodes, &mut out);
    out
}

fn created_and_modified(node: &V2Node) -> (u64, u64) {
    (node.created_index, node.modified_index)
}

#[test]
fn first_write_of_new_cluster_has_index_8() {
    let mut store = new_cluster_store();
    let event = apply_v2_ok(&mut store, set("/message", "Hello"));
    assert_eq!(created_and_modified(&event.node), (8, 8));
    assert_eq!((event.action, event.prev_node), (V2Action::Set, None));
    assert_eq!(store.v2().index(), 8);
    assert_eq!(store.revision().0, 1, "v2 writes keep the v3 revision");
}

#[test]
fn set_resets_created_index_but_update_keeps_it() {
    let mut store = new_cluster_store();
    apply_v2_ok(&mut store, set("/message", "Hello"));
    let event = apply_v2_ok(&mut store, set("message", "Hello world"));
    assert_eq!(created_and_modified(&event.node), (9, 9));
    let prev = event.prev_node.unwrap();
    assert_eq!(
        (prev.key.as_str(), created_and_modified(&prev)),
        ("/message", (8, 8))
    );
    assert_eq!(prev.value.as_deref(), Some("Hello"));
    let update = V2Request {
        prev_exist: Some(true),
        ..set("/message", "w")
    };
    let event = apply_v2_ok(&mut store, update.clone());
    assert_eq!(
        (event.action, created_and_modified(&event.node)),
        (V2Action::Update, (9, 10))
    );
    let absent = V2Request {
        path: "/absent".into(),
        ..update
    };
    assert_eq!(
        apply_v2_err(&mut store, absent),
        "100: Key not found (/absent) [10]"
    );
}

#[test]
fn create_rejects_existing_node() {
    let mut store = new_cluster_store();
    apply_v2_ok(&mut store, mkdir("/dir"));
    assert_eq!(
        apply_v2_err(&mut store, mkdir("/dir")),
        "105: Key already exists (/dir) [8]"
    );
    let make = V2Request {
        dir: false,
        ..mkdir("/dir/k")
    };
    let event = apply_v2_ok(&mut store, make.clone());
    assert_eq!(event.action, V2Action::Create);
    assert_eq!(
        apply_v2_err(&mut store, make),
        "105: Key already exists (/dir/k) [9]"
    );
}

#[test]
fn conditional_swap_and_delete_check_value_and_index() {
    let mut store = new_cluster_store();
    apply_v2_ok(&mut store, set("/message", "again"));
    let swap = |value: &str, index| V2Request {
        prev_value: value.to_owned(),
        prev_index: index,
        ..set("/message", "x")
    };
    let message = apply_v2_err(&mut store, swap("wrong", 0));
    assert_eq!(message, "101: Compare failed ([wrong != again]) [8]");
    let message = apply_v2_err(&mut store, swap("", 1));
    assert_eq!(message, "101: Compare failed ([1 != 8]) [8]");
    let message = apply_v2_err(&mut store, swap("wrong", 1));
    assert_eq!(
        message,
        "101: Compare failed ([wrong != again] [1 != 8]) [8]"
    );
    let event = apply_v2_ok(&mut store, swap("again", 8));
    assert_eq!(event.action, V2Action::CompareAndSwap);
    assert_eq!(created_and_modified(&event.node), (8, 9));
    // `prev_index` is compared with the modified index, not the created index.
    let message = apply_v2_err(&mut store, swap("", 8));
    assert_eq!(message, "101: Compare failed ([8 != 9]) [9]");
    let remove = |value: &str| V2Request {
        prev_value: value.to_owned(),
        ..rm("/message")
    };
    let message = apply_v2_err(&mut store, remove("nope"));
    assert_eq!(message, "101: Compare failed ([nope != x]) [9]");
    let event = apply_v2_ok(&mut store, remove("x"));
    assert_eq!(event.action, V2Action::CompareAndDelete);
    apply_v2_ok(&mut store, mkdir("/dir"));
    let dir = V2Request {
        path: "/dir".into(),
        ..swap("x", 0)
    };
    assert_eq!(apply_v2_err(&mut store, dir), "102: Not a file (/dir) [11]");
}

#[test]
fn delete_event_has_previous_value() {
    let mut store = new_cluster_store();
    apply_v2_ok(&mut store, set("/message", "x"));
    let event = apply_v2_ok(&mut store, rm("/message"));
    assert_eq!(
        (event.action, created_and_modified(&event.node)),
        (V2Action::Delete, (8, 9))
    );
    assert_eq!(event.node.value, None);
    assert_eq!(event.prev_node.unwrap().value.as_deref(), Some("x"));
    assert_eq!(
        apply_v2_err(&mut store, rm("/message")),
        "100: Key not found (/message) [9]"
    );
}

#[test]
fn set_creates_parent_directories() {
    let mut store = new_cluster_store();
    apply_v2_ok(&mut store, mkdir("/dir"));
    apply_v2_ok(&mut store, set("/dir/k1", "v1"));
    apply_v2_ok(&mut store, set("/deep/er/key", "v"));
    apply_v2_ok(&mut store, set("/dir-2/x", "v"));
    assert_eq!(list(&store, "/", false), ["/deep/", "/dir/", "/dir-2/"]);
    assert_eq!(list(&store, "/dir", false), ["/dir/k1"]);
    let all = list(&store, "", true);
    assert_eq!(
        all,
        [
            "/deep/",
            "/deep/er/",
            "/deep/er/key",
            "/dir/",
            "/dir/k1",
            "/dir-2/",
            "/dir-2/x"
        ]
    );
    let deep = store.v2().get(&get("/deep/er")).unwrap().node;
    assert_eq!(
        created_and_modified(&deep),
        (10, 10),
        "a parent directory gets its file's index"
    );
    let file = store.v2().get(&get("/dir/k1")).unwrap();
    assert_eq!(
        (file.action, file.node.value),
        (V2Action::Get, Some("v1".into()))
    );
}

#[test]
fn underscore_names_are_not_listed() {
    let mut store = new_cluster_store();
    apply_v2_ok(&mut store, set("/dir/_hidden", "v"));
    apply_v2_ok(&mut store, set("/dir/shown", "v"));
    assert_eq!(list(&store, "/dir", false), ["/dir/shown"]);
    assert!(store.v2().get(&get("/dir/_hidden")).is_ok());
}

#[test]
fn file_and_directory_mismatches_return_errors() {
    let mut store = new_cluster_store();
    apply_v2_ok(&mut store, mkdir("/dir"));
    apply_v2_ok(&mut store, set("/dir/k1", "v1"));
    for (request, message) in [
        (set("/dir", "v"), "102: Not a file (/dir) [9]"),
        (
            set("/dir/k1/child", "v"),
            "104: Not a directory (/dir/k1) [9]",
        ),
        (get("/dir/k1/child"), "104: Not a directory (/dir/k1) [9]"),
        (get("/nope"), "100: Key not found (/nope) [9]"),
        (get("/nope/deeper"), "100: Key not found (/nope) [9]"),
        (rm("/dir"), "102: Not a file (/dir) [9]"),
        (
            V2Request {
                dir: true,
                ..rm("/dir")
            },
            "108: Directory not empty (/dir) [9]",
        ),
        (
            V2Request {
                prev_exist: Some(true),
                ..set("/dir", "v")
            },
            "102: Not a file (/dir) [9]",
        ),
        (
            V2Request {
                prev_exist: Some(true),
                ..set("/dir", "")
            },
            "300: Raft Internal Error (nodePath /1/dir : Not a file ()) [0]",
        ),
    ] {
        assert_eq!(
            apply_v2_err(&mut store, request.clone()),
            message,
            "{request:?}"
        );
    }
}

#[test]
fn root_is_read_only() {
    let mut store = new_cluster_store();
    let update = V2Request {
        prev_exist: Some(true),
        ..set("/", "x")
    };
    let all = V2Request {
        recursive: true,
        ..rm("/")
    };
    for request in [set("/", "x"), mkdir("/"), update, rm("/"), all] {
        assert_eq!(
            apply_v2_err(&mut store, request),
            "107: Root is read only (/) [7]"
        );
    }
}

#[test]
fn directory_is_deleted_if_empty_or_recursive() {
    let mut store = new_cluster_store();
    apply_v2_ok(&mut store, mkdir("/dir2"));
    let empty = V2Request {
        dir: true,
        ..rm("/dir2")
    };
    apply_v2_ok(&mut store, empty);
    apply_v2_ok(&mut store, set("/dir/a/b", "v"));
    apply_v2_ok(&mut store, set("/dirt", "v"));
    let all = V2Request {
        recursive: true,
        ..rm("/dir")
    };
    let event = apply_v2_ok(&mut store, all);
    assert!(event.node.dir && event.node.value.is_none());
    assert_eq!(list(&store, "/", true), ["/dirt"]);
}

#[test]
fn in_order_keys_are_named_by_index() {
    let mut store = new_cluster_store();
    let queue = request(V2Method::Post, "/queue", "a");
    let first = apply_v2_ok(&mut store, queue.clone());
    assert_eq!(first.action, V2Action::Create);
    apply_v2_ok(&mut store, queue);
    let files = ["/queue/00000000000000000008", "/queue/00000000000000000009"];
    assert_eq!(list(&store, "/queue", false), files);
}

#[test]
fn paths_are_normalized() {
    let mut store = new_cluster_store();
    let event = apply_v2_ok(&mut store, set("a//b/../c/./", "v"));
    assert_eq!(event.node.key, "/a/c");
}

#[test]
fn sync_deletes_expired_nodes() {
    let mut store = new_cluster_store();
    let with_ttl = |path: &str, seconds: u64| V2Request {
        expiration: (100 + seconds) * SECOND,
        ..set(path, "v")
    };
    let event = apply_v2_ok(&mut store, with_ttl("/ttl", 60));
    assert_eq!((event.node.ttl, event.node.expiration), (60, 160 * SECOND));
    let dir = V2Request {
        dir: true,
        ..with_ttl("/dir", 50)
    };
    apply_v2_ok(&mut store, dir);
    apply_v2_ok(&mut store, set("/dir/file", "v"));
    let later = V2Request {
        time: 100 * SECOND + 1_500_000,
        ..get("/ttl")
    };
    assert_eq!(store.v2().get(&later).unwrap().node.ttl, 59, "rounded up");
    assert_eq!(store.v2().next_expiration(), Some(150 * SECOND));
    let sync = |seconds| V2Request {
        time: seconds * SECOND,
        ..request(V2Method::Sync, "", "")
    };
    assert_eq!(apply(&mut store, sync(149)), V2Response::Synced);
    assert_eq!(store.v2().index(), 10);
    apply(&mut store, sync(150));
    assert_eq!(list(&store, "/", true), ["/ttl"]);
    assert_eq!(store.v2().index(), 11);
    apply(&mut store, sync(170));
    assert_eq!(
        apply_v2_err(&mut store, get("/ttl")),
        "100: Key not found (/ttl) [12]"
    );
    let expired = store.v2().watch("/ttl", false, 9).unwrap().unwrap();
    assert_eq!(expired.action, V2Action::Expire);
    assert_eq!(store.v2().next_expiration(), None);
}

#[test]
fn update_replaces_or_clears_ttl() {
    let mut store = new_cluster_store();
    let with_ttl = V2Request {
        expiration: 160 * SECOND,
        ..set("/k", "v")
    };
    apply_v2_ok(&mut store, with_ttl.clone());
    let update = V2Request {
        prev_exist: Some(true),
        ..set("/k", "w")
    };
    apply_v2_ok(&mut store, update.clone());
    assert_eq!(store.v2().next_expiration(), None);
    let refresh = V2Request {
        refresh: true,
        expiration: 200 * SECOND,
        ..update
    };
    let event = apply_v2_ok(&mut store, refresh);
    assert_eq!(
        (event.node.value.as_deref(), event.refresh),
        (Some("w"), true)
    );
    assert_eq!(store.v2().next_expiration(), Some(200 * SECOND));
    assert_eq!(
        store.v2().watch("/k", false, 10).unwrap(),
        None,
        "a refresh notifies no watch"
    );
    let absent = V2Request {
        refresh: true,
        path: "/none".into(),
        ..with_ttl
    };
    assert_eq!(
        apply_v2_err(&mut store, absent),
        "100: Key not found (/none) [10]"
    );
}

/// Applies `requests` to a new store and returns the events for a watch on `path` that started before them.
fn watch_events(requests: &[V2Request], path: &str, recursive: bool) -> Vec<String> {
    let mut store = new_cluster_store();
    apply_v2_ok(&mut store, set("/w", "0"));
    let mut after_index = store.v2().index();
    for request in requests {
        apply_v2_ok(&mut store, request.clone());
    }
    let mut events = Vec::new();
    while let Some(event) = store.v2().next_event(path, recursive, after_index) {
        after_index = event.node.modified_index;
        events.push(format!("{} {}", event.action.name(), event.node.key));
    }
    events
}

#[test]
fn watch_sees_its_path_and_descendants_if_recursive() {
    let recursive = |path: &str| V2Request {
        recursive: true,
        ..rm(path)
    };
    let requests = [
        set("/w", "1"),
        set("/tree/a", "1"),
        set("/tree/b/c", "2"),
        set("/tree/_secret", "3"),
        set("/trees", "4"),
        rm("/w"),
        recursive("/tree"),
    ];
    assert_eq!(
        watch_events(&requests, "/w", false),
        ["set /w", "delete /w"]
    );
    let tree = ["set /tree/a", "set /tree/b/c", "delete /tree"];
    assert_eq!(watch_events(&requests, "/tree", true), tree);
    assert_eq!(watch_events(&requests, "/tree", false), ["delete /tree"]);
    // Deleting a directory notifies a watch on a file in it, but not a watch on a path that does not exist.
    assert_eq!(
        watch_events(&requests, "/tree/a", false),
        ["set /tree/a", "delete /tree"]
    );
    assert_eq!(watch_events(&requests, "/tree/none", false), [""; 0]);
    assert_eq!(watch_events(&requests, "/tree/_secret", false).len(), 2);
    assert_eq!(watch_events(&requests, "", true).len(), 6);
}

#[test]
fn watch_starts_at_past_index() {
    let mut store = new_cluster_store();
    apply_v2_ok(&mut store, set("/w", "0"));
    apply_v2_ok(&mut store, set("/x", "0"));
    apply_v2_ok(&mut store, set("/w", "1"));
    let since = |index| store.v2().watch("/w", false, index).unwrap();
    let first = since(1).unwrap();
    assert_eq!(first.node.modified_index, 8);
    assert_eq!(first.etcd_index, 10, "the store's current index");
    assert_eq!(since(9).unwrap().node.modified_index, 10);
    assert_eq!(since(11), None);
    assert_eq!(since(0), None, "0 watches future changes only");
}

#[test]
fn event_history_keeps_last_1000_changes() {
    let mut store = new_cluster_store();
    for _ in 0..2_000 {
        apply_v2_ok(&mut store, set("/w", "0"));
    }
    assert_eq!(store.v2().index(), 2_007);
    assert!(store.v2().watch("/w", false, 1_008).is_ok());
    let message = store
        .v2()
        .watch("/w", false, 1_007)
        .unwrap_err()
        .to_string();
    assert_eq!(
        message,
        "401: The event in requested index is outdated and cleared \
         (the requested history has been cleared [1008/1007]) [2007]"
    );
}
