//! Runs `quorum-headless` in the test's own process.

use clap::Parser;
use quorum_headless::{Arguments, execute};

#[derive(PartialEq, Eq, Debug)]
pub(crate) struct CliOutput {
    pub status: u8,
    pub out: String,
    pub err: String,
}

/// Runs `command`, such as `run --quiet -`, with `input` as its standard input.
pub(crate) fn run_cli(command: &str, input: &str) -> CliOutput {
    let words = ["quorum-headless"].into_iter().chain(command.split(' '));
    let arguments = Arguments::try_parse_from(words).unwrap();
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let status = execute(&arguments, &mut input.as_bytes(), &mut out, &mut err).unwrap();
    let [out, err] = [out, err].map(|bytes| String::from_utf8(bytes).unwrap());
    CliOutput { status, out, err }
}
