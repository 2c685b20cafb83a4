//! `sed` with the commands `s`, `d`, `p` and `q`.

use super::regular::{Syntax, pattern};
use super::{Filter, Tool, print, tool};
use crate::options::KnownOptions;
use quorum_base::split_digits;
use regex_lite::Regex;

const KNOWN: KnownOptions = KnownOptions {
    flags: "nEr",
    valued: "e",
    long: &[
        ("quiet", 'n'),
        ("silent", 'n'),
        ("regexp-extended", 'E'),
        ("expression", 'e'),
    ],
};

/// Selects the lines for a command.
enum Address {
    Number(usize),
    Last,
    Found(Regex),
}

enum Function {
    Replace(Replacement),
    Delete,
    Print,
    Quit,
}

/// `s/PATTERN/TEXT/`
struct Replacement {
    pattern: Regex,
    /// The text as [`Captures::expand`](regex_lite::Captures::expand) reads it.
    by: String,
    /// The first occurrence to replace, from 1.
    from: usize,
    /// The flag `g`.
    all: bool,
    /// The flag `p`.
    prints: bool,
}

struct EditingCommand {
    /// `2,5`: the first and the last line of a range. Without `to` it is one address, without both it is every line.
    from: Option<Address>,
    to: Option<Address>,
    /// `!`: the command is for all other lines.
    not: bool,
    what: Function,
    /// Whether the range has begun and not ended yet.
    inside: bool,
}

#[derive(Default)]
struct Sed {
    commands: Vec<EditingCommand>,
    /// `-n`: lines are printed only by the command `p`.
    quiet: bool,
    number: usize,
    /// The latest line, held back for the address `$`: only the next one shows that it is not the last.
    before: Option<String>,
    over: bool,
}

fn usage() -> String {
    "this console's sed supports s, d and p: sed 's/PATTERN/TEXT/g', sed '/PATTERN/d', sed -n '2,5p'".to_owned()
}

pub(super) fn sed(words: &[String]) -> Result<Tool, String> {
    let mut options = KNOWN.read("sed", words)?;
    let mut programs: Vec<&str> = options.all('e').collect();
    if programs.is_empty() && !options.rest.is_empty() {
        programs.push(options.rest.remove(0));
    }
    let extended = options.has('E') || options.has('r');
    let syntax = if extended {
        Syntax::Extended
    } else {
        Syntax::Basic
    };
    let mut commands = Vec::new();
    for program in programs {
        let mut parser = Parser {
            rest: program,
            syntax,
        };
        parser.skip();
        while !parser.rest.is_empty() {
            commands.push(parser.command()?);
            parser.skip();
        }
    }
    if commands.is_empty() {
        return Err(usage());
    }
    let sed = Sed {
        commands,
        quiet: options.has('n'),
        ..Sed::default()
    };
    tool(sed, &options.rest)
}

struct Parser<'a> {
    rest: &'a str,
    syntax: Syntax,
}

impl Parser<'_> {
    fn skip(&mut self) {
        self.rest = self.rest.trim_start_matches([' ', ';', '\n']);
    }

    fn next(&mut self) -> Option<char> {
        let next = self.rest.chars().next()?;
        self.rest = &self.rest[next.len_utf8()..];
        Some(next)
    }

    fn eat(&mut self, sign: char) -> bool {
        let found = self.rest.strip_prefix(sign);
        self.rest = found.unwrap_or(self.rest);
        found.is_some()
    }

    /// Consumes the text up to the next `end` without a backslash, and returns it. A backslash before `end` is removed.
    fn until(&mut self, end: char) -> Result<String, String> {
        let mut text = String::new();
        loop {
            match self.next().ok_or_else(usage)? {
                c if c == end => return Ok(text),
                '\\' => match self.next().ok_or_else(usage)? {
                    c if c == end => text.push(c),
                    c => text.extend(['\\', c]),
                },
                c => text.push(c),
            }
        }
    }

    fn number(&mut self) -> Option<usize> {
        let (number, rest) = split_digits(self.rest);
        let number = number.parse().ok()?;
        self.rest = rest;
        Some(number)
    }

    fn address(&mut self) -> Result<Option<Address>, String> {
        if self.eat('$') {
            return Ok(Some(Address::Last));
        }
        if self.eat('/') {
            let text = self.until('/')?;
            let any_case = self.eat('I');
            let pattern = pattern("sed", &text, self.syntax, any_case, false)?;
            return Ok(Some(Address::Found(pattern)));
        }
        Ok(self.number().map(Address::Number))
    }

    fn command(&mut self) -> Result<EditingCommand, String> {
        let from = self.address()?;
        let to = match from.is_some() && self.eat(',') {
            true => Some(self.address()?.ok_or_else(usage)?),
            false => None,
        };
        let not = self.eat('!');
        let what = match self.next().ok_or_else(usage)? {
            's' => Function::Replace(self.replacement()?),
            'd' => Function::Delete,
            'p' => Function::Print,
            'q' if to.is_none() => Function::Quit,
            _ => return Err(usage()),
        };
        if !(self.rest.is_empty() || self.rest.starts_with([';', ' ', '\n'])) {
            return Err(usage());
        }
        Ok(EditingCommand {
            from,
            to,
            not,
            what,
            inside: false,
        })
    }

    fn replacement(&mut self) -> Result<Replacement, String> {
        let end = self.next().ok_or_else(usage)?;
        let (text, by) = (self.until(end)?, self.until(end)?);
        let (mut from, mut all, mut prints, mut any_case) = (1, false, false, false);
        loop {
            if let Some(number) = self.number() {
                from = number.max(1);
            } else if self.eat('g') {
                all = true;
            } else if self.eat('p') {
                prints = true;
            } else if self.eat('i') || self.eat('I') {
                any_case = true;
            } else {
                break;
            }
        }
        let mut made = String::new();
        let mut letters = by.chars();
        while let Some(c) = letters.next() {
            match (c, if c == '\\' { letters.next() } else { None }) {
                ('&', _) => made += "${0}",
                ('$', _) | (_, Some('$')) => made += "$$",
                (_, Some(group)) if group.is_ascii_digit() => made += &format!("${{{group}}}"),
                (_, Some('n')) => made.push('\n'),
                (_, Some('t')) => made.push('\t'),
                (_, Some(c)) if c.is_ascii_alphabetic() => {
                    return Err(format!(
                        "sed: this console does not support \\{c} in a replacement"
                    ));
                }
                (_, Some(c)) | (c, _) => made.push(c),
            }
        }
        Ok(Replacement {
            pattern: pattern("sed", &text, self.syntax, any_case, false)?,
            by: made,
            from,
            all,
            prints,
        })
    }
}

impl Address {
    fn is(&self, line: &str, number: usize, last: bool) -> bool {
        match self {
            Address::Number(wanted) => *wanted == number,
            Address::Last => last,
            Address::Found(pattern) => pattern.is_match(line),
        }
    }
}

impl EditingCommand {
    /// Whether the command is for this line. Keeps track of ranges.
    fn concerns(&mut self, line: &str, number: usize, last: bool) -> bool {
        let found = match (&self.from, &self.to) {
            (None, _) => true,
            (Some(from), None) => from.is(line, number, last),
            (Some(_), Some(to)) if self.inside => {
                self.inside = match to {
                    Address::Number(end) => number < *end,
                    to => !to.is(line, number, last),
                };
                // `d` has skipped the end of the range for this command.
                !matches!(to, Address::Number(end) if number > *end)
            }
            (Some(from), Some(to)) => {
                let begins = from.is(line, number, last);
                // In `5,2` the range is only line 5.
                self.inside = begins && !matches!(to, Address::Number(end) if *end <= number);
                begins
            }
        };
        found != self.not
    }
}

impl Replacement {
    /// Replaces the matches in a line; `None` if there are none.
    fn apply(&self, line: &str) -> Option<String> {
        let (mut text, mut end, mut changed) = (String::new(), 0, false);
        for (number, found) in (1..).zip(self.pattern.captures_iter(line)) {
            let whole = found.get(0)?;
            if number == self.from || number > self.from && self.all {
                text.push_str(&line[end..whole.start()]);
                found.expand(&self.by, &mut text);
                (end, changed) = (whole.end(), true);
            }
        }
        text.push_str(&line[end..]);
        changed.then_some(text)
    }
}

impl Sed {
    fn edit(&mut self, mut line: String, last: bool, out: &mut String) {
        if self.over {
            return;
        }
        self.number += 1;
        for command in &mut self.commands {
            if !command.concerns(&line, self.number, last) {
                continue;
            }
            match &command.what {
                Function::Delete => return,
                Function::Print => print(&line, out),
                Function::Quit => {
                    self.over = true;
                    break;
                }
                Function::Replace(replacement) => {
                    if let Some(new) = replacement.apply(&line) {
                        line = new;
                        if replacement.prints {
                            print(&line, out);
                        }
                    }
                }
            }
        }
        if !self.quiet {
            print(&line, out);
        }
    }
}

impl Filter for Sed {
    fn read(&mut self, line: &str, out: &mut String) {
        // A line has to wait for the next one only if there is a `$`.
        let waits = self.commands.iter().any(|command| {
            let ends = [&command.from, &command.to];
            ends.into_iter()
                .any(|end| matches!(end, Some(Address::Last)))
        });
        let line = match waits {
            true => self.before.replace(line.to_owned()),
            false => Some(line.to_owned()),
        };
        if let Some(line) = line {
            self.edit(line, false, out);
        }
    }

    fn end(&mut self, out: &mut String) {
        if let Some(line) = self.before.take() {
            self.edit(line, true, out);
        }
    }
}
