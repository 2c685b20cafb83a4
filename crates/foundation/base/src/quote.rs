//! Go-style string quoting (`%q`), which many etcd messages use.

use std::fmt::Write;

/// Returns `bytes` as a double-quoted, escaped string, like Go's `%q` (`strconv.Quote`). Invalid UTF-8 bytes are
/// escaped as `\xNN`.
pub fn quote(bytes: &[u8]) -> String {
    let mut text = String::from("\"");
    for chunk in bytes.utf8_chunks() {
        for c in chunk.valid().chars() {
            quote_char(&mut text, c);
        }
        for byte in chunk.invalid() {
            let _ = write!(text, "\\x{byte:02x}");
        }
    }
    text.push('"');
    text
}

fn quote_char(text: &mut String, c: char) {
    let short = match c {
        '"' => "\\\"",
        '\\' => "\\\\",
        '\u{7}' => "\\a",
        '\u{8}' => "\\b",
        '\u{c}' => "\\f",
        '\n' => "\\n",
        '\r' => "\\r",
        '\t' => "\\t",
        '\u{b}' => "\\v",
        _ => "",
    };
    if !short.is_empty() {
        text.push_str(short);
    } else if c < ' ' || c == '\u{7f}' {
        let _ = write!(text, "\\x{:02x}", u32::from(c));
    } else if c.is_control() || (c.is_whitespace() && c != ' ') {
        let _ = write!(text, "\\u{:04x}", u32::from(c));
    } else {
        text.push(c);
    }
}
