//! The teacher's table: a row for each student, and a column for each task.

use super::assignment::{Assignment, Column, completion_text};
use super::gradebook::{Gradebook, GradedHomework, TaskGrade};
use super::responses::{FormResponse, lowercase_words, names_overlap};
use quorum_lessons::{Homework, SubmissionError};
use quorum_view::wording::Wording;
use quorum_words::tr;
use std::collections::BTreeMap;

/// Shorter explanations are often the same by chance. In words.
const MIN_DUPLICATE_WORDS: usize = 6;
/// How many students a remark names.
const MAX_LISTED_NAMES: usize = 3;

/// The results of one lesson.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct GradeTable {
    /// Empty while no lesson is known.
    pub title: String,
    pub columns: Vec<Column>,
    pub rows: Vec<StudentRow>,
    /// The students without a row, who have sent nothing for this lesson. Only the first table has a row for everybody.
    pub absent: Vec<String>,
}

/// What one student has handed in.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct StudentRow {
    pub name: String,
    /// The address and the time in the student's row of a form.
    pub details: Vec<String>,
    pub is_finished: bool,
    /// That the student has finished, or what is missing.
    pub standing: String,
    /// What the teacher should know about the links.
    pub remarks: Vec<String>,
    /// One for each column.
    pub cells: Vec<Cell>,
    /// The explanation that no step has asked for, and the other cells of the student's row of a form.
    pub other: Vec<String>,
}

/// What one student has handed in for one step.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Cell {
    /// Whether there is a proof that tells what the student has done.
    pub is_known: bool,
    /// The code of the run, and what it is worth.
    pub run: Option<(String, TaskGrade)>,
    pub explanation: String,
    /// Who has the same run, or the same words.
    pub remarks: Vec<String>,
}

/// The tables of a class, one for each lesson. That with the most students comes first.
pub fn tables(book: &Gradebook) -> Vec<GradeTable> {
    let students = group_by_student(&book.responses);
    let has = |student: &[&FormResponse], index: usize| {
        student_homework(book, student).any(|work| work.assignment == Some(index))
    };
    let count = |index: usize| {
        students
            .iter()
            .filter(|student| has(student, index))
            .count()
    };
    let mut indices: Vec<usize> = (0..book.assignments.len())
        .filter(|index| count(*index) > 0)
        .collect();
    if let Some(most) = (0..indices.len())
        .rev()
        .max_by_key(|at| count(indices[*at]))
    {
        indices[..=most].rotate_right(1);
    }
    if indices.is_empty() && !students.is_empty() {
        let rows = students
            .iter()
            .map(|student| student_row(book, student, None))
            .collect();
        return vec![GradeTable {
            rows,
            ..GradeTable::default()
        }];
    }
    let table = |(number, index): (usize, &usize)| {
        let Assignment { lesson, columns } = &book.assignments[*index];
        let (present, absent): (Vec<_>, Vec<_>) = students
            .iter()
            .partition(|student| number == 0 || has(student, *index));
        let mut rows: Vec<StudentRow> = present
            .iter()
            .map(|student| student_row(book, student, Some(*index)))
            .collect();
        (0..columns.len()).for_each(|column| flag_duplicates(&mut rows, column));
        GradeTable {
            title: lesson.title.clone(),
            columns: columns.clone(),
            rows,
            absent: absent
                .iter()
                .map(|student| display_name(student[0]))
                .collect(),
        }
    };
    indices.iter().enumerate().map(table).collect()
}

/// What each student has sent, in the order in which they first did. Nothing tells who a sender without a name is.
fn group_by_student(sent: &[FormResponse]) -> Vec<Vec<&FormResponse>> {
    let mut students: Vec<Vec<&FormResponse>> = Vec::new();
    let mut indices = BTreeMap::new();
    for response in sent {
        let key = match lowercase_words(&response.name).join(" ") {
            name if name.is_empty() => format!("#{}", students.len()),
            name => format!("{name} {}", response.email.to_lowercase()),
        };
        let index = *indices.entry(key).or_insert(students.len());
        students.resize_with(students.len().max(index + 1), Vec::new);
        students[index].push(response);
    }
    students
}

fn display_name(sent: &FormResponse) -> String {
    match &sent.name[..] {
        "" => tr!("proofs.nobody").to_owned(),
        name => name.to_owned(),
    }
}

fn student_links<'a>(
    book: &'a Gradebook,
    student: &'a [&FormResponse],
) -> impl Iterator<Item = &'a Result<GradedHomework, SubmissionError>> {
    let links = student.iter().flat_map(|sent| &sent.links);
    links.filter_map(|link| book.links.get(link))
}

fn student_homework<'a>(
    book: &'a Gradebook,
    student: &'a [&FormResponse],
) -> impl Iterator<Item = &'a GradedHomework> {
    student_links(book, student).flatten()
}

/// The row of a student in the table of an assignment. Of several links, the best run and the last explanation count.
fn student_row(book: &Gradebook, student: &[&FormResponse], index: Option<usize>) -> StudentRow {
    let graded: Vec<&GradedHomework> = student_homework(book, student)
        .filter(|work| index.is_some() && work.assignment == index)
        .collect();
    let (mut all, mut earlier) = (Homework::default(), Vec::new());
    let mut runs: BTreeMap<usize, (String, TaskGrade)> = BTreeMap::new();
    for GradedHomework {
        homework, grades, ..
    } in &graded
    {
        for (step, text) in &homework.explanations {
            // It may be that of another student with the same name.
            let before = all.explanations.insert(*step, text.clone());
            earlier.extend(
                before
                    .filter(|before| !text.contains(before))
                    .map(|before| tr!("proofs.earlier", text = before)),
            );
        }
        for (step, grade) in grades {
            if grade.is_goal_met()
                || !runs
                    .get(step)
                    .is_some_and(|(_, before)| before.is_goal_met())
            {
                runs.insert(*step, (homework.runs[step].clone(), grade.clone()));
            }
        }
    }
    let assignment = index.map(|index| &book.assignments[index]);
    let is_done = |step: usize| {
        runs.get(&step)
            .is_some_and(|(_, grade)| grade.is_goal_met())
    };
    let missing = assignment
        .filter(|_| !graded.is_empty())
        .map(|work| work.missing_parts(&all, is_done));
    let cell = |column: &Column| Cell {
        is_known: !graded.is_empty(),
        run: runs.get(&column.step).cloned(),
        explanation: all
            .explanation(Some(column.step))
            .unwrap_or_default()
            .to_owned(),
        remarks: Vec::new(),
    };
    let columns = assignment.map_or(&[][..], |work| &work.columns);
    // The lesson may have changed since: no explanation is lost for that.
    let has_column = |step: &Option<usize>| columns.iter().any(|column| Some(column.step) == *step);
    let unasked = all
        .explanations
        .iter()
        .filter(|(step, _)| !has_column(step));
    let last = student[student.len() - 1];
    let details = [&last.email, &last.timestamp].into_iter();
    StudentRow {
        name: display_name(last),
        details: details
            .filter(|work| !work.is_empty() && **work != last.name)
            .cloned()
            .collect(),
        is_finished: missing.as_ref().is_some_and(Vec::is_empty),
        standing: missing.map_or_else(
            || no_result_reason(book, student).to_owned(),
            |work| completion_text(&work),
        ),
        remarks: link_remarks(book, student, &graded),
        cells: columns.iter().map(cell).collect(),
        other: unasked
            .map(|(_, text)| text)
            .chain(&earlier)
            .chain(&last.other_cells)
            .cloned()
            .collect(),
    }
}

/// Why a student has no result in a table.
fn no_result_reason(book: &Gradebook, student: &[&FormResponse]) -> &'static str {
    let is_open = |work: &GradedHomework| work.assignment.is_none() && !work.needs_lesson;
    match student_links(book, student).last() {
        _ if student_homework(book, student).any(is_open) => tr!("proofs.plays"),
        None => tr!("proofs.no-proof"),
        Some(Ok(GradedHomework {
            needs_lesson: false,
            ..
        })) => tr!("proofs.other-lesson"),
        Some(_) => tr!("proofs.not-judged"),
    }
}

/// `graded`: the student's links that belong in this table.
fn link_remarks(
    book: &Gradebook,
    student: &[&FormResponse],
    graded: &[&GradedHomework],
) -> Vec<String> {
    let name = &student[student.len() - 1].name;
    let remark = |link: &Result<GradedHomework, SubmissionError>| match link {
        Err(error) => Some(error.wording()),
        Ok(work) if work.needs_lesson => Some(tr!("proofs.no-lesson", name = work.homework.lesson)),
        Ok(work) => {
            let author = &work.homework.by;
            let is_other = !author.is_empty() && author != name && !names_overlap(name, author);
            is_other.then(|| tr!("proofs.other-name", who = author))
        }
    };
    let mut remarks: Vec<String> = student_links(book, student).filter_map(remark).collect();
    remarks.dedup();
    if graded.len() > 1 {
        remarks.push(tr!("proofs.several", n = graded.len()));
    }
    remarks
}

/// Remarks on the cells of a column that have the same run, or the same words. Nothing tells who has copied from whom, so all of
/// them get one.
fn flag_duplicates(rows: &mut [StudentRow], column: usize) {
    let run = |cell: &Cell| match &cell.run {
        Some((_, TaskGrade::Judged(grade, _))) => Some(grade.fingerprint.to_string()),
        _ => None,
    };
    let text = |cell: &Cell| {
        Some(lowercase_words(&cell.explanation))
            .filter(|words| words.len() >= MIN_DUPLICATE_WORDS)
            .map(|words| words.join(" "))
    };
    for (index, names) in find_duplicates(rows, column, run) {
        rows[index].cells[column]
            .remarks
            .push(tr!("proofs.same", who = names));
    }
    for (index, names) in find_duplicates(rows, column, text) {
        rows[index].cells[column]
            .remarks
            .push(tr!("proofs.same-words", who = names));
    }
}

/// The rows that have the same in a column as others, each with the names of those.
fn find_duplicates(
    rows: &[StudentRow],
    column: usize,
    key: fn(&Cell) -> Option<String>,
) -> Vec<(usize, String)> {
    let mut groups: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (index, row) in rows.iter().enumerate() {
        if let Some(key) = key(&row.cells[column]) {
            groups.entry(key).or_default().push(index);
        }
    }
    let others = |group: &[usize], index: usize| {
        let others = group
            .iter()
            .filter(|other| **other != index)
            .take(MAX_LISTED_NAMES);
        let names = others
            .map(|other| &rows[*other].name[..])
            .collect::<Vec<_>>()
            .join(", ");
        match (group.len() - 1).saturating_sub(MAX_LISTED_NAMES) {
            0 => names,
            n => tr!("proofs.and-more", who = names, n = n),
        }
    };
    let groups = groups.values().filter(|group| group.len() > 1);
    groups
        .flat_map(|group| group.iter().map(|index| (*index, others(group, *index))))
        .collect()
}

impl GradeTable {
    /// How many students have handed in everything.
    pub fn finished_count(&self) -> usize {
        self.rows.iter().filter(|row| row.is_finished).count()
    }

    /// How many students have done the task of a column; or have explained, if it has no task.
    pub fn done_count(&self, column: usize) -> usize {
        let is_done = |cell: &&Cell| {
            if self.columns[column].has_task {
                cell.run
                    .as_ref()
                    .is_some_and(|(_, grade)| grade.is_goal_met())
            } else {
                !cell.explanation.is_empty()
            }
        };
        self.rows
            .iter()
            .map(|row| &row.cells[column])
            .filter(is_done)
            .count()
    }
}

impl Cell {
    /// What the run is worth, in a word.
    pub fn grade_label(&self) -> &'static str {
        match &self.run {
            None if !self.is_known => "",
            None => tr!("proofs.not-done"),
            Some((_, TaskGrade::Unclear(_))) => tr!("proofs.unclear"),
            Some((_, grade)) if grade.is_goal_met() => tr!("proofs.reached"),
            Some(_) => tr!("proofs.not-reached"),
        }
    }
}
