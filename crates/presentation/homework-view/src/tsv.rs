//! Exports a grade table as tab-separated values (TSV), for pasting into a spreadsheet.

use super::gradebook::TaskGrade;
use super::table::{GradeTable, StudentRow};
use quorum_view::wording::ToLocalizedString;
use quorum_words::tr;

/// Formats the grade table as TSV with a header row. Students who submitted nothing for the lesson come last.
pub fn to_tsv(table: &GradeTable) -> String {
    let mut headings = vec![tr!("proofs.name").to_owned()];
    headings.push(tr!("proofs.result").to_owned());
    for column in &table.columns {
        if column.has_task {
            headings.extend([column.title.clone(), tr!("proofs.actions").to_owned()]);
        }
        if column.question.is_some() {
            headings.push(column.explain_prompt_text());
        }
    }
    headings.extend([tr!("proofs.remarks"), tr!("proofs.other")].map(str::to_owned));
    let rows = table.rows.iter().map(|row| row_cells(table, row));
    let absent =
        { table.absent.iter() }.map(|name| vec![name.clone(), tr!("proofs.no-proof").to_owned()]);
    let columns = headings.len();
    let lines = [headings].into_iter().chain(rows).chain(absent);
    let line = |mut cells: Vec<String>| {
        cells.resize(columns, String::new());
        let cells: Vec<String> = cells.iter().map(|text| escape_cell(text)).collect();
        cells.join("\t") + "\n"
    };
    lines.map(line).collect()
}

fn row_cells(table: &GradeTable, row: &StudentRow) -> Vec<String> {
    let mut cells = vec![row.name.clone(), row.status.clone()];
    let mut remarks = row.remarks.clone();
    let mut other = [&row.details[..], &row.other_text[..]].concat();
    for (column, cell) in table.columns.iter().zip(&row.cells) {
        let (actions, error) = match &cell.run {
            Some((_, TaskGrade::Graded(grade, _))) => (grade.action_count.to_string(), None),
            Some((_, TaskGrade::Ungradable(error))) => (String::new(), Some(error.localize())),
            None => (String::new(), None),
        };
        if column.has_task {
            cells.extend([cell.grade_label().to_owned(), actions]);
        }
        match &column.question {
            Some(_) => cells.push(cell.explanation.clone()),
            None => other.extend(Some(cell.explanation.clone()).filter(|text| !text.is_empty())),
        }
        let notes = error.iter().chain(&cell.remarks);
        remarks.extend(notes.map(|remark| format!("{}: {remark}", column.title)));
    }
    cells.extend([remarks.join(" "), other.join(" · ")]);
    cells
}

/// Escapes untrusted text as one spreadsheet cell. Prevents formula injection, and keeps a leading `"` from opening a
/// quoted field that spans later cells. Text with line breaks is quoted, as spreadsheets do on the clipboard.
fn escape_cell(text: &str) -> String {
    let lines = text.lines().map(|line| {
        let words = line.split(|c: char| c.is_whitespace() || c.is_control());
        let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
        words.join(" ")
    });
    let mut text = lines.collect::<Vec<_>>().join("\n").trim().to_owned();
    if text.starts_with(['=', '+', '-', '@']) {
        text.insert(0, '\'');
    }
    if text.starts_with('"') || text.contains('\n') {
        text = format!("\"{}\"", text.replace('"', "\"\""));
    }
    text
}
