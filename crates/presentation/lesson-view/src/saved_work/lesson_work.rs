//! [`LessonWork`]: everything that a student has done in one lesson.
//!
//! A change is a `LessonWork` too, which holds only what is new. So a tab's change, another tab's copy and an imported
//! file all go through [`LessonWork::merge`]. Times are milliseconds since the Unix epoch, or 0 if they are unknown.

use crate::quiz_score::{AnswerState, QuizScore};
use quorum_base::codec::{self, impl_enum_codec, impl_struct_codec};
use quorum_lessons::Homework;
use quorum_timeline::{OpenError, Saved, link_codec};
use std::fmt::{self, Display};

/// The furthest point that a student has reached in a lesson. Later points compare greater.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub enum LessonProgress {
    #[default]
    NotStarted,
    /// The zero-based step.
    Step(u64),
    Done,
}

impl LessonProgress {
    /// Parses `done` or a one-based step number.
    pub fn from_text(text: &str) -> Option<LessonProgress> {
        match text {
            "done" => Some(LessonProgress::Done),
            _ => Some(LessonProgress::Step(
                text.parse::<u16>().ok()?.checked_sub(1)?.into(),
            )),
        }
    }

    /// Returns the zero-based step at which the lesson opens. A finished lesson starts again.
    pub fn resume_step(self) -> usize {
        match self {
            LessonProgress::Step(step) => step as usize,
            _ => 0,
        }
    }
}

impl Display for LessonProgress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LessonProgress::NotStarted => Ok(()),
            LessonProgress::Step(step) => write!(f, "{}", step.saturating_add(1)),
            LessonProgress::Done => f.write_str("done"),
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LessonWork {
    /// The number of times that this browser has cleared the lesson's work. Work from before the last time is void.
    pub clear_count: u64,
    pub progress: LessonProgress,
    /// The text of a [`QuizScore`], or nothing before the first answer.
    pub answers: String,
    /// The time of each step's first answer.
    answer_times: Vec<u64>,
    student: EditedText,
    explanations: Vec<Explanation>,
    /// The runs that solved a task. All are kept, because only the lesson can tell which of them still do.
    runs: Vec<SolvedRun>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct EditedText {
    text: String,
    edited_at: u64,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Explanation {
    /// The zero-based step, or `None` for the whole lesson.
    step: Option<u64>,
    content: EditedText,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct SolvedRun {
    step: u64,
    action_count: u64,
    /// The encoded session.
    code: String,
}

impl_enum_codec! { LessonProgress { 0 => NotStarted, 1 => Step(step), 2 => Done } }
impl_struct_codec! {
    LessonWork { progress, answers, answer_times, student, explanations, runs }
    EditedText { text, edited_at }
    Explanation { step, content }
    SolvedRun { step, action_count, code }
}

impl EditedText {
    fn merge(&mut self, other: EditedText) {
        if other.edited_at > self.edited_at || *self == EditedText::default() {
            *self = other;
        }
    }
}

impl LessonWork {
    /// Returns no work, in a lesson that has been cleared so often.
    pub fn empty(clear_count: u64) -> LessonWork {
        LessonWork {
            clear_count,
            ..LessonWork::default()
        }
    }

    /// Adds `other`. The result has the furthest step, each first answer, all solved runs, and the latest name and
    /// explanations. Where the times are equal or unknown, this copy wins.
    pub fn merge(&mut self, other: LessonWork) {
        if other.clear_count != self.clear_count {
            if other.clear_count > self.clear_count {
                *self = other;
            }
            return;
        }
        self.progress = self.progress.max(other.progress);
        self.merge_answers(other.answers, other.answer_times);
        self.student.merge(other.student);
        for explanation in other.explanations {
            match self
                .explanations
                .iter_mut()
                .find(|it| it.step == explanation.step)
            {
                Some(own) => own.content.merge(explanation.content),
                None => self.explanations.push(explanation),
            }
        }
        for run in other.runs {
            if !self.runs.contains(&run) {
                self.runs.push(run);
            }
        }
    }

    fn merge_answers(&mut self, answers: String, times: Vec<u64>) {
        let [own, others] =
            [&self.answers, &answers].map(|it| answer_states(it).unwrap_or_default());
        let is_question = |state: &AnswerState| *state != AnswerState::NoQuestion;
        if !own
            .iter()
            .map(is_question)
            .eq(others.iter().map(is_question))
        {
            // The lesson has changed between the two.
            if own.is_empty()
                || times.iter().max() > self.answer_times.iter().max() && !others.is_empty()
            {
                (self.answers, self.answer_times) = (answers, times);
            }
            return;
        }
        self.answers.clear();
        self.answer_times.resize(own.len(), 0);
        for (step, (own, other)) in own.into_iter().zip(others).enumerate() {
            let (own_time, time) = (
                &mut self.answer_times[step],
                times.get(step).copied().unwrap_or(0),
            );
            let is_earlier =
                other.is_answered() && (!own.is_answered() || (1..*own_time).contains(&time));
            if is_earlier {
                *own_time = time;
            }
            let state = if is_earlier {
                other.followed_by(own)
            } else {
                own.followed_by(other)
            };
            self.answers.push(state.code());
        }
    }

    /// Returns the time of the latest first answer or edit. A new change must have a later one, even if a clock is wrong.
    pub fn latest_time(&self) -> u64 {
        let texts = self.explanations.iter().map(|it| it.content.edited_at);
        texts
            .chain(self.answer_times.iter().copied())
            .fold(self.student.edited_at, u64::max)
    }

    /// Returns whether the student has done nothing but open the lesson.
    pub fn is_blank(&self) -> bool {
        self.progress <= LessonProgress::Step(0)
            && self.answers.is_empty()
            && self.student.text.is_empty()
            && self.runs.is_empty()
            && self
                .explanations
                .iter()
                .all(|it| it.content.text.is_empty())
    }

    /// Sets the answers, which were all given at `time`.
    pub fn set_answers(&mut self, score: &QuizScore, time: u64) {
        self.answers = score.to_string();
        let states = answer_states(&self.answers).unwrap_or_default();
        self.answer_times = states
            .iter()
            .map(|it| if it.is_answered() { time } else { 0 })
            .collect();
    }

    pub fn set_student(&mut self, text: String, edited_at: u64) {
        self.student = EditedText { text, edited_at };
    }

    /// Sets the explanation of a zero-based step, or of the whole lesson.
    pub fn set_explanation(&mut self, step: Option<usize>, text: String, edited_at: u64) {
        let (step, content) = (step.map(|it| it as u64), EditedText { text, edited_at });
        self.explanations.retain(|it| it.step != step);
        self.explanations.push(Explanation { step, content });
    }

    /// Adds an encoded run that solves the task of a zero-based step, unless it is damaged.
    pub fn add_run(&mut self, step: usize, code: String) {
        if let Ok(saved) = Saved::from_text(&code) {
            let action_count = saved
                .branches
                .iter()
                .map(|it| it.actions.len() as u64)
                .sum();
            self.runs.push(SolvedRun {
                step: step as u64,
                action_count,
                code,
            });
        }
    }

    /// Returns the work that an earlier release has stored as a submission link.
    pub fn from_homework(homework: Homework) -> LessonWork {
        let mut work = LessonWork::default();
        work.set_student(homework.by, 0);
        for (step, text) in homework.explanations {
            work.set_explanation(step, text, 0);
        }
        for (step, code) in homework.runs {
            work.add_run(step, code);
        }
        work
    }

    /// Returns the homework to hand in. Each task has its best run: the one with the fewest actions that `solves` it.
    pub fn to_homework(
        &self,
        lesson: &str,
        solves: &mut dyn FnMut(usize, &str) -> bool,
    ) -> Homework {
        let mut homework = Homework {
            lesson: lesson.to_owned(),
            by: self.student.text.clone(),
            ..Homework::default()
        };
        for Explanation { step, content } in &self.explanations {
            homework
                .explanations
                .insert(step.map(|it| it as usize), content.text.clone());
        }
        let mut best: Vec<&SolvedRun> = Vec::new();
        for run in &self.runs {
            let has_better = best
                .iter()
                .any(|it| it.step == run.step && it.action_count <= run.action_count);
            if !has_better && solves(run.step as usize, &run.code) {
                best.push(run);
                homework.runs.insert(run.step as usize, run.code.clone());
            }
        }
        homework
    }

    /// Returns the encoded work without the progress and the answers, which storage keeps in lists for the home page.
    /// Returns an empty text if nothing else is left.
    pub fn encode_details(&self) -> String {
        let mut details = LessonWork {
            clear_count: 0,
            progress: LessonProgress::NotStarted,
            answers: String::new(),
            ..self.clone()
        };
        while details.answer_times.pop_if(|it| *it == 0).is_some() {}
        if details == LessonWork::default() {
            String::new()
        } else {
            link_codec::write(&codec::encode_owned(details))
        }
    }

    /// Decodes the result of [`LessonWork::encode_details`].
    ///
    /// # Errors
    /// Fails if the text is damaged, or from a later version.
    pub fn decode_details(text: &str) -> Result<LessonWork, OpenError> {
        codec::decode(&link_codec::read(text)?).map_err(|_| OpenError::Damaged)
    }
}

/// Returns `None` if `text` has a character that no [`QuizScore`] has.
pub(super) fn answer_states(text: &str) -> Option<Vec<AnswerState>> {
    text.chars().map(AnswerState::from_code).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{Action, WorldOptions};
    use quorum_raft::NodeId;
    use quorum_timeline::Session;

    fn answered(answers: &str, time: u64) -> LessonWork {
        LessonWork {
            answers: answers.to_owned(),
            answer_times: vec![time; answers.len()],
            ..LessonWork::default()
        }
    }

    fn merged(mut own: LessonWork, other: LessonWork) -> LessonWork {
        own.merge(other);
        own
    }

    #[test]
    fn earlier_answer_counts_and_an_unknown_time_replaces_none() {
        for (own_time, time, expected) in [
            (1, 2, ".c1-01"),
            (2, 1, ".1c-01"),
            (2, 0, ".c1-01"),
            (0, 1, ".c1-01"),
        ] {
            assert_eq!(
                merged(answered(".01?0-", own_time), answered(".10-?1", time)).answers,
                expected
            );
        }
    }

    #[test]
    fn answers_to_another_version_of_the_lesson_are_replaced_only_by_later_ones() {
        assert_eq!(merged(answered(".1", 1), answered("0..", 2)).answers, "0..");
        assert_eq!(merged(answered(".1", 2), answered("0..", 1)).answers, ".1");
        assert_eq!(
            merged(answered(".1", 0), LessonWork::default()).answers,
            ".1"
        );
    }

    #[test]
    fn best_run_has_the_fewest_actions_of_those_that_still_solve_the_task() {
        let mut session = Session::new(WorldOptions::with_members(3), 1).unwrap();
        let [one, two, three] = [1, 2, 3].map(|id| {
            session.act(Action::Crash { member: NodeId(id) }).unwrap();
            session.save().to_base64url()
        });
        let mut work = LessonWork::default();
        for code in [&two, &one, &three] {
            work.add_run(4, code.clone());
        }
        assert_eq!(work.to_homework("a", &mut |_, _| true).runs[&4], one);
        assert_eq!(
            work.to_homework("a", &mut |_, code| code != one).runs[&4],
            two
        );
    }

    #[test]
    fn work_from_before_a_clearing_is_void_in_either_order() {
        let (old, cleared) = (answered("1", 1), LessonWork::empty(1));
        assert_eq!(merged(old.clone(), cleared.clone()), cleared);
        assert_eq!(merged(cleared.clone(), old), cleared);
    }
}
