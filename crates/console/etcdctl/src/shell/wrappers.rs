//! Unwraps commands that are run through `sudo`, `env`, `sh -c`, `docker exec`, `crictl exec` or `kubectl exec`.

use super::command_form::{ChildShellEnv, CommandForm};
use super::container_exec::{self, ExecError};
use super::containers::{CONTAINER_CLIS, args_after_exec};
use super::utilities::is_on_path;
use super::{assignments, count_assignments};
use crate::env::Env;
use quorum_shell::filter::FILTER_NAMES;
use quorum_shell::grammar::{CommandList, SyntaxError, parse};

/// The `sudo` options that take a value.
const SUDO_VALUE_OPTIONS: [&str; 6] = ["-u", "-g", "-h", "-p", "-C", "-D"];

/// The directories that are stripped from absolute command names such as `/usr/bin/etcdctl`.
const PATH_DIRS: [&str; 3] = ["/usr/local/bin/", "/usr/bin/", "/bin/"];

/// The maximum number of wrappers around a command. Removing one takes time in proportion to the command's length.
const MAX_WRAPPERS: usize = 100;

/// A command without its wrappers.
pub(super) struct Unwrapped {
    pub form: CommandForm,
    /// Whether the command gets the shell's standard input. In a container, it does so only with `-i`.
    pub has_stdin: bool,
}

/// Returns the command inside any `sudo`, `env`, `sh -c`, `docker exec`, `crictl exec` and (on a kubeadm cluster)
/// `kubectl exec … --` wrappers. Containers and `sudo` without `-E` don't inherit the shell's variables. Fails if the
/// console doesn't support a wrapper's arguments.
pub(super) fn strip_wrappers(words: Vec<String>, env: &Env) -> Result<Unwrapped, String> {
    let mut has_stdin = true;
    let form = match find_inner_command(words, env, &mut has_stdin) {
        Ok(form) => form,
        Err(ExecError::Failed(output, code)) => CommandForm::Failed(output, code),
        Err(ExecError::Unsupported(error)) => return Err(error),
    };
    Ok(Unwrapped { form, has_stdin })
}

fn find_inner_command(
    mut words: Vec<String>,
    env: &Env,
    has_stdin: &mut bool,
) -> Result<CommandForm, ExecError> {
    let mut clean_env = false;
    for _ in 0..=MAX_WRAPPERS {
        let leading = count_assignments(&words);
        let rest = &words[leading..];
        let Some(program) = rest.first() else {
            return Ok(CommandForm::Simple(words, clean_env));
        };
        let mut names = PATH_DIRS.iter().filter_map(|dir| program.strip_prefix(dir));
        if let Some(name) = names.find(|name| is_on_path(name) || *name == "sudo") {
            words[leading] = name.to_owned();
            continue;
        }
        let host_var = |name: &str| {
            let assigned = assignments(&words[..leading]).rfind(|(key, _)| *key == name);
            let exported = env.getenv(name).filter(|_| !clean_env);
            let value = assigned.map(|(_, value)| value).or(exported);
            value.map(str::to_owned)
        };
        let in_container = match (program.as_str(), args_after_exec(&rest[1..])) {
            ("kubectl", _) if env.is_control_plane() && rest.iter().any(|word| word == "exec") => {
                Some(container_exec::kubectl(&rest[1..], env)?)
            }
            ("crictl", Some(args)) => Some(container_exec::crictl(args, env)?),
            (engine, Some(args)) if CONTAINER_CLIS.contains(&engine) => {
                let is_compose = engine == "docker-compose" || rest[1] == "compose";
                Some(container_exec::docker(
                    engine, is_compose, args, env, host_var,
                )?)
            }
            _ => None,
        };
        if let Some(command) = in_container {
            *has_stdin &= command.has_stdin;
            (words, clean_env) = (command.words, true);
            if let Some(heading) = command.heading {
                return with_heading(&heading, &words);
            }
            continue;
        }
        let (inner, keeps_env) = match program.as_str() {
            // The simulated filters ignore environment variables, so the assignments are dropped.
            filter if leading > 0 && FILTER_NAMES.contains(&filter) => {
                return Ok(CommandForm::Simple(rest.to_vec(), clean_env));
            }
            "sudo" => {
                let (mut inner, mut keeps_env) = (1, false);
                while let Some(option) = rest.get(inner).filter(|word| word.starts_with('-')) {
                    keeps_env |= option.contains('E') || option == "--preserve-env";
                    let takes_value = SUDO_VALUE_OPTIONS.contains(&&option[..]);
                    inner += if takes_value { 2 } else { 1 };
                }
                (inner.min(rest.len()), keeps_env)
            }
            "env" if rest.len() > 1 => (1, true),
            "sh" | "bash"
                if rest.len() >= 3 && rest[1].starts_with('-') && rest[1].ends_with('c') =>
            {
                let list =
                    parse_script(&rest[2]).map_err(|error| format!("{program} -c: {error}"))?;
                let child = ChildShellEnv {
                    clean_env,
                    assignments: words[..leading].to_vec(),
                    positional_params: rest[3..].to_vec(),
                };
                return Ok(CommandForm::Subshell(list, Some(child)));
            }
            _ => return Ok(CommandForm::Simple(words, clean_env)),
        };
        clean_env |= !keeps_env;
        let from = if keeps_env { leading } else { 0 };
        words.drain(from..leading + inner);
    }
    Err(ExecError::Unsupported(
        "commands are nested too deeply; use fewer wrappers such as sudo and env".to_owned(),
    ))
}

fn parse_script(script: &str) -> Result<CommandList, String> {
    parse(script).map_err(|error| match error {
        SyntaxError::Incomplete => "incomplete command".to_owned(),
        SyntaxError::Invalid(error) => error,
    })
}

/// Returns a subshell that prints the line `heading`, and then runs `words` with an empty environment.
fn with_heading(heading: &str, words: &[String]) -> Result<CommandForm, ExecError> {
    let (assignments, command) = words.split_at(count_assignments(words));
    let command =
        shlex::try_join(command.iter().map(String::as_str)).map_err(|error| error.to_string())?;
    let child = ChildShellEnv {
        clean_env: true,
        assignments: assignments.to_vec(),
        positional_params: Vec::new(),
    };
    let list = parse_script(&format!("echo {heading}; {command}"))?;
    Ok(CommandForm::Subshell(list, Some(child)))
}
