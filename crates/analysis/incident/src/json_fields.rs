//! A lenient, lazy scanner for the fields of a JSON log line. A full JSON parser would reject truncated lines, such as
//! those copied from a terminal, and would build a tree for each of a million lines to extract one string.

use memchr::{memchr, memchr2};
use std::borrow::Cow;

/// The unparsed text of a JSON value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum RawValue<'a> {
    /// A string without its quotes, but with its escapes.
    String(&'a str),
    /// A number, array, object, `true`, `false` or `null`.
    NonString(&'a str),
}

impl<'a> RawValue<'a> {
    /// Returns the value as text, with string escapes decoded.
    pub(crate) fn text(self) -> Cow<'a, str> {
        match self {
            RawValue::String(text) => unescape(text),
            RawValue::NonString(text) => text.into(),
        }
    }
}

/// An iterator over the names and values of a JSON object.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Fields<'a> {
    rest: &'a str,
}

impl<'a> Fields<'a> {
    /// Returns the fields of the JSON object at the start of `text`.
    pub(crate) fn new(text: &'a str) -> Fields<'a> {
        let rest = text.strip_prefix('{').unwrap_or("");
        Fields { rest }
    }

    pub(crate) fn get(mut self, name: &str) -> Option<RawValue<'a>> {
        self.find_map(|(key, value)| (key == name).then_some(value))
    }

    pub(crate) fn get_text(self, name: &str) -> Option<Cow<'a, str>> {
        self.get(name).map(RawValue::text)
    }

    /// Returns whether the text ends before the object's closing brace.
    pub(crate) fn is_truncated(mut self) -> bool {
        while self.next().is_some() {}
        !self.rest.trim_start().starts_with('}')
    }

    /// Returns the text after the object's closing brace.
    pub(crate) fn trailing_text(mut self) -> &'a str {
        while self.next().is_some() {}
        self.rest.trim_start().strip_prefix('}').unwrap_or("")
    }
}

impl<'a> Iterator for Fields<'a> {
    type Item = (&'a str, RawValue<'a>);

    fn next(&mut self) -> Option<Self::Item> {
        let is_between = |c: char| c == ',' || c.is_ascii_whitespace();
        let rest = self.rest.trim_start_matches(is_between);
        let Some(rest) = rest.strip_prefix('"') else {
            self.rest = rest;
            return None;
        };
        let (key, rest) = split_string(rest);
        let Some(rest) = rest.trim_start().strip_prefix(':') else {
            self.rest = "";
            return None;
        };
        let rest = rest.trim_start();
        let (value, rest) = match rest.strip_prefix('"') {
            Some(rest) => {
                let (text, rest) = split_string(rest);
                (RawValue::String(text), rest)
            }
            None => {
                let (text, rest) = rest.split_at(value_end(rest));
                (RawValue::NonString(text.trim_end()), rest)
            }
        };
        self.rest = rest;
        Some((key, value))
    }
}

/// Splits the text after an opening quote at the closing quote. A truncated string extends to the end of `text`.
pub(crate) fn split_string(text: &str) -> (&str, &str) {
    let bytes = text.as_bytes();
    let mut at = 0;
    while let Some(found) = memchr2(b'"', b'\\', &bytes[at..]) {
        at += found;
        if bytes[at] == b'"' {
            return (&text[..at], &text[at + 1..]);
        }
        at = (at + 2).min(bytes.len());
    }
    (text, "")
}

/// Returns the length in bytes of the non-string JSON value at the start of `text`.
fn value_end(text: &str) -> usize {
    let bytes = text.as_bytes();
    let (mut depth, mut at) = (0_usize, 0);
    while at < bytes.len() {
        match bytes[at] {
            b'"' => at += split_string(&text[at + 1..]).0.len() + 1,
            b'{' | b'[' => depth += 1,
            b'}' | b']' | b',' if depth == 0 => return at,
            b'}' | b']' => depth -= 1,
            _ => {}
        }
        at += 1;
    }
    bytes.len()
}

/// Decodes the escapes in a JSON string. Returns `text` unchanged if they are invalid.
pub(crate) fn unescape(text: &str) -> Cow<'_, str> {
    if memchr(b'\\', text.as_bytes()).is_none() {
        return text.into();
    }
    serde_json::from_str(&format!("\"{text}\"")).map_or(text.into(), Cow::Owned)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_fields_and_ignores_json_inside_strings() {
        let line = r#"{"level":"info","msg":"\"ts\":\"x\" \u00b5","list":["a,}",{"b":1}],"n":12, "last":null} rest"#;
        let fields = Fields::new(line);
        assert_eq!(fields.get_text("msg").unwrap(), "\"ts\":\"x\" µ");
        assert_eq!(fields.get("ts"), None);
        let list = RawValue::NonString(r#"["a,}",{"b":1}]"#);
        assert_eq!(fields.get("list"), Some(list));
        assert_eq!(fields.get_text("n").unwrap(), "12");
        assert_eq!(fields.get_text("last").unwrap(), "null");
        assert_eq!(fields.trailing_text(), " rest");
    }

    #[test]
    fn truncated_line_yields_its_leading_fields() {
        let fields = Fields::new(r#"{"ts":"now","msg":"became lead"#);
        assert_eq!(fields.get_text("ts").unwrap(), "now");
        assert_eq!(fields.get_text("msg").unwrap(), "became lead");
        assert_eq!(fields.trailing_text(), "");
        for cut in [
            "",
            "{",
            "{\"",
            "{\"a",
            "{\"a\"",
            "{\"a\":",
            "{\"a\":[\"",
            "{\"a\":\"\\",
            "[]",
        ] {
            assert!(Fields::new(cut).count() <= 1, "{cut}");
        }
    }
}
