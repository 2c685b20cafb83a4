//! Tests of the what-if comparison, which shows two simulation runs side by side.

use super::*;
use crate::ui::player::Player;
use crate::ui::tools::what_if;
use quorum_cluster::Action;

/// Returns a page that compares a three-member run with a variant that has five times the network latency.
fn side_by_side_page() -> Page {
    let mut page = new_page(3);
    page.advance(1_000_000);
    let mut options = page.player.session.options().clone();
    options.network.latency_us *= 5;
    let seed = page.player.session.seed();
    emit_and_apply(&mut page, Effect::StartWhatIf(Box::new(options), seed));
    finish_tasks(&mut page);
    page.send(what_if::Message::ShowSideBySide);
    page
}

fn emit_and_apply(page: &mut Page, effect: Effect) {
    page.player.emit(effect);
    page.apply_effects();
}

fn finish_tasks(page: &mut Page) {
    while let Some((next, _)) = page.next_tool_work_message() {
        page.update(next);
    }
}

fn other_player(page: &Page) -> &Player {
    page.tools.what_if.variant_player().unwrap()
}

#[test]
fn starting_a_comparison_moves_the_focus_to_it() {
    let mut page = new_page(3);
    let options = Box::new(page.player.session.options().clone());
    emit_and_apply(&mut page, Effect::StartWhatIf(options, 8));
    let panel = ViewId::WhatIf.info().focus_selector;
    assert_eq!(page.focus_selector(), Some(panel));
}

#[test]
fn both_runs_share_one_playhead() {
    let mut page = side_by_side_page();
    assert_eq!(page.layout.stage_view, ViewId::SideBySide);
    for _ in 0..5 {
        page.frame_after(400_000);
        assert_eq!(other_player(&page).session.now(), page.player.session.now());
    }
    page.send(Time::SeekToStart);
    assert_eq!(other_player(&page).session.now(), page.player.session.now());
    assert_eq!(page.player.session.steps(), 0);
}

#[test]
fn actions_are_mirrored_in_the_other_run() {
    let mut page = side_by_side_page();
    let leader = page.leader_id();
    page.player.playback.is_playing = false;
    page.send(PlayerMessage::ToggleFault(Command::Crash, leader));
    finish_tasks(&mut page);
    let actions = other_player(&page).session.recording().actions;
    assert!(
        matches!(actions[..], [ref only] if matches!(only.action, Action::Crash { .. })),
        "{actions:?}"
    );
    assert_eq!(other_player(&page).session.now(), page.player.session.now());
}

#[test]
fn other_run_is_read_only_and_closes_with_the_main_run() {
    let mut page = side_by_side_page();
    let permissions = &other_player(&page).permissions;
    assert!(!permissions.permits_action(&Action::Heal));
    let next = Session::new(WorldOptions::with_members(3), 9).unwrap();
    emit_and_apply(&mut page, Effect::ReplaceSession(Box::new(next), true));
    assert!(page.tools.what_if.variant_player().is_none());
}

#[test]
fn other_run_follows_the_ui_language() {
    let mut page = side_by_side_page();
    page.player.playback.is_playing = false;
    let status_text = |page: &Page| {
        let other = other_player(page);
        other.frame().names.plain_text(&other.frame().status_line)
    };
    let english = status_text(&page);
    page.send(layout::Message::SetLanguage(Language::Portuguese));
    let portuguese = status_text(&page);
    page.send(layout::Message::SetLanguage(Language::English));
    assert_ne!(portuguese, english);
    assert_eq!(status_text(&page), english);
}

#[test]
fn watching_the_other_run_keeps_the_comparison_and_offers_the_way_back() {
    let mut page = side_by_side_page();
    let (options, position) = (page.player.session.options().clone(), page.position());
    page.send(what_if::Message::OpenVariant);
    assert_ne!(*page.player.session.options(), options);
    assert!(page.dom().has(".what-if table"));
    assert_contains(&page.text("[data-testid=what-if-away]"), "Back to your run");
    page.send(what_if::Message::ReturnToOriginal);
    assert_eq!(page.player.session.options(), &options);
    assert_eq!(page.position(), position);
    assert!(page.dom().has(".what-if table") && !page.dom().has("[data-testid=what-if-away]"));
    // Opening any other run ends the comparison.
    page.send(what_if::Message::OpenVariant);
    let next = Session::new(WorldOptions::with_members(3), 9).unwrap();
    emit_and_apply(&mut page, Effect::ReplaceSession(Box::new(next), false));
    assert!(!page.dom().has(".what-if table"));
}

#[test]
fn columns_of_medians_are_headed_by_the_settings() {
    let mut page = side_by_side_page();
    let headings = |page: &Page| page.dom().texts(".what-if thead th");
    assert_eq!(headings(&page), ["this run", "other run"]);
    let safety = page.text("[data-testid=what-if-safety]");
    assert_eq!(safety, "No run violates a safety property.");
    page.send(what_if::Message::RunManySeeds);
    finish_tasks(&mut page);
    assert_eq!(headings(&page), ["these settings", "other settings"]);
}
