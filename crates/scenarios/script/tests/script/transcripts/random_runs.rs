//! Transcribes random runs of the playground. `QUORUM_SEED` selects other runs, and `QUORUM_TESTS=full` more of them.

use super::{SECOND_US, checked_transcript, play, playground};
use quorum_cluster::{Action, ClientId, TraceEventKind};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_sim::{SimTime, rng_stream};
use quorum_timeline::Session;
use rand::{Rng, RngExt};

/// The way in which a user lets time pass between actions.
#[derive(Clone, Copy, PartialEq)]
enum Pace {
    /// Each action waits until the previous one has finished.
    Patient,
    Hasty,
    /// The user steps through single events.
    Stepping,
}

fn seeds() -> std::ops::Range<u64> {
    let base: u64 = std::env::var("QUORUM_SEED").map_or(0, |it| it.parse().unwrap());
    let is_full = std::env::var("QUORUM_TESTS").is_ok_and(|it| it == "full");
    base * 10_000..base * 10_000 + if is_full { 2_000 } else { 200 }
}

fn random_action(rng: &mut impl Rng, session: &Session) -> Action {
    let world = session.world();
    let any = NodeId(rng.random_range(1..=world.options().members as u64));
    let leader = world.leader().filter(|_| rng.random_bool(0.5));
    let member = leader.map_or(any, |it| it.id());
    let key = ["name", "x"][rng.random_range(0..2)];
    let request = match rng.random_range(0..14) {
        0..=2 => Request::put(key, rng.random_range(0..100).to_string()),
        3 | 4 => Request::get(key, rng.random_bool(0.5)),
        5 => Request::delete(key),
        6 | 7 => return Action::Crash { member },
        8..=10 => return Action::Restart { member: any },
        11 => return Action::Heal,
        _ => {
            let ids = world.options().member_ids();
            let (one, other) = ids.partition(|it| *it == member || rng.random_bool(0.3));
            let groups = vec![one, other];
            return Action::Partition { groups };
        }
    };
    let client = ClientId(rng.random_range(0..2));
    Action::Request {
        client,
        member,
        request,
    }
}

fn pause(rng: &mut impl Rng, session: &mut Session, pace: Pace) {
    match pace {
        Pace::Patient => {
            while session.world().pending_operations().next().is_some() && session.step() {}
            session.advance(rng.random_range(SECOND_US..3 * SECOND_US));
        }
        Pace::Hasty => {
            let longest_us = [1, 40_000, 400_000, 2 * SECOND_US][rng.random_range(0..4)];
            session.advance(rng.random_range(0..longest_us));
        }
        Pace::Stepping => {
            for _ in 0..rng.random_range(0..40) {
                session.step();
            }
        }
    }
}

fn random_run(seed: u64, pace: Pace) -> Session {
    let mut rng = rng_stream(seed, "transcripts", [0, 0]);
    let members = [3, 5, 5, rng.random_range(1..=9)][rng.random_range(0..4)];
    let mut session = playground(members, seed % 4 == 3);
    for _ in 0..rng.random_range(1..=10) {
        pause(&mut rng, &mut session, pace);
        // Some actions are impossible, such as a restart of a running member.
        while session.act(random_action(&mut rng, &session)).is_err() {}
    }
    if rng.random_bool(0.5) {
        pause(&mut rng, &mut session, pace);
    }
    session
}

/// Returns the events up to the run's last action. Actions are left out, because a script may list a partition's groups
/// in another order.
fn events_until(session: &Session, last_step: u64) -> Vec<(u64, SimTime, TraceEventKind)> {
    let trace = session.trace();
    let events = trace.iter().take_while(|it| it.step <= last_step);
    let events = events.filter(|it| !matches!(it.fact, TraceEventKind::Acted(_)));
    events
        .map(|it| (it.step, it.time, it.fact.clone()))
        .collect()
}

/// Checks the transcript of each run, and returns the percentage of readable ones.
fn check_runs(pace: Pace) -> usize {
    let mut readable = 0;
    for seed in seeds() {
        println!("seed {seed}");
        let session = random_run(seed, pace);
        let transcript = checked_transcript(&session);
        let text = transcript.script(&[]);
        println!("{text}");
        if transcript.is_exact {
            let last_step = session.last_action().unwrap().step;
            let is_same =
                events_until(&play(&text), last_step) == events_until(&session, last_step);
            assert!(is_same, "the exact form gives another run");
        } else {
            readable += 1;
        }
    }
    println!("{readable} of {} runs are readable", seeds().count());
    100 * readable / seeds().count()
}

#[test]
fn patient_runs_get_a_script_that_is_nearly_always_readable() {
    assert!(check_runs(Pace::Patient) >= 95);
}

#[test]
fn hasty_runs_get_a_script() {
    check_runs(Pace::Hasty);
}

#[test]
fn runs_with_actions_between_single_events_get_a_script() {
    check_runs(Pace::Stepping);
}
