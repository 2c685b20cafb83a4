//! Retries of requests sent to a single member, which follow etcd's client library with one endpoint.

use super::TestCluster;
use crate::support::sessions::SECOND;
use quorum_cluster::{
    Action, ClientError, ClientId, OperationId, Outcome, Packet, TraceEventKind, Workload,
    WorldOptions,
};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_sim::{FlightId, SimTime};

const CLIENT: ClientId = ClientId(4);

fn send_request(etcd: &mut TestCluster, member: u64, request: Request) -> OperationId {
    etcd.act(Action::Request {
        client: CLIENT,
        member: NodeId(member),
        request,
    });
    etcd.world.pending_operations().last().unwrap().id
}

fn put_request(value: &'static str) -> Request {
    Request::put("name", value)
}

fn get_request() -> Request {
    Request::get("name", false)
}

/// Returns the completion time and outcome of an operation, or `None` if it is pending.
fn completion(etcd: &TestCluster, id: OperationId) -> Option<(SimTime, Outcome)> {
    etcd.trace.iter().find_map(|event| match &event.fact {
        TraceEventKind::Returned {
            operation, outcome, ..
        } if *operation == id => Some((event.time, outcome.clone())),
        _ => None,
    })
}

fn failure(etcd: &TestCluster, id: OperationId) -> Option<ClientError> {
    match completion(etcd, id)?.1 {
        Outcome::Failed(error) => Some(error),
        Outcome::Answered(_) => None,
    }
}

/// Returns the time of each attempt to send the request.
fn send_times(etcd: &TestCluster, id: OperationId) -> Vec<SimTime> {
    let times = etcd.trace.iter().filter_map(|event| match &event.fact {
        TraceEventKind::Sent { packet, .. } => match **packet {
            Packet::Request { operation, .. } if operation == id => Some(event.time),
            _ => None,
        },
        _ => None,
    });
    times.collect()
}

/// Returns the version (the number of writes) of the key `name` in a member's store.
fn key_version_on(etcd: &TestCluster, member: u64) -> u64 {
    let server = etcd.world.member(NodeId(member)).unwrap().server().unwrap();
    let found = server.store().get(b"name");
    found.map_or(0, |kv| kv.version)
}

/// Returns the ID of the latest in-flight response to an operation.
fn in_flight_response(etcd: &TestCluster, id: OperationId) -> FlightId {
    // Take the last match, because held messages are listed first.
    let flights = etcd.world.messages_in_flight();
    let is_response =
        |packet: &Packet| matches!(packet, Packet::Response { operation, .. } if *operation == id);
    let responses = flights.filter(|(_, flight)| is_response(&flight.payload));
    let (flight, _) = responses.last().unwrap();
    flight
}

/// Holds back the most recently sent or duplicated message.
fn hold_newest_message(etcd: &mut TestCluster) -> FlightId {
    let newest = etcd
        .world
        .messages_in_flight()
        .map(|(id, _)| id)
        .max()
        .unwrap();
    etcd.act(Action::HoldMessage { flight: newest });
    newest
}

#[test]
fn refused_write_is_resent_after_member_restarts() {
    let mut etcd = TestCluster::new();
    etcd.crash(3);
    etcd.advance(SECOND);
    let id = send_request(&mut etcd, 3, put_request("joe"));
    etcd.advance(SECOND / 2);
    assert_eq!(completion(&etcd, id), None);
    let next = etcd.world.next_retry_time(id).unwrap();
    etcd.restart(3);
    etcd.advance(4 * SECOND);
    assert!(matches!(
        completion(&etcd, id),
        Some((_, Outcome::Answered(_)))
    ));
    assert_eq!(send_times(&etcd, id)[1..], [next]);
    assert_eq!(key_version_on(&etcd, 2), 1);
}

#[test]
fn retries_back_off_until_deadline() {
    let mut etcd = TestCluster::new();
    etcd.crash(3);
    for request in [put_request("joe"), get_request()] {
        let id = send_request(&mut etcd, 3, request);
        let flight = etcd.world.messages_in_flight().last().unwrap().0;
        etcd.act(Action::DuplicateMessage { flight });
        etcd.advance(10 * SECOND);
        assert_eq!(failure(&etcd, id), Some(ClientError::DeadlineExceeded));
        let sent = send_times(&etcd, id);
        let gaps: Vec<u64> = sent.windows(2).map(|two| two[1].since(two[0])).collect();
        // Each gap is the backoff plus one round trip.
        assert_eq!(gaps.len(), 2, "{gaps:?}");
        assert!((SECOND..SECOND + 1_000).contains(&gaps[0]), "{gaps:?}");
        assert!((1_600_000..1_601_000).contains(&gaps[1]), "{gaps:?}");
        assert_eq!(etcd.world.next_retry_time(id), None);
    }
}

#[test]
fn write_awaiting_retry_is_unaffected_by_member_crash() {
    let mut etcd = TestCluster::new();
    etcd.crash(3);
    let id = send_request(&mut etcd, 3, put_request("joe"));
    let flight = etcd.world.messages_in_flight().last().unwrap().0;
    etcd.act(Action::DuplicateMessage { flight });
    etcd.advance(SECOND / 10);
    etcd.restart(3);
    etcd.advance(SECOND / 10);
    etcd.crash(3);
    etcd.advance(SECOND / 10);
    assert_eq!(completion(&etcd, id), None, "the write was not in flight");
    etcd.restart(3);
    etcd.advance(4 * SECOND);
    assert!(matches!(
        completion(&etcd, id),
        Some((_, Outcome::Answered(_)))
    ));
    assert_eq!(send_times(&etcd, id).len(), 2, "both copies were refused");
}

#[test]
fn in_flight_write_fails_on_crash_and_is_not_retried() {
    let mut etcd = TestCluster::new();
    let id = send_request(&mut etcd, 3, put_request("joe"));
    etcd.advance(350);
    etcd.crash(3);
    let crashed = etcd.world.now();
    etcd.restart(3);
    etcd.advance(6 * SECOND);
    let (at, outcome) = completion(&etcd, id).unwrap();
    assert_eq!(outcome, Outcome::Failed(ClientError::ConnectionLost));
    assert!(!ClientError::ConnectionLost.is_definite_failure());
    assert!(at.since(crashed) < 1_000);
    assert_eq!(send_times(&etcd, id).len(), 1);
}

#[test]
fn in_flight_read_is_retried_after_restart() {
    let mut etcd = TestCluster::new();
    // The isolated member cannot reach a leader, so the read is still pending when the member crashes.
    etcd.act(Action::Partition {
        groups: vec![vec![NodeId(1), NodeId(2)], vec![NodeId(3)]],
    });
    let id = send_request(&mut etcd, 3, get_request());
    let flight = etcd.world.messages_in_flight().last().unwrap().0;
    etcd.act(Action::DuplicateMessage { flight });
    etcd.advance(SECOND / 10);
    etcd.crash(3);
    etcd.act(Action::Heal);
    etcd.restart(3);
    etcd.advance(6 * SECOND);
    assert!(matches!(
        completion(&etcd, id),
        Some((_, Outcome::Answered(_)))
    ));
    assert!(send_times(&etcd, id).len() > 1);
    let calls = etcd.trace.iter();
    let calls =
        calls.filter(|event| matches!(event.fact, TraceEventKind::Called { client: CLIENT, .. }));
    assert_eq!(calls.count(), 1, "retries count as one operation");
}

#[test]
fn read_is_retried_after_leader_change() {
    let mut etcd = TestCluster::new();
    let id = send_request(&mut etcd, 3, get_request());
    etcd.crash(1);
    etcd.advance(5 * SECOND);
    assert!(matches!(
        completion(&etcd, id),
        Some((_, Outcome::Answered(_)))
    ));
    let saw_leader_changed = etcd.trace.iter().any(|event| match &event.fact {
        TraceEventKind::Delivered { packet, .. } => matches!(
            **packet,
            Packet::Response { operation, result: Err(ClientError::LeaderChanged) }
                if operation == id
        ),
        _ => false,
    });
    assert!(saw_leader_changed);
}

#[test]
fn late_duplicate_write_is_applied_once() {
    let mut etcd = TestCluster::new();
    etcd.crash(3);
    etcd.advance(SECOND);
    let id = send_request(&mut etcd, 3, put_request("joe"));
    let flight = etcd.world.messages_in_flight().find(|(_, flight)| {
        matches!(*flight.payload, Packet::Request { operation, .. } if operation == id)
    });
    let flight = flight.unwrap().0;
    etcd.act(Action::DuplicateMessage { flight });
    let copy = hold_newest_message(&mut etcd);
    etcd.advance(SECOND / 10);
    etcd.restart(3);
    etcd.advance(3 * SECOND);
    assert!(matches!(
        completion(&etcd, id),
        Some((_, Outcome::Answered(_)))
    ));
    etcd.act(Action::ReleaseMessage { flight: copy });
    etcd.advance(3 * SECOND);
    assert_eq!(key_version_on(&etcd, 2), 1);
}

#[test]
fn duplicated_rejection_does_not_apply_write_twice() {
    let mut etcd = TestCluster::new();
    etcd.crash(3);
    etcd.advance(SECOND);
    let id = send_request(&mut etcd, 3, put_request("joe"));
    etcd.advance(300);
    let flight = in_flight_response(&etcd, id);
    etcd.act(Action::DuplicateMessage { flight });
    let copy = hold_newest_message(&mut etcd);
    etcd.restart(3);
    etcd.advance(SECOND);
    // The write takes effect, but the client receives a duplicate of the first rejection instead of the response.
    while send_times(&etcd, id).len() < 2 || key_version_on(&etcd, 3) == 0 {
        etcd.advance(100);
    }
    let flight = in_flight_response(&etcd, id);
    etcd.act(Action::HoldMessage { flight });
    etcd.act(Action::ReleaseMessage { flight: copy });
    etcd.advance(3 * SECOND);
    assert_eq!(send_times(&etcd, id).len(), 3);
    assert_eq!(key_version_on(&etcd, 3), 1);
}

#[test]
fn write_is_indeterminate_if_duplicate_was_delivered() {
    let mut etcd = TestCluster::new();
    let id = send_request(&mut etcd, 3, put_request("joe"));
    let flight = etcd.world.messages_in_flight().last().unwrap().0;
    etcd.act(Action::DuplicateMessage { flight });
    etcd.act(Action::HoldMessage { flight });
    etcd.advance(350);
    etcd.crash(3);
    let lost = in_flight_response(&etcd, id);
    etcd.act(Action::DropMessage { flight: lost });
    etcd.act(Action::ReleaseMessage { flight });
    etcd.advance(SECOND);
    assert_eq!(failure(&etcd, id), Some(ClientError::ConnectionLost));
}

#[test]
fn duplicate_of_refused_workload_write_is_not_applied() {
    let mut etcd = TestCluster::new();
    etcd.crash(3);
    let load = Workload {
        per_second: 1,
        members: vec![NodeId(3)],
        reads: 0,
        swaps: 0,
        ..Workload::default()
    };
    etcd.act(Action::SetLoad {
        client: CLIENT,
        load: Some(load),
    });
    while etcd.world.pending_operations().count() == 0 {
        etcd.advance(50);
    }
    let id = etcd.world.pending_operations().last().unwrap().id;
    let flight = etcd.world.messages_in_flight().last().unwrap().0;
    etcd.act(Action::DuplicateMessage { flight });
    let copy = hold_newest_message(&mut etcd);
    etcd.advance(SECOND / 10);
    assert_eq!(failure(&etcd, id), Some(ClientError::ConnectionRefused));
    etcd.restart(3);
    etcd.advance(SECOND);
    etcd.act(Action::ReleaseMessage { flight: copy });
    etcd.advance(SECOND);
    let applied = etcd.trace.iter().any(
        |event| matches!(event.fact, TraceEventKind::Applied { operation, .. } if operation == Some(id)),
    );
    assert!(!applied);
}

#[test]
fn request_is_sent_once_with_retries_disabled() {
    let mut etcd = TestCluster::with_options(WorldOptions {
        client_retries: false,
        ..WorldOptions::etcd()
    });
    etcd.crash(3);
    let id = send_request(&mut etcd, 3, get_request());
    etcd.advance(6 * SECOND);
    assert_eq!(failure(&etcd, id), Some(ClientError::DeadlineExceeded));
    assert_eq!(send_times(&etcd, id).len(), 1);
    let responses = etcd.trace.iter().filter(|event| match &event.fact {
        TraceEventKind::Sent { packet, .. } => {
            matches!(**packet, Packet::Response { operation, .. } if operation == id)
        }
        _ => false,
    });
    assert_eq!(responses.count(), 0);
}
