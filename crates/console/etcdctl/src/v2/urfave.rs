//! Command lookup and dispatch as in urfave/cli 1.22, the Go CLI library of the v2 etcdctl.

use super::commands::ROOT;
use crate::command::{Invocation, NextStep, Stdin, all_flags};
use crate::env::Env;
use crate::flags::{Flag, HELP_FLAG, ParsedArgs};
use crate::help;
use crate::output::{Output, StopReason, Stream, exit};

/// The exit code when the user asks for help on an unknown command.
const EXIT_NO_HELP_TOPIC: u8 = 3;

/// Parses and runs a v2 command line. `words[0]` is the program name.
pub(crate) fn execute(
    words: &[String],
    env: &Env,
    input: Stdin<'_>,
) -> (Output, Result<NextStep, StopReason>) {
    let mut call = Invocation::new(vec![&ROOT], words, env, input);
    let result = parse_and_run(&mut call, &words[1..]);
    (call.out, result)
}

fn parse_and_run(call: &mut Invocation, words: &[String]) -> Result<NextStep, StopReason> {
    match ParsedArgs::parse_go_style(words, &call.accepted_flags) {
        Ok(values) => call.parsed = values,
        Err(message) => return fail_with_usage(call, "Incorrect Usage. ", &message),
    }
    if call.flag_bool("help") {
        return print_usage(call);
    }
    if call.flag_bool("version") {
        let release = call.release().version.release();
        call.out.println(&format!("etcdctl version: {release}"));
        call.out.println("API version: 2");
        return Ok(NextStep::Done);
    }
    loop {
        let mut rest = std::mem::take(&mut call.parsed.args);
        let parent = call.command();
        let find_sub = |name: &String| parent.subcommands.iter().find(|sub| sub.name() == *name);
        let Some(name) = rest.first() else {
            return print_usage(call);
        };
        let Some(command) = find_sub(name) else {
            // Every command has a `help` subcommand, and an unknown subcommand is treated as a help topic.
            let is_help = name == "help" || name == "h";
            let Some(topic) = rest.get(usize::from(is_help)) else {
                return print_usage(call);
            };
            let Some(command) = find_sub(topic) else {
                call.out.eprintln(&format!("No help topic for '{topic}'"));
                return Err(StopReason::Exit(EXIT_NO_HELP_TOPIC));
            };
            call.command_path.push(command);
            return print_usage(call);
        };
        rest.remove(0);
        call.command_path.push(command);
        call.accepted_flags = all_flags(call.release(), &call.command_path);
        let local_flags: Vec<&Flag> = command.flags.iter().chain([&HELP_FLAG]).collect();
        let (words, title) = match command.subcommands {
            [] => (move_flags_first(&local_flags, &rest), "Incorrect Usage: "),
            _ => (rest, "Incorrect Usage. "),
        };
        match ParsedArgs::parse_go_style(&words, &local_flags) {
            Ok(values) => call.parsed.extend(values),
            Err(message) => return fail_with_usage(call, title, &message),
        }
        if call.flag_bool("help") {
            return print_usage(call);
        }
        if let Some(run) = command.handler {
            return run(call);
        }
    }
}

fn print_usage(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let usage = help::usage(call.release(), &call.command_path);
    call.out.print(Stream::Stdout, &usage);
    Ok(NextStep::Done)
}

fn fail_with_usage(
    call: &mut Invocation,
    title: &str,
    message: &str,
) -> Result<NextStep, StopReason> {
    call.out.println(&format!("{title}{message}\n"));
    let usage = help::usage(call.release(), &call.command_path);
    call.out.print(Stream::Stdout, &usage);
    call.out.eprintln(message);
    Err(StopReason::Exit(exit::ERROR))
}

/// Moves the flags in front of the positional arguments, as urfave/cli does. The word after a flag moves with it,
/// unless that word starts with a dash.
fn move_flags_first(flags: &[&'static Flag], words: &[String]) -> Vec<String> {
    let is_flag = |word: &str| {
        let name = word.strip_prefix("--").or(word.strip_prefix('-'));
        let Some(name) = name.filter(|name| !name.is_empty()) else {
            return false;
        };
        let name = name.split('=').next().unwrap_or(name);
        flags.iter().any(|flag| flag.has_name(name))
    };
    let (mut first, mut last) = (Vec::new(), Vec::new());
    let mut may_be_value = false;
    for (at, word) in words.iter().enumerate() {
        if word == "--" {
            last.extend_from_slice(&words[at..]);
            break;
        } else if may_be_value && !word.starts_with('-') {
            may_be_value = false;
            first.push(word.clone());
        } else if is_flag(word) {
            may_be_value = !word.contains('=');
            first.push(word.clone());
        } else {
            last.push(word.clone());
        }
    }
    first.extend(last);
    first
}
