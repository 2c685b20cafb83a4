//! Formats arbitrary key and value bytes for display: escaped text, indented JSON, YAML or a hex dump.

use super::json;
use std::fmt::Write;

/// The maximum number of bytes of an etcd value to display. For pretty-printed JSON, the limit is twice this.
pub(crate) const MAX_VALUE_BYTES_SHOWN: usize = 16_384;
const HEX_BYTES_PER_LINE: usize = 8;

/// The detected format of an etcd value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ValueFormat {
    Text,
    /// JSON, shown indented.
    Json,
    /// YAML, shown unchanged.
    Yaml,
    /// Any other data, shown as a hex dump.
    Binary,
}

/// An etcd value formatted for display.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FormattedValue {
    pub kind: ValueFormat,
    pub text: String,
    /// The number of bytes truncated from the end.
    pub truncated_bytes: usize,
}

/// Converts bytes to one line of text, with escapes such as `\n` and `\xff` for unprintable or invalid bytes.
pub fn escape_bytes(bytes: &[u8]) -> String {
    let mut text = String::new();
    for chunk in bytes.utf8_chunks() {
        for c in chunk.valid().chars() {
            match c {
                '\n' => text.push_str("\\n"),
                '\t' => text.push_str("\\t"),
                '\\' => text.push_str("\\\\"),
                c if is_unprintable_char(c) => {
                    push_hex_escapes(&mut text, c.to_string().as_bytes())
                }
                c => text.push(c),
            }
        }
        push_hex_escapes(&mut text, chunk.invalid());
    }
    text
}

/// Returns whether `c` is a control character, a zero-width character or a bidirectional text control.
fn is_unprintable_char(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
}

fn push_hex_escapes(text: &mut String, bytes: &[u8]) {
    for byte in bytes {
        // Writing to a string cannot fail.
        let _ = write!(text, "\\x{byte:02x}");
    }
}

/// Detects the format of a value and formats it for multi-line display, truncating it if it is too long.
pub(crate) fn format_value(value: &[u8]) -> FormattedValue {
    let utf8 = std::str::from_utf8(value).ok().filter(|text| is_text(text));
    if let Some(text) = utf8.and_then(json::pretty_print) {
        let end = text.floor_char_boundary(2 * MAX_VALUE_BYTES_SHOWN);
        return FormattedValue {
            kind: ValueFormat::Json,
            text: text[..end].to_owned(),
            truncated_bytes: text.len() - end,
        };
    }
    let shown = &value[..value.len().min(MAX_VALUE_BYTES_SHOWN)];
    let (kind, text) = match utf8 {
        Some(text) => {
            let kind = if is_yaml(text) {
                ValueFormat::Yaml
            } else {
                ValueFormat::Text
            };
            // Drops a multi-byte character that the truncation split.
            let shown = shown.utf8_chunks().next().map_or("", |chunk| chunk.valid());
            (kind, shown.to_owned())
        }
        None => (ValueFormat::Binary, hex_dump(shown)),
    };
    FormattedValue {
        kind,
        text,
        truncated_bytes: value.len() - shown.len(),
    }
}

fn is_text(text: &str) -> bool {
    let is_allowed = |c| !is_unprintable_char(c) || matches!(c, '\n' | '\t' | '\r');
    text.chars().all(is_allowed)
}

/// Returns whether `text` looks like YAML: it has several lines, none is indented with a tab, and every unindented line
/// is a `key: value` pair, a list item or a comment.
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
        && lines().all(|line| line.starts_with(' ') || is_top_level(line))
        && lines().next().is_some_and(is_top_level)
}

/// Formats bytes as a hex dump with offset, hexadecimal and ASCII columns.
fn hex_dump(bytes: &[u8]) -> String {
    let mut text = String::new();
    for (row, line) in bytes.chunks(HEX_BYTES_PER_LINE).enumerate() {
        let _ = write!(text, "{:04x} ", row * HEX_BYTES_PER_LINE);
        for at in 0..HEX_BYTES_PER_LINE {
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
    use crate::text::wording::labels::clipped;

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
            let expected = (ValueFormat::Yaml, yaml.to_owned());
            assert_eq!(kind_and_text(yaml.as_bytes()), expected);
        }
        for text in [
            "name: joe",
            "Dear all: hi\nas I said",
            "one\ntwo",
            "a:\n\tb: 1",
        ] {
            let (kind, _) = kind_and_text(text.as_bytes());
            assert_eq!(kind, ValueFormat::Text, "{text}");
        }
    }

    #[test]
    fn binary_data_is_hex_dumped_or_escaped() {
        let value = [0x00, 0xff, b'o', b'k', 1, 2, 3, 4, 5];
        let dump = "0000  00 ff 6f 6b 01 02 03 04  ··ok····\n0008  05                       ·\n";
        assert_eq!(kind_and_text(&value), (ValueFormat::Binary, dump.into()));
        let escaped = escape_bytes(b"a\x00\xffb\n\\\xc3\xa9");
        assert_eq!(escaped, "a\\x00\\xffb\\n\\\\é");
        assert_eq!(escape_bytes("a\u{202e}b".as_bytes()), "a\\xe2\\x80\\xaeb");
    }

    #[test]
    fn long_values_are_truncated_with_omitted_byte_count() {
        let long = format_value(&vec![b'x'; MAX_VALUE_BYTES_SHOWN + 5]);
        assert_eq!(
            (long.text.len(), long.truncated_bytes),
            (MAX_VALUE_BYTES_SHOWN, 5)
        );
        assert_eq!(clipped("äöü", 2), "äö…");
        assert_eq!(clipped("äö", 2), "äö");
    }
}
