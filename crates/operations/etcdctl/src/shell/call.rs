//! Runs a single command: a program, a loop or a subshell.

use super::command_kind::CommandKind;
use super::containers::{self, ENGINES};
use super::date::date;
use super::expanded_command::ExpandedCommand;
use super::files::{self, TOOLS};
use super::pipe::Pipe;
use super::process::Process;
use super::programs::{self, HELP, PROGRAMS, echo};
use super::reaction::Reaction;
use super::turn::{Scope, Todo};
use super::{LineResult, MAX_WORDS, NOT_FOUND, Shell, assignment, job};
use crate::certificates;
use crate::env::Env;
use crate::etcd::{self, Exit, Typed};
use crate::output::{Output, Stream};
use crate::v3;
use quorum_cluster::DataChange;

impl Shell {
    /// Starts a command, whose output goes through `filters` as it comes.
    pub(super) fn start(
        &mut self,
        mut first: ExpandedCommand,
        mut filters: Vec<ExpandedCommand>,
    ) -> Option<LineResult> {
        let (streams, outer) = (first.streams, self.streams());
        let input = first.input.take();
        if first.kind.is_compound() && input.is_some() {
            // The first of its commands that reads standard input gets all of it.
            self.given = input.clone().map(|input| (input, false));
        }
        let filters_itself = first.kind.is_filter();
        let (words, alone) = match first.kind {
            CommandKind::Simple(words, alone) => (words, alone),
            CommandKind::For(name, values, body) => {
                let todo = [Todo::ForRest(name, values.into(), body)].into();
                return self.before(Scope {
                    todo,
                    streams,
                    ..Scope::default()
                });
            }
            CommandKind::Subshell(list, known) => {
                let variables = Some(self.env.variables.clone());
                if let Some(known) = known {
                    self.env.forget(known.alone);
                    for (name, value) in known.assigned.iter().filter_map(|word| assignment(word)) {
                        self.env.export(name, value);
                    }
                    for (place, value) in known.args.iter().enumerate() {
                        self.env.assign(&place.to_string(), value);
                    }
                }
                return self.before(Scope {
                    streams,
                    variables,
                    ..Scope::of(&list)
                });
            }
        };
        let (input, open) = match (input, &mut self.given) {
            (Some(input), _) => (input, false),
            (None, Some(given)) => std::mem::take(given),
            (None, None) => (String::new(), !self.is_read()),
        };
        self.typed = std::mem::take(&mut first.typed);
        if words.first().is_some_and(|name| name == "xargs") {
            return match programs::xargs(&words[1..], &input) {
                Ok(commands) => self.before(Scope {
                    todo: [Todo::XargsRest(commands, None)].into(),
                    streams,
                    ..Scope::default()
                }),
                Err(why) => Some(self.cannot_run(&why, 1)),
            };
        }
        if filters_itself {
            let kind = CommandKind::Simple(words.clone(), alone);
            filters.insert(0, ExpandedCommand { kind, ..first });
        }
        let source = if filters_itself {
            Default::default()
        } else {
            streams
        };
        let mut pipe = match Pipe::new(source, &filters, outer, &self.env) {
            Ok(pipe) => pipe,
            Err((code, why)) => return Some(self.cannot_run(&why, code)),
        };
        if filters_itself && open && pipe.awaits_input() {
            let why = format!("{} needs a file or piped input", words[0]);
            return Some(self.refuse(&why, 1));
        }
        let entered = match filters_itself {
            true => {
                let mut output = Output::default();
                output.print(Stream::Out, &input);
                LineResult::Done(output, 0)
            }
            false => match self.call(words, alone, &input, open) {
                Ok(entered) => entered,
                Err((code, why)) => self.cannot_run(&why, code),
            },
        };
        Some(match entered {
            LineResult::Done(output, code) if !pipe.is_empty() => {
                let mut exit = Some(code);
                let output = pipe.pass(output, &mut exit);
                self.done(output, exit.unwrap_or(code))
            }
            LineResult::Begun(mut process, reaction) if !pipe.is_empty() => {
                let reaction = process.pipe_into(pipe, reaction);
                LineResult::Begun(process, reaction)
            }
            entered => entered,
        })
    }

    /// What a program sees: the variables, unless `sudo` or `kubectl` hide them, and those `assigned` before its name.
    fn inherited<'a>(
        &self,
        alone: bool,
        assigned: impl Iterator<Item = (&'a str, &'a str)>,
    ) -> Env {
        let mut env = self.env.clone();
        if alone {
            env.forget(true);
        }
        for (name, value) in assigned {
            env.export(name, value);
        }
        env
    }

    /// Runs a program.
    ///
    /// # Errors
    /// The exit code and the error message, if there is nothing else to print.
    fn call(
        &mut self,
        words: Vec<String>,
        alone: bool,
        input: &str,
        open: bool,
    ) -> Result<LineResult, Exit> {
        let failed = |why: String| (1, why);
        let leading = words.iter().map_while(|word| assignment(word)).count();
        let (assigned, words) = words.split_at(leading);
        let assigned = assigned.iter().filter_map(|word| assignment(word));
        let [program, args @ ..] = words else {
            for (name, value) in assigned {
                self.env.assign(name, value);
            }
            return Ok(self.done(Output::default(), self.status));
        };
        if let Some((tool, known)) = TOOLS.iter().find(|(tool, _)| tool == program) {
            let (output, code, changes) =
                files::run(tool, known, args, &mut self.env).map_err(failed)?;
            return Ok(self.changed(output, code, changes));
        }
        let mut out = Output::default();
        match program.as_str() {
            "etcdctl" | "etcdutl" | "kubectl" => {
                let env = self.inherited(alone, assigned);
                let (process, reaction) = Process::start(words.to_vec(), env, input, open);
                return Ok(match reaction.exit {
                    Some(code) if reaction.changes.is_empty() => {
                        self.ended(&reaction);
                        LineResult::Done(reaction.output, code)
                    }
                    _ => LineResult::Begun(Box::new(process), reaction),
                });
            }
            "etcd" => match etcd::typed(args, &self.inherited(alone, assigned))? {
                Typed::Starts(machine, launch, idle) => {
                    if !idle.is_empty() {
                        let idle = idle.join(", --");
                        out.error(&format!("ignored by the simulator: --{idle}"));
                    }
                    let reaction = Reaction {
                        output: out,
                        launch: Some((machine, launch)),
                        ..Reaction::default()
                    };
                    return Ok(ended(reaction, 0));
                }
                Typed::Says(text) => out.line(&text),
            },
            "tee" => {
                let appends = args.first().is_some_and(|option| option == "-a");
                let mut code = 0;
                out.print(Stream::Out, input);
                for path in &args[usize::from(appends)..] {
                    if path.starts_with('-') {
                        return Err((1, format!("tee: this console does not support {path}")));
                    }
                    match self.env.obstacle(path) {
                        _ if path == "/dev/null" => {}
                        None => self.env.write(path, input, appends),
                        Some(why) => {
                            out.error(&format!("tee: {path}: {why}"));
                            code = 1;
                        }
                    }
                }
                return Ok(self.done(out, code));
            }
            "kubeadm" => {
                let changes = certificates::kubeadm(args, &self.env, &mut out).map_err(failed)?;
                return Ok(self.changed(out, 0, changes));
            }
            "sleep" => {
                let reaction = Reaction {
                    sleeps: Some(programs::sleep(args).map_err(failed)?),
                    ..Reaction::default()
                };
                // It ends when the caller says that the time is over.
                return Ok(LineResult::Begun(Box::default(), reaction));
            }
            "jobs" | "fg" | "bg" | "kill" => {
                let job = job::read(program, args).map_err(failed)?;
                return Ok(LineResult::Job(job));
            }
            "date" => {
                let env = self.inherited(alone, assigned);
                let why = "date: not available in a command started by another command";
                let now = env.time_of_day().ok_or_else(|| failed(why.to_owned()))?;
                out.line(&date(args, now, env.get("TZ")).map_err(failed)?);
            }
            engine if ENGINES.contains(&engine) => {
                let listed = containers::call(engine, args, &self.env).map_err(failed)?;
                out.print(Stream::Out, &listed);
            }
            "echo" => echo(args, &mut out),
            "printf" => out.print(Stream::Out, &programs::printf(args).map_err(failed)?),
            "seq" => {
                let numbers = programs::seq(args).map_err(failed)?.take(MAX_WORDS);
                numbers.for_each(|number| out.line(&number.to_string()));
            }
            "export" => self.export(args, &mut out),
            "env" => {
                for (name, value) in self.env.exported() {
                    out.line(&format!("{name}={value}"));
                }
            }
            "unset" => args.iter().for_each(|name| self.env.unset(name)),
            "clear" => return Ok(LineResult::Clear),
            "history" => {
                for (at, line) in self.history.iter().enumerate() {
                    out.line(&format!("{:5}  {line}", at + 1));
                }
            }
            "true" | ":" => {}
            "false" => return Ok(self.done(out, 1)),
            "help" => out.line(HELP),
            other => {
                let mut commands = v3::ROOT.sub.iter();
                let advice = match commands.any(|command| command.name() == other) {
                    true => format!("Did you mean: etcdctl {other}"),
                    false if other == "$" => "Leave out the $ prompt".to_owned(),
                    false if ["sh", "bash"].contains(&other) => {
                        format!("Only this form is supported: {other} -c 'etcdctl …'")
                    }
                    false => format!("Available commands: {}", PROGRAMS.join(", ")),
                };
                let why = format!("{other}: command not found. {advice}");
                return Err((NOT_FOUND, why));
            }
        }
        Ok(self.done(out, 0))
    }

    /// A command has ended that changes data directories or certificates, if there are changes.
    fn changed(&mut self, output: Output, code: u8, changes: Vec<DataChange>) -> LineResult {
        if changes.is_empty() {
            return self.done(output, code);
        }
        let reaction = Reaction {
            output,
            changes,
            ..Reaction::default()
        };
        ended(reaction, code)
    }

    fn export(&mut self, args: &[String], out: &mut Output) {
        if args.is_empty() {
            for (name, value) in self.env.exported() {
                let value = value.replace('\'', "'\\''");
                out.line(&format!("export {name}='{value}'"));
            }
        }
        for arg in args {
            match assignment(arg) {
                Some((name, value)) => self.env.export(name, value),
                None => {
                    let value = self.env.variable(arg).unwrap_or_default().to_owned();
                    self.env.export(arg, &value);
                }
            }
        }
    }
}

/// A command that ends as soon as the caller has carried out its reaction.
fn ended(reaction: Reaction, code: u8) -> LineResult {
    let exit = Some(code);
    LineResult::Begun(
        Box::new(Process::ended(code)),
        Reaction { exit, ..reaction },
    )
}
