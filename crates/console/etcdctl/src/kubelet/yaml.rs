//! Conversion of a YAML manifest to JSON, which is also how Kubernetes reads it.

use serde_json::{Map, Value};
use yaml_rust2::parser::{Event, Parser};

/// The maximum nesting depth, which keeps the recursion within the stack.
const MAX_DEPTH: usize = 32;

/// The error for an alias. Expanding aliases could exhaust the memory.
pub(super) const NO_ALIASES: &str = "this console does not support YAML aliases";

/// Parses the first document of `text`. Every scalar becomes a string, and a repeated key replaces the earlier one.
///
/// # Errors
/// Returns a message that quotes the line at which parsing failed.
pub(super) fn parse(text: &str) -> Result<Value, String> {
    let mut parser = Parser::new_from_str(text);
    let document = read_node(&mut parser, 0).map_err(|(line, error)| {
        match text.lines().nth(line.saturating_sub(1)).map(str::trim) {
            Some(quoted) if !quoted.is_empty() => format!("line {line} ({quoted}): {error}"),
            _ => format!("line {line}: {error}"),
        }
    })?;
    Ok(document.unwrap_or_default())
}

/// Reads a scalar, sequence or mapping. Returns `None` at the end of the enclosing one. An error has a line number.
fn read_node(
    parser: &mut Parser<std::str::Chars<'_>>,
    depth: usize,
) -> Result<Option<Value>, (usize, String)> {
    loop {
        let token = parser.next_token();
        let (event, at) =
            token.map_err(|error| (error.marker().line(), error.info().to_owned()))?;
        return Ok(Some(match event {
            Event::Nothing | Event::StreamStart | Event::DocumentStart => continue,
            Event::StreamEnd | Event::DocumentEnd | Event::SequenceEnd | Event::MappingEnd => {
                return Ok(None);
            }
            _ if depth > MAX_DEPTH => return Err((at.line(), "nested too deeply".to_owned())),
            Event::Alias(_) => return Err((at.line(), NO_ALIASES.to_owned())),
            Event::Scalar(text, ..) => Value::String(text),
            Event::SequenceStart(..) => {
                let mut items = Vec::new();
                while let Some(item) = read_node(parser, depth + 1)? {
                    items.push(item);
                }
                Value::Array(items)
            }
            Event::MappingStart(..) => {
                let mut fields = Map::new();
                while let Some(key) = read_node(parser, depth + 1)? {
                    let value = read_node(parser, depth + 1)?.unwrap_or_default();
                    fields.insert(key.as_str().unwrap_or_default().to_owned(), value);
                }
                Value::Object(fields)
            }
        }));
    }
}

/// Returns a scalar's text, which is empty for any other value.
pub(crate) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Returns a sequence's items, of which any other value has none.
pub(crate) fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

pub(crate) fn is_true(value: &Value) -> bool {
    ["true", "yes", "on"].contains(&&text(value).to_ascii_lowercase()[..])
}
