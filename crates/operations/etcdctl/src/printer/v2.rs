//! What a running command of the version 2 API has to know to print its results.

use super::Spawn;
use quorum_cluster::MemberInfo;

#[derive(Debug)]
pub(crate) struct V2Printer {
    pub subcommand: V2Subcommand,
    /// `--output`: `simple`, `extended` or `json`.
    pub output: String,
    /// With `--debug`: the request to print once the members are known.
    pub request: Option<HttpRequest>,
    /// The endpoints that answer only with TLS, without which this client asks.
    pub want_tls: Vec<String>,
    /// The commands to run after the last event.
    pub commands: Vec<Spawn>,
}

/// The command, with what it has to remember.
#[derive(Debug)]
pub(crate) enum V2Subcommand {
    /// `set`, `mk` and `update`
    Key,
    /// `get`, which refuses directories
    Get,
    /// `ls`
    List { slash: bool },
    /// `rm` and `rmdir`: in the simple format, they print nothing about a directory
    Removed,
    /// `mkdir`, `setdir` and `updatedir`: in the simple format, they print nothing
    Directory,
    /// `watch`
    Watch { recursive: bool, forever: bool },
    /// `exec-watch`, with the command to run at each change
    ExecWatch(Vec<String>),
    /// `member list`, with the members once they are known
    Members(Option<Vec<MemberInfo>>),
    /// `member add`, with the members that there were before
    MemberAdd {
        name: String,
        members: Option<Vec<MemberInfo>>,
    },
    /// `member remove`; `known` says whether there is such a member
    MemberRemove { typed: String, known: Option<bool> },
    /// `member update`
    MemberUpdate { typed: String },
    /// `cluster-health`
    ClusterHealth(Option<Checked>),
}

/// The progress of `cluster-health`.
#[derive(Debug)]
pub(crate) struct Checked {
    pub members: Vec<MemberInfo>,
    /// The index of the member to check next.
    pub next: usize,
    pub healthy: usize,
}

/// A request for a server, as `curl` would send it: its method, then the path with the query, and the body.
pub(crate) type HttpRequest = (&'static str, String);
