//! Core cluster behaviour: electing a leader, replicating, serving clients and surviving faults.

use crate::support::sessions::*;
use quorum_cluster::{
    Action, ClientError, ClientId, OperationId, Outcome, Packet, TraceEventKind, WorldOptions,
};
use quorum_kv::{Request, ResponseBody};
use quorum_raft::{Index, Message, NodeId, Role};
use quorum_timeline::Session;

/// Returns the value that a completed read returned, or `None` if the key did not exist.
fn read_value(session: &Session, id: OperationId) -> Option<String> {
    match outcome(session, id) {
        Some(Outcome::Answered(response)) => {
            match &response.response().expect("a store response").body {
                ResponseBody::Range(range) => range
                    .kvs
                    .first()
                    .map(|kv| String::from_utf8_lossy(&kv.value).into_owned()),
                other => panic!("not a range response: {other:?}"),
            }
        }
        other => panic!("no response: {other:?}"),
    }
}

fn logs(session: &Session) -> Vec<Vec<(Index, u64)>> {
    session
        .world()
        .members()
        .map(|member| {
            let node = member.server().expect("all members are running").node();
            node.entries(..).map(|e| (e.index, e.term.0)).collect()
        })
        .collect()
}

#[test]
fn clusters_of_every_size_elect_one_leader() {
    for members in 1..=9 {
        let session = cluster(members, 42);
        let leaders = session
            .world()
            .members()
            .filter(|m| m.server().unwrap().node().role() == Role::Leader)
            .count();
        assert_eq!(leaders, 1, "{members} members");
    }
}

#[test]
fn write_via_follower_is_readable_on_every_member() {
    let mut session = cluster(5, 1);
    let through = followers(&session)[0];
    let write = put(&mut session, through, "joe");
    session.advance(SECOND);
    assert!(answered(&session, write));
    for id in (1..=5).map(NodeId) {
        for serializable in [false, true] {
            let read = get(&mut session, id, serializable);
            session.advance(SECOND / 2);
            assert_eq!(
                read_value(&session, read).as_deref(),
                Some("joe"),
                "infra{id}"
            );
        }
    }
    let delete = request(&mut session, through, Request::delete("name"));
    session.advance(SECOND / 2);
    assert!(answered(&session, delete));
    let read = get(&mut session, through, false);
    session.advance(SECOND / 2);
    assert_eq!(read_value(&session, read), None);
}

#[test]
fn write_is_acknowledged_after_majority_persists() {
    let mut session = cluster(5, 1);
    let through = leader(&session);
    let write = put(&mut session, through, "joe");
    while outcome(&session, write).is_none() {
        assert!(session.step());
    }
    let index = session
        .trace()
        .iter()
        .find_map(|event| match event.fact {
            TraceEventKind::Applied {
                index, operation, ..
            } if operation == Some(write) => Some(index),
            _ => None,
        })
        .unwrap();
    let copies = session
        .world()
        .members()
        .filter(|m| {
            m.persistent_state()
                .entries
                .iter()
                .any(|e| e.index == index)
        })
        .count();
    assert!(copies >= 3, "{copies} copies");
}

#[test]
fn crashed_leader_is_replaced_and_rejoins_as_follower() {
    let mut session = cluster(5, 3);
    let old = leader(&session);
    let write = put(&mut session, old, "joe");
    session.advance(SECOND);
    assert!(answered(&session, write));
    session.act(Action::Crash { member: old }).unwrap();
    session.advance(2 * SECOND);
    assert_ne!(leader(&session), old);
    session.act(Action::Restart { member: old }).unwrap();
    session.advance(SECOND);
    let node = session
        .world()
        .member(old)
        .unwrap()
        .server()
        .unwrap()
        .node();
    assert_eq!(node.role(), Role::Follower);
    let read = get(&mut session, old, true);
    session.advance(SECOND);
    assert_eq!(
        read_value(&session, read).as_deref(),
        Some("joe"),
        "restored from its disk"
    );
}

#[test]
fn only_majority_side_of_partition_commits() {
    let mut session = cluster(5, 7);
    let old = leader(&session);
    let minority_follower = followers(&session)[0];
    session
        .act(Action::Partition {
            groups: vec![vec![old, minority_follower]],
        })
        .unwrap();
    let lost = put(&mut session, old, "john");
    session.advance(3 * SECOND);
    assert_eq!(
        outcome(&session, lost),
        Some(Outcome::Failed(ClientError::DeadlineExceeded)),
        "a write on the minority side times out"
    );
    let new = leader(&session);
    assert!(
        new != old && new != minority_follower,
        "the majority elected a leader"
    );
    let kept = put(&mut session, new, "joe");
    session.advance(SECOND);
    assert!(answered(&session, kept), "the majority commits");
    assert_ne!(
        logs(&session)[old.0 as usize - 1],
        logs(&session)[new.0 as usize - 1]
    );
    session.act(Action::Heal).unwrap();
    session.advance(2 * SECOND);
    let logs = logs(&session);
    assert!(logs.iter().all(|log| *log == logs[0]), "{logs:?}");
    for id in (1..=5).map(NodeId) {
        let read = get(&mut session, id, true);
        session.advance(SECOND / 2);
        assert_eq!(
            read_value(&session, read).as_deref(),
            Some("joe"),
            "the uncommitted write is discarded"
        );
    }
}

#[test]
fn write_without_leader_waits_for_election() {
    let mut session = Session::new(WorldOptions::default(), 5).unwrap();
    let write = put(&mut session, NodeId(2), "early");
    session.advance(SECOND);
    assert!(
        session
            .trace()
            .iter()
            .any(|e| matches!(e.fact, TraceEventKind::Held { .. }))
    );
    assert!(answered(&session, write));
}

/// A late response to a read from before the restart must not be mistaken for the response to a new read.
#[test]
fn restarted_member_uses_fresh_read_ids() {
    let mut session = cluster(3, 3);
    let reader = followers(&session)[0];
    for _ in 0..2 {
        get(&mut session, reader, false);
        session.advance(SECOND);
        session.act(Action::Crash { member: reader }).unwrap();
        session.act(Action::Restart { member: reader }).unwrap();
        session.advance(SECOND);
    }
    let mut numbers: Vec<u64> = session
        .trace()
        .iter()
        .filter_map(|event| match &event.fact {
            TraceEventKind::Sent { packet, .. } => match &**packet {
                Packet::Raft(envelope) => match envelope.message {
                    Message::ReadIndexRequest { read } => Some(read.id),
                    _ => None,
                },
                _ => None,
            },
            _ => None,
        })
        .collect();
    let sent = numbers.len();
    assert!(sent >= 2, "both reads went to the leader");
    numbers.sort();
    numbers.dedup();
    assert_eq!(numbers.len(), sent);
}

#[test]
fn replayed_recording_has_same_trace() {
    let mut session = cluster(5, 9);
    let (l, f) = (leader(&session), followers(&session)[0]);
    session.advance(12_345);
    put(&mut session, f, "joe");
    for _ in 0..37 {
        session.step();
    }
    session.act(Action::Crash { member: l }).unwrap();
    session.advance(SECOND);
    session.act(Action::Restart { member: l }).unwrap();
    let replayed = session.recording().replay().unwrap();
    assert_eq!(replayed.position(), session.position());
    assert_eq!(replayed.trace_hash(), session.trace_hash());
}

#[test]
fn invalid_actions_change_nothing() {
    let mut session = cluster(3, 1);
    let before = (session.steps(), session.trace_hash());
    for action in [
        Action::Crash { member: NodeId(4) },
        Action::Restart { member: NodeId(1) },
        Action::Heal,
        Action::Partition { groups: vec![] },
        Action::Partition {
            groups: vec![vec![NodeId(1), NodeId(1)]],
        },
        Action::Partition {
            groups: vec![vec![NodeId(1), NodeId(2), NodeId(3)]],
        },
        Action::Request {
            client: ClientId(0),
            member: NodeId(1),
            request: Request::put("", "x"),
        },
    ] {
        let error = session.act(action).expect_err("the action is invalid");
        assert!(!error.to_string().is_empty());
    }
    assert_eq!((session.steps(), session.trace_hash()), before);
    assert!(session.recording().actions.is_empty());
}
