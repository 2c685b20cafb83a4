//! What a lesson asks students to hand in.

use quorum_lessons::{Block, Homework, Lesson, StyledSpan, Text, explain_prompts};
use quorum_words::tr;

/// A lesson, as homework.
#[derive(Clone, PartialEq, Debug)]
pub struct Assignment {
    pub lesson: Lesson,
    pub columns: Vec<Column>,
}

/// A step that has a task, or asks for an explanation, or both.
#[derive(Clone, PartialEq, Debug)]
pub struct Column {
    /// From 0.
    pub step: usize,
    /// The number and the heading of the step: `3. Two leaders`.
    pub title: String,
    pub has_task: bool,
    /// What students have to explain.
    pub question: Option<Text>,
}

impl Assignment {
    /// `text`: the file of the lesson.
    pub fn new(lesson: Lesson, text: &str) -> Assignment {
        let steps = lesson.steps.iter().zip(explain_prompts(text)).enumerate();
        let columns = steps.map(|(step, (content, question))| Column {
            step,
            title: format!("{}. {}", step + 1, content.title),
            has_task: content.task.is_some(),
            question,
        });
        let columns = columns.filter(|column| column.has_task || column.question.is_some());
        Assignment {
            columns: columns.collect(),
            lesson,
        }
    }

    /// What a student has not handed in, in words. `is_done`: whether they have done the task of a step.
    pub fn missing_parts(
        &self,
        homework: &Homework,
        is_done: impl Fn(usize) -> bool,
    ) -> Vec<String> {
        let mut missing = Vec::new();
        for column in &self.columns {
            let n = column.step + 1;
            if column.has_task && !is_done(column.step) {
                missing.push(tr!("proofs.task-of", n = n));
            }
            if column.question.is_some() && homework.explanation(Some(column.step)).is_none() {
                missing.push(tr!("proofs.explanation-of", n = n));
            }
        }
        missing
    }

    /// How many tasks and explanations it asks for.
    pub fn part_count(&self) -> usize {
        self.missing_parts(&Homework::default(), |_| false).len()
    }
}

impl Column {
    /// The question in one line, without its formatting.
    pub fn question_text(&self) -> String {
        let line =
            |spans: &[StyledSpan]| spans.iter().map(|span| &span.text[..]).collect::<String>();
        let blocks = self.question.iter().flat_map(|text| &text.blocks);
        let lines = blocks.flat_map(|block| match block {
            Block::Paragraph(spans) => vec![line(spans)],
            Block::List(_, items) => items.iter().map(|item| line(item)).collect(),
            Block::Table(rows) => rows.iter().flatten().map(|cell| line(cell)).collect(),
            Block::Code(code) => vec![code.clone()],
        });
        lines.collect::<Vec<_>>().join(" ")
    }
}

/// Says that everything is handed in, or what is not.
pub fn completion_text(missing: &[String]) -> String {
    match missing {
        [] => tr!("proofs.finished").to_owned(),
        _ => tr!("proofs.missing", what = missing.join(", ")),
    }
}
