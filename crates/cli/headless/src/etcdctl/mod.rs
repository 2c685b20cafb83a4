//! `quorum-headless etcdctl`: runs a session file of console commands on a new simulated cluster.

mod console;
mod directives;
mod member_directives;
mod normalise;
mod recorded_defaults;
mod running_command;
mod session;

use super::{ExitResult, read_text};
use clap::Args;
use console::Console;
use std::io::{Read, Write};
use std::path::PathBuf;

#[derive(Args, Debug)]
pub(super) struct EtcdctlOptions {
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

const MAX_SESSION_BYTES: usize = 1 << 20;

/// Exit status if any line of the session file could not be run.
const EXIT_LINE_FAILED: u8 = 1;

/// Runs a session file and prints its transcript.
pub(super) fn run(
    options: &EtcdctlOptions,
    input: &mut impl Read,
    out: &mut impl Write,
    err: &mut impl Write,
) -> ExitResult {
    let name = options.session.display();
    let text = read_text(&options.session, input, MAX_SESSION_BYTES)?;
    let result = transcript(&text, options.comparable, options.seed);
    let (transcript, errors) = result.map_err(|error| format!("{name}: {error}"))?;
    write!(out, "{transcript}")?;
    for error in &errors {
        writeln!(err, "{name}: {error}")?;
    }
    let failed = !errors.is_empty();
    Ok(if failed { EXIT_LINE_FAILED } else { 0 })
}

/// Runs a session file of console commands (see `docs/etcdctl.md`). Returns its transcript, and an error message for
/// each line that could not be run. `comparable` replaces IDs, times and sizes with placeholders.
///
/// # Errors
/// Returns a message if `text` cannot be parsed as a session file.
pub fn transcript(
    text: &str,
    comparable: bool,
    seed: u64,
) -> Result<(String, Vec<String>), String> {
    let items = session::parse(text)?;
    let mut console = Console::new(seed);
    let mut output = String::new();
    let mut errors = Vec::new();
    for item in items {
        let (record, error) = console.run_item(&item);
        errors.extend(error);
        for record in [record].into_iter().chain(console.take_exit_items()) {
            let mut normalised = record.clone();
            errors.extend(console.normalise(&mut normalised).err());
            let shown = if comparable { normalised } else { record };
            shown.append_to(&mut output);
        }
    }
    Ok((output, errors))
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    /// Returns the name and contents of each file in `tests/etcdctl/<subfolder>`, sorted by name.
    pub(crate) fn read_fixtures(subfolder: &str) -> Vec<(String, String)> {
        let root = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../.."));
        let folder = root.join("tests/etcdctl").join(subfolder);
        let mut files: Vec<(String, String)> = std::fs::read_dir(folder)
            .unwrap()
            .map(|entry| {
                let path = entry.unwrap().path();
                let name = path.file_stem().unwrap().to_string_lossy().into_owned();
                (name, std::fs::read_to_string(path).unwrap())
            })
            .collect();
        files.sort();
        assert!(!files.is_empty());
        files
    }
}
