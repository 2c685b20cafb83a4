//! Tests of stepping by one sentence.

use super::random::playground_action;
use crate::member_names::Names;
use crate::narrator::{narrate, step_to_next_sentence, step_to_previous_sentence};
use crate::playground::{KEY, new_cluster, supports_session};
use crate::test_support::{Xorshift, send};
use quorum_cluster::WorldOptions;
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_timeline::Session;

fn sentence(session: &Session) -> String {
    Names::default().plain_text(&narrate(session).text)
}

#[test]
fn steps_visit_each_stage_of_a_write_and_stop_once_the_cluster_is_idle() {
    let mut session = new_cluster(5);
    send(&mut session, 0, NodeId(5), Request::put(KEY, "ann"));
    for expected in ["infra3 replicates ann", "**committed**", "have name = ann"] {
        assert!(step_to_next_sentence(&mut session));
        assert!(
            sentence(&session).contains(expected),
            "{}",
            sentence(&session)
        );
    }
    let end = session.position();
    assert!(!step_to_next_sentence(&mut session));
    assert_eq!((session.position(), session.end()), (end, end));

    // A long wait is one sentence.
    session.advance(30_000_000);
    assert!(step_to_previous_sentence(&mut session));
    assert!(sentence(&session).contains("**committed**"));
}

#[test]
fn steps_back_retrace_the_steps_forward_in_random_runs() {
    for seed in 0..9 {
        let (mut session, mut random) = (new_cluster(1 + seed as usize), Xorshift::new(seed));
        for _ in 0..10 {
            _ = playground_action(session.world(), &mut random).map(|it| session.act(it));
            session.advance(random.pick(&[0, 0, 7_000, 30_000, 900_000]).unwrap());
        }
        let (end, hash) = (session.position(), session.trace_hash());
        let mut stops = Vec::new();
        while step_to_previous_sentence(&mut session) {
            assert!(
                session.position() < *stops.last().unwrap_or(&end),
                "seed {seed}"
            );
            assert!(
                supports_session(&session),
                "seed {seed}: a reload leaves the playground"
            );
            stops.push(session.position());
        }
        assert!(session.now().0 <= 4_000 && stops.len() > 5);
        for stop in stops.iter().rev().skip(1) {
            assert!(step_to_next_sentence(&mut session));
            assert_eq!(session.position(), *stop, "seed {seed}");
        }
        session.seek_position(end);
        assert_eq!(session.trace_hash(), hash);
    }
}

#[test]
fn steps_end_when_the_run_stops_between_two_events_of_one_moment() {
    let mut options = WorldOptions::with_members(3);
    options.network.jitter_us = 0;
    let mut session = Session::new(options, 1).unwrap();
    while session.world().next_time() != Some(session.now()) {
        assert!(session.step());
    }
    let (start, mut forward) = (session.position(), session.clone());
    assert!(step_to_next_sentence(&mut forward) && forward.position() > start);
    assert!(step_to_previous_sentence(&mut session) && session.position() < start);
}
