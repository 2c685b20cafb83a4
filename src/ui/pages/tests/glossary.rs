//! Tests of glossary terms in lessons: tooltips and the list of key terms.

use super::lesson::lesson_page;
use super::*;
use crate::ui::tools::lesson;

/// Opens a lesson whose only step contains `text`.
fn lesson_with(text: &str) -> Page {
    let start = "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 3 members\n```\n";
    let mut page = new_page(5);
    page.send(lesson::Message::Open("mine.md".to_owned()));
    page.respond_to_fetch("mine.md", Ok(&format!("{start}## Step\n{text}\n")));
    page
}

#[test]
fn term_has_one_tooltip_per_paragraph_and_the_text_is_unchanged() {
    let text = "A quorum, <b>a quorum</b> and `heartbeat`, [quorum](#infra1). Heartbeats!";
    let dom = lesson_with(&format!("{text}\n\nQuorum loss.")).dom();
    let terms = dom.texts(".lesson-text .inline-term");
    assert_eq!(terms, ["quorum", "Heartbeats", "Quorum loss"]);
    assert_eq!(
        dom.texts(".lesson-text > p")[0],
        "A quorum, <b>a quorum</b> and heartbeat, quorum. Heartbeats!"
    );
}

#[test]
fn frequent_term_has_a_tooltip_only_in_bold() {
    let dom = lesson_with("A member is the **leader**.").dom();
    assert_eq!(dom.texts(".lesson-text .inline-term"), ["leader"]);
}

#[test]
fn lesson_ends_with_its_key_terms_and_links_to_the_glossary() {
    let mut page = lesson_with("A **learner** needs no quorum.");
    assert!(!page.dom().has(".key-terms"));
    page.send(lesson::Message::Next);
    let dom = page.dom();
    assert_eq!(dom.texts(".key-terms dt"), ["learner"]);
    assert!(dom.text(".key-terms dd").contains("doesn't vote"));
    let link = dom.attribute(".key-terms a", "href");
    assert_eq!(link, "https://example.org/quorum/glossary/");
}

#[test]
fn lesson_without_bold_terms_has_no_empty_list() {
    let mut page = lesson_with("A quorum.");
    page.send(lesson::Message::Next);
    assert!(page.dom().has(".known") && !page.dom().has(".key-terms"));
}

#[test]
fn handout_lists_the_key_terms() {
    let mut page = lesson_page("leader-crashes");
    page.set_printing(true);
    let terms = page.dom().texts(".printout .key-terms dt");
    assert_eq!(terms, ["failover", "catch up"]);
}

#[test]
fn correct_decision_names_the_safety_property() {
    let mut page = lesson_page("you-are-infra3");
    page.send(lesson::Message::Answer(1));
    page.play_to_phase(quorum_lessons::StepPhase::Stopped);
    assert_eq!(
        page.dom().text(".consequence p"),
        "Vote only once per term. Election Safety: each term has at most one leader."
    );
}
