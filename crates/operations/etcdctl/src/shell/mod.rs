//! A small shell like bash around etcdctl: runs lines, and keeps variables and the history.

mod command_kind;
mod complete;
mod containers;
mod date;
mod execute;
mod expand;
mod expanded_command;
mod files;
mod history;
mod interpreter;
mod job;
mod kubectl;
mod lookalikes;
mod pipe;
mod process;
mod programs;
mod reaction;
mod streams;
mod wrappers;

pub use complete::Completion;
pub use job::{JobCommand, JobSignal, JobState, SIGKILL_EXIT_CODE, job_line};
pub use process::{Process, is_ready_or_ended, was_interrupted};
pub use reaction::Reaction;

use super::env::Env;
use super::output::Output;
use expand::Expander;
use interpreter::{Scope, ScopeStep};
use quorum_shell::EXIT_USAGE;
use quorum_shell::grammar::{self, CommandList, ShellCommandKind, SyntaxError};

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
    stdin: Option<(String, bool)>,
    command_text: String,
    /// Whether the latest command runs in the background (`&`).
    is_background: bool,
    /// The lines typed so far of a command that is not complete.
    pending_lines: String,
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
    Job(JobCommand),
}

/// How many lines the history keeps.
const MAX_HISTORY_LINES: usize = 500;
/// The most words in a command, and so the most iterations of a loop.
const MAX_WORDS: usize = 100_000;

/// The exit code for a program that does not exist, as in bash.
const EXIT_NOT_FOUND: u8 = 127;

impl Shell {
    pub fn new() -> Shell {
        Shell::default()
    }

    /// What remains in a new terminal: the history and the files, but no variables.
    pub fn reopened(mut self) -> Shell {
        self.env.clear_uninherited_vars(true);
        Shell {
            env: self.env,
            history: self.history,
            ..Shell::default()
        }
    }

    /// `> ` while a command continues on the next line, like bash's `PS2`.
    pub fn prompt(&self) -> &'static str {
        if self.pending_lines.is_empty() {
            "$ "
        } else {
            "> "
        }
    }

    /// Oldest first.
    pub fn history(&self) -> &[String] {
        &self.history
    }

    /// The latest command as the console lists it: expanded if it has variables, otherwise as typed, with its
    /// here-document.
    pub fn command_text(&self) -> &str {
        &self.command_text
    }

    /// Whether the latest command runs in the background (`&`).
    pub fn is_background(&self) -> bool {
        self.is_background
    }

    /// The exit code of the last command (`$?`).
    pub fn status(&self) -> u8 {
        self.status
    }

    /// Records a reaction of a command from [`LineResult::Begun`]: its files, its captured output, and its exit code.
    pub fn record_reaction(&mut self, reaction: &Reaction) {
        self.save_files(reaction);
        if let Some(text) = &reaction.captured {
            self.capture_output(text);
        }
        if let Some(code) = reaction.exit {
            self.status = code;
        }
    }

    /// Like [`Shell::record_reaction`], for a command in the background: only the files count.
    pub fn save_files(&mut self, reaction: &Reaction) {
        for (path, file) in &reaction.files {
            self.env.save_snapshot(path, file.clone());
        }
    }

    /// Sets the exit code of the last command, for the caller that ran it.
    pub fn set_status(&mut self, code: u8) {
        self.status = code;
    }

    /// Tab completion for the last word of a line. `keys` are the etcd keys to suggest.
    pub fn complete(&self, line: &str, keys: &[String]) -> Completion {
        complete::complete(line, keys)
    }

    /// Ctrl-C: discards what was typed and what is still to run, and restores variables that a subshell changed.
    pub fn abandon(&mut self) {
        self.pending_lines.clear();
        while let Some(scope) = self.scopes.pop() {
            if let Some(variables) = scope.saved_variables {
                self.env.variables = variables;
            }
        }
    }

    /// Replaces `!!` with the last line of the history, and `!$` with the last word of that line.
    ///
    /// # Errors
    /// What else `!` stands for in bash, which this console does not do.
    pub fn expand_history(&self, line: &str) -> Result<String, String> {
        history::expand(
            &self.pending_lines,
            line,
            self.history.last().map(String::as_str),
        )
    }

    /// Runs a line that was typed. Its commands read standard input from the lines typed next.
    pub fn enter(&mut self, line: &str) -> LineResult {
        let pending = std::mem::take(&mut self.pending_lines);
        let text = if pending.is_empty() {
            line.to_owned()
        } else {
            format!("{pending}\n{line}")
        };
        let list = grammar::parse(&text);
        if list == Err(SyntaxError::Incomplete) {
            self.pending_lines = text;
            return LineResult::More;
        }
        let line = join_lines(&text);
        if !line.trim().is_empty() && self.history.last() != Some(&line) {
            self.history.push(line);
            let excess = self.history.len().saturating_sub(MAX_HISTORY_LINES);
            self.history.drain(..excess);
        }
        self.stdin = None;
        self.run_parsed(list)
    }

    /// Runs a line with this standard input. `open`: more input may follow.
    pub fn enter_with_input(&mut self, line: &str, input: &str, open: bool) -> LineResult {
        self.stdin = Some((input.to_owned(), open));
        self.run_parsed(grammar::parse(line))
    }

    fn run_parsed(&mut self, list: Result<CommandList, SyntaxError>) -> LineResult {
        match list {
            Ok(list) => {
                self.scopes = vec![Scope::from_list(&list)];
                if let Some(note) = lookalikes::find_warning(&list) {
                    self.prepend_step(ScopeStep::Warning(note));
                }
                self.run_steps()
            }
            Err(SyntaxError::Incomplete) => self.fail("incomplete command", EXIT_USAGE),
            Err(SyntaxError::Invalid(why)) => self.fail(&why, EXIT_USAGE),
        }
    }

    /// Continues the line after a command has ended; `None` if nothing is left to run.
    pub fn advance(&mut self) -> Option<LineResult> {
        let is_finished = self.scopes.iter().all(Scope::is_finished);
        (!is_finished).then(|| self.run_steps())
    }

    fn fail(&mut self, why: &str, code: u8) -> LineResult {
        let mut out = Output::default();
        out.error(why);
        self.finish(out, code)
    }

    fn finish(&mut self, out: Output, code: u8) -> LineResult {
        self.status = code;
        LineResult::Done(out, code)
    }
}

/// Joins the lines of one command for the history. With quotes or a here-document it keeps its line breaks.
fn join_lines(text: &str) -> String {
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
pub(super) fn split_words(line: &str) -> Option<Vec<String>> {
    let list = grammar::parse(line).ok()?;
    let Some(ShellCommandKind::Simple(words)) =
        list.first().map(|pipeline| &pipeline.commands[0].kind)
    else {
        return Some(Vec::new());
    };
    let (env, substitutions) = (Env::default(), [].iter());
    let mut expander = Expander {
        env: &env,
        substitutions,
    };
    expander.expand_words(words).ok()
}

/// Splits `NAME=value`.
pub(super) fn parse_assignment(word: &str) -> Option<(&str, &str)> {
    word.split_once('=')
        .filter(|(name, _)| grammar::is_name(name))
}

#[cfg(test)]
mod runbook_tests;
#[cfg(test)]
mod tests;
