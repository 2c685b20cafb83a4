//! CLI command definitions (`Command`), invocations (`Invocation`), standard input, and a command's outcome (`NextStep`).

use super::env::Env;
use super::flags::{Flag, HELP_FLAG, ParsedArgs};
use super::go;
use super::output::{Format, Output, StopReason, exit, fail};
use super::printer::Printer;
use super::version::Release;
use quorum_cluster::{DataChange, Program};

pub(crate) type CommandFunction = fn(&mut Invocation) -> Result<NextStep, StopReason>;

/// The definition of a CLI command, used for parsing and for the help text.
#[derive(Debug)]
pub(crate) struct Command {
    /// The command's name followed by its arguments, as shown in the help text.
    pub usage: &'static str,
    /// A one-line description for the help text.
    pub about: &'static str,
    /// Flags that subcommands don't inherit.
    pub flags: &'static [Flag],
    /// Flags that subcommands inherit.
    pub persistent_flags: &'static [Flag],
    /// The subcommands of all releases, in the order in which etcdctl registers them.
    pub subcommands: &'static [Command],
    /// The handler, or `None` if the command only groups subcommands and prints its help.
    pub handler: Option<CommandFunction>,
}

impl Command {
    /// Creates a command with no flags, subcommands or handler.
    pub(crate) const fn new(usage: &'static str, about: &'static str) -> Command {
        Command {
            usage,
            about,
            flags: &[],
            persistent_flags: &[],
            subcommands: &[],
            handler: None,
        }
    }

    pub(crate) const fn with_handler(mut self, run: CommandFunction) -> Command {
        self.handler = Some(run);
        self
    }

    pub(crate) const fn with_flags(mut self, flags: &'static [Flag]) -> Command {
        self.flags = flags;
        self
    }

    pub(crate) const fn with_persistent_flags(mut self, flags: &'static [Flag]) -> Command {
        self.persistent_flags = flags;
        self
    }

    pub(crate) const fn with_subcommands(mut self, sub: &'static [Command]) -> Command {
        self.subcommands = sub;
        self
    }

    pub(crate) fn name(&self) -> &'static str {
        self.usage.split(' ').next().unwrap_or_default()
    }
}

/// The chain of commands from the root to a subcommand, such as `etcdctl`, `member`, `add`.
pub(crate) type CommandPath = Vec<&'static Command>;

/// One invocation of a CLI command: its parsed arguments, environment, input and output.
pub(crate) struct Invocation<'a> {
    pub command_path: CommandPath,
    /// All flags that the command accepts, including inherited ones.
    pub accepted_flags: Vec<&'static Flag>,
    pub parsed: ParsedArgs,
    /// The whole command line, starting with the program name.
    pub argv: &'a [String],
    pub env: &'a Env,
    pub stdin: Stdin<'a>,
    pub out: Output,
}

impl<'a> Invocation<'a> {
    /// Creates an invocation of the last command in `path`, with no arguments parsed yet.
    pub(crate) fn new(
        path: CommandPath,
        argv: &'a [String],
        env: &'a Env,
        stdin: Stdin<'a>,
    ) -> Invocation<'a> {
        Invocation {
            accepted_flags: all_flags(env.release(), &path),
            command_path: path,
            parsed: ParsedArgs::default(),
            argv,
            env,
            stdin,
            out: Output::default(),
        }
    }

    /// Returns the invoked command, which is the last one in `path`.
    pub(crate) fn command(&self) -> &'static Command {
        self.command_path[self.command_path.len() - 1]
    }

    pub(crate) fn release(&self) -> &'static Release {
        self.env.release()
    }

    /// Ends a command that the real program has and the console can't run. `advice` is one or more sentences.
    pub(crate) fn not_simulated(&mut self, advice: &str) -> Result<NextStep, StopReason> {
        let (command, version) = (path_name(&self.command_path), self.release().version);
        self.out.hint(&format!(
            "`{command}` exists in etcd {version}, but is not simulated. {advice}"
        ));
        Err(StopReason::Exit(exit::ERROR))
    }

    /// Returns a flag's value, or its default if the flag wasn't given.
    pub(crate) fn flag_text(&self, name: &str) -> &str {
        self.parsed.flag_text(&self.accepted_flags, name)
    }

    pub(crate) fn flag_bool(&self, name: &str) -> bool {
        go::parse_bool(self.flag_text(name)).unwrap_or_default()
    }

    pub(crate) fn flag_int(&self, name: &str) -> i64 {
        go::parse_int(self.flag_text(name), 0).unwrap_or_default()
    }

    /// Returns a duration flag such as `--command-timeout=5s` in microseconds, or 0 if it is negative.
    pub(crate) fn flag_micros(&self, name: &str) -> u64 {
        let us = go::parse_duration_us(self.flag_text(name)).unwrap_or_default();
        u64::try_from(us).unwrap_or(0)
    }

    /// Parses the `--write-out` flag.
    pub(crate) fn output_format(&self) -> Result<Format, StopReason> {
        let format = Format::from_name(self.flag_text("write-out"));
        format.map_or_else(|| fail(exit::BAD_FEATURE, "unsupported output format"), Ok)
    }

    /// Returns the positional arguments.
    pub(crate) fn args(&self) -> &[String] {
        &self.parsed.args
    }
}

/// Returns the full name of the last command in `path`, such as `etcdctl member add`.
pub(crate) fn path_name(path: &[&'static Command]) -> String {
    let names: Vec<&str> = path.iter().map(|command| command.name()).collect();
    names.join(" ")
}

/// Returns the subcommands of the last command in `path` that `release` has.
pub(crate) fn subcommands(release: &Release, path: &[&'static Command]) -> Vec<&'static Command> {
    let parent = path_name(path);
    let all = path
        .last()
        .into_iter()
        .flat_map(|command| command.subcommands);
    all.filter(|sub| release.has_command_or_flag(&format!("{parent} {}", sub.name())))
        .collect()
}

/// Returns the flags that the last command in `path` defines in `release`: local flags, then persistent flags.
pub(crate) fn own_flags(release: &Release, path: &[&'static Command]) -> Vec<&'static Flag> {
    let last = path.last().into_iter();
    let flags = last.flat_map(|command| command.flags.iter().chain(command.persistent_flags));
    existing_flags(release, path, flags)
}

/// Returns the flags that the last command in `path` inherits in `release`, starting with those of the root.
pub(crate) fn inherited_flags(release: &Release, path: &[&'static Command]) -> Vec<&'static Flag> {
    let of_parent =
        |end| existing_flags(release, &path[..end], path[end - 1].persistent_flags.iter());
    (1..path.len()).flat_map(of_parent).collect()
}

/// Returns all flags that the last command in `path` accepts in `release`. The last one is `--help`.
pub(crate) fn all_flags(release: &Release, path: &[&'static Command]) -> Vec<&'static Flag> {
    [
        own_flags(release, path),
        inherited_flags(release, path),
        vec![&HELP_FLAG],
    ]
    .concat()
}

fn existing_flags(
    release: &Release,
    owner: &[&'static Command],
    flags: impl Iterator<Item = &'static Flag>,
) -> Vec<&'static Flag> {
    let owner = path_name(owner);
    flags
        .filter(|flag| release.has_command_or_flag(&format!("{owner} --{}", flag.name)))
        .collect()
}

/// A command's standard input: the unread text, and whether the user can still type more.
#[derive(Default, Debug)]
pub(crate) struct Stdin<'a> {
    pub text: &'a str,
    pub is_open: bool,
}

impl<'a> Stdin<'a> {
    /// Reads the next line, including its newline if it has one. Returns `None` at the end of input, and
    /// [`StopReason::NeedsInput`] if the input is still open and has no complete line.
    pub(crate) fn read_line(&mut self) -> Result<Option<&'a str>, StopReason> {
        let end = match self.text.find('\n') {
            Some(at) => at + 1,
            None if self.is_open => return Err(StopReason::NeedsInput),
            None => self.text.len(),
        };
        let (line, rest) = self.text.split_at(end);
        self.text = rest;
        Ok((!line.is_empty()).then_some(line))
    }

    /// Reads all remaining input. Fails with [`StopReason::NeedsInput`] if the input is still open.
    pub(crate) fn read_to_end(&mut self) -> Result<&'a str, StopReason> {
        if self.is_open {
            return Err(StopReason::NeedsInput);
        }
        Ok(std::mem::take(&mut self.text))
    }
}

/// The action that the shell must take after a command's handler has returned.
pub(crate) enum NextStep {
    /// The command has finished without contacting the cluster.
    Done,
    /// Apply the `DataChange` to a member's data directory, then end the command. The [`StopReason`] gives its exit status.
    ModifyDataDir(DataChange, StopReason),
    /// Run the `Program` (a parsed client command) against the cluster, and print the responses with the `Printer`.
    RunClient(Box<Program>, Box<Printer>),
}
