//! The commands that etcdctl and etcdutl both have: `version`, `completion` and `help`.

use crate::cobra::{check_arg_count, check_known_command, find_command};
use crate::command::{Command, Invocation, NextStep, path_name};
use crate::output::{StopReason, Stream};
use crate::{go, help};

pub(crate) fn print_version(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let (program, version) = (call.command_path[0].name(), call.release().version);
    call.out
        .println(&format!("{program} version: {}", version.release()));
    call.out
        .println(&format!("API version: {}", version.minor()));
    Ok(NextStep::Done)
}

pub(crate) const COMPLETION: Command = Command::new(
    "completion [bash|zsh|fish|powershell]",
    "Print a shell completion script (not simulated)",
)
.with_handler(|call| {
    check_arg_count(call, 1)?;
    let shell = &call.args()[0];
    if !["bash", "zsh", "fish", "powershell"].contains(&&shell[..]) {
        let (shell, command) = (go::quote(shell.as_bytes()), path_name(&call.command_path));
        return Err(StopReason::Usage(format!(
            "invalid argument {shell} for \"{command}\""
        )));
    }
    call.not_simulated("Press Tab to complete commands in this console.")
});

pub(crate) const HELP: Command =
    Command::new("help [command]", "Show help for a command").with_handler(run_help);

fn run_help(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let (release, root, args) = (call.release(), call.command_path[0], &call.parsed.args);
    let (mut path, rest) = find_command(release, root, args);
    if check_known_command(release, &path, &rest).is_err() {
        let words: Vec<String> = args.iter().map(|word| format!("`{word}`")).collect();
        let message = format!("Unknown help topic [{}]", words.join(" "));
        call.out.eprintln(&message);
        path = vec![root];
    }
    call.out.print(Stream::Stdout, &help::usage(release, &path));
    Ok(NextStep::Done)
}
