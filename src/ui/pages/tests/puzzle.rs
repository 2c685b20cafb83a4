//! Tests of solving a puzzle: the move count, hints, near misses and restarting.

use super::lesson::{lesson_page, reloaded_lesson};
use super::*;
use crate::ui::tools::lesson;
use quorum_lessons::StepPhase;
use std::collections::BTreeSet;

const MOVES: &str = "[data-testid=moves]";

#[test]
fn puzzle_counts_moves_and_undo_decrements_the_count() {
    let mut page = lesson_page("two-leaders");
    let leader = page.leader_id();
    let mut members = page.player.frame().member_ids.iter().copied();
    let other = members.find(|id| *id != leader);
    assert_eq!(page.text(MOVES), "Your moves: 0");
    page.send(PlayerMessage::ToggleFault(Command::Crash, other.unwrap()));
    assert_eq!(page.text(MOVES), "Your moves: 1");
    page.send(Time::Undo);
    assert_eq!(page.text(MOVES), "Your moves: 0");
    page.send(PlayerMessage::ToggleFault(Command::Isolate, leader));
    page.player.playback.is_playing = true;
    page.play_to_phase(StepPhase::Done { by_student: true });
    let moves = page.text(MOVES);
    assert_eq!(moves, "Your moves: 1. You found the shortest solution.");
    assert!(page.text(".seen").contains("different terms"));
}

#[test]
fn a_puzzle_can_always_be_started_again() {
    let mut page = lesson_page("stop-four");
    page.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(1)));
    page.frame_after(100_000);
    assert_eq!(page.text(MOVES), "Your moves: 1");
    let mut page = reloaded_lesson(&page, "stop-four");
    assert_eq!(page.text(MOVES), "Your moves: 1", "a reload keeps moves");
    let can_restart = |page: &Page| page.text(".moves").contains("Start again");
    assert!(can_restart(&page));
    page.send(lesson::Message::RestartPuzzle);
    assert_eq!(page.text(MOVES), "Your moves: 0");
    assert!(!page.dom().has(".exploring"));

    // Seeking to before the puzzle's start shows a hint about it, and the same restart button.
    page.player.seek_time(quorum_sim::SimTime(1_000));
    page.refresh();
    assert!(can_restart(&page) && page.text("[data-testid=hint]").contains("exploring"));
    assert!(!page.dom().has(".exploring"), "there is no second notice");
    page.send(lesson::Message::RestartPuzzle);
    page.send(lesson::Message::ShowSolution);
    page.play_to_phase(StepPhase::Done { by_student: false });
    assert!(can_restart(&page));
}

#[test]
fn solved_puzzle_holds_the_goal_state_until_play() {
    let mut page = lesson_page("two-leaders");
    let leader = page.leader_id();
    let before = page.player.session.now();
    page.frame_after(1_000_000);
    assert_eq!(page.player.session.now(), before, "time waits for a move");
    page.send(PlayerMessage::ToggleFault(Command::Isolate, leader));
    page.play_to_phase(StepPhase::Done { by_student: true });
    for _ in 0..100 {
        page.frame_after(100_000);
    }
    let done = page.player.session.now();
    let dom = page.dom();
    let leaders = dom.attributes(".member[data-role=leader]", "data-member");
    assert_eq!(BTreeSet::from_iter(&leaders).len(), 2, "{leaders:?}");
    page.send(Time::TogglePlay);
    page.frame_after(100_000);
    assert!(page.player.session.now() > done);
}

#[test]
fn puzzle_hints_appear_only_on_request() {
    let mut page = lesson_page("two-leaders");
    for _ in 0..900 {
        page.frame_after(100_000);
    }
    assert!(!page.dom().has("[data-testid=hint]"));
    let button = |page: &Page| page.dom().texts(".moves button")[0].clone();
    for hint in ["must not find out", "doesn't know right away", "Isolate"] {
        assert_eq!(button(&page), "Hint");
        page.send(lesson::Message::Hint);
        assert!(page.text("[data-testid=hint]").contains(hint));
        assert!(page.tools.lesson.announcement.contains(hint));
    }
    assert_eq!(button(&page), "Show me");
    page.send(lesson::Message::RestartPuzzle);
    let leader = page.leader_id();
    page.send(PlayerMessage::ToggleFault(Command::Isolate, leader));
    page.send(lesson::Message::Hint);
    assert_contains(&page.text("[data-testid=hint]"), "Let the simulation run");
}

#[test]
fn near_miss_explains_why_it_does_not_count() {
    let mut page = lesson_page("two-leaders");
    let leader = page.leader_id();
    page.send(PlayerMessage::ToggleFault(Command::Crash, leader));
    let why = "A crashed member can't act as leader. Keep the old leader running.";
    assert_eq!(page.text("[data-testid=almost]"), why);
    assert_eq!(page.tools.lesson.announcement, why);
    page.send(lesson::Message::RestartPuzzle);
    assert!(!page.dom().has("[data-testid=almost]"));
}
