//! Places in the file of a lesson.

use quorum_script::{ScriptError, SourceSpan};
use std::ops::Range;

/// A text with the places of its lines.
pub(super) struct Source<'a> {
    pub(super) text: &'a str,
    /// Where each line begins, in bytes.
    line_starts: Vec<usize>,
}

impl<'a> Source<'a> {
    pub(super) fn new(text: &'a str) -> Source<'a> {
        let ends = text.match_indices('\n').map(|(at, _)| at + 1);
        Source {
            text,
            line_starts: [0].into_iter().chain(ends).collect(),
        }
    }

    /// The number of the line that has this byte, from 1.
    pub(super) fn line_at(&self, byte: usize) -> usize {
        self.line_starts
            .partition_point(|start| *start <= byte)
            .max(1)
    }

    /// The bytes of a line by its number, without its end.
    pub(super) fn line_range(&self, line: usize) -> Range<usize> {
        let length = self.text.len();
        let start = self.line_starts.get(line - 1).copied().unwrap_or(length);
        let end = self.line_starts.get(line).copied().unwrap_or(length);
        let text = self.text[start..end].trim_end_matches(['\n', '\r']);
        start..start + text.len()
    }

    /// A line by its number.
    pub(super) fn line(&self, line: usize) -> &'a str {
        &self.text[self.line_range(line)]
    }

    /// The place of some bytes. It ends with the line on which they begin.
    pub(super) fn span(&self, bytes: Range<usize>) -> SourceSpan {
        let number = self.line_at(bytes.start);
        let line = self.line_range(number);
        let characters = |from: usize, to: usize| match self.text.get(from..to) {
            Some(text) => text.chars().count(),
            None => 0,
        };
        let start = bytes.start.min(line.end);
        SourceSpan {
            line: number,
            column: characters(line.start, start) + 1,
            length: characters(start, bytes.end.min(line.end)).max(1),
        }
    }

    /// An error about these bytes.
    pub(super) fn error(&self, bytes: Range<usize>, message: &str, help: &str) -> ScriptError {
        let place = self.span(bytes);
        ScriptError {
            place,
            source: self.line(place.line).to_owned(),
            message: message.to_owned(),
            help: (!help.is_empty()).then(|| help.to_owned()),
        }
    }
}
