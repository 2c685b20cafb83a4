//! [`Guide`], the state machine that tracks a student's progress through a lesson.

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

pub use phase::{ForwardLabel, GuideEvent, StepPhase, SwitchOutcome};
pub use puzzle::HintOutcome;

use super::decision::PlayedDecision;
use super::goal_tracker::GoalTracker;
use super::highlight::UiPart;
use super::lesson::{Lesson, Question, Step, Task};
use super::play::{Highlight, HighlightedText, PlayedLesson, PlayedStep, play};
use quorum_base::SharedSort;
use quorum_raft::rules::Rule;
use quorum_timeline::{BranchId, Position, Recording, Session};
use sandbox::SandboxBranch;
use time_freeze::TimeFreeze;

/// A student's progress through a lesson: the current step, its phase, and the effect of each lesson button.
///
/// The lesson's own simulation run is never modified. While the student reads a step, answers its question or works on
/// its task, the session is on a sandbox branch forked at the start of the step, where time can pass and the student
/// can act. When the lesson moves on, that branch is deleted unless the student has acted on it.
///
/// The guide never advances time itself. Call [`Guide::poll`] after advancing the session.
#[derive(Clone, Debug)]
pub struct Guide {
    lesson: Lesson,
    played_lesson: PlayedLesson,
    step: usize,
    phase: StepPhase,
    /// The index of the answer chosen for the current step's quiz question.
    chosen_answer: Option<usize>,
    /// The member whose role the student plays in the current quiz question, if any, and the moment that it decides.
    decision: Option<PlayedDecision>,
    /// The Raft rule that the chosen quiz answer breaks, and the result of replaying the step with that rule disabled.
    rule_off_replay: Option<(Rule, PlayedStep)>,
    /// The number of times the guide has replaced the session with a different simulation run.
    session_generation: u64,
    /// The most recently replaced session in which the student had acted.
    replaced_session: Option<Box<Session>>,
    /// The hints revealed so far for the task's next goal, as indices into the task's list of hints.
    hint_indices: Vec<usize>,
    /// Whether the simulation has already paused automatically in this lesson step. It does so just before the cluster
    /// would stop matching the step's text.
    has_auto_paused: bool,
    /// The time freeze that lasts until the student acts, or `None` while time advances.
    freeze: Option<TimeFreeze>,
    /// The branch on which the student can act freely, or `None` while the lesson's script is playing.
    sandbox: Option<SandboxBranch>,
    /// The tracker of the goals reached while the task's reference solution plays (the *Show me* button).
    demo_goal_tracker: Option<GoalTracker>,
    /// The run in which the student solved the current task, truncated at the moment of completion.
    solved_run: Option<Recording>,
    /// The branch and position at which the student left the previous task.
    previous_attempt_position: Option<(BranchId, Position)>,
}

impl Guide {
    /// Creates a guide at the first step of a lesson. `played` and `session` come from [`play`](super::play()).
    pub fn new(lesson: Lesson, played: PlayedLesson, session: &mut Session) -> Guide {
        Guide::new_at_step(lesson, played, 0, session)
    }

    /// Creates a guide at the given lesson step. `session` must hold the simulation run that this step is part of.
    fn new_at_step(
        lesson: Lesson,
        played: PlayedLesson,
        step: usize,
        session: &mut Session,
    ) -> Guide {
        let mut guide = Guide {
            step: step.min(lesson.steps.len() - 1),
            lesson,
            played_lesson: played,
            phase: StepPhase::Reading,
            chosen_answer: None,
            decision: None,
            rule_off_replay: None,
            session_generation: 0,
            replaced_session: None,
            hint_indices: Vec::new(),
            has_auto_paused: false,
            freeze: None,
            sandbox: None,
            demo_goal_tracker: None,
            solved_run: None,
            previous_attempt_position: None,
        };
        guide.open_step(step, session);
        guide
    }

    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// Switches to a translation or an edited version of the lesson, keeping the student's progress if possible.
    pub fn switch_translation(&mut self, lesson: Lesson, session: &mut Session) -> SwitchOutcome {
        // Play it again, since highlights are listed in text order, which depends on the language.
        let Ok((_, mut played)) = play(&lesson) else {
            return SwitchOutcome::Rejected;
        };
        played.branch = self.played_lesson.branch;
        let bounds = |played: &PlayedLesson| -> Vec<(Position, Position)> {
            let steps = played.steps.iter();
            steps.map(|step| (step.start, step.stop)).collect()
        };
        if bounds(&played) != bounds(&self.played_lesson) {
            return SwitchOutcome::Rejected;
        }
        let decision = self.decision_member_and_rules();
        (self.lesson, self.played_lesson) = (lesson, played);
        if self.phase != StepPhase::Finished && self.decision_member_and_rules() != decision {
            self.open_step(self.step, session);
            return SwitchOutcome::StepRestarted;
        }
        self.refresh_rule_off_highlights();
        SwitchOutcome::Continued
    }

    /// Returns the result of playing the lesson's script: where each step starts and ends, and what it highlights.
    pub fn played(&self) -> &PlayedLesson {
        &self.played_lesson
    }

    /// Returns the 0-based index of the current step, or of the last step once the lesson is finished.
    pub fn step_index(&self) -> usize {
        self.step
    }

    /// Returns the argument with which [`Guide::open_step`] opens the current screen: the step's index, or the number of
    /// steps once the lesson is finished.
    pub fn screen_index(&self) -> usize {
        self.step + usize::from(self.phase == StepPhase::Finished)
    }

    /// Returns the branch on which the student may act in the current step, unless a script is playing.
    pub fn sandbox_branch(&self) -> Option<BranchId> {
        self.sandbox.as_ref().map(|sandbox| sandbox.branch)
    }

    pub fn step(&self) -> &Step {
        &self.lesson.steps[self.step]
    }

    /// Returns the result of playing the current lesson step: its positions in the run, actions and highlights. If the
    /// chosen quiz answer breaks a Raft rule, they come from a run with that rule disabled.
    pub fn played_step(&self) -> &PlayedStep {
        match &self.rule_off_replay {
            Some((_, played)) => played,
            None => &self.played_lesson.steps[self.step],
        }
    }

    pub fn phase(&self) -> StepPhase {
        self.phase
    }

    pub fn text(&self) -> HighlightedText<'_> {
        HighlightedText {
            text: &self.step().text,
            highlights: &self.played_step().text_highlights,
        }
    }

    pub fn question(&self) -> Option<&Question> {
        self.step().question.as_ref()
    }

    pub fn task(&self) -> Option<&Task> {
        self.step().task.as_ref()
    }

    /// Returns the number of goals reached in the current task. Goals are reached in order.
    pub fn goals_reached(&self) -> usize {
        let goals = self.task().map_or(0, |task| task.goals.len());
        match (self.phase, &self.sandbox, &self.demo_goal_tracker) {
            (StepPhase::Solving, Some(sandbox), _) => sandbox.goal_tracker.reached_count(),
            (StepPhase::Demonstrating | StepPhase::Done { by_student: false }, _, Some(demo)) => {
                demo.reached_count()
            }
            (StepPhase::Done { .. }, ..) => goals,
            _ => 0,
        }
    }

    /// Returns the number of moves (actions) the student has made in the current task, excluding any that were rewound.
    pub fn move_count(&self, session: &Session) -> usize {
        let (from, now) = (self.played_step().start, session.position());
        let count = |run: &Recording, until: Position| {
            let actions = run
                .actions
                .iter()
                .filter(|it| !it.action.is_scheduling_decision());
            actions
                .filter(|action| from.step < action.step && action.step <= until.step)
                .count()
        };
        match &self.solved_run {
            Some(run) => count(run, run.end),
            None => count(&session.recording(), now),
        }
    }

    /// Returns the number of moves (actions) in the current task's reference solution.
    pub fn reference_move_count(&self) -> usize {
        self.played_step().actions.len()
    }

    /// Returns the index of the answer that the student chose for the current quiz question.
    pub fn chosen_answer(&self) -> Option<usize> {
        self.chosen_answer
    }

    /// Returns the feedback for the chosen quiz answer while playback is paused on the outcome, and `None` otherwise.
    pub fn feedback(&self) -> Option<HighlightedText<'_>> {
        if self.phase != StepPhase::Stopped {
            return None;
        }
        let choice = self.chosen_answer?;
        Some(HighlightedText {
            text: &self.question()?.choices.get(choice)?.feedback,
            highlights: self.played_step().feedback.get(choice)?,
        })
    }

    /// Returns the simulation run in which the student solved the current task, truncated at the moment of completion,
    /// for use in a [`Submission`](super::Submission).
    pub fn solved_run(&self) -> Option<&Recording> {
        self.solved_run.as_ref()
    }

    /// Returns the highlights of the lesson text, hint or feedback that is currently displayed.
    pub fn highlights(&self) -> Vec<&Highlight> {
        match self.phase {
            StepPhase::Solving if !self.hint_indices.is_empty() => {
                let last = self.revealed_hints().pop();
                last.into_iter().flat_map(|hint| hint.highlights).collect()
            }
            StepPhase::Reading | StepPhase::Asking | StepPhase::Solving => {
                let played = self.played_step();
                played
                    .text_highlights
                    .iter()
                    .chain(&played.question_highlights)
                    .collect()
            }
            StepPhase::Stopped => {
                let feedback = self.feedback().into_iter();
                feedback.flat_map(|text| text.highlights).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Returns the UI parts to show: those that the current step or an earlier one mentions or needs.
    pub fn visible_parts(&self) -> Vec<UiPart> {
        let steps = &self.lesson.steps[..=self.step];
        let mut parts: Vec<UiPart> = steps.iter().flat_map(Step::ui_parts).collect();
        parts.shared_sort();
        parts.dedup();
        parts
    }
}
