//! A small shell like bash around etcdctl: runs lines, and keeps variables and the history.

mod call;
mod command_kind;
mod complete;
mod containers;
mod date;
mod expand;
mod expanded_command;
mod files;
mod history;
mod job;
mod kubectl;
mod lookalikes;
mod pipe;
mod process;
mod programs;
mod reaction;
mod streams;
mod turn;
mod within;

pub use complete::Completion;
pub use job::{Job, JobSignal, JobState, KILLED_AT_ONCE, job_line};
pub use process::{Process, is_set_up, was_killed};
pub use reaction::Reaction;

use super::env::Env;
use super::output::Output;
use expand::Expansion;
use quorum_shell::EXIT_USAGE;
use quorum_shell::grammar::{self, CommandList, ShellCommandKind, SyntaxError};
use turn::{Scope, Todo};

/// A subset of bash: etcdctl, and the tools that people use around it.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Shell {
    /// The variables, and the files that were saved.
    pub env: Env,
    history: Vec<String>,
    /// The exit code of the last command.
    status: u8,
    /// The commands still to run, as a stack: the line at the bottom, above it what has to end first, such as a `$(…)`.
    scopes: Vec<Scope>,
    /// Standard input, if it is known already, and whether more may follow. `None`: commands read the lines typed next.
    given: Option<(String, bool)>,
    typed: String,
    /// Whether the latest command runs in the background (`&`).
    behind: bool,
    /// The lines typed so far of a command that is not complete.
    begun: String,
}

/// What came of a line, or of its next part, and what the caller has to do.
#[derive(Debug)]
pub enum LineResult {
    /// This part has ended: its output and exit code.
    Done(Output, u8),
    /// `clear`: the caller clears the screen.
    Clear,
    /// A command for the caller to run, and its first reaction.
    Begun(Box<Process>, Reaction),
    /// The command is not complete: it continues on the next line.
    More,
    /// `jobs`, `fg`, `bg` or `kill`: the caller keeps the jobs.
    Job(Job),
}

/// How many lines the history keeps.
const HISTORY: usize = 500;
/// The most words in a command, and so the most iterations of a loop.
const MAX_WORDS: usize = 100_000;

/// The exit code for a program that does not exist, as in bash.
const NOT_FOUND: u8 = 127;

impl Shell {
    pub fn new() -> Shell {
        Shell::default()
    }

    /// What remains in a new terminal: the history and the files, but no variables.
    pub fn reopened(mut self) -> Shell {
        self.env.forget(true);
        Shell {
            env: self.env,
            history: self.history,
            ..Shell::default()
        }
    }

    /// `> ` while a command continues on the next line, like bash's `PS2`.
    pub fn prompt(&self) -> &'static str {
        match self.begun.is_empty() {
            false => "> ",
            true => "$ ",
        }
    }

    /// Oldest first.
    pub fn history(&self) -> &[String] {
        &self.history
    }

    /// The latest command as the console lists it: expanded if it has variables, otherwise as typed, with its
    /// here-document.
    pub fn typed(&self) -> &str {
        &self.typed
    }

    /// Whether the latest command runs in the background (`&`).
    pub fn is_behind(&self) -> bool {
        self.behind
    }

    /// The exit code of the last command (`$?`).
    pub fn status(&self) -> u8 {
        self.status
    }

    /// Records a reaction of a command from [`LineResult::Begun`]: its files, its captured output, and its exit code.
    pub fn ended(&mut self, reaction: &Reaction) {
        self.keep(reaction);
        if let Some(text) = &reaction.captured {
            self.capture(text);
        }
        if let Some(code) = reaction.exit {
            self.status = code;
        }
    }

    /// Like [`Shell::ended`], for a command in the background: only the files count.
    pub fn keep(&mut self, reaction: &Reaction) {
        for (path, file) in &reaction.files {
            self.env.save(path, file.clone());
        }
    }

    /// Sets the exit code of the last command, for the caller that ran it.
    pub fn exited(&mut self, code: u8) {
        self.status = code;
    }

    /// Tab completion for the last word of a line. `keys` are the etcd keys to suggest.
    pub fn complete(&self, line: &str, keys: &[String]) -> Completion {
        complete::complete(line, keys)
    }

    /// Ctrl-C: discards what was typed and what is still to run, and restores variables that a subshell changed.
    pub fn abandon(&mut self) {
        self.begun.clear();
        while let Some(scope) = self.scopes.pop() {
            if let Some(variables) = scope.variables {
                self.env.variables = variables;
            }
        }
    }

    /// Replaces `!!` with the last line of the history, and `!$` with the last word of that line.
    ///
    /// # Errors
    /// What else `!` stands for in bash, which this console does not do.
    pub fn with_history(&self, line: &str) -> Result<String, String> {
        history::expand(&self.begun, line, self.history.last().map(String::as_str))
    }

    /// Runs a line that was typed. Its commands read standard input from the lines typed next.
    pub fn enter(&mut self, line: &str) -> LineResult {
        let begun = std::mem::take(&mut self.begun);
        let text = match begun.is_empty() {
            true => line.to_owned(),
            false => format!("{begun}\n{line}"),
        };
        let list = grammar::parse(&text);
        if list == Err(SyntaxError::Incomplete) {
            self.begun = text;
            return LineResult::More;
        }
        let line = in_one_line(&text);
        if !line.trim().is_empty() && self.history.last() != Some(&line) {
            self.history.push(line);
            let superfluous = self.history.len().saturating_sub(HISTORY);
            self.history.drain(..superfluous);
        }
        self.given = None;
        self.take(list)
    }

    /// Runs a line with this standard input. `open`: more input may follow.
    pub fn enter_with_input(&mut self, line: &str, input: &str, open: bool) -> LineResult {
        self.given = Some((input.to_owned(), open));
        self.take(grammar::parse(line))
    }

    fn take(&mut self, list: Result<CommandList, SyntaxError>) -> LineResult {
        match list {
            Ok(list) => {
                self.scopes = vec![Scope::of(&list)];
                if let Some(note) = lookalikes::note(&list) {
                    self.turn(Todo::Note(note));
                }
                self.next()
            }
            Err(SyntaxError::Incomplete) => self.refuse("incomplete command", EXIT_USAGE),
            Err(SyntaxError::Invalid(why)) => self.refuse(&why, EXIT_USAGE),
        }
    }

    /// Continues the line after a command has ended; `None` if nothing is left to run.
    pub fn go_on(&mut self) -> Option<LineResult> {
        let is_over = self.scopes.iter().all(Scope::is_over);
        (!is_over).then(|| self.next())
    }

    fn refuse(&mut self, why: &str, code: u8) -> LineResult {
        let mut out = Output::default();
        out.error(why);
        self.done(out, code)
    }

    fn done(&mut self, out: Output, code: u8) -> LineResult {
        self.status = code;
        LineResult::Done(out, code)
    }
}

/// Joins the lines of one command for the history. With quotes or a here-document it keeps its line breaks.
fn in_one_line(text: &str) -> String {
    let text = text.replace("\\\n", "");
    if text.contains(['\'', '"', '<']) {
        return text;
    }
    let mut line = String::new();
    for part in text.split('\n').map(str::trim_end) {
        if line.is_empty() {
            part.clone_into(&mut line);
            continue;
        }
        let mut open = ["&&", "||", "|", "do", ";"].into_iter();
        line += if open.any(|end| line.ends_with(end)) {
            " "
        } else {
            "; "
        };
        line += part.trim_start();
    }
    line
}

/// Splits a command into words, with no variables set; `None` if it is not valid.
pub(super) fn plain(line: &str) -> Option<Vec<String>> {
    let list = grammar::parse(line).ok()?;
    let Some(ShellCommandKind::Simple(words)) =
        list.first().map(|pipeline| &pipeline.commands[0].kind)
    else {
        return Some(Vec::new());
    };
    let (env, printed) = (Env::default(), [].iter());
    let mut expansion = Expansion { env: &env, printed };
    expansion.words(words).ok()
}

/// Splits `NAME=value`.
pub(super) fn assignment(word: &str) -> Option<(&str, &str)> {
    word.split_once('=')
        .filter(|(name, _)| grammar::is_name(name))
}

#[cfg(test)]
mod runbook_tests;
#[cfg(test)]
mod tests;
