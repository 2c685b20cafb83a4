//! The state that a running v2 API command needs to print its responses: `V2Printer` and `V2Subcommand`.

use super::ChildCommand;
use quorum_cluster::MemberInfo;

#[derive(Debug)]
pub(crate) struct V2Printer {
    pub subcommand: V2Subcommand,
    /// The value of `--output`: `simple`, `extended` or `json`.
    pub output_format: String,
    /// The HTTP request to print for `--debug`. It is printed after the client has fetched the cluster's member list.
    pub debug_request: Option<HttpRequest>,
    /// The endpoints that require TLS. The simulated v2 client has no TLS support, so requests to them fail with `EOF`.
    pub tls_only_endpoints: Vec<String>,
    /// The child commands that the shell still has to run.
    pub pending_spawns: Vec<ChildCommand>,
}

/// The running v2 subcommand, with the state needed to print its responses.
#[derive(Debug)]
pub(crate) enum V2Subcommand {
    /// `set`, `mk` or `update`.
    Set,
    /// `get`, which fails on a directory.
    Get,
    /// `ls`. `dir_slash` is the `-p` flag, which appends `/` to directory names.
    List { dir_slash: bool },
    /// `rm` or `rmdir`. The `simple` format prints nothing for a directory.
    Remove,
    /// `mkdir`, `setdir` or `updatedir`. The `simple` format prints nothing.
    SetDir,
    /// `watch`, with its `--recursive` and `--forever` flags.
    Watch { recursive: bool, forever: bool },
    /// `exec-watch`, with the child command to run for each change.
    ExecWatch(Vec<String>),
    /// `member list`, with the members once they have been received.
    MemberList(Option<Vec<MemberInfo>>),
    /// `member add`, with the existing members once they have been received.
    MemberAdd {
        name: String,
        members: Option<Vec<MemberInfo>>,
    },
    /// `member remove`. `exists` is whether a member has the ID `id_arg`, or `None` until the member list arrives.
    MemberRemove {
        id_arg: String,
        exists: Option<bool>,
    },
    /// `member update`, with the member ID as the user typed it.
    MemberUpdate { id_arg: String },
    /// `cluster-health`, with the members to check and the results so far, or `None` until the member list arrives.
    ClusterHealth(Option<HealthProgress>),
}

#[derive(Debug)]
pub(crate) struct HealthProgress {
    pub all_members: Vec<MemberInfo>,
    /// The index of the member to check next.
    pub next_member_index: usize,
    pub healthy_count: usize,
}

/// An HTTP request that `--debug` prints as a `curl` command: the method, and the text that follows the host. That text
/// is the path and query, plus ` -d "BODY"` if the request has a body.
pub(crate) type HttpRequest = (&'static str, String);
