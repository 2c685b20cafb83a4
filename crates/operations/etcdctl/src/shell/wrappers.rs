//! Unwraps commands that are run through `sudo`, `env`, `sh -c`, `docker exec` or `kubectl exec`.

use super::command_form::{ChildShellEnv, CommandForm};
use super::containers::{self, CONTAINER_CLIS, args_after_exec};
use super::utilities::is_on_path;
use super::{assignments, count_assignments};
use crate::env::Env;
use quorum_shell::filter::FILTER_NAMES;
use quorum_shell::grammar::{SyntaxError, parse};

/// The `sudo` options that take a value.
const SUDO_VALUE_OPTIONS: [&str; 6] = ["-u", "-g", "-h", "-p", "-C", "-D"];

/// The directories that are stripped from absolute command names such as `/usr/bin/etcdctl`.
const PATH_DIRS: [&str; 3] = ["/usr/local/bin/", "/usr/bin/", "/bin/"];

/// Returns the command inside any `sudo`, `env`, `sh -c`, `docker exec` and (on a kubeadm cluster) `kubectl exec … --`
/// wrappers. Containers and `sudo` without `-E` don't inherit the shell's variables.
pub(super) fn strip_wrappers(mut words: Vec<String>, env: &Env) -> Result<CommandForm, String> {
    let mut clean_env = false;
    loop {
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
        let (inner, keeps_env) = match program.as_str() {
            engine
                if CONTAINER_CLIS.contains(&engine)
                    && let Some(args) = args_after_exec(&rest[1..]) =>
            {
                let host_var = |name: &str| {
                    let assigned = assignments(&words[..leading]).rfind(|(key, _)| *key == name);
                    let exported = env.getenv(name).filter(|_| !clean_env);
                    let value = assigned.map(|(_, value)| value).or(exported);
                    value.map(str::to_owned)
                };
                words = containers::parse_exec(engine, args, env, host_var)?;
                clean_env = true;
                continue;
            }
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
                let list = parse(&rest[2]).map_err(|why| match why {
                    SyntaxError::Incomplete => format!("{program} -c: incomplete command"),
                    SyntaxError::Invalid(why) => format!("{program} -c: {why}"),
                })?;
                let child = ChildShellEnv {
                    clean_env,
                    assignments: words[..leading].to_vec(),
                    positional_params: rest[3..].to_vec(),
                };
                return Ok(CommandForm::Subshell(list, Some(child)));
            }
            "kubectl" if env.is_control_plane() && rest.iter().any(|word| word == "exec") => {
                let dashes = rest.iter().position(|word| word == "--");
                let dashes = dashes.ok_or("kubectl exec: put the command after --, as in kubectl exec etcd-controlplane -- etcdctl …")?;
                (dashes + 1, false)
            }
            _ => return Ok(CommandForm::Simple(words, clean_env)),
        };
        clean_env |= !keeps_env;
        let from = if keeps_env { leading } else { 0 };
        words.drain(from..leading + inner);
    }
}
