//! Checks the answers against the engine, in both directions.

use super::*;
use crate::{Demonstration, DemonstrationGoal, EntryFate, EntryId};
use quorum_cluster::{Action, ClientId, TraceEventKind, WorldOptions};
use quorum_kv::Request;
use quorum_raft::{Event, Index, NodeId, Role, Term};
use quorum_timeline::{EntryOutcome, Position, Session};
use std::collections::{BTreeMap, BTreeSet};

fn logs_of(session: &Session) -> GivenLogs {
    GivenLogs::from_world(session.world()).unwrap()
}

fn is_certain(session: &Session, entry: EntryId) -> bool {
    let entry = (Index(entry.index as u64), Term(entry.term.into()));
    matches!(
        session
            .summary()
            .entry_outcome(entry, Position::START, session.position()),
        EntryOutcome::Certain(_)
    )
}

/// Checks that the run is safe, and has exactly the leaders and votes that its history names.
fn check_elections(run: &Demonstration) {
    assert_eq!(run.session.branch_violations(), []);
    let (mut leaders, mut votes) = (Vec::new(), BTreeMap::<u64, BTreeSet<usize>>::new());
    for event in run.session.trace().iter() {
        match event.fact {
            TraceEventKind::Learned {
                member,
                event:
                    Event::RoleChanged {
                        role: Role::Leader,
                        term,
                        ..
                    },
            } => leaders.push((term.0 as u8, member.0 as usize - 1)),
            TraceEventKind::Learned {
                member,
                event: Event::VoteGranted { term, .. },
            } => {
                _ = votes
                    .entry(term.0)
                    .or_default()
                    .insert(member.0 as usize - 1)
            }
            _ => {}
        }
    }
    let terms = run.history.terms();
    assert_eq!(
        leaders,
        terms
            .iter()
            .map(|it| (it.term, it.leader))
            .collect::<Vec<_>>()
    );
    for (position, term) in terms.iter().enumerate() {
        let voters = votes.entry(term.term.into()).or_default();
        voters.insert(term.leader);
        assert_eq!(
            *voters,
            run.history
                .logs_before(position)
                .voters(term.leader)
                .collect()
        );
    }
}

fn check_run_from_here(logs: &GivenLogs, history: &LogHistory) {
    let run = history
        .demonstrate(None)
        .unwrap_or_else(|| panic!("{logs:?}"));
    check_elections(&run);
    let mut session = run.session;
    let world = session.world();
    assert_eq!(logs_of(&session), *logs);
    assert!(
        world
            .members()
            .all(|it| it.server().unwrap().node().role() == Role::Follower)
    );
    assert!(world.links().all(|(_, link)| link.has_default_settings()));
    assert_eq!(
        (
            world.messages_in_flight().count(),
            world.pending_operations().count()
        ),
        (0, 0),
        "{logs:?}"
    );
    for (entry, fate) in logs.fates() {
        assert!(
            fate == EntryFate::Durable || !is_certain(&session, entry),
            "{logs:?}: {entry:?}"
        );
    }
    let term = |session: &Session| {
        session
            .world()
            .members()
            .map(|it| it.server().unwrap().node().term())
            .max()
    };
    let before = term(&session);
    session.advance(60_000);
    assert_eq!(term(&session), before);
    session.advance(241_000);
    assert!(
        term(&session) > before,
        "an election starts within one timeout"
    );
}

fn check_goal(logs: &GivenLogs, history: &LogHistory, goal: DemonstrationGoal) {
    let mut run = history
        .demonstrate(Some(goal))
        .unwrap_or_else(|| panic!("{logs:?}: {goal:?}"));
    check_elections(&run);
    let (world, rows) = (run.session.world(), logs_of(&run.session).rows);
    let leader = world.leader().unwrap().id().0 as usize - 1;
    let committed = world
        .members()
        .map(|it| it.server().unwrap().node().commit_index().0 as usize)
        .min();
    let says = |entry, verb| {
        crate::Notation::default()
            .describe_fate(logs, entry)
            .contains(&format!("S{} can {verb} it", leader + 1))
    };
    let is_achieved = match goal {
        DemonstrationGoal::Win(member) => leader == member,
        DemonstrationGoal::Commit(entry) => {
            rows.iter().all(|log| entry.is_in(log))
                && committed >= Some(entry.index)
                && says(entry, "commit")
        }
        DemonstrationGoal::Overwrite(entry) => {
            !rows.iter().any(|log| entry.is_in(log)) && says(entry, "overwrite")
        }
    };
    assert!(is_achieved, "{logs:?}: {goal:?}");
    run.session.seek_position(run.given_logs_position);
    assert_eq!(logs_of(&run.session), *logs);
}

fn check_all_runs(logs: &GivenLogs) {
    let history = history_of(logs);
    check_run_from_here(logs, &history);
    let undecided = logs
        .fates()
        .into_iter()
        .filter(|(_, fate)| *fate == EntryFate::Undecided);
    let goals = undecided.flat_map(|(entry, _)| {
        [
            DemonstrationGoal::Commit(entry),
            DemonstrationGoal::Overwrite(entry),
        ]
    });
    for goal in goals.chain(logs.electable().into_iter().map(DemonstrationGoal::Win)) {
        check_goal(logs, &history, goal);
    }
}

#[test]
fn first_500_random_inputs_play_as_promised() {
    (0..500).for_each(|seed| check_all_runs(&random_logs(seed, true)));
}

#[test]
fn second_500_random_inputs_play_as_promised() {
    (500..1_000).for_each(|seed| check_all_runs(&random_logs(seed, true)));
}

#[test]
fn figures_and_special_cases_play_as_promised() {
    for text in [
        FIGURE_7,
        FIGURE_8,
        NEEDS_HIDDEN_ENTRY,
        "-",
        "- / - / -",
        "99 / 98 / -",
        "- / 1 1 / 1 2 / 1 2 / 3",
        "1 5 / 1 2 6 / 1 5 / 1 / 3",
        "1 2 / 1 3 / 1 3 / 1 3 / 4",
        "3 5 5 / 7 / 3 5 / 3 5 5 / 3 3 4 4",
        "1 3 3 / 1 2 / 1 3 3 4 / 1 3 3 / 1 / 5",
        "1 5 / 6 / 1 5 5 / 1 2 4 4 / 1 5 / -",
        // This needs three terms after the highest one.
        "1 / 1 / 2 / 2 / 3 / 3",
    ] {
        check_all_runs(&parse(text));
    }
}

#[test]
fn largest_inputs_play() {
    let uncommitted = (0..9)
        .map(|member| vec![member % 5 * 20 + 19; 30])
        .collect();
    let many_terms = (0..9)
        .map(|member| (1..=30 - member).map(|it| it * 3 + 9).collect())
        .collect();
    for rows in [uncommitted, many_terms] {
        let logs = GivenLogs { rows };
        check_run_from_here(&logs, &history_of(&logs));
    }
}

#[test]
fn certainty_reports_a_committed_entry_but_not_one_that_can_be_lost() {
    for (text, expected) in [
        (FIGURE_8, true),
        ("1 5 / 1 2 6 / 1 5 / 1 / 3", false),
        ("- / 1 1 / 1 2 / 1 2 / 3", false),
    ] {
        let run = history_of(&parse(text)).demonstrate(None).unwrap();
        assert_eq!(
            is_certain(&run.session, EntryId::new(1, 1)),
            expected,
            "{text}"
        );
    }
}

#[test]
fn logs_of_random_engine_runs_are_possible() {
    let mut divergent = 0;
    for seed in 0..300 {
        let mut rng = rng(seed);
        let members = rng.random_range(2..=9u64);
        let mut options = WorldOptions::with_members(members as usize);
        if seed % 4 != 0 {
            options = options.with_paper_rules();
        }
        options.raft.max_bytes_per_message = if seed % 3 == 0 { 1_000 } else { 1 };
        let mut session = Session::new(options, seed).unwrap();
        for _ in 0..120 {
            let member = NodeId(rng.random_range(1..=members));
            let leader = session.world().leader().map_or(member, |it| it.id());
            let action = match rng.random_range(0..10) {
                0 => Action::Crash { member: leader }.during(30_000),
                1 | 2 => Action::TimeOutNow { member },
                3 | 4 => Action::Partition {
                    groups: vec![
                        (1..=members)
                            .map(NodeId)
                            .filter(|it| *it == leader || rng.random_ratio(1, 5))
                            .collect(),
                    ],
                },
                5 => Action::Heal,
                _ => Action::Request {
                    client: ClientId(0),
                    member: leader,
                    request: Request::put("x", "1"),
                },
            };
            // An action that is invalid at this moment changes nothing.
            let _ = session.act(action);
            session.advance(rng.random_range(0..50_000));
            let logs = logs_of(&session);
            assert_eq!(*history_of(&logs).final_logs(), logs);
            for (entry, fate) in logs.fates() {
                assert!(
                    fate == EntryFate::Durable || !is_certain(&session, entry),
                    "seed {seed}: {entry:?}"
                );
            }
            divergent += usize::from(logs.rows.iter().all(|log| log.len() < logs.entries().len()));
        }
    }
    assert!(divergent > 1_000, "{divergent}");
}
