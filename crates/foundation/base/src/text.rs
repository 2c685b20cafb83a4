//! Text file decoding (UTF-8 or UTF-16, with an optional byte-order mark and any line endings) and markup escaping.

/// The error for input that is neither valid UTF-8 nor UTF-16. Holds the zero-based offset of the first invalid byte.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NotText(pub usize);

/// Decodes a UTF-8 or UTF-16 text file, removing any byte-order mark and normalizing line endings to `\n`.
///
/// # Errors
/// Returns [`NotText`] for any other encoding, because other encodings can't be detected reliably.
pub fn decode_text(bytes: Vec<u8>) -> Result<String, NotText> {
    let text = match &bytes[..] {
        [0xff, 0xfe, rest @ ..] => decode_utf16(rest, 2, u16::from_le_bytes)?,
        [0xfe, 0xff, rest @ ..] => decode_utf16(rest, 2, u16::from_be_bytes)?,
        // Without a byte-order mark, detect UTF-16 by the zero byte of the first character, which is usually ASCII.
        [first, 0, ..] if *first > 0 => decode_utf16(&bytes, 0, u16::from_le_bytes)?,
        [0, second, ..] if *second > 0 => decode_utf16(&bytes, 0, u16::from_be_bytes)?,
        _ => String::from_utf8(bytes).map_err(|error| NotText(error.utf8_error().valid_up_to()))?,
    };
    let text = match text.strip_prefix('\u{feff}') {
        Some(rest) => rest.to_owned(),
        None => text,
    };
    Ok(if text.contains('\r') {
        text.replace("\r\n", "\n").replace('\r', "\n")
    } else {
        text
    })
}

/// Decodes UTF-16 text. `unit` converts two bytes to a code unit, and so determines the byte order.
///
/// `start_offset` is the position of `bytes` in the file, so that an error can report a file offset.
fn decode_utf16(
    bytes: &[u8],
    start_offset: usize,
    unit: fn([u8; 2]) -> u16,
) -> Result<String, NotText> {
    let (pairs, rest) = bytes.as_chunks::<2>();
    if !rest.is_empty() {
        return Err(NotText(start_offset + bytes.len() - 1));
    }
    let mut text = String::with_capacity(pairs.len());
    let mut offset = start_offset;
    for decoded in char::decode_utf16(pairs.iter().map(|pair| unit(*pair))) {
        let decoded = decoded.map_err(|_| NotText(offset))?;
        text.push(decoded);
        offset += 2 * decoded.len_utf16();
    }
    Ok(text)
}

/// Escapes text for use in HTML, SVG or XML content and double-quoted attributes. Replaces control characters with `�`,
/// because XML forbids most of them.
pub fn escape_markup(text: &str) -> String {
    let mut markup = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => markup.push_str("&amp;"),
            '<' => markup.push_str("&lt;"),
            '>' => markup.push_str("&gt;"),
            '"' => markup.push_str("&quot;"),
            c if c.is_control() => markup.push('\u{fffd}'),
            c => markup.push(c),
        }
    }
    markup
}

/// Splits `text` after its leading ASCII digits.
pub fn split_digits(text: &str) -> (&str, &str) {
    let end = text.find(|c: char| !c.is_ascii_digit());
    text.split_at(end.unwrap_or(text.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markup_special_characters_are_escaped() {
        let text = "<b title=\"x\">&\0";
        assert_eq!(
            escape_markup(text),
            "&lt;b title=&quot;x&quot;&gt;&amp;\u{fffd}"
        );
    }

    #[test]
    fn decodes_all_encodings_and_line_endings() {
        let text = "start 3 members\nput name Grüße😀 via leader\n";
        let utf_16 = |text: &str, bytes: fn(u16) -> [u8; 2]| {
            text.encode_utf16().flat_map(bytes).collect::<Vec<u8>>()
        };
        let with_mark = format!("\u{feff}{text}");
        let windows = with_mark.replace('\n', "\r\n");
        for bytes in [
            text.as_bytes().to_vec(),
            with_mark.as_bytes().to_vec(),
            windows.as_bytes().to_vec(),
            text.replace('\n', "\r").into_bytes(),
            utf_16(text, u16::to_le_bytes),
            utf_16(text, u16::to_be_bytes),
            utf_16(&windows, u16::to_le_bytes),
            utf_16(&with_mark, u16::to_be_bytes),
        ] {
            assert_eq!(decode_text(bytes).as_deref(), Ok(text));
        }
        assert_eq!(decode_text(Vec::new()).as_deref(), Ok(""));
    }

    #[test]
    fn invalid_encoding_reports_byte_offset() {
        for (bytes, offset) in [
            (&b"Gr\xfc\xdfe"[..], 2),
            (&[0xff, 0xfe, b'a', 0, 0, 0xdc], 4),
            (&[0xff, 0xfe, b'a'], 2),
        ] {
            assert_eq!(decode_text(bytes.to_vec()), Err(NotText(offset)));
        }
    }
}
