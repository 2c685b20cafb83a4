//! `quorum-headless check-history`: whether recorded operations of clients are linearizable.

use super::{Status, name_of, read_text};
use clap::ValueEnum;
use quorum_check::linear;
use quorum_history::{self as history, CheckOutcome, InitialValues, ParseError};
use std::io::{Read, Write};
use std::path::PathBuf;

#[derive(clap::Args, Debug)]
pub(super) struct CheckHistory {
    /// History file, or `-` for standard input
    history: PathBuf,
    /// Input format; detected automatically by default
    #[arg(long, value_name = "FORMAT", value_enum)]
    format: Option<Format>,
    /// Initial value of every key; by default, keys do not exist
    #[arg(long, value_name = "VALUE")]
    initial: Option<String>,
    /// Initial value of one key (repeatable)
    #[arg(long, value_name = "KEY=VALUE", value_parser = key_and_value)]
    initial_of: Vec<(String, String)>,
    /// Maximum search steps for each group of related keys
    #[arg(long, value_name = "STEPS", default_value_t = linear::BUDGET)]
    budget: u64,
}

/// How a history is written.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
enum Format {
    /// One JSON object per line (see docs/history.md)
    Json,
    /// EDN, as used by Jepsen and Knossos
    Edn,
    /// Jepsen's history.txt or jepsen.log
    Txt,
}

pub(super) const HELP: &str = "\
A history is a file with one event per line: invocations and their completions.

  {\"process\": 0, \"type\": \"invoke\", \"op\": \"put\", \"key\": \"x\", \"value\": 1}
  {\"process\": 0, \"type\": \"ok\"}
  {:process 0, :type :invoke, :f :read, :value nil}
  0  :ok  :read  1

docs/history.md describes the formats; tests/histories/ has examples.

Exit status:
  0  the history is linearizable
  1  it is not; a minimal set of contradicting operations is printed
  2  unknown: the check exceeded --budget, or the history could not be read";

const LINEARIZABLE: u8 = 0;
const NOT_LINEARIZABLE: u8 = 1;
const UNKNOWN: u8 = 2;

/// The largest history, in bytes.
const MAX_BYTES: usize = 256 << 20;

pub(super) fn run(options: &CheckHistory, input: &mut impl Read, out: &mut impl Write) -> Status {
    let name = name_of(&options.history);
    let text = read_text(&options.history, input, MAX_BYTES)?;
    let format = options.format.map(|format| match format {
        Format::Json => history::Format::Json,
        Format::Edn => history::Format::Edn,
        Format::Txt => history::Format::Columns,
    });
    let initial = InitialValues {
        all: options.initial.clone(),
        own: options.initial_of.iter().cloned().collect(),
    };
    let read = history::read(&text, format)
        .map_err(|ParseError { line, message }| format!("{name}:{line}: {message}"))?;
    let read = read
        .with_initial_values(&initial)
        .map_err(|why| format!("{name}: {why}"))?;
    let report = history::report(&read, options.budget);
    write!(out, "{}", report.text)?;
    Ok(match report.outcome {
        CheckOutcome::Linearizable => LINEARIZABLE,
        CheckOutcome::NotLinearizable => NOT_LINEARIZABLE,
        CheckOutcome::Unknown => UNKNOWN,
    })
}

fn key_and_value(text: &str) -> Result<(String, String), &'static str> {
    let (key, value) = text.split_once('=').ok_or("expected KEY=VALUE")?;
    Ok((key.to_owned(), value.to_owned()))
}
