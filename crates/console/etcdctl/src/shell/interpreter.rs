//! The shell interpreter: runs a parsed command line step by step, with a stack of scopes for nested constructs.

use super::alias::Aliases;
use super::command_form::CommandForm;
use super::expand::{ExpandError, Expander};
use super::expanded_command::{ExpandedCommand, expand_command};
use super::refusal::{find_refusal, first_sentence};
use super::streams::Redirections;
use super::wrappers::strip_wrappers;
use super::{EXIT_USAGE, JobCommand, LineResult, Shell};
use crate::env::Variables;
use crate::output::{Output, Stream};
use quorum_shell::grammar::{CommandList, Pipeline, RunCondition};
use std::collections::VecDeque;

/// The maximum nesting depth of command substitutions, subshells and loops.
const MAX_SCOPE_DEPTH: usize = 50;
/// The maximum number of command substitutions in a pipeline. Its expansion starts again after each of them.
const MAX_SUBSTITUTIONS: usize = 2_000;
/// The exit status of `xargs` if any of its commands failed.
const EXIT_XARGS_FAILED: u8 = 123;

/// A frame of the shell's execution stack: the remaining steps of a command line, subshell, loop or `$(…)`.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) struct Scope {
    pub steps: VecDeque<ScopeStep>,
    /// The outputs of the `$(…)` substitutions that have run so far in the pipeline being expanded.
    pub substitutions: Vec<String>,
    pub capture: Capture,
    pub output: String,
    /// The redirections that apply to all commands in the scope, as in `( … ) 2>&1`.
    pub redirections: Redirections,
    /// The state to restore when the scope ends; set for subshells and `$(…)`.
    pub saved_definitions: Option<Definitions>,
    /// The standard input of the command line, to restore when a scope with its own input ends.
    pub saved_stdin: Option<Option<(String, bool)>>,
    /// The error message and exit status of the first command in this `$(…)` that the shell doesn't support. Always
    /// `None` in other kinds of scope.
    pub unsupported_error: Option<(String, u8)>,
}

/// The part of the shell's state that a subshell can't change for its parent.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Definitions {
    variables: Variables,
    aliases: Aliases,
    directory: Option<String>,
}

/// The destination of a shell scope's standard output.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) enum Capture {
    /// Output goes to the destination of the enclosing scope.
    #[default]
    Inherit,
    /// Output becomes the value of a command substitution (`$(…)`).
    Substitution,
    /// Output is piped to the remaining commands of a pipeline, which run next.
    Pipe(Vec<ExpandedCommand>),
    /// Output is written to a file: its path, and whether to append.
    File(String, bool),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum ScopeStep {
    Pipeline(Pipeline),
    /// A running `for` loop: its variable name, remaining values and body.
    ForLoop(String, VecDeque<String>, CommandList),
    /// A pipeline whose words are already expanded.
    Expanded(Vec<ExpandedCommand>),
    /// A running `xargs`: the commands still to run, and whether an earlier command has failed. The flag is `None`
    /// until the first command starts.
    Xargs(VecDeque<Vec<String>>, Option<bool>),
    /// A warning about the command line, to print to standard error.
    Warning(String),
    /// A `clear` command, postponed until the shell has returned the output of the preceding commands.
    Clear,
    JobControl(JobCommand),
}

impl Scope {
    pub(crate) fn from_list(list: &CommandList) -> Scope {
        Scope {
            steps: list.iter().cloned().map(ScopeStep::Pipeline).collect(),
            ..Scope::default()
        }
    }

    /// Returns whether the scope has no remaining steps, captures no output and has no variables to restore.
    pub(crate) fn is_finished(&self) -> bool {
        self.steps.is_empty()
            && self.capture == Capture::Inherit
            && self.saved_definitions.is_none()
    }
}

impl Shell {
    /// Runs the command line until it ends or needs the shell's caller to act, for example because a process started.
    pub(super) fn run_steps(&mut self) -> LineResult {
        let mut out = Output::default();
        loop {
            if let Some(result) = self.run_service_steps(&mut out) {
                return result;
            }
            let Some(scope) = self
                .scopes
                .last_mut()
                .filter(|_| self.edited_file.is_none())
            else {
                return LineResult::Done(out, self.status);
            };
            self.services.is_kubelet_due = true;
            let Some(step) = scope.steps.pop_front() else {
                if let Some((message, code)) = scope.unsupported_error.take() {
                    self.abort_line();
                    self.record_refusal(&message);
                    out.eprintln(&format!(
                        "skipped the rest of the line: a command in $(…) could not run ({message})"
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
                        self.capture_output(&output.stream_text(Stream::Stdout));
                        out.print(Stream::Stderr, &output.stream_text(Stream::Stderr));
                    } else {
                        out.append(output)
                    }
                }
                Some(LineResult::Started(mut process, mut effects)) => {
                    if self.is_capturing() {
                        effects = process.capture_output(effects);
                        self.last_is_background = false;
                    }
                    out.append(std::mem::take(&mut effects.output));
                    effects.output = out;
                    return LineResult::Started(process, effects);
                }
                // Return the output so far first, and requeue this step.
                Some(LineResult::Clear) if !out.chunks.is_empty() => {
                    self.prepend_step(ScopeStep::Clear);
                    return LineResult::Done(out, self.status);
                }
                Some(LineResult::Job(job)) if !out.chunks.is_empty() => {
                    self.prepend_step(ScopeStep::JobControl(job));
                    return LineResult::Done(out, self.status);
                }
                Some(other) => return other,
            }
        }
    }

    pub(super) fn save_definitions(&self) -> Definitions {
        Definitions {
            variables: self.env.variables.clone(),
            aliases: self.aliases.clone(),
            directory: self.env.directory.clone(),
        }
    }

    pub(super) fn restore_definitions(&mut self, saved: Definitions) {
        self.env.variables = saved.variables;
        self.aliases = saved.aliases;
        self.env.directory = saved.directory;
    }

    /// Pops the finished innermost scope, restores its saved variables and delivers its captured output.
    fn pop_scope(&mut self) {
        let Some(scope) = self.scopes.pop() else {
            return;
        };
        if let Some(saved) = scope.saved_definitions {
            self.restore_definitions(saved);
        }
        if let Some(stdin) = scope.saved_stdin {
            self.stdin = stdin;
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

    /// Makes a running `$(…)` abort the command line when it ends, because one of its commands could not run. The outer
    /// command would otherwise run with an empty value instead of the real output.
    pub(super) fn fail_substitution(&mut self, message: &str, code: u8) {
        if let Some(scope) = self.current_substitution() {
            scope
                .unsupported_error
                .get_or_insert((first_sentence(message), code));
        }
    }

    /// Returns the scope of the innermost running command substitution (`$(…)`).
    fn current_substitution(&mut self) -> Option<&mut Scope> {
        let mut scopes = self.scopes.iter_mut();
        scopes.rfind(|scope| scope.capture == Capture::Substitution)
    }

    /// Queues `step` to run next in the innermost scope.
    pub(super) fn prepend_step(&mut self, step: ScopeStep) {
        if let Some(scope) = self.scopes.last_mut() {
            scope.steps.push_front(step);
        }
    }

    /// Pushes `scope` onto the execution stack, so that its commands run next. Returns `None` on success. If the stack
    /// is too deep, aborts the command line and returns the failure.
    pub(super) fn push_scope(&mut self, scope: Scope) -> Option<LineResult> {
        if self.scopes.len() >= MAX_SCOPE_DEPTH {
            self.abort_line();
            return Some(self.fail_unsupported("commands are nested too deeply", EXIT_USAGE));
        }
        self.scopes.push(scope);
        None
    }

    /// Returns whether stdout is being captured for a `$(…)`, a pipe or a file.
    pub(super) fn is_capturing(&self) -> bool {
        let captures = |scope: &Scope| scope.capture != Capture::Inherit;
        self.scopes.iter().any(captures)
    }

    /// Appends `text` to the output of the innermost capturing scope.
    pub(super) fn capture_output(&mut self, text: &str) {
        let mut readers = self.scopes.iter_mut().rev();
        if let Some(scope) = readers.find(|scope| scope.capture != Capture::Inherit) {
            scope.output.push_str(text);
        }
    }

    /// Returns the combined redirections of the enclosing scopes, up to the innermost one that captures output.
    pub(super) fn effective_streams(&self) -> Redirections {
        let mut streams = Redirections::default();
        for scope in self.scopes.iter().rev() {
            streams = streams.nested_in(scope.redirections);
            if scope.capture != Capture::Inherit {
                break;
            }
        }
        streams
    }

    /// Runs one step of a command line. Returns a result for the shell's caller, or `None` to go on to the next step.
    fn run_step(&mut self, step: ScopeStep) -> Option<LineResult> {
        match step {
            ScopeStep::Pipeline(pipeline) => self.expand_and_run(pipeline),
            ScopeStep::Expanded(commands) => self.run_pipeline(commands, false),
            ScopeStep::Warning(note) => Some(self.fail(&note, self.status)),
            ScopeStep::Clear => Some(LineResult::Clear),
            ScopeStep::JobControl(job) => Some(LineResult::Job(job)),
            ScopeStep::ForLoop(name, mut left, body) => {
                let value = left.pop_front()?;
                self.env.assign(&name, &value);
                self.prepend_step(ScopeStep::ForLoop(name, left, body.clone()));
                for pipeline in body.iter().rev() {
                    self.prepend_step(ScopeStep::Pipeline(pipeline.clone()));
                }
                None
            }
            ScopeStep::Xargs(mut left, failed) => {
                let failed = failed.is_some_and(|failed| failed || self.status != 0);
                let Some(words) = left.pop_front() else {
                    self.status = if failed { EXIT_XARGS_FAILED } else { 0 };
                    return None;
                };
                self.prepend_step(ScopeStep::Xargs(left, Some(failed)));
                let kind = match strip_wrappers(words, &self.env) {
                    Ok(inner) => inner.form,
                    Err(message) => return Some(self.fail_unsupported(&message, EXIT_USAGE)),
                };
                let typed = match &kind {
                    CommandForm::Simple(words, _) => {
                        shlex::try_join(words.iter().map(String::as_str))
                    }
                    _ => Ok(String::new()),
                };
                let command = ExpandedCommand {
                    form: kind,
                    redirections: Redirections::default(),
                    output_file: None,
                    stdin: Some(String::new()),
                    text: typed.unwrap_or_default(),
                    is_in_subshell: true,
                };
                self.run_pipeline(vec![command], false)
            }
        }
    }

    /// Expands and runs a pipeline, unless the preceding `&&` or `||` short-circuits it. Returns `None` if the pipeline
    /// was skipped, or if work was only queued on the shell's execution stack.
    fn expand_and_run(&mut self, pipeline: Pipeline) -> Option<LineResult> {
        let should_run = match pipeline.run_condition {
            RunCondition::Always => true,
            RunCondition::Success => self.status == 0,
            RunCondition::Failure => self.status != 0,
        };
        if !should_run {
            return None;
        }
        let last = self.status;
        if pipeline.run_condition == RunCondition::Failure
            && let Some(scope) = self.current_substitution()
        {
            // `||` handles the failure of an unsupported command, as in `$(hostname || echo here)`.
            scope.unsupported_error.take_if(|(_, code)| *code == last);
        }
        self.env.assign("?", &last.to_string());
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
            Ok(mut commands) => {
                let is_in_subshell = pipeline.background || commands.len() > 1;
                for command in &mut commands {
                    command.is_in_subshell = is_in_subshell;
                }
                // `A=$(false)` keeps the exit status of the command substitution, as in bash.
                self.status = if values.is_empty() { 0 } else { self.status };
                self.run_pipeline(commands, pipeline.background)
            }
            Err(ExpandError::BadFile(message)) if find_refusal(&message).is_none() => {
                Some(self.fail(&message, 1))
            }
            Err(ExpandError::Invalid(message) | ExpandError::BadFile(message)) => {
                Some(self.fail_unsupported(&message, 1))
            }
            Err(ExpandError::NeedsSubstitution(_)) if values.len() >= MAX_SUBSTITUTIONS => {
                let message = format!(
                    "this console allows at most {MAX_SUBSTITUTIONS} $(…) per pipeline; split the command"
                );
                Some(self.fail_unsupported(&message, 1))
            }
            Err(ExpandError::NeedsSubstitution(list)) => {
                self.scopes.last_mut()?.substitutions = values;
                // `&&` and `||` are already evaluated; the exit status of the `$(…)` must not affect the retry.
                let when = RunCondition::Always;
                self.prepend_step(ScopeStep::Pipeline(Pipeline {
                    run_condition: when,
                    ..pipeline
                }));
                self.push_scope(Scope {
                    capture: Capture::Substitution,
                    saved_definitions: Some(self.save_definitions()),
                    ..Scope::from_list(&list)
                })
            }
        }
    }

    /// Runs a pipeline, or returns `None` after queuing it on the shell's execution stack. Text filters such as `grep`
    /// consume their input as it arrives; any other command starts only after all earlier stages have exited.
    fn run_pipeline(
        &mut self,
        mut commands: Vec<ExpandedCommand>,
        background: bool,
    ) -> Option<LineResult> {
        let file = commands.last_mut().and_then(|last| last.output_file.take());
        let is_boundary = |index: &usize| {
            let (before, command) = (&commands[index - 1], &commands[*index]);
            !command.form.is_filter()
                || command.stdin.is_some()
                || before.output_file.is_some()
                || before.form.is_compound()
        };
        let split = (1..commands.len()).rev().find(is_boundary).unwrap_or(0);
        if background && (file.is_some() || split > 0 || commands[0].form.is_compound()) {
            let message = "a background job must be a single command, not redirected to a file";
            return Some(self.fail_unsupported(message, EXIT_USAGE));
        }
        let capture = match file {
            Some((path, appends)) => {
                self.metadata.refresh(&mut self.env);
                // `>` empties the file before the command can read it.
                self.env.write_file(&path, "", appends);
                Capture::File(path, appends)
            }
            None if split > 0 => Capture::Pipe(commands.split_off(split)),
            None => {
                self.last_is_background = background;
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
