//! Runs a parsed line step by step, with a stack of scopes for what has to end first.

use super::command_kind::CommandKind;
use super::expand::{ExpandError, Expander};
use super::expanded_command::{ExpandedCommand, expand_command};
use super::streams::Streams;
use super::wrappers::strip_wrappers;
use super::{EXIT_USAGE, JobCommand, LineResult, Shell};
use crate::env::Variables;
use crate::output::{Output, Stream};
use quorum_shell::grammar::{CommandList, Pipeline, RunWhen};
use std::collections::VecDeque;

/// How deep `$(…)`, subshells and loops may be nested.
const MAX_SCOPE_DEPTH: usize = 50;
/// The exit code of `xargs` if a command has failed.
const EXIT_XARGS_FAILED: u8 = 123;

/// An entry of the shell's stack: steps that run one after the other.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) struct Scope {
    pub steps: VecDeque<ScopeStep>,
    /// The output of each `$(…)` of the next command that has run.
    pub substitutions: Vec<String>,
    pub capture: Capture,
    pub output: String,
    /// Redirections of all its commands, as in `( … ) 2>&1`.
    pub streams: Streams,
    /// The variables to restore when it ends, as after a subshell.
    pub saved_variables: Option<Variables>,
    /// In a `$(…)`: why the console could not run one of its commands, and the exit code.
    pub unsupported_command: Option<(String, u8)>,
}

/// Where the output of a scope goes.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) enum Capture {
    /// Where the output of the scope around it goes.
    #[default]
    Inherit,
    /// A `$(…)`.
    Substitution,
    /// The rest of a pipeline, which runs next.
    Pipe(Vec<ExpandedCommand>),
    /// A file, and whether to append to it.
    File(String, bool),
}

/// A step of a scope.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum ScopeStep {
    Pipeline(Pipeline),
    /// A `for` loop that has begun: its variable, the values that are left, and its body.
    ForLoop(String, VecDeque<String>, CommandList),
    /// A pipeline after expansion.
    Expanded(Vec<ExpandedCommand>),
    /// The commands that are left of an `xargs`, and whether one has failed; `None` before the first.
    Xargs(VecDeque<Vec<String>>, Option<bool>),
    /// A remark on the line, for standard error.
    Warning(String),
    /// Only the caller of the shell can do these.
    Clear,
    Job(JobCommand),
}

impl Scope {
    pub fn from_list(list: &CommandList) -> Scope {
        Scope {
            steps: list.iter().cloned().map(ScopeStep::Pipeline).collect(),
            ..Scope::default()
        }
    }

    /// Whether it has no steps left, no output to hand on and no variables to restore.
    pub fn is_finished(&self) -> bool {
        self.steps.is_empty() && self.capture == Capture::Inherit && self.saved_variables.is_none()
    }
}

impl Shell {
    /// Runs the line until the caller has something to do, or nothing is left.
    pub(super) fn run_steps(&mut self) -> LineResult {
        let mut out = Output::default();
        loop {
            let Some(scope) = self.scopes.last_mut() else {
                return LineResult::Done(out, self.status);
            };
            let Some(step) = scope.steps.pop_front() else {
                if let Some((why, code)) = scope.unsupported_command.take() {
                    self.abandon();
                    out.error(&format!(
                        "skipped the rest of the line: a command in $(…) could not run ({why})"
                    ));
                    return self.finish(out, code);
                }
                self.pop_scope();
                continue;
            };
            match self.run_step(step) {
                None => {}
                Some(LineResult::Done(output, code)) => {
                    self.status = code;
                    if self.is_capturing() {
                        self.capture_output(&output.stream_text(Stream::Out));
                        out.print(Stream::Err, &output.stream_text(Stream::Err));
                    } else {
                        out.append(output)
                    }
                }
                Some(LineResult::Begun(mut process, mut reaction)) => {
                    if self.is_capturing() {
                        reaction = process.capture_output(reaction);
                        self.is_background = false;
                    }
                    out.append(std::mem::take(&mut reaction.output));
                    reaction.output = out;
                    return LineResult::Begun(process, reaction);
                }
                // The output so far is shown first. This step runs again after it.
                Some(LineResult::Clear) if !out.texts.is_empty() => {
                    self.prepend_step(ScopeStep::Clear);
                    return LineResult::Done(out, self.status);
                }
                Some(LineResult::Job(job)) if !out.texts.is_empty() => {
                    self.prepend_step(ScopeStep::Job(job));
                    return LineResult::Done(out, self.status);
                }
                Some(other) => return other,
            }
        }
    }

    /// Removes the innermost scope, whose steps have run: restores variables, and hands on its output.
    fn pop_scope(&mut self) {
        let Some(scope) = self.scopes.pop() else {
            return;
        };
        if let Some(variables) = scope.saved_variables {
            self.env.variables = variables;
        }
        let Some(outer) = self.scopes.last_mut() else {
            return;
        };
        match scope.capture {
            Capture::Inherit => {}
            Capture::Substitution => {
                let printed = scope.output.trim_end_matches('\n');
                outer.substitutions.push(printed.to_owned());
            }
            Capture::Pipe(mut next) => {
                if let Some(first) = next.first_mut() {
                    first.stdin.get_or_insert(scope.output);
                }
                outer.steps.push_front(ScopeStep::Expanded(next));
            }
            Capture::File(path, appends) => self.env.write_file(&path, &scope.output, appends),
        }
    }

    /// Refuses a command that this console does not have, or not in this form. In a `$(…)` that stops the line: on a real
    /// machine the command would print something, and without that the line would mean something else.
    pub(super) fn fail_unsupported(&mut self, why: &str, code: u8) -> LineResult {
        if let Some(scope) = self.substitution_scope() {
            let first = why.split(". ").next().unwrap_or(why);
            scope
                .unsupported_command
                .get_or_insert((first.to_owned(), code));
        }
        self.fail(why, code)
    }

    /// The innermost `$(…)` that runs.
    fn substitution_scope(&mut self) -> Option<&mut Scope> {
        let mut scopes = self.scopes.iter_mut();
        scopes.rfind(|scope| scope.capture == Capture::Substitution)
    }

    /// Adds a step before all others.
    pub(super) fn prepend_step(&mut self, step: ScopeStep) {
        if let Some(scope) = self.scopes.last_mut() {
            scope.steps.push_front(step);
        }
    }

    /// Adds a scope, which runs before anything else. `Some`: an error, since too many are nested.
    pub(super) fn push_scope(&mut self, scope: Scope) -> Option<LineResult> {
        if self.scopes.len() >= MAX_SCOPE_DEPTH {
            self.abandon();
            return Some(self.fail("commands are nested too deeply", EXIT_USAGE));
        }
        self.scopes.push(scope);
        None
    }

    /// Whether output is captured now, for a `$(…)`, a pipeline or a file.
    pub(super) fn is_capturing(&self) -> bool {
        self.scopes
            .iter()
            .any(|scope| scope.capture != Capture::Inherit)
    }

    /// Adds to the output of the innermost scope that captures it.
    pub(super) fn capture_output(&mut self, text: &str) {
        let mut readers = self.scopes.iter_mut().rev();
        if let Some(scope) = readers.find(|scope| scope.capture != Capture::Inherit) {
            scope.output.push_str(text);
        }
    }

    /// The redirections of all scopes up to the one that captures output.
    pub(super) fn effective_streams(&self) -> Streams {
        let mut streams = Streams::default();
        for scope in self.scopes.iter().rev() {
            streams = streams.nested_in(scope.streams);
            if scope.capture != Capture::Inherit {
                break;
            }
        }
        streams
    }

    /// Runs a step. `None`: the caller has nothing to do, and the next step follows.
    fn run_step(&mut self, step: ScopeStep) -> Option<LineResult> {
        match step {
            ScopeStep::Pipeline(pipeline) => self.expand_and_run(pipeline),
            ScopeStep::Expanded(commands) => self.run_pipeline(commands, false),
            ScopeStep::Warning(note) => Some(self.fail(&note, self.status)),
            ScopeStep::Clear => Some(LineResult::Clear),
            ScopeStep::Job(job) => Some(LineResult::Job(job)),
            ScopeStep::ForLoop(name, mut left, body) => {
                let value = left.pop_front()?;
                self.env.assign(&name, &value);
                self.prepend_step(ScopeStep::ForLoop(name, left, body.clone()));
                body.iter()
                    .rev()
                    .for_each(|pipeline| self.prepend_step(ScopeStep::Pipeline(pipeline.clone())));
                None
            }
            ScopeStep::Xargs(mut left, failed) => {
                let failed = failed.map(|failed| failed || self.status != 0);
                let Some(words) = left.pop_front() else {
                    self.status = if failed == Some(true) {
                        EXIT_XARGS_FAILED
                    } else {
                        0
                    };
                    return None;
                };
                self.prepend_step(ScopeStep::Xargs(left, failed.or(Some(false))));
                let kind = match strip_wrappers(words, &self.env) {
                    Ok(kind) => kind,
                    Err(why) => return Some(self.fail_unsupported(&why, EXIT_USAGE)),
                };
                let typed = match &kind {
                    CommandKind::Simple(words, _) => {
                        shlex::try_join(words.iter().map(String::as_str))
                    }
                    _ => Ok(String::new()),
                };
                let command = ExpandedCommand {
                    kind,
                    streams: Streams::default(),
                    output_file: None,
                    stdin: Some(String::new()),
                    text: typed.unwrap_or_default(),
                };
                self.run_pipeline(vec![command], false)
            }
        }
    }

    /// Expands the words of a pipeline and runs it, if its `&&` or `||` allows that.
    fn expand_and_run(&mut self, pipeline: Pipeline) -> Option<LineResult> {
        let should_run = match pipeline.when {
            RunWhen::Always => true,
            RunWhen::Success => self.status == 0,
            RunWhen::Failure => self.status != 0,
        };
        if !should_run {
            return None;
        }
        let failed = self.status;
        if pipeline.when == RunWhen::Failure
            && let Some(scope) = self.substitution_scope()
        {
            // `$(hostname || echo here)` provides for it.
            scope
                .unsupported_command
                .take_if(|(_, code)| *code == failed);
        }
        let status = self.status.to_string();
        self.env.assign("?", &status);
        let values = std::mem::take(&mut self.scopes.last_mut()?.substitutions);
        let mut expander = Expander {
            env: &self.env,
            substitutions: values.iter(),
        };
        let commands = pipeline.commands.iter();
        let commands: Result<Vec<ExpandedCommand>, ExpandError> = commands
            .map(|command| expand_command(command, &mut expander))
            .collect();
        match commands {
            Ok(commands) => {
                // `A=$(false)` keeps the exit code of the `$(…)`, as in bash.
                self.status = if values.is_empty() { 0 } else { self.status };
                self.run_pipeline(commands, pipeline.background)
            }
            Err(ExpandError::Invalid(why)) => Some(self.fail(&why, 1)),
            Err(ExpandError::CannotRun(why)) => Some(self.fail_unsupported(&why, 1)),
            Err(ExpandError::NeedsSubstitution(list)) => {
                let scope = self.scopes.last_mut()?;
                scope.substitutions = values;
                // `&&` and `||` have been checked: the exit code of the `$(…)` must not count for them.
                let when = RunWhen::Always;
                scope
                    .steps
                    .push_front(ScopeStep::Pipeline(Pipeline { when, ..pipeline }));
                self.push_scope(Scope {
                    capture: Capture::Substitution,
                    saved_variables: Some(self.env.variables.clone()),
                    ..Scope::from_list(&list)
                })
            }
        }
    }

    /// Runs a pipeline. Filters read the output of the command before them as it comes. Any other command starts only
    /// when everything before it has ended.
    fn run_pipeline(
        &mut self,
        mut commands: Vec<ExpandedCommand>,
        background: bool,
    ) -> Option<LineResult> {
        let file = commands.last_mut().and_then(|last| last.output_file.take());
        let is_boundary = |index: &usize| {
            let (before, command) = (&commands[index - 1], &commands[*index]);
            !command.kind.is_filter()
                || command.stdin.is_some()
                || before.output_file.is_some()
                || before.kind.is_compound()
        };
        let split = (1..commands.len()).rev().find(is_boundary).unwrap_or(0);
        if background && (file.is_some() || split > 0 || commands[0].kind.is_compound()) {
            let why = "a background job must be a single command, not redirected to a file";
            return Some(self.fail(why, EXIT_USAGE));
        }
        let capture = match file {
            Some((path, appends)) => Capture::File(path, appends),
            None if split > 0 => Capture::Pipe(commands.split_off(split)),
            None => {
                self.is_background = background;
                let first = commands.remove(0);
                return self.start_command(first, commands);
            }
        };
        self.push_scope(Scope {
            steps: [ScopeStep::Expanded(commands)].into(),
            capture,
            ..Scope::default()
        })
    }
}
