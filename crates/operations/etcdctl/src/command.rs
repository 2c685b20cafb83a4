//! The definition of a command, a call of it, and what it does once its arguments are read.

use super::env::Env;
use super::flags::{Flag, HELP, ParsedArgs};
use super::go;
use super::output::{Format, Output, Stop, exit, fail};
use super::printer::Printer;
use quorum_cluster::{DataChange, Program};

pub(crate) type CommandFunction = fn(&mut Call) -> Result<NextStep, Stop>;

/// The definition of a command: what the parser and the help need to know.
#[derive(Debug)]
pub(crate) struct Command {
    /// Its name, and after it its arguments as the help shows them.
    pub usage: &'static str,
    /// One line for the help.
    pub about: &'static str,
    /// Flags that its subcommands do not inherit.
    pub flags: &'static [Flag],
    /// Flags that its subcommands inherit.
    pub persistent_flags: &'static [Flag],
    /// Its subcommands, in the order in which etcdctl adds them.
    pub subcommands: &'static [Command],
    /// `None` if it only groups subcommands: then it prints its help.
    pub run: Option<CommandFunction>,
}

impl Command {
    /// A command that only groups its subcommands, unless it gets a function to [`run`](Command::run).
    pub const fn new(usage: &'static str, about: &'static str) -> Command {
        Command {
            usage,
            about,
            flags: &[],
            persistent_flags: &[],
            subcommands: &[],
            run: None,
        }
    }

    pub const fn run(mut self, run: CommandFunction) -> Command {
        self.run = Some(run);
        self
    }

    pub const fn flags(mut self, flags: &'static [Flag]) -> Command {
        self.flags = flags;
        self
    }

    pub const fn persistent_flags(mut self, flags: &'static [Flag]) -> Command {
        self.persistent_flags = flags;
        self
    }

    pub const fn subcommands(mut self, sub: &'static [Command]) -> Command {
        self.subcommands = sub;
        self
    }

    pub fn name(&self) -> &'static str {
        self.usage.split(' ').next().unwrap_or_default()
    }
}

/// A command with all its parents, the root first.
pub(crate) type CommandPath = Vec<&'static Command>;

/// A command with everything that it was called with.
pub(crate) struct Call<'a> {
    pub path: CommandPath,
    /// All flags that the command knows, inherited ones included.
    pub flags: Vec<&'static Flag>,
    /// The flags and arguments that were typed.
    pub parsed: ParsedArgs,
    /// All words of the line, the name of the program first.
    pub argv: &'a [String],
    pub env: &'a Env,
    pub stdin: Stdin<'a>,
    pub out: Output,
}

impl<'a> Call<'a> {
    /// A call without flags and arguments of the last command in the path.
    pub fn new(path: CommandPath, argv: &'a [String], env: &'a Env, stdin: Stdin<'a>) -> Call<'a> {
        Call {
            flags: all_flags(&path),
            path,
            parsed: ParsedArgs::default(),
            argv,
            env,
            stdin,
            out: Output::default(),
        }
    }

    /// The command that is called.
    pub fn command(&self) -> &'static Command {
        self.path[self.path.len() - 1]
    }

    /// The value of a flag as text.
    pub fn flag_text(&self, name: &str) -> &str {
        self.parsed.flag_text(&self.flags, name)
    }

    /// Whether a flag is on.
    pub fn flag_on(&self, name: &str) -> bool {
        go::parse_bool(self.flag_text(name)).unwrap_or_default()
    }

    /// The value of a flag of kind `Int`.
    pub fn flag_int(&self, name: &str) -> i64 {
        go::parse_int(self.flag_text(name), 0).unwrap_or_default()
    }

    /// The value of a flag such as `--command-timeout=5s`, in microseconds; 0 if it is negative.
    pub fn flag_micros(&self, name: &str) -> u64 {
        let us = go::parse_duration(self.flag_text(name)).unwrap_or_default();
        u64::try_from(us).unwrap_or(0)
    }

    /// The value of `--write-out`.
    pub fn output_format(&self) -> Result<Format, Stop> {
        let format = Format::from_name(self.flag_text("write-out"));
        format.map_or_else(|| fail(exit::BAD_FEATURE, "unsupported output format"), Ok)
    }

    pub fn args(&self) -> &[String] {
        &self.parsed.args
    }
}

/// The flags of a command: its own, those that it inherits, and `--help`.
pub(crate) fn all_flags(path: &[&'static Command]) -> Vec<&'static Flag> {
    let local = path.last().map_or(&[][..], |command| command.flags);
    let inherited = path
        .iter()
        .rev()
        .flat_map(|command| command.persistent_flags);
    local.iter().chain(inherited).chain([&HELP]).collect()
}

/// Standard input of a command: what is left to read, and whether more may be typed.
#[derive(Default, Debug)]
pub(crate) struct Stdin<'a> {
    pub text: &'a str,
    pub is_open: bool,
}

impl<'a> Stdin<'a> {
    /// The next line with its line break, which the last line may lack; `None` at the end.
    ///
    /// # Errors
    /// [`Stop::NeedsInput`] if the line is not complete yet.
    pub fn read_line(&mut self) -> Result<Option<&'a str>, Stop> {
        let end = match self.text.find('\n') {
            Some(at) => at + 1,
            None if self.is_open => return Err(Stop::NeedsInput),
            None => self.text.len(),
        };
        let (line, rest) = self.text.split_at(end);
        self.text = rest;
        Ok((!line.is_empty()).then_some(line))
    }

    /// Everything up to the end.
    ///
    /// # Errors
    /// [`Stop::NeedsInput`] if it is still open.
    pub fn read_to_end(&mut self) -> Result<&'a str, Stop> {
        if self.is_open {
            return Err(Stop::NeedsInput);
        }
        Ok(std::mem::take(&mut self.text))
    }
}

/// What a command does once its arguments are read.
pub(crate) enum NextStep {
    /// It has ended, without asking the cluster.
    Done,
    /// It changes data directories, and ends like this.
    ChangeDataDir(DataChange, Stop),
    /// It asks the cluster, and prints the answers as the printer says.
    RunClient(Box<Program>, Box<Printer>),
}
