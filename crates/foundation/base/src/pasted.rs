//! Cleanup of text that was pasted from a web page, chat, terminal or word processor.

use std::borrow::Cow;

/// Parses `text`, and on failure retries with copy-and-paste artifacts removed.
///
/// The cleanup has three stages:
///
/// 1. Remove a surrounding Markdown code fence, common indentation and ANSI colours.
/// 2. Normalize non-ASCII spaces.
/// 3. Straighten curly quotes.
///
/// It stops as soon as `parse` succeeds, so valid text is never altered and other text is altered as little as
/// possible. Line numbers are preserved.
///
/// Returns the last text passed to `parse`, and the result of that call.
pub fn parse_with_cleanup<T, E>(
    text: &str,
    parse: impl Fn(&str) -> Result<T, E>,
) -> (Cow<'_, str>, Result<T, E>) {
    let mut result = parse(text);
    let mut text = Cow::Borrowed(text);
    let mut may_have_fence = true;
    for clean in [strip_ansi_colours, normalize_spaces, straighten_quotes] {
        if result.is_ok() {
            break;
        }
        let mut cleaned = strip_indent_and_quote_markers(&clean(&text));
        // Strip only the outermost fence. Inner fences are part of the content.
        if may_have_fence && let Some(inside) = strip_code_fence(&cleaned) {
            (cleaned, may_have_fence) = (strip_indent_and_quote_markers(&inside), false);
        }
        if cleaned != text {
            result = parse(&cleaned);
            text = Cow::Owned(cleaned);
        }
    }
    (text, result)
}

/// Normalizes non-ASCII spaces and straightens curly quotes, as [`parse_with_cleanup`] does. Line numbers are preserved.
pub fn normalize_typography(text: &str) -> String {
    straighten_quotes(&normalize_spaces(text))
}

/// Returns whether `c` is non-ASCII whitespace or an invisible character, such as a zero-width space.
pub fn is_odd_space(c: char) -> bool {
    is_invisible(c) || c.is_whitespace() && !c.is_ascii()
}

/// Returns whether `c` has no width, and no meaning in pasted text.
pub fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}' | '\u{2060}' | crate::encoding::BOM)
}

/// Returns whether `line` is a Markdown code fence, which opens or closes a code block.
pub fn is_fence(line: &str) -> bool {
    let line = line.trim();
    let is_fence_of = |marker: char| {
        let info_string = line.trim_start_matches(marker);
        line.len() - info_string.len() >= 3 && !info_string.contains(marker)
    };
    is_fence_of('`') || is_fence_of('~')
}

/// Returns `text` with its first and last Markdown code fences replaced by empty lines, or `None` if it has no fence.
///
/// Also returns `None` if a `---` line precedes the first fence. Such text is a whole Markdown document with front
/// matter, so its fences are part of the content.
fn strip_code_fence(text: &str) -> Option<String> {
    let mut lines: Vec<&str> = text.split('\n').collect();
    let is_opening = |line: &&str| is_fence(line) || line.trim() == "---";
    let first = lines
        .iter()
        .position(is_opening)
        .filter(|first| is_fence(lines[*first]))?;
    let last = lines.iter().rposition(|line| is_fence(line))?;
    (lines[first], lines[last]) = ("", "");
    Some(lines.join("\n"))
}

/// Removes the indentation and `>` quote markers that all non-blank lines have in common.
fn strip_indent_and_quote_markers(text: &str) -> String {
    const MARGIN_CHARS: [char; 3] = [' ', '\t', '>'];
    let has_content = |line: &&str| !line.trim_start_matches(MARGIN_CHARS).is_empty();
    let margins = text.lines().filter(has_content);
    let margins =
        margins.map(|line| &line[..line.len() - line.trim_start_matches(MARGIN_CHARS).len()]);
    let shared = margins.reduce(|one, other| {
        let same = one.bytes().zip(other.bytes()).take_while(|(a, b)| a == b);
        &one[..same.count()]
    });
    let width = shared.map_or(0, str::len);
    let lines = text.split('\n').map(|line| line.get(width..).unwrap_or(""));
    lines.collect::<Vec<_>>().join("\n")
}

/// Removes ANSI colour escape sequences, such as `ESC[1;32m`.
fn strip_ansi_colours(text: &str) -> String {
    let mut parts = text.split("\u{1b}[");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let rest = part.trim_start_matches(|c: char| c.is_ascii_digit() || c == ';');
        match rest.strip_prefix(['m', 'K']) {
            Some(rest) => plain.push_str(rest),
            None => plain.extend(["\u{1b}[", part]),
        }
    }
    plain
}

fn normalize_spaces(text: &str) -> String {
    text.replace(is_invisible, "").replace(is_odd_space, " ")
}

/// Replaces curly double quotes with straight quotes. Skips lines that already contain a straight quote: a word
/// processor would have converted that too, so curly quotes on such a line are intentional.
fn straighten_quotes(text: &str) -> String {
    let straight = |line: &str| {
        if line.contains('"') {
            line.to_owned()
        } else {
            line.replace(['“', '”', '„'], "\"")
        }
    };
    text.split_inclusive('\n').map(straight).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "put a \"b c\"\n\n  get a\n";

    #[test]
    fn cleanup_removes_paste_artifacts() {
        for (pasted, line) in [
            ("```sh\nput a \"b c\"\n\n  get a\n```\n", 1),
            ("\n~~~~\nput a \"b c\"\n\n  get a\n~~~~", 2),
            ("    put a \"b c\"\n\n      get a\n", 0),
            ("> ```\n> put a \"b c\"\n>\n>   get a\n> ```\n", 1),
            ("```\n\tput a \"b c\"\n\n\t  get a\n```\n", 1),
            (
                "\u{a0}put\u{a0}a\u{202f}\"b c\"\n\n\u{a0}  g\u{200b}et a\n",
                0,
            ),
            ("\u{1b}[1;32mput\u{1b}[0m\u{1b}[K a \"b c\"\n\n  get a\n", 0),
            ("put a “b c”\n\n  get a\n", 0),
        ] {
            let (_, found) = parse_with_cleanup(pasted, |text| match text.trim_matches('\n') {
                inner if inner == TEXT.trim_end() => Ok(text.find('p')),
                _ => Err(text.to_owned()),
            });
            assert_eq!(found, Ok(Some(line)), "{pasted}");
        }
    }

    #[test]
    fn cleanup_stops_once_text_parses() {
        let text = "```\n“a\u{a0}b”\n```";
        let without = |forbidden: char| {
            let reject = |text: &str| text.find(forbidden).map_or(Ok(()), Err);
            parse_with_cleanup(text, reject).0
        };
        assert_eq!(without('x'), text);
        assert_eq!(without('`'), "\n“a\u{a0}b”\n");
        assert_eq!(without('\u{a0}'), "\n“a b”\n");
        assert_eq!(without('“'), "\n\"a b\"\n");
    }

    #[test]
    fn invalid_text_keeps_inner_fences_and_quotes() {
        for text in [
            "````md\n```quorum\na\n```\n````",
            "---\n---\n```quorum\na\n```\n",
            "````md\n---\n```quorum\n\"a “b”\" ü\u{1b}[\n```\n````",
        ] {
            let (cleaned, _) = parse_with_cleanup(text, |_| Err::<(), ()>(()));
            assert_eq!(cleaned, text.replace("````md", "").replace("````", ""));
        }
    }
}
