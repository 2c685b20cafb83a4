//! Tests of homework: the student's submission, the teacher's grading page, and the printed handout.

use super::*;
use crate::ui::tools::lesson::{self, FormMessage};
use crate::ui::tools::submissions;
use quorum_lessons::{Homework, Lesson, check};
use quorum_words::set_language;

/// Returns the example homework lesson from `docs/homework.md`.
fn homework_text() -> &'static str {
    let manual = include_str!("../../../../docs/homework.md");
    let example = manual.split("````").nth(1).unwrap();
    example.trim_start_matches("markdown\n")
}

/// Returns a page that has fetched and opened the example homework.
fn student_page() -> Page {
    let mut page = new_page(5);
    page.send(lesson::Message::Open("mine.md".to_owned()));
    page.respond_to_fetch("mine.md", Ok(homework_text()));
    page
}

/// Plays the lesson until an element matches `selector`. Panics after 40 s of wall-clock time.
fn play_until(page: &mut Page, selector: &str) {
    let is_shown = (0..200).any(|_| {
        page.frame_after(200_000);
        page.dom().has(selector)
    });
    assert!(is_shown, "{selector}");
}

fn isolate_the_leader(page: &mut Page) {
    page.send(lesson::Message::GoToStep(1));
    page.cut_off(vec![page.leader_id()]);
    play_until(page, ".goal[data-reached=true]");
}

fn submission_link(page: &mut Page) -> String {
    page.send_to_form(FormMessage::CopyLink);
    if page.tools.lesson.submission_link().is_none() {
        page.send_to_form(FormMessage::SetName("Someone".to_owned()));
        page.send_to_form(FormMessage::CopyLink);
    }
    page.tools.lesson.submission_link().unwrap()
}

#[test]
fn example_homework_passes_lint() {
    let text = homework_text();
    assert_eq!(check(&Lesson::parse(text).unwrap()), []);
}

#[test]
fn script_hides_the_solution_until_the_task_is_done() {
    let mut page = student_page();
    page.send(lesson::Message::ToggleStepScript);
    let script = page.text(".lesson-script");
    assert_contains(&script, "start 5 members");
    assert!(!script.contains("put name"), "{script}");
    // The script stays open from step to step.
    page.send(lesson::Message::GoToStep(1));
    assert_eq!(
        page.text(".lesson-script"),
        "# The solution appears here once you complete the task."
    );
    isolate_the_leader(&mut page);
    assert!(page.text(".lesson-script").contains("isolate old"));
    page.send(lesson::Message::GoToStep(2));
    assert!(!page.text(".lesson-script").contains("heal"));
}

#[test]
fn isolating_the_leader_at_any_time_yields_two_leaders() {
    for delay_ms in (0..40_000).step_by(1_700) {
        let mut page = student_page();
        page.send(lesson::Message::GoToStep(1));
        page.player.session.advance(delay_ms * 1_000);
        page.cut_off(vec![page.leader_id()]);
        page.player.session.advance(20_000_000);
        page.refresh();
        let leaders = page.dom().count(".stage .member[data-role=leader]");
        assert_eq!(leaders, 2, "{delay_ms}");
    }
}

#[test]
fn task_solved_by_show_me_submits_only_the_explanation() {
    let mut page = student_page();
    page.send(lesson::Message::GoToStep(1));
    page.send(lesson::Message::ShowSolution);
    play_until(&mut page, ".explain");
    assert!(!page.dom().has("#my-proof"));
    page.send_to_form(FormMessage::SetExplanation(Some(1), "Because.".to_owned()));
    let homework = Homework::from_link(&submission_link(&mut page)).unwrap();
    assert_eq!(homework.runs.len(), 0);
    assert_eq!(homework.explanation(Some(1)), Some("Because."));
}

#[test]
fn next_lesson_keeps_only_the_students_name() {
    let mut page = student_page();
    page.send_to_form(FormMessage::SetName("Ana".to_owned()));
    isolate_the_leader(&mut page);
    page.send(lesson::Message::Open("next.md".to_owned()));
    page.respond_to_fetch("next.md", Ok(homework_text()));
    let homework = Homework::from_link(&submission_link(&mut page)).unwrap();
    assert_eq!((&homework.by[..], &homework.lesson[..]), ("Ana", "next.md"));
    assert!(homework.is_empty());
}

#[test]
fn submission_form_omits_questions_of_later_steps() {
    let mut page = student_page();
    page.send_to_form(FormMessage::SetOpen(true));
    assert!(page.dom().has("dialog.proof") && !page.dom().has("dialog .explain"));
    isolate_the_leader(&mut page);
    page.send_to_form(FormMessage::SetOpen(true));
    assert!(page.dom().has("dialog .explain"));
    // Tests have no browser storage, so the form warns that its content is not saved.
    assert_contains(&page.text("dialog"), "lost when you close");
}

#[test]
fn grader_detects_files_by_content_and_falls_back_to_english() {
    let mut page = student_page();
    isolate_the_leader(&mut page);
    let link = submission_link(&mut page).replace("mine.md", "mine");
    let mut teacher = new_page(5);
    teacher.set_route(&SubmissionsRoute);
    teacher.send(submissions::Message::FileRead(Ok("Name\nAna\n".to_owned())));
    assert!(teacher.text(".mistakes").starts_with("No submission link"));
    teacher.send(submissions::Message::FileRead(Err("No text.".to_owned())));
    assert!(teacher.text(".mistakes").contains("CSV UTF-8"));
    set_language(Language::Portuguese);
    let csv = format!("Name,Link\nAna,{link}\n");
    teacher.send(submissions::Message::FileRead(Ok(csv)));
    for response in [Ok("<html>Not found</html>"), Ok(homework_text())] {
        let url = teacher.take_fetch_urls().remove(0);
        let response = response.map(str::to_owned);
        teacher.send(submissions::Message::LessonLoaded(url, response));
    }
    teacher.send(submissions::Message::GradeBatch);
    teacher.send(layout::Message::SetLanguage(Language::English));
    assert_eq!(
        teacher.dom().text("tbody .unfinished"),
        "Missing: the task in step 1, the explanation in step 2, the task in step 3."
    );
}

#[test]
fn printout_survives_a_resize_and_closes_on_navigation() {
    let mut page = new_page(3);
    page.send(layout::Message::Print);
    page.send(Time::Gesture(Gesture::Resize(0.0, 0.0)));
    assert!(page.dom().has(".printout"));
    page.send(Navigation::CloseView(ViewId::Share));
    assert!(!page.dom().has(".printout"));
}

#[test]
fn handout_has_space_for_the_explanation_and_printing_keeps_the_step() {
    let mut page = student_page();
    isolate_the_leader(&mut page);
    let before = (page.position(), page.phase());
    page.set_printing(true);
    let dom = page.dom();
    let headings = ["1. Write", "2. Two leaders", "3. One leader again"];
    assert_eq!(dom.texts(".printout .step h2"), headings);
    let prompt = dom.text(".printout .to-explain");
    assert!(prompt.starts_with("Only one of the two"));
    let leaders = dom.count(".printout .stage .member[data-role=leader]");
    assert_eq!(leaders, 4, "two in the last step");
    assert_eq!((page.position(), page.phase()), before);
}
