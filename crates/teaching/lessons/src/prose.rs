//! All prose of a lesson, step by step, for tools that examine its wording.

use super::epilogue::step_epilogues;
use super::lesson::{Lesson, Step, StepExtras};
use super::text::{StyledSpan, Text};

/// The prose of one step.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct StepProse {
    /// The line of the step's heading, from 1.
    pub line: usize,
    /// Text that every student who completes the step has time to read.
    pub essential: Vec<StyledSpan>,
    /// The remaining text: headings, answers, feedback, goals, hints, and text that is shown while the run continues. The
    /// last step also has the title and the summary, which describe the whole lesson.
    pub incidental: Vec<StyledSpan>,
}

/// Returns the prose of each step in a lesson's file; nothing if the file has errors.
pub fn extract_prose(source: &str) -> Vec<StepProse> {
    let Ok((lesson, extras)) = Lesson::parse_with_extras(source) else {
        return Vec::new();
    };
    let steps = lesson.steps.iter().zip(&extras).zip(step_epilogues(source));
    let mut steps: Vec<StepProse> = steps
        .map(|((step, extras), epilogue)| step_prose(step, extras, &epilogue))
        .collect();
    if let Some(last) = steps.last_mut() {
        let front_matter = [&lesson.title, &lesson.learn]
            .into_iter()
            .chain(&lesson.more);
        last.incidental
            .extend(front_matter.map(|text| plain_span(text)));
    }
    steps
}

fn step_prose(step: &Step, extras: &StepExtras, epilogue: &Text) -> StepProse {
    let (mut essential, mut incidental) = (Vec::new(), vec![plain_span(&step.title)]);
    let add = |spans: &mut Vec<StyledSpan>, text: &Text| spans.extend(text.spans().cloned());
    add(&mut essential, &step.text);
    if let Some(question) = &step.question {
        add(&mut essential, &question.text);
        for choice in &question.choices {
            incidental.extend_from_slice(&choice.text);
            // A wrong decision is replayed until the student gets it right.
            if choice.is_right && extras.decision.is_some() {
                add(&mut essential, &choice.reply);
            } else {
                add(&mut incidental, &choice.reply);
            }
        }
    }
    if let Some(task) = &step.task {
        add(&mut essential, epilogue);
        for goal in &task.goals {
            incidental.extend_from_slice(&goal.text);
        }
        for hint in &task.hints {
            add(&mut incidental, hint);
        }
    } else {
        add(&mut incidental, epilogue);
    }
    if let Some(moral) = extras
        .decision
        .as_ref()
        .and_then(|extra| extra.moral.as_ref())
    {
        essential.extend_from_slice(&moral.rule);
        essential.extend_from_slice(&moral.promise);
    }
    for near_miss in extras.puzzle.iter().flat_map(|extra| &extra.near_misses) {
        incidental.extend_from_slice(&near_miss.text);
    }
    if let Some(explain) = &extras.explain_prompt {
        add(&mut incidental, explain);
    }
    StepProse {
        line: step.line,
        essential,
        incidental,
    }
}

fn plain_span(text: &str) -> StyledSpan {
    StyledSpan {
        text: text.to_owned(),
        ..StyledSpan::default()
    }
}
