//! Tests of puzzles: time freezes, move counts, hints, near misses and flakiness checks.

use super::{assert_next_event, parse, put, run_until_event, start_lesson};
use crate::{
    Guide, GuideEvent, HintOutcome, Lesson, StepPhase, compare_translation, find_flaky_puzzles,
};
use quorum_cluster::Action;
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// A puzzle with two goals: crash infra1, then write the key `name`.
const PUZZLE: &str = "---
title: T
minutes: 1
learn: L.
---
```quorum
start 3 members seed 7
wait until leader
wait until entry 1 is applied at all
```
## Do
Words.
```puzzle
goal infra1 is crashed | It is down.
almost infra2 is crashed | That is infra2.
hint Crash infra1.
goal value name = joe at 2 | Two have the name.
almost infra2 is crashed | Too few run.
hint Write a name.
unless log has put name joe at any
hint Write it through infra3.
```
```quorum
crash infra1
put name joe via infra3
wait until value name = joe at 2
```
";

fn crash(session: &mut Session, member: u64) {
    let member = NodeId(member);
    session.act(Action::Crash { member }).unwrap();
}

#[test]
fn time_freezes_before_the_first_move_and_at_each_goal() {
    let (mut guide, mut session) = start_lesson(PUZZLE);
    assert!(guide.is_puzzle() && guide.is_frozen());
    assert_eq!(guide.poll(&mut session), None);
    crash(&mut session, 1);
    let crashed = session.position();
    session.advance(9_000);
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::GoalReached));
    assert_eq!(session.position(), crashed, "time is rewound to the goal");
    assert!(guide.is_frozen() && !guide.is_exploring(&session));
    put(&mut session, "name", 3);
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::Unfrozen));
    assert_next_event(&mut guide, &mut session, GuideEvent::TaskCompleted);
    assert_eq!(session.position(), guide.solved_run().unwrap().end);
    assert!(guide.is_frozen(), "time freezes at the last goal");
    assert_eq!(
        (guide.move_count(&session), guide.reference_move_count()),
        (2, 2)
    );
    session.advance(1_000);
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::Unfrozen));
    assert_eq!(session.branches().count(), 2, "the lesson and the sandbox");
}

#[test]
fn time_keeps_running_if_waiting_reaches_the_next_goal() {
    let (mut guide, mut session) = start_lesson(PUZZLE);
    put(&mut session, "name", 3);
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::Unfrozen));
    crash(&mut session, 1);
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::GoalReached));
    assert!(!guide.is_frozen());
    assert_next_event(&mut guide, &mut session, GuideEvent::TaskCompleted);
}

#[test]
fn restart_resets_the_move_count_even_after_resume() {
    let (mut guide, mut session) = start_lesson(PUZZLE);
    crash(&mut session, 2);
    session.advance(9_000);
    guide.poll(&mut session);
    let mut session = session.save().replay().unwrap();
    let mut guide = Guide::resume(parse(PUZZLE), 0, &mut session).unwrap();
    assert_eq!(guide.move_count(&session), 1);
    assert!(guide.is_frozen(), "a resumed puzzle starts frozen");
    guide.restart_task(&mut session);
    assert_eq!(guide.move_count(&session), 0);
    assert_eq!(guide.phase(), StepPhase::Solving);
    assert_eq!(session.position(), guide.played_step().start);
    assert!(guide.is_frozen() && !guide.has_previous_attempt());
    crash(&mut session, 1);
    put(&mut session, "name", 3);
    while run_until_event(&mut guide, &mut session) != Some(GuideEvent::TaskCompleted) {}
    guide.restart_task(&mut session);
    assert_eq!((guide.move_count(&session), guide.solved_run()), (0, None));
}

#[test]
fn hints_skip_what_is_already_done() {
    let (mut guide, mut session) = start_lesson(PUZZLE);
    assert_eq!(guide.request_hint(&session), HintOutcome::Revealed);
    assert_eq!(guide.revealed_hints().len(), 1);
    assert!(!guide.has_hint(&session));
    assert_eq!(guide.request_hint(&session), HintOutcome::NoMoreHints);
    crash(&mut session, 1);
    guide.poll(&mut session);
    assert!(guide.revealed_hints().is_empty() && guide.has_hint(&session));

    // Isolate infra3, so that the write is appended to a log but cannot reach a quorum.
    let groups = vec![vec![NodeId(3)], vec![NodeId(1), NodeId(2)]];
    session.act(Action::Partition { groups }).unwrap();
    guide.request_hint(&session);
    assert!(hint_text(&guide).starts_with("Write a name."));
    let leader = session.world().leader().unwrap().id();
    put(&mut session, "name", leader.0);
    session.advance(9_000);
    guide.poll(&mut session);
    assert!(guide.revealed_hints().is_empty(), "the hint is obsolete");
    assert_eq!(guide.request_hint(&session), HintOutcome::Revealed);
    assert!(hint_text(&guide).starts_with("Write it through"));
}

fn hint_text(guide: &Guide) -> String {
    let hints = guide.revealed_hints();
    let spans = hints.iter().flat_map(|hint| hint.text.spans());
    spans.map(|span| span.text.as_str()).collect()
}

#[test]
fn help_advises_waiting_if_no_move_is_needed() {
    let (mut guide, mut session) = start_lesson(PUZZLE);
    crash(&mut session, 1);
    guide.poll(&mut session);
    assert_eq!(guide.request_hint(&session), HintOutcome::Revealed);
    put(&mut session, "name", 3);
    assert_eq!(guide.request_hint(&session), HintOutcome::Wait);
    assert_eq!(guide.revealed_hints().len(), 1, "no other hint");
}

#[test]
fn near_miss_text_belongs_to_the_next_goal() {
    let (mut guide, mut session) = start_lesson(PUZZLE);
    let why = |guide: &Guide, session: &Session| {
        guide.near_miss(session).map(|spans| spans[0].text.clone())
    };
    assert_eq!(why(&guide, &session), None);
    crash(&mut session, 2);
    assert_eq!(why(&guide, &session).unwrap(), "That is infra2.");
    crash(&mut session, 1);
    guide.poll(&mut session);
    assert_eq!(why(&guide, &session).unwrap(), "Too few run.");
}

#[test]
fn flaky_puzzle_gets_a_note_but_no_error() {
    assert_eq!(find_flaky_puzzles(&parse(PUZZLE)), []);
    // The isolated leader steps down after a while, sometimes before a new leader is elected.
    let source = |rest: &str| {
        format!(
            "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 5 members seed 4 with pre-vote off\n\
             wait until leader\nwait until entry 1 is applied at all\n```\n## Do\nWords.\n```{rest}\n```\n"
        )
    };
    let lucky =
        source("puzzle\ngoal 2 lead\n```\n```quorum\nisolate leader\nwait until 2 lead within 2s");
    let note = &find_flaky_puzzles(&parse(&lucky))[0];
    assert_eq!(note.line, 11);
    assert!(note.message.contains("is unreliable"), "{note}");
    assert!(note.message.ends_with("2 lead"), "{note}");
    assert_eq!(crate::check(&parse(&lucky)), []);
    let task = lucky.replace("```puzzle", "```do");
    assert_eq!(find_flaky_puzzles(&parse(&task)), []);
    let brief = source(
        "puzzle\ngoal any is candidate\n```\n```quorum\ntime-out follower:1\nwait until any is candidate within 2s",
    );
    let note = &find_flaky_puzzles(&parse(&brief))[0];
    assert!(note.message.contains("met only briefly"), "{note}");
}

#[test]
fn almost_and_unless_lines_are_validated() {
    let errors_for = |from: &str, to: &str| {
        let errors = Lesson::parse(&PUZZLE.replace(from, to)).unwrap_err();
        errors.render("lesson")
    };
    assert!(errors_for("```puzzle", "```do").contains("allowed only in a `puzzle`"));
    assert!(errors_for(" | That is infra2.", "").contains("why this does not count"));
    let errors = errors_for("goal infra1", "unless leader\ngoal infra1");
    assert!(errors.contains("must follow a `hint`"));
    assert!(errors_for("almost infra2", "almost infar2").contains("infar2"));
    let other = PUZZLE.replace("That is infra2.", "Esse é o infra2.");
    assert_eq!(compare_translation(&parse(PUZZLE), &parse(&other)), []);
    for (from, to) in [
        ("almost infra2", "almost infra3"),
        ("joe at any", "ann at any"),
    ] {
        let other = PUZZLE.replace(from, to);
        assert_eq!(
            compare_translation(&parse(PUZZLE), &parse(&other))[0].line,
            11
        );
    }
}
