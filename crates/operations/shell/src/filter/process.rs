//! A filter that runs, and what it reads: standard input, or files as in `grep x FILE`.

use super::{ExitStatus, Filter, ReadFile};
use std::fmt;

/// Filters that print something else for several files than for all their lines together, such as the names.
const SINGLE_FILE_FILTERS: [&str; 9] = [
    "grep", "egrep", "fgrep", "head", "tail", "wc", "uniq", "base64", "hexdump",
];

/// Filters whose exit code is 2 if a file cannot be read.
const EXIT_2_ON_READ_ERROR: [&str; 7] = ["grep", "egrep", "fgrep", "sort", "sed", "awk", "jq"];

/// Filters that print nothing if one of their files cannot be read.
const ABORT_ON_READ_ERROR: [&str; 2] = ["sort", "paste"];

pub struct FilterProcess {
    name: String,
    filter: Box<dyn Filter>,
    /// The names of its files. Without any but `-` it reads standard input as it comes.
    file_names: Vec<String>,
    /// The texts of its files, or why one cannot be read; `None` is standard input.
    files: Vec<Option<Result<String, String>>>,
    /// Standard input, if there are files.
    stdin: String,
    /// The beginning of a line whose end has not arrived.
    partial_line: String,
    /// What could not be read.
    read_errors: Vec<String>,
}

impl fmt::Debug for FilterProcess {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Tool").field(&self.name).finish()
    }
}

pub(super) fn spawn(
    filter: impl Filter + 'static,
    names: &[&str],
) -> Result<FilterProcess, String> {
    Ok(FilterProcess {
        name: String::new(),
        filter: Box::new(filter),
        file_names: names.iter().map(|name| (*name).to_owned()).collect(),
        files: Vec::new(),
        stdin: String::new(),
        partial_line: String::new(),
        read_errors: Vec::new(),
    })
}

impl FilterProcess {
    /// Opens its files, if it was given any.
    pub(super) fn open_files(
        mut self,
        name: &str,
        read: ReadFile,
    ) -> Result<FilterProcess, String> {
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
        self.files = files.collect();
        Ok(self)
    }

    /// Whether it reads standard input, and not only files.
    pub fn awaits_input(&self) -> bool {
        self.files.is_empty() || self.files.contains(&None)
    }

    /// More of standard input has arrived.
    pub fn write_stdin(&mut self, text: &str, out: &mut String) {
        if self.files.is_empty() {
            self.feed(text, out)
        } else {
            self.stdin.push_str(text)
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

    /// Standard input has ended.
    pub fn close_stdin(&mut self, out: &mut String) {
        let mut texts = Vec::new();
        for file in std::mem::take(&mut self.files) {
            match file {
                Some(Ok(text)) => texts.push(text),
                Some(Err(why)) => self.read_errors.push(format!("{}: {why}", self.name)),
                None => texts.push(self.stdin.clone()),
            }
        }
        if !self.read_errors.is_empty()
            && (texts.is_empty() || ABORT_ON_READ_ERROR.contains(&&self.name[..]))
        {
            return;
        }
        for (index, text) in texts.iter().enumerate() {
            if index > 0 {
                self.filter.next_file();
            }
            self.feed(text, out);
            // A line ends where its file ends.
            let is_open = !text.is_empty() && !text.ends_with('\n');
            if is_open && index + 1 < texts.len() && self.name != "cat" {
                self.feed("\n", out);
            }
        }
        if !self.partial_line.is_empty() {
            self.filter
                .feed(&std::mem::take(&mut self.partial_line), out);
        }
        self.filter.finish(out);
    }

    pub fn exit_status(&self) -> ExitStatus {
        let (code, why) = self.filter.exit_status();
        if self.read_errors.is_empty() {
            return (code, why);
        }
        let is_strict = EXIT_2_ON_READ_ERROR.contains(&&self.name[..]);
        let code = if is_strict { 2 } else { 1 };
        let all = self.read_errors.iter().cloned().chain(why);
        (code, Some(all.collect::<Vec<_>>().join("\n")))
    }
}
