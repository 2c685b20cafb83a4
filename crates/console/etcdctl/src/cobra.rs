//! Command lookup and dispatch as in cobra, the Go CLI library of etcdutl and the v3 etcdctl: prefix matching,
//! suggestions, usage errors and help.

use super::command::{
    Command, CommandPath, Invocation, NextStep, Stdin, all_flags, path_name, subcommands,
};
use super::env::Env;
use super::flags::{Flag, FlagKind, ParsedArgs};
use super::go;
use super::help;
use super::output::{Output, StopReason, Stream, exit};
use super::version::Release;

/// Resolves the subcommand names in `words`. Returns the command path and the remaining flags and arguments.
pub(crate) fn find_command(
    release: &Release,
    root: &'static Command,
    words: &[String],
) -> (CommandPath, Vec<String>) {
    let mut path = vec![root];
    let mut words = words.to_vec();
    while let Some(mut at) = first_positional(release, &words, &path)
        && let Some(command) = find_subcommand(release, &path, &words[at])
    {
        if release.confuses_value_with_command {
            at = words
                .iter()
                .position(|word| *word == words[at])
                .unwrap_or(at);
        }
        path.push(command);
        words.remove(at);
    }
    (path, words)
}

/// Returns the index of the first word that is neither a flag nor a flag's value. Unknown flags are assumed to take a
/// value.
fn first_positional(
    release: &Release,
    words: &[String],
    path: &[&'static Command],
) -> Option<usize> {
    let mut flags = all_flags(release, path);
    // At this point, cobra hasn't registered `--help` yet.
    flags.pop();
    let is_switch = |flag: Option<&&Flag>| flag.is_some_and(|flag| flag.kind == FlagKind::Bool);
    let mut rest = words.iter().enumerate();
    while let Some((at, word)) = rest.next() {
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
            return Some(at);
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
fn find_subcommand(
    release: &Release,
    path: &[&'static Command],
    name: &str,
) -> Option<&'static Command> {
    let mut matches = subcommands(release, path);
    matches.retain(|sub| sub.name().starts_with(name));
    match matches[..] {
        [only] => Some(only),
        _ => matches.into_iter().find(|sub| sub.name() == name),
    }
}

/// Parses and runs a command line. `words[0]` is the program name.
pub(crate) fn execute(
    root: &'static Command,
    words: &[String],
    env: &Env,
    input: Stdin<'_>,
) -> (Output, Result<NextStep, StopReason>) {
    let (path, rest) = find_command(env.release(), root, &words[1..]);
    let mut call = Invocation::new(path, words, env, input);
    let result = parse_and_run(&mut call, &rest);
    (call.out, result)
}

fn parse_and_run(call: &mut Invocation, rest: &[String]) -> Result<NextStep, StopReason> {
    if let Err(message) = check_known_command(call.release(), &call.command_path, rest) {
        call.out.eprintln(&format!("Error: {message}"));
        let root = call.command_path[0].name();
        call.out
            .eprintln(&format!("Run '{root} --help' for usage."));
        return exit_after_error(call, &message, rest);
    }
    let usage = help::usage(call.release(), &call.command_path);
    let parsed = ParsedArgs::parse(rest, &call.accepted_flags);
    let result = parsed.map_err(StopReason::Usage).and_then(|parsed| {
        call.parsed = parsed;
        match call.command().handler {
            Some(run) if !call.flag_bool("help") => run(call),
            _ => {
                call.out.print(Stream::Stdout, &usage);
                hint_at_replacement(call, rest);
                Ok(NextStep::Done)
            }
        }
    });
    let Err(StopReason::Usage(message)) = result else {
        return result;
    };
    call.out.eprintln(&format!("Error: {message}"));
    if is_etcdctl(call) {
        // etcdctl's own usage function writes to standard output, which leaves cobra only an empty line to print.
        call.out.print(Stream::Stdout, &usage);
        call.out.eprintln("");
    } else {
        call.out.print(Stream::Stderr, &usage);
    }
    exit_after_error(call, &message, rest)
}

fn is_etcdctl(call: &Invocation) -> bool {
    call.command_path[0].name() == "etcdctl"
}

/// Ends the program after cobra has printed the error `message`.
fn exit_after_error(
    call: &mut Invocation,
    message: &str,
    rest: &[String],
) -> Result<NextStep, StopReason> {
    if call.release().repeats_usage_error || !is_etcdctl(call) {
        call.out.eprintln(&format!("Error: {message}"));
    }
    hint_at_replacement(call, rest);
    Err(StopReason::Exit(exit::ERROR))
}

/// Prints a hint if a word in `rest` is a subcommand or flag that only earlier releases have.
fn hint_at_replacement(call: &mut Invocation, rest: &[String]) {
    let (release, command) = (call.release(), path_name(&call.command_path));
    let mut names = rest.iter().filter_map(|word| word.split('=').next());
    let is_kubernetes = call.env.is_control_plane();
    let hint = |name| release.removal_hint(&format!("{command} {name}"), is_kubernetes);
    if let Some(hint) = names.find_map(hint) {
        call.out.hint(&hint);
    }
}

/// Fails with cobra's error unless there are exactly `count` positional arguments.
pub(crate) fn check_arg_count(call: &Invocation, count: usize) -> Result<(), StopReason> {
    let received = call.args().len();
    if received == count {
        return Ok(());
    }
    Err(StopReason::Usage(format!(
        "accepts {count} arg(s), received {received}"
    )))
}

/// Fails with cobra's error if any of the flags `names`, which must be sorted, is missing.
pub(crate) fn check_required_flags(call: &Invocation, names: &[&str]) -> Result<(), StopReason> {
    let missing = names.iter().filter(|name| !call.parsed.has_flag(name));
    let missing: Vec<String> = missing.map(|name| format!("\"{name}\"")).collect();
    if missing.is_empty() {
        return Ok(());
    }
    Err(StopReason::Usage(format!(
        "required flag(s) {} not set",
        missing.join(", ")
    )))
}

/// Fails with cobra's "unknown command" error if `path` is only the root command and `rest` has a positional argument.
pub(crate) fn check_known_command(
    release: &Release,
    path: &[&'static Command],
    rest: &[String],
) -> Result<(), String> {
    match (path, first_positional(release, rest, path)) {
        ([root], Some(at)) => Err(unknown_command_error(release, root, &rest[at])),
        _ => Ok(()),
    }
}

fn unknown_command_error(release: &Release, root: &'static Command, word: &str) -> String {
    let [quoted, program] = [word, root.name()].map(|text| go::quote(text.as_bytes()));
    let mut message = format!("unknown command {quoted} for {program}");
    let lower = word.to_ascii_lowercase();
    let subs = subcommands(release, &[root]).into_iter().map(Command::name);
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
