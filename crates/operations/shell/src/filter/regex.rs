//! Regular expressions as grep and sed read them.

use regex_lite::{Regex, RegexBuilder};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Syntax {
    /// POSIX basic: `+?|(){}` are special only after a backslash.
    Basic,
    /// POSIX extended (`-E`): `+?|(){}` are special, unless a backslash stands before them.
    Extended,
    /// Like Perl's (`-P`).
    Perl,
    /// Plain text (`-F`): nothing is special.
    Fixed,
}

/// Compiles a pattern. `whole_line`: it has to match the whole line.
pub(super) fn compile_regex(
    utility: &str,
    text: &str,
    syntax: Syntax,
    ignore_case: bool,
    whole_line: bool,
) -> Result<Regex, String> {
    let translated = match syntax {
        Syntax::Fixed => regex_lite::escape(text),
        Syntax::Perl => text.to_owned(),
        Syntax::Basic | Syntax::Extended => {
            translate_posix(utility, text, syntax == Syntax::Basic)?
        }
    };
    let translated = if whole_line {
        format!("^(?:{translated})$")
    } else {
        translated
    };
    let built = RegexBuilder::new(&translated)
        .case_insensitive(ignore_case)
        .build();
    built.map_err(|why| format!("{utility}: {text}: {why}"))
}

fn translate_posix(utility: &str, pattern: &str, basic: bool) -> Result<String, String> {
    let mut text = String::new();
    let mut rest = pattern.chars().peekable();
    // Whether the expression, a group or an alternative begins here. In basic syntax `^` has its meaning only there, `$`
    // only at their end, and `*` only behind what it repeats.
    let mut at_start = true;
    while let Some(c) = rest.next() {
        let special = "+?|(){}".contains(c);
        let is_first = std::mem::take(&mut at_start);
        match c {
            '\\' => match rest.next() {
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
                // A `]` that comes first is an ordinary character.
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
                            // `[:alpha:]`
                            text.push('[');
                            for c in rest.by_ref() {
                                text.push(c);
                                if c == ']' {
                                    break;
                                }
                            }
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
            _ if special && basic => text.extend(['\\', c]),
            _ => text.push(c),
        }
    }
    Ok(text)
}

/// Whether the expression, a group or an alternative ends here, in basic syntax.
fn at_branch_end(mut rest: impl Iterator<Item = char>) -> bool {
    match rest.next() {
        None => true,
        Some(c) => c == '\\' && rest.next().is_some_and(|c| ")|".contains(c)),
    }
}
