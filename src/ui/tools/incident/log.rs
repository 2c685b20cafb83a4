//! A part of a log, around a line that a finding is based on.

use crate::incident::{Incident, LineRef, Reader};

/// How many lines are shown at once, and how many of them come before the chosen one.
const LINES: u32 = 40;
const BEFORE: u32 = 8;
/// Longer lines are cut off, in bytes.
const LONGEST: usize = 2_000;

/// Some lines of a log.
#[derive(Clone, PartialEq, Debug)]
pub struct Excerpt {
    pub name: String,
    /// The line that somebody has chosen.
    pub line: LineRef,
    /// The lines with their numbers.
    pub lines: Vec<(u32, String)>,
}

impl Excerpt {
    /// The lines around `line`. An incident that was saved without its logs has only that line.
    pub fn around(reader: &Reader, incident: &Incident, line: LineRef) -> Option<Excerpt> {
        let excerpt = Excerpt {
            name: incident.file(line).to_owned(),
            line,
            lines: Vec::new(),
        };
        let first = line.number.saturating_sub(BEFORE).max(1);
        let found = excerpt.from(reader, first);
        found.or_else(|| {
            let text = incident.quote(line)?.to_owned();
            Some(Excerpt {
                lines: vec![(line.number, text)],
                ..excerpt
            })
        })
    }

    /// The next lines, or the previous ones. `None` if there are none.
    pub fn moved(&self, reader: &Reader, down: bool) -> Option<Excerpt> {
        let first = self.lines.first()?.0;
        let from = match down {
            true => first + LINES / 2,
            false => first.saturating_sub(LINES / 2).max(1),
        };
        self.from(reader, from)
    }

    fn from(&self, reader: &Reader, first: u32) -> Option<Excerpt> {
        let file = reader.files.get(usize::from(self.line.file))?;
        let lines = file.archive.read(first, LINES).into_iter().map(|mut line| {
            let mut end = line.len().min(LONGEST);
            while !line.is_char_boundary(end) {
                end -= 1;
            }
            line.truncate(end);
            line
        });
        let lines: Vec<(u32, String)> = (first..).zip(lines).collect();
        (!lines.is_empty()).then(|| Excerpt {
            lines,
            ..self.clone()
        })
    }
}
