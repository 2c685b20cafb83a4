//! `quorum-headless check-history`: checks whether a recorded history of client operations is linearizable.

use super::{ExitResult, display_name, read_text};
use clap::ValueEnum;
use quorum_check::linear;
use quorum_history::{self as history, CheckOutcome, InitialValues, ParseError};
use std::io::{Read, Write};
use std::path::PathBuf;

#[derive(clap::Args, Debug)]
pub(super) struct CheckHistoryOptions {
    /// History file, or `-` for standard input
    history: PathBuf,
    /// Input format; detected automatically by default
    #[arg(long, value_name = "FORMAT", value_enum)]
    format: Option<HistoryFormat>,
    /// Initial value of every key; by default, keys do not exist
    #[arg(long, value_name = "VALUE")]
    initial: Option<String>,
    /// Initial value of one key (repeatable)
    #[arg(long, value_name = "KEY=VALUE", value_parser = parse_key_value)]
    initial_of: Vec<(String, String)>,
    /// Maximum search steps for each group of related keys
    #[arg(long, value_name = "STEPS", default_value_t = linear::BUDGET)]
    budget: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
enum HistoryFormat {
    /// One JSON object per line
    Json,
    /// EDN, as used by Jepsen and Knossos
    Edn,
    /// Jepsen's history.txt or jepsen.log
    Txt,
}

pub(super) const HELP: &str = "\
A history has one invocation or completion per line:

  {\"process\": 0, \"type\": \"invoke\", \"op\": \"put\", \"key\": \"x\", \"value\": 1}
  {\"process\": 0, \"type\": \"ok\"}
  {:process 0, :type :invoke, :f :read, :value nil}
  0  :ok  :read  1

docs/history.md describes the formats; tests/histories/ has examples.

Exit status:
  0  the history is linearizable
  1  it is not; a minimal set of contradicting operations is printed
  2  unknown: the check exceeded --budget, or the history could not be read";

const EXIT_LINEARIZABLE: u8 = 0;
const EXIT_NOT_LINEARIZABLE: u8 = 1;
const EXIT_UNKNOWN: u8 = 2;

const MAX_HISTORY_BYTES: usize = 256 << 20;

pub(super) fn run(
    options: &CheckHistoryOptions,
    input: &mut impl Read,
    out: &mut impl Write,
) -> ExitResult {
    let name = display_name(&options.history);
    let text = read_text(&options.history, input, MAX_HISTORY_BYTES)?;
    let format = options.format.map(|format| match format {
        HistoryFormat::Json => history::Format::Json,
        HistoryFormat::Edn => history::Format::Edn,
        HistoryFormat::Txt => history::Format::Columns,
    });
    let initial = InitialValues {
        default_value: options.initial.clone(),
        per_key: options.initial_of.iter().cloned().collect(),
    };
    let parsed = history::read(&text, format)
        .map_err(|ParseError { line, message }| format!("{name}:{line}: {message}"))?;
    let parsed = parsed
        .with_initial_values(&initial)
        .map_err(|error| format!("{name}: {error}"))?;
    let report = history::report(&parsed, options.budget);
    write!(out, "{}", report.text)?;
    Ok(match report.outcome {
        CheckOutcome::Linearizable => EXIT_LINEARIZABLE,
        CheckOutcome::NotLinearizable => EXIT_NOT_LINEARIZABLE,
        CheckOutcome::Unknown => EXIT_UNKNOWN,
    })
}

fn parse_key_value(text: &str) -> Result<(String, String), &'static str> {
    let (key, value) = text.split_once('=').ok_or("expected KEY=VALUE")?;
    Ok((key.to_owned(), value.to_owned()))
}
