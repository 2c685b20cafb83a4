//! Finds out how a history is written, and reads it.

use super::events::{History, ParseError};
use super::{edn, jepsen_text, json_lines};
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
const EXAMPLE_LINE: &str =
    r#"{"process": 0, "type": "invoke", "op": "put", "key": "x", "value": 1}"#;

/// Reads a history. Without a format, the text tells.
///
/// # Errors
/// The first line that cannot be read, and why.
pub fn read(text: &str, format: Option<Format>) -> Result<History, ParseError> {
    let (text, history) = pasted::parse_with_cleanup(text, |text| match format {
        Some(format) => parse_with_format(text, format),
        // A log of Jepsen has maps, too, but none of them is an operation.
        None => parse_with_format(text, detect_format(skip_title(text).1)).or_else(|error| {
            match jepsen_text::has_operations(text) {
                true => parse_with_format(text, Format::Columns),
                false => Err(error),
            }
        }),
    });
    history.map_err(|mut error| {
        let line = text.lines().nth(error.line.saturating_sub(1));
        if line.is_some_and(|line| line.contains(['“', '”'])) {
            error.message += ". If “ and ” are meant as quotes, replace them with \"";
        }
        error
    })
}

fn parse_with_format(text: &str, format: Format) -> Result<History, ParseError> {
    let (title_lines, rest) = skip_title(text);
    let offset_error = |ParseError { line, message }| ParseError::new(title_lines + line, message);
    let history = match format {
        Format::Json => json_lines::parse_history(rest).map_err(offset_error)?,
        Format::Edn => edn::parse_history(rest).map_err(offset_error)?,
        Format::Columns => return require_invocations(jepsen_text::parse_history(text)?),
    };
    require_invocations(history.with_line_offset(title_lines))
}

fn require_invocations(history: History) -> Result<History, ParseError> {
    let message = format!(
        "no client operations found; an operation starts with a line such as {EXAMPLE_LINE}"
    );
    history
        .has_invocations()
        .then_some(history)
        .ok_or(ParseError::new(1, message))
}

/// Skips the title and comments at the top: returns the number of their lines, and the rest of the text.
fn skip_title(text: &str) -> (usize, &str) {
    let starts_history = |line: &str| {
        line.trim_start().starts_with(['{', '[', '(', '#', ';']) && !line.starts_with("# ")
    };
    let mut offset = 0;
    for (number, line) in text.split_inclusive('\n').enumerate() {
        if starts_history(line) {
            return (number, &text[offset..]);
        }
        offset += line.len();
    }
    (0, text)
}

/// The format of a text by its first characters.
fn detect_format(text: &str) -> Format {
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
