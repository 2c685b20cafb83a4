//! Checks the course's quiz questions, and the lesson "True or false?".

use super::course::{course_parts, course_sources};
use crate::support::files;
use quorum_lessons::{Choice, Lesson, Link, Question};
use quorum_words::Language;

fn right_position(question: &Question) -> usize {
    let mut choices = question.choices.iter();
    choices.position(|choice| choice.is_correct).unwrap()
}

/// Asserts that always choosing the same position scores at most `percent` on the course's questions that have
/// `answers` answers. The linter checks that translations have the same order.
fn assert_guessing_scores_at_most(percent: usize, answers: std::ops::RangeInclusive<usize>) {
    let course = course_sources(Language::English).into_iter();
    let steps = course.flat_map(|(_, source)| Lesson::parse(&source).unwrap().steps);
    let questions = steps.filter_map(|step| step.question);
    let mut counts = [0; 4];
    for question in questions.filter(|question| answers.contains(&question.choices.len())) {
        counts[right_position(&question)] += 1;
    }
    let total: usize = counts.iter().sum();
    let is_fair = counts.iter().all(|count| count * 100 <= total * percent);
    assert!(
        total > 0 && is_fair,
        "right answers by position: {counts:?}"
    );
}

#[test]
fn no_position_is_right_in_over_45_percent_of_questions_with_three_or_more_answers() {
    assert_guessing_scores_at_most(45, 3..=4);
}

#[test]
fn no_position_is_right_in_over_60_percent_of_questions_with_two_answers() {
    assert_guessing_scores_at_most(60, 2..=2);
}

fn true_or_false_source(language: Language) -> String {
    let path = format!("../lessons/true-or-false/{}.md", language.code());
    files::read(files::path(&path))
}

fn true_or_false_questions(language: Language) -> Vec<Question> {
    let lesson = Lesson::parse(&true_or_false_source(language)).unwrap();
    let steps = lesson.steps.into_iter();
    steps.map(|step| step.question.unwrap()).collect()
}

#[test]
fn true_or_false_has_five_true_and_seven_false_statements() {
    for (language, expected) in [
        (Language::English, ["True", "False"]),
        (Language::Portuguese, ["Verdadeiro", "Falso"]),
    ] {
        let mut counts = [0; 2];
        for question in true_or_false_questions(language) {
            let answers = question.choices.iter().map(|it| &it.text[0].text[..]);
            assert_eq!(answers.collect::<Vec<_>>(), expected);
            counts[right_position(&question)] += 1;
        }
        assert_eq!(counts, [5, 7]);
    }
}

#[test]
fn true_or_false_says_that_etcds_faq_assumes_two_sides() {
    for (language, expected) in [
        (Language::English, "assumes two sides"),
        (Language::Portuguese, "supõe dois lados"),
    ] {
        for choice in &true_or_false_questions(language)[11].choices {
            let mut spans = choice.feedback.spans();
            assert!(spans.any(|it| it.text.contains("FAQ") && it.text.contains(expected)));
        }
    }
}

#[test]
fn true_or_false_ends_each_demonstration_with_an_assertion() {
    let source = true_or_false_source(Language::English);
    for step in source.split("\n## ").skip(1) {
        let (_, after_question) = step.split_once("```ask\n").unwrap();
        let script = after_question.split("```quorum\n").nth(1).unwrap();
        let last = script.lines().take_while(|line| *line != "```").last();
        assert!(last.unwrap().starts_with("expect "), "{step}");
    }
}

#[test]
fn true_or_false_links_all_feedback_to_one_step_of_the_first_part() {
    let linked_step = |choice: &Choice| {
        let targets = choice.feedback.spans().filter_map(|span| match &span.link {
            Some(Link::Lesson(target)) => Some(target.clone()),
            _ => None,
        });
        let [target] = targets.collect::<Vec<_>>().try_into().unwrap();
        target
    };
    let linked_steps = |language| {
        let questions = true_or_false_questions(language).into_iter();
        let targets = questions.map(|it| [0, 1].map(|i| linked_step(&it.choices[i])));
        targets.collect::<Vec<[String; 2]>>()
    };
    let english = linked_steps(Language::English);
    let first_part = course_parts(Language::English).remove(0).lessons;
    let (last, earlier) = first_part.split_last().unwrap();
    assert_eq!(last.0, "true-or-false");
    for [target, other] in &english {
        assert_eq!(target, other);
        let (name, step) = Link::split_lesson_target(target);
        let is_earlier = earlier.iter().any(|(lesson, _)| lesson == name);
        assert!(is_earlier && step.is_some(), "{target}");
    }
    for language in Language::ALL {
        assert_eq!(linked_steps(language), english, "{}", language.tag());
    }
}
