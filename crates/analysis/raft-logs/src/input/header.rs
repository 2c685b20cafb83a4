//! Finds the header row, which has indexes instead of terms.
//!
//! A row is the header if it is labelled as one, is a table's heading, or is the first and only row without a label.
//! Its numbers must count up by one. Any other row is a log.

use super::row::{Row, is_member_name};
use quorum_words::tr;

/// Words that mark a row as indexes.
const INDEX_WORDS: [&str; 12] = [
    "index",
    "indexes",
    "indices",
    "logindex",
    "idx",
    "entry",
    "slot",
    "position",
    "índice",
    "índices",
    "entrada",
    "posição",
];
/// Words that may accompany those, or stand in the corner of a table.
const CORNER_WORDS: [&str; 21] = [
    "log",
    "logs",
    "number",
    "name",
    "id",
    "host",
    "member",
    "members",
    "server",
    "servers",
    "node",
    "nodes",
    "peer",
    "replica",
    "nome",
    "membro",
    "membros",
    "servidor",
    "servidores",
    "nó",
    "do",
];
/// The most digits of an index. A `usize` has 32 bits in a browser.
pub(super) const MAX_INDEX_DIGITS: usize = 9;

pub(super) struct Header {
    /// The position among the rows.
    pub position: usize,
    /// Empty for a heading such as `server | log`.
    pub indexes: Vec<usize>,
}

/// Returns the header, or the line and the error of a row that is labelled as one but doesn't count up.
pub(super) fn find_header(
    rows: &[Row],
    has_table_heading: bool,
) -> Result<Option<Header>, (usize, String)> {
    for (position, row) in rows.iter().enumerate() {
        let words = HeaderWords::new(row.text);
        let is_labelled = names_indexes(&words.before);
        let is_remarked = words.before.is_empty()
            && names_indexes(&[words.after, lowercase_words(row.remark)].concat());
        if (is_labelled || is_remarked) && counts_up(&words.numbers) {
            let indexes = words.numbers;
            return Ok(Some(Header { position, indexes }));
        }
        if (is_labelled || names_indexes(&lowercase_words(&row.label))) && has_digit(row.text) {
            return Err((row.line, tr!("given.error.indexes").to_owned()));
        }
    }
    let [first, others @ ..] = rows else {
        return Ok(None);
    };
    let words = HeaderWords::new(first.text);
    let is_member = has_digit(&first.label) || is_member_name(&first.label);
    let is_header = !is_member
        && (is_heading(first, &words, others, has_table_heading)
            || is_only_unlabelled(first, &words, others));
    Ok(is_header.then_some(Header {
        position: 0,
        indexes: words.numbers,
    }))
}

/// Returns whether the first row heads a table: a rule follows it, or its label is a word such as `server`.
fn is_heading(first: &Row, words: &HeaderWords, others: &[Row], has_rule: bool) -> bool {
    let is_member_row =
        |it: &Row| it.line > first.line && !it.label.is_empty() && it.label != first.label;
    let has_corner = CORNER_WORDS.contains(&to_latin_lowercase(&first.label).as_str())
        && words.numbers.len() != 1
        && others.iter().all(is_member_row);
    let has_content = if has_digit(first.text) {
        // A column before the indexes, such as the current term, would be taken for an entry.
        let columns = &words.before[lowercase_words(&first.label).len().min(words.before.len())..];
        counts_up(&words.numbers) && columns.iter().all(|it| is_header_word(it))
    } else {
        words.before.len() > 1 && first.parse_cells(false).is_err()
    };
    !others.is_empty() && (has_rule || has_corner) && has_content
}

fn is_only_unlabelled(first: &Row, words: &HeaderWords, others: &[Row]) -> bool {
    // A link is one line. It omits a label with the number 1, and `1,2,3` is a common log.
    let is_in_link = others.iter().all(|it| it.line == first.line);
    let has_first_member = others.iter().any(|it| it.label == "S1");
    let fits = |row: &Row| {
        row.parse_cells(true)
            .map_or(true, |it| it.len() <= words.numbers.len())
    };
    first.label.is_empty()
        && (!is_in_link || has_first_member && words.numbers.first() != Some(&1))
        && others.iter().all(|it| !it.label.is_empty() && fits(it))
        && words.before.iter().all(|it| is_header_word(it))
        && words.numbers.len() > 1
        && counts_up(&words.numbers)
}

/// Returns whether there are numbers, and each is one more than the previous.
pub(super) fn counts_up(numbers: &[usize]) -> bool {
    !numbers.is_empty() && numbers.windows(2).all(|pair| pair[0] + 1 == pair[1])
}

/// The words of a row, in lower case.
struct HeaderWords {
    before: Vec<String>,
    numbers: Vec<usize>,
    /// The words after the first number that are no numbers.
    after: Vec<String>,
}

impl HeaderWords {
    fn new(text: &str) -> HeaderWords {
        let (mut before, mut numbers, mut after) = (Vec::new(), Vec::new(), Vec::new());
        for word in lowercase_words(text) {
            match parse_index(&word) {
                Some(index) => numbers.push(index),
                None if numbers.is_empty() => before.push(word),
                None => after.push(word),
            }
        }
        HeaderWords {
            before,
            numbers,
            after,
        }
    }
}

fn lowercase_words(text: &str) -> Vec<String> {
    let words = text.split(|c: char| !c.is_alphanumeric() && c != '.');
    let words = words
        .map(|word| word.trim_matches('.'))
        .filter(|word| !word.is_empty());
    words.map(to_latin_lowercase).collect()
}

/// Converts the letters of Latin-1 to lower case. The tables of `str::to_lowercase` would add 6 kB to a lesson's download.
fn to_latin_lowercase(text: &str) -> String {
    let convert = |c: char| match u8::try_from(c) {
        Ok(code @ 0xc0..=0xde) if c != '×' => char::from(code + 0x20),
        _ => c.to_ascii_lowercase(),
    };
    text.chars().map(convert).collect()
}

/// Parses an index such as `7`, `7.0` or `idx7`.
fn parse_index(word: &str) -> Option<usize> {
    let digits = word.trim_start_matches(char::is_alphabetic);
    let prefix = &word[..word.len() - digits.len()];
    let digits = digits.strip_suffix(".0").unwrap_or(digits);
    let is_index =
        (prefix.is_empty() || INDEX_WORDS.contains(&prefix)) && digits.len() <= MAX_INDEX_DIGITS;
    digits.parse().ok().filter(|_| is_index)
}

/// Returns whether the words are a label such as `log index`.
fn names_indexes(words: &[String]) -> bool {
    words.iter().any(|it| INDEX_WORDS.contains(&it.as_str()))
        && words.iter().all(|it| is_header_word(it))
}

fn is_header_word(word: &str) -> bool {
    INDEX_WORDS.contains(&word) || CORNER_WORDS.contains(&word)
}

fn has_digit(text: &str) -> bool {
    text.contains(|c: char| c.is_ascii_digit())
}
