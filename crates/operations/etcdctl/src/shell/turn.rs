//! Runs a parsed line step by step, with a stack of scopes for what has to end first.

use super::command_kind::CommandKind;
use super::expand::{Expansion, NotExpanded};
use super::expanded_command::{ExpandedCommand, expanded};
use super::streams::Streams;
use super::within::within;
use super::{EXIT_USAGE, Job, LineResult, Shell};
use crate::env::Variables;
use crate::output::{Output, Stream};
use quorum_shell::grammar::{CommandList, Pipeline, RunWhen};
use std::collections::VecDeque;

/// How deep `$(…)`, subshells and loops may be nested.
const MAX_DEPTH: usize = 50;
/// The exit code of `xargs` if a command has failed.
const ONE_FAILED: u8 = 123;

/// An entry of the shell's stack: steps that run one after the other.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) struct Scope {
    pub todo: VecDeque<Todo>,
    /// The output of each `$(…)` of the next command that has run.
    pub values: Vec<String>,
    pub reader: Reader,
    pub printed: String,
    /// Redirections of all its commands, as in `( … ) 2>&1`.
    pub streams: Streams,
    /// The variables to restore when it ends, as after a subshell.
    pub variables: Option<Variables>,
    /// In a `$(…)`: why the console could not run one of its commands, and the exit code.
    pub lacks: Option<(String, u8)>,
}

/// Where the output of a scope goes.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) enum Reader {
    /// Where the output of the scope around it goes.
    #[default]
    Outer,
    /// A `$(…)`.
    Value,
    /// The rest of a pipeline, which runs next.
    Next(Vec<ExpandedCommand>),
    /// A file, and whether to append to it.
    File(String, bool),
}

/// A step of a scope.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Todo {
    Pipeline(Pipeline),
    /// A `for` loop that has begun: its variable, the values that are left, and its body.
    ForRest(String, VecDeque<String>, CommandList),
    /// A pipeline after expansion.
    Run(Vec<ExpandedCommand>),
    /// The commands that are left of an `xargs`, and whether one has failed; `None` before the first.
    XargsRest(VecDeque<Vec<String>>, Option<bool>),
    /// A remark on the line, for standard error.
    Note(String),
    /// Only the caller of the shell can do these.
    Clear,
    Job(Job),
}

impl Scope {
    pub fn of(list: &CommandList) -> Scope {
        Scope {
            todo: list.iter().cloned().map(Todo::Pipeline).collect(),
            ..Scope::default()
        }
    }

    /// Whether it has no steps left, no output to hand on and no variables to restore.
    pub fn is_over(&self) -> bool {
        self.todo.is_empty() && self.reader == Reader::Outer && self.variables.is_none()
    }
}

impl Shell {
    /// Runs the line until the caller has something to do, or nothing is left.
    pub(super) fn next(&mut self) -> LineResult {
        let mut said = Output::default();
        loop {
            let Some(scope) = self.scopes.last_mut() else {
                return LineResult::Done(said, self.status);
            };
            let Some(todo) = scope.todo.pop_front() else {
                if let Some((why, code)) = scope.lacks.take() {
                    self.abandon();
                    said.error(&format!(
                        "skipped the rest of the line: a command in $(…) could not run ({why})"
                    ));
                    return self.done(said, code);
                }
                self.close();
                continue;
            };
            match self.begin(todo) {
                None => {}
                Some(LineResult::Done(output, code)) => {
                    self.status = code;
                    match self.is_read() {
                        true => {
                            self.capture(&output.all(Stream::Out));
                            said.print(Stream::Err, &output.all(Stream::Err));
                        }
                        false => said.append(output),
                    }
                }
                Some(LineResult::Begun(mut process, mut reaction)) => {
                    if self.is_read() {
                        reaction = process.capture(reaction);
                        self.behind = false;
                    }
                    said.append(std::mem::take(&mut reaction.output));
                    reaction.output = said;
                    return LineResult::Begun(process, reaction);
                }
                // The output so far is shown first. This step runs again after it.
                Some(LineResult::Clear) if !said.texts.is_empty() => {
                    self.turn(Todo::Clear);
                    return LineResult::Done(said, self.status);
                }
                Some(LineResult::Job(job)) if !said.texts.is_empty() => {
                    self.turn(Todo::Job(job));
                    return LineResult::Done(said, self.status);
                }
                Some(other) => return other,
            }
        }
    }

    /// Removes the innermost scope, whose steps have run: restores variables, and hands on its output.
    fn close(&mut self) {
        let Some(scope) = self.scopes.pop() else {
            return;
        };
        if let Some(variables) = scope.variables {
            self.env.variables = variables;
        }
        let Some(outer) = self.scopes.last_mut() else {
            return;
        };
        match scope.reader {
            Reader::Outer => {}
            Reader::Value => {
                let printed = scope.printed.trim_end_matches('\n');
                outer.values.push(printed.to_owned());
            }
            Reader::Next(mut next) => {
                if let Some(first) = next.first_mut() {
                    first.input.get_or_insert(scope.printed);
                }
                outer.todo.push_front(Todo::Run(next));
            }
            Reader::File(path, appends) => self.env.write(&path, &scope.printed, appends),
        }
    }

    /// Refuses a command that this console does not have, or not in this form. In a `$(…)` that stops the line: on a real
    /// machine the command would print something, and without that the line would mean something else.
    pub(super) fn cannot_run(&mut self, why: &str, code: u8) -> LineResult {
        if let Some(scope) = self.substitution() {
            let first = why.split(". ").next().unwrap_or(why);
            scope.lacks.get_or_insert((first.to_owned(), code));
        }
        self.refuse(why, code)
    }

    /// The innermost `$(…)` that runs.
    fn substitution(&mut self) -> Option<&mut Scope> {
        let mut scopes = self.scopes.iter_mut();
        scopes.rfind(|scope| scope.reader == Reader::Value)
    }

    /// Adds a step before all others.
    pub(super) fn turn(&mut self, todo: Todo) {
        if let Some(scope) = self.scopes.last_mut() {
            scope.todo.push_front(todo);
        }
    }

    /// Adds a scope, which runs before anything else. `Some`: an error, since too many are nested.
    pub(super) fn before(&mut self, scope: Scope) -> Option<LineResult> {
        if self.scopes.len() >= MAX_DEPTH {
            self.abandon();
            return Some(self.refuse("commands are nested too deeply", EXIT_USAGE));
        }
        self.scopes.push(scope);
        None
    }

    /// Whether output is captured now, for a `$(…)`, a pipeline or a file.
    pub(super) fn is_read(&self) -> bool {
        self.scopes
            .iter()
            .any(|scope| scope.reader != Reader::Outer)
    }

    /// Adds to the output of the innermost scope that captures it.
    pub(super) fn capture(&mut self, text: &str) {
        let mut readers = self.scopes.iter_mut().rev();
        if let Some(scope) = readers.find(|scope| scope.reader != Reader::Outer) {
            scope.printed.push_str(text);
        }
    }

    /// The redirections of all scopes up to the one that captures output.
    pub(super) fn streams(&self) -> Streams {
        let mut streams = Streams::default();
        for scope in self.scopes.iter().rev() {
            streams = streams.within(scope.streams);
            if scope.reader != Reader::Outer {
                break;
            }
        }
        streams
    }

    /// Runs a step. `None`: the caller has nothing to do, and the next step follows.
    fn begin(&mut self, todo: Todo) -> Option<LineResult> {
        match todo {
            Todo::Pipeline(pipeline) => self.pipeline(pipeline),
            Todo::Run(commands) => self.run(commands, false),
            Todo::Note(note) => Some(self.refuse(&note, self.status)),
            Todo::Clear => Some(LineResult::Clear),
            Todo::Job(job) => Some(LineResult::Job(job)),
            Todo::ForRest(name, mut left, body) => {
                let value = left.pop_front()?;
                self.env.assign(&name, &value);
                self.turn(Todo::ForRest(name, left, body.clone()));
                body.iter()
                    .rev()
                    .for_each(|pipeline| self.turn(Todo::Pipeline(pipeline.clone())));
                None
            }
            Todo::XargsRest(mut left, failed) => {
                let failed = failed.map(|failed| failed || self.status != 0);
                let Some(words) = left.pop_front() else {
                    self.status = if failed == Some(true) { ONE_FAILED } else { 0 };
                    return None;
                };
                self.turn(Todo::XargsRest(left, failed.or(Some(false))));
                let kind = match within(words, &self.env) {
                    Ok(kind) => kind,
                    Err(why) => return Some(self.cannot_run(&why, EXIT_USAGE)),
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
                    file: None,
                    input: Some(String::new()),
                    typed: typed.unwrap_or_default(),
                };
                self.run(vec![command], false)
            }
        }
    }

    /// Expands the words of a pipeline and runs it, if its `&&` or `||` allows that.
    fn pipeline(&mut self, pipeline: Pipeline) -> Option<LineResult> {
        let its_turn = match pipeline.when {
            RunWhen::Always => true,
            RunWhen::Success => self.status == 0,
            RunWhen::Failure => self.status != 0,
        };
        if !its_turn {
            return None;
        }
        let failed = self.status;
        if pipeline.when == RunWhen::Failure
            && let Some(scope) = self.substitution()
        {
            // `$(hostname || echo here)` provides for it.
            scope.lacks.take_if(|(_, code)| *code == failed);
        }
        let status = self.status.to_string();
        self.env.assign("?", &status);
        let values = std::mem::take(&mut self.scopes.last_mut()?.values);
        let mut expansion = Expansion {
            env: &self.env,
            printed: values.iter(),
        };
        let commands = pipeline.commands.iter();
        let commands: Result<Vec<ExpandedCommand>, NotExpanded> = commands
            .map(|command| expanded(command, &mut expansion))
            .collect();
        match commands {
            Ok(commands) => {
                // `A=$(false)` keeps the exit code of the `$(…)`, as in bash.
                self.status = if values.is_empty() { 0 } else { self.status };
                self.run(commands, pipeline.background)
            }
            Err(NotExpanded::Wrong(why)) => Some(self.refuse(&why, 1)),
            Err(NotExpanded::CannotRun(why)) => Some(self.cannot_run(&why, 1)),
            Err(NotExpanded::Needs(list)) => {
                let scope = self.scopes.last_mut()?;
                scope.values = values;
                // `&&` and `||` have been checked: the exit code of the `$(…)` must not count for them.
                let when = RunWhen::Always;
                scope
                    .todo
                    .push_front(Todo::Pipeline(Pipeline { when, ..pipeline }));
                self.before(Scope {
                    reader: Reader::Value,
                    variables: Some(self.env.variables.clone()),
                    ..Scope::of(&list)
                })
            }
        }
    }

    /// Runs a pipeline. Filters read the output of the command before them as it comes. Any other command starts only
    /// when everything before it has ended.
    fn run(&mut self, mut commands: Vec<ExpandedCommand>, behind: bool) -> Option<LineResult> {
        let file = commands.last_mut().and_then(|last| last.file.take());
        let begins = |place: &usize| {
            let (before, command) = (&commands[place - 1], &commands[*place]);
            !command.kind.is_filter()
                || command.input.is_some()
                || before.file.is_some()
                || before.kind.is_compound()
        };
        let split = (1..commands.len()).rev().find(begins).unwrap_or(0);
        if behind && (file.is_some() || split > 0 || commands[0].kind.is_compound()) {
            let why = "a background job must be a single command, not redirected to a file";
            return Some(self.refuse(why, EXIT_USAGE));
        }
        let reader = match file {
            Some((path, appends)) => Reader::File(path, appends),
            None if split > 0 => Reader::Next(commands.split_off(split)),
            None => {
                self.behind = behind;
                let first = commands.remove(0);
                return self.start(first, commands);
            }
        };
        self.before(Scope {
            todo: [Todo::Run(commands)].into(),
            reader,
            ..Scope::default()
        })
    }
}
