//! Finds and runs the command that a line names, by the rules of urfave/cli 1.22, the Go library
//! that etcdctl uses for the version 2 API.

use super::commands::ROOT;
use crate::command::{Call, Input, Step, flags_of};
use crate::env::Env;
use crate::flags::{Flag, HELP, Values};
use crate::help;
use crate::output::{Output, Stop, Stream, exit};
use crate::version::VERSION;

/// The exit code if somebody asks for help about an unknown command.
const NO_TOPIC: u8 = 3;

/// Runs the command that `words` name. The first word is the name of the program.
pub(crate) fn call(words: &[String], env: &Env, input: Input<'_>) -> (Output, Result<Step, Stop>) {
    let mut call = Call::new(vec![&ROOT], words, env, input);
    let result = start(&mut call, &words[1..]);
    (call.out, result)
}

fn start(call: &mut Call, words: &[String]) -> Result<Step, Stop> {
    match Values::parse_go(words, &call.flags) {
        Ok(values) => call.values = values,
        Err(why) => return misused(call, "Incorrect Usage. ", &why),
    }
    if call.on("help") {
        return usage(call);
    }
    if call.on("version") {
        call.out.line(&format!("etcdctl version: {VERSION}"));
        call.out.line("API version: 2");
        return Ok(Step::Done);
    }
    loop {
        let mut rest = std::mem::take(&mut call.values.args);
        let here = call.command();
        let named = |name: &String| here.sub.iter().find(|sub| sub.name() == *name);
        let Some(name) = rest.first() else {
            return usage(call);
        };
        let Some(command) = named(name) else {
            // Every command has a subcommand `help`. An unknown subcommand counts as a help topic,
            // too.
            let is_help = name == "help" || name == "h";
            let Some(topic) = rest.get(usize::from(is_help)) else {
                return usage(call);
            };
            let Some(command) = named(topic) else {
                call.out.error(&format!("No help topic for '{topic}'"));
                return Err(Stop::Exit(NO_TOPIC));
            };
            call.path.push(command);
            return usage(call);
        };
        rest.remove(0);
        call.path.push(command);
        call.flags = flags_of(&call.path);
        let own: Vec<&Flag> = command.flags.iter().chain([&HELP]).collect();
        let (words, title) = match command.sub {
            [] => (reordered(&own, &rest), "Incorrect Usage: "),
            _ => (rest, "Incorrect Usage. "),
        };
        match Values::parse_go(&words, &own) {
            Ok(values) => call.values.extend(values),
            Err(why) => return misused(call, title, &why),
        }
        if call.on("help") {
            return usage(call);
        }
        if let Some(run) = command.run {
            return run(call);
        }
    }
}

fn usage(call: &mut Call) -> Result<Step, Stop> {
    let usage = help::usage(&call.path);
    call.out.print(Stream::Out, &usage);
    Ok(Step::Done)
}

fn misused(call: &mut Call, title: &str, why: &str) -> Result<Step, Stop> {
    call.out.line(&format!("{title}{why}\n"));
    let usage = help::usage(&call.path);
    call.out.print(Stream::Out, &usage);
    call.out.error(why);
    Err(Stop::Exit(exit::ERROR))
}

/// Moves the flags of a command before its arguments, as urfave/cli does. The word after a flag
/// moves with it, unless it begins with a dash.
fn reordered(flags: &[&'static Flag], words: &[String]) -> Vec<String> {
    let is_flag = |word: &str| {
        let name = word.strip_prefix("--").or(word.strip_prefix('-'));
        let Some(name) = name.filter(|name| !name.is_empty()) else {
            return false;
        };
        let name = name.split('=').next().unwrap_or(name);
        flags.iter().any(|flag| flag.is_called(name))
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
