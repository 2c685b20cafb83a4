//! `paste`.

use super::{Filter, Tool, print, tool};
use crate::options::KnownOptions;

const KNOWN: KnownOptions = KnownOptions {
    flags: "s",
    valued: "d",
    long: &[("serial", 's'), ("delimiters", 'd')],
};

struct Paste {
    /// Whether each file becomes a line (`-s`), and not a column.
    serial: bool,
    /// What stands between two parts of a line, used in turn. At least one.
    between: Vec<String>,
    /// For each column, its place in `files`. Those that read standard input share the first of them.
    columns: Vec<usize>,
    /// The lines of each file that has ended, and of the one that is being read.
    files: Vec<Vec<String>>,
}

pub(super) fn paste(words: &[String]) -> Result<Tool, String> {
    let mut options = KNOWN.read("paste", words)?;
    if options.rest.is_empty() {
        options.rest.push("-");
    }
    let names = &options.rest;
    let input = names.iter().position(|name| *name == "-");
    let place = |(place, name): (usize, &&str)| input.filter(|_| *name == "-").unwrap_or(place);
    let paste = Paste {
        serial: options.has('s'),
        between: delimiters(options.value('d').unwrap_or("\t"))?,
        columns: names.iter().enumerate().map(place).collect(),
        files: vec![Vec::new()],
    };
    tool(paste, names)
}

fn delimiters(list: &str) -> Result<Vec<String>, String> {
    let mut all = Vec::new();
    let mut rest = list.chars();
    while let Some(c) = rest.next() {
        all.push(match (c, if c == '\\' { rest.next() } else { None }) {
            ('\\', None) => {
                return Err("paste: double a backslash to use it as a delimiter".to_owned());
            }
            (_, Some('n')) => "\n".to_owned(),
            (_, Some('t')) => "\t".to_owned(),
            (_, Some('r')) => "\r".to_owned(),
            (_, Some('0')) => String::new(),
            (_, Some(c)) | (c, None) => c.to_string(),
        });
    }
    all.resize(all.len().max(1), String::new());
    Ok(all)
}

impl Filter for Paste {
    fn read(&mut self, line: &str, _: &mut String) {
        if let Some(lines) = self.files.last_mut() {
            lines.push(line.to_owned());
        }
    }

    fn next_file(&mut self) {
        self.files.push(Vec::new());
    }

    fn end(&mut self, out: &mut String) {
        let mut files: Vec<_> = self.files.iter().map(|lines| lines.iter()).collect();
        let mut join = |parts: Vec<Option<&String>>| {
            let mut between = self.between.iter().cycle();
            let mut line = String::new();
            for (place, part) in parts.into_iter().enumerate() {
                line.extend((place > 0).then(|| between.next()).flatten().cloned());
                line.extend(part.cloned());
            }
            print(&line, out);
        };
        let columns = self.columns.iter();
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
