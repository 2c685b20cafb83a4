//! A student's first answers to a lesson's quiz questions, and the result at the end of the lesson.
//!
//! The stored form has one character per step, such as `.10-`. `docs/recording.md` lists the characters.

use quorum_lessons::{Lesson, Link, Question};
use std::fmt::{self, Display, Write};

/// The state of one lesson step's quiz question.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum AnswerState {
    /// The step has no quiz question.
    NoQuestion,
    /// The student has neither answered the question nor finished the lesson.
    Unanswered,
    /// The student has finished the lesson without answering the question.
    Skipped,
    /// The first answer was right.
    Correct,
    /// All answers were wrong.
    Incorrect,
    /// The first answer was wrong, and a later one was right.
    Corrected,
}

use AnswerState::{Correct, Corrected, Incorrect, NoQuestion, Skipped, Unanswered};

/// The stored character of each state, in the order of the variants.
const CODES: [(AnswerState, char); 6] = [
    (NoQuestion, '.'),
    (Unanswered, '?'),
    (Skipped, '-'),
    (Correct, '1'),
    (Incorrect, '0'),
    (Corrected, 'c'),
];

impl AnswerState {
    pub(crate) fn from_code(code: char) -> Option<AnswerState> {
        Some(CODES.iter().find(|(_, known)| *known == code)?.0)
    }

    pub(crate) fn code(self) -> char {
        CODES[self as usize].1
    }

    pub(crate) fn is_answered(self) -> bool {
        matches!(self, Correct | Incorrect | Corrected)
    }

    /// Returns the state of a question that was in this state, and `later` in another attempt. The first answer counts.
    pub(crate) fn followed_by(self, later: AnswerState) -> AnswerState {
        match (self, later) {
            (Incorrect, Correct | Corrected) => Corrected,
            (Unanswered, _) | (Skipped, Correct | Incorrect | Corrected) => later,
            _ => self,
        }
    }
}

/// The state of each step of a lesson. A later answer never changes the number of right first answers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuizScore(Vec<AnswerState>);

/// A quiz question without a right first answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MissedQuestion<'a> {
    /// The zero-based index of the question's step.
    pub step: usize,
    pub state: AnswerState,
    pub question: &'a Question,
    /// The step of another lesson that teaches the answer. `None` if the question's own step does.
    pub taught_in: Option<TaughtIn<'a>>,
}

/// A link from a correct answer's feedback to a step of another lesson.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TaughtIn<'a> {
    /// The name of the lesson's folder.
    pub lesson: &'a str,
    /// The one-based step number.
    pub step: usize,
}

impl QuizScore {
    /// Parses the stored score of `lesson`. Discards it if it is malformed, or if its questions are in other steps.
    pub fn from_text(text: &str, lesson: &Lesson) -> QuizScore {
        let steps = lesson.steps.iter();
        let blank: Vec<_> = steps
            .map(|step| step.question.as_ref().map_or(NoQuestion, |_| Unanswered))
            .collect();
        let stored: Option<Vec<_>> = text.chars().map(AnswerState::from_code).collect();
        let is_question = |state: &AnswerState| *state != NoQuestion;
        let fits = |stored: &Vec<_>| {
            let questions = stored.iter().map(is_question);
            questions.eq(blank.iter().map(is_question))
        };
        QuizScore(stored.filter(fits).unwrap_or(blank))
    }

    /// Records an answer to the question of a zero-based step. Does nothing if there is no such question.
    pub fn record(&mut self, step: usize, is_correct: bool) {
        let Some(state) = self.0.get_mut(step) else {
            return;
        };
        *state = state.followed_by(if is_correct { Correct } else { Incorrect });
    }

    /// Marks the unanswered questions as skipped. Call it when the student reaches the end of the lesson.
    pub fn finish(&mut self) {
        for state in self.0.iter_mut().filter(|state| **state == Unanswered) {
            *state = Skipped;
        }
    }

    /// Returns whether the student has neither answered nor skipped a question.
    pub fn is_blank(&self) -> bool {
        self.0
            .iter()
            .all(|it| matches!(it, NoQuestion | Unanswered))
    }

    pub fn correct_count(&self) -> usize {
        self.0.iter().filter(|state| **state == Correct).count()
    }

    pub fn question_count(&self) -> usize {
        self.0.iter().filter(|state| **state != NoQuestion).count()
    }

    /// Returns the questions of `lesson` that have no right first answer, in order.
    pub fn missed_questions<'a>(&self, lesson: &'a Lesson) -> Vec<MissedQuestion<'a>> {
        let steps = self.0.iter().zip(&lesson.steps).enumerate();
        let missed = steps.filter_map(|(step, (&state, content))| {
            let question = content.question.as_ref().filter(|_| state != Correct)?;
            Some(MissedQuestion {
                step,
                state,
                question,
                taught_in: find_taught_in(question),
            })
        });
        missed.collect()
    }
}

impl Display for QuizScore {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0
            .iter()
            .try_for_each(|state| f.write_char(state.code()))
    }
}

/// Returns the first link to a lesson step in the feedback of the correct answer. A link to a whole lesson is only
/// further reading.
fn find_taught_in(question: &Question) -> Option<TaughtIn<'_>> {
    let correct = question.choices.iter().find(|choice| choice.is_correct)?;
    correct.feedback.spans().find_map(|span| {
        let Some(Link::Lesson(target)) = &span.link else {
            return None;
        };
        let (lesson, step) = Link::split_lesson_target(target);
        step.map(|step| TaughtIn { lesson, step })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a lesson with a step of text, followed by one question for each of the correct answers' `feedback`.
    fn lesson(feedback: &[&str]) -> Lesson {
        let mut text = "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 1 members\n```\n## Read\nText.\n".to_owned();
        for feedback in feedback {
            text += &format!(
                "## Ask\n```ask\nWhy?\n- No. | [Wrong](../pods/en.md#step-1).\n+ Yes. | {feedback}\n```\n```quorum\nwait 1ms\n```\n"
            );
        }
        Lesson::parse(&text).unwrap()
    }

    #[test]
    fn only_the_first_answer_counts() {
        let lesson = lesson(&["Yes."; 3]);
        let mut score = QuizScore::from_text("", &lesson);
        for (step, is_correct, expected, right) in [
            (0, true, ".???", 0),
            (9, true, ".???", 0),
            (1, false, ".0??", 0),
            (1, true, ".c??", 0),
            (1, true, ".c??", 0),
            (1, false, ".c??", 0),
            (2, true, ".c1?", 1),
            (2, false, ".c1?", 1),
        ] {
            score.record(step, is_correct);
            assert_eq!(score.to_string(), expected);
            assert_eq!((score.correct_count(), score.question_count()), (right, 3));
            assert_eq!(score.is_blank(), expected == ".???");
            assert_eq!(QuizScore::from_text(expected, &lesson), score);
        }
    }

    #[test]
    fn skipped_question_is_missed_until_it_is_answered() {
        let lesson = lesson(&["Yes."; 3]);
        let mut score = QuizScore::from_text(".c1?", &lesson);
        score.finish();
        let missed = |score: &QuizScore| -> Vec<_> {
            let missed = score.missed_questions(&lesson);
            missed.iter().map(|it| (it.step, it.state)).collect()
        };
        assert_eq!(missed(&score), [(1, Corrected), (3, Skipped)]);
        score.record(3, true);
        assert_eq!(missed(&score), [(1, Corrected)]);
    }

    #[test]
    fn score_of_a_different_lesson_is_discarded() {
        let lesson = lesson(&["Yes."; 2]);
        for text in [".1", ".111", "11.", ".1x", ".1é"] {
            assert_eq!(QuizScore::from_text(text, &lesson).to_string(), ".??");
        }
    }

    #[test]
    fn only_a_step_link_in_the_correct_feedback_names_where_it_is_taught() {
        let lesson = lesson(&[
            "See [later](../pods/en.md).",
            "See [later](../pods/en.md) and [keys](../keys/en.md#step-2).",
        ]);
        let missed = QuizScore::from_text("", &lesson).missed_questions(&lesson);
        assert_eq!(missed[0].taught_in, None);
        let taught = missed[1].taught_in.as_ref().unwrap();
        assert_eq!((taught.lesson, taught.step), ("keys", 2));
    }
}
