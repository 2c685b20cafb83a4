//! The checkers on complete runs: they report no violation while all Raft rules are enabled, and report one when a rule
//! is disabled.

use crate::support::sessions::{SECOND, cluster, run, session, session_without};
use quorum_cluster::{
    Action, ClientId, ClientSubcommand, Program, Property, TraceEventKind, Violation, WatchRequest,
    default_client_url,
};
use quorum_kv::{DeleteRangeRequest, PutRequest, RangeRequest, Request, RequestOp, TxnRequest};
use quorum_raft::NodeId;
use quorum_raft::rules::Rule;
use quorum_timeline::Session;

fn violations(session: &Session) -> Vec<&Violation> {
    let found = session
        .trace()
        .iter()
        .filter_map(|event| match &event.fact {
            TraceEventKind::Violated(violation) => Some(&**violation),
            _ => None,
        });
    found.collect()
}

/// Sends reads and writes through all members while crashing members and partitioning the network.
fn run_workload_with_faults(session: &mut Session) {
    let members: Vec<NodeId> = session.options().member_ids().collect();
    for round in 0..30 {
        let member = members[round % members.len()];
        if round % 10 == 0 {
            start_watch(session, &members);
        }
        for _ in 0..4 {
            for (client, member) in (0..).zip(&members) {
                put_and_get(session, client, *member);
            }
            session.advance(SECOND / 20);
        }
        let fault = match round % 5 {
            0 => Action::Crash { member },
            1 => Action::Partition {
                groups: vec![vec![member, members[(round + 1) % members.len()]]],
            },
            2 => Action::TimeOutNow { member },
            _ => Action::Heal,
        };
        // Skip a fault that is invalid in the current state.
        let _ = session.act(fault);
        session.advance(SECOND / 4);
        for member in &members {
            let _ = session.act(Action::Restart { member: *member });
        }
    }
    session.advance(SECOND * 3);
}

/// Starts a watch on the key `name` from revision 1, using the last client ID.
fn start_watch(session: &mut Session, members: &[NodeId]) {
    let request = WatchRequest {
        key: "name".into(),
        start_revision: 1,
        prev_kv: true,
        ..WatchRequest::default()
    };
    let endpoints = members.iter().copied().map(default_client_url).collect();
    let program = Program::new(endpoints, ClientSubcommand::Watch(vec![request]));
    run(session, ClientId(ClientId::COUNT - 1), program);
}

fn put_and_get(session: &mut Session, client: u8, member: NodeId) {
    let request = Request::put("name", format!("{client} {}", session.steps()));
    let range = Request::get("name", false);
    let stale = Request::get("name", true);
    for request in [request, range, stale] {
        let client = ClientId(client);
        let result = session.act(Action::Request {
            client,
            member,
            request,
        });
        result.expect("members exist");
    }
}

#[test]
fn all_properties_are_checked_and_hold_with_all_rules() {
    let mut checked = [0; Property::ALL.len()];
    for seed in 0..6 {
        for members in [3, 5] {
            let mut session = session(members, seed);
            run_workload_with_faults(&mut session);
            assert_eq!(violations(&session), Vec::<&Violation>::new());
            for (sum, property) in checked.iter_mut().zip(Property::ALL) {
                *sum += session.checker().count(property).checked;
            }
        }
    }
    assert!(checked.iter().all(|times| *times > 0), "{checked:?}");
}

#[test]
fn disabled_majority_quorum_violates_election_safety() {
    let found = (50..80).find_map(|seed| {
        let mut session = session_without(Rule::MajorityQuorum, 4, seed);
        run_workload_with_faults(&mut session);
        let safety = |found: &&Violation| found.property == Property::ElectionSafety;
        let violation = violations(&session).into_iter().find(safety)?.clone();
        Some((session, violation))
    });
    let (session, violation) = found.expect("four members elect two leaders in one term");
    assert!(violation.later.step < session.steps(), "the run continues");
    assert!(
        session.checker().is_violated(),
        "the violation is remembered"
    );
    let reported = session.trace().iter().find(|event| match &event.fact {
        TraceEventKind::Violated(found) => **found == violation,
        _ => false,
    });
    let reported = reported.expect("a violation is an event of the trace");
    assert_eq!(
        (reported.step, reported.time),
        (violation.later.step, violation.later.time)
    );
}

/// In etcd, one transaction may put a key and delete a range that contains it, so a key may change twice in one
/// revision.
#[test]
fn key_changed_twice_in_one_revision_is_no_violation() {
    let mut session = cluster(3, 1);
    let members: Vec<NodeId> = session.options().member_ids().collect();
    start_watch(&mut session, &members);
    let put = |value: &'static str| {
        RequestOp::Put(PutRequest {
            key: "name".into(),
            value: value.into(),
            ..PutRequest::default()
        })
    };
    let delete = || {
        RequestOp::DeleteRange(DeleteRangeRequest {
            key: "a".into(),
            range_end: "\0".into(),
            prev_kv: true,
        })
    };
    let branches = [
        vec![put("1"), delete()],
        vec![put("2")],
        vec![delete(), put("3")],
        vec![delete(), put("4"), delete()],
        vec![put("5")],
    ];
    for (client, success) in (0..).zip(branches) {
        let request = Request::Txn(TxnRequest {
            success,
            ..TxnRequest::default()
        });
        let (client, member) = (ClientId(client), members[usize::from(client % 3)]);
        let gets = [Request::get("name", false), Request::get("name", true)];
        for request in [request].into_iter().chain(gets) {
            let action = Action::Request {
                client,
                member,
                request,
            };
            session.act(action).unwrap();
            session.advance(SECOND);
        }
    }
    for revision in 1..=6 {
        let action = Action::Request {
            client: ClientId(0),
            member: members[0],
            request: Request::Range(RangeRequest {
                key: "name".into(),
                revision,
                ..RangeRequest::default()
            }),
        };
        session.act(action).unwrap();
        session.advance(SECOND);
    }
    let _ = session.act(Action::Crash { member: members[1] });
    session.advance(SECOND);
    session.act(Action::Restart { member: members[1] }).unwrap();
    start_watch(&mut session, &members);
    session.advance(2 * SECOND);
    assert!(
        violations(&session).is_empty(),
        "{:?}",
        violations(&session)
    );
    let store = |id| {
        session
            .world()
            .member(id)
            .unwrap()
            .server()
            .unwrap()
            .store()
            .clone()
    };
    assert_eq!(store(members[0]).get(b"name").unwrap().value, "5");
    assert_eq!(store(members[0]).revision().0, 6);
}
