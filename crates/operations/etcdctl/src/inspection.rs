//! Finds out what a command line is about without running it.

use super::command::all_flags;
use super::shell::{parse_assignment, split_words};
use super::{cobra, etcdutl, flags, v2, v3};

/// What a command line asks etcdctl or etcdutl to do.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Inspection {
    /// The full names of the command and its subcommands. Empty if the line calls neither etcdctl
    /// nor etcdutl.
    pub path: Vec<&'static str>,
    /// The value of `ETCDCTL_API=` before the command.
    pub api: Option<String>,
    /// The values of `--endpoints`.
    pub endpoints: Option<Vec<String>>,
    /// Whether `--cluster` is given: then all members are asked.
    pub cluster: bool,
    /// Whether it asks for help.
    pub help: bool,
}

/// `api` is the API version that applies if the line does not set `ETCDCTL_API`.
pub fn inspect(line: &str, api: &str) -> Inspection {
    let mut inspection = Inspection::default();
    let Some(words) = split_words(line) else {
        return inspection;
    };
    let assigned = words
        .iter()
        .map_while(|word| parse_assignment(word))
        .count();
    for (name, value) in words[..assigned]
        .iter()
        .filter_map(|word| parse_assignment(word))
    {
        if name == "ETCDCTL_API" {
            inspection.api = Some(value.to_owned());
        }
    }
    let Some((program, args)) = words[assigned..].split_first() else {
        return inspection;
    };
    let root = match (program.as_str(), inspection.api.as_deref().unwrap_or(api)) {
        ("etcdctl", "2") => &v2::ROOT,
        ("etcdctl", _) => &v3::ROOT,
        ("etcdutl", _) => &etcdutl::ROOT,
        _ => return inspection,
    };
    let (path, rest) = cobra::find_command(root, args);
    let flags = all_flags(&path);
    inspection.path = path[1..].iter().map(|command| command.name()).collect();
    inspection.help = args.is_empty() || path.last().is_some_and(|last| last.name() == "help");
    inspection.help |= rest
        .first()
        .is_some_and(|word| word == "help" || word == "h");
    inspection.help |= rest.iter().any(|word| word == "--help" || word == "-h");
    if let Ok(values) = flags::ParsedArgs::parse(&rest, &flags) {
        inspection.cluster = values.has_flag("cluster");
        let endpoints = values
            .has_flag("endpoints")
            .then(|| values.flag_list("endpoints"));
        inspection.endpoints = endpoints;
    }
    inspection
}
