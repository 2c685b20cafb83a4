//! The page as one of a site: its title, and where its links lead.

use super::*;
use crate::script::SCENARIOS;
use crate::ui::tools::{lesson, scenarios};

const TEXT: &str = "---\ntitle: Who leads?\nminutes: 1\nlearn: One leads.\n---\n```quorum\nstart 3 members\n\
    wait until leader\n```\n## First\nSee [another](../other/en.md).\n## Second\nMore words.\n";

/// A page on which a lesson with this name and this text is open.
fn reading(name: &str, text: &str) -> Page {
    let mut page = page(5);
    page.send(lesson::Message::Open(name.to_owned()));
    let from = page.wanted().pop().expect("its text is needed");
    page.send(lesson::Message::Loaded(from, Ok(text.to_owned())));
    page
}

fn title(page: &Page) -> String {
    page.title().expect("the tab has a title")
}

#[test]
fn the_tab_says_what_is_open_and_begins_with_what_differs() {
    let mut page = page(5);
    assert_eq!(title(&page), "Workbench · Quorum");
    let scenario = SCENARIOS.iter().find(|one| one.name == "kubeadm").unwrap();
    page.send(scenarios::Message::Watch(scenario));
    assert_eq!(title(&page), "etcd in a kubeadm cluster · Quorum");
    page.turn_to(&Proofs);
    assert_eq!(title(&page), "Check submissions · Quorum");
    page.turn_to(&Incident);
    assert_eq!(title(&page), "What happened to your cluster? · Quorum");
}

#[test]
fn the_tab_of_a_lesson_says_the_step_in_the_language_of_the_page() {
    let mut coming = page(5);
    coming.send(lesson::Message::Open("keys".to_owned()));
    assert_eq!(coming.title(), None, "the page has given it one");
    let mut page = reading("keys", &TEXT.replace("Who leads?", "One leads"));
    assert_eq!(title(&page), "One leads, 1 of 2");
    page.send(lesson::Message::Step(1));
    assert_eq!(title(&page), "One leads, 2 of 2");
    page.send(layout::Message::ShowLesson(false));
    assert_eq!(title(&page), "One leads, 2 of 2", "it is still open");
    page.send(layout::Message::Speak(Language::Portuguese));
    let translated = title(&page);
    page.send(layout::Message::Speak(Language::English));
    assert_eq!(translated, "One leads, 2 de 2");
    assert_eq!(title(&reading("keys", TEXT)), "Who leads? 1 of 2");
    let (puzzle, _) = TEXT.split_once("## Second").unwrap();
    assert_eq!(title(&reading("keys", puzzle)), "Who leads?");
}

#[test]
fn a_question_links_to_questions_and_a_lesson_to_the_course() {
    for (name, expected) in [
        ("keys", "?lesson=other"),
        ("questions/first", "?lesson=questions/other"),
        ("../mine/first/en.md", "?lesson=other"),
    ] {
        let drawn = reading(name, TEXT).drawn();
        let link = drawn.one(".lesson-text p a");
        assert_eq!(link.attr("href"), Some(expected));
    }
}

#[test]
fn a_lesson_is_shared_by_the_address_of_its_own_page_if_it_has_one() {
    for (name, expected) in [
        ("keys", "lessons/keys/"),
        ("questions/first", "questions/first/"),
        ("../mine/first.md", "?lesson=../mine/first.md"),
    ] {
        let mut page = reading(name, TEXT);
        page.send(lesson::Message::Step(1));
        page.send(Navigation::Open(ViewId::Share));
        let drawn = page.drawn();
        let link = drawn.one("#share-link").attr("value").unwrap();
        assert_eq!(link, format!("https://example.org/quorum/{expected}"));
    }
}

#[test]
fn the_list_of_scenarios_is_short_and_leads_to_the_questions() {
    let mut page = page(5);
    page.send(Navigation::Open(ViewId::Scenarios));
    let drawn = page.drawn();
    assert_eq!(drawn.all(".scenario").len(), 9);
    let more = drawn.one("#left .sect > p a");
    let address = "https://example.org/quorum/questions/";
    assert_eq!(more.attr("href"), Some(address));
}

#[test]
fn who_selects_by_key_in_a_frame_gets_to_what_can_be_done() {
    let mut page = page(3);
    page.turn_to(&Embedded);
    page.send(stage::Message::NextLink);
    assert!(page.tools.stage.bar);
    assert!(page.focused().unwrap().contains(".action-bar"));
}
