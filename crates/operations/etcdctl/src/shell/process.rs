//! A running command: what it receives and what it prints.

use super::kubectl;
use super::pipe::Pipe;
use super::programs::{echo, is_program};
use super::reaction::Reaction;
use super::{LineResult, Shell};
use crate::certificates::HAS_EXPIRED;
use crate::cobra;
use crate::command::{Input, Step};
use crate::env::Env;
use crate::go::quote;
use crate::output::{Output, Stop, Stream, exit};
use crate::printer::{Printer, Spawn, Subcommand};
use crate::saved::SavedFile;
use crate::utl;
use crate::v2;
use crate::v3;
use quorum_cluster::{self as cluster, ClientError, ProgramError, ProgramEvent, ProgramExit};
use std::collections::VecDeque;
use std::mem::take;
use std::slice::from_ref;

/// A running command. The owner of the world starts its programs, passes their events to it, and
/// prints its output.
#[derive(Default, Debug)]
pub struct Process {
    words: Vec<String>,
    env: Env,
    /// Standard input so far, and whether more may come.
    input: String,
    open: bool,
    /// How many bytes of the output are already shown. While a command waits for standard input, it
    /// runs again from the beginning for each new line, and prints the same again.
    shown: usize,
    printer: Option<Printer>,
    /// The members that its own program asks, as the cluster is told.
    endpoints: Vec<String>,
    /// The number of its own program, and the number of the next one.
    number: usize,
    next: usize,
    /// Events that wait until the commands of the previous event have ended.
    events: VecDeque<ProgramEvent>,
    commands: VecDeque<Spawn>,
    child: Option<Box<Process>>,
    /// The shell that runs the child, and the command with which it was started.
    shell: Option<(Box<Shell>, Vec<String>)>,
    /// How deep it is nested: `watch` and `lock` can start other commands.
    depth: usize,
    /// Whether its own program has been told to end.
    ending: bool,
    ended: bool,
    /// How the command exits once its own program has ended.
    verdict: Option<Stop>,
    exit: Option<u8>,
    /// The tools behind `|` that read its output.
    pipe: Pipe,
    /// Whether the shell reads its output: the command is in a `$(…)`.
    captured: bool,
}

/// How deep commands that start other commands may be nested.
const MAX_DEPTH: usize = 8;

impl Process {
    /// Starts a command. `words` begin with the name of the program, `etcdctl`, `etcdutl` or `kubectl`.
    /// `input` is what standard input has so far; `open`: more may come.
    pub(crate) fn start(
        words: Vec<String>,
        env: Env,
        input: &str,
        open: bool,
    ) -> (Process, Reaction) {
        let mut process = Process {
            words,
            env,
            input: input.to_owned(),
            open,
            ..Process::default()
        };
        let reaction = process.read();
        (process, reaction)
    }

    /// Passes its output to these tools from now on, including the output in `reaction`.
    pub(super) fn pipe_into(&mut self, pipe: Pipe, reaction: Reaction) -> Reaction {
        self.pipe = pipe;
        self.piped(reaction)
    }

    /// Keeps its output for the shell from now on, including the output in `reaction`.
    pub(super) fn capture(&mut self, reaction: Reaction) -> Reaction {
        self.captured = true;
        reaction.for_shell()
    }

    /// Passes the output to the tools that read it, or to the shell.
    fn piped(&mut self, mut reaction: Reaction) -> Reaction {
        if !self.pipe.is_empty() {
            let output = take(&mut reaction.output);
            reaction.output = self.pipe.pass(output, &mut reaction.exit);
        }
        match self.captured {
            true => reaction.for_shell(),
            false => reaction,
        }
    }

    /// A command that has ended already.
    pub fn ended(code: u8) -> Process {
        Process {
            exit: Some(code),
            ..Process::default()
        }
    }

    /// Whether it waits for standard input.
    pub fn reads(&self) -> bool {
        let reads = match self.subcommand() {
            Some(Subcommand::Watch { interactive, .. }) => *interactive,
            what => what.is_none(),
        };
        self.open && self.exit.is_none() && reads
    }

    /// Runs the command from the beginning, with what standard input has so far.
    fn read(&mut self) -> Reaction {
        let mut reaction = Reaction::default();
        let mut env = self.env.clone();
        let version = env.get("ETCDCTL_API").unwrap_or("3").to_owned();
        env.unset("ETCDCTL_API");
        let input = Input {
            text: &self.input,
            open: self.open,
        };
        let (output, result) = match version.as_str() {
            _ if self.words[0] == "etcdutl" => cobra::call(&utl::ROOT, &self.words, &env, input),
            _ if self.words[0] == "kubectl" => kubectl::call(&self.words[1..], &env),
            "3" => cobra::call(&v3::ROOT, &self.words, &env, input),
            "2" => v2::call(&self.words, &env, input),
            other => {
                let mut out = Output::default();
                out.error(&format!("unsupported API version: {other}"));
                (out, Err(Stop::Exit(exit::ERROR)))
            }
        };
        let all = output.len();
        reaction.output.append(output.after(self.shown));
        self.shown = all;
        match result {
            Ok(Step::Done) => self.stop(Stop::Exit(0), &mut reaction),
            Ok(Step::Changed(change, stop)) => {
                reaction.changes.push(change);
                self.stop(stop, &mut reaction);
            }
            Ok(Step::Run(program, mut printer)) => {
                self.endpoints.clone_from(&program.endpoints);
                self.next = self.number + 1;
                self.input.clear();
                let feed = printer.feed.drain(..).map(|input| (self.number, input));
                reaction.feed.extend(feed);
                reaction.start.push(*program);
                self.printer = Some(*printer);
            }
            Err(Stop::More) => {}
            Err(Stop::Wait) => self.open = false,
            Err(stop) => self.stop(stop, &mut reaction),
        }
        reaction
    }

    /// Passes more of standard input to it: whole lines.
    pub fn input(&mut self, text: &str) -> Reaction {
        self.react(|process, reaction| {
            if !process.reads() {
                return;
            }
            if process.printer.is_none() {
                process.input.push_str(text);
                *reaction = process.read();
                return;
            }
            for line in text.lines() {
                let result = v3::watch_line(line, &process.env, &mut reaction.output);
                match (result, &mut process.printer) {
                    (Ok(Some((input, command))), Some(printer)) => {
                        if let (Subcommand::Watch { commands, .. }, cluster::Input::Watch(_)) =
                            (&mut printer.subcommand, &input)
                        {
                            commands.push(command);
                        }
                        reaction.feed.push((process.number, input));
                    }
                    (Err(stop), _) => process.finish(stop, reaction),
                    _ => {}
                }
            }
        })
    }

    /// Ends its standard input (Ctrl-D).
    pub fn close_input(&mut self) -> Reaction {
        self.react(|process, reaction| {
            if !process.reads() {
                return;
            }
            process.open = false;
            if process.printer.is_none() {
                *reaction = process.read();
                return;
            }
            let message = "error reading watch request line: EOF";
            process.finish(Stop::Fail(exit::INVALID_INPUT, message.into()), reaction);
        })
    }

    /// Interrupts it (Ctrl-C).
    pub fn interrupt(&mut self) -> Reaction {
        self.react(|process, reaction| {
            if process.exit.is_some() {
                return;
            }
            if let Some(child) = &mut process.child {
                let told = child.interrupt();
                process.took(told, reaction);
            }
            process.commands.clear();
            if process.printer.is_none() {
                process.stop(Stop::Exit(exit::KILLED), reaction);
            } else if !process.ending {
                process.ending = true;
                reaction.interrupt.push(process.number);
            }
        })
    }

    /// Passes an event of one of its programs to it.
    pub fn event(&mut self, program: usize, event: &ProgramEvent) -> Reaction {
        self.react(|process, reaction| {
            if program == process.number {
                process.events.push_back(event.clone());
            } else if let Some(child) = &mut process.child {
                let told = child.event(program, event);
                process.took(told, reaction);
            }
        })
    }

    /// Does something with it, and what follows from that. The output goes where it is read.
    fn react(&mut self, work: impl FnOnce(&mut Process, &mut Reaction)) -> Reaction {
        let mut reaction = Reaction::default();
        work(self, &mut reaction);
        self.settle(&mut reaction);
        self.piped(reaction)
    }

    /// Adds the reaction of a command that it has started to its own.
    fn took(&mut self, told: Reaction, reaction: &mut Reaction) {
        reaction.output.append(told.output);
        reaction.start.extend(told.start);
        reaction.feed.extend(told.feed);
        reaction.interrupt.extend(told.interrupt);
        for (path, file) in &told.files {
            self.env.save(path, file.clone());
        }
        reaction.files.extend(told.files);
        reaction.changes.extend(told.changes);
        if let Some(code) = told.exit {
            let mut words = Vec::new();
            if let Some(child) = self.child.take() {
                (self.next, words) = (child.next, child.words);
            }
            let Some((shell, _)) = &mut self.shell else {
                return self.command_ended(code, &words, reaction);
            };
            shell.exited(code);
            let next = shell.go_on();
            self.in_shell(next, reaction);
        }
    }

    /// Goes on with the shell that it has started, until that has to wait for a command, or ends.
    fn in_shell(&mut self, mut next: Option<LineResult>, reaction: &mut Reaction) {
        while let Some((shell, _)) = &mut self.shell {
            let refused = match next {
                Some(LineResult::Done(output, _)) => {
                    reaction.output.append(output);
                    next = shell.go_on();
                    continue;
                }
                Some(LineResult::Begun(mut child, mut told)) => {
                    shell.ended(&told);
                    if told.sleeps.is_none() && told.launch.is_none() {
                        child.renumber(self.next, &mut told);
                        child.depth = self.depth + 1;
                        self.child = Some(child);
                        return self.took(told, reaction);
                    }
                    "cannot sleep or start a member"
                }
                Some(LineResult::Clear | LineResult::More | LineResult::Job(_)) => {
                    "has no terminal"
                }
                None if !shell.env.has_files_of(&self.env) => "cannot write files",
                None => "",
            };
            let code = match refused {
                "" => shell.status(),
                why => {
                    let why =
                        format!("in this console, a command started by another command {why}");
                    reaction.output.error(&why);
                    exit::ERROR
                }
            };
            let words = self
                .shell
                .take()
                .map(|(_, words)| words)
                .unwrap_or_default();
            return self.command_ended(code, &words, reaction);
        }
    }

    /// Gives other numbers to the programs of a process that has just begun: they follow those of the one around it.
    fn renumber(&mut self, first: usize, told: &mut Reaction) {
        self.number += first;
        self.next += first;
        let fed = told.feed.iter_mut().map(|(number, _)| number);
        let numbers = fed.chain(&mut told.interrupt);
        numbers.for_each(|number| *number += first);
    }

    /// Runs waiting commands and handles waiting events, until it has to wait for a command that it
    /// has started.
    fn settle(&mut self, reaction: &mut Reaction) {
        while self.child.is_none() && self.exit.is_none() {
            if let Some(spawn) = self.commands.pop_front() {
                self.spawn(spawn, reaction);
                continue;
            }
            let Some(event) = self.events.pop_front() else {
                return;
            };
            let ends = matches!(event, ProgramEvent::Ended(_));
            self.ended |= ends;
            if self.has_met_expired(&event) {
                reaction.output.error(HAS_EXPIRED);
            }
            let result = match (&mut self.printer, self.verdict.take()) {
                (Some(printer), None) => printer.see(&event),
                (_, Some(verdict)) if ends => Err(verdict),
                (_, verdict) => {
                    // The command is over: its program only cleans up.
                    self.verdict = verdict;
                    Ok(())
                }
            };
            if let Some(printer) = &mut self.printer {
                reaction.output.append(take(&mut printer.out));
                self.commands.extend(printer.commands.drain(..));
                if let Some((path, bytes, member)) = printer.snapshot.take() {
                    let for_members = self.env.records_for_members(member);
                    let file = SavedFile::new(bytes, for_members, true);
                    self.env.save(&path, file.clone());
                    reaction.files.push((path, file));
                }
            }
            if let Err(stop) = result {
                self.finish(stop, reaction);
            }
        }
    }

    /// Whether an event says that time was over, and a certificate that has expired is the reason.
    fn has_met_expired(&self, event: &ProgramEvent) -> bool {
        let is_late = |error: &ProgramError| match error {
            ProgramError::Call(error) | ProgramError::Members(error) => {
                *error == ClientError::DeadlineExceeded
            }
            _ => false,
        };
        let asked = match event {
            ProgramEvent::Failed { endpoint, error } if is_late(error) => from_ref(endpoint),
            ProgramEvent::Health {
                endpoint,
                error: Some(error),
                ..
            } if *error == ClientError::DeadlineExceeded.to_string() => from_ref(endpoint),
            ProgramEvent::Ended(ProgramExit::Failed(error)) if is_late(error) => &self.endpoints,
            _ => return false,
        };
        // Only requests with one answer are logged like this.
        let is_logged = !matches!(
            self.subcommand(),
            Some(Subcommand::Save { .. } | Subcommand::V2(_))
        );
        is_logged && asked.iter().any(|end| self.env.has_expired_at(end))
    }

    /// Runs a command that an event asks for.
    fn spawn(&mut self, spawn: Spawn, reaction: &mut Reaction) {
        let mut env = self.env.without_clock();
        for (name, value) in &spawn.env {
            env.export(name, value);
        }
        match spawn.words[0].as_str() {
            "echo" => {
                echo(&spawn.words[1..], &mut reaction.output);
                self.command_ended(0, &spawn.words, reaction);
            }
            "etcdctl" if self.depth < MAX_DEPTH => {
                let mut child = Process {
                    words: spawn.words,
                    env,
                    number: self.next,
                    next: self.next,
                    depth: self.depth + 1,
                    ..Process::default()
                };
                let told = child.read();
                self.next = child.next;
                self.child = Some(Box::new(child));
                self.took(told, reaction);
            }
            _ if self.depth < MAX_DEPTH && is_program(&spawn.words[0]) => {
                let mut shell = Box::new(Shell::new());
                shell.env = env;
                let line = shlex::try_join(spawn.words.iter().map(String::as_str));
                let entered = shell.enter_with_input(&line.unwrap_or_default(), "", false);
                self.shell = Some((shell, spawn.words));
                self.in_shell(Some(entered), reaction);
            }
            name => {
                let why = if name.contains('/') {
                    format!("fork/exec {name}: no such file or directory")
                } else {
                    let name = quote(name.as_bytes());
                    format!("exec: {name}: executable file not found in $PATH")
                };
                self.command_failed(&why, exit::ERROR, &spawn.words, reaction);
            }
        }
    }

    /// A command that it has started has ended.
    fn command_ended(&mut self, code: u8, words: &[String], reaction: &mut Reaction) {
        if code != 0 {
            self.command_failed(&format!("exit status {code}"), code, words, reaction);
        } else if self.holds_lock() {
            self.finish(Stop::Exit(0), reaction);
        }
    }

    fn command_failed(&mut self, why: &str, code: u8, words: &[String], reaction: &mut Reaction) {
        match self.subcommand() {
            Some(Subcommand::Lock { .. }) => {
                self.finish(Stop::Fail(code, why.to_owned()), reaction);
            }
            Some(Subcommand::V2(_)) if !why.starts_with("exit status") => {
                reaction.output.print(Stream::Err, why);
                self.finish(Stop::Exit(exit::ERROR), reaction);
            }
            Some(Subcommand::V2(_)) => {}
            _ => {
                let words: Vec<String> = words.iter().map(|word| quote(word.as_bytes())).collect();
                let why = format!("command [{}] error ({why})", words.join(" "));
                reaction.output.error(&why);
                self.finish(Stop::Exit(exit::ERROR), reaction);
            }
        }
    }

    fn holds_lock(&self) -> bool {
        matches!(self.subcommand(), Some(Subcommand::Lock { .. }))
    }

    /// What it does; `None` before it has read its arguments.
    fn subcommand(&self) -> Option<&Subcommand> {
        self.printer.as_ref().map(|printer| &printer.subcommand)
    }

    /// Ends the command. `lock` waits until its program has released the lock.
    fn finish(&mut self, stop: Stop, reaction: &mut Reaction) {
        if self.exit.is_some() {
            return;
        }
        self.commands.clear();
        if self.ended || self.printer.is_none() {
            return self.stop(stop, reaction);
        }
        // If the output format is not supported, etcdctl exits at once, without releasing its lock.
        if matches!(stop, Stop::Fail(exit::BAD_FEATURE, _)) && !self.ending {
            self.ending = true;
            reaction.feed.push((self.number, cluster::Input::Exit));
            return self.stop(stop, reaction);
        }
        // A lock is released before the command ends. Everything else ends with it.
        if !self.ending {
            self.ending = true;
            reaction.interrupt.push(self.number);
        }
        if self.holds_lock() {
            self.verdict = Some(stop);
        } else {
            self.stop(stop, reaction);
        }
    }

    fn stop(&mut self, stop: Stop, reaction: &mut Reaction) {
        let code = match stop {
            Stop::Fail(code, message) => {
                reaction.output.error(&format!("Error: {message}"));
                code
            }
            Stop::Exit(code) => code,
            Stop::Usage(_) | Stop::Wait | Stop::More => 0,
        };
        self.exit = Some(code);
        reaction.exit = Some(code);
    }
}

/// Whether an event says that a program is set up or has ended, so that others may go on.
pub fn is_set_up(event: &ProgramEvent) -> bool {
    matches!(event, ProgramEvent::Ready | ProgramEvent::Ended(_))
}

/// Whether this exit code means that Ctrl-C has killed the command.
pub fn was_killed(code: u8) -> bool {
    code == exit::KILLED
}
