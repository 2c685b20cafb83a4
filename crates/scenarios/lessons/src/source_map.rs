//! Maps byte offsets in a lesson's Markdown source to lines and columns for error messages.

use quorum_script::{ScriptError, SourceSpan};
use std::ops::Range;

/// A lesson's source text with an index of its lines.
pub(super) struct Source<'a> {
    pub(super) text: &'a str,
    /// The byte offset at which each line starts.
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

    /// Returns the 1-based number of the line that contains a byte offset.
    pub(super) fn line_at(&self, byte: usize) -> usize {
        let line = self.line_starts.partition_point(|start| *start <= byte);
        line.max(1)
    }

    /// Returns the byte range of the line with the given 1-based number, without its line ending.
    pub(super) fn line_range(&self, line: usize) -> Range<usize> {
        let length = self.text.len();
        let start = self.line_starts.get(line - 1).copied().unwrap_or(length);
        let end = self.line_starts.get(line).copied().unwrap_or(length);
        let text = self.text[start..end].trim_end_matches(['\n', '\r']);
        start..start + text.len()
    }

    /// Returns the text of the line with the given 1-based number, without its line ending.
    pub(super) fn line(&self, line: usize) -> &'a str {
        &self.text[self.line_range(line)]
    }

    /// Converts a byte range to a line, column and length, clipped to the line on which the range starts.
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

    /// Creates an error located at a byte range. An empty `help` is omitted.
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
