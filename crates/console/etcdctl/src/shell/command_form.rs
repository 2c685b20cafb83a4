//! The kinds of shell command after word expansion: simple command, `for` loop and subshell.

use crate::output::Output;
use quorum_shell::filter::{FILTER_NAMES, InPlaceSed};
use quorum_shell::grammar::CommandList;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum CommandForm {
    /// A simple command: its words (possibly only assignments), and whether it runs with an empty environment.
    Simple(Vec<String>, bool),
    /// A `for` loop: its variable name, values and body.
    For(String, Vec<String>, CommandList),
    /// A subshell: its commands, and its initial environment if it is an `sh -c`. The environment is `None` for
    /// `( … )`, which inherits all variables.
    Subshell(CommandList, Option<ChildShellEnv>),
    /// A command that a wrapper such as `docker exec` couldn't start: the wrapper's output and exit status.
    Failed(Output, u8),
}

/// The initial variables of an `sh -c` child shell: the exported ones, plus the assignments that precede `sh`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct ChildShellEnv {
    /// Whether the exported variables are dropped, as under `sudo`.
    pub clean_env: bool,
    /// The `NAME=value` words that precede `sh`.
    pub assignments: Vec<String>,
    /// The values of `$0`, `$1` and so on.
    pub positional_params: Vec<String>,
}

impl CommandForm {
    /// Returns whether the command is a text filter such as `grep`, which can consume piped output as it arrives.
    pub(crate) fn is_filter(&self) -> bool {
        let CommandForm::Simple(words, _) = self else {
            return false;
        };
        words.split_first().is_some_and(|(name, args)| {
            FILTER_NAMES.contains(&&name[..]) && !(name == "sed" && InPlaceSed::is_requested(args))
        })
    }

    /// Returns whether the command is a `for` loop, a subshell or `xargs`. The output of such a command reaches a pipe
    /// only after all its inner commands have exited.
    pub(crate) fn is_compound(&self) -> bool {
        match self {
            CommandForm::Simple(words, _) => words.first().is_some_and(|name| name == "xargs"),
            CommandForm::For(..) | CommandForm::Subshell(..) => true,
            CommandForm::Failed(..) => false,
        }
    }
}
