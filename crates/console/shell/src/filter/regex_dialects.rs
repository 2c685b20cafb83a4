//! Compiles the regular expression dialects of `grep`, `sed` and `awk` by translating them to `regex_lite` syntax.

use regex_lite::{Regex, RegexBuilder};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Syntax {
    /// POSIX basic: `+?|(){}` are special only after a backslash.
    Basic,
    /// POSIX extended (`-E`): `+?|(){}` are special unless escaped with a backslash.
    Extended,
    /// Perl-compatible (`-P`).
    Perl,
    /// A fixed string (`-F`): no character is special.
    Fixed,
}

/// The translation of the POSIX `?`. In `regex_lite`, a `?` after another repetition would make that repetition lazy.
const OPTIONAL: &str = "{0,1}";

/// Compiles a pattern, anchored at both ends if `whole_line` is set. `utility` is the prefix of error messages.
pub(super) fn compile_regex(
    utility: &str,
    text: &str,
    syntax: Syntax,
    ignore_case: bool,
    whole_line: bool,
) -> Result<Regex, String> {
    let mut translated = match syntax {
        Syntax::Fixed => regex_lite::escape(text),
        Syntax::Perl => text.to_owned(),
        Syntax::Basic => translate_posix(utility, text, true)?,
        Syntax::Extended => translate_posix(utility, text, false)?,
    };
    if whole_line {
        translated = format!("^(?:{translated})$");
    }
    let built = RegexBuilder::new(&translated)
        .case_insensitive(ignore_case)
        .build();
    built.map_err(|error| format!("{utility}: {text}: {error}"))
}

fn translate_posix(utility: &str, pattern: &str, basic: bool) -> Result<String, String> {
    let mut text = String::new();
    let mut rest = pattern.chars().peekable();
    // Whether the next character starts the pattern, a group or an alternative. In basic syntax, `^` is an anchor only
    // at such a start, where `*` is literal, and `$` is an anchor only at the corresponding end.
    let mut at_start = true;
    while let Some(c) = rest.next() {
        let special = "+?|(){}".contains(c);
        let is_first = std::mem::take(&mut at_start);
        match c {
            '\\' => match rest.next() {
                Some('?') if basic => text.push_str(OPTIONAL),
                Some(next @ ('`' | '\'')) => {
                    return Err(format!("{utility}: this console does not support \\{next}"));
                }
                Some(next) if "+?|(){}".contains(next) => {
                    text.extend((!basic).then_some('\\'));
                    text.push(next);
                    at_start = "(|".contains(next);
                }
                Some('<') => text.push_str(r"\b{start}"),
                Some('>') => text.push_str(r"\b{end}"),
                Some(next) if "wWsSbB".contains(next) || !next.is_ascii_alphanumeric() => {
                    text.extend(['\\', next]);
                }
                Some(next) => {
                    return Err(format!(
                        "{utility}: \\{next} is not supported; for a digit, use [0-9]"
                    ));
                }
                None => return Err(format!("{utility}: Trailing backslash")),
            },
            '[' => {
                text.push('[');
                text.extend(rest.next_if_eq(&'^'));
                // A leading `]` is literal.
                if rest.next_if_eq(&']').is_some() {
                    text.push_str("\\]");
                }
                while let Some(c) = rest.next() {
                    match c {
                        ']' => {
                            text.push(']');
                            break;
                        }
                        '[' if rest.peek() == Some(&':') => {
                            // A character class such as `[:alpha:]`.
                            text.push('[');
                            for c in rest.by_ref() {
                                text.push(c);
                                if c == ']' {
                                    break;
                                }
                            }
                        }
                        '[' if rest.peek().is_some_and(|next| ".=".contains(*next)) => {
                            return Err(format!(
                                "{utility}: this console does not support [.a.] and [=a=]"
                            ));
                        }
                        '\\' | '[' | '&' | '~' => text.extend(['\\', c]),
                        c => text.push(c),
                    }
                }
            }
            '^' if basic && is_first => {
                text.push('^');
                if rest.next_if_eq(&'*').is_some() {
                    text.push_str("\\*");
                }
            }
            '*' if basic && is_first => text.push_str("\\*"),
            '$' if basic && at_branch_end(rest.clone()) => text.push('$'),
            '^' | '$' if basic => text.extend(['\\', c]),
            '?' if !basic => text.push_str(OPTIONAL),
            _ if special && basic => text.extend(['\\', c]),
            _ => text.push(c),
        }
    }
    Ok(text)
}

/// Returns whether `rest`, the text after a `$` in a POSIX basic regex, is empty or starts with `\)` or `\|`. Only then
/// is the `$` an anchor rather than a literal character.
fn at_branch_end(mut rest: impl Iterator<Item = char>) -> bool {
    match rest.next() {
        None => true,
        Some(c) => c == '\\' && rest.next().is_some_and(|c| ")|".contains(c)),
    }
}
