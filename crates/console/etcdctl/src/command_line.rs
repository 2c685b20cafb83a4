//! Extracts the subcommand, API version and endpoints from a command line without running it.

use super::command::all_flags;
use super::shell::{expand_first_command, parse_assignment};
use super::version::Release;
use super::{cobra, etcdutl, flags, v2, v3};
use quorum_cluster::EtcdVersion;

/// A summary of an `etcdctl` or `etcdutl` command line, as returned by [`inspect_command_line`].
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct CommandLineInfo {
    /// The unabbreviated subcommand names, such as `["member", "add"]`. Empty if the line runs another program.
    pub path: Vec<&'static str>,
    /// The value of an `ETCDCTL_API=` assignment before the command, if there is one. Always `3` if the etcd version
    /// has no other API.
    pub api: Option<String>,
    /// The values of `--endpoints`, if the flag is given.
    pub endpoints: Option<Vec<String>>,
    /// Whether `--cluster` is given, which makes the command query every member.
    pub cluster: bool,
    /// Whether the command line asks for help.
    pub help: bool,
}

/// Analyzes a command line without running it. `api` is the API version to assume unless the line sets `ETCDCTL_API`.
pub fn inspect_command_line(version: EtcdVersion, line: &str, api: &str) -> CommandLineInfo {
    let release = Release::of(version);
    let mut inspection = CommandLineInfo::default();
    let Some(words) = expand_first_command(line) else {
        return inspection;
    };
    let assignments = || words.iter().map_while(|word| parse_assignment(word));
    for (name, value) in assignments() {
        if name == "ETCDCTL_API" {
            inspection.api = Some(value.to_owned());
        }
    }
    if !release.has_v2_api {
        inspection.api = Some("3".to_owned());
    }
    let Some((program, args)) = words[assignments().count()..].split_first() else {
        return inspection;
    };
    let root = match (program.as_str(), inspection.api.as_deref().unwrap_or(api)) {
        ("etcdctl", "2") => &v2::ROOT,
        ("etcdctl", _) => &v3::ROOT,
        ("etcdutl", _) => &etcdutl::ROOT,
        _ => return inspection,
    };
    let (path, rest) = cobra::find_command(release, root, args);
    let flags = all_flags(release, &path);
    inspection.path = path[1..].iter().map(|command| command.name()).collect();
    inspection.help = args.is_empty() || path.last().is_some_and(|last| last.name() == "help");
    inspection.help |= matches!(rest.first().map(String::as_str), Some("help" | "h"));
    inspection.help |= rest.iter().any(|word| word == "--help" || word == "-h");
    if let Ok(values) = flags::ParsedArgs::parse(&rest, &flags) {
        inspection.cluster = values.has_flag("cluster");
        let has_endpoints = values.has_flag("endpoints");
        inspection.endpoints = has_endpoints.then(|| values.flag_list("endpoints"));
    }
    inspection
}
