//! The content of a lesson, as typed values.

use super::highlight::{HighlightTarget, UiPart};
use super::text::{Link, StyledSpan, Text};
use quorum_raft::rules::Rule;
use quorum_script::{Condition, Script, StatementKind, Target};
use std::ops::Range;

/// A lesson in one language.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lesson {
    pub title: String,
    /// How long the lesson takes.
    pub minutes: u32,
    /// What learners know at the end, as a sentence.
    pub learn: String,
    /// What learners may try at the end if they want more.
    pub more: Option<String>,
    /// At least one.
    pub steps: Vec<Step>,
    /// The story of all steps. Its line numbers are those of the lesson's file.
    pub script: Script,
}

/// A step: something to read, and then something to guess, to watch or to do.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// The line of its heading, from 1.
    pub line: usize,
    pub title: String,
    /// What is read before anything happens.
    pub text: Text,
    pub question: Option<Question>,
    pub task: Option<Task>,
    /// The story up to where the run stops by itself, as places in the script's statements. It can be empty.
    pub story: Range<usize>,
    /// The story from there to the next step: the second block, or nothing.
    pub rest: Range<usize>,
}

impl Lesson {
    /// How many steps have a question or a task.
    pub fn interactive_step_count(&self) -> usize {
        self.steps
            .iter()
            .filter(|step| step.is_interactive())
            .count()
    }

    /// The place of the statement that starts the cluster of a step; `None` if that is the first cluster.
    pub(super) fn cluster_start(&self, step: usize) -> Option<usize> {
        let before = &self.script.statements[..self.steps.get(step)?.story.start];
        { before.iter() }.rposition(|statement| matches!(statement.kind, StatementKind::Start(_)))
    }

    /// Whether all steps play in the same cluster.
    pub fn has_one_cluster(&self) -> bool {
        self.cluster_start(0) == self.cluster_start(self.steps.len().saturating_sub(1))
    }

    /// The names of the lessons that this one links to, each with the line of the step that has the link.
    pub fn linked_lessons(&self) -> Vec<(usize, &str)> {
        let spans = self.steps.iter().flat_map(|step| {
            let texts = step.texts();
            texts.flat_map(|text| text.spans().map(|span| (step.line, span)))
        });
        let links = spans.filter_map(|(line, span)| match &span.link {
            Some(Link::Lesson(name)) => Some((line, name.as_str())),
            _ => None,
        });
        links.collect()
    }
}

impl Step {
    /// Whether the step has a question or a task.
    pub fn is_interactive(&self) -> bool {
        self.question.is_some() || self.task.is_some()
    }

    /// All texts of the step: what is read at first, the question, the replies, the hints.
    pub fn texts(&self) -> impl Iterator<Item = &Text> {
        let quiz = self.question.iter().flat_map(|question| {
            let replies = question.choices.iter().map(|choice| &choice.reply);
            [&question.text].into_iter().chain(replies)
        });
        let hints = self.task.iter().flat_map(|task| &task.hints);
        [&self.text].into_iter().chain(quiz).chain(hints)
    }

    /// The parts of the page that the step mentions or needs.
    pub fn parts(&self) -> impl Iterator<Item = UiPart> {
        let needed = self.task.iter().flat_map(|task| &task.show).copied();
        let marks = self.texts().flat_map(|text| &text.marks);
        let mentioned = marks.filter_map(|mark| match mark {
            HighlightTarget::Part(part) => Some(*part),
            HighlightTarget::Entry(_) => Some(UiPart::Log),
            _ => None,
        });
        needed.chain(mentioned)
    }
}

/// A question that asks for a prediction.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Question {
    pub text: Text,
    /// Two to four answers. One of them is right.
    pub choices: Vec<Choice>,
}

/// A possible answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Choice {
    pub text: Vec<StyledSpan>,
    /// Whether the run shows that this answer is right.
    pub is_right: bool,
    /// What learners who chose this answer read when the run has stopped.
    pub reply: Text,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Task {
    /// The parts of the page that the task needs. They stay open in later steps.
    pub show: Vec<UiPart>,
    /// At least one. Goals are reached in this order, and stay reached.
    pub goals: Vec<Goal>,
    pub hints: Vec<Text>,
    /// Time stands still until this holds, so that all actions before that happen at the same moment.
    pub still_until: Option<Condition>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Goal {
    /// The goal is reached as soon as this holds.
    pub condition: Condition,
    /// The text beside the tick. Empty if the goal is the only one and the text of the step says enough.
    pub text: Vec<StyledSpan>,
    /// The hints of the task that help with this goal, as places among them.
    pub hints: Range<usize>,
}

/// What a step says besides its [`Step`], whose fields are released.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct StepExtras {
    pub(super) puzzle: Option<Puzzle>,
    pub(super) decision: Option<Decision>,
    /// What learners explain in their own words.
    pub(super) explain_prompt: Option<Text>,
}

/// What a question says that begins with `as infra3`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Decision {
    pub(super) member: Target,
    /// For each answer, the rule without which it is played.
    pub(super) broken_rules: Vec<Option<Rule>>,
    pub(super) moral: Option<Moral>,
}

/// What learners remember of a decision: `**I vote once in a term.** A term has one leader at most.`
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Moral {
    /// The rule, in the voice of the member.
    pub rule: Vec<StyledSpan>,
    /// The promise that the rule keeps.
    pub promise: Vec<StyledSpan>,
}

/// What a puzzle says besides its task.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Puzzle {
    pub(super) near_misses: Vec<NearMiss>,
    /// For each hint of the task: while this holds, nobody needs it.
    pub(super) hint_skip_conditions: Vec<Option<Condition>>,
}

/// An attempt that does not count, although one may think so: `almost CONDITION | TEXT`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct NearMiss {
    /// The goal that is not reached, as a place among those of the task.
    pub(super) goal: usize,
    pub(super) condition: Condition,
    /// Why it does not count.
    pub(super) text: Vec<StyledSpan>,
}
