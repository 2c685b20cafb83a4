//! Proofs that a task was done: links that hold the run. To judge a proof, the run is played again, so nobody has to be
//! trusted.
//!
//! The link to one proof is that to a saved run, with three more fields: `#r=…&lesson=leader-crashes&step=3&by=Ana`. The page
//! reads such links, and writes all proofs of a learner into one: see [`Homework`](super::Homework).

use super::earlier::earlier;
use super::lesson::Lesson;
use super::play::{PlayedStep, play_for};
use super::watch::Watch;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use quorum_base::{Localize, Phrase, impl_localized_display, phrase};
use quorum_timeline::{OpenError, Recording, ReplayError, Saved, Session};
use thiserror::Error;

/// The longest name that is kept, in characters.
const MAX_NAME: usize = 80;

/// What is written as it is in a link. Everything else is percent-encoded.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.');

/// How many steps a run may have after the beginning of its task: some minutes of a busy cluster.
const MAX_STEPS: u64 = 500_000;

/// The claim that somebody has done a task, with the run that shows it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Proof {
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
pub struct Judged {
    /// Whether the run reaches all goals.
    pub is_reached: bool,
    /// How many actions it took: up to the last goal, or in all if it is not reached.
    pub actions: usize,
    /// A hash of everything that happened until then. Equal runs have the same one.
    pub fingerprint: u64,
}

/// Why a proof cannot be judged.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub enum ProofError {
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

impl Localize for ProofError {
    fn phrase(&self) -> Phrase {
        match self {
            ProofError::Unreadable(error) => phrase!(
                "error.proof-unreadable",
                "this is not a submission link: {why}",
                why = error.phrase()
            ),
            ProofError::NoTask => phrase!(
                "error.proof-no-task",
                "this link contains a run, but does not say which task it is for"
            ),
            ProofError::NoSuchTask(step) => phrase!(
                "error.proof-no-such-task",
                "step {n} of this lesson has no task",
                n = step
            ),
            ProofError::Lesson(why) => phrase!(
                "error.proof-lesson",
                "the lesson cannot be played: {why}",
                why = why
            ),
            ProofError::OtherRun => phrase!(
                "error.proof-other-run",
                "this run does not start from the task's initial state: it is from another lesson, or the lesson has changed"
            ),
            ProofError::TooLong(steps) => phrase!(
                "error.proof-too-long",
                "this run is too long to check: {n} events",
                n = steps
            ),
            ProofError::Replay(error) => phrase!(
                "error.proof-replay",
                "this run cannot be replayed: {why}",
                why = error.phrase()
            ),
        }
    }
}

impl_localized_display!(ProofError);

impl Proof {
    /// A proof with the run of [`Guide::done`](super::Guide::done).
    pub fn new(lesson: &str, step: usize, by: &str, run: &Recording) -> Proof {
        Proof {
            lesson: lesson.to_owned(),
            step,
            by: tidy(by),
            run: run.clone().into(),
        }
    }

    /// The proof as the fragment of a link.
    ///
    /// # Errors
    /// A run that is too long for a link.
    pub fn to_link(&self) -> Result<String, OpenError> {
        let (run, lesson, step) = (self.run.to_link()?, escaped(&self.lesson), self.step + 1);
        let link = format!("{run}&lesson={lesson}&step={step}");
        Ok(match &self.by[..] {
            "" => link,
            by => format!("{link}&by={}", escaped(by)),
        })
    }

    /// Reads a proof from a link: the whole of it, or what follows the `#`.
    ///
    /// # Errors
    /// Text that is no proof.
    pub fn from_link(link: &str) -> Result<Proof, ProofError> {
        let run = Saved::from_text(link)?;
        let field = |name: &str| Some(tidy(&field(link, name)?));
        let step = field("step").and_then(|step| step.parse::<usize>().ok()?.checked_sub(1));
        let (Some(lesson), Some(step)) = (field("lesson"), step) else {
            return Err(ProofError::NoTask);
        };
        Ok(Proof {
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
    pub fn judge(&self, lesson: &Lesson) -> Result<Judged, ProofError> {
        self.judge_with(lesson, Session::trace_hash)
    }

    /// Returns whether [`judge`](Self::judge) finds the goal reached. It computes no trace hash, which keeps the hashing
    /// code out of the lesson chunk.
    pub fn reaches_goal(&self, lesson: &Lesson) -> bool {
        let judged = self.judge_with(lesson, |_| 0);
        judged.is_ok_and(|judged| judged.is_reached)
    }

    fn judge_with(&self, lesson: &Lesson, hash: fn(&Session) -> u64) -> Result<Judged, ProofError> {
        // A proof ends where its goal was reached, so that tells which of both puzzles it did.
        let fits = |judged: &Judged, ends: bool| (judged.is_reached, judged.is_reached && ends);
        let today = self.judge_by(lesson, hash);
        if matches!(&today, Ok((judged, ends)) if fits(judged, *ends) == (true, true)) {
            return today.map(|(judged, _)| judged);
        }
        let then = earlier(&self.lesson).and_then(|lesson| self.judge_by(&lesson, hash).ok());
        match (today, then) {
            (Ok((today, ends)), Some((then, then_ends)))
                if fits(&today, ends) >= fits(&then, then_ends) =>
            {
                Ok(today)
            }
            (_, Some((then, _))) => Ok(then),
            (today, None) => today.map(|(judged, _)| judged),
        }
    }

    /// Also returns whether the run ends where it is judged.
    fn judge_by(
        &self,
        lesson: &Lesson,
        hash: fn(&Session) -> u64,
    ) -> Result<(Judged, bool), ProofError> {
        let task = { lesson.steps.get(self.step) }.and_then(|step| step.task.as_ref());
        let goals = &task.ok_or(ProofError::NoSuchTask(self.step + 1))?.goals;
        // A run of an earlier release follows the rules of that release.
        let mut lesson = lesson.clone();
        lesson.script.start.options.edition = self.run.options.edition;
        let played = play_for(&lesson, self.step);
        let (own, played) = played.map_err(|error| ProofError::Lesson(error.to_string()))?;
        let PlayedStep { from, names, .. } = &played.steps[self.step];
        let ends = self.run.branches.iter().map(|branch| branch.end.step);
        let steps = ends.max().unwrap_or(0).saturating_sub(from.step);
        if steps > MAX_STEPS || self.run.branches.len() > 1 {
            return Err(ProofError::TooLong(steps));
        }

        let mut session = self.run.clone().replay()?;
        let recording = session.recording();
        if !recording.is_same_until(&own.recording(), *from) {
            return Err(ProofError::OtherRun);
        }
        session.seek_position(*from);
        let mut watch = Watch::new(&session);
        session.go_live();
        let last = watch.look(&session, goals, names);
        let reached = last.filter(|_| watch.reached() == goals.len());
        session.seek_position(reached.unwrap_or(session.end()));
        let last = session.steps();
        let done = recording.actions.iter().map(|action| action.step);
        let judged = Judged {
            is_reached: reached.is_some(),
            actions: done
                .filter(|step| (from.step + 1..=last).contains(step))
                .count(),
            fingerprint: hash(&session),
        };
        Ok((judged, session.position() == recording.end))
    }
}

/// Makes untrusted text safe for a table that is pasted into a spreadsheet, so that it never becomes a formula there.
pub fn cell(text: &str) -> String {
    let text = tidy(text);
    match text.starts_with(['=', '+', '-', '@']) {
        true => format!("'{text}"),
        false => text,
    }
}

/// A text as a field of a link has it.
pub(super) fn escaped(text: &str) -> String {
    utf8_percent_encode(text, ESCAPED).to_string()
}

/// The text of a field in the fragment of a link.
pub(super) fn field(link: &str, name: &str) -> Option<String> {
    let fragment = link.rsplit_once('#').map_or(link, |(_, fragment)| fragment);
    let mut fields = fragment
        .trim()
        .split('&')
        .filter_map(|field| field.split_once('='));
    let (_, value) = fields.find(|(field, _)| *field == name)?;
    Some(percent_decode_str(value).decode_utf8_lossy().into_owned())
}

/// A name in one line, and not too long.
pub(super) fn tidy(text: &str) -> String {
    let shown = text.chars().map(|c| if c.is_control() { ' ' } else { c });
    let short: String = shown.take(MAX_NAME).collect();
    short.trim().to_owned()
}
