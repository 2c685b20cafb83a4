//! Text filters. Each behaves like the Linux tool of the same name, and rejects options that it doesn't support.
//! `shell.txt` and `jq.txt` in `tests/etcdctl` contain commands whose output is the same in bash.

mod awk;
mod bytes;
mod cut;
mod grep;
mod jq;
mod lines;
mod paste;
mod process;
mod regex;
mod sed;

use crate::EXIT_USAGE;
pub use process::FilterProcess;
use process::spawn;

/// The programs that can read the output of another one.
pub const FILTERS: [&str; 17] = [
    "grep", "egrep", "fgrep", "head", "tail", "wc", "sort", "uniq", "cat", "cut", "awk", "sed",
    "tr", "base64", "hexdump", "jq", "paste",
];

/// Reads a text file. The error is a message such as "a.txt: No such file or directory".
pub type ReadFile<'a> = &'a dyn Fn(&str) -> Result<String, String>;

/// The exit code and error message of a filter that can't start.
type StartError = (u8, String);

/// A tool behind a `|`, which gets its input piece by piece.
trait Filter {
    /// A line has arrived, without its `\n`; or any piece of text, if the filter does not work by line.
    fn feed(&mut self, text: &str, out: &mut String);

    fn is_line_based(&self) -> bool {
        true
    }

    /// A file has ended, and another one follows.
    fn next_file(&mut self) {}

    /// The input has ended.
    fn finish(&mut self, _out: &mut String) {}

    fn exit_status(&self) -> ExitStatus {
        (0, None)
    }
}

/// The exit code of a filter, and an error message, if there is one.
type ExitStatus = (u8, Option<String>);

fn print_line(line: &str, out: &mut String) {
    out.push_str(line);
    out.push('\n');
}

/// Starts the filter that `words` names, with the remaining words as its arguments.
pub fn start(words: &[String], read: ReadFile) -> Result<FilterProcess, StartError> {
    let usage_error = |why| (EXIT_USAGE, why);
    let [name, rest @ ..] = words else {
        return Err(usage_error("expected a command after |".to_owned()));
    };
    let tool = match name.as_str() {
        "grep" | "egrep" | "fgrep" => grep::grep(name, rest),
        "head" | "tail" => lines::head_or_tail(name, rest),
        "wc" => bytes::wc(rest),
        "sort" => lines::sort(rest),
        "uniq" => lines::uniq(rest),
        "cat" => bytes::cat(rest),
        "cut" => cut::cut(rest),
        "paste" => paste::paste(rest),
        "awk" => awk::awk(rest),
        "sed" => sed::sed(rest),
        "tr" => bytes::tr(rest),
        "base64" => bytes::base64(rest),
        "hexdump" => bytes::hexdump(rest),
        "jq" => Ok(jq::jq(rest)?),
        other => Err(format!(
            "{other}: command not found. Available after |: {}",
            FILTERS.join(", ")
        )),
    };
    let opened = tool.and_then(|tool| tool.open_files(name, read));
    opened.map_err(usage_error)
}
