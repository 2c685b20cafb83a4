//! Parses the teacher's pasted text (spreadsheet rows, a form's CSV export or emails) into students and their links.

use super::link_scanner::find_links;
use super::timestamps::{self, DateTime};
use quorum_base::CsvReader;
use quorum_lessons::Homework;

/// Words that identify the heading of a student name column. Any other word in the heading must be in
/// `HEADING_FILLER_WORDS`, so "Your full name" matches but "Course name" doesn't.
const NAME_HEADING_WORDS: &str = "name names surname student nome sobrenome aluno aluna estudante";
const HEADING_FILLER_WORDS: &str = "your full first last given family and s what is please seu completo primeiro e do da de o a qual é";

/// Words that identify the heading of a student ID column. Any other word must be a name or a filler word, or in
/// `ID_FILLER_WORDS`, so "Student number" matches but "Response ID" and "Number of leaders" don't.
const ID_HEADING_WORDS: &str = "id number no nr n nº matriculation registration enrollment enrolment roll username login \
    user sis uid netid matrícula matricula ra número numero registro identificação usuário nusp";
const ID_FILLER_WORDS: &str = "university school campus code sua acadêmico usp";
/// The headings by which an export of Microsoft Forms is known. Its first column, *ID*, numbers the responses.
const NUMBERED_FORM_HEADINGS: [&str; 2] = ["Start time", "Hora de início"];
/// The number of digits from which the cells of a column without a heading are taken for student IDs.
const MIN_ID_DIGITS: usize = 4;

/// One student's response: a spreadsheet row, or a link in an email.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct FormResponse {
    /// The student's name. A name in the spreadsheet row overrides the name encoded in the submission link, because the
    /// link may have been copied from another student.
    pub name: String,
    /// The student's email address, which distinguishes students with the same name.
    pub email: String,
    /// The heading, which may be empty, and the cell of each column that identifies the student.
    pub ids: Vec<(String, String)>,
    pub timestamp: String,
    /// The possible readings of `timestamp`.
    pub times: Vec<DateTime>,
    /// The row's remaining cells, each prefixed with its column heading if there is one.
    pub other_cells: Vec<String>,
    pub links: Vec<String>,
}

pub(super) fn parse_responses(text: &str) -> Vec<FormResponse> {
    let Some(records) = parse_table(text) else {
        return responses_from_links(text);
    };
    // There may be a title above the header row.
    let rows = &records[find_header_row(&records).unwrap_or(0)..];
    let rows: Vec<&[String]> = rows.iter().map(Vec::as_slice).collect();
    let cells: Vec<&[String]> = rows.iter().copied().filter(|row| row.len() > 1).collect();
    let headings = cells.first().copied().filter(|_| has_header_row(&cells));
    let names = name_columns(headings, &cells);
    let ids = id_columns(headings, &cells);
    let rows = rows.into_iter().filter(|row| Some(*row) != headings);
    let responses = rows.flat_map(|row| match row {
        [line] => responses_from_links(line),
        _ => vec![response_from_row(
            row,
            headings.unwrap_or_default(),
            &names,
            &ids,
        )],
    });
    let mut responses: Vec<FormResponse> = responses
        .filter(|response| !response.name.is_empty() || !response.links.is_empty())
        .collect();
    let column: Vec<&str> = responses.iter().map(|it| &it.timestamp[..]).collect();
    for (times, response) in timestamps::parse_column(&column)
        .into_iter()
        .zip(&mut responses)
    {
        response.times = times;
    }
    responses
}

fn responses_from_links(text: &str) -> Vec<FormResponse> {
    let response = |link: String| FormResponse {
        name: Homework::student_in_link(&link),
        links: vec![link],
        ..FormResponse::default()
    };
    find_links(text).into_iter().map(response).collect()
}

fn response_from_row(
    row: &[String],
    headings: &[String],
    names: &[usize],
    ids: &[usize],
) -> FormResponse {
    let mut response = FormResponse::default();
    let mut name = Vec::new();
    for (column, cell) in row.iter().enumerate().filter(|(_, cell)| !cell.is_empty()) {
        let found = find_links(cell);
        match headings.get(column).filter(|heading| !heading.is_empty()) {
            _ if !found.is_empty() => response.links.extend(found),
            heading if ids.contains(&column) && !is_email(cell) => response
                .ids
                .push((heading.cloned().unwrap_or_default(), cell.clone())),
            // A form may record the student's name and also ask for it.
            _ if names.contains(&column) && names_overlap(cell, &name.join(" ")) => {}
            _ if names.contains(&column) && !is_email(cell) => name.push(&cell[..]),
            _ if is_email(cell) && response.email.is_empty() => response.email.clone_from(cell),
            _ if is_timestamp(cell) && response.timestamp.is_empty() => {
                response.timestamp.clone_from(cell)
            }
            Some(heading) if heading.ends_with(['?', ':', '.']) => {
                response.other_cells.push(format!("{heading} {cell}"))
            }
            Some(heading) => response.other_cells.push(format!("{heading}: {cell}")),
            None => response.other_cells.push(cell.clone()),
        }
    }
    let link = response.links.first();
    let in_link = link.map_or_else(String::new, |link| Homework::student_in_link(link));
    let id = response
        .ids
        .first()
        .map(|(_, id)| id.clone())
        .unwrap_or_default();
    let mut candidates = [name.join(" "), in_link, response.email.clone(), id].into_iter();
    response.name = candidates.find(|name| !name.is_empty()).unwrap_or_default();
    response
}

/// Parses `text` as TSV (copied from a spreadsheet) or as CSV with commas or semicolons. `None` if it is not a table.
fn parse_table(text: &str) -> Option<Vec<Vec<String>>> {
    let has_link = |record: &Vec<String>| record.iter().any(|cell| !find_links(cell).is_empty());
    // Emails contain commas too, but not the same number on each line, and their links have words in front.
    let is_export = |records: &Vec<Vec<String>>| {
        let width = records.first().map_or(0, Vec::len);
        let is_link = |cell: &String| !cell.contains(' ') && !find_links(cell).is_empty();
        let is_regular = width > 1 && records.iter().all(|record| record.len() == width);
        let has_headings = find_header_row(records).is_some() && records.iter().any(has_link);
        has_headings || is_regular && records.len() > 1 && records.iter().flatten().any(is_link)
    };
    let is_copied = |records: &Vec<Vec<String>>| {
        let has_cells = |record: &&Vec<String>| {
            record.len() > 1 && record.iter().filter(|cell| !cell.is_empty()).count() > 1
        };
        records.iter().filter(has_cells).any(has_link)
    };
    let export = b",;"
        .iter()
        .map(|&delimiter| parse_csv(text, delimiter, true))
        .find(is_export);
    let has_link_and_tab = |cell: &String| cell.contains('\t') && !find_links(cell).is_empty();
    // A CSV file may have tabs within its cells. In TSV, there is one beside each link.
    if export
        .as_ref()
        .is_some_and(|records| !records.iter().flatten().any(has_link_and_tab))
    {
        return export;
    }
    // Not all spreadsheets escape a cell that starts with a quote. Parsed as quoted, it would swallow the rows below.
    let copied = Some(parse_csv(text, b'\t', true))
        .filter(|records| !records.iter().flatten().any(has_link_and_tab));
    let copied = Some(copied.unwrap_or_else(|| parse_csv(text, b'\t', false))).filter(is_copied);
    copied.or(export)
}

fn parse_csv(text: &str, delimiter: u8, has_quotes: bool) -> Vec<Vec<String>> {
    let records = CsvReader::new(delimiter, has_quotes)
        .records(text)
        .into_iter();
    let trimmed = |record: Vec<String>| record.iter().map(|it| it.trim().to_owned()).collect();
    records.map(trimmed).collect()
}

/// Returns the index of the header row. That row must precede the first row with a submission link, have the same
/// number of cells, and contain a heading such as "Name".
fn find_header_row(records: &[Vec<String>]) -> Option<usize> {
    let first =
        { records.iter() }.position(|row| row.iter().any(|cell| !find_links(cell).is_empty()))?;
    let width = records[first].len();
    { records[..first].iter() }.position(|row| {
        width > 1 && row.len() == width && row.iter().any(|cell| is_student_heading(cell))
    })
}

/// Returns whether the first row is a header. Having no link is not enough, since a student's row may lack one too.
fn has_header_row(rows: &[&[String]]) -> bool {
    let [first, second, ..] = rows else {
        return false;
    };
    let differs_in_kind = |(above, below): (&String, &String)| {
        let lacks = |is: fn(&str) -> bool| is(below) && !is(above) && !above.is_empty();
        lacks(is_timestamp) || lacks(is_email)
    };
    first.iter().all(|cell| find_links(cell).is_empty())
        && (first.iter().any(|cell| is_student_heading(cell))
            || first.iter().zip(*second).any(differs_in_kind))
}

fn is_student_heading(heading: &str) -> bool {
    is_name_heading(heading) || is_id_heading(heading) && heading.contains(' ')
}

fn is_name_heading(heading: &str) -> bool {
    is_heading_with(heading, NAME_HEADING_WORDS, &[HEADING_FILLER_WORDS])
}

fn is_id_heading(heading: &str) -> bool {
    let fillers = [NAME_HEADING_WORDS, HEADING_FILLER_WORDS, ID_FILLER_WORDS];
    is_heading_with(&heading.replace("ID", " ID"), ID_HEADING_WORDS, &fillers)
}

/// Returns whether `heading` has one of the `keywords`, and otherwise only words of the `fillers`.
fn is_heading_with(heading: &str, keywords: &str, fillers: &[&str]) -> bool {
    let is_in = |list: &str, word: &str| list.split(' ').any(|entry| entry == word);
    // Ignore a note in parentheses, as in "Name (as in the register)".
    let words = lowercase_words(heading.split('(').next().unwrap_or_default());
    let is_keyword = |word: &String| is_in(keywords, word);
    let is_allowed = |word: &String| is_keyword(word) || fillers.iter().any(|it| is_in(it, word));
    words.iter().any(is_keyword) && words.iter().all(is_allowed)
}

/// Returns the indices of the columns that hold student IDs. Without headings, their cells must look like IDs.
fn id_columns(headings: Option<&[String]>, rows: &[&[String]]) -> Vec<usize> {
    if let Some(headings) = headings {
        let is_numbered = headings
            .iter()
            .any(|it| NUMBERED_FORM_HEADINGS.contains(&&it[..]));
        let columns = usize::from(is_numbered)..headings.len();
        return columns
            .filter(|column| is_id_heading(&headings[*column]))
            .collect();
    }
    let is_id = |cell: &String| {
        cell.bytes().filter(u8::is_ascii_digit).count() >= MIN_ID_DIGITS
            && cell.bytes().all(|it| it.is_ascii_alphanumeric())
    };
    let width = rows.iter().map(|row| row.len()).max().unwrap_or(0);
    (0..width)
        .filter(|column| {
            rows.iter()
                .filter_map(|row| row.get(*column))
                .all(|it| it.is_empty() || is_id(it))
        })
        .collect()
}

/// Returns the indices of the columns that hold student names. If no heading identifies them, picks the column that
/// most often matches the student name encoded in the row's submission link. If none matches, picks the first column
/// with short text that could be a name.
fn name_columns(headings: Option<&[String]>, rows: &[&[String]]) -> Vec<usize> {
    let width = rows.iter().map(|row| row.len()).max().unwrap_or(0);
    let is_named = |column: &usize| {
        let heading = headings.and_then(|all| all.get(*column));
        heading.is_some_and(|heading| is_name_heading(heading))
    };
    let named: Vec<usize> = (0..width).filter(is_named).collect();
    if !named.is_empty() {
        return named;
    }
    let mut scores = vec![(0, false); width];
    for row in rows {
        let Some(link) = row.iter().flat_map(|cell| find_links(cell)).next() else {
            continue;
        };
        let author = Homework::student_in_link(&link);
        for (cell, (agrees, has_words)) in row.iter().zip(&mut scores) {
            let could_be_name =
                cell.contains(char::is_alphabetic) && lowercase_words(cell).len() <= 6;
            if could_be_name
                && !is_email(cell)
                && !is_timestamp(cell)
                && find_links(cell).is_empty()
            {
                (*agrees, *has_words) = (*agrees + usize::from(names_overlap(cell, &author)), true);
            }
        }
    }
    let best = scores.iter().max().filter(|(_, has_words)| *has_words);
    let column = scores.iter().position(|score| Some(score) == best);
    column.into_iter().collect()
}

/// Returns whether two names have a word in common, as `Ana` and `Souza, Ana` do.
pub(super) fn names_overlap(name: &str, other: &str) -> bool {
    let (words, others) = (lowercase_words(name), lowercase_words(other));
    words.iter().any(|word| others.contains(word))
}

pub(super) fn lowercase_words(text: &str) -> Vec<String> {
    let words = text.split(|c: char| !c.is_alphanumeric());
    let words = words.filter(|word| !word.is_empty());
    words.map(str::to_lowercase).collect()
}

fn is_email(cell: &str) -> bool {
    let parts = cell.split_once('@');
    !cell.contains(' ') && parts.is_some_and(|(_, host)| host.contains('.'))
}

/// Returns whether a cell looks like a date or time in any format, such as `2026/12/22 10:01:07 AM GMT-3` or
/// `Tuesday, 22 December 2026, 10:01`.
fn is_timestamp(cell: &str) -> bool {
    let digits = cell.bytes().filter(u8::is_ascii_digit).count();
    let joins = |three: &[u8]| {
        three[0].is_ascii_digit() && b":/-.".contains(&three[1]) && three[2].is_ascii_digit()
    };
    digits >= 6 && cell.len() < 50 && cell.as_bytes().windows(3).any(joins)
        || timestamps::parse_serial(cell).is_some()
}
