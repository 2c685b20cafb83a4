//! What a command is, once its words are known.

use quorum_shell::filter::FILTERS;
use quorum_shell::grammar::CommandList;

/// What a command does.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum CommandKind {
    /// A program with its arguments, or only assignments; and whether it runs without the variables of the shell.
    Simple(Vec<String>, bool),
    /// A `for` loop: its variable, the values, and its body.
    For(String, Vec<String>, CommandList),
    /// A subshell: `( … )` with all variables, or `sh -c` with only these.
    Subshell(CommandList, Option<ChildEnvironment>),
}

/// The variables that a `sh -c` begins with: the exported ones, and those assigned in front of it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct ChildEnvironment {
    /// Without the exported ones, as after `sudo`.
    pub clean_env: bool,
    /// `NAME=value`.
    pub assignments: Vec<String>,
    /// `$0`, `$1` and so on.
    pub args: Vec<String>,
}

impl CommandKind {
    /// Whether it is a filter, which can read the output of another command as it comes.
    pub fn is_filter(&self) -> bool {
        match self {
            CommandKind::Simple(words, _) => words
                .first()
                .is_some_and(|name| FILTERS.contains(&&name[..])),
            _ => false,
        }
    }

    /// Whether it consists of other commands. Then filters get its output only when all of them have ended.
    pub fn is_compound(&self) -> bool {
        match self {
            CommandKind::Simple(words, _) => words.first().is_some_and(|name| name == "xargs"),
            _ => true,
        }
    }
}
