//! Finds the command behind `sudo`, `env`, `sh -c`, `docker exec` and `kubectl exec`.

use super::assignment;
use super::command_kind::{ChildEnvironment, CommandKind};
use super::containers::{self, ENGINES, after_exec};
use super::programs::is_program;
use crate::env::Env;
use quorum_shell::filter::FILTERS;
use quorum_shell::grammar::{SyntaxError, parse};

/// Options of `sudo` that have a value.
const VALUED: [&str; 6] = ["-u", "-g", "-h", "-p", "-C", "-D"];

/// The directories in which runbooks name programs.
const PATH: [&str; 3] = ["/usr/local/bin/", "/usr/bin/", "/bin/"];

/// Removes what only says where a command runs, as in runbooks: `sudo`, `env`, `sh -c`, `docker exec`, and
/// `kubectl exec … --` in a cluster that kubeadm has set up. Neither `sudo` (without `-E`) nor a container passes on the
/// variables of the shell.
pub(super) fn within(mut words: Vec<String>, env: &Env) -> Result<CommandKind, String> {
    let mut alone = false;
    loop {
        let leading = words.iter().map_while(|word| assignment(word)).count();
        let rest = &words[leading..];
        let Some(program) = rest.first() else {
            return Ok(CommandKind::Simple(words, alone));
        };
        let mut names = PATH.iter().filter_map(|path| program.strip_prefix(path));
        if let Some(name) = names.find(|name| is_program(name) || *name == "sudo") {
            words[leading] = name.to_owned();
            continue;
        }
        let (inner, keeps) = match program.as_str() {
            engine
                if ENGINES.contains(&engine)
                    && let Some(args) = after_exec(&rest[1..]) =>
            {
                let outside = |name: &str| {
                    let mut assigned = words[..leading].iter().filter_map(|word| assignment(word));
                    let assigned = assigned.rfind(|(other, _)| *other == name);
                    let exported = env.get(name).filter(|_| !alone);
                    assigned
                        .map(|(_, value)| value)
                        .or(exported)
                        .map(str::to_owned)
                };
                words = containers::exec(engine, args, env, outside)?;
                alone = true;
                continue;
            }
            // No variable changes what a filter does here.
            filter if leading > 0 && FILTERS.contains(&filter) => {
                return Ok(CommandKind::Simple(rest.to_vec(), alone));
            }
            "sudo" => {
                let (mut inner, mut keeps) = (1, false);
                while let Some(option) = rest.get(inner).filter(|word| word.starts_with('-')) {
                    keeps |= option.contains('E') || option == "--preserve-env";
                    inner += if VALUED.contains(&&option[..]) { 2 } else { 1 };
                }
                (inner.min(rest.len()), keeps)
            }
            "env" if rest.len() > 1 => (1, true),
            "sh" | "bash"
                if rest.len() >= 3 && rest[1].starts_with('-') && rest[1].ends_with('c') =>
            {
                let list = parse(&rest[2]).map_err(|why| match why {
                    SyntaxError::Incomplete => format!("{program} -c: incomplete command"),
                    SyntaxError::Invalid(why) => format!("{program} -c: {why}"),
                })?;
                let known = ChildEnvironment {
                    alone,
                    assigned: words[..leading].to_vec(),
                    args: rest[3..].to_vec(),
                };
                return Ok(CommandKind::Subshell(list, Some(known)));
            }
            "kubectl" if env.is_control_plane() && rest.iter().any(|word| word == "exec") => {
                let dashes = rest.iter().position(|word| word == "--");
                let dashes = dashes.ok_or("kubectl exec: put the command after --, as in kubectl exec etcd-controlplane -- etcdctl …")?;
                (dashes + 1, false)
            }
            _ => return Ok(CommandKind::Simple(words, alone)),
        };
        alone |= !keeps;
        let from = if keeps { leading } else { 0 };
        words.drain(from..leading + inner);
    }
}
