//! Extracts all prose of a lesson, step by step, for tools that check its wording.

use super::lesson::{Lesson, Step};
use super::text::{StyledSpan, Text};

/// The prose of one lesson step, split by whether every student is sure to see it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StepProse {
    /// The 1-based line number of the step's heading.
    pub line: usize,
    /// The text that no student can miss while completing the step, such as the main text and the quiz question.
    pub always_seen: Vec<StyledSpan>,
    /// The text that a student may miss: headings, answers, feedback, goals, hints, and text shown during playback. The
    /// last step also holds the lesson's title and summary.
    pub skippable: Vec<StyledSpan>,
}

/// Returns the prose of each step of a lesson.
pub fn extract_prose(lesson: &Lesson) -> Vec<StepProse> {
    let mut steps: Vec<StepProse> = lesson.steps.iter().map(step_prose).collect();
    if let Some(last) = steps.last_mut() {
        let front_matter = [&lesson.title, &lesson.objective].into_iter();
        let spans = front_matter
            .chain(&lesson.further_practice)
            .map(|text| StyledSpan::plain(text));
        last.skippable.extend(spans);
    }
    steps
}

fn step_prose(step: &Step) -> StepProse {
    let (mut essential, mut incidental) = (Vec::new(), vec![StyledSpan::plain(&step.title)]);
    let add = |spans: &mut Vec<StyledSpan>, text: &Text| spans.extend(text.spans().cloned());
    add(&mut essential, &step.text);
    if let Some(question) = &step.question {
        add(&mut essential, &question.text);
        for choice in &question.choices {
            incidental.extend_from_slice(&choice.text);
            // A decision question repeats until it is answered correctly, so every student sees that feedback.
            if choice.is_correct && step.decision.is_some() {
                add(&mut essential, &choice.feedback);
            } else {
                add(&mut incidental, &choice.feedback);
            }
        }
    }
    if let Some(task) = &step.task {
        add(&mut essential, &step.epilogue);
        for goal in &task.goals {
            incidental.extend_from_slice(&goal.text);
        }
        for hint in &task.hints {
            add(&mut incidental, hint);
        }
    } else {
        add(&mut incidental, &step.epilogue);
    }
    if let Some(takeaway) = step.takeaway() {
        essential.extend_from_slice(&takeaway.rule);
        essential.extend_from_slice(&takeaway.safety_property);
    }
    for near_miss in step.puzzle.iter().flat_map(|puzzle| &puzzle.near_misses) {
        incidental.extend_from_slice(&near_miss.text);
    }
    if let Some(explain) = &step.explain_prompt {
        add(&mut incidental, explain);
    }
    StepProse {
        line: step.line,
        always_seen: essential,
        skippable: incidental,
    }
}
