//! The containers of etcd members as `docker` and `crictl` see them: their names and IDs, and the `ps` subcommand.

use crate::env::Env;
use quorum_cluster::Member;
use quorum_raft::NodeId;
use quorum_shell::options::{OptionSpec, ParsedArgs};

pub(super) const CONTAINER_CLIS: [&str; 5] =
    ["docker", "crictl", "podman", "nerdctl", "docker-compose"];

const DOCKER_PS_OPTIONS: OptionSpec = OptionSpec {
    flags: "qa",
    flags_with_value: "f",
    long: &[("quiet", 'q'), ("all", 'a'), ("filter", 'f')],
};

const CRICTL_PS_OPTIONS: OptionSpec = OptionSpec {
    flags: "qa",
    flags_with_value: "NLS",
    long: &[
        ("quiet", 'q'),
        ("all", 'a'),
        ("name", 'N'),
        ("label", 'L'),
        ("state", 'S'),
    ],
};

/// The letters that stand for crictl's filter options, each with the name of docker's equivalent filter.
pub(super) const CRICTL_FILTERS: [(char, &str); 3] =
    [('N', "name"), ('L', "label"), ('S', "status")];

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

/// Resolves a container name to a member: by member name or container ID, or by machine number (`etcd2`, `etcd-2`). Any
/// other name means the member that the console is connected to. Returns `Ok(None)` if there is no cluster.
pub(super) fn find_member<'a>(container: &str, env: &'a Env) -> Result<Option<&'a Member>, String> {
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

/// Returns the short container ID that `ps` prints.
pub(super) fn container_id(member: &Member) -> String {
    full_container_id(member)[..12].to_owned()
}

/// Returns the 64 hexadecimal digits of a container's ID, which derive from the member's ID.
pub(super) fn full_container_id(member: &Member) -> String {
    let id = member.data_dir_owner().member;
    [0, 13, 26, 39]
        .map(|bits| format!("{:016x}", id.rotate_left(bits)))
        .concat()
}

/// Returns the member whose container matches the filters in `options`: the one that a name filter selects, or by
/// default the one on the machine that the shell is running on.
pub(super) fn filter_containers<'a>(
    utility: &str,
    options: &ParsedArgs<'_>,
    env: &'a Env,
) -> Result<Option<&'a Member>, String> {
    let mut filters: Vec<(&str, &str)> = Vec::new();
    for (letter, kind) in CRICTL_FILTERS {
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
                    "{utility}: unsupported filter {kind}={value}; use name, label or status=running"
                ));
            }
        }
    }
    let member = find_member(name, env).ok().flatten().filter(|member| {
        let is_named = name.contains("etcd") || member.name() == name;
        matches && is_named && (all || member.server().is_some())
    });
    Ok(member)
}

/// Runs `docker ps` and returns its output; other subcommands are errors. Lists at most one etcd container.
pub(super) fn run_ps(engine: &str, args: &[String], env: &Env) -> Result<String, String> {
    let Some(("ps" | "ls", args)) = split_subcommand(args) else {
        let container = if engine == "crictl" { "ID" } else { "etcd" };
        return Err(format!(
            "{engine}: containers are not simulated; only `{engine} ps` and `{engine} exec {container} etcdctl …` work"
        ));
    };
    let spec = if engine == "crictl" {
        CRICTL_PS_OPTIONS
    } else {
        DOCKER_PS_OPTIONS
    };
    let utility = format!("{engine} ps");
    let options = spec.parse(&utility, args)?;
    let member = filter_containers(&utility, &options, env)?;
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
        let image = format!("etcd:{}", env.etcd_version().release());
        line(&container_id(member), &image, state, &name)
    });
    Ok(header.into_iter().chain(row).collect())
}
