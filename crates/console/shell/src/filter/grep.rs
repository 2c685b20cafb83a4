//! The `grep`, `egrep` and `fgrep` filters.

use super::regex_dialects::{Syntax, compile_regex};
use super::{ExitCodeAndError, Filter, FilterProcess, print_line, wrap_filter};
use crate::options::OptionSpec;
use regex_lite::Regex;
use std::collections::VecDeque;

const OPTIONS: OptionSpec = OptionSpec {
    flags: "vicEFPGowqnxsha",
    flags_with_value: "emABC",
    long: &[
        ("invert-match", 'v'),
        ("ignore-case", 'i'),
        ("count", 'c'),
        ("extended-regexp", 'E'),
        ("fixed-strings", 'F'),
        ("perl-regexp", 'P'),
        ("only-matching", 'o'),
        ("word-regexp", 'w'),
        ("quiet", 'q'),
        ("silent", 'q'),
        ("line-number", 'n'),
        ("line-regexp", 'x'),
        ("text", 'a'),
        ("regexp", 'e'),
        ("max-count", 'm'),
        ("after-context", 'A'),
        ("before-context", 'B'),
        ("context", 'C'),
    ],
};

#[derive(Default)]
struct Grep {
    patterns: Vec<Regex>,
    invert_match: bool,
    count_only: bool,
    only_matching: bool,
    quiet: bool,
    line_numbers: bool,
    whole_words: bool,
    /// The maximum number of matching lines (`-m`).
    max_count: usize,
    /// The number of context lines to print before each match (`-B`).
    lines_before: usize,
    /// The number of context lines to print after each match (`-A`).
    lines_after: usize,
    match_count: usize,
    lines_read: u64,
    /// The most recent unprinted lines with their line numbers, buffered for `-B`.
    context_buffer: VecDeque<(u64, String)>,
    after_remaining: usize,
    /// The line number of the last printed line, or 0 if there is none.
    last_printed_line_number: u64,
}

pub(super) fn grep(name: &str, args: &[String]) -> Result<FilterProcess, String> {
    let mut options = OPTIONS.parse("grep", args)?;
    let usage = "usage: grep [-v] [-i] [-c] [-o] [-w] [-n] [-q] [-E] PATTERN [FILE]";
    let mut texts: Vec<&str> = options.values('e').collect();
    if texts.is_empty() {
        if options.operands.is_empty() {
            return Err(usage.to_owned());
        }
        texts.push(options.operands.remove(0));
    }
    let syntax = match name {
        "egrep" => Syntax::Extended,
        "fgrep" => Syntax::Fixed,
        _ if options.has('F') => Syntax::Fixed,
        _ if options.has('P') => Syntax::Perl,
        _ if options.has('E') => Syntax::Extended,
        _ => Syntax::Basic,
    };
    let number = |letter: char| -> Result<Option<usize>, String> {
        let number = options.value(letter).map(str::parse).transpose();
        number.map_err(|_| format!("grep: -{letter} requires a number"))
    };
    let context = number('C')?.unwrap_or(0);
    let patterns = texts.iter().flat_map(|text| text.split('\n'));
    let (ignore_case, whole_line) = (options.has('i'), options.has('x'));
    let patterns =
        patterns.map(|text| compile_regex("grep", text, syntax, ignore_case, whole_line));
    let grep = Grep {
        patterns: patterns.collect::<Result<_, String>>()?,
        invert_match: options.has('v'),
        count_only: options.has('c'),
        only_matching: options.has('o'),
        quiet: options.has('q'),
        line_numbers: options.has('n'),
        whole_words: options.has('w'),
        max_count: number('m')?.unwrap_or(usize::MAX),
        lines_before: number('B')?.unwrap_or(context),
        lines_after: number('A')?.unwrap_or(context),
        ..Grep::default()
    };
    wrap_filter(grep, &options.operands)
}

impl Grep {
    /// Returns the non-overlapping matches in a line, from left to right.
    fn find_matches<'l>(&self, line: &'l str) -> Vec<&'l str> {
        let mut found = Vec::new();
        let mut from = 0;
        while from <= line.len() {
            let all = self.patterns.iter().filter_map(|m| m.find_at(line, from));
            // Take the leftmost-longest match among the patterns.
            let Some(next) = all.min_by_key(|m| (m.start(), usize::MAX - m.end())) else {
                break;
            };
            let is_word = |c: Option<char>| c.is_some_and(|c| c.is_alphanumeric() || c == '_');
            let is_bounded = !is_word(line[..next.start()].chars().next_back())
                && !is_word(line[next.end()..].chars().next());
            let fits = !self.whole_words || is_bounded;
            if fits {
                found.push(next.as_str());
            }
            let second = next.start() + 1;
            from = if fits && !next.is_empty() {
                next.end()
            } else {
                line.ceil_char_boundary(second).max(second)
            };
        }
        found
    }

    fn print_output_line(&mut self, number: u64, line: &str, separator: char, out: &mut String) {
        let has_context = self.lines_before > 0 || self.lines_after > 0;
        if has_context
            && self.last_printed_line_number > 0
            && number > self.last_printed_line_number + 1
        {
            print_line("--", out);
        }
        self.last_printed_line_number = number;
        if self.line_numbers {
            out.push_str(&format!("{number}{separator}"));
        }
        print_line(line, out);
    }
}

impl Filter for Grep {
    fn feed(&mut self, line: &str, out: &mut String) {
        self.lines_read += 1;
        let silent = self.count_only || self.quiet;
        let found = self.find_matches(line);
        if self.match_count >= self.max_count || found.is_empty() != self.invert_match {
            if self.after_remaining > 0 && !silent && !self.only_matching {
                self.after_remaining -= 1;
                self.print_output_line(self.lines_read, line, '-', out);
            } else if self.lines_before > 0 && self.match_count < self.max_count {
                self.context_buffer
                    .push_back((self.lines_read, line.to_owned()));
                if self.context_buffer.len() > self.lines_before {
                    self.context_buffer.pop_front();
                }
            }
            return;
        }
        self.match_count += 1;
        if silent {
            return;
        }
        if self.only_matching {
            for found in found.into_iter().filter(|found| !found.is_empty()) {
                self.print_output_line(self.lines_read, found, ':', out);
            }
            return;
        }
        for (number, line) in std::mem::take(&mut self.context_buffer) {
            self.print_output_line(number, &line, '-', out);
        }
        self.print_output_line(self.lines_read, line, ':', out);
        self.after_remaining = self.lines_after;
    }

    fn finish(&mut self, out: &mut String) {
        if self.count_only && !self.quiet {
            print_line(&self.match_count.to_string(), out);
        }
    }

    fn exit_status(&self) -> ExitCodeAndError {
        (u8::from(self.match_count == 0), None)
    }
}
