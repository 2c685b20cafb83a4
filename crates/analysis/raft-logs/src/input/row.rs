//! Splits one row into its label, terms and remark.

use super::{MAX_ENTRIES, quote};
use quorum_words::tr;

pub(super) const MAX_TERM: u8 = 99;
const MAX_LABEL_CHARS: usize = 16;
/// The number of letters that start a remark. Anything shorter, such as `x` or `T2`, may be a mistyped term.
const MIN_REMARK_LETTERS: usize = 3;

const CELL_SEPARATORS: [char; 4] = [',', ';', '\t', '|'];
const OPENING_BRACKETS: [char; 3] = ['[', '(', '{'];
const CLOSING_BRACKETS: [char; 3] = [']', ')', '}'];
pub(super) const EMPTY_LOG_MARKERS: [&str; 6] = ["-", "–", "—", "∅", "empty", "vazio"];
const MEMBER_NOUNS: [&str; 6] = ["member", "membro", "server", "servidor", "node", "follower"];
const REMARK_MARKERS: [&str; 4] = ["<-", "←", "<=", " -- "];

/// A log or a header row.
pub(super) struct Row<'a> {
    pub line: usize,
    /// The row without a remark that starts with a marker.
    pub text: &'a str,
    /// The label, without characters that a URL would have to escape. Empty if there is none.
    pub label: String,
    cells: &'a str,
    /// Empty if there is none.
    pub remark: &'a str,
}

/// An entry as it was typed.
pub(super) struct Cell<'a> {
    pub term: u8,
    pub word: &'a str,
    /// The whole word, if it numbers the entries of a term, as `3.1` does.
    pub numbered: Option<&'a str>,
}

impl<'a> Row<'a> {
    /// Splits `text`. If it is masked, `unmask` restores the label and the remark.
    pub(crate) fn split(
        line: usize,
        text: &'a str,
        unmask: impl Fn(&'a str) -> &'a str,
    ) -> Row<'a> {
        let (text, marked_remark) = split_marked_remark(text);
        let (label, rest) = split_label(text.trim_matches(is_separator));
        let label: String = unmask(label)
            .chars()
            .filter(|c| c.is_alphanumeric() || " -_".contains(*c))
            .take(MAX_LABEL_CHARS)
            .collect();
        let label = label.trim_matches([' ', '-', '_']).to_owned();
        let (cells, remark) = split_plain_remark(rest, !label.is_empty());
        Row {
            line,
            text,
            label,
            cells,
            remark: unmask(if remark.is_empty() {
                marked_remark
            } else {
                remark
            }),
        }
    }

    /// Parses the entries. With `may_start_at_zero`, the first can have term 0.
    pub(crate) fn parse_cells(&self, may_start_at_zero: bool) -> Result<Vec<Cell<'a>>, String> {
        let text = self.cells.trim_matches(is_separator);
        if !text.is_empty() && self.starts_with_empty_cell() {
            return Err(tr!("given.error.gap").to_owned());
        }
        if text.is_empty() && !is_member_name(&self.label) {
            return Err(tr!("given.error.no-terms").to_owned());
        }
        let mut cells = words(text);
        while cells
            .pop_if(|cell| EMPTY_LOG_MARKERS.contains(cell))
            .is_some()
        {}
        let cells = cells.into_iter().enumerate();
        let cells = cells
            .map(|(position, word)| parse_cell(word, may_start_at_zero && position == 0))
            .collect::<Result<Vec<Cell>, String>>()?;
        check_grouping(text)?;
        if cells.len() > MAX_ENTRIES {
            return Err(tr!(
                "given.error.entries",
                n = cells.len(),
                most = MAX_ENTRIES
            ));
        }
        Ok(cells)
    }

    fn starts_with_empty_cell(&self) -> bool {
        let cells = self.cells;
        let after_bar = cells.trim_start().strip_prefix("| ").map(str::trim_start);
        self.line > 1 && self.label.is_empty() && self.text.starts_with([',', ';'])
            || [",,", ";;", "||"].iter().any(|it| cells.starts_with(it))
            || cells.starts_with("\t\t") && !cells.contains(' ')
            || after_bar.is_some_and(|rest| rest.starts_with('|'))
    }
}

pub(super) fn is_separator(c: char) -> bool {
    c.is_whitespace() || CELL_SEPARATORS.contains(&c)
}

fn is_bracket(c: char) -> bool {
    OPENING_BRACKETS.contains(&c) || CLOSING_BRACKETS.contains(&c)
}

pub(super) fn words(text: &str) -> Vec<&str> {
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
pub(super) fn split_logs(line: &str, is_only_line: bool) -> Result<Vec<&str>, String> {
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

/// Splits off a remark such as `<- leader`.
fn split_marked_remark(text: &str) -> (&str, &str) {
    let start = REMARK_MARKERS.iter().filter_map(|it| text.find(it)).min();
    match start.map(|start| text.split_at(start)) {
        Some((row, remark)) if remark.contains(char::is_alphabetic) => (
            row,
            remark
                .trim_start_matches(|c: char| !c.is_alphanumeric())
                .trim_end(),
        ),
        _ => (text, ""),
    }
}

/// Splits off words that follow the terms. Without a label, more than a space must set them apart.
fn split_plain_remark(text: &str, has_label: bool) -> (&str, &str) {
    let is_gap = |c: char| is_separator(c) || is_bracket(c);
    let Some(word) = words(text).into_iter().find(|word| {
        let letters = word.chars().take_while(|c| c.is_alphabetic());
        letters.count() >= MIN_REMARK_LETTERS && !EMPTY_LOG_MARKERS.contains(word)
    }) else {
        return (text, "");
    };
    let (cells, remark) = text.split_at(text.find(word).unwrap_or_default());
    let gap = &cells[cells.trim_end_matches(is_gap).len()..];
    // The word may be the label of a second log.
    let is_label = word.ends_with(':') && !gap.contains('(');
    if words(cells).is_empty() || is_label || gap == " " && !has_label {
        return (text, "");
    }
    let cells = cells.trim_end_matches(|c| is_separator(c) || OPENING_BRACKETS.contains(&c));
    (cells, remark.trim_end_matches(is_gap))
}

/// Returns whether the first `:` or `=` of a row, which follows `before`, is in a remark such as `(commit=2)`.
fn is_in_remark(before: &str, row: &str) -> bool {
    let numbers = words(before)
        .into_iter()
        .filter(|word| word.parse::<u8>().is_ok())
        .count();
    let is_in_parentheses = before.matches('(').count() > before.matches(')').count();
    // A label that ends in a colon may have several numbers, as in `Server 1 term 3:`.
    is_in_parentheses && numbers > 0 || row[before.len()..].starts_with('=') && numbers > 1
}

/// Splits off a label such as `S1:`, `(a)`, `2.` or the first cell of a table. The label is empty if there is none.
fn split_label(text: &str) -> (&str, &str) {
    let is_name = |label: &str| {
        words(label).first().is_some_and(|it| {
            it.starts_with(char::is_alphabetic) && !EMPTY_LOG_MARKERS.contains(it)
        })
    };
    if let Some(split) = text.split_once([':', '=']).filter(|(label, _)| {
        is_name(label) && !is_in_remark(label, text) || words(label).len() == 1
    }) {
        return split;
    }
    let (cell, other_cells) = text.split_at(text.find(CELL_SEPARATORS).unwrap_or(text.len()));
    if is_name(cell) && is_long_label(cell, other_cells) {
        return (cell, other_cells);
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
        let has_role = rest.starts_with(" (") && is_name(rest);
        return match rest.find(')').filter(|_| has_role) {
            Some(end) => unopened.split_at(word.len() + end + 1),
            None => (word, rest.trim_start_matches([')', '.'])),
        };
    }
    let is_label =
        is_name(cell) && (words(cell).len() == 1 || is_member_name(cell) && !text.contains(','));
    if is_label {
        (cell, other_cells)
    } else {
        ("", text)
    }
}

/// Returns whether the first cell of a table is a label of several words, such as `old leader` or `Server 1`.
fn is_long_label(cell: &str, other_cells: &str) -> bool {
    let is_term = |word: &&str| {
        word.starts_with(|c: char| c.is_ascii_digit()) || EMPTY_LOG_MARKERS.contains(word)
    };
    let words = words(cell);
    let is_label = match words.iter().position(is_term) {
        None => true,
        // In `Server 1,1,2`, the first number may be a term. A table's other separators leave no doubt.
        Some(_) if other_cells.starts_with(',') => false,
        Some(1) => is_member_name(cell.trim()),
        Some(position) => position + 1 == words.len(),
    };
    is_label && words.len() > 1 && !other_cells.is_empty()
}

/// Returns whether a label, such as `a`, `S1` or `Server 1`, can only name a member.
pub(super) fn is_member_name(label: &str) -> bool {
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
pub(super) fn member_number(label: &str) -> Option<usize> {
    label
        .trim_start_matches(|c: char| !c.is_ascii_digit())
        .parse()
        .ok()
}

fn parse_cell(word: &str, may_be_zero: bool) -> Result<Cell<'_>, String> {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|it| it.is_ascii_digit());
    let (term, numbered) = match word.split_once('.') {
        // A data frame with rows of different lengths exports its integers as floats.
        Some((term, "0")) => (term, None),
        Some((term, number)) if is_number(number) => (term, Some(word)),
        _ => (word, None),
    };
    match term.parse() {
        Ok(term @ 0..=MAX_TERM) => Ok(Cell {
            term: check_term(term.into(), word, may_be_zero)?,
            word,
            numbered,
        }),
        _ if EMPTY_LOG_MARKERS.contains(&word) => Err(tr!("given.error.gap").to_owned()),
        _ if is_number(term) => Err(tr!("given.error.term", word = quote(word), most = MAX_TERM)),
        _ => Err(tr!("given.error.word", word = quote(word))),
    }
}

/// Checks the range of a term that was typed as `word`.
pub(super) fn check_term(term: usize, word: &str, may_be_zero: bool) -> Result<u8, String> {
    match u8::try_from(term) {
        Ok(0) if !may_be_zero => Err(tr!("given.error.zero").to_owned()),
        Ok(term @ 0..=MAX_TERM) => Ok(term),
        _ => Err(tr!(
            "given.error.high-term",
            word = quote(word),
            most = MAX_TERM
        )),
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
