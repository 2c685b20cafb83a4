//! Two runs side by side.

use super::*;
use crate::cluster::Action;
use crate::ui::run::Effect;
use crate::ui::tools::what_if;

/// A run of three members, beside the one with a network that is five times as slow.
fn both() -> Page {
    let mut page = page(3);
    page.advance(1_000_000);
    let mut others = page.run.session.options().clone();
    others.network.latency_us *= 5;
    let seed = page.run.session.seed();
    page.run.ask(Effect::Compare(Box::new(others), seed));
    page.carry_out();
    play(&mut page);
    page.send(what_if::Message::Both);
    page
}

/// Finishes all background work.
fn play(page: &mut Page) {
    while let Some((next, _)) = page.background() {
        page.update(next);
    }
}

fn other(page: &Page) -> &Session {
    &page.tools.what_if.other().expect("it is watched").session
}

#[test]
fn the_focus_goes_to_the_comparison_that_somebody_has_begun() {
    let mut page = page(3);
    let others = Box::new(page.run.session.options().clone());
    page.run.ask(Effect::Compare(others, 8));
    page.carry_out();
    assert_eq!(page.focused(), Some(ViewId::WhatIf.row().focus));
}

#[test]
fn both_runs_have_one_playhead() {
    let mut page = both();
    assert_eq!(page.layout.stage, ViewId::Both);
    for _ in 0..5 {
        page.frame_after(400_000);
        assert_eq!(other(&page).now(), page.run.session.now());
    }
    page.send(Time::Start);
    assert_eq!(other(&page).now(), page.run.session.now());
    assert_eq!(page.run.session.steps(), 0);
}

#[test]
fn what_is_done_in_the_run_is_done_in_the_other_one() {
    let mut page = both();
    let leader = page.run.session.world().leader().unwrap().id();
    page.run.playback.playing = false;
    page.send(Control::Switch(Command::Crash, leader));
    play(&mut page);
    let actions = other(&page).recording().actions;
    assert!(
        matches!(actions[..], [ref only] if matches!(only.action, Action::Crash { .. })),
        "{actions:?}"
    );
    assert_eq!(other(&page).now(), page.run.session.now());
}

#[test]
fn nobody_does_anything_in_the_other_run_alone_and_it_leaves_with_its_run() {
    let mut page = both();
    assert!(
        !page
            .tools
            .what_if
            .other()
            .unwrap()
            .allowed
            .permits_action(&Action::Heal)
    );
    let next = Session::new(WorldOptions::with_members(3), 9).unwrap();
    page.run.ask(Effect::Adopt(Box::new(next), true));
    page.carry_out();
    assert!(page.tools.what_if.other().is_none());
}

#[test]
fn both_runs_speak_the_language_of_the_page() {
    let mut page = both();
    page.run.playback.playing = false;
    let words = |page: &Page| {
        let other = page.tools.what_if.other().expect("it is watched");
        other.frame.names.plain_text(&other.frame.sentence)
    };
    let english = words(&page);
    page.send(layout::Message::Speak(Language::Portuguese));
    let portuguese = words(&page);
    page.send(layout::Message::Speak(Language::English));
    assert_ne!(portuguese, english);
    assert_eq!(words(&page), english);
}

#[test]
fn watching_the_other_run_keeps_the_comparison_and_offers_the_way_back() {
    let mut page = both();
    let (options, position) = (
        page.run.session.options().clone(),
        page.run.session.position(),
    );
    page.send(what_if::Message::Watch);
    assert_ne!(*page.run.session.options(), options);
    assert!(page.drawn().has(".what-if table"));
    assert!(
        page.text("[data-testid=what-if-away]")
            .contains("Back to your run")
    );
    page.send(what_if::Message::Back);
    assert_eq!(
        (page.run.session.options(), page.run.session.position()),
        (&options, position)
    );
    assert!(page.drawn().has(".what-if table") && !page.drawn().has("[data-testid=what-if-away]"));
    // Any other run ends the comparison.
    page.send(what_if::Message::Watch);
    let next = Session::new(WorldOptions::with_members(3), 9).unwrap();
    page.run.ask(Effect::Adopt(Box::new(next), false));
    page.carry_out();
    assert!(!page.drawn().has(".what-if table"));
}

#[test]
fn columns_of_medians_are_headed_by_the_settings() {
    let mut page = both();
    let headings = |page: &Page| page.drawn().texts(".what-if thead th");
    assert_eq!(headings(&page), ["this run", "other run"]);
    assert_eq!(
        page.text("[data-testid=what-if-safety]"),
        "No run violates a safety property."
    );
    page.send(what_if::Message::Many);
    play(&mut page);
    assert_eq!(headings(&page), ["these settings", "other settings"]);
}
