//! A run is a pure function of its options, seed and actions: its trace is the same across versions, natively and in a
//! browser (`tests/wasm.rs` uses the same golden hashes), and when replayed.
//!
//! To update the golden hashes after an intended change: `UPDATE_EXPECT=1 cargo test --test integration runs::determinism`.

use crate::support::files;
use crate::support::scripts::{ScriptFixture, expected_hash, play, scripts};
use crate::support::sessions::{SECOND, session};
use quorum_cluster::{Action, ClientId};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_script::{Progress, Runner, Script, Verdict};
use quorum_sim::SimTime;
use quorum_timeline::Session;
use std::collections::BTreeSet;

#[test]
fn script_trace_hashes_match_golden_file() {
    let mut table = String::new();
    for script in scripts() {
        let (session, verdict) = play(&script, None);
        assert_eq!(verdict, Verdict::Passed, "{}", script.name);
        table.push_str(&format!("{} {:016x}\n", script.name, session.trace_hash()));
    }
    files::compare(&files::path("scripts/hashes.txt"), &table);
}

/// `tests/support/scripts.rs` lists the scripts explicitly, because tests in a browser cannot read a directory.
#[test]
fn every_script_file_is_listed() {
    let on_disk = files::list("scripts", &["quorum"]);
    let on_disk: Vec<&str> = on_disk.iter().map(|path| files::stem(path)).collect();
    let listed: Vec<&str> = scripts().into_iter().map(|script| script.name).collect();
    assert_eq!(
        listed, on_disk,
        "list the scripts of `tests/scripts` in `tests/support/scripts.rs`, in the order of their names"
    );
}

#[test]
fn different_seeds_give_different_traces() {
    for script in scripts() {
        let mut hashes = BTreeSet::new();
        for seed in 100..110 {
            // A script may fail with another seed; only its trace matters here.
            let (session, _) = play(&script, Some(seed));
            hashes.insert(session.trace_hash());
        }
        // All ten hashes differ, provided that the script runs long enough to use randomness.
        assert_eq!(hashes.len(), 10, "{}", script.name);
    }
}

#[test]
fn replaying_a_recording_reproduces_the_trace() {
    for script in scripts() {
        let (session, _) = play(&script, None);
        assert_replays(&session, script.name);
    }
}

/// Asserts that replaying a session's recording reproduces its trace, including the steps after the last action.
fn assert_replays(session: &Session, name: &str) {
    let replay = session.recording().replay().expect("the recording replays");
    let first_difference = replay
        .trace()
        .iter()
        .zip(session.trace().iter())
        .find(|(replay, before)| replay != before);
    assert_eq!(first_difference, None, "{name}");
    assert_eq!(replay.steps(), session.steps(), "{name}");
    assert_eq!(replay.trace_hash(), session.trace_hash(), "{name}");
}

/// Replay preserves the order of actions between two events, and of several actions at the same virtual time.
#[test]
fn replay_keeps_order_of_simultaneous_actions_and_events() {
    let mut session = session(3, 5);
    let put = |member: u64, value: &'static str| Action::Request {
        client: ClientId(0),
        member: NodeId(member),
        request: Request::put("k", value),
    };
    session.advance(400_000);
    for round in 0..200 {
        session.step();
        // Act twice at the time of an event, then once halfway to the next event.
        session.act(put(1 + round % 3, "on")).unwrap();
        session.act(put(1 + round % 3, "again")).unwrap();
        let next = session.world().next_time().unwrap_or(SimTime(u64::MAX));
        session.advance(next.since(session.now()) / 2);
        session.act(put(1 + round % 3, "between")).unwrap();
    }
    session.advance(3 * SECOND);
    assert_replays(&session, "actions everywhere");
}

#[test]
fn step_size_does_not_change_the_trace() {
    let (mut large, mut small) = (session(5, 1), session(5, 1));
    large.advance(2 * SECOND);
    for _ in 0..2_000 {
        small.advance(1_000);
    }
    assert_eq!(large.trace_hash(), small.trace_hash());
    assert_eq!(large.now(), small.now());
}

#[test]
fn pausing_the_runner_does_not_change_the_trace() {
    for ScriptFixture { name, text } in scripts() {
        let script = Script::parse(text).unwrap();
        let mut session = script.session(None).unwrap();
        let mut runner = Runner::new(script);
        let mut limit = SimTime::ZERO;
        let verdict = loop {
            match runner.next(&mut session, limit) {
                Progress::Began { .. } | Progress::Moved => {}
                Progress::Paused => limit = limit.after(7_001),
                Progress::Finished(verdict) => break verdict,
            }
            assert!(session.now() <= limit, "{name}");
        };
        assert_eq!(verdict, Verdict::Passed, "{name}");
        assert_eq!(Some(session.trace_hash()), expected_hash(name), "{name}");
    }
}
