//! Puzzles: time waits for the learner, help comes when it is asked for, and what is solved stays solved.

use super::{begin, put, read, watch};
use crate::{Guide, GuideEvent, Help, Lesson, Phase, compare_puzzles, notes};
use quorum_cluster::Action;
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// First infra1 has to crash, and then somebody writes a name.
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

fn solving(text: &str) -> (Guide, Session) {
    let (mut guide, mut session) = begin(text);
    guide.read_file(text, &mut session);
    (guide, session)
}

fn crash(session: &mut Session, member: u64) {
    let member = NodeId(member);
    session.act(Action::Crash { member }).unwrap();
}

#[test]
fn time_stands_still_until_the_first_move_and_where_a_goal_is_reached() {
    let (mut guide, mut session) = solving(PUZZLE);
    assert!(guide.is_puzzle() && guide.is_still());
    assert_eq!(guide.watch(&mut session), None);
    crash(&mut session, 1);
    let crashed = session.position();
    session.advance(9_000);
    assert_eq!(guide.watch(&mut session), Some(GuideEvent::Reached));
    assert_eq!(
        session.position(),
        crashed,
        "what has passed since is taken back"
    );
    assert!(guide.is_still() && !guide.is_exploring(&session));
    put(&mut session, "name", 3);
    assert_eq!(guide.watch(&mut session), Some(GuideEvent::Moved));
    assert_eq!(watch(&mut guide, &mut session), Some(GuideEvent::Done));
    assert_eq!(session.position(), guide.done().unwrap().end);
    assert!(guide.is_still(), "the picture shows what the goal says");
    assert_eq!((guide.moves(&session), guide.fewest_moves()), (2, 2));
    session.advance(1_000);
    assert_eq!(guide.watch(&mut session), Some(GuideEvent::Moved));
    assert_eq!(
        session.branches().count(),
        2,
        "the lesson's and the learner's"
    );
}

#[test]
fn where_the_next_goal_needs_only_time_nobody_has_to_press_play() {
    let (mut guide, mut session) = solving(PUZZLE);
    put(&mut session, "name", 3);
    assert_eq!(guide.watch(&mut session), Some(GuideEvent::Moved));
    crash(&mut session, 1);
    assert_eq!(guide.watch(&mut session), Some(GuideEvent::Reached));
    assert!(!guide.is_still());
    assert_eq!(watch(&mut guide, &mut session), Some(GuideEvent::Done));
}

#[test]
fn whoever_starts_again_has_made_no_move_also_after_a_break() {
    let (mut guide, mut session) = solving(PUZZLE);
    crash(&mut session, 2);
    session.advance(9_000);
    guide.watch(&mut session);
    let mut session = session.save().replay().unwrap();
    let mut guide = Guide::resume(read(PUZZLE), 0, &mut session).unwrap();
    guide.read_file(PUZZLE, &mut session);
    assert_eq!(guide.moves(&session), 1);
    assert!(guide.is_still(), "whoever comes back looks first");
    guide.start_again(&mut session);
    assert_eq!((guide.moves(&session), guide.phase()), (0, Phase::Doing));
    assert_eq!(session.position(), guide.place().from);
    assert!(guide.is_still() && !guide.has_own_run());
    crash(&mut session, 1);
    put(&mut session, "name", 3);
    while watch(&mut guide, &mut session) != Some(GuideEvent::Done) {}
    guide.start_again(&mut session);
    assert_eq!((guide.moves(&session), guide.done()), (0, None));
}

#[test]
fn hints_are_about_what_is_missing() {
    let (mut guide, mut session) = solving(PUZZLE);
    assert_eq!(guide.help(&session), Help::Hint);
    assert_eq!(guide.hints().len(), 1);
    assert!(!guide.has_hint(&session));
    assert_eq!(guide.help(&session), Help::Nothing);
    crash(&mut session, 1);
    guide.watch(&mut session);
    assert!(guide.hints().is_empty() && guide.has_hint(&session));

    // A write that is in a log, but at no majority, since infra3 is alone.
    let groups = vec![vec![NodeId(3)], vec![NodeId(1), NodeId(2)]];
    session.act(Action::Partition { groups }).unwrap();
    guide.help(&session);
    assert!(said(&guide).starts_with("Write a name."));
    let leader = session.world().leader().unwrap().id();
    put(&mut session, "name", leader.0);
    session.advance(9_000);
    guide.watch(&mut session);
    assert!(guide.hints().is_empty(), "that is done");
    assert_eq!(guide.help(&session), Help::Hint);
    assert!(said(&guide).starts_with("Write it through"));
}

fn said(guide: &Guide) -> String {
    let hints = guide.hints();
    let spans = hints.iter().flat_map(|hint| hint.text.spans());
    spans.map(|span| span.text.as_str()).collect()
}

#[test]
fn whoever_has_done_enough_is_told_to_wait() {
    let (mut guide, mut session) = solving(PUZZLE);
    crash(&mut session, 1);
    guide.watch(&mut session);
    assert_eq!(guide.help(&session), Help::Hint);
    put(&mut session, "name", 3);
    assert_eq!(guide.help(&session), Help::Time);
    assert_eq!(guide.hints().len(), 1, "no other hint");
}

#[test]
fn an_attempt_that_does_not_count_is_explained_by_the_goal_that_is_missing() {
    let (mut guide, mut session) = solving(PUZZLE);
    let why = |guide: &Guide, session: &Session| {
        guide.near_miss(session).map(|spans| spans[0].text.clone())
    };
    assert_eq!(why(&guide, &session), None);
    crash(&mut session, 2);
    assert_eq!(why(&guide, &session).unwrap(), "That is infra2.");
    crash(&mut session, 1);
    guide.watch(&mut session);
    assert_eq!(why(&guide, &session).unwrap(), "Too few run.");
}

#[test]
fn a_puzzle_that_needs_luck_gets_a_note_and_no_flaw() {
    assert_eq!(notes(&read(PUZZLE), PUZZLE), []);
    // The old leader gives up after a while, sometimes before there is a new one.
    let two = |rest: &str| {
        format!(
            "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 5 members seed 4 with pre-vote off\n\
             wait until leader\nwait until entry 1 is applied at all\n```\n## Do\nWords.\n```{rest}\n```\n"
        )
    };
    let lucky =
        two("puzzle\ngoal 2 lead\n```\n```quorum\nisolate leader\nwait until 2 lead within 2s");
    let said = &notes(&read(&lucky), &lucky)[0];
    assert_eq!(said.line, 11);
    assert!(
        said.message.contains("is unreliable") && said.message.ends_with("2 lead"),
        "{said}"
    );
    assert_eq!(crate::check(&read(&lucky)), []);
    let task = lucky.replace("```puzzle", "```do");
    assert_eq!(notes(&read(&task), &task), []);
    let brief = two(
        "puzzle\ngoal any is candidate\n```\n```quorum\ntime-out follower:1\nwait until any is candidate within 2s",
    );
    let said = &notes(&read(&brief), &brief)[0];
    assert!(said.message.contains("met only briefly"), "{said}");
}

#[test]
fn what_a_puzzle_says_beside_its_task_is_checked() {
    let wrong = |from: &str, to: &str| {
        let errors = Lesson::parse(&PUZZLE.replace(from, to)).unwrap_err();
        errors.render("lesson")
    };
    assert!(wrong("```puzzle", "```do").contains("allowed only in a `puzzle`"));
    assert!(wrong(" | That is infra2.", "").contains("why this does not count"));
    assert!(wrong("goal infra1", "unless leader\ngoal infra1").contains("must follow a `hint`"));
    assert!(wrong("almost infra2", "almost infar2").contains("infar2"));
    let other = PUZZLE.replace("That is infra2.", "Esse é o infra2.");
    assert_eq!(compare_puzzles(PUZZLE, &other), []);
    for (from, to) in [
        ("almost infra2", "almost infra3"),
        ("joe at any", "ann at any"),
    ] {
        let other = PUZZLE.replace(from, to);
        assert_eq!(compare_puzzles(PUZZLE, &other)[0].line, 11);
    }
}
