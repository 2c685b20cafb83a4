//! Writing a lesson, sharing it, and opening it.

use super::*;
use crate::lessons::{Homework, SharedLesson, StepPhase};
use crate::ui::pages::UrlParameters;
use crate::ui::tools::{lesson, share};
use crate::view::embed::ShareableLesson;
use crate::words::set_language;

const TEXT: &str = "---\ntitle: Who leads?\nminutes: 1\nlearn: One leads.\n---\n```quorum\nstart 3 members\n\
    wait until leader\n```\n## First\nWords.\n## Second\nMore words.\n";

/// The page of a teacher who has written this lesson.
fn written(text: &str) -> Page {
    let mut page = page(5);
    page.send(lesson::Message::Open(String::new()));
    page.send(lesson::Message::Write(text.to_owned()));
    page
}

fn given(page: &Page) -> ShareableLesson {
    page.tools.lesson.given().unwrap()
}

/// The page of a student who opens this link.
fn taken(link: &str) -> Page {
    let mut page = page(5);
    page.send(lesson::Message::Open(link.to_owned()));
    page
}

#[test]
fn a_link_is_enough_to_take_the_lesson_that_somebody_has_written() {
    let teacher = written(TEXT);
    let link = given(&teacher).name.unwrap();
    let mut student = taken(&link);
    assert_eq!(
        student.wanted(),
        [] as [String; 0],
        "nothing else is needed"
    );
    assert_eq!(student.kind.name(), "lesson");
    assert_eq!(student.run.frame.ids.len(), 3);
    assert_eq!(student.tools.lesson.own, None, "it is not theirs");
    assert_eq!(
        student.tools.lesson.address(),
        Some(&link[..]),
        "a reload finds it again"
    );

    student.send(lesson::Message::Next);
    let progress = student.tools.lesson.progress.to_string();
    assert!(
        progress.starts_with("own-") && progress.ends_with(":2"),
        "{progress}"
    );
    let other = given(&written(&TEXT.replace("First", "Another")))
        .name
        .unwrap();
    student.send(lesson::Message::Choose(other.clone()));
    let address = student.take_effects(|effect| match effect {
        Effect::Address(query) => Some(query.clone()),
        _ => None,
    });
    assert_eq!(address, [format!("?lesson{other}")]);
    assert_eq!(
        student.tools.lesson.place().unwrap().1,
        0,
        "each has a progress of its own"
    );
    student.send(lesson::Message::Open(link));
    assert_eq!(student.tools.lesson.place().unwrap().1, 1);
}

#[test]
fn whoever_opens_a_link_keeps_what_they_have_written() {
    let link = given(&written(&TEXT.replace("First", "Another")))
        .name
        .unwrap();
    let mut teacher = written(TEXT);
    teacher.send(lesson::Message::Open(link));
    assert_eq!(teacher.tools.lesson.own.as_deref(), Some(TEXT));
    teacher.send(lesson::Message::Open(String::new()));
    assert_eq!(teacher.tools.lesson.own.as_deref(), Some(TEXT));
}

#[test]
fn a_lesson_in_several_languages_is_given_away_in_all_of_them() {
    let mut teacher = page(5);
    teacher.send(lesson::Message::Languages);
    for (code, first) in [("en", "First"), ("pt", "Primeiro")] {
        let text = TEXT.replace("First", first);
        teacher.send(lesson::Message::Translation(code.to_owned(), Ok(text)));
    }
    let lesson = given(&teacher);
    let names: Vec<&str> = lesson.files.iter().map(|(name, _)| &name[..]).collect();
    assert_eq!(names, ["en.md", "pt.md"]);
    let mut student = taken(&lesson.name.unwrap());
    student.send(lesson::Message::Step(1));
    student.send(layout::Message::Speak(Language::Portuguese));
    let place = student.tools.lesson.place().unwrap().1;
    student.send(lesson::Message::Back);
    let said = student.tools.lesson.said.clone();
    set_language(Language::English);
    assert_eq!(place, 1, "the step stays");
    assert!(said.contains("Primeiro"), "{said}");
}

#[test]
fn a_lesson_with_a_mistake_is_not_given_away() {
    let mut teacher = written(TEXT);
    teacher.send(lesson::Message::Write(
        TEXT.replace("wait until", "wait unti"),
    ));
    teacher.send(Navigation::Open(ViewId::Share));
    let lesson = given(&teacher);
    assert!(lesson.name.unwrap_err().contains("Fix the error"));
    assert!(
        lesson.files[0].1.contains("wait unti"),
        "but it can be saved"
    );
    teacher.send(lesson::Message::Write(TEXT.to_owned()));
    assert!(given(&teacher).name.is_ok());
}

#[test]
fn a_step_that_the_lesson_lacks_gets_a_note() {
    for (step, notes) in [("2", 0), ("3", 0), ("9", 1)] {
        let mut page = page(5);
        page.url_parameters = Some(UrlParameters::read([("step".to_owned(), step.to_owned())]));
        page.send(lesson::Message::Open(SharedLesson::new(TEXT).to_link()));
        let said = page.drawn().texts(".address-note p");
        assert!(
            said.len() == notes
                && said
                    .iter()
                    .all(|it| it.contains("step=9") && it.contains("step=2")),
            "{said:?}"
        );
    }
}

#[test]
fn a_proof_of_such_a_lesson_brings_it_along() {
    let task = "```do\ngoal 1 are crashed\n```\n```quorum\ncrash leader\n```\n";
    let mut teacher = written(&format!("{TEXT}{task}"));
    teacher.send(lesson::Message::ToggleWriting);
    teacher.send(lesson::Message::Step(1));
    teacher.send(Control::Switch(Command::Crash, NodeId(1)));
    let is_offered = |teacher: &mut Page| {
        teacher.send(lesson::Message::Next);
        assert_eq!(teacher.tools.lesson.phase(), Some(StepPhase::Finished));
        teacher.drawn().has("#my-proof")
    };
    teacher.frame_after(1_000);
    assert!(is_offered(&mut teacher));
    teacher.send(lesson::Message::Proof(lesson::Edit::Copy));
    let link = teacher.tools.lesson.proof().unwrap();
    let proof = Homework::from_link(&link).unwrap().submission(1).unwrap();
    let handout = SharedLesson::from_link(&link).unwrap().unwrap();
    assert_eq!(proof.lesson, handout.name());
    let lesson = crate::lessons::Lesson::parse(handout.in_language("en")).unwrap();
    assert!(proof.grade(&lesson).unwrap().is_reached);
    teacher.send(lesson::Message::Proof(lesson::Edit::By("Ada".to_owned())));
    assert_eq!(teacher.tools.lesson.proof(), None, "it had another name");
}

#[test]
fn who_writes_a_mistake_stays_beside_it() {
    let mut teacher = written(TEXT);
    let mistaken = TEXT.replace("wait until", "wait unti");
    teacher.send(lesson::Message::Write(mistaken));
    teacher.send(lesson::Message::ToggleWriting);
    assert!(teacher.tools.lesson.writes);
    teacher.send(lesson::Message::Write(TEXT.to_owned()));
    teacher.send(lesson::Message::ToggleWriting);
    assert!(!teacher.tools.lesson.writes);
}

#[test]
fn a_damaged_link_says_so_and_leaves_the_run_alone() {
    let link = given(&written(TEXT)).name.unwrap();
    let mut student = page(5);
    student.advance(1_000_000);
    let before = student.run.session.trace_hash();
    student.send(lesson::Message::Open(link[..link.len() - 9].to_owned()));
    let trouble = student.tools.lesson.trouble().unwrap();
    assert!(trouble.contains("copy the whole link again"), "{trouble}");
    assert_eq!(student.run.session.trace_hash(), before);
}

#[test]
fn the_panel_shares_the_lesson_unless_its_learner_has_gone_their_own_way() {
    let mut student = taken(&given(&written(TEXT)).name.unwrap());
    student.send(Navigation::Open(ViewId::Share));
    assert_eq!(
        (student.kind.name(), student.layout.panel),
        ("lesson", Some(ViewId::Share))
    );
    assert!(!student.tools.share.shares_moment());
    student.send(share::Message::Save);
    assert_eq!(student.saved(), [("lesson.md".to_owned(), TEXT.to_owned())]);
    student.send(Navigation::Close(ViewId::Share));
    student.send(Control::Switch(Command::Crash, NodeId(1)));
    student.send(Navigation::Open(ViewId::Share));
    assert!(student.tools.share.shares_moment());
    assert_eq!(student.tools.lesson.phase(), Some(StepPhase::Reading));
}
