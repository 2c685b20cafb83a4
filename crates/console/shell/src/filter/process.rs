//! `FilterProcess`: a running text filter, such as `grep`, that reads from standard input or from files.

use super::{ExitCodeAndError, Filter, ReadFile};
use std::fmt;

/// Filters that are limited to one input file here. This shell concatenates multiple files, which would give wrong
/// output for these tools: the real `grep`, for example, prefixes each match with its file name.
const SINGLE_FILE_FILTERS: [&str; 9] = [
    "grep", "egrep", "fgrep", "head", "tail", "wc", "uniq", "base64", "hexdump",
];

/// Filters that exit with status 2 instead of 1 if a file can't be read.
const EXIT_2_ON_READ_ERROR: [&str; 7] = ["grep", "egrep", "fgrep", "sort", "sed", "awk", "jq"];

/// Filters that print nothing if one of their files cannot be read.
const ABORT_ON_READ_ERROR: [&str; 2] = ["sort", "paste"];

pub struct FilterProcess {
    name: String,
    filter: Box<dyn Filter>,
    /// The names of the input files. If the list is empty or has only `-`, standard input is processed as it arrives.
    file_names: Vec<String>,
    /// The contents or read error of each file operand; `None` stands for standard input (`-`).
    file_contents: Vec<Option<Result<String, String>>>,
    /// The standard input received so far. Used only if the filter also has file operands, as in `cat a.txt -`.
    stdin_buffer: String,
    /// The start of an input line whose newline hasn't arrived yet.
    partial_line: String,
    /// The error messages for files that couldn't be read.
    read_errors: Vec<String>,
}

impl fmt::Debug for FilterProcess {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Tool").field(&self.name).finish()
    }
}

pub(super) fn wrap_filter(
    filter: impl Filter + 'static,
    names: &[&str],
) -> Result<FilterProcess, String> {
    Ok(FilterProcess {
        name: String::new(),
        filter: Box::new(filter),
        file_names: names.iter().map(|name| (*name).to_owned()).collect(),
        file_contents: Vec::new(),
        stdin_buffer: String::new(),
        partial_line: String::new(),
        read_errors: Vec::new(),
    })
}

impl FilterProcess {
    /// Sets the filter's name and reads its file operands, if any.
    pub(super) fn open_files(mut self, name: &str, read: ReadFile) -> Result<Self, String> {
        name.clone_into(&mut self.name);
        if self.file_names.iter().all(|file| file == "-") {
            return Ok(self);
        }
        if self.file_names.len() > 1 && SINGLE_FILE_FILTERS.contains(&name) {
            let all = self.file_names.join(" ");
            return Err(format!(
                "{name} reads only one file in this console; use cat {all} | {name} …"
            ));
        }
        let files = self.file_names.iter();
        let files = files.map(|file| (file != "-").then(|| read(file)));
        self.file_contents = files.collect();
        Ok(self)
    }

    /// Returns whether the filter reads standard input, rather than only files.
    pub fn reads_stdin(&self) -> bool {
        let has_stdin = self.file_contents.is_empty() || self.file_contents.contains(&None);
        has_stdin && self.filter.reads_input()
    }

    /// Writes `text` to the filter's standard input, and appends any resulting output to `out`.
    pub fn write_stdin(&mut self, text: &str, out: &mut String) {
        if self.file_contents.is_empty() {
            self.feed(text, out)
        } else {
            self.stdin_buffer.push_str(text)
        }
    }

    fn feed(&mut self, text: &str, out: &mut String) {
        if !self.filter.is_line_based() {
            return self.filter.feed(text, out);
        }
        self.partial_line.push_str(text);
        while let Some(end) = self.partial_line.find('\n') {
            let line: String = self.partial_line.drain(..=end).collect();
            self.filter.feed(&line[..end], out);
        }
    }

    /// Closes standard input, processes any file operands, and appends the remaining output to `out`.
    pub fn close_stdin(&mut self, out: &mut String) {
        let mut texts = Vec::new();
        for file in std::mem::take(&mut self.file_contents) {
            match file {
                Some(Ok(text)) => texts.push(text),
                Some(Err(error)) => self.read_errors.push(format!("{}: {error}", self.name)),
                None => texts.push(self.stdin_buffer.clone()),
            }
        }
        let aborts = texts.is_empty() || ABORT_ON_READ_ERROR.contains(&&self.name[..]);
        if aborts && !self.read_errors.is_empty() {
            return;
        }
        for (index, text) in texts.iter().enumerate() {
            if index > 0 {
                self.filter.next_file();
            }
            self.feed(text, out);
            // Except in `cat`, the end of a file also ends its last line.
            let is_open = !text.is_empty() && !text.ends_with('\n');
            if is_open && index + 1 < texts.len() && self.name != "cat" {
                self.feed("\n", out);
            }
        }
        if !self.partial_line.is_empty() {
            let line = std::mem::take(&mut self.partial_line);
            self.filter.feed(&line, out);
        }
        self.filter.finish(out);
    }

    pub fn exit_status(&self) -> ExitCodeAndError {
        let (code, error) = self.filter.exit_status();
        if self.read_errors.is_empty() {
            return (code, error);
        }
        let is_strict = EXIT_2_ON_READ_ERROR.contains(&&self.name[..]);
        let code = if is_strict { 2 } else { 1 };
        let all = self.read_errors.iter().cloned().chain(error);
        (code, Some(all.collect::<Vec<_>>().join("\n")))
    }
}
