//! Converts the exports of log servers to one JSON object per line: JSON arrays, the search results of Elasticsearch
//! and Loki, and CSV with a header row.

use super::envelope::{MAX_LINE_BYTES, PAYLOAD_FIELDS, SOURCE_NAME_FIELDS, TIME_FIELDS};
use quorum_base::CsvReader;
use serde_json::Value;

/// The enclosing brackets of a stream's labels in Loki's response: `data.result[].stream`.
const LOKI_LABELS: &[u8] = b"{{[{{";
/// The start of each JSON export without whitespace, and the enclosing brackets of its log entries.
const JSON_EXPORTS: [(&str, &[u8]); 3] = [
    ("[{", b"[{"),
    (
        r#"{"took": {"_scroll_id": {"pit_id": {"_shards": {"hits":{"#,
        b"{{[{",
    ),
    (r#"{"status":"success","data" {"data":{"result"#, b"{{[{[["),
];

/// A streaming scanner for the entries of a JSON export. It doesn't recurse, so any nesting depth is safe.
#[derive(Debug, Default)]
pub(crate) struct JsonExport {
    entry_path: &'static [u8],
    /// The brackets that are open.
    path: Vec<u8>,
    in_string: bool,
    escaped: bool,
    entry: Vec<u8>,
    labels: String,
}

impl JsonExport {
    /// Returns a scanner if `head` is the start of a JSON export.
    pub(crate) fn detect(head: &[u8]) -> Option<JsonExport> {
        let head = Vec::from_iter(head.iter().take(256).copied().filter(u8::is_ascii_graphic));
        let is = |starts: &str| starts.split(' ').any(|it| head.starts_with(it.as_bytes()));
        let (_, entry_path) = JSON_EXPORTS.into_iter().find(|(starts, _)| is(starts))?;
        Some(JsonExport {
            entry_path,
            ..JsonExport::default()
        })
    }

    /// Advances by one byte. Returns the entry that it completes, if any.
    pub(crate) fn feed_byte(&mut self, byte: u8) -> Option<String> {
        let is_syntax =
            !std::mem::take(&mut self.escaped) && (!self.in_string || b"\\\"".contains(&byte));
        match byte {
            b'\\' if is_syntax => self.escaped = self.in_string,
            b'"' if is_syntax => self.in_string ^= true,
            b'{' | b'[' if is_syntax => self.path.push(byte),
            _ => {}
        }
        let is_inside =
            self.path.starts_with(self.entry_path) || self.path.starts_with(LOKI_LABELS);
        if is_inside && self.entry.len() < MAX_LINE_BYTES {
            // Line breaks become spaces.
            self.entry.push(byte.max(b' '));
        }
        if !is_syntax || !b"}]".contains(&byte) {
            return None;
        }
        let is_entry = self.path == self.entry_path;
        if self.path == LOKI_LABELS && !self.entry_path.ends_with(b"{") {
            self.labels = self.take_entry();
        }
        self.path.pop();
        is_entry.then(|| self.take_entry())
    }

    /// Returns the buffered entry. Loki's `[time, line]` becomes an object with the labels of its stream.
    pub(crate) fn take_entry(&mut self) -> String {
        let entry = String::from_utf8_lossy(&std::mem::take(&mut self.entry)).into_owned();
        match serde_json::from_str::<Vec<Value>>(&entry).as_deref() {
            Ok([time, line, ..]) => format!(
                r#"{{"timestamp":{time},"line":{line},"labels":{}}}"#,
                self.labels
            ),
            _ => entry,
        }
    }
}

/// A converter for the rows of a CSV file.
#[derive(Debug)]
pub(crate) struct CsvExport {
    reader: CsvReader,
    /// The lowercase column names.
    columns: Vec<String>,
    /// The start of a row that has a line break inside quotes.
    row: String,
}

impl CsvExport {
    /// Returns a converter if `header` names a column of log lines.
    pub(crate) fn detect(header: &str) -> Option<CsvExport> {
        let mut reader = CsvReader::new(b',', true);
        let columns = reader.records(&header.to_lowercase()).pop()?;
        let has_payload = columns
            .iter()
            .any(|name| PAYLOAD_FIELDS.contains(&&name[..]));
        (has_payload && columns.len() > 1).then_some(CsvExport {
            reader,
            columns,
            row: String::new(),
        })
    }

    /// Returns the JSON object for the row that `line` completes, or an empty line if the row continues.
    pub(crate) fn convert(&mut self, line: &str) -> String {
        self.row.push_str(line);
        if self.row.matches('"').count() % 2 == 1 && self.row.len() < 1 << 16 {
            self.row.push(' ');
            return String::new();
        }
        let row = std::mem::take(&mut self.row);
        let mut fields: Vec<String> = Vec::new();
        let values = self.reader.records(&row).pop().unwrap_or_default();
        for (name, value) in self.columns.iter().zip(values) {
            let (key, text) = (
                name.trim_start_matches("kubernetes."),
                Value::from(value.trim_end()),
            );
            if PAYLOAD_FIELDS.contains(&key) {
                fields.push(format!(r#""line":{text}"#));
            } else if key == "labels" && value.starts_with('{') {
                fields.push(format!(r#""labels":{value}"#));
            } else if SOURCE_NAME_FIELDS
                .split(' ')
                .chain(TIME_FIELDS)
                .any(|it| it == key)
            {
                fields.push(format!(r#""{key}":{text}"#));
            }
        }
        format!("{{{}}}", fields.join(","))
    }

    /// Returns the start of a row whose closing quote is missing.
    pub(crate) fn into_rest(self) -> String {
        self.row
    }
}
