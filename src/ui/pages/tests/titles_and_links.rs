//! Tests of the document title and of link targets.

use super::*;
use crate::ui::tools::{lesson, scenarios};
use quorum_script::SCENARIOS;

const SOURCE: &str = "---\ntitle: Who leads?\nminutes: 1\nlearn: One leads.\n---\n```quorum\nstart 3 members\n\
    wait until leader\n```\n## First\nSee [another](../other/en.md).\n## Second\nMore words.\n";

/// Returns a page that has opened the lesson `name` and received `text` as its source.
fn open_lesson(name: &str, text: &str) -> Page {
    let mut page = new_page(5);
    page.send(lesson::Message::Open(name.to_owned()));
    let url = page.take_fetch_urls().pop().expect("the lesson is fetched");
    page.respond_to_fetch(&url, Ok(text));
    page
}

fn title(page: &Page) -> String {
    document_title(page).expect("the tab has a title")
}

#[test]
fn title_starts_with_the_open_route_or_scenario() {
    let mut page = new_page(5);
    assert_eq!(title(&page), "Workbench · Quorum");
    let scenario = SCENARIOS.iter().find(|item| item.name == "kubeadm");
    page.send(scenarios::Message::Open(scenario.unwrap()));
    assert_eq!(title(&page), "etcd in a kubeadm cluster · Quorum");
    page.set_route(&SubmissionsRoute);
    assert_eq!(title(&page), "Check submissions · Quorum");
    page.set_route(&IncidentRoute);
    assert_eq!(title(&page), "What happened to your cluster? · Quorum");
}

#[test]
fn lesson_title_shows_the_step_in_the_ui_language() {
    let mut loading = new_page(5);
    loading.send(lesson::Message::Open("keys".to_owned()));
    assert_eq!(document_title(&loading), None, "the static title stays");
    let mut page = open_lesson("keys", &SOURCE.replace("Who leads?", "One leads"));
    assert_eq!(title(&page), "One leads, 1 of 2");
    page.send(lesson::Message::GoToStep(1));
    assert_eq!(title(&page), "One leads, 2 of 2");
    page.send(layout::Message::SetLessonOnly(false));
    assert_eq!(title(&page), "One leads, 2 of 2", "the lesson stays open");
    page.send(layout::Message::SetLanguage(Language::Portuguese));
    let translated = title(&page);
    page.send(layout::Message::SetLanguage(Language::English));
    assert_eq!(translated, "One leads, 2 de 2");
    assert_eq!(title(&open_lesson("keys", SOURCE)), "Who leads? 1 of 2");
    let (puzzle, _) = SOURCE.split_once("## Second").unwrap();
    assert_eq!(title(&open_lesson("keys", puzzle)), "Who leads?");
}

#[test]
fn relative_links_stay_within_the_faq_or_the_course() {
    for (name, expected) in [
        ("keys", "?lesson=other"),
        ("questions/first", "?lesson=questions/other"),
        ("../mine/first/en.md", "?lesson=other"),
    ] {
        let dom = open_lesson(name, SOURCE).dom();
        let link = dom.find(".lesson-text p a");
        assert_eq!(link.attr("href"), Some(expected));
    }
}

#[test]
fn link_with_a_step_anchor_opens_that_step() {
    let dom = open_lesson("keys", &SOURCE.replace("en.md", "en.md#step-3")).dom();
    let link = dom.find(".lesson-text p a");
    assert_eq!(link.attr("href"), Some("?lesson=other&step=3"));
}

#[test]
fn share_link_uses_the_lessons_static_page_if_it_has_one() {
    for (name, expected) in [
        ("keys", "lessons/keys/"),
        ("questions/first", "questions/first/"),
        ("../mine/first.md", "?lesson=../mine/first.md"),
    ] {
        let mut page = open_lesson(name, SOURCE);
        page.send(lesson::Message::GoToStep(1));
        page.send(Navigation::OpenView(ViewId::Share));
        let dom = page.dom();
        let link = dom.find("#share-link").attr("value").unwrap();
        assert_eq!(link, format!("https://example.org/quorum/{expected}"));
    }
}

#[test]
fn scenario_list_is_short_and_links_to_the_faq() {
    let mut page = new_page(5);
    page.send(Navigation::OpenView(ViewId::Scenarios));
    let dom = page.dom();
    assert_eq!(dom.count(".scenario"), 13);
    let more = dom.find("#left .sect > p a");
    let url = "https://example.org/quorum/questions/";
    assert_eq!(more.attr("href"), Some(url));
}

#[test]
fn keyboard_selection_in_an_embed_focuses_the_card() {
    let mut page = new_page(3);
    page.set_route(&EmbedRoute);
    page.send(stage::Message::SelectNextLink);
    assert!(page.tools.cards.target().is_some());
    assert!(page.focus_selector().unwrap().contains(".detail-card"));
}
