//! All prose of a lesson, step by step, for tools that examine its wording.

use super::afterword::afterwords;
use super::lesson::{Besides, Lesson, Step};
use super::text::{Span, Text};

/// The prose of one step.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Passages {
    /// The line of the step's heading, from 1.
    pub line: usize,
    /// Text that every student who completes the step has time to read.
    pub essential: Vec<Span>,
    /// The remaining text: headings, answers, feedback, goals, hints, and text that is shown while the run continues. The
    /// last step also has the title and the summary, which describe the whole lesson.
    pub incidental: Vec<Span>,
}

/// Returns the prose of each step in a lesson's file; nothing if the file has errors.
pub fn passages(source: &str) -> Vec<Passages> {
    let Ok((lesson, besides)) = Lesson::read(source) else {
        return Vec::new();
    };
    let steps = lesson.steps.iter().zip(&besides).zip(afterwords(source));
    let mut steps: Vec<Passages> = steps
        .map(|((step, besides), afterword)| of_step(step, besides, &afterword))
        .collect();
    if let Some(last) = steps.last_mut() {
        let front_matter = [&lesson.title, &lesson.learn]
            .into_iter()
            .chain(&lesson.more);
        last.incidental.extend(front_matter.map(|text| plain(text)));
    }
    steps
}

fn of_step(step: &Step, besides: &Besides, afterword: &Text) -> Passages {
    let (mut essential, mut incidental) = (Vec::new(), vec![plain(&step.title)]);
    let add = |spans: &mut Vec<Span>, text: &Text| spans.extend(text.spans().cloned());
    add(&mut essential, &step.text);
    if let Some(question) = &step.question {
        add(&mut essential, &question.text);
        for choice in &question.choices {
            incidental.extend_from_slice(&choice.text);
            // A wrong decision is replayed until the student gets it right.
            if choice.is_right && besides.decision.is_some() {
                add(&mut essential, &choice.reply);
            } else {
                add(&mut incidental, &choice.reply);
            }
        }
    }
    if let Some(task) = &step.task {
        add(&mut essential, afterword);
        for goal in &task.goals {
            incidental.extend_from_slice(&goal.text);
        }
        for hint in &task.hints {
            add(&mut incidental, hint);
        }
    } else {
        add(&mut incidental, afterword);
    }
    if let Some(moral) = besides.decision.as_ref().and_then(|it| it.moral.as_ref()) {
        essential.extend_from_slice(&moral.rule);
        essential.extend_from_slice(&moral.promise);
    }
    for near_miss in besides.puzzle.iter().flat_map(|it| &it.near_misses) {
        incidental.extend_from_slice(&near_miss.text);
    }
    if let Some(explain) = &besides.explain {
        add(&mut incidental, explain);
    }
    Passages {
        line: step.line,
        essential,
        incidental,
    }
}

fn plain(text: &str) -> Span {
    Span {
        text: text.to_owned(),
        ..Span::default()
    }
}
