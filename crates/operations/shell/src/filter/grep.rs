//! `grep`, `egrep`, `fgrep`.

use super::regular::{Syntax, pattern};
use super::{Filter, Tool, Verdict, print, tool};
use crate::options::KnownOptions;
use regex_lite::Regex;
use std::collections::VecDeque;

const KNOWN: KnownOptions = KnownOptions {
    flags: "vicEFPGowqnxsha",
    valued: "emABC",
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
    /// The options `-v`, `-c`, `-o`, `-q`, `-n` and `-w`, in this order.
    inverted: bool,
    counts: bool,
    only: bool,
    quiet: bool,
    numbered: bool,
    words: bool,
    /// How many lines to find at most (`-m`).
    most: usize,
    /// How many lines to print before and after each match (`-B`, `-A`).
    around: (usize, usize),
    found: usize,
    number: u64,
    /// The latest lines that were not printed, for `-B`, and how many lines are still to be printed for `-A`.
    before: VecDeque<(u64, String)>,
    after: usize,
    /// The number of the last line that was printed.
    shown: u64,
}

pub(super) fn grep(name: &str, words: &[String]) -> Result<Tool, String> {
    let mut options = KNOWN.read("grep", words)?;
    let usage = "usage: grep [-v] [-i] [-c] [-o] [-w] [-n] [-q] [-E] PATTERN [FILE]";
    let mut texts: Vec<&str> = options.all('e').collect();
    if texts.is_empty() {
        if options.rest.is_empty() {
            return Err(usage.to_owned());
        }
        texts.push(options.rest.remove(0));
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
    let around = number('C')?.unwrap_or(0);
    let patterns = texts.iter().flat_map(|text| text.split('\n'));
    let (any_case, whole) = (options.has('i'), options.has('x'));
    let patterns = patterns.map(|text| pattern("grep", text, syntax, any_case, whole));
    let grep = Grep {
        patterns: patterns.collect::<Result<_, String>>()?,
        inverted: options.has('v'),
        counts: options.has('c'),
        only: options.has('o'),
        quiet: options.has('q'),
        numbered: options.has('n'),
        words: options.has('w'),
        most: number('m')?.unwrap_or(usize::MAX),
        around: (
            number('B')?.unwrap_or(around),
            number('A')?.unwrap_or(around),
        ),
        ..Grep::default()
    };
    tool(grep, &options.rest)
}

impl Grep {
    /// All matches in a line, from left to right.
    fn matches<'l>(&self, line: &'l str) -> Vec<&'l str> {
        let mut found = Vec::new();
        let mut from = 0;
        while from <= line.len() {
            let all = self.patterns.iter().filter_map(|it| it.find_at(line, from));
            // The leftmost match, and the longest of those that begin there.
            let Some(next) = all.min_by_key(|it| (it.start(), usize::MAX - it.end())) else {
                break;
            };
            let is_word = |c: Option<char>| c.is_some_and(|c| c.is_alphanumeric() || c == '_');
            let alone = !is_word(line[..next.start()].chars().next_back())
                && !is_word(line[next.end()..].chars().next());
            let fits = !self.words || alone;
            if fits {
                found.push(next.as_str());
            }
            let second = next.start() + 1;
            from = match fits && !next.is_empty() {
                true => next.end(),
                false => line.ceil_char_boundary(second).max(second),
            };
        }
        found
    }

    fn show(&mut self, number: u64, line: &str, sign: char, out: &mut String) {
        if self.around != (0, 0) && self.shown > 0 && number > self.shown + 1 {
            print("--", out);
        }
        self.shown = number;
        if self.numbered {
            out.push_str(&format!("{number}{sign}"));
        }
        print(line, out);
    }
}

impl Filter for Grep {
    fn read(&mut self, line: &str, out: &mut String) {
        self.number += 1;
        let silent = self.counts || self.quiet;
        let found = self.matches(line);
        if self.found >= self.most || found.is_empty() != self.inverted {
            if self.after > 0 && !silent && !self.only {
                self.after -= 1;
                self.show(self.number, line, '-', out);
            } else if self.around.0 > 0 && self.found < self.most {
                self.before.push_back((self.number, line.to_owned()));
                if self.before.len() > self.around.0 {
                    self.before.pop_front();
                }
            }
            return;
        }
        self.found += 1;
        if silent {
            return;
        }
        if self.only {
            let number = self.number;
            for found in found.into_iter().filter(|found| !found.is_empty()) {
                self.show(number, found, ':', out);
            }
            return;
        }
        for (number, line) in std::mem::take(&mut self.before) {
            self.show(number, &line, '-', out);
        }
        self.show(self.number, line, ':', out);
        self.after = self.around.1;
    }

    fn end(&mut self, out: &mut String) {
        if self.counts && !self.quiet {
            print(&self.found.to_string(), out);
        }
    }

    fn verdict(&self) -> Verdict {
        (u8::from(self.found == 0), None)
    }
}
