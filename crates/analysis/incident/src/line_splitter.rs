//! Splits a stream of byte chunks into lines. Handles gzip, UTF-16 (from PowerShell) and log server exports.

use super::envelope::MAX_LINE_BYTES;
use super::exports::{CsvExport, JsonExport};
use flate2::write::MultiGzDecoder;
use memchr::memchr2;
use quorum_base::{BOM, Utf8Transcoder};
use std::borrow::Cow;
use std::io::Write;

/// The callback that receives each complete line.
type LineCallback<'a> = &'a mut dyn FnMut(&str);

#[derive(Debug, Default)]
pub(crate) struct LineSplitter {
    /// The file's first bytes, buffered until there are enough to detect gzip, the encoding and a JSON export.
    sniff_buffer: Vec<u8>,
    gzip: Option<MultiGzDecoder<Vec<u8>>>,
    transcoder: Utf8Transcoder,
    partial_line: Vec<u8>,
    /// The scanner for a JSON export, once detected. The inner `None` means that the file has one entry per line.
    json: Option<Option<JsonExport>>,
    csv: Option<CsvExport>,
    has_first_line: bool,
    is_sniffed: bool,
    /// Whether the previous line ended with a carriage return, which may be the first half of CRLF.
    is_after_cr: bool,
}

/// The error returned when a gzip file can't be decompressed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct CorruptGzip;

impl LineSplitter {
    /// Processes the next chunk, calling `emit` for each completed line. Returns the number of decompressed bytes.
    pub(crate) fn feed(
        &mut self,
        bytes: &[u8],
        emit: LineCallback<'_>,
    ) -> Result<usize, CorruptGzip> {
        const SNIFF_BYTES: usize = 256;
        if self.is_sniffed {
            return self.decompress(bytes, emit);
        }
        self.sniff_buffer.extend_from_slice(bytes);
        match self.sniff_buffer.len() {
            ..SNIFF_BYTES => Ok(0),
            _ => self.detect_gzip(emit),
        }
    }

    /// Ends the file and emits its last line, even if it has no line break.
    pub(crate) fn finish(mut self, emit: LineCallback<'_>) -> Result<(), CorruptGzip> {
        if !self.is_sniffed {
            self.detect_gzip(emit)?;
        }
        if let Some(mut gzip) = self.gzip.take() {
            gzip.try_finish().map_err(|_| CorruptGzip)?;
            let text = std::mem::take(gzip.get_mut());
            self.decode(&text, emit);
        }
        if !self.partial_line.is_empty() {
            self.flush_line(emit);
        }
        // An export may be truncated in the middle of an entry.
        let json = self.json.flatten().map(|mut json| json.take_entry());
        let rest = json.or(self.csv.map(CsvExport::into_rest));
        rest.iter()
            .filter(|rest| !rest.is_empty())
            .for_each(|rest| emit(rest));
        Ok(())
    }

    fn detect_gzip(&mut self, emit: LineCallback<'_>) -> Result<usize, CorruptGzip> {
        self.is_sniffed = true;
        let head = std::mem::take(&mut self.sniff_buffer);
        if head.starts_with(&[0x1f, 0x8b]) {
            self.gzip = Some(MultiGzDecoder::new(Vec::new()));
        }
        self.decompress(&head, emit)
    }

    fn decompress(&mut self, bytes: &[u8], emit: LineCallback<'_>) -> Result<usize, CorruptGzip> {
        // A few compressed bytes can expand to a lot of text, so decompress in small steps.
        const CHUNK_BYTES: usize = 1 << 12;
        let Some(mut gzip) = self.gzip.take() else {
            self.decode(bytes, emit);
            return Ok(bytes.len());
        };
        let mut count = 0;
        for part in bytes.chunks(CHUNK_BYTES) {
            gzip.write_all(part).map_err(|_| CorruptGzip)?;
            let text = std::mem::take(gzip.get_mut());
            count += text.len();
            self.decode(&text, emit);
        }
        self.gzip = Some(gzip);
        Ok(count)
    }

    fn decode(&mut self, bytes: &[u8], emit: LineCallback<'_>) {
        if !bytes.is_empty() {
            let bytes = self.transcoder.convert(bytes);
            self.split_lines(&bytes, emit);
        }
    }

    fn split_lines(&mut self, mut bytes: &[u8], emit: LineCallback<'_>) {
        if let Some(json) = self.json.get_or_insert_with(|| JsonExport::detect(bytes)) {
            let entries = bytes.iter().filter_map(|byte| json.feed_byte(*byte));
            return entries.for_each(|entry| emit(&entry));
        }
        while let Some(end) = memchr2(b'\n', b'\r', bytes) {
            let after_cr = std::mem::replace(&mut self.is_after_cr, bytes[end] == b'\r');
            if !self.partial_line.is_empty() {
                self.append_partial(&bytes[..end]);
                self.flush_line(emit);
            } else if !(after_cr && bytes[0] == b'\n') {
                self.emit_line(&bytes[..end], emit);
            }
            bytes = &bytes[end + 1..];
        }
        self.append_partial(bytes);
    }

    fn append_partial(&mut self, bytes: &[u8]) {
        let free = MAX_LINE_BYTES.saturating_sub(self.partial_line.len());
        let kept = &bytes[..bytes.len().min(free)];
        self.partial_line.extend_from_slice(kept);
    }

    fn flush_line(&mut self, emit: LineCallback<'_>) {
        let line = std::mem::take(&mut self.partial_line);
        self.emit_line(&line, emit);
    }

    fn emit_line(&mut self, line: &[u8], emit: LineCallback<'_>) {
        let line = match std::str::from_utf8(line) {
            Ok(line) if line.is_ascii() => Cow::Borrowed(line),
            // Text copied from a web page may contain non-breaking spaces. Concatenated files each have a byte-order mark.
            _ => String::from_utf8_lossy(line)
                .trim_start_matches(BOM)
                .replace('\u{a0}', " ")
                .into(),
        };
        if let Some(csv) = &mut self.csv {
            return emit(&csv.convert(&line));
        }
        // A CSV file for Excel has the line `sep=,` before its header.
        if !self.has_first_line {
            self.has_first_line = !line.ends_with("sep=,");
            self.csv = CsvExport::detect(&line);
        }
        let is_header = self.csv.is_some() || !self.has_first_line;
        emit(if is_header { "" } else { &line });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use flate2::{Compression, write::GzEncoder};

    fn split_in_chunks(bytes: &[u8], step: usize) -> Vec<String> {
        let (mut lines, mut found) = (LineSplitter::default(), Vec::new());
        let mut emit = |line: &str| found.push(line.to_owned());
        for part in bytes.chunks(step) {
            lines.feed(part, &mut emit).unwrap();
        }
        lines.finish(&mut emit).unwrap();
        found
    }

    #[test]
    fn lines_do_not_depend_on_encoding_or_chunk_size() {
        let text = "first µ\r\n\nold Mac\r\rlast, without an end";
        let expected = ["first µ", "", "old Mac", "", "last, without an end"];
        let with_bom = format!("\u{feff}{text}");
        let utf_16 = |unit: fn(u16) -> [u8; 2]| with_bom.encode_utf16().flat_map(unit).collect();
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
                assert_eq!(split_in_chunks(bytes, step), expected);
            }
        }
    }

    #[test]
    fn json_array_yields_one_line_per_object() {
        let list = "[\n {\"line\":\"a } \\\" ]\"},{\"b\":[{}],\n\"c\":{}}]";
        for step in [1, 5, 100] {
            let expected = ["{\"line\":\"a } \\\" ]\"}", "{\"b\":[{}], \"c\":{}}"];
            assert_eq!(split_in_chunks(list.as_bytes(), step), expected);
        }
    }

    #[test]
    fn corrupt_gzip_is_rejected() {
        let mut lines = LineSplitter::default();
        let bytes = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff, 0xff];
        let fed = lines.feed(&bytes, &mut |_| {});
        assert!(fed.is_err() || lines.finish(&mut |_| {}).is_err());
    }
}
