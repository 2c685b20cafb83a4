//! Tests of stepping by one sentence.

use super::random::playground_action;
use crate::explanations::narrator::{
    Outlook, narrate, step_to_next_sentence, step_to_previous_sentence,
};
use crate::guided::playground::{KEY, new_cluster, new_paper_cluster, supports_session};
use crate::model::member_names::Names;
use crate::test_support::{Xorshift, send};
use quorum_cluster::{Action, WorldOptions};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_timeline::Session;

fn sentence(session: &Session) -> String {
    Names::default().plain_text(&narrate(session).text)
}

/// Steps forward up to `count` times, and returns the sentences.
fn steps(session: &mut Session, count: usize) -> Vec<String> {
    (0..count)
        .map_while(|_| step_to_next_sentence(session).then(|| sentence(session)))
        .collect()
}

fn crash(session: &mut Session, members: &[u64]) {
    for id in members {
        session
            .act(Action::Crash {
                member: NodeId(*id),
            })
            .unwrap();
    }
}

#[test]
fn steps_visit_each_stage_of_a_write_and_stop_once_the_cluster_is_idle() {
    let mut session = new_cluster(5, Default::default());
    send(&mut session, 0, NodeId(5), Request::put(KEY, "ann"));
    assert_eq!(sentence(&session), "Client A sends ann to infra5.");
    assert_eq!(
        steps(&mut session, 20),
        [
            "Client A sends ann to infra5, which forwards it to its leader, infra3.",
            "infra3 appends and sends ann. It has 0 of the 3 acknowledgements it needs.",
            "infra3 appends and sends ann. It has 1 of the 3 acknowledgements it needs: its own.",
            "infra3 appends and sends ann. It has 2 of the 3 acknowledgements it needs.",
            "A quorum, 3 of 5 members, has acknowledged ann, so it is **committed**.",
            "Client A has its **OK** for ann. The commit needed only 3 of 5 members.",
            "infra3 is the leader. 5 of 5 members have name = ann.",
        ]
    );
    let end = session.position();
    assert!(!step_to_next_sentence(&mut session));
    assert_eq!((session.position(), session.end()), (end, end));
    assert_eq!(Outlook::new(&session), Outlook::Idle);

    // A long wait is one sentence.
    session.advance(30_000_000);
    assert!(step_to_previous_sentence(&mut session));
    assert!(sentence(&session).contains("**OK**"));
}

#[test]
fn steps_count_the_votes_of_a_failover() {
    let mut session = new_cluster(5, Default::default());
    crash(&mut session, &[3]);
    assert_eq!(
        steps(&mut session, 20),
        [
            "infra5 has timed out, and asks if it could win. It has 1 of the 3 pre-votes it needs.",
            "infra5 has timed out, and asks if it could win. It has 2 of the 3 pre-votes it needs.",
            "infra5 is a candidate in term 2. It won 3 of 5 pre-votes, and is saving its own vote.",
            "infra5 is a candidate in term 2. It has 1 of the 3 votes it needs.",
            "infra5 is a candidate in term 2. It has 2 of the 3 votes it needs.",
            "infra5 won 3 of 5 votes: it is the **leader** of term 2.",
            "infra5 won 3 of 5 votes: it is the **leader** of term 2. Its no-op entry is committed.",
            "infra5 is the leader. 4 of 5 members are running, and the quorum is 3.",
        ]
    );
}

/// Returns the first `n` of each "n of" in the sentences that contain `word`.
fn counts(sentences: &[String], word: &str) -> Vec<usize> {
    let counting = sentences
        .iter()
        .filter(|it| it.contains(word) && !it.contains("no-op"));
    counting
        .filter_map(|it| it.split(" of ").next()?.rsplit(' ').next()?.parse().ok())
        .collect()
}

#[test]
fn steps_count_each_response_up_to_nine_members_and_the_last_two_above() {
    for (members, expected) in [(9, vec![1, 2, 3, 4, 5]), (10, vec![5, 6])] {
        // On this network, all responses arrive at one moment, and soon after the request.
        let mut options = WorldOptions::with_members(members);
        (
            options.network.latency_us,
            options.network.jitter_us,
            options.disk.jitter_us,
        ) = (3_000, 0, 0);
        let mut session = Session::new(options, 1).unwrap();
        session
            .act(Action::TimeOutNow { member: NodeId(1) })
            .unwrap();
        assert_eq!(counts(&steps(&mut session, 40), " votes"), expected);
        send(&mut session, 0, NodeId(2), Request::put(KEY, "ann"));
        let write = steps(&mut session, 40);
        assert!(write[0].contains("forwards"));
        assert_eq!(counts(&write, "acknowledg")[1..], expected);
        send(&mut session, 0, NodeId(1), Request::get(KEY, false));
        let read = counts(&steps(&mut session, 40), "confirm");
        assert_eq!(read[usize::from(members > 9)..], expected);
    }
}

#[test]
fn dropped_acknowledgement_does_not_hide_the_next_ones() {
    let mut session = new_cluster(7, Default::default());
    send(&mut session, 0, NodeId(7), Request::put(KEY, "ann"));
    assert_eq!(counts(&steps(&mut session, 4), "acknowledg"), [0, 1, 2]);
    let (flight, _) = session.world().messages_in_flight().last().unwrap();
    session.act(Action::DropMessage { flight }).unwrap();
    assert!(sentence(&session).starts_with("An acknowledgement from"));
    assert_eq!(counts(&steps(&mut session, 2), "acknowledg"), [3, 4]);
}

#[test]
fn failing_elections_can_be_stepped_through_at_any_time() {
    let mut session = new_paper_cluster(5);
    crash(&mut session, &[1, 2, 3]);
    let first = steps(&mut session, 4);
    assert!(
        first[0]
            .ends_with("in term 1, but reaches **no quorum**. It is saving its own vote to disk."),
        "{first:?}"
    );
    assert_eq!(counts(&first, "term 1"), [1, 2]);
    assert!(first[3].contains("term 2"));
    session.advance(30_000_000);
    let later = steps(&mut session, 5);
    assert!(step_to_previous_sentence(&mut session));
    assert_eq!(sentence(&session), later[3]);
}

#[test]
fn failing_pre_votes_are_counted_once_and_then_said_to_repeat() {
    let mut session = new_cluster(5, Default::default());
    crash(&mut session, &[1, 2, 3]);
    let all = steps(&mut session, 20);
    assert_eq!(counts(&all, "pre-votes"), [1, 2]);
    assert!(all[2].ends_with("No new write can commit."));
    assert_eq!(Outlook::new(&session), Outlook::FailingElections);
}

#[test]
fn cluster_with_a_long_election_timeout_is_not_called_idle() {
    let script = quorum_script::Script::parse("start 3 members with election 20s..30s").unwrap();
    let mut session = script.session(None).unwrap();
    assert!(!step_to_next_sentence(&mut session));
    assert_eq!(Outlook::new(&session), Outlook::Unknown);
}

#[test]
fn steps_back_retrace_the_steps_forward_in_random_runs() {
    for seed in 0..9 {
        let (mut session, mut random) = (
            new_cluster(1 + seed as usize, Default::default()),
            Xorshift::new(seed),
        );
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
            let before = sentence(&session);
            assert!(step_to_next_sentence(&mut session));
            assert_ne!(sentence(&session), before, "seed {seed}");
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

#[test]
fn steps_find_a_recorded_election_long_after_the_last_action() {
    let script = quorum_script::Script::parse("start 3 members with election 20s..30s").unwrap();
    let mut session = script.session(None).unwrap();
    session.advance(60_000_000);
    assert!(step_to_previous_sentence(&mut session) && sentence(&session).contains("no-op"));
    session.seek_step(0);
    assert_eq!(counts(&steps(&mut session, 20), " votes"), [1, 2]);
}

#[test]
fn steps_in_a_partition_count_the_minoritys_acks_and_report_the_majoritys_ok_once() {
    let mut session = new_cluster(5, Default::default());
    session
        .act(Action::Partition {
            groups: vec![vec![NodeId(2), NodeId(3)]],
        })
        .unwrap();
    send(&mut session, 1, NodeId(3), Request::put(KEY, "bob"));
    let minority = steps(&mut session, 10);
    assert!((0..3).all(|n| minority[n].ends_with(&format!("It has {n} of 3 acks."))));
    send(&mut session, 0, NodeId(5), Request::put(KEY, "ann"));
    assert_eq!(counts(&steps(&mut session, 30), "**OK**"), [3]);
}

#[test]
fn cluster_is_idle_only_once_a_restarted_member_knows_its_leader() {
    let mut session = new_cluster(5, Default::default());
    crash(&mut session, &[1]);
    session.act(Action::Restart { member: NodeId(1) }).unwrap();
    assert_eq!(Outlook::new(&session), Outlook::Unknown);
    session.advance(200_000);
    assert_eq!(Outlook::new(&session), Outlook::Idle);
}
