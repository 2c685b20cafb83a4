//! Decodes text files, which are UTF-8 or UTF-16. The standard library does the work: `encoding_rs` would add 96 kB to
//! the download.

use std::borrow::Cow;

/// The byte-order mark.
pub const BOM: char = '\u{feff}';

/// The error for a file that is not valid in its encoding.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum InvalidText {
    /// Holds the offset of the first invalid byte.
    Utf8(usize),
    Utf16,
}

#[derive(Clone, Copy, Debug)]
enum Encoding {
    Utf8,
    Utf16Le,
    Utf16Be,
}

impl Encoding {
    /// Recognizes UTF-16 by its byte-order mark, or by the zero byte of an initial ASCII character.
    fn of(head: &[u8]) -> Encoding {
        match head {
            [0xff, 0xfe, ..] | [1..=255, 0, ..] => Encoding::Utf16Le,
            [0xfe, 0xff, ..] | [0, 1..=255, ..] => Encoding::Utf16Be,
            _ => Encoding::Utf8,
        }
    }
}

/// Decodes a whole file, removes its byte-order mark, and normalizes line endings to `\n`.
///
/// # Errors
/// Returns an error for any other encoding, because others can't be detected reliably.
pub fn decode_text(bytes: Vec<u8>) -> Result<String, InvalidText> {
    let mut text = match Encoding::of(&bytes) {
        Encoding::Utf8 => String::from_utf8(bytes)
            .map_err(|error| InvalidText::Utf8(error.utf8_error().valid_up_to())),
        Encoding::Utf16Le => String::from_utf16le(&bytes).map_err(|_| InvalidText::Utf16),
        Encoding::Utf16Be => String::from_utf16be(&bytes).map_err(|_| InvalidText::Utf16),
    }?;
    if text.starts_with(BOM) {
        text.drain(..BOM.len_utf8());
    }
    if text.contains('\r') {
        text = text.replace("\r\n", "\n").replace('\r', "\n");
    }
    Ok(text)
}

/// A converter to UTF-8 for a file that is read in chunks. It replaces invalid UTF-16 with `�`, and passes UTF-8 through.
#[derive(Debug, Default)]
pub struct Utf8Transcoder {
    encoding: Option<Encoding>,
    /// The start of a character that the next chunk completes.
    pending: Vec<u8>,
}

impl Utf8Transcoder {
    /// Converts the next chunk. The first one decides the encoding, so it needs at least two bytes.
    pub fn convert<'a>(&mut self, chunk: &'a [u8]) -> Cow<'a, [u8]> {
        // The high byte of a complete chunk's last code unit is so many bytes from the end.
        let (decode, high_byte): (fn(&[u8]) -> String, usize) =
            match self.encoding.get_or_insert(Encoding::of(chunk)) {
                Encoding::Utf8 => return chunk.into(),
                Encoding::Utf16Le => (String::from_utf16le_lossy, 1),
                Encoding::Utf16Be => (String::from_utf16be_lossy, 2),
            };
        self.pending.extend_from_slice(chunk);
        let mut end = self.pending.len() / 2 * 2;
        let ends_with_high_surrogate =
            end > 0 && matches!(self.pending[end - high_byte], 0xd8..=0xdb);
        if ends_with_high_surrogate {
            end -= 2;
        }
        decode(self.pending.drain(..end).as_slice())
            .into_bytes()
            .into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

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
    fn invalid_text_names_its_encoding() {
        for (bytes, error) in [
            (&b"Gr\xfc\xdfe"[..], InvalidText::Utf8(2)),
            (&[0xff, 0xfe, b'a', 0, 0, 0xdc], InvalidText::Utf16),
            (&[0xff, 0xfe, b'a'], InvalidText::Utf16),
        ] {
            assert_eq!(decode_text(bytes.to_vec()), Err(error));
        }
    }

    #[test]
    fn chunks_may_end_inside_a_character() {
        let text = "a😀ü😀😀z";
        for unit in [u16::to_le_bytes, u16::to_be_bytes] {
            let bytes: Vec<u8> = text.encode_utf16().flat_map(unit).collect();
            for size in 2..bytes.len() {
                let mut transcoder = Utf8Transcoder::default();
                let converted: Vec<_> = bytes
                    .chunks(size)
                    .map(|it| transcoder.convert(it))
                    .collect();
                assert_eq!(converted.concat(), text.as_bytes(), "{size}");
            }
        }
    }
}
