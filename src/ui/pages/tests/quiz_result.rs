//! Tests of quiz scores, the result at the end of a lesson, *Try again*, and a lesson's place in the course.

use super::lesson::lesson_page;
use super::*;
use crate::ui::browser::{HostCall, ListedLesson};
use crate::ui::scheduler::Shared;
use crate::ui::tools::lesson::Message as Lesson;
use quorum_lesson_view::WorkFile;
use quorum_lessons::StepPhase;
use std::fs;

/// A lesson with questions in steps 2, 3 and 5 of 6.
const NAME: &str = "how-many-may-fail";

impl Page {
    pub(super) fn choose(&mut self, is_right: bool) {
        let question = self.tools.lesson.guide().unwrap().question().unwrap();
        let mut choices = question.choices.iter();
        let index = choices.position(|it| it.is_correct == is_right).unwrap();
        self.send(Lesson::Answer(index));
    }

    /// Answers the questions of the given zero-based steps, and goes to the end of the lesson.
    fn finish_with(&mut self, answers: &[(usize, bool)]) {
        for (step, is_right) in answers {
            self.send(Lesson::GoToStep(*step));
            self.choose(*is_right);
        }
        self.send(Lesson::GoToStep(usize::MAX));
    }

    /// Presses *Next* until another question opens or the lesson ends.
    fn continue_to_question(&mut self) {
        while !matches!(self.phase(), Some(StepPhase::Asking | StepPhase::Finished)) {
            self.send(Lesson::Next);
        }
    }

    fn step_index(&self) -> usize {
        self.tools.lesson.guide().unwrap().step_index()
    }
}

/// Returns the lessons of `course.json`, each with its name as its title.
pub(super) fn course() -> Vec<ListedLesson> {
    let text = fs::read_to_string("lessons/course.json").unwrap();
    let parts: Vec<serde_json::Value> = serde_json::from_str(&text).unwrap();
    let text = |value: &serde_json::Value| value.as_str().unwrap().to_owned();
    let lessons = parts.iter().flat_map(|part| {
        let names = part["lessons"].as_array().unwrap().iter();
        names.map(|name| ListedLesson {
            slug: text(name),
            titles: vec![text(name)],
            part_titles: vec![text(&part["title"]["en"])],
            part_descriptions: part["description"]
                .get("en")
                .map(text)
                .into_iter()
                .collect(),
        })
    });
    lessons.collect()
}

pub(super) fn course_page(name: &str) -> Page {
    let mut page = lesson_page(name);
    page.tools.lesson.course = Shared::new(course());
    page
}

#[test]
fn result_counts_right_first_answers_and_lists_the_others() {
    let mut page = lesson_page(NAME);
    assert_eq!(page.stored_scores(), "");
    page.finish_with(&[(1, false), (2, true), (2, false)]);
    let dom = page.dom();
    assert_eq!(dom.text(".quiz-result h2"), "1 of 3 right on the first try");
    assert_eq!(
        dom.texts(".quiz-result li .small"),
        [
            "Wrong answer. Step 2: An even number",
            "Not answered. Step 5: Are two safer than one?"
        ]
    );
    assert_contains(&dom.text(".quiz-result ol"), "Can the other three members");
    assert!(page.tools.lesson.announcement.starts_with("1 of 3 right"));
    assert_eq!(page.stored_scores(), format!("{NAME}:.01.-."));
}

#[test]
fn try_again_repeats_only_missed_questions_and_keeps_the_score() {
    let mut page = lesson_page(NAME);
    page.finish_with(&[(1, false), (2, true), (4, false)]);
    assert!(page.dom().has_text(".quiz-result .btn", "Try again"));
    page.send(Lesson::Retry(vec![1, 4]));
    for step in [1, 4] {
        assert_eq!(page.step_index(), step);
        // *Back* restarts the question, and *Try again* continues.
        page.choose(false);
        page.send(Lesson::Back);
        page.choose(true);
        page.continue_to_question();
    }
    let dom = page.dom();
    assert_eq!(dom.text(".quiz-result h2"), "1 of 3 right on the first try");
    let verdicts = dom.texts(".quiz-result li .small");
    let corrected = verdicts.iter().filter(|it| it.starts_with("Right on a"));
    assert_eq!(corrected.count(), 2);
    assert!(!dom.has(".quiz-result .btn"));
}

#[test]
fn repeated_question_returns_to_the_result_after_its_playback() {
    let mut page = lesson_page(NAME);
    page.send(Lesson::Retry(vec![1]));
    page.choose(true);
    page.play_to_phase(StepPhase::Stopped);
    page.send(Lesson::Next);
    page.play_to_phase(StepPhase::Finished);
}

#[test]
fn repeated_last_step_returns_to_the_result() {
    let mut page = lesson_page("true-or-false");
    page.send(Lesson::Retry(vec![11]));
    page.choose(true);
    page.continue_to_question();
    assert!(page.text(".quiz-result h2").starts_with("1 of 12"));
    page.send(Lesson::Back);
    assert_eq!(page.phase(), Some(StepPhase::Asking));
    assert_eq!(page.step_index(), 11);
}

#[test]
fn going_to_another_step_ends_try_again() {
    for (message, step) in [(Lesson::GoToStep(3), 3), (Lesson::Back, 1)] {
        let mut page = lesson_page(NAME);
        page.send(Lesson::Retry(vec![2]));
        page.send(message);
        assert_eq!(page.step_index(), step);
        while page.step_index() < 4 {
            page.send(Lesson::Next);
        }
        assert_eq!(page.phase(), Some(StepPhase::Asking));
    }
}

#[test]
fn score_survives_another_lesson_and_a_language_switch() {
    let mut page = lesson_page(NAME);
    page.finish_with(&[(1, false)]);
    for name in ["keys", NAME] {
        page.send(Lesson::Open(name.to_owned()));
        page.fetch_files();
    }
    for language in [Language::Portuguese, Language::English] {
        page.send(layout::Message::SetLanguage(language));
        page.fetch_files();
    }
    page.finish_with(&[(1, true), (2, true), (4, true)]);
    assert!(page.text(".quiz-result h2").starts_with("2 of 3"));
}

#[test]
fn lesson_without_questions_has_no_score() {
    let mut page = lesson_page("stop-four");
    page.finish_with(&[]);
    assert!(!page.dom().has(".quiz-result"));
    assert_eq!(page.stored_scores(), "");
}

#[test]
fn graded_lesson_uses_the_answers_of_the_lms_instead_of_the_stored_ones() {
    for (is_graded, expected) in [(true, "1 of 3"), (false, "2 of 3")] {
        let mut page = new_page(5);
        let stored = format!("{NAME}:.1-.1.");
        page.tools.lesson.is_lms_graded = is_graded;
        page.player
            .saved_work
            .import(WorkFile::from_text(&format!("{NAME}:1\n{stored}")).unwrap());
        page.send(Lesson::Open(NAME.to_owned()));
        page.fetch_files();
        page.enqueue_host_call(HostCall {
            id: 0.0,
            method: "restore-answers".to_owned(),
            argument: "1:1 2:0 3:1 0:1 99:1 x".to_owned(),
        });
        page.finish_with(&[(1, true)]);
        assert!(page.text(".quiz-result h2").starts_with(expected));
        assert_eq!(page.stored_scores(), stored);
    }
}

#[test]
fn each_statement_of_true_or_false_links_to_an_earlier_lesson_of_its_part() {
    let mut page = course_page("true-or-false");
    page.finish_with(&[]);
    let dom = page.dom();
    assert!(dom.text(".quiz-result h2").starts_with("0 of 12"));
    let earlier = course()
        .into_iter()
        .take_while(|it| it.slug != "true-or-false");
    let links = earlier.map(|it| {
        let link = format!(".quiz-result a[href^='?lesson={}&step=']", it.slug);
        let prefix = format!("Review: {}, step ", it.slug);
        let texts = dom.texts(&link);
        texts.iter().filter(|it| it.starts_with(&prefix)).count()
    });
    assert_eq!(links.sum::<usize>(), 12);
}

#[test]
fn every_question_of_the_course_offers_to_skip_to_its_result() {
    let mut count = 0;
    for listed in course() {
        let mut page = lesson_page(&listed.slug);
        let steps = page.tools.lesson.guide().unwrap().lesson().steps.clone();
        for step in (0..steps.len()).filter(|step| steps[*step].question.is_some()) {
            page.send(Lesson::GoToStep(step));
            assert_eq!(page.text("#lesson-next"), "Skip");
            page.choose(false);
            assert_eq!(page.text("#lesson-next"), "Skip to the result");
            page.send(Lesson::SkipPlayback);
            assert!(page.dom().has(".choice-reply"), "{} {step}", listed.slug);
            count += 1;
        }
    }
    assert!(count > 70);
}

#[test]
fn submission_link_is_prominent_only_outside_the_course() {
    for (mut page, is_assigned) in [(course_page(NAME), false), (lesson_page(NAME), true)] {
        let explanation = tools::lesson::FormMessage::SetExplanation(None, "Why.".to_owned());
        page.send_to_form(explanation);
        assert_eq!(page.dom().has("#my-proof"), is_assigned);
        page.finish_with(&[]);
        assert!(page.dom().has("#my-proof"));
        assert_eq!(page.dom().has("#my-proof.btn"), is_assigned);
    }
}

#[test]
fn lesson_leads_to_the_next_of_its_part_and_a_part_ends_at_the_course() {
    let mut page = course_page("talk-to-etcd");
    page.finish_with(&[]);
    assert_eq!(page.text("#lesson-next"), "true-or-false");
    page.send(Lesson::Next);
    page.fetch_files();
    page.finish_with(&[]);
    let dom = page.dom();
    assert_eq!(dom.text("a#lesson-next[href$='#course']"), "All lessons");
    let part = dom.texts("#lesson optgroup[label='Raft in depth'] option");
    assert_eq!((part.len(), &part[0][..]), (8, "catching-up"));
}

#[test]
fn draft_has_no_stored_score_and_its_result_follows_an_edit() {
    let text = "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 1 member\n```\n## One\nText.\n\
        ```quorum\nwait 1ms\n```\n";
    let question = "```ask\nWhy?\n- No. | No.\n+ Yes. | Yes.\n```\n";
    let mut page = new_page(1);
    page.send(Lesson::SetDraft(text.to_owned()));
    page.send(Lesson::Next);
    assert_eq!(page.text("#lesson-next"), "Skip");
    page.send(Lesson::SetDraft(text.replace("Text.\n", question)));
    page.finish_with(&[(0, true)]);
    assert!(page.text(".quiz-result h2").starts_with("1 of 1"));
    assert_eq!(page.stored_scores(), "");
}

#[test]
fn score_is_stored_for_a_file_with_a_space_in_its_name() {
    let text = fs::read_to_string(format!("lessons/{NAME}/en.md")).unwrap();
    let mut page = new_page(5);
    page.send(Lesson::Open("week 1.md".to_owned()));
    page.respond_to_fetch("week 1.md", Ok(&text));
    page.finish_with(&[(1, true)]);
    assert_eq!(page.stored_scores(), "week 1.md:.1-.-.");
}
