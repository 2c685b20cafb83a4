//! A puzzle as a learner solves it.

use super::lesson::learning;
use super::*;
use crate::lessons::StepPhase;
use crate::ui::tools::lesson;
use std::collections::BTreeSet;

#[test]
fn a_puzzle_counts_the_moves_and_takes_them_back() {
    const MOVES: &str = "[data-testid=moves]";
    let mut page = learning("two-leaders");
    let leader = page.run.session.world().leader().unwrap().id();
    let other = page.run.frame.ids.iter().copied().find(|id| *id != leader);
    assert_eq!(page.text(MOVES), "Your moves: 0");
    page.send(Control::Switch(Command::Crash, other.unwrap()));
    assert_eq!(page.text(MOVES), "Your moves: 1");
    page.send(Time::Undo);
    assert_eq!(page.text(MOVES), "Your moves: 0");
    page.send(Control::Switch(Command::Isolate, leader));
    page.run.playback.playing = true;
    page.watch(StepPhase::Done { by_learner: true });
    assert_eq!(
        page.text(MOVES),
        "Your moves: 1. You found the shortest solution."
    );
    assert!(page.text(".seen").contains("different terms"));
}

#[test]
fn a_puzzle_can_always_be_started_again() {
    const MOVES: &str = "[data-testid=moves]";
    let mut page = learning("stop-four");
    page.send(Control::Switch(Command::Crash, NodeId(1)));
    page.frame_after(100_000);
    assert_eq!(page.text(MOVES), "Your moves: 1");
    let (code, at) = visits::kept(&page);
    let progress = page.tools.lesson.progress.clone();
    let mut page = super::page(5);
    page.tools.lesson.progress = progress;
    page.tools
        .lesson
        .keep(crate::ui::pages::saved_run(&code, at.as_ref()));
    page.send(lesson::Message::Open("stop-four".to_owned()));
    page.load();
    assert_eq!(
        page.text(MOVES),
        "Your moves: 1",
        "a reload takes nothing back"
    );
    let again = |page: &Page| page.text(".moves").contains("Start again");
    assert!(again(&page));
    page.send(lesson::Message::StartAgain);
    assert_eq!(page.text(MOVES), "Your moves: 0");
    assert!(!page.drawn().has(".exploring"));

    // Whoever goes back before the beginning is told so, and has the same button.
    page.run.go_to(crate::sim::SimTime(1_000));
    page.refresh();
    assert!(again(&page) && page.text("[data-testid=hint]").contains("exploring"));
    assert!(!page.drawn().has(".exploring"), "there is no second one");
    page.send(lesson::Message::StartAgain);
    page.send(lesson::Message::ShowMe);
    page.watch(StepPhase::Done { by_learner: false });
    assert!(again(&page));
}

#[test]
fn a_solved_puzzle_shows_what_it_says_until_somebody_goes_on() {
    let mut page = learning("two-leaders");
    let leader = page.run.session.world().leader().unwrap().id();
    let here = page.run.session.now();
    page.frame_after(1_000_000);
    assert_eq!(
        page.run.session.now(),
        here,
        "time waits for the first move"
    );
    page.send(Control::Switch(Command::Isolate, leader));
    page.watch(StepPhase::Done { by_learner: true });
    for _ in 0..100 {
        page.frame_after(100_000);
    }
    let done = page.run.session.now();
    let drawn = page.drawn();
    let leaders = drawn.attributes(".member[data-role=leader]", "data-member");
    assert_eq!(
        leaders.iter().collect::<BTreeSet<_>>().len(),
        2,
        "{leaders:?}"
    );
    page.send(Time::Play);
    page.frame_after(100_000);
    assert!(page.run.session.now() > done);
}

#[test]
fn hints_of_a_puzzle_come_when_they_are_asked_for() {
    let mut page = learning("two-leaders");
    for _ in 0..900 {
        page.frame_after(100_000);
    }
    assert!(!page.drawn().has("[data-testid=hint]"));
    let button = |page: &Page| page.drawn().texts(".moves button")[0].clone();
    for words in ["must not find out", "doesn't know right away", "Isolate"] {
        assert_eq!(button(&page), "Hint");
        page.send(lesson::Message::Hint);
        assert!(page.text("[data-testid=hint]").contains(words));
        assert!(page.tools.lesson.said.contains(words));
    }
    assert_eq!(button(&page), "Show me");
    page.send(lesson::Message::StartAgain);
    let leader = page.run.session.world().leader().unwrap().id();
    page.send(Control::Switch(Command::Isolate, leader));
    page.send(lesson::Message::Hint);
    assert!(
        page.text("[data-testid=hint]")
            .contains("Let the simulation run")
    );
}

#[test]
fn whoever_almost_solves_a_puzzle_reads_why_it_does_not_count() {
    let mut page = learning("two-leaders");
    let leader = page.run.session.world().leader().unwrap().id();
    page.send(Control::Switch(Command::Crash, leader));
    let why = "A crashed member can't act as leader. Keep the old leader running.";
    assert_eq!(page.text("[data-testid=almost]"), why);
    assert_eq!(page.tools.lesson.said, why);
    page.send(lesson::Message::StartAgain);
    assert!(!page.drawn().has("[data-testid=almost]"));
}
