//! Filters that work line by line: `head`, `tail`, `sort`, `uniq`.

use super::bytes::whole;
use super::{Filter, Tool, print, tool};
use crate::options::KnownOptions;
use quorum_base::SharedSort;
use std::cmp::Ordering;
use std::collections::VecDeque;

const ENDS: KnownOptions = KnownOptions {
    flags: "q",
    valued: "n",
    long: &[("lines", 'n'), ("quiet", 'q')],
};

/// Which lines `head` and `tail` print as they come.
enum Shown {
    /// `head -n 3`: this many more.
    First(usize),
    /// `head -n -3`: all but this many at the end, and the lines that may be among those.
    AllButLast(usize, VecDeque<String>),
    /// `tail -n +3`: all from this line on, counted from the next one.
    From(usize),
}

pub(super) fn head_or_tail(name: &str, words: &[String]) -> Result<Tool, String> {
    // `-3` is `-n 3`.
    let mut words = words.to_vec();
    if let Some(first) = words.first_mut()
        && let Some(number) = first.strip_prefix('-')
        && number.starts_with(|c: char| c.is_ascii_digit())
    {
        *first = format!("-n{number}");
    }
    let options = ENDS.read(name, &words)?;
    let number = options.value('n').unwrap_or("10");
    let (sign, digits) = match number.strip_prefix(['+', '-']) {
        Some(digits) => (&number[..1], digits),
        None => ("", number),
    };
    let number = digits.parse();
    let number: usize = number.map_err(|_| format!("usage: {name} [-n NUMBER]"))?;
    let shown = match (name, sign) {
        ("head", "-") => Shown::AllButLast(number, VecDeque::new()),
        ("head", _) => Shown::First(number),
        (_, "+") => Shown::From(number),
        _ => {
            return whole(&options.rest, move |text, out| {
                let lines: Vec<&str> = text.split_terminator('\n').collect();
                let last = &lines[lines.len().saturating_sub(number)..];
                last.iter().for_each(|line| print(line, out));
                (0, None)
            });
        }
    };
    tool(shown, &options.rest)
}

impl Filter for Shown {
    fn read(&mut self, line: &str, out: &mut String) {
        match self {
            Shown::First(0) => {}
            Shown::First(left) => {
                *left -= 1;
                print(line, out);
            }
            Shown::AllButLast(number, kept) => {
                kept.push_back(line.to_owned());
                if kept.len() > *number {
                    kept.pop_front().iter().for_each(|line| print(line, out));
                }
            }
            Shown::From(0 | 1) => print(line, out),
            Shown::From(left) => *left -= 1,
        }
    }
}

const SORT: KnownOptions = KnownOptions {
    flags: "rnuV",
    valued: "kt",
    long: &[
        ("reverse", 'r'),
        ("numeric-sort", 'n'),
        ("unique", 'u'),
        ("key", 'k'),
        ("field-separator", 't'),
    ],
};

struct Sort {
    /// `-r`, which also reverses the order of lines whose keys are equal, and the `r` of a key, which does not.
    reversed: bool,
    key_reversed: bool,
    by_number: bool,
    once: bool,
    /// The first and the last field to compare (`-k`).
    key: Option<(usize, usize)>,
    between: Option<char>,
}

pub(super) fn sort(words: &[String]) -> Result<Tool, String> {
    let options = SORT.read("sort", words)?;
    if options.has('V') || options.all('k').count() > 1 {
        return Err("this console's sort supports -r, -n, -u, and one -k with -t".to_owned());
    }
    let key = options.value('k').unwrap_or_default();
    let numbers = key.trim_end_matches(['n', 'r']);
    let letters = &key[numbers.len()..];
    let (first, last) = numbers.split_once(',').unwrap_or((numbers, ""));
    let field = |text: &str, missing: usize| match text {
        "" => Ok(missing),
        text => text
            .parse()
            .ok()
            .filter(|number| *number > 0)
            .ok_or("sort: -k requires a number, or a range such as 2,3"),
    };
    let key = match numbers {
        "" => None,
        _ => Some((field(first, 1)?, field(last, usize::MAX)?)),
    };
    let between = options.value('t').map(|text| {
        let mut letters = text.chars();
        letters.next().filter(|_| letters.next().is_none())
    });
    let sort = Sort {
        reversed: options.has('r'),
        // A key with letters of its own does not take over the options.
        key_reversed: letters.contains('r') || letters.is_empty() && options.has('r'),
        by_number: letters.contains('n') || letters.is_empty() && options.has('n'),
        once: options.has('u'),
        key,
        between: match between {
            Some(None) => return Err("sort: -t requires a single character".to_owned()),
            between => between.flatten(),
        },
    };
    whole(&options.rest, move |text, out| {
        let mut lines: Vec<&str> = text.split_terminator('\n').collect();
        // If the keys are equal, the whole lines are compared, except with `-u`, which keeps one line for each key.
        lines.shared_sort_by(|one, other| match sort.once {
            true => sort.order(one, other),
            false => sort
                .order(one, other)
                .then(reverse_if(sort.reversed, one.cmp(other))),
        });
        if sort.once {
            lines.dedup_by(|one, other| sort.order(one, other).is_eq());
        }
        lines.iter().for_each(|line| print(line, out));
        (0, None)
    })
}

impl Sort {
    fn key<'l>(&self, line: &'l str) -> &'l str {
        let Some((first, last)) = self.key else {
            return line;
        };
        // Where each field ends. Without a separator the blanks before a field are part of it.
        let mut ends = Vec::new();
        let mut inside = false;
        for (at, c) in line.char_indices() {
            match self.between {
                Some(between) if c == between => ends.push(at),
                Some(_) => {}
                None if c.is_whitespace() && inside => {
                    ends.push(at);
                    inside = false;
                }
                None => inside |= !c.is_whitespace(),
            }
        }
        ends.push(line.len());
        let skip = self.between.map_or(0, char::len_utf8);
        let from = match first {
            1 => 0,
            first => ends.get(first - 2).map_or(line.len(), |end| end + skip),
        };
        let to = last.checked_sub(1).and_then(|last| ends.get(last));
        let to = to.copied().unwrap_or(line.len());
        &line[from.min(line.len())..to.max(from).min(line.len())]
    }

    fn order(&self, one: &str, other: &str) -> Ordering {
        let (one, other) = (self.key(one), self.key(other));
        let order = match self.by_number {
            true => number(one).total_cmp(&number(other)),
            false => one.cmp(other),
        };
        reverse_if(self.key_reversed, order)
    }
}

fn reverse_if(reversed: bool, order: Ordering) -> Ordering {
    if reversed { order.reverse() } else { order }
}

/// The number at the beginning of a text, or 0.
fn number(text: &str) -> f64 {
    let text = text.trim_start();
    let end = text
        .char_indices()
        .find(|(at, c)| !(c.is_ascii_digit() || *c == '.' || *c == '-' && *at == 0));
    let end = end.map_or(text.len(), |(at, _)| at);
    text[..end].parse().unwrap_or(0.0)
}

const UNIQ: KnownOptions = KnownOptions {
    flags: "cdu",
    valued: "",
    long: &[("count", 'c'), ("repeated", 'd'), ("unique", 'u')],
};

/// The latest line, how often it came in a row, and which of `-c`, `-d` and `-u` are given.
struct Uniq(Option<(String, u64)>, [bool; 3]);

pub(super) fn uniq(words: &[String]) -> Result<Tool, String> {
    let options = UNIQ.read("uniq", words)?;
    let given = ['c', 'd', 'u'].map(|letter| options.has(letter));
    tool(Uniq(None, given), &options.rest)
}

impl Filter for Uniq {
    fn read(&mut self, line: &str, out: &mut String) {
        match &mut self.0 {
            Some((before, count)) if before == line => *count += 1,
            _ => {
                self.end(out);
                self.0 = Some((line.to_owned(), 1));
            }
        }
    }

    fn end(&mut self, out: &mut String) {
        let Some((line, count)) = self.0.take() else {
            return;
        };
        let [counts, repeated, single] = self.1;
        match (repeated && count == 1) || (single && count > 1) {
            true => {}
            false if counts => print(&format!("{count:>7} {line}"), out),
            false => print(&line, out),
        }
    }
}
