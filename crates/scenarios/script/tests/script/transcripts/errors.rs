//! Runs that have no transcript.

use super::{SECOND_US, leader, play, playground, send, transcribe};
use quorum_cluster::{Action, ClientId, Program, Workload, WorldOptions};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_script::TranscriptError;
use quorum_timeline::Session;

#[test]
fn first_action_without_a_statement_is_named() {
    let (client, member) = (ClientId(0), NodeId(1));
    let request = |request| Action::Request {
        client,
        member,
        request,
    };
    let Request::Range(mut range) = Request::get("a", false) else {
        unreachable!();
    };
    range.range_end = "z".into();
    let command = Program::request(vec!["127.0.0.1:2379".to_owned()], Request::put("a", "1"));
    for action in [
        request(Request::put(vec![0xff], "1")),
        request(Request::put("a", "no\u{a0}break")),
        request(Request::Range(range)),
        Action::SetLoad {
            client,
            load: Some(Workload::default()),
        },
        Action::Run {
            client,
            program: Box::new(command),
            typed: "etcdctl put a 1".to_owned(),
        },
    ] {
        let mut session = playground(3, false);
        session.act(action).unwrap();
        let first = Box::new(session.last_action().unwrap());
        send(&mut session, 1, member, Request::put("b", vec![0xff]));
        assert_eq!(transcribe(&session), Err(TranscriptError::Action(first)));
    }
}

#[test]
fn option_without_a_clause_is_named() {
    let mut options = WorldOptions::default();
    options.network.loss_ppm = 1_000;
    let result = transcribe(&Session::new(options, 1).unwrap());
    assert_eq!(result, Err(TranscriptError::Option("network.loss_ppm")));
}

#[test]
fn run_beyond_the_limits_of_a_block_is_too_long() {
    for (requests, value) in [(400, "1".to_owned()), (1, "1".repeat(200_000))] {
        let mut session = playground(1, false);
        for _ in 0..requests {
            send(&mut session, 0, NodeId(1), Request::put("x", value.clone()));
            session.advance(100_000);
        }
        assert_eq!(transcribe(&session), Err(TranscriptError::TooLong));
    }
}

#[test]
fn run_that_no_script_repeats_differs() {
    // No statement gives one member this timeout, and `elect` would end the run with a leader.
    let mut session = play("start 1 member\nelect infra1");
    let member = leader(&session);
    session.act(Action::Crash { member }).unwrap();
    session.act(Action::Restart { member }).unwrap();
    let timeouts = vec![(member, 3_000)];
    session
        .act(Action::SetElectionTimeouts { timeouts })
        .unwrap();
    session.advance(SECOND_US);
    send(&mut session, 0, member, Request::get("x", false));
    assert_eq!(transcribe(&session), Err(TranscriptError::Differs));
}
