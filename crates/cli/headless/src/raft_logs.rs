//! `quorum-headless raft-logs`: answers questions about given Raft logs.

use super::{ExitResult, display_name, read_text};
use quorum_raft_logs::{Feasibility, LogInput, LogVerdict, MAX_INPUT_BYTES};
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

Labels, a header row of indexes, tables and remarks are accepted too, and so are
entries such as T2 and (index, term) pairs.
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
    let verdict = given.verdict();
    let (is_possible, status) = match verdict.feasibility {
        Feasibility::Possible(_) => (Some(true), 0),
        Feasibility::Impossible(_) => (Some(false), 1),
        _ => (None, 3),
    };
    let earlier_entries = given.notation.earlier_entries_note(&given.logs);
    let notes = given.notes.iter().chain(&earlier_entries);
    if options.json {
        // The JSON has no field for these.
        let condition = verdict
            .later_term
            .map(|_| verdict.heading(&given.logs) + ".");
        for note in notes.chain(&condition) {
            writeln!(err, "{name}: {note}")?;
        }
        writeln!(out, "{:#}", to_json(&given, &verdict, is_possible))?;
    } else {
        print_logs(&given, out)?;
        for note in notes {
            writeln!(out, "{note}")?;
        }
        print_verdict(&given, &verdict, out)?;
        if is_possible != Some(false) {
            print_elections_and_fates(&given, out)?;
        }
    }
    Ok(status)
}

fn to_json(given: &LogInput, verdict: &LogVerdict, is_possible: Option<bool>) -> Value {
    let LogInput { logs, notation, .. } = given;
    let (electable, fates) = if is_possible == Some(false) {
        Default::default()
    } else {
        (logs.electable(), logs.fates())
    };
    let shown = fates.into_iter().skip(notation.earlier_entries());
    let entries = shown.map(
        |(entry, fate)| json!({ "index": notation.index(entry.index), "term": entry.term, "fate": fate.id() }),
    );
    json!({
        "possible": is_possible,
        "reason": (is_possible != Some(true)).then(|| notation.summarize_verdict(logs, verdict)),
        "electable": electable.iter().map(|member| member + 1).collect::<Value>(),
        "entries": entries.collect::<Value>(),
    })
}

fn print_logs(given: &LogInput, out: &mut impl Write) -> io::Result<()> {
    for member in given.logs.members() {
        writeln!(out, "{}", given.notation.describe_row(&given.logs, member))?;
    }
    Ok(())
}

fn print_verdict(given: &LogInput, verdict: &LogVerdict, out: &mut impl Write) -> io::Result<()> {
    let LogInput { logs, notation, .. } = given;
    writeln!(out, "\n{}.", verdict.heading(logs))?;
    for paragraph in notation.explain_verdict(logs, verdict) {
        writeln!(out, "  {paragraph}")?;
    }
    if let Feasibility::Possible(history) = &verdict.feasibility {
        for line in notation.history_lines(history) {
            writeln!(out, "  {}: {}", line.heading, line.description)?;
        }
    }
    Ok(())
}

fn print_elections_and_fates(given: &LogInput, out: &mut impl Write) -> io::Result<()> {
    let LogInput { logs, notation, .. } = given;
    writeln!(out, "\n{}", tr!("given.who"))?;
    for member in logs.members() {
        writeln!(out, "  {}", notation.describe_election(logs, member))?;
    }
    writeln!(out, "\nWhich entries survive?")?;
    for entry in notation.entries(logs) {
        writeln!(out, "  {}", notation.describe_fate(logs, entry))?;
    }
    writeln!(
        out,
        "\n{}\n{}",
        tr!("given.assumption"),
        tr!("given.committed")
    )
}
