//! What a learner hands in, and what the teacher sees of it.

use super::*;
use crate::lessons::{Homework, Lesson as Parsed, check_file};
use crate::ui::tools::lesson::{self, Edit};
use crate::ui::tools::proofs;
use crate::words::set_language;

/// The homework of the manual.
fn text() -> &'static str {
    let manual = include_str!("../../../../docs/homework.md");
    manual
        .split("````")
        .nth(1)
        .unwrap()
        .trim_start_matches("markdown\n")
}

/// The page of a student who has opened it from the server.
fn student() -> Page {
    let mut page = page(5);
    page.send(lesson::Message::Open("mine.md".to_owned()));
    page.send(lesson::Message::Loaded(
        "mine.md".to_owned(),
        Ok(text().to_owned()),
    ));
    page
}

/// Lets the lesson play until it shows this.
fn play_until(page: &mut Page, selector: &str) {
    let is_there = (0..200).any(|_| {
        page.frame_after(200_000);
        page.drawn().has(selector)
    });
    assert!(is_there, "{selector}");
}

fn isolate_the_leader(page: &mut Page) {
    page.send(lesson::Message::Step(1));
    let leader = page.run.session.world().leader().unwrap().id();
    page.send(stage::Message::CutOff(vec![leader]));
    play_until(page, ".goal[data-reached=true]");
}

fn link(page: &mut Page) -> String {
    page.send(lesson::Message::Proof(Edit::Copy));
    page.tools.lesson.proof().unwrap()
}

#[test]
fn the_homework_of_the_manual_has_no_flaw() {
    assert_eq!(check_file(&Parsed::parse(text()).unwrap(), text()), []);
}

#[test]
fn script_hides_the_solution_until_the_task_is_done() {
    let mut page = student();
    page.send(lesson::Message::ToggleScript);
    let script = page.text(".lesson-script");
    assert!(
        script.contains("start 5 members") && !script.contains("put name"),
        "{script}"
    );
    // The script stays open from step to step.
    page.send(lesson::Message::Step(1));
    assert_eq!(
        page.text(".lesson-script"),
        "# The solution appears here once you complete the task."
    );
    isolate_the_leader(&mut page);
    assert!(page.text(".lesson-script").contains("isolate old"));
    page.send(lesson::Message::Step(2));
    assert!(!page.text(".lesson-script").contains("heal"));
}

#[test]
fn two_leaders_are_certain_whenever_a_student_acts() {
    for waits_ms in (0..40_000).step_by(1_700) {
        let mut page = student();
        page.send(lesson::Message::Step(1));
        page.run.session.advance(waits_ms * 1_000);
        let leader = page.run.session.world().leader().unwrap().id();
        page.send(stage::Message::CutOff(vec![leader]));
        page.run.session.advance(20_000_000);
        page.refresh();
        assert_eq!(
            page.drawn().all(".stage .member[data-role=leader]").len(),
            2,
            "{waits_ms}"
        );
    }
}

#[test]
fn a_task_that_the_lesson_has_shown_proves_nothing_but_can_be_explained() {
    let mut page = student();
    page.send(lesson::Message::Step(1));
    page.send(lesson::Message::ShowMe);
    play_until(&mut page, ".explain");
    assert!(!page.drawn().has("#my-proof"));
    page.send(lesson::Message::Proof(Edit::Explain(
        Some(1),
        "Because.".to_owned(),
    )));
    let homework = Homework::from_link(&link(&mut page)).unwrap();
    assert_eq!(
        (homework.runs.len(), homework.explanation(Some(1))),
        (0, Some("Because."))
    );
}

#[test]
fn the_next_lesson_has_the_name_and_nothing_else() {
    let mut page = student();
    page.send(lesson::Message::Proof(Edit::By("Ana".to_owned())));
    isolate_the_leader(&mut page);
    page.send(lesson::Message::Open("next.md".to_owned()));
    page.send(lesson::Message::Loaded(
        "next.md".to_owned(),
        Ok(text().to_owned()),
    ));
    let homework = Homework::from_link(&link(&mut page)).unwrap();
    assert_eq!(
        (&homework.by[..], &homework.lesson[..], homework.is_empty()),
        ("Ana", "next.md", true)
    );
}

#[test]
fn the_form_halfway_does_not_ask_what_comes_later() {
    let mut page = student();
    page.send(lesson::Message::Proof(Edit::Show(true)));
    assert!(page.drawn().has("dialog.proof") && !page.drawn().has("dialog .explain"));
    isolate_the_leader(&mut page);
    page.send(lesson::Message::Proof(Edit::Show(true)));
    assert!(page.drawn().has("dialog .explain"));
    assert!(
        page.drawn().text("dialog").contains("lost when you close"),
        "no browser stores it here"
    );
}

#[test]
fn the_teacher_gets_the_english_lesson_if_there_is_no_other_and_a_file_is_told_by_its_content() {
    let mut page = student();
    isolate_the_leader(&mut page);
    let link = link(&mut page).replace("mine.md", "mine");
    let mut teacher = super::page(5);
    teacher.turn_to(&Proofs);
    teacher.send(proofs::Message::File(Ok("Name\nAna\n".to_owned())));
    assert!(
        teacher
            .drawn()
            .text(".mistakes")
            .starts_with("No submission link")
    );
    teacher.send(proofs::Message::File(Err("No text.".to_owned())));
    assert!(teacher.drawn().text(".mistakes").contains("CSV UTF-8"));
    set_language(Language::Portuguese);
    teacher.send(proofs::Message::File(Ok(format!(
        "Name,Link\nAna,{link}\n"
    ))));
    for answer in [Ok("<html>Not found</html>"), Ok(text())] {
        let asked = teacher.take_effects(|effect| match effect {
            Effect::Load(address, _) => Some(address.clone()),
            _ => None,
        });
        teacher.send(proofs::Message::Loaded(
            asked[0].clone(),
            answer.map(str::to_owned),
        ));
    }
    teacher.send(proofs::Message::GoOn);
    teacher.send(layout::Message::Speak(Language::English));
    assert_eq!(
        teacher.drawn().text("tbody .unfinished"),
        "Missing: the task in step 1, the explanation in step 2, the task in step 3."
    );
}

#[test]
fn a_printout_stays_while_sizes_change_and_goes_when_somebody_goes_on() {
    let mut page = page(3);
    page.send(layout::Message::Print);
    page.send(Time::Gesture(Gesture::Size(0.0, 0.0)));
    assert!(page.drawn().has(".printout"));
    page.send(Navigation::Close(ViewId::Share));
    assert!(!page.drawn().has(".printout"));
}

#[test]
fn the_handout_has_room_for_the_explanation_and_the_learner_stays_where_they_are() {
    let mut page = student();
    isolate_the_leader(&mut page);
    let (position, phase) = (page.run.session.position(), page.tools.lesson.phase());
    page.print(true);
    let drawn = page.drawn();
    assert_eq!(
        drawn.texts(".printout .step h2"),
        ["1. Write", "2. Two leaders", "3. One leader again"]
    );
    assert!(
        drawn
            .text(".printout .to-explain")
            .starts_with("Only one of the two")
    );
    assert_eq!(
        drawn.all(".printout .member[data-role=leader]").len(),
        4,
        "two in the last step"
    );
    assert_eq!(
        (page.run.session.position(), page.tools.lesson.phase()),
        (position, phase)
    );
}
