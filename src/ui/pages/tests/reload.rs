//! Tests of restoring the saved simulation run after a browser reload.

use super::*;
use crate::ui::storage::{RunSlot, StoredRun};
use crate::ui::tools::{scenarios, share};
use quorum_script::SCENARIOS;

/// Returns the state that the app keeps in browser storage: the run's recording in Base64, and the playback position.
pub(super) fn saved_state(page: &Page) -> (String, Option<SavedPosition>) {
    let code = page.player.session.save().to_base64url();
    let at = page.run_encoder().position(&code).to_text();
    (code, SavedPosition::from_text(&at))
}

impl Page {
    pub(super) fn restore_saved_run(&mut self, code: String, position: Option<SavedPosition>) {
        let state = position.map(|it| it.to_text()).unwrap_or_default();
        self.open_stored_run(StoredRun::from_fields(
            RunSlot::Workbench,
            [code, state, String::new(), String::new(), String::new()],
        ));
        self.refresh();
    }

    pub(super) fn finish_opening(&mut self) {
        while self.tools.share.replay_progress().is_some() {
            self.send(share::Message::ContinueOpening(10_000));
        }
    }
}

/// Simulates a browser reload: returns a new page restored from the saved state of `previous`.
pub(super) fn reloaded(previous: &Page) -> Page {
    let (code, at) = saved_state(previous);
    let mut fresh = new_page(5);
    fresh.restore_saved_run(code, at);
    fresh.finish_opening();
    fresh
}

/// Returns a page that has opened the `leader-crash` scenario and advanced partway through it.
fn scenario_page() -> Page {
    let mut page = new_page(3);
    page.send(toggle(ViewId::Scenarios));
    let mut all = SCENARIOS.iter();
    let scenario = all.find(|scenario| scenario.name == "leader-crash");
    page.send(scenarios::Message::Open(scenario.unwrap()));
    for _ in 0..6 {
        page.send(scenarios::Message::NextStep);
    }
    page
}

#[test]
fn reload_restores_the_run_and_its_playback_state() {
    let mut page = new_page(3);
    page.advance(1_000_000);
    page.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(2)));
    page.advance(500_000);
    page.send(fixed_speed(9));
    for playing in [true, false] {
        let restored = reloaded(&page);
        assert_eq!(restored.position(), page.position());
        assert_eq!(restored.player.playback.speed, Speed::from_index(9));
        assert_eq!(restored.player.playback.is_playing, playing);
        let hash = page.player.session.trace_hash();
        assert_eq!(restored.player.session.trace_hash(), hash);
        page.send(Time::TogglePlay);
    }
}

#[test]
fn reload_restores_the_scenario_and_the_sidebar() {
    let mut page = scenario_page();
    for open in [true, false] {
        let restored = reloaded(&page);
        let watched = restored.tools.scenarios.to_saved(&restored.player);
        assert!(watched.is_some());
        assert_eq!(watched, page.tools.scenarios.to_saved(&page.player));
        assert_eq!(restored.layout.sidebar_open, open);
        page.send(layout::Message::ToggleSidebar);
    }
}

#[test]
fn return_to_scenario_works_after_a_reload() {
    let mut page = scenario_page();
    let script = page.player.session.current_branch();
    page.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(1)));
    assert_ne!(page.player.session.current_branch(), script);
    let mut restored = reloaded(&page);
    restored.send(scenarios::Message::ReturnToScript);
    let first = restored.player.session.branches().next().unwrap();
    assert_eq!(restored.player.session.current_branch(), first.id);
}

#[test]
fn run_without_a_scenario_has_none_after_a_reload() {
    let restored = reloaded(&new_page(3));
    assert!(
        restored
            .tools
            .scenarios
            .to_saved(&restored.player)
            .is_none()
    );
}

#[test]
fn invalid_link_falls_back_to_the_saved_run() {
    for (url, link) in [("?workbench", "#r=AAAA"), ("", "?playground=home#r=AAAA")] {
        let mut tab = Tab::open(url);
        tab.write("mine");
        tab.send(Navigation::Press(Control::Step(false)));
        let before = (tab.position(), tab.player.session.end());
        tab.follow_link(link);
        assert_eq!((tab.position(), tab.player.session.end()), before);
        assert!(tab.tools.share.error().is_some() && !tab.has_notice());
        assert_eq!(tab.url(), url);
    }
}

#[test]
fn url_parameters_apply_to_a_fresh_run_if_the_saved_one_is_corrupt() {
    let mut tab = Tab::open("");
    tab.local.insert("quorum.run", "damaged");
    tab.follow_link("?workbench&speed=1/50");
    assert_contains(tab.tools.share.error().unwrap(), "Could not restore");
    assert_eq!(tab.player.playback.speed.label(), "1/50×");
    tab.reload();
    assert_eq!(tab.tools.share.error(), None, "it is not retried");
    assert_eq!(tab.recent_labels(), ["Unreadable run"]);
    // They also wait for a run that takes long to open.
    tab.advance(100_000_000);
    tab.follow_link("?workbench&speed=1/20");
    assert_eq!(tab.player.playback.speed.label(), "1/20×");
}
