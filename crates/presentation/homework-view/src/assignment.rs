//! Homework assignments: the tasks and written explanations that a lesson asks students to submit.

use quorum_lessons::{Block, Homework, Lesson, StyledSpan, Text};
use quorum_words::tr;

/// A lesson assigned as homework. Each lesson step that requires a submission is a column of the grade table.
#[derive(Clone, PartialEq, Debug)]
pub struct Assignment {
    pub lesson: Lesson,
    pub columns: Vec<Column>,
}

/// A column of the grade table: a lesson step that has a task, asks for a written explanation, or both.
#[derive(Clone, PartialEq, Debug)]
pub struct Column {
    /// The zero-based index of the lesson step.
    pub step: usize,
    /// The step's number and heading, such as `3. Two leaders`.
    pub title: String,
    pub has_task: bool,
    /// The prompt for a written explanation, if the step asks for one.
    pub question: Option<Text>,
}

impl Assignment {
    pub fn new(lesson: Lesson) -> Assignment {
        let steps = lesson.steps.iter().enumerate();
        let columns = steps.map(|(step, content)| Column {
            step,
            title: format!("{}. {}", step + 1, content.title),
            has_task: content.task.is_some(),
            question: content.explain_prompt.clone(),
        });
        let columns = columns.filter(|column| column.has_task || column.question.is_some());
        let columns = columns.collect();
        Assignment { lesson, columns }
    }

    /// Returns a label for each task and written explanation that the student has yet to complete. `is_done` takes a
    /// lesson step's index and returns whether that step's task is complete.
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

    /// Returns the number of tasks and explanations that the assignment requires.
    pub fn part_count(&self) -> usize {
        self.missing_parts(&Homework::default(), |_| false).len()
    }
}

impl Column {
    /// Returns the explanation prompt as one line of plain text.
    pub fn explain_prompt_text(&self) -> String {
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

/// Returns a student's completion status as text: "Finished", or the list of `missing` parts.
pub(crate) fn completion_text(missing: &[String]) -> String {
    match missing {
        [] => tr!("proofs.finished").to_owned(),
        _ => tr!("proofs.missing", what = missing.join(", ")),
    }
}
