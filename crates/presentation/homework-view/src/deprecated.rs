//! The table of an earlier release, with a row for each link. Programs that use it compile and work as before. The project
//! itself uses [`Class`](super::Class) and [`tables`](super::tables), which have a row for each student.
#![allow(deprecated, reason = "the deprecated items use each other")]
#![deprecated(
    note = "now `view::submissions::Gradebook` and `view::submissions::build_grade_tables`"
)]

use quorum_lessons::{Grade, Lesson, Submission, escape_spreadsheet_cell};
use quorum_view::wording::Wording;
use quorum_words::tr;
use std::fmt::Write;

/// A row in the table of proofs.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ProofRow {
    /// The name of the learner: the text beside the link, or else the name in the proof.
    pub by: String,
    /// The link; empty for somebody who has sent none.
    pub link: String,
    /// The task: `leader-crashes · 3` as the proof names it, and `The leader crashes · 3 · Your turn` once it has been
    /// judged.
    pub task: String,
    /// The proof, if it can be read.
    pub proof: Option<Submission>,
    /// The result; `None` until the run has been played.
    pub worth: Option<Worth>,
}

/// The result of judging a proof.
#[derive(Clone, PartialEq, Debug)]
pub enum Worth {
    /// The run was played.
    Judged(Grade),
    /// The proof cannot be judged, for this reason.
    Unclear(String),
}

impl ProofRow {
    /// Plays the run, and keeps the result.
    pub fn judge(&mut self, lesson: &Lesson) {
        let Some(proof) = &self.proof else {
            return;
        };
        self.worth = Some(match proof.grade(lesson) {
            Ok(judged) => {
                let title = &lesson.steps[proof.step].title;
                self.task = format!("{} · {} · {title}", lesson.title, proof.step + 1);
                Worth::Judged(judged)
            }
            Err(error) => Worth::Unclear(error.wording()),
        });
    }

    /// Whether the run reaches the goal.
    pub fn is_reached(&self) -> bool {
        matches!(&self.worth, Some(Worth::Judged(judged)) if judged.is_reached)
    }

    fn fingerprint(&self) -> Option<u64> {
        match &self.worth {
            Some(Worth::Judged(judged)) => Some(judged.fingerprint),
            _ => None,
        }
    }
}

/// Finds the proofs in a text: in whole messages, or in the cells of a spreadsheet with names beside them. In a
/// spreadsheet, people without a link get a row, too.
pub fn found(text: &str) -> Vec<ProofRow> {
    let mut rows = Vec::new();
    for line in lines(text) {
        let links: Vec<&str> = line
            .split_whitespace()
            .filter(|word| is_link(word))
            .collect();
        let cells = line.split('\t').map(str::trim);
        let beside =
            cells.filter(|cell| !cell.is_empty() && !links.iter().any(|link| cell.contains(link)));
        let beside = beside.collect::<Vec<_>>().join(" ");
        if links.is_empty() && line.contains('\t') && !beside.is_empty() {
            rows.push(ProofRow {
                by: beside,
                worth: Some(Worth::Unclear(tr!("proofs.no-link").to_owned())),
                ..ProofRow::default()
            });
            continue;
        }
        rows.extend(links.into_iter().map(|link| row(link, &beside)));
    }
    rows
}

/// The lines of a text. A cell of a spreadsheet that has several lines is copied in quotes, and becomes part of a
/// single line.
fn lines(text: &str) -> Vec<String> {
    let mut lines = vec![String::new()];
    let (mut begins, mut quoted) = (true, false);
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        let line = lines.last_mut().expect("there is always one");
        match letter {
            '"' if quoted && letters.next_if_eq(&'"').is_none() => quoted = false,
            '"' if begins => quoted = true,
            '\n' if quoted => line.push(' '),
            '\n' => lines.push(String::new()),
            letter => line.push(letter),
        }
        begins = !quoted && matches!(letter, '\n' | '\t');
    }
    lines
}

/// The row for a link. `beside` is the text next to the link.
fn row(link: &str, beside: &str) -> ProofRow {
    let (proof, worth) = match Submission::from_link(link) {
        Ok(proof) => (Some(proof), None),
        Err(error) => (None, Some(Worth::Unclear(error.wording()))),
    };
    let said = proof.as_ref().map_or("", |proof| &proof.by);
    ProofRow {
        by: if beside.is_empty() { said } else { beside }.to_owned(),
        link: link.to_owned(),
        task: proof.as_ref().map_or_else(String::new, |proof| {
            format!("{} · {}", proof.lesson, proof.step + 1)
        }),
        proof,
        worth,
    }
}

fn is_link(word: &str) -> bool {
    word.split_once('#')
        .is_some_and(|(_, fragment)| fragment.contains("r="))
}

/// The name in an earlier row that has the same run.
pub fn same_as(rows: &[ProofRow], row: usize) -> Option<&str> {
    let own = rows[row].fingerprint()?;
    let before = rows[..row]
        .iter()
        .find(|other| other.fingerprint() == Some(own));
    before.map(|other| other.by.as_str())
}

/// The tasks that were judged, each with the number of proofs that reach its goal, and the number of all proofs.
pub fn sums(rows: &[ProofRow]) -> Vec<(&str, usize, usize)> {
    let mut sums: Vec<(&str, usize, usize)> = Vec::new();
    for row in rows.iter().filter(|row| row.fingerprint().is_some()) {
        let known = sums.iter().position(|(task, ..)| *task == row.task);
        let place = known.unwrap_or_else(|| {
            sums.push((&row.task, 0, 0));
            sums.len() - 1
        });
        sums[place].1 += usize::from(row.is_reached());
        sums[place].2 += 1;
    }
    sums
}

/// The rows as a table for a spreadsheet: name, task, whether the goal was reached, the number of actions, and a
/// remark. `verdicts` are the words for *yes* and *no*.
pub fn as_cells(rows: &[ProofRow], verdicts: [&str; 2], same: &dyn Fn(&str) -> String) -> String {
    let mut table = String::new();
    for (place, row) in rows.iter().enumerate() {
        let (verdict, actions, remark) = match &row.worth {
            Some(Worth::Judged(judged)) => (
                verdicts[usize::from(!judged.is_reached)],
                judged.actions.to_string(),
                same_as(rows, place).map(same).unwrap_or_default(),
            ),
            Some(Worth::Unclear(why)) => ("", String::new(), why.clone()),
            None => ("", String::new(), tr!("proofs.plays").to_owned()),
        };
        // Writing to a string cannot fail.
        let _ = writeln!(
            table,
            "{}\t{}\t{verdict}\t{actions}\t{}",
            escape_spreadsheet_cell(&row.by),
            escape_spreadsheet_cell(&row.task),
            escape_spreadsheet_cell(&remark)
        );
    }
    table
}

quorum_base::deprecated_aliases! {
    "GradeTable" => pub type Table = crate::GradeTable;
    "Gradebook" => pub type Class = crate::Gradebook;
    "StudentRow" => pub type Row = crate::StudentRow;
    "TaskGrade" => pub use crate::TaskGrade as Verdict;
    "build_grade_tables" => pub fn tables(book: &crate::Gradebook) -> Vec<crate::GradeTable> { crate::build_grade_tables(book) }
    "completion_text" => pub fn standing(missing: &[String]) -> String { crate::completion_text(missing) }
    "has_submissions" => pub fn has_proofs(text: &str) -> bool { crate::has_submissions(text) }
    "to_tsv" => pub fn sheet(table: &crate::GradeTable) -> String { crate::to_tsv(table) }
}

impl crate::Assignment {
    quorum_base::deprecated_aliases! {
        "Assignment::missing_parts" => pub fn missing(&self, homework: &quorum_lessons::Homework, is_done: impl Fn(usize) -> bool) -> Vec<String> { self.missing_parts(homework, is_done) }
        "Assignment::part_count" => pub fn parts(&self) -> usize { self.part_count() }
    }
}

impl crate::Cell {
    quorum_base::deprecated_aliases! {
        "Cell::grade_label" => pub fn verdict(&self) -> &'static str { self.grade_label() }
    }
}

impl crate::Column {
    quorum_base::deprecated_aliases! {
        "Column::explain_prompt_text" => pub fn asks(&self) -> String { self.explain_prompt_text() }
    }
}

impl crate::GradeTable {
    quorum_base::deprecated_aliases! {
        "GradeTable::column_completion_count" => pub fn done(&self, column: usize) -> usize { self.column_completion_count(column) }
        "GradeTable::finished_student_count" => pub fn finished(&self) -> usize { self.finished_student_count() }
    }
}

impl crate::Gradebook {
    quorum_base::deprecated_aliases! {
        "Gradebook::add_loaded_lesson" => pub fn take(&mut self, name: &str, text: &str) -> bool { self.add_loaded_lesson(name, text) }
        "Gradebook::add_local_lesson" => pub fn open(&mut self, text: &str) -> Result<(), String> { self.add_local_lesson(text) }
        "Gradebook::grade_batch" => pub fn judge(&mut self) { self.grade_batch() }
        "Gradebook::has_gradable_submissions" => pub fn has_work(&self) -> bool { self.has_gradable_submissions() }
        "Gradebook::mark_lesson_missing" => pub fn miss(&mut self, name: &str) { self.mark_lesson_missing(name) }
        "Gradebook::needs_lesson" => pub fn lacks(&self) -> bool { self.needs_lesson() }
        "Gradebook::pending_lessons" => pub fn coming(&self) -> impl Iterator<Item = &str> { self.pending_lessons() }
        "Gradebook::set_input" => pub fn paste(&mut self, text: &str) -> Vec<String> { self.set_input(text) }
    }
}

impl crate::TaskGrade {
    quorum_base::deprecated_aliases! {
        "TaskGrade::is_goal_met" => pub fn is_reached(&self) -> bool { self.is_goal_met() }
    }
}
