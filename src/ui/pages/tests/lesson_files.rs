//! The files of a lesson: their languages and their mistakes.

use super::lesson::learning;
use super::*;
use crate::lessons::StepPhase;
use crate::ui::tools::{lesson, share};
use crate::words::set_language;
use std::fs;

#[test]
fn the_editor_says_what_the_checker_finds() {
    let mut page = page(5);
    page.send(lesson::Message::Open(String::new()));
    let text = "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 3 members\nwait until leader\n```\n\
                ## Do\nWords.\n```do\ngoal value name = joe at all\n```\n```quorum\ncrash infra1\n```\n";
    page.send(lesson::Message::Write(text.to_owned()));
    assert_eq!(page.text(".mistakes"), "");
    let (check, _) = page.background().unwrap();
    page.send(check);
    assert!(page.text(".mistakes").contains("does not reach this goal"));
    assert!(page.background().is_none(), "once is enough");
}

#[test]
fn another_language_changes_the_words_and_nothing_else() {
    let mut page = learning("leader-crashes");
    page.send(lesson::Message::Next);
    let here = page.run.session.position();
    page.send(layout::Message::Speak(Language::Portuguese));
    page.load();
    let said = page.tools.lesson.said.clone();
    set_language(Language::English);
    assert_eq!(
        (page.tools.lesson.phase(), page.run.session.position()),
        (Some(StepPhase::Asking), here)
    );
    assert!(said.contains("líder"), "{said}");
}

#[test]
fn a_lesson_with_mistakes_says_where_they_are() {
    let mut page = learning("no-such-lesson");
    assert!(
        page.tools
            .lesson
            .trouble()
            .unwrap()
            .contains("lessons/no-such-lesson/en.md")
    );
    page.send(lesson::Message::Open("own.md".to_owned()));
    let text = "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n## One\n```quorum\ncrush infra1\n```\n";
    page.send(lesson::Message::Loaded(
        "own.md".to_owned(),
        Ok(text.to_owned()),
    ));
    assert!(page.tools.lesson.trouble().unwrap().contains("own.md:8:1"));
}

#[test]
fn a_script_that_is_dropped_on_the_page_is_a_lesson() {
    let mut page = page(5);
    let script = "# Two.\nstart 2 members\n# They elect a leader.\nwait until leader\n# It crashes.\ncrash leader\n";
    page.send(share::Message::File(Ok(script.to_owned())));
    assert_eq!((page.kind.name(), page.run.frame.ids.len()), ("lesson", 2));
    page.send(lesson::Message::Next);
    page.watch(StepPhase::Playing);
    page.send(lesson::Message::File(Err("it is too long".to_owned())));
    assert!(page.tools.lesson.trouble().is_some());
}

#[test]
fn a_lesson_in_several_files_is_read_in_the_language_that_is_spoken() {
    let file = |title: &str| {
        let step = "```quorum\nstart 3 members\n```\n\n## One\n\nWords.\n";
        Ok(format!(
            "---\ntitle: {title}\nminutes: 1\nlearn: {title}\n---\n\n{step}"
        ))
    };
    let mut page = page(5);
    page.send(lesson::Message::Languages);
    for (code, title) in [("pt", "Chaves"), ("en", "Keys")] {
        page.send(lesson::Message::Translation(code.to_owned(), file(title)));
    }
    let learned = |page: &mut Page| {
        page.send(lesson::Message::Next);
        page.tools.lesson.said.clone()
    };
    assert_eq!(learned(&mut page), "Keys");
    page.send(layout::Message::Speak(Language::Portuguese));
    let said = page.tools.lesson.said.clone();
    set_language(Language::English);
    assert_eq!(said, "Chaves");
}

#[test]
fn a_lesson_that_a_language_lacks_is_shown_in_english() {
    set_language(Language::Portuguese);
    let mut page = page(5);
    page.send(lesson::Message::Open("keys".to_owned()));
    let wanted = page.wanted().pop().unwrap();
    page.send(lesson::Message::Loaded(wanted, Err("404".to_owned())));
    assert_eq!(page.wanted(), ["lessons/keys/en.md"]);
    let text = fs::read_to_string("lessons/keys/en.md").unwrap();
    page.send(lesson::Message::Loaded(
        "lessons/keys/en.md".to_owned(),
        Ok(text),
    ));
    set_language(Language::English);
    assert_eq!(page.tools.lesson.phase(), Some(StepPhase::Reading));
}

#[test]
fn a_file_that_is_called_by_a_language_has_others_beside_it() {
    let mut page = page(5);
    let text = fs::read_to_string("lessons/keys/en.md").unwrap();
    page.send(lesson::Message::Open("mine/first/en.md".to_owned()));
    let wanted = page.wanted();
    assert_eq!(wanted, ["mine/first/en.md"]);
    page.send(lesson::Message::Loaded(wanted[0].clone(), Ok(text)));
    page.send(layout::Message::Speak(Language::Portuguese));
    let wanted = page.wanted().pop();
    page.send(lesson::Message::Loaded(
        "mine/first/pt.md".to_owned(),
        Err("404".to_owned()),
    ));
    set_language(Language::English);
    assert_eq!(wanted.as_deref(), Some("mine/first/pt.md"));
    assert_eq!(
        page.wanted(),
        ["mine/first/en.md"],
        "it is read as it is then"
    );
}

#[test]
fn a_pasted_lesson_or_script_is_read() {
    let lesson = "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 2 members\n```\n## One step\nWords.\n";
    for text in [
        lesson.replace(' ', "\u{a0}"),
        format!("````md\n{lesson}````\n"),
        "```\nstart\u{a0}2 members\nwait until leader\n```\n".to_owned(),
    ] {
        let mut page = page(5);
        page.send(lesson::Message::File(Ok(text.clone())));
        assert_eq!(page.tools.lesson.trouble(), None, "{text}");
        assert_eq!(page.run.frame.ids.len(), 2, "{text}");
    }
}
