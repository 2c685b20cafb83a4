use super::*;
use quorum_kv::{DeleteRangeRequest, LeaseId, PutRequest, Request, SortOrder, SortTarget};

/// Returns a history that puts `a` at revision 2, `b` at 3 and `a` again at 4, deletes `b` at 5, and puts `c` with a
/// lease at 6.
fn sample_history() -> KeyHistory {
    let put = |key: &'static str, value: &'static str, lease: i64| {
        Request::Put(PutRequest {
            key: key.into(),
            value: value.into(),
            lease: LeaseId(lease),
            ..PutRequest::default()
        })
    };
    let delete = Request::DeleteRange(DeleteRangeRequest {
        key: "b".into(),
        ..DeleteRangeRequest::default()
    });
    KeyHistory::from_requests([
        put("a", "2", 0),
        put("b", "3", 0),
        put("a", "4", 0),
        delete,
        put("c", "6", 9),
    ])
}

fn kv(key: &'static str, (created, modified, version, lease): (u64, u64, u64, i64)) -> KeyValue {
    KeyValue {
        key: key.into(),
        value: modified.to_string().into(),
        create_revision: Revision(created),
        mod_revision: Revision(modified),
        version,
        lease: LeaseId(lease),
    }
}

fn range_all_keys() -> RangeRequest {
    RangeRequest {
        key: "a".into(),
        range_end: "z".into(),
        serializable: true,
        ..RangeRequest::default()
    }
}

fn range_response(kvs: Vec<KeyValue>) -> RangeResponse {
    RangeResponse {
        count: kvs.len() as u64,
        more: false,
        kvs,
    }
}

/// Checks one read whose response has the header revision `revision`. Returns the number of violations.
fn read_violations(range: &RangeRequest, revision: u64, response: RangeResponse) -> usize {
    let mut reads = ReadAtomicityChecker::default();
    let mut report = Report::default();
    let operation = OperationId(1);
    reads.on_invoke(&sample_history(), operation, NodeId(1), range);
    let response = Some((Revision(revision), &response));
    reads.on_return(
        report.begin_test_step(1),
        &sample_history(),
        operation,
        response,
    );
    report.take_violated_properties().len()
}

fn kvs_at_revision_4() -> Vec<KeyValue> {
    vec![kv("a", (2, 4, 2, 0)), kv("b", (3, 3, 1, 0))]
}

#[test]
fn any_historical_state_is_accepted() {
    assert_eq!(
        read_violations(&range_all_keys(), 4, range_response(kvs_at_revision_4())),
        0
    );
    assert_eq!(
        read_violations(&range_all_keys(), 1, range_response(vec![])),
        0
    );
    let newest = vec![kv("a", (2, 4, 2, 0)), kv("c", (6, 6, 1, 9))];
    assert_eq!(
        read_violations(&range_all_keys(), 6, range_response(newest)),
        0
    );
}

#[test]
fn state_that_never_existed_is_reported() {
    let corrupt: [fn(&mut Vec<KeyValue>); 9] = [
        |kvs| kvs[0].value = "2".into(),
        |kvs| kvs[0].mod_revision = Revision(2),
        |kvs| kvs[0].version = 1,
        |kvs| kvs[1].create_revision = Revision(2),
        |kvs| kvs[1].lease = LeaseId(1),
        |kvs| kvs.swap(0, 1),
        |kvs| kvs.truncate(1),
        |kvs| kvs.push(kvs[1].clone()),
        |kvs| kvs[0] = kv("a", (2, 2, 1, 0)),
    ];
    for (number, corrupt) in (0..).zip(corrupt) {
        let mut kvs = kvs_at_revision_4();
        corrupt(&mut kvs);
        assert_eq!(
            read_violations(&range_all_keys(), 4, range_response(kvs)),
            1,
            "corruption {number}"
        );
    }
    assert_eq!(
        read_violations(&range_all_keys(), 5, range_response(kvs_at_revision_4())),
        1,
        "keys from another revision"
    );
    assert_eq!(
        read_violations(&range_all_keys(), 7, range_response(kvs_at_revision_4())),
        1,
        "revision does not exist yet"
    );
}

#[test]
fn historical_read_must_match_requested_revision() {
    let range = RangeRequest {
        revision: 4,
        serializable: false,
        ..range_all_keys()
    };
    assert_eq!(
        read_violations(&range, 6, range_response(kvs_at_revision_4())),
        0
    );
    let newest = vec![kv("a", (2, 4, 2, 0)), kv("c", (6, 6, 1, 9))];
    assert_eq!(read_violations(&range, 6, range_response(newest)), 1);
}

#[test]
fn range_options_are_respected() {
    let first = |count, more| RangeResponse {
        kvs: kvs_at_revision_4()[..1].to_vec(),
        count,
        more,
    };
    let one = RangeRequest {
        limit: 1,
        ..range_all_keys()
    };
    assert_eq!(read_violations(&one, 4, first(2, true)), 0);
    assert_eq!(read_violations(&one, 4, first(2, false)), 1);
    assert_eq!(read_violations(&one, 4, first(1, true)), 1);
    let second = RangeResponse {
        kvs: kvs_at_revision_4()[1..].to_vec(),
        count: 2,
        more: true,
    };
    assert_eq!(
        read_violations(&one, 4, second),
        1,
        "limit must keep the first key"
    );
    let late = RangeRequest {
        min_mod_revision: 4,
        ..range_all_keys()
    };
    assert_eq!(read_violations(&late, 4, first(2, false)), 0);
    let count = RangeRequest {
        count_only: true,
        ..range_all_keys()
    };
    let counted = |count| RangeResponse {
        count,
        ..RangeResponse::default()
    };
    assert_eq!(read_violations(&count, 4, counted(2)), 0);
    assert_eq!(read_violations(&count, 4, counted(3)), 1);
    let keys = RangeRequest {
        keys_only: true,
        ..range_all_keys()
    };
    let mut bare = kvs_at_revision_4();
    bare.iter_mut().for_each(|kv| kv.value.clear());
    assert_eq!(read_violations(&keys, 4, range_response(bare)), 0);
    let descending = RangeRequest {
        sort_order: SortOrder::Descend,
        ..range_all_keys()
    };
    let mut reversed = kvs_at_revision_4();
    reversed.reverse();
    assert_eq!(read_violations(&descending, 4, range_response(reversed)), 0);
}

/// An event in a test of sequential or concurrent reads of one key.
/// An invocation, as `(operation, member)`.
#[derive(Clone, Copy)]
enum ReadEvent {
    /// A response, as `(operation, revision)`.
    Invoke(u64, u64),
    /// A restart of the given member.
    Respond(u64, u64),
    Restart(u64),
}

fn count_violations(events: &[ReadEvent]) -> usize {
    let mut reads = ReadAtomicityChecker::default();
    let mut report = Report::default();
    let history = sample_history();
    let range = RangeRequest {
        key: "b".into(),
        serializable: true,
        ..RangeRequest::default()
    };
    for (step, event) in (1..).zip(events) {
        let report = report.begin_test_step(step);
        match *event {
            ReadEvent::Invoke(operation, member) => {
                reads.on_invoke(&history, OperationId(operation), NodeId(member), &range);
            }
            ReadEvent::Respond(operation, revision) => {
                let exists = (3..5).contains(&revision);
                let kvs = exists.then(|| kv("b", (3, 3, 1, 0)));
                let response = range_response(kvs.into_iter().collect());
                let response = Some((Revision(revision), &response));
                reads.on_return(report, &history, OperationId(operation), response);
            }
            ReadEvent::Restart(member) => reads.on_member_started(NodeId(member)),
        }
    }
    report.take_violated_properties().len()
}

#[test]
fn serializable_reads_are_monotonic_per_process() {
    use ReadEvent::{Invoke, Respond, Restart};
    assert_eq!(
        count_violations(&[Invoke(1, 1), Respond(1, 4), Invoke(2, 1), Respond(2, 4)]),
        0
    );
    assert_eq!(
        count_violations(&[Invoke(1, 1), Respond(1, 4), Invoke(2, 1), Respond(2, 3)]),
        1
    );
    let another = [Invoke(1, 1), Respond(1, 4), Invoke(2, 2), Respond(2, 3)];
    assert_eq!(
        count_violations(&another),
        0,
        "another member may be behind"
    );
    let again = [
        Invoke(1, 1),
        Respond(1, 4),
        Restart(1),
        Invoke(2, 1),
        Respond(2, 3),
    ];
    assert_eq!(
        count_violations(&again),
        0,
        "a restarted member may be behind"
    );
    let overlap = [Invoke(1, 1), Invoke(2, 1), Respond(1, 4), Respond(2, 3)];
    assert_eq!(
        count_violations(&overlap),
        0,
        "concurrent reads may complete in any order"
    );
}

#[test]
fn linearizable_read_must_include_leased_keys() {
    let linearizable = RangeRequest {
        serializable: false,
        ..range_all_keys()
    };
    let all = vec![kv("a", (2, 4, 2, 0)), kv("c", (6, 6, 1, 9))];
    assert_eq!(
        read_violations(&linearizable, 6, range_response(all.clone())),
        0
    );
    assert_eq!(
        read_violations(&linearizable, 6, range_response(all[..1].to_vec())),
        1
    );
}

#[test]
fn plain_linearizable_read_is_not_checked_twice() {
    let mut reads = ReadAtomicityChecker::default();
    let history = KeyHistory::from_requests([Request::put("a", "1")]);
    let linearizable = RangeRequest {
        serializable: false,
        ..range_all_keys()
    };
    reads.on_invoke(&history, OperationId(1), NodeId(1), &linearizable);
    assert!(reads.pending_reads.is_empty());
    let sorted = RangeRequest {
        sort_target: SortTarget::Mod,
        ..linearizable
    };
    reads.on_invoke(&history, OperationId(2), NodeId(1), &sorted);
    assert_eq!(reads.pending_reads.len(), 1);
}
