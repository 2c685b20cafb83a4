//! Tests that the client, *Step* and *Share* behave the same on every screen that has them.

use super::*;
use crate::ui::player::Control;
use crate::ui::tools::{embed, experiments, image_export};

const SCREENS: [&str; 5] = [
    "",
    "?playground",
    "?workbench",
    "?show=write",
    "?lesson=keys&step=4",
];

#[test]
fn every_client_trims_its_key_and_rejects_the_same_input() {
    for url in SCREENS {
        let mut tab = Tab::open(url);
        let count = tab.player.session.operations().len();
        for (key, value) in [
            (" ", "a"),
            ("a", " "),
            (&"k".repeat(201), "a"),
            ("a", &"v".repeat(1_001)),
        ] {
            tab.send(Client::SetKey(A, key.into()));
            tab.write(value);
            assert_contains(
                &tab.dom().texts("[role=alert]").concat(),
                &tab.player.error.as_ref().unwrap().1,
            );
        }
        assert_eq!(tab.player.session.operations().len(), count, "{url}");
        tab.send(Client::SetKey(A, " city ".into()));
        tab.write("rio");
        assert_eq!(
            tab.tools.client.rows[0].assignment,
            Some(("city".into(), "rio".into())),
            "{url}"
        );
    }
}

#[test]
fn every_client_stays_with_its_new_member_after_a_failover_until_a_rewind() {
    for url in &SCREENS[..4] {
        let mut tab = Tab::open(url);
        tab.advance(1_000);
        tab.send(Client::SetEndpoint(A, NodeId(4)));
        let before = tab.position();
        for _ in ["crash", "restart"] {
            tab.send(PlayerMessage::TogglePower(NodeId(4)));
            assert_eq!(
                tab.text(".client-form option[selected]"),
                "via infra3",
                "{url}"
            );
        }
        tab.send(Navigation::Seek(before));
        assert_eq!(
            tab.text(".client-form option[selected]"),
            "via infra4",
            "{url}"
        );
    }
}

#[test]
fn client_starts_with_the_key_that_the_run_last_used() {
    let mut tab = Tab::open("");
    tab.send(Client::SetKey(ClientId(1), "age".into()));
    tab.press("write-b");
    tab.advance(1_000_000);
    tab.press("workbench");
    let link = tab.player.share_fragment().unwrap();
    let linked = ["", "?playground", "?playground=home", "?show=write"];
    // Four tabs would nearly fill the test's stack.
    let linked = Vec::from_iter(linked.iter().map(|url| Tab::open(&format!("{url}{link}"))));
    for tab in linked.iter().chain([&tab]) {
        let dom = tab.dom();
        assert_eq!(
            dom.attributes("[name=key]", "value"),
            vec!["age"; tab.player.policy.clients.len()]
        );
    }
}

#[test]
fn shared_or_embedded_experiment_continues_with_its_prompt() {
    let mut tab = Tab::open("");
    tab.send(experiments::Message::Start("race".into()));
    tab.press("write-a");
    tab.press("play");
    tab.press("share");
    let link = tab.dom().attribute("#share-link", "value").to_owned();
    tab.send(Navigation::OpenView(ViewId::Embed));
    tab.send(embed::Message::SetStartsPaused(true));
    for url in [&link, tab.dom().attribute("iframe", "src")] {
        let other = Tab::open(url);
        assert_eq!(other.text(".pg-experiment"), tab.text(".pg-experiment"));
        assert_eq!(other.position(), tab.position());
    }
    tab.send(embed::Message::SetIncludesExperiment(false));
    assert!(!tab.dom().attribute("iframe", "src").contains("experiment"));
}

#[test]
fn failed_image_export_is_reported() {
    let mut tab = Tab::open("");
    tab.send(image_export::Message::CaptureFailed);
    assert_contains(&tab.text("#failure-text"), "could not create the image");
}

#[test]
fn idle_client_on_the_stage_is_a_button_only_with_an_inspector() {
    for (url, role) in [("?workbench", "button"), ("?show=write", "img")] {
        let mut tab = Tab::open(url);
        tab.advance(3_000_000);
        tab.press("write-a");
        assert!(
            tab.dom().has(".client [role=button]"),
            "it has a pending request"
        );
        tab.advance(200_000);
        assert_eq!(tab.dom().attribute(".client [role]", "role"), role);
    }
}

#[test]
fn every_screen_steps_to_the_quorum_and_the_ok_and_then_says_that_no_step_follows() {
    for url in &SCREENS[..4] {
        let mut tab = Tab::open(url);
        tab.advance(20_000_000);
        tab.send(Client::SetValue(A, "ann".into()));
        tab.press("write-a");
        let mut step_to = |text: &str| {
            let has_text = (0..6).any(|_| {
                tab.send(Navigation::Press(Control::Step(true)));
                tab.dom()
                    .has_text(".sentence, .pg-status, .pg-notice", text)
            });
            assert!(has_text, "{url}: {text}");
            tab.dom()
                .count(".stage .meter[data-shown=true] .slot[data-filled=true]")
        };
        assert_eq!(step_to("2 of the 3"), 2, "{url}");
        assert_eq!(step_to("A quorum, 3 of 5"), 3, "{url}");
        step_to("has its OK");
        step_to(if SCREENS[..2].contains(url) {
            "Nothing new happens"
        } else {
            "No new sentence"
        });
        assert!(!tab.dom().has_text(".page", "No more matching"), "{url}");
    }
}
