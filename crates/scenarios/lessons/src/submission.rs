//! Submissions: links that hold the simulation run in which a student solved a task. Grading replays the run, so the
//! student does not have to be trusted.
//!
//! A submission link is a saved-run link with three more parameters: `#r=…&lesson=leader-crashes&step=3&by=Ana`. The
//! app reads such links, but writes all of a student's submissions into one [`Homework`](super::Homework) link.

use super::archived_puzzles::archived_puzzle;
use super::goal_tracker::GoalTracker;
use super::lesson::Lesson;
use super::play::{PlayedStep, play_and_seek_to_step};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use quorum_base::{Localize, Phrase, impl_localized_display, phrase};
use quorum_timeline::{OpenError, Recording, ReplayError, Saved, Session};
use thiserror::Error;

/// The length to which student and lesson names are truncated.
const MAX_NAME_CHARS: usize = 80;

/// The characters to percent-encode in a link parameter: all except ASCII letters, digits, `-`, `_` and `.`.
const ENCODE_SET: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.');

/// The maximum number of simulation steps (events) that grading replays after the start of the task. A busy cluster
/// reaches this limit in a few simulated minutes.
const MAX_REPLAY_STEPS: u64 = 500_000;

/// A student's solution to one lesson task, with the simulation run to replay for grading.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Submission {
    /// The name of the lesson's folder.
    pub lesson: String,
    /// The 0-based index of the lesson step.
    pub step: usize,
    /// The student's name, which may be empty. It is untrusted input.
    pub student: String,
    pub run: Saved,
}

/// The result of grading a [`Submission`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Grade {
    /// Whether the submitted run reaches all of the task's goals.
    pub is_solved: bool,
    /// The number of actions the student took up to the last goal, or in total if the task was not solved.
    pub action_count: usize,
    /// The hash of the run's trace up to the last goal (or its end, if unsolved). Identical runs have the same hash.
    pub trace_hash: u64,
}

/// An error in decoding or grading a [`Submission`].
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub enum SubmissionError {
    /// The link does not contain a valid simulation run.
    Unreadable(#[from] OpenError),
    /// The link holds a run, but does not name a task.
    NoTask,
    /// The lesson has no task at the given 1-based step number.
    NoSuchTask(usize),
    /// The lesson's own script fails, with the given message.
    Lesson(String),
    /// The submitted run does not start from the task's initial state.
    OtherRun,
    /// The submitted run has too many simulation steps to replay, or more than one branch. Holds the step count.
    TooLong(u64),
    /// The submitted run cannot be replayed.
    Replay(#[from] ReplayError),
}

impl Localize for SubmissionError {
    fn phrase(&self) -> Phrase {
        match self {
            SubmissionError::Unreadable(error) => phrase!(
                "error.proof-unreadable",
                "this is not a submission link: {why}",
                why = error.phrase()
            ),
            SubmissionError::NoTask => phrase!(
                "error.proof-no-task",
                "this link contains a run, but does not say which task it is for"
            ),
            SubmissionError::NoSuchTask(step) => phrase!(
                "error.proof-no-such-task",
                "step {n} of this lesson has no task",
                n = step
            ),
            SubmissionError::Lesson(why) => phrase!(
                "error.proof-lesson",
                "the lesson cannot be played: {why}",
                why = why
            ),
            SubmissionError::OtherRun => phrase!(
                "error.proof-other-run",
                "this run does not start from the task's initial state: it is from another lesson, or the lesson has changed"
            ),
            SubmissionError::TooLong(steps) => phrase!(
                "error.proof-too-long",
                "this run is too long to check: {n} events",
                n = steps
            ),
            SubmissionError::Replay(error) => phrase!(
                "error.proof-replay",
                "this run cannot be replayed: {why}",
                why = error.phrase()
            ),
        }
    }
}

impl_localized_display!(SubmissionError);

impl Submission {
    /// Creates a submission from the run returned by [`Guide::solved_run`](super::Guide::solved_run).
    pub fn new(lesson: &str, step: usize, by: &str, run: &Recording) -> Submission {
        Submission {
            lesson: lesson.to_owned(),
            step,
            student: sanitize_name(by),
            run: run.clone().into(),
        }
    }

    /// Encodes the submission as a URL fragment.
    ///
    /// # Errors
    /// Fails if the run is too long for a link.
    pub fn to_link(&self) -> Result<String, OpenError> {
        let run = self.run.to_link()?;
        let (lesson, step) = (percent_encode(&self.lesson), self.step + 1);
        let link = format!("{run}&lesson={lesson}&step={step}");
        Ok(match &self.student[..] {
            "" => link,
            student => format!("{link}&by={}", percent_encode(student)),
        })
    }

    /// Decodes a submission from a full URL or its fragment.
    ///
    /// # Errors
    /// Fails if the link has no valid run, or does not name a lesson and a step.
    pub fn from_link(link: &str) -> Result<Submission, SubmissionError> {
        let run = Saved::from_text(link)?;
        let field = |name: &str| Some(sanitize_name(&fragment_param(link, name)?));
        let step = field("step").and_then(|step| step.parse::<usize>().ok()?.checked_sub(1));
        let (Some(lesson), Some(step)) = (field("lesson"), step) else {
            return Err(SubmissionError::NoTask);
        };
        Ok(Submission {
            lesson,
            step,
            student: field("by").unwrap_or_default(),
            run,
        })
    }

    /// Replays the submitted run and grades it against the task. `lesson` is the lesson that the submission names, in
    /// any language. If the task has changed since an earlier release, a solution to the old task also passes.
    ///
    /// # Errors
    /// Fails if the run cannot be replayed or does not belong to the task.
    pub fn grade(&self, lesson: &Lesson) -> Result<Grade, SubmissionError> {
        self.grade_with_hasher(lesson, Session::trace_hash)
    }

    /// Returns whether the submitted run solves its task. Unlike [`grade`](Self::grade), it doesn't hash the run, so
    /// the hashing code stays out of the Wasm chunk that students download for lessons.
    pub fn passes_grading(&self, lesson: &Lesson) -> bool {
        let grade = self.grade_with_hasher(lesson, |_| 0);
        grade.is_ok_and(|grade| grade.is_solved)
    }

    fn grade_with_hasher(
        &self,
        lesson: &Lesson,
        hash: fn(&Session) -> u64,
    ) -> Result<Grade, SubmissionError> {
        // A submitted run ends at its last goal, which shows whether it solved the current or the legacy puzzle.
        let rank = |grade: &Grade, ends: bool| (grade.is_solved, grade.is_solved && ends);
        let latest = self.grade_against(lesson, hash);
        if matches!(&latest, Ok((grade, ends)) if rank(grade, *ends) == (true, true)) {
            return latest.map(|(grade, _)| grade);
        }
        let old =
            archived_puzzle(&self.lesson).and_then(|lesson| self.grade_against(&lesson, hash).ok());
        match (latest, old) {
            (Ok((latest, ends)), Some((old, old_ends)))
                if rank(&latest, ends) >= rank(&old, old_ends) =>
            {
                Ok(latest)
            }
            (_, Some((old, _))) => Ok(old),
            (latest, None) => latest.map(|(grade, _)| grade),
        }
    }

    /// Grades the run against one version of the lesson; `hash` computes [`Grade::trace_hash`]. The `bool` is `false`
    /// if the run continues after solving the task, a sign that it was recorded for a different version of the lesson.
    fn grade_against(
        &self,
        lesson: &Lesson,
        hash: fn(&Session) -> u64,
    ) -> Result<(Grade, bool), SubmissionError> {
        let task = { lesson.steps.get(self.step) }.and_then(|step| step.task.as_ref());
        let task = task.ok_or(SubmissionError::NoSuchTask(self.step + 1))?;
        let goals = &task.goals;
        // Play the lesson under the edition (simulator version) with which the run was recorded.
        let mut lesson = lesson.clone();
        lesson.script.set_edition(self.run.options.edition);
        let played = play_and_seek_to_step(&lesson, self.step);
        let (expected, played) =
            played.map_err(|error| SubmissionError::Lesson(error.to_string()))?;
        let PlayedStep {
            start,
            name_bindings,
            ..
        } = &played.steps[self.step];
        let ends = self.run.branches.iter().map(|branch| branch.end.step);
        let steps = ends.max().unwrap_or(0).saturating_sub(start.step);
        if steps > MAX_REPLAY_STEPS || self.run.branches.len() > 1 {
            return Err(SubmissionError::TooLong(steps));
        }

        let mut session = self.run.clone().replay()?;
        let recording = session.recording();
        if !recording.is_same_until(&expected.recording(), *start) {
            return Err(SubmissionError::OtherRun);
        }
        session.seek_position(*start);
        let mut tracker = GoalTracker::new(&session);
        session.go_live();
        let last = tracker.update(&session, goals, name_bindings);
        let reached = last.filter(|_| tracker.reached_count() == goals.len());
        session.seek_position(reached.unwrap_or(session.end()));
        let graded = start.step + 1..=session.steps();
        let action_steps = recording.actions.iter().map(|action| action.step);
        let grade = Grade {
            is_solved: reached.is_some(),
            action_count: action_steps.filter(|step| graded.contains(step)).count(),
            trace_hash: hash(&session),
        };
        Ok((grade, session.position() == recording.end))
    }
}

pub(super) fn percent_encode(text: &str) -> String {
    utf8_percent_encode(text, ENCODE_SET).to_string()
}

/// Returns the percent-decoded value of the named parameter in a URL's fragment.
pub(super) fn fragment_param(link: &str, name: &str) -> Option<String> {
    let fragment = link.rsplit_once('#').map_or(link, |(_, fragment)| fragment);
    let fields = fragment.trim().split('&');
    let mut fields = fields.filter_map(|field| field.split_once('='));
    let (_, value) = fields.find(|(field, _)| *field == name)?;
    Some(percent_decode_str(value).decode_utf8_lossy().into_owned())
}

/// Replaces control characters with spaces, truncates to [`MAX_NAME_CHARS`] and trims whitespace.
pub(crate) fn sanitize_name(text: &str) -> String {
    let chars = text.chars().map(|c| if c.is_control() { ' ' } else { c });
    let short: String = chars.take(MAX_NAME_CHARS).collect();
    short.trim().to_owned()
}
