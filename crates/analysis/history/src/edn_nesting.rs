//! The limit on the nesting of EDN values.
//!
//! `clojure_reader` builds a tree of any depth, but drops it recursively, even when it returns an error. The depth must
//! therefore be checked before parsing, by a scanner that splits the text into the same tokens.

use super::events::ParseError;

/// The maximum number of collections, tags and discards (`#_`) around a value.
const MAX_DEPTH: usize = 500;

/// A construct whose end has not been scanned yet.
#[derive(PartialEq)]
enum Open {
    /// A vector, list, map or set.
    Collection,
    /// A tag, such as `#inst`, which ends with the next value.
    Tag,
    /// A `#_`, which ends with the next value and is not a value itself.
    Discard,
}

/// Checks the depth of the first value in `text`, which starts on line `line`. Leaves syntax errors to the parser.
pub(super) fn check_first_value(text: &str, line: usize) -> Result<(), ParseError> {
    let mut open = Vec::new();
    let mut rest = text;
    while let Some(token) = next_token(&mut rest) {
        match token.as_bytes() {
            [b';', ..] => {}
            b"[" | b"(" | b"{" | b"#{" => open.push(Open::Collection),
            b"#_" => open.push(Open::Discard),
            [b'#', ..] => open.push(Open::Tag),
            b"]" | b")" | b"}" if open.pop() != Some(Open::Collection) => break,
            // An atom or a closing bracket ends a value.
            _ => {
                while open.pop_if(|last| *last == Open::Tag).is_some() {}
                if open.is_empty() {
                    break;
                }
                open.pop_if(|last| *last == Open::Discard);
            }
        }
        if open.len() > MAX_DEPTH {
            let newlines = text[..text.len() - rest.len()].matches('\n').count();
            let message = format!(
                "a value is nested more than {MAX_DEPTH} levels deep; remove some of its brackets, tags or #_"
            );
            return Err(ParseError::new(line + newlines, message));
        }
    }
    Ok(())
}

/// Removes the next token or comment from `rest` and returns it, or `None` at the end of the text.
fn next_token<'a>(rest: &mut &'a str) -> Option<&'a str> {
    let text = rest.trim_start_matches(|c: char| c == ',' || c.is_whitespace());
    let length = match text.as_bytes() {
        [] => return None,
        [b'[' | b']' | b'(' | b')' | b'{' | b'}', ..] => Some(1),
        [b'#', b'{' | b'_', ..] => Some(2),
        [b';', ..] => text.find(['\n', '\r']),
        [b'"', ..] => string_length(text),
        // The first character after a backslash may be a delimiter, as in `\[`.
        [b'\\', ..] => {
            let mut after_first = text.char_indices().skip(2);
            after_first.find_map(|(at, c)| is_delimiter(c).then_some(at))
        }
        _ => text.find(|c| is_delimiter(c) || c == '"'),
    };
    let token;
    (token, *rest) = text.split_at(length.unwrap_or(text.len()));
    Some(token)
}

fn is_delimiter(c: char) -> bool {
    c.is_whitespace() || matches!(c, ',' | ';' | '[' | ']' | '(' | ')' | '{' | '}')
}

/// Returns the length of the string that begins `text`, including its quotes, or `None` if it doesn't end.
fn string_length(text: &str) -> Option<usize> {
    let mut is_escaped = false;
    for (at, byte) in text.bytes().enumerate().skip(1) {
        if byte == b'"' && !is_escaped {
            return Some(at + 1);
        }
        is_escaped = byte == b'\\' && !is_escaped;
    }
    None
}
