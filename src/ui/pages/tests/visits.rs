//! A page that is left and loaded again.

use super::*;
use crate::script::SCENARIOS;
use crate::ui::pages::SavedPosition;
use crate::ui::pages::UrlParameters;
use crate::ui::tools::{scenarios, share};

/// What the browser stores of a page.
pub(super) fn kept(page: &Page) -> (String, Option<SavedPosition>) {
    let code = page.run.session.save().to_base64url();
    let at = SavedPosition::of(page, &code).to_text();
    (code, SavedPosition::from_text(&at))
}

impl Page {
    fn finish_opening(&mut self) {
        while self.tools.share.progress().is_some() {
            self.send(share::Message::GoOn(10_000));
        }
    }
}

/// The page after it was left and loaded again.
pub(super) fn reloaded(left: &Page) -> Page {
    let (code, at) = kept(left);
    let mut fresh = page(5);
    fresh.restore(code, at);
    fresh.finish_opening();
    fresh
}

/// A page on which a scenario is watched, at its fourth statement.
fn watching() -> Page {
    let mut page = page(3);
    page.send(toggle(ViewId::Scenarios));
    let mut all = SCENARIOS.iter();
    let scenario = all.find(|scenario| scenario.name == "leader-crash");
    page.send(scenarios::Message::Watch(scenario.unwrap()));
    for _ in 0..6 {
        page.send(scenarios::Message::Next);
    }
    page
}

#[test]
fn the_run_goes_on_as_it_was_left() {
    let mut page = page(3);
    page.advance(1_000_000);
    page.send(Control::Switch(Command::Crash, NodeId(2)));
    page.advance(500_000);
    page.send(Time::Speed(9));
    for playing in [true, false] {
        let again = reloaded(&page);
        assert_eq!(again.run.session.position(), page.run.session.position());
        assert_eq!(again.run.playback.speed, Speed::at(9));
        assert_eq!(again.run.playback.playing, playing);
        assert_eq!(
            again.run.session.trace_hash(),
            page.run.session.trace_hash()
        );
        page.send(Time::Play);
    }
}

#[test]
fn the_scenario_is_there_again_and_so_is_the_sidebar() {
    let mut page = watching();
    for open in [true, false] {
        let again = reloaded(&page);
        let watched = again.tools.scenarios.watched(&again.run);
        assert!(watched.is_some());
        assert_eq!(watched, page.tools.scenarios.watched(&page.run));
        assert_eq!(again.layout.sidebar_open, open);
        page.send(layout::Message::ToggleSidebar);
    }
}

#[test]
fn the_way_back_to_the_scenario_is_there_again() {
    let mut page = watching();
    let script = page.run.session.current_branch();
    page.send(Control::Switch(Command::Crash, NodeId(1)));
    assert_ne!(page.run.session.current_branch(), script);
    let mut again = reloaded(&page);
    again.send(scenarios::Message::Return);
    let first = again.run.session.branches().next().unwrap();
    assert_eq!(again.run.session.current_branch(), first.id);
}

#[test]
fn a_run_without_a_scenario_has_none_afterwards() {
    let again = reloaded(&page(3));
    assert!(again.tools.scenarios.watched(&again.run).is_none());
}

#[test]
fn after_a_damaged_link_the_run_of_the_last_visit_is_where_it_was() {
    let mut left = page(3);
    left.advance(1_000_000);
    left.send(Time::Page(false));
    let (code, at) = kept(&left);
    let mut page = page(5);
    page.keep_last_visit(&code, at.as_ref());
    page.send(share::Message::Open("#r=AAAA".to_owned()));
    page.finish_opening();
    assert_eq!(page.run.session.position(), left.run.session.position());
    assert_eq!(page.run.session.end(), left.run.session.end());
}

#[test]
fn the_address_counts_for_the_first_run_if_the_stored_one_is_damaged() {
    let open = |code: &str| {
        let mut fresh = page(3);
        let slow = UrlParameters::read([("speed".to_owned(), "1/50".to_owned())]);
        fresh.url_parameters = Some(slow);
        fresh.restore(code.to_owned(), None);
        fresh
    };
    let damaged = open("damaged");
    let trouble = damaged.tools.share.trouble();
    assert!(
        trouble.is_some_and(|why| why.contains("Could not restore")),
        "{trouble:?}"
    );
    assert_eq!(damaged.url_parameters, None, "they are applied");
    // While a run is being opened, they wait for it.
    let mut long = page(5);
    long.advance(30_000_000);
    let opening = open(&kept(&long).0);
    assert!(opening.tools.share.progress().is_some() && opening.url_parameters.is_some());
}
