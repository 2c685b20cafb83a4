//! Command lookup and dispatch as in cobra 1.1.3, the Go CLI library of the v3 etcdctl: prefix matching, suggestions,
//! usage errors and help.

use super::command::{Command, CommandPath, Invocation, NextStep, Stdin, all_flags};
use super::env::Env;
use super::flags::{Flag, FlagKind, ParsedArgs};
use super::go;
use super::help;
use super::output::{Output, StopReason, Stream, exit, fail};

/// Resolves the subcommand names in `words`. Returns the command path and the remaining flags and arguments.
pub(crate) fn find_command(root: &'static Command, words: &[String]) -> (CommandPath, Vec<String>) {
    let mut path = vec![root];
    let mut words = words.to_vec();
    while let Some(next) = first_positional(&words, &path)
        && let Some(command) = find_subcommand(path[path.len() - 1], next)
    {
        // Like cobra, remove the first matching word, even if it is a flag's value.
        let at = words.iter().position(|word| word == next);
        path.push(command);
        at.map(|at| words.remove(at));
    }
    (path, words)
}

/// Returns the first word that is neither a flag nor a flag's value. Unknown flags are assumed to take a value.
fn first_positional<'a>(words: &'a [String], path: &[&'static Command]) -> Option<&'a String> {
    let mut flags = all_flags(path);
    // At this point, cobra hasn't registered `--help` yet.
    flags.pop();
    let is_switch = |flag: Option<&&Flag>| flag.is_some_and(|flag| flag.kind == FlagKind::Bool);
    let mut rest = words.iter();
    while let Some(word) = rest.next() {
        let takes_next = if word == "--" {
            return None;
        } else if let Some(name) = word.strip_prefix("--") {
            !word.contains('=') && !is_switch(flags.iter().find(|flag| flag.name == name))
        } else if let Some(name) = word.strip_prefix('-') {
            let letter = name.chars().next();
            let flag = flags.iter().find(|flag| flag.short == letter);
            name.len() == 1 && name != "=" && !is_switch(flag)
        } else if word.is_empty() {
            false
        } else {
            return Some(word);
        };
        if takes_next {
            if rest.len() <= 1 {
                return None;
            }
            rest.next();
        }
    }
    None
}

/// Returns the subcommand called `name`, or else the only subcommand that has `name` as a prefix.
fn find_subcommand(command: &'static Command, name: &str) -> Option<&'static Command> {
    let subcommands = command.subcommands;
    let exact = subcommands.iter().find(|sub| sub.name() == name);
    let has_prefix = |sub: &&Command| sub.name().starts_with(name);
    let mut matches = subcommands.iter().filter(has_prefix);
    let first = matches.next();
    let only = first.filter(|_| matches.next().is_none());
    exact.or(only)
}

/// Parses and runs a command line. `words[0]` is the program name.
pub(crate) fn execute(
    root: &'static Command,
    words: &[String],
    env: &Env,
    input: Stdin<'_>,
) -> (Output, Result<NextStep, StopReason>) {
    let (path, rest) = find_command(root, &words[1..]);
    let mut call = Invocation::new(path, words, env, input);
    let result = parse_and_run(&mut call, &rest);
    (call.out, result)
}

fn parse_and_run(call: &mut Invocation, rest: &[String]) -> Result<NextStep, StopReason> {
    if let Err(message) = check_known_command(&call.command_path, rest) {
        call.out.eprintln(&format!("Error: {message}"));
        let root = call.command_path[0].name();
        call.out
            .eprintln(&format!("Run '{root} --help' for usage."));
        return fail(exit::ERROR, message);
    }
    let usage = help::usage(&call.command_path);
    match ParsedArgs::parse(rest, &call.accepted_flags) {
        Ok(values) => call.parsed = values,
        Err(message) => {
            call.out.eprintln(&format!("Error: {message}"));
            call.out.print(Stream::Out, &usage);
            call.out.eprintln("");
            return fail(exit::ERROR, message);
        }
    }
    match call.command().handler {
        Some(run) if !call.flag_bool("help") => run(call).or_else(|stop| match stop {
            StopReason::Usage(message) => {
                call.out.eprintln(&format!("Error: {message}"));
                call.out.print(Stream::Err, &usage);
                fail(exit::ERROR, message)
            }
            stop => Err(stop),
        }),
        _ => {
            call.out.print(Stream::Out, &usage);
            Ok(NextStep::Done)
        }
    }
}

/// Fails with cobra's "unknown command" error if `path` is only the root command and `rest` has a positional argument.
pub(crate) fn check_known_command(
    path: &[&'static Command],
    rest: &[String],
) -> Result<(), String> {
    match (path, first_positional(rest, path)) {
        ([root], Some(word)) => Err(unknown_command_error(root, word)),
        _ => Ok(()),
    }
}

fn unknown_command_error(root: &Command, word: &str) -> String {
    let [quoted, program] = [word, root.name()].map(|text| go::quote(text.as_bytes()));
    let mut message = format!("unknown command {quoted} for {program}");
    let lower = word.to_ascii_lowercase();
    let subs = root.subcommands.iter().map(Command::name);
    let similar = subs.filter(|name| edit_distance(&lower, name) <= 2 || name.starts_with(&lower));
    let similar = similar.filter(|name| *name != "help");
    let similar: String = similar.map(|name| format!("\t{name}\n")).collect();
    if !similar.is_empty() {
        message += "\n\nDid you mean this?\n";
    }
    message + &similar
}

/// Returns the Levenshtein distance between two words. Like cobra, it compares bytes.
fn edit_distance(a: &str, b: &str) -> usize {
    strsim::generic_levenshtein(&a.as_bytes().to_vec(), &b.as_bytes().to_vec())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn edit_distance_is_levenshtein() {
        for (a, b, d) in [
            ("", "", 0),
            ("", "abc", 3),
            ("gett", "get", 1),
            ("e", "del", 2),
            ("kitten", "sitting", 3),
            ("bogus", "lock", 4),
        ] {
            assert_eq!(edit_distance(a, b), d, "{a} {b}");
        }
    }
}
