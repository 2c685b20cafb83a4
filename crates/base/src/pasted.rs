//! Reads texts that were copied from a web page, a chat, a terminal or a word processor.

use std::borrow::Cow;

/// Reads a text with `read`. If that refuses it, tries again without what copying adds: first a Markdown fence, a margin
/// and colours, then unusual spaces, then curly quotes. So a text that can be read as it is keeps its meaning, and any
/// other is changed as little as possible. Each line keeps its number.
///
/// Returns the text that was read last, and what came of it.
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
        let mut cleaned = strip_margin(&clean(&text));
        // Only one fence is around the text. Any others are part of it.
        if may_have_fence && let Some(inside) = strip_code_fence(&cleaned) {
            (cleaned, may_have_fence) = (strip_margin(&inside), false);
        }
        if cleaned != text {
            result = parse(&cleaned);
            text = Cow::Owned(cleaned);
        }
    }
    (text, result)
}

/// Whether a character looks like a space or like nothing, but is no ordinary space.
pub fn is_odd_space(c: char) -> bool {
    is_invisible(c) || c.is_whitespace() && !c.is_ascii()
}

fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}' | '\u{2060}' | '\u{feff}')
}

/// Whether a line opens or closes a block of code in Markdown.
pub fn is_fence(line: &str) -> bool {
    let line = line.trim();
    let is_fence_of = |marker: char| {
        let info_string = line.trim_start_matches(marker);
        line.len() - info_string.len() >= 3 && !info_string.contains(marker)
    };
    is_fence_of('`') || is_fence_of('~')
}

/// Empties the first line that is a fence, and the last. Below a line `---`, the top of a lesson, fences are part of the
/// text.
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

/// Removes what all lines begin with: indentation, and the `>` of a quotation.
fn strip_margin(text: &str) -> String {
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

/// Removes the codes with which a terminal colours text, such as `ESC[1;32m`.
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

/// In a line that has straight quotes, curly ones are meant as they are.
fn straighten_quotes(text: &str) -> String {
    let straight = |line: &str| match line.contains('"') {
        true => line.to_owned(),
        false => line.replace(['“', '”', '„'], "\""),
    };
    text.split_inclusive('\n').map(straight).collect()
}

crate::renamed! {
    "parse_with_cleanup" => pub fn read<T, E>(text: &str, parse: impl Fn(&str) -> Result<T, E>) -> (Cow<'_, str>, Result<T, E>) { parse_with_cleanup(text, parse) }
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
