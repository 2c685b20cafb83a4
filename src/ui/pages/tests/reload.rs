//! Tests of restoring the saved simulation run after a browser reload.

use super::*;
use crate::script::SCENARIOS;
use crate::ui::pages::{SavedPosition, UrlParameters};
use crate::ui::tools::{scenarios, share};

/// Returns the state that the app keeps in browser storage: the run's recording in Base64, and the playback position.
pub(super) fn saved_state(page: &Page) -> (String, Option<SavedPosition>) {
    let code = page.player.session.save().to_base64url();
    let at = SavedPosition::capture(page, &code).to_text();
    (code, SavedPosition::from_text(&at))
}

impl Page {
    fn finish_opening(&mut self) {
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
    let mut previous = new_page(3);
    previous.advance(1_000_000);
    previous.send(Time::SeekByTenthOfWindow(false));
    let (code, at) = saved_state(&previous);
    let mut page = new_page(5);
    page.offer_last_run(&code, at.as_ref());
    page.send(share::Message::OpenRun("#r=AAAA".to_owned()));
    page.finish_opening();
    assert_eq!(page.position(), previous.position());
    assert_eq!(page.player.session.end(), previous.player.session.end());
}

#[test]
fn url_parameters_apply_to_a_fresh_run_if_the_saved_one_is_corrupt() {
    let open = |code: &str| {
        let mut fresh = new_page(3);
        let slow = UrlParameters::parse([("speed".to_owned(), "1/50".to_owned())]);
        fresh.url_parameters = Some(slow);
        fresh.restore_saved_run(code.to_owned(), None);
        fresh
    };
    let damaged = open("damaged");
    let error = damaged.tools.share.error().expect("restoring fails");
    assert_contains(error, "Could not restore");
    assert_eq!(damaged.url_parameters, None, "they are applied");
    // While a saved run is still being opened, the URL parameters stay pending.
    let mut long = new_page(5);
    long.advance(30_000_000);
    let opening = open(&saved_state(&long).0);
    assert!(opening.tools.share.replay_progress().is_some() && opening.url_parameters.is_some());
}
