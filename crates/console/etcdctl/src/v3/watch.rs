//! The v3 `watch` command, including its interactive mode (`watch -i`).

use super::connect::{connect, key_range};
use super::txn::split_words;
use crate::command::{self, Command, Invocation, NextStep};
use crate::env::Env;
use crate::flags::{Flag, ParsedArgs};
use crate::go;
use crate::output::{Output, StopReason, exit, fail};
use crate::printer::Subcommand;
use quorum_cluster::{ClientSubcommand, Input, WatchRequest};

pub(crate) const WATCH: Command = Command::new(
    "watch [options] [key or prefix] [range_end] [--] [command arg1 arg2 ...]",
    "Watch keys for changes",
)
.with_handler(watch)
.with_flags(&[
    Flag::bool_off("interactive", "read watch commands from stdin").with_short('i'),
    Flag::bool_off("prefix", "all keys with this prefix"),
    Flag::int("rev", "start from this revision"),
    Flag::bool_off("prev-kv", "also print the previous key and value"),
    Flag::bool_off("progress-notify", "print periodic progress notifications"),
]);

fn watch(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let (key, end) = key_range_from_env(call.env);
    if key.is_empty() && !end.is_empty() {
        let end = go::quote(end.as_bytes());
        let message = format!("ETCDCTL_WATCH_KEY is empty but got ETCDCTL_WATCH_RANGE_END={end}");
        return fail(exit::BAD_ARGS, message);
    }
    if call.flag_bool("interactive") {
        return run_interactive(call);
    }
    let raw = match call.argv.iter().position(|word| word == "watch") {
        Some(at) => &call.argv[at + 1..],
        None => call.argv,
    };
    let command = exec_args(raw)?;
    if raw.is_empty() && key.is_empty() {
        return fail(exit::BAD_ARGS, ERR_ARG_COUNT);
    }
    if !key.is_empty() && call.args().len() > command.len() {
        return fail(exit::BAD_ARGS, ERR_ENV_CONFLICT);
    }
    let keys = key_range_args(call, command);
    let client = connect(call)?;
    let request = watch_request(call, &keys).or_else(|error| fail(exit::BAD_ARGS, error))?;
    let subcommand = Subcommand::Watch {
        exec_commands: vec![command.to_vec()],
        interactive: false,
    };
    client.into_run_step(0, ClientSubcommand::Watch(vec![request]), subcommand)
}

fn run_interactive(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let client = connect(call)?;
    let (mut watches, mut commands, mut inputs) = (Vec::new(), Vec::new(), Vec::new());
    // Start with the watches that are already on standard input. Later lines reach the client program as inputs.
    while let Ok(line) = call.stdin.read_line() {
        let Some(line) = line else {
            let message = "error reading watch request line: EOF";
            return fail(exit::INVALID_INPUT, message);
        };
        match parse_watch_line(line.trim_end_matches('\n'), call.env, &mut call.out)? {
            Some((Input::Watch(request), command)) => {
                watches.push(request);
                commands.push(command);
            }
            Some((other, _)) => inputs.push(other),
            None => {}
        }
    }
    let subcommand = Subcommand::Watch {
        exec_commands: commands,
        interactive: true,
    };
    let mut step = client.into_run_step(0, ClientSubcommand::Watch(watches), subcommand)?;
    if let NextStep::RunClient(_, printer) = &mut step {
        printer.initial_watch_requests = inputs;
    }
    Ok(step)
}

const ERR_ARG_COUNT: &str = "bad number of arguments";
const ERR_ENV_CONFLICT: &str = "bad number of arguments (found conflicting environment key)";
const ERR_NO_COMMAND: &str = "bad number of arguments (found separator --, but no commands)";

fn key_range_from_env(env: &Env) -> (&str, &str) {
    let get = |name| env.getenv(name).unwrap_or_default();
    (get("ETCDCTL_WATCH_KEY"), get("ETCDCTL_WATCH_RANGE_END"))
}

/// Returns the child command after `--`, or an empty slice if there is no `--`. `raw` holds the words after `watch`.
fn exec_args(raw: &[String]) -> Result<&[String], StopReason> {
    match raw.iter().position(|word| word == "--") {
        Some(at) if at + 1 == raw.len() => fail(exit::BAD_ARGS, ERR_NO_COMMAND),
        Some(at) => Ok(&raw[at + 1..]),
        None => Ok(&[]),
    }
}

/// Returns the key and range end to watch, taken from environment variables and the positional arguments. `command` is
/// the child command after `--`; it is removed from the end of the arguments.
///
/// Reproduces a bug in etcdctl: the child command is assumed to start at the last occurrence of `command[0]`. So
/// `watch k -- echo echo` wrongly takes the first `echo` as the range end.
fn key_range_args(call: &Invocation, command: &[String]) -> Vec<String> {
    let (key, end) = key_range_from_env(call.env);
    let given = [key, end].map(str::to_owned).into_iter();
    let mut watched: Vec<String> = given.take_while(|key| !key.is_empty()).collect();
    watched.extend_from_slice(call.args());
    if let Some(first) = command.first() {
        let end = watched.iter().rposition(|word| word == first);
        watched.truncate(end.unwrap_or_default());
    }
    watched
}

fn watch_request(call: &Invocation, args: &[String]) -> Result<WatchRequest, &'static str> {
    let Some(key) = args.first() else {
        return Err(ERR_ARG_COUNT);
    };
    let end = args.get(1).filter(|_| args.len() == 2);
    if end.is_some() && call.flag_bool("prefix") {
        return Err("`range_end` and `--prefix` are mutually exclusive");
    }
    let (key, range_end) = key_range(call, key, end);
    Ok(WatchRequest {
        key,
        range_end,
        start_revision: call.flag_int("rev"),
        prev_kv: call.flag_bool("prev-kv"),
        progress_notify: call.flag_bool("progress-notify"),
        ..WatchRequest::default()
    })
}

/// Parses a line typed into `watch -i`. Returns the watch or progress request, and the command to run for each event
/// (empty if there is none). Returns `None` after printing an error if the line is invalid.
pub(crate) fn parse_watch_line(
    line: &str,
    env: &Env,
    out: &mut Output,
) -> Result<Option<(Input, Vec<String>)>, StopReason> {
    let words = split_words(env.release(), line)?;
    let (key, _) = key_range_from_env(env);
    match words.first().map(String::as_str) {
        None => out.eprintln(&format!(
            "Invalid command: {line} (watch and progress supported)"
        )),
        Some("progress") => return Ok(Some((Input::Progress, Vec::new()))),
        Some("watch") if words.len() < 2 && key.is_empty() => {
            out.eprintln(&format!(
                "Invalid command {line} (command type or key is not provided)"
            ));
        }
        Some("watch") => {
            let mut call = Invocation::new(vec![&WATCH], &words, env, command::Stdin::default());
            let raw = &words[1..];
            let command = exec_args(raw)?;
            let values = ParsedArgs::parse(raw, &call.accepted_flags);
            call.parsed = values.or_else(|error| fail(exit::BAD_ARGS, error))?;
            match (call.args().is_empty(), key.is_empty()) {
                (true, true) if command.is_empty() => return fail(exit::BAD_ARGS, ERR_ARG_COUNT),
                (false, false) if command.is_empty() => {
                    return fail(exit::BAD_ARGS, ERR_ENV_CONFLICT);
                }
                _ => {}
            }
            match watch_request(&call, &key_range_args(&call, command)) {
                Ok(request) => return Ok(Some((Input::Watch(request), command.to_vec()))),
                Err(error) => out.eprintln(&format!("Invalid command {line} ({error})")),
            }
        }
        Some(_) => out.eprintln(&format!("Invalid command {line} (only support watch)")),
    }
    Ok(None)
}
