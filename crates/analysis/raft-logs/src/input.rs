//! Parses logs as people type or paste them. Input with two plausible meanings gets an error or a warning.

use crate::analysis::GivenLogs;
use quorum_base::pasted::is_fence;
use quorum_words::tr;

const MAX_MEMBERS: usize = 9;
const MAX_ENTRIES: usize = 30;
const MAX_TERM: u8 = 99;
/// The size of the longest accepted text.
pub const MAX_INPUT_BYTES: usize = 20_000;
/// The number of characters of a label or an invalid word that are shown.
const MAX_QUOTED_CHARS: usize = 16;

const CELL_SEPARATORS: [char; 4] = [',', ';', '\t', '|'];
const OPENING_BRACKETS: [char; 3] = ['[', '(', '{'];
const CLOSING_BRACKETS: [char; 3] = [']', ')', '}'];
const EMPTY_MARKS: [&str; 6] = ["-", "–", "—", "∅", "empty", "vazio"];
const MEMBER_NOUNS: [&str; 6] = ["member", "membro", "server", "servidor", "node", "follower"];
/// Labels that start the row of indexes in a table.
const HEADER_LABELS: [&str; 6] = ["index", "log index", "idx", "índice", "entry", "name"];

/// Parsed logs.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct LogInput {
    pub logs: GivenLogs,
    /// Each member's label. Empty if it has none, or if the label only repeats its number.
    pub labels: Vec<String>,
    /// A note that says how a doubtful line was read.
    pub warning: Option<String>,
}

struct Row {
    line: usize,
    label: String,
    terms: Vec<u8>,
}

impl LogInput {
    /// Parses one log per line. A `/` separates logs too.
    ///
    /// # Errors
    /// Returns a message in the current language that says what to change.
    pub fn parse(text: &str) -> Result<LogInput, String> {
        if text.len() > MAX_INPUT_BYTES {
            return Err(tr!(
                "given.error.long",
                members = MAX_MEMBERS,
                entries = MAX_ENTRIES
            ));
        }
        let text = text
            .replace(['\u{feff}', '\u{200b}', '"', '\'', '“', '”'], "")
            .replace("\r\n", "\n");
        let lines = (1..).zip(text.split(['\n', '\r']).map(without_comment));
        let lines: Vec<(usize, &str)> = lines.filter(|(_, line)| !is_decoration(line)).collect();
        let mut rows = Vec::new();
        for &(line, text) in &lines {
            let with_line = |error: String| {
                if lines.len() > 1 {
                    tr!("given.error.line", line = line, error = error)
                } else {
                    error
                }
            };
            for part in split_logs(text, lines.len() == 1).map_err(with_line)? {
                rows.push(parse_row(line, part).map_err(with_line)?);
            }
        }
        let warning = if lines.len() > 1 {
            check_first_row(&rows)?
        } else {
            None
        };
        match rows.len() {
            0 => return Err(tr!("given.error.empty").to_owned()),
            1..=MAX_MEMBERS => {}
            n => return Err(tr!("given.error.members", n = n, most = MAX_MEMBERS)),
        }
        let by_number: Option<Vec<&Row>> = (1..=rows.len())
            .map(|n| rows.iter().find(|row| member_number(&row.label) == Some(n)))
            .collect();
        let rows = by_number.unwrap_or_else(|| rows.iter().collect());
        let label = |(n, row): (usize, &&Row)| {
            if member_number(&row.label) == Some(n) {
                String::new()
            } else {
                row.label.clone()
            }
        };
        Ok(LogInput {
            logs: GivenLogs {
                rows: rows.iter().map(|row| row.terms.clone()).collect(),
            },
            labels: (1..).zip(&rows).map(label).collect(),
            warning: warning.or_else(|| joined_digits_warning(&rows)),
        })
    }

    /// Formats the logs with their labels, one per line.
    pub fn to_text(&self) -> String {
        let text = self.format(": ", " ", "\n");
        // Without a label, a first log such as `1 2 3` could pass for a header row.
        let is_clear = LogInput::parse(&text).is_ok_and(|it| it.warning.is_none());
        if is_clear || !self.labels[0].is_empty() {
            text
        } else {
            format!("S1: {text}")
        }
    }

    /// Formats the logs for the URL parameter `logs`, as in `1,2/1/-`. Labels have no character that needs escaping.
    pub fn to_url_value(&self) -> String {
        self.format(":", ",", "/").replace(' ', "+")
    }

    fn format(&self, after_label: &str, between_terms: &str, between_logs: &str) -> String {
        let rows = self.logs.rows.iter().zip(&self.labels).map(|(log, label)| {
            format!(
                "{label}{}{}",
                if label.is_empty() { "" } else { after_label },
                format_log(log, between_terms)
            )
        });
        rows.collect::<Vec<_>>().join(between_logs)
    }
}

impl GivenLogs {
    /// Formats the logs, one per line.
    pub fn to_text(&self) -> String {
        self.rows
            .iter()
            .map(|log| format_log(log, " "))
            .collect::<Vec<_>>()
            .join("\n")
    }
}

fn format_log(log: &[u8], separator: &str) -> String {
    let terms: Vec<String> = log.iter().map(u8::to_string).collect();
    if terms.is_empty() {
        "-".to_owned()
    } else {
        terms.join(separator)
    }
}

/// Removes a `#` comment, but not a spreadsheet's error such as `#REF!`.
fn without_comment(line: &str) -> &str {
    let line = line.trim();
    if line.starts_with("# ") {
        ""
    } else {
        line.split(" # ").next().unwrap_or_default()
    }
}

/// Returns whether a line is blank, a code fence, a table's rule, or the outer bracket of a list of logs.
fn is_decoration(line: &str) -> bool {
    let is_rule = line.contains("---") && line.chars().all(|c| "-+|: ".contains(c));
    line.chars().all(is_separator)
        || is_fence(line)
        || is_rule
        || ["[", "]", "{", "}"].contains(&line)
}

fn is_separator(c: char) -> bool {
    c.is_whitespace() || CELL_SEPARATORS.contains(&c)
}

fn is_bracket(c: char) -> bool {
    OPENING_BRACKETS.contains(&c) || CLOSING_BRACKETS.contains(&c)
}

fn words(text: &str) -> Vec<&str> {
    text.split(|c| is_separator(c) || is_bracket(c))
        .filter(|word| !word.is_empty())
        .collect()
}

/// Returns the contents of the innermost brackets.
fn bracket_groups(text: &str) -> Vec<&str> {
    text.split(OPENING_BRACKETS)
        .skip(1)
        .filter_map(|rest| Some(rest.split_once(CLOSING_BRACKETS)?.0))
        .collect()
}

/// Splits a line at each `/`. The only line of the input may also be a list such as `[1 2] [1]`.
fn split_logs(line: &str, is_only_line: bool) -> Result<Vec<&str>, String> {
    let groups = bracket_groups(line);
    if !is_only_line
        || line.contains('/')
        || groups.len() < 2
        || words(&groups.join(" ")) != words(line)
    {
        return Ok(line.split('/').collect());
    }
    let is_nested = line.matches(OPENING_BRACKETS).count() > groups.len();
    if !is_nested && groups.iter().all(|group| words(group).len() == 1) {
        return Err(tr!("given.error.groups").to_owned());
    }
    Ok(groups
        .into_iter()
        .map(|group| if words(group).is_empty() { "-" } else { group })
        .collect())
}

fn parse_row(line: usize, text: &str) -> Result<Row, String> {
    // The corner of a table's header row is empty too, and `check_first_row` reports that.
    let starts_empty = line > 1 && text.starts_with([',', ';']);
    let (label, text) = split_label(text.trim_matches(is_separator));
    if starts_empty && label.is_empty()
        || [",,", ";;"].iter().any(|it| text.starts_with(it))
        || text.starts_with("\t\t") && !text.contains(' ')
    {
        return Err(tr!("given.error.gap").to_owned());
    }
    let label: String = label
        .chars()
        .filter(|c| c.is_alphanumeric() || " -_".contains(*c))
        .take(MAX_QUOTED_CHARS)
        .collect();
    let (label, text) = (
        label.trim_matches([' ', '-', '_']).to_owned(),
        text.trim_matches(is_separator),
    );
    let is_among = |labels: &[&str]| labels.iter().any(|it| it.eq_ignore_ascii_case(&label));
    if is_among(&HEADER_LABELS)
        || is_among(&MEMBER_NOUNS) && line == 1 && words(text).starts_with(&["1", "2"])
    {
        return Err(tr!("given.error.header").to_owned());
    }
    if text.is_empty() && !is_member_name(&label) {
        return Err(tr!("given.error.no-terms").to_owned());
    }
    let mut cells = words(text);
    while cells.pop_if(|cell| EMPTY_MARKS.contains(cell)).is_some() {}
    let terms = cells
        .into_iter()
        .map(parse_term)
        .collect::<Result<Vec<u8>, String>>()?;
    check_grouping(text)?;
    if terms.len() > MAX_ENTRIES {
        return Err(tr!(
            "given.error.entries",
            n = terms.len(),
            most = MAX_ENTRIES
        ));
    }
    Ok(Row { line, label, terms })
}

/// Splits off a label such as `S1:`, `(a)`, `2.` or the first cell of a table. The label is empty if there is none.
fn split_label(text: &str) -> (&str, &str) {
    let is_name = |label: &str| {
        words(label)
            .first()
            .is_some_and(|it| it.starts_with(char::is_alphabetic) && !EMPTY_MARKS.contains(it))
    };
    if let Some(split) = text
        .split_once([':', '='])
        .filter(|(label, _)| is_name(label) || words(label).len() == 1)
    {
        return split;
    }
    let unopened = text.trim_start_matches('(');
    let (word, rest) = unopened.split_at(
        unopened
            .find(|c: char| !c.is_alphanumeric())
            .unwrap_or(unopened.len()),
    );
    let is_list_number = unopened == text
        && word.parse::<u8>().is_ok()
        && (rest.starts_with(". ") || rest.starts_with(") "));
    if is_list_number || is_name(word) && is_member_name(word) {
        return (word, rest.trim_start_matches([')', '.']));
    }
    // In `Server 1,1,2`, the first number may be a term. A table's other separators leave no doubt.
    let (cell, rest) = text.split_at(text.find(CELL_SEPARATORS).unwrap_or(text.len()));
    let is_label =
        is_name(cell) && (words(cell).len() == 1 || is_member_name(cell) && !text.contains(','));
    if is_label { (cell, rest) } else { ("", text) }
}

/// Returns whether a label, such as `a`, `S1` or `Server 1`, can only name a member.
fn is_member_name(label: &str) -> bool {
    let label = label.to_ascii_lowercase();
    match label.split_once(' ') {
        Some((noun, id)) => MEMBER_NOUNS.contains(&noun) && id.len() == 1,
        None => {
            label.len() == 1
                || member_number(&label).is_some()
                || ["leader", "líder"].contains(&label.as_str())
        }
    }
}

/// Returns the number in a label such as `S2` or `Server 2`.
fn member_number(label: &str) -> Option<usize> {
    label
        .trim_start_matches(|c: char| !c.is_ascii_digit())
        .parse()
        .ok()
}

fn parse_term(word: &str) -> Result<u8, String> {
    let shown: String = word
        .chars()
        .filter(|c| !c.is_control())
        .take(MAX_QUOTED_CHARS)
        .collect();
    // A data frame with rows of different lengths exports its integers as floats.
    match word.strip_suffix(".0").unwrap_or(word).parse() {
        Ok(term @ 1..=MAX_TERM) => Ok(term),
        Ok(0) => Err(tr!("given.error.zero").to_owned()),
        _ if EMPTY_MARKS.contains(&word) => Err(tr!("given.error.gap").to_owned()),
        _ if word.bytes().all(|it| it.is_ascii_digit()) => {
            Err(tr!("given.error.term", word = shown, most = MAX_TERM))
        }
        _ => Err(tr!("given.error.word", word = shown)),
    }
}

/// Rejects a row with an empty cell, or with groups that may be several logs, such as `1 2; 1` or `(1,1) (2,1)`.
fn check_grouping(text: &str) -> Result<(), String> {
    let (count, groups) = (words(text).len(), bracket_groups(text));
    let mut sizes = groups.iter().map(|group| words(group).len());
    let mut is_grouped = match groups.len() {
        0 | 1 => sizes.any(|size| size != count),
        n => n != count || sizes.any(|size| size != 1),
    };
    let inner = text.trim_matches(|c| is_separator(c) || is_bracket(c));
    if let Some(separator) = [';', '|', ',', '\t']
        .into_iter()
        .find(|it| inner.contains(*it))
    {
        if inner.split(separator).any(|cell| words(cell).is_empty()) {
            return Err(tr!("given.error.gap").to_owned());
        }
        is_grouped |= separator != '\t' && inner.split(separator).count() != count;
    }
    if is_grouped {
        Err(tr!("given.error.groups").to_owned())
    } else {
        Ok(())
    }
}

/// Returns an error if the first row must be a header of indexes, and a warning if it may be one.
fn check_first_row(rows: &[Row]) -> Result<Option<String>, String> {
    let [first, others @ ..] = rows else {
        return Ok(None);
    };
    let counts_up = first
        .terms
        .iter()
        .zip(1..)
        .all(|(term, index)| *term == index);
    if !counts_up
        || is_member_name(&first.label)
        || others.iter().any(|row| row.terms.len() > first.terms.len())
    {
        return Ok(None);
    }
    if first.label.is_empty() && others.iter().all(|row| !row.label.is_empty()) {
        return Err(tr!(
            "given.error.line",
            line = first.line,
            error = tr!("given.error.header")
        ));
    }
    Ok((first.terms.len() >= 3).then(|| tr!("given.warning.header", line = first.line)))
}

/// Warns if every log is one number, and one such as `12` could be two entries.
fn joined_digits_warning(rows: &[&Row]) -> Option<String> {
    let mut terms = rows.iter().flat_map(|row| &row.terms);
    let term = terms.find(|term| **term > 10 && *term / 10 <= *term % 10)?;
    rows.iter()
        .all(|row| row.terms.len() <= 1)
        .then(|| tr!("given.warning.digits", term = term))
}
