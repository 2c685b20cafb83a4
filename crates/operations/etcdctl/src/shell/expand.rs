//! Expands words as bash does: variables, `$(…)`, braces such as `{a,b}`, and patterns for file names such as `*.db`.

use super::MAX_WORDS;
use crate::env::Env;
use crate::paths::HOME;
use quorum_shell::grammar::{CommandList, Word, WordPart, is_name, unsupported_parameter};

/// Why words cannot be expanded.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum NotExpanded {
    /// The commands of a `$(…)` have to run first, for their output.
    Needs(CommandList),
    /// An error message.
    Wrong(String),
    /// Why the command behind `docker exec` or the like cannot be run.
    CannotRun(String),
}

pub(super) struct Expansion<'a> {
    pub env: &'a Env,
    /// The output of each `$(…)` that has run, in order.
    pub printed: std::slice::Iter<'a, String>,
}

/// A character of a word, and which special meaning it may have.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Letter(char, Means);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Means {
    /// No special meaning: it was in quotes.
    Itself,
    /// It may be part of a pattern for file names: it comes from a variable or `$(…)` without quotes.
    Pattern,
    /// It may be part of a pattern, or of braces to expand: it was typed without quotes.
    Typed,
}

type Letters = Vec<Letter>;

impl Expansion<'_> {
    /// Expands the words of a command. Each may become several words, or none.
    pub fn words(&mut self, words: &[Word]) -> Result<Vec<String>, NotExpanded> {
        let mut all = Vec::new();
        // Assignments come first, or after `export`. Their values are not split into words.
        let (mut assigns, mut exports) = (true, false);
        for word in words {
            if assigns && let Some(WordPart::Unquoted(begin)) = word.first() {
                let name = begin.split_once('=').map(|(name, _)| name);
                if name.is_some_and(is_name) {
                    all.push(self.text(word)?);
                    continue;
                }
            }
            assigns = exports || assigns && word[..] == [WordPart::Unquoted("export".to_owned())];
            exports = assigns;
            let mut fields = Vec::new();
            self.fields(word, &mut fields)?;
            for field in fields {
                let mut each = Vec::new();
                braces(&field, &mut each)?;
                all.extend(each.iter().flat_map(|letters| files(letters, self.env)));
            }
            if all.len() > MAX_WORDS {
                return Err(too_many());
            }
        }
        Ok(all)
    }

    /// Expands only variables and `$(…)`. The result stays one word.
    pub fn text(&mut self, word: &Word) -> Result<String, NotExpanded> {
        let mut text = String::new();
        for piece in word {
            match piece {
                WordPart::Unquoted(plain) | WordPart::Quoted(plain) => text.push_str(plain),
                WordPart::Parameter(..) | WordPart::CommandSubstitution(..) => {
                    text.push_str(&self.value(piece)?)
                }
            }
        }
        Ok(text)
    }

    fn value(&mut self, piece: &WordPart) -> Result<String, NotExpanded> {
        Ok(match piece {
            WordPart::Unquoted(text) | WordPart::Quoted(text) => text.clone(),
            WordPart::Parameter(name, _) => match self.env.variable(name) {
                Some(value) => value.to_owned(),
                None if name.starts_with(|c: char| c.is_ascii_digit()) => {
                    return Err(NotExpanded::Wrong(unsupported_parameter(name)));
                }
                None => String::new(),
            },
            WordPart::CommandSubstitution(list, _) => match self.printed.next() {
                Some(printed) => printed.clone(),
                None => return Err(NotExpanded::Needs(list.clone())),
            },
        })
    }

    /// Splits a word at blanks in the values of variables and `$(…)`, unless those are in quotes.
    fn fields(&mut self, word: &Word, fields: &mut Vec<Letters>) -> Result<(), NotExpanded> {
        let mut begun: Option<Letters> = None;
        for piece in word {
            let value = self.value(piece)?;
            let means = match piece {
                WordPart::Unquoted(_) => Means::Typed,
                WordPart::Parameter(_, false) | WordPart::CommandSubstitution(_, false) => {
                    Means::Pattern
                }
                _ => Means::Itself,
            };
            if means != Means::Pattern {
                let begun = begun.get_or_insert_default();
                begun.extend(value.chars().map(|c| Letter(c, means)));
                continue;
            }
            for c in value.chars() {
                match " \t\n".contains(c) {
                    true => fields.extend(begun.take()),
                    false => begun.get_or_insert_default().push(Letter(c, means)),
                }
            }
        }
        fields.extend(begun);
        Ok(())
    }
}

fn too_many() -> NotExpanded {
    NotExpanded::Wrong(format!(
        "this console allows at most {MAX_WORDS} words per command"
    ))
}

/// Brace expansion: `k{1..3}` becomes `k1`, `k2` and `k3`, and `{a,b}` becomes `a` and `b`.
fn braces(word: &[Letter], all: &mut Vec<Letters>) -> Result<(), NotExpanded> {
    let typed = |letter: &Letter, c: char| *letter == Letter(c, Means::Typed);
    for (open, _) in word.iter().enumerate().filter(|(_, l)| typed(l, '{')) {
        let (mut depth, mut cuts, mut close) = (0, vec![open], None);
        for (at, letter) in word.iter().enumerate().skip(open + 1) {
            match letter {
                l if typed(l, '{') => depth += 1,
                l if typed(l, '}') && depth > 0 => depth -= 1,
                l if typed(l, '}') => {
                    close = Some(at);
                    break;
                }
                l if typed(l, ',') && depth == 0 => cuts.push(at),
                _ => {}
            }
        }
        let Some(close) = close else { continue };
        let inside = &word[open + 1..close];
        let choices: Vec<Letters> = match cuts.len() {
            1 => match range(inside)? {
                Some(choices) => choices,
                None => continue,
            },
            _ => {
                let ends = cuts[1..].iter().chain([&close]);
                let parts = cuts.iter().zip(ends);
                parts
                    .map(|(from, to)| word[from + 1..*to].to_vec())
                    .collect()
            }
        };
        for choice in choices {
            let whole = [&word[..open], &choice[..], &word[close + 1..]].concat();
            braces(&whole, all)?;
            if all.len() > MAX_WORDS {
                return Err(too_many());
            }
        }
        return Ok(());
    }
    all.push(word.to_vec());
    Ok(())
}

/// The longest numbers of a range such as `{01..10}`.
const MAX_DIGITS: usize = 100;

/// The words of `{1..3}`, `{01..10..3}` or `{a..c}`; `None` if it is no such range.
fn range(inside: &[Letter]) -> Result<Option<Vec<Letters>>, NotExpanded> {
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
    // The sign of the step says nothing, and 0 is 1.
    let step = step.unsigned_abs().max(1);
    let count = from.abs_diff(to) / step;
    // With a zero in front of one end, all numbers are as long as the longer one.
    let has_zeros = |end: &str| {
        let digits = end.trim_start_matches('-');
        digits.len() > 1 && digits.starts_with('0')
    };
    let width = match has_zeros(first) || has_zeros(last) {
        true => first.len().max(last.len()),
        false => 0,
    };
    if count > MAX_WORDS as u64 || width > MAX_DIGITS {
        return Err(too_many());
    }
    let word = |place: u64| {
        let value = match from <= to {
            true => from.wrapping_add_unsigned(place * step),
            false => from.wrapping_sub_unsigned(place * step),
        };
        let text = match letters {
            Some(_) => char::from(value as u8).to_string(),
            None => format!("{value:0width$}"),
        };
        text.chars().map(|c| Letter(c, Means::Itself)).collect()
    };
    Ok(Some((0..=count).map(word).collect()))
}

/// The files that match a pattern. If there are none, or the word is not a pattern, the word itself.
fn files(word: &[Letter], env: &Env) -> Vec<String> {
    let text: String = word.iter().map(|letter| letter.0).collect();
    let is_pattern = |letter: &Letter| letter.1 != Means::Itself && "*?[".contains(letter.0);
    if !word.iter().any(is_pattern) {
        return vec![text];
    }
    // Names in the home directory are matched without it.
    let (begins, around) = match text.starts_with('/') {
        true => ("/", "/".to_owned()),
        false if text.starts_with("./") => ("./", format!("{HOME}/")),
        false => ("", format!("{HOME}/")),
    };
    let tree = env.tree();
    let names = tree.keys().filter_map(|path| path.strip_prefix(&around));
    let names = names.filter(|name| {
        let name: Vec<char> = name.chars().collect();
        matches(&word[begins.len()..], &name, true)
    });
    let found: Vec<String> = names.map(|name| format!("{begins}{name}")).collect();
    if found.is_empty() { vec![text] } else { found }
}

/// Whether a file name matches a pattern. `begins`: at the start of a name, or after a `/`, no wildcard matches a dot.
fn matches(pattern: &[Letter], name: &[char], begins: bool) -> bool {
    let Some((Letter(sign, means), rest)) = pattern.split_first() else {
        return name.is_empty();
    };
    let special = *means != Means::Itself;
    let passes = name
        .first()
        .filter(|c| **c != '/' && !(begins && **c == '.'));
    match sign {
        '*' if special => {
            matches(rest, name, begins) || passes.is_some() && matches(pattern, &name[1..], false)
        }
        '?' if special => passes.is_some() && matches(rest, &name[1..], false),
        '[' if special && let Some((inside, rest)) = class(rest) => {
            passes.is_some_and(|c| inside(*c)) && matches(rest, &name[1..], false)
        }
        c => name.first() == Some(c) && matches(rest, &name[1..], *c == '/'),
    }
}

/// Parses `[…]` after its first bracket: the test for a character, and the rest of the pattern.
fn class(pattern: &[Letter]) -> Option<(impl Fn(char) -> bool + '_, &[Letter])> {
    let not = matches!(pattern.first(), Some(Letter('!' | '^', _)));
    let inside = &pattern[usize::from(not)..];
    // A `]` that comes first is an ordinary character.
    let end = inside.iter().skip(1).position(|letter| letter.0 == ']')? + 1;
    let (inside, rest) = inside.split_at(end);
    let holds = move |c: char| {
        let mut at = 0;
        let mut found = false;
        while at < inside.len() {
            let last = match inside[at..] {
                [_, Letter('-', _), last, ..] => last.0,
                _ => inside[at].0,
            };
            found |= (inside[at].0..=last).contains(&c);
            at += if last == inside[at].0 { 1 } else { 3 };
        }
        found != not
    };
    Some((holds, &rest[1..]))
}
