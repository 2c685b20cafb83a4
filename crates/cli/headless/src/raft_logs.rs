//! `quorum-headless raft-logs`: answers questions about given Raft logs.

use super::{ExitResult, display_name, read_text};
use quorum_raft_logs::{Feasibility, GivenLogs, LogInput, MAX_INPUT_BYTES, text};
use quorum_words::tr;
use serde_json::{Value, json};
use std::io::{self, Read, Write};
use std::path::PathBuf;

#[derive(clap::Args, Debug)]
pub(super) struct RaftLogsOptions {
    /// File with one log per line, or `-` for standard input
    file: PathBuf,
    /// Print the answers as JSON
    #[arg(long)]
    json: bool,
}

pub(super) const HELP: &str = "\
Write one line per member, with the term of each entry, or - for an empty log:

  1 2 4
  1 2
  -

docs/raft-logs.md describes the input and the answers.

Exit status:
  0  the logs are possible
  1  they are impossible
  2  the input is invalid or unreadable
  3  not decided: the search reached its limits";

pub(super) fn run(
    options: &RaftLogsOptions,
    input: &mut impl Read,
    out: &mut impl Write,
    err: &mut impl Write,
) -> ExitResult {
    let name = display_name(&options.file);
    let source = read_text(&options.file, input, MAX_INPUT_BYTES)?;
    let given = LogInput::parse(&source).map_err(|error| format!("{name}: {error}"))?;
    if let Some(warning) = &given.warning {
        writeln!(err, "{name}: {warning}")?;
    }
    let feasibility = given.logs.feasibility();
    let (is_possible, status) = match feasibility {
        Feasibility::Possible(_) => (Some(true), 0),
        Feasibility::Impossible(_) => (Some(false), 1),
        _ => (None, 3),
    };
    if options.json {
        writeln!(out, "{:#}", to_json(&given.logs, &feasibility, is_possible))?;
    } else {
        print_verdict(&given, &feasibility, out)?;
        if is_possible != Some(false) {
            print_future(&given.logs, out)?;
        }
    }
    Ok(status)
}

fn to_json(logs: &GivenLogs, feasibility: &Feasibility, is_possible: Option<bool>) -> Value {
    let (electable, fates) = if is_possible == Some(false) {
        Default::default()
    } else {
        (logs.electable(), logs.fates())
    };
    let entries = fates.into_iter().map(
        |(entry, fate)| json!({ "index": entry.index, "term": entry.term, "fate": fate.id() }),
    );
    json!({
        "possible": is_possible,
        "reason": text::reason(logs, feasibility),
        "electable": electable.iter().map(|member| member + 1).collect::<Value>(),
        "entries": entries.collect::<Value>(),
    })
}

fn print_verdict(
    given: &LogInput,
    feasibility: &Feasibility,
    out: &mut impl Write,
) -> io::Result<()> {
    for (member, (log, label)) in given.logs.to_text().lines().zip(&given.labels).enumerate() {
        let label = if label.is_empty() {
            String::new()
        } else {
            format!("  ({label})")
        };
        writeln!(out, "{}: {log}{label}", text::member_name(member))?;
    }
    writeln!(out, "\n{}.", text::verdict(feasibility))?;
    if let Some(reason) = text::reason(&given.logs, feasibility) {
        writeln!(out, "  {reason}")?;
    }
    if let Feasibility::Possible(history) = feasibility {
        for line in text::history_lines(history) {
            writeln!(out, "  {}: {}", line.heading, line.sentence)?;
        }
    }
    Ok(())
}

fn print_future(logs: &GivenLogs, out: &mut impl Write) -> io::Result<()> {
    writeln!(out, "\n{}", tr!("given.who"))?;
    for member in logs.members() {
        writeln!(out, "  {}", text::election(logs, member))?;
    }
    writeln!(out, "\nWhich entries survive?")?;
    for entry in logs.entries() {
        writeln!(out, "  {}", text::fate(logs, entry))?;
    }
    writeln!(
        out,
        "\n{}\n{}",
        tr!("given.assumption"),
        tr!("given.committed")
    )
}
