//! Homework links and quiz scores of commits 551ebc13 and 31b5ffaa, for each task and lesson of their courses.

use quorum_lesson_view::QuizScore;
use quorum_lessons::{Homework, Lesson};
use std::fs::read_to_string;

fn translations(name: &str) -> [Lesson; 2] {
    ["en", "pt"].map(|code| {
        Lesson::parse(&read_to_string(format!("lessons/{name}/{code}.md")).unwrap()).unwrap()
    })
}

/// Each line has the release's verdict, number of actions and trace hash, and the link.
#[test]
fn submissions_get_the_same_grades_with_the_current_lessons() {
    for (file, count) in [
        (include_str!("stored/homework-551ebc13.txt"), 60),
        (include_str!("stored/homework-31b5ffaa.txt"), 90),
    ] {
        assert_eq!(file.lines().count(), count);
        for line in file.lines() {
            let (expected, link) = line.rsplit_once(' ').unwrap();
            let homework = Homework::from_link(link).unwrap();
            let step = *homework.runs.keys().next().unwrap();
            for lesson in translations(&homework.lesson) {
                let submission = homework.step_submission(step).unwrap();
                let grade = submission.grade(&lesson).unwrap();
                let (verdict, actions, hash) =
                    (grade.is_solved, grade.action_count, grade.trace_hash);
                let actual = format!("{verdict} {actions} {hash:016x}");
                assert_eq!(actual, expected, "{}, step {}", lesson.title, step + 1);
            }
        }
    }
}

/// A stored score has one character per step, so this also checks the step numbers of stored progress.
#[test]
fn stored_scores_and_the_same_answers_give_the_same_results() {
    let lines = include_str!("stored/scores-31b5ffaa.txt").lines();
    assert_eq!(lines.clone().count(), 41);
    for line in lines {
        let (name, stored) = (
            line.split(' ').next().unwrap(),
            line.rsplit(' ').next().unwrap(),
        );
        for lesson in translations(name) {
            let mut repeated = QuizScore::from_text("", &lesson);
            for (index, step) in lesson.steps.iter().enumerate() {
                if let Some(question) = &step.question {
                    repeated.record(index, question.choices[0].is_correct);
                }
            }
            repeated.finish();
            for score in [QuizScore::from_text(stored, &lesson), repeated] {
                let (right, all) = (score.correct_count(), score.question_count());
                assert_eq!(format!("{name} {right} {all} {score}"), line);
            }
        }
    }
}
