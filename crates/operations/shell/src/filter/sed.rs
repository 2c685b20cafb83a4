//! A subset of `sed`, with the commands `s`, `d`, `p` and `q`.

use super::regex_dialects::{Syntax, compile_regex};
use super::{Filter, FilterProcess, print_line, wrap_filter};
use crate::options::OptionSpec;
use quorum_base::split_digits;
use regex_lite::Regex;

const OPTIONS: OptionSpec = OptionSpec {
    flags: "nEr",
    flags_with_value: "e",
    long: &[
        ("quiet", 'n'),
        ("silent", 'n'),
        ("regexp-extended", 'E'),
        ("expression", 'e'),
    ],
};

/// A sed address, which selects the lines that a command applies to.
enum Address {
    Line(usize),
    LastLine,
    Pattern(Regex),
}

enum Function {
    Substitute(Substitution),
    Delete,
    Print,
    Quit,
}

/// The arguments of sed's `s/PATTERN/REPLACEMENT/FLAGS` command.
struct Substitution {
    pattern: Regex,
    /// The replacement, in the syntax of [`Captures::expand`](regex_lite::Captures::expand).
    replacement: String,
    /// The first occurrence to replace, counted from 1.
    first_occurrence: usize,
    /// Whether to replace all later occurrences too (the `g` flag).
    is_global: bool,
    /// Whether to print the line if a replacement was made (the `p` flag).
    prints: bool,
}

struct EditingCommand {
    /// The only address (`2` in `2d`) or the start of the range (`2` in `2,5d`). `None` selects every line.
    from: Option<Address>,
    to: Option<Address>,
    /// Whether the command applies to the lines that its addresses don't select (`!`).
    is_negated: bool,
    function: Function,
    /// Whether the current line is inside the address range.
    in_range: bool,
}

#[derive(Default)]
struct Sed {
    commands: Vec<EditingCommand>,
    /// Whether automatic printing of each line is suppressed (`-n`).
    quiet: bool,
    line_number: usize,
    /// The most recent line, held back until it is known whether it is the last one (the `$` address).
    pending_line: Option<String>,
    has_quit: bool,
}

fn usage() -> String {
    "this console's sed supports s, d and p: sed 's/PATTERN/TEXT/g', sed '/PATTERN/d', sed -n '2,5p'".to_owned()
}

pub(super) fn sed(args: &[String]) -> Result<FilterProcess, String> {
    let mut options = OPTIONS.parse("sed", args)?;
    let mut programs: Vec<&str> = options.values('e').collect();
    if programs.is_empty() && !options.operands.is_empty() {
        programs.push(options.operands.remove(0));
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
        parser.skip_separators();
        while !parser.rest.is_empty() {
            commands.push(parser.parse_command()?);
            parser.skip_separators();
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
    wrap_filter(sed, &options.operands)
}

struct Parser<'a> {
    rest: &'a str,
    syntax: Syntax,
}

impl Parser<'_> {
    fn skip_separators(&mut self) {
        self.rest = self.rest.trim_start_matches([' ', ';', '\n']);
    }

    fn next_char(&mut self) -> Option<char> {
        let next = self.rest.chars().next()?;
        self.rest = &self.rest[next.len_utf8()..];
        Some(next)
    }

    fn eat(&mut self, expected: char) -> bool {
        let found = self.rest.strip_prefix(expected);
        self.rest = found.unwrap_or(self.rest);
        found.is_some()
    }

    /// Consumes and returns the text up to the next unescaped `end`, removing the backslash from any escaped `end`.
    fn take_until(&mut self, end: char) -> Result<String, String> {
        let mut text = String::new();
        loop {
            match self.next_char().ok_or_else(usage)? {
                c if c == end => return Ok(text),
                '\\' => match self.next_char().ok_or_else(usage)? {
                    c if c == end => text.push(c),
                    c => text.extend(['\\', c]),
                },
                c => text.push(c),
            }
        }
    }

    fn parse_number(&mut self) -> Option<usize> {
        let (number, rest) = split_digits(self.rest);
        let number = number.parse().ok()?;
        self.rest = rest;
        Some(number)
    }

    fn parse_address(&mut self) -> Result<Option<Address>, String> {
        if self.eat('$') {
            return Ok(Some(Address::LastLine));
        }
        if self.eat('/') {
            let text = self.take_until('/')?;
            let ignore_case = self.eat('I');
            let pattern = compile_regex("sed", &text, self.syntax, ignore_case, false)?;
            return Ok(Some(Address::Pattern(pattern)));
        }
        Ok(self.parse_number().map(Address::Line))
    }

    fn parse_command(&mut self) -> Result<EditingCommand, String> {
        let from = self.parse_address()?;
        let to = if from.is_some() && self.eat(',') {
            Some(self.parse_address()?.ok_or_else(usage)?)
        } else {
            None
        };
        let is_negated = self.eat('!');
        let function = match self.next_char().ok_or_else(usage)? {
            's' => Function::Substitute(self.parse_substitution()?),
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
            is_negated,
            function,
            in_range: false,
        })
    }

    fn parse_substitution(&mut self) -> Result<Substitution, String> {
        let end = self.next_char().ok_or_else(usage)?;
        let (text, by) = (self.take_until(end)?, self.take_until(end)?);
        let (mut from, mut is_global, mut prints, mut ignore_case) = (1, false, false, false);
        loop {
            if let Some(number) = self.parse_number() {
                from = number.max(1);
            } else if self.eat('g') {
                is_global = true;
            } else if self.eat('p') {
                prints = true;
            } else if self.eat('i') || self.eat('I') {
                ignore_case = true;
            } else {
                break;
            }
        }
        let mut template = String::new();
        let mut chars = by.chars();
        while let Some(c) = chars.next() {
            match (c, if c == '\\' { chars.next() } else { None }) {
                ('&', _) => template += "${0}",
                ('$', _) | (_, Some('$')) => template += "$$",
                (_, Some(group)) if group.is_ascii_digit() => template += &format!("${{{group}}}"),
                (_, Some('n')) => template.push('\n'),
                (_, Some('t')) => template.push('\t'),
                (_, Some(c)) if c.is_ascii_alphabetic() => {
                    return Err(format!(
                        "sed: this console does not support \\{c} in a replacement"
                    ));
                }
                (_, Some(c)) | (c, _) => template.push(c),
            }
        }
        Ok(Substitution {
            pattern: compile_regex("sed", &text, self.syntax, ignore_case, false)?,
            replacement: template,
            first_occurrence: from,
            is_global,
            prints,
        })
    }
}

impl Address {
    fn matches(&self, line: &str, number: usize, last: bool) -> bool {
        match self {
            Address::Line(wanted) => *wanted == number,
            Address::LastLine => last,
            Address::Pattern(pattern) => pattern.is_match(line),
        }
    }
}

impl EditingCommand {
    /// Returns whether the command applies to this line, and updates the state of its address range.
    fn selects(&mut self, line: &str, number: usize, last: bool) -> bool {
        let found = match (&self.from, &self.to) {
            (None, _) => true,
            (Some(from), None) => from.matches(line, number, last),
            (Some(_), Some(to)) if self.in_range => {
                self.in_range = match to {
                    Address::Line(end) => number < *end,
                    to => !to.matches(line, number, last),
                };
                // An earlier `d` may have deleted the range's last line before this command saw it.
                !matches!(to, Address::Line(end) if number > *end)
            }
            (Some(from), Some(to)) => {
                let begins = from.matches(line, number, last);
                // A reversed range such as `5,2` selects only line 5.
                self.in_range = begins && !matches!(to, Address::Line(end) if *end <= number);
                begins
            }
        };
        found != self.is_negated
    }
}

impl Substitution {
    /// Returns the line with the substitution applied, or `None` if nothing was replaced.
    fn apply(&self, line: &str) -> Option<String> {
        let (mut text, mut end, mut changed) = (String::new(), 0, false);
        for (number, found) in (1..).zip(self.pattern.captures_iter(line)) {
            let matched = found.get(0)?;
            if number == self.first_occurrence || number > self.first_occurrence && self.is_global {
                text.push_str(&line[end..matched.start()]);
                found.expand(&self.replacement, &mut text);
                (end, changed) = (matched.end(), true);
            }
        }
        text.push_str(&line[end..]);
        changed.then_some(text)
    }
}

impl Sed {
    fn run_cycle(&mut self, mut line: String, last: bool, out: &mut String) {
        if self.has_quit {
            return;
        }
        self.line_number += 1;
        for command in &mut self.commands {
            if !command.selects(&line, self.line_number, last) {
                continue;
            }
            match &command.function {
                Function::Delete => return,
                Function::Print => print_line(&line, out),
                Function::Quit => {
                    self.has_quit = true;
                    break;
                }
                Function::Substitute(replacement) => {
                    if let Some(new) = replacement.apply(&line) {
                        line = new;
                        if replacement.prints {
                            print_line(&line, out);
                        }
                    }
                }
            }
        }
        if !self.quiet {
            print_line(&line, out);
        }
    }
}

impl Filter for Sed {
    fn feed(&mut self, line: &str, out: &mut String) {
        // Lines need to be held back only if a command uses the `$` address.
        let is_last = |address: &Option<Address>| matches!(address, Some(Address::LastLine));
        let uses_last = |command: &EditingCommand| is_last(&command.from) || is_last(&command.to);
        let waits = self.commands.iter().any(uses_last);
        let line = if waits {
            self.pending_line.replace(line.to_owned())
        } else {
            Some(line.to_owned())
        };
        if let Some(line) = line {
            self.run_cycle(line, false, out);
        }
    }

    fn finish(&mut self, out: &mut String) {
        if let Some(line) = self.pending_line.take() {
            self.run_cycle(line, true, out);
        }
    }
}
