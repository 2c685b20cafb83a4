//! Word expansion as in bash: parameters, command substitution, field splitting, braces (`{a,b}`) and globs (`*.db`).

use super::MAX_WORDS;
use crate::env::Env;
use quorum_shell::grammar::{
    CommandList, Word, WordPart, is_variable_name, unsupported_parameter_error,
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum ExpandError {
    /// A command substitution (`$(…)`) must run first; expansion is then retried with its output.
    NeedsSubstitution(CommandList),
    /// An unsupported parameter, redirection or use of a wrapper such as `docker exec`, or too many words, with the
    /// error message.
    Invalid(String),
    /// The file of a redirection cannot be opened, with the error message.
    BadFile(String),
}

pub(super) struct Expander<'a> {
    pub env: &'a Env,
    /// The outputs of the command substitutions (`$(…)`) that have already run, in order.
    pub substitutions: std::slice::Iter<'a, String>,
}

/// A character of a shell word, with the quoting that decides whether it is special in globs and braces.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct WordChar(char, Quoting);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Quoting {
    /// Inside quotes, and therefore always literal.
    Quoted,
    /// The result of an unquoted variable or `$(…)`: special in globs, but not in brace expansion.
    FromExpansion,
    /// Typed without quotes: special in both globs and brace expansion.
    Unquoted,
}

/// The variables that bash computes. Expanding them to nothing would silently give two backups the same name.
const UNSUPPORTED_VARIABLES: [&str; 4] = ["RANDOM", "SECONDS", "EPOCHSECONDS", "EPOCHREALTIME"];

type Field = Vec<WordChar>;

impl Expander<'_> {
    /// Expands the words of a command. Each word yields zero or more fields.
    pub(crate) fn expand_words(&mut self, words: &[Word]) -> Result<Vec<String>, ExpandError> {
        let mut all = Vec::new();
        // Assignments precede the command name or follow `export` or `alias`. Their values undergo no field splitting.
        let (mut assigns, mut exports) = (true, false);
        for word in words {
            if assigns && let Some(WordPart::Unquoted(prefix)) = word.first() {
                let name = prefix.split_once('=').map(|(name, _)| name);
                if name.is_some_and(is_variable_name) {
                    all.push(self.expand_unsplit(word)?);
                    continue;
                }
            }
            let declares = matches!(&word[..], [WordPart::Unquoted(name)] if name == "export" || name == "alias");
            assigns = exports || assigns && declares;
            exports = assigns;
            let mut fields = Vec::new();
            self.split_fields(word, &mut fields)?;
            for field in fields {
                let mut variants = Vec::new();
                expand_braces(&field, &mut variants)?;
                for variant in &variants {
                    all.extend(expand_pathname(variant, self.env));
                }
            }
            if all.len() > MAX_WORDS {
                return Err(too_many_words());
            }
        }
        Ok(all)
    }

    /// Performs only parameter expansion and command substitution, without field splitting or globbing.
    pub(crate) fn expand_unsplit(&mut self, word: &Word) -> Result<String, ExpandError> {
        let mut text = String::new();
        for part in word {
            text.push_str(&self.expand_part(part)?);
        }
        Ok(text)
    }

    fn expand_part(&mut self, part: &WordPart) -> Result<String, ExpandError> {
        Ok(match part {
            WordPart::Unquoted(text) | WordPart::Quoted(text) => text.clone(),
            WordPart::Parameter(name, _) => match self.env.shell_var(name) {
                Some(value) => value,
                None if UNSUPPORTED_VARIABLES.contains(&&name[..]) => {
                    return Err(ExpandError::Invalid(format!(
                        "this console does not support ${name}; use $(date +%s)"
                    )));
                }
                None if name.starts_with(|c: char| c.is_ascii_digit()) => {
                    return Err(ExpandError::Invalid(unsupported_parameter_error(name)));
                }
                None => String::new(),
            },
            WordPart::CommandSubstitution(list, _) => match self.substitutions.next() {
                Some(output) => output.clone(),
                None => return Err(ExpandError::NeedsSubstitution(list.clone())),
            },
        })
    }

    /// Expands a word and appends its fields, splitting at whitespace in the results of unquoted variables and `$(…)`.
    fn split_fields(&mut self, word: &Word, fields: &mut Vec<Field>) -> Result<(), ExpandError> {
        let mut field: Option<Field> = None;
        for part in word {
            let value = self.expand_part(part)?;
            let quoting = match part {
                WordPart::Unquoted(_) => Quoting::Unquoted,
                WordPart::Parameter(_, false) | WordPart::CommandSubstitution(_, false) => {
                    Quoting::FromExpansion
                }
                _ => Quoting::Quoted,
            };
            if quoting != Quoting::FromExpansion {
                let field = field.get_or_insert_default();
                field.extend(value.chars().map(|c| WordChar(c, quoting)));
                continue;
            }
            for c in value.chars() {
                if " \t\n".contains(c) {
                    fields.extend(field.take())
                } else {
                    field.get_or_insert_default().push(WordChar(c, quoting))
                }
            }
        }
        fields.extend(field);
        Ok(())
    }
}

fn too_many_words() -> ExpandError {
    ExpandError::Invalid(format!(
        "this console allows at most {MAX_WORDS} words per command"
    ))
}

/// The maximum number of unquoted `{` in a word. Brace expansion recurses, and scans the word, once for each.
const MAX_BRACES: usize = 200;

/// Performs brace expansion, appending the results to `all`: `k{1..3}` yields `k1 k2 k3`, and `{a,b}` yields `a b`.
fn expand_braces(word: &[WordChar], all: &mut Vec<Field>) -> Result<(), ExpandError> {
    let is_bare = |letter: &WordChar, c: char| *letter == WordChar(c, Quoting::Unquoted);
    if word.iter().filter(|l| is_bare(l, '{')).count() > MAX_BRACES {
        return Err(ExpandError::Invalid(format!(
            "this console allows at most {MAX_BRACES} unquoted braces per word; put the word in quotes"
        )));
    }
    for (open, _) in word.iter().enumerate().filter(|(_, l)| is_bare(l, '{')) {
        let (mut depth, mut splits, mut close) = (0, vec![open], None);
        for (at, letter) in word.iter().enumerate().skip(open + 1) {
            match letter {
                l if is_bare(l, '{') => depth += 1,
                l if is_bare(l, '}') && depth > 0 => depth -= 1,
                l if is_bare(l, '}') => {
                    close = Some(at);
                    break;
                }
                l if is_bare(l, ',') && depth == 0 => splits.push(at),
                _ => {}
            }
        }
        let Some(close) = close else { continue };
        let inside = &word[open + 1..close];
        let choices: Vec<Field> = match splits.len() {
            1 => match expand_range(inside)? {
                Some(choices) => choices,
                None => continue,
            },
            _ => {
                let ends = splits[1..].iter().chain([&close]);
                let choice = |(from, to): (&usize, &usize)| word[from + 1..*to].to_vec();
                splits.iter().zip(ends).map(choice).collect()
            }
        };
        for choice in choices {
            let joined = [&word[..open], &choice[..], &word[close + 1..]].concat();
            expand_braces(&joined, all)?;
            if all.len() > MAX_WORDS {
                return Err(too_many_words());
            }
        }
        return Ok(());
    }
    all.push(word.to_vec());
    Ok(())
}

/// The maximum width of the zero-padded numbers in a brace range such as `{01..10}`.
const MAX_RANGE_DIGITS: usize = 100;

/// Expands the inside of a brace range such as `{1..3}`, `{01..10..3}` or `{a..c}`. Returns `None` if it isn't a range.
fn expand_range(inside: &[WordChar]) -> Result<Option<Vec<Field>>, ExpandError> {
    let text: String = inside.iter().map(|letter| letter.0).collect();
    let parts: Vec<&str> = text.split("..").collect();
    let (first, last, step) = match parts[..] {
        [first, last] => (first, last, Some(1)),
        [first, last, step] => (first, last, step.parse::<i64>().ok()),
        _ => return Ok(None),
    };
    let letter = |text: &str| text.parse::<char>().ok().filter(char::is_ascii_alphabetic);
    let letters = letter(first).zip(letter(last));
    let numbers = first.parse::<i64>().ok().zip(last.parse::<i64>().ok());
    let ends = numbers.or(letters.map(|(first, last)| (first as i64, last as i64)));
    let Some(((from, to), step)) = ends.zip(step) else {
        return Ok(None);
    };
    // The sign of the step is ignored, and a step of 0 means 1.
    let step = step.unsigned_abs().max(1);
    let count = from.abs_diff(to) / step;
    // If either bound has a leading zero, all numbers are padded to the width of the longer bound.
    let has_zeros = |end: &str| {
        let digits = end.trim_start_matches('-');
        digits.len() > 1 && digits.starts_with('0')
    };
    let is_padded = has_zeros(first) || has_zeros(last);
    let longest = first.len().max(last.len());
    let width = if is_padded { longest } else { 0 };
    if count > MAX_WORDS as u64 || width > MAX_RANGE_DIGITS {
        return Err(too_many_words());
    }
    let word = |index: u64| {
        let value = if from <= to {
            from.wrapping_add_unsigned(index * step)
        } else {
            from.wrapping_sub_unsigned(index * step)
        };
        let text = match letters {
            Some(_) => char::from(value as u8).to_string(),
            None => format!("{value:0width$}"),
        };
        text.chars().map(|c| WordChar(c, Quoting::Quoted)).collect()
    };
    Ok(Some((0..=count).map(word).collect()))
}

/// Returns the paths that match a glob pattern, or the word itself if it isn't a pattern or nothing matches.
fn expand_pathname(word: &[WordChar], env: &Env) -> Vec<String> {
    let text: String = word.iter().map(|letter| letter.0).collect();
    let is_pattern = |letter: &WordChar| letter.1 != Quoting::Quoted && "*?[".contains(letter.0);
    let Some(wildcard) = word.iter().position(is_pattern) else {
        return vec![text];
    };
    // The directories before the first wildcard are an ordinary path, such as `../`.
    let slash = word[..wildcard].iter().rposition(|letter| letter.0 == '/');
    let (prefix, pattern) = word.split_at(slash.map_or(0, |at| at + 1));
    let prefix: String = prefix.iter().map(|letter| letter.0).collect();
    let base = format!("{}/", env.resolve(&prefix).trim_end_matches('/'));
    let tree = env.all_paths();
    let names = tree.keys().filter_map(|path| path.strip_prefix(&base));
    let names = names.filter(|name| {
        let name: Vec<char> = name.chars().collect();
        !name.is_empty() && glob_matches(pattern, &name)
    });
    let found: Vec<String> = names.map(|name| format!("{prefix}{name}")).collect();
    if found.is_empty() { vec![text] } else { found }
}

/// Returns whether the path `name` matches a glob. Wildcards match neither a slash nor a dot that begins a component.
fn glob_matches(mut pattern: &[WordChar], name: &[char]) -> bool {
    let wildcard_match = |at: usize| {
        let starts_component = at == 0 || name[at - 1] == '/';
        name.get(at)
            .filter(|c| **c != '/' && !(starts_component && **c == '.'))
    };
    let mut at = 0;
    // The pattern after the last `*`, and the end of that `*`'s match. Extending an earlier `*` can't help.
    let mut last_star = None;
    loop {
        let remaining = match pattern {
            [] if at == name.len() => return true,
            [] => None,
            [WordChar(symbol, quoting), rest @ ..] => {
                let special = *quoting != Quoting::Quoted;
                match symbol {
                    '*' if special => {
                        (pattern, last_star) = (rest, Some((rest, at)));
                        continue;
                    }
                    '?' if special => wildcard_match(at).map(|_| rest),
                    '[' if special && let Some((inside, rest)) = parse_bracket_expr(rest) => {
                        wildcard_match(at).filter(|c| inside(**c)).map(|_| rest)
                    }
                    c => (name.get(at) == Some(c)).then_some(rest),
                }
            }
        };
        (pattern, at) = match (remaining, last_star) {
            (Some(rest), _) => (rest, at + 1),
            (None, Some((rest, end))) if wildcard_match(end).is_some() => {
                last_star = Some((rest, end + 1));
                (rest, end + 1)
            }
            (None, _) => return false,
        };
    }
}

/// Parses a glob's bracket expression after its `[`. Returns a predicate for one character, and the remaining pattern.
fn parse_bracket_expr(pattern: &[WordChar]) -> Option<(impl Fn(char) -> bool + '_, &[WordChar])> {
    let negated = matches!(pattern.first(), Some(WordChar('!' | '^', _)));
    let inside = &pattern[usize::from(negated)..];
    // A leading `]` is literal.
    let end = inside.iter().skip(1).position(|letter| letter.0 == ']')? + 1;
    let (inside, rest) = inside.split_at(end);
    let contains = move |c: char| {
        let mut at = 0;
        let mut found = false;
        while at < inside.len() {
            let (last, len) = match inside[at..] {
                [_, WordChar('-', quoting), last, ..] if quoting != Quoting::Quoted => (last.0, 3),
                _ => (inside[at].0, 1),
            };
            found |= (inside[at].0..=last).contains(&c);
            at += len;
        }
        found != negated
    };
    Some((contains, &rest[1..]))
}
