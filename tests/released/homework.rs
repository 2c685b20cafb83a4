//! Homework links of commit 551ebc13, for each task of its course.

use quorum::lessons::{Homework, Lesson};
use std::fs::read_to_string;

/// Each line has that release's verdict, number of actions and trace hash, and the link.
#[test]
fn submissions_get_the_same_grades_with_the_current_lessons() {
    let lines = include_str!("stored/homework-551ebc13.txt").lines();
    assert_eq!(lines.clone().count(), 60);
    for line in lines {
        let (expected, link) = line.rsplit_once(' ').unwrap();
        let homework = Homework::from_link(link).unwrap();
        let step = *homework.runs.keys().next().unwrap();
        let path = format!("lessons/{}/en.md", homework.lesson);
        let lesson = Lesson::parse(&read_to_string(&path).unwrap()).unwrap();
        let submission = homework.step_submission(step).unwrap();
        let grade = submission.grade(&lesson).unwrap();
        let (verdict, actions, hash) = (grade.is_reached, grade.actions, grade.fingerprint);
        let actual = format!("{verdict} {actions} {hash:016x}");
        assert_eq!(actual, expected, "{path}, step {}", step + 1);
    }
}
