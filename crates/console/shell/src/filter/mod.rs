//! Text filters. Each behaves like the Linux tool of the same name, and rejects options that it doesn't support.
//! The golden files `shell.txt` and `jq.txt` in `tests/etcdctl` check their output against bash.

mod awk;
mod bytes;
mod cut;
mod grep;
mod jq;
mod lines;
mod paste;
mod process;
mod regex_dialects;
mod sed;

use crate::EXIT_USAGE;
pub use process::FilterProcess;
use process::wrap_filter;
pub use sed::InPlaceSed;

/// The names of the text filters, which can read from a pipe.
pub const FILTER_NAMES: [&str; 17] = [
    "grep", "egrep", "fgrep", "head", "tail", "wc", "sort", "uniq", "cat", "cut", "awk", "sed",
    "tr", "base64", "hexdump", "jq", "paste",
];

/// A callback that reads a text file. Its error is a message such as "a.txt: No such file or directory".
pub type ReadFile<'a> = &'a dyn Fn(&str) -> Result<String, String>;

/// The exit status and error message of a filter that failed to start.
type StartError = (u8, String);

/// A text utility in a pipeline, such as `grep`, that consumes its input incrementally.
trait Filter {
    /// Processes one line without its `\n`, or an arbitrary chunk of text if the filter isn't line-based.
    fn feed(&mut self, text: &str, out: &mut String);

    fn is_line_based(&self) -> bool {
        true
    }

    /// Returns whether the filter uses its input. `jq -n` doesn't.
    fn reads_input(&self) -> bool {
        true
    }

    /// Marks the boundary between two input files.
    fn next_file(&mut self) {}

    /// Handles the end of input, writing any remaining output.
    fn finish(&mut self, _out: &mut String) {}

    fn exit_status(&self) -> ExitCodeAndError {
        (0, None)
    }
}

type ExitCodeAndError = (u8, Option<String>);

fn print_line(line: &str, out: &mut String) {
    out.push_str(line);
    out.push('\n');
}

/// Starts the filter named by `words[0]`, with the remaining words as its arguments.
pub fn start(words: &[String], read: ReadFile) -> Result<FilterProcess, StartError> {
    let usage_error = |error| (EXIT_USAGE, error);
    let [name, rest @ ..] = words else {
        return Err(usage_error("expected a command after |".to_owned()));
    };
    let process = match name.as_str() {
        "grep" | "egrep" | "fgrep" => grep::grep(name, rest),
        "head" | "tail" => lines::head_or_tail(name, rest),
        "wc" => bytes::wc(rest),
        "sort" => lines::sort(rest),
        "uniq" => lines::uniq(rest),
        "cat" => bytes::cat(rest),
        "cut" => cut::cut(rest),
        "paste" => paste::paste(rest),
        "awk" => awk::awk(rest),
        "sed" => Ok(sed::sed(rest).map_err(|error| (1, error))?),
        "tr" => bytes::tr(rest),
        "base64" => bytes::base64(rest),
        "hexdump" => bytes::hexdump(rest),
        "jq" => Ok(jq::jq(rest)?),
        other => Err(format!(
            "{other}: command not found. Available after |: {}",
            FILTER_NAMES.join(", ")
        )),
    };
    let opened = process.and_then(|process| process.open_files(name, read));
    opened.map_err(usage_error)
}
