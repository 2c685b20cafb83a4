//! Makes keys and values legible, whatever bytes they are.

use super::json;
use std::fmt::Write;

/// How many bytes of a value are shown.
pub const MAX_VALUE_BYTES: usize = 16_384;
/// How many bytes of a binary value are shown in a line.
const BYTES_PER_LINE: usize = 8;

/// The format of a value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ValueFormat {
    /// Plain text.
    Text,
    /// JSON, shown with a line for each item.
    Json,
    /// YAML, shown as it is.
    Yaml,
    /// Anything else, shown as hexadecimal bytes.
    Binary,
}

/// A value as legible text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FormattedValue {
    pub kind: ValueFormat,
    pub text: String,
    /// How many bytes are left out at the end.
    pub left_out: usize,
}

/// Bytes in one line: characters as they are, everything else as `\n` or `\xff`.
pub fn escape_bytes(bytes: &[u8]) -> String {
    let mut text = String::new();
    for chunk in bytes.utf8_chunks() {
        for c in chunk.valid().chars() {
            match c {
                '\n' => text.push_str("\\n"),
                '\t' => text.push_str("\\t"),
                '\\' => text.push_str("\\\\"),
                c if is_unprintable(c) => c
                    .to_string()
                    .bytes()
                    .for_each(|byte| push_hex_escape(&mut text, byte)),
                c => text.push(c),
            }
        }
        chunk
            .invalid()
            .iter()
            .for_each(|byte| push_hex_escape(&mut text, *byte));
    }
    text
}

/// Characters that nobody can see, or that turn the text around them.
fn is_unprintable(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
}

fn push_hex_escape(text: &mut String, byte: u8) {
    // Writing to a string cannot fail.
    let _ = write!(text, "\\x{byte:02x}");
}

/// A value as it is shown where there is room for it.
pub fn format_value(value: &[u8]) -> FormattedValue {
    let utf8 = std::str::from_utf8(value).ok().filter(|text| is_text(text));
    if let Some(text) = utf8.and_then(json::pretty_print) {
        let end = text.floor_char_boundary(2 * MAX_VALUE_BYTES);
        return FormattedValue {
            kind: ValueFormat::Json,
            text: text[..end].to_owned(),
            left_out: text.len() - end,
        };
    }
    let shown = &value[..value.len().min(MAX_VALUE_BYTES)];
    let (kind, text) = match utf8 {
        Some(text) => {
            let kind = if is_yaml(text) {
                ValueFormat::Yaml
            } else {
                ValueFormat::Text
            };
            // A character that is cut in two is left out.
            let shown = shown.utf8_chunks().next().map_or("", |chunk| chunk.valid());
            (kind, shown.to_owned())
        }
        None => (ValueFormat::Binary, hex_dump(shown)),
    };
    FormattedValue {
        kind,
        text,
        left_out: value.len() - shown.len(),
    }
}

fn is_text(text: &str) -> bool {
    !text
        .chars()
        .any(|c| is_unprintable(c) && !matches!(c, '\n' | '\t' | '\r'))
}

/// Whether it reads like YAML: several lines, each one at the margin a `key: value`, an item or a
/// comment, and none indented with tabs.
fn is_yaml(text: &str) -> bool {
    let lines = || text.lines().filter(|line| !line.trim().is_empty());
    let is_top_level = |line: &str| {
        let line = line.trim_end();
        let named = line.split_once(": ").map(|(name, _)| name);
        let name = named.or(line.strip_suffix(':'));
        line.starts_with(['#', '%'])
            || matches!(line, "---" | "..." | "-")
            || line.starts_with("- ")
            || name.is_some_and(|name| !name.is_empty() && !name.contains(' '))
    };
    lines().count() > 1
        && !text.contains("\n\t")
        && lines().all(|line| match line.as_bytes()[0] {
            b' ' => true,
            _ => is_top_level(line),
        })
        && lines().next().is_some_and(is_top_level)
}

/// A hex dump: places, bytes and the characters that they stand for.
fn hex_dump(bytes: &[u8]) -> String {
    let mut text = String::new();
    for (row, line) in bytes.chunks(BYTES_PER_LINE).enumerate() {
        let _ = write!(text, "{:04x} ", row * BYTES_PER_LINE);
        for at in 0..BYTES_PER_LINE {
            let _ = match line.get(at) {
                Some(byte) => write!(text, " {byte:02x}"),
                None => write!(text, "   "),
            };
        }
        text.push_str("  ");
        text.extend(line.iter().map(|byte| match byte {
            b' '..=b'~' => char::from(*byte),
            _ => '·',
        }));
        text.push('\n');
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wording::labels::clipped;

    fn kind_and_text(value: &[u8]) -> (ValueFormat, String) {
        let formatted = format_value(value);
        (formatted.kind, formatted.text)
    }

    #[test]
    fn json_is_indented_with_numbers_and_order_preserved() {
        let value = br#"{"b":1.50,"a":[1, {"x":"{\"y\":,"}],"e":{},"big":12345678901234567890123}"#;
        let text = "{\n  \"b\": 1.50,\n  \"a\": [\n    1,\n    {\n      \"x\": \"{\\\"y\\\":,\"\n    }\n  ],\n  \
                    \"e\": {},\n  \"big\": 12345678901234567890123\n}";
        assert_eq!(kind_and_text(value), (ValueFormat::Json, text.to_owned()));
        assert_eq!(kind_and_text(b"[]"), (ValueFormat::Json, "[]".to_owned()));
        assert_eq!(kind_and_text(b"{\"a\":").0, ValueFormat::Text);
        assert_eq!(kind_and_text(b"[1,]").0, ValueFormat::Text);
        assert_eq!(kind_and_text(b"17").0, ValueFormat::Text);
    }

    #[test]
    fn too_deep_json_falls_back_to_text() {
        let deep = |depth| "[".repeat(depth) + &"]".repeat(depth);
        assert_eq!(kind_and_text(deep(100).as_bytes()).0, ValueFormat::Json);
        assert_eq!(kind_and_text(deep(100_000).as_bytes()).0, ValueFormat::Text);
    }

    #[test]
    fn yaml_is_distinguished_from_prose() {
        for yaml in [
            "name: joe\nage: 7",
            "---\n- a\n- b: 1\n  c: 2",
            "# x\nspec:\n  image: a:b\n",
        ] {
            assert_eq!(
                kind_and_text(yaml.as_bytes()),
                (ValueFormat::Yaml, yaml.to_owned())
            );
        }
        for text in [
            "name: joe",
            "Dear all: hi\nas I said",
            "one\ntwo",
            "a:\n\tb: 1",
        ] {
            assert_eq!(
                kind_and_text(text.as_bytes()).0,
                ValueFormat::Text,
                "{text}"
            );
        }
    }

    #[test]
    fn binary_data_is_hex_dumped_or_escaped() {
        let value = [0x00, 0xff, b'o', b'k', 1, 2, 3, 4, 5];
        let dump = "0000  00 ff 6f 6b 01 02 03 04  ··ok····\n0008  05                       ·\n";
        assert_eq!(
            kind_and_text(&value),
            (ValueFormat::Binary, dump.to_owned())
        );
        assert_eq!(
            escape_bytes(b"a\x00\xffb\n\\\xc3\xa9"),
            "a\\x00\\xffb\\n\\\\é"
        );
        assert_eq!(escape_bytes("a\u{202e}b".as_bytes()), "a\\xe2\\x80\\xaeb");
    }

    #[test]
    fn long_values_are_truncated_with_omitted_byte_count() {
        let long = format_value(&vec![b'x'; MAX_VALUE_BYTES + 5]);
        assert_eq!((long.text.len(), long.left_out), (MAX_VALUE_BYTES, 5));
        assert_eq!(clipped("äöü", 2), "äö…");
        assert_eq!(clipped("äö", 2), "äö");
    }
}
