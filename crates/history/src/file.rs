//! Finds out how a history is written, and reads it.

use super::events::{History, Unreadable};
use super::{columns, edn, json_lines};
use quorum_base::pasted;

/// How a history is written.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Format {
    /// One JSON object per line.
    Json,
    /// The operations of Jepsen and Knossos.
    Edn,
    /// Jepsen's `history.txt` and `jepsen.log`.
    Columns,
}

/// An example for people whose history has no operations.
const EXAMPLE: &str = r#"{"process": 0, "type": "invoke", "op": "put", "key": "x", "value": 1}"#;

/// Reads a history. Without a format, the text tells.
///
/// # Errors
/// The first line that cannot be read, and why.
pub fn read(text: &str, format: Option<Format>) -> Result<History, Unreadable> {
    let (text, history) = pasted::parse_with_cleanup(text, |text| match format {
        Some(format) => read_as(text, format),
        // A log of Jepsen has maps, too, but none of them is an operation.
        None => read_as(text, format_of(after_title(text).1)).or_else(|wrong| {
            match columns::has_operations(text) {
                true => read_as(text, Format::Columns),
                false => Err(wrong),
            }
        }),
    });
    history.map_err(|mut wrong| {
        let line = text.lines().nth(wrong.line.saturating_sub(1));
        if line.is_some_and(|line| line.contains(['“', '”'])) {
            wrong.message += ". If “ and ” are meant as quotes, replace them with \"";
        }
        wrong
    })
}

fn read_as(text: &str, format: Format) -> Result<History, Unreadable> {
    let (title, rest) = after_title(text);
    let below = |Unreadable { line, message }| Unreadable::new(title + line, message);
    let history = match format {
        Format::Json => json_lines::read(rest).map_err(below)?,
        Format::Edn => edn::read(rest).map_err(below)?,
        Format::Columns => return with_calls(columns::read(text)?),
    };
    with_calls(history.below(title))
}

fn with_calls(history: History) -> Result<History, Unreadable> {
    let why =
        format!("no client operations found; an operation starts with a line such as {EXAMPLE}");
    history
        .has_calls()
        .then_some(history)
        .ok_or(Unreadable::new(1, why))
}

/// Skips the title and comments at the top: returns the number of their lines, and the rest of the text.
fn after_title(text: &str) -> (usize, &str) {
    let begins = |line: &str| {
        line.trim_start().starts_with(['{', '[', '(', '#', ';']) && !line.starts_with("# ")
    };
    let mut at = 0;
    for (number, line) in text.split_inclusive('\n').enumerate() {
        if begins(line) {
            return (number, &text[at..]);
        }
        at += line.len();
    }
    (0, text)
}

/// The format of a text by its first characters.
fn format_of(text: &str) -> Format {
    let text = text.trim_start();
    // Some write all events into one list.
    let text = text.strip_prefix('[').unwrap_or(text).trim_start();
    let inside = text.strip_prefix('{').map(str::trim_start);
    match inside {
        Some(inside) if inside.starts_with(['"', '}']) => Format::Json,
        None if text.is_empty() => Format::Json,
        _ => Format::Edn,
    }
}
