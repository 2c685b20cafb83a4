//! Records the student's quiz answers, and repeats the missed questions for *Try again*.

use super::editor::DRAFT_NAME;
use super::{OpenLesson, State};
use crate::lessons::{Lesson, StepPhase};
use crate::timeline::Session;
use crate::view::lesson::QuizScore;

impl State {
    /// Returns the stored score of a lesson, or a blank one.
    pub(super) fn stored_score(&self, name: &str, lesson: &Lesson) -> QuizScore {
        let stored = self.storage_name(name).and_then(|it| self.scores.get(&it));
        QuizScore::from_text(stored.unwrap_or_default(), lesson)
    }

    /// Returns the name of a lesson's entry in `scores`, or `None` if its score isn't stored. A draft changes with every
    /// keystroke, and an LMS has its own record of the student, who may share this browser with others.
    fn storage_name(&self, name: &str) -> Option<String> {
        (name != DRAFT_NAME && !self.is_lms_graded).then(|| name.replace(' ', "%20"))
    }

    /// Updates the score with the chosen answer or the end of the lesson, and stores it.
    pub(super) fn update_score(&mut self) {
        let is_right = self.is_answer_correct();
        let Some(OpenLesson {
            name, guide, score, ..
        }) = &mut self.open_lesson
        else {
            return;
        };
        if let Some(is_right) = is_right {
            score.record(guide.step_index(), is_right);
        }
        if guide.phase() == StepPhase::Finished {
            score.finish();
        }
        let (name, text, is_blank) = (name.clone(), score.to_string(), score.is_blank());
        if let Some(name) = self.storage_name(&name).filter(|_| !is_blank) {
            self.scores.set(&name, &text);
        }
    }

    /// Records the first answers that an LMS has from earlier visits. `2:1 3:0` is a right answer in step 2, and a
    /// wrong one in step 3.
    pub(super) fn restore_graded_answers(&mut self, answers: &str) {
        let Some(open) = self.open_lesson.as_mut().filter(|_| self.is_lms_graded) else {
            return;
        };
        for (number, points) in answers.split(' ').filter_map(|it| it.split_once(':')) {
            if let Ok(number @ 1..) = number.parse::<usize>() {
                open.score.record(number - 1, points == "1");
            }
        }
    }
}

impl OpenLesson {
    /// Opens the first step in `retry_steps`, or the end of the lesson if there is none.
    pub(super) fn open_retry_step(&mut self, session: &mut Session) {
        let end = self.guide.lesson().steps.len();
        let step = self.retry_steps.first().copied().unwrap_or(end);
        self.guide.open_step(step, session);
    }

    /// Skips ahead to the next missed question if the student has just left a repeated one.
    pub(super) fn continue_retry(&mut self, session: &mut Session) {
        let repeated = self.retry_steps.first();
        if repeated.is_some_and(|step| *step < self.guide.step_index()) {
            self.retry_steps.remove(0);
            self.open_retry_step(session);
        }
    }
}
