//! Finds out what a command line is about without running it.

use super::command::flags_of;
use super::shell::{assignment, plain};
use super::{cobra, flags, utl, v2, v3};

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
    let mut found = Inspection::default();
    let Some(words) = plain(line) else {
        return found;
    };
    let assigned = words.iter().map_while(|word| assignment(word)).count();
    for (name, value) in words[..assigned].iter().filter_map(|word| assignment(word)) {
        if name == "ETCDCTL_API" {
            found.api = Some(value.to_owned());
        }
    }
    let Some((program, args)) = words[assigned..].split_first() else {
        return found;
    };
    let root = match (program.as_str(), found.api.as_deref().unwrap_or(api)) {
        ("etcdctl", "2") => &v2::ROOT,
        ("etcdctl", _) => &v3::ROOT,
        ("etcdutl", _) => &utl::ROOT,
        _ => return found,
    };
    let (path, rest) = cobra::find(root, args);
    let flags = flags_of(&path);
    found.path = path[1..].iter().map(|command| command.name()).collect();
    found.help = args.is_empty() || path.last().is_some_and(|last| last.name() == "help");
    found.help |= rest
        .first()
        .is_some_and(|word| word == "help" || word == "h");
    found.help |= rest.iter().any(|word| word == "--help" || word == "-h");
    if let Ok(values) = flags::Values::parse(&rest, &flags) {
        found.cluster = values.given("cluster");
        let endpoints = values.given("endpoints").then(|| values.lists("endpoints"));
        found.endpoints = endpoints;
    }
    found
}
