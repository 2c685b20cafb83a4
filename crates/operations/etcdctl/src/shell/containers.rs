//! The `ps` and `exec` subcommands of `docker` and `crictl`, which runbooks use to run commands in etcd's container.

use crate::env::{CONTAINER_ENV_VAR, Env};
use crate::version::ETCD_VERSION;
use quorum_cluster::Member;
use quorum_raft::NodeId;
use quorum_shell::options::OptionSpec;

pub(super) const CONTAINER_CLIS: [&str; 5] =
    ["docker", "crictl", "podman", "nerdctl", "docker-compose"];

const EXEC_OPTIONS: OptionSpec = OptionSpec {
    flags: "itTs",
    flags_with_value: "eu",
    long: &[
        ("interactive", 'i'),
        ("tty", 't'),
        ("no-TTY", 'T'),
        ("sync", 's'),
        ("env", 'e'),
        ("user", 'u'),
    ],
};

const PS_OPTIONS: OptionSpec = OptionSpec {
    flags: "qa",
    flags_with_value: "fNLS",
    long: &[
        ("quiet", 'q'),
        ("all", 'a'),
        ("filter", 'f'),
        ("name", 'N'),
        ("label", 'L'),
        ("state", 'S'),
    ],
};

/// Returns the subcommand and its arguments, skipping `compose`, `container` and `crictl`'s `--runtime-endpoint`.
fn split_subcommand(args: &[String]) -> Option<(&str, &[String])> {
    let (first, rest) = args.split_first()?;
    match first.as_str() {
        "compose" | "container" => split_subcommand(rest),
        "-r" | "--runtime-endpoint" => split_subcommand(rest.get(1..)?),
        word if word.starts_with("--runtime-endpoint=") => split_subcommand(rest),
        word => Some((word, rest)),
    }
}

/// Returns the arguments after `exec`, or `None` for any other subcommand.
pub(super) fn args_after_exec(args: &[String]) -> Option<&[String]> {
    split_subcommand(args).and_then(|(name, rest)| (name == "exec").then_some(rest))
}

/// Parses the arguments of `docker exec` into the inner command, prefixed with its environment as `NAME=value` words.
/// `host_var` looks up the value for `-e NAME`.
pub(super) fn parse_exec(
    engine: &str,
    args: &[String],
    env: &Env,
    host_var: impl Fn(&str) -> Option<String>,
) -> Result<Vec<String>, String> {
    // Options end at the container name; any later ones belong to the inner command.
    let mut end = 0;
    while let Some(option) = args.get(end).filter(|word| word.starts_with('-')) {
        let is_short =
            !option.starts_with("--") && option.find(['e', 'u']) == Some(option.len() - 1);
        let takes_value = is_short || option == "--env" || option == "--user";
        end += if takes_value { 2 } else { 1 };
    }
    let (options, rest) = args.split_at(end.min(args.len()));
    let options = EXEC_OPTIONS.parse(&format!("{engine} exec"), options)?;
    let (container, command) = match rest {
        [container, dashes, command @ ..] if dashes == "--" => (container.as_str(), command),
        [container, command @ ..] => (container.as_str(), command),
        [] => ("", rest),
    };
    // If a `$(…)` that should name the container expands to nothing, the command name takes its position.
    if command.is_empty() || ["", "etcdctl", "etcdutl", "sh", "bash"].contains(&container) {
        return Err(format!(
            "{engine} exec: specify a container and a command, as in {engine} exec etcd etcdctl member list; `{engine} ps` lists running containers"
        ));
    }
    let mut words = Vec::new();
    if let Some(member) = find_member(container, env).map_err(|why| format!("{engine}: {why}"))? {
        if member.server().is_none() {
            let name = member.name();
            return Err(format!("{engine}: {name}'s container is not running"));
        }
        if member.machine() != env.current_machine() {
            words.push(format!("{CONTAINER_ENV_VAR}={}", member.name()));
        }
    }
    for variable in options.values('e') {
        words.extend(match variable.split_once('=') {
            Some(_) if super::parse_assignment(variable).is_none() => {
                return Err(format!(
                    "{engine} exec: -e takes NAME=VALUE, not {variable}"
                ));
            }
            Some(_) => Some(variable.to_owned()),
            None => host_var(variable).map(|value| format!("{variable}={value}")),
        });
    }
    Ok([&words, command].concat())
}

/// Resolves a container name to a member: by member name or container ID, or by machine number (`etcd2`, `etcd-2`). Any
/// other name means the member that the console is connected to. Returns `Ok(None)` if there is no cluster.
fn find_member<'a>(container: &str, env: &'a Env) -> Result<Option<&'a Member>, String> {
    let is_match =
        |member: &&Member| member.name() == container || container_id(member) == container;
    let named = env.members().find(is_match).map(Member::machine);
    let number = ["etcd", "infra"].iter().find_map(|name| {
        let number = container.strip_prefix(name)?.trim_start_matches(['-', '_']);
        number.parse().ok().map(NodeId)
    });
    let Some(machine) = named.or(number) else {
        return Ok(env.member_on_machine(env.current_machine()));
    };
    env.member_on_machine(machine).map(Some).ok_or_else(|| {
        let names: Vec<String> = env.members().map(Member::name).collect();
        format!(
            "No such container: {container}. Available: etcd, {}",
            names.join(", ")
        )
    })
}

fn container_id(member: &Member) -> String {
    format!("{:012x}", member.data_dir_owner().member >> 16)
}

/// Runs `docker ps` and returns its output; other subcommands are errors. Lists at most one etcd container: that of the
/// member selected by a name filter, or by default the one on the machine that the shell is running on.
pub(super) fn run_ps(engine: &str, args: &[String], env: &Env) -> Result<String, String> {
    let Some(("ps" | "ls", args)) = split_subcommand(args) else {
        return Err(format!(
            "{engine}: containers are not simulated; only `{engine} ps` and `{engine} exec etcd etcdctl …` work"
        ));
    };
    let options = PS_OPTIONS.parse(&format!("{engine} ps"), args)?;
    let mut filters: Vec<(&str, &str)> = Vec::new();
    for (letter, kind) in [('N', "name"), ('L', "label"), ('S', "status")] {
        filters.extend(options.values(letter).map(|value| (kind, value)));
    }
    let given = options.values('f').chain(options.operands.iter().copied());
    filters.extend(given.map(|filter| filter.split_once('=').unwrap_or(("name", filter))));
    let (mut name, mut all, mut matches) = ("etcd", options.has('a'), true);
    for (kind, value) in filters {
        match kind {
            "name" => name = value.trim_matches(['^', '$', '/']),
            "label" => matches &= value.contains("etcd"),
            "status" if value.eq_ignore_ascii_case("running") => all = false,
            _ => {
                return Err(format!(
                    "{engine} ps: unsupported filter {kind}={value}; use name, label or status=running"
                ));
            }
        }
    }
    let member = find_member(name, env).ok().flatten().filter(|member| {
        let is_named = name.contains("etcd") || member.name() == name;
        matches && is_named && (all || member.server().is_some())
    });
    let line = |id: &str, image: &str, state: &str, name: &str| {
        if options.has('q') {
            format!("{id}\n")
        } else {
            format!("{id:<15}{image:<15}{state:<10}{name}\n")
        }
    };
    let header = (!options.has('q')).then(|| line("CONTAINER", "IMAGE", "STATE", "NAME"));
    let row = member.map(|member| {
        let state = member.server().map_or("Exited", |_| "Running");
        let name = if member.machine() == env.current_machine() {
            "etcd".to_owned()
        } else {
            member.name()
        };
        let image = format!("etcd:{ETCD_VERSION}");
        line(&container_id(member), &image, state, &name)
    });
    Ok(header.into_iter().chain(row).collect())
}
