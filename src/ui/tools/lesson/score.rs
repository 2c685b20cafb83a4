//! Takes over the quiz answers that an LMS has, and repeats the missed questions for *Try again*.

use super::{OpenLesson, State};
use quorum_timeline::Session;

impl State {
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
