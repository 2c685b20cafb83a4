//! Refusals: commands that the console couldn't parse or doesn't support, as opposed to those that ran and failed.

use super::{LineResult, Shell};
use crate::output::{HINT_PREFIX, Output, Stream};

/// The phrases that mark an error message as the console's own. A program such as `etcdctl` or `cp` reports both its
/// real errors and the console's limits on standard error, so a message about a limit must contain one of these.
const REFUSAL_PHRASES: [&str; 9] = [
    "protobuf not supported",
    "this console",
    "not simulate",
    "is simulated",
    "are simulated",
    "no simulated",
    "demo is not running",
    ": command not found",
    "started by another command",
];

/// The phrase that marks a hint as a refusal. Other hints only comment on a real error or on a flag without effect.
const REFUSAL_HINT_PHRASE: &str = ", but is not simulated";

/// Returns the first line of `stderr` that reports a limit of the console.
pub(super) fn find_refusal(stderr: &str) -> Option<&str> {
    stderr
        .lines()
        .find_map(|line| match line.strip_prefix(HINT_PREFIX) {
            Some(hint) => hint.contains(REFUSAL_HINT_PHRASE).then_some(hint),
            // A usage text lists all subcommands, including those that aren't simulated.
            None if line.starts_with([' ', '\t']) => None,
            None => REFUSAL_PHRASES
                .iter()
                .any(|phrase| line.contains(phrase))
                .then_some(line),
        })
}

/// Returns the first sentence of an error message.
pub(super) fn first_sentence(message: &str) -> String {
    let line = message.lines().next().unwrap_or(message);
    line.split(". ").next().unwrap_or(line).to_owned()
}

impl Shell {
    /// Returns and forgets the first refusal since the last call: the reason why a command could not run in this
    /// console. A refusal counts even if its message is redirected or a later command succeeds.
    pub fn take_refusal(&mut self) -> Option<String> {
        self.refusal.take()
    }

    /// Records a refusal, unless an earlier one is still waiting for [`Shell::take_refusal`].
    pub fn record_refusal(&mut self, message: &str) {
        self.refusal.get_or_insert_with(|| first_sentence(message));
    }

    /// Records a refusal if a program's `output` contains one.
    pub(super) fn record_refusal_in(&mut self, output: &Output) {
        if let Some(message) = find_refusal(&output.stream_text(Stream::Stderr)) {
            self.record_refusal(message);
        }
    }

    /// Fails a command that the simulated shell doesn't support, and records the refusal. Inside `$(…)`, this also
    /// aborts the command line.
    pub(super) fn fail_unsupported(&mut self, message: &str, code: u8) -> LineResult {
        self.record_refusal(message);
        self.fail_substitution(message, code);
        self.fail(message, code)
    }
}
