//! A learner's way through a lesson.

mod decide;
mod free;
mod hints;
mod lead;
mod notice;
mod phase;
mod puzzle;
mod resume;
mod still;
mod travel;

pub use phase::{Forward, GuideEvent, Phase};
pub use puzzle::Help;

use super::decision::PlayedDecision;
use super::lesson::{Besides, Lesson, Question, Step, Task};
use super::mark::Part;
use super::play::{Halo, Played, PlayedStep, Read, play};
use super::watch::Watch;
use free::Free;
use quorum_base::SharedSort;
use quorum_raft::rules::Rule;
use quorum_timeline::{BranchId, Position, Recording, Session};
use still::Still;

/// Where a learner is in a lesson, and where each button leads.
///
/// The lesson's run stays as it was played. While the learner reads a step, answers its question or does its task, the
/// session is on a separate branch that begins at the step's moment: time may pass there, and the learner may act,
/// while the lesson's story stays where it is. The branch is kept if the learner has acted on it; otherwise it is
/// deleted when the lesson goes on.
///
/// Call [`Guide::watch`] after letting time pass. The guide never lets time pass itself.
#[derive(Clone, Debug)]
pub struct Guide {
    lesson: Lesson,
    played: Played,
    step: usize,
    phase: Phase,
    /// The chosen answer to the question of this step, as a place among the choices.
    answer: Option<usize>,
    /// The puzzle or the decision of each step.
    besides: Vec<Besides>,
    /// The decision of this step.
    decision: Option<PlayedDecision>,
    /// The rule that the chosen answer breaks, and where the step is in the run without it.
    without: Option<(Rule, PlayedStep)>,
    /// How often another run has taken the place of the session.
    runs: u64,
    /// The last of the runs that were replaced, if the learner had acted in it.
    left: Option<Box<Session>>,
    /// The hints that were given for the next goal, as places among those of the task.
    given: Vec<usize>,
    /// Whether the run was stopped once while the learner read this step: its text is true only for a while.
    has_rested: bool,
    /// Where time stands still until the learner has done something; `None` while it passes.
    still: Option<Still>,
    /// Where the learner is free to act; `None` while the lesson plays.
    free: Option<Free>,
    /// Which goals are reached while the lesson does the task.
    shown: Option<Watch>,
    /// The run in which the learner did the task of this step, up to the moment when it was done.
    done: Option<Recording>,
    /// The run in which the learner did the previous task: its branch, and how far they were.
    own: Option<(BranchId, Position)>,
}

impl Guide {
    /// Begins a lesson that was [played](super::play), at its first step.
    pub fn new(lesson: Lesson, played: Played, session: &mut Session) -> Guide {
        Guide::at(lesson, played, 0, session)
    }

    /// Begins at a step. The session has its cluster.
    fn at(lesson: Lesson, played: Played, step: usize, session: &mut Session) -> Guide {
        let mut guide = Guide {
            step: step.min(lesson.steps.len() - 1),
            lesson,
            played,
            phase: Phase::Reading,
            answer: None,
            besides: Vec::new(),
            decision: None,
            without: None,
            runs: 0,
            left: None,
            given: Vec::new(),
            has_rested: false,
            still: None,
            free: None,
            shown: None,
            done: None,
            own: None,
        };
        guide.open(step, session);
        guide
    }

    /// Reads in the file of the lesson which tasks are puzzles, and which questions are decisions. Call it after
    /// [`Guide::new`], [`Guide::resume`] and [`Guide::translate`]. Without it, they are tasks and questions like any other.
    /// Returns whether the step begins anew, since it has another decision now.
    pub fn read_file(&mut self, text: &str, session: &mut Session) -> bool {
        let (were_known, before) = (!self.besides.is_empty(), self.choices());
        self.besides = Lesson::read(text).map_or_else(|_| Vec::new(), |(_, besides)| besides);
        if !were_known && self.is_puzzle() {
            self.stand(session);
        }
        let is_other = self.phase != Phase::Finished && self.choices() != before;
        match is_other {
            true => self.open(self.step, session),
            false => self.point_anew(),
        }
        is_other
    }

    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// Goes on with the same lesson in another language. Returns `false` and changes nothing if that has another story:
    /// see [`Guide::resume`].
    pub fn translate(&mut self, lesson: Lesson) -> bool {
        // Halos are listed in the order of the text, which depends on the language.
        let Ok((_, mut played)) = play(&lesson) else {
            return false;
        };
        played.branch = self.played.branch;
        let places = |played: &Played| -> Vec<(Position, Position)> {
            let steps = played.steps.iter();
            steps.map(|step| (step.from, step.stop)).collect()
        };
        let is_same = places(&played) == places(&self.played);
        if is_same {
            (self.lesson, self.played) = (lesson, played);
        }
        is_same
    }

    /// How the lesson's run went.
    pub fn played(&self) -> &Played {
        &self.played
    }

    /// The number of the step, from 0. At the end it is that of the last one.
    pub fn number(&self) -> usize {
        self.step
    }

    pub fn step(&self) -> &Step {
        &self.lesson.steps[self.step]
    }

    /// Where the step is in the lesson's run, or in the run without the rule that the learner has broken.
    pub fn place(&self) -> &PlayedStep {
        match &self.without {
            Some((_, place)) => place,
            None => &self.played.steps[self.step],
        }
    }

    pub fn phase(&self) -> Phase {
        self.phase
    }

    pub fn text(&self) -> Read<'_> {
        Read {
            text: &self.step().text,
            halos: &self.place().text,
        }
    }

    pub fn question(&self) -> Option<&Question> {
        self.step().question.as_ref()
    }

    pub fn task(&self) -> Option<&Task> {
        self.step().task.as_ref()
    }

    /// How many goals of the task are reached. They are reached in order.
    pub fn reached(&self) -> usize {
        let goals = self.task().map_or(0, |task| task.goals.len());
        match (self.phase, &self.free, &self.shown) {
            (Phase::Doing, Some(free), _) => free.watch.reached(),
            (Phase::Showing | Phase::Done { by_learner: false }, _, Some(shown)) => shown.reached(),
            (Phase::Done { .. }, ..) => goals,
            _ => 0,
        }
    }

    /// How many moves the learner has made in this task. Those that they went back behind do not count.
    pub fn moves(&self, session: &Session) -> usize {
        let (from, here) = (self.place().from, session.position());
        let made = |run: &Recording, until: Position| {
            let actions = run.actions.iter();
            actions
                .filter(|action| from.step < action.step && action.step <= until.step)
                .count()
        };
        match &self.done {
            Some(run) => made(run, run.end),
            None => made(&session.recording(), here),
        }
    }

    /// How many moves the story of this task has.
    pub fn fewest_moves(&self) -> usize {
        self.place().actions.len()
    }

    /// The chosen answer, as a place among the choices.
    pub fn answered(&self) -> Option<usize> {
        self.answer
    }

    /// The reply to the chosen answer, once the run has stopped.
    pub fn reply(&self) -> Option<Read<'_>> {
        if self.phase != Phase::Stopped {
            return None;
        }
        let choice = self.answer?;
        Some(Read {
            text: &self.question()?.choices.get(choice)?.reply,
            halos: self.place().replies.get(choice)?,
        })
    }

    /// The run with which the learner has done the task of this step, up to where it was done: for a
    /// [proof](super::Proof).
    pub fn done(&self) -> Option<&Recording> {
        self.done.as_ref()
    }

    /// What is marked with a halo now.
    pub fn halos(&self) -> Vec<&Halo> {
        match self.phase {
            Phase::Doing if !self.given.is_empty() => {
                let last = self.hints().pop();
                last.into_iter().flat_map(|hint| hint.halos).collect()
            }
            Phase::Reading | Phase::Asking | Phase::Doing => {
                let place = self.place();
                place.text.iter().chain(&place.question).collect()
            }
            Phase::Stopped => self
                .reply()
                .into_iter()
                .flat_map(|reply| reply.halos)
                .collect(),
            _ => Vec::new(),
        }
    }

    /// The parts of the page that are open: those that the steps so far have mentioned.
    pub fn parts(&self) -> Vec<Part> {
        let steps = &self.lesson.steps[..=self.step];
        let mut parts: Vec<Part> = steps.iter().flat_map(Step::parts).collect();
        parts.shared_sort();
        parts.dedup();
        parts
    }
}
