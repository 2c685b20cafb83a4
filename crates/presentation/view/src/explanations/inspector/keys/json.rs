//! JSON pretty-printer for etcd values.

use serde::de::IgnoredAny;

/// The maximum nesting depth of arrays and objects.
const MAX_DEPTH: usize = 100;

/// Indents a JSON object or array, preserving key order and the spelling of numbers. Returns `None` for any other text,
/// or if the nesting is too deep.
pub(super) fn pretty_print(text: &str) -> Option<String> {
    if !text.trim_start().starts_with(['{', '[']) {
        return None;
    }
    serde_json::from_str::<IgnoredAny>(text).ok()?;
    let mut lines = String::new();
    let mut depth = 0;
    let (mut in_string, mut escaped) = (false, false);
    for c in text.chars() {
        if in_string {
            lines.push(c);
            in_string = escaped || c != '"';
            escaped = c == '\\' && !escaped;
            continue;
        }
        if c.is_ascii_whitespace() {
            continue;
        }
        // A string ends with a quotation mark, so a trailing bracket can't be part of one.
        let is_first = lines.ends_with(['{', '[']);
        let starts_line = match c {
            '}' | ']' => {
                depth -= 1;
                !is_first
            }
            _ => is_first || lines.ends_with(','),
        };
        if starts_line {
            lines.push('\n');
            lines.extend(std::iter::repeat_n("  ", depth));
        }
        lines.push(c);
        match c {
            '{' | '[' => depth += 1,
            ':' => lines.push(' '),
            '"' => in_string = true,
            _ => {}
        }
        if depth > MAX_DEPTH {
            return None;
        }
    }
    Some(lines)
}
