//! The `jq` command: its options, input and output.

use super::limits::{Limits, WORK_PER_OUTPUT_BYTE};
use super::program::Program;
use super::value::{as_text, from_json, parse_json};
use crate::filter::{ExitCodeAndError, Filter, FilterProcess, StartError, wrap_filter};
use crate::options::{OptionSpec, flags_only};
use jaq_core::ValT;
use jaq_json::Val;
use jaq_json::write::{Pp, write};
use serde_json::Deserializer;
use std::io;

const EXIT_USAGE: u8 = 2;
const EXIT_COMPILE_ERROR: u8 = 3;
const EXIT_NO_OUTPUT: u8 = 4;
const EXIT_INVALID_INPUT: u8 = 4;
const EXIT_RUNTIME_ERROR: u8 = 5;

const MAX_MESSAGE_CHARS: usize = 300;

const OPTIONS: OptionSpec = flags_only(
    "rcjMeSnsR",
    &[
        ("raw-output", 'r'),
        ("compact-output", 'c'),
        ("join-output", 'j'),
        ("monochrome-output", 'M'),
        ("exit-status", 'e'),
        ("sort-keys", 'S'),
        ("null-input", 'n'),
        ("slurp", 's'),
        ("raw-input", 'R'),
        ("tab", '\t'),
    ],
);

/// Starts `jq [OPTIONS] [FILTER [FILE…]]`.
pub(crate) fn start(words: &[String]) -> Result<FilterProcess, StartError> {
    let usage_error = |message| (EXIT_USAGE, message);
    let mut variables = Vec::new();
    let words = take_variables(words, &mut variables).map_err(usage_error)?;
    let options = OPTIONS.parse("jq", &words).map_err(usage_error)?;
    let (code, files) = options.operands.split_first().unwrap_or((&".", &[]));
    let program = Program::compile(code, &variables);
    let program = program.map_err(|message| (EXIT_COMPILE_ERROR, error_line(&message)))?;
    let indent = if options.has('\t') { "\t" } else { "  " };
    let jq = Command {
        program,
        null_input: options.has('n'),
        slurp: options.has('s'),
        raw_input: options.has('R'),
        raw_output: options.has('r') || options.has('j'),
        terminator: if options.has('j') { "" } else { "\n" },
        exit_status: options.has('e'),
        layout: Pp {
            indent: (!options.has('c')).then(|| indent.to_owned()),
            sep_space: !options.has('c'),
            sort_keys: options.has('S'),
            ..Pp::default()
        },
        unparsed: String::new(),
        unprocessed_bytes: 0,
        code: 0,
        errors: Vec::new(),
    };
    wrap_filter(jq, files).map_err(usage_error)
}

/// Moves each `--arg NAME TEXT` and `--argjson NAME JSON` to `variables`. Returns the other words.
fn take_variables(
    words: &[String],
    variables: &mut Vec<(String, Val)>,
) -> Result<Vec<String>, String> {
    let (mut words, mut others) = (words.iter(), Vec::new());
    while let Some(word) = words.next() {
        if word != "--arg" && word != "--argjson" {
            others.push(word.clone());
            continue;
        }
        let (Some(name), Some(text)) = (words.next(), words.next()) else {
            return Err(format!("jq: {word} requires a name and a value"));
        };
        let value = match word.as_str() {
            "--arg" => text.clone().into(),
            _ => parse_json(text)
                .map_err(|message| format!("jq: {word} {name}: not JSON: {message}"))?,
        };
        variables.push((format!("${name}"), value));
    }
    Ok(others)
}

fn error_line(message: &str) -> String {
    match message.char_indices().nth(MAX_MESSAGE_CHARS) {
        Some((end, _)) => format!("jq: error: {}...", &message[..end]),
        None => format!("jq: error: {message}"),
    }
}

struct Command {
    program: Program,
    null_input: bool,
    slurp: bool,
    raw_input: bool,
    raw_output: bool,
    terminator: &'static str,
    /// Whether the last output decides the exit code.
    exit_status: bool,
    layout: Pp,
    /// The text after the last complete input value.
    unparsed: String,
    unprocessed_bytes: usize,
    /// The exit code for the last input value.
    code: u8,
    errors: Vec<String>,
}

impl Command {
    /// Moves the complete values in `unparsed` to the program's inputs.
    fn parse(&mut self) {
        let inputs = self.program.inputs.get_mut();
        if self.raw_input {
            let lines = self.unparsed.split_terminator('\n');
            inputs.extend(lines.map(|line| Val::from(line.to_owned())));
            return self.unparsed.clear();
        }
        let mut values = Deserializer::from_str(&self.unparsed).into_iter();
        let mut end = 0;
        while let Some(Ok(value)) = values.next() {
            inputs.push_back(from_json(value));
            end = values.byte_offset();
        }
        self.unparsed = self.unparsed[end..].trim_start().to_owned();
    }

    fn allow_for_input(&mut self) {
        let values = self.program.inputs.get_mut().len();
        let bytes = std::mem::take(&mut self.unprocessed_bytes);
        self.program.limits.allow_for_input(values, bytes);
    }

    fn process_inputs(&mut self, out: &mut String) {
        while let Some(input) = self.program.inputs.get_mut().pop_front() {
            self.process(input, out);
        }
    }

    /// Runs the filter on one value. An error ends only that run, but an exceeded limit ends all of them.
    fn process(&mut self, input: Val, out: &mut String) {
        let limits = &self.program.limits;
        if limits.exceeded().is_some() {
            return;
        }
        let mut code = if self.exit_status { EXIT_NO_OUTPUT } else { 0 };
        let mut error = None;
        for output in self.program.run(input) {
            match output {
                Ok(value) if self.print(&value, out).is_ok() => {
                    code = u8::from(self.exit_status && !value.as_bool());
                }
                failed => {
                    error = failed.err().and_then(|exception| exception.get_err().ok());
                    break;
                }
            }
        }
        let message = limits.exceeded().map(str::to_owned).or_else(|| {
            let error = error?.into_val();
            let other = |_| format!("{error} (not a string)");
            Some(as_text(&error).map_or_else(other, |text| text.into_owned()))
        });
        self.code = message.as_ref().map_or(code, |_| EXIT_RUNTIME_ERROR);
        self.errors.extend(message.as_deref().map(error_line));
    }

    fn print(&self, value: &Val, out: &mut String) -> io::Result<()> {
        let mut buffer = LimitedBuffer(&self.program.limits, Vec::new());
        match value {
            Val::TStr(text) if self.raw_output => io::Write::write_all(&mut buffer, text)?,
            _ => write(&mut buffer, &self.layout, 0, value)?,
        }
        out.push_str(&String::from_utf8_lossy(&buffer.1));
        out.push_str(self.terminator);
        Ok(())
    }

    fn is_streaming(&self) -> bool {
        !(self.null_input || self.slurp || self.program.reads_inputs)
    }
}

impl Filter for Command {
    /// Processes the values on a line. A value that spans lines waits for the end, so that nothing is parsed twice.
    fn feed(&mut self, line: &str, out: &mut String) {
        let starts_value = self.unparsed.is_empty();
        self.unparsed += line;
        self.unparsed.push('\n');
        self.unprocessed_bytes += line.len() + 1;
        if starts_value && self.is_streaming() {
            self.parse();
            if self.unparsed.is_empty() || !self.program.inputs.get_mut().is_empty() {
                self.allow_for_input();
                self.process_inputs(out);
            }
        }
    }

    fn reads_input(&self) -> bool {
        !self.null_input || self.program.reads_inputs
    }

    fn finish(&mut self, out: &mut String) {
        if !self.reads_input() {
            self.unparsed.clear();
        }
        if self.raw_input && self.slurp {
            let text = std::mem::take(&mut self.unparsed);
            self.program.inputs.get_mut().push_back(text.into());
        } else {
            self.parse();
            if self.slurp {
                let inputs = self.program.inputs.get_mut();
                let all = inputs.drain(..).collect();
                inputs.extend(self.unparsed.is_empty().then_some(all));
            }
        }
        self.allow_for_input();
        if self.null_input {
            self.process(Val::Null, out);
        } else {
            self.process_inputs(out);
        }
        if !self.unparsed.is_empty() {
            let message = "cannot parse the input; use etcdctl -w json to get JSON";
            self.errors.push(error_line(message));
            self.code = EXIT_INVALID_INPUT;
        }
    }

    fn exit_status(&self) -> ExitCodeAndError {
        let message = (!self.errors.is_empty()).then(|| self.errors.join("\n"));
        (self.code, message)
    }
}

/// An output buffer that counts as work, because a small value in memory can print as a huge text.
struct LimitedBuffer<'a>(&'a Limits, Vec<u8>);

impl io::Write for LimitedBuffer<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let spent = (self.0).spend(bytes.len().saturating_mul(WORK_PER_OUTPUT_BYTE));
        spent.map_err(|_| io::ErrorKind::QuotaExceeded)?;
        self.1.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
