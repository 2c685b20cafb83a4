//! The teacher's grade table, with a row for each student and a column for each task.

use super::assignment::{Assignment, Column, completion_text};
use super::gradebook::{Gradebook, SubmittedHomework, TaskGrade};
use super::responses::{FormResponse, lowercase_words, names_overlap};
use super::students::{Student, group_by_student};
use quorum_lessons::{Homework, SubmissionError};
use quorum_view::wording::ToLocalizedString;
use quorum_words::tr;
use std::collections::BTreeMap;

/// The minimum number of words for identical answers to be flagged as copied. Shorter answers may be equal by chance.
const MIN_DUPLICATE_WORDS: usize = 6;
/// The maximum number of other students that a duplicate warning lists by name.
const MAX_LISTED_NAMES: usize = 3;

/// The grades of all students for one lesson.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct GradeTable {
    /// The lesson's title, or empty if no submission has been graded yet.
    pub title: String,
    pub columns: Vec<Column>,
    pub rows: Vec<StudentRow>,
    /// The students who submitted nothing for this lesson. The grade book has one table per lesson. In the first, these
    /// students get a row instead, so the list is empty.
    pub absent: Vec<String>,
}

/// One student's row in the grade table.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct StudentRow {
    pub name: String,
    /// The IDs, the email address and the timestamp from the student's latest form response for this lesson.
    pub details: Vec<String>,
    pub is_finished: bool,
    /// The student's completion status as text: "Finished", the missing parts, or the reason why there is no grade.
    pub status: String,
    /// Warnings about the student's links, such as a corrupt link or one submitted under another name.
    pub remarks: Vec<String>,
    /// One cell for each of the table's columns.
    pub cells: Vec<Cell>,
    /// Text that fits no column: written answers that the lesson doesn't ask for, answers that a later submission
    /// replaced, and extra form fields.
    pub other_text: Vec<String>,
}

/// One student's submission for one lesson step.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Cell {
    /// Whether the student has a graded submission for the lesson. Distinguishes a skipped task from a missing or
    /// ungraded submission, since `run` is `None` in both cases.
    pub has_graded_submission: bool,
    /// The submitted simulation run, encoded as base64url, and its grade.
    pub run: Option<(String, TaskGrade)>,
    pub explanation: String,
    /// Warnings that name other students who submitted the same run or the same explanation.
    pub remarks: Vec<String>,
}

/// Builds one grade table for each lesson. The table with the most students comes first.
pub fn build_grade_tables(gradebook: &Gradebook) -> Vec<GradeTable> {
    let students = group_by_student(&gradebook.responses);
    let has = |student: &Student, index: usize| {
        student
            .responses
            .iter()
            .any(|it| has_link_for_assignment(gradebook, it, Some(index)))
    };
    let count = |index: usize| students.iter().filter(|rows| has(rows, index)).count();
    let assignments = 0..gradebook.assignments.len();
    let mut indices: Vec<usize> = assignments.filter(|index| count(*index) > 0).collect();
    let positions = (0..indices.len()).rev();
    if let Some(most_common) = positions.max_by_key(|at| count(indices[*at])) {
        indices[..=most_common].rotate_right(1);
    }
    if indices.is_empty() && !students.is_empty() {
        let row = |student: &Student| student_row(gradebook, student, None);
        return vec![GradeTable {
            rows: students.iter().map(row).collect(),
            ..GradeTable::default()
        }];
    }
    let table = |(number, index): (usize, &usize)| {
        let Assignment { lesson, columns } = &gradebook.assignments[*index];
        let (present, absent): (Vec<_>, Vec<_>) = students
            .iter()
            .partition(|student| number == 0 || has(student, *index));
        let row = |student: &&Student| student_row(gradebook, student, Some(*index));
        let mut rows: Vec<StudentRow> = present.iter().map(row).collect();
        (0..columns.len()).for_each(|column| flag_duplicates(&mut rows, column));
        GradeTable {
            title: lesson.title.clone(),
            columns: columns.clone(),
            rows,
            absent: absent
                .iter()
                .map(|it| display_name(it.responses[0]))
                .collect(),
        }
    };
    indices.iter().enumerate().map(table).collect()
}

/// Returns whether `response` has a link for the assignment at `index`, or for no known one if that is `None`.
fn has_link_for_assignment(
    gradebook: &Gradebook,
    response: &FormResponse,
    index: Option<usize>,
) -> bool {
    response
        .links
        .iter()
        .any(|link| gradebook.assignment_of(link) == index)
}

fn display_name(response: &FormResponse) -> String {
    match &response.name[..] {
        "" => tr!("proofs.nobody").to_owned(),
        name => name.to_owned(),
    }
}

fn link_parse_results<'a>(
    gradebook: &'a Gradebook,
    student: &'a [&FormResponse],
) -> impl Iterator<Item = &'a Result<SubmittedHomework, SubmissionError>> {
    let links = student.iter().flat_map(|response| &response.links);
    links.filter_map(|link| gradebook.homework_by_link.get(link))
}

fn valid_submissions<'a>(
    gradebook: &'a Gradebook,
    student: &'a [&FormResponse],
) -> impl Iterator<Item = &'a SubmittedHomework> {
    link_parse_results(gradebook, student).flatten()
}

/// Builds a student's row for the assignment at `index`. If the student submitted several times, each step shows the
/// latest written explanation and the latest simulation run, preferring runs that meet the goal.
fn student_row(gradebook: &Gradebook, student: &Student, index: Option<usize>) -> StudentRow {
    let (has_ambiguous_order, all_responses) = (student.has_ambiguous_order, &student.responses);
    // The responses for other lessons have their own tables.
    let is_relevant = |it: &&FormResponse| {
        it.links.is_empty()
            || has_link_for_assignment(gradebook, it, index)
            || has_link_for_assignment(gradebook, it, None)
    };
    let student: &[&FormResponse] = &all_responses
        .iter()
        .copied()
        .filter(is_relevant)
        .collect::<Vec<_>>();
    let graded: Vec<&SubmittedHomework> = valid_submissions(gradebook, student)
        .filter(|work| index.is_some() && work.assignment_index == index)
        .collect();
    let (mut all, mut earlier) = (Homework::default(), Vec::new());
    let mut runs: BTreeMap<usize, (String, TaskGrade)> = BTreeMap::new();
    for work in &graded {
        for (step, text) in &work.homework.explanations {
            // Keep a replaced explanation: it may be from another student with the same name.
            let before = all.explanations.insert(*step, text.clone());
            let lost = before.filter(|before| !text.contains(before));
            earlier.extend(lost.map(|lost| tr!("proofs.earlier", text = lost)));
        }
        for (step, grade) in &work.grades {
            if grade.is_goal_met() || !meets_goal(runs.get(step)) {
                runs.insert(*step, (work.homework.runs[step].clone(), grade.clone()));
            }
        }
    }
    let assignment = index.map(|index| &gradebook.assignments[index]);
    let is_done = |step: usize| meets_goal(runs.get(&step));
    let missing = assignment
        .filter(|_| !graded.is_empty())
        .map(|assignment| assignment.missing_parts(&all, is_done));
    let explanation = |step: usize| all.explanation(Some(step)).unwrap_or_default();
    let cell = |column: &Column| Cell {
        has_graded_submission: !graded.is_empty(),
        run: runs.get(&column.step).cloned(),
        explanation: explanation(column.step).to_owned(),
        remarks: Vec::new(),
    };
    let columns = assignment.map_or(&[][..], |assignment| &assignment.columns);
    // The lesson may have changed since the submission, so also show explanations that have no column.
    let has_column = |step: &Option<usize>| columns.iter().any(|column| Some(column.step) == *step);
    let explanations = all.explanations.iter();
    let unrequested = explanations.filter_map(|(step, text)| (!has_column(step)).then_some(text));
    let last = all_responses[all_responses.len() - 1];
    let submitted = student
        .iter()
        .rfind(|it| has_link_for_assignment(gradebook, it, index))
        .or(student.last());
    let ids = last
        .ids
        .iter()
        .map(|(heading, id)| format!("{heading} {id}").trim().to_owned());
    let details = ids
        .chain([last.email.clone()])
        .chain(submitted.map(|it| it.timestamp.clone()));
    let details = details.filter(|detail| !detail.is_empty() && *detail != last.name);
    let other_cells = student.last().into_iter().flat_map(|it| &it.other_cells);
    let other = unrequested.chain(&earlier).chain(other_cells);
    let mut remarks = link_remarks(gradebook, &last.name, student, index);
    if graded.len() > 1 {
        remarks.push(tr!("proofs.several", n = graded.len()));
        remarks.extend(has_ambiguous_order.then(|| tr!("proofs.unknown-order").to_owned()));
    }
    StudentRow {
        name: display_name(last),
        details: details.collect(),
        is_finished: missing.as_ref().is_some_and(Vec::is_empty),
        status: missing.map_or_else(
            || no_result_reason(gradebook, student, student.len() < all_responses.len()).to_owned(),
            |missing| completion_text(&missing),
        ),
        remarks,
        cells: columns.iter().map(cell).collect(),
        other_text: other.cloned().collect(),
    }
}

fn meets_goal(run: Option<&(String, TaskGrade)>) -> bool {
    run.is_some_and(|(_, grade)| grade.is_goal_met())
}

/// Returns the text that explains why a student has no grade in a table.
fn no_result_reason(
    gradebook: &Gradebook,
    student: &[&FormResponse],
    has_other_responses: bool,
) -> &'static str {
    let is_open = |work: &SubmittedHomework| work.assignment_index.is_none() && !work.needs_lesson;
    match link_parse_results(gradebook, student).last() {
        _ if valid_submissions(gradebook, student).any(is_open) => tr!("proofs.plays"),
        None if has_other_responses => tr!("proofs.other-lesson"),
        None => tr!("proofs.no-proof"),
        Some(Ok(work)) if !work.needs_lesson => tr!("proofs.other-lesson"),
        Some(_) => tr!("proofs.not-judged"),
    }
}

/// Returns the warnings about a student's links, except those for another assignment than the one at `index`.
fn link_remarks(
    gradebook: &Gradebook,
    name: &str,
    student: &[&FormResponse],
    index: Option<usize>,
) -> Vec<String> {
    let remark = |link: &Result<SubmittedHomework, SubmissionError>| match link {
        Err(error) => Some(error.localize()),
        Ok(work) if work.needs_lesson => Some(tr!("proofs.no-lesson", name = work.homework.lesson)),
        Ok(work) => {
            let author = &work.homework.by;
            let is_other = !author.is_empty() && author != name && !names_overlap(name, author);
            is_other.then(|| tr!("proofs.other-name", who = author))
        }
    };
    let links = student.iter().flat_map(|response| &response.links);
    let links = links.filter(|link| [index, None].contains(&gradebook.assignment_of(link)));
    let mut remarks: Vec<String> = links
        .filter_map(|link| remark(gradebook.homework_by_link.get(link)?))
        .collect();
    remarks.dedup();
    remarks
}

/// Adds a warning to each cell in `column` that has the same run or explanation as another. All such cells get one,
/// because there is no telling who copied from whom.
fn flag_duplicates(rows: &mut [StudentRow], column: usize) {
    let run = |cell: &Cell| match &cell.run {
        Some((_, TaskGrade::Graded(grade, _))) => Some(grade.trace_hash.to_string()),
        _ => None,
    };
    let text = |cell: &Cell| {
        let words = lowercase_words(&cell.explanation);
        (words.len() >= MIN_DUPLICATE_WORDS).then(|| words.join(" "))
    };
    for (index, names) in find_duplicates(rows, column, run) {
        let remark = tr!("proofs.same", who = names);
        rows[index].cells[column].remarks.push(remark);
    }
    for (index, names) in find_duplicates(rows, column, text) {
        let remark = tr!("proofs.same-words", who = names);
        rows[index].cells[column].remarks.push(remark);
    }
}

/// Finds the rows whose cells in `column` have the same `key`. Returns `(row index, names)` for each such row, where
/// `names` lists the other students with that key.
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
        let others = group.iter().filter(|other| **other != index);
        let names = others.map(|other| &rows[*other].name[..]);
        let names = names.take(MAX_LISTED_NAMES).collect::<Vec<_>>().join(", ");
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
    /// Returns the size of the class, which includes the students who submitted nothing for this lesson.
    pub fn student_count(&self) -> usize {
        self.rows.len() + self.absent.len()
    }

    /// Returns the number of students who have completed the entire assignment.
    pub fn finished_student_count(&self) -> usize {
        self.rows.iter().filter(|row| row.is_finished).count()
    }

    /// Returns the number of students who completed the lesson step in `column`. A step with a task is complete if the
    /// task's goal is met; any other step needs a written explanation.
    pub fn column_completion_count(&self, column: usize) -> usize {
        let is_done = |cell: &&Cell| {
            if self.columns[column].has_task {
                meets_goal(cell.run.as_ref())
            } else {
                !cell.explanation.is_empty()
            }
        };
        let cells = self.rows.iter().map(|row| &row.cells[column]);
        cells.filter(is_done).count()
    }
}

impl Cell {
    /// Returns a short label for the grade, such as "goal met". It is empty if the student has no graded submission.
    pub fn grade_label(&self) -> &'static str {
        match &self.run {
            None if !self.has_graded_submission => "",
            None => tr!("proofs.not-done"),
            Some((_, TaskGrade::Ungradable(_))) => tr!("proofs.unclear"),
            Some((_, grade)) if grade.is_goal_met() => tr!("proofs.reached"),
            Some(_) => tr!("proofs.not-reached"),
        }
    }
}
