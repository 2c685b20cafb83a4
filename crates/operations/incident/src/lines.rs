//! Splits the bytes of a file into lines. They come in pieces, and may be compressed with gzip, encoded as UTF-16 (as
//! PowerShell writes it), or one long list in JSON.

use flate2::write::MultiGzDecoder;
use memchr::memchr2;
use std::io::Write;

/// The most bytes that are kept of a line that comes in several pieces.
const LONGEST: usize = 1 << 20;

/// How two bytes become a unit of UTF-16: the order differs.
type Unit = fn([u8; 2]) -> u16;

#[derive(Debug, Default)]
pub struct Lines {
    /// The first bytes, until there are enough to recognize gzip and the encoding.
    head: Vec<u8>,
    packed: Option<MultiGzDecoder<Vec<u8>>>,
    /// Known from the first text on; the inner `None` stands for UTF-8.
    encoding: Option<Option<Unit>>,
    /// The first byte of a UTF-16 unit that was split between two pieces.
    half: Vec<u8>,
    /// The beginning of a line whose end has not come yet.
    begun: Vec<u8>,
    /// The position in the JSON list, if the file is one.
    list: Option<List>,
    is_begun: bool,
    /// Whether the last line ended with a carriage return, to which a line feed may still belong.
    has_returned: bool,
}

/// A position in a JSON list of objects.
#[derive(Clone, Copy, Debug, Default)]
struct List {
    depth: usize,
    in_text: bool,
    escaped: bool,
}

/// The file is compressed, but cannot be decompressed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Damaged;

impl Lines {
    /// Takes the next bytes, and calls `each` for every line that ends in them. Returns how many bytes of text they
    /// were.
    ///
    /// # Errors
    /// The file is compressed and damaged.
    pub fn feed(&mut self, bytes: &[u8], each: &mut dyn FnMut(&str)) -> Result<usize, Damaged> {
        const ENOUGH: usize = 4;
        if self.is_begun {
            return self.unpack(bytes, each);
        }
        self.head.extend_from_slice(bytes);
        match self.head.len() {
            ..ENOUGH => Ok(0),
            _ => self.begin(each),
        }
    }

    /// Ends the file, and with it the last line.
    ///
    /// # Errors
    /// The file is compressed and damaged.
    pub fn end(mut self, each: &mut dyn FnMut(&str)) -> Result<(), Damaged> {
        if !self.is_begun {
            self.begin(each)?;
        }
        if let Some(mut packed) = self.packed.take() {
            packed.try_finish().map_err(|_| Damaged)?;
            let text = std::mem::take(packed.get_mut());
            self.read(&text, each);
        }
        if !self.begun.is_empty() {
            self.tell(each);
        }
        Ok(())
    }

    fn begin(&mut self, each: &mut dyn FnMut(&str)) -> Result<usize, Damaged> {
        self.is_begun = true;
        let head = std::mem::take(&mut self.head);
        if head.starts_with(&[0x1f, 0x8b]) {
            self.packed = Some(MultiGzDecoder::new(Vec::new()));
        }
        self.unpack(&head, each)
    }

    fn unpack(&mut self, bytes: &[u8], each: &mut dyn FnMut(&str)) -> Result<usize, Damaged> {
        // A few compressed bytes can become a lot of text, so they are decompressed in small steps.
        const STEP: usize = 1 << 12;
        let Some(mut packed) = self.packed.take() else {
            self.read(bytes, each);
            return Ok(bytes.len());
        };
        let mut count = 0;
        for part in bytes.chunks(STEP) {
            packed.write_all(part).map_err(|_| Damaged)?;
            let text = std::mem::take(packed.get_mut());
            count += text.len();
            self.read(&text, each);
        }
        self.packed = Some(packed);
        Ok(count)
    }

    fn read(&mut self, bytes: &[u8], each: &mut dyn FnMut(&str)) {
        if bytes.is_empty() {
            return;
        }
        let Some(unit) = *self.encoding.get_or_insert_with(|| encoding(bytes)) else {
            return self.cut(bytes, each);
        };
        let mut all = std::mem::take(&mut self.half);
        all.extend_from_slice(bytes);
        let (pairs, half) = all.as_chunks::<2>();
        self.half = half.to_vec();
        let units: Vec<u16> = pairs.iter().copied().map(unit).collect();
        // A surrogate pair may be split between two pieces, and is garbled then. Logs do not need such characters.
        self.cut(String::from_utf16_lossy(&units).as_bytes(), each);
    }

    fn cut(&mut self, mut bytes: &[u8], each: &mut dyn FnMut(&str)) {
        if self.begun.is_empty() && self.list.is_none() && bytes.starts_with(b"[") {
            let next = bytes[1..].iter().find(|byte| !byte.is_ascii_whitespace());
            self.list = (next == Some(&b'{')).then(List::default);
        }
        if self.list.is_some() {
            return self.cut_list(bytes, each);
        }
        while let Some(end) = memchr2(b'\n', b'\r', bytes) {
            let had_returned = std::mem::replace(&mut self.has_returned, bytes[end] == b'\r');
            if !self.begun.is_empty() {
                self.add(&bytes[..end]);
                self.tell(each);
            } else if !(had_returned && bytes[0] == b'\n') {
                tell(&bytes[..end], each);
            }
            bytes = &bytes[end + 1..];
        }
        self.add(bytes);
    }

    /// Each object of the list becomes a line.
    fn cut_list(&mut self, bytes: &[u8], each: &mut dyn FnMut(&str)) {
        let mut list = self.list.take().unwrap_or_default();
        for byte in bytes {
            let is_over = list.step(*byte);
            if list.depth > 1 || is_over {
                self.add(&[if *byte == b'\n' { b' ' } else { *byte }]);
            }
            if is_over {
                self.tell(each);
            }
        }
        self.list = Some(list);
    }

    fn add(&mut self, bytes: &[u8]) {
        let room = LONGEST.saturating_sub(self.begun.len());
        self.begun
            .extend_from_slice(&bytes[..bytes.len().min(room)]);
    }

    fn tell(&mut self, each: &mut dyn FnMut(&str)) {
        tell(&self.begun, each);
        self.begun.clear();
    }
}

impl List {
    /// Takes the next character. Returns whether an object ends with it.
    fn step(&mut self, byte: u8) -> bool {
        if std::mem::take(&mut self.escaped) {
            return false;
        }
        match byte {
            b'\\' => self.escaped = self.in_text,
            b'"' => self.in_text ^= true,
            _ if self.in_text => {}
            b'{' | b'[' => self.depth += 1,
            b'}' | b']' => {
                self.depth = self.depth.saturating_sub(1);
                return byte == b'}' && self.depth == 1;
            }
            _ => {}
        }
        false
    }
}

fn tell(line: &[u8], each: &mut dyn FnMut(&str)) {
    match std::str::from_utf8(line) {
        // A copy from a web page may have spaces that do not break.
        Ok(line) if !line.is_ascii() => each(&line.replace('\u{a0}', " ")),
        Ok(line) => each(line),
        Err(_) => each(&String::from_utf8_lossy(line)),
    }
}

/// Guesses the encoding from the beginning of a file: log files begin with an ASCII character, and in UTF-16 its other
/// byte is 0.
fn encoding(head: &[u8]) -> Option<Unit> {
    match head {
        [0xff, 0xfe, ..] | [1..=255, 0, ..] => Some(u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, 1..=255, ..] => Some(u16::from_be_bytes),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use flate2::{Compression, write::GzEncoder};

    fn lines(bytes: &[u8], step: usize) -> Vec<String> {
        let (mut lines, mut found) = (Lines::default(), Vec::new());
        let mut each = |line: &str| found.push(line.to_owned());
        for part in bytes.chunks(step) {
            lines.feed(part, &mut each).unwrap();
        }
        lines.end(&mut each).unwrap();
        found
    }

    #[test]
    fn lines_are_the_same_however_they_are_written_and_cut() {
        let text = "first µ\r\n\nold Mac\r\rlast, without an end";
        let expected = ["first µ", "", "old Mac", "", "last, without an end"];
        let utf_16 = |unit: fn(u16) -> [u8; 2]| -> Vec<u8> {
            format!("\u{feff}{text}")
                .encode_utf16()
                .flat_map(unit)
                .collect()
        };
        let mut gzip = GzEncoder::new(Vec::new(), Compression::fast());
        gzip.write_all(text.as_bytes()).unwrap();
        let forms = [
            text.as_bytes().to_vec(),
            utf_16(u16::to_le_bytes),
            utf_16(u16::to_be_bytes),
            gzip.finish().unwrap(),
        ];
        for bytes in &forms {
            for step in [1, 2, 3, 7, 1_000] {
                let found = lines(bytes, step);
                let found: Vec<&str> = found
                    .iter()
                    .map(|line| line.trim_start_matches('\u{feff}'))
                    .collect();
                assert_eq!(found, expected);
            }
        }
    }

    #[test]
    fn a_list_has_a_line_for_each_object() {
        let list = "[\n {\"line\":\"a } \\\" ]\"},{\"b\":[{}],\n\"c\":{}}]";
        for step in [1, 5, 100] {
            let expected = ["{\"line\":\"a } \\\" ]\"}", "{\"b\":[{}], \"c\":{}}"];
            assert_eq!(lines(list.as_bytes(), step), expected);
        }
    }

    #[test]
    fn what_is_packed_and_damaged_is_refused() {
        let mut lines = Lines::default();
        let bytes = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff, 0xff];
        let fed = lines.feed(&bytes, &mut |_| {});
        assert!(fed.is_err() || lines.end(&mut |_| {}).is_err());
    }
}
