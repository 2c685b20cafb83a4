//! Removes the markup around the rows: comments, code fences, list markers and the rules of tables.

use super::row::{EMPTY_LOG_MARKERS, is_separator, words};
use quorum_base::pasted::is_fence;

/// The lines that can hold a row.
#[derive(Clone)]
pub(super) struct Lines {
    /// Each line with its number, from 1.
    pub numbered: Vec<(usize, String)>,
    /// Whether a rule separates the first line from the others, and no rule separates those.
    pub has_table_heading: bool,
}

impl Lines {
    pub(crate) fn new(text: &str) -> Lines {
        let text = text
            .replace(quorum_base::pasted::is_invisible, "")
            .replace(['"', '\'', '“', '”'], "")
            .replace("\r\n", "\n")
            .replace('│', "|");
        let has_labels = text.contains(char::is_alphabetic);
        let (mut numbered, mut rules) = (Vec::new(), Vec::new());
        for (number, line) in (1..).zip(text.split(['\n', '\r']).map(without_comment)) {
            // Without labels, the short rule `|-|-|` is an empty log.
            let may_be_short_rule = has_labels && numbered.len() == 1 && line.starts_with('|');
            if is_horizontal_rule(line, may_be_short_rule) {
                rules.push(numbered.len());
            } else if !is_decoration(line) {
                let line = line
                    .replace("**", "")
                    .replace('`', "")
                    .replace(" //", " <-");
                numbered.push((number, line));
            }
        }
        let is_list = numbered.len() > 1 && numbered.iter().all(|(_, line)| line.starts_with('-'));
        for (_, line) in &mut numbered {
            *line = without_list_marker(line, is_list).to_owned();
        }
        rules.retain(|position| (1..numbered.len()).contains(position));
        Lines {
            has_table_heading: rules == [1],
            numbered,
        }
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

fn is_horizontal_rule(line: &str, may_be_short: bool) -> bool {
    let is_rule_char = |c: char| "-=+|: ".contains(c) || ('─'..='╿').contains(&c);
    let has_stroke = ["--", "==", "──"].iter().any(|it| line.contains(it));
    line.chars().all(is_rule_char) && (has_stroke || may_be_short && line.contains('-'))
}

/// Returns whether a line is blank, a code fence, or the outer bracket of a list of logs.
fn is_decoration(line: &str) -> bool {
    line.chars().all(is_separator) || is_fence(line) || ["[", "]", "{", "}"].contains(&line)
}

/// Removes a bullet, or a number before a label. A dash may be an empty cell, unless `is_list` or a label follows.
fn without_list_marker(line: &str, is_list: bool) -> &str {
    let Some((marker, rest)) = line.split_once([' ', '\t']) else {
        return line;
    };
    let first_word = words(rest).first().copied().unwrap_or_default();
    let has_label =
        first_word.starts_with(char::is_alphabetic) && !EMPTY_LOG_MARKERS.contains(&first_word);
    let is_number = marker
        .strip_suffix(['.', ')'])
        .is_some_and(|it| it.parse::<u8>().is_ok());
    let is_marker = match marker {
        "*" | "+" | "•" | ">" => true,
        "-" | "–" => has_label || is_list && !first_word.starts_with('/'),
        _ => is_number && has_label,
    };
    if is_marker { rest.trim_start() } else { line }
}
