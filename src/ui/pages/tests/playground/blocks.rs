//! Tests of a code block: its modes, the stops that a presenter moves through, and its storyboard.

use super::*;
use crate::ui::browser::HostCall;
use crate::ui::pages::ReportedState;
use crate::ui::tools::image_export::{ImageKind, Message as Image};
use crate::ui::tools::scenario_bar::Message as Bar;
use serde_json::Value;

const SCRIPT: &str = "# Title\nstart 3 members named A B C\nelect A\n\
    # One.\ncrash C\nput x 1\n# Two.\nview logs\nput x 2\n# The end.";

fn call(tab: &mut Tab, method: &str, argument: &str) {
    tab.page.enqueue_host_call(HostCall {
        id: 7.0,
        method: method.to_owned(),
        argument: argument.to_owned(),
    });
    tab.frame_after(0);
}

fn open(script: &str, mode: &str) -> Tab {
    let mut tab = Tab::open(&Location::of_script(script).to_url());
    call(&mut tab, "set-block-mode", mode);
    tab
}

fn progress_event(tab: &Tab) -> Option<Value> {
    let events = ReportedState::default().diff_events(&ReportedState::capture(tab));
    Some(events.into_iter().find(|it| it.0 == "progress")?.1)
}

/// Returns the caption, the stop, the last stop and whether the step is under way.
fn state(tab: &Tab) -> String {
    let event = progress_event(tab).unwrap();
    let [stop, last, is_under_way] = ["stop", "lastStop", "isUnderWay"].map(|it| &event[it]);
    format!(
        "{} {stop}/{last} {is_under_way}",
        tab.text(".pg-scenario p")
    )
}

fn wait(tab: &mut Tab) {
    for _ in 0..600 {
        tab.frame_after(100_000);
    }
}

#[test]
fn presenter_plays_finishes_and_reverses_each_stop() {
    let mut tab = open(SCRIPT, "slide");
    let start = tab.position();
    assert_eq!(state(&tab), "One. 0/3 false");
    call(&mut tab, "play-to-stop", "1");
    assert_eq!(state(&tab), "One. 1/3 true");
    wait(&mut tab);
    assert_eq!(state(&tab), "One. 1/3 false");
    let first_end = tab.position();
    call(&mut tab, "play-to-stop", "2");
    assert_eq!(
        (state(&tab), tab.position()),
        ("Two. 2/3 true".to_owned(), first_end)
    );
    call(&mut tab, "go-to-stop", "2");
    assert_eq!(state(&tab), "Two. 2/3 false");
    assert_eq!(tab.player.session.operations().len(), 2);
    call(&mut tab, "play-to-stop", "3");
    assert_eq!(state(&tab), "The end. 3/3 false");
    call(&mut tab, "go-to-stop", "1");
    assert_eq!(
        (state(&tab), tab.position()),
        ("One. 1/3 false".to_owned(), first_end)
    );
    call(&mut tab, "go-to-stop", "99");
    assert_eq!(state(&tab), "The end. 3/3 false");
    call(&mut tab, "go-to-stop", "0");
    assert_eq!(
        (state(&tab), tab.position()),
        ("One. 0/3 false".to_owned(), start)
    );
}

#[test]
fn every_stop_changes_what_is_shown_and_can_be_reached_from_both_sides() {
    for (body, last_stop) in [
        ("# Only a figure.\nview quorum", 0),
        ("# A figure.\nview quorum\n# A write.\nput x 1", 1),
        ("put x 1", 1),
        ("put x 1\n# The end.", 1),
        (
            "# One.\nput x 1\n# Nothing.\nexpect leader\n# Two.\nput x 2",
            3,
        ),
        ("# One.\nput x 1\n#\nput x 2\n# Three.\nput x 3", 2),
    ] {
        let mut tab = open(&format!("start 3 members\n{body}"), "slide");
        let seen = |tab: &Tab| (state(tab), tab.position());
        let mut forward = vec![seen(&tab)];
        for stop in 1..=last_stop {
            call(&mut tab, "play-to-stop", &stop.to_string());
            wait(&mut tab);
            forward.push(seen(&tab));
        }
        for (stop, expected) in forward.iter().enumerate().rev() {
            assert!(
                expected.0.ends_with(&format!("{stop}/{last_stop} false")),
                "{body}: {expected:?}"
            );
            call(&mut tab, "go-to-stop", &stop.to_string());
            assert_eq!(&seen(&tab), expected, "{body}");
        }
    }
}

#[test]
fn own_buttons_are_reported_and_a_key_returns_from_the_readers_run() {
    let mut tab = open(SCRIPT, "inline");
    tab.send(Bar::Next);
    assert_eq!(state(&tab), "One. 1/3 true");
    call(&mut tab, "act", "crash B");
    assert_eq!(state(&tab), "You have taken over. 1/3 false");
    call(&mut tab, "play-to-stop", "2");
    assert_eq!(state(&tab), "Two. 2/3 true");
}

#[test]
fn only_a_block_reports_its_progress_and_only_a_slide_has_dots() {
    let tab = Tab::open(&Location::of_script(SCRIPT).to_url());
    assert_eq!(progress_event(&tab), None);
    assert!(!tab.dom().has(".as-block") && !tab.dom().has(".as-slide"));
    let tab = open(SCRIPT, "inline");
    assert!(tab.dom().has(".as-block") && !tab.dom().has(".pg-scenario-step i"));
    for mode in ["slide", "full-screen"] {
        let mut tab = open(SCRIPT, mode);
        let dots = |tab: &Tab| {
            ["i", "i[data-reached]"].map(|it| {
                tab.dom()
                    .count(&format!(".as-slide .pg-scenario-step {it}"))
            })
        };
        assert_eq!(dots(&tab), [2, 1]);
        call(&mut tab, "go-to-stop", "2");
        assert_eq!(dots(&tab), [2, 2]);
    }
}

#[test]
fn call_for_a_handout_is_answered_once_it_is_drawn() {
    let mut tab = Tab::open("?show=stage");
    call(&mut tab, "draw-handout", SCRIPT);
    assert!(tab.dom().has(".image-source"));
    tab.page
        .update(Image::DrawnForHost(Err("no".to_owned())).into());
    let responses = tab.page.take_effects(|effect| match effect {
        Effect::RespondToHost(id, answer) => Some((*id, answer.clone())),
        _ => None,
    });
    assert_eq!(responses, [(7.0, Err("no".to_owned()))]);
    assert!(!tab.dom().has(".image-source"));
}

fn print_storyboard(tab: &mut Tab) {
    tab.press("share");
    tab.send(Navigation::OpenView(ViewId::Image));
    while let Some((message @ Message::ImageExport(_), _)) = tab.next_tool_work_message() {
        tab.send(message);
    }
    tab.send(Image::SetKind(ImageKind::Storyboard));
    tab.send(layout::Message::Print);
}

#[test]
fn storyboard_of_a_scenario_has_a_panel_for_each_step() {
    let mut tab = open(SCRIPT, "inline");
    print_storyboard(&mut tab);
    let dom = tab.dom();
    assert_eq!(
        dom.texts(".printout .panel-caption"),
        ["1. One.", "2. Two."]
    );
    assert_contains(&dom.texts(".printout .panel-outcome")[0], "C crashed.");
    assert_eq!(dom.count(".printout .handout-panel .stage"), 1);
    assert_eq!(dom.count(".printout .handout-panel .logs-view"), 2);
    assert!(dom.has_text(".printout h1", "Title") && dom.has_text(".printout p", "The end."));
    assert!(!dom.has(".storyboard-captions"));

    let mut tab = Tab::open("?workbench=scenarios&scenario=first-election");
    print_storyboard(&mut tab);
    assert!(tab.dom().has(".printout .handout-panel"));
}

#[test]
fn storyboard_of_the_readers_run_has_four_panels() {
    let mut tab = open(SCRIPT, "inline");
    call(&mut tab, "act", "crash A");
    wait(&mut tab);
    print_storyboard(&mut tab);
    assert_eq!(tab.dom().count(".printout .figures figure"), 4);
    assert!(!tab.dom().has(".handout-panel"));
}
