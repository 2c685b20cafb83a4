//! Errors in scripts, worded so that the author can fix them.

use std::fmt::{self, Write as _};
use strsim::osa_distance;

/// A place in a script. Lines and columns count from 1, columns in characters.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct SourcePosition {
    pub line: usize,
    /// The column of the first character.
    pub column: usize,
    /// How many characters, at least 1.
    pub length: usize,
}

impl SourcePosition {
    /// From the start of this place to the end of another one of the same line.
    pub(super) fn extend_to(self, last: SourcePosition) -> SourcePosition {
        let end = (last.column + last.length).max(self.column + 1);
        SourcePosition {
            length: end - self.column,
            ..self
        }
    }
}

/// An error in a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScriptError {
    pub place: SourcePosition,
    /// The line as it was written.
    pub source: String,
    /// What is wrong, as a sentence without a full stop.
    pub message: String,
    /// What to write instead, if there is a good guess.
    pub help: Option<String>,
}

/// The widest excerpt of a line that is shown, in characters.
const MAX_EXCERPT_CHARS: usize = 96;

impl ScriptError {
    /// The same error, with what to write instead.
    pub fn with_help(self, help: impl Into<String>) -> ScriptError {
        ScriptError {
            help: Some(help.into()),
            ..self
        }
    }

    /// The error as a person reads it, with the line and a caret below the place. `name` is what
    /// the script is called, usually its file name.
    pub fn render(&self, name: &str) -> String {
        let SourcePosition { line, column, .. } = self.place;
        if self.source.is_empty() {
            return format!("{name}: {}", self.message);
        }
        let (excerpt, offset) = self.excerpt();
        let carets = self
            .place
            .length
            .min(MAX_EXCERPT_CHARS - offset.min(MAX_EXCERPT_CHARS - 1));
        let margin = " ".repeat(line.to_string().len());
        let mut text = format!("{name}:{line}:{column}: {}\n", self.message);
        // Writing to a string cannot fail.
        let _ = writeln!(text, " {margin} |");
        let _ = writeln!(text, " {line} | {excerpt}");
        let _ = write!(
            text,
            " {margin} | {}{}",
            " ".repeat(offset),
            "^".repeat(carets)
        );
        if let Some(help) = &self.help {
            let _ = write!(text, "\n {margin} = {help}");
        }
        text
    }

    /// The part of the line around the place, and where in it the place begins. Control characters become spaces, which
    /// keeps the caret aligned.
    fn excerpt(&self) -> (String, usize) {
        let before = self.place.column - 1;
        let skipped = before.saturating_sub(MAX_EXCERPT_CHARS / 2);
        let mut shown = String::new();
        let mut offset = before - skipped;
        if skipped > 0 {
            shown.push('…');
            offset += 1;
        }
        let mut characters = self.source.chars().skip(skipped);
        let clean = |c: char| if c.is_control() { ' ' } else { c };
        shown.extend(characters.by_ref().take(MAX_EXCERPT_CHARS).map(clean));
        if characters.next().is_some() {
            shown.push('…');
        }
        (shown.trim_end().to_owned(), offset)
    }
}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let SourcePosition { line, column, .. } = self.place;
        write!(f, "line {line}, column {column}: {}", self.message)?;
        match &self.help {
            Some(help) => write!(f, " ({help})"),
            None => Ok(()),
        }
    }
}

impl std::error::Error for ScriptError {}

/// All errors in a script: at most one for each line, in the order of the lines, and never empty. (A line of a lesson
/// can be a whole paragraph, and have several.)
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScriptErrors {
    pub errors: Vec<ScriptError>,
}

/// How many errors are shown. The others can wait until these are fixed.
const MAX_RENDERED_ERRORS: usize = 20;

impl ScriptErrors {
    /// An error of the whole text, at none of its lines.
    pub fn from_message(message: String) -> ScriptErrors {
        let span = SourcePosition {
            line: 1,
            column: 1,
            length: 1,
        };
        ScriptErrors {
            errors: vec![ScriptError {
                place: span,
                source: String::new(),
                message,
                help: None,
            }],
        }
    }

    /// All errors as a person reads them. `name` is what the script is called.
    pub fn render(&self, name: &str) -> String {
        let mut blocks: Vec<String> = self
            .errors
            .iter()
            .take(MAX_RENDERED_ERRORS)
            .map(|error| error.render(name))
            .collect();
        if let more @ 1.. = self.errors.len().saturating_sub(MAX_RENDERED_ERRORS) {
            blocks.push(format!("… and {more} more lines with errors"));
        }
        blocks.join("\n\n")
    }
}

impl fmt::Display for ScriptErrors {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lines: Vec<String> = self.errors.iter().map(ScriptError::to_string).collect();
        f.write_str(&lines.join("\n"))
    }
}

impl std::error::Error for ScriptErrors {}

/// `a, b and c`, with another word before the last item if that is not `and`.
pub(super) fn format_list(items: &[String], conjunction: &str, if_empty: &str) -> String {
    match items {
        [] => if_empty.to_owned(),
        [only] => only.clone(),
        [first @ .., last] => format!("{} {conjunction} {last}", first.join(", ")),
    }
}

/// The candidate that `word` was most probably meant to be, if one is near enough.
pub fn closest_match<'a>(
    word: &str,
    candidates: impl IntoIterator<Item = &'a str>,
) -> Option<&'a str> {
    let length = word.chars().count();
    if length > 32 {
        return None;
    }
    let max_distance = match length {
        0..=2 => 0,
        3..=5 => 1,
        _ => 2,
    };
    let lower = word.to_ascii_lowercase();
    let distance = |candidate: &&str| osa_distance(&lower, &candidate.to_ascii_lowercase());
    let near = candidates
        .into_iter()
        .filter(|it| distance(it) <= max_distance);
    near.min_by_key(distance)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn closest_match_finds_only_similar_words() {
        let words = ["crash", "restart", "cut", "put"];
        assert_eq!(closest_match("crahs", words), Some("crash"));
        assert_eq!(closest_match("Crash", words), Some("crash"));
        assert_eq!(closest_match("restrat", words), Some("restart"));
        assert_eq!(closest_match("ptu", words), Some("put"));
        assert_eq!(closest_match("explode", words), None);
        assert_eq!(closest_match("x", words), None);
    }

    #[test]
    fn caret_stays_aligned_in_long_lines() {
        let source = format!("put k {} vai leader", "ä".repeat(500));
        let error = ScriptError {
            place: SourcePosition {
                line: 12,
                column: 508,
                length: 3,
            },
            source,
            message: "expected `via`".to_owned(),
            help: None,
        };
        let text = error.render("x");
        let lines: Vec<&str> = text.lines().collect();
        assert!(lines[2].starts_with(" 12 | …ää"), "{text}");
        assert!(lines[2].chars().count() < 120, "{text}");
        let column = |line: &str, what| {
            let byte = line.find(what).unwrap();
            line[..byte].chars().count()
        };
        assert_eq!(column(lines[2], "vai"), column(lines[3], "^^^"));
    }
}
