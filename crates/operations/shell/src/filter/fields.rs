//! `cut`.

use super::{Filter, Tool, print, tool};
use crate::options::KnownOptions;

const KNOWN: KnownOptions = KnownOptions {
    flags: "s",
    valued: "dfcb",
    long: &[
        ("delimiter", 'd'),
        ("fields", 'f'),
        ("characters", 'c'),
        ("bytes", 'b'),
        ("only-delimited", 's'),
    ],
};

struct Cut {
    /// The fields or characters to print: the first and the last of each range, counted from 1.
    ranges: Vec<(usize, usize)>,
    /// The delimiter of fields (`-d`); `None` if characters are counted (`-c`).
    between: Option<char>,
    /// Whether to leave out lines without a delimiter (`-s`).
    strict: bool,
}

/// Parses `1`, `2-3`, `4-` and lists of them.
fn ranges(text: &str) -> Option<Vec<(usize, usize)>> {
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

pub(super) fn cut(words: &[String]) -> Result<Tool, String> {
    let options = KNOWN.read("cut", words)?;
    let usage = || "usage: cut -d CHARACTER -f NUMBERS, or cut -c NUMBERS".to_owned();
    let letters = options.value('c').or(options.value('b'));
    let which = match (letters, options.value('f')) {
        (Some(which), None) | (None, Some(which)) => which,
        _ => return Err(usage()),
    };
    let mut between = options.value('d').unwrap_or("\t").chars();
    let (first, more) = (between.next(), between.next());
    if more.is_some() || first.is_none() {
        return Err("cut: the delimiter must be a single character".to_owned());
    }
    let cut = Cut {
        ranges: ranges(which).ok_or_else(usage)?,
        between: first.filter(|_| letters.is_none()),
        strict: options.has('s'),
    };
    tool(cut, &options.rest)
}

impl Filter for Cut {
    fn read(&mut self, line: &str, out: &mut String) {
        let chosen = |place: usize| {
            let mut ranges = self.ranges.iter();
            ranges.any(|(first, last)| (*first..=*last).contains(&(place + 1)))
        };
        let Some(between) = self.between else {
            let kept = line.chars().enumerate().filter(|(place, _)| chosen(*place));
            return print(&kept.map(|(_, c)| c).collect::<String>(), out);
        };
        if !line.contains(between) {
            if !self.strict {
                print(line, out);
            }
            return;
        }
        let fields = line.split(between).enumerate();
        let kept = fields.filter(|(place, _)| chosen(*place));
        let kept: Vec<&str> = kept.map(|(_, field)| field).collect();
        print(&kept.join(&between.to_string()), out);
    }
}
