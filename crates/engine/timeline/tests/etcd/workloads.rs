//! Workloads: clients that generate requests continuously.

use super::TestCluster;
use crate::support::sessions::SECOND;
use quorum_cluster::{
    Action, Call, ClientError, ClientId, KeyChoice, Outcome, TraceEventKind, Workload,
    WorkloadError,
};
use quorum_kv::{Request, ResponseBody};
use std::collections::{BTreeMap, BTreeSet};

fn run_workload(load: Workload, seconds: u64) -> TestCluster {
    let mut etcd = TestCluster::new();
    etcd.act(Action::SetLoad {
        client: ClientId(3),
        load: Some(load),
    });
    etcd.advance(seconds * SECOND);
    etcd
}

fn sent_requests(etcd: &TestCluster) -> Vec<Request> {
    let calls = etcd.trace.iter().filter_map(|event| match &event.fact {
        TraceEventKind::Called { call, .. } => call.request().cloned(),
        _ => None,
    });
    calls.collect()
}

fn request_key(request: &Request) -> String {
    let key = match request {
        Request::Txn(txn) => &txn.compare[0].key,
        other => other.key().unwrap(),
    };
    String::from_utf8_lossy(key).into_owned()
}

#[test]
fn workload_has_configured_rate_and_mix() {
    let load = Workload {
        per_second: 50,
        reads: 60,
        swaps: 20,
        ..Workload::default()
    };
    let etcd = run_workload(load, 20);
    let requests = sent_requests(&etcd);
    let share = |predicate: fn(&Request) -> bool| requests.iter().filter(|r| predicate(r)).count();
    assert!((900..=1100).contains(&requests.len()), "{}", requests.len());
    let reads = share(|request| matches!(request, Request::Range(_)));
    let swaps = share(|request| matches!(request, Request::Txn(_)));
    assert!((540..=660).contains(&(reads * 1000 / requests.len())));
    assert!((150..=250).contains(&(swaps * 1000 / requests.len())));
}

#[test]
fn some_compare_and_swaps_succeed() {
    let load = Workload {
        per_second: 20,
        keys: 2,
        ..Workload::default()
    };
    let etcd = run_workload(load, 10);
    let succeeded = |event: &&TraceEventKind| match event {
        TraceEventKind::Returned {
            outcome: Outcome::Answered(call_response),
            ..
        } => matches!(
            call_response.response().map(|response| &response.body),
            Some(ResponseBody::Txn(txn)) if txn.succeeded
        ),
        _ => false,
    };
    let events = etcd.trace.iter().map(|event| &event.fact);
    assert!(events.filter(succeeded).count() > 5);
}

#[test]
fn keys_follow_uniform_or_zipf_distribution() {
    for (choice, first, last) in [
        (KeyChoice::Uniform, 80..=120, 80..=120),
        (KeyChoice::Zipf, 300..=380, 20..=50),
    ] {
        let load = Workload {
            per_second: 100,
            keys: 10,
            choice,
            ..Workload::default()
        };
        let etcd = run_workload(load, 40);
        let mut counts = BTreeMap::<String, usize>::new();
        let requests = sent_requests(&etcd);
        for request in &requests {
            *counts.entry(request_key(request)).or_default() += 1;
        }
        let share = |key: &str| counts[key] * 1000 / requests.len();
        assert!(first.contains(&share("load/0")), "{counts:?}");
        assert!(last.contains(&share("load/9")), "{counts:?}");
    }
}

#[test]
fn workload_stops_when_cleared_or_duration_ends() {
    let client = ClientId(3);
    let load = || Action::SetLoad {
        client,
        load: Some(Workload::default()),
    };
    let mut etcd = TestCluster::new();
    etcd.act(load());
    etcd.advance(SECOND);
    etcd.act(Action::SetLoad { client, load: None });
    let sent = sent_requests(&etcd).len();
    assert!(sent > 5);
    etcd.advance(SECOND);
    assert_eq!(sent_requests(&etcd).len(), sent);
    etcd.act(load().during(2 * SECOND));
    etcd.advance(2 * SECOND);
    let sent_later = sent_requests(&etcd).len();
    assert!(sent_later > sent);
    etcd.advance(SECOND);
    assert_eq!(sent_requests(&etcd).len(), sent_later);
}

#[test]
fn invalid_workloads_are_rejected() {
    let check = |change: fn(&mut Workload)| {
        let mut load = Workload::default();
        change(&mut load);
        load.validate()
    };
    assert_eq!(check(|_| ()), Ok(()));
    assert_eq!(
        check(|load| load.per_second = 0),
        Err(WorkloadError::Rate(0))
    );
    assert_eq!(
        check(|load| load.keys = 1_001),
        Err(WorkloadError::Keys(1_001))
    );
    assert_eq!(
        check(|load| load.reads = 95),
        Err(WorkloadError::Shares(105))
    );
    assert_eq!(
        check(|load| load.value_bytes = 70_000),
        Err(WorkloadError::Value(70_000))
    );
    assert_eq!(
        check(|load| load.stale = 101),
        Err(WorkloadError::Share(101))
    );
    assert_eq!(
        check(|load| load.leased = 200),
        Err(WorkloadError::Share(200))
    );
}

#[test]
fn workload_sends_stale_reads_and_leased_puts() {
    let load = Workload {
        per_second: 50,
        reads: 40,
        swaps: 0,
        stale: 50,
        leased: 50,
        ..Workload::default()
    };
    let mut etcd = run_workload(load, 20);
    let requests = sent_requests(&etcd);
    let share =
        |predicate: &dyn Fn(&Request) -> bool| requests.iter().filter(|r| predicate(r)).count();
    let stale = share(&Request::is_serializable);
    assert!((150..=250).contains(&stale), "{stale}");
    let leased = share(&|request| matches!(request, Request::Put(put) if put.lease.is_some()));
    let granted = share(&|request| matches!(request, Request::LeaseGrant(_)));
    let revoked = share(&|request| matches!(request, Request::LeaseRevoke(_)));
    assert!(leased > 150, "{leased}");
    // Half of the leases are revoked after use; the rest expire.
    assert!(granted >= 15 && (granted / 3..=granted / 2).contains(&revoked));
    let failed = |kind: &TraceEventKind| {
        matches!(
            kind,
            TraceEventKind::Returned {
                outcome: Outcome::Failed(_),
                ..
            }
        )
    };
    assert!(!etcd.trace.iter().any(|event| failed(&event.fact)));
    etcd.act(Action::SetLoad {
        client: ClientId(3),
        load: None,
    });
    etcd.advance(10 * SECOND);
    let server = etcd.world.leader().and_then(|leader| leader.server());
    let left = server
        .expect("the cluster has a leader")
        .store()
        .leases()
        .len();
    assert_eq!(left, 0);
}

#[test]
fn workload_encoding_omits_newer_fields_at_default() {
    // A workload encoded by a version without stale reads. The fields are unsigned, so 50 and 10 appear unchanged.
    let old = [20, 10, 0, 50, 10, 0, 0];
    assert_eq!(Workload::decode(&old), Ok(Workload::default()));
    assert_eq!(Workload::default().encode(), old);
    let new = Workload {
        stale: 5,
        ..Workload::default()
    };
    assert_eq!(Workload::decode(&new.encode()), Ok(new));
    assert!(Workload::decode(&[20, 10, 0, 50, 10, 0, 0, 1]).is_err());
}

#[test]
fn workload_targets_members_round_robin() {
    let etcd = run_workload(Workload::default(), 3);
    let members = etcd.trace.iter().filter_map(|event| match &event.fact {
        TraceEventKind::Called { call, member, .. } if matches!(**call, Call::Store(_)) => {
            Some(member.0)
        }
        _ => None,
    });
    let members: Vec<u64> = members.take(6).collect();
    assert_eq!(members, [1, 2, 3, 1, 2, 3]);
}

/// One call made by a workload.
#[derive(Debug)]
struct WorkloadOperation {
    member: u64,
    is_write: bool,
    /// The outcome of the call; `None` while it is pending.
    outcome: Option<Outcome>,
}

/// Returns the operations in the trace, in the order in which they were invoked.
fn operations(etcd: &TestCluster) -> Vec<WorkloadOperation> {
    let mut operations = BTreeMap::new();
    for event in &etcd.trace {
        match &event.fact {
            TraceEventKind::Called {
                operation,
                member,
                call,
                ..
            } => {
                let pending = WorkloadOperation {
                    member: member.0,
                    is_write: call.is_write(),
                    outcome: None,
                };
                operations.insert(*operation, pending);
            }
            TraceEventKind::Returned {
                operation, outcome, ..
            } => operations.get_mut(operation).unwrap().outcome = Some(outcome.clone()),
            _ => {}
        }
    }
    operations.into_values().collect()
}

/// As in etcd's clientv3, reads are retried on another member, disconnected members are skipped, and writes are not
/// retried.
#[test]
fn workload_skips_crashed_member_until_restart() {
    let load = Workload {
        per_second: 50,
        reads: 50,
        swaps: 0,
        ..Workload::default()
    };
    let mut etcd = run_workload(load, 2);
    etcd.trace.clear();
    etcd.crash(3);
    etcd.advance(4 * SECOND);
    let all = operations(&etcd);
    let failed: Vec<_> = all
        .iter()
        .filter(|op| matches!(op.outcome, Some(Outcome::Failed(_))))
        .collect();
    let to_crashed: Vec<_> = all.iter().filter(|op| op.member == 3).collect();
    // The workload sends about 200 requests. Only a few go to the crashed infra3: one at once, one after a second, and
    // one 1.6 seconds later.
    assert!(all.len() > 150, "{}", all.len());
    assert!((1..=12).contains(&to_crashed.len()), "{to_crashed:?}");
    assert!(failed.iter().all(|op| op.member == 3), "{failed:?}");
    let reads_lost = to_crashed.iter().filter(|op| !op.is_write).count();
    let writes_lost = to_crashed.iter().filter(|op| op.is_write).count();
    assert!(reads_lost + writes_lost == to_crashed.len());
    // After its restart, the member receives requests again.
    etcd.trace.clear();
    etcd.restart(3);
    etcd.advance(6 * SECOND);
    let all = operations(&etcd);
    let answered = |op: &&WorkloadOperation| {
        op.member == 3 && matches!(op.outcome, Some(Outcome::Answered(_)))
    };
    assert!(all.iter().filter(answered).count() > 40);
}

/// Failed reads succeed on another member. Failed writes are lost, because they are not retried.
#[test]
fn workload_retries_reads_but_not_writes_after_crash() {
    for (reads, lost) in [(100, 0..=0), (0, 1..=300)] {
        let load = Workload {
            per_second: 100,
            reads,
            swaps: 0,
            ..Workload::default()
        };
        let mut etcd = run_workload(load, 2);
        etcd.trace.clear();
        let calls_before = sent_requests(&etcd).len();
        assert_eq!(calls_before, 0);
        etcd.crash(1);
        etcd.advance(10 * SECOND);
        etcd.act(Action::SetLoad {
            client: ClientId(3),
            load: None,
        });
        etcd.advance(6 * SECOND);
        // Count the calls without a success response.
        let all = operations(&etcd);
        let unanswered = all
            .iter()
            .filter(|op| !matches!(op.outcome, Some(Outcome::Answered(_))))
            .count();
        let sent = all.len();
        if reads == 100 {
            // Each failed call was followed by a retry, so there are more calls than requests.
            assert!(unanswered > 0, "nothing failed");
            let answered = sent - unanswered;
            assert!((900..=1100).contains(&answered), "{answered} of {sent}");
        } else {
            // The failed writes are those forwarded to the crashed leader before a new one was elected.
            assert!(lost.contains(&unanswered), "{unanswered} of {sent}");
            assert!((900..=1100).contains(&sent), "{sent}");
        }
    }
}

#[test]
fn write_fails_over_when_connection_is_refused() {
    let load = Workload {
        per_second: 1,
        reads: 0,
        swaps: 0,
        ..Workload::default()
    };
    let mut etcd = run_workload(load, 5);
    while etcd.world.pending_operations().count() > 0 {
        etcd.advance(SECOND / 1_000);
    }
    etcd.crash(3);
    etcd.advance(20 * SECOND);
    let count = |predicate: fn(&Outcome) -> bool| {
        let events = etcd.trace.iter().filter(|event| match &event.fact {
            TraceEventKind::Returned { outcome, .. } => predicate(outcome),
            _ => false,
        });
        events.count()
    };
    let refused = Outcome::Failed(ClientError::ConnectionRefused);
    assert!(etcd.trace.iter().any(|event| {
        matches!(&event.fact, TraceEventKind::Returned { outcome, .. } if *outcome == refused)
    }));
    let writes: BTreeSet<Vec<u8>> = sent_requests(&etcd).iter().map(Request::encode).collect();
    let answered = count(|outcome| matches!(outcome, Outcome::Answered(_)));
    assert_eq!(
        answered + etcd.world.pending_operations().count(),
        writes.len()
    );
}
