//! The `cut` filter, which selects fields or characters from each line.

use super::{Filter, FilterProcess, print_line, wrap_filter};
use crate::options::OptionSpec;

const OPTIONS: OptionSpec = OptionSpec {
    flags: "s",
    flags_with_value: "dfcb",
    long: &[
        ("delimiter", 'd'),
        ("fields", 'f'),
        ("characters", 'c'),
        ("bytes", 'b'),
        ("only-delimited", 's'),
    ],
};

struct Cut {
    /// The inclusive, one-based ranges of fields or characters to print.
    ranges: Vec<(usize, usize)>,
    /// The field delimiter (`-d`), or `None` when selecting characters (`-c`).
    delimiter: Option<char>,
    /// Whether to omit lines that contain no delimiter (`-s`).
    only_delimited: bool,
}

/// Parses a comma-separated list of ranges, such as `1,2-3,4-`, into inclusive bounds.
fn parse_ranges(text: &str) -> Option<Vec<(usize, usize)>> {
    let range = |part: &str| {
        let (first, last) = part.split_once('-').unwrap_or((part, part));
        let number = |text: &str, missing: usize| match text {
            "" => Some(missing),
            text => text.parse().ok().filter(|number| *number > 0),
        };
        let range = (number(first, 1)?, number(last, usize::MAX)?);
        (part != "-" && !part.is_empty() && range.0 <= range.1).then_some(range)
    };
    text.split(',').map(range).collect()
}

pub(super) fn cut(args: &[String]) -> Result<FilterProcess, String> {
    let options = OPTIONS.parse("cut", args)?;
    let usage = || "usage: cut -d CHARACTER -f NUMBERS, or cut -c NUMBERS".to_owned();
    let chars = options.value('c').or(options.value('b'));
    let list = match (chars, options.value('f')) {
        (Some(list), None) | (None, Some(list)) => list,
        _ => return Err(usage()),
    };
    let mut delimiter = options.value('d').unwrap_or("\t").chars();
    let (first, more) = (delimiter.next(), delimiter.next());
    if more.is_some() || first.is_none() {
        return Err("cut: the delimiter must be a single character".to_owned());
    }
    let cut = Cut {
        ranges: parse_ranges(list).ok_or_else(usage)?,
        delimiter: first.filter(|_| chars.is_none()),
        only_delimited: options.has('s'),
    };
    wrap_filter(cut, &options.operands)
}

impl Filter for Cut {
    fn feed(&mut self, line: &str, out: &mut String) {
        let chosen = |index: usize| {
            let mut ranges = self.ranges.iter();
            ranges.any(|(first, last)| (*first..=*last).contains(&(index + 1)))
        };
        let Some(delimiter) = self.delimiter else {
            let kept = line.chars().enumerate().filter(|(index, _)| chosen(*index));
            return print_line(&kept.map(|(_, c)| c).collect::<String>(), out);
        };
        if !line.contains(delimiter) {
            if !self.only_delimited {
                print_line(line, out);
            }
            return;
        }
        let fields = line.split(delimiter).enumerate();
        let kept = fields.filter(|(index, _)| chosen(*index));
        let kept: Vec<&str> = kept.map(|(_, field)| field).collect();
        print_line(&kept.join(&delimiter.to_string()), out);
    }
}
