//! Replaces each pair, and each term such as `T2`, with a plain `1`, so that the usual rules find the rows, labels and
//! remarks around them. A masked line is as long as the typed one, so a part of one has the same range in the other.

use super::entry::{Entry, Order, Shape, split_legend};
use super::lines::Lines;
use std::ops::Range;

/// The masked form of a text.
pub(super) struct Mask<'a> {
    pub lines: Lines,
    original_lines: &'a Lines,
    /// Each line's entries, with the bytes that they and any arrow before them take.
    entries: Vec<Vec<(Range<usize>, Entry<'a>)>>,
    /// The order that a legend gives.
    pub order: Option<Order>,
}

impl<'a> Mask<'a> {
    /// Returns `None` unless something sets the entries apart from logs such as `[1, 2]`.
    pub(crate) fn new(original_lines: &'a Lines, order: Option<Order>) -> Option<Mask<'a>> {
        let (mut lines, mut entries, mut is_distinct) = (original_lines.clone(), Vec::new(), false);
        for ((_, line), (_, masked)) in original_lines.numbered.iter().zip(&mut lines.numbered) {
            let found = mask_line(line, masked);
            let is_list_of_lists = found.len() > 1 || line.contains("[[");
            is_distinct |= found
                .iter()
                .any(|(_, it)| it.shape != Shape::List || is_list_of_lists || order.is_some());
            entries.push(found);
        }
        is_distinct.then_some(Mask {
            lines,
            original_lines,
            entries,
            order,
        })
    }

    /// Returns the typed text for a part of the masked line with the given number.
    pub(crate) fn unmask<'b>(&'b self, line: usize, part: &'b str) -> &'b str {
        let position = self.position(line);
        let Some(Range { mut start, mut end }) = self.range(position, part) else {
            return part;
        };
        // Trimming may have removed the spaces around a `1`.
        for (range, _) in &self.entries[position] {
            if (start..end).contains(&(range.start + 1)) {
                (start, end) = (start.min(range.start), end.max(range.end));
            }
        }
        self.original_lines.numbered[position]
            .1
            .get(start..end)
            .unwrap_or(part)
    }

    /// Returns the entry for which a word of the masked line with the given number stands.
    pub(crate) fn entry(&self, line: usize, word: &str) -> Option<Entry<'a>> {
        let position = self.position(line);
        let start = self.range(position, word)?.start;
        Some(
            self.entries[position]
                .iter()
                .find(|it| it.0.contains(&start))?
                .1,
        )
    }

    fn position(&self, line: usize) -> usize {
        self.lines.numbered.partition_point(|it| it.0 < line)
    }

    fn range(&self, position: usize, part: &str) -> Option<Range<usize>> {
        Some(self.lines.numbered[position].1.substr_range(part)?.into())
    }
}

/// Writes the masked form of `line` to `masked`, and returns the entries with their ranges.
fn mask_line<'a>(line: &'a str, masked: &mut String) -> Vec<(Range<usize>, Entry<'a>)> {
    let (mut entries, mut rest, mut is_in_braces) = (Vec::new(), line, false);
    masked.clear();
    while let Some(next) = rest.chars().next() {
        let arrow = ["->", "→"].iter().find_map(|it| rest.strip_prefix(it));
        let start = arrow.map_or(rest, str::trim_start);
        let is_in_word = next.is_alphanumeric()
            && line[..masked.len()].ends_with(|c: char| c.is_alphanumeric() || c == '.');
        if !is_in_word && let Some(entry) = Entry::at_start(start, is_in_braces) {
            rest = &start[entry.text.len()..];
            let end = line.len() - rest.len();
            entries.push((masked.len()..end, entry));
            masked.push_str(" 1");
            while masked.len() < end {
                masked.push(' ');
            }
        } else {
            is_in_braces |= next == '{';
            masked.push(next);
            rest = &rest[next.len_utf8()..];
        }
    }
    entries
}

/// Removes the first legend, such as `(term, index)`, and returns its order. A `/` after it goes too, and so does a title
/// around it.
pub(super) fn remove_legend(text: &str) -> (String, Option<Order>) {
    let legend = text
        .char_indices()
        .find_map(|(start, _)| Some((&text[..start], split_legend(&text[start..])?)));
    let Some((before, (order, after))) = legend else {
        return (text.to_owned(), None);
    };
    let is_in_comment = before
        .rsplit('\n')
        .next()
        .is_some_and(|it| it.contains("# "));
    if is_in_comment {
        return (text.to_owned(), Some(order));
    }
    let is_title = |c: char| c.is_alphabetic() || " .,:".contains(c);
    let (above, below) = (
        before.trim_end_matches(is_title),
        after.trim_start_matches(is_title),
    );
    let parts = if (above.is_empty() || above.ends_with('\n')) && below.starts_with(['\n', '\r']) {
        [above, below]
    } else {
        let after = after.trim_start_matches(' ');
        let is_own_row = before.trim().is_empty();
        [
            before,
            after
                .strip_prefix('/')
                .filter(|_| is_own_row)
                .unwrap_or(after),
        ]
    };
    (parts.concat(), Some(order))
}
