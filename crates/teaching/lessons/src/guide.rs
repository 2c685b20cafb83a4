//! A learner's way through a lesson.

mod decision;
mod hints;
mod navigation;
mod phase;
mod playback;
mod polling;
mod puzzle;
mod resume;
mod sandbox;
mod time_freeze;

pub use phase::{ForwardLabel, GuideEvent, StepPhase};
pub use puzzle::HelpOutcome;

use super::decision::PlayedDecision;
use super::goal_tracker::GoalTracker;
use super::highlight::UiPart;
use super::lesson::{Lesson, Question, Step, StepExtras, Task};
use super::play::{Highlight, HighlightedText, PlayedLesson, PlayedStep, play};
use quorum_base::SharedSort;
use quorum_raft::rules::Rule;
use quorum_timeline::{BranchId, Position, Recording, Session};
use sandbox::SandboxBranch;
use time_freeze::TimeFreeze;

/// Where a learner is in a lesson, and where each button leads.
///
/// The lesson's run stays as it was played. While the learner reads a step, answers its question or does its task, the
/// session is on a separate branch that begins at the step's moment: time may pass there, and the learner may act,
/// while the lesson's story stays where it is. The branch is kept if the learner has acted on it; otherwise it is
/// deleted when the lesson goes on.
///
/// Call [`Guide::poll`] after letting time pass. The guide never lets time pass itself.
#[derive(Clone, Debug)]
pub struct Guide {
    lesson: Lesson,
    played: PlayedLesson,
    step: usize,
    phase: StepPhase,
    /// The chosen answer to the question of this step, as a place among the choices.
    answer: Option<usize>,
    /// The puzzle or the decision of each step.
    extras: Vec<StepExtras>,
    /// The decision of this step.
    decision: Option<PlayedDecision>,
    /// The rule that the chosen answer breaks, and where the step is in the run without it.
    rule_off: Option<(Rule, PlayedStep)>,
    /// How often another run has taken the place of the session.
    session_generation: u64,
    /// The last of the runs that were replaced, if the learner had acted in it.
    replaced_session: Option<Box<Session>>,
    /// The hints that were given for the next goal, as places among those of the task.
    revealed_hints: Vec<usize>,
    /// Whether the run was stopped once while the learner read this step: its text is true only for a while.
    has_auto_paused: bool,
    /// Where time stands still until the learner has done something; `None` while it passes.
    freeze: Option<TimeFreeze>,
    /// Where the learner is free to act; `None` while the lesson plays.
    sandbox: Option<SandboxBranch>,
    /// Which goals are reached while the lesson does the task.
    demo_goals: Option<GoalTracker>,
    /// The run in which the learner did the task of this step, up to the moment when it was done.
    solved_run: Option<Recording>,
    /// The run in which the learner did the previous task: its branch, and how far they were.
    student_run: Option<(BranchId, Position)>,
}

impl Guide {
    /// Begins a lesson that was [played](super::play), at its first step.
    pub fn new(lesson: Lesson, played: PlayedLesson, session: &mut Session) -> Guide {
        Guide::new_at_step(lesson, played, 0, session)
    }

    /// Begins at a step. The session has its cluster.
    fn new_at_step(
        lesson: Lesson,
        played: PlayedLesson,
        step: usize,
        session: &mut Session,
    ) -> Guide {
        let mut guide = Guide {
            step: step.min(lesson.steps.len() - 1),
            lesson,
            played,
            phase: StepPhase::Reading,
            answer: None,
            extras: Vec::new(),
            decision: None,
            rule_off: None,
            session_generation: 0,
            replaced_session: None,
            revealed_hints: Vec::new(),
            has_auto_paused: false,
            freeze: None,
            sandbox: None,
            demo_goals: None,
            solved_run: None,
            student_run: None,
        };
        guide.open_step(step, session);
        guide
    }

    /// Reads in the file of the lesson which tasks are puzzles, and which questions are decisions. Call it after
    /// [`Guide::new`], [`Guide::resume`] and [`Guide::translate`]. Without it, they are tasks and questions like any other.
    /// Returns whether the step begins anew, since it has another decision now.
    pub fn load_extras(&mut self, text: &str, session: &mut Session) -> bool {
        let (were_known, before) = (!self.extras.is_empty(), self.decision_key());
        self.extras =
            Lesson::parse_with_extras(text).map_or_else(|_| Vec::new(), |(_, extras)| extras);
        if !were_known && self.is_puzzle() {
            self.maybe_freeze(session);
        }
        let has_changed = self.phase != StepPhase::Finished && self.decision_key() != before;
        if has_changed {
            self.open_step(self.step, session)
        } else {
            self.refresh_rule_off_highlights()
        }
        has_changed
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
        let bounds = |played: &PlayedLesson| -> Vec<(Position, Position)> {
            let steps = played.steps.iter();
            steps.map(|step| (step.from, step.stop)).collect()
        };
        let is_same = bounds(&played) == bounds(&self.played);
        if is_same {
            (self.lesson, self.played) = (lesson, played);
        }
        is_same
    }

    /// How the lesson's run went.
    pub fn played(&self) -> &PlayedLesson {
        &self.played
    }

    /// The number of the step, from 0. At the end it is that of the last one.
    pub fn step_index(&self) -> usize {
        self.step
    }

    pub fn step(&self) -> &Step {
        &self.lesson.steps[self.step]
    }

    /// Where the step is in the lesson's run, or in the run without the rule that the learner has broken.
    pub fn played_step(&self) -> &PlayedStep {
        match &self.rule_off {
            Some((_, played)) => played,
            None => &self.played.steps[self.step],
        }
    }

    pub fn phase(&self) -> StepPhase {
        self.phase
    }

    pub fn text(&self) -> HighlightedText<'_> {
        HighlightedText {
            text: &self.step().text,
            halos: &self.played_step().text,
        }
    }

    pub fn question(&self) -> Option<&Question> {
        self.step().question.as_ref()
    }

    pub fn task(&self) -> Option<&Task> {
        self.step().task.as_ref()
    }

    /// How many goals of the task are reached. They are reached in order.
    pub fn goals_reached(&self) -> usize {
        let goals = self.task().map_or(0, |task| task.goals.len());
        match (self.phase, &self.sandbox, &self.demo_goals) {
            (StepPhase::Doing, Some(sandbox), _) => sandbox.goals.reached(),
            (StepPhase::Showing | StepPhase::Done { by_learner: false }, _, Some(demo)) => {
                demo.reached()
            }
            (StepPhase::Done { .. }, ..) => goals,
            _ => 0,
        }
    }

    /// How many moves the learner has made in this task. Those that they went back behind do not count.
    pub fn moves(&self, session: &Session) -> usize {
        let (from, now) = (self.played_step().from, session.position());
        let count = |run: &Recording, until: Position| {
            let actions = run.actions.iter();
            actions
                .filter(|action| from.step < action.step && action.step <= until.step)
                .count()
        };
        match &self.solved_run {
            Some(run) => count(run, run.end),
            None => count(&session.recording(), now),
        }
    }

    /// How many moves the story of this task has.
    pub fn fewest_moves(&self) -> usize {
        self.played_step().actions.len()
    }

    /// The chosen answer, as a place among the choices.
    pub fn chosen_answer(&self) -> Option<usize> {
        self.answer
    }

    /// The reply to the chosen answer, once the run has stopped.
    pub fn feedback(&self) -> Option<HighlightedText<'_>> {
        if self.phase != StepPhase::Stopped {
            return None;
        }
        let choice = self.answer?;
        Some(HighlightedText {
            text: &self.question()?.choices.get(choice)?.reply,
            halos: self.played_step().replies.get(choice)?,
        })
    }

    /// The run with which the learner has done the task of this step, up to where it was done: for a
    /// [proof](super::Submission).
    pub fn solved_run(&self) -> Option<&Recording> {
        self.solved_run.as_ref()
    }

    /// What is marked with a halo now.
    pub fn highlights(&self) -> Vec<&Highlight> {
        match self.phase {
            StepPhase::Doing if !self.revealed_hints.is_empty() => {
                let last = self.revealed_hints().pop();
                last.into_iter().flat_map(|hint| hint.halos).collect()
            }
            StepPhase::Reading | StepPhase::Asking | StepPhase::Doing => {
                let played = self.played_step();
                played.text.iter().chain(&played.question).collect()
            }
            StepPhase::Stopped => self
                .feedback()
                .into_iter()
                .flat_map(|reply| reply.halos)
                .collect(),
            _ => Vec::new(),
        }
    }

    /// The parts of the page that are open: those that the steps so far have mentioned.
    pub fn visible_parts(&self) -> Vec<UiPart> {
        let steps = &self.lesson.steps[..=self.step];
        let mut parts: Vec<UiPart> = steps.iter().flat_map(Step::parts).collect();
        parts.shared_sort();
        parts.dedup();
        parts
    }
}
