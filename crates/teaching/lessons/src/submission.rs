//! Proofs that a task was done: links that hold the run. To judge a proof, the run is played again, so nobody has to be
//! trusted.
//!
//! The link to one proof is that to a saved run, with three more fields: `#r=…&lesson=leader-crashes&step=3&by=Ana`. The page
//! reads such links, and writes all proofs of a learner into one: see [`Homework`](super::Homework).

use super::goal_tracker::GoalTracker;
use super::legacy_puzzles::legacy_puzzle;
use super::lesson::Lesson;
use super::play::{PlayedStep, play_for_step};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use quorum_base::{Localize, Phrase, impl_localized_display, phrase};
use quorum_timeline::{OpenError, Recording, ReplayError, Saved, Session};
use thiserror::Error;

/// The longest name that is kept, in characters.
const MAX_NAME_CHARS: usize = 80;

/// What is written as it is in a link. Everything else is percent-encoded.
const ENCODE_SET: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.');

/// How many steps a run may have after the beginning of its task: some minutes of a busy cluster.
const MAX_REPLAY_STEPS: u64 = 500_000;

/// The claim that somebody has done a task, with the run that shows it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Submission {
    /// The lesson, by the name of its folder.
    pub lesson: String,
    /// The number of the step, from 0.
    pub step: usize,
    /// The name of the learner; can be empty. This is untrusted text.
    pub by: String,
    pub run: Saved,
}

/// The result of judging a proof.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Grade {
    /// Whether the run reaches all goals.
    pub is_reached: bool,
    /// How many actions it took: up to the last goal, or in all if it is not reached.
    pub actions: usize,
    /// A hash of everything that happened until then. Equal runs have the same one.
    pub fingerprint: u64,
}

/// Why a proof cannot be judged.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub enum SubmissionError {
    /// The link holds no run.
    Unreadable(#[from] OpenError),
    /// The link holds a run, but does not name a task.
    NoTask,
    /// The lesson has no such task.
    NoSuchTask(usize),
    /// The lesson itself fails.
    Lesson(String),
    /// The run does not begin like this task.
    OtherRun,
    /// The run would take too long to play.
    TooLong(u64),
    /// The run cannot be played.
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
    /// A proof with the run of [`Guide::solved_run`](super::Guide::solved_run).
    pub fn new(lesson: &str, step: usize, by: &str, run: &Recording) -> Submission {
        Submission {
            lesson: lesson.to_owned(),
            step,
            by: sanitize_name(by),
            run: run.clone().into(),
        }
    }

    /// The proof as the fragment of a link.
    ///
    /// # Errors
    /// A run that is too long for a link.
    pub fn to_link(&self) -> Result<String, OpenError> {
        let (run, lesson, step) = (
            self.run.to_link()?,
            percent_encode(&self.lesson),
            self.step + 1,
        );
        let link = format!("{run}&lesson={lesson}&step={step}");
        Ok(match &self.by[..] {
            "" => link,
            by => format!("{link}&by={}", percent_encode(by)),
        })
    }

    /// Reads a proof from a link: the whole of it, or what follows the `#`.
    ///
    /// # Errors
    /// Text that is no proof.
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
            by: field("by").unwrap_or_default(),
            run,
        })
    }

    /// Plays the run and says whether it does the task. `lesson` is the one that the proof names, in any language. A run
    /// that does a puzzle as it was in an earlier release counts, too.
    ///
    /// # Errors
    /// A run that cannot be played, or does not belong to this task.
    pub fn grade(&self, lesson: &Lesson) -> Result<Grade, SubmissionError> {
        self.grade_with_hasher(lesson, Session::trace_hash)
    }

    /// Returns whether [`grade`](Self::grade) finds the goal reached. It computes no trace hash, which keeps the hashing
    /// code out of the lesson chunk.
    pub fn reaches_goal(&self, lesson: &Lesson) -> bool {
        let grade = self.grade_with_hasher(lesson, |_| 0);
        grade.is_ok_and(|grade| grade.is_reached)
    }

    fn grade_with_hasher(
        &self,
        lesson: &Lesson,
        hash: fn(&Session) -> u64,
    ) -> Result<Grade, SubmissionError> {
        // A proof ends where its goal was reached, so that tells which of both puzzles it did.
        let rank = |grade: &Grade, ends: bool| (grade.is_reached, grade.is_reached && ends);
        let latest = self.grade_against(lesson, hash);
        if matches!(&latest, Ok((grade, ends)) if rank(grade, *ends) == (true, true)) {
            return latest.map(|(grade, _)| grade);
        }
        let old =
            legacy_puzzle(&self.lesson).and_then(|lesson| self.grade_against(&lesson, hash).ok());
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

    /// Also returns whether the run ends where it is judged.
    fn grade_against(
        &self,
        lesson: &Lesson,
        hash: fn(&Session) -> u64,
    ) -> Result<(Grade, bool), SubmissionError> {
        let task = { lesson.steps.get(self.step) }.and_then(|step| step.task.as_ref());
        let goals = &task
            .ok_or(SubmissionError::NoSuchTask(self.step + 1))?
            .goals;
        // A run of an earlier release follows the rules of that release.
        let mut lesson = lesson.clone();
        lesson.script.start.options.edition = self.run.options.edition;
        let played = play_for_step(&lesson, self.step);
        let (expected, played) =
            played.map_err(|error| SubmissionError::Lesson(error.to_string()))?;
        let PlayedStep { from, names, .. } = &played.steps[self.step];
        let ends = self.run.branches.iter().map(|branch| branch.end.step);
        let steps = ends.max().unwrap_or(0).saturating_sub(from.step);
        if steps > MAX_REPLAY_STEPS || self.run.branches.len() > 1 {
            return Err(SubmissionError::TooLong(steps));
        }

        let mut session = self.run.clone().replay()?;
        let recording = session.recording();
        if !recording.is_same_until(&expected.recording(), *from) {
            return Err(SubmissionError::OtherRun);
        }
        session.seek_position(*from);
        let mut tracker = GoalTracker::new(&session);
        session.go_live();
        let last = tracker.update(&session, goals, names);
        let reached = last.filter(|_| tracker.reached() == goals.len());
        session.seek_position(reached.unwrap_or(session.end()));
        let last = session.steps();
        let action_steps = recording.actions.iter().map(|action| action.step);
        let grade = Grade {
            is_reached: reached.is_some(),
            actions: action_steps
                .filter(|step| (from.step + 1..=last).contains(step))
                .count(),
            fingerprint: hash(&session),
        };
        Ok((grade, session.position() == recording.end))
    }
}

/// Makes untrusted text safe for a table that is pasted into a spreadsheet, so that it never becomes a formula there.
pub fn escape_spreadsheet_cell(text: &str) -> String {
    let text = sanitize_name(text);
    if text.starts_with(['=', '+', '-', '@']) {
        format!("'{text}")
    } else {
        text
    }
}

/// A text as a field of a link has it.
pub(super) fn percent_encode(text: &str) -> String {
    utf8_percent_encode(text, ENCODE_SET).to_string()
}

/// The text of a field in the fragment of a link.
pub(super) fn fragment_param(link: &str, name: &str) -> Option<String> {
    let fragment = link.rsplit_once('#').map_or(link, |(_, fragment)| fragment);
    let mut fields = fragment
        .trim()
        .split('&')
        .filter_map(|field| field.split_once('='));
    let (_, value) = fields.find(|(field, _)| *field == name)?;
    Some(percent_decode_str(value).decode_utf8_lossy().into_owned())
}

/// A name in one line, and not too long.
pub(super) fn sanitize_name(text: &str) -> String {
    let chars = text.chars().map(|c| if c.is_control() { ' ' } else { c });
    let short: String = chars.take(MAX_NAME_CHARS).collect();
    short.trim().to_owned()
}
