//! A scrollable excerpt of an etcd log file, around a line that the log analysis cites as evidence.

use quorum_incident::{Incident, LineRef, Reader};

/// The number of log lines that an excerpt shows at once.
const MAX_LINES: u32 = 40;
const CONTEXT_LINES_BEFORE: u32 = 8;
/// The length at which a log line in an excerpt is truncated.
const MAX_LINE_BYTES: usize = 2_000;

/// A range of consecutive lines from one etcd log file.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct LogExcerpt {
    pub file_name: String,
    /// The log line that the user clicked, which is highlighted.
    pub selected_line: LineRef,
    /// The one-based number and the text of each line.
    pub lines: Vec<(u32, String)>,
}

impl LogExcerpt {
    /// Returns the log excerpt around `line`. For an incident that was saved without its logs, it has only that line.
    pub(crate) fn around(
        reader: &Reader,
        incident: &Incident,
        line: LineRef,
    ) -> Option<LogExcerpt> {
        let excerpt = LogExcerpt {
            file_name: incident.file_name_of(line).to_owned(),
            selected_line: line,
            lines: Vec::new(),
        };
        let first = line.number.saturating_sub(CONTEXT_LINES_BEFORE).max(1);
        let found = excerpt.starting_at(reader, first);
        found.or_else(|| {
            let text = incident.quoted_line(line)?.to_owned();
            Some(LogExcerpt {
                lines: vec![(line.number, text)],
                ..excerpt
            })
        })
    }

    /// Returns the excerpt scrolled down or up by half its length, or `None` if there are no lines there.
    pub(crate) fn scrolled(&self, reader: &Reader, down: bool) -> Option<LogExcerpt> {
        let first = self.lines.first()?.0;
        let from = if down {
            first + MAX_LINES / 2
        } else {
            first.saturating_sub(MAX_LINES / 2).max(1)
        };
        self.starting_at(reader, from)
    }

    fn starting_at(&self, reader: &Reader, first: u32) -> Option<LogExcerpt> {
        let file = reader.files.get(usize::from(self.selected_line.file))?;
        let lines = file.archive.read_lines(first, MAX_LINES).into_iter();
        let lines = lines.map(|mut line| {
            let mut end = line.len().min(MAX_LINE_BYTES);
            while !line.is_char_boundary(end) {
                end -= 1;
            }
            line.truncate(end);
            line
        });
        let lines: Vec<(u32, String)> = (first..).zip(lines).collect();
        (!lines.is_empty()).then(|| LogExcerpt {
            lines,
            ..self.clone()
        })
    }
}
