//! What a running command of the version 2 API has to know to print its results.

use super::ChildCommand;
use quorum_cluster::MemberInfo;

#[derive(Debug)]
pub(crate) struct V2Printer {
    pub subcommand: V2Subcommand,
    /// `--output`: `simple`, `extended` or `json`.
    pub output_format: String,
    /// With `--debug`: the request to print once the members are known.
    pub debug_request: Option<HttpRequest>,
    /// The endpoints that answer only with TLS, without which this client asks.
    pub tls_only_endpoints: Vec<String>,
    /// The commands to run after the last event.
    pub pending_spawns: Vec<ChildCommand>,
}

/// The command, with what it has to remember.
#[derive(Debug)]
pub(crate) enum V2Subcommand {
    /// `set`, `mk` and `update`
    Set,
    /// `get`, which refuses directories
    Get,
    /// `ls`
    List { dir_slash: bool },
    /// `rm` and `rmdir`: in the simple format, they print nothing about a directory
    Remove,
    /// `mkdir`, `setdir` and `updatedir`: in the simple format, they print nothing
    SetDir,
    /// `watch`
    Watch { recursive: bool, forever: bool },
    /// `exec-watch`, with the command to run at each change
    ExecWatch(Vec<String>),
    /// `member list`, with the members once they are known
    MemberList(Option<Vec<MemberInfo>>),
    /// `member add`, with the members that there were before
    MemberAdd {
        name: String,
        members: Option<Vec<MemberInfo>>,
    },
    /// `member remove`; `known` says whether there is such a member
    MemberRemove {
        id_arg: String,
        exists: Option<bool>,
    },
    /// `member update`
    MemberUpdate { id_arg: String },
    /// `cluster-health`
    ClusterHealth(Option<HealthProgress>),
}

/// The progress of `cluster-health`.
#[derive(Debug)]
pub(crate) struct HealthProgress {
    pub members: Vec<MemberInfo>,
    /// The index of the member to check next.
    pub next_index: usize,
    pub healthy_count: usize,
}

/// A request for a server, as `curl` would send it: its method, then the path with the query, and the body.
pub(crate) type HttpRequest = (&'static str, String);
