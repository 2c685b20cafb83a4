//! Parse errors, and their compiler-style rendering with a source excerpt and a suggested fix.

use std::fmt::{self, Write as _};
use strsim::osa_distance;

/// A span of characters within one line of a script.
#[doc(alias = "Span")]
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct SourceSpan {
    /// The line number, starting at 1.
    pub line: usize,
    /// The column of the span's first character, starting at 1 and counted in characters.
    pub column: usize,
    /// The length of the span in characters, at least 1.
    pub length: usize,
}

impl SourceSpan {
    /// Returns the span from the start of `self` to the end of `last`, which must be on the same line.
    pub(super) fn extend_to(self, last: SourceSpan) -> SourceSpan {
        let end = (last.column + last.length).max(self.column + 1);
        SourceSpan {
            length: end - self.column,
            ..self
        }
    }
}

/// A parse error in a script, with its position and an optional suggested fix.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScriptError {
    /// The span of source text that caused the error.
    #[doc(alias = "span")]
    pub place: SourceSpan,
    /// The source line that contains the error; empty if the error applies to the script as a whole.
    pub source: String,
    /// The error message, without a trailing full stop.
    pub message: String,
    /// A suggested fix, such as "did you mean `crash`?"; `None` if there is no good suggestion.
    pub help: Option<String>,
}

/// The maximum number of characters of a source line to show in a rendered error.
const MAX_EXCERPT_CHARS: usize = 96;

/// The part of a source line that a rendered error shows.
struct Excerpt {
    text: String,
    /// The number of characters in `text` before the start of the error's span.
    offset: usize,
}

impl ScriptError {
    /// Returns the error with `help` as its suggested fix.
    pub fn with_help(self, help: impl Into<String>) -> ScriptError {
        ScriptError {
            help: Some(help.into()),
            ..self
        }
    }

    /// Formats the error like a compiler diagnostic, with the source line and carets under the error's span. `name`
    /// identifies the script, usually by its file name.
    pub fn render(&self, name: &str) -> String {
        let SourceSpan { line, column, .. } = self.place;
        if self.source.is_empty() {
            return format!("{name}: {}", self.message);
        }
        let Excerpt {
            text: excerpt,
            offset,
        } = self.excerpt();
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

    /// Returns the part of the source line around the error. Control characters are replaced by spaces to keep the
    /// carets aligned.
    fn excerpt(&self) -> Excerpt {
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
        Excerpt {
            text: shown.trim_end().to_owned(),
            offset,
        }
    }
}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let SourceSpan { line, column, .. } = self.place;
        write!(f, "line {line}, column {column}: {}", self.message)?;
        match &self.help {
            Some(help) => write!(f, " ({help})"),
            None => Ok(()),
        }
    }
}

impl std::error::Error for ScriptError {}

/// All parse errors in a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScriptErrors {
    /// The errors in line order; never empty.
    ///
    /// A plain script has at most one error per line. A document with embedded script fragments, such as a tutorial,
    /// can have several in one line.
    pub errors: Vec<ScriptError>,
}

/// The maximum number of errors that [`ScriptErrors::render`] prints. For any further errors, it prints only a count.
const MAX_RENDERED_ERRORS: usize = 20;

impl ScriptErrors {
    /// Creates a single error that applies to the script as a whole rather than to one line.
    pub fn for_whole_script(message: String) -> ScriptErrors {
        let span = SourceSpan {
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

    /// Formats the first 20 errors like compiler diagnostics, followed by the number of remaining errors, if any.
    /// `name` identifies the script, usually by its file name.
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

/// Joins `items` into an English list, such as `a, b and c`, with `conjunction` before the last item. Returns
/// `if_empty` if there are no items.
pub(super) fn format_list(items: &[String], conjunction: &str, if_empty: &str) -> String {
    match items {
        [] => if_empty.to_owned(),
        [only] => only.clone(),
        [first @ .., last] => format!("{} {conjunction} {last}", first.join(", ")),
    }
}

/// Returns the candidate most similar to `word`, for a "did you mean" suggestion, or `None` if no candidate is close
/// enough.
///
/// The comparison ignores ASCII case. The allowed edit distance is 0 for words of up to 2 characters, 1 for up to 5,
/// and 2 for up to 32. Longer words never match.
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
            place: SourceSpan {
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
