//! The teacher's table: a row for each student, and a column for each task.

use super::assignment::{Assignment, Column, standing};
use super::class::{Class, Marked, Verdict};
use super::sent::{Sent, is_alike, words};
use quorum_lessons::{Homework, SubmissionError};
use quorum_view::wording::Wording;
use quorum_words::tr;
use std::collections::BTreeMap;

/// Shorter explanations are often the same by chance. In words.
const TELLING: usize = 6;
/// How many students a remark names.
const NAMED: usize = 3;

/// The results of one lesson.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Table {
    /// Empty while no lesson is known.
    pub title: String,
    pub columns: Vec<Column>,
    pub rows: Vec<Row>,
    /// The students without a row, who have sent nothing for this lesson. Only the first table has a row for everybody.
    pub absent: Vec<String>,
}

/// What one student has handed in.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Row {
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
    pub run: Option<(String, Verdict)>,
    pub explanation: String,
    /// Who has the same run, or the same words.
    pub remarks: Vec<String>,
}

/// The tables of a class, one for each lesson. That with the most students comes first.
pub fn tables(class: &Class) -> Vec<Table> {
    let students = students(&class.sent);
    let has = |student: &[&Sent], place: usize| {
        marked(class, student).any(|it| it.assignment == Some(place))
    };
    let count = |place: usize| {
        students
            .iter()
            .filter(|student| has(student, place))
            .count()
    };
    let mut places: Vec<usize> = (0..class.assignments.len())
        .filter(|place| count(*place) > 0)
        .collect();
    if let Some(most) = (0..places.len()).rev().max_by_key(|at| count(places[*at])) {
        places[..=most].rotate_right(1);
    }
    if places.is_empty() && !students.is_empty() {
        let rows = students
            .iter()
            .map(|student| row(class, student, None))
            .collect();
        return vec![Table {
            rows,
            ..Table::default()
        }];
    }
    let table = |(number, place): (usize, &usize)| {
        let Assignment { lesson, columns } = &class.assignments[*place];
        let (there, absent): (Vec<_>, Vec<_>) = students
            .iter()
            .partition(|student| number == 0 || has(student, *place));
        let mut rows: Vec<Row> = there
            .iter()
            .map(|student| row(class, student, Some(*place)))
            .collect();
        (0..columns.len()).for_each(|column| compare(&mut rows, column));
        Table {
            title: lesson.title.clone(),
            columns: columns.clone(),
            rows,
            absent: absent.iter().map(|student| name(student[0])).collect(),
        }
    };
    places.iter().enumerate().map(table).collect()
}

/// What each student has sent, in the order in which they first did. Nothing tells who a sender without a name is.
fn students(sent: &[Sent]) -> Vec<Vec<&Sent>> {
    let mut students: Vec<Vec<&Sent>> = Vec::new();
    let mut places = BTreeMap::new();
    for one in sent {
        let who = match words(&one.name).join(" ") {
            name if name.is_empty() => format!("#{}", students.len()),
            name => format!("{name} {}", one.mail.to_lowercase()),
        };
        let place = *places.entry(who).or_insert(students.len());
        students.resize_with(students.len().max(place + 1), Vec::new);
        students[place].push(one);
    }
    students
}

fn name(sent: &Sent) -> String {
    match &sent.name[..] {
        "" => tr!("proofs.nobody").to_owned(),
        name => name.to_owned(),
    }
}

fn links<'a>(
    class: &'a Class,
    student: &'a [&Sent],
) -> impl Iterator<Item = &'a Result<Marked, SubmissionError>> {
    let links = student.iter().flat_map(|sent| &sent.links);
    links.filter_map(|link| class.links.get(link))
}

fn marked<'a>(class: &'a Class, student: &'a [&Sent]) -> impl Iterator<Item = &'a Marked> {
    links(class, student).flatten()
}

/// The row of a student in the table of an assignment. Of several links, the best run and the last explanation count.
fn row(class: &Class, student: &[&Sent], place: Option<usize>) -> Row {
    let own: Vec<&Marked> = marked(class, student)
        .filter(|it| place.is_some() && it.assignment == place)
        .collect();
    let (mut all, mut earlier) = (Homework::default(), Vec::new());
    let mut runs: BTreeMap<usize, (String, Verdict)> = BTreeMap::new();
    for Marked {
        homework, verdicts, ..
    } in &own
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
        for (step, verdict) in verdicts {
            if verdict.is_reached()
                || !runs
                    .get(step)
                    .is_some_and(|(_, before)| before.is_reached())
            {
                runs.insert(*step, (homework.runs[step].clone(), verdict.clone()));
            }
        }
    }
    let assignment = place.map(|place| &class.assignments[place]);
    let is_done = |step: usize| {
        runs.get(&step)
            .is_some_and(|(_, verdict)| verdict.is_reached())
    };
    let missing = assignment
        .filter(|_| !own.is_empty())
        .map(|it| it.missing(&all, is_done));
    let cell = |column: &Column| Cell {
        is_known: !own.is_empty(),
        run: runs.get(&column.step).cloned(),
        explanation: all
            .explanation(Some(column.step))
            .unwrap_or_default()
            .to_owned(),
        remarks: Vec::new(),
    };
    let columns = assignment.map_or(&[][..], |it| &it.columns);
    // The lesson may have changed since: no explanation is lost for that.
    let has_column = |step: &Option<usize>| columns.iter().any(|column| Some(column.step) == *step);
    let unasked = all
        .explanations
        .iter()
        .filter(|(step, _)| !has_column(step));
    let last = student[student.len() - 1];
    let details = [&last.mail, &last.time].into_iter();
    Row {
        name: name(last),
        details: details
            .filter(|it| !it.is_empty() && **it != last.name)
            .cloned()
            .collect(),
        is_finished: missing.as_ref().is_some_and(Vec::is_empty),
        standing: missing.map_or_else(
            || without_result(class, student).to_owned(),
            |it| standing(&it),
        ),
        remarks: remarks(class, student, &own),
        cells: columns.iter().map(cell).collect(),
        other: unasked
            .map(|(_, text)| text)
            .chain(&earlier)
            .chain(&last.other)
            .cloned()
            .collect(),
    }
}

/// Why a student has no result in a table.
fn without_result(class: &Class, student: &[&Sent]) -> &'static str {
    let is_open = |it: &Marked| it.assignment.is_none() && !it.lacks;
    match links(class, student).last() {
        _ if marked(class, student).any(is_open) => tr!("proofs.plays"),
        None => tr!("proofs.no-proof"),
        Some(Ok(Marked { lacks: false, .. })) => tr!("proofs.other-lesson"),
        Some(_) => tr!("proofs.not-judged"),
    }
}

/// `own`: the student's links that belong in this table.
fn remarks(class: &Class, student: &[&Sent], own: &[&Marked]) -> Vec<String> {
    let name = &student[student.len() - 1].name;
    let of_link = |link: &Result<Marked, SubmissionError>| match link {
        Err(why) => Some(why.wording()),
        Ok(it) if it.lacks => Some(tr!("proofs.no-lesson", name = it.homework.lesson)),
        Ok(it) => {
            let by = &it.homework.by;
            let is_other = !by.is_empty() && by != name && !is_alike(name, by);
            is_other.then(|| tr!("proofs.other-name", who = by))
        }
    };
    let mut remarks: Vec<String> = links(class, student).filter_map(of_link).collect();
    remarks.dedup();
    if own.len() > 1 {
        remarks.push(tr!("proofs.several", n = own.len()));
    }
    remarks
}

/// Remarks on the cells of a column that have the same run, or the same words. Nothing tells who has copied from whom, so all of
/// them get one.
fn compare(rows: &mut [Row], column: usize) {
    let run = |cell: &Cell| match &cell.run {
        Some((_, Verdict::Judged(judged, _))) => Some(judged.fingerprint.to_string()),
        _ => None,
    };
    let text = |cell: &Cell| {
        Some(words(&cell.explanation))
            .filter(|it| it.len() >= TELLING)
            .map(|it| it.join(" "))
    };
    for (place, who) in same(rows, column, run) {
        rows[place].cells[column]
            .remarks
            .push(tr!("proofs.same", who = who));
    }
    for (place, who) in same(rows, column, text) {
        rows[place].cells[column]
            .remarks
            .push(tr!("proofs.same-words", who = who));
    }
}

/// The rows that have the same in a column as others, each with the names of those.
fn same(rows: &[Row], column: usize, what: fn(&Cell) -> Option<String>) -> Vec<(usize, String)> {
    let mut groups: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (place, row) in rows.iter().enumerate() {
        if let Some(what) = what(&row.cells[column]) {
            groups.entry(what).or_default().push(place);
        }
    }
    let others = |group: &[usize], place: usize| {
        let others = group.iter().filter(|other| **other != place).take(NAMED);
        let who = others
            .map(|other| &rows[*other].name[..])
            .collect::<Vec<_>>()
            .join(", ");
        match (group.len() - 1).saturating_sub(NAMED) {
            0 => who,
            n => tr!("proofs.and-more", who = who, n = n),
        }
    };
    let groups = groups.values().filter(|group| group.len() > 1);
    groups
        .flat_map(|group| group.iter().map(|place| (*place, others(group, *place))))
        .collect()
}

impl Table {
    /// How many students have handed in everything.
    pub fn finished(&self) -> usize {
        self.rows.iter().filter(|row| row.is_finished).count()
    }

    /// How many students have done the task of a column; or have explained, if it has no task.
    pub fn done(&self, column: usize) -> usize {
        let is_done = |cell: &&Cell| match self.columns[column].has_task {
            true => cell
                .run
                .as_ref()
                .is_some_and(|(_, verdict)| verdict.is_reached()),
            false => !cell.explanation.is_empty(),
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
    pub fn verdict(&self) -> &'static str {
        match &self.run {
            None if !self.is_known => "",
            None => tr!("proofs.not-done"),
            Some((_, Verdict::Unclear(_))) => tr!("proofs.unclear"),
            Some((_, verdict)) if verdict.is_reached() => tr!("proofs.reached"),
            Some(_) => tr!("proofs.not-reached"),
        }
    }
}
