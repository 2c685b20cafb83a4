//! Tests of custom lessons: writing one in the editor, sharing it as a link, and opening that link.

use super::*;
use crate::ui::tools::lesson::{self, FormMessage};
use crate::ui::tools::share;
use quorum_lessons::{Homework, SharedLesson, StepPhase};
use quorum_sharing::embed::ShareableLesson;
use quorum_words::set_language;

const SOURCE: &str = "---\ntitle: Who leads?\nminutes: 1\nlearn: One leads.\n---\n```quorum\nstart 3 members\n\
    wait until leader\n```\n## First\nWords.\n## Second\nMore words.\n";

/// Returns a page whose lesson editor contains `text`.
fn teacher_page(text: &str) -> Page {
    let mut page = new_page(5);
    page.send(lesson::Message::Open(String::new()));
    page.send(lesson::Message::SetDraft(text.to_owned()));
    page
}

fn shared_lesson(page: &Page) -> ShareableLesson {
    page.tools.lesson.shareable_lesson().unwrap()
}

/// Returns the share link of a lesson whose source is `text`.
fn link_to(text: &str) -> String {
    shared_lesson(&teacher_page(text)).name.unwrap()
}

fn student_page(link: &str) -> Page {
    let mut page = new_page(5);
    page.send(lesson::Message::Open(link.to_owned()));
    page
}

#[test]
fn custom_lesson_opens_from_its_link_alone() {
    let link = link_to(SOURCE);
    let mut student = student_page(&link);
    assert_eq!(student.take_fetch_urls(), [""; 0], "nothing is fetched");
    assert_eq!(student.route.id().name(), "lesson");
    assert_eq!(student.player.frame().member_ids.len(), 3);
    assert_eq!(student.tools.lesson.draft.text(), None, "it is not a draft");
    let locator = student.tools.lesson.url_id();
    assert_eq!(locator, Some(&link[..]), "a reload finds it again");

    student.send(lesson::Message::Next);
    let progress = student.stored_progress();
    assert!(progress.starts_with("own-"), "{progress}");
    assert!(progress.ends_with(":2"), "{progress}");
    let other = link_to(&SOURCE.replace("First", "Another"));
    student.effects.clear();
    student.send(lesson::Message::Open(other.clone()));
    let queries = student.take_effects(|effect| match effect {
        Effect::PushUrl(query) => Some(query.clone()),
        _ => None,
    });
    assert_eq!(queries, [format!("?lesson{other}")]);
    let step = student.tools.lesson.name_step_and_count().unwrap().1;
    assert_eq!(step, 0, "each lesson has its own progress");
    student.send(lesson::Message::Open(link));
    assert_eq!(student.tools.lesson.name_step_and_count().unwrap().1, 1);
}

#[test]
fn opening_a_lesson_link_keeps_the_users_draft() {
    let link = link_to(&SOURCE.replace("First", "Another"));
    let mut teacher = teacher_page(SOURCE);
    teacher.send(lesson::Message::Open(link));
    assert_eq!(teacher.tools.lesson.draft.text(), Some(SOURCE));
    teacher.send(lesson::Message::Open(String::new()));
    assert_eq!(teacher.tools.lesson.draft.text(), Some(SOURCE));
}

#[test]
fn multilingual_lesson_is_shared_in_all_its_languages() {
    let mut teacher = new_page(5);
    teacher.send(lesson::Message::ClearTranslations);
    for (code, first) in [("en", "First"), ("pt", "Primeiro")] {
        let text = Ok(SOURCE.replace("First", first));
        teacher.send(lesson::Message::TranslationFileRead(code.to_owned(), text));
    }
    let lesson = shared_lesson(&teacher);
    let names: Vec<&str> = lesson.files.iter().map(|(name, _)| &name[..]).collect();
    assert_eq!(names, ["en.md", "pt.md"]);
    let mut student = student_page(&lesson.name.unwrap());
    student.send(lesson::Message::GoToStep(1));
    student.send(layout::Message::SetLanguage(Language::Portuguese));
    let step = student.tools.lesson.name_step_and_count().unwrap().1;
    student.send(lesson::Message::Back);
    let text = student.tools.lesson.announcement.clone();
    set_language(Language::English);
    assert_eq!(step, 1, "the step stays");
    assert!(text.contains("Primeiro"), "{text}");
}

#[test]
fn lesson_with_an_error_gets_no_link() {
    let mut teacher = teacher_page(SOURCE);
    let invalid = SOURCE.replace("wait until", "wait unti");
    teacher.send(lesson::Message::SetDraft(invalid));
    teacher.send(Navigation::OpenView(ViewId::Share));
    let lesson = shared_lesson(&teacher);
    assert!(lesson.name.unwrap_err().contains("Fix the error"));
    // The invalid source can still be saved as a file.
    assert_contains(&lesson.files[0].1, "wait unti");
    teacher.send(lesson::Message::SetDraft(SOURCE.to_owned()));
    assert!(shared_lesson(&teacher).name.is_ok());
}

#[test]
fn out_of_range_step_parameter_shows_a_note() {
    for (step, notes) in [("2", 0), ("3", 0), ("9", 1)] {
        let mut page = new_page(5);
        page.navigator
            .set_pending_parameters(Some(UrlParameters::parse([(
                "step".to_owned(),
                step.to_owned(),
            )])));
        page.send(lesson::Message::Open(SharedLesson::new(SOURCE).to_link()));
        let texts = page.dom().texts(".address-note p");
        assert_eq!(texts.len(), notes, "{texts:?}");
        let names_both_steps = |text: &String| text.contains("step=9") && text.contains("step=2");
        assert!(texts.iter().all(names_both_steps), "{texts:?}");
    }
}

#[test]
fn submission_link_includes_the_custom_lesson() {
    let task = "```do\ngoal 1 are crashed\n```\n```quorum\ncrash leader\n```\n";
    let mut teacher = teacher_page(&format!("{SOURCE}{task}"));
    teacher.send(lesson::Message::ToggleEditor);
    teacher.send(lesson::Message::GoToStep(1));
    teacher.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(1)));
    let is_offered = |teacher: &mut Page| {
        teacher.send(lesson::Message::Next);
        assert_eq!(teacher.phase(), Some(StepPhase::Finished));
        teacher.dom().has("#my-proof")
    };
    teacher.frame_after(1_000);
    assert!(is_offered(&mut teacher));
    teacher.send_to_form(FormMessage::SetName("Ana".to_owned()));
    teacher.send_to_form(FormMessage::CopyLink);
    let link = teacher.tools.lesson.submission_link().unwrap();
    let submission = Homework::from_link(&link)
        .unwrap()
        .step_submission(1)
        .unwrap();
    let handout = SharedLesson::from_link(&link).unwrap().unwrap();
    assert_eq!(submission.lesson, handout.name());
    let lesson = quorum_lessons::Lesson::parse(handout.source_in_language("en")).unwrap();
    assert!(submission.grade(&lesson).unwrap().is_solved);
    teacher.send_to_form(FormMessage::SetName("Ada".to_owned()));
    let link = teacher.tools.lesson.submission_link();
    assert_eq!(link, None, "changing the name invalidates the link");
}

#[test]
fn editor_stays_open_while_the_lesson_has_an_error() {
    let mut teacher = teacher_page(SOURCE);
    let invalid = SOURCE.replace("wait until", "wait unti");
    teacher.send(lesson::Message::SetDraft(invalid));
    teacher.send(lesson::Message::ToggleEditor);
    assert!(teacher.tools.lesson.is_editing);
    teacher.send(lesson::Message::SetDraft(SOURCE.to_owned()));
    teacher.send(lesson::Message::ToggleEditor);
    assert!(!teacher.tools.lesson.is_editing);
}

#[test]
fn truncated_link_shows_an_error_and_keeps_the_run() {
    let link = link_to(SOURCE);
    let mut student = new_page(5);
    student.advance(1_000_000);
    let before = student.player.session.trace_hash();
    student.send(lesson::Message::Open(link[..link.len() - 9].to_owned()));
    let error = student.tools.lesson.error().unwrap();
    assert!(error.contains("copy the whole link again"), "{error}");
    assert_eq!(student.player.session.trace_hash(), before);
}

#[test]
fn share_panel_offers_the_lesson_until_the_student_changes_the_run() {
    let mut student = student_page(&link_to(SOURCE));
    student.send(Navigation::OpenView(ViewId::Share));
    assert_eq!(student.route.id().name(), "lesson");
    assert_eq!(student.layout.overlay, Some(ViewId::Share));
    assert!(!student.tools.share.prefers_run());
    student.send(share::Message::SaveFile);
    let file = ("lesson.md".to_owned(), SOURCE.to_owned());
    assert_eq!(student.take_downloads(), [file]);
    student.send(Navigation::CloseView(ViewId::Share));
    student.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(1)));
    student.send(Navigation::OpenView(ViewId::Share));
    assert!(student.tools.share.prefers_run());
    assert_eq!(student.phase(), Some(StepPhase::Reading));
}
