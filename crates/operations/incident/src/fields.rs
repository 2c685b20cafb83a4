//! Reads single fields of a JSON object in a log line, without parsing the rest of it.
//!
//! A JSON parser would refuse a line that was cut off, for example when somebody copied it from a terminal. It would
//! also build a tree for each of a million lines, of which a single text is needed.

use memchr::{memchr, memchr2};
use std::borrow::Cow;

/// The value of a field, as it is written in the line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Value<'a> {
    /// A string without its quotes, but with its escapes.
    Text(&'a str),
    /// A number, a list, an object, `true`, `false`, `null`.
    Other(&'a str),
}

impl<'a> Value<'a> {
    /// The value as text. The escapes of a string are replaced.
    pub fn text(self) -> Cow<'a, str> {
        match self {
            Value::Text(text) => unescaped(text),
            Value::Other(text) => text.into(),
        }
    }
}

/// An iterator over the names and values of a JSON object.
#[derive(Clone, Copy, Debug)]
pub struct Fields<'a> {
    rest: &'a str,
}

impl<'a> Fields<'a> {
    /// The fields of the object at the beginning of `text`.
    pub fn of(text: &'a str) -> Fields<'a> {
        Fields {
            rest: text.strip_prefix('{').unwrap_or(""),
        }
    }

    pub fn get(mut self, name: &str) -> Option<Value<'a>> {
        self.find_map(|(key, value)| (key == name).then_some(value))
    }

    pub fn text(self, name: &str) -> Option<Cow<'a, str>> {
        self.get(name).map(Value::text)
    }

    /// Whether the text ends before the object does.
    pub fn is_cut(mut self) -> bool {
        while self.next().is_some() {}
        !self.rest.trim_start().starts_with('}')
    }

    /// The text after the object.
    pub fn after(mut self) -> &'a str {
        while self.next().is_some() {}
        let rest = self.rest.trim_start();
        rest.strip_prefix('}').unwrap_or("")
    }
}

impl<'a> Iterator for Fields<'a> {
    type Item = (&'a str, Value<'a>);

    fn next(&mut self) -> Option<Self::Item> {
        let is_between = |c: char| c == ',' || c.is_ascii_whitespace();
        let rest = self.rest.trim_start_matches(is_between);
        let Some(rest) = rest.strip_prefix('"') else {
            self.rest = rest;
            return None;
        };
        let (key, rest) = quoted(rest);
        let Some(rest) = rest.trim_start().strip_prefix(':') else {
            self.rest = "";
            return None;
        };
        let rest = rest.trim_start();
        let (value, rest) = match rest.strip_prefix('"') {
            Some(rest) => {
                let (text, rest) = quoted(rest);
                (Value::Text(text), rest)
            }
            None => {
                let (text, rest) = rest.split_at(end_of(rest));
                (Value::Other(text.trim_end()), rest)
            }
        };
        self.rest = rest;
        Some((key, value))
    }
}

/// Splits the text after an opening quote into the string and what follows its closing quote. A string that was cut off
/// ends where the line does.
pub fn quoted(text: &str) -> (&str, &str) {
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

/// Where a value without quotes ends.
fn end_of(text: &str) -> usize {
    let bytes = text.as_bytes();
    let (mut depth, mut at) = (0_usize, 0);
    while at < bytes.len() {
        match bytes[at] {
            b'"' => {
                let (inner, _) = quoted(&text[at + 1..]);
                at += inner.len() + 1;
            }
            b'{' | b'[' => depth += 1,
            b'}' | b']' | b',' if depth == 0 => return at,
            b'}' | b']' => depth -= 1,
            _ => {}
        }
        at += 1;
    }
    bytes.len()
}

/// Replaces the escapes in a JSON string. If they are invalid, the text stays as it is.
pub fn unescaped(text: &str) -> Cow<'_, str> {
    if memchr(b'\\', text.as_bytes()).is_none() {
        return text.into();
    }
    match serde_json::from_str(&format!("\"{text}\"")) {
        Ok(text) => Cow::Owned(text),
        Err(_) => text.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_are_found_and_what_stands_in_texts_is_text() {
        let line = r#"{"level":"info","msg":"\"ts\":\"x\" \u00b5","list":["a,}",{"b":1}],"n":12, "last":null} rest"#;
        let fields = Fields::of(line);
        assert_eq!(fields.text("msg").unwrap(), "\"ts\":\"x\" µ");
        assert_eq!(fields.get("ts"), None);
        assert_eq!(fields.get("list"), Some(Value::Other(r#"["a,}",{"b":1}]"#)));
        assert_eq!(fields.text("n").unwrap(), "12");
        assert_eq!(fields.text("last").unwrap(), "null");
        assert_eq!(fields.after(), " rest");
    }

    #[test]
    fn a_line_that_was_cut_has_the_fields_up_to_there() {
        let fields = Fields::of(r#"{"ts":"now","msg":"became lead"#);
        assert_eq!(fields.text("ts").unwrap(), "now");
        assert_eq!(fields.text("msg").unwrap(), "became lead");
        assert_eq!(fields.after(), "");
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
            assert!(Fields::of(cut).count() <= 1, "{cut}");
        }
    }
}
