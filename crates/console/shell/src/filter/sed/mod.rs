//! A subset of GNU `sed`, with the commands `s`, `d`, `p`, `a`, `i`, `c` and `q`.

mod script;

use super::regex_dialects::Syntax;
use super::{Filter, FilterProcess, wrap_filter};
use crate::options::{OptionSpec, ParsedArgs};
use script::{Address, EditingCommand, Function, Substitution};

const OPTIONS: OptionSpec = OptionSpec {
    flags: "nEr",
    flags_with_value: "e",
    long: &[
        ("quiet", 'n'),
        ("silent", 'n'),
        ("regexp-extended", 'E'),
        ("expression", 'e'),
        ("in-place", 'i'),
    ],
};

fn parse_options(args: &[String]) -> Result<ParsedArgs<'_>, String> {
    OPTIONS.parse_with_optional_values("sed", args, "i")
}

pub(super) fn sed(args: &[String]) -> Result<FilterProcess, String> {
    let mut options = parse_options(args)?;
    wrap_filter(Sed::new(&mut options)?, &options.operands)
}

/// An invocation of `sed -i`. The caller reads and writes the files.
pub struct InPlaceSed<'a> {
    pub files: Vec<&'a str>,
    /// The suffix for the name of each file's backup, or an empty string for no backups.
    pub backup_suffix: &'a str,
    sed: Sed,
}

impl<'a> InPlaceSed<'a> {
    /// Returns whether sed's arguments include `-i`.
    pub fn is_requested(args: &[String]) -> bool {
        parse_options(args).is_ok_and(|options| options.has('i'))
    }

    pub fn parse(args: &'a [String]) -> Result<Self, String> {
        let mut options = parse_options(args)?;
        let backup_suffix = options.value('i').unwrap_or_default();
        if backup_suffix.contains(['*', '/']) {
            return Err("sed: this console does not support * or / in the suffix of -i".to_owned());
        }
        Ok(InPlaceSed {
            sed: Sed::new(&mut options)?,
            files: options.operands,
            backup_suffix,
        })
    }

    /// Returns the new contents of the next file, or `None` if a `q` command has ended the script.
    pub fn edit(&mut self, text: &str) -> Option<String> {
        if self.sed.has_quit {
            return None;
        }
        // Line numbers and ranges start again in each file.
        self.sed = Sed::from_commands(std::mem::take(&mut self.sed.commands), self.sed.quiet);
        let mut edited = String::new();
        self.sed.feed(text, &mut edited);
        self.sed.finish(&mut edited);
        Some(edited)
    }
}

#[derive(Default)]
struct Sed {
    commands: Vec<EditingCommand>,
    /// For each command, the line at which its address range began, if the current line is inside that range.
    range_starts: Vec<Option<usize>>,
    /// Whether automatic printing of each line is suppressed (`-n`).
    quiet: bool,
    /// Whether each line is held back until it is known whether it is the last one, because a command uses `$`.
    looks_ahead: bool,
    line_number: usize,
    /// The input that hasn't been processed yet.
    pending_input: String,
    /// Whether the output ends with the input's unterminated last line, so that more output needs a newline first.
    owes_newline: bool,
    has_quit: bool,
}

impl Address {
    fn matches(&self, line: &str, number: usize, last: bool) -> bool {
        match self {
            Address::Line(address_line) => *address_line == number,
            Address::LastLine => last,
            Address::Pattern(pattern) => pattern.is_match(line),
            Address::Offset(_) => false,
        }
    }

    /// Returns the number of the line at which this address ends a range that began at line `start`, if that is known.
    fn end_line(&self, start: usize) -> Option<usize> {
        match self {
            Address::Line(end) => Some(*end),
            Address::Offset(lines) => Some(start.saturating_add(*lines)),
            Address::LastLine | Address::Pattern(_) => None,
        }
    }
}

impl EditingCommand {
    /// Returns whether the command's addresses match this line, and updates the start of its address range.
    fn matches(&self, start: &mut Option<usize>, line: &str, number: usize, last: bool) -> bool {
        match (&self.from, &self.to, *start) {
            (None, ..) => true,
            (Some(from), None, _) => from.matches(line, number, last),
            (Some(_), Some(to), Some(first)) => {
                let end = to.end_line(first);
                start.take_if(|_| end.map_or(to.matches(line, number, last), |end| number >= end));
                // An earlier `d` may have deleted the range's last line before this command saw it.
                end.is_none_or(|end| number <= end)
            }
            (Some(from), Some(to), None) => {
                let begins = from.matches(line, number, last);
                // A reversed range such as `5,2` selects only line 5.
                let ends = to.end_line(number).is_some_and(|end| end <= number)
                    || last && matches!(to, Address::LastLine);
                *start = (begins && !ends).then_some(number);
                begins
            }
        }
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
    /// Parses the script. Removes it from the operands of `options` unless it is given with `-e`.
    fn new(options: &mut ParsedArgs<'_>) -> Result<Sed, String> {
        let mut expressions: Vec<&str> = options.values('e').collect();
        if expressions.is_empty() {
            if options.operands.is_empty() {
                return Err(script::USAGE.to_owned());
            }
            expressions.push(options.operands.remove(0));
        }
        let syntax = if options.has('E') || options.has('r') {
            Syntax::Extended
        } else {
            Syntax::Basic
        };
        let commands = script::parse(&expressions, syntax)?;
        Ok(Sed::from_commands(commands, options.has('n')))
    }

    fn from_commands(commands: Vec<EditingCommand>, quiet: bool) -> Sed {
        // The range `0,/PATTERN/` has begun before the first line.
        let starts = commands.iter();
        let starts =
            starts.map(|command| matches!(command.from, Some(Address::Line(0))).then_some(0));
        let is_last = |address: &Option<Address>| matches!(address, Some(Address::LastLine));
        let uses_last = |command: &EditingCommand| is_last(&command.from) || is_last(&command.to);
        Sed {
            range_starts: starts.collect(),
            looks_ahead: commands.iter().any(uses_last),
            commands,
            quiet,
            ..Sed::default()
        }
    }

    /// Runs the script on one line of input, which includes its newline if it has one.
    fn run_cycle(&mut self, input: &str, last: bool, out: &mut String) {
        if self.has_quit {
            return;
        }
        self.line_number += 1;
        let is_terminated = input.ends_with('\n');
        let mut line = input.strip_suffix('\n').unwrap_or(input).to_owned();
        let mut print = |text: &str, is_terminated: bool| {
            let owes_newline = std::mem::replace(&mut self.owes_newline, !is_terminated);
            out.extend(owes_newline.then_some('\n'));
            out.push_str(text);
            out.extend(is_terminated.then_some('\n'));
        };
        let (mut next, mut appended, mut prints_line) = (0, Vec::new(), !self.quiet);
        while let Some(command) = self.commands.get(next) {
            let start = &mut self.range_starts[next];
            let applies =
                command.matches(start, &line, self.line_number, last) != command.is_negated;
            next += 1;
            match &command.function {
                Function::Block(end) => next = if applies { next } else { *end },
                _ if !applies => {}
                Function::Print => print(&line, is_terminated),
                Function::Insert(text) => print(text, true),
                Function::Append(text) => appended.push(text),
                Function::Delete | Function::Change(_) => {
                    // A whole range is replaced by one copy of the text.
                    if let (Function::Change(text), None) = (&command.function, start) {
                        print(text, true);
                    }
                    prints_line = false;
                    break;
                }
                Function::Quit => {
                    self.has_quit = true;
                    break;
                }
                Function::Substitute(substitution) => {
                    if let Some(new) = substitution.apply(&line) {
                        line = new;
                        if substitution.prints {
                            print(&line, is_terminated);
                        }
                    }
                }
            }
        }
        if prints_line {
            print(&line, is_terminated || self.has_quit);
        }
        appended.into_iter().for_each(|text| print(text, true));
    }
}

impl Filter for Sed {
    fn feed(&mut self, text: &str, out: &mut String) {
        let input = std::mem::take(&mut self.pending_input) + text;
        let mut lines = input.split_inclusive('\n').peekable();
        while let Some(line) = lines.next() {
            if lines.peek().is_some() || line.ends_with('\n') && !self.looks_ahead {
                self.run_cycle(line, false, out);
            } else {
                line.clone_into(&mut self.pending_input);
            }
        }
    }

    /// Returns `false`, because sed has to see whether the last line ends with a newline.
    fn is_line_based(&self) -> bool {
        false
    }

    fn finish(&mut self, out: &mut String) {
        let line = std::mem::take(&mut self.pending_input);
        if !line.is_empty() {
            self.run_cycle(&line, true, out);
        }
    }
}
