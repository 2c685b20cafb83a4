//! `quorum-headless etcdctl`: runs what was typed to a console, on a fresh simulated cluster.

mod comparable;
mod console;
mod console_command;
mod directives;
mod operators;
mod recorded;
mod session;

use super::{Status, read_text};
use clap::Args;
use console::Console;
use std::io::{Read, Write};
use std::path::PathBuf;

#[derive(Args, Debug)]
pub(super) struct Etcdctl {
    /// Session file, or `-` for standard input
    #[arg(long, value_name = "FILE")]
    session: PathBuf,
    /// Replace IDs, times and sizes with placeholders, so that runs can be compared
    #[arg(long)]
    comparable: bool,
    /// Seed for the simulation
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

/// The longest session file, in bytes.
const MAX_SESSION: usize = 1 << 20;

/// The exit status when not every line could be run.
const NOT_RUN: u8 = 1;

/// Runs a session and prints its transcript.
pub(super) fn run(
    options: &Etcdctl,
    input: &mut impl Read,
    out: &mut impl Write,
    err: &mut impl Write,
) -> Status {
    let name = options.session.display();
    let text = read_text(&options.session, input, MAX_SESSION)?;
    let ran = transcript(&text, options.comparable, options.seed);
    let (transcript, complaints) = ran.map_err(|why| format!("{name}: {why}"))?;
    write!(out, "{transcript}")?;
    for complaint in &complaints {
        writeln!(err, "{name}: {complaint}")?;
    }
    Ok(if complaints.is_empty() { 0 } else { NOT_RUN })
}

/// Runs a console session (`docs/etcdctl.md`). Returns its transcript, and a sentence for each line that could not be
/// run.
///
/// # Errors
/// A text that is no session.
pub fn transcript(
    text: &str,
    comparable: bool,
    seed: u64,
) -> Result<(String, Vec<String>), String> {
    let items = session::parse(text)?;
    let mut console = Console::new(seed);
    let mut written = String::new();
    let mut complaints = Vec::new();
    for item in items {
        let (record, complaint) = console.play(&item);
        complaints.extend(complaint);
        for record in [record].into_iter().chain(console.news()) {
            let mut normal = record.clone();
            complaints.extend(console.normalise(&mut normal).err());
            let shown = if comparable { normal } else { record };
            shown.write(&mut written);
        }
    }
    Ok((written, complaints))
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    /// The recorded sessions or transcripts, with their names.
    pub fn recorded(what: &str) -> Vec<(String, String)> {
        let folder = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../.."))
            .join("tests/etcdctl")
            .join(what);
        let mut all: Vec<(String, String)> = std::fs::read_dir(folder)
            .unwrap()
            .map(|entry| {
                let path = entry.unwrap().path();
                let name = path.file_stem().unwrap().to_string_lossy().into_owned();
                (name, std::fs::read_to_string(path).unwrap())
            })
            .collect();
        all.sort();
        assert!(!all.is_empty());
        all
    }
}
