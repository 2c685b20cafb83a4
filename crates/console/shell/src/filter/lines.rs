//! The line-based filters `head`, `tail`, `sort` and `uniq`.

use super::bytes::buffered;
use super::{Filter, FilterProcess, print_line, wrap_filter};
use crate::options::{OptionSpec, flags_only};
use quorum_base::SharedSort;
use std::cmp::Ordering;
use std::collections::VecDeque;

const HEAD_TAIL_OPTIONS: OptionSpec = OptionSpec {
    flags: "q",
    flags_with_value: "n",
    long: &[("lines", 'n'), ("quiet", 'q')],
};

/// The state of a `head` or `tail` filter that can print lines as they arrive.
enum HeadTail {
    /// `head -n 3`: the number of lines still to print.
    First(usize),
    /// `head -n -3`: the number of trailing lines to omit, and a buffer of the most recent lines.
    AllButLast(usize, VecDeque<String>),
    /// `tail -n +3`: a countdown that drops by one for each skipped line. Printing starts when it reaches 1.
    FromLine(usize),
}

pub(super) fn head_or_tail(name: &str, args: &[String]) -> Result<FilterProcess, String> {
    // `-3` is short for `-n 3`.
    let mut args = args.to_vec();
    if let Some(first) = args.first_mut()
        && let Some(number) = first.strip_prefix('-')
        && number.starts_with(|c: char| c.is_ascii_digit())
    {
        *first = format!("-n{number}");
    }
    let options = HEAD_TAIL_OPTIONS.parse(name, &args)?;
    let number = options.value('n').unwrap_or("10");
    let (sign, digits) = match number.strip_prefix(['+', '-']) {
        Some(digits) => (&number[..1], digits),
        None => ("", number),
    };
    let number = digits.parse();
    let number: usize = number.map_err(|_| format!("usage: {name} [-n NUMBER]"))?;
    let filter = match (name, sign) {
        ("head", "-") => HeadTail::AllButLast(number, VecDeque::new()),
        ("head", _) => HeadTail::First(number),
        (_, "+") => HeadTail::FromLine(number),
        _ => {
            return buffered(&options.operands, move |text, out| {
                let lines: Vec<&str> = text.split_terminator('\n').collect();
                let last = &lines[lines.len().saturating_sub(number)..];
                last.iter().for_each(|line| print_line(line, out));
                (0, None)
            });
        }
    };
    wrap_filter(filter, &options.operands)
}

impl Filter for HeadTail {
    fn feed(&mut self, line: &str, out: &mut String) {
        match self {
            HeadTail::First(0) => {}
            HeadTail::First(left) => {
                *left -= 1;
                print_line(line, out);
            }
            HeadTail::AllButLast(number, kept) => {
                kept.push_back(line.to_owned());
                if kept.len() > *number
                    && let Some(oldest) = kept.pop_front()
                {
                    print_line(&oldest, out);
                }
            }
            HeadTail::FromLine(0 | 1) => print_line(line, out),
            HeadTail::FromLine(left) => *left -= 1,
        }
    }
}

const SORT_OPTIONS: OptionSpec = OptionSpec {
    flags: "rnuV",
    flags_with_value: "kt",
    long: &[
        ("reverse", 'r'),
        ("numeric-sort", 'n'),
        ("unique", 'u'),
        ("key", 'k'),
        ("field-separator", 't'),
    ],
};

struct Sort {
    /// Whether the global `-r` is given. Unlike a per-key `r` (`-k2r`), it also reverses lines with equal keys.
    reversed: bool,
    key_reversed: bool,
    numeric: bool,
    unique: bool,
    /// The first and last field of the sort key (`-k`), counted from 1.
    key_fields: Option<(usize, usize)>,
    separator: Option<char>,
}

pub(super) fn sort(args: &[String]) -> Result<FilterProcess, String> {
    let options = SORT_OPTIONS.parse("sort", args)?;
    if options.has('V') || options.values('k').count() > 1 {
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
    let separator = options.value('t').map(|text| {
        let mut letters = text.chars();
        letters.next().filter(|_| letters.next().is_none())
    });
    let sort = Sort {
        reversed: options.has('r'),
        // A key with its own modifiers ignores the global `-r` and `-n`.
        key_reversed: letters.contains('r') || letters.is_empty() && options.has('r'),
        numeric: letters.contains('n') || letters.is_empty() && options.has('n'),
        unique: options.has('u'),
        key_fields: key,
        separator: match separator {
            Some(None) => return Err("sort: -t requires a single character".to_owned()),
            separator => separator.flatten(),
        },
    };
    buffered(&options.operands, move |text, out| {
        let mut lines: Vec<&str> = text.split_terminator('\n').collect();
        // Ties are broken by comparing whole lines, except with `-u`, which keeps one line per key.
        lines.shared_sort_by(|a, b| {
            if sort.unique {
                sort.compare(a, b)
            } else {
                sort.compare(a, b).then(reverse_if(sort.reversed, a.cmp(b)))
            }
        });
        if sort.unique {
            lines.dedup_by(|a, b| sort.compare(a, b).is_eq());
        }
        lines.iter().for_each(|line| print_line(line, out));
        (0, None)
    })
}

impl Sort {
    fn extract_key<'l>(&self, line: &'l str) -> &'l str {
        let Some((first, last)) = self.key_fields else {
            return line;
        };
        // The end offset of each field. Without `-t`, a field includes its leading blanks.
        let mut ends = Vec::new();
        let mut inside = false;
        for (at, c) in line.char_indices() {
            match self.separator {
                Some(separator) if c == separator => ends.push(at),
                Some(_) => {}
                None if c.is_whitespace() && inside => {
                    ends.push(at);
                    inside = false;
                }
                None => inside |= !c.is_whitespace(),
            }
        }
        ends.push(line.len());
        let skip = self.separator.map_or(0, char::len_utf8);
        let from = match first {
            1 => 0,
            first => ends.get(first - 2).map_or(line.len(), |end| end + skip),
        };
        let to = last.checked_sub(1).and_then(|last| ends.get(last));
        let to = to.copied().unwrap_or(line.len());
        &line[from.min(line.len())..to.max(from).min(line.len())]
    }

    fn compare(&self, a: &str, b: &str) -> Ordering {
        let (a, b) = (self.extract_key(a), self.extract_key(b));
        let order = if self.numeric {
            leading_number(a).total_cmp(&leading_number(b))
        } else {
            a.cmp(b)
        };
        reverse_if(self.key_reversed, order)
    }
}

fn reverse_if(reversed: bool, order: Ordering) -> Ordering {
    if reversed { order.reverse() } else { order }
}

/// Parses the number at the start of `text`, or returns 0 if there is none.
fn leading_number(text: &str) -> f64 {
    let text = text.trim_start();
    let end = text
        .char_indices()
        .find(|(at, c)| !(c.is_ascii_digit() || *c == '.' || *c == '-' && *at == 0));
    let end = end.map_or(text.len(), |(at, _)| at);
    text[..end].parse().unwrap_or(0.0)
}

struct Uniq {
    /// The most recent line, and its number of consecutive occurrences.
    current: Option<(String, u64)>,
    /// Whether each of `-c`, `-d` and `-u` is given.
    flags: [bool; 3],
}

pub(super) fn uniq(args: &[String]) -> Result<FilterProcess, String> {
    let long = &[("count", 'c'), ("repeated", 'd'), ("unique", 'u')];
    let options = flags_only("cdu", long).parse("uniq", args)?;
    let (current, flags) = (None, ['c', 'd', 'u'].map(|letter| options.has(letter)));
    wrap_filter(Uniq { current, flags }, &options.operands)
}

impl Filter for Uniq {
    fn feed(&mut self, line: &str, out: &mut String) {
        match &mut self.current {
            Some((prev, count)) if prev == line => *count += 1,
            _ => {
                self.finish(out);
                self.current = Some((line.to_owned(), 1));
            }
        }
    }

    fn finish(&mut self, out: &mut String) {
        let Some((line, count)) = self.current.take() else {
            return;
        };
        let [counts, repeated, single] = self.flags;
        if (repeated && count == 1) || (single && count > 1) {
            return;
        }
        if counts {
            print_line(&format!("{count:>7} {line}"), out);
        } else {
            print_line(&line, out);
        }
    }
}
