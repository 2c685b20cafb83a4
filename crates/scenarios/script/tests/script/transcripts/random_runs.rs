//! Transcribes random runs of the playground. `QUORUM_SEED` selects other runs, and `QUORUM_TESTS=full` more of them.

use super::{checked_transcript, play, playground};
use quorum_cluster::{Action, ClientId, Links, MemberFault, TICK_US, TraceEventKind};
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

/// Returns one of the faults in the menus of members, links and messages, or else an ordinary action.
fn random_menu_action(rng: &mut impl Rng, session: &Session) -> Action {
    let count = session.options().members as u64;
    let [member, other] = [(); 2].map(|()| NodeId(rng.random_range(1..=count)));
    let links = Links::between(member.into(), other.into());
    let flights = || session.world().messages_in_flight();
    let on_link = |from, to| {
        flights()
            .filter(|(_, it)| (it.from, it.to) == (from, to))
            .count()
    };
    let alone = flights().find(|(_, it)| on_link(it.from, it.to) == 1);
    match (rng.random_range(0..16), alone) {
        (0, _) => MemberFault::Isolate.action(member),
        (1, _) => MemberFault::Rejoin.action(member),
        (2, _) => Action::Pause { member },
        (3, _) => Action::Resume { member },
        (4, _) => Action::TimeOutNow { member },
        (5, _) => Action::CutLinks { links },
        (6, _) => Action::MendLinks { links },
        (7, _) => Action::Crash { member }.during(400_000),
        (8, Some((flight, _))) => Action::DropMessage { flight },
        _ => random_action(rng, session),
    }
}

fn pause(rng: &mut impl Rng, session: &mut Session, pace: Pace) {
    let timeout_us = session.options().raft.election_timeout_max * TICK_US;
    match pace {
        Pace::Patient => {
            while session.world().pending_operations().next().is_some() && session.step() {}
            session.advance(rng.random_range(3 * timeout_us..5 * timeout_us));
        }
        Pace::Hasty => {
            let longest_us = [1, 40_000, 400_000, 3 * timeout_us][rng.random_range(0..4)];
            session.advance(rng.random_range(0..longest_us));
        }
        Pace::Stepping => {
            for _ in 0..rng.random_range(0..40) {
                session.step();
            }
        }
    }
}

fn random_run(seed: u64, pace: Pace, uses_menus: bool) -> Session {
    let mut rng = rng_stream(seed, "transcripts", [0, 0]);
    let members = [3, 5, 5, rng.random_range(1..=9)][rng.random_range(0..4)];
    let mut session = playground(members, seed % 4 == 3);
    let choose = if uses_menus {
        random_menu_action
    } else {
        random_action
    };
    for _ in 0..rng.random_range(1..=10) {
        pause(&mut rng, &mut session, pace);
        // Some actions are impossible, such as a restart of a running member.
        while session.act(choose(&mut rng, &session)).is_err() {}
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
fn check_runs(pace: Pace, uses_menus: bool) -> usize {
    let mut readable = 0;
    for seed in seeds() {
        println!("seed {seed}");
        let session = random_run(seed, pace, uses_menus);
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
    assert!(check_runs(Pace::Patient, false) >= 95);
}

#[test]
fn hasty_runs_get_a_script() {
    check_runs(Pace::Hasty, false);
}

#[test]
fn runs_with_actions_between_single_events_get_a_script() {
    check_runs(Pace::Stepping, false);
}

#[test]
fn patient_runs_with_other_faults_get_a_script() {
    check_runs(Pace::Patient, true);
}

#[test]
fn hasty_runs_with_other_faults_get_a_script() {
    check_runs(Pace::Hasty, true);
}
