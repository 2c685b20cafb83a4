//! The files of a lesson: their languages and their mistakes.

use super::lesson::lesson_page;
use super::*;
use crate::lessons::StepPhase;
use crate::ui::tools::{lesson, share};
use crate::words::set_language;
use std::fs;

#[test]
fn editor_shows_lint_errors() {
    let mut page = new_page(5);
    page.send(lesson::Message::Open(String::new()));
    let text = "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 3 members\nwait until leader\n```\n\
                ## Do\nWords.\n```do\ngoal value name = joe at all\n```\n```quorum\ncrash infra1\n```\n";
    page.send(lesson::Message::SetDraft(text.to_owned()));
    assert_eq!(page.text(".mistakes"), "");
    let (check, _) = page.background_work().unwrap();
    page.send(check);
    assert!(page.text(".mistakes").contains("does not reach this goal"));
    assert!(page.background_work().is_none(), "once is enough");
}

#[test]
fn language_change_keeps_the_phase_and_position() {
    let mut page = lesson_page("leader-crashes");
    page.send(lesson::Message::Next);
    let before = page.player.session.position();
    page.send(layout::Message::SetLanguage(Language::Portuguese));
    page.fetch_files();
    let text = page.tools.lesson.announcement.clone();
    set_language(Language::English);
    assert_eq!(
        (page.tools.lesson.phase(), page.player.session.position()),
        (Some(StepPhase::Asking), before)
    );
    assert!(text.contains("líder"), "{text}");
}

#[test]
fn lesson_errors_name_the_file_and_position() {
    let mut page = lesson_page("no-such-lesson");
    assert!(
        page.tools
            .lesson
            .error()
            .unwrap()
            .contains("lessons/no-such-lesson/en.md")
    );
    page.send(lesson::Message::Open("own.md".to_owned()));
    let text = "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n## One\n```quorum\ncrush infra1\n```\n";
    page.send(lesson::Message::Loaded(
        "own.md".to_owned(),
        Ok(text.to_owned()),
    ));
    assert!(page.tools.lesson.error().unwrap().contains("own.md:8:1"));
}

#[test]
fn dropped_script_opens_as_a_lesson() {
    let mut page = new_page(5);
    let script = "# Two.\nstart 2 members\n# They elect a leader.\nwait until leader\n# It crashes.\ncrash leader\n";
    page.send(share::Message::FileRead(Ok(script.to_owned())));
    assert_eq!(
        (page.route.name(), page.player.frame.member_ids.len()),
        ("lesson", 2)
    );
    page.send(lesson::Message::Next);
    page.play_to_phase(StepPhase::Playing);
    page.send(lesson::Message::FileLoaded(
        Err("it is too long".to_owned()),
    ));
    assert!(page.tools.lesson.error().is_some());
}

#[test]
fn multilingual_lesson_uses_the_ui_language() {
    let file = |title: &str| {
        let step = "```quorum\nstart 3 members\n```\n\n## One\n\nWords.\n";
        Ok(format!(
            "---\ntitle: {title}\nminutes: 1\nlearn: {title}\n---\n\n{step}"
        ))
    };
    let mut page = new_page(5);
    page.send(lesson::Message::ClearTranslations);
    for (code, title) in [("pt", "Chaves"), ("en", "Keys")] {
        page.send(lesson::Message::TranslationLoaded(
            code.to_owned(),
            file(title),
        ));
    }
    let summary = |page: &mut Page| {
        page.send(lesson::Message::Next);
        page.tools.lesson.announcement.clone()
    };
    assert_eq!(summary(&mut page), "Keys");
    page.send(layout::Message::SetLanguage(Language::Portuguese));
    let text = page.tools.lesson.announcement.clone();
    set_language(Language::English);
    assert_eq!(text, "Chaves");
}

#[test]
fn missing_translation_falls_back_to_english() {
    set_language(Language::Portuguese);
    let mut page = new_page(5);
    page.send(lesson::Message::Open("keys".to_owned()));
    let wanted = page.take_fetch_urls().pop().unwrap();
    page.send(lesson::Message::Loaded(wanted, Err("404".to_owned())));
    assert_eq!(page.take_fetch_urls(), ["lessons/keys/en.md"]);
    let text = fs::read_to_string("lessons/keys/en.md").unwrap();
    page.send(lesson::Message::Loaded(
        "lessons/keys/en.md".to_owned(),
        Ok(text),
    ));
    set_language(Language::English);
    assert_eq!(page.tools.lesson.phase(), Some(StepPhase::Reading));
}

#[test]
fn file_named_after_a_language_loads_sibling_translations() {
    let mut page = new_page(5);
    let text = fs::read_to_string("lessons/keys/en.md").unwrap();
    page.send(lesson::Message::Open("mine/first/en.md".to_owned()));
    let wanted = page.take_fetch_urls();
    assert_eq!(wanted, ["mine/first/en.md"]);
    page.send(lesson::Message::Loaded(wanted[0].clone(), Ok(text)));
    page.send(layout::Message::SetLanguage(Language::Portuguese));
    let wanted = page.take_fetch_urls().pop();
    page.send(lesson::Message::Loaded(
        "mine/first/pt.md".to_owned(),
        Err("404".to_owned()),
    ));
    set_language(Language::English);
    assert_eq!(wanted.as_deref(), Some("mine/first/pt.md"));
    assert_eq!(
        page.take_fetch_urls(),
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
        let mut page = new_page(5);
        page.send(lesson::Message::FileLoaded(Ok(text.clone())));
        assert_eq!(page.tools.lesson.error(), None, "{text}");
        assert_eq!(page.player.frame.member_ids.len(), 2, "{text}");
    }
}
