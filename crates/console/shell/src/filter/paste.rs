//! The `paste` filter, which merges the lines of its input files.

use super::{Filter, FilterProcess, print_line, wrap_filter};
use crate::escapes::control_char;
use crate::options::OptionSpec;

const OPTIONS: OptionSpec = OptionSpec {
    flags: "s",
    flags_with_value: "d",
    long: &[("serial", 's'), ("delimiters", 'd')],
};

struct Paste {
    /// Whether each file becomes one output line (`-s`) instead of a column.
    serial: bool,
    /// The column delimiters (`-d`), used cyclically. Never empty.
    delimiters: Vec<String>,
    /// For each output column, the index of its input in `file_lines`. All `-` (stdin) columns use the same index.
    column_files: Vec<usize>,
    /// The lines read so far from each input file.
    file_lines: Vec<Vec<String>>,
}

pub(super) fn paste(args: &[String]) -> Result<FilterProcess, String> {
    let mut options = OPTIONS.parse("paste", args)?;
    if options.operands.is_empty() {
        options.operands.push("-");
    }
    let names = &options.operands;
    let input = names.iter().position(|name| *name == "-");
    let index = |(index, name): (usize, &&str)| input.filter(|_| *name == "-").unwrap_or(index);
    let paste = Paste {
        serial: options.has('s'),
        delimiters: parse_delimiters(options.value('d').unwrap_or("\t"))?,
        column_files: names.iter().enumerate().map(index).collect(),
        file_lines: vec![Vec::new()],
    };
    wrap_filter(paste, names)
}

fn parse_delimiters(list: &str) -> Result<Vec<String>, String> {
    let mut all = Vec::new();
    let mut rest = list.chars();
    while let Some(c) = rest.next() {
        all.push(match (c, if c == '\\' { rest.next() } else { None }) {
            ('\\', None) => {
                return Err("paste: double a backslash to use it as a delimiter".to_owned());
            }
            (_, Some('0')) => String::new(),
            (_, Some(c)) if c != 'a' => control_char(c).unwrap_or(c).to_string(),
            (_, Some(c)) | (c, None) => c.to_string(),
        });
    }
    all.resize(all.len().max(1), String::new());
    Ok(all)
}

impl Filter for Paste {
    fn feed(&mut self, line: &str, _: &mut String) {
        if let Some(lines) = self.file_lines.last_mut() {
            lines.push(line.to_owned());
        }
    }

    fn next_file(&mut self) {
        self.file_lines.push(Vec::new());
    }

    fn finish(&mut self, out: &mut String) {
        let mut files: Vec<_> = self.file_lines.iter().map(|lines| lines.iter()).collect();
        let mut join = |parts: Vec<Option<&String>>| {
            let mut delimiters = self.delimiters.iter().cycle();
            let mut line = String::new();
            for (index, part) in parts.into_iter().enumerate() {
                line.extend((index > 0).then(|| delimiters.next()).flatten().cloned());
                line.extend(part.cloned());
            }
            print_line(&line, out);
        };
        let columns = self.column_files.iter();
        if self.serial {
            return columns.for_each(|file| join(files[*file].by_ref().map(Some).collect()));
        }
        loop {
            let row: Vec<_> = columns.clone().map(|file| files[*file].next()).collect();
            if row.iter().all(Option::is_none) {
                return;
            }
            join(row);
        }
    }
}
