//! Decodes text files, which may be in UTF-8 or UTF-16, with or without a byte-order mark, with any line endings.
//! Escapes text for markup.

/// The bytes are not text. The number is the position of the first invalid byte, from 0.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NotText(pub usize);

/// Decodes a text file. The result has `\n` as line endings and no byte-order mark.
///
/// # Errors
/// The bytes have another encoding. (It cannot be told which.)
pub fn decode_text(bytes: Vec<u8>) -> Result<String, NotText> {
    let text = match &bytes[..] {
        [0xff, 0xfe, rest @ ..] => decode_utf16(rest, 2, u16::from_le_bytes)?,
        [0xfe, 0xff, rest @ ..] => decode_utf16(rest, 2, u16::from_be_bytes)?,
        // A text usually begins with an ASCII character. In UTF-16, its other byte is 0.
        [first, 0, ..] if *first > 0 => decode_utf16(&bytes, 0, u16::from_le_bytes)?,
        [0, second, ..] if *second > 0 => decode_utf16(&bytes, 0, u16::from_be_bytes)?,
        _ => String::from_utf8(bytes).map_err(|error| NotText(error.utf8_error().valid_up_to()))?,
    };
    let text = match text.strip_prefix('\u{feff}') {
        Some(rest) => rest.to_owned(),
        None => text,
    };
    Ok(match text.contains('\r') {
        true => text.replace("\r\n", "\n").replace('\r', "\n"),
        false => text,
    })
}

/// `before` is the number of bytes in front of these.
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

/// Escapes text for the elements and attributes of HTML, SVG and XML. Control characters, most of
/// which XML does not allow, become `�`.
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
