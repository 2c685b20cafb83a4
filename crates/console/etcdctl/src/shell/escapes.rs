//! Backslash escapes in the arguments of `echo -e` and in the format of `printf`.

use quorum_shell::escapes::{control_char, split_number};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Dialect {
    /// `echo -e`: an octal escape is `\0NNN`, and `\c` ends the output.
    Echo,
    /// `printf`: an octal escape is `\NNN`, and quotes can be escaped.
    Printf,
}

/// Appends `text` to `bytes`, expanding its escape sequences as bash does. Returns `false` if it stopped at `\c`.
pub(super) fn unescape(mut text: &str, dialect: Dialect, bytes: &mut Vec<u8>) -> bool {
    while let Some((plain, escape)) = text.split_once('\\') {
        bytes.extend(plain.bytes());
        let mut chars = escape.chars();
        let (letter, after) = (chars.next().unwrap_or_default(), chars.as_str());
        let byte = |(number, rest): (u32, _)| (vec![number as u8], rest);
        let expanded = match (letter, dialect) {
            ('c', Dialect::Echo) => return false,
            ('0', Dialect::Echo) => split_number(escape, 8, 4).map(byte),
            ('0'..='7', Dialect::Printf) => split_number(escape, 8, 3).map(byte),
            ('x', _) => split_number(after, 16, 2).map(byte),
            ('u' | 'U', _) => {
                let digits = if letter == 'u' { 4 } else { 8 };
                // A number that is no character becomes a byte that is no UTF-8.
                let encode =
                    |number| char::from_u32(number).map_or(vec![0xff], |c| c.to_string().into());
                split_number(after, 16, digits).map(|(number, rest)| (encode(number), rest))
            }
            ('e' | 'E', _) => Some((vec![0x1b], after)),
            ('\\', _) | ('"' | '\'' | '?', Dialect::Printf) => Some((vec![letter as u8], after)),
            _ => control_char(letter).map(|c| (vec![c as u8], after)),
        };
        let (expanded, rest) = expanded.unwrap_or((vec![b'\\'], escape));
        bytes.extend(expanded);
        text = rest;
    }
    bytes.extend(text.bytes());
    true
}

/// Converts the output of `utility` to text. Fails if its escapes have produced invalid UTF-8.
pub(super) fn into_text(utility: &str, bytes: Vec<u8>) -> Result<String, String> {
    String::from_utf8(bytes)
        .map_err(|_| format!("{utility}: this console supports only UTF-8 text, not binary data"))
}
