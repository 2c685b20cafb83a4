//! A running `etcdctl`, `etcdutl` or `kubectl` process: its standard input, output, child processes and exit status.

use super::effects::ProcessEffects;
use super::kubectl;
use super::pipe::Pipe;
use super::utilities::{echo, is_on_path};
use super::{LineResult, Shell};
use crate::certificates::CERT_EXPIRED_LOG;
use crate::cobra;
use crate::command::{NextStep, Stdin};
use crate::env::Env;
use crate::etcdutl;
use crate::go::quote;
use crate::output::{Output, StopReason, Stream, exit};
use crate::printer::{ChildCommand, Printer, Subcommand};
use crate::snapshot_file::SnapshotFile;
use crate::v2;
use crate::v3;
use quorum_cluster::{self as cluster, ClientError, ProgramError, ProgramEvent, ProgramExit};
use std::collections::VecDeque;
use std::mem::take;
use std::slice::from_ref;

/// A running `etcdctl`, `etcdutl` or `kubectl` command. The caller starts the simulated client programs that the
/// process requests, forwards their events to it, and prints its output.
#[derive(Default, Debug)]
pub struct Process {
    argv: Vec<String>,
    env: Env,
    /// The standard input received so far.
    stdin: String,
    is_stdin_open: bool,
    /// The number of output bytes already shown. A command that waits for standard input is rerun from the start for
    /// each new line, so this much of its output is skipped.
    printed_bytes: usize,
    printer: Option<Printer>,
    /// The etcd endpoints that the process's client program connects to.
    endpoints: Vec<String>,
    /// The ID of this process's simulated etcd client, as used in [`ProcessEffects`].
    client_program_id: usize,
    next_client_program_id: usize,
    /// Unhandled events from the simulated etcd client. They wait here while a child command is running, such as the
    /// one that `etcdctl watch` spawns for each change.
    pending_events: VecDeque<ProgramEvent>,
    pending_commands: VecDeque<ChildCommand>,
    child: Option<Box<Process>>,
    /// The nested shell that runs the child command, and the child command's argv.
    subshell: Option<(Box<Shell>, Vec<String>)>,
    /// The process's nesting depth: `etcdctl watch` and `etcdctl lock` can spawn child commands.
    depth: usize,
    /// Whether the simulated etcd client that sends this process's requests has been told to stop.
    is_stopping: bool,
    has_client_ended: bool,
    /// The exit status and any error message of `etcdctl lock`, held back until its lock has been released.
    deferred_exit: Option<StopReason>,
    exit_code: Option<u8>,
    /// The pipeline filters that consume the process's output.
    pipe: Pipe,
    /// Whether the shell captures the process's stdout, as in `$(…)`.
    is_captured: bool,
    /// An action for the caller to apply, which [`ProcessEffects`] has no field for.
    action: Option<cluster::Action>,
}

/// The maximum nesting depth of child commands spawned by `etcdctl watch` and `etcdctl lock`.
const MAX_SPAWN_DEPTH: usize = 8;

/// The length of standard input up to which a command is rerun for every line, which takes quadratic time.
const MAX_RERUN_BYTES: usize = 4096;

impl Process {
    /// Starts `etcdctl`, `etcdutl` or `kubectl`, as named by `argv[0]`. `input` is the standard input so far, and
    /// `open` means that more may follow.
    pub(crate) fn start(
        argv: Vec<String>,
        env: Env,
        input: &str,
        open: bool,
    ) -> (Self, ProcessEffects) {
        let mut process = Process {
            argv,
            env,
            stdin: input.to_owned(),
            is_stdin_open: open,
            ..Process::default()
        };
        let effects = process.run_from_start();
        (process, effects)
    }

    /// Connects the process's output to `pipe`. Also pipes the text already in `reaction.output`.
    pub(super) fn pipe_into(&mut self, pipe: Pipe, effects: ProcessEffects) -> ProcessEffects {
        self.pipe = pipe;
        self.route_output(effects)
    }

    /// Starts capturing the process's stdout, as for `$(…)`. Also captures the text already in `reaction.output`.
    pub(super) fn capture_output(&mut self, effects: ProcessEffects) -> ProcessEffects {
        self.is_captured = true;
        effects.capture_stdout()
    }

    /// Passes `reaction.output` through the pipeline's filters. Then captures stdout if required, as inside `$(…)`.
    fn route_output(&mut self, mut effects: ProcessEffects) -> ProcessEffects {
        if !self.pipe.is_passthrough() {
            let output = take(&mut effects.output);
            effects.output = self.pipe.filter_output(output, &mut effects.exit_code);
        }
        if self.is_captured {
            effects.capture_stdout()
        } else {
            effects
        }
    }

    /// Creates a process that has already exited with `code`.
    pub(crate) fn already_exited(code: u8) -> Process {
        Process {
            exit_code: Some(code),
            ..Process::default()
        }
    }

    /// Creates a process that has already exited with `code`, and leaves `action` for the caller to apply.
    pub(super) fn with_action(action: cluster::Action, code: u8) -> Process {
        Process {
            action: Some(action),
            ..Process::already_exited(code)
        }
    }

    /// Removes and returns the action with which `systemctl` or the kubelet changes the cluster. The caller must apply
    /// it when the process begins, and call [`Env::sync_with`] before it advances the shell.
    pub fn take_action(&mut self) -> Option<cluster::Action> {
        self.action.take()
    }

    /// Returns whether the process is waiting for standard input.
    pub fn awaits_input(&self) -> bool {
        let reads = match self.subcommand() {
            Some(Subcommand::Watch { interactive, .. }) => *interactive,
            other => other.is_none(),
        };
        self.is_stdin_open && self.exit_code.is_none() && reads
    }

    /// Runs the command from the start with the standard input received so far, skipping output already shown.
    fn run_from_start(&mut self) -> ProcessEffects {
        let mut effects = ProcessEffects::default();
        let mut env = self.env.clone();
        let mut hint = Output::default();
        let version = select_api(&mut env, &mut hint);
        let input = Stdin {
            text: &self.stdin,
            is_open: self.is_stdin_open,
        };
        let (output, result) = match version.as_str() {
            _ if self.argv[0] == "etcdutl" => {
                cobra::execute(&etcdutl::ROOT, &self.argv, &env, input)
            }
            _ if self.argv[0] == "kubectl" => kubectl::run(&self.argv[1..], &env),
            "3" => {
                let (output, result) = cobra::execute(&v3::ROOT, &self.argv, &env, input);
                hint.append(output);
                (hint, result)
            }
            "2" => v2::execute(&self.argv, &env, input),
            other => {
                let mut out = Output::default();
                out.eprintln(&format!("unsupported API version: {other}"));
                (out, Err(StopReason::Exit(exit::ERROR)))
            }
        };
        let printed = std::mem::replace(&mut self.printed_bytes, output.len());
        effects.output.append(output.skip_bytes(printed));
        match result {
            Ok(NextStep::Done) => self.record_exit(StopReason::Exit(0), &mut effects),
            Ok(NextStep::ModifyDataDir(change, stop)) => {
                effects.data_changes.push(change);
                self.record_exit(stop, &mut effects);
            }
            Ok(NextStep::RunClient(program, mut printer)) => {
                self.endpoints.clone_from(&program.endpoints);
                self.next_client_program_id = self.client_program_id + 1;
                self.stdin.clear();
                for input in printer.initial_watch_requests.drain(..) {
                    effects.inputs.push((self.client_program_id, input));
                }
                effects.programs_to_start.push(*program);
                self.printer = Some(*printer);
            }
            Err(StopReason::NeedsInput) => {}
            Err(StopReason::Hang) => self.is_stdin_open = false,
            Err(stop) => self.record_exit(stop, &mut effects),
        }
        effects
    }

    /// Writes one or more complete lines to the process's standard input.
    pub fn write_stdin(&mut self, text: &str) -> ProcessEffects {
        self.run_with_effects(|process, effects| {
            if !process.awaits_input() {
                return;
            }
            if process.printer.is_none() {
                // Long input is a value or a transaction, which ends only with a blank line or the end of input.
                let is_long = process.stdin.len() > MAX_RERUN_BYTES;
                process.stdin.push_str(text);
                if !is_long || text.lines().any(|line| line.trim().is_empty()) {
                    *effects = process.run_from_start();
                }
                return;
            }
            for line in text.lines() {
                let result = v3::parse_watch_line(line, &process.env, &mut effects.output);
                match (result, &mut process.printer) {
                    (Ok(Some((input, command))), Some(printer)) => {
                        if let (
                            Subcommand::Watch {
                                exec_commands: commands,
                                ..
                            },
                            cluster::Input::Watch(_),
                        ) = (&mut printer.subcommand, &input)
                        {
                            commands.push(command);
                        }
                        effects.inputs.push((process.client_program_id, input));
                    }
                    (Err(stop), _) => process.shut_down(stop, effects),
                    _ => {}
                }
            }
        })
    }

    /// Closes the process's standard input (Ctrl-D).
    pub fn close_input(&mut self) -> ProcessEffects {
        self.run_with_effects(|process, effects| {
            if !process.awaits_input() {
                return;
            }
            process.is_stdin_open = false;
            if process.printer.is_none() {
                *effects = process.run_from_start();
                return;
            }
            let message = "error reading watch request line: EOF";
            process.shut_down(
                StopReason::Fail(exit::INVALID_INPUT, message.into()),
                effects,
            );
        })
    }

    /// Interrupts the process and its child (Ctrl-C).
    pub fn interrupt(&mut self) -> ProcessEffects {
        self.run_with_effects(|process, effects| {
            if process.exit_code.is_some() {
                return;
            }
            if let Some(child) = &mut process.child {
                let inner = child.interrupt();
                process.merge_child_effects(inner, effects);
            }
            process.pending_commands.clear();
            if process.printer.is_none() {
                process.record_exit(StopReason::Exit(exit::KILLED), effects);
            } else if !process.is_stopping {
                process.is_stopping = true;
                effects
                    .programs_to_interrupt
                    .push(process.client_program_id);
            }
        })
    }

    /// Delivers an event from the client program with ID `program` to this process or to its child.
    pub fn handle_event(&mut self, program: usize, event: &ProgramEvent) -> ProcessEffects {
        self.run_with_effects(|process, effects| {
            if program == process.client_program_id {
                process.pending_events.push_back(event.clone());
            } else if let Some(child) = &mut process.child {
                let inner = child.handle_event(program, event);
                process.merge_child_effects(inner, effects);
            }
        })
    }

    /// Calls `work` with an empty [`ProcessEffects`] to fill in, then handles the queued events and child commands.
    /// Returns the accumulated effects, with pipes and redirections applied to their output.
    fn run_with_effects(
        &mut self,
        work: impl FnOnce(&mut Process, &mut ProcessEffects),
    ) -> ProcessEffects {
        let mut effects = ProcessEffects::default();
        work(self, &mut effects);
        self.handle_pending(&mut effects);
        self.route_output(effects)
    }

    /// Merges a child process's output and effects (`inner`) into `reaction`, and handles the child's exit.
    fn merge_child_effects(&mut self, inner: ProcessEffects, effects: &mut ProcessEffects) {
        effects.output.append(inner.output);
        effects.programs_to_start.extend(inner.programs_to_start);
        effects.inputs.extend(inner.inputs);
        effects
            .programs_to_interrupt
            .extend(inner.programs_to_interrupt);
        for (path, file) in &inner.snapshot_files {
            self.env.save_snapshot(path, file.clone());
        }
        effects.snapshot_files.extend(inner.snapshot_files);
        effects.data_changes.extend(inner.data_changes);
        if let Some(code) = inner.exit_code {
            let mut words = Vec::new();
            if let Some(child) = self.child.take() {
                (self.next_client_program_id, words) = (child.next_client_program_id, child.argv);
            }
            let Some((shell, _)) = &mut self.subshell else {
                return self.on_child_exit(code, &words, effects);
            };
            shell.set_status(code);
            let next = shell.advance();
            self.drive_subshell(next, effects);
        }
    }

    /// Advances the subshell that runs a child command, such as `CMD` in `etcdctl watch -- CMD`, until it finishes or
    /// starts a process. `next` is the subshell's latest result, or `None` if it has nothing left to run.
    fn drive_subshell(&mut self, mut next: Option<LineResult>, effects: &mut ProcessEffects) {
        while let Some((shell, _)) = &mut self.subshell {
            let reason = match next {
                Some(LineResult::Done(output, _)) => {
                    effects.output.append(output);
                    next = shell.advance();
                    continue;
                }
                Some(LineResult::Started(mut child, mut inner)) => {
                    shell.record_effects(&inner);
                    if inner.sleep_us.is_none() && inner.launch.is_none() && child.action.is_none()
                    {
                        child.offset_program_ids(self.next_client_program_id, &mut inner);
                        child.depth = self.depth + 1;
                        self.child = Some(child);
                        return self.merge_child_effects(inner, effects);
                    }
                    "cannot sleep or start a member"
                }
                Some(LineResult::Clear | LineResult::Incomplete | LineResult::Job(_)) => {
                    "has no terminal"
                }
                None if !shell.env.has_same_files(&self.env) => "cannot write files",
                None => "",
            };
            let code = match reason {
                "" => shell.status(),
                message => {
                    let message =
                        format!("in this console, a command started by another command {message}");
                    effects.output.eprintln(&message);
                    exit::ERROR
                }
            };
            let argv = self.subshell.take().map(|(_, argv)| argv);
            return self.on_child_exit(code, &argv.unwrap_or_default(), effects);
        }
    }

    /// Renumbers the simulated etcd clients of this new child process to start at `first`, so that their IDs don't
    /// collide with the parent's. Also updates the IDs in `inner`, the child's initial [`ProcessEffects`].
    fn offset_program_ids(&mut self, first: usize, inner: &mut ProcessEffects) {
        self.client_program_id += first;
        self.next_client_program_id += first;
        let fed = inner.inputs.iter_mut().map(|(number, _)| number);
        let numbers = fed.chain(&mut inner.programs_to_interrupt);
        numbers.for_each(|number| *number += first);
    }

    /// Spawns queued child commands and handles queued events. Returns early if a child process is running.
    fn handle_pending(&mut self, effects: &mut ProcessEffects) {
        while self.child.is_none() && self.exit_code.is_none() {
            if let Some(spawn) = self.pending_commands.pop_front() {
                self.spawn_child(spawn, effects);
                continue;
            }
            let Some(event) = self.pending_events.pop_front() else {
                return;
            };
            let ends = matches!(event, ProgramEvent::Ended(_));
            self.has_client_ended |= ends;
            if self.is_expired_cert_timeout(&event) {
                effects.output.eprintln(CERT_EXPIRED_LOG);
            }
            let result = match (&mut self.printer, self.deferred_exit.take()) {
                (Some(printer), None) => printer.handle_event(&event),
                (_, Some(pending)) if ends => Err(pending),
                (_, pending) => {
                    // The command has finished; its client program is only cleaning up.
                    self.deferred_exit = pending;
                    Ok(())
                }
            };
            if let Some(printer) = &mut self.printer {
                effects.output.append(take(&mut printer.out));
                self.pending_commands
                    .extend(printer.pending_spawns.drain(..));
                if let Some((path, bytes, member)) = printer.received_snapshot.take() {
                    let for_members = self.env.membership_record_count(member);
                    let file = SnapshotFile::new(bytes, for_members, true);
                    self.env.save_snapshot(&path, file.clone());
                    // The shell may have changed its directory since this process started.
                    effects.snapshot_files.push((self.env.resolve(&path), file));
                }
            }
            if let Err(stop) = result {
                self.shut_down(stop, effects);
            }
        }
    }

    /// Returns whether `event` is a request timeout caused by an expired TLS certificate.
    fn is_expired_cert_timeout(&self, event: &ProgramEvent) -> bool {
        let is_timeout = |error: &ProgramError| match error {
            ProgramError::Call(error) | ProgramError::Members(error) => {
                *error == ClientError::DeadlineExceeded
            }
            _ => false,
        };
        let endpoints = match event {
            ProgramEvent::Failed { endpoint, error } if is_timeout(error) => from_ref(endpoint),
            ProgramEvent::Health {
                endpoint,
                error: Some(error),
                ..
            } if *error == ClientError::DeadlineExceeded.to_string() => from_ref(endpoint),
            ProgramEvent::Ended(ProgramExit::Failed(error)) if is_timeout(error) => &self.endpoints,
            _ => return false,
        };
        // Only unary RPCs log the certificate error.
        let is_logged = !matches!(
            self.subcommand(),
            Some(Subcommand::SnapshotSave { .. } | Subcommand::V2(_))
        );
        let has_expired = |endpoint: &String| self.env.endpoint_certs_expired(endpoint);
        is_logged && endpoints.iter().any(has_expired)
    }

    /// Spawns a child command, such as the one that `etcdctl watch` runs for each event.
    fn spawn_child(&mut self, spawn: ChildCommand, effects: &mut ProcessEffects) {
        let mut env = self.env.with_stale_clock();
        for (name, value) in &spawn.env {
            env.export(name, value);
        }
        match spawn.argv[0].as_str() {
            "echo" => {
                echo(&spawn.argv[1..], &mut effects.output);
                self.on_child_exit(0, &spawn.argv, effects);
            }
            "etcdctl" if self.depth < MAX_SPAWN_DEPTH => {
                let mut child = Process {
                    argv: spawn.argv,
                    env,
                    client_program_id: self.next_client_program_id,
                    next_client_program_id: self.next_client_program_id,
                    depth: self.depth + 1,
                    ..Process::default()
                };
                let inner = child.run_from_start();
                self.next_client_program_id = child.next_client_program_id;
                self.child = Some(Box::new(child));
                self.merge_child_effects(inner, effects);
            }
            _ if self.depth < MAX_SPAWN_DEPTH && is_on_path(&spawn.argv[0]) => {
                let mut shell = Box::new(Shell::new());
                shell.env = env;
                let line = shlex::try_join(spawn.argv.iter().map(String::as_str));
                let result = shell.enter_with_input(&line.unwrap_or_default(), "", false);
                self.subshell = Some((shell, spawn.argv));
                self.drive_subshell(Some(result), effects);
            }
            name => {
                let message = if name.contains('/') {
                    format!("fork/exec {name}: no such file or directory")
                } else {
                    let name = quote(name.as_bytes());
                    format!("exec: {name}: executable file not found in $PATH")
                };
                self.on_child_failure(&message, exit::ERROR, &spawn.argv, effects);
            }
        }
    }

    /// Handles the exit of a child command whose argv is `words`. A nonzero `code` makes this process fail, unless it
    /// is a v2 command. If this process is `etcdctl lock`, it releases its lock and exits in either case.
    fn on_child_exit(&mut self, code: u8, words: &[String], effects: &mut ProcessEffects) {
        if code != 0 {
            self.on_child_failure(&format!("exit status {code}"), code, words, effects);
        } else if self.is_lock_command() {
            self.shut_down(StopReason::Exit(0), effects);
        }
    }

    fn on_child_failure(
        &mut self,
        message: &str,
        code: u8,
        words: &[String],
        effects: &mut ProcessEffects,
    ) {
        match self.subcommand() {
            Some(Subcommand::Lock { .. }) => {
                self.shut_down(StopReason::Fail(code, message.to_owned()), effects);
            }
            Some(Subcommand::V2(_)) if !message.starts_with("exit status") => {
                effects.output.print(Stream::Stderr, message);
                self.shut_down(StopReason::Exit(exit::ERROR), effects);
            }
            Some(Subcommand::V2(_)) => {}
            _ => {
                let words: Vec<String> = words.iter().map(|word| quote(word.as_bytes())).collect();
                let message = format!("command [{}] error ({message})", words.join(" "));
                effects.output.eprintln(&message);
                self.shut_down(StopReason::Exit(exit::ERROR), effects);
            }
        }
    }

    fn is_lock_command(&self) -> bool {
        matches!(self.subcommand(), Some(Subcommand::Lock { .. }))
    }

    /// Returns the running subcommand, or `None` if the process hasn't started to contact the cluster yet.
    fn subcommand(&self) -> Option<&Subcommand> {
        self.printer.as_ref().map(|printer| &printer.subcommand)
    }

    /// Stops the client program and exits. `etcdctl lock` exits only after its lock has been released.
    fn shut_down(&mut self, stop: StopReason, effects: &mut ProcessEffects) {
        if self.exit_code.is_some() {
            return;
        }
        self.pending_commands.clear();
        if self.has_client_ended || self.printer.is_none() {
            return self.record_exit(stop, effects);
        }
        // If the output format is not supported, etcdctl exits at once, without releasing its lock.
        if matches!(stop, StopReason::Fail(exit::BAD_FEATURE, _)) && !self.is_stopping {
            self.is_stopping = true;
            effects
                .inputs
                .push((self.client_program_id, cluster::Input::Exit));
            return self.record_exit(stop, effects);
        }
        // `lock` must release its lock before it exits; every other command exits immediately.
        if !self.is_stopping {
            self.is_stopping = true;
            effects.programs_to_interrupt.push(self.client_program_id);
        }
        if self.is_lock_command() {
            self.deferred_exit = Some(stop);
        } else {
            self.record_exit(stop, effects);
        }
    }

    fn record_exit(&mut self, stop: StopReason, effects: &mut ProcessEffects) {
        let code = match stop {
            StopReason::Fail(code, message) => {
                effects.output.eprintln(&format!("Error: {message}"));
                code
            }
            StopReason::Exit(code) => code,
            StopReason::Usage(_) | StopReason::Hang | StopReason::NeedsInput => 0,
        };
        let has_failed = self.printer.is_some() && code != 0 && !was_interrupted(code);
        if has_failed && let Some(reason) = crate::kubelet::outage_reason(&self.env) {
            effects.output.hint(&reason);
        }
        self.exit_code = Some(code);
        effects.exit_code = Some(code);
    }
}

/// Returns the API version that etcdctl uses, and unsets `ETCDCTL_API` if etcdctl reads it. Prints a hint to `out` if
/// the variable asks for the v2 API in vain.
fn select_api(env: &mut Env, out: &mut Output) -> String {
    let (release, requested) = (
        env.release(),
        env.getenv("ETCDCTL_API").unwrap_or("3").to_owned(),
    );
    if release.has_v2_api {
        env.unset("ETCDCTL_API");
        return requested;
    }
    if requested == "2" {
        let version = release.version;
        out.hint(&format!(
            "etcd {version} has no API 2, so etcdctl ignores ETCDCTL_API and uses API 3. To try API 2, create a cluster with etcd 3.5."
        ));
    }
    "3".to_owned()
}

/// Returns whether `event` reports that a simulated etcd client has finished its setup or has exited. After starting a
/// background job, a script waits for such an event before it runs the next command.
pub fn is_ready_or_ended(event: &ProgramEvent) -> bool {
    matches!(event, ProgramEvent::Ready | ProgramEvent::Ended(_))
}

/// Returns whether an exit status means that the command was killed by Ctrl-C.
pub fn was_interrupted(code: u8) -> bool {
    code == exit::KILLED
}
