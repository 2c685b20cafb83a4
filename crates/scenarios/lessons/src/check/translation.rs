//! Compares a lesson with its translation.

use crate::lesson::{Lesson, Question, Step};
use crate::lint::Lint;
use crate::text::Text;
use quorum_base::SharedSort;
use quorum_script::StatementKind;
use std::iter::zip;

/// Reports differences between a lesson and its translation other than the prose. Line numbers refer to `lesson`.
pub fn compare_translation(lesson: &Lesson, other: &Lesson) -> Vec<Lint> {
    let mut lints = Vec::new();
    let mut report = |line, message: String| lints.push(Lint { line, message });
    if lesson.minutes != other.minutes {
        let message = format!("`minutes` is {} in the other language", other.minutes);
        report(1, message);
    }
    if lesson.further_practice.is_some() != other.further_practice.is_some() {
        report(1, "`more` is set in only one language".to_owned());
    }
    let (start, others) = (&lesson.script.start, &other.script.start);
    if (&start.options, start.seed) != (&others.options, others.seed) {
        let message = "the other language starts a different cluster";
        report(start.line, message.to_owned());
    }
    let mut pairs = zip(&lesson.script.statements, &other.script.statements);
    if let Some((ours, other)) = pairs.find(|(a, b)| !is_same_statement(&a.kind, &b.kind)) {
        let message = format!("the other language has this instead: {}", other.text);
        report(ours.line, message);
    }
    if lesson.steps.len() != other.steps.len() {
        let message = format!("the other language has {} steps", other.steps.len());
        report(1, message);
        return lints;
    }
    for (step, other) in lesson.steps.iter().zip(&other.steps) {
        for difference in step_differences(step, other) {
            let message = format!("{difference} from the other language");
            lints.push(Lint::at_step(step, message));
        }
        if step.explain_prompt.is_some() != other.explain_prompt.is_some() {
            let message = "this step has an `explain` block in only one language";
            lints.push(Lint::at_step(step, message));
        }
    }
    lints
}

/// Returns whether two script statements are equal, ignoring line numbers.
fn is_same_statement(a: &StatementKind, b: &StatementKind) -> bool {
    match (a, b) {
        (StatementKind::Start(a), StatementKind::Start(b)) => {
            (&a.options, a.seed) == (&b.options, b.seed)
        }
        _ => a == b,
    }
}

fn step_differences(step: &Step, other: &Step) -> Vec<&'static str> {
    let answers = |step: &Step| {
        let choices = |question: &Question| {
            let choices = question.choices.iter();
            let choices =
                choices.map(|choice| (choice.is_correct, sorted_targets(&choice.feedback)));
            (sorted_targets(&question.text), choices.collect::<Vec<_>>())
        };
        step.question.as_ref().map(choices)
    };
    let task_key = |step: &Step| {
        let task = step.task.as_ref()?;
        let goals = task.goals.iter().map(|goal| goal.condition.tests.clone());
        let hints = task.hints.iter().map(sorted_targets);
        let goal_hints = task.goals.iter().map(|goal| goal.hints.clone());
        let until = task.frozen_until.as_ref().map(|until| until.tests.clone());
        let hints: (Vec<_>, Vec<_>) = (hints.collect(), goal_hints.collect());
        Some((
            task.required_parts.clone(),
            until,
            goals.collect::<Vec<_>>(),
            hints,
        ))
    };
    let puzzle_key = |step: &Step| -> Option<(Vec<_>, Vec<_>)> {
        let puzzle = step.puzzle.clone()?;
        let misses = puzzle.near_misses.into_iter();
        let misses = misses.map(|miss| (miss.goal_index, miss.condition.tests));
        let skip_if = puzzle.hint_skip_conditions.into_iter();
        let skip_if = skip_if.map(|condition| condition.map(|condition| condition.tests));
        Some((misses.collect(), skip_if.collect()))
    };
    let decision_key = |step: &Step| {
        let decision = step.decision.clone()?;
        let has_moral = decision.takeaway.is_some();
        Some((decision.member, decision.broken_rule_by_choice, has_moral))
    };
    let mut differences = Vec::new();
    if (&step.script, &step.continuation) != (&other.script, &other.continuation) {
        differences.push("the script differs");
    }
    if sorted_targets(&step.text) != sorted_targets(&other.text) {
        differences.push("the highlights differ");
    }
    if answers(step) != answers(other) {
        differences.push("the answers or their highlights differ");
    }
    if task_key(step) != task_key(other) {
        differences.push("the task differs");
    }
    if puzzle_key(step) != puzzle_key(other) {
        differences.push("the puzzle differs");
    }
    if decision_key(step) != decision_key(other) {
        differences.push("the decision differs");
    }
    differences
}

/// Returns a text's highlight targets as sorted strings, since a translation may mention them in a different order.
fn sorted_targets(text: &Text) -> Vec<String> {
    let mut marks: Vec<String> = text
        .highlight_targets
        .iter()
        .map(|mark| format!("{mark:?}"))
        .collect();
    marks.shared_sort();
    marks
}
