//! A filter that runs, and what it reads: standard input, or files as in `grep x FILE`.

use super::{Filter, ReadFile, Verdict};
use std::fmt;

/// Filters that print something else for several files than for all their lines together, such as the names.
const ONE_AT_A_TIME: [&str; 9] = [
    "grep", "egrep", "fgrep", "head", "tail", "wc", "uniq", "base64", "hexdump",
];

/// Filters whose exit code is 2 if a file cannot be read.
const STRICT: [&str; 7] = ["grep", "egrep", "fgrep", "sort", "sed", "awk", "jq"];

/// Filters that print nothing if one of their files cannot be read.
const NEED_ALL: [&str; 2] = ["sort", "paste"];

pub struct Tool {
    name: String,
    filter: Box<dyn Filter>,
    /// The names of its files. Without any but `-` it reads standard input as it comes.
    names: Vec<String>,
    /// The texts of its files, or why one cannot be read; `None` is standard input.
    files: Vec<Option<Result<String, String>>>,
    /// Standard input, if there are files.
    input: String,
    /// The beginning of a line whose end has not arrived.
    begun: String,
    /// What could not be read.
    failures: Vec<String>,
}

impl fmt::Debug for Tool {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Tool").field(&self.name).finish()
    }
}

pub(super) fn tool(filter: impl Filter + 'static, names: &[&str]) -> Result<Tool, String> {
    Ok(Tool {
        name: String::new(),
        filter: Box::new(filter),
        names: names.iter().map(|name| (*name).to_owned()).collect(),
        files: Vec::new(),
        input: String::new(),
        begun: String::new(),
        failures: Vec::new(),
    })
}

impl Tool {
    /// Opens its files, if it was given any.
    pub(super) fn with_files(mut self, name: &str, read: ReadFile) -> Result<Tool, String> {
        name.clone_into(&mut self.name);
        if self.names.iter().all(|file| file == "-") {
            return Ok(self);
        }
        if self.names.len() > 1 && ONE_AT_A_TIME.contains(&name) {
            let all = self.names.join(" ");
            return Err(format!(
                "{name} reads only one file in this console; use cat {all} | {name} …"
            ));
        }
        let files = self.names.iter();
        let files = files.map(|file| (file != "-").then(|| read(file)));
        self.files = files.collect();
        Ok(self)
    }

    /// Whether it reads standard input, and not only files.
    pub fn awaits_input(&self) -> bool {
        self.files.is_empty() || self.files.contains(&None)
    }

    /// More of standard input has arrived.
    pub fn read(&mut self, text: &str, out: &mut String) {
        match self.files.is_empty() {
            true => self.feed(text, out),
            false => self.input.push_str(text),
        }
    }

    fn feed(&mut self, text: &str, out: &mut String) {
        if !self.filter.is_by_line() {
            return self.filter.read(text, out);
        }
        self.begun.push_str(text);
        while let Some(end) = self.begun.find('\n') {
            let line: String = self.begun.drain(..=end).collect();
            self.filter.read(&line[..end], out);
        }
    }

    /// Standard input has ended.
    pub fn end(&mut self, out: &mut String) {
        let mut texts = Vec::new();
        for file in std::mem::take(&mut self.files) {
            match file {
                Some(Ok(text)) => texts.push(text),
                Some(Err(why)) => self.failures.push(format!("{}: {why}", self.name)),
                None => texts.push(self.input.clone()),
            }
        }
        if !self.failures.is_empty() && (texts.is_empty() || NEED_ALL.contains(&&self.name[..])) {
            return;
        }
        for (place, text) in texts.iter().enumerate() {
            if place > 0 {
                self.filter.next_file();
            }
            self.feed(text, out);
            // A line ends where its file ends.
            let is_open = !text.is_empty() && !text.ends_with('\n');
            if is_open && place + 1 < texts.len() && self.name != "cat" {
                self.feed("\n", out);
            }
        }
        if !self.begun.is_empty() {
            self.filter.read(&std::mem::take(&mut self.begun), out);
        }
        self.filter.end(out);
    }

    pub fn verdict(&self) -> Verdict {
        let (code, why) = self.filter.verdict();
        if self.failures.is_empty() {
            return (code, why);
        }
        let is_strict = STRICT.contains(&&self.name[..]);
        let code = if is_strict { 2 } else { 1 };
        let all = self.failures.iter().cloned().chain(why);
        (code, Some(all.collect::<Vec<_>>().join("\n")))
    }
}
